/** Makes the timestamps virtual that Node's constructors take from a private clock: events, files and ZIP entries. */
import { File } from 'node:buffer';
import zlib from 'node:zlib';
import { type Replacements, rewritten, withDefault } from './replacements.ts';

/**
 * An `Event` stores its real time in a private field, also if Node creates it. So the run notes the real time at which
 * each turn begins, and the getter `timeStamp` translates the one into the other.
 */
export class EventStamps {
  readonly #real = Object.defineProperties({}, Object.getOwnPropertyDescriptors(Event.prototype));
  readonly #turns: (readonly [realMs: number, elapsedMs: number])[] = [];

  onTurn(elapsedMs: number): void {
    if (this.#turns.at(-1)?.[1] !== elapsedMs) this.#turns.push([this.#realStamp(new Event('')), elapsedMs]);
  }

  /** An event from before the run has the timestamp 0. */
  get methods(): Replacements {
    const virtualStamp = (event: unknown): number => {
      const stamp = this.#realStamp(event);
      return this.#turns.findLast(([realMs]) => realMs <= stamp)?.[1] ?? 0;
    };
    const virtual = {
      get timeStamp(): number {
        return virtualStamp(this);
      },
    };
    // The `Event` of a fake DOM may have a plain field instead of the getter.
    return [Event.prototype, 'timeStamp' in this.#real ? virtual : {}];
  }

  #realStamp(event: unknown): number {
    return Reflect.get(this.#real, 'timeStamp', event) as number;
  }
}

/**
 * Gives each new `File` the virtual time as its default `lastModified`, and returns a function that undoes this. The
 * hook sits in the `super()` call, so it also works for a class that a module has kept, and for `FormData`.
 */
export function stampFiles(): () => void {
  const blob = Object.getPrototypeOf(File) as typeof Blob;
  const construct = (_blob: unknown, args: unknown[], target: typeof File): object => {
    const file = Reflect.construct(blob, args, target) as object;
    const { lastModified } = (args[1] ?? {}) as { readonly lastModified?: unknown };
    if (lastModified !== undefined) return file;
    return Object.defineProperty(file, 'lastModified', { value: Date.now(), configurable: true });
  };
  Object.setPrototypeOf(File, new Proxy(blob, { construct }));
  return () => void Object.setPrototypeOf(File, blob);
}

/** A ZIP archive stores times in steps of two seconds. */
const ZIP_STEP_MS = 2000;

/** The exported `ZipEntry` is a subclass. `ZipBuffer` and `ZipFile` call the factories of its base class. */
export function zipStamps(): readonly Replacements[] {
  const exported = Reflect.get(zlib, 'ZipEntry') as object | undefined;
  return (exported === undefined ? [] : [exported, Object.getPrototypeOf(exported) as object]).map((of) =>
    rewritten(of, ['create', 'createSync', 'createStream', 'createSymlink'], ([name, data, options]) => {
      const now = new Date(Date.now() - (Date.now() % ZIP_STEP_MS));
      return [name, data, withDefault(options, 'modified', now)];
    }),
  );
}
