/**
 * Prints what this Node offers as a JSON array of paths, such as `Math.random` or `node:os.uptime`. It runs in its
 * own process, so that no global of a test runner shows up. Its arguments are the paths whose members it should list.
 */
import { builtinModules } from 'node:module';
import { orElse } from '../../../../../sim/kernel/errors.ts';

const opened = new Set(process.argv.slice(2));
const seen = new Set<unknown>([globalThis]);

const BASES: readonly unknown[] = [null, Object.prototype, Function.prototype];
/** What every function or prototype has, and names such as `Z_OK` or `PI`, which Node gives only to constants. */
const NO_API = /^(?:length|name|prototype|constructor|[A-Z][A-Z\d]*_\w+|[A-Z][A-Z\d]*)$/;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

function membersOf(of: object): readonly string[] {
  if (BASES.includes(of)) return [];
  // The static members that a class inherits are listed with its base class.
  const inherited = isObject(of) ? membersOf(Object.getPrototypeOf(of) as object) : [];
  return [...new Set([...Object.getOwnPropertyNames(of), ...inherited])];
}

/** Lists the members of a value. It skips aliases of objects, but not of functions, since a run patches by name. */
function pathsOf(path: string, value: unknown): readonly string[] {
  if (isObject(value) && seen.has(value)) return [];
  seen.add(value);
  if (!opened.has(path) || value === undefined) return [path];
  return membersOf(value as object).flatMap((name) => {
    const member = orElse<unknown>(undefined, () => Reflect.get(value as object, name));
    const isApi = !NO_API.test(name) || (typeof member === 'function' && name !== 'constructor');
    return isApi || opened.has(`${path}.${name}`) ? pathsOf(`${path}.${name}`, member) : [];
  });
}

const globals = Object.getOwnPropertyNames(globalThis).flatMap((name) =>
  pathsOf(
    name,
    orElse<unknown>(undefined, () => Reflect.get(globalThis, name)),
  ),
);
/** `node:sys` is the deprecated name of `node:util`, which has to come first. */
const modules = builtinModules
  .map((name) => name.replace(/^(?!node:)/, 'node:'))
  .toSorted((a, b) => Number(a === 'node:sys') - Number(b === 'node:sys'))
  .flatMap((name) =>
    pathsOf(
      name,
      orElse(undefined, () => process.getBuiltinModule(name)),
    ),
  );
console.log(JSON.stringify([...globals, ...modules]));
