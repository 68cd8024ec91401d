import { fromMs, type Micros, micros } from '../../../sim/kernel/time.ts';
import type { Chain, ChainLink, StoryStep } from '../../../sim/model/trace/chain.ts';
import { type ExpectationResult, isBroken, type PromiseResult } from '../../../sim/model/trace/result.ts';
import { withWaitsInHistory } from '../../../sim/explain/code/check-history.ts';
import { bestSteps, SHOWN_STEPS, stepOrigins, stepText } from '../../../sim/explain/code/history-steps.ts';
import { eventText } from '../../../sim/model/trace/event-kinds.ts';
import { type Party, ENVIRONMENT } from '../../../sim/model/trace/party.ts';
import type { TraceRecord } from '../../../sim/model/trace/trace.ts';
import { linkText } from '../../text/explanations/link-text.ts';
import { namesOf, type RecordedRun, reworded, withoutYaml } from './recorded-run.ts';
import type { Story } from './stories.ts';

/** A broken promise or a missed expectation, with the steps that explain it. */
export interface FailureEvidence {
  readonly promise?: PromiseResult;
  readonly missed?: ExpectationResult;
  readonly chain: Chain | undefined;
  /** The moment of the failure, if it has one. */
  readonly at: Micros | undefined;
  /** The links of the chain. Without links, they are the history of the failed check. */
  readonly steps: readonly EvidenceStep[];
  /** Is set if the chain is the story of a promise. */
  readonly story?: Story;
}

/** An event that explains something, as a sentence with a position on the timeline. */
export interface EvidenceStep {
  /** Counts from 1. */
  readonly number: number;
  readonly at: Micros;
  readonly party: Party;
  /** Undefined for what happens to the whole ensemble, and if the text is a whole sentence. */
  readonly who: string | undefined;
  readonly text: string;
  /** The source location and the session. */
  readonly origin?: string;
  /** In a story, this is the first step that violates a rule. */
  readonly isViolation?: true;
}

/**
 * The failures of a run. Those that the terminal reports come first, in its order. Of the others, promises come before
 * expectations, and earlier failures before later ones, which mostly follow from them.
 */
export function evidenceOf(run: RecordedRun): readonly FailureEvidence[] {
  const told = new Set(run.stories?.flatMap(({ others }) => others));
  const broken = (run.result?.promises ?? []).filter((one) => isBroken(one) && !told.has(one.name));
  const subjects = run.findings?.map(({ subject }) => subject) ?? [];
  const rankOf = (failure: FailureEvidence): number =>
    [...subjects, subjectOf(failure)].indexOf(subjectOf(failure));
  return [
    ...broken.map((promise) => promiseEvidence(withWaitsInHistory(promise), run)).sort(byTime),
    ...explainedMisses(run)
      .map(({ missed, chain }) => ({
        missed,
        chain,
        at: fromMs(chain.atMs),
        steps: chainSteps(chain.links, run),
      }))
      .sort(byTime),
  ].sort((a, b) => rankOf(a) - rankOf(b));
}

/** The `subject` of the `Finding` that reports this failure. */
export const subjectOf = ({ promise, missed }: FailureEvidence): string =>
  promise?.name ?? missed?.text ?? '';

const byTime = (a: FailureEvidence, b: FailureEvidence): number =>
  (a.at ?? Number.MAX_VALUE) - (b.at ?? Number.MAX_VALUE);

function promiseEvidence(promise: PromiseResult, run: RecordedRun): FailureEvidence {
  const { chain, story, atMs = chain?.atMs } = promise;
  const known = { promise, chain, at: atMs === undefined ? undefined : fromMs(chain?.atMs ?? atMs) };
  const told = run.stories?.find((one) => one.promise === promise.name);
  if (hasLinks(chain)) return { ...known, steps: chainSteps(chain.links, run), ...(told && { story: told }) };
  return { ...known, steps: historySteps(bestSteps(story?.steps ?? [], SHOWN_STEPS), run) };
}

export const hasLinks = (chain: Chain | undefined): chain is Chain => (chain?.links.length ?? 0) > 0;

/** The missed expectations that have a chain. */
export function explainedMisses({
  result,
}: RecordedRun): readonly { readonly missed: ExpectationResult; readonly chain: Chain }[] {
  if (result === undefined) return [];
  return result.expectations.flatMap((missed) =>
    missed.met || missed.chain === undefined ? [] : { missed, chain: missed.chain },
  );
}

export const chainSteps = (links: readonly ChainLink[], run: RecordedRun): readonly EvidenceStep[] =>
  links.map((link, index) => ({
    number: index + 1,
    at: micros(Math.min(run.end, fromMs(link.atMs))),
    party: partyOfLink(link, run),
    who: undefined,
    text: withoutYaml(run, linkText(link)),
    origin: placeInCode(link, run),
    ...(link.isViolation && { isViolation: true }),
  }));

/**
 * The index of the step that the reader looks at. Several steps may have the same time, so `chosen` wins if it is at
 * `moment`. Otherwise it is the last step up to `moment`, or the first step if none has happened yet.
 */
export function presentStep(
  steps: readonly EvidenceStep[],
  moment: number,
  chosen: number | undefined,
): number {
  if (chosen !== undefined && steps[chosen]?.at === moment) return chosen;
  return Math.max(
    0,
    steps.findLastIndex(({ at }) => at <= moment),
  );
}

/** A fault is marked on the lane of its first target. */
const partyOfLink = ({ proof, fault }: ChainLink, run: RecordedRun): Party =>
  fault === undefined ? partyNamed(proof.who, run) : (run.faults?.[fault]?.targets[0] ?? ENVIRONMENT);

const partyNamed = (who: string | undefined, { parties }: RecordedRun): Party =>
  parties.find(({ name }) => name === who)?.party ?? ENVIRONMENT;

/** The link's place in the code. Scenario lines are dropped: the page runs a rewritten copy with other line numbers. */
const placeInCode = ({ place = '' }: ChainLink, { request }: RecordedRun): string =>
  place.startsWith(`${request.scenario}:`) || /\.ya?ml:\d/.test(place) ? '' : place;

export function stepsOf(records: readonly TraceRecord[], run: RecordedRun): readonly EvidenceStep[] {
  const nameOf = namesOf(run);
  return records.map(({ at, party, event }, index) => ({
    number: index + 1,
    at,
    party,
    who: party === ENVIRONMENT ? undefined : nameOf(party),
    text: reworded(run, eventText(event, party, nameOf)),
  }));
}

export function historySteps(steps: readonly StoryStep[], run: RecordedRun): readonly EvidenceStep[] {
  const origins = stepOrigins(steps);
  return steps.map((step, index) => ({
    number: index + 1,
    at: fromMs(step.atMs),
    party: partyNamed(step.who, run),
    who: step.who,
    text: reworded(run, stepText(step)),
    origin: origins[index]?.join(' · ') ?? '',
  }));
}

const MAX_DIFFERENT = 5;

/** For each of two runs, the first few steps whose text the other run does not have. */
export function differentSteps(
  one: readonly EvidenceStep[],
  other: readonly EvidenceStep[],
): readonly [readonly EvidenceStep[], readonly EvidenceStep[]] {
  const without = (steps: readonly EvidenceStep[], known: readonly EvidenceStep[]): readonly EvidenceStep[] =>
    steps
      .filter(({ who, text }) => !known.some((step) => step.who === who && step.text === text))
      .slice(0, MAX_DIFFERENT)
      .map((step, index) => ({ ...step, number: index + 1 }));
  return [without(one, other), without(other, one)];
}
