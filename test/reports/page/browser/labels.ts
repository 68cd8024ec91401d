import type { Page } from 'playwright-core';

/** A text with the box of its ink. */
export interface Label extends Record<'left' | 'right' | 'top' | 'bottom', number> {
  readonly text: string;
}

/** Keeps the texts of the timeline's last frame. A frame begins by filling the canvas. */
export const KEEP_LABELS = `{
  const { fillText, fillRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillRect = function (...box) {
    if (box[0] === 0 && box[1] === 0 && this.canvas.className === '') window.labels = [];
    fillRect.apply(this, box);
  };
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y, most) {
    const ink = this.measureText(text);
    const left = x - ink.actualBoundingBoxLeft;
    const [top, bottom] = [y - ink.actualBoundingBoxAscent, y + ink.actualBoundingBoxDescent];
    window.labels.push({ text, left, right: left + Math.min(ink.width, most ?? Infinity), top, bottom });
    fillText.call(this, text, x, y, most);
  };
}`;

/** A change takes some frames to pass through Preact's effects to the canvas. */
export async function canvasLabels(page: Page): Promise<readonly Label[]> {
  for (let frame = 0; frame < 5; frame++) await page.evaluate('new Promise(requestAnimationFrame)');
  return page.evaluate<Label[]>('window.labels ?? []');
}

export const ringLabels = (page: Page): Promise<Label[]> =>
  page.evaluate(`[...document.querySelectorAll('.ring text')]
    .filter((one) => getComputedStyle(one).visibility === 'visible')
    .map((one) => ({ text: one.textContent, ...one.getBoundingClientRect().toJSON() }))`);

/** Measures of ink are rounded outwards, so one common pixel does not count. */
export const shareRow = (a: Label, b: Label): boolean => a.top < b.bottom - 1 && b.top < a.bottom - 1;

export const covering = (labels: readonly Label[]): readonly string[] =>
  labels.flatMap((a, index) =>
    labels
      .slice(0, index)
      .filter((b) => shareRow(a, b) && a.left < b.right - 1 && b.left < a.right - 1)
      .map((b) => `${a.text} on ${b.text}`),
  );
