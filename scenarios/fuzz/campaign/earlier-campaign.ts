/** Reads the journal of a campaign that is resumed, one line at a time, because there may be millions. */
import { BUILD_ID } from '../../io/build-id.ts';
import { UsageError } from '../../io/errors.ts';
import { piecesOf } from '../../io/files.ts';
import type { Files } from '../../io/node-files.ts';
import { FILES, refuseInvalidByte } from '../../io/node-files.ts';
import { type FuzzOutcome, type SavedFailure, explanationIn } from '../../stored/failures.ts';
import { entryIn, type CampaignSettings } from '../../stored/journal.ts';
import { EndedRuns } from './batches.ts';
import { CampaignTotals, groupKey, runErrorOf } from './campaign-totals.ts';
import type { CampaignJudge } from './judge.ts';
import type { CampaignNotice } from './options.ts';
import type { Regression } from './report.ts';
import { settingsForThisBuild } from './settings.ts';
import { subjectOf } from './stored-fields.ts';

/** The content of a journal, as far as this build can use it. */
export interface EarlierCampaign {
  readonly settings: CampaignSettings;
  readonly isOfOtherBuild: boolean;
  /** Undefined if the campaign ended before all regressions had run. */
  readonly regressions: readonly Regression[] | undefined;
  readonly ended: EndedRuns;
  readonly totals: CampaignTotals;
  /** The failures that have a file, by the key of their group. */
  readonly saved: ReadonlyMap<string, SavedFailure>;
  readonly spentMs: number;
  /** The last line has no line break, because the process was killed while it wrote the line. */
  readonly isTorn: boolean;
}

/** Throws UsageError if the file is missing, or is not a journal that can be continued. */
export function readEarlierCampaign(
  files: Files,
  path: string,
  judge: CampaignJudge,
  onNotice: (notice: CampaignNotice) => void,
): EarlierCampaign {
  const lines = (): Iterable<string> => linesOfJournal(files, path);
  const started = startedSettings(path, lines(), judge);
  // The campaign appends lines in UTF-8, so it cannot continue a file in another encoding.
  const [beginning] = piecesOf(path);
  if (beginning?.subarray(0, 4).includes(0))
    throw new UsageError(`--resume: ${path} is in UTF-16: save it in UTF-8`);
  // A line that was cut off may end inside a character, and is skipped anyway.
  if (hasReplacement(lines())) refuseInvalidByte(path, (line) => line.endsWith('}'));
  const { settings, buildChanges, ...outline } = readOutline(started, lines(), judge);
  const { discarded, ...runs } = readRuns(lines(), buildChanges, judge);
  const { version, build } = settings;
  if (build !== BUILD_ID)
    onNotice({
      kind: 'otherBuild',
      journal: path,
      writer: { version, build },
      kept: runs.ended.count,
      discarded,
    });
  return {
    ...outline,
    ...runs,
    settings: settingsForThisBuild(settings),
    isOfOtherBuild: build !== BUILD_ID,
  };
}

/** The release that replaces that of the campaign's scenario, if any. Throws like `readEarlierCampaign`. */
export const releaseOfJournal = (path: string, judge: CampaignJudge): string | undefined =>
  startedSettings(path, linesOfJournal(FILES, path), judge).release;

function linesOfJournal(files: Files, path: string): Iterable<string> {
  const pieces = files.pieces(path);
  if (pieces === undefined) throw new UsageError(`--resume: there is no journal ${path}`);
  return linesOf(pieces);
}

function hasReplacement(lines: Iterable<string>): boolean {
  for (const line of lines) if (line.includes('\ufffd')) return true;
  return false;
}

/** No line of a journal comes near this length. A longer line is damage, and must not fill the memory. */
const LONGEST_LINE = 2 ** 22;

/** The last line is empty if the text ends with a line break. A line that is too long comes in several parts. */
function* linesOf(pieces: Iterable<string>): Generator<string, undefined> {
  let line = '';
  for (const piece of pieces) {
    const [first = '', ...others] = piece.split(/\r\n?|\n/);
    line += first;
    for (const next of line.length > LONGEST_LINE ? ['', ...others] : others) {
      yield line;
      line = next;
    }
  }
  yield line;
}

