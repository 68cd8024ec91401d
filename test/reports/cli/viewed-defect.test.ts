import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { requestedPlan } from '../../../reports/page/engine/plan.ts';
import { Engine } from '../../../reports/page/engine/engine.ts';
import type { RunRequest } from '../../../reports/page/run-request.ts';
import { realDefectNames } from '../../../scenarios/format/library.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

async function viewed(words: string): Promise<RunRequest> {
  const page = readFileSync((await zabsim(`view ${words} --no-open`)).stdout.trim(), 'utf8');
  return (JSON.parse(/id="runs">([^<]*)/.exec(page)?.[1] ?? '') as [RunRequest])[0];
}

describe('`view` of a known defect', () => {
  it.each([
    ['ZABSIM-1', 'ZABSIM-1'],
    ['zabsim-1', 'ZABSIM-1'],
    ['2845', 'ZOOKEEPER-2845'],
  ])('shows that defect: %s', async (word, issue) => {
    const request = await viewed(word);
    expect(request).toMatchObject({ scenario: issue, seed: '1' });
    expect(requestedPlan(request).release).toBe(issue);
  });

  it('keeps the release that the user names', async () => {
    expect((await viewed('ZABSIM-1 --release 3.9.4')).release).toBe('3.9.4');
  });

  it.each(realDefectNames())('says so if only real servers show it: %s', async (issue) => {
    const { status, stderr } = await zabsim(`view ${issue}`);
    expect(stderr).toContain(`Only real servers show ${issue}`);
    expect(status).toBe(2);
  });

  it('says that in the page too, if the user names a release to simulate', async () => {
    const { release } = new Engine().run(await viewed('ZABSIM-31 --release 3.8.0'));
    expect(release?.note).toContain('Only real servers show ZABSIM-31');
  });

  it('says so if it has no scenario', async () => {
    expect((await zabsim('view ZOOKEEPER-275')).stderr).toContain('ZOOKEEPER-275 has no scenario');
  });
});
