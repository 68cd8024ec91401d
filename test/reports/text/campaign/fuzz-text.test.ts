import { describe, expect, it } from 'vitest';
import { fuzzJob, fuzzJson, fuzzSuite } from '../../../../reports/formats/fuzz-formats.ts';
import { jobSummary } from '../../../../reports/formats/github.ts';
import { junitXml } from '../../../../reports/formats/junit.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { fuzzText } from '../../../../reports/text/campaign/fuzz-text.ts';
import type { ReportedFailure } from '../../../../scenarios/fuzz/campaign/report.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import type { Harm } from '../../../../sim/model/catalogues/harm.ts';
import { reportOf } from '../../../support/scenarios/campaigns.ts';

const text = (report: Partial<CampaignReport>, verbose = false): string =>
  fuzzText(reportOf(report), { columns: 200, palette: PLAIN, verbose });
const junit = (report: Partial<CampaignReport>): string => junitXml([fuzzSuite(reportOf(report))]);

const FILE = '.zabsim/failures/1-x.yaml';
const LOST = {
  promise: 'nothing-committed-lost',
  shape: 'lost',
  evidence: ['server 1 lost 0x100000007 at 12.5 ms'],
};
const UNSAVED = { ...LOST, index: 3, seed: '7/3', runs: 2 };
const FAILURE = { ...UNSAVED, file: FILE, token: '7/3:zAbc', fingerprint: '0123456789abcdef' };
const HUNG = { kind: 'hung', error: 'stopped after 60 s' } as const;

