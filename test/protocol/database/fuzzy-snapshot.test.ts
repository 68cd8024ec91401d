import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { FuzzySnapshot } from '../../../protocol/database/fuzzy-snapshot.ts';
import { ZKDatabase } from '../../../protocol/database/zk-database.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import { DEFAULT_RELEASE, releaseWithIssue, type Release } from '../../../protocol/release/release.ts';
import type { Snapshot } from '../../../protocol/storage/snapshot.ts';
import { moves, requestsOf } from '../../support/protocol/histories.ts';
import { OneServer } from '../../support/protocol/one-server.ts';
import {
  childrenOf,
  contentOf,
  create,
  NOBODY,
  remove,
  setData,
  txnOf,
  zxid,
} from '../../support/protocol/tree.ts';

const newDatabase = (release = DEFAULT_RELEASE) =>
  new ZKDatabase({ commitLogCount: 500, watches: NOBODY, release });
const stateOf = (database: ZKDatabase) => ({
  tree: contentOf(database.tree),
  sessions: [...database.sessionsWithTimeouts].sort(([a], [b]) => (a < b ? -1 : 1)),
  lastProcessedZxid: database.lastProcessedZxid,
});

/** Loads the snapshot and replays the later txns in the log. */
function restore(snapshot: Snapshot, log: readonly Txn[], release?: Release): ZKDatabase {
  const database = newDatabase(release);
  database.load(snapshot);
  for (const txn of log) if (txn.zxid > snapshot.zxid) database.apply(txn);
  return database;
}

describe('a snapshot that is taken while txns are applied', () => {
  it('restores the same database if the later txns are replayed', async () => {
    const pieces = fc.array(fc.integer({ min: 0, max: 3 }), { minLength: 1, maxLength: 12, size: 'max' });
    await fc.assert(
      fc.property(
        fc.array(moves, { maxLength: 60, size: 'max' }),
        fc.nat(30),
        pieces,
        (history, start, steps) => {
          const server = new OneServer();
          let snapshot: FuzzySnapshot | undefined;
          let at = 0;
          for (const { session, body } of requestsOf(history, server)) {
            server.apply(server.prepare(session, body));
            if (at === start) snapshot = server.database.startSnapshot();
            snapshot?.step(steps[at % steps.length] ?? 1);
            at++;
          }
          snapshot ??= server.database.startSnapshot();
          const restored = restore(snapshot.finish(), server.txns);
          expect(stateOf(restored)).toEqual(stateOf(server.database));
          expect(stateOf(restore(restored.startSnapshot().finish(), []))).toEqual(stateOf(server.database));
        },
      ),
      { numRuns: 1500 },
    );
  });

  it('restores the same database even if earlier txns are replayed too', async () => {
    await fc.assert(
      fc.property(fc.array(moves, { maxLength: 40, size: 'max' }), fc.nat(20), (history, early) => {
        const server = new OneServer();
        for (const { session, body } of requestsOf(history, server))
          server.apply(server.prepare(session, body));
        const whole = server.database.startSnapshot().finish();
        const restored = restore({ ...whole, zxid: zxid(early) }, server.txns);
        expect(stateOf(restored).tree).toEqual(stateOf(server.database).tree);
      }),
      { numRuns: 300 },
    );
  });

  it('has the zxid and the sessions at its start, and the nodes as they were when they were read', () => {
    const database = newDatabase();
    database.apply(txnOf(1, { type: 'createSession', timeOut: 4000 }));
    [create('/a', 1), create('/a/x', 1), create('/b', 2)].forEach((body, at) =>
      database.apply(txnOf(2 + at, body)),
    );
    const snapshot = database.startSnapshot();
    expect(snapshot.step(1)).toBe(false);
    database.apply(txnOf(5, { type: 'closeSession', paths: [] }));
    database.apply(txnOf(6, remove('/b')));
    database.apply(txnOf(7, setData('/a/x', 'late', 1)));
    database.apply(txnOf(8, create('/c', 3)));
    expect(snapshot.step(100)).toBe(true);
    const { zxid: at, sessions, nodes } = snapshot.snapshot();
    expect([at, [...sessions.values()]]).toEqual([zxid(4), [4000]]);
    expect(nodes.map(({ path }) => path)).toEqual([
      '/',
      '/zookeeper',
      '/zookeeper/quota',
      '/zookeeper/config',
      '/a',
      '/a/x',
    ]);
    expect(nodes.at(-1)?.stat.version).toBe(1);
  });

  it.each(['create', 'create2'] as const)(
    'loses a child whose parent was deleted and created again, in releases with ZABSIM-13: %s',
    (type) => {
      const parent = create('/p', 1, { type });
      const database = newDatabase();
      database.apply(txnOf(1, parent));
      const snapshot = database.startSnapshot();
      const later = [remove('/p'), create('/p', 3, { type }), create('/p/c', 1, { type })];
      const log = later.map((body, at) => txnOf(2 + at, body));
      for (const txn of log) database.apply(txn);
      const restored = (release?: Release) => {
        const { tree } = restore(snapshot.finish(), log, release);
        return [childrenOf(tree, '/p'), tree.getNode('/p')?.cversion, tree.getNode('/p/c') !== undefined];
      };
      expect(restored()).toEqual([['c'], 1, true]);
      expect(restored(releaseWithIssue('ZABSIM-13'))).toEqual([[], type === 'create' ? 1 : 0, true]);
    },
  );

  it('cannot be used before it is complete', () => {
    const snapshot = newDatabase().startSnapshot();
    expect(() => snapshot.snapshot()).toThrow('not complete yet');
  });
});
