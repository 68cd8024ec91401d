import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzJob, fuzzSuite } from '../../../reports/formats/fuzz-formats.ts';
import { jobSummary } from '../../../reports/formats/github.ts';
import { junitXml } from '../../../reports/formats/junit.ts';
import { campaignOverview } from '../../../reports/formats/overview/campaign-overview.ts';
import { withRuns } from '../../../reports/formats/overview/parts.ts';
import { discoveryPlot, outagePlot } from '../../../reports/formats/overview/plots.ts';
import { overviewReporter } from '../../../reports/formats/overview/seeds-overview.ts';
import { overviewPage } from '../../../reports/formats/page-file.ts';
import { RunsTally } from '../../../reports/text/run/runs-result.ts';
import type { RunRequest } from '../../../reports/page/run-request.ts';
import { fuzzText } from '../../../reports/text/campaign/fuzz-text.ts';
import { Distribution } from '../../../reports/text/seeds/seeds-distribution.ts';
import { UNWRAPPED } from '../../../reports/text/explanations/znode-history-text.ts';
import type { ReportedFailure } from '../../../scenarios/fuzz/campaign/report.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { duration, sum } from '../../../sim/kernel/numbers.ts';
import { quantile } from '../../../sim/kernel/quantile.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { attachedIn, overviewIn } from '../../support/reports/overviews.ts';
import { minorityCutOff, planOf, recordOf, resultOf } from '../../support/reports/report-runs.ts';
import { reportOf, upTo } from '../../support/scenarios/campaigns.ts';

const failure = (promise: string, index: number): ReportedFailure & { readonly file: string } => ({
  promise,
  shape: `${promise}/${index}`,
  evidence: ['seen'],
  index,
  seed: `7/${index}`,
  runs: 1,
  file: `${index}-${promise}.yaml`,
});
const saved = ({ promise, shape, evidence, file }: ReturnType<typeof failure>) =>
  ({ state: 'failing', promise, shape, evidence, file }) as const;

const overviewOf = (report: Partial<CampaignReport>) => campaignOverview(reportOf(report), 'zabsim fuzz');
const namesIn = (report: Partial<CampaignReport>) =>
  Object.fromEntries(
    overviewOf(report).groups.map(({ title, rows }) => [title, rows.map(({ name }) => name)]),
  );

describe('a campaign with a new failure, one that recurs, one that only its file has, and a fixed one', () => {
  const recurring = { ...failure('watches', 1), harm: 'dataLost', meaning: 'It is gone.' } as const;
  const report = reportOf({
    release: '3.4.13',
    failures: [recurring, failure('atomicity', 5)],
    remembered: [
      saved(recurring),
      saved(failure('liveness', 2)),
      { state: 'fixed', file: 'a.yaml', promise: 'servers-equal', movedTo: 'fixed/a.yaml' },
    ],
  });

  it('has the same counts in the terminal, in JUnit, in the summary for GitHub and in the overview', () => {
    const printed = fuzzText(report, UNWRAPPED);
    expect(printed).toContain('\n✘ 1 new failure, 2 earlier failures not fixed: atomicity, watches');
    expect(printed.match(/^To repeat this run/gm)).toHaveLength(3);
    expect(junitXml([fuzzSuite(report)])).toContain('failures="3"');
    expect(jobSummary(fuzzJob(report)).split('\n\n').slice(0, 7)).toEqual([
      '### zabsim fuzz: 1 new failure, 2 earlier failures not fixed.',
      'Tested on ZooKeeper 3.4.13 with its known defects.',
      expect.stringMatching(/^8 runs from the seed 7/),
      'New (1): atomicity.',
      'Still there (2): watches (data lost) and liveness.',
      'Fixed (1): servers-equal.',
      'Never reached (1): create during the SNAP.',
    ]);
    expect(overviewOf(report).counts.map(({ count }) => count)).toEqual([1, 2, 1, 1]);
    expect(namesIn(report)).toEqual({
      'New failures': ['atomicity'],
      'Still there': ['watches', 'liveness'],
      Fixed: ['servers-equal'],
    });
  });

  it('says why its plot has fewer failures than its counts', () => {
    expect(overviewOf(report).plots[0]?.text).toMatch(
      /found 2 different failures.* saved files have shown 1 other/,
    );
  });

  it('begins with the new failure, although an earlier one is worse', () => {
    expect(overviewOf(report)).toMatchObject({
      headline: '✘ atomicity is broken.',
      answer: ['That is atomicity, the one new failure.'],
    });
  });
});

