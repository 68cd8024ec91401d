/** The first lines of a report about real servers. */
import { type PartOutcome, untestedIn } from '../../../sim/trace/outcome.ts';
import { partText } from '../outcome-text.ts';
import { knownDefectOf } from '../../../scenarios/history/known-defect.ts';
import {
  changesVerdict,
  type Fact,
  factsOf,
  NEVER_FIRED,
  NOT_JUDGED,
} from '../../../scenarios/apps/real-servers/comparison.ts';
import { LOST_WRITES, type Observation } from '../../../scenarios/apps/real-servers/observation.ts';
import type { Round } from '../../../scenarios/apps/real-servers/rounds.ts';
import { counted, cutList, listed } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { worstOf } from '../../../sim/catalogues/harm.ts';
import { isBroken, type PromiseResult } from '../../../sim/trace/result.ts';
import { fixedText, versionsText } from '../../../scenarios/history/defect-releases.ts';
import { harmWords } from '../harm-text.ts';
import { hasOtherAnswer } from '../result-text.ts';
import { sameHarmText } from '../history/record-text.ts';
import { realServersText, suspectsText, unknownReleaseText, unrepeatableText } from './words.ts';

/** The rounds of one scenario. There is at least one. */
export interface Trial {
  readonly plan: RunPlan;
  readonly rounds: readonly Round[];
  /** The last round has been compared with all simulated runs. */
  readonly last: Round;
  /** The parts that no round has tested. */
  readonly untested: readonly PartOutcome[];
}

/** The promise that a failure file or the scenario of a known defect is about. */
const askedPromise = ({ recorded, history }: RunPlan): string | undefined =>
  recorded?.promise ?? history?.breaks;

export const breaks = ({ result }: Observation, promise: string | undefined): boolean =>
  result.promises.some((one) => one.name === promise && isBroken(one));

/** On some releases, a defect breaks another promise than its scenario states. Its sign then tells. */
export const shows = ({ observed, signs }: Round, promise: string, issue: string | undefined): boolean =>
  breaks(observed, promise) || signs.some(({ defect }) => defect === issue);

/** One sentence: what happened on the real servers, and whether the simulator says the same. */
export function answerText(trial: Trial): string {
  const { rounds, last } = trial;
  const { text, holds } = outcomeOf(trial);
  const real = rounds.filter(({ observed }) => holds(observed)).length;
  const simulated = last.simulated.filter(holds).length;
  const happened = `${realServersText(last)}: ${text} in ${real} of ${counted(rounds.length, 'round')}`;
  const seeds = `${simulated} of ${counted(last.simulated.length, 'seed')}`;
  const isAlways = simulated === last.simulated.length;
  const alike = `${happened}, as in the simulator${isAlways ? '' : ` with ${seeds}`}`;
  if (rounds.every(({ agrees }) => agrees)) return `${alike}.`;
  const isAlike = simulated > 0 && (real === rounds.length || !isAlways);
  const other = rounds.some(({ differences }) => differences.some(changesVerdict))
    ? 'other promises or expectations differ'
    : rounds.some(hasOtherAnswer)
      ? 'an answer differs'
      : 'the outages are very different';
  return isAlike ? `${alike}, but ${other}.` : `${happened}, but in the simulator with ${seeds}.`;
}

interface Outcome {
  readonly text: string;
  readonly holds: (run: Observation) => boolean;
}

/**
 * The weightiest thing that happened: the promise in question, another promise, a split brain, a void promise,
 * an expectation, or nothing bad.
 */
function outcomeOf({ plan, rounds, untested: [untested] }: Trial): Outcome {
  const results = rounds.map(({ observed }) => observed.result);
  const isSplit = ({ result }: Observation): boolean => result.splitBrains !== undefined;
  const broken = results
    .flatMap(({ promises }) => promises.filter(isBroken))
    .toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))
    .map(({ name }) => name);
  const promise = broken.find((name) => name === askedPromise(plan)) ?? broken[0];
  if (promise !== undefined) return brokenOutcome(promise, rounds);
  if (rounds.some(({ observed }) => isSplit(observed)))
    return { text: 'there was a split brain', holds: isSplit };
  const voided = results.flatMap(({ promises }) => promises).filter(({ voidedBy }) => voidedBy !== undefined);
  const worst = worstOf(voided.filter(({ harm }) => harm !== undefined)) ?? voided[0];
  if (worst !== undefined) return voidOutcome(worst);
  const missed = results.flatMap(({ expectations }) => expectations).find(({ met }) => !met)?.text;
  if (missed !== undefined)
    return {
      text: `the expectation \`${missed}\` was missed`,
      holds: ({ result }) => result.expectations.some(({ text, met }) => text === missed && !met),
    };
  if (untested !== undefined)
    return {
      text: `${partText(untested)} was not tested`,
      holds: ({ result }) => untestedIn(result.outcomes).some(({ name }) => name === untested.name),
    };
  const isAllKept = results.every(({ promises }) => promises.every(({ kept }) => kept));
  const promises = isAllKept ? 'every promise was kept' : 'every promise that could be judged was kept';
  return {
    text: plan.expectations.length === 0 ? promises : `${promises} and every expectation met`,
    holds: ({ result }) =>
      result.promises.every((one) => !isBroken(one) && one.voidedBy === undefined) &&
      result.expectations.every(({ met }) => met),
  };
}

