import type { Micros } from '../../../sim/kernel/time.ts';
import { type ClientState, type ClusterServer, stateOf } from '../../../sim/run/cluster-state.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { Simulation } from '../../../sim/run/simulation.ts';
import type { RunRequest } from '../run-request.ts';
import { requestedPlan } from './plan.ts';

/** Long logs and trees are cut, so that a click is answered at once. */
const MAX_LOG = 400;
const MAX_ZNODES = 200;

/** Every server and client at one moment. */
export interface EnsembleState {
  readonly at: Micros;
  readonly servers: readonly MomentServer[];
  readonly clients: readonly ClientState[];
}

/** The log holds the last txns, and `znodes` the first ones. `counts` says how many there are. */
export type MomentServer = ClusterServer & {
  readonly counts: { readonly log: number; readonly znodes: number };
};

/** The simulations that wait along a run. */
const STOPS = 8;
/** So many events take some milliseconds, so that a call does not wait long. */
const EVENTS_AT_ONCE = 1000;

interface RequestedRun {
  readonly key: string;
  readonly request: RunRequest;
  readonly plan: RunPlan;
}

/**
 * Goes to any moment of a run. A simulation only runs forwards, and its state cannot be copied. So
 * simulations of the same run wait at several stops, and the nearest one before a moment advances to it.
 * While the reader is idle, `prepare` sends another one to that stop.
 */
export class MomentReader {
  #run: RequestedRun | undefined = undefined;
  #current: Simulation | undefined = undefined;
  readonly #waiting = new Map<Micros, Simulation>();
  /** The simulation that is on its way to a stop. */
  #walker: Simulation | undefined = undefined;

  read(request: RunRequest, at: Micros): EnsembleState {
    const run = this.#open(request);
    const simulation = this.#nearest(at) ?? start(run);
    this.#current = simulation;
    simulation.advanceTo(at);
    const { servers, clients } = stateOf(simulation.cluster);
    return { at, servers: servers.map(shortened), clients };
  }

  /** Does a small part of what makes later calls faster. Returns false if nothing is left to do. */
  prepare(): boolean {
    if (this.#run === undefined) return false;
    const stop = stopsOf(this.#run.plan).find((each) => !this.#waiting.has(each));
    if (stop === undefined) return false;
    this.#walker ??= start(this.#run);
    this.#walker.advance(EVENTS_AT_ONCE);
    if (timeOf(this.#walker) >= stop) {
      this.#waiting.set(stop, this.#walker);
      this.#walker = undefined;
    }
    return true;
  }

  #open(request: RunRequest): RequestedRun {
    const key = JSON.stringify(request);
    if (this.#run?.key === key) return this.#run;
    this.#waiting.clear();
    this.#current = undefined;
    this.#walker = undefined;
    this.#run = { key, request, plan: requestedPlan(request) };
    return this.#run;
  }

  /** Takes the simulation with the shortest way to a moment from its stop. */
  #nearest(at: Micros): Simulation | undefined {
    const before = [...this.#waiting].filter(([, simulation]) => timeOf(simulation) <= at);
    const [stop, waiting] = before.toSorted(([a], [b]) => b - a)[0] ?? [];
    const current = this.#current;
    const isCurrentNearer =
      current !== undefined && timeOf(current) <= at && timeOf(current) >= (waiting ? timeOf(waiting) : 0);
    if (isCurrentNearer) return current;
    if (stop !== undefined) this.#waiting.delete(stop);
    return waiting;
  }
}

const start = ({ plan, request }: RequestedRun): Simulation =>
  new Simulation(plan, request.seed, { checkers: false });

const timeOf = ({ cluster }: Simulation): Micros => cluster.queue.now;

const stopsOf = ({ durationMs }: RunPlan): readonly Micros[] =>
  Array.from({ length: STOPS }, (_, index) => (durationMs * 1000 * (index + 1)) / (STOPS + 1));

function shortened(server: ClusterServer): MomentServer {
  const { storage } = server;
  const log = storage.log.slice(-MAX_LOG);
  if (server.process === 'down')
    return { ...server, storage: { ...storage, log }, counts: { log: storage.log.length, znodes: 0 } };
  const znodes = server.znodes.filter(({ path }) => !path.startsWith('/zookeeper') && path !== '/');
  return {
    ...server,
    storage: { ...storage, log },
    znodes: znodes.slice(0, MAX_ZNODES),
    counts: { log: storage.log.length, znodes: znodes.length },
  };
}
