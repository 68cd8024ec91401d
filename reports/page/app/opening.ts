import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { fromMs, micros } from '../../../sim/kernel/time.ts';
import { LONG_OUTAGE_MS } from '../../../sim/model/trace/result.ts';
import { longestOf } from '../../text/findings/reasons.ts';
import { overlapsOf } from '../model/sections.ts';
import { CROWDED } from '../model/time-scale.ts';
import type { OpenRun, PageState } from './page-state.ts';

type Span = readonly [from: number, to: number];

/** The longest span that a run opens on, in units of compact time. About three elections are legible side by side. */
const WIDEST = 3 * CROWDED;
/** The margin on each side, as a share of the span and at least in units of compact time. It shows the context. */
const MARGIN_SHARE = 0.12;
const MIN_MARGIN = 12;

/**
 * Chooses the initial view of a run: its failure, the fault before a long outage, or else its first fault. A run that
 * has none, or is still being simulated, is shown whole. A story opens on the step that violates a rule, with all its
 * steps in sight.
 */
export function openingOf(open: OpenRun): Pick<PageState, 'moment' | 'visible' | 'tab'> & { step?: number } {
  const { run, faults } = open.drawn;
  if (run.result === undefined) return { moment: run.end, visible: undefined, tab: 'moment' };
  const { scale } = open.drawn.axis('compact');
  const moved = (time: number, by: number): number =>
    Math.min(run.end, Math.max(0, scale.timeAt(scale.positionOf(time) + by)));
  const around = (from: number, to: number): Span => {
    const margin = Math.max(MIN_MARGIN, (scale.positionOf(to) - scale.positionOf(from)) * MARGIN_SHARE);
    return [moved(from, -margin), moved(to, margin)];
  };
  const starts = faults.filter(({ targets }) => targets.length > 0).map(({ from }) => from);
  const begin = starts[0] ?? fromMs(run.result.leaders[0]?.atMs ?? 0);
  const [first] = open.evidence;
  if (first?.at !== undefined && (first.missed ?? first.story) !== undefined) {
    const times = [first.at, ...first.steps.map(({ at }) => at)];
    const step = first.steps.findIndex(({ isViolation }) => isViolation);
    const visible = around(Math.min(...times), Math.max(...times));
    return { moment: first.steps[step]?.at ?? first.at, step, visible, tab: 'promises' };
  }
  const failure = brokenSpan(open) ?? missedSpan(open, begin);
  if (failure === undefined) {
    const outage = longestOf(
      run.result.outages.filter(({ ensemble, ms }) => ensemble && ms >= LONG_OUTAGE_MS),
    );
    const at = (outage && starts.findLast((start) => start <= fromMs(outage.fromMs))) ?? begin;
    const visible = starts.length > 0 ? around(at, moved(at, WIDEST)) : undefined;
    const [finding] = run.findings ?? [];
    const isPlainPass = finding?.kind === 'held' && finding.expectedHarm === undefined;
    return { moment: micros(at), visible, tab: isPlainPass ? 'moment' : 'promises' };
  }
  const [from, to] = failure;
  // A failed check of user code shows less of the time before it, because elections would crowd out its few events.
  const earliest = moved(
    from,
    first?.promise === undefined || isPromise(first.promise.name) ? -WIDEST : -CROWDED,
  );
  const leads = [...starts, ...(first?.steps.map(({ at }) => at) ?? [])];
  const lead = leads.find((at) => at >= earliest && at <= from) ?? from;
  return { moment: micros(from), visible: around(lead, to), tab: 'promises' };
}

/** The moment of the first broken promise. For `mutual-exclusion`, it is the whole overlap. */
function brokenSpan({ drawn: { run, visits }, evidence: [broken] }: OpenRun): Span | undefined {
  if (broken?.promise === undefined) return undefined;
  const { promise, at = run.end } = broken;
  const [overlap] = promise.name === 'mutual-exclusion' ? overlapsOf(visits, at) : [];
  return overlap === undefined ? [at, at] : [overlap[1].from, Math.min(overlap[0].to, overlap[1].to)];
}

/** The span for a missed expectation without a chain: its own window, the longest outage, or the rest of the run. */
function missedSpan({ drawn: { run } }: OpenRun, begin: number): Span | undefined {
  if (run.result?.verdict !== 'failed') return undefined;
  const missed = run.expectations?.[run.result.expectations.findIndex(({ met }) => !met)];
  if (missed !== undefined && 'fromMs' in missed) {
    const until = Math.min(run.end, fromMs(missed.untilMs));
    return [missed.fromMs === 0 && begin < until ? begin : fromMs(missed.fromMs), until];
  }
  if (missed?.kind !== 'outage') return [begin, run.end];
  const longest = longestOf(
    run.result.outages.filter((one) =>
      missed.client === undefined ? one.ensemble : one.clients.includes(missed.client),
    ),
  );
  return longest ? [fromMs(longest.fromMs), fromMs(longest.fromMs + longest.ms)] : [begin, run.end];
}
