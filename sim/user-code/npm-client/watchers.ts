import type { EventType, RequestBody } from '../../../protocol/client-packets.ts';
import { constants } from './constants.ts';

/** `type` and `state` are constants: `ZOO_DELETED_EVENT`, `ZOO_CONNECTED_STATE`. */
export type WatchCallback = (type: number, state: number, path: string) => void;

/** `exists` and `getData` set a `node` watch, and `getChildren` sets a `children` watch. */
type WatchKind = 'node' | 'children';

interface EventMeaning {
  readonly type: number;
  /** The name of the event that the client emits for a watch without a callback. */
  readonly name: 'created' | 'deleted' | 'changed' | 'child';
  /** The kinds of watches that the event fires. */
  readonly kinds: readonly WatchKind[];
}

const EVENT_MEANINGS: Readonly<Record<EventType, EventMeaning>> = {
  NodeCreated: { type: constants.ZOO_CREATED_EVENT, name: 'created', kinds: ['node'] },
  NodeDeleted: { type: constants.ZOO_DELETED_EVENT, name: 'deleted', kinds: ['node', 'children'] },
  NodeDataChanged: { type: constants.ZOO_CHANGED_EVENT, name: 'changed', kinds: ['node'] },
  NodeChildrenChanged: { type: constants.ZOO_CHILD_EVENT, name: 'child', kinds: ['children'] },
};

/** A callback, or `event` for a watch that is reported as an event of the client. */
export type Watcher = WatchCallback | 'event';

/** The watches of one client. Mirrors zk_hashtable.c: a function that was passed twice is called twice. */
export class Watchers {
  readonly #watchers = new Map<string, Watcher[]>();

  get isEmpty(): boolean {
    return this.#watchers.size === 0;
  }

  /** The watchers that are called when the state of the connection changes: all callbacks, then the client's event. */
  get all(): readonly Watcher[] {
    return [...[...this.#watchers.values()].flat().filter((watcher) => watcher !== 'event'), 'event'];
  }

  /** Registers a watch when its request is answered. Only `exists` sets a watch on a missing znode. */
  onAnswer(body: RequestBody, rc: number, watcher: Watcher): void {
    const isSet = rc === constants.ZOK || (rc === constants.ZNONODE && body.op === 'exists');
    if (!isSet || !('path' in body)) return;
    const kind: WatchKind = body.op.startsWith('getChildren') ? 'children' : 'node';
    const watchers = this.#watchers.getOrInsertComputed(`${kind} ${body.path}`, () => []);
    if (watcher !== 'event' || !watchers.includes(watcher)) watchers.push(watcher);
  }

  clear(): void {
    this.#watchers.clear();
  }

  /**
   * Removes and returns the watchers that this change fires. Mirrors collectWatchers, which puts the watchers that it
   * collects later at the front.
   */
  take(event: EventType, path: string): EventMeaning & { readonly watchers: readonly Watcher[] } {
    let watchers: readonly Watcher[] = [];
    for (const key of EVENT_MEANINGS[event].kinds.map((kind) => `${kind} ${path}`)) {
      const hasEvent = watchers.includes('event');
      watchers = [
        ...(this.#watchers.get(key) ?? []).filter((one) => one !== 'event' || !hasEvent),
        ...watchers,
      ];
      this.#watchers.delete(key);
    }
    return { ...EVENT_MEANINGS[event], watchers };
  }
}
