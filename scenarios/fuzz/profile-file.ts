import { ACTION_KINDS, NO_ADDITIONS, PROFILE, PROFILES, type Profile } from './generator/profiles.ts';
import { RUN_KINDS } from './generator/run-kinds.ts';
import { MAX_TICKS } from './generator/settings.ts';
import { DISK, type FileReader } from '../io/files.ts';
import { sortProblems, toProblem, type Problem } from '../io/problem.ts';
import { ignoredRules } from '../format/ignored-rules.ts';
import { validate } from '../format/yaml/validate.ts';
import { YamlSource } from '../format/yaml/yaml-source.ts';
import { z } from 'zod';
import { WORKLOAD_NAMES } from './generator/clients.ts';
import { share, wholeMs } from '../format/yaml/quantities.ts';

/**
 * Reads profile files. A profile describes the runs of a campaign (reports/manual/fuzzing-reference.md). A key
 * that the file omits has the value of the extended profile. A key that it gives replaces that value as a whole.
 */
const wholeNumber = (min: number, max: number): z.ZodInt => {
  const error = `a whole number from ${min} to ${max}`;
  return z.int({ error }).min(min, { error }).max(max, { error });
};

const weight = wholeNumber(1, 1000);

/** The schema of a mapping from some of these words to their weights. */
const weights = <Word extends string>(words: readonly Word[]) => {
  const shape = Object.fromEntries(words.map((word) => [word, weight.exactOptional()]));
  return z
    .strictObject(shape as Record<Word, z.ZodExactOptional<z.ZodInt>>, {
      error: 'each with its weight: { … : 3 }',
    })
    .refine((mapping) => Object.keys(mapping).length > 0, {
      error: 'one of them or more',
      when: ({ issues }) => issues.length === 0,
    });
};

/**
 * The schema of numbers with their weights, such as `{ 3: 12, 5: 6 }`, or of one fixed number. Runs shrink to the first
 * number in the result, so numbers below `simplest` are sorted last.
 */
const counts = (min: number, max: number, simplest = min) =>
  z
    .union([
      wholeNumber(min, max).transform((count): Counts => [[1, count]]),
      weights(Array.from({ length: max - min + 1 }, (_, i) => String(min + i))).transform(
        (mapping): Counts => {
          const numbers = Object.entries(mapping).map(([count, one]) => [one, Number(count)] as const);
          const isLate = (count: number): number => (count < simplest ? 1 : 0);
          return numbers.toSorted(([, a], [, b]) => isLate(a) - isLate(b) || a - b);
        },
      ),
    ])
    .describe('Numbers by their weights, or one number.');
type Counts = readonly (readonly [weight: number, count: number])[];

/** The schema of a range such as `5s..25s`. A single value stands for both ends. */
const range = (bound: z.ZodType<number, string>, expected: string) =>
  z
    .union([z.string(), z.number()], { error: expected })
    .transform((written, context): readonly [from: number, to: number] => {
      const ends = String(written)
        .split('..')
        .map((end) => bound.safeParse(end));
      const refuse = (message: string): never => {
        context.addIssue({ code: 'custom', message });
        return z.NEVER;
      };
      for (const end of ends) if (!end.success) return refuse(end.error.issues[0]?.message ?? expected);
      const [from = NaN, to = from] = ends.map((end) => end.data);
      if (ends.length > 2) return refuse(expected);
      return from <= to ? [from, to] : refuse('two ends, the lesser first');
    });

const REQUESTS = 'two whole numbers: 4..40';
const wholeSeconds = wholeMs.refine((ms) => ms % 1000 === 0, { error: 'a time of whole seconds' });
const requests = z.string().transform(Number).pipe(wholeNumber(1, 800));
const percent = share
  .transform((part) => Math.round(part * 100 * 1000) / 1000)
  .refine((whole) => Number.isInteger(whole), { error: 'a whole percentage' });

