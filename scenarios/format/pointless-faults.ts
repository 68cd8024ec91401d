import { listed } from '../../sim/kernel/numbers.ts';
import { isChained } from '../../sim/model/plan/chain.ts';
import { definitionOf } from '../../sim/model/catalogues/fault-kinds.ts';
import type { Target } from '../../sim/model/catalogues/targets.ts';
import { type Fault, sidesOf, type TimelineEntry, type Trigger } from '../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import type { Names } from './names.ts';
import type { SourceLocation } from './source-location.ts';
import { targetWord } from '../../sim/model/plan/text/names.ts';

/**
 * Reports faults for which the file alone shows that they can have no effect. Such a fault is refused only if all
 * releases of Zabsim have refused it. Otherwise it gets a warning, and the result lists it as without effect.
 */
export function checkPointlessFaults(
  {
    timeline,
    ensemble,
    durationMs,
    startLater = [],
  }: Pick<RunPlan, 'timeline' | 'ensemble' | 'durationMs' | 'startLater'>,
  names: Names,
  location: SourceLocation,
): void {
  const earliest = earliestTimes(timeline);
  let followsEvent = false;
  for (const [index, entry] of timeline.entries()) {
    const { trigger, fault } = entry;
    const aboveMs = earliest[index - 1] ?? 0;
    const earliestMs = earliest[index] ?? 0;
    // If several entries wait for each other and are all too late, only the first is reported.
    const isLate = earliestMs >= durationMs && !(isChained(trigger) && aboveMs >= durationMs);
    if (isLate && (trigger.kind === 'when' || trigger.kind === 'then')) {
      const message = `it can't come before ${timeText(earliestMs)}, after the end of the fault phase`;
      location.at(index, trigger.kind).pointless(message, 'less to wait for, or a longer duration');
    }
    if (trigger.kind !== 'then') followsEvent = trigger.kind === 'when';
    if (trigger.kind !== 'then' || !followsEvent) checkThatProcess(entry, location.at(index));
    checkEnsemble(fault, ensemble, location.at(index));
    checkRepetitions(entry, durationMs, names, location.at(index, 'every'));
    const { needsEarlier, lasts } = definitionOf(fault.kind);
    if (entry.ending?.kind === 'untilNext' && lasts !== 'never' && index === timeline.length - 1)
      location
        .at(index, 'until')
        .needless('there is no entry below this one', 'a time, an event, or no `until`');
    const latestMs = trigger.kind === 'at' ? trigger.atMs : Number.POSITIVE_INFINITY;
    const isEarlier = (other: TimelineEntry, at: number): boolean =>
      other.fault.kind === needsEarlier && (earliest[at] ?? 0) <= latestMs;
    if (needsEarlier !== undefined && !timeline.some(isEarlier)) {
      const message = `there is no \`${needsEarlier}\` before it`;
      const expected = `a \`${needsEarlier}\` at an earlier time`;
      if (fault.kind === 'resume') location.at(index, fault.kind).needlessKey(message, expected);
      else location.at(index, fault.kind).pointlessKey(message, expected);
    }
  }
  checkProcessStates(timeline, startLater.map(names.nameOf), names, location);
}

/** Warns of an `every` whose first interval is too long, and of a rolling fault that misses servers. */
function checkRepetitions(
  { trigger, fault }: TimelineEntry,
  durationMs: number,
  names: Names,
  location: SourceLocation,
): void {
  if (trigger.kind !== 'every' || trigger.interval.kind !== 'constant' || location.isGenerated) return;
  const { interval, fromMs, untilMs, times } = trigger;
  const endMs = Math.min(untilMs, durationMs);
  // `readEvery` has already reported these two cases as problems.
  if (interval.ms === 0 || endMs <= fromMs) return;
  const count = Math.ceil((endMs - fromMs) / interval.ms) - 1;
  if (count === 0) {
    const message = `it would first come at ${timeText(fromMs + interval.ms)}, but ends at ${timeText(endMs)}`;
    return location.warning(message, 'a shorter interval, or a later end');
  }
  const missed = names.serverNames().slice(count, times);
  if (
    missed.length > 0 &&
    untilMs >= durationMs &&
    targetsIn(fault).some(({ kind }) => kind === 'nextServer')
  )
    location.warning(
      `the fault phase ends before the turn of ${listed(missed)}`,
      `a shorter interval, a longer duration, or \`times: ${count}\``,
    );
}

/** Warns of a fault for which the ensemble has too few servers. */
function checkEnsemble(fault: Fault, { servers }: RunPlan['ensemble'], location: SourceLocation): void {
  if (fault.kind === 'bridge' && servers.length < 3)
    location.at('bridge').needlessKey('a bridge needs two other servers', 'three servers or more');
  if (fault.kind === 'ring' && servers.length < 4 && fault.target.some(({ kind }) => kind === 'allServers'))
    location
      .at('ring')
      .needlessKey('in so small a ring, each server hears all others', 'four servers or more, or a `bridge`');
}

const targetsIn = (fault: Fault): readonly Target[] => [
  ...sidesOf(fault).flat(),
  ...('source' in fault ? [fault.source] : []),
];

