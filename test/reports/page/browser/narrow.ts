import { afterAll, beforeAll, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { violationMs } from '../../../support/reports/recorded-run.ts';
import { canvasLabels } from './labels.ts';
import type { PageDriver } from './page-driver.ts';
import { BROKEN, REQUESTS, SPLIT } from './runs.ts';

export const PHONE = { width: 390, height: 844 };

/** The tabs in which the page or its panel scrolls sideways. */
export async function tooWide({ page }: PageDriver): Promise<readonly string[]> {
  const found: string[] = [];
  for (const tab of await page.getByRole('tablist', { name: 'Details' }).getByRole('tab').all()) {
    await tab.tap();
    const scrolls = await page.evaluate<boolean>(
      "[...document.querySelectorAll('html, aside, .details')].some((each) => each.scrollWidth > each.clientWidth)",
    );
    if (scrolls) found.push(await tab.innerText());
  }
  return found;
}

export function narrowTests(driver: PageDriver): void {
  const boxOf = async (selector: string): Promise<Record<'x' | 'y' | 'width' | 'height', number>> =>
    defined((await driver.page.locator(selector).boundingBox()) ?? undefined, selector);
  const inAddress = (name: string): string | null =>
    new URLSearchParams(new URL(driver.page.url()).hash.slice(1)).get(name);
  const openOnPhone = async (label: string): Promise<void> => {
    await driver.page.setViewportSize(PHONE);
    await driver.choose(label);
    await driver.page.evaluate('scrollTo(0, 0)');
  };

  beforeAll(() => openOnPhone(SPLIT));
  afterAll(() => driver.page.setViewportSize({ width: 1440, height: 900 }));

  it('shows the verdict first, then the timeline with Play on the first screen, then the panel', async () => {
    const parts = await Promise.all(['.verdict', 'h1', '.canvas', '.play', 'aside'].map(boxOf));
    const tops = parts.map(({ y }) => y);
    expect(tops).toEqual(tops.toSorted((a, b) => a - b));
    const play = await boxOf('.play');
    expect(play.y + play.height).toBeLessThan(PHONE.height);
    expect((await boxOf('.canvas')).width).toBe(PHONE.width);
  });

  it('brings the panel into sight when the verdict is tapped', async () => {
    await driver.page.locator('.verdict').tap();
    await expect.poll(async () => (await boxOf('aside')).y).toBeLessThan(1);
  });

  it.each([390, 768, 1024])('does not scroll sideways in any tab at %d px', async (width) => {
    await driver.page.setViewportSize({ ...PHONE, width });
    for (const label of [BROKEN, SPLIT]) {
      await driver.choose(label);
      expect(await tooWide(driver)).toEqual([]);
    }
  });

  it('plays when Play is tapped', async () => {
    await openOnPhone(BROKEN);
    const opening = violationMs(defined(REQUESTS.at(-1), 'the broken run'));
    await expect.poll(() => Number(inAddress('t')) * 1000).toBeCloseTo(opening, 2);
    const start = inAddress('t');
    await driver.page.getByRole('button', { name: 'Play', exact: true }).tap();
    await expect.poll(() => inAddress('t')).not.toBe(start);
    await driver.page.keyboard.press('Escape');
  });

  it('zooms with two fingers, and scrolls the page with one', async () => {
    await openOnPhone(SPLIT);
    const session = await driver.page.context().newCDPSession(driver.page);
    const swipe = async (fingersAt: (step: number) => { x: number; y: number }[]): Promise<void> => {
      for (let step = 0; step < 6; step++) {
        const type = step === 0 ? 'touchStart' : 'touchMove';
        await session.send('Input.dispatchTouchEvent', { type, touchPoints: fingersAt(step) });
      }
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    const y = (await boxOf('.canvas')).y + 100;
    await canvasLabels(driver.page);
    await driver.page.keyboard.press('0');
    await expect.poll(() => inAddress('visible')).toBeNull();
    await swipe((step) => [220 - 15 * step, 260 + 15 * step].map((x) => ({ x, y })));
    await expect.poll(() => inAddress('visible')).toMatch(/^[\d.]+\.\.[\d.]+$/);
    await swipe((step) => [{ x: 200, y: y - 30 * step }]);
    await expect.poll(() => driver.page.evaluate<number>('scrollY')).toBeGreaterThan(0);
  });
}
