import type { TimeScale } from '../model/time-scale.ts';

/** Which part of the run is visible, and where each moment is on the screen. Pure: no canvas. */
export class Viewport {
  #scale: TimeScale;
  /** The visible part, as positions of the scale. */
  #from = 0;
  #to: number;
  /** The horizontal space for the run, in pixels. */
  left = 0;
  right = 1;

  constructor(scale: TimeScale) {
    this.#scale = scale;
    this.#to = scale.length;
  }

  /** Switches to another scale, and keeps the same stretch of time visible. */
  set scale(scale: TimeScale) {
    const [from, to] = this.times;
    this.#scale = scale;
    this.show(from, to);
  }

  /** The first and the last visible moment. */
  get times(): readonly [from: number, to: number] {
    return [this.#scale.timeAt(this.#from), this.#scale.timeAt(this.#to)];
  }

  get unitsPerPixel(): number {
    return (this.#to - this.#from) / (this.right - this.left);
  }

  xOfPosition(position: number): number {
    return this.left + (position - this.#from) / this.unitsPerPixel;
  }

  xOf(time: number): number {
    return this.xOfPosition(this.#scale.positionOf(time));
  }

  timeAt(x: number): number {
    const position = this.#from + (x - this.left) * this.unitsPerPixel;
    return this.#scale.timeAt(Math.min(this.#scale.length, Math.max(0, position)));
  }

  get showsAll(): boolean {
    return this.#from <= 0 && this.#to >= this.#scale.length;
  }

  showAll(): void {
    this.#from = 0;
    this.#to = this.#scale.length;
  }

  /** `margin`: the share of the width that stays free on both sides. */
  show(from: number, to: number, margin = 0): void {
    const first = this.#scale.positionOf(from);
    const last = this.#scale.positionOf(to);
    const room = (last - first) * margin;
    this.#from = first - room;
    this.#to = Math.max(last + room, this.#from + this.#scale.length * 1e-7);
    this.#stayInside();
  }

  /** Pans so that the middle of the visible part is at `share` of the whole axis, from 0 to 1. */
  centre(share: number): void {
    this.pan((share * this.#scale.length - (this.#from + this.#to) / 2) / this.unitsPerPixel);
  }

  /** The moment at `x` keeps its position. A factor below 1 shows less, in more detail. */
  zoom(factor: number, x: number): void {
    const { length } = this.#scale;
    const width = Math.min(length, Math.max(length * 1e-7, (this.#to - this.#from) * factor));
    const share = (x - this.left) / (this.right - this.left);
    const centre = this.#from + share * (this.#to - this.#from);
    this.#from = centre - share * width;
    this.#to = this.#from + width;
    this.#stayInside();
  }

  pan(pixels: number): void {
    const positions = pixels * this.unitsPerPixel;
    this.#from += positions;
    this.#to += positions;
    this.#stayInside();
  }

  /** Moves by as little as makes `time` visible with some room around it. */
  reveal(time: number): void {
    const x = this.xOf(time);
    const room = (this.right - this.left) * 0.1;
    if (x < this.left) this.pan(x - this.left - room);
    else if (x > this.right) this.pan(x - this.right + room);
  }

  #stayInside(): void {
    const width = Math.min(this.#scale.length, this.#to - this.#from);
    this.#from = Math.min(Math.max(0, this.#from), Math.max(0, this.#scale.length - width));
    this.#to = this.#from + width;
  }
}
