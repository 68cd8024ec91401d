import type { Parameter } from '../catalogues/parameters.ts';
import type { NameOf } from '../plan/text/names.ts';
import { type Decision, notTested } from '../trace/outcome.ts';
import type { PromiseResult, RunResult } from '../trace/result.ts';
import type { OutageLimit } from './kinds/outage.ts';
import type { EndedRequest, RunObserver } from './run-observer.ts';

/** Everything about one kind of expectation. `Wanted` is what a plan holds for it. */
export interface Definition<Wanted> {
  /** Editors show this sentence. */
  readonly description: string;
  /** The first key tells the kind, so no other kind may have it. */
  readonly keys: Keys<Omit<Wanted, 'min' | 'max'>>;
  /** It also has the keys `times`, `atLeast` and `atMost`, which give `min` and `max`. */
  readonly isCounted?: true;
  /** Finds the mistakes that the types of the keys allow. */
  readonly problems?: (wanted: Wanted, durationMs: number) => Iterable<ValueProblem>;
  /** Its wording in reports: `bob sees NodeDeleted for /live/alice at least once between 4s and 20s`. */
  readonly sentence: (wanted: Wanted, nameOf: NameOf) => string;
  readonly judge: Judge<Wanted>;
  /** Whether it says what the user accepts, and not what happens when. Only then does it apply with `--config`. */
  readonly isLimit?: (wanted: Wanted) => boolean;
  /** Whether it shows that the file means this request to be refused or lost. */
  readonly reckonsWith?: (wanted: Wanted, request: EndedRequest) => boolean;
}

/** The types of values that only expectations have. `scenarios/format/expected-values.ts` reads and writes them. */
export type ExpectedType =
  | 'clients'
  | 'oneClient'
  | 'namedServer'
  | 'znodePath'
  | 'znodeData'
  | 'children'
  | 'event'
  | 'eventFields'
  | 'result'
  | 'operations'
  | 'promise'
  | 'delay'
  | 'timeLimit';

/** How a file writes one field of an expectation. */
export interface Key<Value> {
  readonly type: ExpectedType | Parameter['type'];
  /** The default is the name of the field without its unit. */
  readonly key?: string;
  readonly is?: 'required';
  readonly default?: Value;
  /** This word stands for an undefined value. */
  readonly none?: string;
  readonly description?: string;
}

export type Keys<Wanted> = { readonly [Name in keyof Wanted]-?: Key<Wanted[Name]> };

interface ValueProblem {
  readonly key: string;
  readonly message: string;
  readonly expected: string;
  /** By default the value is wrong. With `keyProblem` the key is, and `needless` is only a warning. */
  readonly as?: 'keyProblem' | 'needless';
}

/**
 * A judge is called before the run, and may listen to it. It returns the function that decides at the end. It never
 * sees another expectation, so each is judged alone.
 */
export type Judge<Wanted> = (wanted: Wanted, run: RunObserver) => (end: EndOfRun) => Judgement;

export type Judgement = Decision & { readonly remark?: true };

/** The expectation has tested nothing. But the file may well mean what it says, so no strict run fails over it. */
export const remark = (why: string): Judgement => ({ ...notTested(why), remark: true });

export interface EndOfRun extends Pick<RunResult, 'promises' | 'expiredSessions' | 'outages' | 'liveness'> {
  /** An outage that is open at the end is followed in a longer run. */
  readonly outageLimits: { judge(limit: OutageLimit): Decision };
  /** Whether the run has tested a promise that nothing has contradicted. */
  readonly decideKept: (promise: PromiseResult) => Decision;
  /** Whether the run has shown a recovery. */
  readonly recovery: Decision;
}
