/**
 * Completes the chains of a run by further runs. A chain is what one run shows. The experiment then says which of its
 * faults the failure needs, whether a known defect is behind it, and which remedy helps.
 *
 * The failures are tested in the order of a report, so that a small budget is spent on what people read first.
 */
import { defined } from '../../../protocol/assert.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { hadSlowWrites } from '../../../sim/judge/metrics/load/slow-writes.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { withChainsOfHarm } from '../../../sim/run/explanations.ts';
import type { Service } from '../../../sim/run/service-run.ts';
import { startWhatIf } from '../../../sim/run/what-if.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import { endOf, type Outage, type RunResult, timeIn } from '../../../sim/model/trace/result.ts';
import { drive } from '../../io/drive-search.ts';
import { type Budget, budgetFor, Experiment } from '../../series/experiment.ts';
import { waitsFor, WORK } from './changes.ts';
import { blameDefects } from './defects.ts';
import {
  type Failure,
  longOutage,
  lostSession,
  missedExpectation,
  type Subject,
  type Test,
} from './failures.ts';
import { withNeededFaults } from './needed-faults.ts';
import { withSlownessTested } from './slow-writes.ts';
import { suspectedStorm, withStormTested } from './storms.ts';
import { triedRemedies } from './tried-remedies.ts';

/** So many missed lines of the scenario, and so many lost sessions, are tested. A report has no room for others. */
const MAX_CHAINS = 3;
/** A shorter outage is a usual election, which needs neither a proof nor a remedy. */
const MIN_TESTED_MS = 2000;
/** With another seed a wait may end this much later, as a fault may be late or a client may connect twice. */
const LATER = { ms: 5000, share: 0.5 };
/** A defect shifts the timing of a whole run, so it is blamed only for half of the servers' work in a long outage. */
const DEFECT = { ms: 3000, share: 0.5 };
/** Sampling one client for this much virtual time costs about as much as one event. */
const SAMPLED_MS = 100;

/** Whether the plan allows further runs. A recording of user code, programs or real servers fits only its own run. */
const canRunAgain = ({ real, tape, clients }: RunPlan): boolean =>
  (real === undefined || (real.lockstep !== undefined && 'open' in real.lockstep)) &&
  tape === undefined &&
  clients.every(({ code, external }) => !code && !external);

/** Explains a run for all reports: gives its outages and lost sessions their chains, and tests the first chains. */
export function* explain(plan: RunPlan, given: RunResult, budget = budgetFor(given.events)): Test<RunResult> {
  const result = withChainsOfHarm(plan, given, 'all');
  if (!canRunAgain(plan)) return result;
  const failures = failuresOf(plan, result);
  const subject = { plan, result, experiment: experimentOn(plan, result, failures, budget) };
  const storm = yield* withStormTested(subject);
  const tested = new Map<Chain, Chain>();
  for (const failure of failures) tested.set(failure.chain, yield* testedChain(failure, subject));
  const withTested = <Item extends { readonly chain?: Chain | undefined }>(items: readonly Item[]): Item[] =>
    items.map((item) => (item.chain ? { ...item, chain: tested.get(item.chain) ?? item.chain } : item));
  return {
    ...result,
    ...storm,
    expectations: withTested(result.expectations),
    expiredSessions: withTested(result.expiredSessions),
    outages: withTested(result.outages),
    readOutages: withTested(result.readOutages),
    latency: yield* withSlownessTested(subject),
  };
}

/** Does the same as `explain`, but synchronously. */
export const withExplanation = (plan: RunPlan, result: RunResult, budget?: Budget): RunResult =>
  drive(explain(plan, result, budget), (whatIf) =>
    defined(startWhatIf(whatIf, result.seed).advance(Infinity), 'the result of a whole run'),
  );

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
      .map(({ chain, index }) => missedExpectation(chain, index, { plan, result }));
  const sessions = result.expiredSessions.flatMap(({ chain, client }) =>
    chain ? lostSession(chain, client) : [],
  );
  return [...worstOutages(result), ...sessions.slice(0, MAX_CHAINS)];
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

/** Further runs end soon after the last failure, unless they have to judge expectations or to measure all writes. */
function experimentOn(
  plan: RunPlan,
  result: RunResult,
  failures: readonly Failure[],
  budget: Budget,
): Experiment<Service> {
  const judges = result.expectations.some(({ chain }) => chain !== undefined) || undefined;
  const ends = failures.map(({ outage }) =>
    outage ? endOf(outage) + Math.max(LATER.ms, LATER.share * outage.ms) : Infinity,
  );
  const untilMs = hadSlowWrites(plan, result) || suspectedStorm(result) ? Infinity : Math.max(0, ...ends);
  return new Experiment<Service>({
    plan,
    seed: result.seed,
    budget,
    // Clients may do far more once an outage or a delay is gone.
    common: { judges, untilMs, maxEvents: 3 * result.events + 200_000 },
    costOf: (run) => run.events + (plan.clients.length * run.untilMs) / SAMPLED_MS,
    // A run that was cut short still tells of latencies, if it has made more writes than the whole original run.
    tells: (run) =>
      !run.isCutShort ||
      (failures.length === 0 && (run.latency.writes?.replies ?? 0) > (result.latency.writes?.replies ?? 0)),
  });
}

function* testedChain(failure: Failure, subject: Subject): Test<Chain> {
  const links = yield* withNeededFaults(failure, subject);
  const defect = yield* defectBehind(failure, subject);
  const chain = { ...failure.chain, links, ...(defect !== undefined && { defect }) };
  return { ...chain, remedies: yield* triedRemedies({ ...failure, chain }, subject) };
}

/** The known defect without which most of an outage is gone, in which servers have worked or could not start. */
function* defectBehind({ outage, length, chain }: Failure, subject: Subject): Test<string | undefined> {
  if (outage === undefined || length === undefined || outage.ms < DEFECT.ms) return undefined;
  if (!waitsFor(outage, ...WORK) && chain.links.every(({ cause }) => cause !== 'cannotStart'))
    return undefined;
  const savedMs = DEFECT.share * (timeIn(outage, ...WORK) || outage.ms);
  return (yield* blameDefects(subject, { ...length, left: 1 - savedMs / length.amount })).defect;
}
