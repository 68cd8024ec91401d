import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { afterEach, expect, it } from 'vitest';
import { readLink } from '../../../../reports/page/model/link.ts';
import type { RunRequest } from '../../../../reports/page/run-request.ts';
import { fromMs } from '../../../../sim/kernel/time.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { recordedRun, request, toldChain, violationMs } from '../../../support/reports/recorded-run.ts';
import { PHONE, tooWide } from './narrow.ts';
import type { PageDriver } from './page-driver.ts';

const LAPTOP = { width: 1280, height: 720 };

const withDefect = (defect: string): RunRequest => request(defect, { release: defect });
const LOST_WRITE = withDefect('ZABSIM-1');

const presentStep = ({ page }: PageDriver): Locator => page.locator('.story-steps [aria-current=step]');

/** The servers whose box for the txn of the story says that their disk has it. */
const copiesShown = (driver: PageDriver): Promise<string[]> =>
  presentStep(driver)
    .locator('tbody tr:has(.followed :is(.applied, .on-disk, .in-a-snapshot)) th > span')
    .allTextContents();

const momentOf = async ({ page }: PageDriver): Promise<number | undefined> =>
  (await readLink(new URL(page.url()).hash))?.moment;

/** The present step with its logs is wholly on the screen, below the buttons. */
async function expectInSight(driver: PageDriver): Promise<void> {
  const { y = NaN, height = NaN } = (await presentStep(driver).boundingBox()) ?? {};
  const bar = await driver.page.locator('.story-bar').boundingBox();
  expect(bar?.y).toBeGreaterThanOrEqual(0);
  expect(y).toBeGreaterThanOrEqual((bar?.y ?? NaN) + (bar?.height ?? NaN));
  expect(y + height).toBeLessThanOrEqual(driver.page.viewportSize()?.height ?? NaN);
}

/** Begins at the first step, and calls `next` to get to each further one. */
async function expectEachStep(driver: PageDriver, run: RunRequest, next: () => Promise<void>): Promise<void> {
  const { links, txn } = toldChain(run);
  const step = presentStep(driver);
  for (const [index, { text, atMs, copies = [] }] of links.entries()) {
    await expect.poll(() => step.locator('.number').textContent()).toBe(String(index + 1));
    expect(await step.textContent()).toContain(text);
    expect(await copiesShown(driver)).toEqual(copies);
    expect(await step.locator('th.followed').count()).toBe(txn === undefined ? 0 : 1);
    expect(await step.locator('tbody tr').count()).toBe(recordedRun(run).result?.servers.length);
    await expectInSight(driver);
    await expect.poll(() => momentOf(driver)).toBe(fromMs(atMs));
    if (index < links.length - 1) await next();
  }
  expect(await driver.page.getByRole('button', { name: 'Next step' }).isDisabled()).toBe(true);
}

function steppingTests(driver: PageDriver): void {
  it.each(['ZABSIM-1', 'ZOOKEEPER-2845', 'ZABSIM-20'])(
    'shows at each step the logs, in sight and with the copies of the link: %s',
    async (defect) => {
      await driver.page.setViewportSize(LAPTOP);
      await driver.open([withDefect(defect)]);
      await driver.page.locator('.story-steps li > button').first().click();
      await expectEachStep(driver, withDefect(defect), () => driver.click('button', 'Next step'));
    },
  );

  it('steps with keys, and stops at the first step', async () => {
    const { page } = driver;
    await driver.open([LOST_WRITE]);
    for (const _ of toldChain(LOST_WRITE).links) await page.keyboard.press('p');
    await expectEachStep(driver, LOST_WRITE, () => page.keyboard.press('n'));
  });

  it('leads from the first screen of a phone through the story', async () => {
    const { page } = driver;
    await page.setViewportSize(PHONE);
    await driver.open([LOST_WRITE]);
    expect(await page.evaluate('scrollY')).toBe(0);
    await page.getByRole('button', { name: 'Step through the story' }).tap();
    await expectEachStep(driver, LOST_WRITE, () => driver.click('button', 'Next step'));
    expect(await tooWide(driver)).toEqual([]);
  });
}

