import type { Segment } from '../model/lanes.ts';
import { counted, sum } from '../../../sim/kernel/numbers.ts';
import { lowerBound } from '../../../sim/kernel/lower-bound.ts';
import type { Line } from './pen.ts';
import { HEAD, type PlacedLane, type Scene } from './scene.ts';

const OPACITY = { DISCOVERY: 0.36, SYNCHRONIZATION: 0.62, BROADCAST: 1, ELECTION: 0.36 } as const;

/** The roles of servers as bars. The phases of a role are steps in its bar. */
export function drawServers(scene: Scene): void {
  const [from, to] = scene.view.times;
  for (const lane of scene.lanes) {
    const visible = lane.segments.filter((segment) => segment.to >= from && segment.from <= to);
    for (const bar of sameRole(visible)) drawBar(scene, lane, bar);
  }
}

type Bar = readonly [Segment, ...Segment[]];

/** Groups neighbours with the same role. */
function sameRole(segments: readonly Segment[]): readonly Bar[] {
  const bars: [Segment, ...Segment[]][] = [];
  for (const segment of segments) {
    const last = bars.at(-1);
    if (last?.[0].role === segment.role && last[0].isPaused === segment.isPaused) last.push(segment);
    else bars.push([segment]);
  }
  return bars;
}

function drawBar(scene: Scene, lane: PlacedLane, segments: Bar): void {
  const [first] = segments;
  const { to: end } = segments.at(-1) ?? first;
  const { pen, theme, view } = scene;
  const left = Math.max(view.xOf(first.from), view.left - 20);
  const right = Math.max(left + 1, Math.min(view.xOf(end), view.right + 20));
  if (first.role === 'DOWN') return drawDown(scene, lane.y, left, right, first.from > 0);
  if (first.role === 'UNKNOWN') {
    drawDown(scene, lane.y, left, right, false);
    return label(scene, 'unknown', theme.secondary, left, right, lane.y - 9);
  }
  if (first.role === 'LOOKING') {
    const box = [left, lane.y - 8, right - left, 16] as const;
    const border = { colour: theme.secondary, dash: [3, 2] };
    pen.roundBox(theme.looking, box, Math.min(4, (right - left) / 2), border);
    return label(scene, 'looking', theme.lookingText, left, right, lane.y);
  }
  const isLeader = first.role === 'LEADING' || first.role === 'STANDALONE';
  const half = isLeader ? 11 : 8;
  for (const { from, to, phase } of segments) {
    const [a, b] = [Math.max(view.xOf(from), left), Math.min(view.xOf(to), right)];
    const box = [a, lane.y - half, Math.max(0.6, b - a), half * 2] as const;
    pen.box(isLeader ? theme.leader : theme.follower, box, OPACITY[phase ?? 'ELECTION']);
  }
  const serving = segments.find(({ phase }) => phase === 'BROADCAST');
  if (first.isPaused) hatch(scene, left, lane.y - half, right - left, half * 2);
  if (serving === undefined) return;
  const text = roleText(serving);
  const ink = isLeader ? theme.leaderText : theme.followerText;
  const start = Math.max(view.xOf(serving.from), view.left);
  label(scene, first.isPaused ? `${text}, paused` : text, ink, start, right, lane.y);
  drawCommits(scene, lane, serving.from, end, lane.y + half + 3);
}

function roleText({ role, epoch }: Segment): string {
  if (role === 'STANDALONE') return 'standalone';
  if (role === 'LEADING') return epoch > 0 ? `leads epoch ${epoch}` : 'leads';
  return role === 'OBSERVING' ? 'observes' : 'follows';
}

function drawDown({ pen, theme }: Scene, y: number, left: number, right: number, hasCrashed: boolean): void {
  const colour = hasCrashed ? theme.bad : theme.secondary;
  pen.lines({ colour, width: 1.5, dash: [1.5, 4] }, [[left, y, right, y]]);
  if (!hasCrashed) return;
  pen.lines({ colour, width: 2.2 }, cross(left, y, 5));
  if (right - left < 60) return;
  pen.box(theme.background, [left + 11, y - 7, 36, 14]);
  pen.text('down', left + 14, y, { font: '600 10.5px', colour });
}

export const cross = (x: number, y: number, size: number): readonly Line[] => [
  [x - size, y - size, x + size, y + size],
  [x + size, y - size, x - size, y + size],
];

/** Writes into the visible part of a bar, if there is room. */
function label(
  { pen, view }: Scene,
  text: string,
  colour: string,
  from: number,
  to: number,
  y: number,
): void {
  const [start, end] = [Math.max(from, view.left), Math.min(to, view.right)];
  const style = { font: '600 10.5px', colour };
  if (pen.widthOf(text, style) + 14 <= end - start) pen.text(text, start + 7, y + 0.5, style);
}

/** Diagonal lines, for what must not depend on colour alone. */
export function hatch({ pen, theme }: Scene, x: number, y: number, width: number, height: number): void {
  const lines: Line[] = [];
  for (let start = Math.floor((x - height) / 7) * 7; start < x + width; start += 7)
    lines.push([start, y + height, start + height, y]);
  pen.inside([x, y, width, height], () => pen.lines({ colour: theme.bad, opacity: 0.35 }, lines));
}

/**
 * How many txns the server has applied in the visible part of a segment: single messages cannot be seen then.
 */
function drawCommits(scene: Scene, { party }: PlacedLane, from: number, to: number, y: number): void {
  const { pen, theme, view, run } = scene;
  const [first, last] = view.times;
  const { at, party: parties } = run.commits;
  const visible = parties.subarray(lowerBound(at, Math.max(from, first)), lowerBound(at, Math.min(to, last)));
  const txns = sum(visible, (each) => (each === party ? 1 : 0));
  const text = counted(txns, 'txn');
  const left = Math.max(view.xOf(from), view.left) + 7;
  const style = { font: '500 10px', isMono: true, colour: theme.secondary, baseline: 'top' } as const;
  const width = pen.widthOf(text, style);
  if (txns === 0 || left + width + 8 > view.xOf(Math.min(to, last))) return;
  pen.box(theme.background, [left - 2, y - 1, width + 4, 12], 0.82);
  pen.text(text, left, y, style);
}

export function drawNames({ pen, theme, lanes, chances, height, laneSpace, run, view }: Scene): void {
  const { secondary, text, bad } = theme;
  const maxWidth = view.left - 26;
  for (const { kind, name, party, y } of lanes) {
    if (y < HEAD || y > HEAD + laneSpace) continue;
    if (kind === 'client') pen.text(name, 20, y, { font: '500 12px', colour: secondary, maxWidth });
    else {
      pen.text(name, 20, y - 7, { font: '600 13px', colour: text, maxWidth });
      pen.text(run.logs?.servers.find(({ sid }) => sid === party)?.detail ?? `server ${party}`, 20, y + 9, {
        font: '500 10.5px',
        isMono: true,
        colour: secondary,
      });
    }
  }
  if (chances.length === 0) return;
  pen.text('How likely', 20, height - 52, { font: '600 12px', colour: bad });
  pen.text('it was', 20, height - 37, { font: '600 12px', colour: bad });
}
