import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { makeRun } from '../../../../scenarios/fuzz/campaign/worker-tasks.ts';
import { BUILD_ID } from '../../../../scenarios/io/build-id.ts';
import { OTHER_SEEDS } from '../../../../scenarios/explain/replay/other-seeds.ts';
import { VERSION } from '../../../../sim/run/version.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';
import {
  brokenRuns,
  campaign,
  DEFECT,
  FAILING,
  failureFile,
  olderBuild,
  savedRuns,
} from '../../../support/scenarios/campaigns.ts';

let saved = '';
let seed = '';
beforeAll(async () => {
  [, saved] = await failureFile();
  seed = `${FAILING.seed}/${brokenRuns()[0]}`;
});

const replay = (text: string, ...words: string[]) =>
  commandInFolder(['replay', 'f.yaml', ...words], { disk: { 'f.yaml': text } });

/** The same scenario without the defect. */
const repaired = (text: string): string => text.replace(`release: ${DEFECT}`, 'release: repaired');

describe('zabsim replay of the failure file of a campaign', () => {
  it('needs no seed, reproduces the run bit for bit, and fails because a promise is broken', async () => {
    const run = await replay(saved);
    expect(run.stdout).toMatch(/reproduced bit for bit: legal-packets is broken, fingerprint [0-9a-f]{16}/);
    expect(run.status).toBe(1);
  });

  it('reproduces a run that was too slow to be shrunk', async () => {
    const [whole = ''] = savedRuns(await campaign(FAILING, { isSlow: true })).values();
    expect(whole.length).toBeGreaterThan(saved.length);
    expect((await replay(whole)).stdout).toContain('reproduced bit for bit: legal-packets is broken');
  });

  it('prints only one object with --json', async () => {
    const run = await replay(saved, '--json');
    expect(JSON.parse(run.stdout)).toMatchObject({ verdict: 'broken', seed });
    expect(run.stderr).toContain('reproduced bit for bit');
  });

  it('ends with status 3 and shows the difference if the same build gives another run', async () => {
    const run = await replay(saved.replace(/fingerprint: '?\w+'?/, `fingerprint: ${'f'.repeat(16)}`));
    expect(run.status).toBe(3);
    expect(run.stdout).toContain('NOT reproduced');
    expect(run.stdout).toContain('legal-packets is broken again');
    expect(run.stdout).toMatch(/fingerprint [0-9a-f]{16}, recorded was f{16}/);
  });

  it('ends with status 3 if the same build no longer breaks the promise', async () => {
    const run = await replay(repaired(saved));
    expect(run.status).toBe(3);
    expect(run.stdout).toContain('legal-packets is not broken');
  });

  it('says with another build that it still fails', async () => {
    const run = await replay(olderBuild(saved));
    expect(run.stdout).toContain('not fixed: legal-packets is still broken');
    expect(run.stdout).toContain(
      `recorded by Zabsim ${VERSION}, an older build; run by Zabsim ${VERSION}, build ${BUILD_ID}`,
    );
    expect(run.status).toBe(1);
  });

  it('says with another build that it is fixed, after it has tried other seeds', async () => {
    const run = await replay(olderBuild(repaired(saved)));
    expect(run.stdout).toContain(
      `fixed: legal-packets is no longer broken, neither with the recorded seed ${seed} nor with the seeds 1 to 100`,
    );
    expect(run.stdout).toContain('npx zabsim run f.yaml --seeds 101..1000');
    expect(run.status).toBe(0);
  });

  it('says with another build that it is not fixed if another seed breaks the promise', async () => {
    // The plan as it was drawn breaks the promise only with some seeds.
    const [drawn = ''] = savedRuns(await campaign(FAILING, { notShrunk: {} })).values();
    const loaded = loadText('f.yaml', drawn);
    const plan = defined(loaded.ok ? loaded.plan : undefined, 'a plan');
    const firstSeed = (kind: string): string =>
      defined(
        OTHER_SEEDS.find((one) => makeRun({ plan, seed: one }).kind === kind),
        `a seed that is ${kind}`,
      );
    const [kept, broken] = [firstSeed('kept'), firstSeed('broken')];
    const run = await replay(olderBuild(drawn).replace(`{ seed: ${seed},`, `{ seed: '${kept}',`));
    expect(run.stdout).toContain(
      `not fixed: legal-packets is kept with the recorded seed ${kept}, but still broken with the seed ${broken}`,
    );
    expect(run.stdout).toContain(`npx zabsim run f.yaml --seed ${broken}`);
    expect(run.status).toBe(1);
  });

  it('says whether another release has the defect', async () => {
    const run = await replay(saved, '--release', 'repaired');
    expect(run.stdout).toContain('fixed: legal-packets is no longer broken');
    expect(run.status).toBe(0);
  });

  it('does not compare a run with another seed', async () => {
    expect((await replay(saved, '--seed', '1')).stdout).not.toContain('recorded');
  });
});

describe('zabsim run of the failure file of a campaign', () => {
  it('uses the recorded seed unless --seed is given', async () => {
    const run = (...words: string[]) =>
      commandInFolder(['run', 'f.yaml', '--json', ...words], { disk: { 'f.yaml': saved } });
    const runs = [await run(), await run('--seed', '5')];
    expect(runs.map(({ stdout }): unknown => JSON.parse(stdout))).toMatchObject([{ seed }, { seed: '5' }]);
    expect(runs.map(({ stderr }) => stderr).join()).not.toContain('(random;');
  });
});
