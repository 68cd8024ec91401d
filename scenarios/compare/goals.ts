/** What a variant has to achieve: the scenario's expectations, and whatever else can fail a run. */
import type { Expectation, RunPlan } from '../../sim/model/plan/plan.ts';
import { type Outcome, type PartOutcome, worstOutcome } from '../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';

/** The goals that every scenario has. A grid shows one only if some variant misses it. */
const COMMON_GOALS = {
  promises: 'no promise is broken',
  checks: "the checks of the clients' code hold",
  faults: 'every fault fires',
  rest: 'every step and setting is tested',
  release: 'Zabsim knows the release',
  strict: 'there is no warning (--strict)',
  writes: 'no acknowledged write is lost',
  configuration: 'the configuration passes',
} as const;

type CommonGoal = keyof typeof COMMON_GOALS;

const GOAL_OF_PART: Readonly<Record<Exclude<PartOutcome['kind'], 'expectation'>, CommonGoal>> = {
  promise: 'promises',
  harm: 'promises',
  check: 'checks',
  fault: 'faults',
  clients: 'rest',
  probe: 'rest',
  setting: 'rest',
  defect: 'rest',
  release: 'release',
};

export interface Goal {
  /** The same in all variants of a scenario. */
  readonly id: string;
  readonly title: string;
  /** For an entry of `expect`: the texts of its expectations, one for each client it names. Empty for a common goal. */
  readonly texts: ReadonlySet<string>;
}

export const commonGoal = (id: CommonGoal): Goal => ({ id, title: COMMON_GOALS[id], texts: new Set() });

/** The entries of `expect` in their order, and then the goals that the parts of a run can miss. */
export function goalsOf({ expectations }: RunPlan): readonly Goal[] {
  const own = [...Map.groupBy(expectations, ({ source }) => source)].flatMap(([source, ofLine]) =>
    // All entries have the same source if a flag has replaced the whole list.
    [...Map.groupBy(ofLine, withoutClient).values()].map((entry, index): Goal => ({
      id: `${source} ${index}`,
      title: titleOf(entry),
      texts: new Set(entry.map(({ text }) => text)),
    })),
  );
  return [...own, ...[...new Set(Object.values(GOAL_OF_PART)), 'strict' as const].map(commonGoal)];
}

const withoutClient = (expectation: Expectation): string =>
  JSON.stringify({ ...expectation, client: undefined, text: undefined });

function titleOf([first, ...others]: readonly Expectation[]): string {
  const more = others.length === 1 ? '1 more client' : `${others.length} more clients`;
  return `${first?.text ?? ''}${others.length === 0 ? '' : ` (and ${more})`}`;
}

/** Picks the outcomes that belong to a goal from those of a run, or from the sum of many runs. */
export const partsOf = ({ id, texts }: Goal, parts: readonly PartOutcome[]): readonly PartOutcome[] =>
  parts.filter(({ kind, name }) => (kind === 'expectation' ? texts.has(name) : GOAL_OF_PART[kind] === id));

/** Whether a fault of the scenario didn't fire. The run then had an easier time than the user asked for. */
export const lacksFault = (parts: readonly PartOutcome[]): boolean =>
  worstOutcome(partsOf(commonGoal('faults'), parts)) !== 'held';

/** An expectation that is met without the scenario's faults hasn't been tested. */
export function outcomeOf(goal: Goal, { outcomes, failsStrict }: RunResult): Outcome {
  if (goal.id === 'strict') return failsStrict ? 'failed' : 'held';
  const outcome = worstOutcome(partsOf(goal, outcomes));
  return outcome === 'held' && goal.texts.size > 0 && lacksFault(outcomes) ? 'notTested' : outcome;
}

/** How one variant has done on one goal. */
export interface Score {
  readonly goal: Goal;
  readonly outcome: Outcome;
  /** The outcome of each run. Empty for `configuration`, which no run decides. */
  readonly runs: readonly Outcome[];
}

export const countOf = ({ runs }: Score, outcome: Outcome): number =>
  runs.filter((one) => one === outcome).length;

/** The share of the runs that have missed the goal, among those that tested it. An untested goal counts as missed. */
export function missedShare(score: Score): number {
  if (score.outcome === 'held') return 0;
  const failed = countOf(score, 'failed');
  return failed === 0 ? 1 : failed / (failed + countOf(score, 'held'));
}
