import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import {
  needsTxn,
  type CreateRequest,
  type MultiOp,
  type RequestBody,
} from '../../../protocol/client-packets.ts';
import { DEFAULT_CONFIG } from '../../../protocol/config.ts';
import { OPEN_ACL_UNSAFE, type TxnBody } from '../../../protocol/database/txn.ts';
import { ErrorCode, type ErrorName } from '../../../protocol/errors.ts';
import { connectionId, sessionId, type SessionId } from '../../../protocol/ids.ts';
import {
  DEFAULT_RELEASE,
  releaseOf,
  releaseWithIssue,
  type Release,
} from '../../../protocol/release/release.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { moves, requestsOf } from '../../support/protocol/histories.ts';
import { OneServer } from '../../support/protocol/one-server.ts';
import { bytes } from '../../support/protocol/tree.ts';

const ELSEWHERE = connectionId(99);
/** No session has this id. */
const UNKNOWN = sessionId('0xdead');
const LOCKED = [{ perms: 1, scheme: 'world', id: 'anyone' }];

const create = (path: string, init: Partial<CreateRequest> = {}): CreateRequest => ({
  op: 'create',
  path,
  data: null,
  acl: OPEN_ACL_UNSAFE,
  flags: 0,
  ...init,
});
const remove = (path: string, version = -1) => ({ op: 'delete', path, version }) as const;
const setData = (path: string, version = -1) => ({ op: 'setData', path, data: bytes('x'), version }) as const;
const check = (path: string, version = -1) => ({ op: 'check', path, version }) as const;
const multi = (...ops: MultiOp[]) => ({ op: 'multi', ops }) as const;

let server: OneServer;
let session: SessionId;

beforeEach(() => {
  server = new OneServer();
  session = server.newSession();
  const nodes = [
    create('/p'),
    create('/p/kid'),
    create('/e', { flags: 1 }),
    create('/locked', { acl: LOCKED }),
  ];
  for (const body of nodes) server.submit(session, body);
});

const txnOf = (body: RequestBody, owner = connectionId(0), id = session): TxnBody | undefined =>
  server.prepare(id, body, connectionId(0), owner).txn?.body;
const errOf = (...args: Parameters<typeof txnOf>): number => {
  const txn = txnOf(...args);
  return txn?.type === 'error' ? txn.err : 0;
};

/** In these tables each request would also fail all later checks, so they show the order of the checks. */
type Row = readonly [err: ErrorName, why: string, op: MultiOp, session: 'known' | 'unknown'];
const idOf = (which: 'known' | 'unknown'): SessionId => (which === 'known' ? session : UNKNOWN);

describe('a create', () => {
  it.each<Row>([
    ['BADARGUMENTS', 'its flags are unknown', create('a\0', { flags: 9, acl: [] }), 'unknown'],
    ['SESSIONEXPIRED', 'its session is unknown', create('a\0', { acl: [] }), 'unknown'],
    ['BADARGUMENTS', 'its path has no slash', create('a', { acl: [] }), 'known'],
    ['BADARGUMENTS', 'its path contains NUL', create('/none/a\0', { acl: [] }), 'known'],
    ['INVALIDACL', 'its ACL is empty', create('/none/.', { acl: [] }), 'known'],
    ['NONODE', 'its parent does not exist', create('/none/.'), 'known'],
    ['NONODE', 'its path ends with a slash and the node before it does not exist', create('/none/'), 'known'],
    ['NOAUTH', 'its parent does not permit it', create('/locked/.'), 'known'],
    ['BADARGUMENTS', 'its path is invalid', create('/e/.'), 'known'],
    ['BADARGUMENTS', 'its path has an empty name below the root', create('//a'), 'known'],
    ['NODEEXISTS', 'its node exists', create('/p/kid'), 'known'],
    ['NOCHILDRENFOREPHEMERALS', 'its parent is ephemeral', create('/e/a'), 'known'],
  ])('fails with %s if %s', (err, _, op, which) =>
    expect(errOf(op, undefined, idOf(which))).toBe(ErrorCode[err]),
  );

  it('succeeds if all checks do', () => expect(errOf(create('/p/new'))).toBe(ErrorCode.OK));
});

