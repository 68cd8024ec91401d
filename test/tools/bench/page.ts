import { pathToFileURL } from 'node:url';
import { sumBy } from 'es-toolkit';
import { chromium } from 'playwright-core';
import { defined } from '../../../protocol/assert.ts';
import { findBrowser } from '../../reports/page/browser/find-browser.ts';
import { projectWith, shell } from './commands.ts';
import type { Figure, Measurement } from './figures.ts';
import { scenario } from './inputs.ts';

/** The CPU time of Chromium's renderers, in which the page and its simulator run, until the verdict appears. */
async function openingOf(root: string, seconds: number): Promise<Figure> {
  const folder = projectWith(root, { 's.yaml': scenario({ seconds }) });
  const output = shell(root, folder, 'zabsim view s.yaml --seed 1 --no-open');
  const [path] = defined(/\S+\.html/.exec(output), 'the path of the page');
  await using browser = await chromium.launch({ executablePath: findBrowser() });
  const page = await browser.newPage();
  await page.goto(pathToFileURL(path).href);
  await page.getByText('met 1 of 1 expectation').first().waitFor({ timeout: 0 });
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const renderers = processInfo.filter(({ type }) => type === 'renderer');
  return {
    title: `the page, a run of ${seconds} s, s`,
    value: sumBy(renderers, ({ cpuTime }) => cpuTime),
    better: 'less',
  };
}

export const page: Measurement = async (root) => [await openingOf(root, 40), await openingOf(root, 400)];
