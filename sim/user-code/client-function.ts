import type { ClientContext, SimulatedContext } from './context.ts';
import type { ZooKeeper } from './npm-client/zookeeper.ts';

/** The code of a client. Zabsim calls it once the session is open, and again after each restart of the process. */
export type ClientFunction = <Side extends 'body' = any>(zk: ZooKeeper, context: ContextFor<Side>) => unknown;

/**
 * The body of a client function sees the exact types of all members, because there TypeScript takes the constraint of
 * `Side`. A call takes its default, which gives both branches, so a caller may pass any `ClientContext`.
 */
type ContextFor<Side> = Side extends 'body' ? SimulatedContext : ClientContext;

const WITH_OWN_LIBRARY = new WeakSet<ClientFunction>();

/**
 * Makes a client function from code that brings its own ZooKeeper library, such as `node-zookeeper-client`. The library
 * connects to `connectString`, and its sockets lead to the simulated servers. Zabsim calls the code when its process
 * starts.
 */
export function withOwnLibrary(run: (context: SimulatedContext) => unknown): ClientFunction {
  const code: ClientFunction = (_zk, context) => run(context);
  WITH_OWN_LIBRARY.add(code);
  return code;
}

export const hasOwnLibrary = (code: ClientFunction): boolean => WITH_OWN_LIBRARY.has(code);