describe('a container or a node with a TTL', () => {
  const container = create('/box', { op: 'createContainer', flags: 4 });
  const withTtl = (ttl: number, flags = 5) =>
    ({ ...create('/ttl', { flags }), op: 'createTTL', ttl }) as const;

  it('has a txn of its own, and may have children', () => {
    expect(txnOf(container)).toMatchObject({ type: 'createContainer', path: '/box' });
    expect(txnOf(withTtl(5000))).toMatchObject({ type: 'createTTL', path: '/ttl', ttl: 5000 });
    expect(txnOf(withTtl(5000, 6))).toMatchObject({ type: 'createTTL', path: '/ttl0000000005' });
    expect([errOf(create('/box/a')), errOf(create('/ttl/a'))]).toEqual([0, 0]);
  });

  it('needs a TTL that fits into five bytes', () => {
    expect([0, -1, 2 ** 40].map((ttl) => errOf(withTtl(ttl)))).toEqual([-8, -8, -8]);
    expect(errOf(withTtl(2 ** 40 - 1))).toBe(ErrorCode.OK);
    expect(errOf(create('/x', { flags: 5 }))).toBe(ErrorCode.BADARGUMENTS);
  });

  it('is deleted by the leader without a session, unless it has got a child again', () => {
    const unused = (path: string) => ({ op: 'deleteContainer', path }) as const;
    server.submit(session, container);
    server.prepare(session, create('/box/a'));
    expect(errOf(unused('/box'), undefined, UNKNOWN)).toBe(ErrorCode.NOTEMPTY);
    server.prepare(session, remove('/box/a'));
    expect(txnOf(unused('/box'), undefined, UNKNOWN)).toEqual({ type: 'deleteContainer', path: '/box' });
    expect(errOf(unused('/box'), undefined, UNKNOWN)).toBe(ErrorCode.NONODE);
    expect(errOf(unused('/e'), undefined, UNKNOWN)).toBe(ErrorCode.BADVERSION);
  });
});

describe('a delete', () => {
  it.each<Row>([
    ['SESSIONEXPIRED', 'its session is unknown', remove('a'), 'unknown'],
    ['BADARGUMENTS', 'its path has no slash', remove('a'), 'known'],
    ['BADARGUMENTS', 'its node is a system node', remove('/zookeeper', 7), 'known'],
    ['BADARGUMENTS', 'its node is the root', remove('/'), 'known'],
    ['NONODE', 'its parent does not exist', remove('/none/a', 7), 'known'],
    ['NOAUTH', 'its parent does not permit it', remove('/locked/a', 7), 'known'],
    ['NONODE', 'its node does not exist', remove('/p/none', 7), 'known'],
    ['BADVERSION', 'its version is wrong', remove('/p', 7), 'known'],
    ['NOTEMPTY', 'its node has children', remove('/p', 0), 'known'],
  ])('fails with %s if %s', (err, _, op, which) =>
    expect(errOf(op, undefined, idOf(which))).toBe(ErrorCode[err]),
  );

  it('succeeds even if the ACL of the node itself does not permit it', () =>
    expect(errOf(remove('/locked', 0))).toBe(ErrorCode.OK));
});

describe('a setData', () => {
  it.each<Row>([
    ['SESSIONEXPIRED', 'its session is unknown', setData(''), 'unknown'],
    ['BADARGUMENTS', 'its path is invalid', setData('/p/', 7), 'known'],
    ['NONODE', 'its node does not exist', setData('/none', 7), 'known'],
    ['NOAUTH', 'its node does not permit it', setData('/locked', 7), 'known'],
    ['BADVERSION', 'its version is wrong', setData('/p', 7), 'known'],
    ['BADVERSION', 'its version is −2, which is not a wildcard', setData('/p', -2), 'known'],
  ])('fails with %s if %s', (err, _, op, which) =>
    expect(errOf(op, undefined, idOf(which))).toBe(ErrorCode[err]),
  );

  it('succeeds if all checks do', () => expect(errOf(setData('/p', 0))).toBe(ErrorCode.OK));
});

