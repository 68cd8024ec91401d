import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DataTree } from '../../../protocol/database/data-tree.ts';
import { FuzzySnapshot } from '../../../protocol/database/fuzzy-snapshot.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { NO_SESSION } from '../../../protocol/ids.ts';
import {
  childrenOf,
  ALICE,
  BOB,
  C1,
  bytes,
  contentOf,
  create,
  NOBODY,
  RecordingSink,
  remove,
  setData,
  treeOf,
  txnOf,
  zxid,
} from '../../support/protocol/tree.ts';

describe('an initial tree', () => {
  const tree = new DataTree(NOBODY);

  it('has five nodes, because the root counts twice', () => {
    expect(tree.nodeCount).toBe(5);
    expect(tree.getNode('')).toBe(tree.getNode('/'));
    expect(childrenOf(tree, '/')).toEqual(['zookeeper']);
    expect(childrenOf(tree, '/zookeeper')).toEqual(['config', 'quota']);
  });

  it.each([
    ['/', { version: 0, cversion: -1, aversion: 0, numChildren: 1 }],
    ['/zookeeper', { version: 0, cversion: -2, aversion: 0, numChildren: 2 }],
    ['/zookeeper/quota', { version: 0, cversion: 0, aversion: 0, numChildren: 0 }],
    ['/zookeeper/config', { version: 0, cversion: 0, aversion: -1, numChildren: 0 }],
  ])('gives %s the same Stat as ZooKeeper', (path, stat) => {
    const zero = { czxid: 0, mzxid: 0, pzxid: 0, ctime: 0, mtime: 0, dataLength: 0 };
    expect(tree.getNode(path)?.stat()).toEqual({ ...zero, ephemeralOwner: NO_SESSION, ...stat });
  });

  it('has the same digest as in ZooKeeper', () => expect(tree.digest).toBe(0x51c6d660));

  it('can store the configuration without a txn and without a change of its digest', () => {
    const other = new DataTree(NOBODY);
    other.setConfig('server.1=a:1:2:participant', 77);
    expect(other.getNode('/zookeeper/config')?.data).toEqual(bytes('server.1=a:1:2:participant'));
    expect(other.getNode('/zookeeper/config')?.stat()).toMatchObject({
      version: -1,
      mzxid: 0,
      mtime: 77,
      dataLength: 26,
    });
    expect([other.digest, other.lastProcessedZxid]).toEqual([tree.digest, 0]);
  });
});

describe('the Stat of a node', () => {
  it('counts created and deleted children in cversion, and has the zxid of the last one in pzxid', () => {
    const tree = treeOf(
      create('/p', 1),
      create('/p/a', 1),
      create('/p/b', 2),
      remove('/p/a'),
      setData('/p/b', 'x', 1),
    );
    expect(tree.getNode('/p')?.stat()).toEqual({
      czxid: zxid(1),
      mzxid: zxid(1),
      ctime: 1001,
      mtime: 1001,
      version: 0,
      cversion: 3,
      aversion: 0,
      ephemeralOwner: NO_SESSION,
      dataLength: 0,
      numChildren: 1,
      pzxid: zxid(4),
    });
  });

  it('changes only mzxid, mtime, version and dataLength after a setData', () => {
    const tree = treeOf(create('/a', 1), setData('/a', 'new', 1));
    expect(tree.getNode('/a')?.stat()).toMatchObject({
      czxid: zxid(1),
      ctime: 1001,
      mzxid: zxid(2),
      mtime: 1002,
      version: 1,
      pzxid: zxid(1),
      dataLength: 3,
    });
  });

  it('contains the session that owns an ephemeral node', () => {
    const tree = treeOf(create('/e', 1, { ephemeral: true }), create('/p', 2));
    expect(tree.getNode('/e')?.stat().ephemeralOwner).toBe(ALICE);
    expect(tree.getNode('/p')?.stat().ephemeralOwner).toBe(NO_SESSION);
    expect([...tree.getEphemerals(ALICE)]).toEqual(['/e']);
  });

  it('has the dataLength 0 if the data are null', () => {
    const tree = treeOf({
      type: 'create',
      path: '/n',
      data: null,
      acl: [],
      ephemeral: false,
      parentCVersion: 1,
    });
    expect(tree.getNode('/n')?.data).toBeNull();
    expect(tree.getNode('/n')?.stat().dataLength).toBe(0);
  });
});

