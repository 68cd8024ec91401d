import { beforeEach, describe, expect, it } from 'vitest';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { OPEN_ACL_UNSAFE } from '../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { connectionId, type SessionId } from '../../../protocol/ids.ts';
import { DEFAULT_RELEASE, releaseOf, releaseWithIssue } from '../../../protocol/release/release.ts';
import { OneServer } from '../../support/protocol/one-server.ts';
import { bytes, C1, C2 } from '../../support/protocol/tree.ts';

const WRITE_ONLY = [{ perms: 2, scheme: 'world', id: 'anyone' }];
const create = (path: string, op: 'create' | 'create2' = 'create', acl = OPEN_ACL_UNSAFE) =>
  ({ op, path, data: bytes('d'), acl, flags: 0 }) as const;
const setData = (path: string) => ({ op: 'setData', path, data: bytes('new'), version: -1 }) as const;
const remove = (path: string) => ({ op: 'delete', path, version: -1 }) as const;
const read = (op: 'exists' | 'getData' | 'getChildren' | 'getChildren2', path: string, watch = false) =>
  ({ op, path, watch }) as const;

let server: OneServer;
let session: SessionId;
const submit = (body: RequestBody, connection = C1) => server.submit(session, body, connection);
const eventsOf = (connection = C1) =>
  server.takeEvents(connection).map(({ eventType, path }) => `${eventType} ${path}`);

function start(release = DEFAULT_RELEASE): void {
  server = new OneServer(release);
  session = server.newSession();
  for (const body of [
    create('/p'),
    create('/p/b'),
    create('/p/a'),
    create('/write-only', 'create', WRITE_ONLY),
  ])
    submit(body);
}

beforeEach(() => start());

describe('a write', () => {
  it.each([
    ['path', create('/x'), { path: '/x' }],
    ['path and Stat', create('/x', 'create2'), { path: '/x', stat: { dataLength: 1, version: 0 } }],
    ['Stat', setData('/p'), { stat: { version: 1, dataLength: 3 } }],
  ])('may be answered with the %s of its node', (_, body, expected) => {
    expect(submit(body)).toMatchObject({ err: 0, body: expected });
  });

  it('gets a reply without a body if it is a delete or closeSession, or if it fails', () => {
    expect(submit(remove('/p/a'))).not.toHaveProperty('body');
    expect(submit(create('/p'))).toMatchObject({ err: ErrorCode.NODEEXISTS });
    expect(submit(create('/p'))).not.toHaveProperty('body');
    expect(submit({ op: 'closeSession' })).toMatchObject({ err: 0 });
  });

  it('fails with SESSIONMOVED if it comes from a server that no longer owns the session', () => {
    const elsewhere = connectionId(9);
    const bodies = [
      setData('/p'),
      read('getData', '/p'),
      { op: 'multi', ops: [create('/x'), setData('/p')] } as const,
    ];
    for (const body of bodies) {
      expect(server.submit(session, body, C1, elsewhere).err).toBe(ErrorCode.SESSIONMOVED);
    }
  });

  it('gets SESSIONMOVED only as the result of one operation if it is a multi, in releases before 3.6.0', () => {
    start(releaseWithIssue('ZOOKEEPER-2886'));
    const multi = { op: 'multi', ops: [create('/x'), setData('/p')] } as const;
    const results = [ErrorCode.SESSIONMOVED, ErrorCode.RUNTIMEINCONSISTENCY].map((err) => ({
      type: 'error',
      err,
    }));
    expect(server.submit(session, multi, C1, connectionId(9))).toMatchObject({ err: 0, body: { results } });
    expect(server.submit(session, setData('/p'), C1, connectionId(9)).err).toBe(ErrorCode.SESSIONMOVED);
  });
});

describe('a multi', () => {
  const ops = [
    create('/m'),
    create('/m/2', 'create2'),
    setData('/m'),
    { op: 'check', path: '/m', version: 1 } as const,
    remove('/m/2'),
  ];

  it('is answered with one result per operation', () => {
    expect(submit({ op: 'multi', ops })).toMatchObject({
      err: 0,
      body: {
        results: [
          { type: 'create', path: '/m' },
          { type: 'create2', path: '/m/2', stat: { version: 0 } },
          { type: 'setData', stat: { version: 1, numChildren: 1 } },
          { type: 'check' },
          { type: 'delete' },
        ],
      },
    });
  });

  it('is answered with OK in the header, but only errors as results, if it fails', () => {
    const results = [0, ErrorCode.NONODE, ErrorCode.RUNTIMEINCONSISTENCY].map((err) => ({
      type: 'error',
      err,
    }));
    const failing = { op: 'multi', ops: [create('/m'), remove('/none'), create('/n')] } as const;
    expect(submit(failing)).toMatchObject({ err: 0, body: { results } });
  });

  it('answers a create2 like a create in releases before 3.8.2', () => {
    start({ ...DEFAULT_RELEASE, create2InMultiAnswersCreate: true });
    const { body } = submit({ op: 'multi', ops: [create('/m', 'create2')] });
    expect(body).toEqual({ results: [{ type: 'create', path: '/m' }] });
  });
});

