import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { shardOfJob } from '../../../../reports/cli/fuzz/ci-shard.ts';
import { commandInFolder, type EndedInFolder } from '../../../support/reports/real-command-line.ts';

type Env = Readonly<Record<string, string>>;
const gitlab = (index: string): Env => ({ CI_NODE_INDEX: index, CI_NODE_TOTAL: '4' });
const buildkite = (index: string): Env => ({
  BUILDKITE_PARALLEL_JOB: index,
  BUILDKITE_PARALLEL_JOB_COUNT: '4',
});
const kubernetes = (index: string): Env => ({ JOB_COMPLETION_INDEX: index });

/** The campaign is interrupted at once, because its report and its journal name the shard without any run. */
const fuzz = (words: string, env: Env): Promise<EndedInFolder> =>
  commandInFolder(`fuzz --runs 8 --json ${words}`.split(' '), { env, interrupt: AbortSignal.abort() });

describe('--shard in a parallel job', () => {
  it.each([
    ['--shard auto', gitlab('1'), 1],
    ['--shard', gitlab('4'), 4],
    ['--shard auto', buildkite('0'), 1],
    ['--shard auto/4', buildkite('3'), 4],
    ['--shard auto/4', kubernetes('0'), 1],
    ['--shard auto/4', kubernetes('3'), 4],
    ['--shard auto', { ...kubernetes('0'), ...gitlab('3') }, 3],
    ['--shard 2/4', gitlab('1'), 2],
  ])('reads %s with %j as shard %i of 4', async (words, env, part) => {
    const run = await fuzz(`${words} --seed 7`, env);
    expect(JSON.parse(run.stdout)).toMatchObject({ shard: { part, of: 4 } });
    expect([...run.files.keys()]).toEqual([`.zabsim/campaign-${part}-of-4.jsonl`, '.zabsim/totals.jsonl']);
  });

  it('makes only the runs of that shard', async () => {
    const words = 'fuzz --runs 8 --seed 4 --profile quick --jobs 1 --json --shard auto'.split(' ');
    const { stdout } = await commandInFolder(words, { env: gitlab('2') });
    expect(JSON.parse(stdout)).toMatchObject({ runs: 2, shard: { part: 2, of: 4 } });
  });

  it('is not assumed: without it, the job makes the whole campaign', async () => {
    expect(JSON.parse((await fuzz('--seed 7', gitlab('1'))).stdout)).not.toHaveProperty('shard');
  });

  it.each([
    ['--seed 7 --shard auto', { CI_NODE_TOTAL: '1' }, 'none of these is set: CI_NODE_INDEX (GitLab)'],
    [
      '--seed 7 --shard auto',
      kubernetes('0'),
      'does not say how many shards there are; add it: --shard auto/4',
    ],
    ['--seed 7 --shard auto/4', kubernetes('4'), 'numbers 4 jobs from 0 to 3'],
    ['--seed 7 --shard auto', gitlab('0'), 'GitLab numbers 4 jobs from 1 to 4'],
    ['--seed 7 --shard auto/3', gitlab('1'), 'CI_NODE_TOTAL is 4, not 3'],
    ['--seed 7 --shard auto', buildkite('one'), 'a whole number in BUILDKITE_PARALLEL_JOB, not "one"'],
    ['--seed 7 --shard auto/0', gitlab('1'), 'Expected I/N'],
    ['--shard auto', gitlab('1'), 'give all of them the same --seed'],
  ])('refuses %s with %j', async (words, env, message) => {
    const run = await fuzz(words, env);
    expect(run).toMatchObject({ status: 2, files: new Map() });
    expect(run.stderr).toContain(message);
  });

  it('is one of the shards or a clear error, whatever the variables contain', async () => {
    const names = fc.constantFrom(...Object.keys({ ...gitlab(''), ...buildkite(''), ...kubernetes('') }));
    const values = fc.oneof(fc.nat({ max: 5 }).map(String), fc.string());
    await fc.assert(
      fc.property(fc.dictionary(names, values), (env) => {
        try {
          const { part, of } = shardOfJob({ part: 'auto' }, env);
          return Number.isInteger(part) && part >= 1 && part <= of;
        } catch (error) {
          return error instanceof UsageError;
        }
      }),
    );
  });
});