describe('the overview of a campaign', () => {
  it.each<Partial<CampaignReport>>([
    {},
    { failures: [failure('atomicity', 1)] },
    { remembered: [saved(failure('atomicity', 1))] },
    { troubles: [{ kind: 'hung', error: 'stopped', index: 1, seed: '7/1' }] },
    { notJudged: { runs: 2, index: 7, seed: '7/7', why: 'overload' } },
    { coverage: { 'fault: crash': 0 }, failsStrict: true },
  ])("has the terminal's first line (%#)", (report) => {
    expect(overviewOf(report).headline).toBe(fuzzText(reportOf(report), UNWRAPPED).split('\n')[0]);
  });

  it('is not green if the campaign was stopped', () => {
    expect(overviewOf({ interrupted: true })).toMatchObject({
      tone: 'warning',
      headline: expect.stringMatching(/^\?/) as string,
    });
  });

  it('calls no failure new after --only, which runs no earlier failure', () => {
    expect(namesIn({ only: 1, failures: [failure('atomicity', 1)] })).toEqual({ Failures: ['atomicity'] });
  });

  it('says what each tile counts, in the singular for one', () => {
    const { counts } = overviewOf({ only: 1, failures: [failure('atomicity', 1)] });
    expect(counts.map(({ label }) => label)).toEqual(['failure', 'pair never reached']);
    expect(overviewOf({}).counts[0]).toMatchObject({ count: 0, label: 'new failures' });
  });

  it('says what a fault does that it has never reached', () => {
    const [unreached] = overviewOf({ coverage: { 'fault: isolate': 0 } }).lists;
    expect(unreached?.items.at(-1)?.name).toMatch(/^the fault isolate: Each target is cut off/);
  });

  it('opens no run that hangs, but has its command', () => {
    const troubles = [{ kind: 'hung', index: 0, seed: '7/0', file: 'hung.yaml' }] as const;
    const rows = overviewOf({ troubles }).groups.flatMap((group) => group.rows);
    expect(rows).toMatchObject([
      { run: undefined, repeat: { command: 'npx zabsim fuzz --seed 7 --only 0' } },
    ]);
  });

  it('is at most twice as large for 100,000 runs as for 1,000, also if failures and errors grow with the runs', () => {
    const ofRuns = (runs: number) =>
      overviewOf({
        runs,
        failures: upTo(runs / 50).map((index) => failure('atomicity', index * 50)),
        troubles: upTo(runs / 50).map((index) => ({ kind: 'hung', index, seed: `7/${index}` })),
      });
    const large = ofRuns(100_000);
    expect(JSON.stringify(large).length).toBeLessThan(2 * JSON.stringify(ofRuns(1000)).length);
    expect([large.counts[0]?.count, large.groups[0]?.more]).toEqual([
      2000,
      expect.stringContaining('1,980 more'),
    ]);
  });
});

describe('the known defects in an overview', () => {
  const PAGE = '<script type="application/json" id="overview">null</script>';
  const SIMULATED: RunRequest = { scenario: 'first', seed: '1', faults: [] };
  const defectsIn = (defects: readonly string[], run = SIMULATED, seed = '7') => {
    const failures = [{ ...failure('atomicity', 1), brokenBy: { defects } }];
    const overview = withRuns(overviewOf({ failures, seed }), () => run);
    const { lists } = overviewIn(overviewPage(PAGE, overview));
    return lists.find(({ title }) => title === 'Known defects')?.items;
  };

  it.each([
    ['ZABSIM-10', 'A server forgets what it has logged when its leader fails', '#scenario=ZABSIM-10&seed=1'],
    [
      'ZOOKEEPER-491',
      'A server of weight 0 can be elected',
      'https://issues.apache.org/jira/browse/ZOOKEEPER-491',
    ],
    ['ZABSIM-36', 'A leader skips its first txn', undefined],
    ['curator/null-path', 'A protected create returns null if its connection is lost twice', undefined],
  ])('have a title, and a link if there is a run or an issue: %s', (id, title, address) => {
    expect(defectsIn([id, id])).toEqual([{ name: `${id}: ${title}`, address }]);
  });

  it('lead to no simulated run from a page of real servers', () => {
    const real = { ...SIMULATED, real: { release: '3.9.4', number: 1, recording: '{}' } };
    expect(defectsIn(['ZOOKEEPER-2845'], real)?.[0]?.address).toMatch(/^https:/);
  });

  it("include those that don't fit into the cell of their row", () => {
    const ids = ['ZABSIM-10', 'ZOOKEEPER-2845', 'ZABSIM-3', 'ZOOKEEPER-2832'];
    expect(defectsIn(ids)?.map(({ name }) => name.split(':')[0])).toEqual(expect.arrayContaining(ids));
  });

  it("don't include an id that only appears in the user's text", () => {
    expect(defectsIn([], SIMULATED, 'ZOOKEEPER-2845')).toBeUndefined();
  });
});

