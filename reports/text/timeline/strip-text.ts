/** The small picture of a run: one line for each server, with time from left to right. */
import type { Sid } from '../../../protocol/ids.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { joinNeighbours } from '../../../sim/kernel/join-neighbours.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { Role, Target } from '../../../sim/model/catalogues/targets.ts';
import { duration, sum } from '../../../sim/kernel/numbers.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import { sidesOf } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { type FaultResult, isBroken, type Outage } from '../../../sim/model/trace/result.ts';
import type { Palette, TextStyle } from '../layout/colours.ts';
import { displayWidth, pad, printable, truncate, wrap } from '../layout/display-width.ts';
import type { RunRecord } from '../run/run-record.ts';
import type { LaneState, LaneStates, TimelineTable } from './timeline-rows.ts';
import { LANES } from './timeline-text.ts';

/** If a server had several states during a cell, the first in this list is shown, so a short election is visible. */
const MARKS = new Map<LaneState, string>([
  ['LOOKING', '?'],
  ['DOWN', 'x'],
  ['PAUSED', '='],
  ['NO_QUORUM', '!'],
  ['NOT_SERVING', '~'],
  ['UNKNOWN', '·'],
  ['LEADING', '━'],
  ['STANDALONE', '━'],
  ['FOLLOWING', '─'],
  ['OBSERVING', '┄'],
]);

/** The marks of a running server that is cut off. They replace the mark of its state. */
const CUT_MARKS = {
  CUT_OFF: { mark: '/', text: 'cut off' },
  CUT_OFF_LEADER: { mark: '#', text: 'leading, cut off' },
} as const;

type Shown = LaneState | keyof typeof CUT_MARKS;

const MAX = { cells: 60, servers: 7, name: 14 };
/** If a promise breaks after the end of the scenario, the picture extends to this multiple of that time. */
const AFTER_FAILURE = 1.2;
/** A server that starts a little later than the others still belongs to the first election. */
const FIRST_ELECTION_MS = 1000;
/** One row of the timeline covers this much time, so only a state that has lasted as long is certain. */
const ROW_MS = 200;

/** The beginning and the end of a cell, in ms. */
type Cell = readonly [number, number];

export function stripLines(record: RunRecord, { columns, palette }: TextStyle): string[] {
  const { plan, result, timeline } = record;
  if (plan.ensemble.servers.length > MAX.servers || timeline.rows.length === 0) return [];
  const brokenMs = result.promises.filter(isBroken).flatMap(({ atMs = [] }) => atMs);
  const lastMs = Math.max(0, ...brokenMs);
  const endMs =
    lastMs < plan.durationMs ? plan.durationMs : Math.min(AFTER_FAILURE * lastMs, toMs(timeline.endedAt)) + 1;
  const count = Math.min(MAX.cells, columns - MAX.name - 4);
  const cells = Array.from({ length: count }, (_, at): Cell => [
    (at * endMs) / count,
    ((at + 1) * endMs) / count,
  ]);
  const lanes = lanesOf(record, cells);
  const faultsMs = result.faults.flatMap(({ atMs, struck }) => (struck.length > 0 ? atMs : []));
  // The time before the first leader is no outage, but the row `can write` must be empty there too.
  const start = cells.findIndex((_, at) => lanes.some(({ states }) => leads(states[at])));
  if (faultsMs.length === 0 && isUneventful(lanes, cells, start, result.outages)) return [];
  // An expectation that is missed at the end of the run is marked in the last cell.
  const missedMs = result.expectations.flatMap(({ met, chain }) =>
    met || chain === undefined ? [] : Math.min(chain.atMs, endMs - endMs / count / 2),
  );
  const failuresMs = [...brokenMs, ...missedMs];
  const events = cells
    .map((cell) => (has(cell, failuresMs) ? '✘' : has(cell, faultsMs) ? '▼' : ' '))
    .join('');
  const writes = cells.map((cell, at) =>
    start >= 0 && at >= start && hasService(cell, result.outages) ? '▇' : ' ',
  );
  const rows = [
    ...(events.trim() === '' ? [] : [['events', palette.fault(events.trimEnd())]]),
    ...lanes.map(({ host, states }) => [host, states.map((state) => markOf(state, palette)).join('')]),
    // Outages are measured only until the scenario ends.
    ...(endMs === plan.durationMs ? [['can write', palette.good(writes.join('').trimEnd())]] : []),
    ['', palette.faint(`0 s${duration(endMs).padStart(count - 3)}`)],
  ].map(([name = '', line = '']) => [truncate(printable(name), MAX.name), line] as const);
  const width = Math.max(...rows.map(([name]) => displayWidth(name)));
  const failure = missedMs.length === 0 ? '✘ broken' : brokenMs.length === 0 ? '✘ missed' : '✘ failed';
  const legend = [
    ...legendOf(lanes),
    ...['▼ fault', failure].filter((text) => events.includes(text.charAt(0))),
  ];
  return [
    ...rows.map(([name, line]) => `  ${pad(name, width)}  ${line}`.trimEnd()),
    ...legendLines(legend, columns - width - 4).map((line) => pad('', width + 4) + palette.faint(line)),
  ];
}

