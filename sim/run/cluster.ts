import { defined } from '../../protocol/assert.ts';
import { clientAddress } from '../../protocol/config.ts';
import type { BehaviourName } from '../../protocol/release/behaviours.ts';
import { ExternalClient, ExternalClients, NO_PEER } from '../world/process/external/external-clients.ts';
import type { ExternalPeer } from '../world/process/external/client-proxy.ts';
import { type ExternalInput, playTape } from '../model/plan/tape.ts';
import { FaultRunner } from '../world/faults/fault-runner.ts';
import { type Client, Processes } from '../world/process/processes.ts';
import { Timeline } from '../world/faults/timeline.ts';
import { EventQueue } from '../kernel/event-queue.ts';
import type { Random } from '../kernel/random.ts';
import type { MessageSink } from '../world/network/messages.ts';
import { Network } from '../world/network/network.ts';
import {
  dialsFirstAddress,
  firstVersionOf,
  hasGetEphemerals,
  observed,
  releaseOfClient,
  releaseOfServer,
} from '../model/plan/plan-release.ts';
import { serviceAddress } from '../model/plan/client-plan.ts';
import { Sites } from '../model/plan/sites.ts';
import { JVM_DNS_CACHE_MS } from '../model/plan/plan-defaults.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import { hasTestData } from '../model/plan/test-data.ts';
import type { Sid } from '../../protocol/ids.ts';
import type { ServerInit } from '../world/process/server.ts';
import { SimulatedClient } from '../world/process/simulated-client.ts';
import type { ProcessContext } from '../world/process/simulated-process.ts';
import { StatedData } from '../world/process/stated-data.ts';
import { Supervisor } from '../world/process/supervisor/supervisor.ts';
import { reporterParty } from '../model/plan/party-names.ts';
import { serverParty } from '../model/trace/party.ts';
import { Trace } from '../model/trace/trace.ts';
import { HiddenLogins } from '../world/workload/hidden-logins.ts';
import { type ClientCode, recordedCode } from '../model/plan/client-code.ts';
import { AddedServers } from './added-servers.ts';
import { SettlingProbe } from './settling-probe.ts';
import { TestDataWriter } from './test-data-writer.ts';
import { type ServerKind, serverKindOf } from './server-kind.ts';

export interface ClusterOptions {
  readonly trace?: Trace;
  readonly messages?: MessageSink | undefined;
  /** The running code of clients, by name. For other clients with code, the plan has a recording of its actions. */
  readonly code?: ReadonlyMap<string, ClientCode> | undefined;
  readonly asked?: Set<BehaviourName> | undefined;
  /** Lets the passwords of client code into the run, as in 0.8.0. Never show or save anything of such a run. */
  readonly keepsPasswords?: boolean | undefined;
}

/** An ensemble with its clients, its network and its faults. Nothing happens before `start`. */
export class Cluster {
  readonly plan: RunPlan;
  readonly serverKind: ServerKind;
  readonly queue = new EventQueue();
  readonly trace: Trace;
  readonly network: Network;
  readonly processes: Processes;
  readonly supervisor: Supervisor;
  readonly faults: FaultRunner;
  readonly #random: Random;
  readonly logins: HiddenLogins;
  readonly #context: ProcessContext;
  readonly #timeline: Timeline;
  readonly #external: ExternalClients;
  readonly #reporters = new Map<string, number>();
  #awaitedWriter: TestDataWriter | undefined;
  /** The client whose user code has to run now. The simulation is paused until it has. */
  awaited: SimulatedClient | undefined = undefined;

