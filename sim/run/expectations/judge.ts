/** What the judge of an expectation may know. It never sees another expectation, so each is judged alone. */
import type { Expectation } from '../../plan/plan.ts';
import type { Decision } from '../../trace/outcome.ts';
import type { RunResult } from '../../trace/result.ts';
import type { OutageLimits } from './outage-limits.ts';
import type { RunObserver } from './run-observer.ts';

export type ExpectationOf<Kind extends Expectation['kind']> = Extract<Expectation, { kind: Kind }>;

/** A judge is called before the run, and may listen to it. It returns the function that decides at the end. */
export type Judge<Kind extends Expectation['kind']> = (
  expectation: ExpectationOf<Kind>,
  run: RunObserver,
) => (end: EndOfRun) => Decision;

export interface EndOfRun extends Pick<RunResult, 'promises' | 'expiredSessions' | 'outages' | 'liveness'> {
  readonly outageLimits: OutageLimits;
}
