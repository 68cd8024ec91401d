/**
 * The notation of the catalogue. `'Date Math'` names two globals or modules, and `'node:os: arch type'` names two
 * members of `node:os`. A semicolon separates several such lists.
 */
export const pathsIn = (names: string): readonly string[] =>
  names.split(';').flatMap((list) => {
    const [members = '', owner] = list.trim().split(/:\s+/).toReversed();
    return members.split(/\s+/).map((name) => (owner === undefined ? name : `${owner}.${name}`));
  });

/** The object that has the member at this path, and the name of the member. Globals and modules have no owner. */
function split(path: string): readonly [owner: string | undefined, name: string] {
  const dot = path.lastIndexOf('.');
  return [dot < 0 ? undefined : path.slice(0, dot), path.slice(dot + 1)];
}

export const nameOf = (path: string): string => split(path)[1];

export function ownersOf(path: string): readonly string[] {
  const [owner] = split(path);
  return owner === undefined ? [] : [owner, ...ownersOf(owner)];
}

/** Looks the path up now, so that it finds the replacement during a run. */
export function valueAt(path: string): unknown {
  const [owner, name] = split(path);
  if (owner === undefined && name.startsWith('node:')) return process.getBuiltinModule(name);
  return Reflect.get(owner === undefined ? globalThis : (valueAt(owner) as object), name);
}

/** Calls the function at this path as a method of its owner. */
export function call(path: string, ...args: readonly unknown[]): unknown {
  const [owner] = split(path);
  return Reflect.apply(valueAt(path) as () => unknown, owner && valueAt(owner), args);
}

export const construct = (path: string, ...args: readonly unknown[]): unknown =>
  Reflect.construct(valueAt(path) as new () => unknown, args);

/** Calls the function with a callback in Node's style, and resolves with the callback's first result. */
export const withCallback = (path: string, ...args: readonly unknown[]): Promise<unknown> =>
  new Promise((resolve, reject) => {
    call(path, ...args, (error?: Error | null, value?: unknown) => (error ? reject(error) : resolve(value)));
  });

/** Maps names to a function that uses one of them as client code would. It's called once for each path. */
export type Probes<Result = unknown> = Readonly<Record<string, (path: string) => Result>>;