describe('a read', () => {
  it.each([
    ['exists', { stat: { numChildren: 2 } }],
    ['getData', { data: bytes('d'), stat: { dataLength: 1 } }],
    ['getChildren', { children: ['a', 'b'] }],
    ['getChildren2', { children: ['a', 'b'], stat: { cversion: 2 } }],
  ] as const)('with %s returns %j', (op, expected) => {
    expect(submit(read(op, '/p'))).toMatchObject({ err: 0, body: expected });
  });

  it.each([
    ['getData', '/none', 'NONODE'],
    ['getChildren', '/none', 'NONODE'],
    ['exists', '/none', 'NONODE'],
    ['getData', '/p/', 'NONODE'],
    ['getData', '/p\0', 'NONODE'],
    ['exists', '/p\0', 'BADARGUMENTS'],
    ['getData', '/write-only', 'NOAUTH'],
    ['getChildren2', '/write-only', 'NOAUTH'],
    ['exists', '/write-only', 'NOAUTH'],
  ] as const)('with %s of %j fails with %s', (op, path, err) => {
    const reply = submit(read(op, path));
    expect(reply).toMatchObject({ err: ErrorCode[err] });
    expect(reply).not.toHaveProperty('body');
  });

  it.each(['exists', 'getData'] as const)('with %s fails if it cannot be decoded', (op) => {
    const reply = submit({ ...read(op, ''), malformed: true });
    expect(reply).toMatchObject({ err: ErrorCode.MARSHALLINGERROR });
    expect(reply).not.toHaveProperty('body');
  });

  it('with exists needs no permission in releases before 3.8.4', () => {
    start({ ...DEFAULT_RELEASE, existsIgnoresAcl: true });
    expect(submit(read('exists', '/write-only'))).toMatchObject({ err: 0, body: { stat: { version: 0 } } });
  });

  it('with getACL needs no permission in releases before 3.4.14 and 3.5.5', () => {
    const getAcl = { op: 'getACL', path: '/write-only' } as const;
    expect(submit(getAcl)).toMatchObject({ err: ErrorCode.NOAUTH });
    start(releaseOf('3.4.13'));
    expect(submit(getAcl)).toMatchObject({ err: 0, body: { acl: [{ scheme: 'world' }] } });
  });

  it('accepts the empty path for the root', () => {
    expect(submit(read('getData', ''))).toEqual(submit(read('getData', '/')));
  });

  it('is answered with the zxid of the last txn, and needs no txn itself', () => {
    const before = submit(read('exists', '/p')).zxid;
    expect(submit(read('exists', '/p')).zxid).toBe(before);
    expect(submit(setData('/p')).zxid).toBeGreaterThan(before);
  });
});

describe('a read of several nodes', () => {
  const ephemeral = (path: string) => ({ ...create(path), flags: 1 }) as const;

  it.each([
    ['/', ['/p/e', '/pe']],
    ['', ['/p/e', '/pe']],
    ['/p', ['/p/e', '/pe']],
    ['/p/', ['/p/e']],
    ['/x', []],
  ])('with getEphemerals lists those of the session that begin with %j: %j', (prefixPath, ephemerals) => {
    submit(ephemeral('/p/e'));
    submit(ephemeral('/pe'));
    server.submit(server.newSession(), ephemeral('/p/other'), C2);
    expect(submit({ op: 'getEphemerals', prefixPath })).toMatchObject({ err: 0, body: { ephemerals } });
  });

  it.each([
    ['/p', 2],
    ['/p/a', 0],
    ['/', 7],
  ])('with getAllChildrenNumber counts everything below %s', (path, totalNumber) => {
    expect(submit({ op: 'getAllChildrenNumber', path })).toMatchObject({ err: 0, body: { totalNumber } });
  });

  it('with multiRead has a result for each operation, whether others fail or not', () => {
    const ops = [
      { op: 'getData', path: '/none', watch: false },
      { op: 'getChildren', path: '/p', watch: false },
      { op: 'getData', path: '/write-only', watch: false },
      { op: 'getData', path: '/p', watch: false },
    ] as const;
    expect(submit({ op: 'multiRead', ops })).toMatchObject({
      err: 0,
      body: {
        results: [
          { type: 'error', err: ErrorCode.NONODE },
          { type: 'getChildren', children: ['a', 'b'] },
          { type: 'error', err: ErrorCode.NOAUTH },
          { type: 'getData', data: bytes('d'), stat: { dataLength: 1 } },
        ],
      },
    });
  });
});