/** A mark stays in one line with its meaning, unless that line is too narrow for both. */
const legendLines = (entries: readonly string[], columns: number): readonly string[] =>
  joinNeighbours(entries, (line, entry) => {
    const longer = `${line} · ${entry}`;
    return displayWidth(longer) <= columns ? longer : undefined;
  }).flatMap((line) => wrap(line, columns));

interface Lane {
  readonly host: string;
  /** One for each cell. */
  readonly states: readonly Shown[];
}

function lanesOf(record: RunRecord, cells: readonly Cell[]): readonly Lane[] {
  const { plan, result, timeline } = record;
  const cuts = result.faults.flatMap((fault) => cutOf(fault, record) ?? []);
  return plan.ensemble.servers.map(({ host }, index) => ({
    host,
    states: cells.map((cell): Shown => {
      const state = stateIn(cell, timeline, index);
      if (state !== 'DOWN' && state !== 'PAUSED' && isCutOffIn(cell, host, cuts, plan))
        return state === 'LEADING' || state === 'NO_QUORUM' ? 'CUT_OFF_LEADER' : 'CUT_OFF';
      return state === 'LEADING' && lacksQuorum(cell, result.outages) ? 'NO_QUORUM' : state;
    }),
  }));
}

const leads = (state: Shown | undefined): boolean => state === 'LEADING' || state === 'STANDALONE';

const markOf = (state: Shown, palette: Palette): string =>
  state === 'CUT_OFF' || state === 'CUT_OFF_LEADER'
    ? palette.fault(CUT_MARKS[state].mark)
    : palette.lane[state](MARKS.get(state) ?? '');

function legendOf(lanes: readonly Lane[]): readonly string[] {
  const used = new Set<string>(lanes.flatMap(({ states }) => states));
  return [
    ...[...MARKS].toReversed().flatMap(([state, mark]) => (used.has(state) ? `${mark} ${LANES[state]}` : [])),
    ...Object.entries(CUT_MARKS).flatMap(([state, { mark, text }]) =>
      used.has(state) ? `${mark} ${text}` : [],
    ),
  ];
}

/** Whether nothing has changed after the first election. `start` is the first cell with a leader, or -1. */
function isUneventful(
  lanes: readonly Lane[],
  cells: readonly Cell[],
  start: number,
  outages: readonly Outage[],
): boolean {
  const electedMs = cells[start]?.[1];
  if (electedMs === undefined || outages.some(({ ensemble }) => ensemble)) return false;
  const isLater = (at: number): boolean => (cells[at]?.[0] ?? 0) >= electedMs + FIRST_ELECTION_MS;
  return lanes.every(({ states }) => new Set(states.filter((_, at) => isLater(at))).size <= 1);
}

const has = ([from, to]: Cell, times: readonly number[]): boolean =>
  times.some((ms) => from <= ms && ms < to);

const hasService = ([from, to]: Cell, outages: readonly Outage[]): boolean =>
  !outages.some(({ ensemble, fromMs, ms }) => ensemble && fromMs < to && from < fromMs + ms);

/** Asks the outages whether a quorum was missing. In the timeline, cut-off servers still follow for a while. */
const lacksQuorum = ([from, to]: Cell, outages: readonly Outage[]): boolean =>
  outages.some(
    ({ ensemble, fromMs, obstacles: [longest] }) =>
      ensemble && longest?.why === 'noQuorum' && fromMs <= from && to <= fromMs + longest.ms,
  );

/** The states in a row, or in the rounds that it stands for. Undefined stands for rows whose states weren't kept. */
const statesIn = (row: TimelineTable['rows'][number]): readonly (LaneStates | undefined)[] =>
  row.kind === 'gap' ? (row.states ?? [undefined]) : [row];

/** A state lasts until the next row. Where the timeline has left rows out, the state is unknown. */
function stateIn([from, to]: Cell, { rows }: TimelineTable, index: number): LaneState {
  let states = new Set<LaneState | undefined>(['DOWN']);
  for (const row of rows.values().flatMap(statesIn)) {
    if (row === undefined) states.add('UNKNOWN');
    else if (toMs(row.at) >= to) break;
    else if (toMs(row.at) <= from) states = new Set([row.lanes[index]]);
    else states.add(row.lanes[index]);
  }
  return [...MARKS.keys()].find((state) => states.has(state)) ?? 'UNKNOWN';
}

// ------------------------------------------------------------------------------------------------ who is cut off

/** A fault that stops all packets between some servers. */
interface Cut {
  readonly fromMs: number;
  readonly toMs: number;
  readonly separates: (a: string, b: string) => boolean;
}

const isCutOffIn = (cell: Cell, host: string, cuts: readonly Cut[], plan: RunPlan): boolean =>
  [cell[0], ...cuts.map(({ fromMs }) => fromMs).filter((ms) => has(cell, [ms]))].some((ms) =>
    isCutOff(
      host,
      cuts.filter((cut) => cut.fromMs <= ms && ms < cut.toMs),
      plan,
    ),
  );