  constructor(plan: RunPlan, random: Random, options: ClusterOptions = {}) {
    const { trace = new Trace(), messages, code: codeOf, asked } = options;
    this.plan = plan;
    this.logins = new HiddenLogins(plan);
    const kind = serverKindOf(plan);
    this.serverKind = kind;
    const traits = kind.traitsOf(plan);
    this.trace = trace;
    const { queue } = this;
    this.#random = random;
    const statedData = new StatedData(plan, traits, queue);
    if (plan.data !== undefined) trace.addSink(statedData);
    this.network = new Network({
      queue,
      random,
      trace,
      plan: plan.network,
      dns: plan.dns,
      messages,
      sites: new Sites(plan),
      snapCosts: statedData,
    });
    const context: ProcessContext = {
      queue,
      network: this.network,
      trace,
      asked,
      afterEffect: () => this.#timeline.afterEffect(),
    };
    this.#context = context;
    const servers = kind.createServers(serverInits({ context, random, statedData }, plan), plan);
    const clients = createClients(context, random, plan, {
      codeOf,
      logins: options.keepsPasswords === true ? undefined : this.logins,
      isReady: (sid) => this.supervisor.readySince(serverParty(sid)) !== undefined,
      onCodeAwaited: (client) => {
        this.awaited = client;
      },
    });
    this.processes = new Processes({ plan, traits, servers, clients });
    this.supervisor = new Supervisor({ context, random, servers, plan: plan.supervisor });
    this.faults = new FaultRunner(
      { queue, network: this.network, trace, processes: this.processes, supervisor: this.supervisor, random },
      (faults) => kind.dataFaults(faults),
    );
    this.#timeline = new Timeline({
      queue,
      trace,
      runner: this.faults,
      processes: this.processes,
      random,
      entries: plan.timeline,
      roleInOn: plan.roleInOn,
    });
    trace.addSink(this.#timeline);
    this.#external = new ExternalClients(plan, this.processes);
  }

  /** Boots the servers, except for those that start later, and starts the clients and the timeline. */
  start(): void {
    const { startLater = [] } = this.plan;
    this.supervisor.start(this.processes.servers.filter(({ sid }) => !startLater.includes(sid)));
    if (startLater.length > 0) this.trace.addSink(new AddedServers(this.plan, this.processes));
    if (hasTestData(this.plan)) this.#writeTestData();
    else this.#startClients();
    this.#timeline.start();
    playTape(this.queue, this.plan.tape ?? [], (input) => this.perform(input));
    this.serverKind.onStart?.(this);
  }

  #startClients(): void {
    for (const client of this.processes.clients) client.start();
  }

  /** Writes the plan's `znodes`. Clients and faults begin only after that. */
  #writeTestData(): void {
    const onWritten = (): void => {
      this.#awaitedWriter = undefined;
      this.#startClients();
      this.#timeline.release();
    };
    this.#timeline.hold();
    this.#awaitedWriter = new TestDataWriter({ context: this.#context, plan: this.plan, onWritten });
    this.trace.addSink(this.#awaitedWriter);
  }

  /** Why the clients and the faults still wait for the plan's `znodes`. Undefined if they do not wait. */
  get whyNotBegun(): string | undefined {
    const why = this.#awaitedWriter?.whyUnfinished;
    return why && `the \`znodes\` were not written, so no client and no fault has begun: ${why}`;
  }

  /** Performs an input from outside. `peer` receives the packets of a new connection. */
  perform(input: ExternalInput, peer: ExternalPeer = NO_PEER): void {
    switch (input.kind) {
      case 'connect':
        return this.#external.connect(input, peer);
      case 'send':
        return this.#external.send(input);
      case 'close':
        return this.#external.close(input);
      case 'fault':
        return this.#timeline.injectNow(input.fault);
      case 'say': {
        const index = this.#reporters.getOrInsertComputed(input.client, () => this.#reporters.size);
        return this.trace.record(this.queue.now, reporterParty(this.plan, index), input.event);
      }
      case 'heal':
        this.faults.healAll();
        for (const client of this.processes.clients) client.boot();
        return;
      case 'advanced':
        return;
    }
  }

  /** Stops rollouts and probes as the last act of the fault phase, so that expectations see what was unfinished. */
  stopSupervision(): void {
    this.faults.stopRollout();
    this.supervisor.stop();
  }

  /**
   * Ends the fault phase: stops timeline and clients, ends all faults, and starts the probe that tests the ensemble.
   */
  settle(): SettlingProbe {
    this.#timeline.stop();
    for (const client of this.processes.clients) client.stop();
    this.network.dns?.heal();
    this.faults.healAll();
    const probe = new SettlingProbe({ context: this.#context, random: this.#random, plan: this.plan });
    probe.start();
    return probe;
  }
}

interface ClientsInit {
  readonly logins: HiddenLogins | undefined;
  /** Whether a service passes connections to this server. */
  readonly isReady: (sid: Sid) => boolean;
  readonly codeOf: ReadonlyMap<string, ClientCode> | undefined;
  readonly onCodeAwaited: (client: SimulatedClient) => void;
}

function serverInits(
  shared: Pick<ServerInit, 'context' | 'random' | 'statedData'>,
  plan: RunPlan,
): readonly ServerInit[] {
  const { ensemble: config, disks, processes, cpu, clocks } = plan;
  return config.servers.map((spec) => {
    const clock = clocks.find(({ sid }) => sid === spec.sid);
    return {
      spec,
      config,
      release: releaseOfServer(plan, spec.sid),
      version: firstVersionOf(plan, spec.sid),
      disks,
      processes,
      cpu,
      clock,
      ...shared,
    };
  });
}

function createClients(
  context: ProcessContext,
  random: Random,
  plan: RunPlan,
  { codeOf, logins, onCodeAwaited, isReady }: ClientsInit,
): readonly Client[] {
  const { juteMaxBuffer } = plan.ensemble;
  const setWatchesLength = plan.ensemble.constants?.setWatchesLength;
  const addressOf = new Map(plan.ensemble.servers.map((spec) => [spec.sid, clientAddress(spec)]));
  return plan.clients.map((client, index) => {
    const servers = client.servers.map((sid) => defined(addressOf.get(sid), `server ${sid}`));
    if (client.external === true && client.code === undefined)
      return new ExternalClient({ context, index, plan: client, servers });
    const code = client.code && (codeOf?.get(client.name) ?? recordedCode(client.code));
    const release = observed(releaseOfClient(plan, client), context.asked);
    const shared = { context, random, addressOf, juteMaxBuffer, setWatchesLength, release, onCodeAwaited };
    const service = client.service && {
      kind: client.service,
      address: serviceAddress(client.service, servers),
      servers,
      isReady: (server: string) =>
        client.servers.some((sid) => addressOf.get(sid) === server && isReady(sid)),
      random: random.stream(`service/${client.name}`),
      keepsOrderMs: dialsFirstAddress(plan, client) ? (plan.dns?.cacheMs ?? JVM_DNS_CACHE_MS) : undefined,
    };
    return new SimulatedClient({
      index,
      plan: client,
      servers,
      service,
      code,
      logins: codeOf?.has(client.name) === true ? logins : undefined,
      hasGetEphemerals: hasGetEphemerals(plan, client),
      control: plan.control,
      ...shared,
    });
  });
}
