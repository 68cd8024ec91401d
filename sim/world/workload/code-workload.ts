import { type ClientEvent, isSessionOver } from '../../../protocol/client-events.ts';
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { CodeAction, CodeTurn, HandleSettings, SocketAction } from '../../model/plan/client-plan.ts';
import { MAX_SESSION_SLOTS } from '../../model/trace/party.ts';
import type { CodeEvent, EventOf, RefusalEvent } from '../../model/trace/trace-events.ts';
import type { HiddenLogins } from './hidden-logins.ts';
import { Stretcher } from './stretcher.ts';
import type { Tampering } from './tampering.ts';
import type { WorkloadHost } from './workload.ts';
import type { ClientCode, News, ProcessClock, SocketNews } from '../../model/plan/client-code.ts';
import type { StreamAction, StreamNews } from '../../model/trace/streams.ts';
import { Queue } from '../../../protocol/queue.ts';
import { defined } from '../../../protocol/assert.ts';

export type HowEnded = Pick<EventOf<'crashed'>, 'isExit' | 'isAbnormal'>;

export interface CodeHost extends WorkloadHost, ProcessClock {
  /** Whether the user's code brings its own client library. If so, the simulated library is never started. */
  readonly hasOwnLibrary: boolean;
  useSocket(action: SocketAction | StreamAction): void;
  /** Records an event that the user's code has emitted, such as a report, as an effect of this step. */
  emit(event: CodeEvent | RefusalEvent): void;
  /** Replaces the client handle, which has ended, and calls `openSession`. */
  replaceHandle(): void;
  /** Puts a new client handle into a free session slot. A process has one slot for each session that it has open. */
  takeSlot(slot: number, settings: HandleSettings): ZooKeeperClient;
  /** Runs `step` as a step of the slot. Every call to a handle must be made in this way. */
  runOnSlot(slot: number, step: () => void): void;
  /** Calls `onAlarm` after `ms` on the clock of the machine. Undefined cancels the alarm. */
  setAlarm(ms: number | undefined): void;
  /** Ends the process. After an abnormal end, the `restartAfterExitMs` of its plan replaces `defaultRestartMs`. */
  exit(how: HowEnded, defaultRestartMs?: number): void;
  /** Pauses the simulation so that the user's code can run. Its actions then come back through `perform`. */
  awaitCode(): void;
}

interface SessionSlot {
  /** Undefined if sockets use the slot. */
  readonly handle: number | undefined;
  readonly client: ZooKeeperClient;
  /** A slot is free once the code has learned that its handle has ended. */
  isFree: boolean;
}

interface CodeWorkloadInit {
  readonly code: ClientCode;
  /** Changes the code's requests and answers. Set only in the extra runs that verify that the user's test can fail. */
  readonly tampering?: Tampering | undefined;
  /** Undefined if the code is a recording, whose passwords were replaced when it was made. */
  readonly logins: HiddenLogins | undefined;
  readonly isEncrypted: boolean;
  readonly host: CodeHost;
  readonly startMs: number;
  readonly client: ZooKeeperClient;
}

/**
 * A client application that runs the user's code. That code gets a turn for everything that it may wait for: an answer,
 * an event of its session, or a timer. A turn takes no virtual time. It is a step of the process, so a paused process
 * has its turns later.
 */
export class CodeWorkload {
  readonly #init: CodeWorkloadInit;
  readonly #host: CodeHost;
  /** The handle that Zabsim passes to the user's code. */
  #client: ZooKeeperClient;
  /** The last handle in each slot. */
  #slots: SessionSlot[] = [];
  /** Counts the operations of all handles of this client, across restarts of its process. */
  #operations = 0;
  /** Undelivered socket events. Each step takes the oldest, because after a pause, steps may run out of order. */
  readonly #socketNews = new Queue<SocketNews | StreamNews>();
  readonly #timers = new Set<number>();
  /** All actions of the code so far. */
  readonly recorded: CodeTurn[] = [];
  #turn = 0;
  /** Whether the code wants another session as soon as the current one has ended. */
  #opensNext = false;
  #catchesSigterm = false;
  /** Ends a process that has got SIGTERM. */
  #kill: (() => void) | undefined = undefined;
  readonly stretcher = new Stretcher({
    now: () => this.#host.now,
    emit: (event) => this.#host.emit(event),
    schedule: (at, step) => this.#schedule(at, step),
  });
  /** The actions that wait while a stretch blocks the code. Undefined if it isn't blocked. */
  #blocked: CodeAction[] | undefined = undefined;
  /** The news that has come while the code was blocked, or before it had caught up afterwards. */
  readonly #backlog = new Queue<News>();
  isStopped = false;

