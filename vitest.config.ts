import { dirname, join, relative, resolve } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';
import { supportedFlags } from './reports/cli/fuzz/process-worker.ts';

const ROOT = import.meta.dirname;

/** A worker holds the modules of all tests, so it starts with a large heap. */
const HEAP_FLAGS = ['--min-semi-space-size=32', '--initial-old-space-size=1024'];

/**
 * Vitest turns each use of an imported name into a call, which slows simulations down. `npm test` has just built the
 * sources, so there Node itself loads the simulator from `dist`.
 */
const builtSimulator: Plugin = {
  name: 'built-simulator',
  enforce: 'pre',
  resolveId(id, importer) {
    if (importer === undefined || !id.startsWith('.')) return null;
    const path = relative(ROOT, resolve(dirname(importer), id));
    return /^(protocol|sim|scenarios)[/\\].*\.ts$/.test(path)
      ? join(ROOT, 'dist', path.replace(/ts$/, 'js'))
      : null;
  },
};

export default defineConfig(({ mode }) => ({
  plugins: mode === 'built' ? [builtSimulator] : [],
  test: {
    include: ['test/**/*.test.ts'],
    globalSetup: ['test/support/temporary-folder.ts'],
    setupFiles: ['test/support/property-seed.ts'],
    server: { deps: { external: [/\/dist\/(protocol|sim|scenarios)\//] } },
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Threads cannot have V8 flags of their own, and the fuzzer's flags make simulations faster.
    pool: 'forks',
    execArgv: [...supportedFlags(HEAP_FLAGS)],
    tags: [
      {
        name: 'slow',
        description:
          '`npm test` has five minutes, so it runs these only with ZABSIM_SLOW=1, as `.ci/run` does.',
        skip: mode === 'built' && (process.env.ZABSIM_SLOW ?? '') === '',
      },
    ],
    // All files of a worker share their modules, which halves the time. No module of ours has state.
    isolate: false,
    // Nobody waits for anything else meanwhile: on two cores the default leaves one idle.
    maxWorkers: '100%',
  },
}));
