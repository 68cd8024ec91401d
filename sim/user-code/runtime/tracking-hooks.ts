import { createHook } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
// When Node first loads this module, it copies the methods of EventEmitter. A copy of our hooks would keep a run alive.
import 'node:fs/promises';
import { Stream } from 'node:stream';
import { CONTEXT_RESOURCE } from './async-context.ts';
import { VirtualNode } from './virtual-node.ts';
import type { Executor, WaitTracker } from './wait-tracker.ts';

type Undo = () => void;

/**
 * Tells the tracker of the current turn about each new `Promise`, each new listener, and any real input or output.
 * Offers each timer and job to `node` first. Returns the functions that remove the hooks.
 */
export function installTrackingHooks(node: VirtualNode, ofTurn: () => WaitTracker | undefined): Undo[] {
  const current = (): WaitTracker | undefined => (VirtualNode.isInstalled ? ofTurn() : undefined);
  return [trackPromises(current), ...trackListeners(current), trackResources(node, current)];
}

/** Listeners on streams are not counted, because Node adds such listeners itself, for example in `console.log`. */
function trackListeners(current: () => WaitTracker | undefined): Undo[] {
  const methods = [
    [EventEmitter.prototype, 'on'],
    [EventEmitter.prototype, 'addListener'],
    [EventEmitter.prototype, 'prependListener'],
    [EventTarget.prototype, 'addEventListener'],
  ] as const;
  return methods.map(([of, name]) => {
    const real = Reflect.get(of, name) as (...args: unknown[]) => unknown;
    Reflect.set(of, name, function (this: unknown, ...args: unknown[]) {
      if (!(this instanceof Stream)) current()?.onListener();
      return Reflect.apply(real, this, args);
    });
    return () => Reflect.set(of, name, real);
  });
}

/**
 * These async resources of Node start no work outside of the simulation. The first four start no work at all, and Node
 * creates the others when code writes to the console.
 */
const HARMLESS_RESOURCES = new Set([
  'PROMISE',
  'TickObject',
  CONTEXT_RESOURCE,
  'Microtask',
  'PIPEWRAP',
  'TTYWRAP',
  'SIGNALWRAP',
  'WRITEWRAP',
]);

function trackResources(node: VirtualNode, current: () => WaitTracker | undefined): Undo {
  const hook = createHook({
    init: (_id, type, _trigger, resource) => {
      const waits = HARMLESS_RESOURCES.has(type) ? undefined : current();
      if (waits !== undefined && !node.adopt(type, resource)) waits.onOutsideWork();
    },
  }).enable();
  return () => void hook.disable();
}

/**
 * Replaces the global `Promise` with a proxy that wraps each executor, and that still creates native `Promise`s. Node's
 * async hooks would not do, because they do not show when an executor runs. The `constructor` of a `Promise` stays
 * Node's class, because `await` would otherwise change the order of callbacks.
 */
function trackPromises(current: () => WaitTracker | undefined): Undo {
  const real = Promise;
  // The static methods are bound to the real class. With the proxy as `this`, they would wrap each `Promise` in another
  // one.
  const statics = new Map<PropertyKey, unknown>(
    (['resolve', 'reject', 'all', 'allSettled', 'any', 'race'] as const).map((name) => [
      name,
      real[name].bind(real),
    ]),
  );
  const proxy: PromiseConstructor = new Proxy(real, {
    construct: (_real, [executor]: unknown[], target) => {
      const tracked = typeof executor === 'function' ? current()?.track(executor as Executor) : undefined;
      return Reflect.construct(real, [tracked ?? executor], target === proxy ? real : target) as object;
    },
    get: (_real, name, receiver): unknown =>
      (receiver === proxy ? statics.get(name) : undefined) ?? Reflect.get(real, name, receiver),
  });
  globalThis.Promise = proxy;
  return () => {
    globalThis.Promise = real;
  };
}
