/** A context of `node:vm` has its own `Date`, `Math` and `Temporal`, so a run has to replace these too. */
import { type Context, Script } from 'node:vm';
import { ifPossible } from '../../kernel/errors.ts';
import { type Replacements, rewritten } from './replacements.ts';
import { temporalNow } from './virtual-temporal.ts';

const GLOBAL = new Script('globalThis');
const runInContext = GLOBAL.runInContext.bind(GLOBAL);

/** Returns a proxy of `Date` that reads `now` if it gets no arguments, and passes any others through `adapt`. */
export const dateClass = (
  of: DateConstructor,
  adapt = (args: readonly unknown[]): readonly unknown[] => args,
): DateConstructor => {
  const { now } = of;
  return new Proxy(of, {
    construct: (real, args, target) =>
      Reflect.construct(real, args.length === 0 ? [now()] : adapt(args), target) as Date,
    apply: (real) => new real(now()).toString(),
  });
};

/** Every function of `node:vm` that runs a script in another context calls `Script.prototype.runInContext`. */
export function contextMethods(wallMs: () => number, replace: (all: Replacements) => void): Replacements {
  const entered = new WeakSet<Context>();
  const enter = (context: Context): void => {
    if (entered.has(context)) return;
    entered.add(context);
    const realm = runInContext(context) as typeof globalThis;
    replace([realm.Math, { random: Math.random }]);
    replace([realm.Date, { now: Date.now }]);
    replace([realm, { Date: dateClass(realm.Date) }]);
    if ('Temporal' in realm) replace(temporalNow(realm.Temporal, wallMs));
  };
  return rewritten(Script.prototype, ['runInContext'], (args) => {
    // Node reports an argument that isn't a context. A context with frozen built-ins keeps them.
    ifPossible(() => enter(args[0] as Context));
    return args;
  });
}
