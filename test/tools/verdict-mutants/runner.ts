/**
 * A runner for Vitest that repeats each test with each mutant that the test reaches. Stryker's own runner starts a
 * worker for each mutant, and to load the simulator takes far longer than these tests do.
 */
import { setMaxListeners } from 'node:events';
import { type RunnerTestCase, TestRunner } from 'vitest';

/** The global variable through which instrumented code reports its mutants, and is told which one to use. */
interface Switch {
  activeMutant?: string | undefined;
  currentTestId?: string | undefined;
  hitCount?: number | undefined;
  hitLimit?: number;
  readonly mutantCoverage: { readonly static: Hits; readonly perTest: Record<string, Hits | undefined> };
  readonly killed: Set<string>;
}
type Hits = Readonly<Record<string, number>>;

/** What a test reports. The mutants `atLoad` are reached while a module is loaded, so each needs a run of its own. */
export interface Findings {
  killed?: readonly string[];
  atLoad?: readonly string[];
}

/** A mutant that is reached so many times as often as the right code is in an endless loop. Stryker has this factor. */
const ENDLESS = 100;

const mutants = ((globalThis as { __stryker__?: Switch }).__stryker__ ??= {
  mutantCoverage: { static: {}, perTest: {} },
  killed: new Set<string>(),
});

export default class MutantRunner extends TestRunner {
  async runTask(test: RunnerTestCase): Promise<void> {
    const body = TestRunner.getTestFn(test);
    if (mutants.activeMutant !== undefined) return body();
    // Each call of the body listens to this signal.
    setMaxListeners(Infinity, test.context.signal);
    mutants.currentTestId = test.id;
    await body();
    const killed: string[] = [];
    for (const [id, hits] of Object.entries(mutants.mutantCoverage.perTest[test.id] ?? {})) {
      if (mutants.killed.has(id)) continue;
      Object.assign(mutants, { activeMutant: id, hitCount: 0, hitLimit: ENDLESS * hits });
      try {
        await body();
      } catch {
        mutants.killed.add(id);
        killed.push(id);
      }
    }
    Object.assign(mutants, { activeMutant: undefined, hitCount: undefined });
    // If a mutant has left the test failing, then the later ones were not killed on their own account.
    await body();
    mutants.currentTestId = undefined;
    Object.assign(test.meta, {
      killed,
      atLoad: Object.keys(mutants.mutantCoverage.static),
    } satisfies Findings);
  }
}
