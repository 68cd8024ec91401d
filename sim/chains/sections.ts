/** Why a client was in a section, or used a token, without holding the lock. */
import { isSequential } from '../../protocol/database/path.ts';
import { setsWatch } from '../evidence/history-steps.ts';
import type { ClientCall, ZnodeChange } from '../evidence/znode-history.ts';
import { fromMs, type Micros } from '../kernel/time.ts';
import type { ChainLink } from '../trace/chain.ts';
import { type Party, processOf } from '../trace/party.ts';
import type { RunHistory, Recorded } from './history.ts';
import { changeLink, eventLink, resultLink } from './links.ts';
import { type Answer, joined, type Rule } from './question.ts';
import { rule } from './rules.ts';
import type { Suspect } from './suspect.ts';
import { firedLink } from './watch.ts';
import { dataOf, isEphemeral } from './tree.ts';

/** The entries into the sections that a client is in. One that it leaves at `at` counts, as it is judged then. */
export function entriesOf(history: RunHistory, of: Party, at: Micros): readonly Recorded<'entered'>[] {
  const from = history.last('crashed', { of, until: at - 1 })?.at;
  const steps = [
    ...history.all('left', { of, from, until: at - 1 }),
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

type Use = Recorded<'entered' | 'tokenUsed' | 'reported'>;

function entryLink(history: RunHistory, use: Use, more = ''): ChainLink {
  const { party, event } = use;
  const sentence = (what: string): ChainLink =>
    eventLink(history, use, `${history.nameOf(party)} ${what}${more}.`);
  if (event.type === 'entered') return sentence(`entered \`${event.section}\``);
  return sentence(
    event.type === 'tokenUsed' ? `used the token ${event.token}` : `still reported \`${event.name}\``,
  );
}

const listingBefore = ({ calls }: Suspect, at: Micros): ClientCall | undefined =>
  calls.findLast(({ answer, endedAt = Infinity }) => endedAt <= at && answer?.body?.children !== undefined);

function pathsListed(listing: ClientCall | undefined): ReadonlySet<string> {
  const parent = listing !== undefined && 'path' in listing.body ? listing.body.path.replace(/\/$/, '') : '';
  return new Set(listing?.answer?.body?.children?.map((name) => `${parent}/${name}`));
}

const deletionOf = (history: RunHistory, created: ZnodeChange, at: Micros): ZnodeChange | undefined =>
  history
    .changesOf(created.path)
    .find((one) => one.verb === 'deleted' && one.zxid > created.zxid && one.at <= at);

/** The client is in a section or uses a token, although the ephemeral that it had created before is gone. */
export function lostLock(suspect: Suspect): Answer | undefined {
  const { history, party, at } = suspect;
  const entry =
    entriesOf(history, party, at).at(-1) ??
    history.last('tokenUsed', { of: party, from: at, until: at }) ??
    history.last('reported', { of: party, until: at, where: ({ isOnce }) => isOnce === true });
  if (entry === undefined) return undefined;
  const own = suspect.changes.filter((change) => change.at <= entry.at && isEphemeral(change));
  const seen = pathsListed(listingBefore(suspect, entry.at));
  const created =
    suspect.calls.length === 0
      ? deletedMeanwhile(suspect, entry.at)
      : (own.find(({ path }) => isSequential(path) && seen.has(path)) ?? own.at(-1));
  const deleted = created && deletionOf(history, created, entry.event.type === 'entered' ? at : entry.at);
  if (created === undefined || deleted === undefined) return undefined;
  // Code may rightly report a job after it has given its claim back.
  if (entry.event.type === 'reported' && (!deleted.isExpiry || history.isDown(party, deleted.at)))
    return undefined;
  // A lock that the client gave back before it asked anew tells nothing about this entry.
  const isOfEarlierTurn =
    deleted.call !== undefined &&
    suspect.calls.some(({ invokedAt }) => invokedAt > deleted.at && invokedAt < entry.at);
  if (isOfEarlierTurn && deleted.party === party) return undefined;
  const entered = entryLink(history, entry, probableClient(suspect, created));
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
  return joined({ links }, whyStayed(suspect, created, deleted), {
    asks: [{ about: 'expiry', session: deleted.session, at: deleted.at }],
  });
}

/** The client has used a shared fake while it had an ephemeral, and again after its session had taken that away. */
export function workedOn(suspect: Suspect): Answer | undefined {
  const { history, party, name, at } = suspect;
  const use = history.last('fakeCalled', { of: party, until: at });
  if (use === undefined) return undefined;
  const own = suspect.changes.filter((change) => change.at <= use.at && isEphemeral(change));
  const seen = pathsListed(listingBefore(suspect, use.at));
  const created = own.findLast(({ path }) => isSequential(path) && seen.has(path)) ?? own.at(-1);
  const deleted = created && deletionOf(history, created, use.at);
  if (created === undefined || deleted?.txn.type !== 'closeSession' || deleted.session === undefined)
    return undefined;
  const before = history.last('fakeCalling', { of: party, from: created.at, until: deleted.at });
  const hasEnded = history.first('crashed', { of: party, from: created.at, until: use.at - 1 }) !== undefined;
  if (before === undefined || hasEnded || deleted.call !== undefined) return undefined;
  const text = `${name} still called ${use.event.method}(${use.event.args}).`;
  const links = [
    changeLink(history, created),
    changeLink(history, deleted),
    eventLink(history, use, text, use.event.place),
  ];
  return joined({ links }, whyStayed(suspect, created, deleted), {
    asks: [{ about: 'expiry', session: deleted.session, at: deleted.at }],
  });
}

/**
 * An outside program's znodes are not known. So of the ephemerals that went while it was inside, this is the oldest
 * with its name, or else the oldest.
 */
function deletedMeanwhile({ history, name, at }: Suspect, enteredAt: Micros): ZnodeChange | undefined {
  const gone = history.changes.filter(
    (change) =>
      change.at <= enteredAt &&
      isEphemeral(change) &&
      (deletionOf(history, change, at)?.at ?? 0) >= enteredAt,
  );
  return gone.find((change) => hasName(change, name)) ?? gone[0];
}

/** Only whole words count, so that pg1 is not found in pg10. */
function hasName(created: ZnodeChange, name: string): boolean {
  const words = (text: string): string => ` ${text} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ');
  return words(`${created.path} ${dataOf(created)}`).includes(words(name));
}

/** A program chooses the name under which it reports. Only a znode ties that name to a client, and not for certain. */
function probableClient({ history, party, name }: Suspect, created: ZnodeChange): string {
  if (history.clientPlan(party) !== undefined) return '';
  const sign = hasName(created, name) ? 'has its name' : 'went while it was inside';
  return `. It is probably ${history.nameOf(created.party)}, whose znode ${sign}`;
}

const FENCE = 'let the resource check a fencing token, such as the czxid of the znode.';

/** Tells when the library told the holder that its session was in danger, and what the holder did then. */
function whyStayed(
  { history, party, name, at }: Suspect,
  created: ZnodeChange,
  deleted: ZnodeChange,
): Answer {
  const { party: holder } = created;
  const connected = history.connectionOf(holder, deleted.at);
  const told = history.first('keeperState', {
    of: holder,
    from: (connected?.at ?? 0) + 1,
    until: history.run.endedAt,
  });
  const left = (['left', 'crashed'] as const)
    .flatMap((type) => history.first(type, { of: party, from: deleted.at }) ?? [])
    .toSorted((a, b) => a.at - b.at)[0];
  const isPrompt = told !== undefined && left?.at === told.at;
  // A holder that is told within the overlap which its test allows can still leave in time.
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
          : `No timeout can rule that out, so ${FENCE}`,
      );
    if (isWarned) return rule('disconnectedIsTheWarning', 'Stop the work as soon as the connection is lost.');
    if (!deleted.isExpiry)
      return rule(
        'toldAfterwards',
        history.first('tokenUsed', { until: at }) ? undefined : `To be safe in between, ${FENCE}`,
      );
    return history.clientPlan(holder)?.external === true &&
      history.attachmentOf(created.session, deleted.at) !== undefined &&
      isSilent(history, holder, deleted.at)
      ? rule('deafLibrary', `Use a library with a read timeout, or ${FENCE}`)
      : rule('toldAfterwards', `To be safe in between, ${FENCE}`);
  };
  return { links, rules: [ruleOf()] };
}

/** Whether a fault of the network that has struck this client still lasted at that time. */
const isSilent = (history: RunHistory, client: Party, at: Micros): boolean =>
  history
    .all('fault', { until: at })
    .some(
      ({ event }, index) =>
        event.struck.includes(client) && (history.run.injections[index]?.endedAt ?? 0) >= at,
    );

/** The client has entered, although its last read of the queue showed another holder of the section ahead of it. */
export function jumpedQueue(suspect: Suspect): Answer | undefined {
  const { history, party, at } = suspect;
  const entry = entriesOf(history, party, at).at(-1);
  const listing = entry && listingBefore(suspect, entry.at);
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
  const [own, first] = [
    queue[place],
    queue.slice(0, place).find((change) => change.party === party || isInside(change.party)),
  ];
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

/** The client went on in the turn that a change of its connection began, while it waited for a watch. */
export function falseWakeUp({ history, party, name, calls, at }: Suspect): Answer | undefined {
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
