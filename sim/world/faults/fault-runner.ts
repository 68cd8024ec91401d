import { assert } from '../../../protocol/assert.ts';
import { MAX_SERVERS } from '../../../protocol/ids.ts';
import type { Server } from '../process/server.ts';
import { ENVIRONMENT, type Party } from '../../model/trace/party.ts';
import { definitionOf, type FaultKind, type DataFaultKind } from '../../model/catalogues/fault-kinds.ts';
import { type FaultOf, isOfCall, type TimelineEntry } from '../../model/plan/fault-plan.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import type { KeyedDraws } from '../../kernel/keyed-draws.ts';
import {
  type FaultContext,
  type FaultHandlers,
  NO_TARGET,
  type PreparedFault,
  type TargetResolver,
  type Undo,
} from './prepared-fault.ts';
import { CALL_FAULTS } from './call-faults.ts';
import { clientFaults } from './client-faults.ts';
import { clockFaults } from './clock-faults.ts';
import { diskFaults } from './disk-faults.ts';
import { harms } from './health.ts';
import { networkFaults } from './network-faults.ts';
import { processFaults } from './process-faults.ts';
import { Rollout } from './rollout.ts';
import { resolveTargets, type Draw } from './targets.ts';
import { isIn } from '../../kernel/groups.ts';

/** A fault that has been injected and has not ended yet. */
export interface ActiveFault {
  readonly entry: TimelineEntry;
  readonly prepared: PreparedFault;
  readonly undo: Undo;
  readonly injection: Injection;
}

/** A fault that has been injected. */
export interface Injection extends Pick<PreparedFault, 'targets' | 'sides' | 'whyIdle' | 'connected'> {
  readonly entry: TimelineEntry;
  readonly key: InjectionKey;
  /** Infinity while the fault lasts. */
  endedAt: Micros;
}

/** The key of an injection's random draws: its entry, and how often that entry has been injected before. */
export interface InjectionKey {
  readonly address: number;
  readonly repetition: number;
}

/** For each aim (one server that waits for a call to fail or hang), by its number: how to inject the fault. */
export type Aims = ReadonlyMap<number, () => ActiveFault | undefined>;

/**
 * Starts and ends the faults of the timeline. A fault finds its targets at the moment of its injection; one that finds
 * none is traced with an empty list.
 */
export class FaultRunner {
  /** In the same order as the `fault` events of the trace. */
  readonly injections: Injection[] = [];
  readonly rollouts: Rollout[] = [];
  /** The `failCall` and `hangCall` entries that have begun to wait for their call. */
  readonly aimed = new Set<TimelineEntry>();
  #aims = 0;
  readonly #context: FaultContext;
  readonly #handlers: FaultHandlers;
  readonly #draws: KeyedDraws;
  readonly #active = new Set<ActiveFault>();
  /** These functions complete the faults that have ended, but whose undoing may still take time. */
  #unfinished: readonly (() => void)[] = [];
  #lastStruck: readonly Party[] = [];
  /** The targets of the last `healOnly`. Later faults that would harm these servers are skipped. */
  #spared: readonly Party[] = [];

