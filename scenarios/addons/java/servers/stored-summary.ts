/** What journals and reports store of the runs on real servers. */
import { z } from 'zod';
import {
  count,
  duration,
  listOf,
  objectOf,
  optionalText,
  text,
  texts,
  type TypeOf,
} from '../../../stored/fields.ts';
import { uncontrolledCalls } from '../../../stored/tested.ts';
import type { FactDifference, Parting } from './comparison.ts';
import type { FieldDifference } from './transcript.ts';

/** The probes of `changes` that the API comparison or the runs have reached. */
const reached = listOf(count).optional();

/** The first of `count` differences of one kind. In a campaign, `own` is of the patch and `other` of the baseline. */
export interface ApiDifference extends FieldDifference {
  readonly subject: string;
  readonly count: number;
}

const apiComparison = z.object({
  reached,
  requests: count,
  differences: listOf(objectOf<ApiDifference>({ subject: text, field: text, own: text, other: text, count })),
  /** Why not everything was compared. */
  incomplete: optionalText,
  /** A short scenario that shows the differences. */
  file: optionalText,
  /** From these a worker makes that scenario again: the releases of both builds, and the folders of its stops. */
  excerpt: z.object({ releases: texts, folders: texts }).optional(),
});
export type ApiComparison = TypeOf<typeof apiComparison>;

/** The kinds of facts, the weightiest first. */
export const FACT_KINDS = [
  'promise',
  'expectation',
  'answer',
  'trigger',
  'outage',
  'sessions',
  'synchronization',
] as const;

const factValue = text.or(z.number());

const fact = objectOf<FactDifference>({
  kind: z.enum(FACT_KINDS),
  subject: text,
  server: optionalText,
  real: factValue,
  simulated: listOf(factValue),
});

const difference = fact.and(
  z.object({
    /** Each of several rounds has this difference. */
    stable: z.boolean(),
    index: count,
    seed: text,
    /** The scenario and its folder. These two are missing if the worker of a queue has made the run. */
    file: optionalText,
    folder: optionalText,
    rounds: count,
    parting: objectOf<Parting>().optional(),
    lagMs: duration,
  }),
);
export type RealDifference = TypeOf<typeof difference>;

/** An exception that has ended a thread. It breaks no promise by itself. */
const uncaught = z.object({
  /** The innermost frame of ZooKeeper's code. */
  frame: text,
  /** What became of the thread in the first of the runs, which has the number `index`. */
  state: text,
  index: count,
  runs: count,
});
export type Uncaught = TypeOf<typeof uncaught>;

/** The calls to files and sockets that the surveys have listed. */
const callTotals = z.object({
  /** How many runs were to strike a call. */
  runs: count,
  places: count,
  /** The numbers of the places at which a call has failed or hung. */
  struck: listOf(count),
});
export type CallTotals = TypeOf<typeof callTotals>;

/** The numbers of the runs in which the patch has had the situation more times than the baseline, and fewer times. */
const tally = z.object({
  situation: text,
  more: listOf(count),
  fewer: listOf(count),
});
export type SituationTally = TypeOf<typeof tally>;

/** Of one run, or of all. */
export const realTotals = z.object({
  reached,
  rounds: count,
  differences: listOf(difference),
  /** How many runs were also made on the baseline, and how many of these had another fingerprint there. */
  compared: count.optional(),
  changed: count.optional(),
  /** The situations in which the builds have differed. */
  tallies: listOf(tally).optional(),
  uncaught: listOf(uncaught).optional(),
  uncontrolled: uncontrolledCalls.optional(),
  /** Why the servers of some run were not inspected. */
  notInspected: optionalText,
  /** In how many runs a tried recovery was not judged, because it had the sign of a known defect. */
  partlyInspected: count.optional(),
  /** Only if some run was to strike a call. */
  calls: callTotals.optional(),
});
export type RealTotals = TypeOf<typeof realTotals>;

const build = z.object({
  paths: texts,
  servers: z.object({ zookeeper: text, jars: text, properties: texts.optional() }),
});

export const realReport = realTotals.extend({
  ...build.shape,
  baseline: build.optional(),
  changes: listOf(z.object({ file: text, line: count, branches: count })).optional(),
  tour: apiComparison.optional(),
});
