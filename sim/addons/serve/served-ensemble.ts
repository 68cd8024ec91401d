import type { Sid } from '../../../protocol/ids.ts';
import { PacedSimulation } from './paced-simulation.ts';
import type { ExternalPeer } from '../../world/process/external/client-proxy.ts';
import type { ExternalInput, TapeEntry } from '../../model/plan/tape.ts';
import { asError } from '../../kernel/errors.ts';
import { fromMs, toMs, type Micros, micros } from '../../kernel/time.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import { simulated, type SimulatedServer } from '../../world/process/simulated-server.ts';
import type { RunResult } from '../../model/trace/result.ts';
import { isSettled } from '../../run/settling.ts';
import { Simulation } from '../../run/simulation.ts';
import { fourLetterAnswer } from './commands/four-letter-words.ts';
import { answerAdminRequest } from './commands/admin-server.ts';
import type { MonitoredServer } from './commands/monitored-server.ts';
import { Monitoring } from './commands/monitoring.ts';
import { AdminPort } from './admin-port.ts';
import { ClientPort } from './client-port.ts';
import type { ServerPort } from './server-port.ts';

export interface ServedEnsembleOptions {
  readonly plan: RunPlan;
  readonly seed: string;
  /** The address on which the servers listen. By default only this machine can connect. */
  readonly host?: string;
  /** The client ports of the servers. By default any free ports are used. */
  readonly ports?: readonly number[];
  /** The ports of the admin servers, where 0 means any free port. By default there are no admin servers. */
  readonly adminPorts?: readonly number[];
  /** Virtual seconds per real second. */
  readonly speed?: number;
  /** If true, virtual time is paused until a client connects or a command arrives, however slowly a program starts. */
  readonly waitsForClients?: boolean;
  /** The four-letter words that the servers answer. By default they answer all. */
  readonly fourLetterWords?: readonly string[];
  /** Gets each input with its time, which is all that a replay needs. */
  readonly onInput?: (entry: TapeEntry) => void;
}

export interface ServedServer {
  readonly sid: Sid;
  readonly name: string;
  readonly port: number;
  /** The port of the admin server, if there is one. */
  readonly adminPort?: number;
}

/** A call of `waitFor` that has not ended. `until` is the virtual time at which it gives up. */
interface Waiting {
  readonly isReached: () => boolean;
  readonly until: Micros;
  readonly end: (isReached: boolean) => void;
}

export const LOOPBACK = '127.0.0.1';

/** The servers get this much virtual time to start. An election takes less, even with slow disks. */
const LONGEST_START_MS = 120_000;
/** A wait that is shorter than this polls in the event loop, because Node's timers are not more precise. */
const SHORTEST_TIMER_MS = 1;
/** No timer is longer than this, so that `waitFor` notices the end of its time even if no event is due. */
const LONGEST_TIMER_MS = 50;

/**
 * A simulated ensemble that real clients can use. It is in one of these states:
 * - waiting: virtual time is paused until the first input. Only `waitsForClients` starts in this state.
 * - running: virtual time passes like real time.
 * - over: `stop` was called, or the simulation has thrown. The ports are closed, and inputs are ignored.
 */
export class ServedEnsemble {
  readonly servers: readonly ServedServer[];
  readonly plan: RunPlan;
  readonly #simulation: Simulation;
  readonly #paced: PacedSimulation;
  readonly #ports: ServerPort[] = [];
  readonly #monitoring: Monitoring;
  readonly #host: string;
  #connections = 0;
  #waiting: readonly Waiting[] = [];
  #timer: NodeJS.Timeout | undefined = undefined;
  #immediate: NodeJS.Immediate | undefined = undefined;
  /** The real time at which virtual time began to pass. Undefined while the ensemble waits for clients. */
  #startedMs: number | undefined;
  #isOver = false;
  #failure: Error | undefined = undefined;

  private constructor(options: ServedEnsembleOptions, servers: readonly ServedServer[]) {
    const {
      plan,
      seed,
      host = LOOPBACK,
      speed = 1,
      onInput = () => undefined,
      fourLetterWords = ['*'],
    } = options;
    this.plan = plan;
    this.servers = servers;
    this.#host = host;
    // The checkers are off, because they would need ever more memory. They judge the recording instead.
    this.#monitoring = new Monitoring(plan, fourLetterWords);
    // The plan has neither the input nor the end of this run, so no repetition could explain it.
    this.#simulation = new Simulation(plan, seed, {
      checkers: false,
      slices: false,
      sinks: [this.#monitoring],
    });
    this.#startedMs = options.waitsForClients === true ? undefined : clock();
    const elapsed = (): number => (this.#startedMs === undefined ? 0 : clock() - this.#startedMs);
    this.#paced = new PacedSimulation(this.#simulation, { clock: elapsed, speed, onInput });
  }

