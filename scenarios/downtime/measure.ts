/** Reads from a run how long its clients waited beyond the fault, and sums up several runs. */
import { orderBy } from 'es-toolkit/array';
import { type Spread, spreadOf, type Wait, waitsByClient } from '../compare/measures.ts';
import { sum } from '../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { Unfinished } from '../../sim/model/trace/supervision.ts';
import { type Failure, isAtElection } from './failures.ts';
import { clientNames, faultMs, type Setup } from './plans.ts';

/** The measurements of one run. A time is Infinity if the service had not returned when the run ended. */
export interface Sample {
  /** The longest time in which no client could write. */
  readonly everybodyMs: number;
  /** For each session timeout: the longest wait of one of its clients, and how many of them lost a session. */
  readonly clients: readonly { readonly slowestMs: number; readonly ended: number }[];
  readonly losesWrites: boolean;
  /** If a rollout had not finished when the run ended: what it was waiting for. */
  readonly unfinished?: Unfinished | undefined;
  /** The time by which all faults had ended, and no client or rollout waited any more. */
  readonly overAtMs: number;
}

/** Measures a run. If the failure leaves no quorum, waits are measured only from the end of the fault. */
export function sampleOf(setup: Setup, failure: Failure, plan: RunPlan, result: RunResult): Sample {
  // In a failure at an election, the first fault only moves the leadership. The second is the disk fault.
  const faultAtMs = result.faults[isAtElection(failure) ? 1 : 0]?.atMs ?? 0;
  const forMs = faultMs(failure, setup.plan.ensemble) ?? 0;
  const fromMs = faultAtMs + (failure.leavesQuorum ? 0 : forMs);
  const longest = (waits: readonly Wait[]): number =>
    Math.max(0, ...waits.map(([from, to]) => to - Math.max(from, fromMs)));
  const byClient = waitsByClient(result.outages);
  const waitsOf = (name: string): readonly Wait[] => byClient.get(name) ?? [];
  const ended = new Set(result.expiredSessions.map(({ client }) => client));
  const clients = setup.sessionsMs.map((_, timeout) => {
    const names = clientNames(plan.ensemble, timeout);
    const slowestMs = longest(names.flatMap(waitsOf));
    return { slowestMs, ended: names.filter((name) => ended.has(name)).length };
  });
  const ofAll = plan.clients.map(({ name }) => waitsOf(name)).reduce(common);
  const overAtMs = Math.max(
    (result.faults.at(-1)?.atMs ?? 0) + forMs,
    ...[...result.outages, ...(result.rollouts ?? [])].map(({ toMs = Infinity }) => toMs),
  );
  return {
    everybodyMs: longest(ofAll),
    clients,
    losesWrites: result.harm === 'dataLost',
    overAtMs,
    unfinished: result.rollouts?.[0]?.unfinished,
  };
}

/** The intersection of two lists of waits. */
const common = (one: readonly Wait[], other: readonly Wait[]): readonly Wait[] =>
  one
    .flatMap(([from, to]) => other.map((wait): Wait => [Math.max(from, wait[0]), Math.min(to, wait[1])]))
    .filter(([from, to]) => from < to);

export const endedIn = ({ clients }: Sample): number => sum(clients, ({ ended }) => ended);

export const hasReturned = ({ everybodyMs, clients, unfinished }: Sample): boolean =>
  unfinished === undefined &&
  everybodyMs < Infinity &&
  clients.every(({ slowestMs }) => slowestMs < Infinity);

/**
 * Returns the index of the worst run. Lost writes are worst, and then a service that stays down. Among the rest, more
 * ended sessions decide, then the greater `everybodyMs`, and then the greater `slowestMs`.
 */
export function indexOfWorst(samples: readonly Sample[]): number {
  const harms: ((sample: Sample) => number)[] = [
    (sample) => Number(sample.losesWrites),
    (sample) => Number(!hasReturned(sample)),
    endedIn,
    (sample) => sample.everybodyMs,
    (sample) => Math.max(...sample.clients.map(({ slowestMs }) => slowestMs)),
  ];
  const [worst] = orderBy(samples, harms, ['desc']);
  return worst === undefined ? 0 : samples.indexOf(worst);
}

/** The summary of several runs of one failure. */
export interface Figures {
  readonly runs: number;
  readonly everybodyMs: Spread;
  readonly clients: readonly { readonly slowestMs: Spread; readonly ended: Spread }[];
  readonly runsWithLostWrites: number;
  /** What the rollout still waited for, in the first run in which it did not end. */
  readonly unfinished?: Unfinished | undefined;
}

export function figuresOf(samples: readonly Sample[]): Figures {
  const spread = (valueOf: (sample: Sample) => number | undefined): Spread =>
    spreadOf(samples.map((sample) => Math.round(valueOf(sample) ?? 0)));
  return {
    runs: samples.length,
    everybodyMs: spread(({ everybodyMs }) => everybodyMs),
    clients: (samples[0]?.clients ?? []).map((_, timeout) => ({
      slowestMs: spread(({ clients }) => clients[timeout]?.slowestMs),
      ended: spread(({ clients }) => clients[timeout]?.ended),
    })),
    runsWithLostWrites: samples.filter(({ losesWrites }) => losesWrites).length,
    unfinished: samples.find(({ unfinished }) => unfinished)?.unfinished,
  };
}