describe('a quota', () => {
  it('with a hard limit makes the leader refuse more nodes and bytes, before it checks the version', () => {
    const limits = bytes('count=1,bytes=1=;byteHardLimit=3;countHardLimit=2');
    const nodes = [
      create('/q', { data: bytes('xx') }),
      create('/zookeeper/quota/q'),
      create('/zookeeper/quota/q/zookeeper_limits', { data: limits }),
      create('/zookeeper/quota/q/zookeeper_stats', { data: bytes('') }),
    ];
    for (const body of nodes) server.submit(session, body);
    const big = { ...setData('/q', 7), data: bytes('xxxx') };
    expect(errOf(big)).toBe(ErrorCode.QUOTAEXCEEDED);
    expect(errOf(create('/q/a', { data: bytes('xx') }))).toBe(ErrorCode.QUOTAEXCEEDED);
    expect(server.submit(session, create('/q/a')).err).toBe(ErrorCode.OK);
    expect(errOf(create('/q/b'))).toBe(ErrorCode.QUOTAEXCEEDED);
    expect(errOf(setData('/q', 0))).toBe(ErrorCode.OK);
  });
});

describe('a setACL', () => {
  const setAcl = (path: string, version = -1, acl = OPEN_ACL_UNSAFE) =>
    ({ op: 'setACL', path, acl, version }) as const;

  it.each<readonly [ErrorName, string, RequestBody, 'known' | 'unknown']>([
    ['SESSIONEXPIRED', 'its session is unknown', setAcl('', 7, []), 'unknown'],
    ['BADARGUMENTS', 'its path is invalid', setAcl('/p/', 7, []), 'known'],
    ['INVALIDACL', 'its ACL is empty', setAcl('/none', 7, []), 'known'],
    ['NONODE', 'its node does not exist', setAcl('/none', 7), 'known'],
    ['NOAUTH', 'its node does not permit it', setAcl('/locked', 7), 'known'],
    ['BADVERSION', 'its aversion is wrong', setAcl('/p', 7), 'known'],
  ])('fails with %s if %s', (err, _, op, which) =>
    expect(errOf(op, undefined, idOf(which))).toBe(ErrorCode[err]),
  );

  it('counts in the aversion, and not in the version', () => {
    const txn = { type: 'setACL', path: '/p', acl: LOCKED, version: 1 };
    expect(txnOf(setAcl('/p', 0, LOCKED))).toEqual(txn);
    expect(txnOf(setData('/p', 0))).toMatchObject({ err: ErrorCode.NOAUTH });
  });

  it('counts for later requests before it is applied, but not in releases with ZABSIM-11', () => {
    const errorAfter = (release: Release): number => {
      server = new OneServer(release);
      session = server.newSession();
      server.submit(session, create('/p'));
      txnOf(setAcl('/p', -1, LOCKED));
      return errOf(create('/p/kid'));
    };
    expect(errorAfter(DEFAULT_RELEASE)).toBe(ErrorCode.NOAUTH);
    expect(errorAfter(releaseWithIssue('ZABSIM-11'))).toBe(ErrorCode.OK);
  });
});

describe('a check in a multi', () => {
  it.each<Row>([
    ['SESSIONEXPIRED', 'its session is unknown', check('', 7), 'unknown'],
    ['BADARGUMENTS', 'its path is invalid', check('/p/', 7), 'known'],
    ['NONODE', 'its node does not exist', check('/none', 7), 'known'],
    ['BADVERSION', 'its version is wrong', check('/p', 7), 'known'],
  ])('fails with %s if %s', (err, _, op, which) => {
    const txns = [{ type: 'error', err: ErrorCode[err] }];
    expect(txnOf(multi(op), undefined, idOf(which))).toEqual({ type: 'multi', txns });
  });

  it('succeeds if the node is readable', () => {
    const txns = [{ type: 'check', path: '/locked', version: 1 }];
    expect(txnOf(multi(check('/locked', 0)))).toEqual({ type: 'multi', txns });
  });
});

describe('a request that cannot be decoded', () => {
  it('fails with MARSHALLINGERROR before all checks', () => {
    expect(errOf({ ...create('/none/a', { flags: 9 }), malformed: true }, ELSEWHERE)).toBe(-5);
    expect(txnOf({ ...multi(remove('/none')), malformed: true })).toEqual({ type: 'error', err: -5 });
  });
});

