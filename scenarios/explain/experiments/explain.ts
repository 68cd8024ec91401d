/**
 * Adds trials to the chains of a run. A chain is what one run shows. Its trials say which faults and clients the
 * failure needs, whether a known defect is behind it, and which settings help.
 *
 * The failures are tested in the order of a report, so that a small budget is spent on what people read first.
 */
import { defined } from '../../../protocol/assert.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { hadSlowWrites } from '../../../sim/judge/metrics/load/slow-writes.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { withChainsOfHarm } from '../../../sim/run/explanations.ts';
import type { WhatIf } from '../../../sim/run/service-run.ts';
import { startWhatIf } from '../../../sim/run/what-if.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import { endOf, type Outage, type RunResult } from '../../../sim/model/trace/result.ts';
import { drive } from '../../io/drive-search.ts';
import { type Budget, budgetFor } from '../../series/experiment.ts';
import { type Failure, longOutage, lostSession, missedExpectation, slowWrites } from './failures.ts';
import { isInputOf, type TrialInput } from './input.ts';
import { Reruns, type Subject, type Test } from './reruns.ts';
import { searchEdits } from './search.ts';
import { suspectedStorm, withStormTested } from './storms.ts';

/** So many missed lines of the scenario, and so many lost sessions, are tested. A report has no room for others. */
const MAX_CHAINS = 3;
/** A shorter outage is a usual election, which needs neither a proof nor a remedy. */
const MIN_TESTED_MS = 2000;
/** With another seed a wait may end this much later, as a fault may be late or a client may connect twice. */
const LATER = { ms: 5000, share: 0.5 };

/** Whether the plan allows further runs. A recording of user code, programs or real servers fits only its own run. */
const canRunAgain = ({ real, tape, clients }: RunPlan): boolean =>
  (real === undefined || (real.lockstep !== undefined && 'open' in real.lockstep)) &&
  tape === undefined &&
  clients.every(({ code, external }) => !code && !external);

/** Whether the run has a failure that trials can look into. The result needs the chains of all its harm. */
export const needsTrials = (plan: RunPlan, result: RunResult): boolean =>
  canRunAgain(plan) && (failuresOf(plan, result).length > 0 || suspectedStorm(result) !== undefined);

/** Adds the trials of the first failures to a result that `needsTrials`. */
export function* withTrials(subject: Subject, budget = budgetFor(subject.result.events)): Test<RunResult> {
  const { plan, result, input } = subject;
  if (!isInputOf(input, plan)) return result;
  const failures = failuresOf(plan, result);
  const reruns = new Reruns(subject, limitsOf(result, failures), budget);
  const storm = yield* withStormTested(reruns);
  const tested = new Map<Chain, Chain>();
  let { latency } = result;
  for (const failure of failures) {
    const found = yield* searchEdits(failure, reruns);
    if (failure.chain) tested.set(failure.chain, { ...failure.chain, ...found });
    else if (latency.writes)
      latency = { ...latency, writes: { ...latency.writes, remedies: found.remedies } };
  }
  const withTested = <Item extends { readonly chain?: Chain | undefined }>(items: readonly Item[]): Item[] =>
    items.map((item) => (item.chain ? { ...item, chain: tested.get(item.chain) ?? item.chain } : item));
  return {
    ...result,
    ...storm,
    expectations: withTested(result.expectations),
    expiredSessions: withTested(result.expiredSessions),
    outages: withTested(result.outages),
    readOutages: withTested(result.readOutages),
    latency,
  };
}

/** Gives a run's outages and lost sessions their chains, and adds trials if the run has an input. It doesn't pause. */
export function withExplanation(
  plan: RunPlan,
  given: RunResult,
  inputOf: () => TrialInput | undefined,
  budget?: Budget,
): RunResult {
  const result = withChainsOfHarm(plan, given, 'all');
  const input = needsTrials(plan, result) ? inputOf() : undefined;
  if (input === undefined) return result;
  return drive(withTrials({ plan, result, input }, budget), (whatIf) =>
    defined(startWhatIf(whatIf, result.seed).advance(Infinity), 'the result of a whole run'),
  );
}

/** The failures that a report tells. Beside a missed expectation, it only mentions harm. */
function failuresOf(plan: RunPlan, result: RunResult): readonly Failure[] {
  const missed = result.expectations.flatMap(({ chain }, index) => (chain ? { chain, index } : []));
  // If one line of the scenario fails for many clients, a report shows only the failure with the longest wait.
  const byWait = missed.toSorted((a, b) => (b.chain.wait?.ms ?? 0) - (a.chain.wait?.ms ?? 0));
  const lines = [...groupBy(byWait, ({ index }) => plan.expectations[index]?.source).values()];
  if (lines.length > 0)
    return lines
      .map(([first]) => first)
      .toSorted((a, b) => a.index - b.index)
      .slice(0, MAX_CHAINS)
      .map(({ index }) => missedExpectation(index, plan, result));
  const sessions = result.expiredSessions.flatMap(({ chain, client }) =>
    chain ? lostSession(chain, client) : [],
  );
  const { writes } = result.latency;
  const slow = writes && hadSlowWrites(plan, result) ? [slowWrites(writes.p99Ms)] : [];
  return [...worstOutages(result), ...sessions.slice(0, MAX_CHAINS), ...slow];
}

/**
 * The longest outage of each sort: of the ensemble or of a client, with or without an end, and at a limit. One of reads
 * counts only if its sort has none of writes.
 */
function worstOutages(result: RunResult): readonly Failure[] {
  const all = (['outages', 'readOutages'] as const).flatMap((kind) =>
    result[kind]
      .toSorted((a, b) => b.ms - a.ms)
      .flatMap((outage) => {
        const { chain, ms, limit } = outage;
        return chain?.outage?.of === kind && (ms >= MIN_TESTED_MS || limit)
          ? longOutage(chain, outage, kind)
          : [];
      }),
  );
  const sortOf = (outage?: Outage): string =>
    [outage?.ensemble, outage?.toMs === undefined, outage?.limit?.id].join();
  const sorts = groupBy(all, ({ outage }) => sortOf(outage));
  return [...sorts.values()].map(([longest]) => longest);
}

/** Reruns end soon after the last outage, unless they have to judge expectations, sessions or all writes. */
function limitsOf(result: RunResult, failures: readonly Failure[]): Omit<WhatIf, 'plan'> {
  const ends = failures.map(({ outage }) =>
    outage ? endOf(outage) + Math.max(LATER.ms, LATER.share * outage.ms) : Infinity,
  );
  return {
    judges: failures.some(({ of }) => of === 'expectation') || undefined,
    untilMs: suspectedStorm(result) ? Infinity : Math.max(0, ...ends),
    // Clients may do far more once an outage or a delay is gone.
    maxEvents: 3 * result.events + 200_000,
  };
}
