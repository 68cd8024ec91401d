import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { runRequest } from '../../../../reports/formats/page-request.ts';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import { overrideEdits } from '../../../../scenarios/format/edits.ts';
import { loadScenario, loadText } from '../../../../scenarios/format/loader.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import type { PageDriver } from './page-driver.ts';
import { DISK } from '../../../../scenarios/io/files.ts';

const onOwnEnsemble = loadScenario(
  'client-cut-off',
  DISK,
  overrideEdits({ config: 'scenarios/first/zoo.cfg' }),
);
if (!onOwnEnsemble.ok) throw new Error(JSON.stringify(onOwnEnsemble.problems));

interface ShownRun {
  /** In the list of scenarios. */
  readonly label: string;
  readonly scenario: string;
  readonly seed: string;
  readonly plan: RunPlan;
}

/** A broken promise, with its evidence. */
export const BROKEN = 'zookeeper-2845, seed 1';

export const SPLIT = 'zabsim-14, seed 1';

/** One run from each source of plans. */
const RUNS: readonly ShownRun[] = [
  {
    label: 'first, seed 1',
    scenario: 'first',
    seed: '1',
    plan: { ...libraryPlan('first'), release: DEFAULT_VERSION },
  },
  { label: 'client-cut-off, seed 2', scenario: 'client-cut-off', seed: '2', plan: onOwnEnsemble.plan },
  { label: 'swarm, seed 7', scenario: '--swarm', seed: '7', plan: drawSwarm('7').plan },
  {
    label: 'half-open-connection, seed 1',
    scenario: 'half-open-connection',
    seed: '1',
    plan: { ...libraryPlan('half-open-connection'), release: DEFAULT_VERSION },
  },
  {
    label: SPLIT,
    scenario: 'split.yaml',
    seed: '1',
    plan: { ...libraryPlan('ZABSIM-14'), release: 'ZABSIM-14' },
  },
  {
    label: BROKEN,
    scenario: 'found.yaml',
    seed: '1',
    plan: { ...libraryPlan('ZOOKEEPER-2845'), release: 'ZOOKEEPER-2845' },
  },
];

export const REQUESTS = RUNS.map(runRequest);

export function runTests(driver: PageDriver): void {
  const fingerprint = async (): Promise<string> => {
    await driver.click('tab', 'Promises');
    return (await driver.page.getByText(/^Fingerprint/).textContent()) ?? '';
  };

  it.each(RUNS)('gives the same run as Node: $label', async ({ label, seed, plan }) => {
    await driver.choose(label);
    await expect
      .poll(fingerprint)
      .toBe(`Fingerprint ${runSimulation(plan, seed, { slices: false }).fingerprint}`);
  });

  it('names a split brain once, and explains it in the panel', async () => {
    await driver.choose(SPLIT);
    await driver.page.getByRole('button', { name: /^✘ Split brain: zk2 and zk5 both led/ }).click();
    expect(await driver.page.locator('.split-brain').textContent()).toContain('zk2 with zk1');
    expect((await driver.page.locator('main').innerText()).match(/both led/g)).toHaveLength(1);
  });

  it('names once the fault after which several promises are void', async () => {
    await driver.choose('wiped-voter');
    await driver.page.getByRole('heading', { name: 'wiped-voter' }).waitFor();
    await driver.page.locator('.verdict').click();
    await driver.page.getByText('Not promised either').first().waitFor();
    expect(await driver.page.getByText('Not promised after').count()).toBe(1);
  });

  it('names the harm of a broken promise once', async () => {
    await driver.choose(BROKEN);
    await driver.page.getByText('When was it decided?').waitFor();
    expect((await driver.page.locator('main').innerText()).match(/a wrong answer/gi)).toHaveLength(1);
  });

  it.each([SPLIT, BROKEN])('has no time finer than a millisecond in any tab: %s', async (label) => {
    const { page } = driver;
    await driver.choose(label);
    for (const tab of await page.getByRole('tablist', { name: 'Details' }).getByRole('tab').all()) {
      await tab.click();
      expect((await page.locator('main').innerText()).match(/\d\.\d{4,} ?s|\d\.\d{3,} ?ms/g)).toBeNull();
    }
  });

  it('explains a scenario with captions step by step', async () => {
    const { page } = driver;
    await driver.choose('five-lose-three');
    await driver.click('button', 'Explain this run in 4 steps');
    // The editor has the captions too, in the text of the scenario.
    const tour = page.getByRole('region', { name: 'Tour' });
    await tour.getByText('The other three are more than half of all').waitFor();
    await driver.click('button', 'Next');
    await tour.getByText('Two servers are no quorum').waitFor();
    await expect.poll(() => page.url()).toContain('&t=14');
  });

  it('saves a failure as a file that gives the same run and records it', async () => {
    await driver.choose(BROKEN);
    const download = driver.page.waitForEvent('download');
    await driver.click('button', 'Save');
    const file = await download;
    const loaded = loadText(file.suggestedFilename(), readFileSync(await file.path(), 'utf8'));
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const { recorded } = loaded.plan;
    expect(`Fingerprint ${recorded?.fingerprint ?? ''}`).toBe(await fingerprint());
    expect(runSimulation(loaded.plan, recorded?.seed ?? '').fingerprint).toBe(recorded?.fingerprint);
  });
}
