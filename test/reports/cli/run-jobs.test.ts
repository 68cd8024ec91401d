import { expect, it } from 'vitest';
import { zabsim } from '../../support/reports/small-scenarios.ts';

/** The seed decides which server crashes, so some seeds miss the expectation. */
const disk = {
  'luck.yaml': `ensemble: { servers: 3 }
duration: 4s
timeline: [{ at: 3s, crash: any follower }]
expect: [{ event: crashed, on: zk1 }]`,
};

const withoutWallTimes = (text: string): string => text.replaceAll(/"wallMs":[\d.]+|virtual time in .*/g, '');

it('two jobs give the JSON, the report and the status of one', async () => {
  const outputOf = async (jobs: number) => {
    const words = `run luck.yaml --seeds 1..8 --json --report text=report.txt --jobs ${jobs}`;
    const { status, stdout, files } = await zabsim(words, { disk });
    return { status, text: withoutWallTimes(`${stdout}${files.get('report.txt')}`) };
  };
  const alone = await outputOf(1);
  expect(alone.text).toMatch(/[1-7] failed, [1-7] passed/);
  expect(await outputOf(2)).toEqual(alone);
});

it('an interrupt ends the jobs, and keeps the runs that were reported', async () => {
  const { status, stdout } = await zabsim('run quiet.yaml --seeds 1..1000000 --json --jobs 2', {
    interruptWhen: (printed) => printed.stdout !== '',
  });
  expect([status, JSON.parse(stdout)]).toMatchObject([130, { seed: '1' }]);
});