/** A void promise has a harm if it was broken, and none if it could not be decided. */
function voidOutcome({ name, harm }: PromiseResult): Outcome {
  const what = harm === undefined ? 'was not judged' : `did not hold (${harmWords(harm)})`;
  return {
    text: `after a fault that ZooKeeper does not promise to survive, the promise ${name} ${what}`,
    holds: ({ result }) => result.promises.some((one) => one.name === name && one.voidedBy !== undefined),
  };
}

const MOST_NAMED = 3;

function brokenOutcome(promise: string, rounds: readonly Round[]): Outcome {
  const holds = (run: Observation): boolean => breaks(run, promise);
  const lost = rounds.filter(({ observed }) => holds(observed)).map(({ observed }) => observed.lostPaths);
  const paths = (lost[0] ?? []).filter((path) => lost.every((others) => others.includes(path)));
  if (promise !== LOST_WRITES || paths.length === 0)
    return { text: `the promise ${promise} was broken`, holds };
  const writes =
    paths.length === 1 ? `the write to ${listed(paths)} was` : `writes to ${cutList(paths, MOST_NAMED)} were`;
  return { text: `${writes} lost`, holds };
}

/** What the reader must know in order not to take the answer for more than it is. */
export function caveatsOf(trial: Trial): readonly string[] {
  const { plan, rounds, last } = trial;
  const facts = rounds.flatMap(({ observed, number }) =>
    factsOf(plan, observed).map((fact) => ({ ...fact, number })),
  );
  const subjects = (value: Fact['value']): readonly string[] => [
    ...new Set(facts.filter((fact) => fact.value === value).map(({ subject }) => subject)),
  ];
  const untriggered = subjects(NEVER_FIRED).map((text) => {
    const numbers = facts.filter(({ subject, value }) => subject === text && value === NEVER_FIRED);
    const which = numbers.length === 1 ? 'round' : 'rounds';
    return `In ${which} ${listed(numbers.map(({ number }) => String(number)))}, the trigger of \`${text}\` never fired, so that fault was not tested.`;
  });
  const isDefect = rounds.some(({ suspects }) => suspects.includes(plan.history?.issue ?? ''));
  const suspects = rounds.flatMap((round) => (round.signs.length > 0 ? [] : round.suspects));
  const unjudged = subjects(NOT_JUDGED);
  return [
    ...askedText(trial),
    ...signsText(trial),
    ...rounds.flatMap((round) => unrepeatableText(`Round ${round.number}`, round)),
    ...(isDefect ? [] : suspectsText([...new Set(suspects)])),
    ...untriggered,
    ...(unjudged.length === 0 ? [] : [`Not judged, and so neither kept nor broken: ${listed(unjudged)}.`]),
    ...unknownReleaseText(last),
  ];
}

/** One sentence for each known defect whose sign a round has shown. */
function signsText({ plan, rounds, last }: Trial): readonly string[] {
  const signs = rounds.flatMap((round) => round.signs).filter(({ defect }) => defect !== plan.history?.issue);
  return [...new Set(signs.map(({ defect }) => defect))].map((defect) => {
    const promises = new Set(signs.filter((sign) => sign.defect === defect).map(({ promise }) => promise));
    return `The trace shows a known defect of this release, which breaks ${listed([...promises])}: ${defect} (${fixedText(defect, last.simulatedRelease)}).`;
  });
}

/** Whether the recorded failure or the known defect has shown. */
function askedText({ plan, rounds, last }: Trial): readonly string[] {
  const promise = askedPromise(plan);
  if (promise === undefined) return [];
  const defect = plan.recorded?.promise === undefined ? knownDefectOf(plan) : undefined;
  const subject = defect === undefined ? `The recorded failure (${promise})` : `${defect.id} (${promise})`;
  const shown = rounds.filter((round) => shows(round, promise, defect?.id)).length;
  const all = counted(rounds.length, 'round');
  const verdict =
    shown > 0
      ? `${subject} showed in ${shown} of ${all}.`
      : `${subject} did not show in ${all}, which does not prove that it cannot happen.`;
  if (defect === undefined) return [verdict];
  const { simulatedRelease: release } = last;
  const setting = defect.onlyWith === undefined ? '' : `, but only with ${defect.onlyWith}`;
  return [
    defect.versions.includes(release)
      ? `${verdict} By Zabsim's list, ${release} has this defect${setting}.`
      : `${verdict} By Zabsim's list, ${release} does not have this defect; it is in ${versionsText(defect.versions)}.${sameHarmText(defect.id, release)}`,
  ];
}
