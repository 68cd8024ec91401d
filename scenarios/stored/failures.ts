/** The outcome of a run and its failures, as journals, reports and the messages of a queue have them. */
import { z } from 'zod';
import { SEVERITIES } from '../../sim/model/catalogues/harm.ts';
import type { Chain, CheckStory } from '../../sim/model/trace/chain.ts';
import type { LibraryDefect } from '../../sim/model/trace/java-evidence.ts';
import type { BrokenBy, PromiseResult } from '../../sim/model/trace/result.ts';
import type { Course } from '../explain/replay/recording.ts';
import type { Regression } from '../fuzz/campaign/report.ts';
import { tested } from './tested.ts';
import {
  count,
  counts,
  duration,
  fits,
  listOf,
  mark,
  objectOf,
  optionalText,
  text,
  texts,
  type TypeOf,
} from './fields.ts';

const sentences = listOf(z.object({ text }));

const links = listOf(z.object({ atMs: duration, text, place: optionalText, copies: texts.optional() }));

const chain = objectOf<Chain>({
  links,
  origin: z.object({ shape: text }).optional(),
  rules: sentences,
  remedies: sentences,
});

const story = objectOf<CheckStory>({
  awaits: texts,
  steps: listOf(z.object({ atMs: duration, text, who: optionalText, place: optionalText })),
  place: optionalText,
  total: count,
});

const upgrade = z.discriminatedUnion('outcome', [
  z.object({ release: text, outcome: z.literal('kept'), seeds: count }),
  z.object({ release: text, outcome: z.literal('broken'), seed: text, promise: text }),
  z.object({ release: text, outcome: z.literal('undecided') }),
]);

const brokenBy = objectOf<BrokenBy>({
  defects: texts,
  upgrades: listOf(upgrade.and(z.object({ flag: optionalText }))).optional(),
  workarounds: texts.optional(),
  twin: z
    .object({
      release: optionalText,
      broken: texts,
      steps: z.object({ firstDifferenceMs: duration, own: links, twin: links }).optional(),
    })
    .optional(),
});
const setting = z.custom<NonNullable<PromiseResult['givenUpBy']>>((name) => typeof name === 'string');

const tally = z.object({ seeds: count, failed: count });
/** For each build: with how many seeds it has run a shrunk scenario, and with how many of these it has failed. */
const rerunCounts = z.object({ patch: tally, baseline: tally });
export type RerunCounts = TypeOf<typeof rerunCounts>;

/** What one run tells about the cause of a failure. */
export const attribution = z.object({
  /** Which builds had the failure in this run. Without a baseline: `known` if known defects explain it. */
  origin: z.enum(['patch', 'baseline', 'both', 'known']).optional(),
  /** The known defects of ZooKeeper that explain the failure. */
  defects: texts.optional(),
  /** The known defect of the Java clients' library that explains the failure. */
  libraryDefect: objectOf<LibraryDefect>({ id: text, title: text, workaround: text }).exactOptional(),
  givenUpBy: setting.exactOptional(),
});
export type Attribution = TypeOf<typeof attribution>;