describe('a txn', () => {
  it('has absolute values, and an ACL without duplicates', () => {
    const acl = [...OPEN_ACL_UNSAFE, ...OPEN_ACL_UNSAFE];
    expect(txnOf(create('/p/new', { op: 'create2', flags: 1, acl, data: bytes('d') }))).toEqual({
      type: 'create2',
      path: '/p/new',
      data: bytes('d'),
      acl: OPEN_ACL_UNSAFE,
      ephemeral: true,
      parentCVersion: 2,
    });
    expect(txnOf(setData('/p', 0))).toMatchObject({ type: 'setData', version: 1 });
    expect(txnOf(remove('/p/kid'))).toEqual({ type: 'delete', path: '/p/kid' });
  });

  it('has the next zxid and the time of the leader’s clock, even if it is an error txn', () => {
    const [ok, failed] = [server.prepare(session, create('/x')), server.prepare(session, create('/x'))];
    expect(failed.txn?.body).toEqual({ type: 'error', err: ErrorCode.NODEEXISTS });
    const [six, seven] = [6, 7].map((counter) => makeZxid(1, counter));
    expect(ok.txn).toMatchObject({ zxid: six, sessionId: session, cxid: 1 });
    expect(failed.txn).toMatchObject({ zxid: seven, sessionId: session, cxid: 1 });
    expect((failed.txn?.time ?? 0) - (ok.txn?.time ?? 0)).toBe(7);
  });

  it.each([
    ['another id than anyone in the scheme world', 'world', 'me'],
    ['no scheme', '', ''],
    ['a scheme that has no provider', 'kerberos', 'a'],
    ['the scheme auth, because the connection has no identity', 'auth', ''],
  ])('is an error txn if an ACL entry has %s', (_, scheme, id) => {
    expect(errOf(create('/x', { acl: [{ perms: 31, scheme, id }] }))).toBe(ErrorCode.INVALIDACL);
  });

  it('is not an error txn if an ACL entry has the scheme digest', () => {
    expect(errOf(create('/x', { acl: [{ perms: 31, scheme: 'digest', id: 'u:h' }] }))).toBe(ErrorCode.OK);
  });
});

describe('a sequential node', () => {
  const pathOf = (body: RequestBody) => {
    const txn = txnOf(body);
    return txn?.type === 'create' ? txn.path : txn;
  };

  it('gets the number of earlier creates under its parent, including outstanding ones', () => {
    expect([2, 0, 2, 3].map((flags) => pathOf(create('/p/n', { flags })))).toEqual([
      '/p/n0000000001',
      '/p/n',
      '/p/n0000000003',
      '/p/n0000000004',
    ]);
    expect(pathOf(create('/p/', { flags: 2 }))).toBe('/p/0000000005');
  });

  it('gets the number 0 if it is the first child of the root', () => {
    const fresh = new OneServer();
    const request = fresh.prepare(fresh.newSession(), create('/s', { flags: 2 }));
    expect(request.txn?.body).toMatchObject({ path: '/s0000000000' });
  });

  it('uses up no number if its create or its multi fails (ZOOKEEPER-1624)', () => {
    expect(errOf(create('/p/.', { acl: [], flags: 2 }))).toBe(ErrorCode.INVALIDACL);
    server.prepare(
      session,
      multi(create('/p/n', { flags: 2 }), create('/p/n', { flags: 2 }), remove('/none')),
    );
    expect(pathOf(create('/p/n', { flags: 2 }))).toBe('/p/n0000000001');
    server.prepare(session, multi(create('/p/n', { flags: 2 }), remove('/none')));
    expect(pathOf(create('/p/n', { flags: 2 }))).toBe('/p/n0000000002');
  });
});

describe('the version of a node', () => {
  it.each([
    ['increases by one', 4, 5],
    ['overflows after the largest int', 2147483647, -2147483648],
    ['skips −1, which clients use as a wildcard (ZOOKEEPER-4743)', -2, 0],
  ])('%s', (_, current, next) => {
    defined(server.database.tree.getNode('/p'), '/p').version = current;
    expect(txnOf(setData('/p', current))).toMatchObject({ type: 'setData', version: next });
  });
});

