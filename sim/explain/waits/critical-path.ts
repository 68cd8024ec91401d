/**
 * The critical path of an event: the entry of the event queue during which it happened, the entry that had scheduled
 * that entry (its parent), and so on. A stretch is the time from a parent to its child, so the stretches have no gaps.
 *
 * Example: a follower serves again at 15.3 s. Backwards, the path leads through packets and fsyncs (0.1 s) and the end
 * of the election (0.2 s) to the read timeout with which it gave its leader up (10 s).
 *
 * Their lengths thus add up to the whole wait, and work that ran beside the path, which held nothing up, is left out.
 */
import { CONNECTION_STATE_MANAGER } from '../../../protocol/client/connection-state-manager.ts';
import { SEND_THREAD } from '../../../protocol/client/wake-timer.ts';
import { electionAddress } from '../../../protocol/config.ts';
import { Reason } from '../../../protocol/reasons.ts';
import type { RungTimer, Scheduled } from '../../kernel/event-queue.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { WaitPart, WaitReason, WaitSetting } from '../../model/trace/wait.ts';
import { faultsIn } from '../chains/faults.ts';
import type { RunHistory } from '../history.ts';
import type { Recorded } from '../recording.ts';

/** What a stretch of time was spent on. Unlike a `WaitPart`, it has parties in place of names. */
export interface Purpose extends Omit<WaitPart, 'fromMs' | 'ms' | 'who' | 'peer'> {
  readonly who?: Party | undefined;
  readonly peer?: Party | undefined;
}

export interface Span {
  readonly from: Micros;
  readonly to: Micros;
}

export const lengthOf = ({ from, to }: Span): Micros => micros(to - from);

export interface Stretch extends Span {
  readonly purpose: Purpose;
}

export const within = (span: Span, stretches: readonly Stretch[]): Stretch[] =>
  stretches
    .map((one) => ({
      ...one,
      from: micros(Math.max(one.from, span.from)),
      to: micros(Math.min(one.to, span.to)),
    }))
    .filter(({ from, to }) => from < to);

/** The stretches that lead to the entry `end`, oldest first and cut to the span. Empty if `end` is undefined. */
export function criticalPath(history: RunHistory, end: Scheduled | undefined, span: Span): Stretch[] {
  const stretches: Stretch[] = [];
  let entry = end;
  while (entry !== undefined && entry.at > span.from) {
    const before = waitBefore(history, entry);
    const from = micros(Math.max(before?.at ?? 0, span.from));
    const to = micros(Math.min(entry.at, span.to));
    if (from < to) stretches.push({ from, to, purpose: purposeOf(history, entry) });
    entry = before;
  }
  return stretches.reverse();
}

const timerOf = (entry: Scheduled | undefined): RungTimer | undefined =>
  typeof entry?.purpose === 'object' ? entry.purpose : undefined;

/**
 * The previous entry on the path. A timer that is set again whenever it fires, such as a read timeout, is one wait.
 * Curator's timer runs beside the client's attempts to connect, which explain more, so the path continues with those.
 */
function waitBefore(history: RunHistory, entry: Scheduled): Scheduled | undefined {
  const rung = timerOf(entry);
  if (rung === undefined) return entry.parent;
  if (rung.timer === CONNECTION_STATE_MANAGER) {
    const filter = { of: rung.party, from: entry.parent?.at, until: micros(entry.at - 1) };
    return history.lastOf(ATTEMPTS, filter)?.entry ?? entry.parent;
  }
  // An election's last wait, for a better vote, uses the same timer as the earlier waits, but is its own stretch.
  if (eventIn(history, entry, 'elected') !== undefined) return entry.parent;
  const isSame = (other: RungTimer | undefined): boolean =>
    other?.party === rung.party && other.timer === rung.timer && other.phase === rung.phase;
  let before = entry.parent;
  while (before !== undefined && isSame(timerOf(before))) before = before.parent;
  return before;
}

