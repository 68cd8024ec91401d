/**
 * Compares a real round with simulated runs of the same plan. A round is one draw, and so is a seed. So only what no
 * simulated run shows is a difference.
 */
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { stateOfPromise, type RunResult } from '../../../../sim/model/trace/result.ts';
import { compareAnswers } from './fault-free-answers.ts';
import type { Milestone, Observation } from './observation.ts';
import { wasOnlyTried } from '../../../../sim/judge/checkers/promises/crash-recovery.rules.ts';
import type { FACT_KINDS } from './stored-summary.ts';

export type FactKind = (typeof FACT_KINDS)[number];

/** One thing that is compared. reports/manual/real-servers.md lists the subjects and values of each kind. */
export interface Fact {
  readonly kind: FactKind;
  readonly subject: string;
  readonly value: string | number;
  /** The learner of a synchronization. */
  readonly server?: string;
}

const NOT_JUDGED = 'not judged';
export const NEVER_FIRED = 'never fired';

export interface FactDifference extends Omit<Fact, 'value'> {
  readonly real: Fact['value'];
  /** The values that the simulated runs have, each once. */
  readonly simulated: readonly Fact['value'][];
}

/** The first milestones in which two runs differ. One is missing if that run has no counterpart to the other. */
export interface Parting {
  readonly atMs: number;
  /** The seed of the simulated run. */
  readonly seed: string;
  readonly real?: Milestone | undefined;
  readonly simulated?: Milestone | undefined;
}

export interface Comparison {
  /** No promise, expectation or answer differs, and no outage differs widely. What was not judged does not count. */
  readonly agrees: boolean;
  readonly differences: readonly FactDifference[];
  /** Only with differences: where the round parts from the simulated run that it follows longest. */
  readonly parting?: Parting | undefined;
}

/**
 * Outages count as equal if they differ by at most `ms`, or by this share of the simulated one. A JVM that has just
 * started is slow, and a client waits up to a second before it tries the next server.
 */
export const OUTAGE_TOLERANCE = { ms: 1000, share: 0.25 } as const;

export function compare(plan: RunPlan, real: Observation, simulated: readonly Observation[]): Comparison {
  const known = simulated.flatMap((run) => factsOf(plan, run));
  const ofFacts = factsOf(plan, real).flatMap((fact): FactDifference[] => {
    const { value, ...about } = fact;
    const values = [...new Set(counterpartsOf(fact, known).map((other) => other.value))];
    return fits(fact, values) ? [] : [{ ...about, real: value, simulated: values }];
  });
  const differences = [...ofFacts, ...answerDifferences(real, simulated)];
  return {
    agrees: !differences.some(isDisagreement),
    differences,
    parting: differences.length === 0 ? undefined : latestParting(real, simulated),
  };
}

function answerDifferences(real: Observation, simulated: readonly Observation[]): readonly FactDifference[] {
  const { answer, differences = [] } = compareAnswers(real, simulated).first ?? {};
  const [first] = differences;
  if (answer === undefined || first === undefined) return [];
  const values = differences.filter(({ field }) => field === first.field).map(({ other }) => other);
  const subject = `${answer.id}, ${answer.request}${first.field === 'error' ? '' : `, ${first.field}`}`;
  return [{ kind: 'answer', subject, real: first.own, simulated: [...new Set(values)] }];
}

export const changesVerdict = ({ kind }: Pick<Fact, 'kind'>): boolean =>
  kind === 'promise' || kind === 'expectation';

export const isDisagreement = ({ kind, real, simulated }: FactDifference): boolean =>
  kind === 'outage'
    ? simulated.every((ms) => areFarApart(Number(real), Number(ms)))
    : kind === 'answer' || changesVerdict({ kind });

/** Outages are very different if the longer one exceeds the shorter one by more than twice the tolerance. */
const areFarApart = (one: number, other: number): boolean =>
  Math.abs(one - other) > 2 * slack(Math.min(one, other));

const slack = (ms: number): number => Math.max(OUTAGE_TOLERANCE.ms, OUTAGE_TOLERANCE.share * ms);

export const isSameSubject = (
  one: Pick<Fact, 'kind' | 'subject'>,
  other: Pick<Fact, 'kind' | 'subject'>,
): boolean => one.kind === other.kind && one.subject === other.subject;

/**
 * Chance decides who leads an epoch. So a synchronization that no simulated run has is compared with all that they
 * have, and differs only if none is of its kind.
 */
function counterpartsOf(fact: Fact, known: readonly Fact[]): readonly Fact[] {
  const same = known.filter((other) => isSameSubject(fact, other));
  return same.length > 0 || fact.kind !== 'synchronization'
    ? same
    : known.filter(({ kind }) => kind === fact.kind);
}

