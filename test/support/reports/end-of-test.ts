import { OWNERS } from '../../../reports/api/runners/context.ts';
import type { Owner } from '../../../reports/api/runners/owner.ts';
import { TestEnd } from '../../../reports/api/runners/test-end.ts';

/** Runs the body as if it were this other test, which never ends. */
export const asTest = <Value>(test: Partial<Owner>, body: () => Value): Value =>
  OWNERS.run({ runner: 'vitest', end: new TestEnd(), ...test }, body);

/** Runs the body as if it were a test of its own. Returns the message with which Zabsim fails that test at its end. */
export async function failureAtEndOf(body: () => unknown): Promise<string | undefined> {
  const end = new TestEnd();
  await asTest({ end }, body);
  return end.finish(false).then(
    () => undefined,
    (error: unknown) => (error as Error).message,
  );
}
