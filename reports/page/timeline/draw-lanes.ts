import type { Segment } from '../model/lanes.ts';
import { counted, sum } from '../../../sim/kernel/numbers.ts';
import { lowerBound } from '../../../sim/kernel/lower-bound.ts';
import type { StraightLine } from './pen.ts';
import type { PlacedLane, Scene } from './scene.ts';

const OPACITY = { DISCOVERY: 0.36, SYNCHRONIZATION: 0.62, BROADCAST: 1, ELECTION: 0.36 } as const;

/** Draws the roles of servers as bars. Within a bar, each phase of the role has its own opacity. */
export function drawServers(scene: Scene): void {
  const [from, to] = scene.view.times;
  for (const lane of scene.lanes) {
    const visible = lane.segments.filter((segment) => segment.to >= from && segment.from <= to);
    for (const bar of sameRole(visible)) drawBar(scene, lane, bar);
  }
}

type Bar = readonly [Segment, ...Segment[]];

/** Groups adjacent segments with the same role. A pause, and a time without serving, get groups of their own. */
function sameRole(segments: readonly Segment[]): readonly Bar[] {
  const bars: [Segment, ...Segment[]][] = [];
  for (const segment of segments) {
    const last = bars.at(-1);
    if (last !== undefined && isSameBar(last[0], segment)) last.push(segment);
    else bars.push([segment]);
  }
  return bars;
}

const serves = ({ phase }: Segment): boolean => phase === 'BROADCAST';

const isSameBar = (one: Segment, other: Segment): boolean =>
  one.role === other.role && one.isPaused === other.isPaused && serves(one) === serves(other);

function drawBar(scene: Scene, lane: PlacedLane, segments: Bar): void {
  const [first] = segments;
  const { to: end } = segments.at(-1) ?? first;
  const { pen, theme, view } = scene;
  const left = Math.max(view.xOf(first.from), view.left - 20);
  const right = Math.max(left + 1, Math.min(view.xOf(end), view.right + 20));
  const label = (text: string, colour: string, from: number, y = lane.y): void => {
    const start = Math.max(from, view.left) + 7;
    pen.label(text, { size: 10.5, colour, room: Math.min(right, view.right) - start - 4 }, [start, y]);
  };
  if (first.role === 'DOWN') return drawDown(scene, lane.y, left, right, first.from > 0);
  if (first.role === 'UNKNOWN') {
    drawDown(scene, lane.y, left, right, false);
    return label('unknown', theme.secondary, left, lane.y - 9);
  }
  if (first.role === 'LOOKING') {
    const box = [left, lane.y - 8, right - left, 16] as const;
    const border = { colour: theme.secondary, dash: [3, 2] };
    pen.roundBox(theme.looking, box, Math.min(4, (right - left) / 2), border);
    return label('looking', theme.lookingText, left);
  }
  const isLeader = first.role === 'LEADING' || first.role === 'STANDALONE';
  const half = isLeader ? 11 : 8;
  for (const { from, to, phase } of segments) {
    const a = Math.max(view.xOf(from), left);
    const b = Math.min(view.xOf(to), right);
    const box = [a, lane.y - half, Math.max(0.6, b - a), half * 2] as const;
    pen.box(isLeader ? theme.leader : theme.follower, box, OPACITY[phase ?? 'ELECTION']);
  }
  if (first.isPaused) hatch(scene, left, lane.y - half, right - left, half * 2);
  if (!serves(first)) return label('not serving', theme.lookingText, left);
  const text = roleText(first);
  const ink = isLeader ? theme.leaderText : theme.followerText;
  label(first.isPaused ? `${text}, paused` : text, ink, left);
  drawCommits(scene, lane, first.from, end, lane.y + half + 8);
}

function roleText({ role, epoch }: Segment): string {
  if (role === 'STANDALONE') return 'standalone';
  if (role === 'LEADING') return epoch > 0 ? `leads epoch ${epoch}` : 'leads';
  return role === 'OBSERVING' ? 'observes' : 'follows';
}

function drawDown({ pen, theme }: Scene, y: number, left: number, right: number, hasCrashed: boolean): void {
  const colour = hasCrashed ? theme.fault : theme.secondary;
  pen.lines({ colour, width: 1.5, dash: [1.5, 4] }, [[left, y, right, y]]);
  if (!hasCrashed) return;
  pen.lines({ colour, width: 2.2 }, cross(left, y, 5));
  const style = { size: 10.5, colour, fill: theme.background, padding: [3, 2] } as const;
  pen.label('down', { ...style, room: right - left - 24 }, [left + 11, y]);
}

export const cross = (x: number, y: number, size: number): readonly StraightLine[] => [
  [x - size, y - size, x + size, y + size],
  [x + size, y - size, x - size, y + size],
];

/** Hatches a box with diagonal lines, so that it can be recognized without its colour. */
export function hatch({ pen, theme }: Scene, x: number, y: number, width: number, height: number): void {
  const lines: StraightLine[] = [];
  for (let start = Math.floor((x - height) / 7) * 7; start < x + width; start += 7)
    lines.push([start, y + height, start + height, y]);
  pen.inside([x, y, width, height], () => pen.lines({ colour: theme.fault, opacity: 0.35 }, lines));
}

/** Writes how many txns the server has applied in the visible part of a bar, where single messages may be hidden. */
function drawCommits(scene: Scene, { party }: PlacedLane, from: number, to: number, y: number): void {
  const { pen, theme, view, run } = scene;
  const [first, last] = view.times;
  const { at, party: parties } = run.commits;
  const visible = parties.subarray(lowerBound(at, Math.max(from, first)), lowerBound(at, Math.min(to, last)));
  const txns = sum(visible, (each) => (each === party ? 1 : 0));
  const left = Math.max(view.xOf(from), view.left) + 5;
  const room = view.xOf(Math.min(to, last)) - left - 4;
  const style = { size: 10, isMono: true, colour: theme.secondary, fill: theme.background, room };
  if (txns > 0) pen.label(counted(txns, 'txn'), { ...style, padding: [2, 1] }, [left, y]);
}

export function drawNames({ pen, theme, lanes, run }: Scene): void {
  for (const { kind, name, party, y } of lanes) {
    if (kind === 'client') pen.label(name, { size: 12, weight: 500, colour: theme.text }, [20, y]);
    else {
      const detail = run.logs?.servers.find(({ sid }) => sid === party)?.detail ?? `server ${party}`;
      pen.label(name, { size: 13, colour: theme.text }, [20, y - 7]);
      pen.label(detail, { size: 10.5, isMono: true, colour: theme.secondary }, [20, y + 9]);
    }
  }
}
