import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { defined } from '../../protocol/assert.ts';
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
  await driver.page.locator('.verdict-row[aria-busy=false]').waitFor();
  await driver.page.waitForTimeout(SETTLED_MS);
  if (tab !== undefined) await driver.click('tab', tab);
  await driver.page.screenshot({ path: join(FOLDER, `${name}.png`) });
}

// The README shows only the servers' part of the timeline, at the width that it has there.
await driver.stop();
await driver.start(findBrowser(), 2);
await driver.page.setViewportSize({ width: 898, height: 900 });
await driver.open([], 'scenario=first&seed=1&t=8.001&visible=1.005..20');
await driver.page.addStyleTag({
  content:
    '.toolbar { order: 0; padding-bottom: 0 } .switch, .legend > span, [aria-pressed=false] { display: none !important }',
});
await driver.page.waitForTimeout(SETTLED_MS);
const { y } = defined((await driver.page.locator('.toolbar').boundingBox()) ?? undefined, 'the legend');
await driver.page.screenshot({ path: join(FOLDER, 'first.png'), clip: { x: 0, y, width: 898, height: 292 } });
await driver.stop();

// With a palette, a picture takes a third of the room in the package.
const pictures = readdirSync(FOLDER).filter((name) => name.endsWith('.png'));
execFileSync('pngquant', ['--force', '--strip', '--nofs', '--ext', '.png', '64', ...pictures], {
  cwd: FOLDER,
});