describe('a watch', () => {
  it.each([
    ['exists /none', 'create', read('exists', '/none', true), create('/none'), 'NodeCreated /none'],
    ['exists /p', 'setData', read('exists', '/p', true), setData('/p'), 'NodeDataChanged /p'],
    ['getData /p', 'setData', read('getData', '/p', true), setData('/p'), 'NodeDataChanged /p'],
    ['getChildren /p', 'delete', read('getChildren', '/p', true), remove('/p/a'), 'NodeChildrenChanged /p'],
    ['getChildren2 /p', 'create', read('getChildren2', '/p', true), create('/p/c'), 'NodeChildrenChanged /p'],
  ])('that %s registers fires after a %s', (_read, _write, body, write, event) => {
    submit(body);
    submit(write, C2);
    expect([eventsOf(), eventsOf(C2)]).toEqual([[event], []]);
  });

  it.each([
    ['getData finds no node', read('getData', '/none', true), create('/none')],
    ['getChildren finds no node', read('getChildren', '/none', true), create('/none')],
    ['the read is not permitted', read('exists', '/write-only', true), setData('/write-only')],
    ['the read does not ask for one', read('getData', '/p', false), setData('/p')],
  ])('is not registered if %s', (_, body, write) => {
    submit(body);
    submit(write, C2);
    expect([eventsOf(), eventsOf(C2)]).toEqual([[], []]);
  });

  it('fires for a write of the same client before the write is answered', () => {
    submit(read('getData', '/p', true));
    const request = server.prepare(session, setData('/p'), C1);
    server.apply(request);
    expect(eventsOf()).toEqual(['NodeDataChanged /p']);
  });
});

describe('a watch of addWatch', () => {
  const PERSISTENT = { op: 'addWatch', path: '/p', mode: 0 } as const;

  it('stays after its events, and can be on a missing node', () => {
    expect(submit({ ...PERSISTENT, path: '/later' })).toMatchObject({ err: 0, body: { err: 0 } });
    for (const write of [create('/later'), setData('/later'), remove('/later')]) submit(write, C2);
    expect(eventsOf()).toEqual(['NodeCreated /later', 'NodeDataChanged /later', 'NodeDeleted /later']);
  });

  it('is found by checkWatches and gone after removeWatches', () => {
    submit(PERSISTENT);
    const ask = (op: 'checkWatches' | 'removeWatches', type = 4): number =>
      submit({ op, path: '/p', type }).err;
    expect([ask('checkWatches', 2), ask('checkWatches'), ask('removeWatches'), ask('checkWatches')]).toEqual([
      ErrorCode.NOWATCHER,
      ErrorCode.OK,
      ErrorCode.OK,
      ErrorCode.NOWATCHER,
    ]);
    submit(setData('/p'), C2);
    expect(eventsOf()).toEqual([]);
  });

  it.each([
    { ...PERSISTENT, mode: 2 },
    { ...PERSISTENT, malformed: true },
    { op: 'checkWatches', path: '/p', type: 6 },
    { op: 'removeWatches', path: '/p', type: 0 },
  ] as const)('is refused if its request is invalid: %j', (body) => {
    expect(submit(body)).toMatchObject({ err: ErrorCode.MARSHALLINGERROR });
  });
});

describe('the reply', () => {
  it('to a sync contains its path, even if the path is invalid', () => {
    expect(submit({ op: 'sync', path: 'no path' })).toMatchObject({ err: 0, body: { path: 'no path' } });
  });

  it('to a ping is OK', () => {
    expect(submit({ op: 'ping' })).toMatchObject({ err: 0 });
  });

  it('to a setWatches comes after the events of its watches', () => {
    const lists = { dataWatches: ['/gone'], existWatches: ['/later'], childWatches: [] };
    const request = { op: 'setWatches', relativeZxid: server.database.lastProcessedZxid, ...lists } as const;
    expect(submit(request)).toMatchObject({ err: 0 });
    submit(create('/later'), C2);
    expect(eventsOf()).toEqual(['NodeDeleted /gone', 'NodeCreated /later']);
    expect(submit({ ...request, malformed: true })).toMatchObject({ err: ErrorCode.MARSHALLINGERROR });
  });

  it.each([
    { op: 'sync', path: '', malformed: true },
    { op: 'getEphemerals', prefixPath: '', malformed: true },
  ] as const)('to a $op that cannot be decoded is MARSHALLINGERROR', (body) => {
    expect(submit(body)).toMatchObject({ err: ErrorCode.MARSHALLINGERROR });
  });

  it('to a check outside of a multi is UNIMPLEMENTED', () => {
    expect(submit({ op: 'check', path: '/p', version: 0 })).toMatchObject({ err: ErrorCode.UNIMPLEMENTED });
  });
});
