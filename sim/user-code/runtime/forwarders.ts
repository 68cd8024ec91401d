/**
 * A module may keep a function of Node when it is loaded, as in `const { now } = Date` or `promisify(scrypt)`, and a
 * run cannot replace that copy. So loading Zabsim puts a forwarder in the place of each such function. During a run it
 * calls the replacement, and at all other times Node's function.
 */
import crypto from 'node:crypto';

type Method = (this: unknown, ...args: unknown[]) => unknown;

interface Forwarding {
  isOn: boolean;
  /** Returns the simulated process that has its turn. */
  currentProcess?: (() => object | undefined) | undefined;
  /** The forwarders that are calling their replacement. */
  readonly busy: Set<object>;
  /** Node's function behind each forwarder. */
  readonly reals: WeakMap<object, Method>;
}

/** All copies of Zabsim share this state, because Jest loads one for each test file, and they share Node's modules. */
const SHARED = Symbol.for('zabsim/forwarding');
if (!(SHARED in crypto))
  Object.defineProperty(crypto, SHARED, {
    value: { isOn: false, busy: new Set(), reals: new WeakMap() } satisfies Forwarding,
  });
const forwarding = Reflect.get(crypto, SHARED) as Forwarding;

/** Turns the forwarders on for a run, or off if the argument is undefined. */
export function setForwarding(currentProcess: Forwarding['currentProcess']): void {
  forwarding.isOn = currentProcess !== undefined;
  forwarding.currentProcess = currentProcess;
  // If the watchdog ends code inside a forwarder, no `finally` block runs.
  forwarding.busy.clear();
}

/** The simulated process that has its turn, whichever copy of Zabsim runs it. */
export const processInTurn = (): object | undefined => forwarding.currentProcess?.();

/** Node's own function, if `given` is a forwarder. */
export const realOf = <F extends object>(given: F): F =>
  (forwarding.reals.get(given) as F | undefined) ?? given;

/** The replacements that `expiring` has made. */
const standIns = new WeakSet<object>();

/**
 * A module that's loaded during a run keeps the replacement instead of the forwarder. So once `isOver`, the returned
 * function calls `replaced` instead, which is virtual in later runs and real outside of them.
 */
export function expiring(replacement: unknown, replaced: unknown, isOver: () => boolean): unknown {
  if (!forwarding.reals.has(replaced as object) && !standIns.has(replaced as object)) return replacement;
  const standIn = new Proxy(replacement as Method, {
    apply: (virtual, self, args: unknown[]) =>
      Reflect.apply(isOver() ? (replaced as Method) : virtual, self, args),
  });
  standIns.add(standIn);
  return standIn;
}

/** Replaces `holder[name]` for good, unless this Node lacks it or another copy of Zabsim has already replaced it. */
export function wrapOnce(holder: object, name: string, wrap: (real: Method) => Method): void {
  const real = Reflect.get(holder, name) as Method | undefined;
  if (real === undefined || forwarding.reals.has(real)) return;
  const wrapper = wrap(real);
  forwarding.reals.set(wrapper, real);
  // Node defines some exports as lazy getters without a setter, so assigning the wrapper fails for those.
  if (!Reflect.set(holder, name, wrapper)) Reflect.defineProperty(holder, name, { value: wrapper });
}

function forwarderOf(real: Method, name: string, holderInRun: () => object): Method {
  const forwarder: Method = new Proxy(real, {
    apply: (_real, self, args: unknown[]): unknown => {
      // A replacement may call the function that it has replaced, which is this forwarder.
      if (!forwarding.isOn || forwarding.busy.has(forwarder)) return Reflect.apply(real, self, args);
      forwarding.busy.add(forwarder);
      try {
        return Reflect.apply(Reflect.get(holderInRun(), name) as Method, self, args);
      } finally {
        forwarding.busy.delete(forwarder);
      }
    },
  });
  return forwarder;
}

/** Replaces these functions by forwarders. `holderInRun` returns the object on which a run puts the replacements. */
export function forward(holder: object, names: readonly string[], holderInRun = () => holder): void {
  for (const name of names) wrapOnce(holder, name, (real) => forwarderOf(real, name, holderInRun));
}

/**
 * Puts a plain function in front of the forwarder, which V8 can inline.
 * PERF: outside of a run, a call through the proxy takes several times as long as Node's `Math.random`.
 */
export function forwardMathRandom(): void {
  wrapOnce(Math, 'random', (real) => {
    const forwarder = forwarderOf(real, 'random', () => Math);
    const random = (): unknown => (forwarding.isOn ? forwarder() : real());
    return random;
  });
}
