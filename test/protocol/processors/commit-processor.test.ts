import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { connectionId, sessionId } from '../../../protocol/ids.ts';
import { CommitProcessor, needsLeader } from '../../../protocol/processors/commit-processor.ts';
import { Request, txnOf } from '../../../protocol/processors/request.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import { Stages } from '../../../protocol/stages.ts';
import { requestBodies } from '../../support/protocol/samples.ts';
import { DrivenHost, txnAt } from '../../support/protocol/server-bench.ts';

const WRITE: RequestBody = { op: 'setData', path: '/', data: null, version: -1 };
const READ: RequestBody = { op: 'exists', path: '/', watch: false };
const SYNC: RequestBody = { op: 'sync', path: '/' };

/**
 * `a1` is request 1 of session `a`. `run` returns what the processor has passed on: reads and syncs as `a1`,
 * writes with the counter of their zxid as `a1=7`, and writes of other servers' clients as `remote=7`.
 */
class Bench {
  readonly host = new DrivenHost();
  readonly #stages = new Stages(this.host);
  readonly #next: string[] = [];
  readonly processor: CommitProcessor;

  constructor(options?: ConstructorParameters<typeof CommitProcessor>[2]) {
    const next = (item: Request | Txn): void => void this.#next.push(nameOf(item));
    this.processor = new CommitProcessor(this.#stages, next, options);
  }

  submit(name: string, body: RequestBody): Request {
    const request = new Request({
      sessionId: sessionId(`0x${name[0]}`),
      cxid: Number(name.slice(1)),
      body,
      connection: connectionId(1),
      owner: undefined,
    });
    this.processor.processRequest(request);
    return request;
  }

  /** On a leader, a request has its txn before it is committed. */
  propose(name: string, counter: number): Request {
    const request = this.submit(name, WRITE);
    request.txn = { ...txnAt(1, counter), sessionId: request.sessionId, cxid: request.cxid };
    return request;
  }

  /** On a learner, request `name` is committed as the txn with this counter. */
  commit(name: string, counter: number): void {
    const txn = { ...txnAt(1, counter), sessionId: sessionId(`0x${name[0]}`), cxid: Number(name.slice(1)) };
    this.processor.commit(txn);
  }

  /** Runs the thread once, if it was woken. */
  step(): void {
    if (this.host.woken.delete('CommitProcessor')) this.#stages.onStage('CommitProcessor');
  }

  /** Returns what was passed on since the last call. */
  run(): readonly string[] {
    while (this.host.woken.has('CommitProcessor')) this.step();
    return this.#next.splice(0);
  }
}

function nameOf(item: Request | Txn): string {
  const txn = txnOf(item);
  const name = item instanceof Request ? `${item.sessionId.slice(2)}${item.cxid}` : 'remote';
  return txn === undefined ? name : `${name}=${txn.zxid % 2 ** 32}`;
}

describe('the operation', () => {
  const reads = ['exists', 'getData', 'getChildren', 'getChildren2', 'getACL', 'setWatches', 'ping'];
  const others = [
    ...['getEphemerals', 'getAllChildrenNumber', 'multiRead', 'auth', 'whoAmI'],
    ...['addWatch', 'checkWatches', 'removeWatches', 'setWatches2'],
  ];
  const rows = requestBodies.map(
    (body) => [body.op, [...reads, ...others].includes(body.op) ? 'no' : 'a', body] as const,
  );
  it.each(rows)('%s needs %s commit', (_, needed, body) => {
    const request = new Request({
      sessionId: sessionId('0xa'),
      cxid: 1,
      body,
      connection: undefined,
      owner: undefined,
    });
    expect(needsLeader(request)).toBe(needed === 'a');
  });
});

describe('a read', () => {
  it('is passed on at once if its session has no earlier write', () => {
    const bench = new Bench();
    bench.submit('a1', READ);
    expect(bench.run()).toEqual(['a1']);
  });

  it('waits for an earlier write of its own session, but not for writes of other sessions', () => {
    const bench = new Bench();
    bench.submit('a1', WRITE);
    bench.submit('a2', READ);
    bench.submit('b1', READ);
    expect(bench.run()).toEqual(['b1']);
    bench.commit('a1', 7);
    expect(bench.run()).toEqual(['a1=7', 'a2']);
  });

  it('waits for all earlier writes of its session', () => {
    const bench = new Bench();
    bench.submit('a1', WRITE);
    bench.submit('a2', READ);
    bench.submit('a3', WRITE);
    bench.submit('a4', READ);
    bench.commit('a1', 7);
    expect(bench.run()).toEqual(['a1=7', 'a2']);
    bench.commit('a3', 8);
    expect(bench.run()).toEqual(['a3=8', 'a4']);
  });

  it('is passed on before a txn that is committed after it has arrived', () => {
    const bench = new Bench();
    bench.submit('a1', READ);
    bench.commit('b1', 7);
    expect(bench.run()).toEqual(['a1', 'remote=7']);
  });
});

describe('a sync', () => {
  it('waits for the answer of the leader', () => {
    const bench = new Bench();
    const sync = bench.submit('a1', SYNC);
    expect(bench.run()).toEqual([]);
    bench.processor.commit(sync);
    expect(bench.run()).toEqual(['a1']);
  });

  it('passes like a read on the leader of a released version, after earlier writes of its session', () => {
    const bench = new Bench({ matchSyncs: false });
    bench.submit('a1', SYNC);
    bench.submit('b1', WRITE);
    bench.submit('b2', SYNC);
    expect(bench.run()).toEqual(['a1']);
    bench.commit('b1', 7);
    expect(bench.run()).toEqual(['b1=7', 'b2']);
  });
});

describe('a committed write', () => {
  it('is passed on as a txn if it comes from a client of another server', () => {
    const bench = new Bench();
    bench.submit('a1', WRITE);
    bench.commit('b1', 7);
    expect(bench.run()).toEqual(['remote=7']);
  });

  it('is not confused with another write of the same session', () => {
    const bench = new Bench();
    bench.submit('a2', WRITE);
    bench.commit('a1', 7);
    expect(bench.run()).toEqual(['remote=7']);
    bench.commit('a2', 8);
    expect(bench.run()).toEqual(['a2=8']);
  });

  it('is passed on in commit order, whichever session it belongs to', () => {
    const bench = new Bench();
    bench.submit('b1', WRITE);
    bench.submit('a1', WRITE);
    bench.commit('b1', 7);
    bench.commit('c1', 8);
    bench.commit('a1', 9);
    expect(bench.run()).toEqual(['b1=7', 'remote=8', 'a1=9']);
  });

  it('is matched with its request if both arrive in the same step', () => {
    const bench = new Bench();
    bench.commit('a1', 7);
    bench.submit('a1', WRITE);
    expect(bench.run()).toEqual(['a1=7']);
  });
});

describe('a sync', () => {
  it('completes when the leader has answered it', () => {
    const bench = new Bench();
    const sync = bench.submit('a1', SYNC);
    bench.submit('a2', READ);
    expect(bench.run()).toEqual([]);
    bench.processor.commit(sync);
    expect(bench.run()).toEqual(['a1', 'a2']);
  });

  it('completes after every write that was committed before the answer', () => {
    const bench = new Bench();
    const sync = bench.submit('a1', SYNC);
    bench.commit('b1', 7);
    bench.commit('b2', 8);
    bench.processor.commit(sync);
    expect(bench.run()).toEqual(['remote=7', 'remote=8', 'a1']);
  });

  it('completes before a later write of its session, even if the COMMIT arrives before the answer', () => {
    const bench = new Bench();
    const sync = bench.submit('a1', SYNC);
    bench.submit('a2', WRITE);
    bench.commit('a2', 7);
    expect(bench.run()).toEqual([]);
    bench.processor.commit(sync);
    expect(bench.run()).toEqual(['a1', 'a2=7']);
  });

  it('delays every txn after such a COMMIT until it is answered', () => {
    const bench = new Bench();
    const sync = bench.submit('a1', SYNC);
    bench.submit('a2', WRITE);
    bench.commit('b1', 6);
    bench.commit('a2', 7);
    bench.commit('b2', 8);
    expect(bench.run()).toEqual(['remote=6']);
    bench.processor.commit(sync);
    expect(bench.run()).toEqual(['a1', 'a2=7', 'remote=8']);
  });

  it('completes before a later sync of the same session', () => {
    const bench = new Bench();
    const syncs = ['a1', 'a2'].map((name) => bench.submit(name, SYNC));
    for (const sync of syncs) bench.processor.commit(sync);
    expect(bench.run()).toEqual(['a1', 'a2']);
  });
});

describe('a commit that arrives when the thread is about to wait', () => {
  function appliedAfterOneMoreWakeUp(missesWakeUps: boolean): readonly (readonly string[])[] {
    const bench = new Bench({ missesWakeUps });
    bench.commit('a1', 7);
    bench.step();
    bench.commit('a2', 8);
    const before = bench.run();
    bench.commit('a3', 9);
    return [before, bench.run()];
  }

  it('is applied', () => {
    expect(appliedAfterOneMoreWakeUp(false)).toEqual([['remote=7', 'remote=8'], ['remote=9']]);
  });

  it('waits for the next one in releases with ZOOKEEPER-4537', () => {
    expect(appliedAfterOneMoreWakeUp(true)).toEqual([['remote=7'], ['remote=8', 'remote=9']]);
  });
});

describe('the processor', () => {
  const steps = fc.array(
    fc.oneof(
      fc.record({ session: fc.constantFrom('a', 'b', 'remote'), isWrite: fc.boolean() }),
      fc.constantFrom('commit', 'run'),
    ),
    { maxLength: 40 },
  );

  it('keeps the requests of each session in order, and txns in commit order', async () => {
    await fc.assert(
      fc.property(steps, (script) => {
        const bench = new Bench();
        const proposed: string[] = [];
        const submitted: string[] = [];
        const went: string[] = [];
        let counter = 0;
        let txns = 0;
        const commit = (): void => {
          const name = proposed.shift();
          if (name !== undefined) bench.commit(name, ++txns);
        };
        for (const step of script) {
          if (step === 'run') went.push(...bench.run());
          else if (step === 'commit') commit();
          else if (step.session === 'remote') proposed.push(`f${++counter}`);
          else {
            const name = `${step.session}${++counter}`;
            bench.submit(name, step.isWrite ? WRITE : READ);
            submitted.push(name);
            if (step.isWrite) proposed.push(name);
          }
        }
        while (proposed.length > 0) commit();
        went.push(...bench.run());
        for (const session of ['a', 'b']) {
          const mine = (names: readonly string[]) =>
            names.filter((name) => name.startsWith(session)).map((name) => name.split('=')[0]);
          expect(mine(went)).toEqual(mine(submitted));
        }
        const applied = went.filter((name) => name.includes('=')).map((name) => Number(name.split('=')[1]));
        expect(applied).toEqual(Array.from({ length: txns }, (_, at) => at + 1));
      }),
    );
  });
});

describe('a leader', () => {
  /** Two clients share a session and use the same cxid. The request that a learner has forwarded is committed first. */
  function order(isLearnersRequestForwarded: boolean): readonly string[] {
    const bench = new Bench();
    const txn = { ...txnAt(1, 7), sessionId: sessionId('0xa'), cxid: 1 };
    const learners = new Request({ ...txn, body: WRITE, connection: undefined, owner: connectionId(2) });
    learners.txn = txn;
    if (isLearnersRequestForwarded) bench.processor.processRequest(learners);
    const own = bench.propose('a1', 8);
    for (const committed of [learners, own]) bench.processor.commit(committed);
    return bench.run();
  }

  it('distinguishes two requests with the same session and the same cxid', () => {
    expect(order(true)).toEqual(['a1=7', 'a1=8']);
  });

  it('confuses them if it does not see the requests of learners here (ZABSIM-6)', () => {
    expect(order(false)).toEqual(['a1=7', 'a1=7']);
  });
});

describe('a learner whose client shares its session with a client of another server', () => {
  it("does not take that client's txn for a write that waits behind an older one", () => {
    const bench = new Bench();
    bench.submit('b1', WRITE);
    bench.submit('a1', WRITE);
    bench.commit('a1', 7);
    bench.commit('b1', 8);
    bench.commit('a1', 9);
    expect(bench.run()).toEqual(['remote=7', 'b1=8', 'a1=9']);
  });
});
