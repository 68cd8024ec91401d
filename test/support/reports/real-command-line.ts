/**
 * Runs commands with real files and the real simulator, but in the process of the test, which has the simulator loaded
 * and warm. Only the terminal, the environment, the clock, the browser and the interrupt are replaced. The page and the
 * workers of a campaign are those of the last build.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { ProcessDeps, Output } from '../../../reports/cli/deps.ts';
import { nodeDeps } from '../../../reports/cli/node-deps.ts';
import { runCommandLine } from '../../../reports/cli/program.ts';

const PAGE = resolve('dist/page.html');
const real = nodeDeps();

export interface Printed {
  stdout: string;
  stderr: string;
}

export interface Ended extends Readonly<Printed> {
  readonly status: number;
}

/** The outside of a command. By default its output is piped, and nobody interrupts it. */
export interface Outside {
  /** Is added to an environment that has only PATH. */
  readonly env?: Readonly<Record<string, string>>;
  /** Makes both outputs a terminal of 100 columns. */
  readonly isTty?: boolean;
  /** Replaces the clock of progress and of measured times by one that advances by this much at each reading. */
  readonly clockStepMs?: number;
  /** The seed that is "drawn" if the command names none. */
  readonly drawnSeed?: string;
  /** True by default. The browser only writes `(the browser opens PATH)` to standard error. */
  readonly hasBrowser?: boolean;
  /** The user interrupts when this signal aborts. */
  readonly interrupt?: AbortSignal;
  /**
   * The user interrupts when this holds, which is asked at the start, after each write and at each reading of the
   * clock.
   */
  readonly interruptWhen?: (printed: Readonly<Printed>) => boolean;
  readonly replace?: Replacements;
}

export type Replacements = (deps: ProcessDeps, printed: Printed) => Partial<ProcessDeps>;

/** Runs a command in the current folder. A function as `outside` is short for `{ replace }`. */
export async function realCommandLine(
  words: readonly string[],
  outside: Outside | Replacements = {},
): Promise<Ended> {
  const options = typeof outside === 'function' ? { replace: outside } : outside;
  const printed = { stdout: '', stderr: '' };
  const deps = depsOf(options, printed);
  const status = await runCommandLine({ ...deps, ...options.replace?.(deps, printed) }, words);
  return { status, ...printed };
}

export interface InFolder extends Outside {
  /** The working folder of the command. By default it is a new, empty one. */
  readonly folder?: string;
  /** The texts of files that are written into the folder first, by their paths in it. */
  readonly disk?: Readonly<Record<string, string>>;
}

export interface EndedInFolder extends Ended {
  readonly folder: string;
  /** All files that are in the folder afterwards. */
  readonly files: ReadonlyMap<string, string>;
}

/**
 * Runs a command in a temporary folder, so that it can use relative paths. The whole process changes its working folder
 * meanwhile, so a test must not run two of these at once.
 */
export async function commandInFolder(
  words: readonly string[],
  { folder = newFolder(), disk = {}, ...outside }: InFolder = {},
): Promise<EndedInFolder> {
  writeFiles(folder, disk);
  const before = process.cwd();
  process.chdir(folder);
  try {
    return { ...(await realCommandLine(words, outside)), folder, files: filesIn(folder) };
  } finally {
    process.chdir(before);
  }
}

/** Creates a folder with these files. The global setup of the tests deletes it at the end. */
export function newFolder(disk: Readonly<Record<string, string>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'command-'));
  writeFiles(folder, disk);
  return folder;
}

function writeFiles(folder: string, disk: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(disk)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

/** The texts of all files below a folder, by their paths in it. */
export const filesIn = (folder: string): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => statSync(join(folder, name)).isFile())
      .sort()
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

function depsOf(outside: Outside, printed: Printed): ProcessDeps {
  const { isTty = false, clockStepMs, drawnSeed } = outside;
  const user = new AbortController();
  const signal = AbortSignal.any([user.signal, ...(outside.interrupt ? [outside.interrupt] : [])]);
  const askUser = (): void => {
    if (outside.interruptWhen?.(printed) === true) user.abort();
  };
  const output = (name: keyof Printed): Output => ({
    isTty,
    columns: isTty ? 100 : undefined,
    write(text) {
      printed[name] += text;
      askUser();
    },
  });
  let clock = 0;
  askUser();
  return {
    ...real,
    // With the real clock, progress would depend on the speed of the machine.
    env: {
      PATH: process.env.PATH,
      ...(clockStepMs === undefined && { ZABSIM_PROGRESS: '0' }),
      ...outside.env,
    },
    stdout: output('stdout'),
    stderr: output('stderr'),
    nowMs() {
      askUser();
      return clockStepMs === undefined ? real.nowMs() : (clock += clockStepMs);
    },
    pages: {
      built: () => readFileSync(PAGE, 'utf8'),
      writeTemporary: (name, text) => join(newFolder({ [name]: text }), name),
      open(path) {
        if (outside.hasBrowser === false) return Promise.reject(new Error('spawn xdg-open ENOENT'));
        printed.stderr += `(the browser opens ${path})\n`;
        return Promise.resolve();
      },
    },
    drawSeed: () => drawnSeed ?? real.drawSeed(),
    interruptSignal: () => signal,
  };
}