function startedSettings(path: string, lines: Iterable<string>, judge: CampaignJudge): CampaignSettings {
  let first = '';
  for (first of lines) if (first.trim() !== '') break;
  const entry = entryIn(first, judge.notes);
  if (entry?.kind !== 'started') throw unreadableJournal(path, first);
  return entry.settings;
}

/** A line of the journal at which another build of Zabsim resumed the campaign. */
interface BuildChange {
  readonly line: number;
  /** The keys of the groups of failures that had a file at that line. */
  readonly saved: ReadonlySet<string>;
}

type JournalOutline = Pick<EarlierCampaign, 'settings' | 'regressions' | 'saved' | 'isTorn'> & {
  readonly buildChanges: readonly BuildChange[];
};

/** The first pass reads everything except the runs, because a later change of the build can invalidate a run. */
function readOutline(
  started: CampaignSettings,
  lines: Iterable<string>,
  judge: CampaignJudge,
): JournalOutline {
  let settings = started;
  let regressions: EarlierCampaign['regressions'];
  let isTorn = false;
  let line = 0;
  const saved = new Map<string, SavedFailure>();
  const buildChanges: BuildChange[] = [];
  const goOnWith = (build: string | undefined): void => {
    if (build !== settings.build) buildChanges.push({ line, saved: new Set(saved.keys()) });
  };
  for (const text of lines) {
    line++;
    isTorn = text !== '';
    const entry = text.startsWith('{"kind":"run",') ? undefined : entryIn(text, judge.notes);
    if (entry?.kind === 'retried') regressions = entry.failures;
    if (entry?.kind === 'saved') saved.set(groupKey(entry), { file: entry.file, ...explanationIn(entry) });
    if (entry?.kind === 'resumed') {
      const { length, version = settings.version, build } = entry;
      goOnWith(build);
      settings = { ...settings, length, version, build, ...subjectOf(entry) };
    }
  }
  goOnWith(BUILD_ID);
  return { settings, regressions, saved, isTorn, buildChanges };
}

type JournalRuns = Pick<EarlierCampaign, 'ended' | 'totals' | 'spentMs'> & {
  /** How many runs the last change of the build has discarded. */
  readonly discarded: number;
};

/** The second pass adds up the runs. A line that cannot be read is left out, so that its run is made again. */
function readRuns(
  lines: Iterable<string>,
  buildChanges: readonly BuildChange[],
  judge: CampaignJudge,
): JournalRuns {
  const ended = new EndedRuns();
  const totals = new CampaignTotals(judge);
  let line = 0;
  let spentMs = 0;
  let discarded = 0;
  for (const text of lines) {
    line++;
    const entry = entryIn(text, judge.notes);
    if (entry?.kind === 'run' || entry?.kind === 'saved') spentMs = entry.ms;
    if (entry?.kind !== 'run' || ended.has(entry.outcome.index)) continue;
    const change = buildChanges.find((one) => one.line >= line);
    if (change === undefined || staysValid(change, entry.outcome)) {
      ended.add(entry.outcome);
      totals.add(entry.outcome);
    } else if (change === buildChanges.at(-1)) discarded++;
  }
  return { ended, totals, spentMs, discarded };
}

/**
 * An outcome stays valid for another build if it has a verdict, and each of its failures has a file. All other runs are
 * made again: the new build may generate another plan from the seed, so it could not shrink or repeat them.
 */
const staysValid = ({ saved }: BuildChange, outcome: FuzzOutcome): boolean =>
  runErrorOf(outcome) === undefined && outcome.broken.every((broken) => saved.has(groupKey(broken)));

function unreadableJournal(path: string, firstLine: string): UsageError {
  if (firstLine.startsWith('{"kind":"started",'))
    return new UsageError(`--resume: the first line of ${path} is cut off or damaged`);
  return new UsageError(`--resume: ${path} is not the journal of a campaign`);
}
