import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fuzzJson } from '../../../../../reports/formats/fuzz-formats.ts';
import { REAL_JUDGE } from '../../../../../scenarios/addons/java/campaigns/judge.ts';
import { runCampaign } from '../../../../../scenarios/fuzz/campaign/campaign.ts';
import { mergeShards } from '../../../../../scenarios/fuzz/campaign/merge.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { withRealParts } from '../../../../../reports/addons/java/campaign-parts.ts';

describe.each(['c3c72a9d', 'e67cf68d'])('a campaign of %s on real servers', (release) => {
  const stored = join('test/testdata/version-1', release);
  const read = (name: string): string => readFileSync(join(stored, name), 'utf8');

  it('has a report that keeps all its fields when it is merged', () => {
    const merged = mergeShards([join(stored, 'report.json')], REAL_JUDGE);
    expect(fuzzJson(withRealParts(merged))).toMatchObject(JSON.parse(read('report.json')) as object);
  });

  it('is resumed with the same paths although their hash has changed, and then only with that hash', async () => {
    const folder = newFolder({ 'campaign.jsonl': read('campaign.jsonl') });
    const resume = async (jars: string, path = 'patch:/usr/share/java/zookeeper.jar'): Promise<number> => {
      const real = { paths: [path], servers: { zookeeper: '3.8.0', jars, jdk: '25.0.2-internal' } };
      const where = { journal: join(folder, 'campaign.jsonl'), failures: folder };
      const limits = { timeoutMs: 1, heapMb: 1 };
      const options = { ...where, limits, real, judge: REAL_JUDGE, resume: true, shrinkMs: 0 };
      return (await runCampaign(options, new AbortController().signal)).report.runs;
    };
    await expect(resume('new', 'elsewhere')).rejects.toThrow('another --real');
    expect([await resume('new'), await resume('new')]).toEqual([2, 2]);
    await expect(resume('changed')).rejects.toThrow('another --real');
  });
});
