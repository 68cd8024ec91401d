import { ISSUES } from '../../protocol/release/release.ts';
import { refuseToGuessNamed } from '../../scenarios/io/release-not-tested.ts';
import type { DefectRecord } from '../../scenarios/history/catalogue/record.ts';
import { existingRelease } from '../../scenarios/format/existing-release.ts';
import {
  breaksPromise,
  isConfirmed,
  type KnownDefect,
  passesWithout,
} from '../../scenarios/history/known-defect.ts';
import { compareReleases } from '../../scenarios/history/runs/compare-releases.ts';
import {
  defectsOfRelease,
  findDefect,
  loadCatalogue,
  recordNamed,
  releaseHas,
} from '../../scenarios/history/runs/load-defects.ts';
import { checkDefects, demonstrateDefect } from '../../scenarios/history/runs/run-defects.ts';
import {
  advisoriesIn,
  type DefectSearch,
  MAX_QUERY_LENGTH,
  searchDefects,
} from '../../scenarios/history/search-defects.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { oneSeed } from '../../scenarios/io/seeds.ts';
import { counted, grouped } from '../../sim/kernel/numbers.ts';
import { defectChecksJson, defectsJson } from '../formats/command-json.ts';
import { checkText, listText, releaseText, upgradeText } from '../text/history/defect-lists.ts';
import { defectText } from '../text/history/defect-text.ts';
import { recordText } from '../text/history/record-text.ts';
import { searchText } from '../text/history/search-text.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { withProgress } from './progress.ts';
import { givenSeed, type SeedOptions } from './seeds.ts';
import { tableStyle, textStyle } from './terminal-output.ts';

interface HistoryOptions extends SeedOptions {
  readonly all?: boolean;
  readonly check?: boolean;
  readonly json?: boolean;
  /** Only the defects that this release has. */
  readonly release?: string;
  readonly to?: string;
}

/** The default seed is fixed and not random, so that everybody sees the same run. */
const DEFAULT_SEED = '1';

/** `zabsim history`: lists or searches the known defects of releases, runs one of them, or checks them all. */
export async function showHistory(
  deps: CommandLineDeps,
  words: readonly string[],
  options: HistoryOptions,
): Promise<ExitStatus> {
  const catalogue = loadCatalogue();
  if (options.to !== undefined && options.release === undefined)
    throw new UsageError('use --release OLD --to NEW');
  if (options.all === true && (options.json !== true || words.length > 0))
    throw new UsageError(
      '--all needs --json, and no issue; `zabsim history --release VERSION` lists all as text',
    );
  refuseToGuessNamed(options.release, options.to);
  return words.length === 0
    ? showList(deps, catalogue, options)
    : showNamed(deps, catalogue, words.join(' '), options);
}

const scenariosOf = (records: readonly DefectRecord[]): readonly KnownDefect[] =>
  records.flatMap(({ scenario }) => scenario ?? []);

const isSimulated = ({ id, scenario }: DefectRecord): boolean =>
  scenario !== undefined && ISSUES.includes(id);

const ofRelease = (records: readonly DefectRecord[], release: string | undefined): readonly DefectRecord[] =>
  records.filter(({ id }) => release === undefined || releaseHas(release, id));

const seedOf = (deps: CommandLineDeps, options: HistoryOptions): string =>
  givenSeed(options, deps) ?? DEFAULT_SEED;

async function showList(
  deps: CommandLineDeps,
  catalogue: readonly DefectRecord[],
  options: HistoryOptions,
): Promise<ExitStatus> {
  const { all = false, check = false, json = false, release, to } = options;
  checkOptions(undefined, options);
  // Only `--all` lists defects that cannot be simulated, because scripts simulate each defect of the JSON list.
  const records = ofRelease(all ? catalogue : catalogue.filter(isSimulated), release);
  if (check) return showChecks(deps, scenariosOf(records), options);
  const defects = scenariosOf(catalogue);
  const style = tableStyle(deps);
  if (release !== undefined && to !== undefined) {
    existingRelease(to, '--to');
    const upgrade = compareReleases(defects, release, to);
    deps.stdout.write(json ? `${JSON.stringify(upgrade)}\n` : upgradeText(upgrade, style));
  } else if (json) deps.stdout.write(defectsJson(records));
  else if (release === undefined) deps.stdout.write(listText(defects, style));
  else deps.stdout.write(releaseText(defectsOfRelease(defects, release), style));
  return ExitStatus.PASSED;
}

