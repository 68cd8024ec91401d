import { assert } from '../../../protocol/assert.ts';
import { npmZookeeper } from '../../../protocol/client/libraries/c-client.ts';
import { ZooKeeperClient, type ZooKeeperClientView } from '../../../protocol/client/zookeeper-client.ts';
import type { ClientHost, ClientProcess } from '../../../protocol/host.ts';
import type { ConnectionId } from '../../../protocol/ids.ts';
import { Reason } from '../../../protocol/reasons.ts';
import { NO_TXNS } from '../../../protocol/zxid.ts';
import { CodeSockets } from './external/code-sockets.ts';
import type { ClientProxy } from './external/client-proxy.ts';
import type { Scheduled } from '../../kernel/event-queue.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import {
  type CodeAction,
  hostOf,
  libraryOf,
  type SocketAction,
  type HandleSettings,
} from '../../model/plan/client-plan.ts';
import type { Loss } from '../../model/plan/fault-plan.ts';
import { clientParty, slotParty } from '../../model/trace/party.ts';
import { isForApplication, type TraceEvent } from '../../model/trace/trace-events.ts';
import { type CodeHost, CodeWorkload, type HowEnded } from '../workload/code-workload.ts';
import { tamperingFor } from '../workload/controls.ts';
import { asSent } from '../workload/hidden-logins.ts';
import { Workload } from '../workload/workload.ts';
import { type ClientSetup, namesOf } from './client-setup.ts';
import { Clock } from './clock.ts';
import { ExtraSessionSlot } from './extra-session-slot.ts';
import { NO_SHUFFLE } from './no-shuffle.ts';
import { type Demand, SimulatedProcess } from './simulated-process.ts';
import { StreamSockets } from './external/stream-sockets.ts';
import type { StreamAction } from '../../model/trace/streams.ts';

interface SimulatedClientInit extends ClientSetup {
  /** Is called when the user's code for this client has to run, before anything else happens. */
  readonly onCodeAwaited: (client: SimulatedClient) => void;
}

const ALARM = 'alarm of code';

export type SessionUser = Pick<SimulatedClient, 'party' | 'session' | 'servers' | 'sessionTimeoutMs'>;

/**
 * The process of a client: ZooKeeper's client library and the application that the scenario describes. It is up
 * from the beginning of the run. After a crash and a restart it does not know its old session and opens a new
 * one.
 */
export class SimulatedClient extends SimulatedProcess implements CodeHost {
  readonly name: string;
  servers: readonly string[];
  readonly #init: SimulatedClientInit;
  readonly #workload: Workload | CodeWorkload;
  /** Only for user code that brings its own client library. */
  readonly #sockets: CodeSockets | undefined;
  /** The client handle. While the process is down, it is still the handle of the previous incarnation. */
  client: ZooKeeperClient;
  /** The session slots 1, 2 … of user code that has several sessions at once. */
  readonly #extraSlots: ExtraSessionSlot[] = [];
  /** How often the process has been started. */
  #incarnation = 1;
  /** How many client handles, each with a session of its own, there have been. */
  #handles = 1;
  /** The resolved addresses that the library carries over from an expired session to the next one. */
  #keptList: ZooKeeperClient['keptList'];
  /** Whether its library has failed to create a handle. A failure during the first start of the pods is ignored. */
  lacksHandle = false;
  #isRunning = true;
  #booting: Scheduled | undefined = undefined;

