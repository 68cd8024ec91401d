import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCampaign } from '../../../../scenarios/fuzz/campaign/campaign.ts';
import type { CampaignNotice, CampaignOptions } from '../../../../scenarios/fuzz/campaign/options.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { JOURNAL, OPTIONS, PASSING } from '../../../support/scenarios/campaigns.ts';

const SECOND = '.zabsim/campaign.2.jsonl';
const home = process.cwd();
beforeEach(() => process.chdir(newFolder()));
afterEach(() => process.chdir(home));

async function run(options: Partial<CampaignOptions>, signal = new AbortController().signal) {
  const notices: CampaignNotice[] = [];
  const { report } = await runCampaign({ ...OPTIONS, jobs: 1, ...options }, signal, {
    onNotice: (notice) => notices.push(notice),
  });
  return { seed: report.seed, runs: report.runs, notices };
}

/** Starts `second` when the first campaign has opened its journal, and ends the first only after that. */
async function during<Result>(second: () => Promise<Result>): Promise<Result> {
  let result: Promise<Result> | undefined;
  const user = new AbortController();
  const options = { ...OPTIONS, ...PASSING, jobs: 1, seed: 'a', length: { timeMs: 3_600_000 } };
  await runCampaign(options, user.signal, {
    onProgress: () => void (result ??= second().finally(() => user.abort())).catch(() => undefined),
  });
  return result ?? Promise.reject(new Error('the first campaign has not run'));
}

describe('a second campaign in the same folder', () => {
  it('writes a journal of its own, and both can be resumed', async () => {
    const second = await during(() => run({ ...PASSING, seed: 'b', length: { runs: 1 } }));
    expect(second.notices).toEqual([{ kind: 'otherJournal', journal: SECOND }]);
    expect(readdirSync('.zabsim').sort()).toEqual(['campaign.2.jsonl', 'campaign.jsonl', 'totals.jsonl']);
    expect(await run({ resume: true }, AbortSignal.abort())).toMatchObject({ seed: 'a' });
    expect(await run({ resume: true, journal: SECOND, length: { runs: 2 } })).toMatchObject({
      seed: 'b',
      runs: 2,
    });
  });

  it.each([{ resume: true }, { ...PASSING, seed: 'b', journal: JOURNAL }])(
    'is refused if it asks for the journal of the first: %j',
    async (options) => {
      await expect(during(() => run(options))).rejects.toThrow(`a running campaign writes ${JOURNAL}`);
      expect(readFileSync(JOURNAL, 'utf8')).not.toMatch(/"kind":"resumed"|"seed":"b"/);
    },
  );
});
