/** The cases that an expert would try first. They come in the same order whatever the seed is. */
import { sum } from '../../../sim/kernel/numbers.ts';
import { randomFor, type RandomSource } from '../generator/random-source.ts';
import { aimedAt, weightOf } from './aim.ts';
import { type Setting, stepsOf } from './setting.ts';
import { type Chain, STEP_FAULTS, type StepFault } from './step-faults.ts';
import type { CodeStep } from './steps.ts';

/** So many of the first cases are observed too, for the steps with which the code recovers. */
export const OBSERVED_CASES = 3;

interface Case {
  readonly fault: StepFault;
  readonly steps: readonly CodeStep[];
  /** The number of the observed case whose faults lead to these steps. */
  readonly after?: number;
}

/** Undefined if there are not so many cases. An observed case is always the same, so that a later run can repeat it. */
export function caseFaults(
  number: number,
  setting: Setting,
  random: RandomSource,
): readonly Chain[] | undefined {
  const chosen = casesOf(setting)[number];
  if (chosen === undefined) return undefined;
  const { fault, steps, after } = chosen;
  const first = after === undefined ? [] : (caseFaults(after, setting, random) ?? []);
  const source = number < OBSERVED_CASES ? randomFor('case', number) : random;
  return [...first, ...aimedAt(steps, fault, setting, source)];
}

/**
 * Each fault at the steps that suit it best, then a second fault in each recovery, then each fault at its next steps.
 */
function casesOf(setting: Setting): readonly Case[] {
  if (stepsOf(setting).length === 0) return [];
  const byFault = Object.values<StepFault>(STEP_FAULTS).map((fault) => casesWith(fault, stepsOf(setting)));
  const byRecovery = setting.observations
    .slice(1)
    .map(({ steps }, after) => casesWith(STEP_FAULTS.lostRequest, steps).map((next) => ({ ...next, after })));
  const lists = [...byFault, ...byRecovery];
  const rounds = Math.max(...lists.map(({ length }) => length));
  return Array.from({ length: rounds }, (_, round) => lists.flatMap((cases) => cases[round] ?? []))
    .flat()
    .toSpliced(BEFORE_FURTHER_SECTIONS, 0, ...furtherSections(setting));
}

/** So many cases come before those of further sections, which leaves room for two such sections in 20 runs. */
const BEFORE_FURTHER_SECTIONS = 6;

/** A rival may have other work to do before it comes to the section, so this pause takes most of the run. */
const LONG_PAUSE: StepFault = { ...STEP_FAULTS.pausedPastExpiry, lengths: STEP_FAULTS.serversDown.lengths };

/** The first cases strike the holder of the first section. Each further one may lack a lock, or ignore its loss. */
const furtherSections = (setting: Setting): readonly Case[] =>
  stepsOf(setting)
    .filter(({ kind }) => kind === 'section')
    .slice(1)
    .flatMap((step) => [LONG_PAUSE, STEP_FAULTS.cutOffPastExpiry].map((fault) => ({ fault, steps: [step] })));

/** The steps of a case suit the fault about equally, so that a fault at a poor step hides none at a good one. */
function casesWith(fault: StepFault, all: readonly CodeStep[]): readonly Case[] {
  const left = all
    .filter((step) => weightOf(fault, step) > 0)
    .sort((a, b) => weightOf(fault, b) - weightOf(fault, a) || idleMsOf(b) - idleMsOf(a));
  const cases: Case[] = [];
  while (left[0] !== undefined) {
    const least = weightOf(fault, left[0]) / 2;
    const alike = left.filter((step) => weightOf(fault, step) >= least);
    const steps = left.splice(0, Math.min(alike.length, fault.perRun));
    // A case with room to spare strikes its steps again.
    cases.push({ fault, steps: [...steps, ...steps, ...steps].slice(0, fault.perRun) });
  }
  return cases;
}

/** Of two waits, the one in which the code spends more time comes first. */
const idleMsOf = ({ kind, occurrences }: CodeStep): number =>
  kind === 'wait' ? sum(occurrences, ({ idleMs }) => idleMs) : 0;
