import type { RetriedFailure } from '../../fuzz/fuzz-report.ts';
import { isUtf16 } from '../../../scenarios/yaml/text-file.ts';
import { groupKey, runErrorOf, type FailureGroup } from '../../../scenarios/fuzz/campaign-totals.ts';
import type { FuzzOutcome } from '../../../scenarios/fuzz/run-one.ts';
import { shapeOf } from '../../../scenarios/fuzz/shape.ts';
import type { BrokenBy } from '../../../sim/run/result.ts';
import type { CommandLineDeps, OutputFile } from '../deps.ts';
import { messageOf, UsageError } from '../exit-status.ts';
import { currentProfile, type CampaignSettings } from './settings.ts';
import { VERSION } from '../../../sim/run/version.ts';
import { BUILD_ID } from '../../build-id.ts';
import { buildText, campaignCommand, type CampaignWords } from '../../text/reproduce.ts';

/** A line of the journal. `ms` is how long the campaign had been running. */
type Entry =
  | { readonly kind: 'started'; readonly settings: CampaignSettings }
  | ({ readonly kind: 'resumed' } & Pick<CampaignSettings, 'length' | 'build'> &
      Partial<Pick<CampaignSettings, 'version'>>)
  | { readonly kind: 'retried'; readonly failures: readonly RetriedFailure[] }
  | { readonly kind: 'run'; readonly ms: number; readonly outcome: FuzzOutcome }
  | ({ readonly kind: 'saved'; readonly ms: number } & SavedFailure &
      Pick<FailureGroup, 'promise' | 'shape'>);

/** What a campaign has found out about a failure. */
export interface SavedFailure {
  readonly file: string;
  readonly brokenBy?: BrokenBy;
}

/**
 * Records what a campaign finds as soon as it is found, so that the campaign can be resumed after it was
 * killed. If the file can't be written, the campaign goes on without a journal.
 */
export class Journal {
  readonly #stderr: CommandLineDeps['stderr'];
  #file: OutputFile | undefined;

  constructor(
    { files, stderr }: Pick<CommandLineDeps, 'files' | 'stderr'>,
    path: string,
    settings: CampaignSettings,
    isResumed: boolean,
  ) {
    this.#stderr = stderr;
    this.#attempt(() => {
      if (isResumed) {
        // The last line is incomplete if the process was killed while it wrote it.
        const isComplete = files.read(path)?.endsWith('\n') === true;
        this.#file = files.open(path, 'append');
        if (!isComplete) this.#file.write('\n');
        const { length, version, build } = settings;
        this.#append({ kind: 'resumed', length, version, ...(build !== undefined && { build }) });
      } else {
        // A new file takes the place of the old one, so that a campaign that still writes to the old one does no harm.
        files.write(`${path}.new`, lineOf({ kind: 'started', settings }));
        files.move(`${path}.new`, path);
        this.#file = files.open(path, 'append');
      }
    });
  }

  retried(failures: readonly RetriedFailure[]): void {
    this.#append({ kind: 'retried', failures });
  }

  runEnded(outcome: FuzzOutcome, ms: number): void {
    this.#append({ kind: 'run', ms: Math.round(ms), outcome });
  }

  failureSaved(
    { promise, shape }: Pick<FailureGroup, 'promise' | 'shape'>,
    saved: SavedFailure,
    ms: number,
  ): void {
    this.#append({ kind: 'saved', ms: Math.round(ms), promise, shape, ...saved });
  }

  #append(entry: Entry): void {
    this.#attempt(() => this.#file?.write(lineOf(entry)));
  }

  #attempt(write: () => void): void {
    try {
      write();
    } catch (error) {
      this.#file = undefined;
      this.#stderr.write(
        `cannot write the journal, so --resume will not know what follows: ${messageOf(error)}\n`,
      );
    }
  }
}

const lineOf = (entry: Entry): string => `${JSON.stringify(entry)}\n`;

/** What a journal says about a campaign. */
export interface EarlierCampaign {
  readonly settings: CampaignSettings;
  /** Undefined if the campaign was killed before all of them had been run again. */
  readonly retried: readonly RetriedFailure[] | undefined;
  /** By the number of the run. */
  readonly outcomes: ReadonlyMap<number, FuzzOutcome>;
  /** By group. */
  readonly saved: ReadonlyMap<string, SavedFailure>;
  readonly spentMs: number;
}

