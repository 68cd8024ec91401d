import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MANUAL_PAGES } from '../../support/manual/examples.ts';
import { registryVariables } from '../../support/extra-certificates.ts';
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
    server = spawn(process.execPath, ['dist/reports/site/main.js', '--port', '0'], {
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
