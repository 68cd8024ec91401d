import { assert, unreachable } from '../../../protocol/assert.ts';
import { UNABLE_TO_BIND_QUORUM_PORT } from '../../../protocol/election/quorum-cnx-manager.ts';
import type { Channel, DiskWrite, ExitCode, Stage } from '../../../protocol/host.ts';
import type { ConnectionId } from '../../../protocol/ids.ts';
import { createServer } from '../../../protocol/quorum-peer-main.ts';
import type { ServerMain } from '../../../protocol/server-main.ts';
import type { QuorumPeerDetails } from '../../../protocol/quorum-peer-view.ts';
import type { ConfigurationFiles } from '../../../protocol/membership.ts';
import type { DataAmount } from '../../../protocol/storage/data-amount.ts';
import type { FlippedBit } from '../../../protocol/storage/durable-state.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { Disk } from '../disk/disk.ts';
import type { Scheduled } from '../../kernel/event-queue.ts';
import { textKey } from '../../kernel/keyed-draws.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import type { Ip } from '../network/dns.ts';
import { loadingMs } from '../../model/plan/data-times.ts';
import type { Loss } from '../../model/plan/fault-plan.ts';
import type { Distribution } from '../../kernel/distributions.ts';
import type { CpuPlan } from '../../model/plan/environment-plan.ts';
import { USUAL_CPU } from '../../model/plan/plan-defaults.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { CpuMeter } from './cpu-meter.ts';
import { ServerThreads } from './server-threads.ts';
import { changeDisk, type ServerEffect } from './effects.ts';
import { ServerAddresses } from './server-addresses.ts';
import { Server, type ServerInit } from './server.ts';
import { type StorageView, viewOfDisk } from '../../../protocol/storage/storage-view.ts';

/** Keys of the random draws that belong to no thread. The key −1 is that of the boot time. */
const RESUME = -2;
const SHUTDOWN = -3;

/** How long a server takes to read a txn from its log. */
const READ_TXN = micros(7);

/** When the thread of a stage runs. */
interface StageState {
  readonly stage: Stage;
  /** Distinguishes the random delays of this thread from those of other threads. */
  readonly key: number;
  lastRun: Micros;
  /** Set while the stage is woken and has not run yet. */
  woken: Scheduled | undefined;
}

/** A server that runs the code of `protocol/`. */
export class SimulatedServer extends Server<ServerMain> {
  override readonly disk: Disk;
  /** Undefined while the cores are unlimited. */
  threads: ServerThreads | undefined;
  readonly #stages = new Map<Stage, StageState>();
  override peer: ServerMain | undefined = undefined;
  #stageDelay: Distribution;
  #exitedOverDisk = false;
  /** A fault has damaged a file of the running process. */
  #hasDamagedData = false;
  /** Undefined unless the plan has `dns`. */
  #addresses: ServerAddresses | undefined = undefined;

  constructor(init: ServerInit) {
    super(init);
    this.#stageDelay = init.processes.stage;
    this.threads = init.cpu && this.#threadsOn(init.cpu);
    this.disk = new Disk({
      client: this,
      cpuMs: (ms) => this.#cpuMs(ms),
      config: init.config,
      statedData: init.statedData,
      ...this.deviceInit,
    });
  }

  override get storage(): StorageView {
    return viewOfDisk(this.disk.durableState());
  }

  override get details(): QuorumPeerDetails | undefined {
    this.readClocks();
    return this.peer?.details;
  }

  /** The time on the server's wall clock. */
  get wallMs(): number {
    this.readClocks();
    return this.recorder.wallMs;
  }

  protected override get process(): ServerMain | undefined {
    return this.peer;
  }

  // -------------------------------------------------------------------------------------------- start and end

  protected override startProcess(): void {
    const { network } = this.context;
    const { random } = this.init;
    const { config } = this;
    const { sid } = this;
    const stream = random.stream(`server/${sid}/${this.incarnation}`);
    const peer = createServer({
      sid,
      config,
      durable: this.disk.durableState(),
      host: this.recorder,
      random: stream,
      release: this.release,
      version: this.version,
      statedData: this.init.statedData.planned,
    });
    this.peer = peer;
    this.#exitedOverDisk = this.#hasDamagedData = false;
    this.#addresses =
      network.dns &&
      new ServerAddresses({
        config,
        release: this.release,
        host: this.host,
        introductions: network.dns.introductions,
        lookUp: (address) => network.lookUp(this, address, true),
      });
    this.step(() => peer.start());
  }

