/** The reasons of a broken check that are in the reads of a client, which lack a change. */
import { isSequential } from '../../protocol/database/path.ts';
import { parentOf } from '../checkers/state/model/argument-rules.ts';
import { callText, isAnswerLost, setsWatch } from '../evidence/history-steps.ts';
import type { ClientCall, ZnodeChange } from '../evidence/znode-history.ts';
import { fromMs } from '../kernel/time.ts';
import { readBefore } from './copy.ts';
import { absenceLink, callLink, changeLink, eventLink, resultLink } from './links.ts';
import { type Answer, firstAnswer } from './question.ts';
import { rule } from './rules.ts';
import { childrenOf, isChildOf } from './tree.ts';
import { covers, isFiredBy, type WatchCall, watchLink, watchesOf, whyMissed } from './watch.ts';
import { type Suspect, pathOf, zxidOf, readsOf, MAX_WRITES } from './suspect.ts';

/** The client lost the answer to a write, and then looked for that write on a server that did not have it yet. */
export function earlyRead(suspect: Suspect): Answer | undefined {
  const reads = readsOf(suspect);
  return firstAnswer(
    suspect.changes
      .filter(({ call }) => isAnswerLost(call))
      .slice(-MAX_WRITES)
      .reverse(),
    (write) => {
      const read = reads.findLast(
        (one) =>
          one.invokedAt >= (write.call?.endedAt ?? Infinity) &&
          zxidOf(one) < write.zxid &&
          wouldShow(one, write),
      );
      const server = read && suspect.history.attachmentOf(read.session, read.endedAt ?? suspect.at)?.party;
      const remedy = 'After a lost answer, call `sync` before you look for that write.';
      return (
        read && {
          links: [resultLink(suspect.history, read, ', too early to show that write')],
          rules: [rule('localRead', remedy)],
          asks: [
            { about: 'change', change: write, at: suspect.at },
            server === undefined || write.at > read.invokedAt
              ? undefined
              : { about: 'copy', server, change: write, at: read.invokedAt },
          ],
        }
      );
    },
  );
}

const wouldShow = (read: ClientCall, { path, verb }: ZnodeChange): boolean =>
  isListing(read) ? verb !== 'changed' && isChildOf(path, pathOf(read)) : pathOf(read) === path;

/** The client's last read of a znode lacks a change, and the client has watched it, or has acted since. */
export function outdated(suspect: Suspect, failed?: ClientCall): Answer | undefined {
  const { history, party, at } = suspect;
  if (history.isDown(party, at - 1)) return undefined;
  const watches = watchesOf(history, party, at);
  const keyOf = (call: ClientCall): string => `${String(isListing(call))} ${pathOf(call)}`;
  const lasts = new Map(readsOf(suspect).map((call) => [keyOf(call), call]));
  const reads = failed
    ? [lasts.get(keyOf(failed)) ?? failed]
    : [...lasts.values()].toSorted((a, b) => b.invokedAt - a.invokedAt).slice(0, MAX_WRITES);
  const acted = history.lastOf(['reported', 'entered', 'tokenUsed'], { of: party, until: at });
  return firstAnswer(reads, (read) => {
    // A read without an answer has no zxid. Its watch could only have told of later changes.
    const isLater = (one: ZnodeChange): boolean =>
      zxidOf(read) > 0 ? one.zxid > zxidOf(read) : one.at >= read.invokedAt;
    const missed = history.changes.filter((one) => isLater(one) && one.at <= at && wouldShow(read, one));
    if (missed.some((one) => one.party === party && one.call !== undefined) || hasLeftQueue(suspect, read))
      return undefined;
    const [first] = missed;
    if (first === undefined) return undefined;
    if (first.at < read.invokedAt && read !== failed) return readBefore(history, read, first);
    const own = watches.filter((watch) => covers(watch, first));
    if (own.length === 0 && ((acted?.at ?? 0) < first.at || read !== readsOf(suspect).at(-1)))
      return undefined;
    const why = firstAnswer(missed.slice(0, 2), (change) =>
      whyMissed(history, { client: party, change, at }, own),
    );
    return why ?? toldButNotRead(suspect, read, first);
  });
}

function toldButNotRead(
  { history, party, name, at }: Suspect,
  read: ClientCall,
  change: ZnodeChange,
): Answer | undefined {
  // A sequential znode never comes back, so its deletion leaves nothing to read.
  if (change.verb === 'deleted' && change.path === pathOf(read) && isSequential(change.path))
    return undefined;
  const told = history.first('watchEvent', { of: party, from: change.at, until: at - 1 });
  const again = {
    event: 'invoked',
    of: party,
    with: { operation: 'reads', path: pathOf(read) },
    from: (told?.at ?? at) - 1,
    until: at,
    at: told?.at ?? at,
  } as const;
  const never =
    told && absenceLink(history, again, `${name} was told of that, but did not read ${pathOf(read)} again.`);
  return (
    never && {
      links: [resultLink(history, read), changeLink(history, change), never],
      rules: [rule('eventHasNoData', 'Read the znode again after each event.')],
    }
  );
}

/** A client that has deleted its own znode from a queue no longer waits for the one before it. */
const hasLeftQueue = ({ changes }: Suspect, read: ClientCall): boolean =>
  changes.some(
    (own) =>
      own.at > read.invokedAt &&
      own.call?.body.op === 'delete' &&
      isSequential(own.path) &&
      [pathOf(read), parentOf(pathOf(read))].includes(parentOf(own.path)),
  );

