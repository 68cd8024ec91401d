/** Decides which edits to try for one failure, in which order, and when to stop. */
import type { Chain } from '../../../sim/model/trace/chain.ts';
import type { EditTrial, Trials } from '../../../sim/model/trace/trial.ts';
import { type Candidate, Clues } from './clues.ts';
import { defectTrial, mayBeDefect } from './defects.ts';
import { guesses, pointedScalings, withoutLinkedSteps, withoutLoad } from './document-edits.ts';
import type { Failure } from './failures.ts';
import {
  type FaultTrials,
  type Suspect,
  suspectsOf,
  TESTED,
  testFaults,
  without,
  withTestedFaults,
} from './needed-faults.ts';
import type { Reruns, Test } from './reruns.ts';
import { settingEdits } from './setting-edits.ts';
import { FailureTrials, isCertain } from './trials.ts';

/** A report has room for this many trials of one failure. Half of them are kept for settings. */
const MAX_TRIALS = 4;
const MAX_SETTINGS = 2;
/** The reruns that one failure may cost, apart from those for its faults. A failure of chance needs more seeds. */
const RERUNS = { certain: 9, chancy: 16, perFault: 2, ofDefect: 48 };
/** A small scenario may use this many events, whatever number of reruns that is. They take a fraction of a second. */
const MIN_EVENTS = 200_000;

type Found = Trials & Partial<Pick<Chain, 'links' | 'defect'>>;

export function* searchEdits(failure: Failure, reruns: Reruns): Test<Found> {
  const clues = new Clues(reruns.subject, failure);
  const trials = new FailureTrials(failure, reruns);
  const suspects = suspectsOf(failure, reruns.subject);
  // That a failure needs the only fault of its scenario is no news, so it's shown only if nothing else helps.
  const sole = clues.plan.timeline.length === 1 ? suspects.find(({ isLinked }) => isLinked) : undefined;
  const runs = (isCertain(failure) ? RERUNS.certain : RERUNS.chancy) + RERUNS.perFault * suspects.length;
  reruns.allow(runs, MIN_EVENTS);

  const load = yield* firstThatHelp([...withoutLoad(clues), ...withoutLinkedSteps(clues)], trials, 1);
  const ofFaults = sole ? yield* screenSole(sole, trials) : yield* testFaults(suspects, trials);
  const pointed = yield* firstThatHelp(
    [...settingEdits(clues), ...pointedScalings(clues)],
    trials,
    MAX_SETTINGS,
  );
  const isSolved = [...load, ...ofFaults.trials, ...pointed].some(isWhole);
  const guessed =
    isSolved || failure.of !== 'expectation' ? [] : yield* firstThatHelp(guesses(clues), trials, 1, pointed);
  const hasNews = [...load, ...pointed, ...guessed].some(isWhole);
  const isShown = sole && failure.of === 'expectation' && !hasNews;
  const last = isShown ? (yield* trials.run(without([sole]), true)).trial : undefined;
  const otherEdits = [...trials.unhelpful.values()];
  reruns.allow(RERUNS.ofDefect, MIN_EVENTS);
  // Slow replies point to no defect by themselves, so their search is skipped if something else explains them.
  const isExplained = failure.outage === undefined && [...load, ...ofFaults.trials].some(isWhole);
  const blamed = !isExplained && mayBeDefect(clues) ? yield* defectTrial(trials) : undefined;

  const causes = byEffect([...load, ...ofFaults.trials]);
  const settings = byEffect([...(blamed ? [blamed.trial] : []), ...pointed, ...guessed]).slice(
    0,
    MAX_SETTINGS,
  );
  const remedies = [...causes.slice(0, MAX_TRIALS - settings.length), ...settings, ...(last ? [last] : [])];
  const hasOtherCause = causes.some(isWhole);
  return {
    remedies: remedies.slice(0, MAX_TRIALS),
    ...(otherEdits.length > 0 && { otherEdits }),
    ...(failure.chain && { links: withTestedFaults(clues.links, ofFaults.tested, hasOtherCause) }),
    ...(failure.chain && blamed && { defect: blamed.defect }),
  };
}

function* screenSole(sole: Suspect, trials: FailureTrials): Test<FaultTrials> {
  const effect = yield* trials.screen(without([sole]));
  return { tested: new Map(effect === 'unknown' ? [] : [[sole, TESTED[effect]]]), trials: [] };
}

/** Tries the candidates in order until `count` of them have helped. It skips the edits of the `known` trials. */
function* firstThatHelp(
  candidates: readonly Candidate[],
  trials: FailureTrials,
  count: number,
  known: readonly EditTrial[] = [],
): Test<EditTrial[]> {
  const found: EditTrial[] = [];
  const topics = new Set(known.flatMap(({ replaces }) => replaces.map(({ key }) => key)));
  for (const { vary, topic } of candidates) {
    if (found.length === count) break;
    if (topics.has(topic)) continue;
    const { trial } = yield* trials.run({ vary });
    if (trial === undefined) continue;
    topics.add(topic);
    found.push(trial);
  }
  return found;
}

/** Whether the edit removes the failure for most seeds, and doesn't only shorten it. */
const isWhole = ({ tried }: EditTrial): boolean => 2 * tried.failed < tried.failedBefore;

const byEffect = (trials: readonly EditTrial[]): EditTrial[] =>
  trials.toSorted((a, b) => Number(isWhole(b)) - Number(isWhole(a)));
