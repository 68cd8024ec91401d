import { axisText, momentText, roundestBetween } from '../model/round-time.ts';
import { hatch } from './draw-lanes.ts';
import type { Pen } from './pen.ts';
import { HEAD, type Scene } from './scene.ts';

/** Everything around the lanes: times, faults, broken promises, and the moment that the reader looks at. */

/** The tops of the rows for the names of faults. The second one ends where the first lane begins. */
const FAULT_ROWS = [30, 52];
const CHANCES_HEIGHT = 42;
const MARGIN_OF_TIMES = 14;

export function drawTimes({ pen, theme, view, height, moment, run }: Scene): void {
  const style = { font: '500 11px', isMono: true, align: 'center', colour: theme.secondary } as const;
  const digit = pen.widthOf('0', style);
  const halfOfMoment = Math.max(40, (momentText(run, moment, view.times).length * digit) / 2 + 6);
  const at = view.xOf(moment);
  const isVisible = at >= view.left && at <= view.right;
  const middleOfMoment = isVisible
    ? Math.min(Math.max(at, view.left + halfOfMoment), view.right - halfOfMoment)
    : at;
  let free = view.left;
  for (let near = view.left + 20; near < view.right - 16; near += 14) {
    const time = roundestBetween(view.timeAt(near - 14), view.timeAt(near + 14));
    const x = Math.round(view.xOf(time)) + 0.5;
    const text = axisText(run, time);
    const half = (text.length * digit) / 2 + 7;
    if (x - half < free || x > view.right - Math.max(MARGIN_OF_TIMES, half - 7)) continue;
    free = x + half;
    pen.lines({ colour: theme.line }, [[x, 26, x, height - 8]]);
    const isBehindMoment = Math.abs(x - middleOfMoment) < halfOfMoment + half;
    if (!isBehindMoment) pen.text(text, x, 14, style);
  }
}

/** After the fault phase all faults are healed, and the servers settle. */
export function drawFaultPhaseEnd({ pen, theme, view, height, run }: Scene): void {
  const x = view.xOf(run.faultPhaseEnd);
  if (x <= view.right) pen.box(theme.line, [x, 26, view.right - x, height - 34], 0.4);
}

/** Shades the lanes of a fault's targets, for as long as it lasts. */
export function drawFaultAreas(scene: Scene): void {
  const { pen, theme, view, faults, laneOf } = scene;
  for (const { from, to, targets } of faults) {
    const left = view.xOf(from);
    const width = Math.max(1.5, view.xOf(to) - left);
    if (left > view.right || left + width < view.left) continue;
    for (const lane of targets.flatMap((party) => laneOf.get(party) ?? [])) {
      const top = lane.y - lane.height / 2 + 2;
      pen.box(theme.badArea, [left, top, width, lane.height - 4]);
      hatch(scene, Math.max(left, view.left), top, Math.min(width, view.right - view.left), lane.height - 4);
    }
  }
}

export function drawFaultStarts({ pen, theme, view, faults, height }: Scene): void {
  const positions = faults.map(({ from }) => view.xOf(from)).filter((x) => x >= view.left && x <= view.right);
  pen.lines(
    { colour: theme.bad, dash: [2, 3] },
    positions.map((x) => [x, 49, x, height - 10]),
  );
}

interface FaultName {
  readonly text: string;
  readonly x: number;
  readonly width: number;
  readonly row: number;
  /** Where the fault ends. */
  readonly endsAt: number;
  /** How many faults begin so close to this one that their names have no room. */
  more: number;
}

const FAULT_FONT = { font: '600 11px' };

/** A name stands in the first row that has room. */
function placeFaultNames({ pen, view, faults }: Scene): readonly FaultName[] {
  const names: FaultName[] = [];
  const free = FAULT_ROWS.map(() => -Infinity);
  for (const { from, to, text: whole } of faults) {
    const [left, endsAt] = [Math.max(view.xOf(from), view.left), view.xOf(to)];
    if (endsAt < view.left || left > view.right) continue;
    const text = shortened(pen, whole, Math.min(340, view.right - view.left - 36));
    const width = pen.widthOf(`${text} +9`, FAULT_FONT) + 12;
    const x = Math.min(left, view.right - width);
    const row = free.findIndex((end) => x >= end);
    const last = names.at(-1);
    if (row >= 0) {
      names.push({ text, x, width, row, endsAt, more: 0 });
      free[row] = x + width + 6;
    } else if (last !== undefined) last.more++;
  }
  return names;
}

/** `crash: zk1 +2`: two more faults follow at once. A closer look shows their names. */
export function drawFaultNames(scene: Scene): void {
  const { pen, theme, view } = scene;
  for (const { text, x, width, row, endsAt, more } of placeFaultNames(scene)) {
    const y = FAULT_ROWS[row] ?? 0;
    pen.roundBox(theme.bad, [x, y, width, 19]);
    const name = more === 0 ? text : `${text} +${more}`;
    pen.text(name, x + 8, y + 10, { ...FAULT_FONT, colour: theme.badText });
    const end = [x + width, y + 10, Math.min(endsAt, view.right), y + 10] as const;
    if (endsAt > x + width) pen.lines({ colour: theme.bad, width: 1.5 }, [end]);
  }
}

