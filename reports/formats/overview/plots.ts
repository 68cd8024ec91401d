/** The plots of an overview. Each has a limited number of bars, however many runs there were. */
import { counted, duration, grouped, sum } from '../../../sim/kernel/numbers.ts';
import type { Plot } from '../../page/overview/overview.ts';
import type { Distribution } from '../../text/seeds/seeds-distribution.ts';
import { spreadText } from '../../text/seeds/seeds-figures.ts';

const MAX_BARS = 20;

/** The number of runs that one bar stands for. */
export const runsPerBar = (runs: number): number => Math.max(1, Math.ceil(runs / MAX_BARS));

/**
 * How many different failures were known after each part of a campaign. A curve that still rises at its end says that
 * more runs would find more. `firsts` has the number of the first run of each failure.
 */
export function discoveryPlot(firsts: readonly number[], runs: number): Plot {
  const width = runsPerBar(runs);
  const bars = Array.from({ length: Math.ceil(runs / width) }, (_, bar) => {
    const end = Math.min(runs, (bar + 1) * width);
    return { label: `after ${counted(end, 'run')}`, value: firsts.filter((index) => index < end).length };
  });
  const last = Math.max(...firsts);
  const later = runs - last - 1;
  const rest =
    later === 0 ? 'That was the last run.' : `The ${counted(later, 'run')} after it found no other.`;
  const found =
    firsts.length === 1 ? '1 failure, first' : `${grouped(firsts.length)} different failures, the last one`;
  return {
    title: 'When failures were found',
    text: `The runs found ${found} in run ${grouped(last)}. ${rest}`,
    tone: 'bad',
    unit: 'failure',
    axis: ['run 0', `run ${grouped(runs - 1)}`],
    bars,
  };
}

/** Consecutive seeds, and how many of their runs have failed. */
export interface SeedsBar {
  readonly first: string;
  last: string;
  failed: number;
}

export function failedSeedsPlot(bars: readonly SeedsBar[], runs: number, firstFailed: string): Plot {
  return {
    title: 'When runs failed',
    text: `${grouped(sum(bars, ({ failed }) => failed))} of ${counted(runs, 'run')} failed, first with the seed ${firstFailed}.`,
    tone: 'bad',
    unit: 'run',
    axis: [`seed ${bars[0]?.first}`, `seed ${bars.at(-1)?.last}`],
    bars: bars.map(({ first, last, failed }) => ({
      label: first === last ? `seed ${first}` : `seeds ${first}..${last}`,
      value: failed,
    })),
  };
}

/** An axis has so many steps, of 1, 2 or 5 times a power of ten. */
const STEPS = 5;

/** An axis from zero that reaches beyond `value`, which is a count or else a time in ms. */
export function axisOf(value: number, isCount = false): { most: number; labels: readonly string[] } {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value / STEPS)));
  const step = power * ([1, 2, 5].find((factor) => factor * power * STEPS > value) ?? 10);
  const label = (at: number): string =>
    isCount || at === 0 ? grouped(at) : step < 100 ? `${at} ms` : `${at / 1000} s`;
  return { most: STEPS * step, labels: Array.from({ length: STEPS + 1 }, (_, index) => label(index * step)) };
}

/** How many runs had an outage of each length. `limitMs` is what the scenario expects. */
export function outagePlot(title: string, outages: Distribution, limitMs?: number): Plot {
  const { frequencies } = outages;
  const longestMs = frequencies.findLast(({ value }) => value < Infinity)?.value ?? 0;
  // Reports print tenths of a second, so no bar is narrower.
  const { most, labels } = axisOf(Math.max(longestMs, limitMs ?? 0, 100 * MAX_BARS));
  const width = most / MAX_BARS;
  const start = (bar: number): string => `${(bar * width) / 1000} s`;
  const bars = Array.from({ length: MAX_BARS }, (_, bar) => ({
    label: `${start(bar)} to ${start(bar + 1)}`,
    value: sum(frequencies, ({ value, runs }) => (Math.floor(value / width) === bar ? runs : 0)),
  }));
  const text = `Over ${counted(outages.runs, 'seed')}: ${spreadText(outages)}`;
  // Outages that never ended get one more step of the axis, with a bar at its end.
  const endless = frequencies.find(({ value }) => value === Infinity)?.runs;
  const beyond = Array.from({ length: endless === undefined ? 0 : MAX_BARS / STEPS }, (_, bar) => ({
    label: 'no end',
    value: bar === MAX_BARS / STEPS - 1 ? (endless ?? 0) : 0,
  }));
  const end = most + beyond.length * width;
  const limit = limitMs === undefined ? undefined : { place: limitMs / end, text: duration(limitMs) };
  // The last time has no label then, because `no end` would overlap it.
  const axis = endless === undefined ? labels : [...labels.slice(0, -1), '', 'no end'];
  return { title, text, tone: 'plain', unit: 'run', axis, limit, bars: [...bars, ...beyond] };
}