/** The client's last event has called several watchers, one of which it had set when its connection changed. */
export function calledTwice({ history, party, name, at }: Suspect): Answer | undefined {
  const told = history.last('watchEvent', { of: party, until: at });
  if (told === undefined) return undefined;
  const before = history.last('watchEvent', {
    of: party,
    until: told.at - 1,
    where: ({ path }) => path === told.event.path,
  });
  const watches = watchesOf(history, party, told.at - 1).filter(
    (one) => setsWatch(one.call) && isFiredBy(one, told.event) && one.call.invokedAt >= (before?.at ?? 0),
  );
  const stateAt = ({ call: { invokedAt } }: WatchCall) =>
    history.last('keeperState', { of: party, from: invokedAt, until: invokedAt });
  const [first, last] = [watches[0], watches.slice(1).find(stateAt)];
  const state = last && stateAt(last);
  // Right code reads again after a reconnection too, but does not act twice on the event.
  const acts = history.all('reported', { of: party, from: told.at, until: at }).length;
  if (first === undefined || last === undefined || state === undefined) return undefined;
  if (first.call.session !== last.call.session || acts < 2) return undefined;
  const remedy =
    'Let the watcher ignore the events of the connection, or register the same watcher each time.';
  return {
    links: [
      watchLink(history, first),
      eventLink(
        history,
        state,
        `${name} got the state ${state.event.state}, while that watch was still set.`,
      ),
      watchLink(history, last, ' once more'),
      eventLink(history, told, `${name} got one event, for which it had set ${watches.length} watches.`),
    ],
    rules: [rule('eachWatcherIsCalled', remedy), rule('watcherGetsStates')],
  };
}

/** Code that pauses between two polls sends fewer equal reads in a second. */
const LOOP = { reads: 100, time: fromMs(1000) };

/** The client sends the same read again and again. */
export function readsInLoop(suspect: Suspect): Answer | undefined {
  const { history, name, at } = suspect;
  const recent = readsOf(suspect).filter(({ invokedAt }) => invokedAt > at - LOOP.time);
  const last = recent.at(-1);
  if (last === undefined) return undefined;
  const read = callText(last.body);
  const { length } = recent.filter(({ body }) => callText(body) === read);
  const text = `${name} was in a loop: it had sent ${read} ${length} times within a second.`;
  return length < LOOP.reads ? undefined : { links: [callLink(history, last, text)] };
}

/** The client has missed a change of a znode that it had read, and has since only asked whether the znode exists. */
export function onlyWatched(suspect: Suspect): Answer | undefined {
  const { history, party } = suspect;
  const reads = readsOf(suspect);
  const watch = reads.at(-1);
  if (watch?.body.op !== 'exists' || !setsWatch(watch)) return undefined;
  const read = reads.findLast((one) => one.body.op === 'getData' && pathOf(one) === pathOf(watch));
  const missed = history.changesOf(pathOf(watch)).findLast(({ zxid }) => zxid <= zxidOf(watch));
  if (read === undefined || missed === undefined || missed.zxid <= zxidOf(read)) return undefined;
  if (missed.party === party || missed.verb === 'deleted') return undefined;
  return {
    links: [
      resultLink(history, read),
      changeLink(history, missed),
      resultLink(history, watch, ', but did not read the data'),
    ],
    rules: [rule('watchSeesLater', 'Set the watch with a read of the data, and use what that returns.')],
  };
}

/** The client waits on a listing, and a child of another client has come and gone since the listing before it. */
export function cameAndWent(suspect: Suspect): Answer | undefined {
  const { history, party, calls, at } = suspect;
  const last = calls.at(-1);
  if (last === undefined || !isListing(last) || !setsWatch(last) || history.isDown(party, at - 1))
    return undefined;
  const folder = pathOf(last);
  const before = readsOf(suspect).findLast((one) => one !== last && isListing(one) && pathOf(one) === folder);
  if (before === undefined) return undefined;
  const since = history.changes.filter(
    (one) => one.zxid > zxidOf(before) && one.at <= at && wouldShow(last, one),
  );
  const deletionOf = ({ path, zxid }: ZnodeChange) =>
    since.find((one) => one.path === path && one.zxid > zxid);
  const created = since.find((one) => one.verb === 'created' && one.party !== party && deletionOf(one));
  const deleted = created && deletionOf(created);
  if (created === undefined || deleted === undefined || since.some(({ zxid }) => zxid > zxidOf(last)))
    return undefined;
  const children = childrenOf(history, folder, { at });
  const own = children.find((one) => one.party === party);
  // A client in a queue, or without a child of its own, may wait for those that are there, whoever comes and goes.
  if ((own === undefined || isSequential(own.path)) && own !== children[0]) return undefined;
  const remedy =
    'If the clients wait for each other, let the last one create a znode that stays, and wait for that.';
  return {
    links: [
      resultLink(history, before),
      changeLink(history, created),
      changeLink(history, deleted),
      resultLink(history, last, `; ${created.path} had come and gone since the listing before`),
    ],
    rules: [rule('listingIsOfNow', own && remedy)],
  };
}

const isListing = ({ body }: ClientCall): boolean => body.op.startsWith('getChildren');
