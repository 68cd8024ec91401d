/** The small picture of a run: one line for each server, with time from left to right. */
import { duration } from '../../sim/kernel/numbers.ts';
import { toMs } from '../../sim/kernel/time.ts';
import { isBroken, type Outage } from '../../sim/trace/result.ts';
import type { TextStyle } from './colours.ts';
import { displayWidth, pad, printable, truncate, wrap } from './display-width.ts';
import type { RunRecord } from './run-record.ts';
import type { LaneState, Timeline } from './timeline-rows.ts';
import { LANES } from './timeline-text.ts';

/** A cell shows the first of these states that the server had in its time, so that a short election is seen. */
const MARKS = new Map<LaneState, string>([
  ['LOOKING', '?'],
  ['DOWN', 'x'],
  ['PAUSED', '='],
  ['NO_QUORUM', '!'],
  ['UNKNOWN', '·'],
  ['LEADING', '━'],
  ['STANDALONE', '━'],
  ['FOLLOWING', '─'],
  ['OBSERVING', '┄'],
]);

const MOST = { cells: 60, servers: 7, name: 14 };
/** A picture with a failure after the end of the scenario goes on to this multiple of its time. */
const AFTER_FAILURE = 1.2;

/** The beginning and the end of a cell, in ms. */
type Cell = readonly [number, number];

export function stripLines({ plan, result, timeline }: RunRecord, { columns, palette }: TextStyle): string[] {
  if (plan.ensemble.servers.length > MOST.servers || timeline.rows.length === 0) return [];
  const brokenMs = result.promises.filter(isBroken).flatMap(({ atMs = [] }) => atMs);
  const lastMs = Math.max(0, ...brokenMs);
  const endMs =
    lastMs < plan.durationMs ? plan.durationMs : Math.min(AFTER_FAILURE * lastMs, toMs(timeline.endedAt)) + 1;
  const count = Math.min(MOST.cells, columns - MOST.name - 4);
  const cells = Array.from({ length: count }, (_, at): Cell => [
    (at * endMs) / count,
    ((at + 1) * endMs) / count,
  ]);
  const lanes = plan.ensemble.servers.map(({ host }, index) => ({
    host,
    states: cells.map((cell): LaneState => {
      const state = stateIn(cell, timeline, index);
      return state === 'LEADING' && lacksQuorum(cell, result.outages) ? 'NO_QUORUM' : state;
    }),
  }));
  const faultsMs = result.faults.flatMap(({ atMs, struck }) => (struck.length > 0 ? atMs : []));
  const events = cells.map((cell) => (has(cell, brokenMs) ? '✘' : has(cell, faultsMs) ? '▼' : ' ')).join('');
  // The first start is no outage, but has no writes either.
  const start = cells.findIndex((_, at) =>
    lanes.some(({ states }) => MARKS.get(states[at] ?? 'DOWN') === '━'),
  );
  const writes = cells.map((cell, at) =>
    start >= 0 && at >= start && hasService(cell, result.outages) ? '▇' : ' ',
  );
  const rows = [
    ...(events.trim() === '' ? [] : [['events', palette.fault(events.trimEnd())]]),
    ...lanes.map(({ host, states }) => [
      host,
      states.map((state) => palette.lane[state](MARKS.get(state) ?? '')).join(''),
    ]),
    // Outages are measured only until the scenario ends.
    ...(endMs === plan.durationMs ? [['writes', palette.good(writes.join('').trimEnd())]] : []),
    ['', palette.faint(`0 s${duration(endMs).padStart(count - 3)}`)],
  ].map(([name = '', line = '']) => [truncate(printable(name), MOST.name), line] as const);
  const width = Math.max(...rows.map(([name]) => displayWidth(name)));
  const used = [...MARKS]
    .filter(([state]) => lanes.some(({ states }) => states.includes(state)))
    .toReversed();
  const legend = [
    ...used.map(([state, mark]) => `${mark} ${LANES[state]}`),
    ...['▼ fault', '✘ broken'].filter((text) => events.includes(text.charAt(0))),
  ].join(' · ');
  return [
    ...rows.map(([name, line]) => `  ${pad(name, width)}  ${line}`.trimEnd()),
    ...wrap(legend, columns - width - 4).map((line) => pad('', width + 4) + palette.faint(line)),
  ];
}

const has = ([from, to]: Cell, times: readonly number[]): boolean =>
  times.some((ms) => from <= ms && ms < to);

const hasService = ([from, to]: Cell, outages: readonly Outage[]): boolean =>
  !outages.some(({ ensemble, fromMs, ms }) => ensemble && fromMs < to && from < fromMs + ms);

/** The timeline knows only whom the servers follow, and those that are cut off still follow for a while. */
const lacksQuorum = ([from, to]: Cell, outages: readonly Outage[]): boolean =>
  outages.some(
    ({ ensemble, fromMs, causes: [longest] }) =>
      ensemble && longest?.why === 'noQuorum' && fromMs <= from && to <= fromMs + longest.ms,
  );

/** A state lasts until the next row. Where the timeline has left rows out, the state is unknown. */
function stateIn([from, to]: Cell, { rows }: Timeline, index: number): LaneState {
  let states = new Set<LaneState | undefined>(['DOWN']);
  for (const row of rows) {
    if (row.kind === 'gap')
      states.add(row.what === 'rows' ? 'UNKNOWN' : row.looking?.has(index) ? 'LOOKING' : undefined);
    else if (toMs(row.at) >= to) break;
    else if (toMs(row.at) <= from) states = new Set([row.lanes[index]]);
    else states.add(row.lanes[index]);
  }
  return [...MARKS.keys()].find((state) => states.has(state)) ?? 'UNKNOWN';
}
