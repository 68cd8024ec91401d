/** A step is one sentence of a story. Other modules offer steps, and this one chooses those that the story keeps. */
import { joinNeighbours } from '../../kernel/join-neighbours.ts';
import type { RuleId } from './rules.ts';
import type { Moment, Recording } from '../recording.ts';
import { whatHappened } from './sentences.ts';

/** How much a story needs a step. */
export const Weight = {
  /** The step only gives background. */
  context: 1,
  /** The step changed the state or the knowledge of a server or client in the story. */
  change: 2,
  /** Without the step, the story makes no sense. */
  key: 3,
  /** The other steps refer to this one, for example to the proposal of the txn. */
  subject: 4,
} as const;
export type Weight = (typeof Weight)[keyof typeof Weight];

export interface Step {
  readonly moment: Moment;
  /** What the party of the moment did. */
  readonly did: string;
  readonly weight: Weight;
  /** The rule of Zab that the step violates, or true if the finding of a checker names the rule. */
  readonly violates?: RuleId | true | undefined;
  /** The moments at which other parties did the same, just before. */
  readonly also?: readonly Moment[];
}

/** The steps for these events, with their usual sentences. Undefined entries are skipped. */
export function offered(
  run: Recording,
  byWeight: { readonly [Name in keyof typeof Weight]?: readonly (Moment | undefined)[] },
): readonly Step[] {
  return (['key', 'change', 'context'] as const).flatMap((name) =>
    (byWeight[name] ?? []).flatMap((moment) => {
      const did = moment && whatHappened(run, moment);
      return moment === undefined || did === undefined ? [] : { moment, did, weight: Weight[name] };
    }),
  );
}

/** The same steps with more words at the end of their sentences, and with the rule that they violate, if any. */
export const withMore = (
  steps: readonly Step[],
  more: string,
  violates?: Step['violates'],
): readonly Step[] => steps.map((step) => ({ ...step, did: step.did + more, violates }));

/** A step of this weight is kept only while fewer than this many steps of the same or a greater weight are kept. */
const ROOM: Readonly<Record<Weight, number>> = { 1: 6, 2: 9, 3: 11, 4: Infinity };

/**
 * Chooses the most needed steps, and returns them in the order of the trace. If several offers describe one event, the
 * first one gives the words, so the most specific offer must come first.
 */
export function chosen(offers: readonly Step[]): readonly Step[] {
  const byMoment = new Map<Moment, Step>();
  for (const step of offers) {
    const first = byMoment.get(step.moment) ?? step;
    byMoment.set(step.moment, step.weight > first.weight ? { ...first, weight: step.weight } : first);
  }
  const steps = together(withoutRepetitions([...byMoment.values()].sort(byIndex)));
  const firstViolation = steps.find(({ violates }) => violates !== undefined);
  const worth = (step: Step): Weight => (step === firstViolation ? Weight.subject : step.weight);
  // At equal weight, steps near the first violation win, as they explain it, and steps near the end, as they show harm.
  const centre = firstViolation === undefined ? steps.length : steps.indexOf(firstViolation);
  const distances = new Map(
    steps.map((step, place) => [step, Math.min(Math.abs(place - centre), 2 * (steps.length - 1 - place))]),
  );
  const distance = (step: Step): number => distances.get(step) ?? 0;
  return steps
    .toSorted((a, b) => worth(b) - worth(a) || distance(a) - distance(b))
    .filter((step, place) => place < ROOM[worth(step)])
    .sort(byIndex);
}

const byIndex = (a: Step, b: Step): number => a.moment.index - b.moment.index;

/** Keeps only the first and the last of the steps in which one party does the same thing. */
function withoutRepetitions(steps: readonly Step[]): readonly Step[] {
  const keyOf = ({ moment, did }: Step): string => `${moment.party} ${did}`;
  const firsts = new Map(steps.toReversed().map((step) => [keyOf(step), step]));
  const lasts = new Map(steps.map((step) => [keyOf(step), step]));
  return steps.filter((step) => step === firsts.get(keyOf(step)) || step === lasts.get(keyOf(step)));
}

/** Several servers can share a step for these events, because the sentences have no "its". */
const SHARED: ReadonlySet<string> = new Set([
  'crashed',
  'elected',
  'epochWritten',
  'reconfigured',
  'configurationWritten',
  'logFlushed',
  'connectFailed',
  'voteChanged',
]);

/** Merges consecutive steps in which different servers do the same into one, at the time of the last. */
const together = (steps: readonly Step[]): readonly Step[] =>
  joinNeighbours(steps, (before, step): Step | undefined => {
    const also = [...(before.also ?? []), before.moment];
    const isAlike =
      before.did === step.did && before.violates === step.violates && SHARED.has(step.moment.event.type);
    if (!isAlike || also.some(({ party }) => party === step.moment.party)) return undefined;
    return { ...step, also, weight: before.weight > step.weight ? before.weight : step.weight };
  });
