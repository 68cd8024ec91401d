/**
 * Campaigns for tests. They use the real engine, real files and the real simulator. Only the workers are not processes:
 * they simulate in the process of the test, which is warm, and they make each run only once for all tests.
 */
import { setImmediate } from 'node:timers/promises';
import { assert, defined } from '../../../protocol/assert.ts';
import { JUDGE } from '../../../scenarios/fuzz/kinds/judge.ts';
import { runCampaign, type CampaignResult } from '../../../scenarios/fuzz/campaign/campaign.ts';
import type {
  CampaignCallbacks,
  CampaignNotice,
  CampaignOptions,
} from '../../../scenarios/fuzz/campaign/options.ts';
import type { FuzzWorker, NumberedRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import {
  explainRun,
  makeRun,
  planned,
  shrinkRun,
  unshrunk,
} from '../../../scenarios/fuzz/campaign/worker-tasks.ts';
import type { DefectExplanation, FuzzOutcome } from '../../../scenarios/stored/failures.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { type Files, FILES } from '../../../scenarios/io/node-files.ts';
import { CannotWrite, OutputFile } from '../../../scenarios/io/whole-file.ts';
import { filesIn, newFolder } from '../reports/real-command-line.ts';
import { BROKEN_PROMISE, DEFECT, RUNS, TUNED } from '../../tools/seeds/tuned.ts';

export const JOURNAL = '.zabsim/campaign.jsonl';
export const FAILURES = '.zabsim/failures';

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

/** A made-up outcome of run `index` of a campaign with the seed 7. */
export const outcomeOf = (index: number, outcome: Partial<FuzzOutcome> = {}): FuzzOutcome => ({
  index,
  seed: `7/${String(index)}`,
  kind: 'kept',
  broken: [],
  coverage: {},
  events: 100,
  virtualMs: 1000,
  wallMs: 1,
  ...outcome,
});

/** A made-up report of a campaign that has kept every promise. */
export const reportOf = (report: Partial<CampaignReport> = {}): CampaignReport => ({
  version: '0.2.0',
  seed: '7',
  profile: 'default',
  strategy: 'random',
  asked: { runs: 8 },
  interrupted: false,
  runs: 8,
  seconds: 2,
  runsPerSecond: 4,
  events: 800,
  virtualMs: 8000,
  coverage: { 'create during the TRUNC': 3, 'create during the SNAP': 0 },
  failures: [],
  troubles: [],
  remembered: [],
  ...report,
});

/** A report without the time that its campaign took. */
export const timeless = <Report extends CampaignReport>(report: Report): Report => ({
  ...report,
  totals: undefined,
  seconds: 0,
  runsPerSecond: 0,
});

export { BROKEN_PROMISE, DEFECT, RUNS };
export const PASSING = { seed: '4', profile: 'quick', length: { runs: RUNS } } as const;
export const FAILING = { ...PASSING, seed: TUNED.failsLater, release: DEFECT } as const;

const results = new Map<string, unknown>();

/** A job is a pure function of its data, so its result can be used again. */
function once<Job extends object, Result>(task: (job: Job) => Result, job: Job): Result {
  const key = task.name + JSON.stringify(job);
  if (!results.has(key)) results.set(key, task(job));
  return results.get(key) as Result;
}

/** The numbers of the runs of FAILING that break the promise. The tests need several, after a few that keep it. */
export function brokenRuns(): readonly [number, ...number[]] {
  const draws = { profile: PROFILE.quick, strategy: 'random', seed: FAILING.seed, release: DEFECT } as const;
  const [first = 0, ...others] = upTo(RUNS).filter(
    (index) => once(makeRun, { draws, index }).kind === 'broken',
  );
  assert(first >= 3 && others.length > 0, 'the generator has changed, so run: npm run tool -- seeds');
  return [first, ...others];
}

/** A run that a worker begins to make or to shrink. */
type BegunJob = NumberedRun & { readonly kind: 'run' | 'shrink'; readonly worker: FuzzWorker };

/** What a test plants in its workers. */
interface Planted {
  /** The runs that give no verdict, by their numbers. process-worker.test.ts has runs that really fail like this. */
  readonly errors?: ReadonlyMap<number, Pick<FuzzOutcome, 'kind' | 'error'>>;
  /** The number of turns of the event loop that a run takes. With Infinity the campaign is aborted meanwhile. */
  readonly turns?: (index: number) => number;
  /** Shrinking fails, and gives only this. */
  readonly notShrunk?: DefectExplanation;
  /** Failures are saved as they were drawn, as slow ones of real servers are. */
  readonly isSlow?: boolean;
  /** Shrinking lasts until this promise is resolved. */
  readonly shrinksUntil?: Promise<void>;
  /** Every regression hangs. */
  readonly hangsInRegressions?: boolean;
}

/** The other workers get this many turns of the event loop to finish their runs before the campaign is aborted. */
const TURNS_BEFORE_ABORT = 200;

function workerInThisProcess(planted: Planted, jobs: BegunJob[], abort: () => void): FuzzWorker {
  let isClosed = false;
  const explain = (job: Omit<Parameters<typeof explainRun>[0], 'kind'>): DefectExplanation =>
    once(explainRun, { kind: 'explain', ...job });
  const worker: FuzzWorker = {
    async *run({ draws, indexes }) {
      for (const index of indexes) {
        jobs.push({ kind: 'run', draws, index, worker });
        const turns = planted.turns?.(index) ?? 0;
        for (let turn = 0; turn < turns && !isClosed; turn++) {
          if (turns === Infinity && turn === TURNS_BEFORE_ABORT) abort();
          await setImmediate();
        }
        if (isClosed) return;
        const error = planted.errors?.get(index);
        const outcome = error
          ? outcomeOf(index, { seed: `${draws.seed}/${index}`, ...error })
          : once(makeRun, { draws, index });
        yield { ...outcome, wallMs: 1 };
        if (outcome.kind !== 'kept') return;
      }
    },
    replay({ plan, seed }) {
      if (planted.hangsInRegressions === true)
        return Promise.resolve(outcomeOf(0, { seed, kind: 'hung', error: 'stopped after 60 s' }));
      const outcome = once(makeRun, { plan, seed });
      const broken = outcome.broken.map((one) => ({
        ...one,
        ...explain({ run: { plan, seed }, promise: one.promise }),
      }));
      return Promise.resolve({ ...outcome, broken });
    },
    async shrink(job) {
      const { draws, index, promise } = job;
      jobs.push({ kind: 'shrink', draws, index, worker });
      if (planted.shrinksUntil !== undefined) await planted.shrinksUntil;
      if (planted.notShrunk !== undefined) return planted.notShrunk;
      if (planted.isSlow === true) {
        const { plan, seed } = planned({ draws, index });
        return unshrunk(plan, runSimulation(plan, seed), promise);
      }
      const explanation = explain({ run: { draws, index }, promise });
      const shrunk = once(shrinkRun, { ...job, defects: explanation.brokenBy?.defects ?? [] });
      const run = { plan: shrunk.plan, seed: planned({ draws, index }).seed };
      return { ...shrunk, ...explain({ run, promise }) };
    },
    close() {
      isClosed = true;
      return Promise.resolve();
    },
  };
  return worker;
}

export interface TestCampaign extends Planted {
  /** The files that are in the working folder at the start, by their paths. */
  readonly disk?: Iterable<readonly [string, string]>;
  readonly callbacks?: CampaignCallbacks;
}

export interface EndedCampaign extends CampaignResult {
  /** All files of the working folder. */
  readonly files: ReadonlyMap<string, string>;
  readonly notices: readonly CampaignNotice[];
  readonly jobs: readonly BegunJob[];
}

/** No run reaches this time, even on a busy machine. */
const NO_LIMIT_MS = 600_000;

export const OPTIONS = {
  failures: FAILURES,
  jobs: 2,
  judge: JUDGE,
  limits: { timeoutMs: NO_LIMIT_MS, heapMb: 1024 },
} as const satisfies CampaignOptions;

/** Runs a campaign in a new working folder. The whole process changes its folder meanwhile. */
export async function campaign(
  options: Partial<CampaignOptions>,
  test: TestCampaign = {},
): Promise<EndedCampaign> {
  const folder = newFolder(Object.fromEntries(test.disk ?? []));
  const notices: CampaignNotice[] = [];
  const jobs: BegunJob[] = [];
  const user = new AbortController();
  const createWorker = (): FuzzWorker => workerInThisProcess(test, jobs, () => user.abort());
  const callbacks: CampaignCallbacks = { onNotice: (notice) => notices.push(notice), ...test.callbacks };
  const before = process.cwd();
  process.chdir(folder);
  try {
    const result = await runCampaign({ ...OPTIONS, createWorker, ...options }, user.signal, callbacks);
    return { ...result, files: filesIn(folder), notices, jobs };
  } finally {
    process.chdir(before);
  }
}

export const indexesIn = ({ jobs }: EndedCampaign, kind: BegunJob['kind']): readonly number[] =>
  jobs.filter((job) => job.kind === kind).map(({ index }) => index);

/** The scenario files that a campaign has left. */
export const savedRuns = ({ files }: Pick<EndedCampaign, 'files'>): ReadonlyMap<string, string> =>
  new Map([...files].filter(([path]) => path.endsWith('.yaml')));

/** The path and the text of the failure file of FAILING. */
export async function failureFile(): Promise<readonly [path: string, text: string]> {
  const [file] = savedRuns(await campaign(FAILING));
  return defined(file, 'a failure file');
}

/** A failure file as if an older build had recorded it. */
export const olderBuild = (text: string): string => text.replace(/, build: '?\w+'?/, '');

/** A failure file that claims a promise which its run keeps. */
export const withKeptPromise = (text: string): string =>
  text.replace(`promise: ${BROKEN_PROMISE}`, 'promise: atomicity');

/** The real disk, except that these paths fail. Permissions cannot do that, because the tests may run as root. */
export function diskWith(code: 'EACCES' | 'ENOSPC', fails: (path: string) => boolean): Files {
  const check = (path: string): void => {
    if (fails(path)) throw new CannotWrite(path, Object.assign(new Error(code), { code }));
  };
  return {
    ...FILES,
    write(path, text) {
      check(path);
      FILES.write(path, text);
    },
    open(path, mode) {
      if (code === 'EACCES') check(path);
      return new (class extends OutputFile {
        override write(text: string): void {
          check(path);
          super.write(text);
        }
      })(path, mode);
    },
  };
}
