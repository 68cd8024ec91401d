import { describe, expect, it } from 'vitest';
import { fuzzJson, fuzzSuite } from '../../../../reports/formats/fuzz-formats.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { fuzzText } from '../../../../reports/text/campaign/fuzz-text.ts';
import type { RealReport } from '../../../../scenarios/addons/java/servers/summary.ts';
import type { ReportedFailure } from '../../../../scenarios/fuzz/campaign/report.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import { reportOf as plainReportOf } from '../../../support/scenarios/campaigns.ts';
import { campaignStatus, campaignVerdict } from '../../../../scenarios/fuzz/kinds/verdict.ts';
import { type RealFuzzJson, withRealParts } from '../../../../reports/addons/java/campaign-parts.ts';

const servers = { zookeeper: '3.9.4', jars: 'a', jdk: '25' };
const REAL: RealReport = { paths: ['patched'], servers, rounds: 8, differences: [] };
const changes = [600, 612, 613, 616, 700].map((line) => ({
  file: 'a/Learner.java',
  line,
  branches: line === 600 ? 2 : 0,
  method: 'Learner.run',
}));
const WITH_BASELINE = {
  ...REAL,
  changes,
  reached: [0, 1],
  baseline: { paths: ['plain'], servers },
  changed: 5,
};
const UNREACHED = { ...WITH_BASELINE, reached: [] };
const [ALWAYS, NEVER] = [
  { seeds: 7, failed: 7 },
  { seeds: 20, failed: 0 },
];

const failure = (promise: string, more: Partial<ReportedFailure>): ReportedFailure => ({
  promise,
  rule: 'rule',
  shape: promise,
  index: 1,
  seed: '7/1',
  evidence: [`evidence of ${promise}`],
  runs: 2,
  ...more,
});
const NEW = failure('atomicity', {
  origin: 'patch',
  trial: { patch: ALWAYS, baseline: NEVER },
  file: 'new.yaml',
  token: '7/1:zNew',
});
const OTHERS = [
  failure('liveness', {
    origin: 'baseline',
    trial: { patch: NEVER, baseline: ALWAYS },
    file: 'old.yaml',
    token: '7/1:zOld',
  }),
  failure('watches', { origin: 'both' }),
  failure('session-reads', { origin: 'patch' }),
];
const KNOWN = failure('watches', { origin: 'known', defects: ['ZOOKEEPER-4466'] });

const reportOf = (fields: Partial<CampaignReport>) => withRealParts(plainReportOf(fields));
const textOf = (report: CampaignReport): string =>
  fuzzText(withRealParts(report), { columns: 200, palette: PLAIN });

