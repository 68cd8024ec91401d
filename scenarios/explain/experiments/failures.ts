/** Recognizes a failure in another run. A verdict isn't enough for that, because a run can fail in several ways. */
import { defined } from '../../../protocol/assert.ts';
import type { Expectation, RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Service } from '../../../sim/run/service-run.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import {
  endOf,
  MAX_STARTUP_MS,
  type Outage,
  type OutageKind,
  type RunResult,
} from '../../../sim/model/trace/result.ts';
import type { TrialResult } from '../../../sim/model/trace/trial.ts';

/** The part of a run that trials look at. Both the explained run and a rerun have it. */
export type Observed = Pick<Service, OutageKind | 'expiredSessions' | 'latency' | 'expectations'> &
  Partial<Pick<Service, 'starts'>>;

export interface Failure {
  readonly of: TrialResult['of'];
  readonly chain?: Chain | undefined;
  /** The missed expectation. */
  readonly wanted?: Expectation | undefined;
  /** The outage that the chain leads through. */
  readonly outage?: Outage | undefined;
  /** The clients that suffered. No trial deletes them, since that would only remove the question. */
  readonly victims: readonly string[];
  /** Whether a run has the failure. Undefined if the run didn't test the expectation. */
  readonly isIn: (run: Observed) => boolean | undefined;
  readonly figure?: Figure | undefined;
}

/** A time by which an edit can help without removing the failure. */
interface Figure {
  readonly name: NonNullable<TrialResult['figure']>;
  /** The time in the explained run. */
  readonly ms: number;
  /** Infinity if the run didn't measure the time to its end. */
  readonly msIn: (run: Observed) => number;
  /** Whether the run was still starting when the explained outage began, so that the two can't be compared. */
  readonly startsLate?: (run: Observed) => boolean;
}

/** `crowd` for `crowd-2`. Chance decides which member of a group has a failure, so trials look at all of them. */
export const groupOf = (client: string): string => client.replace(/-\d+$/, '');

export const lostSession = (chain: Chain, name: string): Failure => ({
  of: 'session',
  chain,
  victims: [name],
  isIn: (run) => run.expiredSessions.some(({ client }) => groupOf(client) === groupOf(name)),
});

export function longOutage(chain: Chain, outage: Outage, kind: OutageKind): Failure {
  const figure = lengthOf(outage, kind);
  return {
    of: 'outage',
    chain,
    outage,
    victims: victimsOf(outage),
    figure,
    isIn: (run) => figure.msIn(run) > 0,
  };
}

/** Writes count as slow in another run if their 99th percentile is at least this share of the explained run's. */
const STILL_SLOW = 0.6;

export function slowWrites(p99Ms: number): Failure {
  const msIn = ({ latency }: Observed): number => latency.writes?.p99Ms ?? Infinity;
  return {
    of: 'slowWrites',
    victims: [],
    figure: { name: 'p99', ms: p99Ms, msIn },
    isIn: (run) => msIn(run) >= STILL_SLOW * p99Ms,
  };
}

/** One line of `expect` may stand for many clients. An edit has to meet it for all of them. */
export function missedExpectation(index: number, plan: RunPlan, result: RunResult): Failure {
  const wanted = defined(plan.expectations[index], 'the expectation of a result');
  const chain = result.expectations[index]?.chain;
  const outage = chain?.outage && result[chain.outage.of][chain.outage.index];
  const line = plan.expectations.filter(({ source }) => source === wanted.source);
  const texts = new Set(line.map(({ text }) => text));
  const isIn = ({ expectations = [] }: Observed): boolean | undefined => {
    const own = expectations.filter(({ text }) => texts.has(text));
    if (new Set(own.map(({ text }) => text)).size < texts.size) return undefined;
    if (own.some(({ met }) => !met)) return true;
    return own.some(({ notTested }) => notTested !== undefined) ? undefined : false;
  };
  const named = [wanted, ...line].map((one) => ('client' in one ? one.client : undefined));
  const clients = [chain?.wait?.client, ...named, ...(outage ? victimsOf(outage) : [])];
  const victims = [...new Set(clients.filter((name) => name !== undefined))];
  // A client's wait may span several outages, and the length of just one would contradict the headline.
  const isWhole = outage !== undefined && Math.abs((chain?.wait?.ms ?? outage.ms) - outage.ms) < 1;
  const figure =
    isWhole && chain?.outage ? lengthOf(outage, chain.outage.of) : slowestReply(wanted, result, chain);
  return { of: 'expectation', chain, wanted, outage, victims, isIn, figure };
}

const victimsOf = ({ ensemble, clients }: Outage): readonly string[] => (ensemble ? [] : clients.slice(0, 1));

/** A result has only the slowest reply of all clients. That's the figure if it's the reply that the chain explains. */
function slowestReply(wanted: Expectation, result: RunResult, chain: Chain | undefined): Figure | undefined {
  if (wanted.kind !== 'latency' || chain?.wait?.for !== 'answer') return undefined;
  const msIn = ({ latency }: Observed): number => latency[wanted.requests]?.worstMs ?? Infinity;
  const name = wanted.requests === 'reads' ? 'slowestRead' : 'slowestWrite';
  return Math.abs(msIn(result) - chain.wait.ms) < 1 ? { name, ms: msIn(result), msIn } : undefined;
}

/** The longest outage of the client's group, or of the ensemble, that overlaps `outage`. */
function lengthOf(outage: Outage, kind: OutageKind): Figure {
  const [client] = victimsOf(outage);
  const overlaps = (one: Outage): boolean =>
    (client === undefined ? one.ensemble : one.clients.some((name) => groupOf(name) === groupOf(client))) &&
    one.fromMs < endOf(outage) &&
    outage.fromMs < endOf(one);
  const isStart = (one: Outage): boolean => one.fromMs <= MAX_STARTUP_MS;
  const startsLate = (run: Observed): boolean =>
    !isStart(outage) &&
    [...(run.starts?.[kind] ?? []), ...run[kind]].some((one) => isStart(one) && overlaps(one));
  const lengthsIn = (run: Observed): number[] =>
    run[kind].filter(overlaps).map(({ ms, toMs }) => (toMs === undefined ? Infinity : ms));
  const msIn = (run: Observed): number => (startsLate(run) ? Infinity : Math.max(0, ...lengthsIn(run)));
  return { name: 'outage', ms: outage.ms, msIn, startsLate };
}