const profileSchema = z
  .strictObject({
    extends: z.enum(PROFILES, { error: `one of ${PROFILES.join(', ')}` }).default('default'),
    participants: counts(1, 9, 3).exactOptional(),
    observers: counts(0, 4).exactOptional(),
    groups: percent.exactOptional(),
    serverIds: percent.exactOptional(),
    duration: range(wholeSeconds, 'two times: 5s..25s').exactOptional(),
    clients: wholeNumber(1, 8).exactOptional(),
    requests: range(requests, REQUESTS).exactOptional(),
    workloads: z
      .array(z.enum(WORKLOAD_NAMES), { error: `a list of ${WORKLOAD_NAMES.join(', ')}` })
      .min(1, { error: 'one workload or more' })
      .exactOptional(),
    actions: wholeNumber(0, 200).exactOptional(),
    core: weights(ACTION_KINDS).exactOptional(),
    kinds: counts(1, 16).exactOptional(),
    faults: weights(ACTION_KINDS).exactOptional(),
    limits: percent.exactOptional(),
    tickTime: z
      .array(wholeMs, { error: 'a list of times' })
      .min(1, { error: 'one time or more' })
      .exactOptional(),
    snapCount: z
      .array(wholeNumber(2, 1_000_000), { error: 'a list of numbers' })
      .min(1, { error: 'one number or more' })
      .exactOptional(),
    lastZxids: percent.exactOptional(),
    lastXids: percent.exactOptional(),
    world: percent.exactOptional(),
    lastRestarts: percent.exactOptional(),
    lateStarts: percent.exactOptional(),
    lastingFaults: percent.exactOptional(),
    stalls: percent.exactOptional(),
    dns: percent.exactOptional(),
    calls: percent.exactOptional(),
    priorities: percent.exactOptional(),
    reconfigs: percent.exactOptional(),
    features: percent.exactOptional(),
    constants: percent.exactOptional(),
    explorers: percent.exactOptional(),
    load: percent.exactOptional(),
    stories: weights(RUN_KINDS).exactOptional(),
    steps: z.enum(['judged', 'ignored'], { error: '`judged` or `ignored`' }).exactOptional(),
    ignoredRules: ignoredRules.exactOptional(),
  })
  .meta({ title: 'Zabsim profile', description: 'What the runs of a fuzzing campaign are like.' });

type WrittenProfile = z.output<typeof profileSchema>;

/** Profile file → Profile, with every mistake that is in it. */
export type ProfileResult =
  | { readonly ok: true; readonly profile: Profile }
  | { readonly ok: false; readonly problems: readonly Problem[] };

export function loadProfile(path: string, files: FileReader = DISK): ProfileResult {
  const file = files.read(path);
  if (!file.ok) {
    const message = `can't read the profile: ${file.reason}`;
    return refuse([
      toProblem({ file: path, line: 1, column: 1 }, message, file.expected ?? 'a profile file'),
    ]);
  }
  const source = YamlSource.parse(path, file.text);
  if (!(source instanceof YamlSource)) return refuse(source);
  const written = validate(source, profileSchema);
  if (Array.isArray(written)) return refuse(written);
  const profile = profileOf(written);
  if (isTooShort(profile)) return refuse([tooShort(source)]);
  return fits(profile) ? { ok: true, profile } : refuse([tooLong(profile, source)]);
}

/** Extra clients, and run kinds other than `mixed`, need time to begin. */
const SHORTEST_WITH_ADDITIONS_MS = 3000;

const isTooShort = ({ duration, stories, explorers, load }: Profile): boolean =>
  duration[0] < SHORTEST_WITH_ADDITIONS_MS &&
  (explorers + load > 0 || Object.keys(stories).some((kind) => kind !== 'mixed'));

const tooShort = (source: YamlSource): Problem =>
  source.problem(
    ['duration'],
    'the fault phase is too short for `explorers`, `load` and `stories` other than mixed',
    `a duration of at least ${SHORTEST_WITH_ADDITIONS_MS / 1000}s`,
  );

const longestOf = ({ tickTime }: Profile): number => Math.max(...tickTime) * MAX_TICKS;

/** Whatever is drawn, one of the ticks is long enough for the fault phase. */
const fits = (profile: Profile): boolean => profile.duration[1] <= longestOf(profile);

function tooLong(profile: Profile, source: YamlSource): Problem {
  const key = source.at(['duration']) === undefined ? 'tickTime' : 'duration';
  const message = `a fault phase of ${profile.duration[1] / 1000}s has more than ${MAX_TICKS} of the longest tickTime`;
  const expected = `a duration of ${Math.floor(longestOf(profile) / 1000)}s at most, or a longer tickTime`;
  return source.problem([key], message, expected);
}

const refuse = (problems: readonly Problem[]): ProfileResult => ({
  ok: false,
  problems: sortProblems(problems),
});

/** A file with one of these keys gets no extra clients and only `mixed` runs, unless it asks for others. */
const OWN_WORKLOAD = ['duration', 'clients', 'requests', 'workloads', 'actions', 'core', 'faults'] as const;

/**
 * Applies a profile file to the profile that it extends. If the file has `faults` and no `core`, these faults are the
 * `core` too. With `reconfigs: 0` there are no `reshuffle` runs, unless the file asks for them. Runs that inject faults
 * into method calls would ignore what a file says, so it has to ask for them too. Addresses change only in a file that
 * asks for it, because they do not in many ensembles.
 */
function profileOf({ extends: base, ...changes }: WrittenProfile): Profile {
  const isOwn = OWN_WORKLOAD.some((key) => key in changes);
  const { reshuffle: _reshuffle, ...withoutReconfigs } = PROFILE[base].stories;
  return {
    ...PROFILE[base],
    dns: 0,
    ...(changes.reconfigs === 0 && { stories: withoutReconfigs }),
    ...(Object.keys(changes).length > 0 && { calls: 0 }),
    ...(isOwn && NO_ADDITIONS),
    ...(changes.faults && { core: changes.faults }),
    ...changes,
  };
}
