/**
 * Decides which thread of ZooKeeper does each piece of a server's work, and what it costs. Timers and elections cost
 * next to nothing, and have threads of their own, so they never wait.
 */
import type { ClientPacket, ServerPacket } from '../../../protocol/client-packets.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { DiskChange, Stage } from '../../../protocol/host.ts';
import { NO_SESSION } from '../../../protocol/ids.ts';
import { sizeOfTxn } from '../../../protocol/storage/sizes.ts';
import type { EventQueue, WorkSite } from '../../kernel/event-queue.ts';
import { sum } from '../../kernel/numbers.ts';
import type { WorkKind } from '../../model/catalogues/cpu-costs.ts';
import type { CpuPlan } from '../../model/plan/environment-plan.ts';
import type { AnyPacket } from '../../model/trace/packet-kinds.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { Output, SocketThreads, Upcall } from '../network/machine.ts';
import { bytesOf } from '../network/segments.ts';
import type { Socket } from '../network/socket.ts';
import { type AnsweringThreads, CommitWorkers, SingleThread } from './answering-threads.ts';
import { Cores, FREE, Thread } from './cores.ts';

/** A learner's thread only waits for these, and a timeout must not come late. */
const ENDS_OF_ATTEMPTS: ReadonlySet<Upcall> = new Set([
  'connected',
  'refused',
  'timedOut',
  'unresolved',
  'oldAddress',
]);

/** The stages that run on the `AnsweringThreads`. */
const ANSWERING_STAGES: ReadonlySet<Stage> = new Set([
  'CommitProcessor',
  'ReadOnlyRequestProcessor',
  'Shutdown',
]);

const newThread = (): Thread => new Thread();

export class ServerThreads implements SocketThreads {
  readonly cores: Cores;
  readonly #queue: EventQueue;
  /**
   * NIOServerCnxnFactory has two workers for each core.
   * Differs: each connection stays with one worker, and there is no selector thread that could become the limit.
   */
  readonly #readers: readonly Thread[];
  /** The CommitProcessor with its workers, or the SyncRequestProcessor of a standalone server. */
  readonly #answers: AnsweringThreads;
  readonly #stages = new Map<Stage, Thread>();
  /** Each connection between a leader and a learner has a thread that reads, and one that writes. */
  readonly #ofSockets = new WeakMap<Socket, { readonly reader: Thread; readonly writer: Thread }>();

  constructor(plan: CpuPlan, config: () => EnsembleConfig, queue: EventQueue, site: WorkSite) {
    const isStandalone = config().servers.length === 1;
    const processors = Math.ceil(plan.cores);
    this.cores = new Cores(plan, queue, site);
    this.#queue = queue;
    this.#readers = Array.from({ length: 2 * processors }, newThread);
    const answerer = isStandalone
      ? this.#stages.getOrInsertComputed('SyncRequestProcessor', newThread)
      : newThread();
    this.#answers =
      isStandalone || processors === 1
        ? new SingleThread(this.cores, answerer)
        : new CommitWorkers(this.cores, processors, () => config().globalOutstandingLimit);
  }

  setPaused(isPaused: boolean): void {
    this.cores.setPaused(isPaused);
    if (!isPaused) this.#answers.onResumed?.();
  }

  /** The process has died. Its jobs run for free, so that each can let go of its packet. */
  clear(): void {
    const waiting = this.#answers.takeWaiting?.() ?? [];
    this.cores.clear();
    for (const job of waiting) job.run();
  }

  runStage(stage: Stage, step: () => void): void {
    if (ANSWERING_STAGES.has(stage)) this.#answers.runStage(stage, step);
    else this.cores.run(this.#stages.getOrInsertComputed(stage, newThread), FREE, step);
  }

  /** Bills the thread that logs for its part in a change of the disk. */
  onWrite(change: DiskChange): void {
    if (change[0] === 'flushLog') this.#bill('SyncRequestProcessor', this.#count('flush'));
    if (change[0] === 'appendTxn')
      this.#bill(
        'SyncRequestProcessor',
        this.#count('append') + this.#count('loggedByte', sizeOfTxn(change[1])),
      );
  }

