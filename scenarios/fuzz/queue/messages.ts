import { createHash } from 'node:crypto';
import { z } from 'zod';
import { jsonIn } from '../../../sim/kernel/errors.ts';
import { CAMPAIGN, SUBJECT_DRAWS } from '../../stored/campaign.ts';
import { type FuzzOutcome, isOutcome } from '../../stored/failures.ts';
import { count, fits, objectOf, optionalText, text } from '../../stored/fields.ts';
import type { CampaignJudge } from '../campaign/judge.ts';
import { isKnownPoint } from '../coverage.ts';
import { STRATEGIES } from '../strategies.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import { MAX_BATCH } from '../campaign/batches.ts';
import type { Draws, WorkerLimits } from '../campaign/worker-jobs.ts';
import { seedIn } from '../campaign/guide.ts';

/**
 * The messages between campaigns and workers: a job and its result. Both are strings of JSON, because PostgreSQL's
 * `jsonb` would sort the keys of an object, and the draws of a seed depend on the order of a profile's weights.
 */

/** Raise this number when a message changes, because the id of the build does not cover this folder. */
const FORMAT = 9;

/**
 * Each build has its own queue, because another build makes other runs from the same seed. The name is a part of the
 * keys in the server, where a batch is called a portion.
 */
export const queueName = (code?: Code): string => `portions-${FORMAT}-${workerKind(code)}`;

/**
 * The hashes and versions of the code that runs need besides Zabsim, such as the classes of Java clients. They only
 * choose the queue: a worker has its code from its own command line, and never from a message.
 */
export type Code = object | undefined;

/** A hash of Zabsim's build and the code, which decide the runs. It is short, as PostgreSQL cuts connection names. */
export const workerKind = (code: Code): string =>
  code === undefined ? BUILD_ID : `x${hashOf(JSON.stringify([BUILD_ID, code])).slice(0, 8)}`;

export const isBuild = (kind: string): boolean => !kind.startsWith('x');

export interface Batch {
  readonly draws: Draws;
  readonly indexes: readonly number[];
  readonly limits: WorkerLimits;
}

/** A job of the queue. Its id ends with the hash of its data. */
export interface BatchJob {
  readonly id: string;
  readonly data: string;
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** `name` must differ from that of every other job. */
export function batchJob(name: string, batch: Batch): BatchJob {
  const data = JSON.stringify(batch);
  return { id: `${name}-${hashOf(data)}`, data };
}

const batch = objectOf<Batch>({
  draws: z.object({
    // The campaign has checked the profile, and the hash shows that it has not changed.
    profile: z.object({}),
    strategy: z.enum(STRATEGIES),
    seed: text,
    release: optionalText,
    allowsKnown: CAMPAIGN.allowsKnown,
    choice: z.object({ seed: text }).optional(),
    // A worker only compares the hashes in these fields with those of its own code, and opens none of the paths.
    ...SUBJECT_DRAWS,
  }),
  indexes: z.array(count).max(MAX_BATCH),
  limits: z.object({ timeoutMs: z.number().positive(), heapMb: z.int().positive() }),
});

/** Undefined if the job is not as a campaign has written it. */
export function batchIn(id: string, data: unknown): Batch | undefined {
  if (typeof data !== 'string' || !id.endsWith(`-${hashOf(data)}`)) return undefined;
  const read = jsonIn(data);
  return fits(batch, read) ? read : undefined;
}

export const resultMessage = (outcomes: readonly FuzzOutcome[]): string => JSON.stringify(outcomes);

/** These fields of a result are dropped at any depth, because they have paths on the machine of the worker. */
const withoutPaths = (key: string, value: unknown): unknown =>
  ['file', 'folder', 'saved'].includes(key) ? undefined : value;

/** Undefined unless the result has one outcome for each run of the batch. */
export function outcomesIn(
  result: unknown,
  { draws, indexes }: Batch,
  judge: CampaignJudge,
): readonly FuzzOutcome[] | undefined {
  const outcomes = typeof result === 'string' ? jsonIn(result, withoutPaths) : undefined;
  if (!Array.isArray(outcomes) || !outcomes.every((outcome) => isOutcome(outcome, judge.notes)))
    return undefined;
  if (outcomes.length !== indexes.length || !outcomes.every(hasKnownCoverage)) return undefined;
  const isOfRun = ({ index, seed }: FuzzOutcome, at: number): boolean =>
    index === indexes[at] && seed === seedIn(draws, index);
  return outcomes.every(isOfRun) ? outcomes : undefined;
}

const hasKnownCoverage = ({ coverage }: FuzzOutcome): boolean => Object.keys(coverage).every(isKnownPoint);
