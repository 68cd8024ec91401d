import {
  clientAddress,
  electionAddress,
  quorumAddress,
  type EnsembleConfig,
  type ServerSpec,
} from '../../../protocol/config.ts';
import type { Channel, ClientProcess } from '../../../protocol/host.ts';
import type { Sid } from '../../../protocol/ids.ts';
import {
  type Configuration,
  type ConfigurationFiles,
  initialConfiguration,
} from '../../../protocol/membership.ts';
import type { QuorumPeerDetails } from '../../../protocol/quorum-peer-view.ts';
import type { ServerMain } from '../../../protocol/server-main.ts';
import type { Release } from '../../../protocol/release/release.ts';
import type { DataAmount } from '../../../protocol/storage/data-amount.ts';
import type { StorageView } from '../../../protocol/storage/storage-view.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { Device, DeviceInit } from '../disk/device.ts';
import type { Distribution } from '../../kernel/distributions.ts';
import type { Scheduled, WorkSite } from '../../kernel/event-queue.ts';
import type { KeyedDraws } from '../../kernel/keyed-draws.ts';
import type { Random } from '../../kernel/random.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { ClockPlan, CpuPlan, DiskPlan, ProcessPlan } from '../../model/plan/environment-plan.ts';
import type { FaultWith, Loss } from '../../model/plan/fault-plan.ts';
import { observed, versionOf } from '../../model/plan/plan-release.ts';
import {
  changesMembers,
  membersAfter,
  withMembers,
  withSettings,
  type ZooCfgChange,
} from '../../model/catalogues/zoo-cfg-change.ts';
import { serverParty } from '../../model/trace/party.ts';
import { Clock } from './clock.ts';
import type { CpuMeter } from './cpu-meter.ts';
import { type ProcessContext, SimulatedProcess } from './simulated-process.ts';
import type { StatedData } from './stated-data.ts';

export interface ServerInit {
  readonly context: ProcessContext;
  readonly random: Random;
  readonly spec: ServerSpec;
  readonly config: EnsembleConfig;
  readonly disks: DiskPlan;
  readonly statedData: StatedData;
  readonly processes: ProcessPlan;
  readonly cpu?: CpuPlan | undefined;
  /** Undefined if its clocks are accurate. */
  readonly clock: ClockPlan | undefined;
  readonly release: Release;
  readonly version: string;
}

/** What a server tells its supervisor. */
export interface Supervision {
  onBooted(server: Server): void;
  /** The process has ended, and only the supervisor can start it again. */
  onProcessEnded(server: Server): void;
  onPodDeleted(server: Server, restartAfterMs: number | undefined): void;
}

/** Lets faults hit calls of a real server. `aim` arms a fault, and the server emits `callStruck` with its `id`. */
export interface CallsOfServer {
  aim(id: number, fault: FaultWith<'call'>): void;
  /** Lets a call that hangs go on. */
  end(id: number): void;
  /** Disarms the faults that have not hit a call yet. */
  dropWaiting(): void;
}

const ADDRESSES = { quorum: quorumAddress, election: electionAddress, client: clientAddress };

/** The part of a running server that fault targets, metrics, settling and reports may read. */
export type ObservedPeer = Pick<
  ServerMain,
  | 'view'
  | 'serverState'
  | 'isServing'
  | 'isLogging'
  | 'refusesToCommit'
  | 'isReadOnly'
  | 'leaderConnection'
  | 'isFullFor'
  | 'voters'
  | 'verifiers'
  | 'znode'
  | 'znodes'
>;

/** The key under which the boot time is drawn at random. */
const BOOT = -1;

/**
 * A server's machine, whether its process is simulated or a real JVM. Its disk outlives the process, which can crash
 * and be started again.
 */
export abstract class Server<Code extends ClientProcess = ClientProcess> extends SimulatedProcess<Code> {
  readonly sid: Sid;
  readonly name: string;
  protected readonly init: ServerInit;
  protected readonly draws: KeyedDraws;
  /** The disk is public for the faults that slow, fail or damage it. */
  abstract readonly disk: Device;
  /** Undefined for a simulated server, because only a real one makes calls that a fault can hit. */
  readonly calls: CallsOfServer | undefined = undefined;
  /** The state of the process, for reading only; undefined while the server is down. */
  abstract readonly peer: ObservedPeer | undefined;
  /** How often the process has been started. */
  incarnation = 0;
  #release: Release;
  /** The name of the release, as a plan writes it. Undefined while the server runs the planned release. */
  releaseName: string | undefined = undefined;
  #config: EnsembleConfig;
  /** Whether the members in its zoo.cfg have been replaced. */
  hasOtherMembers = false;
  #booting: Scheduled | undefined = undefined;
  /** When the delay that was passed to the last `boot` ends. */
  #bootDelayedUntil = micros(0);
  #loading: DataAmount | undefined = undefined;
  /** If the server refused to start with the data on its disk: the reason. */
  refusal: string | undefined = undefined;
  /** Whether ZooKeeper ended the last process because its own name did not resolve. */
  exitedOverName = false;
  protected readonly workSite: WorkSite = { from: this.party, to: this.party };
  /** The supervisor starts the process again when it has ended. There is none after the fault phase. */
  supervisor: Supervision | undefined = undefined;
  /** The four-letter words that it answers to probes. Undefined allows all. */
  whitelist: readonly string[] | undefined = undefined;
  wasBooted = false;

