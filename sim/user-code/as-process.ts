import { join } from 'node:path';
import { refuseUnknownOptions } from '../kernel/nearest-word.ts';
import { type ClientFunction, withOwnLibrary } from './client-function.ts';
import type { SimulatedContext } from './context.ts';
import { constants, ZooKeeperError } from './npm-client/constants.ts';
import { PACKAGE } from './npm-client/simulated-zookeeper.ts';
import { ProcessModules } from './runtime/process-modules.ts';
import { captureCall, locationsIn } from './runtime/source-locations.ts';

/** The context of a client, with two functions that load a module of which this process has its own copy. */
export interface ProcessContext extends SimulatedContext {
  /**
   * Returns what Node's `require` would return in the file that calls `asProcess`. It loads ES modules and TypeScript
   * too.
   */
  readonly require: <Exports = any>(name: string) => Exports;
  /**
   * Like `import()` in the file that calls `asProcess`. Use it for a module with a top-level `await`, or a default
   * export.
   */
  readonly load: <Exports = any>(name: string) => Promise<Exports>;
}

export interface ProcessOptions {
  /** Replacements for packages, by name: `{ snappy: {} }`. All processes share the values. */
  readonly modules?: Readonly<Record<string, unknown>> | undefined;
}

/** Packages that are always replaced. A second Zabsim would not be part of the run, and `zookeeper` is native code. */
const OWN_MODULES = { zookeeper: PACKAGE, zabsim: { ZooKeeper: PACKAGE, constants, ZooKeeperError } };

const PROCESSES = new WeakSet<ClientFunction>();

/**
 * Makes a client function from code that expects a process of its own. Each start of the process gets new modules from
 * `require` and `load`, and a pid, a host name and an address from the seed. As with `withOwnLibrary`, the code
 * connects to `connectString` itself.
 */
export function asProcess(
  run: (context: ProcessContext) => unknown,
  options: ProcessOptions = {},
): ClientFunction {
  if (typeof run !== 'function')
    throw new TypeError(
      "asProcess: expected a function, as in asProcess(({ load }) => load('./service.js'))",
    );
  refuseUnknownOptions('asProcess', options, ['modules']);
  const base = locationsIn(captureCall())[0]?.replace(/:\d+:\d+$/, '') ?? join(process.cwd(), 'index.js');
  const code = withOwnLibrary((context) => {
    const { require, load } = new ProcessModules(base, { ...OWN_MODULES, ...options.modules });
    return run(Object.assign(context, { require, load }) as ProcessContext);
  });
  PROCESSES.add(code);
  return code;
}

export const isOwnProcess = (code: ClientFunction): boolean => PROCESSES.has(code);
