/** Makes one run of a change, and reads from it what happened. */
import type { Sid } from '../../../../protocol/ids.ts';
import { ServiceState } from '../../../../sim/judge/metrics/service-state.ts';
import type { Server } from '../../../../sim/world/process/server.ts';
import type { Cluster } from '../../../../sim/run/cluster.ts';
import { type Outage, type PromiseResult, timeIn } from '../../../../sim/model/trace/result.ts';
import { grantedMs } from '../../../explain/experiments/other-settings.ts';
import { survivalOf } from '../../../format/zoo-cfg/survival.ts';
import { waitsByClient } from '../../../compare/measures.ts';
import {
  awayIn,
  LOOK_MS,
  patienceMs,
  type RunControl,
  survivingMs,
  type EndCondition,
  type Watched,
  watchRun,
} from '../../../downtime/watch.ts';
import type { Change } from './change.ts';
import { type ChangePlan, endingAt, isApplication } from './plan.ts';
import { heldBackIn } from './platform/stops.ts';
import { votersOf } from './procedures.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { withChainsOfHarm } from '../../../../sim/run/explanations.ts';

/** These outlast the change. */
const LASTING = ['lostWrites', 'splitBrain', 'brokenPromise', 'noEnd', 'oldMembers'] as const;
/** A statement can accept these. */
const ACCEPTABLE = ['endedSessions', 'unacceptedOutage', 'longOutage', 'noQuorum'] as const;
/** What makes a change unsafe, from the worst to the mildest. */
const PROBLEMS = [...LASTING, ...ACCEPTABLE, 'probeKills'] as const;
export type ProcedureProblem = (typeof PROBLEMS)[number];

export const isLasting = (problem: ProcedureProblem): boolean => PROBLEMS.indexOf(problem) < LASTING.length;

export const isAcceptable = (problem: ProcedureProblem): boolean => ACCEPTABLE.some((one) => one === problem);

export interface ProcedureRun extends ChangePlan, Watched {
  /** Who led when the change began. Undefined if a server was away then. */
  readonly leader: Sid | undefined;
  /** From the first step until all servers were back. This and the waits are Infinity if they did not end. */
  readonly takesMs: number;
  readonly everybodyMs: number;
  readonly slowestMs: number;
  /** The longest outage of the ensemble. */
  readonly outage: Outage | undefined;
  /** How many clients have lost a session. */
  readonly endedSessions: number;
  /** For how long the ensemble was stopped, or one more failure would have stopped it. */
  readonly exposedMs: number;
  /** The servers that have other voters than the new file at the end. */
  readonly withOldMembers: readonly string[];
  readonly broken: readonly PromiseResult[];
  readonly troubles: readonly ProcedureProblem[];
}

function isQuorumFor({ peer }: Server, servers: readonly Server[]): boolean {
  const sids = new Set(servers.map(({ sid }) => sid));
  return peer?.verifiers.every((verifier) => verifier.containsQuorum(sids)) ?? false;
}

/** Each server votes only for one of its own members, and counts the votes by its own file. */
const canElect = (servers: readonly Server[]): boolean =>
  servers.some((candidate) => {
    const voters = servers.filter(({ peer }) => peer?.verifiers[0]?.votingMembers.has(candidate.sid));
    return isQuorumFor(
      candidate,
      voters.filter((one) => isQuorumFor(one, voters)),
    );
  });

const survivesOneMore = ({ sides }: ServiceState): boolean =>
  sides.some(({ leader, logging }) =>
    logging.every((failed) => {
      const rest = logging.filter((one) => one !== failed);
      return (failed !== leader && isQuorumFor(leader, rest)) || canElect(rest);
    }),
  );

/** Notes what the result of a run does not have. */
class Notes {
  leader: Sid | undefined;
  readonly exposedAtMs: number[] = [];
  /** The voters of each running server, at the last look. */
  voters: readonly (readonly [Server, ReadonlySet<Sid> | undefined])[] = [];
  #state: ServiceState | undefined;

