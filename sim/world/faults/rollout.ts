import { assert } from '../../../protocol/assert.ts';
import { knownRelease } from '../../model/plan/plan-release.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import type { FaultOf } from '../../model/plan/fault-plan.ts';
import {
  changesMembers,
  changesZooCfg,
  changeTo,
  isMeantFor,
  membersAfter,
  withMembers,
  withSettings,
} from '../../model/catalogues/zoo-cfg-change.ts';
import type { Server } from '../process/server.ts';
import { whyNotServing } from '../process/supervisor/ask.ts';
import { SYNC_PERIOD_MS } from '../process/supervisor/supervisor.ts';
import { ENVIRONMENT } from '../../model/trace/party.ts';
import type { AwaitedServer, RolloutResult, AwaitedReason } from '../../model/trace/supervision.ts';
import type { FaultContext } from './prepared-fault.ts';

interface RolloutInit extends Pick<FaultContext, 'queue' | 'trace' | 'processes' | 'supervisor'> {
  readonly fault: FaultOf<'rollout'>;
  readonly text: string;
  readonly targets: readonly Server[];
  /** Restarts these servers as the next step. `done` is the number of servers that earlier steps have handled. */
  readonly strike: (servers: readonly Server[], done: number) => void;
  readonly onEnded: () => void;
}

/**
 * Decides when a rollout restarts each server, as Kubernetes' updateStatefulSet does. A rollout is running, has ended,
 * or was stopped before its end: by a later rollout, or by the end of the fault phase.
 */
export class Rollout {
  readonly #init: RolloutInit;
  readonly #beganAt: Micros;
  /** The servers that did not run yet when the rollout began. */
  readonly #added: readonly Server[];
  #left: readonly Server[];
  /** The servers that the rollout has handled so far, in order, each with the time. */
  readonly #struck = new Map<Server, Micros>();
  /** Since when each server has met the condition `waitFor`. */
  readonly #backSince = new Map<Server, Micros>();
  #overlap: RolloutResult['overlap'];
  #end: Pick<RolloutResult, 'toMs' | 'unfinished' | 'isRolledBack'> | undefined;

  constructor(init: RolloutInit) {
    const { queue, supervisor, fault } = init;
    const targets = init.targets.filter(({ isLost }) => !isLost);
    this.#init = init;
    this.#beganAt = queue.now;
    this.#added = targets.filter((server) => !supervisor.replicas.includes(server));
    const isAll = fault.target.every(({ kind }) => kind === 'allServers');
    this.#left = isAll ? this.#inStatefulSetOrder(targets) : targets;
  }

