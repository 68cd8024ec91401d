/** Saves a failed run of a test as a failure file, which `replay` and `view` can open. */
import { hash } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { basename, dirname, relative } from 'node:path';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { DEFAULT_FAILURES, joinPath, withSlashes } from '../../../scenarios/io/files.ts';
import { CannotWrite, canonicalPath, writeWhole, writing } from '../../../scenarios/io/whole-file.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { repeatCommand } from '../../text/run/reproduce.ts';
import type { RunningTest } from '../runners/running-test.ts';
import { LOADED_FILES } from '../loaded-plan.ts';
import { REPEAT } from './repeat-token.ts';

interface SavedRun {
  readonly scenario: string;
  readonly seed: string;
  readonly fingerprint: string;
}

export const NEEDS_FILE = '# needs the saved file';

/** Saves the failure file, and says where. A write error becomes a line, so that it does not hide the failure. */
export function savedLines(plan: RunPlan, file: SavedRun, test: RunningTest): string {
  const header = `From the test: ${test.currentTestName ?? plan.name}\nThe same run (fingerprint ${file.fingerprint}): ${repeatCommand('run', file)}`;
  try {
    writing(file.scenario, () => mkdirSync(dirname(file.scenario), { recursive: true }));
    writeWhole(file.scenario, writeScenario(plan, header));
  } catch (error) {
    if (!(error instanceof CannotWrite || error instanceof UsageError)) throw error;
    return `  the run was not saved: ${error.message}`;
  }
  const view = repeatCommand('view', plan.recorded?.seed === file.seed ? { scenario: file.scenario } : file);
  return `  saved  ${file.scenario}\n  view   ${view}  ${NEEDS_FILE}`;
}

export const fromHere = (path: string): string => withSlashes(relative('', path));

/**
 * Returns one path per test and promise. While fast-check shrinks, each failure overwrites the file, so the smallest
 * one remains. Tests without a name get one file per run, so that they do not overwrite each other's files.
 * A failure file that the test replays is kept, and the new failure gets another name.
 */
export function failureFilePath(run: string, test: RunningTest, promise = 'test'): string {
  const id = JSON.stringify([fromHere(test.testPath ?? process.argv[1] ?? ''), test.currentTestName ?? run]);
  const pathOf = (text: string): string =>
    joinPath(
      test.folder ?? '',
      DEFAULT_FAILURES,
      `${hash('sha256', text).slice(0, 8)}-${fileName(promise)}.yaml`,
    );
  const { [REPEAT]: given = '' } = process.env;
  const repeated = existsSync(given) ? canonicalPath(given) : '';
  let path = pathOf(id + basename(repeated));
  while (LOADED_FILES.has(canonicalPath(path))) path = pathOf(path);
  return path;
}

/** The user's own checks may have any name, so characters that are unsafe in a file name are replaced. */
const fileName = (promise: string): string => promise.toLowerCase().replace(/[^a-z0-9]+/g, '-');
