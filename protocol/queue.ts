/**
 * A first-in, first-out queue in a ring buffer that doubles when it is full.
 * PERF: unlike Array.shift, its cost does not grow with the length. A queue that is mostly empty, like that of a
 * connection, allocates nothing; an array that is replaced when it is empty costs about three times as much.
 */
export class Queue<T> {
  #ring: (T | undefined)[] = emptyRing();
  #head = 0;
  #size = 0;

  static of<T>(item: T): Queue<T> {
    const queue = new Queue<T>();
    queue.push(item);
    return queue;
  }

  get size(): number {
    return this.#size;
  }

  get first(): T | undefined {
    return this.#ring[this.#head];
  }

  get last(): T | undefined {
    return this.#ring[(this.#head + this.#size - 1) & (this.#ring.length - 1)];
  }

  push(item: T): void {
    if (this.#size === this.#ring.length) this.#grow();
    this.#ring[(this.#head + this.#size++) & (this.#ring.length - 1)] = item;
  }

  shift(): T | undefined {
    if (this.#size === 0) return undefined;
    const item = this.#ring[this.#head];
    this.#ring[this.#head] = undefined;
    this.#head = (this.#head + 1) & (this.#ring.length - 1);
    this.#size--;
    if (this.#size === 0 && this.#ring.length > LARGEST_KEPT) this.clear();
    return item;
  }

  some(test: (item: T) => boolean): boolean {
    for (let i = 0; i < this.#size; i++) if (test(this.#at(i))) return true;
    return false;
  }

  [Symbol.iterator](): Iterator<T> {
    return this.toArray().values();
  }

  toArray(): T[] {
    const items: T[] = [];
    for (let i = 0; i < this.#size; i++) items.push(this.#at(i));
    return items;
  }

  /** Removes and returns everything. */
  drain(): T[] {
    const items = this.toArray();
    this.clear();
    return items;
  }

  clear(): void {
    this.#ring = emptyRing();
    this.#head = 0;
    this.#size = 0;
  }

  #at(index: number): T {
    return this.#ring[(this.#head + index) & (this.#ring.length - 1)] as T;
  }

  #grow(): void {
    const ring = emptyRing<T>();
    for (let i = ring.length; i < 2 * this.#size; i++) ring.push(undefined);
    for (let i = 0; i < this.#size; i++) ring[i] = this.#at(i);
    this.#ring = ring;
    this.#head = 0;
  }
}

/** A larger ring is released when it is empty. */
const LARGEST_KEPT = 1024;

/** The number of slots is always a power of two. */
const emptyRing = <T>(): (T | undefined)[] => [undefined, undefined, undefined, undefined];
