import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexesOf, type Shard } from '../../../../scenarios/fuzz/campaign/shard.ts';
import { addToTotals } from '../../../../scenarios/fuzz/campaign/totals-file.ts';
import { FILES } from '../../../../scenarios/io/node-files.ts';
import type { CampaignReport, Totals } from '../../../../scenarios/stored/report.ts';
import { filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import { reportOf } from '../../../support/scenarios/campaigns.ts';

function totalsAfter(reports: readonly Partial<CampaignReport>[], disk = {}): Totals | undefined {
  const journal = join(newFolder(disk), 'campaign.jsonl');
  return reports.map((report) => addToTotals(FILES, journal, reportOf(report), '2027-02-01')).at(-1);
}

describe('the totals of a folder', () => {
  it('count each run of a seed once, however campaigns divide it into shards', async () => {
    const shard = fc
      .integer({ min: 1, max: 4 })
      .chain((of) => fc.record<Shard>({ part: fc.integer({ min: 1, max: of }), of: fc.constant(of) }));
    const campaign = fc.record({
      seed: fc.constantFrom('1', '2'),
      shard: fc.option(shard, { nil: undefined }),
      asked: fc.integer({ min: 1, max: 12 }),
    });
    const countsOnce = fc.property(fc.array(campaign, { minLength: 1, maxLength: 5 }), (campaigns) => {
      const made = campaigns.map(({ seed, shard, asked }) => {
        const runs = [...indexesOf({ shard, shardsTakeTurns: true }, asked)].map(
          (index) => `${seed}/${index}`,
        );
        return { runs, report: { seed, shard, runs: runs.length, virtualMs: 1000 * runs.length } };
      });
      const runs = new Set(made.flatMap((one) => one.runs)).size;
      const totals = totalsAfter(made.map(({ report }) => report));
      expect(totals).toMatchObject({ runs, virtualMs: expect.closeTo(1000 * runs) as number });
    });
    await fc.assert(countsOnce, { numRuns: 50 });
  });

  it.each([
    ['another spelling of the path continues', { profile: './p.yaml', profileHash: 'a' }, 16],
    ['an absolute path continues', { profile: resolve('p.yaml'), profileHash: 'a' }, 16],
    ['an edited profile restarts', { profile: 'p.yaml', profileHash: 'b' }, 8],
    ['another profile file restarts', { profile: 'q.yaml', profileHash: 'a' }, 8],
  ])('after a campaign with a profile file: %s the count', (_what, second, runs) => {
    expect(
      totalsAfter([
        { profile: 'p.yaml', profileHash: 'a' },
        { ...second, seed: '8' },
      ])?.runs,
    ).toBe(runs);
  });

  it('count the lines that 0.8.0 wrote, and keep the days of their failures', () => {
    const disk = { 'totals.jsonl': filesIn('test/testdata/version-1/e00b0a00').get('totals.jsonl') };
    const campaign = { build: '4f65a1d0', profile: 'elections', release: 'ZOOKEEPER-335', runs: 3 };
    expect(totalsAfter([campaign], disk)).toMatchObject({
      campaigns: 2,
      runs: 9,
      seen: expect.arrayContaining([expect.objectContaining({ first: '2027-01-09' })]) as unknown,
    });
  });
});
