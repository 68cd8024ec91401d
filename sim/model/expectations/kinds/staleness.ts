import { ErrorCode } from '../../../../protocol/errors.ts';
import { counted, duration, grouped, latencyText } from '../../../kernel/numbers.ts';
import { timeText } from '../../../kernel/quantities.ts';
import { fromMs, micros, toMs } from '../../../kernel/time.ts';
import { type Decision, failed, held, notTested } from '../../trace/outcome.ts';
import { CommittedWrites, readsIn } from '../committed-writes.ts';
import type { Definition, Judge } from '../definition.ts';
import { isHealed, missedFaults } from '../requests.ts';
import type { EndedRequest, RunObserver } from '../run-observer.ts';
import { beyondScenario, DURING, isInWindow, type Window, windowText } from '../window.ts';

/**
 * Expects each read to show every write to its znode that was committed more than `maxMs` before the read was sent. A
 * read's staleness is the age of the oldest write that it lacks.
 */
export interface StalenessLimit extends Window {
  readonly maxMs: number;
  readonly path: string | undefined;
  readonly client: string | undefined;
}

/** Replies with any other error don't show the state of the znode. */
export const showsZnode = (err: number): boolean => err === ErrorCode.OK || err === ErrorCode.NONODE;

const judge: Judge<StalenessLimit> = (limit, run) => {
  const reads = new Reads(limit, run);
  run.onRequest(limit.client, (request) => {
    if (isInWindow(limit, request.invokedMs) && !isHealed(request)) reads.add(request);
  });
  return () => reads.decide();
};

class Reads {
  readonly #limit: StalenessLimit;
  readonly #run: RunObserver;
  readonly #writes: CommittedWrites;
  #count = 0;
  #tooStale = 0;
  #stalest = { ms: 0, atMs: 0, what: '' };
  /** When the last write was committed that some read had to show. Without one, no read could exceed the limit. */
  #lastDueMs = -Infinity;

  constructor(limit: StalenessLimit, run: RunObserver) {
    this.#limit = limit;
    this.#run = run;
    this.#writes = CommittedWrites.of(run);
  }

  add({ party, body, invokedMs, answer }: EndedRequest): void {
    if (answer === undefined || !showsZnode(answer.err)) return;
    const sentAt = fromMs(invokedMs);
    for (const { path, view } of readsIn(body, this.#limit.path)) {
      const missedAt = this.#writes.firstMissedAt(view, answer.zxid) ?? sentAt;
      const ms = toMs(micros(Math.max(0, sentAt - missedAt)));
      this.#count++;
      if (ms > this.#limit.maxMs) this.#tooStale++;
      if (ms > this.#stalest.ms)
        this.#stalest = { ms, atMs: invokedMs, what: `${this.#run.clientOf(party)}'s read of ${path}` };
      const dueAt = this.#writes.lastMissableAt(view, sentAt - fromMs(this.#limit.maxMs), answer.sessionId);
      if (dueAt !== undefined) this.#lastDueMs = Math.max(this.#lastDueMs, toMs(dueAt));
    }
  }

  decide(): Decision {
    const { ms, atMs, what } = this.#stalest;
    const stalest = `at ${duration(atMs)}, ${what} was ${latencyText(ms)} stale`;
    if (this.#tooStale > 0)
      return failed(
        `${stalest}; ${grouped(this.#tooStale)} of ${counted(this.#count, 'read')} exceeded the limit`,
      );
    const reads = counted(this.#count, 'read');
    const witness = ms === 0 ? `none of ${reads} was stale` : `${stalest}, the worst of ${reads}`;
    return this.#whyUntested() ?? held(witness, { ms, atMs });
  }

  #whyUntested(): Decision | undefined {
    if (this.#count === 0) return notTested('no such `get`, `exists` or `children` got a reply');
    const due = `no read came more than ${timeText(this.#limit.maxMs)} after another client's write to its znode`;
    if (this.#lastDueMs === -Infinity) return notTested(due);
    if (missedFaults(this.#limit, this.#lastDueMs, this.#run))
      return notTested(`${due}, except for writes before the first fault`);
    return beyondScenario(this.#limit, this.#run.endMs);
  }
}

function sentence(limit: StalenessLimit): string {
  const { maxMs, path, client } = limit;
  const reads = `reads${path === undefined ? '' : ` of ${path}`}${client === undefined ? '' : ` by ${client}`}`;
  return `all ${reads}${windowText(limit)} are at most ${timeText(maxMs)} stale`;
}

export const staleness: Definition<StalenessLimit> = {
  description: 'How far reads lagged behind committed writes.',
  keys: {
    maxMs: { key: 'staleness', type: 'timeLimit', is: 'required' },
    path: { type: 'znodePath', description: 'Only the reads of this znode.' },
    client: { type: 'clients' },
    ...DURING,
  },
  sentence,
  judge,
};