describe('the report of a campaign with a baseline', () => {
  const report = reportOf({ real: WITH_BASELINE, failures: [NEW, ...OTHERS] });

  it('says first what the patch breaks and repairs, what the runs have reached, and what is undecided', () => {
    expect(textOf(report).split('\n\n')[0]?.replaceAll('\n', ' ')).toBe(
      'In 8 runs, the patch breaks atomicity. They reached 1 of 5 changed lines; never Learner.java:612-616, Learner.java:700. They took 1 of 2 branches; not all at Learner.java:600. The patch repairs a failure of liveness. Not judged: only the patch broke session-reads.',
    );
  });

  it('says that a failure which is not judged was one of the baseline', () => {
    const text = textOf({ ...report, failures: [failure('watches', { origin: 'baseline' })] }).replaceAll(
      '\n',
      ' ',
    );
    expect(text).toContain('Not judged: only the baseline broke watches.');
    expect(text).not.toContain('only the patch');
  });

  it('repeats a repaired failure on the baseline, and a new one on the patch', () => {
    expect(textOf(report)).toContain('replay 7/1:zOld --real --zookeeper plain\n');
    expect(textOf(report)).toContain('replay 7/1:zNew --real --zookeeper patched\n');
  });

  it('fails only for the new failure, also in JUnit', () => {
    const without = { ...report, failures: OTHERS.slice(0, 2) };
    expect([campaignVerdict(report), campaignVerdict(without)]).toEqual(['broken', 'kept']);
    expect(fuzzSuite(report).cases.map(({ name }) => name)).toEqual(['atomicity']);
    expect(textOf(without)).toMatch(/✔ No new failure in 8 runs\.\n$/);
  });

  it.each<[string, Partial<CampaignReport>, string]>([
    [
      'no changed line was reached',
      { real: UNREACHED },
      'The patch is not tested. No new failure in 8 runs. They reached 0 of 5',
    ],
    [
      'the campaign was stopped',
      { interrupted: true },
      'The patch is not tested, because the campaign was stopped.',
    ],
    [
      'a failure of the patch is undecided',
      { failures: OTHERS },
      'first on the patch; its reruns were not finished',
    ],
  ])('has no ✔ if %s', (_, change, words) => {
    const open = { ...report, failures: [], ...change };
    expect(fuzzJson(open).outcome).toBe('notTested');
    expect(textOf(open)).toContain(words);
    expect(textOf(open)).not.toContain('✔');
  });

  it('does not begin with "No new failure" if a run has ended with an error', () => {
    const troubles = [{ index: 0, seed: '7/0', kind: 'threw', error: 'unreadable' }] as const;
    expect(textOf({ ...report, failures: [], troubles })).toMatch(
      /^The patch is not tested, because 1 of 8 runs ended with an error\./,
    );
  });

  it('names both releases first if they differ', () => {
    const real = { ...WITH_BASELINE, servers: { ...servers, zookeeper: '3.9.6' } };
    expect(textOf({ ...report, real })).toMatch(
      /^ZooKeeper 3.9.6 \(the patch\) against 3.9.4 \(the baseline\)/,
    );
  });

  it('takes a patch that only deletes code for tested, and calls no line changed', () => {
    const real = { ...WITH_BASELINE, changes: changes.map((line) => ({ ...line, isNeighbour: true })) };
    expect(textOf(reportOf({ real }))).toMatch(
      /^No new failure in 8 runs. They reached 1 of 5 lines beside deleted code.*✔/s,
    );
  });

  it('says which defect the scenario of a failure is from', () => {
    const scenarioOf = { issue: 'ZOOKEEPER-2872', title: 'A snapshot is lost' };
    expect(textOf({ ...report, failures: [{ ...NEW, changedLines: [], scenarioOf }] })).toMatch(
      /scenario of ZOOKEEPER-2872.*A snapshot is lost/,
    );
  });

  const difference = { subject: '`get: /a`', field: 'error', own: 'OK', other: 'NOAUTH', count: 3 };
  it.each([
    [
      { differences: [difference] },
      /^The patch behaves differently in 1 way.*OK with the patch, but NOAUTH without it \(2 more/s,
    ],
    [
      { differences: [], incomplete: 'a thread never yields' },
      /^The API comparison is incomplete.*never yields/s,
    ],
  ])('begins with what the tour has found, and passes without a ✔: %#', (tour, words) => {
    const real = { ...WITH_BASELINE, tour: { requests: 9, ...tour } };
    const toured = reportOf({ real });
    expect(textOf(toured)).toMatch(words);
    expect(textOf(toured)).not.toMatch(/✔|the same answers/);
    expect(campaignVerdict(toured)).toBe('kept');
    expect(fuzzSuite(toured).cases.at(-1)).toMatchObject({
      name: 'the behaviour of the patch',
      problem: { kind: 'skipped' },
    });
  });

  it('names what the patch makes rarer, with a command, and passes without a ✔', () => {
    const shifts = [{ situation: 'DIFF', more: [3], fewer: Array.from({ length: 20 }, (_, at) => at + 4) }];
    const real = {
      ...WITH_BASELINE,
      tallies: shifts,
      shifts,
      shiftExample: { file: 'kept.yaml', seed: '7/4' },
    };
    const shifted = reportOf({ real });
    expect(textOf(shifted)).toMatch(
      /^The patch behaves differently in 1 way.*≠ DIFF: less often in 20 runs, and more often in 1\n.*\nnpx zabsim run kept\.yaml --seed 7\/4 --real --zookeeper patched\n.* --zookeeper plain\n/s,
    );
    expect(textOf(shifted)).not.toContain('✔');
    expect(campaignVerdict(shifted)).toBe('kept');
    expect(fuzzSuite(shifted).cases.at(-1)).toMatchObject({ problem: { kind: 'skipped' } });
  });

  it('says so if the builds have differed by no more than chance', () => {
    const real = { ...WITH_BASELINE, tallies: [{ situation: 'DIFF', more: [3], fewer: [4] }], shifts: [] };
    expect(textOf(reportOf({ real }))).toMatch(
      /^No new failure.*In the runs, chance may explain all that happened/s,
    );
  });

  it('repeats a run without its file on both builds, and after the earlier runs of its shard', () => {
    expect(textOf(report)).toContain('fuzz --seed 7 --only 1 --real --zookeeper patched --baseline plain');
    expect(textOf({ ...report, shards: 4 })).toContain('fuzz --seed 7 --runs 2 --shard 2/4 --real');
  });

  it('has the standing of each failure in JSON, and does not claim that the simulator agrees', () => {
    const { failures, real } = fuzzJson(report) as RealFuzzJson;
    expect(failures.map(({ standing }) => standing)).toEqual(['new', 'repaired', 'both', 'undecided']);
    expect(real).not.toHaveProperty('agrees');
  });
});

describe('the report of a campaign without a baseline', () => {
  it('shows the evidence of an unexplained failure, and a row for a known one', () => {
    const text = textOf(reportOf({ real: REAL, failures: [KNOWN, failure('atomicity', {})] }));
    expect(text).toMatch(/^1 unexplained failure, and 1 that known defects of the release explain\./);
    expect(text).toMatch(/evidence of atomicity.*\n {2}watches\/rule +2 runs +ZOOKEEPER-4466\n/s);
    expect(text).not.toContain('evidence of watches');
  });

  it('passes with known failures only if they are allowed', () => {
    const last = (real: RealReport): string | undefined =>
      textOf(reportOf({ real, failures: [KNOWN] }))
        .split('\n')
        .at(-2);
    expect(last(REAL)).toBe('✘ 1 failure: watches.');
    expect(last({ ...REAL, allowsKnown: true })).toBe('✔ No unexplained failure in 8 runs.');
  });
});

it('a promise that only the simulator breaks fails the campaign in the text, the JSON and JUnit alike', () => {
  const fact = { kind: 'promise', subject: 'watches', real: 'kept', simulated: ['broken'] } as const;
  const differences = [{ ...fact, stable: true, index: 2, seed: '7/2', rounds: 2, lagMs: 0 }];
  const report = reportOf({ real: { ...REAL, differences } as RealReport });
  expect([campaignStatus(report), fuzzJson(report).outcome]).toEqual(['failed', 'failed']);
  expect(textOf(report)).toMatch(/^✘ .*agreement with the simulator[^]*\n✘ .*failed\.\n$/);
  expect(fuzzSuite(report).cases.map(({ problem }) => problem?.kind)).toContain('failure');
});
