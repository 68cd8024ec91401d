import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import type { Locator } from 'playwright-core';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { PageDriver } from './page-driver.ts';

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const [DESKTOP, PHONE] = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
];
const CALM = 'Three servers, one client. Break something.';
const SMALL = {
  scenario: 'small.yaml',
  text: 'ensemble: { servers: 3 }\nduration: 2s',
  seed: '1',
  faults: [],
};
/** No path of these tests has more stops. */
const MOST_TABS = 60;

const heading = ({ page }: PageDriver, name: string): Locator =>
  page.getByRole('heading', { name, exact: true });
const button = ({ page }: PageDriver, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const gallery = ({ page }: PageDriver): Locator => page.getByRole('dialog', { name: 'Gallery' });
const hasFocus = async (control: Locator): Promise<boolean> =>
  (await control.and(control.page().locator(':focus')).count()) > 0;

/** A script that clicks "Show every message" as soon as the button appears. */
const CLICK_AT_ONCE = `new MutationObserver((_, observer) => {
  const button = document.querySelector('.ways-on button');
  if (button === null) return;
  observer.disconnect();
  button.click();
  globalThis.hasClicked = true;
}).observe(document, { childList: true, subtree: true });`;

/** Presses a button as somebody without a pointer does. */
async function pressByKeys(driver: PageDriver, name: string | RegExp): Promise<void> {
  const target = button(driver, name);
  await target.waitFor();
  for (let tabs = 0; tabs < MOST_TABS && !(await hasFocus(target)); tabs++)
    await driver.page.keyboard.press('Tab');
  expect(await hasFocus(target)).toBe(true);
  await driver.page.keyboard.press('Enter');
}

/** The film has begun when its button offers to stop it. On a busy machine it may be over by then. */
async function strikeAndSkip(driver: PageDriver, action: string, firstStep: string): Promise<void> {
  await driver.click('button', action);
  await driver.page.getByRole('region', { name: 'Step by step' }).getByText(firstStep).waitFor();
  await button(driver, /^(Stop|Replay)$/).waitFor();
  await driver.click('button', 'Skip to the end');
}

async function findingsOfAxe({ page }: PageDriver): Promise<readonly string[]> {
  await page.addScriptTag({ path: AXE });
  const { violations } = await page.evaluate<AxeResults>('axe.run()');
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary ?? ''}`),
  );
}

const scrollsSideways = ({ page }: PageDriver): Promise<boolean> =>
  page.evaluate<boolean>(
    "[...document.querySelectorAll('html, header, dialog, .groups')].some((one) => one.scrollWidth > one.clientWidth)",
  );

/** A page without runs in it, as `zabsim view` writes it without a scenario. */
export function firstMinuteTests(driver: PageDriver): void {
  beforeEach(async () => {
    await driver.load([]);
    await heading(driver, CALM).waitFor();
  });
  afterEach(async () => {
    await driver.page.setViewportSize(DESKTOP);
    await driver.page.emulateMedia({ reducedMotion: null });
  });

  describe('the playground', () => playgroundTests(driver));
  describe('the gallery', () => galleryTests(driver));
  describe('the header', () => headerTests(driver));

  it('adds a fault of "What if" once, although it is chosen twice', async () => {
    const { page } = driver;
    await driver.open([SMALL]);
    await driver.click('button', 'What if …');
    await page.getByRole('dialog', { name: 'What if' }).waitFor();
    await page.evaluate("for (const _ of [1, 2]) document.querySelector('.menu button').click()");
    await page.getByRole('tab', { name: 'Difference' }).waitFor();
    await page.getByText('Running the simulation').waitFor({ state: 'hidden' });
    expect(await page.getByRole('tablist', { name: 'Runs' }).getByRole('tab').count()).toBe(2);
  });

  it.each([
    ['Light', DESKTOP],
    ['Dark', DESKTOP],
    ['Dark', PHONE],
  ])('has no finding by axe-core, and does not scroll sideways: %s, %j', async (theme, size) => {
    await driver.page.setViewportSize(size);
    if (theme === 'Dark') await driver.click('button', theme);
    const check = async (): Promise<void> => {
      expect(await findingsOfAxe(driver)).toEqual([]);
      expect(await scrollsSideways(driver)).toBe(false);
    };
    await check();
    await strikeAndSkip(driver, 'Crash zk3', 'zk3 crashed.');
    await check();
    await button(driver, /^Gallery/).click();
    await gallery(driver).getByRole('searchbox').fill('snapshot leader');
    await gallery(driver).getByText('ZOOKEEPER-2872').waitFor();
    await check();
  });
}

function playgroundTests(driver: PageDriver): void {
  const account = (): Promise<string> =>
    driver.page.getByRole('region', { name: 'What happened to the client alice' }).innerText();
  const faultsInAddress = (): readonly string[] =>
    new URLSearchParams(new URL(driver.page.url()).hash.slice(1)).getAll('fault');

  it('plays the election after a click on the leader, and stops when the client writes again', async () => {
    expect(await driver.page.locator('canvas').count()).toBe(0);
    const before = await button(driver, 'Crash zk1').boundingBox();
    await driver.page.locator('.stage .is-leader').click();
    await button(driver, 'Replay').waitFor();
    await heading(driver, 'zk2 has taken over from zk3.').waitFor();
    await driver.page.getByRole('img', { name: /zk3: down\. alice: connected to zk1/ }).waitFor();
    expect(await account()).toMatch(/lost its connection to zk3, and moved to zk1[^]*session has survived/);
    expect(await button(driver, 'Crash zk1').boundingBox()).toEqual(before);
  });

  it('takes quick clicks one after the other, and each of them once', async () => {
    await driver.page.evaluate(
      `for (const name of ['Cut off zk3', 'Cut off zk3', 'Crash zk2'])
        document.querySelector('[aria-label="' + name + '"]').click()`,
    );
    await heading(driver, 'No quorum: zk1 alone is no majority.').waitFor();
    await expect
      .poll(() =>
        faultsInAddress()
          .join()
          .match(/\w+: zk\d/g),
      )
      .toEqual(['isolate: zk3', 'crash: zk2']);
  });

  it('does not repair with the second half of a double click what the first half has broken', async () => {
    await strikeAndSkip(driver, 'Crash zk3', 'zk3 crashed.');
    await button(driver, 'Restart zk3').dispatchEvent('click', { detail: 2 });
    await strikeAndSkip(driver, 'Crash zk1', 'zk1 crashed.');
    await heading(driver, 'No quorum: zk2 alone is no majority.').waitFor();
  });

  it('loses its quorum and gets it back, takes a fault back, and starts over', async () => {
    await strikeAndSkip(driver, 'Pause zk3', 'zk3 was paused.');
    await strikeAndSkip(driver, 'Cut off zk2', 'zk2 was cut off');
    await heading(driver, 'No quorum: zk1 alone is no majority.').waitFor();
    expect(await account()).toContain('It cannot write');
    await strikeAndSkip(driver, 'Resume zk3', 'the pause of zk3 ended');
    await heading(driver, 'There is a quorum again, and zk1 leads.').waitFor();
    await driver.click('button', 'Undo');
    await heading(driver, 'No quorum: zk1 alone is no majority.').waitFor();
    await driver.click('button', 'Start over');
    await heading(driver, CALM).waitFor();
    await expect.poll(faultsInAddress).toEqual([]);
  });

  it('keeps its faults in a link and in the full view', async () => {
    await strikeAndSkip(driver, 'Crash zk3', 'zk3 crashed.');
    await expect.poll(() => driver.page.url()).toContain('&t=8.');
    await driver.load([], new URL(driver.page.url()).hash.slice(1));
    await heading(driver, 'zk2 has taken over from zk3.').waitFor();
    await driver.click('button', 'Show every message');
    await driver.page.getByRole('tab', { name: 'zk3 crashed', selected: true }).waitFor();
    await driver.click('button', 'Playground');
    await button(driver, 'Restart zk3').waitFor();
  });

  it('stays in the full view if the reader asks for it before the first run has ended', async () => {
    await driver.load([], '', CLICK_AT_ONCE);
    await driver.page.waitForFunction('globalThis.hasClicked');
    await driver.runHasEnded();
    expect(await heading(driver, CALM).count()).toBe(0);
  });

  it('can be broken and stepped through with the keyboard alone, also without motion', async () => {
    const { page } = driver;
    const present = page.locator('[aria-current=step]');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await pressByKeys(driver, 'Crash zk3');
    await button(driver, 'Replay').waitFor();
    expect(await hasFocus(button(driver, 'Restart zk3'))).toBe(true);
    for (const key of ['ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
    await present.getByText('zk1 is up to date').waitFor();
    await page.keyboard.press('ArrowRight');
    await present.getByText('alice connects to zk1').waitFor();
    await pressByKeys(driver, 'Start over');
    await heading(driver, CALM).waitFor();
  });

  it.each(['Start over', 'Undo', 'Show every message'])(
    'gives the focus to the heading when the button "%s" has gone',
    async (name) => {
      await strikeAndSkip(driver, 'Crash zk3', 'zk3 crashed.');
      await pressByKeys(driver, name);
      await button(driver, name).waitFor({ state: 'detached' });
      await driver.page.getByRole('heading', { level: 2 }).waitFor();
      expect(await hasFocus(driver.page.getByRole('heading', { level: 2 }))).toBe(true);
    },
  );

  it('says on the button that it reconnects all servers', async () => {
    await strikeAndSkip(driver, 'Cut off zk1', 'zk1 was cut off');
    await strikeAndSkip(driver, 'Cut off zk2', 'zk2 was cut off');
    expect(await button(driver, 'Reconnect all').allInnerTexts()).toEqual(['Reconnect all', 'Reconnect all']);
    await driver.page.setViewportSize(PHONE);
    expect(await scrollsSideways(driver)).toBe(false);
  });

  it('leads to the tour, and back', async () => {
    await driver.click('button', 'Tour');
    await heading(driver, 'How to read the picture').waitFor();
    await driver.click('button', 'Playground');
    await heading(driver, CALM).waitFor();
  });
}

function galleryTests(driver: PageDriver): void {
  it('is searched and left with the keyboard alone, and keeps its keys from the run behind it', async () => {
    const { keyboard } = driver.page;
    await pressByKeys(driver, /^Gallery/);
    await keyboard.type('garbage wakes elections');
    await gallery(driver).getByText('1 scenario', { exact: true }).waitFor();
    await keyboard.press('ArrowDown');
    await keyboard.press('?');
    expect(await driver.page.getByRole('dialog').count()).toBe(1);
    await keyboard.press('Enter');
    await heading(driver, 'paused-leader').waitFor();
    await pressByKeys(driver, /^Gallery/);
    await gallery(driver).waitFor();
    await keyboard.press('Escape');
    await gallery(driver).waitFor({ state: 'hidden' });
    expect(await hasFocus(button(driver, /^Gallery/))).toBe(true);
  });

  it('goes to a group, and opens a defect there', async () => {
    await button(driver, /^Gallery/).click();
    await button(driver, /^Defects that lose data/).click();
    const group = gallery(driver).getByRole('region', { name: 'Defects that lose data' });
    expect(await hasFocus(group.getByRole('button').first())).toBe(true);
    await group
      .getByRole('button', { name: /^ZABSIM-1 An acknowledged .* data lost\. Releases: all/ })
      .click();
    await expect.poll(() => driver.page.url()).toContain('&scenario=ZABSIM-1&seed=1');
  });

  it('says so if nothing is found, and offers no scenario that needs real servers', async () => {
    await button(driver, /^Gallery/).click();
    await gallery(driver).getByRole('searchbox').fill('tls/');
    await gallery(driver).getByText('No scenario has all of these words.').waitFor();
  });
}

function headerTests(driver: PageDriver): void {
  const lines = (): Promise<number> =>
    driver.page.evaluate<number>(`new Set([...document.querySelectorAll('header :is(h1, button, input)')]
      .map((one) => one.getBoundingClientRect()).filter(({ width }) => width > 0)
      .map(({ y, height }) => Math.round((y + height / 2) / 4))).size`);

  it.each(['', '  '])('puts the seed of the run back in place of the blank seed "%s"', async (blank) => {
    await driver.open([SMALL]);
    const seed = driver.page.getByRole('textbox', { name: 'Seed', exact: true });
    await seed.fill(blank);
    await seed.press('Enter');
    await driver.page.getByText('Running the simulation').waitFor({ state: 'hidden' });
    expect(await seed.inputValue()).toBe('1');
  });

  it.each([
    [1440, 1],
    [768, 1],
    [390, 2],
  ])('has at %d px %d line(s), also with a wide font and a long name', async (width, count) => {
    const scenario = `${'a-long-path/'.repeat(20)}<b>.yaml`;
    await driver.open([{ ...SMALL, scenario }]);
    await driver.page.addStyleTag({ content: "body { font-family: 'DejaVu Sans', Verdana }" });
    await driver.page.setViewportSize({ width, height: 900 });
    expect(await button(driver, /^Gallery/).textContent()).toContain(scenario);
    expect(await lines()).toBe(count);
    expect(await scrollsSideways(driver)).toBe(false);
  });
}
