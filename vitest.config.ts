import { defineConfig, type UserWorkspaceConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { supportedFlags } from './scenarios/fuzz/campaign/process-worker.ts';
import { OTHER_PROJECTS } from './test/tools/projects.ts';

/** A worker holds the modules of all tests, so it starts with a large heap. */
const HEAP_FLAGS = ['--min-semi-space-size=32', '--initial-old-space-size=1024'];

/** These files are the longest of their tiers. If one began late, the other workers would be idle. */
const LONGEST =
  /\/(random-runs|installed|clean-install|machines\/windows|rounds\/[\w-]+|queue\/servers)\.test\.ts$/;

/** In a fresh clone, Vitest knows no durations. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONGEST.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

/** Time limits only end what hangs. They are so long that no test reaches them on a busy machine. */
const HANGS_MS = 20 * 60_000;

/** `--mode fresh` gives the property tests new values. It doesn't change which tests run. */
export default defineConfig(({ mode }) => {
  const project = (name: string, files: readonly string[], exclude: string[]): UserWorkspaceConfig => ({
    test: {
      name,
      include: [...files],
      exclude,
      provide: {
        isFresh: mode === 'fresh',
        isRenewing: process.argv.some((word) => /^(-u|--update)/.test(word)),
      },
      // Tests share their folder and their names with earlier runs, whose failures they must not replay.
      env: { ZABSIM_REGRESSIONS: '0' },
      setupFiles: [
        'test/support/compile-cache.ts',
        'test/support/property-seed.ts',
        'test/support/end-with-parent.ts',
      ],
      // Node runs the `.ts` files itself. Vite's runner would turn each use of an import into a call, which slows
      // simulations down. The loader is only for `vi.mock`, and we don't mock our own modules.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      testTimeout: HANGS_MS,
      hookTimeout: HANGS_MS,
      expect: { poll: { timeout: HANGS_MS / 4 } },
      // Threads cannot have V8 flags of their own, and the fuzzer's flags make simulations faster.
      pool: 'forks',
      execArgv: [...supportedFlags(HEAP_FLAGS)],
      // All files of a worker share their modules, which halves the time. So a test must undo what it changes in one.
      isolate: false,
    },
  });
  return {
    test: {
      projects: [...OTHER_PROJECTS, { name: 'node', files: ['test/**/*.test.ts'] }].map(
        ({ name, files }, index) =>
          project(
            name,
            files,
            OTHER_PROJECTS.slice(0, index).flatMap((earlier) => earlier.files),
          ),
      ),
      sequence: { sequencer: LongestFirst },
      globalSetup: ['test/support/temporary-folder.ts', 'test/support/extra-certificates.ts'],
      teardownTimeout: HANGS_MS / 4,
      // Nobody waits for anything else meanwhile: on two cores the default leaves one idle.
      maxWorkers: '100%',
    },
  };
});