async function showNamed(
  deps: CommandLineDeps,
  catalogue: readonly DefectRecord[],
  text: string,
  options: HistoryOptions,
): Promise<ExitStatus> {
  if (/^v?\d+(\.\d+){1,2}$/.test(text))
    throw new UsageError(`for the defects of a release, use --release ${text}`);
  const record = recordNamed(catalogue, text);
  if (options.to !== undefined && (record === undefined || options.json === true))
    throw new UsageError('--to takes the name of one known defect or none, and with --json none');
  if (record?.of === 'Curator' && options.release !== undefined)
    throw new UsageError(
      `--release is one of ZooKeeper, but ${record.id} is a defect of Curator; leave it out`,
    );
  if (record !== undefined && (!isSimulated(record) || options.release !== undefined))
    return showSearch(deps, { messages: [], found: [record] }, options, record);
  const search = record === undefined ? searchFor(catalogue, text) : undefined;
  if (search !== undefined) return showSearch(deps, search, options);
  checkOptions(text, options);
  const defect = findDefect(catalogue, text);
  return options.check === true || options.json === true
    ? showChecks(deps, [defect], options)
    : showDefect(deps, defect, seedOf(deps, options));
}

/** Searches the messages and titles of the defects. Undefined if the text looks like the name of a defect. */
function searchFor(all: readonly DefectRecord[], text: string): DefectSearch | undefined {
  if (/^(?:\w+-)?\d+$/.test(text)) return undefined;
  if (text.length > MAX_QUERY_LENGTH)
    throw new UsageError(
      `the text has more than ${grouped(MAX_QUERY_LENGTH)} characters; \`zabsim logs FILE\` reads whole logs`,
    );
  const search = searchDefects(all, text);
  if (search.found.length > 0) return search;
  if (advisoriesIn(text).length > 0)
    throw new UsageError(
      "Zabsim does not know this CVE, so it cannot tell which releases have it; see ZooKeeper's security advisories",
    );
  if (!/\s/.test(text)) return undefined;
  throw new UsageError(
    'no known defect has these words in its message or title. Try fewer words; `zabsim logs FILE` also explains errors that are no defects',
  );
}

function showSearch(
  deps: CommandLineDeps,
  search: DefectSearch,
  options: HistoryOptions,
  named?: DefectRecord,
): ExitStatus {
  const { json = false, release, to } = options;
  const stray = ['check', 'seed', 'seeds'].find((name) => name in options);
  if (stray !== undefined)
    throw new UsageError(`--${stray} needs an issue that has a simulated scenario, and no --release`);
  if (to !== undefined) existingRelease(to, '--to');
  const found = ofRelease(search.found, release);
  if (json) deps.stdout.write(defectsJson(found));
  else if (named !== undefined)
    deps.stdout.write(
      recordText(
        named,
        [release, to].filter((name) => name !== undefined),
        textStyle(deps),
      ),
    );
  else deps.stdout.write(searchText({ ...search, found }, release, textStyle(deps)));
  return ExitStatus.PASSED;
}

function checkOptions(issue: string | undefined, { check, seed, seeds }: HistoryOptions): void {
  if (seeds !== undefined && check !== true) throw new UsageError('--seeds can only be used with --check');
  if (seed !== undefined && check !== true && issue === undefined)
    throw new UsageError('--seed can only be used with an issue or with --check');
}

async function showDefect(deps: CommandLineDeps, defect: KnownDefect, seed: string): Promise<ExitStatus> {
  const shown = await withProgress(deps, 'history  running the scenario', () =>
    demonstrateDefect(defect, seed, deps.interruptSignal()),
  );
  if (shown === undefined) return ExitStatus.INTERRUPTED;
  const { runs, divergence } = shown;
  deps.stdout.write(defectText(runs, divergence, textStyle(deps)));
  return breaksPromise(runs) && passesWithout(runs) ? ExitStatus.PASSED : ExitStatus.FAILED;
}

/** Prints the defects that were checked completely, even if the user interrupts. */
async function showChecks(
  deps: CommandLineDeps,
  defects: readonly KnownDefect[],
  options: HistoryOptions,
): Promise<ExitStatus> {
  const seeds = options.seeds ?? oneSeed(seedOf(deps, options));
  const allPairs = counted(defects.length * seeds.count, 'pair');
  const checks = await withProgress(deps, `history  0 of ${allPairs}`, (progress) =>
    checkDefects(defects, seeds, deps.interruptSignal(), (pairs) =>
      progress.update(() => `history  ${grouped(pairs)} of ${allPairs}`),
    ),
  );
  deps.stdout.write(options.json === true ? defectChecksJson(checks) : checkText(checks, tableStyle(deps)));
  if (checks.length < defects.length) return ExitStatus.INTERRUPTED;
  return checks.every(isConfirmed) ? ExitStatus.PASSED : ExitStatus.FAILED;
}
