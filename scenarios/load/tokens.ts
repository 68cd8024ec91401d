/** Loads the plan of a token (the word with which a log names a failed run) that was given in place of a scenario. */
import { splitVariant } from '../format/variants.ts';
import { DISK } from '../io/files.ts';
import { existsSync } from 'node:fs';
import { generatedPlan, IN_TOKEN, savedRunOf } from '../explain/replay/token-plan.ts';
import { resemblesToken } from '../explain/replay/pasted-token.ts';
import { isToken } from '../explain/replay/token.ts';
import { namedPath } from '../format/library.ts';
import { type LoadResult, loadScenario, onEnsembleOf } from '../format/loader.ts';
import { UsageError } from '../io/errors.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';
import { type Token, onRecordedRelease, readToken } from '../stored/token.ts';

/** Reads a word as a token. Undefined if it is no token, or if a file has that name. */
export function tokenIn(word: string): Token | undefined {
  if (!(isToken(word) || resemblesToken(word)) || existsSync(word)) return undefined;
  const token = readToken(word);
  if (token.test !== undefined) return withoutCode(token);
  const scenario = token.scenario && splitVariant(token.scenario, DISK).scenario;
  if (scenario !== undefined && !existsSync(scenario) && namedPath(scenario) === undefined)
    throw new UsageError(
      `the token is of a run of ${scenario}, and there is no such file; run the command in the folder in which the job ran`,
    );
  return token;
}

/** Resolves the token of a user's test to the file that the test has saved, or else to the plan in the token. */
function withoutCode(token: Token): Token {
  const scenario = savedRunOf(token);
  if (scenario !== undefined) return { recorded: token.recorded, scenario };
  if (token.text !== undefined) return token;
  throw new UsageError(
    "the token is of a test, and only the test can run its code; run the test's command from the log in this folder first, which saves the run",
  );
}

export function loadOfToken(
  token: Token,
  { config, release }: Pick<Token, 'config' | 'release'>,
  files: InputFiles,
): LoadResult {
  const nameOrPath = token.scenario ?? IN_TOKEN;
  const loaded =
    token.scenario === undefined ? generatedPlan(token) : loadNamed(token, token.scenario, files);
  if (config === undefined) return loaded;
  const moved = onEnsembleOf(config, { nameOrPath, loaded, stretch: stretchOf(token) }, files, release);
  // Moving a plan to another ensemble drops `recorded`, but a token of `zabsim hunt` still needs it.
  return moved.ok && token.hunt !== undefined
    ? { ...moved, plan: { ...moved.plan, recorded: token.recorded } }
    : moved;
}

function loadNamed(token: Token, scenario: string, files: InputFiles): LoadResult {
  const loaded = loadScenario(scenario, files);
  if (!loaded.ok) return loaded;
  return { ...loaded, plan: onRecordedRelease(loaded.plan, token, loaded.namedRelease !== undefined) };
}

/** The factor by which the scenario's times were scaled to fit the zoo.cfg of `--config`; 1 if there was none. */
export const stretchOf = ({ config, stretch }: Token): number | undefined =>
  config === undefined ? 1 : stretch;
