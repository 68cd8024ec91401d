import { duration } from '../../../sim/kernel/numbers.ts';
import { fromMs } from '../../../sim/kernel/time.ts';
import { OUTCOMES } from '../../../sim/model/trace/answers.ts';
import { type CurvePoint, latencyCurves } from '../model/latency-curve.ts';
import { ALL_CLIENTS } from '../model/logged-run.ts';
import { overlapsOf, type SectionVisit } from '../model/sections.ts';
import { lowerBound } from '../../../sim/kernel/lower-bound.ts';
import type { DrawnRun } from './drawn-run.ts';
import { secondGroupOf, type Scene } from './scene.ts';
import { isIn } from '../../../sim/kernel/groups.ts';

/** Draws what clients experience: their answers, how long these took, the outages, and their critical sections. */

/**
 * Draws the outcomes of operations: a stroke for an answer, a ring for an error, and a dot for an
 * unknown outcome.
 */
export function drawAnswers({ pen, theme, view, run, lanes, laneOf }: Scene): void {
  for (const { kind, y } of lanes)
    if (kind === 'client') pen.lines({ colour: theme.line, width: 1.5 }, [[view.left, y, view.right, y]]);
  const { at, party, outcome } = run.answers;
  const [from, to] = view.times;
  const drawn = new Map<number, number>();
  const end = lowerBound(at, to);
  for (let index = lowerBound(at, from); index < end; index++) {
    const lane = laneOf.get(party[index] ?? 0);
    const result = outcome[index] ?? 0;
    const x = Math.round(view.xOf(at[index] ?? 0));
    const key = (lane?.party ?? 0) * OUTCOMES.length + result;
    if (lane === undefined || drawn.get(key) === x) continue;
    drawn.set(key, x);
    if (OUTCOMES[result] === 'ok') pen.box(theme.secondary, [x - 0.5, lane.y - 4, 1, 8]);
    else if (OUTCOMES[result] === 'unknown') pen.dot(theme.fault, x, lane.y, 3, theme.fault);
    else pen.dot(theme.background, x, lane.y, 3, theme.messages.sync);
  }
}

/** A call gets a label only if the previous call on its lane is at least this many pixels away. */
const ROOM_OF_CALL = 40;

/** Draws each call of a shared fake as a square below its lane. */
export function drawFakeCalls({ pen, theme, view, laneOf }: Scene, calls: DrawnRun['fakeCalls']): void {
  const lastXs = new Map<number, number>();
  const style = { size: 10, colour: theme.secondary, fill: theme.background };
  for (const { at, party, text } of calls) {
    const x = Math.round(view.xOf(at));
    const lane = laneOf.get(party);
    const gap = x - (lastXs.get(party) ?? -Infinity);
    if (lane === undefined || x < view.left || x > view.right || gap === 0) continue;
    lastXs.set(party, x);
    pen.box(theme.messages.proposals, [x - 2, lane.y + 8, 4, 4]);
    if (gap >= ROOM_OF_CALL) pen.label(text, style, [x + 4, lane.y + 12]);
  }
}

/** Marks the lanes of clients for as long as they could not write. */
export function drawOutages({ pen, theme, view, run, lanes }: Scene): void {
  const logged = run.logs?.outages.map((outage) => ({ ...outage, clients: [ALL_CLIENTS] }));
  for (const { fromMs, ms, clients } of logged ?? run.result?.outages ?? []) {
    const left = Math.max(view.left, view.xOf(fromMs * 1000));
    const right = Math.min(view.right, view.xOf((fromMs + ms) * 1000));
    if (right <= left) continue;
    const affected = lanes.filter(({ kind, name }) => kind === 'client' && isIn(clients, name));
    for (const { y } of affected) pen.box(theme.fault, [left, y - 1.5, right - left, 3]);
    const style = { size: 10.5, colour: theme.fault, fill: theme.background, room: right - left };
    const places = affected.map(({ y }) => [left + 1, y - 12] as const);
    pen.label(`no writes for ${duration(ms)}`, { ...style, padding: [4, 0] }, ...places);
  }
}

