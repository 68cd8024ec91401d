import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { MANUAL_PAGES } from '../../support/manual/examples.ts';
import { registryVariables } from '../../support/extra-certificates.ts';
import { BROKEN_SCENARIOS, errorOf } from './broken-scenarios.ts';
import { findBrowser } from '../page/browser/find-browser.ts';

interface Document {
  readonly ids: readonly string[];
  /** The whole addresses of its links, pictures, scripts and style sheets. */
  readonly links: readonly string[];
}

/** A function for the browser. It returns the `Document` at an address, or null if the server has none. */
const READ_DOCUMENT = `async (address) => {
  const response = await fetch(address).catch(() => null);
  if (!response?.ok) return null;
  const isHtml = response.headers.get('content-type').includes('html');
  const html = new DOMParser().parseFromString(isHtml ? await response.text() : '', 'text/html');
  const values = (name) => [...html.querySelectorAll('[' + name + ']')].map((one) => one.getAttribute(name));
  return { ids: values('id'), links: ['href', 'src', 'action'].flatMap(values).map((to) => new URL(to, address).href) };
}`;

const withoutHash = (address: string): string => address.replace(/#.*/, '');
const isScenario = (address: string): boolean => address.includes('&scenario=');

/** Waits for the line in which `npm run site` prints its address. */
async function addressOf({ stdout }: ChildProcess): Promise<string> {
  for await (const line of stdout === null ? [] : createInterface(stdout)) {
    const address = /^The site is at (\S+)/.exec(line)?.[1];
    if (address !== undefined) return address;
  }
  throw new Error('the site was not built; `npm run site` says why');
}

describe('the site', () => {
  const documents = new Map<string, Document | null>();
  const problems: string[] = [];
  let server: ChildProcess | undefined;
  let browser: Browser | undefined;
  let page: Page;
  let home: string;

  /** Reads everything that the links from the front door reach. */
  async function crawl(): Promise<void> {
    await page.goto(`${home}README.html`);
    const reached = new Set([home]);
    for (const address of reached) {
      const document = await page.evaluate<Document | null>(`(${READ_DOCUMENT})(${JSON.stringify(address)})`);
      documents.set(address, document);
      for (const link of document?.links ?? []) if (isOwn(link)) reached.add(withoutHash(link));
    }
  }

  const isOwn = (address: string): boolean => new URL(address).origin === new URL(home).origin;

  function isDead(link: string): boolean {
    const target = documents.get(withoutHash(link));
    const anchor = isScenario(link) ? '' : decodeURIComponent(new URL(link).hash.slice(1));
    return !target || (anchor !== '' && !target.ids.includes(anchor));
  }

  /** The page shows an alert instead of a verdict if it cannot run a scenario. */
  async function expectResult(): Promise<void> {
    expect(await page.locator('button.verdict, [role=alert]').first().innerText()).toMatch(/^[✔✘!?]/);
  }

  beforeAll(async () => {
    const installed = spawnSync(process.execPath, ['reports/site/install.mjs'], {
      env: { ...process.env, ...registryVariables() },
    });
    expect(installed.status, String(installed.stderr)).toBe(0);
    server = spawn(process.execPath, ['reports/site/main.ts', '--port', '0'], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    home = await addressOf(server);
    browser = await chromium.launch({ executablePath: findBrowser() });
    page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    // This only ends a test that hangs, and no busy machine reaches it.
    page.setDefaultTimeout(300_000);
    page.on('pageerror', (error) => problems.push(error.message));
    await page.route(
      (url) => url.protocol.startsWith('http') && !url.href.startsWith(home),
      (route) => {
        problems.push(`a request to ${route.request().url()}`);
        return route.abort();
      },
    );
    await crawl();
  });

  afterAll(async () => {
    server?.kill();
    await browser?.close();
  });

  it('is served on loopback', () => {
    expect(home).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/zabsim\/$/);
  });

  it('leads from its front door to every page of the manual', () => {
    const missing = MANUAL_PAGES.filter((path) => !documents.get(home + path.replace(/md$/, 'html')));
    expect(missing).toEqual([]);
  });

  it('has no dead link or anchor', () => {
    const dead = [...documents].flatMap(([address, document]) =>
      (document?.links ?? [])
        .filter((link) => isOwn(link) && isDead(link))
        .map((link) => `${address}: ${link}`),
    );
    expect(dead).toEqual([]);
  });

  it('has the page as its front door, whose bar searches the manual', async () => {
    await page.goto(home);
    await page.getByRole('button', { name: /^Gallery/ }).waitFor();
    await page.getByLabel('Search the manual').fill('How do I repeat a failure?');
    await page.keyboard.press('Enter');
    expect((await search()).slice(0, 3).join(' ')).toContain('/repeat-a-failure.html');
    await page.locator('a.result[href*="/repeat-a-failure.html"]').first().click();
    await page.locator('.vp-doc[class*=repeat-a-failure] h1').waitFor();
  });

  /** Waits until the search has answered, and returns the addresses of its results. */
  async function search(): Promise<readonly (string | null)[]> {
    await page.locator('a.result, .no-results').first().waitFor();
    const results = await page.locator('a.result').all();
    return Promise.all(results.map((result) => result.getAttribute('href')));
  }

  it('finds a word that a page has only in a table', async () => {
    const word = 'maxClientCnxns';
    const lines = readFileSync('reports/manual/settings.md', 'utf8').split('\n');
    expect(lines.filter((line) => line.includes(word) && !line.startsWith('|'))).toEqual([]);
    await page.goto(`${home}README.html?search=${word}`);
    expect((await search()).join(' ')).toContain('/settings.html');
  });

  async function firstHit(query: string): Promise<string | null | undefined> {
    await page.goto(`${home}README.html?search=${encodeURIComponent(query)}`);
    return (await search())[0];
  }

  it.each(BROKEN_SCENARIOS)('leads from a pasted error to the section "%s": %s', async (section, text) => {
    expect(await firstHit(errorOf(text))).toBe(`/zabsim/reports/manual/scenario-errors.html#${section}`);
  });

  it.each([
    ['unknown key', 'scenario-errors.html#unknown-key'],
    ['`app` is a client', 'scenario-errors.html#unknown-names'],
    [
      '`5` is not valid here Expected: a time with its unit: 500ms or 2s',
      'scenario-errors.html#invalid-values',
    ],
    ['What is ZOOKEEPER-3911?', 'history/README.html#zookeeper-3911'],
    ['3911', 'history/README.html#zookeeper-3911'],
    ['zabsim-3', 'history/README.html#zabsim-3'],
    ['ZABSIM-1', 'history/README.html#zabsim-1'],
    ['CVE-2017-5637', 'history/README.html#cve-2017-5637'],
    ['curator/null-path', 'history/README.html#curator-null-path'],
  ])('answers "%s" with %s', async (query, address) => {
    expect((await firstHit(query))?.slice(-address.length)).toBe(address);
  });

  it.each(['rolling restart', 'snapshot', 'What is the fault phase?', 'error: Connection refused'])(
    'answers "%s" neither with a defect nor with an error of a scenario',
    async (query) => {
      expect(await firstHit(query)).toMatch(/\/manual\/(?!scenario-errors)/);
    },
  );

  it('does not take a small word for the start of a longer one', async () => {
    await page.goto(`${home}README.html?search=${encodeURIComponent('sw zzzz')}`);
    expect(await search()).toEqual([]);
  });

  it('returns from a scenario to the same place in the guide', async () => {
    await page.goto(`${home}reports/manual/getting-started.html`);
    const link = page.getByRole('link', { name: 'Run this scenario' }).first();
    await hasStarted();
    await link.scrollIntoViewIfNeeded();
    const place = await page.evaluate<number>('scrollY');
    // The browser's own attempt races with VitePress, which scrolls to the top, and only sometimes wins.
    await page.evaluate("history.scrollRestoration = 'manual'");
    await link.click();
    await expectResult();
    await page.goBack();
    await hasStarted();
    expect([place > 0, await page.evaluate('scrollY')]).toEqual([true, place]);
  });

  /** Waits until the scripts of a page of the manual have taken over, and have scrolled it. */
  async function hasStarted(): Promise<void> {
    await page.locator('.VPDocAsideOutline.has-outline').waitFor({ state: 'attached' });
    await page.evaluate('new Promise(requestAnimationFrame)');
  }

  it('keeps the chosen theme between the manual and the page', async () => {
    onTestFinished(() => page.evaluate('localStorage.clear()'));
    await page.goto(`${home}README.html`);
    await hasStarted();
    await page.getByRole('switch').first().click();
    await page.goto(home);
    const theme = page.locator('button.theme');
    expect(await theme.innerText()).toBe('Light');
    await theme.click();
    await page.getByRole('button', { name: 'Dark' }).waitFor();
    await page.goto(`${home}README.html`);
    expect(await page.locator('html.dark').count()).toBe(0);
  });

  it.each([1280, 1366, 1440, 1920])('has room for a sample of 100 columns at %d px', async (width) => {
    onTestFinished(() => page.setViewportSize({ width: 1440, height: 900 }));
    await page.setViewportSize({ width, height: 900 });
    await page.goto(`${home}reports/manual/getting-started.html`);
    await hasStarted();
    const hidden = await page.evaluate(`{
      const sample = document.querySelector('.language-console pre');
      sample.firstChild.textContent = 'x'.repeat(100);
      sample.scrollWidth - sample.clientWidth;
    }`);
    expect(hidden).toBe(0);
  });

  it('opens a scenario of a guide with one click', async () => {
    await page.goto(`${home}reports/manual/getting-started.html`);
    await page.getByRole('link', { name: 'Run this scenario' }).first().click();
    await expectResult();
    expect(await page.getByRole('button', { name: /^Gallery/ }).innerText()).not.toMatch(/playground/i);
  });

  it('has a run with a result behind each link to a scenario', async () => {
    const links = [...documents.values()].flatMap((document) => document?.links.filter(isScenario) ?? []);
    expect(links).not.toEqual([]);
    for (const link of new Set(links)) {
      // Otherwise the verdict of the last run would still be there.
      await page.goto('about:blank');
      await page.goto(link);
      await expectResult();
    }
  });

  it('has no errors, and makes no request to a network', () => {
    expect(problems).toEqual([]);
  });
});
