import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityTests } from './accessibility.ts';
import { exploringTests } from './exploring.ts';
import { findBrowser } from './find-browser.ts';
import { logsTests } from './logs.ts';
import { PageDriver } from './page-driver.ts';
import { REQUESTS, runTests } from './runs.ts';

const browser = findBrowser();
if (browser === undefined)
  console.warn(
    'Skipped: the tests of the page, because there is no Chromium. `apt-get install chromium` gets one, or set ZABSIM_BROWSER to its path.',
  );

/** The tests are in one file, because each file would start a browser of its own. */
describe.runIf(browser !== undefined)('the page', () => {
  const driver = new PageDriver();
  beforeAll(async () => {
    await driver.start(browser ?? '');
    await driver.open(REQUESTS);
  });
  afterAll(() => driver.stop());

  describe('with runs in it', () => runTests(driver));
  describe('for somebody who explores a run', () => exploringTests(driver));
  describe('in each theme', () => accessibilityTests(driver));
  describe('with the logs of real servers', () => logsTests(driver));

  it('has no errors, and makes no request to a network', () => {
    expect(driver.problems).toEqual([]);
  });
});