/** Each attempt of a client to connect has at least one of these events. */
export const ATTEMPTS = ['connectFailed', 'connected', 'keeperState'] as const;

const EVENTS_BY_ENTRY = new WeakMap<RunHistory, Map<string, ReadonlyMap<unknown, Recorded>>>();

/** An event of this type that happened while the entry ran. */
function eventIn<Type extends Recorded['event']['type']>(
  history: RunHistory,
  entry: Scheduled,
  type: Type,
): Recorded<Type> | undefined {
  const byType = EVENTS_BY_ENTRY.get(history) ?? new Map<string, ReadonlyMap<unknown, Recorded>>();
  EVENTS_BY_ENTRY.set(history, byType);
  const byEntry = byType.getOrInsertComputed(
    type,
    () => new Map(history.recorded(type).map((one) => [one.entry, one])),
  );
  return byEntry.get(entry) as Recorded<Type> | undefined;
}

function purposeOf(history: RunHistory, entry: Scheduled): Purpose {
  const { work, site } = entry;
  const rung = timerOf(entry);
  if (rung !== undefined)
    return isServer(rung.party) ? ofServer(history, entry, rung) : ofClient(history, entry, rung);
  if (site === undefined) return ofDeadline(history, entry) ?? ofTimeline(history, entry);
  if (work === 'start') return { why: 'start', who: site.to };
  if (work === 'thread') return { why: entry.purpose === 'cores' ? 'cores' : 'threads', who: site.to };
  if (work === 'disk') return { why: workOfDisk(history, entry), who: site.to };
  if (entry.purpose === 'retransmission') return { why: 'retransmission', who: site.from, peer: site.to };
  // The two ends are sorted, so that both directions of a network link add up to one part of the wait.
  return { why: 'link', who: Math.min(site.from, site.to), peer: Math.max(site.from, site.to) };
}

function workOfDisk(history: RunHistory, entry: Scheduled): WaitReason {
  if (eventIn(history, entry, 'dataLoaded') !== undefined) return 'loading';
  return eventIn(history, entry, 'snapshotWritten') === undefined ? 'disk' : 'snapshot';
}

function settingOf(history: RunHistory, name: WaitSetting, party: Party, at: Micros): Purpose['setting'] {
  if (name === 'sessionTimeout') {
    const session = history.connectionOf(party, at)?.event.sessionId;
    const granted = history.attachmentOf(session, at)?.event.timeOut;
    return { name, ms: granted ?? history.clientPlan(party)?.sessionTimeoutMs ?? 0 };
  }
  const config = history.configOf(party, at);
  const isInTicks = name === 'syncLimit' || name === 'initLimit';
  return { name, ms: isInTicks ? config[name] * config.tickTime : config[name] };
}

/** What each timer of a server waits for, and the setting that limits it. `*` stands for a connection's number. */
const SERVER_TIMERS: Readonly<Record<string, readonly [WaitReason, WaitSetting?]>> = {
  'election/poll': ['votes', 'maxNotificationInterval'],
  'election/listener': ['electionHandshake', 'syncLimit'],
  'leader/tick': ['followersSilent', 'syncLimit'],
  'leader/wait': ['learnersJoin', 'initLimit'],
  'learner/*/wait': ['learnersJoin', 'initLimit'],
  'learner/dial': ['leaderRetry'],
  'peer/readOnlyMode': ['readOnlyDelay'],
};