describe('a multi', () => {
  it('checks each operation against the earlier ones', () => {
    const txn = txnOf(
      multi(create('/m'), setData('/m', 0), check('/m', 1), create('/m/a'), remove('/m/a'), remove('/m', 1)),
    );
    expect(txn).toMatchObject({ type: 'multi' });
    expect(txn?.type === 'multi' && txn.txns.map(({ type }) => type)).toEqual([
      'create',
      'setData',
      'check',
      'create',
      'delete',
      'delete',
    ]);
  });

  it('that fails is logged with the operations before the failed one as they were, and −2 after it', () => {
    const txn = txnOf(multi(create('/m'), remove('/m'), setData('/none'), create('/n'), remove('/none')));
    expect(txn?.type === 'multi' && txn.txns).toEqual([
      expect.objectContaining({ type: 'create', path: '/m' }),
      { type: 'delete', path: '/m' },
      ...[ErrorCode.NONODE, -2, -2].map((err) => ({ type: 'error', err })),
    ]);
  });

  it('that fails changes nothing, and is answered with errors only', () => {
    const { body } = server.submit(session, multi(create('/m'), setData('/p'), remove('/none'), check('/p')));
    expect(body?.results).toEqual([0, 0, ErrorCode.NONODE, -2].map((err) => ({ type: 'error', err })));
    expect(server.database.tree.getNode('/m')).toBeUndefined();
    expect(server.database.tree.getNode('/p')?.version).toBe(0);
  });

  it('leaves the outstanding changes as they were if it fails', () => {
    server.prepare(session, setData('/p', 0));
    const before = server.prep.outstandingChanges;
    server.prepare(session, multi(setData('/p', 1), setData('/p', 2), create('/m'), remove('/none')));
    expect(server.prep.outstandingChanges).toBe(before);
    expect(errOf(setData('/p', 1))).toBe(0);
    expect(errOf(remove('/m'))).toBe(ErrorCode.NONODE);
  });

  it('may be empty, and then does not check its session', () => {
    expect(txnOf(multi(), ELSEWHERE, UNKNOWN)).toEqual({ type: 'multi', txns: [] });
  });

  it('fails at a create with unknown flags in releases before 3.8.2', () => {
    server = new OneServer({ ...DEFAULT_RELEASE, unknownFlagsInMultiFailTheOperation: true });
    session = server.newSession();
    const errors = (...errs: number[]) => ({ txns: errs.map((err) => ({ type: 'error', err })) });
    const unknown = create('/x', { flags: 9 });
    expect(txnOf(multi(unknown, check('/')))).toMatchObject(errors(ErrorCode.BADARGUMENTS, -2));
    expect(txnOf(multi(check('/none'), unknown))).toMatchObject(errors(ErrorCode.NONODE, -2));
  });

  it('cannot be decoded if a create has unknown flags', () => {
    expect(txnOf(multi(create('/m'), create('/n', { flags: 7 })))).toEqual({ type: 'error', err: -5 });
  });
});

