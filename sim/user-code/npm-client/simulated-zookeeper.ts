import { captureCall } from '../runtime/source-locations.ts';
import { CallbackZooKeeper, type Done } from './callback-zookeeper.ts';
import { constants, ZooKeeperError } from './constants.ts';
import type { WatchCallback } from './watchers.ts';
import type { Acl, NewAcl, Stat, Version, ZooKeeper, ZooKeeperClass } from './zookeeper.ts';

/**
 * The package declares these methods for the `Promise` of `on_connected`, so code that calls them passes the type
 * checker. Here they throw an error that says what to use instead.
 */
const DEPRECATED_METHODS: PropertyDescriptorMap = Object.fromEntries(
  ['get', 'put', 'call', 'addCallback', 'addErrback', 'addBoth', 'addCallbacks'].map((name) => {
    const value = (): never => {
      throw new TypeError(
        `Zabsim's promise lacks the deprecated method \`${name}\`; use \`then\` or \`await\``,
      );
    };
    return [name, { value }];
  }),
);

/** The `Promise` methods of `zk`. Mirrors lib/zk_promise.js of npm's `zookeeper`. */
export class SimulatedZooKeeper extends CallbackZooKeeper implements ZooKeeper {
  on_connected(): Promise<this> {
    const connected = new Promise<this>((resolve) => {
      this.once('connect', () => resolve(this));
    });
    return Object.defineProperties(connected, DEPRECATED_METHODS);
  }

  create(path: string, data?: unknown, flags?: number, ttl?: number): Promise<string> {
    return ttl
      ? this.promisify('a_createTtl', [path, data, flags, ttl])
      : this.promisify('a_create', [path, data, flags]);
  }

  set(path: string, data: unknown, version?: Version): Promise<Stat> {
    return this.promisify('a_set', [path, data, version]);
  }

  delete_(path: string, version?: Version): Promise<void> {
    return this.promisify('a_delete_', [path, version]);
  }

  set_acl(path: string, version: number, acl: readonly NewAcl[]): Promise<void> {
    return this.promisify('a_set_acl', [path, version, acl]);
  }

  reconfig(
    joining: unknown,
    leaving: unknown,
    members: unknown,
    version: number,
  ): Promise<[Stat, string | Buffer]> {
    return this.promisify('a_reconfig', [joining, leaving, members, version]);
  }

  exists(path: string, watch?: boolean): Promise<Stat> {
    return this.promisify('a_exists', [path, watch]);
  }

  w_exists(path: string, watcher: WatchCallback): Promise<Stat> {
    return this.promisify('aw_exists', [path, watcher]);
  }

  get(path: string, watch?: boolean): Promise<[Stat, string | Buffer]> {
    return this.promisify('a_get', [path, watch]);
  }

  w_get(path: string, watcher: WatchCallback): Promise<[Stat, string | Buffer]> {
    return this.promisify('aw_get', [path, watcher]);
  }

  get_children(path: string, watch?: boolean): Promise<string[]> {
    return this.promisify('a_get_children', [path, watch]);
  }

  w_get_children(path: string, watcher: WatchCallback): Promise<string[]> {
    return this.promisify('aw_get_children', [path, watcher]);
  }

  get_children2(path: string, watch?: boolean): Promise<[string[], Stat]> {
    return this.promisify('a_get_children2', [path, watch]);
  }

  w_get_children2(path: string, watcher: WatchCallback): Promise<[string[], Stat]> {
    return this.promisify('aw_get_children2', [path, watcher]);
  }

  getconfig(watch?: boolean): Promise<[Stat, string | Buffer]> {
    return this.promisify('a_getconfig', [watch]);
  }

  w_getconfig(watcher: WatchCallback): Promise<[Stat, string | Buffer]> {
    return this.promisify('aw_getconfig', [watcher]);
  }

  get_acl(path: string): Promise<[Acl[], Stat]> {
    return this.promisify('a_get_acl', [path]);
  }

  sync(path: string): Promise<string> {
    return this.promisify('a_sync', [path]);
  }

  pathExists(path: string, watch?: boolean): Promise<boolean> {
    return this.exists(path, watch).then(Boolean, () => false);
  }

  w_pathExists(path: string, watcher: WatchCallback): Promise<boolean> {
    return this.w_exists(path, watcher).then(Boolean, () => false);
  }

  private promisify<T>(
    method: keyof CallbackZooKeeper & `a${'' | 'w'}_${string}`,
    args: readonly unknown[],
  ): Promise<T> {
    const call = captureCall();
    return new Promise((resolve, reject) => {
      const done: Done = (rc, _error, ...results) => {
        if (rc === constants.ZOK) resolve((results.length === 1 ? results[0] : results) as T);
        else reject(new ZooKeeperError(rc, call));
      };
      const rc = Reflect.apply(this[method], this, [...args, done]) as number;
      if (rc === constants.ZOK) return;
      const name = rc === constants.ZBADARGUMENTS ? 'ZBADARGUMENTS' : 'ZINVALIDSTATE';
      reject(new ZooKeeperError(rc, call, `fn: "${method}" args: "${args.join()}" result: "${name} ${rc}"`));
    });
  }
}

// As in the package, the class itself has only the older constants. A newer one, such as `ZooKeeper.ZOO_CONTAINER`, is
// undefined in production, so `create` gets no flags there, and must get none here.
Object.assign(
  CallbackZooKeeper,
  Object.fromEntries(
    Object.entries(constants).filter(([name]) => !/PERSISTENT|SEQUENTIAL|CONTAINER/.test(name)),
  ),
);

/** The simulated counterpart of `require('zookeeper')`. */
export const PACKAGE = Object.assign(SimulatedZooKeeper, {
  constants,
  Promise: SimulatedZooKeeper,
  ZK: SimulatedZooKeeper,
  ZooKeeper: CallbackZooKeeper,
}) as unknown as ZooKeeperClass;