  look(cluster: Cluster, nowMs: number): void {
    if (this.#state === undefined && awayIn(cluster).length === 0)
      this.leader = cluster.processes.leader()?.sid;
    this.#state ??= new ServiceState(cluster);
    this.#state.update();
    if (!survivesOneMore(this.#state)) this.exposedAtMs.push(nowMs);
    this.voters = cluster.supervisor.replicas.map((one) => [one, one.peer?.verifiers[0]?.votingMembers]);
  }
}

const sessionsOf = ({ before, after }: Change): readonly number[] =>
  [before, after].flatMap(({ setup, ensemble }) => setup.sessionsMs.map((ms) => grantedMs(ms, ensemble)));

function watchOf(change: Change, { plan, fromMs }: ChangePlan): EndCondition {
  const { before, after } = change;
  const pauses = plan.timeline.map(({ fault }) => (fault.kind === 'rollout' ? fault.minReadyMs : 0));
  const waits = [before, after].map(({ ensemble, setup }) => patienceMs(plan, ensemble, setup.supervisor));
  return {
    fromMs,
    // A session that has not expired within twice its timeout has survived.
    calmMs: Math.max(2 * Math.max(...sessionsOf(change)), survivingMs(after.setup.supervisor)),
    patienceMs: Math.max(...waits) + Math.max(0, ...pauses),
    isDone: ({ faults }) =>
      faults.injections.some(({ entry }) => entry.trigger === plan.timeline.at(-1)?.trigger) &&
      faults.rollouts.every(({ result }) => result.toMs !== undefined),
  };
}

/** Rejects with the reason of the signal. */
export async function runProcedure(
  change: Change,
  planned: ChangePlan,
  control: RunControl,
): Promise<ProcedureRun> {
  const { plan, seed, fromMs } = planned;
  const notes = new Notes();
  const onLook = notes.look.bind(notes);
  const watched = await watchRun(plan, seed, { ...watchOf(change, planned), onLook }, control);
  const { result, backAtMs = Infinity, endMs } = watched;
  const beganMs = result.faults.find(({ atMs }) => atMs >= fromMs)?.atMs ?? fromMs;
  const outages = result.outages.filter(({ toMs = Infinity }) => toMs > beganMs);
  const lengthOf = ({ toMs = Infinity, ...one }: Outage): number => toMs - one.fromMs;
  const [outage] = outages.filter(({ ensemble }) => ensemble).sort((a, b) => lengthOf(b) - lengthOf(a));
  const waits = [...waitsByClient(outages)].flatMap(([name, own]) => (isApplication(name) ? own : []));
  const expired = result.expiredSessions.filter(
    ({ client, atMs }) => isApplication(client) && atMs >= beganMs,
  );
  const exposed = notes.exposedAtMs.filter((atMs) => atMs > beganMs && atMs <= backAtMs);
  const measured = {
    ...{ plan, seed, fromMs, ...watched },
    leader: notes.leader,
    takesMs: Math.round(backAtMs - beganMs),
    outage,
    everybodyMs: outage ? Math.round(lengthOf(outage)) : 0,
    slowestMs: Math.round(Math.max(0, ...waits.map(([from, to]) => to - from))),
    endedSessions: new Set(expired.map(({ client }) => client)).size,
    exposedMs: backAtMs === Infinity && exposed.at(-1) === endMs ? Infinity : exposed.length * LOOK_MS,
    withOldMembers: backAtMs === Infinity ? [] : withOldMembers(change, notes),
    broken: result.promises.filter((promise) => harmsClients(promise, watched)),
  };
  return { ...measured, troubles: problemsOf(change, measured, outages) };
}

/**
 * Old releases break some promises at any restart, and no client notices. After a change that is stuck, settling starts
 * every server that is down, which is no part of the procedure.
 */
function harmsClients(
  { kept, unknown, harm, atMs = Infinity }: PromiseResult,
  { backAtMs, endMs }: Watched,
): boolean {
  if (kept || unknown !== undefined || harm === 'none') return false;
  return backAtMs !== undefined || (atMs < endMs && harm !== 'serviceDown');
}

function withOldMembers(change: Change, { voters }: Notes): readonly string[] {
  const wanted = votersOf(change.after.ensemble);
  return voters
    .filter(([, own]) => own && (own.size !== wanted.length || wanted.some((sid) => !own.has(sid))))
    .flatMap(([{ sid, name }]) => (heldBackIn(change).includes(sid) ? [] : [name]));
}

function problemsOf(
  change: Change,
  run: Omit<ProcedureRun, 'troubles'>,
  outages: readonly Outage[],
): readonly ProcedureProblem[] {
  const { result, broken, endMs } = run;
  // A lost quorum counts, however short, unless each restart of the old ensemble loses it too.
  const hasSpare = survivalOf(change.before.ensemble).servers > 0;
  const splitBrain = (result.splitBrains ?? []).some(({ fromMs }) => fromMs < endMs);
  const { outageMs, sessionsMayEnd = false } = change.statement;
  const has: Record<ProcedureProblem, boolean> = {
    lostWrites: broken.some(({ harm }) => harm === 'dataLost'),
    splitBrain,
    brokenPromise: !splitBrain && broken.length > 0 && broken.every(({ harm }) => harm !== 'dataLost'),
    noEnd: run.takesMs === Infinity && !run.isCutOff,
    oldMembers: run.withOldMembers.length > 0,
    endedSessions: run.endedSessions > 0 && !sessionsMayEnd,
    unacceptedOutage: run.everybodyMs > (outageMs ?? Infinity),
    longOutage: outageMs === undefined && run.everybodyMs > Math.min(...sessionsOf(change)),
    noQuorum: outageMs === undefined && hasSpare && outages.some((outage) => timeIn(outage, 'noQuorum') > 0),
    probeKills: (result.probeKills ?? []).some(({ firstMs }) => firstMs >= run.fromMs),
  };
  return PROBLEMS.filter((problem) => has[problem]);
}

const rankOf = ({ troubles: [worst] }: ProcedureRun): number =>
  worst ? PROBLEMS.indexOf(worst) : PROBLEMS.length;

export const worstOf = (runs: readonly ProcedureRun[]): ProcedureRun | undefined =>
  runs.toSorted((a, b) => rankOf(a) - rankOf(b) || b.everybodyMs - a.everybodyMs)[0];

/** The plan with a fixed end. A change that has ended gets twice its time, because other seeds take longer. */
export const fixedPlan = ({ plan, endMs, takesMs }: ProcedureRun): ProcedureRun['plan'] =>
  endingAt(plan, Math.ceil((endMs + (takesMs === Infinity ? 0 : takesMs)) / 1000) * 1000);

/** A longer run is not made again, because that would take seconds. */
const MAX_EXPLAINED_EVENTS = 200_000;

/** The same run, whose outage has its chain. A procedure has no scenario file to edit, so it gets no trials. */
export function withExplainedOutage(run: ProcedureRun): ProcedureRun {
  const { outage, troubles, result, seed } = run;
  if (outage === undefined || troubles.length === 0 || result.events > MAX_EXPLAINED_EVENTS) return run;
  const plan = endingAt(run.plan, run.endMs);
  const again = withChainsOfHarm(plan, runSimulation(plan, seed, { checkers: false }), 'all');
  return {
    ...run,
    outage: again.outages.find((one) => one.ensemble && one.fromMs === outage.fromMs) ?? outage,
  };
}

/** The worst of each figure. */
export function figuresOf(runs: readonly ProcedureRun[]): Pick<ProcedureRun, Figure | 'troubles'> {
  const most = (figure: Figure): number => Math.max(0, ...runs.map((run) => run[figure]));
  return {
    takesMs: most('takesMs'),
    everybodyMs: most('everybodyMs'),
    slowestMs: most('slowestMs'),
    endedSessions: most('endedSessions'),
    exposedMs: most('exposedMs'),
    troubles: PROBLEMS.filter((problem) => runs.some(({ troubles }) => troubles.includes(problem))),
  };
}

type Figure = 'takesMs' | 'everybodyMs' | 'slowestMs' | 'endedSessions' | 'exposedMs';

export function byLeader(
  runs: readonly ProcedureRun[],
): readonly (readonly [Sid, readonly ProcedureRun[]])[] {
  const leaders = [...new Set(runs.flatMap(({ leader }) => leader ?? []))].sort((a, b) => a - b);
  return leaders.map((sid) => [sid, runs.filter(({ leader }) => leader === sid)]);
}
