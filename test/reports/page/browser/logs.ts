import { expect, it } from 'vitest';
import { pageOf } from '../../../../reports/addons/logs/logs-page.ts';
import { traceOf } from '../../../../scenarios/addons/logs/trace/trace.ts';
import { withMarkup } from '../../addons/logs/text/example.ts';
import { tooWide } from './narrow.ts';
import type { PageDriver } from './page-driver.ts';

export function logsTests(driver: PageDriver): void {
  it('shows the outage and the election, keeps words from logs as text, and offers no simulation', async () => {
    const { page } = driver;
    const analysis = withMarkup();
    await driver.load(pageOf(analysis, traceOf(analysis)));
    const panel = page.locator('aside');
    await panel.getByText('No leader from 02:38:56 to 02:39:06').waitFor();
    expect(await panel.textContent()).toContain('IOException: </script><i id="planted">$&');
    for (const key of ['x', 't']) await page.keyboard.press(key);
    await driver.click('tab', 'Narration');
    await page
      .getByRole('button', { name: /02:39:06\.\d+ server 2 became the leader of epoch 2.*<i id="planted">/ })
      .click();
    await driver.click('tab', 'This moment');
    await panel.getByText(/server 2 leads since its election at 02:39:06/).waitFor();
    expect(await page.getByRole('tab').allTextContents()).toEqual(['This moment', 'Narration', 'Outages']);
    expect(await page.getByText(/What if|Tour/).count()).toBe(0);
    expect(await page.locator('#planted').count()).toBe(0);
  });

  it('fits a width of 390 px', async () => {
    await driver.page.setViewportSize({ width: 390, height: 844 });
    expect(await tooWide(driver)).toEqual([]);
  });
}