function shortened(pen: Pen, text: string, width: number): string {
  let length = text.length;
  while (length > 0 && pen.widthOf(`${text.slice(0, length)}…`, FAULT_FONT) > width) length--;
  return length === text.length ? text : `${text.slice(0, length).trimEnd()}…`;
}

/** A vertical line where a promise did not hold. A void one has the mark that it has in the text. */
export function drawBrokenPromises({ pen, theme, view, run, height }: Scene): void {
  let y = height - 30;
  for (const { name, kept, atMs, voidedBy } of run.result?.promises ?? []) {
    if (kept || atMs === undefined) continue;
    const x = view.xOf(atMs * 1000);
    if (x < view.left - 2 || x > view.right + 2) continue;
    pen.lines({ colour: theme.bad, width: 2 }, [[x, HEAD - 6, x, height - 10]]);
    const text = `${voidedBy === undefined ? '✘' : '~'} ${name}`;
    const width = pen.widthOf(text, FAULT_FONT) + 16;
    const left = x + width > view.right ? Math.max(view.left, x - width) : x;
    pen.roundBox(theme.background, [left, y, width, 20], 4, { colour: theme.bad, width: 1.5 });
    pen.text(text, left + 8, y + 10.5, { ...FAULT_FONT, colour: theme.bad });
    y -= 23;
  }
}

/** First above the lane, then below it. */
const NUMBER_HEIGHTS = [-21, -37, -53, -69, 26, 42, 58, 74];

/** The numbered events that led to a broken promise. They are stacked where they happened together. */
export function drawNumberedEvents({ pen, theme, view, numbered, laneOf }: Scene): void {
  const positions: { readonly x: number; readonly y: number }[] = [];
  for (const { number, at, party } of numbered) {
    const lane = laneOf.get(party);
    if (lane === undefined) continue;
    const x = view.xOf(at);
    const isTaken = (y: number): boolean =>
      positions.some((other) => Math.abs(other.x - x) < 15 && Math.abs(other.y - y) < 14);
    const heights = NUMBER_HEIGHTS.map((height) => lane.y + height);
    const top = heights.find((y) => y > HEAD + 8 && !isTaken(y)) ?? lane.y - 21;
    positions.push({ x, y: top });
    pen.dot(theme.background, x, top, 7.5, theme.bad);
    pen.text(String(number), x, top + 0.5, { font: '700 9.5px', colour: theme.bad, align: 'center' });
  }
}

/** How likely the failure was at each moment, as a curve below the lanes. */
export function drawChances({ pen, theme, view, height, chances }: Scene): void {
  const last = chances.at(-1);
  if (last === undefined) return;
  const top = height - 66;
  const yOf = (share: number): number => top + CHANCES_HEIGHT * (1 - share);
  pen.box(theme.background, [view.left, top - 8, view.right - view.left, CHANCES_HEIGHT + 12]);
  pen.lines(
    { colour: theme.line },
    [0, 0.5, 1].map((share) => [view.left, yOf(share) + 0.5, view.right, yOf(share) + 0.5]),
  );
  const curve = new Path2D();
  for (const { at, share } of chances) curve.lineTo(view.xOf(at), yOf(share));
  const area = new Path2D(curve);
  area.lineTo(view.xOf(last.at), yOf(0));
  area.lineTo(view.xOf(chances[0]?.at ?? 0), yOf(0));
  pen.context.fillStyle = theme.badArea;
  pen.context.fill(area);
  pen.stroke({ colour: theme.bad, width: 2 }, curve);
}

/** Shows that there are more lanes, and where. `hidden`: how many pixels are out of sight. */
export function drawScrollBar(scene: Scene, scrolled: number, hidden: number): void {
  const { pen, theme, laneSpace } = scene;
  const share = laneSpace / (laneSpace + hidden);
  const bar = [pen.width - 8, HEAD + scrolled * share, 5, laneSpace * share] as const;
  if (hidden > 0) pen.roundBox(theme.secondary, bar, 2.5);
}

export function drawMoment({ pen, theme, view, height, moment, run }: Scene): void {
  const x = view.xOf(moment);
  if (x < view.left - 1 || x > view.right + 1) return;
  pen.lines({ colour: theme.text, width: 1.25 }, [[x, 20, x, height - 4]]);
  const text = momentText(run, moment, view.times);
  const style = { font: '600 11px', isMono: true, align: 'center', colour: theme.background } as const;
  const width = pen.widthOf(text, style) + 12;
  const left = Math.min(Math.max(x - width / 2, view.left), view.right - width);
  pen.roundBox(theme.text, [left, 4, width, 19]);
  pen.text(text, left + width / 2, 14, style);
}

/** A dashed line where this run and the one beside it begin to differ. */
export function drawDivergence({ pen, theme, view, height, lanes, divergesAt }: Scene): void {
  const x = view.xOf(divergesAt ?? Infinity);
  if (divergesAt === undefined || x < view.left || x > view.right) return;
  pen.lines({ colour: theme.text, width: 1.25, dash: [5, 4] }, [[x, 26, x, height - 8]]);
  pen.context.save();
  pen.context.translate(x - 3, (lanes.at(-1)?.y ?? height) + 4);
  pen.context.rotate(-Math.PI / 2);
  pen.text('the runs diverge', 0, 0, { font: '600 11px', colour: theme.text, baseline: 'bottom' });
  pen.context.restore();
}
