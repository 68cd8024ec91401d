/** The runs of one variant of one scenario, and their verdict. */
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { type UnknownVersion } from '../../protocol/release/unknown-releases.ts';
import { unknownVersionsOf } from '../../sim/model/plan/plan-release.ts';
import { type Outcome, untestedIn } from '../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { RunRequest } from '../io/run-to-end.ts';
import { isRed, judged } from '../series/green.ts';
import { withJavaControls } from '../series/java-controls.ts';
import { Series } from '../series/series.ts';
import type { RunInputs } from '../stored/token.ts';
import type { Measured } from './differences.ts';
import { commonGoal, type Goal, goalsOf, lacksFault, outcomeOf, partsOf, type Score } from './goals.ts';
import { type Figures, figuresOf, MEASURE_NAMES } from './measures.ts';

/** One variant of one scenario. */
export interface Subject {
  /** The titles of its table and of its row. */
  readonly scenario: string;
  readonly variant: string;
  /** Its choice for each key that varies, such as `ensemble.syncLimit=2`. */
  readonly choices: readonly string[];
  /** The name by which commands find it. */
  readonly name: string;
  readonly plan: RunPlan;
  readonly inputs: () => RunInputs;
  readonly hasWarnings?: boolean | undefined;
  /** For a plan that only measures, as those of `downtime` do. Such a run fails only if this returns true. */
  readonly losesWrites?: ((result: RunResult) => boolean) | undefined;
  /** Why the variant's configuration doesn't pass, whatever its runs show. */
  readonly objection?: Objection | undefined;
}

/** Why a configuration doesn't pass. `names` are the settings, causes or failures that a statement could accept. */
export interface Objection {
  readonly outcome: Exclude<Outcome, 'held'>;
  readonly names: readonly string[];
}

export interface RunRow extends Figures {
  readonly seed: string;
  readonly hasFailed: boolean;
  /** The outcome for each of the cell's goals. */
  readonly outcomes: readonly Outcome[];
}

/** It keeps a row for each run, and only the worst result. */
export class Cell implements Measured {
  readonly subject: Subject;
  readonly scenario: string;
  readonly variant: string;
  readonly durationMs: number;
  readonly rows: RunRow[] = [];
  readonly #goals: readonly Goal[];
  readonly #series: Series<RunRequest>;
  readonly isStrict: boolean;
  #worst: { readonly row: RunRow; readonly result: RunResult } | undefined;
  #scores: readonly Score[] | undefined;

  constructor(subject: Subject, isStrict: boolean) {
    this.subject = subject;
    this.scenario = subject.scenario;
    this.variant = subject.variant;
    this.durationMs = subject.plan.durationMs;
    this.#goals = subject.losesWrites ? [commonGoal('writes')] : goalsOf(subject.plan);
    this.#series = new Series(isStrict);
    this.isStrict = isStrict;
  }

  /** Undefined before the first run. If the runs fail only together, this one fails for them. */
  get worst(): RunResult | undefined {
    if (this.#worst === undefined) return undefined;
    const { row, result } = this.#worst;
    return this.#failsTogether && !row.hasFailed ? judged(result, { isStrict: this.isStrict }) : result;
  }

  /** Whether the runs fail the command. `outcome` also counts the configuration. */
  get haveRunsFailed(): boolean {
    return this.#worst?.row.hasFailed === true || this.#failsTogether;
  }

  /** Whether a run passed. No run passes if the whole variant fails, as when its fault never fires. */
  hasPassed({ hasFailed }: RunRow): boolean {
    return !hasFailed && !this.#failsTogether && this.subject.objection === undefined;
  }

  get unknownVersions(): readonly UnknownVersion[] {
    return unknownVersionsOf(this.subject.plan);
  }

  get outcome(): Outcome {
    if (this.unknownVersions.length > 0) return 'notTested';
    if (this.scores.some(({ outcome }) => outcome === 'failed')) return 'failed';
    return this.rows.length === 0 || this.scores.some(({ outcome }) => outcome !== 'held')
      ? 'notTested'
      : 'held';
  }

  get scores(): readonly Score[] {
    const { objection } = this.subject;
    return (this.#scores ??= [
      ...this.#goals.map((goal, index) => this.#withoutGuess(this.#scoreOf(goal, index))),
      { goal: commonGoal('configuration'), outcome: objection?.outcome ?? 'held', runs: [] },
    ]);
  }