  constructor(init: CodeWorkloadInit) {
    this.#init = init;
    this.#host = init.host;
    this.#client = init.client;
  }

  start(): void {
    this.#slots = [{ handle: 0, client: this.#client, isFree: false }];
    this.#schedule(micros(Math.max(this.#host.now, fromMs(this.#init.startMs))), () => {
      if (!this.#host.hasOwnLibrary) this.#client.start();
      this.#wake({
        type: 'started',
        firstOperation: this.#operations + 1,
        readClock: () => this.#host.readClock(),
        steadyAlarm: () => this.#host.steadyAlarm(),
        statusOf: (handle) =>
          this.#slots.find((slot) => slot.handle === handle && !slot.isFree)?.client.status,
      });
    });
  }

  restart(client: ZooKeeperClient): void {
    this.#client = client;
    this.#timers.clear();
    this.#socketNews.clear();
    this.stretcher.restart();
    this.#blocked = undefined;
    this.#backlog.clear();
    this.#opensNext = false;
    this.#catchesSigterm = false;
    this.#kill = undefined;
    this.start();
  }

  openSession(client: ZooKeeperClient): void {
    this.#client = client;
    this.#slots[0] = { handle: 0, client, isFree: false };
    client.start();
  }

  onEvent(event: ClientEvent, slotNumber = 0): void {
    const slot = this.#slots[slotNumber];
    if (event.type === 'invoked' || slot?.handle === undefined) return;
    const { handle } = slot;
    this.#schedule(this.#host.now, () => {
      if (this.#opensNext && this.#client.state === 'CLOSED') this.#open();
      if (event.type === 'keeperState' && isSessionOver(event.state)) slot.isFree = true;
      this.#wake({ ...event, handle });
    });
  }

  onSocketNews(news: SocketNews | StreamNews): void {
    this.#socketNews.push(news);
    this.#schedule(this.#host.now, () => this.#wake(defined(this.#socketNews.shift(), 'news')));
  }

  /** Has to be called in a step of the process. */
  onAlarm(): void {
    if (!this.isStopped) this.#wake({ type: 'alarm' });
  }

  /** Sends SIGTERM, and calls `kill` at the exit or after `graceMs`. Returns false if the code does not catch it. */
  terminate(graceMs: number, kill: () => void): boolean {
    if (this.isStopped || !this.#catchesSigterm) return false;
    this.#kill = kill;
    this.#schedule(this.#host.now, () => this.#wake({ type: 'terminated' }));
    this.#schedule(micros(this.#host.now + fromMs(graceMs)), () => {
      this.#wake({ type: 'overdue', graceMs });
      this.#kill?.();
    });
    return true;
  }

  stop(): void {
    this.isStopped = true;
  }

  #wake(news: News): void {
    const { tampering } = this.#init;
    const told = tampering === undefined ? news : tampering.incoming(news);
    if (told === undefined) return;
    for (const copy of tampering?.repeatedAfter?.(told) ?? [])
      this.#schedule(this.#host.now, () => this.#tell(copy));
    this.#tell(told);
  }

  #tell(news: News): void {
    if (this.#blocked === undefined && this.#backlog.size === 0) this.#giveTurn(news);
    else this.#backlog.push(news);
  }

  /** Each piece of news needs a step of its own, because the user's code runs between two steps. */
  #catchUp(): void {
    this.#schedule(this.#host.now, () => {
      const news = this.#blocked === undefined ? this.#backlog.shift() : undefined;
      if (news === undefined) return;
      this.#catchUp();
      this.#giveTurn(news);
    });
  }

  #giveTurn(news: News): void {
    this.#turn++;
    const { code, logins, isEncrypted } = this.#init;
    const actions = code.wake(logins === undefined || isEncrypted ? news : logins.restoredNews(news));
    if (actions === undefined) this.#host.awaitCode();
    else this.perform(actions);
  }

  /** Has to be called in a step of the process. */
  perform(ofCode: readonly CodeAction[]): void {
    const { logins, isEncrypted } = this.#init;
    const actions = logins === undefined ? ofCode : ofCode.map((one) => logins.inAction(one, isEncrypted));
    if (actions.length > 0) this.recorded.push({ turn: this.#turn, actions: actions.map(withoutBytes) });
    this.#performAll(actions, actions);
  }

  #performAll(actions: readonly CodeAction[], ofTurn: readonly CodeAction[]): void {
    const unblock = (): void => {
      const blocked = this.#blocked ?? [];
      this.#blocked = undefined;
      this.#performAll(blocked, ofTurn);
      this.#catchUp();
    };
    for (const action of actions) {
      if (this.#blocked !== undefined && !isUrgent(action)) {
        this.#blocked.push(action);
        continue;
      }
      this.stretcher.onAction(action);
      this.#perform(this.#init.tampering?.outgoing(action) ?? action, ofTurn);
      if (this.stretcher.blocksAfter(action, unblock)) this.#blocked = [];
    }
  }

  #perform(action: CodeAction, ofTurn: readonly CodeAction[]): void {
    switch (action.do) {
      case 'stream':
      case 'connect':
      case 'send':
      case 'handshake':
      case 'disconnect':
        return this.#host.useSocket(action);
      case 'submit': {
        const op = ++this.#operations;
        return this.#use(action.handle ?? 0, (client) =>
          action.isLost === true ? client.submitLost(action.body, op) : client.submit(action.body, op),
        );
      }
      case 'newHandle':
        return this.#newHandle(action.handle, action);
      case 'abandon':
        return this.#use(action.handle, (client) => client.abandon());
      case 'setServers':
        return this.#use(action.handle, (client) => client.updateServerList(action.servers));
      case 'open':
        if (this.#client.state === 'CLOSED') this.#open();
        else this.#opensNext = true;
        return;
      case 'setTimer':
        return this.#setTimer(action.timer, action.ms);
      case 'cancelTimer':
        this.#timers.delete(action.timer);
        return;
      case 'setAlarm':
        return this.#host.setAlarm(action.ms);
      case 'emit':
        return this.#host.emit(withExit(action.event, ofTurn));
      case 'catchSigterm':
        this.#catchesSigterm = true;
        return;
      case 'exit': {
        const { isAbnormal, restartAfterMs } = action;
        const how: HowEnded = {
          ...(!ofTurn.some(isFailure) && { isExit: true }),
          ...(isAbnormal && { isAbnormal }),
        };
        this.#schedule(this.#host.now, this.#kill ?? (() => this.#host.exit(how, restartAfterMs)));
      }
    }
  }

  /** Reserves a slot for a session that uses sockets. No handle gets this slot until the process ends. */
  reserveSlot(): number | undefined {
    if (this.#slots.length >= MAX_SESSION_SLOTS) return undefined;
    return this.#slots.push({ handle: undefined, client: this.#client, isFree: false }) - 1;
  }

  #newHandle(handle: number, settings: HandleSettings): void {
    const free = this.#slots.findIndex(({ isFree }) => isFree);
    const slot = free < 0 ? this.#slots.length : free;
    this.#slots[slot] = { handle, client: this.#host.takeSlot(slot, settings), isFree: false };
    this.#use(handle, (client) => client.start());
  }

  /** An unknown handle is ignored, because a recording that is replayed with other faults may name one. */
  #use(handle: number, use: (client: ZooKeeperClient) => unknown): void {
    const number = this.#slots.findIndex((slot) => slot.handle === handle);
    const slot = this.#slots[number];
    if (slot !== undefined) this.#host.runOnSlot(number, () => use(slot.client));
  }

  #open(): void {
    this.#opensNext = false;
    this.#host.replaceHandle();
  }

  #setTimer(timer: number, ms: number): void {
    this.#timers.add(timer);
    const fire = (): void => {
      if (this.#timers.delete(timer)) this.#wake({ type: 'timer', timer });
    };
    // A timer takes at least 1 µs, because virtual time could otherwise stall.
    this.#schedule(micros(this.#host.now + Math.max(1, fromMs(ms))), () => {
      if (!this.stretcher.keepsTimer(timer, fire)) fire();
    });
  }

  #schedule(at: Micros, step: () => void): void {
    this.#host.schedule(at, () => {
      if (!this.isStopped) step();
    });
  }
}

/** A recording keeps only the length and the hash of what goes into a stream, so it does not grow with the bytes. */
const withoutBytes = (action: CodeAction): CodeAction =>
  action.do === 'stream' && action.call === 'send' ? { ...action, base64: undefined } : action;

/**
 * Whether an action is performed even while a stretch blocks the code. The code has already run, so its reports must
 * keep their order among those of other clients. The JVM relies on the time of its alarm.
 */
const isUrgent = (action: CodeAction): boolean =>
  action.do === 'setAlarm' ||
  (action.do === 'emit' && ['reported', 'tokenUsed', 'expected', 'contradicted'].includes(action.event.type));

const isFailure = (action: CodeAction): boolean =>
  action.do === 'emit' && action.event.type === 'codeEnded' && action.event.error !== undefined;

/** Marks the end of the code as an exit if the process exits in the same turn. Stored actions don't have this mark. */
const withExit = (
  event: CodeEvent | RefusalEvent,
  ofTurn: readonly CodeAction[],
): CodeEvent | RefusalEvent =>
  event.type === 'codeEnded' && event.error === undefined && ofTurn.some((action) => action.do === 'exit')
    ? { ...event, isExit: true }
    : event;
