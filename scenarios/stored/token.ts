import { z } from 'zod';
import { REPAIRED } from '../../protocol/release/release.ts';
import { DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import type { RecordedPlan, RunPlan } from '../../sim/model/plan/plan.ts';
import { pastedToken } from '../explain/replay/pasted-token.ts';
import { unpackToken } from '../explain/replay/token.ts';
import { scenarioHash } from '../explain/replay/token-plan.ts';
import type { EnsembleReader, InputFiles } from '../format/ensemble-reader.ts';
import { UsageError } from '../io/errors.ts';
import { optionalText, texts, type TypeOf } from './fields.ts';
import { currentRelease } from './names.ts';
import { recordedRun } from './recorded.ts';

const runInputs = z.object({
  /** The user's scenario. The token has only its path, so a replay shows what an edit of the file changes. */
  scenario: optionalText,
  /** The hash of that scenario, with the ensemble of `config`. */
  hash: optionalText,
  /** Only with `config`: the hash of the scenario alone. */
  ownHash: optionalText,
  /** The factor by which `config` stretched the scenario. It keeps a lowered timeout from shortening the faults. */
  stretch: z.number().min(1).optional(),
  /** The whole scenario, if Zabsim has generated it. */
  text: optionalText,
  /** The seed draws the plan, as with `run --swarm`. */
  swarm: z.literal(true).optional(),
  /** The entries that Zabsim has added to the timeline. */
  added: texts.optional(),
  /** These two are the options of the command. They replace the ensemble and the release of the scenario. */
  config: optionalText,
  release: z.string().overwrite(currentRelease).optional(),
  /** The release of the scenario itself. */
  ownRelease: optionalText,
});

export const token = runInputs.extend({
  /** The id of the test whose code the run needs. Such a token has no `scenario`. */
  test: optionalText,
  /** The other arguments of a property as JSON, by position. An argument that JSON cannot hold is null. */
  others: z.record(z.string(), z.string().nullable()).optional(),
  /** Only for a hunt. `steady`: the program has failed in several rounds with these faults, and passed in none. */
  hunt: z.enum(['steady', 'flaky']).optional(),
});

/** Everything besides the seed from which the plan of a run is made. */
export type RunInputs = TypeOf<typeof runInputs>;
export type Token = TypeOf<typeof token> & { readonly recorded: RecordedPlan };

const packedFields = token.extend(recordedRun.partial({ promise: true, fingerprint: true }).shape);

/** Throws UsageError unless the token is as Zabsim has printed it. */
export function readToken(word: string): Token {
  const read = packedFields.safeParse(unpackToken(pastedToken(word)));
  if (!read.success)
    throw new UsageError('the token is incomplete or changed: copy the whole line from the log');
  const { seed, promise, rule, struck, version, build, fingerprint, real, java, ...inputs } = read.data;
  return { ...inputs, recorded: { seed, promise, rule, struck, version, build, fingerprint, real, java } };
}

/**
 * The plan of a token's scenario or test. Up to Zabsim 0.7.0, a token had no `ownRelease`, cores were unlimited, and a
 * scenario that named no release ran on the repaired model. A plan alone does not tell whether its release is named, so
 * unless told otherwise, the default one counts as not named.
 */
export const onRecordedRelease = (
  plan: RunPlan,
  token: Token,
  isNamed = plan.release !== DEFAULT_VERSION,
): RunPlan =>
  withRecordedSteps(
    token.ownRelease === undefined
      ? { ...plan, cpu: undefined, ...(!isNamed && { release: REPAIRED }) }
      : plan,
    token,
  );

/** The files from which a token's scenario is loaded. Up to Zabsim 0.8.0, a deployment's CPU limit had no effect. */
export function filesOfToken(files: InputFiles, { ownRelease, recorded }: Token): InputFiles {
  if (ownRelease !== undefined && recorded.build !== BUILD_OF_0_8_0) return files;
  const readers = (files.readers ?? []).map((reader): EnsembleReader => ({
    ...reader,
    read: (paths, open, launch) => reader.read(paths, open, { ...launch, ignoresCpuLimits: true }),
  }));
  return { ...files, readers };
}

/** The build of the released Zabsim 0.8.0. */
const BUILD_OF_0_8_0 = '4f65a1d0';

/**
 * Up to Zabsim 0.8.0, a step without `at` ran when its client started, and didn't wait for a session. Later builds may
 * still call themselves 0.8.0, so a token of that version is old only if its build or its scenario's hash says so.
 */
function withRecordedSteps(plan: RunPlan, { hash, ownHash, recorded }: Token): RunPlan {
  if (!plan.clients.some(({ activities }) => activities.some((step) => step.waitsForSession))) return plan;
  const clients = plan.clients.map((client) => ({
    ...client,
    activities: client.activities.map((step) => ({ ...step, waitsForSession: false })),
  }));
  const isOld = /^0\.[1-7]\./.test(recorded.version) || recorded.build === BUILD_OF_0_8_0;
  return isOld || scenarioHash({ ...plan, clients }) === (ownHash ?? hash) ? { ...plan, clients } : plan;
}
