/** What happens when a test, a suite or a script ends: Zabsim stops its runs, and fails it for what it left undone. */

type Work = () => Promise<void> | void;

const GIVEN_UP = 'Zabsim has stopped, because the test has failed or timed out';

/** Parks the work of a test that has ended. If it went on, it could disturb the next test. */
export const never = (): Promise<never> => Promise.withResolvers<never>().promise;

export class TestEnd {
  /** Whether the runner has reported the end. */
  isOver = false;
  hasFailed = false;
  readonly #complaints = new Set<() => string>();
  readonly #deferred = new Map<string, Work>();
  readonly #waiting = new Set<() => void>();
  #runs = new AbortController();
  #isEnding = false;

  /**
   * Aborts when the test fails, for example at its time limit. Read it when a run or a search starts: a later reader
   * gets a new signal, so that an `afterEach` hook can still run something.
   */
  get signal(): AbortSignal {
    return this.#runs.signal;
  }

  /** Fails the test at its end with this message, unless the returned function is called first. */
  failWith(message: () => string): () => void {
    this.#complaints.add(message);
    return () => void this.#complaints.delete(message);
  }

  /** Does the work at the end of the test, which fails if the work throws. Later work replaces that with its key. */
  defer(key: string, work: Work): void {
    this.#deferred.set(key, work);
  }

  /**
   * Settles as `work` does, but rejects at once if the runner fails the test, so that the test's `finally` blocks run.
   * After a missing `await` it stays pending instead, because an unhandled rejection can crash Jest before its report.
   */
  unlessAbandoned<Value>(work: Promise<Value>): Promise<Value> {
    const { promise, resolve, reject } = Promise.withResolvers<Value>();
    const giveUp = (): void => {
      promise.catch(() => undefined);
      reject(new Error(GIVEN_UP));
    };
    this.#waiting.add(giveUp);
    work.finally(() => this.#waiting.delete(giveUp)).then(resolve, reject);
    return promise;
  }

  /** Tells Zabsim that the runner has failed the test. Its runs stop, and it gets no second error for them. */
  readonly abandon = (): void => {
    if (this.#isEnding) return;
    for (const giveUp of this.#waiting) giveUp();
    this.#stop();
  };

  /** Throws if the test has left something undone, such as a failed run that no assertion looked at. */
  complain(): void {
    const [message] = this.#complaints;
    if (message === undefined) return;
    const error = new Error(message());
    // The stack would only show Zabsim and the runner.
    error.stack = String(error);
    this.#stop();
    throw error;
  }

  /** Ends the test, and rejects with the error that must fail it. `hasFailed` says that it has failed by itself. */
  async finish(hasFailed: boolean): Promise<void> {
    if (hasFailed) this.abandon();
    this.#isEnding = true;
    try {
      this.complain();
      for (const work of this.#deferred.values()) await work();
    } finally {
      this.#deferred.clear();
      this.isOver = true;
    }
  }

  #stop(): void {
    const runs = this.#runs;
    this.hasFailed = true;
    this.#runs = new AbortController();
    runs.abort();
    this.#waiting.clear();
    this.#complaints.clear();
    this.#deferred.clear();
  }
}
