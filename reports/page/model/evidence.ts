import { fromMs } from '../../../sim/kernel/time.ts';
import { isBroken, type PromiseResult, type StoryStep } from '../../../sim/trace/result.ts';
import { withCluesFirst } from '../../../sim/evidence/check-history.ts';
import { stepOrigins, stepText } from '../../../sim/evidence/history-steps.ts';
import { eventText } from '../../../sim/trace/event-kinds.ts';
import { type Party, ENVIRONMENT } from '../../../sim/trace/party.ts';
import type { TraceRecord } from '../../../sim/trace/trace.ts';
import { namesOf, type RecordedRun, reworded } from './recorded-run.ts';

/** A broken promise, with the events that led to it. */
export interface BrokenPromiseSteps {
  readonly promise: PromiseResult;
  readonly steps: readonly Step[];
}

/** An event that explains something, as a sentence with a position on the timeline. */
export interface Step {
  /** Counts from 1. */
  readonly number: number;
  readonly at: number;
  readonly party: Party;
  /** Undefined for what happens to the whole ensemble. */
  readonly who: string | undefined;
  readonly text: string;
  /** The source location and the session. */
  readonly origin?: string;
}

/** The earliest comes first, because the others mostly follow from it. */
export function evidenceOf(run: RecordedRun): readonly BrokenPromiseSteps[] {
  return (run.result?.promises ?? [])
    .filter(isBroken)
    .sort((a, b) => (a.atMs ?? Number.MAX_VALUE) - (b.atMs ?? Number.MAX_VALUE))
    .map(withCluesFirst)
    .map((promise) => ({
      promise,
      steps:
        promise.story !== undefined
          ? historySteps(promise.story.steps, run)
          : stepsOf(promise.sliceEvents ?? [], run),
    }));
}

export function stepsOf(records: readonly TraceRecord[], run: RecordedRun): readonly Step[] {
  const nameOf = namesOf(run);
  return records.map(({ at, party, event }, index) => ({
    number: index + 1,
    at,
    party,
    who: party === ENVIRONMENT ? undefined : nameOf(party),
    text: reworded(run, eventText(event, party, nameOf)),
  }));
}

export function historySteps(steps: readonly StoryStep[], run: RecordedRun): readonly Step[] {
  const origins = stepOrigins(steps);
  return steps.map((step, index) => ({
    number: index + 1,
    at: fromMs(step.atMs),
    party: run.parties.find(({ name }) => name === step.who)?.party ?? ENVIRONMENT,
    who: step.who,
    text: reworded(run, stepText(step)),
    origin: origins[index]?.join(' · ') ?? '',
  }));
}

const MOST_DIFFERENT = 5;

/** Only the first steps of each run that read differently. */
export function differentSteps(
  one: readonly Step[],
  other: readonly Step[],
): readonly [readonly Step[], readonly Step[]] {
  const without = (steps: readonly Step[], known: readonly Step[]): readonly Step[] =>
    steps
      .filter(({ who, text }) => !known.some((step) => step.who === who && step.text === text))
      .slice(0, MOST_DIFFERENT)
      .map((step, index) => ({ ...step, number: index + 1 }));
  return [without(one, other), without(other, one)];
}