  get result(): RolloutResult {
    const steps = [...this.#struck].map(([{ name }, at]) => ({ server: name, atMs: toMs(at) }));
    return {
      text: this.#init.text,
      fromMs: toMs(this.#beganAt),
      ...this.#end,
      steps,
      ...(this.#overlap && { overlap: this.#overlap }),
    };
  }

  /** Takes the steps that are due, and schedules its own next call. */
  sync(): void {
    if (this.#end !== undefined) return;
    const { queue, trace, text, strike, onEnded } = this.#init;
    const awaited = this.#awaited().length;
    if (this.#left.length === 0 && awaited === 0) {
      this.#end = { toMs: toMs(queue.now) };
      trace.record(queue.now, ENVIRONMENT, { type: 'rolloutEnded', text });
      return onEnded();
    }
    const due = this.#due(awaited);
    this.#assertTurnOf(due, awaited);
    this.#left = this.#left.filter((server) => !due.includes(server));
    this.#overlap ??= this.#overlapWith(due);
    if (due.length > 0) strike(due, this.#struck.size);
    for (const server of due) this.#struck.set(server, queue.now);
    queue.schedule(micros(queue.now + fromMs(SYNC_PERIOD_MS)), () => this.sync());
  }

  stop(): void {
    if (this.#end !== undefined) return;
    const { queue, trace, text } = this.#init;
    const sinceMs = toMs(micros(Math.max(this.#beganAt, ...this.#struck.values())));
    this.#end = {
      unfinished: { sinceMs, waitsFor: this.#awaited(), left: this.#left.map(({ name }) => name) },
    };
    trace.record(queue.now, ENVIRONMENT, { type: 'rolloutUnfinished', text });
  }

  /**
   * If `next` rolls this rollout back, returns the servers that this rollout has not reached, and otherwise none. Those
   * servers still have the revision that `next` wants, so updateStatefulSet leaves them alone.
   */
  undoneBy(next: FaultOf<'rollout'>): readonly Server[] {
    const untouched = this.#left.filter((server) => !this.#added.includes(server));
    const isUndone =
      this.#end?.unfinished !== undefined &&
      next.waitFor === 'ready' &&
      untouched.some((server) => changes(server, this.#init.fault)) &&
      [...this.#struck.keys()].some((server) => changes(server, next)) &&
      !untouched.some((server) => changes(server, next));
    if (!isUndone) return [];
    this.#end = { ...this.#end, isRolledBack: true };
    return untouched;
  }

  #assertTurnOf(due: readonly Server[], awaited: number): void {
    assert(!due.some((server) => this.#struck.has(server)), 'a rollout comes to each server once');
    const replaced = new Set(due.filter((server) => !this.#added.includes(server))).size;
    assert(
      replaced === 0 || replaced + awaited <= this.#init.fault.atOnce,
      'a rollout replaces no more servers than `atOnce` allows beside those that it waits for',
    );
  }

  #overlapWith(due: readonly Server[]): RolloutResult['overlap'] {
    const stopped = due.find(({ isUp }) => isUp);
    if (stopped === undefined) return undefined;
    for (const server of this.#struck.keys()) {
      const why = server.isLost ? undefined : WHY_NOT_BACK.serving(server);
      if (why !== undefined)
        return { stopped: stopped.name, atMs: toMs(this.#init.queue.now), server: server.name, why };
    }
    return undefined;
  }

  /** New members come first. Then servers are removed and the others replaced, both from the highest number down. */
  #inStatefulSetOrder(targets: readonly Server[]): readonly Server[] {
    const { fault } = this.#init;
    const isMember = ({ sid }: Server): boolean => changesMembers(fault) && isMeantFor(sid, fault);
    const old = targets.filter((server) => !this.#added.includes(server)).sort((a, b) => b.sid - a.sid);
    return [
      ...this.#added.filter(isMember).sort((a, b) => a.sid - b.sid),
      ...old.filter((server) => !isMember(server)),
      ...old.filter(isMember),
    ];
  }

  /** Returns the servers to handle now, given that the rollout still waits for `awaited` servers. */
  #due(awaited: number): readonly Server[] {
    const { fault, processes, supervisor } = this.#init;
    const followsOrder = fault.waitFor === 'ready' && supervisor.isOrdered;
    if (awaited >= (followsOrder ? 1 : fault.atOnce)) return [];
    const leader = fault.leaderLast ? processes.leader() : undefined;
    const others = this.#left.filter((server) => server !== leader);
    if (others.length === 0) return awaited === 0 ? this.#left : [];
    // New pods are not limited by maxUnavailable. An ordered start lets them in one by one.
    const firstOld = others.findIndex((server) => !this.#added.includes(server));
    if (fault.waitFor === 'ready' && firstOld !== 0) return firstOld < 0 ? others : others.slice(0, firstOld);
    return others.slice(0, fault.atOnce - awaited);
  }

  /**
   * Returns the servers that the rollout waits for. With OrderedReady or maxUnavailable, Kubernetes waits for all pods
   * that are not available. Otherwise the rollout waits only for those that it has replaced, as a script does.
   */
  #awaited(): readonly AwaitedServer[] {
    const { fault, supervisor } = this.#init;
    const watchesAll = fault.waitFor === 'ready' && (supervisor.isOrdered || fault.atOnce > 1);
    const watched = new Set([...this.#struck.keys(), ...(watchesAll ? supervisor.replicas : [])]);
    return [...watched].flatMap((server) => {
      const why = server.isLost && !isMeantFor(server.sid, fault) ? undefined : this.#whyAwaited(server);
      return why === undefined ? [] : [{ server: server.name, why }];
    });
  }

  #whyAwaited(server: Server): AwaitedReason | undefined {
    const { fault, queue, supervisor } = this.#init;
    if (fault.waitFor === 'ready') return supervisor.podOf(server).whyUnavailable(fault.minReadyMs);
    const why = WHY_NOT_BACK[fault.waitFor](server);
    if (why !== undefined) {
      this.#backSince.delete(server);
      return why;
    }
    const since = this.#backSince.getOrInsertComputed(server, () => queue.now);
    return queue.now < since + fromMs(fault.minReadyMs) ? 'minReady' : undefined;
  }
}

/** Whether the rollout gives this server another zoo.cfg, release or probe than it has. */
function changes({ config, release, whitelist }: Server, fault: FaultOf<'rollout'>): boolean {
  const wanted = withMembers(withSettings(config, fault.settings), membersAfter(config, fault, config));
  // Ignore these flags in the comparison: `releaseOfServer` sets them by the plan, whatever the release is.
  const textOf = (one: Server['release']): string =>
    JSON.stringify({ ...one, joiningNeedsAQuorumOfOthers: true, configNodeIsMissing: false });
  return (
    changesZooCfg(changeTo(wanted, [config])) ||
    (fault.members?.length ?? 0) > config.servers.length ||
    (fault.release !== undefined && textOf(knownRelease(fault.release)) !== textOf(release)) ||
    (fault.whitelist !== undefined &&
      whitelist !== undefined &&
      fault.whitelist.join() !== whitelist.join()) ||
    fault.probes !== undefined
  );
}

const WHY_NOT_BACK = {
  serving: (server) => (server.isUp ? whyNotServing(server) : 'down'),
  started: (server) => (server.isUp ? undefined : 'down'),
  nothing: () => undefined,
} satisfies Record<string, (server: Server) => AwaitedReason | undefined>;
