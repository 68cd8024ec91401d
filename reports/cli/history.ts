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
  loadKnownDefects,
  releaseHas,
  unsimulatedNamed,
} from '../../scenarios/history/runs/load-defects.ts';
import { checkDefects, demonstrateDefect } from '../../scenarios/history/runs/run-defects.ts';
import {
  type DefectSearch,
  foundDefect,
  MAX_QUERY_LENGTH,
  searchDefects,
} from '../../scenarios/history/search-defects.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { oneSeed, type Seeds } from '../../scenarios/io/seeds.ts';
import { counted, grouped } from '../../sim/kernel/numbers.ts';
import { defectChecksJson, defectsJson, foundDefectsJson } from '../formats/command-json.ts';
import { checkText, listText, releaseText, upgradeText } from '../text/history/defect-lists.ts';
import { defectText } from '../text/history/defect-text.ts';
import { searchText } from '../text/history/search-text.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { withProgress } from './progress.ts';
import { givenSeed, type SeedOptions } from './seeds.ts';
import { tableStyle, textStyle } from './terminal-output.ts';

interface HistoryOptions extends SeedOptions {
  readonly check?: boolean;
  readonly json?: boolean;
  /** Only the defects that this release has. */
  readonly release?: string;
  readonly to?: string;
}

/** The seed is not drawn, so that everybody sees the same run. */
const DEFAULT_SEED = '1';

/** `zabsim history`: lists or searches the known defects of releases, runs one of them, or checks them all. */
export async function showHistory(
  deps: CommandLineDeps,
  words: readonly string[],
  options: HistoryOptions,
): Promise<ExitStatus> {
  const issue = words.length === 0 ? undefined : words.join(' ');
  const { check = false, json = false, release, to } = options;
  const all = loadKnownDefects();
  if (to !== undefined) {
    checkOptions(undefined, options);
    if (release === undefined || issue !== undefined) throw new UsageError('use --release OLD --to NEW');
    existingRelease(to, '--to');
    const upgrade = compareReleases(all, release, to);
    deps.stdout.write(json ? `${JSON.stringify(upgrade)}\n` : upgradeText(upgrade, tableStyle(deps)));
    return ExitStatus.PASSED;
  }
  const search = issue === undefined ? undefined : searchFor(all, issue);
  if (search !== undefined) return showSearch(deps, search, options);
  checkOptions(issue, options);
  const seed = givenSeed(options, deps) ?? DEFAULT_SEED;
  const seeds = options.seeds ?? oneSeed(seed);
  if (issue !== undefined) {
    const defect = findDefect(all, issue);
    return check || json ? showChecks(deps, [defect], seeds, json) : showDefect(deps, defect, seed);
  }
  const ofRelease = release === undefined ? undefined : defectsOfRelease(all, release);
  const defects = ofRelease === undefined ? all : [...ofRelease.present, ...ofRelease.conditional];
  if (check) return showChecks(deps, defects, seeds, json);
  const style = tableStyle(deps);
  if (json) deps.stdout.write(defectsJson(defects));
  else deps.stdout.write(ofRelease === undefined ? listText(all, style) : releaseText(ofRelease, style));
  return ExitStatus.PASSED;
}

/** Undefined if the text is meant as the name of a defect that Zabsim can run. */
function searchFor(all: readonly KnownDefect[], text: string): DefectSearch | undefined {
  const unsimulated = unsimulatedNamed(text);
  if (unsimulated !== undefined) return { messages: [], found: [foundDefect(all, unsimulated)] };
  if (/^(?:\w+-)?\d+$/.test(text)) return undefined;
  if (text.length > MAX_QUERY_LENGTH)
    throw new UsageError(
      `the text has more than ${grouped(MAX_QUERY_LENGTH)} characters; \`zabsim logs FILE\` reads whole logs`,
    );
  const search = searchDefects(all, text);
  if (search.found.length > 0) return search;
  if (!/\s/.test(text)) return undefined;
  throw new UsageError(
    'no known defect has these words in its message or title. Try fewer words; `zabsim logs FILE` also explains errors that are no defects',
  );
}

function showSearch(deps: CommandLineDeps, search: DefectSearch, options: HistoryOptions): ExitStatus {
  const { json = false, release } = options;
  const stray = ['check', 'seed', 'seeds'].find((name) => name in options);
  if (stray !== undefined) throw new UsageError(`--${stray} needs an issue that has a scenario, not words`);
  const found = search.found.filter(({ issue }) => release === undefined || releaseHas(release, issue));
  deps.stdout.write(
    json ? foundDefectsJson(found) : searchText({ ...search, found }, release, textStyle(deps)),
  );
  return ExitStatus.PASSED;
}

function checkOptions(issue: string | undefined, { check, seed, seeds, release }: HistoryOptions): void {
  if (seeds !== undefined && check !== true) throw new UsageError('--seeds can only be used with --check');
  if (seed !== undefined && check !== true && issue === undefined)
    throw new UsageError('--seed can only be used with an issue or with --check');
  if (release !== undefined && issue !== undefined)
    throw new UsageError(`--release selects from all known defects and cannot be used with ${issue}`);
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
  seeds: Seeds,
  isJson: boolean,
): Promise<ExitStatus> {
  const allPairs = counted(defects.length * seeds.count, 'pair');
  const checks = await withProgress(deps, `history  0 of ${allPairs}`, (progress) =>
    checkDefects(defects, seeds, deps.interruptSignal(), (pairs) =>
      progress.update(() => `history  ${grouped(pairs)} of ${allPairs}`),
    ),
  );
  deps.stdout.write(isJson ? defectChecksJson(checks) : checkText(checks, tableStyle(deps)));
  if (checks.length < defects.length) return ExitStatus.INTERRUPTED;
  return checks.every(isConfirmed) ? ExitStatus.PASSED : ExitStatus.FAILED;
}
