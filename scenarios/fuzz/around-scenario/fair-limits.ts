/**
 * A limit on outages fails a run only if an ensemble could have met it. No ensemble can while added faults take the
 * quorum, stop all clients that the limit is about, or let only some packets through. So that time is subtracted from
 * the outage, and the rest may be as long as the limit times the number of faults involved. A longer outage still
 * fails.
 */
import { sum } from '../../../sim/kernel/numbers.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { Fault } from '../../../sim/model/plan/fault-plan.ts';
import type { Expectation, RunPlan } from '../../../sim/model/plan/plan.ts';
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { type Outage, type RunResult, timeIn } from '../../../sim/model/trace/result.ts';
import type { Period } from '../generator/single-faults.ts';
import { type Strike, strikesIn, unionOf } from './strikes.ts';

type Limit = Extract<Expectation, { kind: 'outage' }>;

const NO_CHANCE =
  'the added faults took the quorum or stopped the clients, so no ensemble had a chance; --one-at-a-time keeps the quorum';

/** Returns the result with `notTested` for each missed limit that no ensemble could have met. */
export function withFairLimits(plan: RunPlan, ownFaults: number, result: RunResult): RunResult {
  const unfair = new Set<string>();
  for (const limit of plan.expectations) {
    if (limit.kind !== 'outage') continue;
    if (result.expectations.find(({ text }) => text === limit.text)?.met !== false) continue;
    const run = {
      outages: limit.requests === 'reads' ? result.readOutages : result.outages,
      strikes: strikesIn(plan, result.faults, ownFaults),
      clients: plan.clients.map(({ name }) => name),
      endMs: plan.durationMs,
    };
    if (hadNoChance(limit, run)) unfair.add(limit.text);
  }
  return {
    ...result,
    expectations: result.expectations.map((judged) =>
      unfair.has(judged.text) ? { text: judged.text, met: true, notTested: NO_CHANCE } : judged,
    ),
    outcomes: result.outcomes.map((part): PartOutcome =>
      unfair.has(part.name)
        ? { kind: part.kind, name: part.name, outcome: 'notTested', why: NO_CHANCE }
        : part,
    ),
  };
}

interface MissedRun {
  readonly outages: readonly Outage[];
  readonly strikes: readonly Strike[];
  readonly clients: readonly string[];
  readonly endMs: number;
}

function hadNoChance({ client, maxMs }: Limit, run: MissedRun): boolean {
  const outages = run.outages.filter(({ ensemble, clients }) =>
    client === undefined ? ensemble : clients.includes(client),
  );
  const periods = unionOf(outages.map(({ fromMs, toMs = run.endMs }) => ({ fromMs, toMs })));
  const judged = { ...run, outages, clients: client === undefined ? run.clients : [client] };
  const tooLong = periods.filter((period) => lengthOf(period) > maxMs);
  if (tooLong.length > 0) return tooLong.every((period) => isExcused(period, maxMs, judged));
  // The limit was exceeded only after the fault phase. Until then, the outage may have been too short to be listed.
  const open = periods.find(({ toMs }) => toMs === run.endMs);
  return isExcused(open ?? { fromMs: run.endMs - 1, toMs: run.endMs }, maxMs, judged);
}

const lengthOf = ({ fromMs, toMs }: Period): number => toMs - fromMs;

function isExcused(outage: Period, maxMs: number, run: MissedRun): boolean {
  const culprits = new Set<Fault>();
  let hopelessMs = 0;
  // Several failed servers may still leave a quorum, so they excuse only as much time as was measured without one.
  let unexplainedMs = msWithoutQuorum(outage, run);
  for (const { ms, active } of stretchesOf(outage, run.strikes)) {
    const certain = [
      ...active.filter((one) => stopsQuorum(one) || isGrey(one)),
      ...stoppingAll(run.clients, active),
    ];
    const strikes = certain.length > 0 ? certain : onSeveralServers(active);
    if (!strikes.some(({ isAdded }) => isAdded)) continue;
    const excusedMs = certain.length > 0 ? ms : Math.min(ms, unexplainedMs);
    if (excusedMs === 0) continue;
    if (certain.length === 0) unexplainedMs -= excusedMs;
    hopelessMs += excusedMs;
    for (const { fault } of strikes) culprits.add(fault);
  }
  return lengthOf(outage) - hopelessMs <= culprits.size * maxMs;
}

/** Splits a period wherever a harmful fault begins or ends. Yields the length and the active faults of each piece. */
function* stretchesOf(period: Period, strikes: readonly Strike[]) {
  const harmful = strikes.filter((one) => definitionOf(one.fault.kind).harm !== 'none' || isGrey(one));
  for (let nowMs = period.fromMs; nowMs < period.toMs;) {
    const left = harmful.filter(({ toMs }) => toMs > nowMs);
    const changes = left.map(({ fromMs, toMs }) => (fromMs > nowMs ? fromMs : toMs));
    const nextMs = changes.reduce((first, ms) => Math.min(first, ms), period.toMs);
    yield { ms: nextMs - nowMs, active: left.filter(({ fromMs }) => fromMs <= nowMs) };
    nowMs = nextMs;
  }
}

/** Such a fault takes the quorum of an ensemble of any size. */
function stopsQuorum({ fault }: Strike): boolean {
  if (!definitionOf(fault.kind).stopsServers) return false;
  return 'target' in fault && fault.target.some(({ kind }) => ['majority', 'allServers'].includes(kind));
}

/**
 * An added fault that lets some packets of a server through. No timeout need end such a link: the leader may go on with
 * it for as long as it lasts, or be elected again because its votes arrive.
 */
const isGrey = ({ fault, isAdded, isOfServer }: Strike): boolean =>
  isAdded &&
  isOfServer &&
  (fault.kind === 'link' ? fault.loss !== undefined : fault.kind === 'partition' && fault.oneWay);

function stoppingAll(clients: readonly string[], active: readonly Strike[]): readonly Strike[] {
  const strikes = active
    .filter(({ isBetweenClients }) => !isBetweenClients)
    .filter(({ process }) => clients.includes(process));
  return processesOf(strikes) === clients.length ? strikes : [];
}

/** Returns the faults on servers if they hit more than one. An ensemble of three must survive the failure of one. */
function onSeveralServers(active: readonly Strike[]): readonly Strike[] {
  const strikes = active
    .filter(({ isOfServer }) => isOfServer)
    .filter(({ isAdded, fault }) => !isAdded || definitionOf(fault.kind).stopsServers || cutsServers(fault));
  return processesOf(strikes) > 1 ? strikes : [];
}

const cutsServers = ({ kind }: Fault): boolean =>
  definitionOf(kind).targetKind === 'groups' || kind === 'bridge';

const processesOf = (strikes: readonly Strike[]): number =>
  new Set(strikes.map(({ process }) => process)).size;

function msWithoutQuorum(period: Period, { outages }: MissedRun): number {
  const begun = outages.filter(({ fromMs }) => period.fromMs <= fromMs && fromMs < period.toMs);
  return sum(begun, (outage) => timeIn(outage, 'noQuorum', 'disk'));
}