function ofServer(history: RunHistory, entry: Scheduled, { party: who, timer }: RungTimer): Purpose {
  const before = micros(entry.at - 1);
  const name = timer.replace(/\d+/, '*');
  // A learner and its leader wait initLimit for each other until it has been synchronized, and syncLimit afterwards.
  const limitOf = (learner: Party): Purpose['setting'] =>
    settingOf(history, history.isServing(learner, before) ? 'syncLimit' : 'initLimit', who, before);
  if (name === 'learner/read') {
    const peer = history.last('elected', { of: who, until: before })?.event.leader;
    return { why: 'leaderSilent', who, peer, setting: limitOf(who) };
  }
  if (name === 'learner/*/read') {
    const peer = eventIn(history, entry, 'learnerDropped')?.event.learner;
    return { why: 'learnerSilent', who, peer, setting: peer === undefined ? undefined : limitOf(peer) };
  }
  if (eventIn(history, entry, 'elected') !== undefined) return { why: 'betterVote', who };
  const [why, setting] = SERVER_TIMERS[name] ?? [];
  if (why === undefined) return { why: 'timer', who, timer: name };
  return { why, who, setting: setting && settingOf(history, setting, who, before) };
}

const serverAt = ({ plan }: RunHistory, address = ''): Party | undefined =>
  plan.ensemble.servers.find(({ host }) => address.startsWith(`${host}:`))?.sid;

export const ofLibrary = (history: RunHistory, who: Party, at: Micros): Omit<Purpose, 'why'> => ({
  who,
  library: history.clientPlan(who)?.library?.name ?? 'java',
  setting: settingOf(history, 'sessionTimeout', who, at),
});

function ofClient(
  history: RunHistory,
  entry: Scheduled,
  { party, timer, phase, server }: RungTimer,
): Purpose {
  const own = ofLibrary(history, party, micros(entry.at - 1));
  if (timer === CONNECTION_STATE_MANAGER) return { why: 'givingUp', ...own };
  if (timer !== SEND_THREAD) return { why: 'other' };
  const peer = serverAt(history, server);
  if (phase === 'priming') return { why: 'handshake', ...own, peer };
  if (phase !== 'connected') return { why: 'reconnectPause', who: party, library: own.library };
  // The same timer sends pings. It was the read timeout only if the client's next state says the server was silent.
  const next = history.first('keeperState', { of: party, from: entry.at });
  const hasLeft = next?.event.reason === Reason.SERVER_SILENT;
  return { why: hasLeft ? 'serverSilent' : 'nextPing', ...own, peer };
}

/** The purpose of an entry that has ended an unanswered attempt to connect. Undefined for any other entry. */
function ofDeadline(history: RunHistory, entry: Scheduled): Purpose | undefined {
  const failed = eventIn(history, entry, 'connectFailed');
  if (failed === undefined) return undefined;
  const { party: who, at, event } = failed;
  const peer = serverAt(history, event.address);
  if (!isServer(who)) return { why: 'connect', ...ofLibrary(history, who, at), peer };
  const isForVotes = history.plan.ensemble.servers.some((one) => electionAddress(one) === event.address);
  return {
    why: 'connect',
    who,
    peer,
    setting: settingOf(history, isForVotes ? 'cnxTimeout' : 'initLimit', who, at),
  };
}

/**
 * The purpose of an entry of the scenario's timeline. The time before it was spent waiting for a fault to end, as with
 * `heal`, or for a new fault that got things moving again, as a crash can.
 */
function ofTimeline(history: RunHistory, entry: Scheduled): Purpose {
  const faults = faultsIn(history);
  const ended = eventIn(history, entry, 'faultEnded');
  // A fault with several steps, such as a link that goes up and down, puts its kind into each step's `purpose`.
  const stepped = faults.findLast((one) => one.at < entry.at && one.entry.fault.kind === entry.purpose);
  const lasting =
    stepped ?? (ended && faults.find(({ at, endedAt }) => at < endedAt && endedAt === entry.at));
  if (lasting !== undefined) return { why: 'fault', cause: lasting.cause };
  const begun = eventIn(history, entry, 'fault') && faults.find(({ at }) => at === entry.at);
  if (begun !== undefined) return { why: 'untilFault', cause: begun.cause };
  const probed = eventIn(history, entry, 'probeFailed') ?? eventIn(history, entry, 'killed');
  return probed === undefined ? { why: 'other' } : { why: 'probes', who: probed.party };
}
