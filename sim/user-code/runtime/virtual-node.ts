import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { Socket } from 'node:net';
import type { RandomStream } from '../../kernel/random.ts';
import { unfaked } from './fake-timers.ts';
import { expiring, realOf, setForwarding } from './forwarders.ts';
import { installForwarders } from './kept-functions.ts';
import type { OwnProcess } from './own-process.ts';
import { realSourceMethods } from './real-sources.ts';
import type { Replacements } from './replacements.ts';
import type { RunLocale } from './run-locale.ts';
import { randomBytesAliases, randomMethods } from './seeded-random.ts';
import { adoptZlib, cryptoJobs, SUBTLE, subtleJobs } from './thread-pool.ts';
import { contextMethods, dateClass } from './virtual-contexts.ts';
import { dnsMethods } from './virtual-dns.ts';
import { throttleClock } from './virtual-limiters.ts';
import { chosenZone, inUtc, localeMethods, ZONE } from './virtual-locale.ts';
import { gaugeMethods, machineMethods } from './virtual-machine.ts';
import { performanceMethods } from './virtual-performance.ts';
import { socketMethods } from './virtual-socket.ts';
import {
  nodeProcess,
  processMethods,
  rejectionsTo,
  reportRejections,
  type RunningCode,
} from './virtual-process.ts';
import { EventStamps, stampFiles, zipStamps } from './virtual-stamps.ts';
import { TEMPORAL, temporalNow } from './virtual-temporal.ts';
import { VirtualTimers } from './virtual-timers.ts';
import { turnBegins, turnEnds } from './watchdog.ts';
import { weakRefMethods } from './weak-refs.ts';

installForwarders();

/** The virtual time of the current turn, and the code that has the turn. */
export interface TurnContext {
  /** Undefined between turns. */
  readonly code: RunningCode | undefined;
  /** The source of random values: that of the code, or between turns that of the user's checks. */
  readonly random: RandomStream;
  /** The virtual wall clock, in ms since 1970. */
  readonly wallMs: number;
  readonly elapsedMs: number;
}

type Callback = (...args: unknown[]) => void;

function define(of: object, name: string, descriptor: PropertyDescriptor | undefined): void {
  if (descriptor === undefined) Reflect.deleteProperty(of, name);
  else Object.defineProperty(of, name, descriptor);
}

/**
 * Replaces Node's clocks, random numbers, locale, sockets and parts of `process` during a run, and takes over its
 * timers and the jobs of its thread pool. The replacements use virtual time and draw from the seed. Other code in the
 * process cannot see them, because a run never yields to the event loop.
 */
export class VirtualNode {
  /** Undefined between runs, and during `outside`. */
  static #installed: VirtualNode | undefined = undefined;
  readonly #replaced: (readonly [of: object, name: string, real: PropertyDescriptor | undefined])[] = [];
  readonly #guarded = new Set<object>();
  /** The process whose globals are visible. */
  #shown: OwnProcess | undefined = undefined;
  readonly #locale: RunLocale;
  readonly #context: () => TurnContext;
  readonly #restore: (() => void)[] = [];
  readonly #timers = new VirtualTimers();
  readonly #eventStamps = new EventStamps();
  readonly #isOver = (): boolean => VirtualNode.#installed !== this;
  /** User code has called `process.nextTick` since `CodeRun` last cleared this flag. */
  hasTicked = false;

  constructor(locale: RunLocale, context: () => TurnContext) {
    this.#locale = locale;
    this.#context = context;
  }

