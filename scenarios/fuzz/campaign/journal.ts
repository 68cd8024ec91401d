import { UsageError } from '../../io/errors.ts';
import { lockFile, lockPath } from '../../io/file-lock.ts';
import type { Files } from '../../io/node-files.ts';
import { CannotWrite, type OutputFile } from '../../io/whole-file.ts';
import type { FuzzOutcome, SavedFailure } from '../../stored/failures.ts';
import type { JournalEntry, CampaignSettings } from '../../stored/journal.ts';
import type { GroupName } from './campaign-totals.ts';
import type { CampaignNotice, CampaignOptions } from './options.ts';
import type { Regression } from './report.ts';
import { subjectOf } from './stored-fields.ts';
import { joinPath } from '../../io/files.ts';

/**
 * Records what a campaign finds as soon as it is found, so that the campaign can be resumed after it was killed. If the
 * disk fills up, the journal ends with its last whole line, and the campaign goes on without it.
 */
export class Journal {
  /** Why the journal has ended before the campaign. */
  error: CannotWrite | undefined;
  readonly #file: OutputFile;
  readonly #onNotice: (notice: CampaignNotice) => void;
  #unlock: (() => void) | undefined;

  constructor(file: OutputFile, onNotice: (notice: CampaignNotice) => void, unlock?: () => void) {
    this.#file = file;
    this.#onNotice = onNotice;
    this.#unlock = unlock;
  }

  started(settings: CampaignSettings): void {
    this.#append({ kind: 'started', settings });
    this.#attempt(() => this.#file.publish());
  }

  /** `isTorn`: the last line of the file has no line break. */
  resumed(settings: CampaignSettings, isTorn: boolean): void {
    const { length, version, build } = settings;
    if (isTorn) this.#attempt(() => this.#file.write('\n'));
    this.#append({ kind: 'resumed', length, version, build, ...subjectOf(settings) });
  }

  regressionsEnded(failures: readonly Regression[]): void {
    this.#append({ kind: 'retried', failures });
  }

  runEnded(outcome: FuzzOutcome, ms: number): void {
    this.#append({ kind: 'run', ms: Math.round(ms), outcome });
  }

  failureSaved({ promise, shape, origin, retrial }: GroupName, saved: SavedFailure, ms: number): void {
    this.#append({
      kind: 'saved',
      ms: Math.round(ms),
      promise,
      shape,
      ...(origin && { origin, retrial }),
      ...saved,
    });
  }

  close(): void {
    this.#attempt(() => this.#file.close());
    this.#unlock?.();
    this.#unlock = undefined;
  }

  #append(entry: JournalEntry): void {
    this.#attempt(() => this.#file.write(`${JSON.stringify(entry)}\n`));
  }

  #attempt(write: () => void): void {
    if (this.error !== undefined) return;
    try {
      write();
    } catch (error) {
      if (!(error instanceof CannotWrite)) throw error;
      this.error = error;
      this.#onNotice({ kind: 'journalFailed', error });
    }
  }
}

/** Each shard has its own journal, so that several shards can run in the same folder. */
export function journalPath({ journal, shard }: Pick<CampaignOptions, 'journal' | 'shard'>): string {
  const part = shard === undefined ? '' : `-${shard.part}-of-${shard.of}`;
  return journal ?? joinPath('.zabsim', `campaign${part}.jsonl`);
}

/**
 * Locks a journal that no running campaign writes. If the default one is taken, a new campaign gets `campaign.2.jsonl`,
 * and so on. Throws UsageError if the user has asked for the very journal that is taken.
 */
function lockJournal(options: CampaignOptions): { readonly path: string; readonly unlock: () => void } {
  const wanted = journalPath(options);
  for (let number = 1; ; number++) {
    const path = number === 1 ? wanted : wanted.replace(/jsonl$/, `${number}.jsonl`);
    const unlock = lockFile(path);
    if (unlock !== undefined) return { path, unlock };
    if (options.journal !== undefined || options.resume === true)
      throw new UsageError(
        `a running campaign writes ${path}; wait for its end, or give another --journal. If none is running, delete ${lockPath(path)}`,
      );
  }
}

/** Returns undefined if the default folder is read-only. Throws CannotWrite or UsageError in other cases that fail. */
export function openJournal(
  files: Files,
  options: CampaignOptions,
  onNotice: (notice: CampaignNotice) => void,
): Journal | undefined {
  const { path, unlock } = lockJournal(options);
  if (path !== journalPath(options)) onNotice({ kind: 'otherJournal', journal: path });
  try {
    return new Journal(files.open(path, options.resume === true ? 'append' : 'replace'), onNotice, unlock);
  } catch (error) {
    unlock();
    if (!(error instanceof CannotWrite && error.isForbidden) || options.journal !== undefined) throw error;
    onNotice({ kind: 'journalFailed', error });
    return undefined;
  }
}