describe('a campaign that passes', () => {
  it('says in the terminal, for GitHub and in the overview that it has tested a repaired ZooKeeper', () => {
    const report = reportOf();
    for (const text of [
      fuzzText(report, UNWRAPPED),
      jobSummary(fuzzJob(report)),
      JSON.stringify(overviewOf({})),
    ])
      expect(text).toMatch(/the repaired model \(ZooKeeper [\d.]+ without its known defects\)/);
  });

  it('does not say so of a release with defects', () => {
    expect(fuzzText(reportOf({ release: '3.9.3' }), UNWRAPPED)).toContain(
      'ZooKeeper 3.9.3 with its known defects (',
    );
  });
});

describe('the overview of seeds', () => {
  const EMPTY_PAGE = ['runs', 'overview']
    .map((id) => `<script type="application/json" id="${id}"></script>`)
    .join('');
  const record = recordOf(minorityCutOff(), planOf(), resultOf());
  const broken = { verdict: 'broken', promises: [{ name: 'atomicity', kept: false, checked: 1 }] } as const;

  /** One run in 500 fails, and the outages have 2,000 different lengths. */
  function pageOf(runs: number): string {
    let page = '';
    const html = overviewReporter((overview) => (page = overviewPage(EMPTY_PAGE, overview)));
    const reporter = new RunsTally((tell) => tell(html));
    reporter.beginScenario('mine.yaml', `1..${runs}`, runs);
    for (let seed = 1; seed <= runs; seed++) {
      const ms = 1000 + ((seed * 37) % 2000);
      const outages = [{ fromMs: 0, toMs: ms, ms, obstacles: [], ensemble: true, clients: ['alice'] }];
      const result: RunResult = { ...record.result, scenario: 'mine.yaml', seed: String(seed), outages };
      reporter.onRun({ ...record, result: seed % 500 === 0 ? { ...result, ...broken } : result });
    }
    reporter.end();
    return page;
  }

  it('is at most twice as large for 100,000 runs as for 1,000, and counts all of them', () => {
    const page = pageOf(100_000);
    expect(page.length).toBeLessThan(2 * pageOf(1000).length);
    expect(overviewIn(page).plots.map(({ bars }) => sum(bars, ({ value }) => value))).toEqual([100_000, 200]);
  });

  it('gives each of its runs the scenario, which the page has only once', () => {
    const page = pageOf(1000);
    expect(page.match(/ensemble:/g)).toHaveLength(1);
    expect(attachedIn(page).map(({ text }) => text?.includes('ensemble:'))).toEqual([true, true, true]);
  });
});

describe('the distribution of a figure over seeds', () => {
  const distributionOf = (values: readonly number[]): Distribution => {
    const distribution = new Distribution(duration);
    for (const [seed, value] of values.entries()) distribution.add(value, String(seed));
    return distribution;
  };
  const lengths = fc.array(fc.double({ min: 0, max: 200_000, noNaN: true }), { minLength: 1 });

  it('has quantiles that read like the exact ones', async () => {
    await fc.assert(
      fc.property(lengths, fc.constantFrom(0, 0.5, 0.95, 1), (values, share) => {
        expect(duration(distributionOf(values).quantile(share))).toBe(duration(quantile(values, share)));
      }),
    );
  });

  it('keeps no more for 100,000 different values than a report could print', () => {
    expect(distributionOf(upTo(100_000).map((index) => 1000 + index / 100)).frequencies).toHaveLength(11);
  });

  it('has each run in one of at most 20 bars', async () => {
    await fc.assert(
      fc.property(lengths, (values) => {
        const { bars } = outagePlot('', distributionOf(values));
        expect([sum(bars, ({ value }) => value), bars.length <= 20]).toEqual([values.length, true]);
      }),
    );
  });
});

it('the plot of a campaign rises where a failure was found first', () => {
  const { bars, text } = discoveryPlot([1, 1, 3], 5);
  expect(bars.map(({ value }) => value)).toEqual([0, 2, 2, 3, 3]);
  expect(text).toBe(
    'The runs found 3 different failures, the last one in run 3. The 1 run after it found no other.',
  );
});

describe('a campaign without a failure', () => {
  it('offers a run of its own shard as its example, which opens as a pass', () => {
    const { groups } = overviewOf({ shard: { part: 2, of: 2 } });
    expect(groups.find(({ title }) => title === 'An example')?.rows).toMatchObject([
      { name: 'run 7/1', run: { index: 1, finding: { kind: 'held' } } },
    ]);
  });

  it('says in its headline that it was stopped', () => {
    expect(overviewOf({ interrupted: true, runs: 4, asked: { runs: 30 } }).headline).toContain(
      'stopped after 4 runs of 30',
    );
  });
});