function fits({ kind, value }: Fact, values: readonly Fact['value'][]): boolean {
  if (value === NOT_JUDGED || (values.length === 1 && values[0] === NOT_JUDGED)) return true;
  if (kind !== 'outage') return values.includes(value);
  const [least, most] = [Math.min(...values.map(Number)), Math.max(...values.map(Number))];
  return Number(value) >= least - slack(least) && Number(value) <= most + slack(most);
}

export function factsOf(plan: RunPlan, { result, milestones }: Observation): readonly Fact[] {
  const fact = (kind: FactKind, subject: string, value: Fact['value']): Fact => ({ kind, subject, value });
  const triggered = new Set(
    plan.timeline.flatMap(({ trigger, text }) => (trigger.kind === 'when' ? [text] : [])),
  );
  return [
    ...result.promises.map((promise) => {
      const outcome = stateOfPromise(promise);
      // Real servers and the simulator are inspected at other moments, and at other rates.
      return fact(
        'promise',
        promise.name,
        outcome === 'unknown' || isOfInspection(promise) ? NOT_JUDGED : outcome,
      );
    }),
    ...result.expectations.map(({ text, met, notTested }) =>
      fact(
        'expectation',
        text,
        notTested !== undefined || isAboutUnknown(plan, text, result) ? NOT_JUDGED : met ? 'met' : 'missed',
      ),
    ),
    ...[...triggered].map((text) =>
      fact('trigger', text, result.faults.some((fault) => fault.text === text) ? 'fired' : NEVER_FIRED),
    ),
    fact('outage', 'writes', Math.round(sum(result.outages, ({ ms, ensemble }) => (ensemble ? ms : 0)))),
    ...plan.clients.map(({ name }) =>
      fact('sessions', name, result.expiredSessions.filter(({ client }) => client === name).length),
    ),
    ...synchronizationsOf(milestones),
  ];
}

/** Whether the expectation is about a promise that was not judged. */
const isAboutUnknown = ({ expectations }: RunPlan, text: string, { promises }: RunResult): boolean =>
  expectations.some(
    (one) =>
      one.text === text &&
      one.kind === 'promise' &&
      promises.some(({ name, unknown }) => name === one.promise && unknown !== undefined),
  );

function synchronizationsOf(milestones: readonly Milestone[]): readonly Fact[] {
  const times = new Map<string, number>();
  return milestones.flatMap((milestone): Fact[] => {
    if (milestone.kind !== 'synchronization') return [];
    const { kind, server, leader, epoch, mode } = milestone;
    const pair = `${server} with ${leader} in epoch ${epoch}`;
    const time = (times.get(pair) ?? 0) + 1;
    times.set(pair, time);
    return [{ kind, subject: time === 1 ? pair : `${pair} (${time})`, value: mode, server }];
  });
}

/** Undefined if one of the simulated runs has the same milestones as the round. */
function latestParting(real: Observation, simulated: readonly Observation[]): Parting | undefined {
  const partings = simulated.flatMap((run) => partingOf(real, run) ?? []);
  return partings.length < simulated.length ? undefined : partings.toSorted((a, b) => b.atMs - a.atMs)[0];
}

function partingOf(real: Observation, simulated: Observation): Parting | undefined {
  const [ours, theirs] = [groupBy(real.milestones, strandOf), groupBy(simulated.milestones, strandOf)];
  const partings = [...new Set([...ours.keys(), ...theirs.keys()])].flatMap((strand): Parting[] => {
    const [one, other] = [ours.get(strand) ?? [], theirs.get(strand) ?? []];
    const longer = one.length > other.length ? one : other;
    const index = longer.findIndex((_, at) => withoutTime(one[at]) !== withoutTime(other[at]));
    if (index < 0) return [];
    const atMs = Math.min(one[index]?.atMs ?? Infinity, other[index]?.atMs ?? Infinity);
    return [{ atMs, seed: simulated.result.seed, real: one[index], simulated: other[index] }];
  });
  return partings.toSorted((a, b) => a.atMs - b.atMs)[0];
}

const withoutTime = (milestone: Milestone | undefined): string => JSON.stringify({ ...milestone, atMs: 0 });

/** Only the order within a strand counts: it means nothing which of two followers is synchronized first. */
function strandOf(milestone: Milestone): string {
  switch (milestone.kind) {
    case 'fault':
      return `fault ${milestone.text}`;
    case 'leader':
      return 'leader';
    case 'synchronization':
      return `synchronization ${milestone.server}`;
    case 'session':
      return `session ${milestone.client}`;
  }
}

/** The differences that another comparison has too. */
export const alsoIn = (
  again: Comparison,
  differences: readonly FactDifference[],
): readonly FactDifference[] =>
  differences.filter((one) => again.differences.some((other) => isSameSubject(one, other)));

export const isOfInspection = ({ rule }: { readonly rule?: string | undefined }): boolean =>
  wasOnlyTried(rule) || rule === 'serves-other-state';
