import { randomInt } from 'node:crypto';
import { closeSync, mkdirSync, mkdtempSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { renameSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { reasonOf, withoutMark } from '../../scenarios/files.ts';
import { installedNodes } from './doctor/node-versions.ts';
import type { CommandLineDeps, Files, Output, Pages, Scenarios } from './deps.ts';
import { UsageError, ExitStatus } from './exit-status.ts';

const DRAWN_SEEDS = 2 ** 47;
/** A slice takes about a tenth of a second, after which Ctrl-C is noticed. */
const EVENTS_PER_SLICE = 5_000;

/** The dependencies of the command line in a real process. */
export function nodeDeps(): CommandLineDeps {
  const interrupt = new Interrupt();
  return {
    env: process.env,
    stdout: output(process.stdout, (error) => {
      interrupt.happened();
      // In `zabsim run … | head -1`, head has closed the pipe because it has seen enough.
      if (isClosedPipe(error)) return;
      process.stderr.write(`error: cannot write to standard output: ${reasonOf(error)}\n`);
      process.once('exit', () => {
        process.exitCode = ExitStatus.USAGE;
      });
    }),
    // There is nowhere to report this error.
    stderr: output(process.stderr, () => undefined),
    nowMs: () => performance.now(),
    files: FILES,
    pages: PAGES,
    nodeVersions: installedNodes(process.env.PATH),
    scenarios,
    writeScenario: async (plan, header) =>
      (await import('../../scenarios/format/scenario.ts')).writeScenario(plan, header),
    async startRun(plan, seed, options) {
      const { Simulation } = await import('../../sim/run/simulation.ts');
      const { BUILD_ID: build } = await import('../build-id.ts');
      // V8 would let the heap grow to four times what is alive before it collects.
      setFlagsFromString('--heap-growing-percent=20');
      const simulation = new Simulation(plan, seed, options);
      return {
        advance() {
          const result = simulation.advance(EVENTS_PER_SLICE);
          return result && { ...result, build };
        },
      };
    },
    async isInterrupted(ms) {
      // The timer alone does not keep the process alive.
      interrupt.listen();
      await (ms === undefined ? setImmediate() : setTimeout(ms, undefined, { ref: false }));
      return interrupt.hasHappened;
    },
    async startWorkers(count = availableParallelism(), limits) {
      // From here on the command has to end its workers itself.
      interrupt.listen();
      const { ProcessWorker, supportedFlags } = await import('./fuzz/process-worker.ts');
      const flags = supportedFlags();
      return Array.from({ length: count }, () => new ProcessWorker(limits, flags));
    },
    drawSeed: () => String(randomInt(1, DRAWN_SEEDS)),
  };
}

/** Ctrl-C. Until a command asks for it, there are no results to print, and the signal ends the process at once. */
class Interrupt {
  hasHappened = false;
  #isListening = false;

  listen(): void {
    if (!this.#isListening) process.on('SIGINT', () => this.happened());
    this.#isListening = true;
  }

  happened(): void {
    this.hasHappened = true;
  }
}

async function scenarios(): Promise<Scenarios> {
  const [{ loadScenario, loadScenarioOn, loadZooCfg }, { loadProfile }, { listLibrary, defectNames }, swarm] =
    await Promise.all([
      import('../../scenarios/loader.ts'),
      import('../../scenarios/profile.ts'),
      import('../../scenarios/library.ts'),
      import('../../scenarios/fuzz/swarm.ts'),
    ]);
  return {
    loadScenario: (nameOrPath, config, release) =>
      config === undefined
        ? loadScenario(nameOrPath)
        : loadScenarioOn(config, nameOrPath, undefined, release),
    loadZooCfg: (path, launch) => loadZooCfg(path, launch),
    loadProfile: (path) => loadProfile(path),
    drawSwarm: (seed) => {
      const { plan, options } = swarm.drawSwarm(seed);
      return { plan, drawn: options };
    },
    listLibrary: () => listLibrary(),
    listKnownDefects: () => defectNames(),
  };
}

const isClosedPipe = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'EPIPE';

/** `onError` gets the first error. What is written after it is lost. */
function output(stream: NodeJS.WriteStream, onError: (error: unknown) => void): Output {
  stream.once('error', onError).on('error', () => undefined);
  return {
    isTty: stream.isTTY,
    columns: stream.isTTY ? stream.columns : undefined,
    write: (text) => void stream.write(text),
  };
}

/** So many bytes tell what a file is. */
const BEGINNING = 200;

const FILES: Files = {
  list(folder) {
    try {
      return readdirSync(folder).sort();
    } catch {
      return [];
    }
  },
  read(path) {
    try {
      return withoutMark(readFileSync(path, 'utf8'));
    } catch {
      return undefined;
    }
  },
  sizeOf: (path) => statSync(path, { throwIfNoEntry: false })?.size ?? 0,
  beginningOf(path) {
    if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return '';
    const descriptor = openSync(path, 'r');
    const bytes = Buffer.alloc(BEGINNING);
    try {
      return withoutMark(bytes.toString('utf8', 0, readSync(descriptor, bytes)));
    } finally {
      closeSync(descriptor);
    }
  },
  write(path, text) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  },
  move(from, to) {
    mkdirSync(dirname(to), { recursive: true });
    renameSync(from, to);
  },
  open(path, mode) {
    mkdirSync(dirname(path), { recursive: true });
    const descriptor = openSync(path, mode === 'replace' ? 'w' : 'a');
    return {
      write: (text) => void writeSync(descriptor, text),
      close: () => closeSync(descriptor),
    };
  },
};

/** The build writes it into dist/, and this module into dist/reports/cli/. */
const PAGE = fileURLToPath(new URL('../../page.html', import.meta.url));

const PAGES: Pages = {
  built() {
    const page = FILES.read(PAGE);
    if (page === undefined) throw new UsageError('the page has not been built; run `npm run build` first');
    return page;
  },
  writeTemporary(name, text) {
    const path = join(mkdtempSync(join(tmpdir(), 'zabsim-')), name);
    writeFileSync(path, text);
    return path;
  },
  async open(path) {
    const { default: open } = await import('open');
    await open(path);
  },
};
