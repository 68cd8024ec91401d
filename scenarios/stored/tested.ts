/** What the runs of a campaign around a user's scenario have tested, and how these runs are drawn. */
import { z } from 'zod';
import type { RecordedClasses } from '../../sim/model/plan/plan.ts';
import type { SwallowedError, UncontrolledCall } from '../../sim/model/trace/java-evidence.ts';
import type { PartOutcome } from '../../sim/model/trace/outcome.ts';
import type { UnreachableAddress } from '../../sim/model/trace/unreachable.ts';
import type { ClientUsage } from '../fuzz/added-faults/setting.ts';
import { type ObservedSteps, STEP_KINDS } from '../fuzz/added-faults/steps.ts';
import type { Struck } from '../fuzz/added-faults/struck.ts';
import type { Trial } from '../series/sabotages.ts';
import type { Reliance } from '../series/work.ts';
import {
  count,
  counts,
  duration,
  fits,
  flag,
  listOf,
  objectOf,
  optionalText,
  text,
  texts,
  type TypeOf,
} from './fields.ts';

const JUDGED = {
  name: text,
  outcome: text,
  why: optionalText,
  witness: optionalText,
  controls: z.object({ rankBefore: count }).optional(),
  measured: z.object({ ms: z.number().optional() }).optional(),
  index: count.optional(),
  runs: count.optional(),
};

const parts = listOf(
  objectOf<PartOutcome>({ kind: text, ...JUDGED, subjects: listOf(z.object(JUDGED)).optional() }),
);

/** A reviver for JSON.parse. Up to Zabsim 0.8.0, only its name showed that a part is about a client's lookups. */
export function migrateParts(key: string, value: unknown): unknown {
  if (key !== 'parts' || !fits(parts, value)) return value;
  return value.map((part) => {
    const client = part.kind === 'clients' ? /^how (.+) finds its servers$/.exec(part.name)?.[1] : undefined;
    return client === undefined ? part : { ...part, lookupsOf: client };
  });
}

export const uncontrolledCalls = listOf(objectOf<UncontrolledCall>({ call: text, place: text }));

/** What one or more runs have shown besides their failures. `index` is the lowest of their numbers. */
export const tested = z.object({
  index: count,
  /** The result of each promise, check and expectation. It is `notTested` if none of the runs has tested it. */
  parts,
  uncontrolled: uncontrolledCalls,
  /** The run with the most Java calls that Zabsim does not control, if there are any. In a tie, the first run. */
  leastControlled: z.object({ index: count, calls: count, fingerprint: text }).exactOptional(),
  /** Whether the run of `leastControlled` was the same in a new JVM. Missing if that was not tried. */
  repeatable: flag,
  swallowed: listOf(objectOf<SwallowedError>({ error: text, place: text })).exactOptional(),
  unshared: texts.exactOptional(),
  /** Up to Zabsim 0.8.0, this stood for `noticesNothing` in a Java test that had only assertions. */
  cannotFail: flag,
  /** The sabotages that were tried: extra runs that each break one thing on which the Java code relies. */
  sabotages: listOf(objectOf<Trial>({ sabotage: text, noticedBy: texts.optional() })).exactOptional(),
  /** The user's test has passed in all runs of `sabotages`, although it should have failed in one. */
  noticesNothing: flag,
  unreachable: listOf(
    objectOf<UnreachableAddress>({ client: text, address: text, hint: text }),
  ).exactOptional(),
  /** In how many runs each kind of added fault took effect. Missing if an older build has made one of the runs. */
  faults: counts.optional(),
  /** Counts of the faults that were generated and took effect. Missing if an older build has made one of the runs. */
  struck: objectOf<Struck>({ drawn: count, faults: count, steps: texts }).exactOptional(),
});
export type Tested = TypeOf<typeof tested>;

const step = z.object({
  event: text,
  fields: z.object({}),
  kind: z.enum(STEP_KINDS),
  occurrences: listOf(z.object({ count, atMs: count, idleMs: count })),
});

/** All that decides a scenario's runs, besides the seed. It has no paths, so a queue's worker can safely accept it. */
export const scenarioDraws = z.object({
  /** The scenario as a file that needs no other file. */
  text,
  /** The length of the fault-free period at the end, in which no faults are added. */
  calmMs: count,
  /** The session timeout of each client. */
  sessionsMs: listOf(duration),
  java: objectOf<RecordedClasses>({ classes: text, jdk: text }).optional(),
  /** Only with Java clients: whether each one uses ZooKeeper, and which other clients it talks to. */
  habits: listOf(
    objectOf<ClientUsage>({ name: text, usesZooKeeper: z.boolean(), partners: texts }),
  ).optional(),
  /**
   * The steps that clients were seen to make, as targets for faults. Missing with `--one-at-a-time` or in old files.
   */
  observations: listOf(
    objectOf<ObservedSteps>({ steps: listOf(step), sessionMs: duration, overlapMs: duration }),
  ).optional(),
  /** Only with `--one-at-a-time`: the times in which the scenario has no failure of its own. */
  gaps: listOf(z.object({ fromMs: count, toMs: count })).optional(),
});
export type ScenarioDraws = TypeOf<typeof scenarioDraws>;

export const fuzzedScenario = z.object({
  draws: scenarioDraws,
  /** The hash of the scenario's text. */
  hash: text,
  /** The release that the scenario runs. */
  release: optionalText,
  /** This field and the next five are as the user has given them. */
  scenario: text,
  config: optionalText,
  classPath: optionalText,
  maven: texts.optional(),
  calmMs: count.optional(),
  allowsKnown: z.literal(true).or(texts).optional(),
  /** The checks that no run can test, because the scenario is too short. */
  outOfReach: parts,
  /** Cautions about what else the runs cannot show. They do not fail the campaign. */
  remarks: texts.optional(),
  /** The features that the code of Java clients relies on, such as watches, as seen in the run without added faults. */
  reliance: listOf(z.custom<Reliance>((name) => typeof name === 'string')).optional(),
});
export type FuzzedScenario = TypeOf<typeof fuzzedScenario>;