  constructor(init: SimulatedClientInit) {
    const { context, random, index, plan } = init;
    const uptime = random.key('uptime').draw(clientParty(index), 0, 0, 0);
    super({
      context,
      party: clientParty(index),
      host: hostOf(plan),
      clock: new Clock({ elapsed: fromMs(Math.floor(uptime * 1e9)) }),
    });
    this.name = plan.name;
    this.servers = init.servers;
    this.#init = init;
    this.names = namesOf(this, init);
    this.client = this.#newHandle(`client/${plan.name}`, 1);
    const { code, addressOf, control, hasGetEphemerals } = init;
    if (code === undefined) {
      this.#workload = new Workload({ plan, client: this.client, random, host: this, hasGetEphemerals });
      return;
    }
    const workload = new CodeWorkload({
      code,
      tampering: control && tamperingFor(control, index),
      logins: init.logins,
      isEncrypted: plan.java?.tls === true,
      client: this.client,
      startMs: plan.startMs,
      host: this,
    });
    this.#workload = workload;
    if (plan.java) this.streams = new StreamSockets(context, this, (news) => workload.onSocketNews(news));
    if (plan.external === true)
      this.#sockets = new CodeSockets({
        host: this.recorder,
        addressOf,
        onNews: (news) => workload.onSocketNews(news),
        onOperation: (op, frame) => code.onOperation?.(op, asSent(frame)),
        takeSlot: () => {
          const number = workload.reserveSlot();
          if (number === undefined) return undefined;
          return { number, proxy: (this.#extraSlots[number - 1] ??= this.#newSlot(number)).takeForSockets() };
        },
        runOnSlot: (slot, step) => this.runOnSlot(slot, step),
      });
  }

  /** The slot that represents the process in reports: a connected socket, an open handle, or else the last socket. */
  get endpoint(): SimulatedClient | ExtraSessionSlot {
    if (this.#extraSlots.length === 0 || (!this.hasOwnLibrary && this.client.isOpen)) return this;
    const { connectedSlot, lastUsedSlot = 0 } = this.#sockets ?? {};
    if (connectedSlot !== undefined) return this.#extraSlots[connectedSlot - 1] ?? this;
    return (
      this.#extraSlots.find(({ client }) => client?.isOpen) ?? this.#extraSlots[lastUsedSlot - 1] ?? this
    );
  }

  get #handle(): ZooKeeperClient {
    return this.endpoint.client ?? this.client;
  }

