import { UsageError } from '../../io/errors.ts';
import { lockFile, lockPath } from '../../io/file-lock.ts';
import type { Files } from '../../io/node-files.ts';
import { CannotWrite, type OutputFile } from '../../io/whole-file.ts';
import type { BrokenPromise, FuzzOutcome } from '../run-one.ts';
import type { GroupName } from './campaign-totals.ts';
import {
  isLength,
  isNumber,
  isObject,
  isShard,
  isText,
  listOf,
  objectWith,
  optional,
} from './json-checks.ts';
import type { CampaignJudge } from './judge.ts';
import type { CampaignNotice, CampaignOptions } from './options.ts';
import { EXPLANATION, isOutcome, isRegression } from './outcome-schema.ts';
import type { DefectExplanation, Regression } from './report.ts';
import type { CampaignSettings } from './settings.ts';
import { type CampaignSubject, SUBJECT, subjectOf, isOrigin } from './stored-fields.ts';
import { joinPath } from '../../io/files.ts';

/** A line of the journal. `ms` is how long the campaign had been running. */
type JournalEntry =
  | { readonly kind: 'started'; readonly settings: CampaignSettings }
  | ({ readonly kind: 'resumed' } & Pick<CampaignSettings, 'length' | 'build' | keyof CampaignSubject> &
      Partial<Pick<CampaignSettings, 'version'>>)
  | { readonly kind: 'retried'; readonly failures: readonly Regression[] }
  | { readonly kind: 'run'; readonly ms: number; readonly outcome: FuzzOutcome }
  | ({ readonly kind: 'saved'; readonly ms: number } & SavedFailure & GroupName);

/** The file of a failure, and the defects that are responsible for the failure. */
export interface SavedFailure extends DefectExplanation {
  readonly file: string;
}

/** Takes only the fields of an explanation, and leaves out the plans and results beside them. */
export function explanationIn(failure: DefectExplanation): DefectExplanation {
  const fields = Object.entries(failure).filter(
    ([name, value]) => Object.hasOwn(EXPLANATION, name) && value !== undefined,
  );
  return Object.fromEntries(fields);
}

export const savedFailure = (file: string, failure: DefectExplanation = {}): SavedFailure => ({
  file,
  ...explanationIn(failure),
});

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

const ENTRY_CHECKS = new Map<unknown, (entry: unknown) => boolean>(
  Object.entries({
    started: objectWith({
      settings: objectWith({
        version: isText,
        seed: isText,
        profile: isText,
        profileContent: isObject,
        strategy: isText,
        release: optional(isText),
        ...SUBJECT,
        shard: optional(isShard),
        length: isLength,
      }),
    }),
    resumed: objectWith({ ...SUBJECT, length: isLength }),
    retried: objectWith({ failures: listOf(isRegression) }),
    run: objectWith({ ms: isNumber }),
    saved: objectWith({
      ms: isNumber,
      promise: isText,
      shape: isText,
      file: isText,
      origin: optional(isOrigin),
      ...EXPLANATION,
    }),
  }),
);

/** Reads a line of any release. Returns undefined if the line is cut off or damaged. */
export function entryIn(line: string, judge: CampaignJudge): JournalEntry | undefined {
  if (!line.includes('}')) return undefined;
  try {
    const entry: unknown = JSON.parse(line);
    if (!isObject(entry) || ENTRY_CHECKS.get(entry.kind)?.(entry) !== true) return undefined;
    if (entry.kind === 'run' && !isOutcome(entry.outcome, judge)) return undefined;
    return withShapes(entry as JournalEntry);
  } catch {
    return undefined;
  }
}

/** Zabsim 0.1.0 stored no shape for a broken promise of a run. Its failures are then grouped by their promise. */
function withShapes(entry: JournalEntry): JournalEntry {
  // Its shapes of saved failures must fit those of the runs, or a resumed campaign would drop these failures.
  if (entry.kind === 'saved' && entry.shape.startsWith(`${entry.promise} | `))
    return { ...entry, shape: entry.promise };
  if (entry.kind !== 'run' || entry.outcome.broken.length === 0) return entry;
  return { ...entry, outcome: { ...entry.outcome, broken: entry.outcome.broken.map(withShape) } };
}

const withShape = (broken: Omit<BrokenPromise, 'shape'> & { readonly shape?: string }): BrokenPromise => ({
  ...broken,
  shape: broken.shape ?? broken.promise,
});
