/**
 * The patterns of mistakes with locks: a client was in a section, or used a fencing token, without holding the lock. A
 * section is a critical section of user code: the code has called `enter`, and has not left yet.
 */
import { isSequential } from '../../../protocol/database/path.ts';
import { setsWatch } from './history-steps.ts';
import type { ClientCall, ZnodeChange } from './znode-history.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { ChainLink } from '../../model/trace/chain.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import type { RunHistory } from '../history.ts';
import { changeLink, eventLink, resultLink } from '../links.ts';
import { type Answer, joined, type Rule } from '../question.ts';
import type { Recorded } from '../recording.ts';
import { rule } from '../rules.ts';
import type { ClientAtFailure } from './client-at-failure.ts';
import { ephemeralsOf } from '../chains/earlier-sessions.ts';
import { firedLink } from '../chains/watch.ts';
import { dataOf, isEphemeral } from '../chains/tree.ts';

/**
 * Finds the entries into the sections that the client is in at `at`, outermost first. A section that it leaves at
 * exactly that time still counts, because a check may fail in that moment. A crash ends all its sections.
 */
export function entriesOf(history: RunHistory, of: Party, at: Micros): readonly Recorded<'entered'>[] {
  const from = history.last('crashed', { of, until: micros(at - 1) })?.at;
  const steps = [
    ...history.all('left', { of, from, until: micros(at - 1) }),
    ...history.all('entered', { of, from, until: at }),
  ];
  const open: Recorded<'entered'>[] = [];
  for (const { event, ...step } of steps.toSorted((a, b) => a.at - b.at)) {
    const innermost = open.findLastIndex((entry) => entry.event.section === event.section);
    if (event.type === 'entered') open.push({ ...step, event });
    else if (innermost >= 0) open.splice(innermost, 1);
  }
  return open;
}

/** An event with which a client acts as the holder of a lock. */
type Use = Recorded<'entered' | 'tokenUsed' | 'reported'>;

export function entryLink(history: RunHistory, use: Use, more = ''): ChainLink {
  const { party, event } = use;
  const sentence = (what: string): ChainLink =>
    eventLink(history, use, `${history.nameOf(party)} ${what}${more}.`);
  if (event.type === 'entered') return sentence(`entered \`${event.section}\``);
  return sentence(
    event.type === 'tokenUsed' ? `used the token ${event.token}` : `still reported \`${event.name}\``,
  );
}

/** The last list of children that the client had got by that time. */
const listingBefore = ({ calls }: ClientAtFailure, at: Micros): ClientCall | undefined =>
  calls.findLast(
    ({ answer, endedAt = micros(Infinity) }) => endedAt <= at && answer?.body?.children !== undefined,
  );

export function pathsListed(listing: ClientCall | undefined): ReadonlySet<string> {
  const parent = listing !== undefined && 'path' in listing.body ? listing.body.path.replace(/\/$/, '') : '';
  return new Set(listing?.answer?.body?.children?.map((name) => `${parent}/${name}`));
}

/** The deletion of the znode that this create has made, if it had happened by that time. */
export const deletionOf = (history: RunHistory, created: ZnodeChange, at: Micros): ZnodeChange | undefined =>
  history
    .changesOf(created.path)
    .find((one) => one.verb === 'deleted' && one.zxid > created.zxid && one.at <= at);

/**
 * The client is in a section, uses a fencing token or calls `once`, although the ephemeral znode of its lock is gone.
 * For example, alice takes the lock and is paused, her session expires, and she goes on when she wakes.
 *
 * User code does not say which znode is its lock. Zabsim takes the client's first sequential ephemeral in its last list
 * of children, or else its newest ephemeral. It ignores the znodes of the client's earlier sessions.
 */
export function lostLock(client: ClientAtFailure): Answer | undefined {
  const { history, party, at } = client;
  const entry =
    entriesOf(history, party, at).at(-1) ??
    history.last('tokenUsed', { of: party, from: at, until: at }) ??
    history.last('reported', { of: party, until: at, where: ({ isOnce }) => isOnce === true });
  if (entry === undefined) return undefined;
  // Old work may still use its token while the client tries for the lock again, so replaced znodes count for that.
  const own = ephemeralsOf(client, entry.at)[entry.event.type === 'entered' ? 'present' : 'ofProcess'];
  const seen = pathsListed(listingBefore(client, entry.at));
  const created =
    client.calls.length === 0
      ? deletedMeanwhile(client, entry.at)
      : (own.find(({ path }) => isSequential(path) && seen.has(path)) ?? own.at(-1));
  const deleted = created && deletionOf(history, created, entry.event.type === 'entered' ? at : entry.at);
  if (created === undefined || deleted === undefined) return undefined;
  // Correct code may delete its znode before it reports a job. Only an expiry while the client ran is a lost lock.
  if (entry.event.type === 'reported' && (!deleted.isExpiry || history.isDown(party, deleted.at)))
    return undefined;
  // If the client has released that znode and has sent requests since, the znode was the lock of an earlier attempt.
  const isOfEarlierTurn =
    deleted.call !== undefined &&
    client.calls.some(({ invokedAt }) => invokedAt > deleted.at && invokedAt < entry.at);
  if (isOfEarlierTurn && deleted.party === party) return undefined;
  const entered = entryLink(history, entry, probableClient(client, created));
  const links = [changeLink(history, created), entered, changeLink(history, deleted)];
  if (
    deleted.txn.type !== 'closeSession' ||
    deleted.session === undefined ||
    (deleted.call !== undefined && !deleted.isExpiry)
  ) {
    const remedy =
      deleted.party === created.party
        ? 'Give the znode up only after the work has ended.'
        : 'Let a client delete only its own znode. That of a dead holder goes with its session.';
    return { links, rules: [rule('lockIsItsZnode', remedy)] };
  }
  return joined({ links }, whyHolderWentOn(client, created, deleted));
}

