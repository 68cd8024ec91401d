/** A step is one event of a story. Other modules offer steps, and this one ranks them by how much they matter. */
import { joinNeighbours } from '../../kernel/join-neighbours.ts';
import type { Moment, Recording } from '../recording.ts';
import { type Observed, type Reading, sentencesOf } from './readings.ts';
import type { RuleId } from './rules.ts';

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

export interface Step extends Observed {
  readonly weight: Weight;
  /** The rule of Zab that the step violates, or true if the finding of a checker names the rule. */
  readonly violates?: RuleId | true | undefined;
}

/** The steps for these events. Undefined entries are skipped. */
export const offered = (byWeight: {
  readonly [Name in keyof typeof Weight]?: readonly (Moment | undefined)[];
}): readonly Step[] =>
  (['subject', 'key', 'change', 'context'] as const).flatMap((name) =>
    (byWeight[name] ?? []).flatMap((moment) => (moment ? { moment, weight: Weight[name] } : [])),
  );

/** A step that the story needs, with its readings and the rule that it violates, if any. */
export const keyStep = (moment: Moment, readings: readonly Reading[], violates?: Step['violates']): Step => ({
  moment,
  weight: Weight.key,
  readings,
  violates,
});

/** A step of this weight is kept only while fewer than this many steps of the same or a greater weight are kept. */
const ROOM: Readonly<Record<Weight, number>> = { 1: 6, 2: 9, 3: 11, 4: Infinity };

/**
 * The steps that a story may show, the most needed first. If several offers have one event, the first one gives the
 * readings, so the most specific offer must come first.
 */
export function ranked(run: Recording, offers: readonly Step[]): readonly Step[] {
  const byMoment = new Map<Moment, Step>();
  for (const step of offers) {
    const first = byMoment.get(step.moment) ?? step;
    byMoment.set(step.moment, step.weight > first.weight ? { ...first, weight: step.weight } : first);
  }
  const texts = new Map([...byMoment].map(([moment, step]) => [moment, sentencesOf(run, step).join()]));
  const steps = together(withoutRepetitions([...byMoment.values()].sort(byIndex), texts), texts);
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
    .filter((step, place) => place < ROOM[worth(step)]);
}

export const byIndex = (a: Pick<Step, 'moment'>, b: Pick<Step, 'moment'>): number =>
  a.moment.index - b.moment.index;

type Texts = ReadonlyMap<Moment, string>;

/** Keeps only the first and the last of the steps in which one party does the same thing. */
function withoutRepetitions(steps: readonly Step[], texts: Texts): readonly Step[] {
  const keyOf = ({ moment }: Step): string => `${moment.party} ${texts.get(moment)}`;
  const firsts = new Map(steps.toReversed().map((step) => [keyOf(step), step]));
  const lasts = new Map(steps.map((step) => [keyOf(step), step]));
  return steps.filter((step) => step === firsts.get(keyOf(step)) || step === lasts.get(keyOf(step)));
}

/** Merges consecutive steps in which different parties do the same into one, at the time of the last. */
const together = (steps: readonly Step[], texts: Texts): readonly Step[] =>
  joinNeighbours(steps, (before, step): Step | undefined => {
    const also = [...(before.also ?? []), before.moment];
    const isAlike = texts.get(before.moment) === texts.get(step.moment) && before.violates === step.violates;
    if (!isAlike || !SHARED.has(step.moment.event.type)) return undefined;
    if (also.some(({ party }) => party === step.moment.party)) return undefined;
    return { ...step, also, weight: before.weight > step.weight ? before.weight : step.weight };
  });

/** The events that several servers often have in a row. */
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
