import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { EventType, SetWatchesRequest, WatchableRead } from '../../../protocol/client-packets.ts';
import { goBatches, javaBatches } from '../../../protocol/client/libraries/watch-batches.ts';
import { WatchRegistrations } from '../../../protocol/client/watch-registrations.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { makeZxid } from '../../../protocol/zxid.ts';

const LIMIT = 128 * 1024;
const ZXID = makeZxid(1, 7);

type Lists = Pick<SetWatchesRequest, 'dataWatches' | 'existWatches' | 'childWatches'>;
const NONE: Lists = { dataWatches: [], existWatches: [], childWatches: [] };

const read = (op: WatchableRead['op'], path = '/a', watch = true): WatchableRead => ({ op, path, watch });

function watching(lists: Partial<Lists>): WatchRegistrations {
  const { dataWatches, existWatches, childWatches } = { ...NONE, ...lists };
  const watches = new WatchRegistrations();
  for (const path of dataWatches) watches.register(read('getData', path), ErrorCode.OK);
  for (const path of existWatches) watches.register(read('exists', path), ErrorCode.NONODE);
  for (const path of childWatches) watches.register(read('getChildren', path), ErrorCode.OK);
  return watches;
}

/** The lists of each SetWatches request. */
const requestsOf = (watches: WatchRegistrations, rule = javaBatches()): readonly Lists[] =>
  watches
    .setWatchesRequests(ZXID, rule)
    .map(({ dataWatches, existWatches, childWatches }) => ({ dataWatches, existWatches, childWatches }));

describe('WatchRegistrations', () => {
  it.each<[WatchableRead['op'], keyof typeof ErrorCode, keyof Lists]>([
    ['exists', 'OK', 'dataWatches'],
    ['exists', 'NONODE', 'existWatches'],
    ['getData', 'OK', 'dataWatches'],
    ['getChildren', 'OK', 'childWatches'],
    ['getChildren2', 'OK', 'childWatches'],
  ])('adds the path of a watched %s with the result %s to %s', (op, error, list) => {
    const watches = new WatchRegistrations();
    watches.register(read(op), ErrorCode[error]);
    expect(requestsOf(watches)).toEqual([{ ...NONE, [list]: ['/a'] }]);
  });

  it.each<[WatchableRead['op'], keyof typeof ErrorCode]>([
    ['exists', 'NOAUTH'],
    ['exists', 'CONNECTIONLOSS'],
    ['getData', 'NONODE'],
    ['getChildren', 'NONODE'],
    ['getChildren2', 'SESSIONEXPIRED'],
  ])('ignores a watched %s with the result %s', (op, error) => {
    const watches = new WatchRegistrations();
    watches.register(read(op), ErrorCode[error]);
    expect(requestsOf(watches)).toEqual([]);
  });

  it('ignores a read without a watch', () => {
    const watches = new WatchRegistrations();
    watches.register(read('getData', '/a', false), ErrorCode.OK);
    expect(requestsOf(watches)).toEqual([]);
  });
});

describe('an event', () => {
  it.each<[EventType, number, Lists]>([
    ['NodeCreated', 3, { ...NONE, childWatches: ['/a'] }],
    ['NodeDataChanged', 3, { ...NONE, childWatches: ['/a'] }],
    ['NodeChildrenChanged', 1, { ...NONE, dataWatches: ['/a'], existWatches: ['/a'] }],
    ['NodeDeleted', 4, NONE],
  ])('of type %s fires %i of the watches on its path and leaves %j', (eventType, fired, left) => {
    const watches = watching({ dataWatches: ['/a', '/a'], existWatches: ['/a'], childWatches: ['/a'] });
    watches.register(read('getData', '/b'), ErrorCode.OK);
    expect(watches.materialize(eventType, '/a')).toBe(fired);
    expect(requestsOf(watches)).toEqual([{ ...left, dataWatches: [...left.dataWatches, '/b'] }]);
  });

  it('fires a watch only once', () => {
    const watches = watching({ dataWatches: ['/a'] });
    const fire = () => watches.materialize('NodeDataChanged', '/a');
    expect([fire(), fire()]).toEqual([1, 0]);
  });
});