/** Whether the cuts separate a server from all others, or leave it no quorum. */
function isCutOff(host: string, cuts: readonly Cut[], { ensemble }: RunPlan): boolean {
  const reached = ensemble.servers.filter(
    (other) => other.host === host || !cuts.some(({ separates }) => separates(host, other.host)),
  );
  if (reached.length === ensemble.servers.length) return false;
  if (reached.length === 1) return true;
  // After a reconfiguration, the plan no longer tells who votes.
  return (
    !ensemble.reconfigEnabled &&
    !createVerifier(ensemble).containsQuorum(new Set(reached.map(({ sid }) => sid)))
  );
}

/** The cut that a fault makes. Undefined if it makes none, or if the result does not show who was on which side. */
function cutOf(fault: FaultResult, record: RunRecord): Cut | undefined {
  const { kind, struck, atMs: fromMs, endedAtMs = record.plan.durationMs } = fault;
  const time = { fromMs, toMs: endedAtMs };
  const { actsOn, stopsServers, targetKind } = definitionOf(kind);
  if (actsOn === 'network' && targetKind === 'processes' && stopsServers)
    return { ...time, separates: (a, b) => struck.includes(a) || struck.includes(b) };
  // A `release` can free some links of a `hold` before its end.
  const isHeld = kind === 'hold' && !record.result.faults.some((other) => other.kind === 'release');
  const sides = kind === 'partition' || isHeld ? struckSides(fault, record) : undefined;
  if (sides === undefined) return undefined;
  const stops = (from: string, to: string): boolean =>
    sides.some(
      (side, at) => side.includes(from) && sides.some((other, index) => index !== at && other.includes(to)),
    );
  return { ...time, separates: (a, b) => stops(a, b) || stops(b, a) };
}

/** Splits `struck`, which lists one side after the other, into the sides. The size of one side may be unknown. */
function struckSides(fault: FaultResult, record: RunRecord): (readonly string[])[] | undefined {
  const planned = record.plan.timeline.find(({ text }) => text === fault.text)?.fault;
  if (planned === undefined) return undefined;
  const sizes = sidesOf(planned).map((side) => sizeOf(side, fault, record));
  const left = fault.struck.length - sum(sizes, (size) => size ?? 0);
  const unknown = sizes.filter((size) => size === undefined).length;
  // A `hold` lists a target only once even if it is on both sides, so no unknown size can be deduced.
  if (left < 0 || unknown > (planned.kind === 'hold' ? 0 : 1) || (unknown === 0 && left > 0))
    return undefined;
  const names = [...fault.struck];
  const sides = sizes.map((size) => names.splice(0, size ?? left));
  // A one-way partition stops only what its first side sends.
  return 'oneWay' in planned && planned.oneWay ? [sides[0] ?? [], sides.slice(1).flat()] : sides;
}

/** How many processes a side had. Undefined if that is not certain. */
function sizeOf(side: readonly Target[], fault: FaultResult, record: RunRecord): number | undefined {
  const [first] = side;
  if (side.length === 1 && first !== undefined && !isNamed(first))
    return sizeOfRole(first.kind, fault, record);
  if (!side.every(isNamed)) return undefined;
  return new Set(side.flatMap((target) => membersOf(target, record.plan))).size;
}

type NamedTarget = Exclude<Target, { readonly kind: Role }>;

const isNamed = (target: Target): target is NamedTarget => 'sid' in target || 'name' in target;

function membersOf(target: NamedTarget, { sites }: RunPlan): readonly (Sid | string)[] {
  if (target.kind === 'server') return [target.sid];
  if (target.kind === 'client') return [target.name];
  const { servers = [], clients = [] } = sites?.find(({ name }) => name === target.name) ?? {};
  return [...servers, ...clients];
}

/** How many servers a role such as `leader` stood for at the time of the fault. Undefined if that is not certain. */
function sizeOfRole(
  role: Role,
  { atMs }: FaultResult,
  { plan: { ensemble }, timeline }: RunRecord,
): number | undefined {
  const states = ensemble.servers.map((_, index) => stateIn([atMs - ROW_MS, atMs], timeline, index));
  const ifAny = (state: LaneState, size: number | undefined): number | undefined =>
    states.includes(state) ? size : undefined;
  const voters = createVerifier(ensemble).votingMembers.size;
  const isPlain = ensemble.groups === undefined && !ensemble.reconfigEnabled;
  const minority = isPlain ? Math.floor((voters - 1) / 2) : undefined;
  const sizes: Partial<Record<Role, number | undefined>> = {
    leader: ifAny('LEADING', 1),
    anyFollower: ifAny('FOLLOWING', 1),
    anyObserver: ifAny('OBSERVING', 1),
    anyServer: states.every((state) => state === 'DOWN' || state === 'UNKNOWN') ? undefined : 1,
    minority,
    minorityWithLeader: ifAny('LEADING', minority === 0 ? 1 : minority),
    majority: minority === undefined ? undefined : minority + 1,
  };
  return sizes[role];
}