  constructor(init: ServerInit) {
    const { context, random, spec } = init;
    const { sid, host } = spec;
    const uptime = random.key('uptime').draw(sid, 0, 0, 0);
    super({
      context,
      party: serverParty(sid),
      host,
      addresses: Object.values(ADDRESSES).map((address) => address(spec)),
      clock: new Clock({
        elapsed: fromMs(Math.floor(uptime * 1e9)),
        wall: fromMs(init.clock?.offsetMs ?? 0),
        driftPpm: init.clock?.driftPpm ?? 0,
      }),
    });
    this.sid = sid;
    this.name = host;
    this.init = init;
    this.#config = init.config;
    this.#release = init.release;
    this.draws = random.key('stage');
  }

  /** The server's state at this moment. Undefined while the server is down. */
  abstract get details(): QuorumPeerDetails | undefined;

  /** The data that a restart would find on the disk. */
  abstract get storage(): StorageView;

  /** The dynamic configurations on its disk. */
  abstract get configuration(): ConfigurationFiles | undefined;

  /** Whether the last process ended because a write or a call had failed, or a fault had damaged its data. */
  abstract get exitedOverDisk(): boolean;

  /**
   * `lose` says which unflushed writes are lost. With `powerLost`, peers do not learn that their connections are gone.
   */
  abstract crash(lose: Loss, powerLost: boolean): void;

  /** Changes how long a woken thread waits until it runs. Undefined restores the usual delay. */
  abstract setStageDelay(delay: Distribution | undefined): void;

  /** Slows the cores to this share of their speed. Undefined restores it. The machine of a real server has its own. */
  setSpeed?(share: number | undefined): void;

  /** What its cores have done. Undefined if they are unlimited. */
  get cpu(): CpuMeter | undefined {
    return undefined;
  }

  /** Sets `ServerHost.orderSeed`, also for later processes. */
  setOrderSeed(seed: number): void {
    this.recorder.orderSeed = seed;
  }

  /** Drops the dynamic configuration, because the server's zoo.cfg no longer names a dynamic file. */
  protected abstract forgetConfiguration(): void;

  /** Starts ZooKeeper. The machine is already up, and the event `started` is already in the trace. */
  protected abstract startProcess(): void;

