import { AssertionError } from 'node:assert';

type Listener = (error: Error) => void;

/**
 * Calls `onFailed` for each AssertionError while it is made, because a `catch` that is meant for errors of ZooKeeper
 * would swallow it later. Returns the functions that remove the hooks.
 */
export function watchAssertions(onFailed: Listener): readonly (() => void)[] {
  return [watchNode(onFailed), watchChai(onFailed)];
}

/** The constructor of Node's AssertionError assigns this property. */
const ASSIGNED = 'generatedMessage';

function watchNode(onFailed: Listener): () => void {
  Object.defineProperty(AssertionError.prototype, ASSIGNED, {
    configurable: true,
    set(this: Error, value: unknown) {
      Object.defineProperty(this, ASSIGNED, { value, configurable: true, enumerable: true, writable: true });
      onFailed(this);
    },
  });
  return () => Reflect.deleteProperty(AssertionError.prototype, ASSIGNED);
}

/** The constructor of Chai's AssertionError, which Vitest's `expect` throws, calls `Error.captureStackTrace`. */
function watchChai(onFailed: Listener): () => void {
  const real = Reflect.get(Error, 'captureStackTrace');
  Error.captureStackTrace = function capture(target, above) {
    real(target, above ?? capture);
    if (target instanceof Error && target.name === 'AssertionError') onFailed(target);
  };
  return () => {
    Error.captureStackTrace = real;
  };
}