  get #proxy(): ClientProxy | undefined {
    const { endpoint } = this;
    return endpoint instanceof ExtraSessionSlot ? endpoint.proxy : this.#sockets?.proxy;
  }

  /** Has one entry for each session of the process. */
  get sessionSlots(): readonly SessionUser[] {
    const { servers, endpoint } = this;
    const others = this.#extraSlots.filter((slot) => slot !== endpoint && slot.isOpen);
    const first = endpoint === this ? undefined : this.#sockets?.proxy.session;
    return [
      this,
      ...(first === undefined
        ? []
        : [{ party: this.party, servers, session: first, sessionTimeoutMs: this.sessionTimeoutMs }]),
      ...others.map(({ party, client, proxy }) => ({
        party,
        servers,
        session: (client ?? proxy)?.session,
        sessionTimeoutMs: (client ?? this).sessionTimeoutMs,
      })),
    ];
  }

  get view(): ZooKeeperClientView {
    return (this.#proxy ?? this.#handle).view;
  }

  get session(): ZooKeeperClient['session'] {
    return (this.#proxy ?? this.#handle).session;
  }

  /** The connection through which the client uses its session. Undefined while the client is not connected. */
  get connection(): ConnectionId | undefined {
    return (this.#proxy ?? this.#handle).connection;
  }

  get demand(): Demand {
    if (!this.isUp || this.isPaused) return 'nothing';
    if (this.#proxy !== undefined) return this.#proxy.isInUse ? 'service' : 'nothing';
    if (this.#handle.isIdle) return 'nothing';
    return this.#handle.isOpen ? 'service' : 'gaveUp';
  }

  /** The session timeout that the client asks for. */
  get sessionTimeoutMs(): number {
    return (this.#proxy && this.#sockets?.sessionTimeoutMs) ?? this.#handle.sessionTimeoutMs;
  }

  /** The workload reads the time here, and uses `schedule` for its steps. */
  get now(): Micros {
    return this.context.queue.now;
  }

  schedule(at: Micros, step: () => void): void {
    this.scheduleStep(at, step);
  }

  protected override get process(): ClientProcess | undefined {
    return this.#isRunning ? (this.#sockets?.proxy ?? this.client) : undefined;
  }

  start(): void {
    this.#workload.start();
  }

  /** Ends the workload. The client keeps its session, but if it is down it stays down. */
  stop(): void {
    this.#workload.stop();
    if (this.#sockets !== undefined) this.step(() => this.#sockets?.disconnectAll());
    if (this.#booting !== undefined) this.context.queue.cancel(this.#booting);
    this.#booting = undefined;
  }

  /** Maps each request of an activity that does not repeat to that activity. Undefined if the client runs user code. */
  get singleSteps(): Workload['singleSteps'] | undefined {
    return this.#workload instanceof Workload ? this.#workload.singleSteps : undefined;
  }

  /** Runs application code in a step of this process. */
  run(step: () => void): void {
    this.step(step);
  }

  // -------------------------------------------------------------------------------------------- code of its own

  emit(event: Parameters<CodeHost['emit']>[0]): void {
    this.recorder.emit(event);
  }

  get hasOwnLibrary(): boolean {
    return this.#sockets !== undefined;
  }

  useSocket(action: SocketAction | StreamAction): void {
    if (action.do === 'stream') this.recorder.useStream(action);
    else this.#sockets?.perform(action);
  }

  setAlarm(ms: number | undefined): void {
    if (ms === undefined) this.recorder.cancelTimer(ALARM);
    else this.recorder.setTimer(ALARM, ms);
  }

  steadyAlarm(): Scheduled | undefined {
    return this.isPaused || !this.clock.isSteady ? undefined : this.entryOf(ALARM);
  }

  protected override ring(timer: string): void {
    const workload = this.#workload;
    if (timer === ALARM && workload instanceof CodeWorkload) this.step(() => workload.onAlarm());
    else super.ring(timer);
  }

  replaceHandle(): void {
    this.#keptList = this.client.keptList;
    this.client = this.#nextHandle();
    this.#keptList = undefined;
    this.#workload.openSession(this.client);
  }

  takeSlot(slot: number, settings: HandleSettings): ZooKeeperClient {
    if (slot === 0) return (this.client = this.#nextHandle(settings));
    const further = (this.#extraSlots[slot - 1] ??= this.#newSlot(slot));
    return further.take((host) => this.#nextHandle(settings, host));
  }

  #newSlot(slot: number): ExtraSessionSlot {
    this.context.trace.hasExtraSlots = true;
    return new ExtraSessionSlot({
      context: this.context,
      party: slotParty(this.party, slot),
      host: this.host,
      clock: this.clock,
      names: this.names,
      onEvent: (event) => {
        if (isForApplication(event)) this.#workload.onEvent(event, slot);
        this.#noteRefusal(event);
      },
    });
  }

  runOnSlot(slot: number, step: () => void): void {
    if (slot === 0) step();
    else this.#extraSlots[slot - 1]?.run(step);
  }

  override pause(): void {
    super.pause();
    for (const slot of this.#extraSlots) slot.pause();
  }

  override resume(): void {
    super.resume();
    for (const slot of this.#extraSlots) slot.resume();
  }

  exit(how: HowEnded, defaultRestartMs?: number): void {
    this.crash('none', false, how);
    const restartAfterMs = (how.isAbnormal && this.#init.plan.restartAfterExitMs) ?? defaultRestartMs;
    if (restartAfterMs !== undefined) this.boot(restartAfterMs);
  }

  awaitCode(): void {
    this.#init.onCodeAwaited(this);
  }

  /** Performs the actions that the user's code has produced in its last turn. */
  finishTurn(actions: readonly CodeAction[]): void {
    const workload = this.#workload;
    assert(workload instanceof CodeWorkload, `${this.name} has no code`);
    this.step(() => workload.perform(actions));
  }

  /** Undefined if the client doesn't run the user's code. */
  get codeWorkload(): CodeWorkload | undefined {
    return this.#workload instanceof CodeWorkload ? this.#workload : undefined;
  }

  // -------------------------------------------------------------------------------------------- crash and restart

  /** A client has no data on disk. Its session stays open until the leader expires it. */
  crash(_lose: Loss, powerLost: boolean, how: HowEnded = {}): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    this.die(powerLost);
    for (const slot of this.#extraSlots) slot.crash(powerLost);
    const ended = powerLost ? ({ hasLostPower: true } as const) : how;
    this.record({ type: 'crashed', lost: 0, durableZxid: NO_TXNS, ...ended });
  }

  /** Sends SIGTERM. Returns false if the process is down or paused, or does not catch the signal. */
  terminate(graceMs: number, kill: () => void): boolean {
    if (!this.isUp || this.isPaused) return false;
    return this.#workload instanceof CodeWorkload && this.#workload.terminate(graceMs, kill);
  }

  /** Does nothing if the process is up, is already starting, or is never to be started again. */
  boot(delayMs = 0): void {
    if (this.isLost || this.#isRunning || this.#booting !== undefined) return;
    const { queue } = this.context;
    this.#booting = queue.schedule(micros(queue.now + fromMs(delayMs)), () => this.#restart());
  }

  /** Drops a start whose delay is not over yet. */
  cancelDelayedBoot(): void {
    const { queue } = this.context;
    if (this.#booting === undefined || this.#booting.at <= queue.now) return;
    queue.cancel(this.#booting);
    this.#booting = undefined;
  }

  #restart(): void {
    this.#booting = undefined;
    this.#incarnation++;
    this.#isRunning = true;
    this.names?.forget();
    this.context.network.up(this);
    this.record({ type: 'started', incarnation: this.#incarnation });
    this.client = this.#nextHandle();
    this.#sockets?.restart();
    this.#workload.restart(this.client);
  }

  #nextHandle(settings?: HandleSettings, host?: ClientHost): ZooKeeperClient {
    return this.#newHandle(
      `client/${this.name}/${++this.#handles}`,
      this.client.operations + 1,
      settings,
      host,
    );
  }

  #newHandle(
    stream: string,
    firstOperation: number,
    settings?: HandleSettings,
    host: ClientHost = this.recorder,
  ): ZooKeeperClient {
    const { plan, random, juteMaxBuffer, setWatchesLength, release } = this.#init;
    const servers = settings?.servers ?? this.servers;
    return new ZooKeeperClient({
      host,
      servers: this.names?.connectString(servers) ?? servers,
      hasNames: this.names !== undefined,
      keptList: this.#keptList,
      sessionTimeoutMs: (settings ?? plan).sessionTimeoutMs,
      newSessionTimeoutMs: plan.newSessionTimeoutMs,
      random: settings?.keepsOrder === true ? NO_SHUFFLE : random.stream(stream),
      reads: plan.reads,
      autoWatchReset: plan.autoWatchReset ?? true,
      canBeReadOnly: plan.canBeReadOnly === true,
      session: settings?.session,
      // A handle that resumes a session takes its first xid from the clock, as the C client does. It must not reuse
      // xids, because checkers tell requests apart by session and xid.
      firstXid: settings?.session === undefined ? (plan.firstXid ?? 1) : Math.ceil(this.now / 10),
      firstOperation,
      juteMaxBuffer,
      ownJuteMaxBuffer: plan.juteMaxBuffer,
      setWatchesLength,
      release,
      hasChroot: plan.chroot !== undefined,
      library: plan.external === true ? npmZookeeper : libraryOf(plan),
    });
  }

  // -------------------------------------------------------------------------------------------- callbacks

  protected override record(event: TraceEvent): void {
    super.record(event);
    // User code with its own library learns everything from the packets.
    if (isForApplication(event) && !this.hasOwnLibrary) this.#workload.onEvent(event);
    if (event.type === 'keeperState' && event.state === 'Expired') this.#onExpired();
    this.#noteRefusal(event);
  }

  get olderFailure(): string | undefined {
    return this.names?.olderFailure;
  }

  #noteRefusal(event: TraceEvent): void {
    if (event.type !== 'keeperState' || event.reason !== Reason.NO_CLIENT) return;
    this.lacksHandle ||= this.#handles > 1 || Boolean(this.context.network.dns?.replaced.size);
  }

  /** Replaces an expired handle, as some libraries and most applications do. User code has to do that itself. */
  #onExpired(): void {
    if (this.#init.code !== undefined) return;
    if (this.#init.plan.afterExpiry === 'stop' || this.#workload.isStopped) return;
    this.replaceHandle();
  }
}