  static #setInstalled(node: VirtualNode | undefined): void {
    VirtualNode.#installed = node;
    setForwarding(node && (() => node.#context().code?.process));
  }

  static get isInstalled(): boolean {
    return VirtualNode.#installed !== undefined;
  }

  /**
   * Does Zabsim's own work in the middle of a turn, with Node's real functions and without the watchdog. The work
   * changes nothing in the run, so it does not matter if only some runs need it, such as the first one.
   */
  static outside<T>(work: () => T): T {
    const node = VirtualNode.#installed;
    if (node === undefined) return work();
    const virtual = node.#replaced.toReversed().map(([of, name, real]) => {
      const descriptor = Object.getOwnPropertyDescriptor(of, name);
      define(of, name, real);
      return [of, name, descriptor] as const;
    });
    VirtualNode.#setInstalled(undefined);
    turnEnds();
    try {
      return work();
    } finally {
      for (const [of, name, descriptor] of virtual.toReversed()) define(of, name, descriptor);
      syncBuiltinESMExports();
      VirtualNode.#setInstalled(node);
      turnBegins();
    }
  }

  /**
   * Puts the functions of this object back at the end of the run. A library that wraps one of them whenever it is
   * loaded would otherwise make a chain that keeps the modules of all runs.
   */
  static undoPatchesOf(of: object): void {
    const node = VirtualNode.#installed;
    if (node === undefined || node.#guarded.has(of)) return;
    node.#guarded.add(of);
    const before = Object.entries(Object.getOwnPropertyDescriptors(of));
    node.#restore.push(() => {
      for (const [name, descriptor] of before)
        if (typeof descriptor.value === 'function') Reflect.defineProperty(of, name, descriptor);
    });
  }

  /** Is called before each turn. Makes the globals of this process visible instead of those of the last one. */
  switchTo(own: OwnProcess | undefined): void {
    const { code, elapsedMs } = this.#context();
    if (code !== undefined) code.process.startedMs ??= elapsedMs;
    this.#eventStamps.onTurn(elapsedMs);
    if (own === this.#shown) return;
    this.#shown?.leave();
    own?.enter();
    this.#shown = own;
    VirtualNode.undoPatchesOf(process);
    // `import { pid } from 'node:process'` gives a copy of the value, which this call updates.
    syncBuiltinESMExports();
  }

  /** Is called for each async resource that Node creates in a turn. Returns whether the run has taken it over. */
  adopt(type: string, resource: object): boolean {
    if (type === 'Timeout' || type === 'Immediate') this.#timers.adopt(resource, this.#code().process);
    else if (type === 'ZLIB') adoptZlib(resource, VirtualNode.#currentCode);
    else return false;
    return true;
  }

  /** Finds the code in whichever run is active, because a stream of `zlib` may outlive the run that created it. */
  static readonly #currentCode = (): RunningCode | undefined => {
    const node = VirtualNode.#installed;
    return node && node.#context().code;
  };

  install(): void {
    VirtualNode.#setInstalled(this);
    this.#hideFakeTimers();
    this.#replaceAll([...localeMethods(this.#locale), ...this.#timers.methods, ...weakRefMethods()]);
    this.#installClocks();
    this.#installProcess();
    this.#installRandomness();
    // Named imports of Node's modules see the replacements only after this call.
    syncBuiltinESMExports();
  }

  #installClocks(): void {
    const wallMs = (): number => this.#context().wallMs;
    const elapsedMs = (): number => this.#context().elapsedMs;
    const isUtc = chosenZone() === undefined;
    // Code that has kept the class `Date` finds the virtual `now` there too.
    this.#replace(Date, { now: () => Math.floor(wallMs()) });
    this.#replaceAll([
      [globalThis, { Date: dateClass(Date, isUtc ? inUtc : undefined) }],
      ...(TEMPORAL === undefined ? [] : [temporalNow(TEMPORAL, wallMs, isUtc ? ZONE : undefined)]),
      [performance, { now: elapsedMs, timeOrigin: wallMs() - elapsedMs() }],
      ...hrtimeMethods(elapsedMs),
      ...performanceMethods(),
      ...throttleClock(elapsedMs, () => this.#timers.isStartingTimer),
      this.#eventStamps.methods,
      ...zipStamps(),
      contextMethods(wallMs, (replacements) => this.#replace(...replacements)),
    ]);
    this.#restore.push(stampFiles());
  }

  #installProcess(): void {
    const currentCode = (): RunningCode | undefined => this.#context().code;
    const isOwnProcess = (): boolean => currentCode()?.own !== undefined;
    this.#replaceAll([
      [globalThis, { queueMicrotask: this.#queueMicrotask() }],
      [process, { nextTick: this.#nextTick(), ...processMethods(() => this.#code(), isOwnProcess) }],
      ...machineMethods(currentCode),
      ...gaugeMethods(currentCode),
    ]);
    this.#replace(nodeProcess, { emit: rejectionsTo(currentCode) });
    const { exitCode } = process;
    this.#restore.push(() => {
      process.exitCode = exitCode;
    });
    this.#replaceAll([[Socket.prototype, socketMethods(currentCode)], ...dnsMethods(currentCode)]);
  }

  /** Each step builds on the functions that the steps before it have put in place. */
  #installRandomness(): void {
    const currentCode = (): RunningCode | undefined => this.#context().code;
    this.#replaceAll(randomMethods(() => this.#context().random.unit()));
    this.#replace(
      SUBTLE,
      subtleJobs(currentCode, (work) => VirtualNode.outside(work)),
    );
    this.#replaceAll(
      realSourceMethods((name, source) => currentCode()?.machineReads.addSource(name, source)),
    );
    this.#replace(crypto, cryptoJobs(currentCode));
    this.#replace(crypto, randomBytesAliases());
  }

  uninstall(): void {
    VirtualNode.#setInstalled(undefined);
    this.#timers.clear();
    this.#shown?.leave();
    for (const restore of this.#restore.splice(0).reverse()) restore();
    syncBuiltinESMExports();
  }

  /** The replacements of a run build on these, so they have to be Node's own. */
  #hideFakeTimers(): void {
    for (const name of ['Date', 'Intl', 'performance', 'queueMicrotask', 'Temporal'] as const)
      if (name in globalThis) this.#replace(globalThis, { [name]: unfaked(globalThis, name) });
    for (const name of ['nextTick', 'hrtime'] as const)
      if (unfaked(process, name) !== process[name])
        this.#replace(process, { [name]: unfaked(process, name) });
  }

  #replaceAll(all: readonly Replacements[]): void {
    for (const [of, by] of all) this.#replace(of, by);
  }

  #replace(of: object, by: Readonly<Record<string, unknown>>): void {
    for (const [name, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(by))) {
      const own = Object.getOwnPropertyDescriptor(of, name);
      const enumerable = own?.enumerable ?? true;
      if (typeof descriptor.value === 'function')
        descriptor.value = expiring(
          descriptor.value,
          own === undefined ? Reflect.get(of, name) : own.value,
          this.#isOver,
        );
      Object.defineProperty(of, name, { ...descriptor, enumerable });
      this.#replaced.push([of, name, own]);
      this.#restore.push(() => define(of, name, own));
      // The proxy of a class shares its prototype. Code may compare `new Date().constructor` with the global `Date`.
      const { prototype } = (descriptor.value ?? {}) as { readonly prototype?: object };
      if (name !== 'constructor' && prototype !== undefined && prototype.constructor === own?.value)
        this.#replace(prototype, { constructor: by[name] });
    }
  }

  /** A tick of user code is dropped if its process has died in the meantime. */
  #nextTick(): (callback: Callback, ...args: unknown[]) => void {
    const nextTick = process.nextTick.bind(process);
    return (callback, ...args) => {
      this.hasTicked = true;
      const { code } = this.#context();
      const caller = code?.process;
      nextTick(() => {
        if (code === undefined) callback(...args);
        else if (caller?.isDead === false) code.attempt(() => callback(...args));
      });
    };
  }

  #queueMicrotask(): (callback: () => void) => void {
    const real = queueMicrotask;
    return (callback) => {
      const { code } = this.#context();
      real(code === undefined ? callback : () => code.attempt(callback));
    };
  }

  #code(): RunningCode {
    const { code } = this.#context();
    if (code === undefined) throw new Error('code runs although no client has its turn');
    return code;
  }
}

function hrtimeMethods(elapsedMs: () => number): readonly Replacements[] {
  const real = realOf(process.hrtime);
  const nanos = (): number => Math.round(elapsedMs() * 1e6);
  const apply = (_real: unknown, _self: unknown, [since = [0, 0]]: [[number, number]?]): number[] => {
    const passed = nanos() - since[0] * 1e9 - since[1];
    return [Math.floor(passed / 1e9), passed % 1e9];
  };
  return [
    [real, { bigint: () => BigInt(nanos()) }],
    [process, { hrtime: new Proxy(real, { apply }) }],
  ];
}

/** Lets a warning appear during the run. Node emits it in a tick, which `reportRejections` runs at once. */
export function warnNow(warn: () => void): void {
  VirtualNode.outside(() => {
    warn();
    reportRejections();
  });
}