/** Explains a failure: what its shrunk run means for users, and which known defects are responsible. */
const explanation = z.object({
  harm: z.enum(SEVERITIES).exactOptional(),
  meaning: text.exactOptional(),
  /** One line with the message of your failed check, the missed deadline, or the value that was repeated. */
  message: optionalText,
  /** Missing if the release has no known defects. */
  brokenBy: brokenBy.optional(),
  /** The setting that waives the promise, as `forceSync=no` waives durability. */
  givenUpBy: setting.exactOptional(),
  /** Why the search for the defects has no result. */
  unexplained: optionalText,
  /** The limit that has ended the shrinking early. Only `time` makes the file depend on the machine. */
  shrinkingCut: z.enum(['time', 'work']).optional(),
  /** Only for servers in Java: the known defects that violate the same rule, and the folder with the logs and data. */
  suspects: texts.optional(),
  folder: optionalText,
  /** Only with Java: whether the failed run was the same when a new JVM repeated it. */
  repeatable: z.boolean().optional(),
  /** Only for a user's scenario: the added faults of the shrunk run as sentences. */
  faults: texts.optional(),
  /** The lines of the evidence of the shrunk run. */
  details: texts.optional(),
  /** The line of your code at which the shrunk run failed. */
  place: optionalText,
  /** The story or the chain of causes of the shrunk run. */
  chain: chain.optional(),
  /** For a check of your code: what the clients did in the shrunk run before it failed. */
  story: story.optional(),
  /** If the shrunk run breaks a step rule (a check of a single decision): the promises that the run breaks later. */
  goesOnToBreak: texts.optional(),
  /** The checker's sentences: its verdict on a check of your code, and what it saw of a client that hangs. */
  clues: texts.optional(),
  /** Lines of evidence. A short report shows those with the lowest ranks. */
  excerpt: listOf(z.object({ text, rank: duration })).optional(),
  /** The repeat token and the fingerprint of the saved run. */
  token: optionalText,
  fingerprint: optionalText,
  /** The first line of the saved run's own report. Only if it does not follow from `harm` and `meaning`. */
  headline: optionalText,
  /** Only if two builds are compared: how often each build failed when the shrunk scenario was rerun. */
  trial: rerunCounts.optional(),
  /** Set if this run executes the scenario that reproduces a fixed issue of ZooKeeper, or a variation of it. */
  scenarioOf: z.object({ issue: text, title: text }).optional(),
  /** The lines of the patch that ran before the failure, and an exception that a server logged before it. */
  changedLines: texts.optional(),
  exception: z.object({ server: text, stack: texts }).optional(),
});
export type DefectExplanation = TypeOf<typeof explanation>;

/** The file of a failure, and the defects that are responsible for the failure. */
export const savedFailure = explanation.extend({ file: text });
export type SavedFailure = TypeOf<typeof savedFailure>;

/** A promise that a run has broken, with the evidence of its first violation. */
export const brokenPromise = z.object({
  ...attribution.shape,
  ...explanation.shape,
  /** What was broken. The name becomes a part of the name of a file. */
  promise: text.regex(/^[\w-]+$/),
  /** The lines of the evidence before shrinking. */
  evidence: texts,
  rule: text.exactOptional(),
  /** The signature, written as `PROMISE/RULE(FACTS)`. Failures with the same one probably show the same defect. */
  shape: text,
  /** A worker that cannot repeat its runs saves them itself. Such a failure is not shrunk. */
  saved: savedFailure.optional(),
});
export type BrokenPromise = TypeOf<typeof brokenPromise>;

export const regression = z.union([
  objectOf<Regression>({ file: text, state: z.literal('failing'), ...brokenPromise.shape }),
  objectOf<Regression>({ file: text, state: text.refine((state) => state !== 'failing') }),
]);

/** The outcome of one run of a campaign: plain data that a worker can send. */
const outcome = z.object({
  /** What a worker has noted about the run for the judge and the guide. */
  real: objectOf<object>().optional(),
  /** The number of the run in the campaign, from 0. */
  index: count,
  /** The seed of the simulation. */
  seed: text,
  kind: z.enum(['kept', 'broken', 'threw', 'hung', 'outOfMemory']),
  /** Omits a promise that no longer applied because of a fault outside the fault model. */
  broken: listOf(brokenPromise),
  /** Why a promise was not judged, if one was not. That alone does not make the run a failure. */
  notJudged: optionalText,
  /** How often the run reached each coverage point, without zeros. */
  coverage: counts,
  events: count,
  virtualMs: duration,
  wallMs: duration,
  /** The message, if the run threw an error. */
  error: optionalText,
  /** The error says that the user's program cannot run in Zabsim. That ends the campaign. */
  isRefused: mark,
  /** What the run has tested. Set only for a user's scenario. */
  tested: tested.optional(),
  /** Only if the run repeats a failure file: how it went, to be compared with the run that the file records. */
  course: objectOf<Course>().optional(),
});
export type FuzzOutcome = TypeOf<typeof outcome>;

/** `notes` is the schema of what the workers of this kind of campaign note about a run. */
export const isOutcome = (value: unknown, notes: z.ZodType): value is FuzzOutcome =>
  fits(outcome, value) &&
  (value.kind === 'broken') === value.broken.length > 0 &&
  fits(notes.optional(), value.real);

/** Takes only the fields of an explanation, and leaves out the plans and results beside them. */
export const explanationIn = (failure: DefectExplanation = {}): DefectExplanation =>
  Object.fromEntries(
    Object.entries(failure).filter(([name, value]) => name in explanation.shape && value !== undefined),
  );
