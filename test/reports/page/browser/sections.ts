import { expect, it } from 'vitest';
import type { PageDriver } from './page-driver.ts';
import { pausedHolder } from './paused-holder.ts';

/** Keeps the words of the timeline's last frame with their heights. A frame begins by filling the canvas. */
const KEEP_WORDS = `{
  const { fillText, fillRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillRect = function (...box) {
    if (box[0] === 0 && box[1] === 0 && this.canvas.className === '') window.words = [];
    fillRect.apply(this, box);
  };
  CanvasRenderingContext2D.prototype.fillText = function (...all) {
    window.words.push([all[0], all[2]]);
    fillText.apply(this, all);
  };
}`;

export function sectionTests(driver: PageDriver): void {
  /** The clients on whose lanes this text is written. */
  const lanesWith = async (wanted: string): Promise<readonly string[]> => {
    const words = await driver.page.evaluate<[text: string, y: number][]>('window.words ?? []');
    const heights = words.flatMap(([text, y]) => (text === wanted ? [y] : []));
    return words.flatMap(([text, y]) =>
      /^(ann|ben|cat)$/.test(text) && heights.some((height) => Math.abs(height - y) < 1) ? [text] : [],
    );
  };

  it('draws each stay on the lane of its client, and the overlap on the lanes of both', async () => {
    await driver.open([await pausedHolder()]);
    await driver.page.evaluate(KEEP_WORDS);
    await driver.click('button', 'Clock time');
    await expect.poll(() => lanesWith('in lock')).toEqual(['ann', 'ben', 'cat']);
    expect(await lanesWith('overlap')).toEqual(['ben', 'cat']);
  });
}