/** Undefined if the text is not a journal. */
export function readJournal(text: string): EarlierCampaign | undefined {
  const [first, ...entries] = text.split('\n').flatMap(entryOf);
  if (first?.kind !== 'started') return undefined;
  let { settings } = first;
  let retried: EarlierCampaign['retried'];
  let spentMs = 0;
  let outcomes = new Map<number, FuzzOutcome>();
  const saved = new Map<string, SavedFailure>();
  for (const entry of entries) {
    if (entry.kind === 'resumed') {
      const { length, version = settings.version, build } = entry;
      if (build !== settings.build) outcomes = outcomesForOthers(outcomes, saved);
      settings = { ...settings, length, version, build };
    }
    if (entry.kind === 'retried') retried = entry.failures;
    if (entry.kind === 'run') outcomes.set(entry.outcome.index, entry.outcome);
    if (entry.kind === 'saved') saved.set(groupKey(entry), savedFailure(entry.file, entry.brokenBy));
    if ('ms' in entry) spentMs = entry.ms;
  }
  return { settings, retried, outcomes, saved, spentMs };
}

/**
 * What another build can use. The same seed may give it another plan, so it could neither shrink nor repeat a failure
 * that has no file yet. It makes such runs again.
 */
export const outcomesForOthers = (
  outcomes: EarlierCampaign['outcomes'],
  saved: EarlierCampaign['saved'],
): Map<number, FuzzOutcome> =>
  new Map(
    [...outcomes].filter(
      ([, outcome]) =>
        runErrorOf(outcome) === undefined &&
        outcome.broken.every(({ promise, evidence }) =>
          saved.has(groupKey({ promise, shape: shapeOf(promise, evidence) })),
        ),
    ),
  );

export const savedFailure = (file: string, brokenBy: BrokenBy | undefined): SavedFailure => ({
  file,
  ...(brokenBy !== undefined && { brokenBy }),
});

/** A line that can't be read was being written when the process was killed. It is left out. */
function entryOf(line: string): readonly Entry[] {
  try {
    const entry: unknown = JSON.parse(line);
    return typeof entry === 'object' && entry !== null && 'kind' in entry ? [entry as Entry] : [];
  } catch {
    return [];
  }
}

/** The campaign that `--resume` continues, as far as this build can use it. */
export function readEarlier(
  { files, stderr }: Pick<CommandLineDeps, 'files' | 'stderr'>,
  path: string,
): EarlierCampaign {
  const text = files.read(path);
  if (text === undefined) throw new UsageError(`--resume: there is no journal ${path}`);
  const earlier = readJournal(text);
  if (earlier === undefined) throw new UsageError(`--resume: ${whyUnreadable(path, text)}`);
  const settings = { ...earlier.settings, profileContent: currentProfile(earlier.settings) };
  if (settings.build === BUILD_ID) return { ...earlier, settings };
  const outcomes = outcomesForOthers(earlier.outcomes, earlier.saved);
  const kept =
    outcomes.size === earlier.outcomes.size
      ? 'Its runs are kept'
      : `${outcomes.size} of its ${earlier.outcomes.size} runs are kept; the others have no verdict or no failure file, and are made again`;
  stderr.write(`${path} was written by ${buildText(settings)}. ${kept}.\n`);
  return { ...earlier, outcomes, settings: { ...settings, version: VERSION, build: BUILD_ID } };
}

/** The first line of journals before version 1 of the format. */
interface Begun {
  readonly kind: 'begun';
  readonly begun: Omit<CampaignWords, 'length'> & {
    readonly version: string;
    readonly asked: CampaignWords['length'];
  };
}

function whyUnreadable(path: string, text: string): string {
  if (isUtf16(text)) return `${path} is in UTF-16: save it in UTF-8`;
  const begun = begunIn(text);
  if (begun === undefined) return `${path} is not the journal of a campaign`;
  const journal = `${path.replace(/\.jsonl$/, '')}-again.jsonl`;
  return [
    `${path} was written by ${buildText(begun)}, whose campaigns this one cannot continue. The file stays as it is.`,
    'To start the same campaign again, with another journal:',
    campaignCommand({ ...begun, length: begun.asked }, journal),
  ].join('\n');
}

function begunIn(text: string): Begun['begun'] | undefined {
  const [line = ''] = text.split('\n', 1);
  if (!line.startsWith('{"kind":"begun",')) return undefined;
  try {
    return (JSON.parse(line) as Begun).begun;
  } catch {
    return undefined;
  }
}
