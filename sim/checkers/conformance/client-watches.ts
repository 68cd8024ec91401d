import { type EventType, isSetWatches, type RequestBody } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import type { EventOf } from '../../trace/trace-events.ts';
import * as rules from './watches.rules.ts';
import type { Process } from './process.ts';

/** A server finds a watch only on a path for which the connection has asked for one (DataTree.containsWatcher). */
export class ConnectionWatches {
  readonly #client: Process;
  readonly #asked = new Set<string>();
  /** By xid: the paths of the checkWatches and removeWatches that must fail. */
  readonly #absent = new Map<number, string>();

  constructor(client: Process) {
    this.#client = client;
  }

  onRequest(xid: number, body: RequestBody): void {
    if (body.op === 'checkWatches' || body.op === 'removeWatches') {
      if (!this.#asked.has(body.path)) this.#absent.set(xid, body.path);
    } else if (body.op === 'addWatch' || ('watch' in body && body.watch)) this.#asked.add(body.path);
    else if (isSetWatches(body)) {
      const lists = [body.dataWatches, body.existWatches, body.childWatches];
      if (body.op === 'setWatches2') lists.push(body.persistentWatches, body.persistentRecursiveWatches);
      for (const path of lists.flat()) this.#asked.add(path);
    }
  }

  onReply(xid: number, err: number): void {
    const path = this.#absent.get(xid);
    if (path === undefined) return;
    this.#absent.delete(xid);
    const client = this.#client;
    const isRight = err !== ErrorCode.OK || client.mayHave('checkWatchesFindsOthers');
    client.expect('watches', isRight, () => rules.absentWatchFound.with({ client: client.party, path }));
  }
}

type Kind = 'data' | 'children' | 'persistent' | 'recursive';

const FIRED_ONCE: Readonly<Record<EventType, readonly Kind[]>> = {
  NodeCreated: ['data'],
  NodeDataChanged: ['data'],
  NodeChildrenChanged: ['children'],
  NodeDeleted: ['data', 'children'],
};

/**
 * An event reaches only the watchers that the application has set for it, and most of them only once
 * (ZKWatchManager.materialize). Watches that have failed or were removed still count here, so this is an upper bound.
 */
export class ApplicationWatches {
  readonly #client: Process;
  readonly #counts: Readonly<Record<Kind, Map<string, number>>> = {
    data: new Map(),
    children: new Map(),
    persistent: new Map(),
    recursive: new Map(),
  };

  constructor(client: Process) {
    this.#client = client;
  }

  onAnswered(body: RequestBody): void {
    if (body.op === 'addWatch') this.#add(body.mode === 0 ? 'persistent' : 'recursive', body.path);
    else if ('watch' in body && body.watch)
      this.#add(body.op === 'exists' || body.op === 'getData' ? 'data' : 'children', body.path);
  }

  #add(kind: Kind, path: string): void {
    this.#counts[kind].set(path, (this.#counts[kind].get(path) ?? 0) + 1);
  }

  onEvent({ eventType, path, watches: fired }: EventOf<'watchEvent'>): void {
    let most = this.#counts.persistent.get(path) ?? 0;
    for (const kind of FIRED_ONCE[eventType]) {
      most += this.#counts[kind].get(path) ?? 0;
      this.#counts[kind].delete(path);
    }
    if (eventType !== 'NodeChildrenChanged')
      for (const [top, count] of this.#counts.recursive)
        if (top === '/' || path === top || path.startsWith(`${top}/`)) most += count;
    const client = this.#client;
    if (fired > most)
      client.fail(
        'watches',
        rules.tooManyWatchesFired.with({ client: client.party, path, eventType, fired, most }),
      );
  }
}