describe('applyTxn', () => {
  it('returns the path and the Stat right after the txn', () => {
    const tree = treeOf();
    expect(tree.applyTxn(txnOf(1, create('/a', 1)))).toMatchObject({
      err: 0,
      path: '/a',
      stat: { cversion: 0 },
    });
    expect(tree.applyTxn(txnOf(2, create('/b', 2, { type: 'create' })))).toMatchObject({
      path: '/b',
      stat: undefined,
    });
    expect(tree.applyTxn(txnOf(3, setData('/a', 'x', 1)))).toMatchObject({ err: 0, stat: { version: 1 } });
    expect(tree.applyTxn(txnOf(4, remove('/a')))).toMatchObject({ err: 0, type: 'delete' });
  });

  it('applies the operations of a multi in order, with one zxid', () => {
    const tree = treeOf();
    const result = tree.applyTxn(
      txnOf(1, {
        type: 'multi',
        txns: [
          create('/a', 1),
          create('/a/b', 1),
          setData('/a', 'x', 1),
          { type: 'check', path: '/a', version: 2 },
          remove('/a/b'),
        ],
      }),
    );
    expect(result.results?.map(({ type, stat }) => [type, stat?.numChildren])).toEqual([
      ['create2', 0],
      ['create2', 0],
      ['setData', 1],
      ['check', undefined],
      ['delete', undefined],
    ]);
    expect(tree.getNode('/a')?.stat()).toMatchObject({
      czxid: zxid(1),
      mzxid: zxid(1),
      pzxid: zxid(1),
      cversion: 2,
    });
  });

  it('changes only lastProcessedZxid for an error txn', () => {
    const tree = treeOf(create('/a', 1));
    const before = contentOf(tree);
    expect(tree.applyTxn(txnOf(2, { type: 'error', err: ErrorCode.BADVERSION }))).toMatchObject({
      err: -103,
    });
    const failedMulti = {
      type: 'multi',
      txns: [setData('/a', 'new', 1), { type: 'error', err: -101 }],
    } as const;
    expect(tree.applyTxn(txnOf(3, failedMulti))).toMatchObject({
      err: -101,
      results: [{ err: 0 }, { err: -101 }],
    });
    expect(contentOf(tree)).toEqual(before);
    expect(tree.lastProcessedZxid).toBe(zxid(3));
  });

  it('never decreases lastProcessedZxid', () => {
    const tree = treeOf();
    tree.lastProcessedZxid = zxid(9);
    tree.applyTxn(txnOf(3, create('/a', 1)));
    expect(tree.lastProcessedZxid).toBe(zxid(9));
  });

  it('deletes the ephemeral nodes of a closed session in the order of the txn, then the remaining ones', () => {
    const tree = treeOf(
      create('/c', 1, { ephemeral: true }),
      create('/a', 2, { ephemeral: true }),
      create('/b', 3, { ephemeral: true }),
    );
    tree.applyTxn(txnOf(4, create('/d', 4, { ephemeral: true }), BOB));
    const sink = new RecordingSink();
    const watched = DataTree.load(new FuzzySnapshot(tree, new Map()).finish(), sink);
    for (const path of ['/a', '/b', '/c', '/d']) watched.watches.addDataWatch(path, C1);
    watched.applyTxn(txnOf(5, { type: 'closeSession', paths: ['/b', '/c'] }));
    expect(sink.take()).toEqual(['/b', '/c', '/a'].map((path) => `1 NodeDeleted ${path} 5`));
    expect(childrenOf(watched, '/')).toEqual(['d', 'zookeeper']);
    expect(watched.sessionsWithEphemerals).toEqual([BOB]);
    expect(watched.getNode('/')?.stat()).toMatchObject({ pzxid: zxid(5), cversion: 2 * 4 - 2 });
  });
});

describe('a txn that is replayed over its own effects', () => {
  it('changes nothing if it is a create whose node exists', () => {
    const tree = treeOf(create('/p', 1), create('/p/a', 1));
    const before = contentOf(tree);
    expect(tree.applyTxn(txnOf(2, create('/p/a', 1)))).toMatchObject({ err: ErrorCode.NODEEXISTS });
    expect(contentOf(tree)).toEqual(before);
  });

  it('updates the parent if it is a delete whose node does not exist', () => {
    const tree = treeOf(create('/p', 1));
    expect(tree.applyTxn(txnOf(7, remove('/p/gone')))).toMatchObject({ err: ErrorCode.NONODE });
    expect(tree.getNode('/p')?.stat()).toMatchObject({ pzxid: zxid(7), cversion: 0 });
  });

  it('does not decrease cversion and pzxid of the parent', () => {
    const tree = treeOf(create('/p', 1), create('/p/a', 1), create('/p/b', 2), remove('/p/a'));
    const before = contentOf(tree);
    tree.applyTxn(txnOf(2, create('/p/a', 1)));
    tree.applyTxn(txnOf(4, remove('/p/a')));
    expect(contentOf(tree)).toEqual(before);
  });

  it('fails without an exception if the parent does not exist', () => {
    const tree = treeOf();
    const results = [create('/p/a', 1), setData('/p/a', 'x', 1), remove('/p/a')].map(
      (body, at) => tree.applyTxn(txnOf(at + 1, body)).err,
    );
    expect(results).toEqual([ErrorCode.NONODE, ErrorCode.NONODE, ErrorCode.NONODE]);
  });

  it('adds a child to its parent again if the parent was deleted and created in the meantime', () => {
    const history = [create('/p', 1), remove('/p'), create('/p', 2), create('/p/c', 1)];
    const tree = treeOf(...history);
    const before = contentOf(tree);
    history.forEach((body, at) => tree.applyTxn(txnOf(at + 1, body)));
    expect(contentOf(tree)).toEqual(before);
    expect(childrenOf(tree, '/p')).toEqual(['c']);
  });
});

describe('the digest of a tree', () => {
  it('does not depend on the order of unrelated writes', async () => {
    const writes = ['/a', '/b', '/c', '/d'].map((path, at) => txnOf(10 + at, setData(path, path, 1)));
    await fc.assert(
      fc.property(fc.shuffledSubarray(writes, { minLength: 4 }), (order) => {
        const start = [create('/a', 1), create('/b', 2), create('/c', 3), create('/d', 4)];
        const [one, other] = [treeOf(...start), treeOf(...start)];
        writes.forEach((txn) => one.applyTxn(txn));
        order.forEach((txn) => other.applyTxn(txn));
        expect(other.digest).toBe(one.digest);
      }),
    );
  });

  it('depends on /zookeeper, but not on the nodes below it', () => {
    const tree = treeOf();
    const fresh = tree.digest;
    tree.applyTxn(txnOf(1, create('/zookeeper/x', 1)));
    const quiet = tree.digest;
    tree.applyTxn(txnOf(2, create('/zookeeper/x/y', 1)));
    expect(tree.digest).toBe(quiet);
    expect(quiet).not.toBe(fresh);
  });
});
