import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { mergeShards } from '../../../../scenarios/fuzz/campaign/merge.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import {
  brokenRuns,
  campaign,
  FAILING,
  reportOf,
  RUNS,
  timeless,
} from '../../../support/scenarios/campaigns.ts';

const errors = new Map([[1, { kind: 'hung', error: 'stopped after 60 s' }]] as const);

const shard = async (part: number, of: number): Promise<CampaignReport> =>
  (await campaign({ ...FAILING, shard: { part, of } }, { errors })).report;

const madeUp = (part: number, of: number, report: Partial<CampaignReport> = {}): CampaignReport =>
  reportOf({ shard: { part, of }, shardsTakeTurns: true, ...report });

/** Merges the reports, which are in files of these names. */
function merge(reports: Readonly<Record<string, CampaignReport>>): CampaignReport {
  const texts = Object.entries(reports).map(
    ([name, report]) => [name, JSON.stringify(fuzzJson(report))] as const,
  );
  const folder = newFolder(Object.fromEntries(texts));
  return mergeShards(
    texts.map(([name]) => join(folder, name)),
    JUDGE,
  );
}

describe('merging', () => {
  it('combines all shards into the report that the whole campaign would have given', async () => {
    const merged = merge({ b: await shard(2, 3), a: await shard(1, 3), c: await shard(3, 3) });
    const whole = (await campaign(FAILING, { errors })).report;
    expect(fuzzJson(timeless(merged))).toEqual(fuzzJson(timeless(whole)));
    expect(merged).toMatchObject({
      runs: RUNS,
      failures: [{ index: brokenRuns()[0], runs: brokenRuns().length }],
      troubles: [{ index: 1 }],
    });
  });

  it('joins the groups of one failure in several shards', async () => {
    const [a, b] = [await shard(1, 2), await shard(2, 2)];
    expect([a.failures.length, b.failures.length]).toEqual([1, 1]);
    expect(merge({ a, b }).failures).toMatchObject([{ index: brokenRuns()[0], runs: brokenRuns().length }]);
  });

  it('combines three shards of an earlier build, but not with those of this one, which has other runs in them', () => {
    const earlier = (part: number): CampaignReport => reportOf({ shard: { part, of: 3 } });
    expect(merge({ a: earlier(1), b: earlier(2), c: earlier(3) }).runs).toBe(24);
    expect(() => merge({ a: madeUp(1, 3), b: earlier(2), c: madeUp(3, 3) })).toThrow(
      /a and \S+b were started by builds that divide a campaign/,
    );
  });

  it('names the builds if the shards had several, also of different versions', () => {
    const [a, b] = [madeUp(1, 2, { build: 'aaaa' }), madeUp(2, 2, { version: '0.1.0', build: 'bbbb' })];
    expect(merge({ a, b })).toMatchObject({ builds: ['aaaa', 'bbbb'], runs: 16 });
  });

  it('refuses a missing shard and a repeated one', () => {
    expect(() => merge({ a: madeUp(1, 3), c: madeUp(3, 3) })).toThrow(/^missing: shard 2\/3$/);
    expect(() => merge({ a: madeUp(1, 3), again: madeUp(1, 3) })).toThrow(
      /a and \S+again are both shard 1\/3/,
    );
  });

  it.each([{ seed: 'other' }, { asked: { runs: 13 } }, { profile: 'disk' }, { release: '3.5.3' }])(
    'refuses shards of campaigns that differ in %j',
    (other) => {
      expect(() => merge({ a: madeUp(1, 2), b: madeUp(2, 2, other) })).toThrow(
        `b are of different campaigns: ${Object.keys(other).join()} `,
      );
    },
  );
});