  override crash(lose: Loss, powerLost: boolean): void {
    if (this.peer === undefined) return;
    this.#end(powerLost);
    this.record({ type: 'crashed', ...this.disk.crash(lose) });
  }

  /** ZooKeeper ended its own process; the machine keeps running. */
  #exit(code: ExitCode, reason: string): void {
    const { cutAfterZxid } = this.disk.crash('none');
    this.record({ type: 'exited', code, reason, ...(cutAfterZxid !== undefined && { cutAfterZxid }) });
    if (this.peer?.hasRecovered === false) this.refusal = reason;
    this.#exitedOverDisk ||= this.#hasDamagedData;
    this.exitedOverName = code === UNABLE_TO_BIND_QUORUM_PORT;
    this.#end(false);
    this.superviseRestart();
  }

  override setStageDelay(delay: Distribution | undefined): void {
    this.#stageDelay = delay ?? this.init.processes.stage;
  }

  /** With `cpu: unlimited`, a server gets the default cores while `slowCpu` lowers their `speed`. */
  override setSpeed(share: number | undefined): void {
    const { cpu } = this.init;
    if (share !== undefined) this.threads ??= this.#threadsOn(USUAL_CPU);
    if (this.threads === undefined) return;
    this.threads.cores.speed = (share ?? 1) * (cpu?.speed ?? 1);
    this.threads.cores.isUnlimited = cpu === undefined && share === undefined;
  }

  override get cpu(): CpuMeter | undefined {
    return this.threads?.cores.meter;
  }

  #threadsOn(cpu: CpuPlan): ServerThreads {
    return new ServerThreads(cpu, () => this.config, this.context.queue, this.workSite);
  }

  /** How long work on a snapshot takes on this machine. */
  #cpuMs(ms: number): number {
    return this.threads?.cores.occupy(ms) ?? ms;
  }

  override pause(): void {
    super.pause();
    this.threads?.setPaused(this.isPaused);
  }

  override resume(): void {
    super.resume();
    this.threads?.setPaused(this.isPaused);
  }

  /** After a pause, such as a garbage collection, all threads continue at once. The seed decides which is faster. */
  protected override readsSocketsFirst(): boolean {
    return this.draws.draw(this.sid, RESUME, this.context.queue.now, this.incarnation) < 0.5;
  }

  #end(powerLost: boolean): void {
    for (const thread of this.#stages.values()) {
      if (thread.woken !== undefined) this.context.queue.cancel(thread.woken);
      thread.woken = undefined;
    }
    this.peer = undefined;
    this.die(powerLost);
    this.threads?.clear();
  }

  override get configuration(): ConfigurationFiles | undefined {
    return this.disk.files.configuration;
  }

  protected override forgetConfiguration(): void {
    this.disk.files.configuration = undefined;
  }

  override get exitedOverDisk(): boolean {
    return !this.isUp && this.#exitedOverDisk;
  }

  // -------------------------------------------------------------------------------------------- effects

  protected override applyServerEffect(effect: ServerEffect): void {
    const { network } = this.context;
    switch (effect.kind) {
      case 'listen':
        return this.#listen(effect.subject, effect.detail);
      case 'unlisten':
        return network.unlisten(this, effect.subject);
      case 'resolvePeer':
        return this.#addresses?.resolve(effect.subject, effect.detail);
      case 'wake':
        return this.#wake(effect.subject);
      case 'exit':
        return this.#exit(effect.subject, effect.detail);
      case 'load':
        return this.#load(effect.subject);
      case 'write':
        this.threads?.onWrite(effect.subject);
        return changeDisk(this.disk, effect.subject);
      default:
        unreachable(effect, 'SimulatedServer');
    }
  }

  protected override record(event: TraceEvent): void {
    super.record(event);
    this.threads?.onEvent(event);
  }

  #load(amount: DataAmount): void {
    this.load(amount, this.#cpuMs(loadingMs(amount)), () => this.peer?.onLoaded());
  }

  #listen(address: string, channel: Channel): void {
    const { network, queue } = this.context;
    if (this.#addresses?.canBind(address, channel) ?? true) network.listen(this, address, channel);
    else this.scheduleStep(queue.now, () => this.peer?.onListenFailed(channel));
  }

  protected override resolve(address: string): Ip | undefined {
    return this.#addresses?.ipOf(address);
  }

  /** Runs the stage after a drawn delay, so the seed decides in which order ZooKeeper's threads run. */
  #wake(stage: Stage): void {
    const thread = this.#stages.get(stage) ?? this.#addThread(stage);
    if (thread.woken !== undefined) return;
    const { queue } = this.context;
    const delay = this.draw(this.#stageDelay, thread.key) + (stage === 'Shutdown' ? this.#shutdownTime : 0);
    // The delay depends only on the current time. A stage that wakes itself with a delay of 0 would do so for ever.
    const isRepeated = delay === 0 && thread.lastRun === queue.now;
    thread.woken = queue.scheduleWork(
      'thread',
      this.workSite,
      micros(queue.now + (isRepeated ? 1 : delay)),
      this.#run,
      thread,
    );
  }

  readonly #run = (thread: StageState): void =>
    this.threads === undefined ? this.#step(thread) : this.#stepOnCore(this.threads, thread);

  #stepOnCore(threads: ServerThreads, thread: StageState): void {
    threads.runStage(thread.stage, () => this.#step(thread));
  }

  #step(thread: StageState): void {
    thread.woken = undefined;
    thread.lastRun = this.context.queue.now;
    this.stepWith(onStage, thread.stage, undefined);
  }

  /**
   * How long the stage `Shutdown` takes. FileTxnIterator reads the newest log file from its beginning to find the txns
   * that were not applied, so a server that has logged much since its last snapshot is late for the election.
   */
  get #shutdownTime(): Micros {
    return micros(
      this.draw(this.init.processes.shutdown, SHUTDOWN) + this.disk.files.logs.end.records * READ_TXN,
    );
  }

  #addThread(stage: Stage): StageState {
    const thread = { stage, key: textKey(stage), lastRun: micros(-1), woken: undefined };
    this.#stages.set(stage, thread);
    return thread;
  }

  // -------------------------------------------------------------------------------------------- callbacks of
  // network and disk

  onAccept(connection: ConnectionId, channel: Channel, remoteAddress: string): void {
    this.step(() => this.peer?.onAccept(connection, channel, remoteAddress));
  }

  onPartOfPacket(connection: ConnectionId): void {
    this.step(() => this.peer?.onPartOfPacket(connection));
  }

  onFull(connection: ConnectionId): void {
    this.step(() => this.peer?.onFull(connection));
  }

  onWritable(connection: ConnectionId): void {
    this.stepWith(onWritable, connection, undefined);
  }

  onWritten(write: DiskWrite): void {
    this.stepWith(onWritten, write, undefined);
  }

  /** `zxid` is undefined if the fault has found nothing to damage. */
  onBitFlipped(file: FlippedBit['in'], zxid: Zxid | undefined): void {
    if (zxid === undefined) return;
    this.#hasDamagedData = true;
    this.peer?.onBitFlipped({ in: file, zxid });
  }

  onWriteFailed(write: DiskWrite): void {
    this.step(() => {
      if (write === 'log') this.disk.reopenLog();
      this.peer?.onWriteFailed(write);
      this.#exitedOverDisk = this.recorder.has('exit');
    });
  }
}

const onStage = (peer: ServerMain, stage: Stage): void => peer.onStage(stage);
const onWritable = (peer: ServerMain, connection: ConnectionId): void => peer.onWritable(connection);
const onWritten = (peer: ServerMain, write: DiskWrite): void => peer.onWritten(write);

/** Asserts that the server is simulated, for callers that never run with real servers. */
export function simulated(server: Server): SimulatedServer {
  assert(server instanceof SimulatedServer, () => `${server.name} is not simulated`);
  return server;
}
