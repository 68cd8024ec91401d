import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import type { PageDriver } from './page-driver.ts';

/** What a reader does with a run. */
export function exploringTests(driver: PageDriver): void {
  const moment = (): string => new URLSearchParams(new URL(driver.page.url()).hash.slice(1)).get('t') ?? '';
  const runs = (): Locator => driver.page.getByRole('tablist', { name: 'Runs' });

  const goToEndOfOutage = async (): Promise<string> => {
    const end = driver.page.getByRole('button', { name: /^8\.[3-9]\d* s$/ });
    const time = ((await end.textContent()) ?? '').replace(' s', '');
    await end.click();
    await expect.poll(() => moment().slice(0, time.length)).toBe(time);
    return moment();
  };

  it('opens a known defect beside its repaired version, and says where they diverge', async () => {
    await driver.choose('ZOOKEEPER-2845');
    const labels = (): Promise<readonly string[]> => runs().getByRole('tab').allTextContents();
    await expect.poll(labels).toEqual(['✘ with the defect', '✔ repaired']);
    await driver.page.getByRole('button', { name: /^The runs diverge at 4\.\d+ s$/ }).click();
    await driver.page.getByText(/chose TRUNC.* for zk3/).waitFor();
  });

  it('shows what is wrong with a written fault, and runs a correct one beside the first run', async () => {
    await driver.choose('first');
    await driver.page.getByRole('heading', { name: 'first' }).waitFor();
    await driver.page.keyboard.press('x');
    const fault = driver.page.getByLabel('Or as in a scenario file');
    await fault.fill('crash: nobody');
    await fault.press('Enter');
    await driver.page.getByText('there is no server, client or role `nobody`').waitFor();
    await fault.fill('pause: alice, for: 1s');
    await fault.press('Enter');
    await runs().getByRole('tab', { name: 'alice was paused for 1s', selected: true }).waitFor();
    await driver.page.goBack();
    await runs().getByRole('tab', { name: 'as it was', selected: true }).waitFor();
  });

  it('follows a write that was searched by its zxid', async () => {
    await driver.page.keyboard.press('/');
    await driver.page.getByRole('searchbox').fill('0x100000020');
    await driver.page.getByRole('heading', { name: /The write 0x100000020 took/ }).waitFor();
    const write = await driver.page.getByRole('region', { name: 'One write' }).innerText();
    expect(write).toMatch(/(create|setData) \/.*writes the txn to its disk/s);
    await driver.page.getByRole('button', { name: /slave02 proposed .*0x100000020/ }).click();
    await expect.poll(moment).toMatch(/^3\.42/);
  });

  it('shows the followed write in the logs, also long after it', async () => {
    await driver.click('tab', 'Outages');
    await goToEndOfOutage();
    await driver.click('tab', 'This moment');
    await driver.page.locator('.moment[aria-busy=false]').waitFor();
    expect(await driver.page.locator('.of-moment th.followed').innerText()).toBe('0x20');
  });

  it('says from when on clients could write again', async () => {
    await driver.click('tab', 'Outages');
    await goToEndOfOutage();
  });

  it('gives a tour with keys', async () => {
    await driver.page.keyboard.press('t');
    await driver.page.getByRole('heading', { name: 'How to read the picture' }).waitFor();
    for (let stop = 1; stop < 10; stop++) await driver.page.keyboard.press('n');
    await driver.page.getByRole('heading', { name: 'What to try next' }).waitFor();
    await driver.page.keyboard.press('Escape');
    expect(await driver.page.getByRole('region', { name: 'Tour' }).count()).toBe(0);
  });

  it('plays until it is paused', async () => {
    await driver.click('tab', 'Outages');
    const start = await goToEndOfOutage();
    await driver.click('button', 'Play');
    await driver.click('button', 'Pause');
    await expect.poll(moment).not.toBe(start);
  });
}