  constructor(context: FaultContext, dataFaults: (context: FaultContext) => FaultHandlers<DataFaultKind>) {
    this.#context = context;
    this.#draws = context.random.key('faults');
    this.#handlers = {
      heal: () => NO_TARGET,
      healOnly: ({ target }, { servers }) => this.#healOnly(servers(target)),
      ...processFaults(context),
      ...networkFaults(context),
      ...diskFaults(context),
      ...CALL_FAULTS,
      ...dataFaults(context),
      ...clockFaults(context),
      ...clientFaults(context),
    };
  }

  get spared(): readonly Party[] {
    return this.#spared;
  }

  /** The parties that a scenario's target `last struck` refers to now. */
  get lastStruck(): readonly Party[] {
    return this.#lastStruck;
  }

  /**
   * Injects a fault, and returns it if it lasts. `cause` describes its trigger for the trace. If the trigger was an
   * event, `emitter` is the party of that event.
   */
  inject(planned: TimelineEntry, key: InjectionKey, cause: string, emitter?: Party): ActiveFault | undefined {
    return this.#inject(planned, key, cause, this.#targetsOf(key, emitter));
  }

  /**
   * Tells each target of a `failCall` or `hangCall` which call to intercept. Returns for each target how to inject the
   * fault when that call comes. Returns undefined if no call is awaited, and the caller must inject the entry now.
   */
  aim(entry: TimelineEntry, key: InjectionKey, cause: string, emitter?: Party): Aims | undefined {
    const { fault } = entry;
    if (!isOfCall(fault) || !this.#context.processes.traits.makesCalls) return undefined;
    const resolver = this.#targetsOf(key, emitter);
    const targets = resolver.servers(fault.target);
    if (targets.length === 0) return undefined;
    const aimAt = (server: Server): readonly [number, () => ActiveFault | undefined] => {
      const aim = ++this.#aims;
      server.calls?.aim(aim, fault);
      return [aim, () => this.#inject(entry, key, cause, { ...resolver, servers: () => [server], aim })];
    };
    this.aimed.add(entry);
    return new Map(targets.filter(({ party }) => !this.#spared.includes(party)).map(aimAt));
  }

  /** Starts a rollout, and stops an earlier one that still runs. Each step of a rollout is a separate injection. */
  rollOut(
    entry: TimelineEntry,
    key: InjectionKey,
    { cause, emitter, onEnded }: { cause: string; emitter: Party | undefined; onEnded: () => void },
  ): void {
    const { fault, text } = entry;
    assert(fault.kind === 'rollout', 'the entry is a rollout');
    const resolver = this.#targetsOf(key, emitter);
    const targets = resolver.servers(fault.target);
    const strike = (servers: readonly Server[], done: number): void => {
      const ofStep = { ...key, repetition: key.repetition * MAX_SERVERS + done };
      this.#inject(entry, ofStep, `${cause}, server ${done + 1}`, { ...resolver, servers: () => servers });
    };
    if (targets.length === 0) {
      strike([], 0);
      return onEnded();
    }
    this.stopRollout();
    const spared = this.rollouts.at(-1)?.undoneBy(fault) ?? [];
    const due = targets.filter((server) => !spared.includes(server));
    const rollout = new Rollout({ ...this.#context, fault, text, targets: due, strike, onEnded });
    this.rollouts.push(rollout);
    rollout.sync();
  }

  stopRollout(): void {
    this.rollouts.at(-1)?.stop();
  }

  #inject(
    entry: TimelineEntry,
    key: InjectionKey,
    cause: string,
    resolver: TargetResolver,
  ): ActiveFault | undefined {
    const { kind } = entry.fault;
    const prepared = prepare(this.#handlers, kind, entry.fault, resolver);
    const { targets, sides, whyIdle, connected } = prepared;
    const injection = {
      entry,
      key,
      targets,
      ...(sides && { sides }),
      ...(whyIdle && { whyIdle }),
      ...(connected && { connected }),
      endedAt: micros(Infinity),
    };
    if (this.#spared.length > 0 && isLeftOut(injection, this.#spared)) return undefined;
    this.injections.push(injection);
    this.#record('fault', entry, targets, cause);
    const undo = prepared.inject();
    if (undo === undefined) injection.endedAt = this.#context.queue.now;
    if (kind === 'resume') this.#endAll(cause, (active) => isPauseOf(active, targets));
    if (kind === 'release') this.#endAll(cause, ({ prepared }) => prepared.isUndone?.() === true);
    if (kind === 'heal') this.#heal('heal', ({ entry }) => entry.fault.kind !== 'pause');
    if (definitionOf(kind).harm !== 'none') this.#lastStruck = prepared.foremost ?? targets;
    if (undo === undefined) return undefined;
    const active = { entry, prepared, undo, injection };
    this.#active.add(active);
    return active;
  }

  /** Has no effect on a fault that has ended already. */
  end(active: ActiveFault, cause: string): void {
    if (!this.#active.delete(active)) return;
    active.undo();
    active.injection.endedAt = this.#context.queue.now;
    const { finish, targets } = active.prepared;
    if (finish !== undefined) this.#unfinished = [...this.#unfinished, finish];
    this.#record('faultEnded', active.entry, targets, cause);
  }

  /**
   * Ends every active fault, oldest first, resumes every process, and starts every server that is down. The string
   * passed to `#heal` goes into the fingerprint of the run, so it must not be reworded.
   */
  healAll(): void {
    this.#heal('at the end of the story', () => true);
    const { servers, clients } = this.#context.processes;
    for (const process of [...servers, ...clients]) {
      process.cancelInterruptions();
      process.resume();
    }
    for (const server of servers) {
      server.calls?.dropWaiting();
      server.boot();
    }
  }

  #healOnly(servers: readonly Server[]): PreparedFault {
    const targets = servers.map(({ party }) => party);
    const inject = (): undefined => {
      this.#spared = targets;
      this.stopRollout();
      this.#heal('healOnly', ({ injection }) => harms(injection, targets));
      for (const server of servers) {
        server.cancelInterruptions();
        server.calls?.dropWaiting();
        server.resume();
        server.boot();
      }
    };
    return { targets, inject };
  }

  #targetsOf({ address, repetition }: InjectionKey, emitter: Party | undefined): TargetResolver {
    const { processes } = this.#context;
    let nth = 0;
    const draw: Draw = () => this.#draws.draw(address, nth++, repetition, 0);
    const resolve: TargetResolver['resolve'] = (targets) =>
      resolveTargets(targets, processes, { repetition, lastStruck: this.#lastStruck, emitter, draw });
    return {
      draw,
      resolve,
      servers: (targets) => resolve(targets).flatMap((party) => processes.serverOf(party) ?? []),
    };
  }

  /** Ends the selected faults, and at once completes every ended fault whose undoing takes time. */
  #heal(cause: string, which: (active: ActiveFault) => boolean): void {
    this.#endAll(cause, which);
    for (const finish of this.#unfinished) finish();
    this.#unfinished = [];
  }

  #endAll(cause: string, which: (active: ActiveFault) => boolean): void {
    for (const active of [...this.#active]) if (which(active)) this.end(active, cause);
  }

  #record(
    type: 'fault' | 'faultEnded',
    entry: TimelineEntry,
    targets: readonly Party[],
    cause: string,
  ): void {
    const { queue, trace } = this.#context;
    trace.record(queue.now, ENVIRONMENT, {
      type,
      kind: entry.fault.kind,
      text: entry.text,
      cause,
      struck: targets,
    });
  }
}

/** Generic, so that the compiler sees that handler and fault are of the same kind. */
const prepare = <Kind extends FaultKind>(
  handlers: FaultHandlers,
  kind: Kind,
  fault: FaultOf<Kind>,
  targets: TargetResolver,
): PreparedFault => handlers[kind](fault, targets);

/** Whether to skip a fault because it harms a `spared` server. A `restart` does, as it stops the server first. */
const isLeftOut = (injection: Injection, spared: readonly Party[]): boolean =>
  injection.entry.fault.kind === 'restart'
    ? injection.targets.some((party) => spared.includes(party))
    : harms(injection, spared);

/** Whether this is a pause whose targets have all been resumed. */
const isPauseOf = ({ entry, prepared }: ActiveFault, resumed: readonly Party[]): boolean =>
  entry.fault.kind === 'pause' && prepared.targets.every((party) => isIn(resumed, party));
