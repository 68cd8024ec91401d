/** The form in which the other files tell `VirtualNode` what to replace during a run. */
import { realOf } from './forwarders.ts';

export type Method = (this: unknown, ...args: unknown[]) => unknown;
export type Replacements = readonly [of: object, by: Readonly<Record<string, unknown>>];
export type Rewrite = (args: unknown[], self?: unknown) => unknown[];

/** Wraps these functions or classes so that `rewrite` changes their arguments. Names that Node lacks are skipped. */
export function rewritten(of: object, names: readonly string[], rewrite: Rewrite): Replacements {
  const handler: ProxyHandler<Method> = {
    apply: (real, self, args: unknown[]) => Reflect.apply(real, self, rewrite(args, self)),
    construct: (real, args: unknown[], target) => Reflect.construct(real, rewrite(args), target) as object,
  };
  const entries = names
    .filter((name) => name in of)
    .map((name) => [name, new Proxy(realOf(Reflect.get(of, name) as Method), handler)] as const);
  return [of, Object.fromEntries(entries)];
}

/**
 * Fills in one option if the caller left it out. An argument that isn't an object stays as it is, so that Node throws
 * its own error.
 */
export function withDefault(options: unknown, name: string, value: unknown): unknown {
  const given = options ?? {};
  if (typeof given !== 'object') return given;
  return { ...given, [name]: (Reflect.get(given, name) as unknown) ?? value };
}
