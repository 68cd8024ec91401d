/** Finds out whether a test with the user's clients could have failed. See scenarios/series/README.md. */
import { abilityToFail, type Sabotaged, weaknessesOf } from '../../scenarios/series/ability-to-fail.ts';
import { isGreen } from '../../scenarios/series/green.ts';
import { LaterRuns } from '../../scenarios/series/later-runs.ts';
import { type SabotageBasis, trialsOfControls } from '../../scenarios/series/sabotages.ts';
import type { ControlSource } from '../../scenarios/series/series.ts';
import { Work } from '../../scenarios/series/work.ts';
import { hasFailure, type PartOutcome } from '../../sim/model/trace/outcome.ts';
import type { CodeRunOptions } from '../../sim/user-code/code-run.ts';
import {
  abandonedWorkText,
  NOT_REPEATABLE,
  noticedTexts,
  noticesNothingText,
  weaknessTexts,
} from '../text/seeds/sabotage-text.ts';
import { STRICT_DOUBTS, warnOnce } from './warnings.ts';

export interface TestVerdict {
  /** The lines to print for a passed property, such as which sabotages its checks have noticed. */
  readonly lines?: readonly string[];
  /** The test doesn't repeat its run when it's called again, so no sabotage could be judged. */
  readonly isUnrepeatable?: true;
  /** Why the test seems unable to fail. */
  readonly flaw?: string;
  /** Signs that the test can fail but is too weak. Correct code may cause them too, so they fail only with `strict`. */
  readonly doubts?: readonly string[];
}

const UNREPEATABLE: TestVerdict = { lines: [NOT_REPEATABLE], isUnrepeatable: true };

type Source = ControlSource<CodeRunOptions>;

/**
 * Repeats the test around one of its runs, but makes the run that `change` returns. Gives no outcomes if that cannot be
 * done. A property is called again for this, so that it makes its fakes anew, and its own assertions count.
 */
export type Repeat = (change: (source: Source) => CodeRunOptions) => Promise<readonly PartOutcome[]>;

interface SeenRun extends Source {
  readonly repeat: Repeat;
  /** How many steps with an effect, such as writes, the user's code has made in the run. */
  readonly amount: number;
}

export class TestOfTest {
  /** One of the runs has the option `testsProgress`. */
  testsProgress = false;
  readonly #laterRuns = new LaterRuns();
  #first: SeenRun | undefined;
  /** The run that is repeated with sabotages, and without its random faults. */
  #chosen: SeenRun | undefined;

  /** Records a run. Of runs with new clients, the busiest is sabotaged, since the first may have had little to do. */
  add(source: Source, work: Work, repeat: Repeat): void {
    const clients = Object.entries(source.run.clients);
    if (clients.length === 0) return;
    const seen = { ...source, repeat, amount: work.amount };
    const first = (this.#first ??= seen);
    const isNew = clients.some(([name, code]) => first.run.clients[name] !== code);
    if (this.#chosen === undefined || (isNew && work.amount > this.#chosen.amount)) this.#chosen = seen;
    this.#laterRuns.add(work);
  }

  async judge(known: Omit<SabotageBasis, 'reliance'>): Promise<TestVerdict> {
    // A property that passes although a check has failed expects that failure.
    if (this.#first === undefined || this.#chosen === undefined || hasFailure(known.parts)) return {};
    const abandoned = await this.#abandonedSteps(this.#first);
    if (abandoned.length > 0) return { flaw: abandonedWorkText(abandoned) };
    const { work, outcomes } = await repeated(this.#chosen, 'plain');
    const reliance = [...work.reliance, ...(this.testsProgress ? (['progress'] as const) : [])];
    if (this.#isAsBefore(work, outcomes)) return sabotage(this.#chosen, this.#first, { ...known, reliance });
    const trials = trialsOfControls({ ...known, reliance });
    // Only control runs were made, and they lack the user's own checks. So no check is listed as unable to fail.
    return trials.length > 0 ? { lines: noticedTexts(trials, []) } : UNREPEATABLE;
  }

  async #abandonedSteps(first: SeenRun): Promise<readonly string[]> {
    const suspects = this.#laterRuns.abandonedSteps;
    if (suspects.length === 0) return [];
    const { work } = await repeated(first, 'run');
    return suspects.filter((step) => !work.steps.has(step));
  }

  /** Whether the rerun passed with all steps of the first run. If not, it lacks fresh state, and sabotage is futile. */
  #isAsBefore(work: Work, outcomes: readonly PartOutcome[]): boolean {
    if (outcomes.length === 0 || hasFailure(outcomes)) return false;
    return this.#laterRuns.firstSteps.every((step) => work.steps.has(step));
  }
}

async function sabotage(
  { repeat, plain: { plan } }: SeenRun,
  first: SeenRun,
  basis: SabotageBasis,
): Promise<TestVerdict> {
  const make: Sabotaged = (changes) =>
    repeat(({ plain }) => ({ ...plain, plan: { ...plain.plan, ...changes } }));
  const ability = await abilityToFail(basis, plan, make);
  const { sabotages: trials = [] } = ability;
  if (ability.noticesNothing === undefined)
    return { lines: noticedTexts(trials, basis.parts), doubts: weaknessTexts(weaknessesOf(trials, basis)) };
  // Leftover state, such as a store that refuses old tokens, may hide a sabotage and change only the step count.
  if ((await repeated(first, 'run')).work.amount !== first.amount) return UNREPEATABLE;
  return { flaw: noticesNothingText(trials, basis.parts) };
}

async function repeated(
  seen: SeenRun,
  which: keyof Source,
): Promise<{ work: Work; outcomes: readonly PartOutcome[] }> {
  const work = new Work(seen.run.plan);
  return { work, outcomes: await seen.repeat((source) => ({ ...source[which], sinks: [work] })) };
}

/** Throws if the test cannot fail, or if it is strict and there are doubts. Otherwise doubts are warnings. */
export function applyVerdict(
  { flaw, doubts = [] }: TestVerdict,
  isStrict: boolean,
  named = (text: string) => text,
): void {
  if (
    !isGreen({ outcome: flaw === undefined ? 'held' : 'notTested', hasDoubts: doubts.length > 0 }, isStrict)
  )
    throw new Error(flaw ?? [STRICT_DOUBTS, ...doubts].join('\n'));
  for (const doubt of doubts) warnOnce(named(doubt));
}
