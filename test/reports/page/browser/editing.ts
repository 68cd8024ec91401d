import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { AxeResults } from 'axe-core';
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { planAt } from '../../../../reports/api/plans.ts';
import { readLink, writeLink } from '../../../../reports/page/model/link.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { planOfText } from '../../../support/reports/small-scenarios.ts';
import { whileWatching } from '../../../support/reports/watched-file.ts';
import type { PageDriver } from './page-driver.ts';

const MINE = `# My own words.
name: mine
ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice: { does: [{ every: 500ms, from: 2s, create: /a-, sequential: true }] }
timeline:
  - { at: 4s, pause: leader, for: 5s }
duration: 10s
expect:
  - { outage: { atMost: 1s } }
`;
const PASSING = MINE.replace('for: 5s', 'for: 200ms');
const MISTYPED = PASSING.replace('pause:', 'pouse:');

export function editingTests(driver: PageDriver): void {
  const editor = (): Locator => driver.page.getByRole('textbox', { name: 'Text of the scenario' });
  const text = async (): Promise<string> => (await editor().locator('.cm-line').allTextContents()).join('\n');
  const reach = (state: string): Promise<void> =>
    driver.page.locator(`.scenario-tab[data-state=${state}]`).waitFor({ state: 'attached' });
  const verdict = (mark: string): Promise<void> =>
    driver.page
      .locator('.verdict', { hasText: new RegExp(`^${mark}`) })
      .first()
      .waitFor();

  async function openEditor(): Promise<void> {
    await driver.click('tab', 'Scenario');
    await reach('shown');
  }

  async function openMine(): Promise<void> {
    await driver.open([{ scenario: 'mine', text: MINE, seed: '3', faults: [] }]);
    await openEditor();
  }

  async function type(whole: string): Promise<void> {
    await editor().press('ControlOrMeta+a');
    await driver.page.keyboard.insertText(whole);
  }

  async function expectRunOf(scenario: string): Promise<void> {
    await driver.click('tab', 'Promises');
    await driver.page
      .getByText(runSimulation(planOfText(scenario), '3').fingerprint)
      .first()
      .waitFor();
    await driver.click('tab', 'Scenario');
  }

  async function saved(): Promise<string> {
    const download = driver.page.waitForEvent('download');
    await driver.click('button', 'Save');
    return readFileSync(await (await download).path(), 'utf8');
  }

  /** Only the page of `--watch` may use a network, and only for the address of its server. */
  async function expectOnlyOwnServer(): Promise<void> {
    await driver.page.getByRole('alert').getByText('has ended').waitFor();
    const requests = driver.problems.splice(0);
    expect(requests.filter((one) => !one.startsWith('a request to http://127.0.0.1:'))).toEqual([]);
  }

  it('runs a changed text as Node does, and saves it as it was typed', async () => {
    await openMine();
    expect(await text()).toBe(MINE);
    await verdict('✘');
    await type(PASSING);
    await verdict('✔');
    await expectRunOf(PASSING);
    expect(await saved()).toBe(PASSING);
  });

  it('names a mistake with its line, and says in every tab that the run is the old one', async () => {
    await openMine();
    await type(MINE.replace('pause:', 'pouse:'));
    await driver.page.getByRole('button', { name: /^Line 7, error: .*Did you mean.*pause/s }).waitFor();
    expect(await editor().locator('.cm-lintRange-error').allTextContents()).toEqual(['pouse']);
    await driver.click('tab', 'Promises');
    await driver.page.getByText('The page still shows the run before your change').waitFor();
    await driver.click('tab', 'Scenario');
    expect(await text()).toContain('pouse');
  });

  it('proposes keys and names, takes no key of the page, and lets Tab leave', async () => {
    const { keyboard } = driver.page;
    await openMine();
    await type(MINE.replace(/duration[^]*/, ''));
    await keyboard.type('  - { at: 6s, isol');
    await driver.page.getByRole('option', { name: /^isolate/ }).click();
    await keyboard.type('ali');
    await driver.page.getByRole('option', { name: /^alice/ }).click();
    await keyboard.type(', x?');
    expect(await text()).toContain('- { at: 6s, isolate: alice, x?}');
    expect(await driver.page.getByRole('dialog').count()).toBe(0);
    await keyboard.press('Tab');
    expect(await driver.page.locator('.cm-content:focus').count()).toBe(0);
  });

  it('writes a chosen release and the fault of "What if" into the text', async () => {
    await openMine();
    await driver.page.getByRole('combobox', { name: 'Release' }).selectOption('3.4.13');
    await reach('shown');
    await driver.click('button', 'What if …');
    await driver.click('button', 'The leader is cut off for 10 s');
    await editor().getByText('isolate').waitFor();
    const changed = await text();
    expect(changed).toMatch(
      /^# My own words\.\nname: mine\nrelease: 3\.4\.13\n[^]*\n {2}- \{ at: .*isolate: leader/,
    );
    await expectRunOf(changed);
  });

  it('judges the expectations after "What if", as the terminal does with the same text', async () => {
    await openMine();
    await type(PASSING);
    await verdict('✔');
    await driver.click('button', 'What if …');
    await driver.click('button', 'The leader is paused for 5 s');
    await verdict('✘ No write was committed .*you expected at most 1s');
  });

  it('does not wait for the endless run of an earlier text', async () => {
    await openMine();
    await type(MINE.replace('duration: 10s', 'duration: 100h').replace('every: 500ms', 'every: 1s'));
    await driver.page.getByText('Running the simulation').waitFor();
    await type(PASSING);
    await verdict('✔');
    expect(await driver.page.getByRole('alert').count()).toBe(0);
  });

  it('edits a scenario of the library that has a zoo.cfg, and saves a file that needs none', async () => {
    await driver.open([{ scenario: 'first', seed: '3', faults: [] }]);
    await openEditor();
    await editor().press('ControlOrMeta+Home');
    await driver.page.keyboard.insertText('# changed\n');
    await reach('shown');
    const fingerprints = [planOfText(await saved()), planAt('first')].map(
      (plan) => runSimulation(plan, '3', { slices: false }).fingerprint,
    );
    expect(fingerprints[0]).toBe(fingerprints[1]);
  });

  it('keeps the changed text and the seed in its address', async () => {
    await openMine();
    await type(PASSING);
    await verdict('✔');
    const textInAddress = async () => (await readLink(new URL(driver.page.url()).hash))?.request.text;
    await expect.poll(textInAddress).toBe(PASSING);
    await driver.open([], new URL(driver.page.url()).hash.slice(1));
    await openEditor();
    expect(await text()).toBe(PASSING);
    await expectRunOf(PASSING);
  });

  it('shows the text of a link as text, and reads no file for it', async () => {
    const linkTo = (scenario: string) =>
      writeLink({ request: { scenario: 'a', text: scenario, seed: '1', faults: [] } });
    const markup = '<img src=x onerror=document.body.remove()>';
    await driver.open([], await linkTo(`description: ${markup}\n${PASSING}`));
    await openEditor();
    expect([await driver.page.locator('img').count(), await text()]).toEqual([
      0,
      expect.stringContaining(markup),
    ]);
    const config = join(newFolder({ 'zoo.cfg': 'dataDir=/data\nclientPort=2181\n' }), 'zoo.cfg');
    await driver.load([], await linkTo(`ensemble: { config: ${config} }\nduration: 1s\n`));
    await driver.page.getByRole('alert').getByText('the page does not contain this file').waitFor();
  });

  it('says that a link is cut off, and shows no other run in its place', async () => {
    const link = await writeLink({ request: { scenario: 'mine', text: MINE, seed: '3', faults: [] } });
    await driver.load([], link.slice(0, -40));
    await driver.page.getByRole('alert').getByText('Was the whole link copied?').waitFor();
    expect(await driver.page.locator('.verdict').count()).toBe(0);
  });

  it.each(['Dark', 'Light'])(
    'has no finding by axe-core, with a mistake and proposals: %s',
    async (theme) => {
      const { page } = driver;
      await openMine();
      await page.addScriptTag({ path: createRequire(import.meta.url).resolve('axe-core/axe.min.js') });
      if (theme === 'Dark') await driver.click('button', theme);
      await type(`${MINE}netw`);
      await reach('wrong');
      await page.keyboard.press('Control+Space');
      await page.getByRole('option', { name: /^network/ }).waitFor();
      const { violations } = await page.evaluate<AxeResults>('axe.run()');
      expect(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual([]);
    },
  );

  it('keeps a text with a mistake through another seed, "What if", the gallery, the playground and Back', async () => {
    const { page } = driver;
    const expectKept = async (): Promise<void> => {
      // A run that is still loading chooses its own tab when it ends.
      await expect.poll(() => driver.click('tab', 'Scenario').then(text), { timeout: 60_000 }).toBe(MISTYPED);
      await reach('wrong');
    };
    await openMine();
    await type(MISTYPED);
    await reach('wrong');
    await page.getByLabel('Seed').fill('4');
    await page.getByLabel('Seed').press('Enter');
    await page.waitForURL(/seed=4/);
    await expectKept();
    await driver.click('button', 'What if …');
    await driver.click('button', 'The leader is cut off for 10 s');
    await page.waitForURL(/fault=/);
    await expectKept();
    await driver.choose('first');
    await page.waitForURL(/scenario=first/);
    await openEditor();
    await driver.choose('mine, seed 3');
    await expectKept();
    await driver.click('button', 'Playground');
    await page.waitForURL(/scenario=playground/);
    await page.goBack();
    await expectKept();
  });

  it('copies no link to an older text, saves the mistake, and asks before a reload', async () => {
    const { page } = driver;
    await openMine();
    await type(MISTYPED);
    await reach('wrong');
    await driver.click('button', 'Copy link');
    await page.getByRole('alert').getByText('No link was copied').waitFor();
    expect(await saved()).toBe(MISTYPED);
    const asked = page.waitForEvent('dialog');
    await page.evaluate('setTimeout(() => location.reload())');
    expect((await asked).type()).toBe('beforeunload');
    await (await asked).dismiss();
    expect(await text()).toBe(MISTYPED);
  });

  it('opens the edited text from the gallery, and offers the text of the file beside it', async () => {
    await openMine();
    await type(PASSING);
    await verdict('✔');
    await driver.choose('mine, seed 3, without your changes');
    await verdict('✘');
    await driver.choose('mine, seed 3');
    await verdict('✔');
  });

  it("saves the user's file with its name and its comments", async () => {
    const unnamed = MINE.replace('name: mine\n', '');
    await driver.open([{ scenario: 'failover.yaml', text: unnamed, seed: '3', faults: [] }]);
    const download = driver.page.waitForEvent('download');
    expect(await saved()).toBe(unnamed);
    expect((await download).suggestedFilename()).toBe('failover.yaml');
  });

  it('keeps an edit through a reload with --watch, and asks before the file replaces it', async () => {
    const path = join(newFolder({ 'mine.yaml': MINE }), 'mine.yaml');
    const { page } = driver;
    const saveAndAnswer = async (saved: string, answer: 'accept' | 'dismiss'): Promise<void> => {
      const asked = page.waitForEvent('dialog');
      writeFileSync(path, saved);
      await (await asked)[answer]();
    };
    await whileWatching([path, '--seed', '3'], async (address) => {
      await page.goto(address);
      await openEditor();
      writeFileSync(path, `# Saved once.\n${MINE}`);
      await editor().getByText('Saved once').waitFor();
      await type(PASSING);
      await page.waitForURL(/edited=1/);
      await reach('shown');
      await page.reload();
      await verdict('✔');
      await saveAndAnswer(`# Saved twice.\n${MINE}`, 'dismiss');
      await page.getByRole('alert').getByText('keeps the text').waitFor();
      await openEditor();
      expect(await text()).toBe(PASSING);
      await saveAndAnswer(MINE, 'accept');
      await verdict('✘');
    });
    await expectOnlyOwnServer();
  });

  it("follows the user's own editor with --watch", async () => {
    const path = join(newFolder({ 'mine.yaml': MINE }), 'mine.yaml');
    const { page } = driver;
    await whileWatching([path, '--seed', '3'], async (address) => {
      await page.goto(address);
      await verdict('✘');
      writeFileSync(path, MINE.replace('pause:', 'pouse:'));
      await page.getByRole('alert').getByText('mine.yaml:7:').waitFor();
      writeFileSync(path, PASSING);
      await verdict('✔');
      expect(await page.getByRole('alert').count()).toBe(0);
      // A reload shows the file as it is now, and not as the address has it.
      await page.waitForURL(/file=/);
      const old = page.url();
      await page.goto('about:blank');
      writeFileSync(path, MINE);
      await page.goto(old);
      await verdict('✘');
    });
    await expectOnlyOwnServer();
  });
}
