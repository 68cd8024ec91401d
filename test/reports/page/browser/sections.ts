import { expect, it } from 'vitest';
import { canvasLabels, type Label, shareRow } from './labels.ts';
import type { PageDriver } from './page-driver.ts';
import { pausedHolder } from './paused-holder.ts';

export function sectionTests(driver: PageDriver): void {
  /** The clients on whose lanes this text is written. */
  const lanesWith = async (wanted: string): Promise<readonly string[]> => {
    const labels = await canvasLabels(driver.page);
    const isBeside = (name: Label): boolean =>
      labels.some((one) => one.text === wanted && shareRow(one, name));
    return labels
      .flatMap((name) => (/^(ann|ben|cat)$/.test(name.text) && isBeside(name) ? [name.text] : []))
      .sort();
  };

  it('draws each stay on the lane of its client, and the overlap on the lanes of both', async () => {
    await driver.open([await pausedHolder()]);
    await driver.click('button', 'Clock time');
    await expect.poll(() => lanesWith('overlap')).not.toEqual([]);
    await driver.page.keyboard.press('0');
    await expect.poll(() => lanesWith('in lock')).toEqual(['ann', 'ben', 'cat']);
    expect(await lanesWith('overlap')).toEqual(['ben', 'cat']);
  });
}
