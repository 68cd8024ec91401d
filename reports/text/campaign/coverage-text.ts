/** What the runs of a campaign have reached, and what they have not. */
import {
  changesIn,
  excusesIn,
  faultsIn,
  pairPoint,
  pairsIn,
} from '../../../scenarios/fuzz/coverage-points.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, duration, grouped, sum } from '../../../sim/kernel/numbers.ts';
import { printable } from '../layout/display-width.ts';
import type { ShownCampaign } from './shown-campaign.ts';

/** `79 % of 560 pairs of a request and a moment reached`. Undefined for a stored report without pairs. */
export function reachedText(report: ShownCampaign): string | undefined {
  const all = pairsIn(report);
  if (all.length === 0) return undefined;
  const reached = all.filter(({ runs }) => runs > 0).length;
  const percent = Math.floor((100 * reached) / all.length);
  return `${percent} % of ${counted(all.length, 'pair')} of a request and a moment reached`;
}

/** One line for each moment that lacks a kind of request, and one for the kinds of fault that no run had. */
export function neverReached(report: ShownCampaign): readonly string[] {
  const moments = [...groupBy(pairsIn(report), ({ moment }) => moment)].flatMap(([moment, pairs]) => {
    const missing = pairs.filter(({ runs }) => runs === 0).map(({ request }) => request);
    if (missing.length === 0) return [];
    return `during the ${moment}: ${missing.length === pairs.length ? 'any request' : missing.join(', ')}`;
  });
  const faults = missingFaults(report);
  return [...moments, ...(faults.length === 0 ? [] : [`faults: ${faults.join(', ')}`])];
}

export const missingFaults = (report: ShownCampaign): readonly string[] => unreached(faultsIn(report));

/** Such as `multi during the TRUNC`. Those with a common kind of request come first, because they matter most. */
export const missingPairs = (report: ShownCampaign): readonly string[] =>
  [...groupBy(pairsIn(report), ({ request }) => request).values()]
    .toSorted((a, b) => sum(b, ({ runs }) => runs) - sum(a, ({ runs }) => runs))
    .flatMap((pairs) => pairs.filter(({ runs }) => runs === 0))
    .map(({ request, moment }) => pairPoint(request, moment));

const MS_PER_HOUR = 3_600_000;

export const virtualText = (ms: number): string =>
  ms < MS_PER_HOUR ? `${duration(ms)} of virtual time` : `${(ms / MS_PER_HOUR).toFixed(1)} virtual hours`;

/** What all campaigns of the folder have tested. There is no such line for the first one. */
export function totalsTexts(report: ShownCampaign): readonly string[] {
  const { campaigns = 0, runs = 0, virtualMs = 0, pairs = 0 } = report.totals ?? {};
  const percent = Math.floor((100 * pairs) / pairsIn(report).length);
  const all = `${counted(runs, 'run')}, ${virtualText(virtualMs)}, ${percent} % of the pairs`;
  return campaigns < 2 ? [] : [`All ${grouped(campaigns)} campaigns of this build together: ${all}.`];
}

/** How many runs each known defect has made fail, which `--allow-known` has excused. */
export function excusedTexts(report: ShownCampaign): readonly string[] {
  const counts = excusesIn(report)
    .toSorted(([, a], [, b]) => b - a)
    .map(([id, runs]) => `${id} in ${counted(runs, 'run')}`);
  return counts.length === 0
    ? []
    : [printable(`Allowed: ${counts.join(', ')}. These runs pass without those defects.`)];
}

export const hasChangedProtocol = (report: ShownCampaign): boolean =>
  report.real === undefined && changesIn(report).length > 0;

/** Says which changed lines of `protocol/` no run has executed. Undefined if no statement is changed. */
export function changedLinesText(report: ShownCampaign): string | undefined {
  const lines = changesIn(report).filter(([place]) => place.includes(':'));
  if (!hasChangedProtocol(report) || lines.length === 0) return undefined;
  const never = unreached(lines);
  return never.length === 0
    ? 'The runs have executed every changed line.'
    : `No run has executed ${grouped(never.length)} of ${counted(lines.length, 'changed line')}: ${never.join(', ')}.`;
}

const unreached = (points: ReturnType<typeof faultsIn>): readonly string[] =>
  points.filter(([, times]) => times === 0).map(([name]) => name);