  /** The release that the server runs after its next start. */
  get release(): Release {
    return observed(this.#release, this.context.asked);
  }

  set release(release: Release) {
    this.#release = release;
  }

  /** The ZooKeeper version that the server runs after its next start. */
  get version(): string {
    return this.releaseName === undefined ? this.init.version : versionOf(this.releaseName);
  }

  addressOf(port: Channel): string {
    return ADDRESSES[port](this.spec);
  }

  /** The server's zoo.cfg. */
  get config(): EnsembleConfig {
    return this.#config;
  }

  /** The server's own `server.N` line in its zoo.cfg. */
  get spec(): ServerSpec {
    return this.#config.servers.find(({ sid }) => sid === this.sid) ?? this.init.spec;
  }

  /** The operator edits the zoo.cfg of the stopped server. */
  changeZooCfg(change: ZooCfgChange): void {
    const { dynamicMembers } = this;
    const config = withSettings(this.#config, change.settings);
    // Without reconfigEnabled, a server still reads its dynamic file, which then never changes again.
    const freezesMembers = dynamicMembers !== undefined && !config.reconfigEnabled;
    if (!changesMembers(change) && !freezesMembers) return this.#setConfig(config);
    const isMember = dynamicMembers?.servers.some(({ sid }) => sid === this.sid) === true;
    const present =
      isMember && change.members === undefined ? dynamicMembers : initialConfiguration(config, this.sid);
    this.#replaceMembers(withMembers(config, membersAfter(present, change, this.init.config)));
  }

  /**
   * The new file has no `dynamicConfigFile`, so QuorumPeerConfig.parse reads neither the dynamic file nor
   * zoo.cfg.dynamic.next, and the members have version 0.
   */
  #replaceMembers(config: EnsembleConfig): void {
    if (this.#config.reconfigEnabled) this.forgetConfiguration();
    this.hasOtherMembers = true;
    this.#setConfig(config);
  }

  #setConfig(config: EnsembleConfig): void {
    this.#config = config;
    this.disk.useSettings(config);
  }

  /** The dynamic configuration, if the server has one that counts instead of the members in its zoo.cfg. */
  get dynamicMembers(): Configuration | undefined {
    return this.#config.reconfigEnabled ? this.configuration?.current : undefined;
  }

  protected get deviceInit(): Omit<DeviceInit, 'client'> {
    const { queue, trace } = this.context;
    const { random, disks, config } = this.init;
    return { queue, trace, random, sid: this.sid, plan: disks, forceSync: config.forceSync };
  }

  /** Starts the process after `delayMs` and the time for booting, unless it is up, starting, or lost for good. */
  boot(delayMs = 0): void {
    if (this.isLost || this.isUp || this.#booting !== undefined) return;
    const { queue } = this.context;
    const delay = fromMs(delayMs) + this.draw(this.init.processes.boot, BOOT);
    this.#bootDelayedUntil = micros(queue.now + fromMs(delayMs));
    this.#booting = queue.scheduleWork('start', this.workSite, micros(queue.now + delay), () =>
      this.#start(),
    );
    this.wasBooted = true;
    this.supervisor?.onBooted(this);
  }

  /** When the present process began to boot. Undefined if there is none. */
  get launchedAt(): Micros | undefined {
    const isBooting = this.#booting !== undefined && this.#bootDelayedUntil <= this.context.queue.now;
    return this.isUp || isBooting ? this.#bootDelayedUntil : undefined;
  }

  /** Drops a start whose delay is not over yet. */
  cancelDelayedBoot(): void {
    const { queue } = this.context;
    if (this.#booting === undefined || this.#bootDelayedUntil <= queue.now) return;
    queue.cancel(this.#booting);
    this.#booting = undefined;
  }

  /** Stops the process as SIGTERM does, and cancels a start that is pending. */
  stop(): void {
    this.crash('none', false);
    if (this.#booting !== undefined) this.context.queue.cancel(this.#booting);
    this.#booting = undefined;
  }

  deletePod(restartAfterMs: number | undefined): void {
    this.stop();
    this.context.network.deletePod(this);
    this.supervisor?.onPodDeleted(this, restartAfterMs);
  }

  #start(): void {
    this.#booting = undefined;
    this.incarnation++;
    this.context.network.up(this);
    if (this.incarnation === 1) this.recordInitialClock();
    else this.clock.onRestart();
    const replaced = this.#config !== this.init.config && { zooCfg: this.#config };
    const installed = this.releaseName !== undefined && { version: this.version };
    this.record({ type: 'started', incarnation: this.incarnation, ...replaced, ...installed });
    if (this.hasOtherMembers && this.dynamicMembers === undefined)
      this.record({ type: 'reconfigured', ...membersOf(this.config) });
    this.#loading = undefined;
    this.refusal = undefined;
    this.exitedOverName = false;
    this.startProcess();
  }

  /** What the server is loading from its disk, if it is. It neither votes nor serves until it has finished. */
  get loading(): DataAmount | undefined {
    return this.isUp ? this.#loading : undefined;
  }

  get isLoading(): boolean {
    return this.loading !== undefined;
  }

  /** Loads this much data, which takes the disk's reading time and `cpuMs`. Afterwards, `then` runs in a step. */
  protected load(amount: DataAmount, cpuMs: number, then: () => void): void {
    this.#loading = amount;
    this.disk.read(amount.bytes, cpuMs, () =>
      this.step(() => {
        this.#loading = undefined;
        this.recorder.emit({ type: 'dataLoaded' });
        then();
      }),
    );
    this.record({ type: 'loadingData', ...amount });
    this.context.afterEffect();
  }

  /** Lets the supervisor, if there is one, restart a process that nothing else will start again. */
  superviseRestart(): void {
    this.supervisor?.onProcessEnded(this);
  }

  get isNeeded(): boolean {
    return !this.isLost;
  }

  protected draw(distribution: Distribution, key: number): Micros {
    return this.draws.time(distribution, this.sid, key, this.context.queue.now, this.incarnation);
  }
}

/** The members that a zoo.cfg names. Such a configuration has no version. */
export function membersOf({ servers }: Pick<EnsembleConfig, 'servers'>): {
  version: Zxid;
  voters: Sid[];
  observers: Sid[];
} {
  const withRole = (role: ServerSpec['learnerType']): Sid[] =>
    servers.filter(({ learnerType }) => learnerType === role).map(({ sid }) => sid);
  return { version: NO_TXNS, voters: withRole('PARTICIPANT'), observers: withRole('OBSERVER') };
}
