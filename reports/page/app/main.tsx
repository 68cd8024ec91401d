import { render } from 'preact';
import { type AttachedRun, withOwnTexts } from '../attached-runs.ts';
import { EngineClient } from '../engine/engine-client.ts';
import type { LogsPage } from '../logs-page.ts';
import { unpackScript } from '../model/packed.ts';
import { PLAYGROUND } from '../model/playground.ts';
import type { Overview } from '../overview/overview.ts';
import { OverviewOrRun } from '../overview/overview-or-run.tsx';
import type { RunRequest } from '../run-request.ts';
import { keepAddress, namesRun, openAddress } from './address.ts';
import { App } from './app.tsx';
import { Page } from './page.ts';
import { playAlong } from './player.ts';
import { followWatchedFile } from './watched-file.ts';

/** The text of an element of the page that holds data. */
const contentOf = (id: string): string => document.getElementById(id)?.textContent.trim() ?? '';

async function start(): Promise<void> {
  const page = new Page(new EngineClient(await unpackScript(contentOf('engine'))));
  // The site has set `colorScheme` if the reader has chosen a theme.
  const chosen = document.documentElement.style.colorScheme;
  page.set({
    isDark: chosen === '' ? matchMedia('(prefers-color-scheme: dark)').matches : chosen === 'dark',
  });
  const contents = JSON.parse(contentOf('runs')) as readonly AttachedRun[] | LogsPage;
  const attached = 'records' in contents ? [] : withOwnTexts(contents);
  const overview = JSON.parse(contentOf('overview')) as Overview | null;
  if ('records' in contents) page.openLogs(contents);
  const root = document.getElementById('app') ?? document.body;
  playAlong(page);
  // The browser then asks before a reload or another page takes a typed text away.
  addEventListener('beforeunload', (event) => page.drafts.size > 0 && event.preventDefault());
  if (overview !== null) {
    // The URL is read before the first render, so that a linked run appears at once with its initial view.
    followAddress(page, attached);
    render(<OverviewOrRun page={page} attached={attached} overview={overview} />, root);
    return;
  }
  render(<App page={page} attached={attached} />, root);
  if (page.logs !== undefined) return;
  // No address can name a round of real servers.
  if (attached[0]?.real !== undefined) return page.open(attached[0]);
  if (!(await openAddress(page, attached))) await page.open(attached[0] ?? PLAYGROUND);
  keepAddress(page, attached);
  followWatchedFile(page, attached[0]);
}

/** For a report of many runs: opens a run only if the URL names one, so that the overview appears at once. */
function followAddress(page: Page, attached: readonly RunRequest[]): void {
  keepAddress(page, attached, () => namesRun(attached));
  // The initial URL is opened by the same handler as any later one.
  dispatchEvent(new PopStateEvent('popstate'));
}

void start();