  /** Bills the threads that propose and apply. The txns that a server loads are part of `loadingMs`. */
  onEvent(event: TraceEvent): void {
    if (event.type === 'proposed') this.#bill('PrepRequestProcessor', this.#count('proposal'));
    if (event.type === 'applied' && event.cause === 'commit')
      this.#answers.onApplied(event.txn, this.#count('apply'));
  }

  #bill(stage: Stage, cost: number): void {
    this.cores.bill(this.#stages.getOrInsertComputed(stage, newThread), cost);
  }

  read(socket: Socket, upcall: Upcall, read: () => void): void {
    if (socket.channel === 'election' || (typeof upcall === 'string' && ENDS_OF_ATTEMPTS.has(upcall)))
      return read();
    const reader =
      socket.channel === 'client' ? this.#readers[socket.number % this.#readers.length] : undefined;
    const cost = (): number => (socket.isReleased || socket.wasReset ? 0 : this.#costOfRead(socket, upcall));
    this.cores.run(reader ?? this.#threadsOf(socket).reader, cost, read, socket.number);
  }

  write(socket: Socket, output: Output, write: () => void): void {
    if (socket.channel === 'election') return write();
    const cost = output === 'flush' ? FREE : (): number => this.#costOfWrite(socket, output);
    if (socket.channel === 'client') this.#answers.write(socket, output, cost, write);
    else this.cores.run(this.#threadsOf(socket).writer, cost, write);
  }

  #threadsOf(socket: Socket): { readonly reader: Thread; readonly writer: Thread } {
    return this.#ofSockets.getOrInsertComputed(socket, newPair);
  }

  #count(kind: WorkKind, units?: number): number {
    return this.cores.meter.count(this.#queue.now, kind, units);
  }

  #costOfRead({ channel }: Socket, upcall: Upcall): number {
    if (typeof upcall !== 'string') return this.#costOfPacket(upcall.packet);
    if (channel !== 'client') return 0;
    return upcall === 'accepted' ? this.#count('accept') : upcall === 'closed' ? this.#count('close') : 0;
  }

  #costOfWrite({ channel }: Socket, output: AnyPacket | 'close'): number {
    if (output !== 'close') return this.#costOfPacket(output);
    return channel === 'client' ? this.#count('close') : 0;
  }

  #costOfPacket(packet: AnyPacket): number {
    switch (packet.type) {
      case 'connectRequest':
        return this.#count('request') + (packet.sessionId === NO_SESSION ? this.#count('session') : 0);
      case 'request':
        return (
          this.#count('request') + this.#count('clientByte', bytesOf(packet)) + this.#costOfWatches(packet)
        );
      case 'connectResponse':
        return this.#count('reply');
      case 'reply':
        return (
          this.#count('reply') + this.#count('clientByte', bytesOf(packet)) + this.#costOfChildren(packet)
        );
      case 'watcherEvent':
        return this.#count('watchEvent');
      // The time for the data of a SNAP is in its pace, see `paceOf`.
      case 'SNAP':
        return this.#count('serverPacket');
      default:
        return this.#count('serverPacket') + this.#count('serverByte', bytesOf(packet));
    }
  }

  #costOfWatches({ body }: Extract<ClientPacket, { type: 'request' }>): number {
    if (body.op !== 'setWatches' && body.op !== 'setWatches2') return 0;
    return this.#count(
      'restoredWatch',
      sum(Object.values(body), (paths) => (Array.isArray(paths) ? paths.length : 0)),
    );
  }

  #costOfChildren({ body }: Extract<ServerPacket, { type: 'reply' }>): number {
    if (body?.children !== undefined) return this.#count('child', body.children.length);
    return sum(body?.results ?? [], (one) =>
      'children' in one ? this.#count('child', one.children.length) : 0,
    );
  }
}

const newPair = (): { reader: Thread; writer: Thread } => ({ reader: new Thread(), writer: new Thread() });