/**
 * This is `lostLock` for code without sections. The client has called a shared fake, such as a database, while it had
 * an ephemeral znode. It has called a fake again after the end of its session had deleted that znode.
 */
export function workedAfterExpiry(client: ClientAtFailure): Answer | undefined {
  const { history, party, name, at } = client;
  const use = history.last('fakeCalled', { of: party, until: at });
  if (use === undefined) return undefined;
  const own = client.changes.filter((change) => change.at <= use.at && isEphemeral(change));
  const seen = pathsListed(listingBefore(client, use.at));
  const created = own.findLast(({ path }) => isSequential(path) && seen.has(path)) ?? own.at(-1);
  const deleted = created && deletionOf(history, created, use.at);
  if (created === undefined || deleted?.txn.type !== 'closeSession' || deleted.session === undefined)
    return undefined;
  const before = history.last('fakeCalling', { of: party, from: created.at, until: deleted.at });
  const hasEnded =
    history.first('crashed', { of: party, from: created.at, until: micros(use.at - 1) }) !== undefined;
  if (before === undefined || hasEnded || deleted.call !== undefined) return undefined;
  const text = `${name} still called ${use.event.method}(${use.event.args}).`;
  const links = [
    changeLink(history, created),
    changeLink(history, deleted),
    eventLink(history, use, text, use.event.place),
  ];
  return joined({ links }, whyHolderWentOn(client, created, deleted));
}

/**
 * Finds the lock of an outside program, which reports under a name of its own, so that Zabsim does not know its
 * requests. The lock is one of the ephemerals that were deleted while the program was in its section, and has the
 * program's name in its path or data.
 */
function deletedMeanwhile(
  { history, name, at }: ClientAtFailure,
  enteredAt: Micros,
): ZnodeChange | undefined {
  const gone = history.changes.filter(
    (change) =>
      change.at <= enteredAt &&
      isEphemeral(change) &&
      (deletionOf(history, change, at)?.at ?? 0) >= enteredAt,
  );
  return gone.find((change) => hasName(change, name));
}