describe('setWatchesRequests', () => {
  const pathOf = (name: string, length: number): string => `/${name}`.padEnd(length, '.');

  it('names each path once per kind, however many watches it has', () => {
    const lists = { dataWatches: ['/a', '/b'], existWatches: ['/c'], childWatches: ['/a'] };
    const watches = watching({ ...lists, dataWatches: ['/a', '/b', '/a'] });
    expect(watches.setWatchesRequests(ZXID, javaBatches())).toEqual([
      { op: 'setWatches', relativeZxid: ZXID, ...lists },
    ]);
  });

  it('starts another request after the path that reaches 128 KiB', () => {
    const [a, b, c] = [pathOf('a', LIMIT - 1), pathOf('b', 2), pathOf('c', LIMIT)];
    const watches = watching({ dataWatches: [a, b], existWatches: [c], childWatches: ['/d'] });
    expect(requestsOf(watches)).toEqual([
      { ...NONE, dataWatches: [a, b] },
      { ...NONE, existWatches: [c] },
      { ...NONE, childWatches: ['/d'] },
    ]);
  });

  it("fills go-zookeeper's requests up to exactly 128 KiB, counting the header and each path's bytes", () => {
    const first = pathOf('a', LIMIT - 28 - 4 - 4 - 2);
    const countWith = (second: string): number =>
      requestsOf(watching({ ...NONE, dataWatches: [first, second] }), goBatches()).length;
    expect(['/b', '/bc', '/é'].map(countWith)).toEqual([1, 2, 2]);
  });

  it('contains every path once, and exceeds the limit by less than one path', async () => {
    const paths = fc
      .uniqueArray(fc.tuple(fc.nat(10_000), fc.constantFrom(10, 1000, LIMIT / 3, LIMIT)), {
        selector: ([name]) => name,
        maxLength: 12,
      })
      .map((drawn) => drawn.map(([name, length]) => pathOf(String(name), length)));
    const lists = fc.record({ dataWatches: paths, existWatches: paths, childWatches: paths });
    await fc.assert(
      fc.property(lists, (expected) => {
        const requests = requestsOf(watching(expected));
        for (const kind of ['dataWatches', 'existWatches', 'childWatches'] as const)
          expect(requests.flatMap((request) => request[kind])).toEqual(expected[kind]);
        for (const { dataWatches, existWatches, childWatches } of requests) {
          const lengths = [...dataWatches, ...existWatches, ...childWatches].map((path) => path.length);
          const length = lengths.reduce((sum, next) => sum + next, 0);
          expect(length - (lengths.at(-1) ?? 0)).toBeLessThan(LIMIT);
        }
      }),
      { numRuns: 50 },
    );
  });
});

describe('a persistent watch', () => {
  const watched = (mode: number, path = '/a'): WatchRegistrations => {
    const watches = new WatchRegistrations();
    watches.onAnswer({ op: 'addWatch', path, mode }, ErrorCode.OK);
    return watches;
  };

  it('stays after an event', () => {
    const watches = watched(0);
    const fire = (eventType: EventType) => watches.materialize(eventType, '/a');
    expect([fire('NodeDeleted'), fire('NodeChildrenChanged'), fire('NodeCreated')]).toEqual([1, 1, 1]);
    expect(watches.materialize('NodeCreated', '/a/b')).toBe(0);
  });

  it.each([
    ['NodeDataChanged', '/a', 1],
    ['NodeCreated', '/a/b/c', 1],
    ['NodeChildrenChanged', '/a', 0],
    ['NodeDeleted', '/b', 0],
  ] as const)('that is recursive and on /a is for %s of %s: %i', (eventType, path, fired) => {
    expect(watched(1).materialize(eventType, path)).toBe(fired);
  });

  it('is not registered if the server refuses it', () => {
    const watches = new WatchRegistrations();
    expect(watches.onAnswer({ op: 'addWatch', path: '/a', mode: 0 }, ErrorCode.MARSHALLINGERROR)).toBe(
      ErrorCode.MARSHALLINGERROR,
    );
    expect(watches.materialize('NodeCreated', '/a')).toBe(0);
  });

  it('needs a setWatches2, which servers before 3.6 do not know', () => {
    const watches = watched(1);
    watches.onAnswer({ op: 'addWatch', path: '/b', mode: 0 }, ErrorCode.OK);
    watches.register(read('getData'), ErrorCode.OK);
    expect(watches.setWatchesRequests(ZXID, javaBatches())).toEqual([
      {
        op: 'setWatches2',
        relativeZxid: ZXID,
        ...NONE,
        dataWatches: ['/a'],
        persistentWatches: ['/b'],
        persistentRecursiveWatches: ['/a'],
      },
    ]);
  });
});

describe('the removal of watches', () => {
  const { OK, CONNECTIONLOSS, NOWATCHER } = ErrorCode;
  const remove = { op: 'removeWatches', path: '/a', type: 2 } as const;
  const left = (watches: WatchRegistrations): number => watches.materialize('NodeDataChanged', '/a');

  it('removes all watches of its type', () => {
    const watches = watching({ dataWatches: ['/a', '/a'], childWatches: ['/a'] });
    expect([watches.onAnswer(remove, OK), watches.onAnswer(remove, OK)]).toEqual([OK, NOWATCHER]);
    expect(requestsOf(watches)).toEqual([{ ...NONE, childWatches: ['/a'] }]);
  });

  it('removes one watch if the server was only asked to check', () => {
    const watches = watching({ dataWatches: ['/a', '/a'] });
    expect(watches.onAnswer({ ...remove, op: 'checkWatches' }, OK)).toBe(OK);
    expect(left(watches)).toBe(1);
  });

  it.each([
    ['fails', {}, CONNECTIONLOSS, 1],
    ['is successful if it is local', { local: true }, OK, 0],
  ])('%s without an answer of the server', (_, flags, err, watchesLeft) => {
    const watches = watching({ dataWatches: ['/a'] });
    expect(watches.onAnswer({ ...remove, ...flags }, CONNECTIONLOSS)).toBe(err);
    expect(left(watches)).toBe(watchesLeft);
  });
});