/** Refuses `that process` where no event precedes it. The role means the process that emitted the event of `when`. */
function checkThatProcess({ trigger, fault, ending }: TimelineEntry, location: SourceLocation): void {
  const untilOn = ending?.kind === 'untilEvent' ? ending.on : undefined;
  const tooEarly = trigger.kind === 'when' ? [trigger.on] : [...targetsIn(fault), untilOn];
  if (tooEarly.some((target) => target?.kind === 'thatProcess'))
    location
      .at(trigger.kind === 'when' ? 'when' : fault.kind)
      .pointless(
        '`that process` needs an event',
        'an entry with `when`, which has this role in its fault or its `until`',
      );
}

/**
 * The earliest time of each entry, in ms from the start: an entry that waits for the one above is never injected
 * before it.
 */
function earliestTimes(timeline: readonly TimelineEntry[]): readonly number[] {
  const times: number[] = [];
  for (const { trigger } of timeline) times.push(earliestTime(trigger, times.at(-1) ?? 0));
  return times;
}

/** `aboveMs` is the earliest time of the entry above. */
function earliestTime(trigger: Trigger, aboveMs: number): number {
  switch (trigger.kind) {
    case 'at':
      return trigger.atMs;
    case 'every':
      return trigger.fromMs;
    case 'when':
      return (trigger.afterPrevious ? aboveMs : trigger.afterMs) + trigger.delayMs;
    case 'then':
      return aboveMs + trigger.delayMs;
  }
}

/** A process's state as far as the file tells. `open`: only the run decides. `damaged`: a fault may make it exit. */
type State = 'up' | 'open' | 'damaged' | Down;
interface Down {
  readonly sinceMs: number;
  readonly untilMs: number;
  readonly isLost: boolean;
}

/** A fault at a fixed time, with its targets as the file names them. */
interface Injection {
  readonly fault: Fault;
  readonly index: number;
  readonly atMs: number;
  readonly targets: ReadonlySet<string>;
}

/**
 * Refuses faults that need a running process where the file has crashed it, and restarts that cannot start
 * their process. Follows each server and client through the faults that name it.
 */
function checkProcessStates(
  timeline: readonly TimelineEntry[],
  startLater: readonly string[],
  names: Names,
  location: SourceLocation,
): void {
  if (timeline.some(({ fault }) => fault.kind === 'rollout')) return;
  if (timeline.some(({ trigger, fault }) => trigger.kind !== 'at' && changesState(fault))) return;
  const injections = timeline
    .flatMap(({ trigger, fault }, index): readonly Injection[] => {
      if (trigger.kind !== 'at' || !('target' in fault)) return [];
      const targets = new Set(fault.target.map((target) => targetWord(target, names.nameOf)));
      return [{ fault, index, atMs: trigger.atMs, targets }];
    })
    .toSorted((a, b) => a.atMs - b.atMs || a.index - b.index);
  const processes = new Set([...names.serverNames(), ...names.clients]);
  const onRoles = new Set(
    injections.filter(({ fault, targets }) => changesState(fault) && !targets.isSubsetOf(processes)),
  );
  for (const name of processes) {
    let state: State = startLater.includes(name) ? 'open' : 'up';
    for (const injection of injections) {
      const isNamed = injection.targets.has(name);
      const problem = isNamed ? problemOf(name, state, injection) : undefined;
      if (problem !== undefined) location.at(injection.index, injection.fault.kind).pointlessKey(...problem);
      if (isNamed) state = stateAfter(injection, state);
      // This process may have the role.
      else if (onRoles.has(injection)) state = 'open';
    }
  }
}

const changesState = ({ kind }: Fault): boolean =>
  definitionOf(kind).effect === 'kills' || kind === 'restart' || mayExit(kind);
const mayExit = (kind: Fault['kind']): boolean =>
  ['mayExit', 'damagesData'].includes(definitionOf(kind).harm);

function stateAfter({ fault, atMs }: Injection, state: State): State {
  if (mayExit(fault.kind) || state === 'damaged') return 'damaged';
  if (fault.kind === 'restart') return 'up';
  if (fault.kind === 'deletePod' && (typeof state === 'string' || !state.isLost))
    return { sinceMs: atMs, untilMs: atMs + (fault.restartAfterMs ?? Infinity), isLost: false };
  if (fault.kind !== 'crash') return state;
  if (fault.afterEffects !== undefined || fault.afterWrites !== undefined) return 'open';
  const untilMs = atMs + (fault.restartAfterMs ?? Number.POSITIVE_INFINITY);
  return { sinceMs: atMs, untilMs, isLost: fault.forGood };
}

function problemOf(
  name: string,
  state: State,
  { fault, atMs }: Injection,
): [message: string, expected: string] | undefined {
  if (state === 'open' || state === 'damaged') return undefined;
  const down = state !== 'up' && atMs < state.untilMs ? state : undefined;
  const since = `since ${timeText(down?.sinceMs ?? 0)}`;
  if (fault.kind === 'restart') {
    if (down === undefined && fault.onlyIfDown === true)
      return [
        `${name} is not down at ${timeText(atMs)}`,
        'a process that a crash left down, or no `onlyIfDown`',
      ];
    return down?.isLost === true
      ? [`${name} is lost for good ${since}`, 'a crash without `forGood`']
      : undefined;
  }
  if (down === undefined || !definitionOf(fault.kind).targetKind.startsWith('running')) return undefined;
  const until = Number.isFinite(down.untilMs) ? ` until ${timeText(down.untilMs)}` : '';
  return [`${name} is already down ${since}${until}`, 'a process that is up, or a restart before'];
}
