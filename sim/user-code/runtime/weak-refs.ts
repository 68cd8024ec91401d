import { type Method, type Replacements, rewritten } from './replacements.ts';

/**
 * Keeps the target of each `WeakRef` that a run creates or reads alive until the run ends. The garbage collector
 * runs in real time, so it must not decide what `deref` returns.
 */
export function weakRefMethods(): readonly Replacements[] {
  const targets = new Set<unknown>();
  const real = Reflect.get(WeakRef.prototype, 'deref') as Method;
  function deref(this: unknown): unknown {
    const target = real.call(this);
    targets.add(target);
    return target;
  }
  return [
    rewritten(globalThis, ['WeakRef'], (args) => (targets.add(args[0]), args)),
    [WeakRef.prototype, { deref }],
  ];
}
