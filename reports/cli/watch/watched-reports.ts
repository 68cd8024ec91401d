/** The files of `--report` and `--junit` under `run --watch`. Each complete round replaces them. */
import { rmSync } from 'node:fs';
import { statOf } from '../../../scenarios/io/files.ts';
import { targetOf } from '../../../scenarios/io/whole-file.ts';
import { ifPossible } from '../../../sim/kernel/errors.ts';
import { printable } from '../../text/layout/display-width.ts';
import type { Terminal } from '../deps.ts';
import { openReports, reportsOf, type RunOptions } from '../run-options.ts';

export class WatchedReports {
  readonly paths: readonly string[];
  /** When a round last wrote each file. */
  #written = new Map<string, number | undefined>();

  /** Throws if a file can't be written or replaced. */
  constructor(options: RunOptions) {
    this.paths = reportsOf(options).map(({ file }) => file);
    for (const { file } of openReports(options, true)) file.discard();
  }

  noteWritten(): void {
    this.#written = new Map(this.paths.map((path) => [path, statOf(path)?.mtimeMs]));
  }

  /** Deletes what an earlier round wrote, which would pass for the result of the current files. */
  withdraw({ stderr }: Terminal): void {
    for (const [path, mtimeMs] of this.#written)
      ifPossible(() => {
        const target = targetOf(path);
        // A device stays, and so does a file that somebody has changed since.
        if (target === undefined || mtimeMs === undefined || statOf(path)?.mtimeMs !== mtimeMs) return;
        rmSync(target);
        stderr.write(`note: deleted ${printable(path)}, which is out of date\n`);
      });
    this.#written.clear();
  }
}