/** The page with the defect of the library, when the repaired run has opened beside it. */
async function openBothRuns(driver: PageDriver, size: typeof PHONE): Promise<void> {
  await driver.page.setViewportSize(size);
  await driver.open([request('ZABSIM-1')]);
  await driver.page.getByRole('tab', { name: 'Difference' }).waitFor();
  await driver.page.getByText('Not final').waitFor({ state: 'hidden' });
}

const nextFrame = ({ page }: PageDriver): Promise<unknown> =>
  page.evaluate('new Promise(requestAnimationFrame)');

/** Taps a control, and returns by how many pixels it has moved on the screen. */
async function shiftByTap(driver: PageDriver, control: Locator): Promise<number> {
  await control.scrollIntoViewIfNeeded();
  const before = await control.boundingBox();
  await control.tap();
  await nextFrame(driver);
  const after = await control.boundingBox();
  return Math.abs((after?.y ?? NaN) - (before?.y ?? NaN));
}

function steadyControlTests(driver: PageDriver): void {
  it.each([1280, 1024])('covers no tab with the bar of its steps at %d px', async (width) => {
    await openBothRuns(driver, { width, height: 800 });
    const covered = await driver.page.evaluate(`[...document.querySelectorAll('aside [role=tab]')]
      .filter((tab) => {
        const { x, y, width, height } = tab.getBoundingClientRect();
        return document.elementFromPoint(x + width / 2, y + height / 2) !== tab;
      })
      .map((tab) => tab.textContent)`);
    expect(covered).toEqual([]);
    await expectInSight(driver);
  });

  it('keeps the tab of a run under the finger on a phone', async () => {
    await openBothRuns(driver, PHONE);
    for (const name of ['repaired', 'with the defect'])
      expect(await shiftByTap(driver, driver.page.getByRole('tab', { name }))).toBeLessThan(2);
  });

  it('keeps the buttons of the steps under the finger on a phone', async () => {
    await openBothRuns(driver, PHONE);
    await driver.page.getByRole('button', { name: 'Step through the story' }).tap();
    await nextFrame(driver);
    for (const name of ['Next step', 'Previous step'])
      for (const _ of toldChain(LOST_WRITE).links.slice(1))
        expect(await shiftByTap(driver, driver.page.getByRole('button', { name }))).toBeLessThan(2);
  });
}

export function storyTests(driver: PageDriver): void {
  afterEach(() => driver.page.setViewportSize({ width: 1440, height: 900 }));

  it('opens on the step that violates a rule, with its mark and the rule', async () => {
    const { links, rules } = toldChain(LOST_WRITE);
    await driver.open([LOST_WRITE]);
    await expect.poll(() => momentOf(driver)).toBe(fromMs(violationMs(LOST_WRITE)));
    const shown = await presentStep(driver).innerText();
    for (const text of ['▶', links.find(({ isViolation }) => isViolation)?.text, rules[0]?.text])
      expect(shown).toContain(text);
    await expectInSight(driver);
  });

  it('tells one story for all promises of a failure, names them, and folds what the checkers found', async () => {
    const { page } = driver;
    const { result, findings } = recordedRun(LOST_WRITE);
    const broken = result?.promises.filter(isBroken) ?? [];
    await driver.open([LOST_WRITE]);
    expect(await page.locator('.promises h3').allInnerTexts()).toEqual([`✘ ${findings?.[0]?.subject}`]);
    const section = page.locator('.promises section');
    const folded = await section.innerText();
    await page.getByText('What the checkers found').click();
    expect(broken.length).toBeGreaterThan(1);
    for (const { name, evidence: [line = ''] = [] } of broken) {
      expect(folded).toContain(name);
      expect(folded).not.toContain(line);
      expect(await section.textContent()).toContain(line);
    }
  });

  it('shows a path with markup as text in the boxes of the logs', async () => {
    const path = '/<img src=x>';
    const scenario = readFileSync('scenarios/history/ZABSIM-1.yaml', 'utf8').replace('/order', `'${path}'`);
    await driver.open([request('markup.yaml', { text: scenario, release: 'ZABSIM-1' })]);
    expect(await presentStep(driver).locator('td.followed').allTextContents()).toContain(`create${path}`);
    expect(await driver.page.locator('main img').count()).toBe(0);
  });

  steppingTests(driver);
  steadyControlTests(driver);
}
