/** Turns a plan into the inputs of a token, and a token into its plan. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import { NEWEST } from '../../../protocol/release/versions.ts';
import { currentName, REPAIRED } from '../../../protocol/release/release.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { partyNamesOf } from '../../../sim/plan/text/names.ts';
import { type LoadResult, loadText } from '../../format/loader.ts';
import { compileEntries } from '../../format/requested-faults.ts';
import { recordedRun } from '../../format/recorded.ts';
import { writeScenario } from '../../format/scenario.ts';
import { timelineEntryText } from '../../format/timeline.ts';
import { UsageError } from '../../io/errors.ts';
import { joinPath, NO_FILES } from '../../io/files.ts';
import { type RunInputs, type Token, unpackToken } from './token.ts';

/** The name that error messages use for the scenario in a token. */
export const IN_TOKEN = 'the token';

const tokenSchema = z.object({
  ...recordedRun.partial({ promise: true, fingerprint: true }).shape,
  scenario: z.string().optional(),
  hash: z.string().optional(),
  ownHash: z.string().optional(),
  stretch: z.number().min(1).optional(),
  text: z.string().optional(),
  swarm: z.literal(true).optional(),
  added: z.array(z.string()).optional(),
  config: z.string().optional(),
  release: z.string().overwrite(currentName).optional(),
  ownRelease: z.string().optional(),
  test: z.string().optional(),
  others: z.record(z.string(), z.string().nullable()).optional(),
  hunt: z.enum(['steady', 'flaky']).optional(),
});

/** Throws UsageError unless the token is as Zabsim has printed it. */
export function readToken(word: string): Token {
  const read = tokenSchema.safeParse(unpackToken(word));
  if (!read.success)
    throw new UsageError('the token is incomplete or changed: copy the whole line from the log');
  const { seed, promise, rule, struck, version, build, fingerprint, real, java, ...inputs } = read.data;
  return { ...inputs, recorded: { seed, promise, rule, struck, version, build, fingerprint, real, java } };
}

/** The hash of a scenario is short, because it only has to reveal an edit, and every digit lengthens the token. */
const HASH_DIGITS = 6;

export const scenarioHash = (plan: RunPlan): string =>
  createHash('sha256').update(writeScenario(plan)).digest('hex').slice(0, HASH_DIGITS);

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
export function generatedPlan({ text = '', recorded }: Token): LoadResult {
  // The loader needs the version that wrote the token, because words of the format may have changed their meaning.
  const isWhole = recordedRun.safeParse(recorded).success;
  const loaded = loadText(
    IN_TOKEN,
    isWhole ? `${text}recorded: ${JSON.stringify(recorded)}\n` : text,
    NO_FILES,
  );
  return loaded.ok ? { ...loaded, plan: { ...loaded.plan, recorded } } : loaded;
}

/**
 * The plan of a token's scenario or test. Up to Zabsim 0.7.0, one that named no release ran on the repaired model.
 * A plan alone does not tell whether its release is named, so by default the newest one counts as not named.
 */
export const onRecordedRelease = (
  plan: RunPlan,
  { ownRelease }: Token,
  isNamed = plan.release !== NEWEST,
): RunPlan => (isNamed || ownRelease !== undefined ? plan : { ...plan, release: REPAIRED });

export function withAddedEntries(plan: RunPlan, entries: readonly string[]): LoadResult {
  const read = compileEntries(IN_TOKEN, plan, entries);
  if (!read.ok) return read;
  return { ok: true, plan: { ...plan, timeline: [...plan.timeline, ...read.faults] }, warnings: [] };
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

function scenariosBelow(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => joinPath(folder, name))
      .sort((a, b) => (a < b ? -1 : 1));
  } catch {
    return [];
  }
}
