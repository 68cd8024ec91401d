import { isBroken, type PromiseResult } from '../../../sim/model/trace/result.ts';
import { driveAsync } from '../../io/drive-search.ts';
import { RunCrashed, type RunRequest, runForPromises, withPauses } from '../../io/run-to-end.ts';
import { knownDefectsOf } from '../plan-defects.ts';
import { explainBrokenPromises, type JudgedPlan } from '../responsible-defects.ts';
import { withTwins } from '../twin.ts';
import { needsAdvice, type UpgradeRun, withAdvice, withWorkarounds, CRASHED } from '../try-upgrades.ts';

/** A run that has ended, with its promises. */
type JudgedRequest = JudgedPlan & Pick<RunRequest, 'scenario'>;

/** Is called after each run that the search makes, with the number of such runs so far. */
type OnRerun = (reruns: number) => void;

/**
 * Returns the promises of a run, with `brokenBy` at those that known defects have broken, or undefined if `signal`
 * aborts. With `suspects`, only these defects are examined.
 */
export async function findResponsibleDefects(
  { suspects, ...failed }: JudgedRequest & { readonly suspects?: readonly string[] },
  signal: AbortSignal,
  onRerun: OnRerun = () => undefined,
): Promise<readonly PromiseResult[] | undefined> {
  let reruns = 0;
  const search = await driveAsync(explainBrokenPromises(failed, suspects), (whatIf) => {
    onRerun(++reruns);
    return runForPromises(failed, whatIf, signal);
  });
  return search?.found;
}

/** Returns the promises with the results of trying later releases, or undefined if `signal` aborts. */
async function tryUpgrades(
  failed: JudgedRequest,
  signal: AbortSignal,
): Promise<readonly PromiseResult[] | undefined> {
  const search = await driveAsync(withAdvice(failed), async (run): Promise<UpgradeRun | undefined> => {
    try {
      return await runForPromises(failed, run, signal);
    } catch (error) {
      if (error instanceof RunCrashed) return CRASHED;
      throw error;
    }
  });
  return search?.found;
}

/**
 * Finds the known defects that are responsible for broken promises, in all runs of one scenario. For the first
 * `fullSearches` failures, every defect is examined. For later failures, the defects that were found before are
 * examined first, and the others only if these do not explain everything. That saves most of the runs.
 * Likewise, a later failure runs on other releases only if no earlier one had the same promise and defects.
 */
export class DefectFinder {
  readonly #fullSearches: number;
  readonly #signal: AbortSignal;
  readonly #found = new Set<string>();
  /** The promises, each with its defects, for which upgrades were tried. */
  readonly #tried = new Set<string>();
  #failures = 0;

  constructor(fullSearches: number, signal: AbortSignal) {
    this.#fullSearches = fullSearches;
    this.#signal = signal;
  }

  /** Returns what `findResponsibleDefects` does, with the twin of the run and the advice that fits it. */
  async explain(run: JudgedRequest, onRerun?: OnRerun): Promise<readonly PromiseResult[] | undefined> {
    if (!run.promises.some(isBroken) || knownDefectsOf(run.plan).length === 0) return run.promises;
    this.#failures++;
    const blamed = await this.#findDefects(run, onRerun);
    const promises = blamed && (await withPauses(withTwins({ ...run, promises: blamed }), this.#signal));
    return promises && this.#advise({ ...run, promises });
  }

  async #advise(run: JudgedRequest): Promise<readonly PromiseResult[]> {
    const causes = run.promises
      .filter(needsAdvice)
      .map(({ name, brokenBy }) => [name, ...brokenBy.defects].join());
    const isRepetition =
      this.#failures > this.#fullSearches && causes.every((cause) => this.#tried.has(cause));
    for (const cause of causes) this.#tried.add(cause);
    return (isRepetition ? undefined : await tryUpgrades(run, this.#signal)) ?? withWorkarounds(run);
  }

  async #findDefects(run: JudgedRequest, onRerun?: OnRerun): Promise<readonly PromiseResult[] | undefined> {
    if (this.#failures > this.#fullSearches) {
      const explained = await findResponsibleDefects(
        { ...run, suspects: [...this.#found] },
        this.#signal,
        onRerun,
      );
      if (explained === undefined || explained.every(isExplained)) return explained;
    }
    const explained = await findResponsibleDefects(run, this.#signal, onRerun);
    for (const defect of explained?.flatMap(({ brokenBy }) => brokenBy?.defects ?? []) ?? [])
      this.#found.add(defect);
    return explained;
  }
}

const isExplained = (promise: PromiseResult): boolean => !isBroken(promise) || promise.brokenBy !== undefined;
