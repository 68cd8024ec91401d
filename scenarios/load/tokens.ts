/** Loads the plan of a token (the word with which a log names a failed run) that was given in place of a scenario. */
import { existsSync } from 'node:fs';
import { resemblesToken } from '../explain/replay/pasted-token.ts';
import { generatedInputs, generatedPlan, savedRunOf } from '../explain/replay/token-plan.ts';
import { isToken } from '../explain/replay/token.ts';
import { type Edit, IN_TOKEN, type Overrides, overrideEdits, TOKEN_ORIGIN } from '../format/edits.ts';
import type { InputFiles } from '../format/ensemble-reader.ts';
import { namedPath } from '../format/library.ts';
import { type LoadResult, loadScenario, withPlanEdits } from '../format/loader.ts';
import { parseVariantName, type VariantName, variantNameText } from '../format/variant-name.ts';
import { variantEdits, variantsOf } from '../format/variants.ts';
import { BadInput, UsageError } from '../io/errors.ts';
import { NO_FILES } from '../io/files.ts';
import { filesOfToken, readToken, type Token } from '../stored/token.ts';

/** Reads a word as a token. Undefined if it is no token, or if a file has that name. */
export function tokenIn(word: string): Token | undefined {
  if (!(isToken(word) || resemblesToken(word)) || existsSync(word)) return undefined;
  const token = readToken(word);
  return token.test === undefined ? token : withoutCode(token);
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

/** The token whose scenario has the edits of `--vary`. Reports of the edited run print it instead of the flags. */
export function variedToken(token: Token, vary: readonly string[], files: InputFiles): Token {
  const name =
    token.scenario === undefined
      ? { scenario: IN_TOKEN, choices: [] }
      : parseVariantName(token.scenario, files);
  const [variant, other] = variantsOf(name, vary, token.scenario === undefined ? NO_FILES : files);
  if (variant === undefined || other !== undefined || token.swarm === true)
    throw new UsageError(
      "--vary can't compare variants of a token; save its run first, with `zabsim replay TOKEN --save FILE`",
    );
  if (token.scenario !== undefined) return { ...token, scenario: variantNameText(variant) };
  const loaded = generatedPlan(token, variantEdits(variant, NO_FILES));
  if (!loaded.ok) throw new BadInput(loaded.problems);
  return { ...token, ...generatedInputs(loaded.plan) };
}

/** Loads the scenario that a token names (`variant`) or contains, without the faults that the token adds. */
export function loadOfToken(
  token: Token,
  variant: VariantName | undefined,
  overrides: Overrides,
  given: InputFiles,
): LoadResult {
  const files = filesOfToken(given, token);
  const edits = overrideEdits(overrides).map((edit) =>
    edit.kind === 'ensemble' ? { ...edit, stretch: stretchOf(token) } : edit,
  );
  const loaded =
    variant === undefined
      ? withPlanEdits(IN_TOKEN, generatedPlan(token), files, edits)
      : loadScenario(existing(variant.scenario), files, [...recordedEdits(variant, files), ...edits]);
  // Moving a plan to another ensemble drops `recorded`, but a token of `zabsim hunt` still needs it.
  return loaded.ok && token.hunt !== undefined
    ? { ...loaded, plan: { ...loaded.plan, recorded: token.recorded } }
    : loaded;
}

function existing(scenario: string): string {
  if (existsSync(scenario) || namedPath(scenario) !== undefined) return scenario;
  throw new UsageError(
    `the token is of a run of ${scenario}, and there is no such file; run the command in the folder in which the job ran`,
  );
}

/** The edits of a token's variant. Flags may override them, as they may override everything else in a token. */
const recordedEdits = (variant: VariantName, files: InputFiles): readonly Edit[] =>
  variantEdits(variant, files).map((edit) => ({ ...edit, origin: { ...edit.origin, by: TOKEN_ORIGIN.by } }));

/** The factor by which the scenario's times were scaled to fit the zoo.cfg of `--config`; 1 if there was none. */
export const stretchOf = ({ config, stretch }: Token): number | undefined =>
  config === undefined ? 1 : stretch;
