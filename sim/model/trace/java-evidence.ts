/**
 * Threads of a real server: those of a deadlock, one that an exception has ended, all of a server that is stuck, or the
 * busiest of a run that has reached its limit of events.
 */
export interface JavaEvidence {
  readonly kind: 'deadlock' | 'uncaught' | 'stuck' | 'busy';
  readonly server: string;
  readonly atMs: number;
  /** `state` says what the thread does, and `holds` has its monitors. `stack` begins with the innermost frame. */
  readonly threads: readonly {
    readonly name: string;
    readonly state: string;
    readonly holds: readonly string[];
    readonly stack: readonly string[];
  }[];
}

/** The threads of a Java client. The stack of an exception goes on with a line "Caused by: …" for each cause. */
export interface ClientThreads extends Omit<JavaEvidence, 'server'> {
  readonly kind: Exclude<JavaEvidence['kind'], 'busy'>;
  readonly client: string;
  /** The error is an AssertionError, which fails the run also if something would have caught it. */
  readonly isAssertion?: boolean;
}

/** A line that a Java client has logged. Lines of standard output and standard error have no `level` or `logger`. */
export interface JavaLogEntry {
  readonly atMs: number;
  readonly client: string;
  readonly thread?: string;
  readonly level?: 'INFO' | 'WARN' | 'ERROR';
  readonly logger?: string;
  readonly text: string;
  /** The class and the message of the exception that was logged with it. */
  readonly error?: string;
}

/** What only the running code of Java clients shows. The lists are in order of time. */
export interface ClientEvidence {
  readonly threads: readonly ClientThreads[];
  readonly log: readonly JavaLogEntry[];
  /** How many entries are missing, because the log was too long. It keeps at least 10,000. */
  readonly droppedEntries: number;
  /** Whether a rerun in a new JVM had the same fingerprint. Missing if that was not tried. */
  readonly repeatable?: boolean;
  /** The test seems unable to fail: it has noticed none of the sabotages. */
  readonly cannotFail?: true;
}

/** A known defect of a client library. `title` and `workaround` are whole sentences. */
export interface LibraryDefect {
  readonly id: string;
  readonly title: string;
  readonly workaround: string;
  /** The ids of other defects that have broken the same check later in the run. */
  readonly later?: readonly string[];
}

export const idsOf = ({ id, later = [] }: LibraryDefect): readonly string[] => [id, ...later];

/** Matches the classes, frames and loggers that are not the user's. Java reads this pattern too. */
export const LIBRARY_CLASS =
  /^(javax?|jdk|sun|zabsim|kotlinx?|_COROUTINE|scala)\.|(org\.(apache\.(zookeeper|jute|curator|logging)|slf4j|springframework\.boot\.loader|junit|opentest4j|testng|hamcrest|assertj|awaitility|mockito|objenesis)|com\.(google\.common|fasterxml)|io\.netty|net\.bytebuddy)\./;

/** An error of the user's code that went unnoticed: it failed no check, and never came back to the user's code. */
export interface SwallowedError {
  /** The first line of an exception. */
  readonly error: string;
  /** A frame of a stack trace, or a class. */
  readonly place: string;
}

/** Keeps one error for each `place`, since messages may vary by run. The order of `errors` does not matter. */
export function distinctErrors(errors: readonly SwallowedError[]): readonly SwallowedError[] {
  const keyOf = ({ place, error }: SwallowedError): string => `${place} ${error}`;
  return errors
    .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    .filter(({ place }, index, sorted) => place !== sorted[index - 1]?.place);
}

/** A call of Java code whose result does not follow from the seed. `place` is a frame of a stack trace. */
export interface UncontrolledCall {
  readonly call: string;
  readonly place: string;
}

/** Removes duplicates, and sorts the calls so that the order in which runs end does not matter. */
export function distinctCalls(calls: readonly UncontrolledCall[]): readonly UncontrolledCall[] {
  const byText = new Map(calls.map(({ call, place }) => [`${place} ${call}`, { call, place }]));
  return [...byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}