  /**
   * Resolves when all servers answer clients. No real time passes for their election. Rejects with
   * PortUnavailable if a port cannot be opened.
   */
  static async start(options: ServedEnsembleOptions): Promise<ServedEnsemble> {
    const servers: ServedServer[] = [];
    const ensemble = new ServedEnsemble(options, servers);
    const { processes } = ensemble.cluster;
    ensemble.#paced.skip(LONGEST_START_MS, () => isSettled(processes));
    const { ports = [], adminPorts = [] } = options;
    try {
      for (const [index, server] of processes.servers.map(simulated).entries())
        servers.push(await ensemble.#open(server, ports[index] ?? 0, adminPorts[index]));
    } catch (error) {
      ensemble.#end();
      throw error;
    }
    ensemble.#run();
    return ensemble;
  }

  async #open(server: SimulatedServer, port: number, adminPort: number | undefined): Promise<ServedServer> {
    const { sid, name } = server;
    const monitored = (): MonitoredServer => this.#monitoring.view(server, opened, this.#paced.now, clock());
    const clientPort = new ClientPort(this.#host, {
      sid,
      stats: this.#monitoring.statsOf(sid),
      clock,
      refuses: () => this.cluster.network.refuses(server.addressOf('client'), 'client'),
      nextConnection: () => ++this.#connections,
      perform: (input, peer) => this.perform(input, peer),
      answerFourLetterWord: (word, argument) =>
        isSilent(server) ? undefined : fourLetterAnswer(word, monitored(), argument),
    });
    this.#ports.push(clientPort);
    const opened = await clientPort.open(port);
    if (adminPort === undefined) return { sid, name, port: opened };
    const shedding = {
      shed: (probability: number) => clientPort.shed(probability),
      standInOf: (login: string) => this.cluster.logins.inLogin(login),
    };
    const admin = new AdminPort(this.#host, {
      refuses: () => !server.isUp,
      answerAdminCommand: (request) =>
        isSilent(server) ? undefined : answerAdminRequest(request, monitored(), shedding),
    });
    this.#ports.push(admin);
    return { sid, name, port: opened, adminPort: await admin.open(adminPort) };
  }

  /** The connect string for clients: `127.0.0.1:2181,127.0.0.1:2182`. */
  get connectString(): string {
    return this.servers.map(({ port }) => `${this.#host}:${port}`).join();
  }

  /** The current virtual time. */
  get nowMs(): number {
    return toMs(this.#paced.now);
  }

  get cluster(): Simulation['cluster'] {
    return this.#simulation.cluster;
  }

  /** Throws if a bug of Zabsim has ended the run. */
  throwIfFailed(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }

  /**
   * Performs an input now. Inputs after the end of the run are ignored, because closing the sockets still causes some.
   */
  perform(input: ExternalInput, peer?: ExternalPeer): void {
    if (input.kind !== 'say') this.#startedMs ??= clock();
    this.#attempt(() => this.#paced.perform(input, peer));
    this.#run();
  }

  /**
   * Lets virtual time pass at once. Clients that should have pinged in the meantime may lose their sessions.
   */
  advance(ms: number): void {
    this.#attempt(() => this.#paced.skip(ms));
    this.perform({ kind: 'advanced' });
  }

  /**
   * Waits at the usual pace, for `ms` of virtual time at most. Resolves to whether the condition was reached.
   */
  waitFor(isReached: () => boolean, ms: number): Promise<boolean> {
    this.#startedMs ??= clock();
    return new Promise((resolve) => {
      const until = micros(this.#paced.now + fromMs(ms));
      this.#waiting = [...this.#waiting, { isReached, until, end: resolve }];
      this.#run();
    });
  }

  /** Closes all ports, and ends the run like any other: all faults end, and the ensemble settles. */
  stop(): { readonly endedAt: Micros; readonly result: RunResult } {
    this.#end();
    return this.#simulation.endFaultPhase();
  }

  /** Runs the events that are due, and schedules itself for the next one. */
  readonly #run = (): void => {
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
    this.#attempt(() => {
      const waitMs = this.#paced.catchUp();
      for (const port of this.#ports) port.follow();
      this.#endWaiting();
      if (this.#startedMs === undefined) return;
      if (waitMs < SHORTEST_TIMER_MS) this.#immediate = setImmediate(this.#run);
      else this.#timer = setTimeout(this.#run, Math.min(waitMs, LONGEST_TIMER_MS));
    });
  };

  #endWaiting(): void {
    if (this.#waiting.length === 0) return;
    const { now } = this.#paced;
    this.#waiting = this.#waiting.filter(({ isReached, until, end }) => {
      const isOver = isReached();
      if (isOver || now >= until) end(isOver);
      return !isOver && now < until;
    });
  }

  /** Runs a part of the simulation. An error is a bug of Zabsim: it ends the run, and `throwIfFailed` throws it. */
  #attempt(run: () => void): void {
    if (this.#isOver) return;
    try {
      run();
    } catch (error) {
      this.#failure = asError(error);
      this.#end();
    }
  }

  #end(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
    for (const { end } of this.#waiting) end(false);
    this.#waiting = [];
    for (const port of this.#ports) port.close();
  }
}

/** Whether the server's process answers nothing, although its kernel may accept connections. */
const isSilent = ({ isUp, isPaused }: SimulatedServer): boolean => !isUp || isPaused;

/** The real monotonic clock, in ms. */
const clock = (): number => performance.now();
