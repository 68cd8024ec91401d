/** Puppeteer drives Firefox here, because Playwright sends commands that Mozilla's own releases do not know. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type KeyInput, launch, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pageWith } from '../../../../reports/formats/page-file.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { planOfText } from '../../../support/reports/small-scenarios.ts';
import { findFirefox } from './find-browser.ts';

const MINE = `name: mine
ensemble: { servers: 3, tickTime: 500ms }
clients: { alice: { does: [{ every: 500ms, from: 2s, create: /a-, sequential: true }] } }
timeline: [{ at: 4s, pause: leader, for: 5s }]
duration: 10s
`;
const TYPED = 'network: { latency: 7ms }';
/** This only ends a test that hangs, and no busy machine reaches it. */
const TIMEOUT_MS = 300_000;

describe('the page in Firefox', () => {
  const errors: unknown[] = [];
  let browser: Browser | undefined;
  let page: Page;

  beforeAll(async () => {
    browser = await launch({
      browser: 'firefox',
      executablePath: findFirefox(),
      defaultViewport: { width: 1440, height: 900 },
      timeout: TIMEOUT_MS,
    });
    page = await browser.newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on('pageerror', (error) => errors.push(error));
  });
  afterAll(() => browser?.close());

  const click = (label: string): Promise<void> => page.locator(`button::-p-text(${label})`).click();

  async function pressWithControl(key: KeyInput): Promise<void> {
    const modifier = process.platform === 'darwin' ? 'Meta' : 'Control';
    await page.keyboard.down(modifier);
    await page.keyboard.press(key);
    await page.keyboard.up(modifier);
  }

  async function openMine(): Promise<void> {
    const runs = [{ scenario: 'mine', text: MINE, seed: '3', faults: [] }];
    const folder = newFolder({ 'page.html': pageWith(readFileSync('dist/page.html', 'utf8'), runs) });
    await page.goto(pathToFileURL(join(folder, 'page.html')).href);
    await expectRunOf(MINE);
  }

  /** The same fingerprint shows that Firefox has made the same run as Node. */
  async function expectRunOf(text: string): Promise<void> {
    // The page chooses its tab when the run has ended, which it has when the verdict is there.
    await page.waitForSelector('button.verdict');
    await click('Promises');
    await page.waitForSelector(`::-p-text(${runSimulation(planOfText(text), '3').fingerprint})`);
  }

  async function editMine(): Promise<void> {
    await openMine();
    await click('Scenario');
    await page.locator('.scenario-tab[data-state=shown] .cm-content').click();
    await pressWithControl('End');
    await page.keyboard.type(TYPED);
    await page.waitForSelector('.scenario-tab[data-state=shown]');
    await expectRunOf(MINE + TYPED);
  }

  /** A script may not read the clipboard, so this pastes it into the search of the gallery. */
  async function clipboard(): Promise<string> {
    await click('Gallery');
    await page.locator('dialog input').click();
    await pressWithControl('v');
    await page.waitForFunction("document.querySelector('dialog input').value !== ''");
    return String(await page.evaluate("document.querySelector('dialog input').value"));
  }

  it('opens from a file, and makes the same run as Node', openMine);

  it('runs a text that the reader has edited', editMine);

  it('opens an edited run from a copied link', async () => {
    await editMine();
    // The button says "Copied" only for two seconds, so the page itself has to notice that.
    await page.evaluate(`window.copied = new Promise((resolve) =>
      new MutationObserver(() => document.querySelector('header').textContent.includes('Copied') && resolve())
        .observe(document.body, { subtree: true, childList: true, characterData: true })); undefined`);
    await click('Copy link');
    await page.evaluate('copied');
    const link = await clipboard();
    await page.goto('about:blank');
    await page.goto(link);
    await expectRunOf(MINE + TYPED);
  });

  it('has no errors', () => {
    expect(errors).toEqual([]);
  });
});
