/** Decides whether the code of a Java client has done anything that a run could test. */
import type { KeeperState } from '../../protocol/client-events.ts';
import type { RequestBody } from '../../protocol/client-packets.ts';
import { CONFIG_NODE } from '../../protocol/database/path.ts';
import type { JavaMain } from '../plan/client-plan.ts';
import type { SwallowedError } from '../trace/java-evidence.ts';

/** A client library sends these also for a program that only connects. */
const OF_LIBRARY: readonly RequestBody['op'][] = [
  'ping',
  'auth',
  'setWatches',
  'setWatches2',
  'closeSession',
];

/** What all processes of one client have done. */
export class ClientWork {
  /** An exit with an error for which ZooKeeper gave no cause. */
  failedExit: SwallowedError | undefined = undefined;
  readonly #main: string;
  #hadSession = false;
  #hasWorked = false;
  #status = 0;
  /** The current process has had no connection yet, has never lost one, or has lost one. */
  #connection: 'none' | 'unbroken' | 'broken' = 'none';

  constructor({ main }: JavaMain) {
    this.#main = main;
  }

  onStarted(): void {
    this.#connection = 'none';
    this.#status = 0;
  }

  onState(state: KeeperState): void {
    this.#hadSession = true;
    if (state === 'Closed') return;
    if (state !== 'SyncConnected') this.#connection = 'broken';
    else if (this.#connection === 'none') this.#connection = 'unbroken';
  }

  /** Curator reads and watches the configuration by itself, so that is no work of the program. */
  onRequest(body: RequestBody, methodsOfCurator: string): void {
    if (OF_LIBRARY.includes(body.op)) return;
    const isForConfig = 'path' in body && body.path === CONFIG_NODE;
    if (isForConfig && methodsOfCurator !== '') return;
    this.#hasWorked = true;
  }

  /** A check of Sim is work too, because a program may test only the states of its connection. */
  onCheck(): void {
    this.#hasWorked = true;
  }

  onExit(status: number): void {
    this.#status = status;
  }

  /** The exit is judged only now, when the trace has told of each connection that was lost in the same turn. */
  onEnded(error?: string): void {
    if (error !== undefined) this.onCheck();
    const status = this.#status;
    if (status === 0 || this.#connection !== 'unbroken') return;
    this.failedExit = { error: `the exit status ${status} without a lost connection`, place: this.#main };
  }

  /** One client of a main class that works is enough, because the others may rightly stand by or give up. */
  whyIdle(all: readonly ClientWork[]): string | undefined {
    if (!this.#hadSession) return 'it never had a session';
    const peers = all.filter((other) => other.#main === this.#main);
    return peers.some((peer) => peer.#whyVain === undefined) ? undefined : this.#whyVain;
  }

  get #whyVain(): string | undefined {
    if (this.failedExit !== undefined) return `it ended with ${this.failedExit.error}`;
    return this.#hasWorked ? undefined : 'it made no request, and came to no check of Sim';
  }
}
