import { vi } from 'vitest';

/** Runs the body as if it were a test of its own. Returns the message with which Zabsim fails that test at its end. */
export async function failureAtEndOf(body: () => unknown): Promise<string | undefined> {
  const worker = Reflect.get(globalThis, '__vitest_worker__') as { current: unknown };
  const onTestFinished = vi.fn<(hook: () => Promise<void>) => void>();
  const { current } = worker;
  worker.current = { context: { onTestFinished } };
  try {
    await body();
  } finally {
    worker.current = current;
  }
  try {
    for (const [hook] of onTestFinished.mock.calls) await hook();
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
