import { createHash } from 'node:crypto';
import { z } from 'zod';
import { SITUATION_NAMES } from '../coverage.ts';
import type { Profile } from '../generator/profiles.ts';
import type { FuzzOutcome } from '../run-one.ts';
import { STRATEGIES } from '../strategies.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import { MAX_BATCH } from '../campaign/batches.ts';
import type { Draws, WorkerLimits } from '../campaign/worker-jobs.ts';
import type { Tested } from '../campaign/tested.ts';
import { isTested } from '../campaign/json-checks.ts';
import { seedIn } from '../campaign/guide.ts';
import type { Target } from '../campaign/judge.ts';

/**
 * The messages between campaigns and workers: a job and its result. Both are strings of JSON, because PostgreSQL's
 * `jsonb` would sort the keys of an object, and the draws of a seed depend on the order of a profile's weights.
 */

/** Raise this number when a message changes, because the id of the build does not cover this folder. */
const FORMAT = 7;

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

/** Workers of the same kind make the same runs. The kind is short, because PostgreSQL cuts the names of connections. */
export const workerKind = (code: Code): string =>
  code === undefined ? BUILD_ID : `x${hashOf(JSON.stringify([BUILD_ID, code])).slice(0, 8)}`;

export const isBuild = (kind: string): boolean => !kind.startsWith('x');

/** The real servers of a campaign without their paths, which differ between machines. */
export const serversIn = (real: (Target & { readonly baseline?: Target | undefined }) | undefined): Code =>
  real && [real.servers, real.baseline?.servers];

export const codeWith = (java: Code, real: Target | undefined): Code =>
  real === undefined ? java : [java, serversIn(real)];

export const codeOf = ({ around, real }: Draws): Code => codeWith(around?.java, real);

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

const count = z.int().nonnegative();
const ms = z.number().nonnegative();

const batchSchema = z.object({
  draws: z.object({
    // The campaign has checked the profile, and the hash shows that it has not changed.
    profile: z.custom<Profile>((value) => typeof value === 'object' && value !== null),
    strategy: z.enum(STRATEGIES),
    seed: z.string(),
    release: z.string().exactOptional(),
    // A worker only compares the servers with its own, and opens none of the paths.
    real: z
      .looseObject({ paths: z.array(z.string()), releases: z.array(z.string()), rounds: count })
      .exactOptional(),
    choice: z.looseObject({ seed: z.string() }).exactOptional(),
    around: z
      .object({
        text: z.string(),
        calmMs: count,
        sessionsMs: z.array(ms),
        java: z.object({ classes: z.string(), jdk: z.string() }).exactOptional(),
        habits: z
          .array(
            z.object({
              name: z.string(),
              usesZooKeeper: z.boolean(),
              entersSections: z.boolean(),
              partners: z.array(z.string()),
              fakeCalls: z.record(z.string(), z.int().positive()).exactOptional(),
            }),
          )
          .exactOptional(),
        gaps: z.array(z.object({ fromMs: count, toMs: count })).exactOptional(),
      })
      .exactOptional(),
  }),
  indexes: z.array(count).max(MAX_BATCH),
  limits: z.object({ timeoutMs: z.number().positive(), heapMb: z.int().positive() }),
});

/** Undefined if the job is not as a campaign has written it. */
export const batchIn = (id: string, data: unknown): Batch | undefined =>
  typeof data === 'string' && id.endsWith(`-${hashOf(data)}`) ? parsed(data, batchSchema) : undefined;

const brokenPromiseSchema = z.object({
  // The name of a promise becomes a part of the name of a file.
  promise: z.string().regex(/^[\w-]+$/),
  evidence: z.array(z.string()),
  rule: z.string().exactOptional(),
  shape: z.string(),
  origin: z.enum(['patch', 'baseline', 'both', 'known']).exactOptional(),
  defects: z.array(z.string()).exactOptional(),
  libraryDefect: z.object({ id: z.string(), title: z.string(), workaround: z.string() }).exactOptional(),
});

const factValue = z.union([z.string(), z.number()]);

/** This schema drops `file` and `folder`, because they are on the machine of the worker. */
const differenceSchema = z.object({
  kind: z.enum(['promise', 'expectation', 'trigger', 'outage', 'sessions', 'synchronization']),
  subject: z.string(),
  server: z.string().exactOptional(),
  real: factValue,
  simulated: z.array(factValue),
  stable: z.boolean(),
  index: count,
  seed: z.string(),
  rounds: count,
  parting: z.looseObject({}).exactOptional(),
  lagMs: ms,
});

/** Further fields reach the judge as they are. */
const realTotalsSchema = z.looseObject({
  rounds: count,
  differences: z.array(differenceSchema),
  uncaught: z
    .array(z.object({ frame: z.string(), state: z.string(), index: count, runs: count }))
    .exactOptional(),
  uncontrolled: z.array(z.object({ call: z.string(), place: z.string() })).exactOptional(),
});

const outcomesSchema = z.array(
  z
    .object({
      index: count,
      seed: z.string(),
      kind: z.enum(['kept', 'broken', 'threw', 'hung', 'outOfMemory']),
      broken: z.array(brokenPromiseSchema),
      coverage: z.record(
        z.string().refine((name) => SITUATION_NAMES.includes(name)),
        count,
      ),
      notJudged: z.string().exactOptional(),
      events: count,
      virtualMs: ms,
      wallMs: ms,
      error: z.string().exactOptional(),
      isRefused: z.literal(true).exactOptional(),
      real: realTotalsSchema.exactOptional(),
      tested: z.custom<Tested>(isTested).exactOptional(),
    })
    .refine(({ kind, broken }) => (kind === 'broken') === broken.length > 0),
);

export const resultMessage = (outcomes: readonly FuzzOutcome[]): string => JSON.stringify(outcomes);

/** Undefined unless the result has one outcome for each run of the batch. */
export function outcomesIn(result: unknown, { draws, indexes }: Batch): readonly FuzzOutcome[] | undefined {
  const outcomes = typeof result === 'string' ? parsed(result, outcomesSchema) : undefined;
  const isOfRun = ({ index, seed }: FuzzOutcome, at: number): boolean =>
    index === indexes[at] && seed === seedIn(draws, index);
  return outcomes?.length === indexes.length && outcomes.every(isOfRun) ? outcomes : undefined;
}

function parsed<Value>(text: string, schema: z.ZodType<Value>): Value | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