/** Whether the znode's path or data contain the name. Only whole words match, so pg1 is not found in pg10. */
function hasName(created: ZnodeChange, name: string): boolean {
  const words = (text: string): string => ` ${text} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ');
  return words(`${created.path} ${dataOf(created)}`).includes(words(name));
}

/** Adds a sentence that says which client an outside program probably is. It is empty for a known client. */
const probableClient = ({ history, party }: ClientAtFailure, created: ZnodeChange): string =>
  history.clientPlan(party) === undefined
    ? `. It is probably ${history.nameOf(created.party)}, whose znode has its name`
    : '';

const USE_FENCING = 'let the resource check a fencing token, such as the czxid of the znode.';

/**
 * Tells when the library warned the holder about its session, and what the holder did then. That decides the remedy:
 * - The holder was paused, so no warning could reach it. Only a fencing token helps.
 * - It was warned in time, and went on. It should stop at the warning.
 * - The warning came too late, because the session was closed from outside, or the library did not notice a silent
 *   connection.
 */
function whyHolderWentOn(
  { history, party, name, at }: ClientAtFailure,
  created: ZnodeChange,
  deleted: ZnodeChange,
): Answer {
  const { party: holder } = created;
  const connected = history.connectionOf(holder, deleted.at);
  const told = history.first('keeperState', {
    of: holder,
    from: micros((connected?.at ?? 0) + 1),
    until: history.run.endedAt,
  });
  const left = history.firstOf(['left', 'crashed'], { of: party, from: deleted.at });
  const isPrompt = told !== undefined && left?.at === told.at;
  // A test may allow two holders to overlap for some time. A warning within that time is early enough.
  const overlap = fromMs(entriesOf(history, party, deleted.at).at(-1)?.event.overlapMs ?? 0);
  const isWarned = told !== undefined && told.at < deleted.at + overlap;
  const what = told?.event.state === 'Expired' ? 'its session had expired' : 'its connection was lost';
  const reaction = isPrompt ? ', and left at once' : isWarned ? ', but went on' : '';
  const links = [
    told &&
      eventLink(history, told, `${name} was told${isWarned ? '' : ' only now'} that ${what}${reaction}.`),
  ];
  const ruleOf = (): Rule => {
    if (history.isPaused(holder, deleted.at))
      return rule(
        'pausedHolder',
        history.first('tokenUsed', { until: at })
          ? 'Let the resource refuse a token that is older than the last one.'
          : `No timeout can rule that out, so ${USE_FENCING}`,
      );
    if (isWarned) return rule('disconnectedIsTheWarning', 'Stop the work as soon as the connection is lost.');
    if (!deleted.isExpiry)
      return rule(
        'toldAfterwards',
        history.first('tokenUsed', { until: at }) ? undefined : `To be safe in between, ${USE_FENCING}`,
      );
    return history.clientPlan(holder)?.external === true &&
      history.attachmentOf(created.session, deleted.at) !== undefined &&
      hasLastingFault(history, holder, deleted.at)
      ? rule('deafLibrary', `Use a library with a read timeout, or ${USE_FENCING}`)
      : rule('toldAfterwards', `To be safe in between, ${USE_FENCING}`);
  };
  const { session } = deleted;
  return { links, rules: [ruleOf()], asks: [session && { about: 'expiry', session, at: deleted.at }] };
}

/** Whether a fault that has hit this client, such as a cut link, still lasted at that time. */
const hasLastingFault = (history: RunHistory, client: Party, at: Micros): boolean =>
  history
    .all('fault', { until: at })
    .some(
      ({ event }, index) =>
        event.struck.includes(client) && (history.run.injections[index]?.endedAt ?? 0) >= at,
    );

/**
 * The client has entered a section, although its last list of the queue had the znode of another holder ahead of its
 * own. For example, carol waits behind bob, who gives up. She takes that event for her turn, although alice still holds
 * the lock.
 */
export function jumpedQueue(client: ClientAtFailure): Answer | undefined {
  const { history, party, at } = client;
  const entry = entriesOf(history, party, at).at(-1);
  const listing = entry && listingBefore(client, entry.at);
  if (entry === undefined || listing === undefined) return undefined;
  const seen = pathsListed(listing);
  const queue = history.changes.filter(
    (one) =>
      one.verb === 'created' &&
      isSequential(one.path) &&
      seen.has(one.path) &&
      one.at <= entry.at &&
      !deletionOf(history, one, entry.at),
  );
  const place = queue.findLastIndex((change) => change.party === party);
  const isInside = (other: Party): boolean =>
    entriesOf(history, other, at).some(({ event }) => event.section === entry.event.section);
  const own = queue[place];
  const { earlier } = ephemeralsOf(client, entry.at);
  const first = queue
    .slice(0, place)
    .find((change) => (change.party === party ? !earlier.includes(change) : isInside(change.party)));
  if (first === undefined || own === undefined || first.party === party) return undefined;
  const woken = history.last('watchEvent', { of: party, from: listing.endedAt, until: entry.at });
  const remedy = woken
    ? 'Read the queue again after each event, because the znode before yours may not have been the first.'
    : 'Sort the queue by its sequence numbers, and let only the first enter.';
  return {
    links: [
      changeLink(history, first),
      changeLink(history, own),
      resultLink(history, listing),
      woken && firedLink(history, woken),
      entryLink(history, entry, `, although ${first.path} was still ahead of it`),
    ],
    rules: [rule('lowestHolds', remedy)],
  };
}

/**
 * The client has waited for a watch, and has gone on when its connection changed. ZooKeeper calls a watcher for states
 * such as Disconnected too, and the code has taken that call for its event.
 */
export function falseWakeUp({ history, party, name, calls, at }: ClientAtFailure): Answer | undefined {
  const watch = calls.findLast(setsWatch);
  const step = history.lastOf(['reported', 'entered'], { of: party, from: watch?.endedAt, until: at });
  const state = step && history.last('keeperState', { of: processOf(party), from: step.at, until: step.at });
  if (watch === undefined || step === undefined || state === undefined) return undefined;
  if (history.lastOf(['watchEvent', 'crashed'], { of: party, from: watch.endedAt, until: step.at }))
    return undefined;
  return {
    links: [
      resultLink(history, watch),
      eventLink(
        history,
        state,
        `${name} got the state ${state.event.state}, and went on, although its watch had not fired.`,
      ),
    ],
    rules: [
      rule(
        'watcherGetsStates',
        'Let the watcher look at the type of its event, or check the condition again.',
      ),
    ],
  };
}