describe('the text of a campaign', () => {
  it('counts the runs that were not judged, and does not say that they kept every promise', () => {
    const shown = text({ notJudged: { runs: 2, index: 7, seed: '1/7', why: 'overload' } }).replace(
      /\s+/g,
      ' ',
    );
    expect(shown).toMatch(/Not judged: overload\. .* in 2 runs of .*, first with the seed 1\/7 .*--only 7/);
    expect(shown).toContain('No promise was broken');
  });

  it('says how much ran, lists the coverage only if it is verbose, and begins with a pass', () => {
    expect(text({})).toMatch(/^8 runs from the seed 7 in .* of virtual time\.$/m);
    expect(text({}, true)).toMatch(
      /^8 runs from the seed 7 in .*: 8\.0+ s of virtual time, 50 % of 2 pairs of a request and a moment reached/m,
    );
    expect(text({})).not.toContain('No run has reached');
    expect(text({}, true)).toContain('No run has reached\nduring the SNAP: any request\n');
    for (const verbose of [false, true])
      expect(text({}, verbose)).toMatch(/^✔ Every promise was kept in all 8 runs\.\n/);
  });

  it('has the broken promise, the number of runs, the evidence and the command', () => {
    const printed = text({ failures: [FAILURE] });
    expect(printed).toMatch(
      /^✘ nothing-committed-lost is broken\.\n.* in 2 runs of 8, first with the seed 7\/3\n/,
    );
    expect(printed).toContain('Seen   server 1 lost 0x100000007');
    expect(printed).toContain(` npx zabsim view ${FILE}\n`);
  });

  it('has the command that needs no file, like the JUnit report and the summary of a job', () => {
    const troubles = [{ ...HUNG, index: 1, seed: '7/1', file: 'hung.yaml' }];
    const report = { release: '3.6.3', failures: [FAILURE], troubles };
    for (const printed of [text(report), junit(report), jobSummary(fuzzJob(reportOf(report)))]) {
      expect(printed).toContain(
        'To repeat this run (fingerprint 0123456789abcdef):\nnpx zabsim replay 7/3:zAbc',
      );
      expect(printed).toContain('To repeat this run:\nnpx zabsim fuzz --seed 7 --only 1 --release 3.6.3');
    }
  });

  it('says if the clock has cut the shrinking, and shows the evidence of the shrunk run', () => {
    const printed = text({
      failures: [{ ...FAILURE, shrinkingCut: 'time', details: ['server 1 lost 0x2'] }],
    });
    expect(printed).toMatch(/--shrink-time has ended its shrinking early[^]*Seen +server 1 lost 0x2\n/);
    expect(text({ failures: [FAILURE] })).not.toContain('--shrink-time');
  });

  it('names the run of a failure that has no token, as in the report of a shard of 0.6.0', () => {
    expect(text({ failures: [UNSAVED] })).toContain(
      'To repeat this run:\nnpx zabsim fuzz --seed 7 --only 3\n',
    );
  });

  describe('with several failures', () => {
    const failure = (promise: string, index: number, harm: Harm): ReportedFailure => ({
      ...FAILURE,
      promise,
      index,
      seed: `7/${index}`,
      token: `7/${index}:z${promise}`,
      harm,
      meaning: `About ${promise}.`,
    });
    const failures = [
      failure('quorum-commits', 1, 'none'),
      failure('legal-packets', 2, 'none'),
      failure('liveness', 2, 'serviceDown'),
      failure('nothing-committed-lost', 5, 'dataLost'),
    ];

    it('shows the worst one first, and each one with its harm, its runs and a command', () => {
      const findings = text({ failures }).matchAll(/^(✘ .*)\n.* in 2 runs [^✘]*npx zabsim replay (7\/\d)/gm);
      expect(Array.from(findings, ([, headline, seed]) => [headline, seed])).toEqual([
        ['✘ Data lost. About nothing-committed-lost.', '7/5'],
        ['✘ About liveness.', '7/2'],
        ['✘ About quorum-commits.', '7/1'],
        ['✘ About legal-packets.', '7/2'],
      ]);
    });

    it('has the token of each, also if there is no room for its evidence', () => {
      for (const { token } of failures) expect(text({ failures })).toContain(`replay ${token}\n`);
    });

    it('counts as many in the text as in JUnit, also of one promise in one run', () => {
      const alike = Array.from({ length: 8 }, (_, rule) => ({
        ...failure('watches', 1, 'none'),
        runs: 1,
        rule: `${rule}`,
      }));
      expect(text({ failures: alike }).match(/^To repeat/gm)).toHaveLength(8);
      expect(text({ failures: alike })).toContain('✘ 8 failures');
      expect(junit({ failures: alike })).toContain('tests="8" failures="8"');
    });

    it('has the evidence of all if it is verbose, like the JUnit report', () => {
      for (const printed of [text({ failures }, true), junit({ failures })])
        for (const { promise } of failures) expect(printed).toContain(`About ${promise}.`);
    });
  });

  describe('with a missed expectation', () => {
    const link = {
      atMs: 0,
      text: 'The znode went.',
      proof: { event: 'committed', atMs: 0, index: 0 },
    } as const;
    const links = [1, 2, 3, 4, 5, 6].map((atMs) => ({ ...link, atMs }));
    const chain = { atMs: 6, links, rules: [], remedies: [] };
    const missed = { ...FAILURE, promise: 'expectation', shape: 'expectation/a', chain };

    it('has all facts of the chain, also if it is verbose, like the JUnit report', () => {
      const report = { failures: [missed] };
      for (const printed of [text(report), text(report, true), junit(report)])
        expect(printed.match(/The znode went/g)).toHaveLength(links.length);
    });

    it('prints the chain of a report that 0.8.0 stored, whose remedies have no edit', () => {
      const stored = JSON.parse(
        JSON.stringify({ ...chain, remedies: [{ text: 'Watch it.' }] }),
      ) as typeof chain;
      expect(text({ failures: [{ ...missed, chain: stored }] })).toContain('The znode went.');
    });

    it('keeps the first fact of each chain if the screen has no room for the others', () => {
      const failures = [1, 2, 3].map((index) => ({ ...missed, index, file: `${index}.yaml` }));
      expect(text({ failures }).match(/s {2}The znode went\.\n(?! +\d)/g)).toHaveLength(3);
    });
  });

  it('names the responsible defect of a release', () => {
    const printed = text({
      release: '3.4.13',
      failures: [{ ...FAILURE, brokenBy: { defects: ['ZOOKEEPER-3911'] } }],
    });
    expect(printed).toContain(
      'nothing-committed-lost was broken by ZOOKEEPER-3911 (fixed in 3.5.10 and 3.6.3).',
    );
    expect(printed).toContain(' npx zabsim history ZOOKEEPER-3911\n');
    expect(printed).toMatch(/\n✘ 1 failure: nothing-committed-lost \(ZOOKEEPER-3911\)\.\n$/);
  });

  it('says, like the JUnit report, that the search for the defects ran out of time', () => {
    const report = { failures: [{ ...FAILURE, unexplained: 'the search ran out of time' }] };
    const says =
      'It is unknown whether nothing-committed-lost was broken by known defects: the search ran out of time.';
    for (const printed of [text(report), junit(report)]) expect(printed).toContain(says);
  });

  it('has the runs that hung, threw or used too much memory', () => {
    const troubles = [
      { ...HUNG, index: 1, seed: '7/1' },
      { kind: 'outOfMemory', error: 'heap limit', index: 2, seed: '7/2' },
      { kind: 'threw', error: 'no such zxid', index: 4, seed: '7/4', file: 'threw.yaml' },
    ] as const;
    const printed = text({ failures: [FAILURE], troubles });
    expect(printed).toContain(
      'run 7/1: did not end: stopped after 60 s\nTo repeat this run:\nnpx zabsim fuzz --seed 7 --only 1\n',
    );
    expect(printed).toContain('run 7/2: used too much memory');
    expect(printed).toContain(
      'run 7/4: failed an assertion of Zabsim: no such zxid\n  Next   npx zabsim run threw.yaml --seed 7/4\nTo repeat this run:\nnpx zabsim fuzz --seed 7 --only 4',
    );
    expect(printed).toMatch(/\n✘ 1 failure, 3 runs with an error: nothing-committed-lost\.\n$/);
  });

  it.each([
    [{ state: 'failing', ...LOST }, `npx zabsim replay ${FILE}\n`],
    [{ state: 'failing', ...LOST }, '✘ 1 earlier failure not fixed'],
    [
      { state: 'fixed', promise: 'atomicity', movedTo: 'fixed/a.yaml' },
      '✔ fixed: fixed/a.yaml no longer breaks atomicity',
    ],
    [
      { state: 'troubled', ...HUNG },
      `✘ ${FILE}: did not end: stopped after 60 s\nTo repeat this run:\nnpx zabsim replay ${FILE}`,
    ],
    [{ state: 'troubled', ...HUNG }, '\n✘ 1 run with an error.\n'],
    [
      { state: 'otherRelease', release: '3.4.13' },
      '1 earlier failure of 3.4.13 was not run again, because this campaign tests the repaired model.\n',
    ],
  ] as const)('has the regressions (%#)', (regression, says) => {
    expect(text({ remembered: [{ file: FILE, ...regression }] })).toContain(says);
  });

  it('has a regression only once if the campaign has found it again', () => {
    const failures = [FAILURE];
    const printed = text({ failures, remembered: [{ file: FILE, state: 'failing', ...LOST }] });
    expect(printed.match(/^✘ nothing-committed-lost is broken/gm)).toHaveLength(1);
    expect(printed).toContain('still not fixed: found again in 2 runs of 8, first with the seed 7/3\n');
    expect(printed).toMatch(/\n✘ 1 earlier failure not fixed: nothing-committed-lost\.\n$/);
  });
});

