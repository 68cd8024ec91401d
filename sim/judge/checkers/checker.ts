import type { SessionId } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { Micros } from '../../kernel/time.ts';
import type { LibraryDefect } from '../../model/trace/java-evidence.ts';
import type { Lack, SubjectOutcome } from '../../model/trace/outcome.ts';
import type { Party } from '../../model/trace/party.ts';
import type { CheckerContext } from './state/context.ts';
import type { FinalState } from './state/final-state.ts';
import type { Inspection } from './state/inspection.ts';
import { innermostRule, type Note, type Violation } from './rule.ts';
import type { Naming } from './words.ts';
import { TraceReader } from './trace-reader.ts';

export type { EventHandlers } from './trace-reader.ts';

/** The findings of one checker about its promise. */
export interface Checker {
  readonly name: string;
  /** How many comparisons could have shown a contradiction. */
  readonly checked: number;
  /** The first few contradictions, oldest first. */
  readonly contradictions: readonly Contradiction[];
  /** The first contradiction other than those of step rules, which check single decisions of simulated processes. */
  readonly breach?: Contradiction | undefined;
  /** When each rule was violated, by its `innermostRule`, in the order of their first violations. */
  readonly violations: ReadonlyMap<string, readonly Micros[]>;
  /** Why the checker cannot decide (it reached a limit). The promise then counts as neither kept nor broken. */
  readonly undecided?: string | undefined;
  /** Why a check that the scenario or the user's code has asked for never compared anything. */
  readonly notTested?: string | undefined;
  readonly lacks?: Lack | undefined;
  readonly subjects?: readonly SubjectOutcome[];
  /** A sentence that shows how the run has tested a kept promise, if there is more to say than `checked`. */
  readonly witness?: string | undefined;
  /**
   * A violation of something that ZooKeeper is known not to promise. It is reported, but the promise counts as kept.
   */
  readonly knownGap?: Contradiction | undefined;
  /** The known defect of a client library behind the first contradiction, while such defects explain them all. */
  readonly libraryDefect?: LibraryDefect | undefined;
}

/** Two facts that cannot both be true if the promise holds. */
export interface Contradiction {
  readonly scope: TraceScope;
  readonly violation: Violation;
  readonly notes: readonly Note[];
  readonly naming: Naming;
}

/**
 * Selects the trace events that are shown with a contradiction: those between two moments that concern any of the
 * following.
 */
export interface TraceScope {
  /** The time of the earlier of the two contradicting facts; the beginning of the run if absent. */
  readonly from?: Micros;
  /** The time of the later of the two contradicting facts. */
  readonly until: Micros;
  readonly zxids?: readonly Zxid[];
  readonly epochs?: readonly number[];
  readonly sessions?: readonly SessionId[];
  readonly paths?: readonly string[];
  readonly operations?: readonly { readonly client: Party; readonly op: number }[];
  /** Servers and clients whose own state changes (start, crash, recovery, new role, …) are all shown. */
  readonly parties?: readonly Party[];
}

/** A `TraceScope` in which `until` defaults to the time of the current event. */
export type Scope = Partial<TraceScope>;

/** Counts a comparison. If `isKept` is false, `contradiction` gives the arguments for `fail`. */
export type Expect = (isKept: boolean, contradiction: () => readonly [Scope, Violation, ...Note[]]) => void;

/** A checker keeps only this many contradictions, because later ones are mostly consequences of the first ones. */
const MAX_CONTRADICTIONS = 3;

/** A reader that also needs what the context knows about the run. */
export abstract class ContextReader extends TraceReader {
  protected readonly context: CheckerContext;

  constructor(context: CheckerContext) {
    super();
    this.context = context;
  }
}

/** The base class of all checkers: counts comparisons and keeps the first contradictions. */
export abstract class PromiseChecker extends ContextReader implements Checker {
  abstract readonly name: string;
  readonly contradictions: Contradiction[] = [];
  readonly violations = new Map<string, Micros[]>();
  checked = 0;
  breach: Contradiction | undefined;
  undecided: string | undefined;
  knownGap: Contradiction | undefined;
  libraryDefect: LibraryDefect | undefined;

  /** Called once, after the last event. Most promises are checked completely during the run and do not need it. */
  finish?(final: FinalState): void;

  /** Called between two events, in runs with inspections. */
  inspect?(inspection: Inspection): void;

  /** The time of the current event. */
  protected get now(): Micros {
    return this.context.now;
  }

  /** Counts a comparison that showed no contradiction. */
  protected pass(): void {
    this.checked++;
  }

  /** Calls `pass` or `fail`. The parts of a checker and its step rules report their comparisons through this. */
  readonly expect: Expect = (isKept, contradiction) => {
    if (isKept) this.pass();
    else this.fail(...contradiction());
  };

  /** Counts a comparison that showed a contradiction, unless the plan says that its rule does not apply. */
  protected fail(scope: Scope, violation: Violation, ...notes: readonly Note[]): void {
    if (this.context.plan.ignoredRules?.some((id) => id === violation.rule.id)) return;
    this.checked++;
    this.violations.getOrInsertComputed(innermostRule(violation), () => []).push(this.now);
    if (this.contradictions.length < MAX_CONTRADICTIONS)
      this.contradictions.push(this.#contradiction(scope, violation, notes));
    if (violation.isOfStep === undefined) this.breach ??= this.#contradiction(scope, violation, notes);
  }

  /**
   * Counts a contradiction that harms nobody, and returns a function that reports it. A result shows only the first
   * contradiction, so a harmless one that was reported at once would hide a later one that matters.
   */
  protected failLater(scope: Scope, violation: Violation): () => void {
    this.checked++;
    const at = this.now;
    const contradiction = this.#contradiction(scope, violation, []);
    return () => {
      this.violations.set(innermostRule(violation), [at]);
      this.contradictions.push(contradiction);
      this.breach ??= contradiction;
    };
  }

  /** Keeps the first violation of something that a client may expect, but that ZooKeeper does not promise. */
  protected noteGap(violation: Violation): void {
    this.knownGap ??= this.#contradiction({}, violation, []);
  }

  #contradiction(scope: Scope, violation: Violation, notes: readonly Note[]): Contradiction {
    return { scope: { until: this.now, ...scope }, violation, notes, naming: this.context.naming() };
  }
}

/** A part of a promise that has state of its own. Its checker passes the events on, and counts its comparisons. */
export abstract class CheckerPart extends ContextReader {
  protected readonly expect: Expect;

  constructor(context: CheckerContext, expect: Expect) {
    super(context);
    this.expect = expect;
  }
}
