/** Turns a plan into the inputs of a token, and a token into its plan. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { type LoadResult, loadText } from '../../format/loader.ts';
import { type Edit, IN_TOKEN } from '../../format/edits.ts';
import { writeScenario } from '../../format/scenario.ts';
import { timelineEntryText } from '../../format/timeline.ts';
import { joinPath, NO_FILES } from '../../io/files.ts';
import { findFiles } from '../../io/find-files.ts';
import { textToHash } from '../../stored/hashed-text.ts';
import { recordedRun } from '../../stored/recorded.ts';
import type { RunInputs, Token } from '../../stored/token.ts';

/** The hash of a scenario is short, because it only has to reveal an edit, and every digit lengthens the token. */
const HASH_DIGITS = 6;

export const scenarioHash = (plan: RunPlan): string =>
  createHash('sha256')
    .update(textToHash(writeScenario(plan), plan))
    .digest('hex')
    .slice(0, HASH_DIGITS);

/** The inputs for a generated scenario: the whole plan, without the parts that do not influence its run. */
export const generatedInputs = (plan: RunPlan): RunInputs => ({
  text: writeScenario({ ...plan, description: '', recorded: undefined }),
});

/** The entries after the first `ownFaults` of the timeline, as the text of a scenario file. */
export const addedEntries = (plan: RunPlan, ownFaults: number): readonly string[] =>
  plan.timeline
    .slice(ownFaults)
    .map((entry) => timelineEntryText(entry, plan.durationMs, partyNamesOf(plan)));

/** Loads the scenario in a token. A token may come from anybody, so that scenario may read no file. */
export function generatedPlan({ text = '', recorded }: Token, edits: readonly Edit[] = []): LoadResult {
  // With `recorded`, the text is migrated like a failure file.
  const isWhole = recordedRun.safeParse(recorded).success;
  const loaded = loadText(
    IN_TOKEN,
    isWhole ? `${text}recorded: ${JSON.stringify(recorded)}\n` : text,
    NO_FILES,
    edits,
  );
  return loaded.ok ? { ...loaded, plan: { ...loaded.plan, recorded } } : loaded;
}

/** Tests in JavaScript, with Maven and with Gradle save their failed runs below these folders. */
const FOLDERS_OF_TESTS = ['.zabsim/failures', 'target/zabsim', 'build/zabsim'];

/** Finds the file that a failed test has saved, by its fingerprint. Only the test itself can run its code. */
export function savedRunOf({ recorded: { fingerprint } }: Token): string | undefined {
  if (fingerprint === undefined) return undefined;
  return FOLDERS_OF_TESTS.flatMap(scenariosBelow).find((file) =>
    readFileSync(file, 'utf8').includes(fingerprint),
  );
}

const scenariosBelow = (folder: string): readonly string[] =>
  findFiles(folder, '**/*.yaml').map((path) => joinPath(folder, path));