/** Draws each stay in a critical section as a bar. If `mutual-exclusion` is broken, overlaps get a red frame. */
export function drawSections(
  { pen, theme, view, run, laneOf }: Scene,
  visits: readonly SectionVisit[],
): void {
  const mark = (colour: string, text: string, from: number, to: number, parties: readonly number[]): void => {
    const left = Math.max(view.left, view.xOf(from));
    const right = Math.min(view.right, view.xOf(to));
    if (right < left) return;
    const ys = parties.map((party) => laneOf.get(party)?.y ?? NaN);
    const top = Math.min(...ys) - 7;
    const width = Math.max(3, right - left);
    pen.roundBox(`${colour}44`, [left, top, width, Math.max(...ys) + 7 - top], 2, { colour, width: 1.5 });
    const style = { size: 10.5, colour: theme.background, fill: colour, padding: [4, 2] } as const;
    const last = right - pen.widthOf(text, style) - 2 * style.padding[0];
    if (last >= left) for (const y of ys) pen.label(text, style, [left, y], [last, y]);
  };
  for (const { section, from, to, party } of visits)
    mark(theme.messages.proposals, `in ${section}`, from, to, [party]);
  const broken = run.result?.promises.find(({ name, kept }) => name === 'mutual-exclusion' && !kept);
  if (broken === undefined) return;
  for (const [first, { from, to, party }] of overlapsOf(visits, fromMs(broken.atMs ?? -1)))
    mark(theme.bad, 'overlap', from, Math.min(first.to, to), [first.party, party]);
}

/** The ends of the logarithmic scale, in µs. */
const FASTEST = 1e3;
const SLOWEST = 1e7;
const SCALE = [
  ['1 ms', FASTEST],
  ['10 s', SLOWEST],
] as const;
/** Without replies for so many pixels, a curve is interrupted. */
const GAP = 30;
const HEIGHT = 38;
/** The pixels between the curves and the lane below them, which leave room for the labels of outages. */
const ABOVE_LANE = 22;

/** The y of the bottom of the latency curves. Undefined without clients, and for server logs, which have no latency. */
function bottomOf({ lanes, run }: Scene): number | undefined {
  const below = lanes[secondGroupOf(lanes)];
  return below === undefined || run.logs !== undefined ? undefined : below.y - ABOVE_LANE;
}

function heightOf(took: number): number {
  const share = Math.log(took / FASTEST) / Math.log(SLOWEST / FASTEST);
  return HEIGHT * Math.min(1, Math.max(0, share));
}

/** How long clients waited for the replies to their writes and, with a dashed line, to their reads. */
export function drawLatency(scene: Scene): void {
  const bottom = bottomOf(scene);
  if (bottom === undefined) return;
  const { pen, theme, view, run, laneOf } = scene;
  pen.box(theme.background, [view.left, bottom - HEIGHT - 4, view.right - view.left, HEIGHT + 6], 0.8);
  for (const [, took] of SCALE) {
    const y = Math.round(bottom - heightOf(took)) + 0.5;
    pen.lines({ colour: theme.line }, [[view.left, y, view.right, y]]);
  }
  const { reads, writes } = latencyCurves(run.answers, view, (party) => laneOf.has(party));
  pen.context.lineCap = 'round';
  pen.stroke({ colour: theme.secondary, width: 1.5, dash: [3, 3] }, curveOf(reads, bottom));
  pen.stroke({ colour: theme.messages.proposals, width: 1.5 }, curveOf(writes, bottom));
  pen.context.lineCap = 'butt';
}

function curveOf(points: readonly CurvePoint[], bottom: number): Path2D {
  const curve = new Path2D();
  for (const [index, { x, took }] of points.entries()) {
    const y = bottom - heightOf(took);
    // After a gap the curve starts anew. The line to the same position then draws a dot.
    if (x - (points[index - 1]?.x ?? -Infinity) > GAP) curve.moveTo(x, y);
    curve.lineTo(x, y);
  }
  return curve;
}

/** Labels the latency curves on the left, in the column with the names of the lanes. */
export function drawLatencyScale(scene: Scene): void {
  const bottom = bottomOf(scene);
  const { pen, theme, view } = scene;
  if (bottom === undefined) return;
  const small = { size: 9.5, isMono: true, colour: theme.secondary };
  pen.label('latency', { size: 12, weight: 500, colour: theme.secondary }, [20, bottom - HEIGHT / 2 - 7]);
  pen.label('— writes ┄ reads', small, [20, bottom - HEIGHT / 2 + 7]);
  for (const [text, took] of SCALE)
    pen.label(text, { ...small, align: 'right' }, [view.left - 6, bottom - heightOf(took)]);
}
