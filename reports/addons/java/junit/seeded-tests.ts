/** Runs the tests that a build has selected from the seeds of `zabsim.seeds`. Its side is SeededTests.java. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type SelectedTest, TestSeries } from '../../../../scenarios/addons/java/clients/test-series.ts';
import { withJavaFolder } from '../../../../scenarios/addons/java/clients/with-java-clients.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { parseSeedRange, type Seeds } from '../../../../scenarios/io/seeds.ts';
import { writeWhole } from '../../../../scenarios/io/whole-file.ts';
import { readToken } from '../../../../scenarios/stored/token.ts';
import { NEEDS_PRIVATE_FOLDER } from '../../../../sim/addons/java/clients/process-start.ts';
import { testClasses } from '../../../../sim/addons/java/clients/seeded-tests/test-classes.ts';
import { TestHost } from '../../../../sim/addons/java/clients/seeded-tests/test-host.ts';
import { IS_WINDOWS } from '../../../../sim/addons/java/jvm/environment.ts';
import { messageOf } from '../../../../sim/kernel/errors.ts';
import { runLog } from '../text/seeded-evidence-text.ts';
import { type SeededResult, seededProgress, seededResult } from '../text/seeded-test-text.ts';
import { PREPARING } from '../text/java-test-text.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import { durationMs } from '../../../cli/option-values.ts';
import { withProgress } from '../../../cli/progress.ts';
import { resemblesToken } from '../../../../scenarios/explain/replay/pasted-token.ts';

interface Job {
  readonly seeds: string;
  readonly timeout?: string;
  readonly classPath: string;
  readonly tests: readonly SelectedTest[];
}

const LONGEST_FILE_NAME = 100;

/** Reads `tests.json` in the folder, and sends one result for each of its tests, in their order. */
export async function runSeededTests(
  deps: CommandLineDeps,
  folder: string,
  send: (result: SeededResult) => void,
): Promise<void> {
  if (IS_WINDOWS)
    throw new UsageError(`With zabsim.seeds, a test changes only copies of files, ${NEEDS_PRIVATE_FOLDER}.`);
  const job = JSON.parse(readFileSync(join(folder, 'tests.json'), 'utf8')) as Job;
  const recorded = resemblesToken(job.seeds) ? readToken(job.seeds).recorded : undefined;
  const seeds = seedsOf(recorded?.seed ?? job.seeds.trim());
  const timeoutMs = timeoutOf(job);
  const signal = deps.interruptSignal();
  await withProgress(deps, PREPARING, (progress) =>
    withJavaFolder(signal, async (parent) => {
      const classes = await testClasses(job.classPath, parent, signal);
      const host = new TestHost({ classes, parent, project: process.cwd(), timeoutMs, signal });
      const series = new TestSeries(host, job.tests, seeds, (state) =>
        progress.update(() => seededProgress(state)),
      );
      try {
        for (const [index, test] of job.tests.entries()) {
          const verdict = await series.judge(test);
          const log = join(folder, `${index + 1}-${fileNameOf(test)}.log`);
          if (verdict.shown !== undefined) writeWhole(log, runLog(verdict.shown));
          send(seededResult(verdict, log, recorded));
        }
      } finally {
        host.close();
      }
    }),
  );
}

const fileNameOf = ({ name }: SelectedTest): string =>
  name.replace(/[^\w.-]/g, '_').slice(0, LONGEST_FILE_NAME);

function seedsOf(text: string): Seeds {
  const seeds = parseSeedRange(text) ?? parseSeedRange(`${text}..${text}`);
  if (seeds !== undefined) return { ...seeds, text };
  throw new UsageError(
    `zabsim.seeds is "${text}". Expected one seed like 17, or a rising range like 1..100.`,
  );
}

function timeoutOf({ timeout = '10m' }: Job): number {
  try {
    return durationMs(timeout);
  } catch (error) {
    throw new UsageError(`zabsim.timeout is "${timeout}". ${messageOf(error)}`);
  }
}
