import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { defined } from '../../../../protocol/assert.ts';
import { pageWith } from '../../../../reports/formats/page-file.ts';
import type { RunRequest } from '../../../../reports/page/run-request.ts';

/**
 * Opens `dist/page.html` in a browser and uses it as a reader does. All tests share one browser and one page,
 * because a browser takes three seconds to start, and a page one second to open.
 */
export class PageDriver {
  /** Everything that went wrong in the page, and every request to a network. */
  readonly problems: string[] = [];
  #browser: Browser | undefined = undefined;
  #page: Page | undefined = undefined;

  async start(executablePath: string, deviceScaleFactor = 1): Promise<void> {
    this.#browser = await chromium.launch({ executablePath });
    this.#page = await this.#browser.newPage({
      viewport: { width: 1440, height: 900 },
      colorScheme: 'light',
      deviceScaleFactor,
      hasTouch: true,
    });
    // This only ends a test that hangs, and no busy machine reaches it.
    this.#page.setDefaultTimeout(300_000);
    this.#page.on('pageerror', (error) => this.problems.push(error.stack ?? error.message));
    this.#page.on('request', (request) => {
      if (!/^(file|blob|data):/.test(request.url())) this.problems.push(`a request to ${request.url()}`);
    });
  }

  async stop(): Promise<void> {
    await this.#browser?.close();
  }

  get page(): Page {
    return defined(this.#page, 'a page');
  }

  /** Opens the page with these runs in it. `link` is what follows `#` in the address. */
  async open(runs: readonly RunRequest[], link = ''): Promise<void> {
    await this.load(runs, link);
    await this.page.getByRole('tab', { name: 'Promises' }).waitFor();
    await this.runHasEnded();
  }

  async load(contents: Parameters<typeof pageWith>[1], link = '', script?: string): Promise<void> {
    const file = join(mkdtempSync(join(tmpdir(), 'zabsim-')), 'page.html');
    writeFileSync(file, pageWith(readFileSync('dist/page.html', 'utf8'), contents));
    await using _script = script === undefined ? undefined : await this.page.addInitScript(script);
    await this.page.goto(`${pathToFileURL(file).href}#${link}`);
  }

  /** Chooses a run of the page, or a scenario of the library, and waits until it is open. */
  async choose(label: string): Promise<void> {
    await this.page.getByRole('button', { name: /^Gallery/ }).click();
    const gallery = this.page.getByRole('dialog', { name: 'Gallery' });
    await gallery.getByRole('listitem').getByText(label, { exact: true }).first().click();
    await gallery.waitFor({ state: 'hidden' });
    await this.runHasEnded();
  }

  async runHasEnded(): Promise<void> {
    await this.page.getByText('Running the simulation').waitFor({ state: 'hidden' });
  }

  /** Clicks the button, tab, link or other control with this name. */
  async click(role: Parameters<Page['getByRole']>[0], name: string): Promise<void> {
    await this.page.getByRole(role, { name, exact: true }).click();
  }
}