describe('the JSON of a campaign', () => {
  it('repeats a failure without a file as a run of the campaign', () => {
    const { failures } = fuzzJson(reportOf({ profile: 'my profiles/x.yaml', failures: [UNSAVED] }));
    expect(failures[0]?.reproduce).toBe('npx zabsim fuzz --seed 7 --only 3 --profile "my profiles/x.yaml"');
  });
});

describe('the JUnit report of a campaign', () => {
  it('has a failure for each broken promise, and an error for each run without a verdict', () => {
    const xml = junit({
      failures: [FAILURE],
      troubles: [{ ...HUNG, index: 1, seed: '7/1', file: 'hung.yaml' }],
    });
    expect(xml).toContain('tests="2" failures="1" errors="1"');
    expect(xml).toContain('name="nothing-committed-lost"');
    expect(xml).toMatch(
      /<failure message="nothing-committed-lost is broken\.">[^<]*server 1 lost 0x100000007/,
    );
    expect(xml).toMatch(
      /<error message="run 7\/1: did not end: stopped after 60 s">[^<]*npx zabsim run hung.yaml --seed 7\/1\nTo repeat this run:\nnpx zabsim fuzz --seed 7 --only 1</,
    );
  });

  it('has an error for a regression that hangs', () => {
    expect(junit({ remembered: [{ file: FILE, state: 'troubled', ...HUNG }] })).toContain('errors="1"');
  });

  it('says that the campaign was stopped', () => {
    expect(junit({ interrupted: true, runs: 3 })).toContain('<skipped message="3 runs of 8, then stopped');
  });
});