describe('a session', () => {
  it('belongs to the server that created it, and can be closed through any server', () => {
    expect(txnOf({ op: 'createSession', timeOut: 4000 }, ELSEWHERE, UNKNOWN)).toEqual({
      type: 'createSession',
      timeOut: 4000,
    });
    expect(errOf(create('/x'), ELSEWHERE, UNKNOWN)).toBe(0);
    expect(errOf(create('/y'), undefined, UNKNOWN)).toBe(ErrorCode.SESSIONMOVED);
    expect(txnOf({ op: 'closeSession' }, undefined, UNKNOWN)).toMatchObject({ type: 'closeSession' });
    expect(errOf(create('/y'), ELSEWHERE, UNKNOWN)).toBe(ErrorCode.SESSIONEXPIRED);
  });

  it('cannot be created after it has expired', () => {
    txnOf({ op: 'closeSession' });
    expect(txnOf({ op: 'createSession', timeOut: 4000 })).toEqual({
      type: 'error',
      err: ErrorCode.SESSIONEXPIRED,
    });
  });

  it('that has moved makes writes, multis and reads of its old server fail with SESSIONMOVED', () => {
    expect(errOf(setData('/p'), ELSEWHERE)).toBe(ErrorCode.SESSIONMOVED);
    expect(txnOf(multi(setData('/p')), ELSEWHERE)).toMatchObject({ txns: [{ type: 'error', err: -118 }] });
    const read = server.prepare(
      session,
      { op: 'getData', path: '/p', watch: false },
      connectionId(1),
      ELSEWHERE,
    );
    expect([read.txn, read.err, read.zxid]).toEqual([undefined, ErrorCode.SESSIONMOVED, makeZxid(1, 7)]);
  });

  it('is closed with its ephemeral nodes, including outstanding ones, in the order of ZooKeeper’s HashSet', () => {
    for (const path of ['/e3', '/e2']) server.submit(session, create(path, { flags: 1 }));
    for (const body of [remove('/e3'), create('/e1', { flags: 1 }), remove('/e2'), create('/e2')]) {
      server.prepare(session, body);
    }
    expect(txnOf({ op: 'closeSession' })).toEqual({ type: 'closeSession', paths: ['/e', '/e1'] });
    expect(txnOf({ op: 'closeSession' })).toEqual({ type: 'closeSession', paths: [] });
  });

  it('with ephemeral nodes of more than twice jute.maxbuffer is closed by a txn that is too long (ZOOKEEPER-4306)', () => {
    const closeAfter = (release: Release, length: number): TxnBody | undefined => {
      const one = new OneServer(release);
      const owner = one.newSession();
      for (const name of ['a', 'b', 'c'])
        one.submit(owner, create(`/${name.repeat(length / 3 - 5)}`, { flags: 1 }));
      return one.prepare(owner, { op: 'closeSession' }).txn?.body;
    };
    // The list begins with its length, as each path does.
    const longest = 2 * DEFAULT_CONFIG.juteMaxBuffer - 4;
    const faulty = releaseOf('3.9.5');
    expect(longest % 3).toBe(2);
    expect(closeAfter(faulty, longest - 2)).not.toHaveProperty('tooLong');
    expect(closeAfter(faulty, longest + 1)).toHaveProperty('tooLong', true);
    expect(closeAfter(DEFAULT_RELEASE, longest + 1)).not.toHaveProperty('tooLong');
  });

  it('that is being closed no longer prevents the deletion of a parent of its ephemeral nodes', () => {
    const other = server.newSession();
    server.submit(other, create('/q'));
    server.submit(session, create('/q/e', { flags: 1 }));
    expect(errOf(remove('/q'), undefined, other)).toBe(ErrorCode.NOTEMPTY);
    server.prepare(session, { op: 'closeSession' });
    expect(errOf(remove('/q'), undefined, other)).toBe(ErrorCode.OK);
  });
});

describe('an outstanding change', () => {
  it('is removed when its txn is applied', () => {
    const requests = [setData('/p', 0), setData('/p', 1), create('/x')].map((body) =>
      server.prepare(session, body),
    );
    expect(server.prep.outstandingChanges).toBe(4);
    const left = requests.map((request) => {
      server.apply(request);
      return server.prep.outstandingChanges;
    });
    expect(left).toEqual([3, 2, 0]);
  });

  it('has the same effect on later requests as an applied txn', async () => {
    await fc.assert(
      fc.property(
        fc.array(moves, { maxLength: 50, size: 'max' }),
        fc.array(fc.nat(4), { minLength: 1, maxLength: 9 }),
        (history, lags) => {
          const [ahead, inStep] = [new OneServer(), new OneServer()];
          for (const { session: id, body } of requestsOf(history, inStep)) inStep.submit(id, body);
          const queue: ReturnType<OneServer['prepare']>[] = [];
          for (const { session: id, body } of requestsOf(history, ahead)) {
            queue.push(ahead.prepare(id, body));
            const lag = lags[queue.length % lags.length] ?? 0;
            for (const request of queue.splice(0, Math.max(0, queue.length - lag))) ahead.apply(request);
          }
          expect(ahead.txns).toEqual(inStep.txns);
          for (const request of queue) ahead.apply(request);
          expect(ahead.database.tree.digest).toBe(inStep.database.tree.digest);
          expect(ahead.prep.outstandingChanges).toBe(0);
        },
      ),
      { numRuns: 500 },
    );
  });
});

describe('needsTxn', () => {
  it('is true only for operations that change the tree or the sessions', () => {
    const bodies: RequestBody[] = [
      { op: 'sync', path: '/' },
      { op: 'ping' },
      { op: 'exists', path: '/', watch: false },
      create('/a'),
      multi(),
      { op: 'closeSession' },
    ];
    expect(bodies.map(needsTxn)).toEqual([false, false, false, true, true, true]);
  });
});
