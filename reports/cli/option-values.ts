import { InvalidArgumentError } from 'commander';
import { definitionOf } from '../../protocol/settings.ts';
import type { WorkerLimits } from '../../scenarios/fuzz/campaign/worker-jobs.ts';
import { isValidPath } from '../../protocol/database/path.ts';
import type { Shard } from '../../scenarios/fuzz/campaign/shard.ts';
import { parseSeedRange, type Seeds } from '../../scenarios/io/seeds.ts';
import { parseAmount, TIME_UNITS } from '../../sim/kernel/quantities.ts';
import type { AutoShard } from './fuzz/ci-shard.ts';

/** Turns commander's name of an option into its flag: `allowKnown` into `--allow-known`. */
export const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`;

/**
 * Reads the values of command line options. Each function throws InvalidArgumentError, which says what was
 * expected.
 */

export const DEFAULT_HOST = '127.0.0.1';
export const DEFAULT_CONTROL_PORT = 2180;
export const HUNT_FOLDER = '.zabsim/hunt';
/**
 * The time and heap (MiB) that one run of a campaign may use. PERF: V8 calls its
 * builtins directly only if the heap may grow to 2 GiB (Isolate::InitializeIsShortBuiltinCallsEnabled).
 */
export const DEFAULT_LIMITS = { runTimeout: '60s', runMemory: 2048 };

/** Long, because real servers in an endless election take minutes to reach a run's limit on events. */
export const REAL_RUN_TIMEOUT = '10m';

export const runTimeoutMs = (isReal: boolean): number =>
  durationMs(isReal ? REAL_RUN_TIMEOUT : DEFAULT_LIMITS.runTimeout);

export const workerLimits = (
  { runTimeout, runMemory }: { readonly runTimeout?: number; readonly runMemory: number },
  isReal: boolean,
): WorkerLimits => ({ timeoutMs: runTimeout ?? runTimeoutMs(isReal), heapMb: runMemory });

export const wholeNumber =
  (least: number) =>
  (text: string): number => {
    const value = /^\d{1,9}$/.test(text) ? Number(text) : NaN;
    if (!(value >= least)) throw new InvalidArgumentError(`Expected a whole number, at least ${least}.`);
    return value;
  };

/** Each worker is a process with a heap of its own, and more of them than cores make a campaign slower. */
const MAX_JOBS = 1024;

export function jobs(text: string): number {
  if (Number(text) > MAX_JOBS)
    throw new InvalidArgumentError(`Expected at most ${MAX_JOBS}; one worker per core is the quickest.`);
  return wholeNumber(1)(text);
}

/** Low, because in `zabsim hunt` one thread serves all ensembles in real time, and keeps their recordings in memory. */
const MAX_HUNT_JOBS = 64;

export function huntJobs(text: string): number {
  if (Number(text) > MAX_HUNT_JOBS)
    throw new InvalidArgumentError(
      `Expected at most ${MAX_HUNT_JOBS}, because one process serves all rounds.`,
    );
  return wholeNumber(1)(text);
}

/** Any text is a seed, except for the empty one, which a script gives by mistake: `--seed "$SEED"`. */
export function seed(text: string): string {
  if (text.trim() === '') throw new InvalidArgumentError('Expected any text that is not empty.');
  return text;
}

export function znodePath(text: string): string {
  const path = text.replace(/(?<=.)\/$/, '');
  if (!isValidPath(path))
    throw new InvalidArgumentError('Expected the whole path of a znode, such as /lock.');
  return path;
}

export function seedRange(text: string): Seeds {
  const seeds = parseSeedRange(text);
  if (seeds === undefined) throw new InvalidArgumentError('Expected FIRST..LAST, such as 1..500.');
  return seeds;
}

export const REPORT_FORMATS = ['html', 'text', 'json', 'junit', 'csv', 'shiviz'] as const;

export interface ReportFile {
  readonly format: (typeof REPORT_FORMATS)[number];
  readonly file: string;
}

/** Reads `junit=out.xml` and adds it to the values that were given before. */
export function reportFile(text: string, before: readonly ReportFile[] = []): readonly ReportFile[] {
  const [, name, file] = /^(\w+)=(.+)$/.exec(text) ?? [];
  const format = REPORT_FORMATS.find((known) => known === name);
  if (format === undefined || file === undefined)
    throw new InvalidArgumentError(`Expected FORMAT=FILE, FORMAT one of ${REPORT_FORMATS.join(', ')}.`);
  return [...before, { format, file }];
}

/** Reads `html=failures.html`, for a command whose other formats have options of their own. */
export function pageFile(text: string): string {
  const file = /^html=(.+)$/.exec(text)?.[1];
  if (file === undefined) throw new InvalidArgumentError('Expected html=FILE.');
  return file;
}

/** A timer cannot wait for more than 2³¹ ms. */
const MAX_MS = 500 * 3_600_000;

/** Reads `10m` and returns milliseconds. */
export function durationMs(text: string): number {
  const ms = parseAmount(text, TIME_UNITS) / 1000;
  if (!(ms > 0 && ms <= MAX_MS))
    throw new InvalidArgumentError('Expected a time with its unit: 30s, 10m or 1h; 500h at most.');
  return ms;
}

/** The limit for `--sessions`. Each session timeout adds clients to a run, and a figure to each cell of the table. */
const MAX_TIMEOUTS = 4;

/** Reads `6s,30s` and returns whole milliseconds. */
export function sessionTimeouts(text: string): readonly number[] {
  const times = text.split(',');
  if (times.length > MAX_TIMEOUTS) throw new InvalidArgumentError(`Expected ${MAX_TIMEOUTS} times at most.`);
  return times.map((time) => Math.ceil(durationMs(time.trim())));
}

export function shard(text: string): Shard | AutoShard {
  if (text === 'auto') return { part: 'auto' };
  const count = /^auto\/([1-9]\d{0,5})$/.exec(text)?.[1];
  if (count !== undefined) return { part: 'auto', of: Number(count) };
  const [, part, of] = /^(\d{1,6})\/(\d{1,6})$/.exec(text)?.map(Number) ?? [];
  if (part === undefined || of === undefined || part < 1 || part > of)
    throw new InvalidArgumentError('Expected I/N, such as 2/4 for the second of four; or auto, or auto/N.');
  return { part, of };
}

export function credentialFacts(text: string): string {
  const { value } = definitionOf('credentials');
  if (value.type === 'text' && !value.pattern.test(text))
    throw new InvalidArgumentError(`Expected ${value.expected}.`);
  return text.trim();
}
