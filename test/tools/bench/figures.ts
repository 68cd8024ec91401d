/** One number of one process. */
export interface Figure {
  readonly title: string;
  readonly value: number;
  /** Absent if the figure only describes what was measured. */
  readonly better?: 'more' | 'less';
}

/**
 * `root`: a built checkout, today's or the baseline. Everything is loaded from there, and the modules that a
 * measurement names have the same interface in both.
 */
export type Measurement = (root: string) => readonly Figure[] | Promise<readonly Figure[]>;

/** Of all threads of this process, so the compiler and the garbage collector count. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
