import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { RunRequest } from '../../reports/page/run-request.ts';
import { findBrowser } from '../reports/page/browser/find-browser.ts';
import { PageDriver } from '../reports/page/browser/page-driver.ts';
import { pausedHolder } from '../reports/page/browser/paused-holder.ts';

/** `npm run tool -- screenshots` takes the pictures of the page that the documentation shows. */
const FOLDER = 'reports/screenshots';

interface Picture {
  readonly name: string;
  /** The part of the address after `#`. */
  readonly link: string;
  readonly runs?: readonly RunRequest[];
  /** A tab to open. */
  readonly tab?: string;
}

const PICTURES: readonly Picture[] = [
  { name: 'first', link: 'scenario=first&seed=1' },
  { name: 'partition', link: 'scenario=minority-partition&seed=1' },
  { name: 'known-defect', link: 'scenario=ZOOKEEPER-2845&seed=1', tab: 'Promises' },
  { name: 'sections', link: '', runs: [await pausedHolder()] },
  {
    name: 'what-if',
    link: `scenario=first&seed=1&t=15&fault=${encodeURIComponent('{ at: 15s, crash: leader }')}`,
    tab: 'Difference',
  },
];

/** The page compares the run with another one, and draws the state of the moment. */
const SETTLED_MS = 3000;

const driver = new PageDriver();
await driver.start(findBrowser());
mkdirSync(FOLDER, { recursive: true });
for (const { name, link, runs = [], tab } of PICTURES) {
  await driver.open(runs, link);
  await driver.page.waitForTimeout(SETTLED_MS);
  if (tab !== undefined) await driver.click('tab', tab);
  await driver.page.screenshot({ path: join(FOLDER, `${name}.png`) });
}
await driver.stop();