  /** The names of the faults, expectations and settings that no run has tested. */
  get untested(): readonly string[] {
    const { objection } = this.subject;
    const ofRuns = this.#failsTogether ? this.#series.verdict.untested.map(({ name }) => name) : [];
    // An expectation can hold in a run whose fault never fired, but the grid doesn't count that as a test.
    const ofGoals = lacksFault(this.#series.parts) ? this.#goals.flatMap(({ texts }) => [...texts]) : [];
    return [
      ...new Set([...ofRuns, ...ofGoals]),
      ...(objection?.outcome === 'notTested' ? objection.names : []),
    ];
  }

  /** Completes a run with the control runs that a Java test needs. Pass the result to `add`. */
  controlled(alone: RunResult, signal: AbortSignal): Promise<RunResult> {
    const { name: scenario, plan } = this.subject;
    const run = { scenario, plan, seed: alone.seed };
    return withJavaControls(this.#series, alone, run, { index: this.rows.length, signal });
  }

  add(whole: RunResult): void {
    const { name, plan, hasWarnings: hasDoubts, losesWrites } = this.subject;
    const judging = { isOneOfMany: true, isStrict: this.isStrict, hasDoubts };
    const result = { ...(losesWrites ? whole : judged(this.#series.add(whole), judging)), scenario: name };
    const hasFailed = losesWrites?.(result) ?? result.verdict !== 'kept';
    const outcomes = this.#goals.map((goal) =>
      losesWrites ? (hasFailed ? 'failed' : 'held') : outcomeOf(goal, result),
    );
    const row = { seed: result.seed, hasFailed, outcomes, ...figuresOf(result, plan) };
    this.rows.push(row);
    this.#scores = undefined;
    if (this.#worst === undefined || isWorse(row, this.#worst.row)) this.#worst = { row, result };
  }

  /** Adds to the worst run what further runs have found out about its promises. */
  explainWorst(promises: RunResult['promises']): void {
    this.#worst &&= { ...this.#worst, result: { ...this.#worst.result, promises } };
  }

  get #failsTogether(): boolean {
    return isRed(this.#series.verdict);
  }

  /** A variant with an unknown release neither meets an expectation nor misses a goal. */
  #withoutGuess(score: Score): Score {
    const isClaim = score.goal.texts.size > 0 || score.outcome === 'failed';
    if (!isClaim || this.unknownVersions.length === 0) return score;
    return { ...score, runs: score.runs.map(() => 'notTested'), outcome: 'notTested' };
  }

  #scoreOf(goal: Goal, index: number): Score {
    const { parts, verdict } = this.#series;
    const isStrict = goal.id === 'strict' && verdict.failsStrict === true;
    const runs = this.rows.map(({ outcomes }) => (isStrict ? 'failed' : (outcomes[index] ?? 'notTested')));
    const isUntested =
      untestedIn(partsOf(goal, parts)).length > 0 || (goal.texts.size > 0 && lacksFault(parts));
    return { goal, runs, outcome: runs.includes('failed') ? 'failed' : isUntested ? 'notTested' : 'held' };
  }
}

/** What makes a run the worst, in order. An outage that ends does less harm than a lost session. */
const harmsOf = ({ hasFailed, outcomes, lacksFault, values }: RunRow): readonly number[] => [
  Number(hasFailed),
  values.lostWrites ?? 0,
  outcomes.filter((outcome) => outcome === 'failed').length,
  Number(!lacksFault),
  Number(values.noWritesMs === Infinity),
  values.lostSessions ?? 0,
  ...MEASURE_NAMES.map((name) => values[name] ?? 0),
];

function isWorse(one: RunRow, other: RunRow): boolean {
  const ours = harmsOf(one);
  const theirs = harmsOf(other);
  const at = ours.findIndex((harm, index) => harm !== theirs[index]);
  return (ours[at] ?? 0) > (theirs[at] ?? 0);
}
