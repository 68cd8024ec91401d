import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { OPEN_ACL_UNSAFE } from '../../../../../../protocol/database/txn.ts';
import { NO_SESSION } from '../../../../../../protocol/ids.ts';
import type { Zxid } from '../../../../../../protocol/zxid.ts';
import {
  Change,
  NodeHistory,
  type NodeState,
} from '../../../../../../sim/judge/checkers/state/model/node-history.ts';

const z = (n: number): Zxid => n as Zxid;

const stateOf = (version: number): NodeState => ({
  data: null,
  acl: OPEN_ACL_UNSAFE,
  czxid: z(0),
  ctime: 0,
  mzxid: z(0),
  mtime: 0,
  version,
  cversion: 0,
  aversion: 0,
  pzxid: z(0),
  ephemeralOwner: NO_SESSION,
  numChildren: 0,
});

const record = fc.record({
  zxid: fc.integer({ min: 1, max: 30 }),
  changes: fc.integer({ min: 1, max: 15 }),
  exists: fc.boolean(),
});
const records = fc
  .uniqueArray(record, { selector: ({ zxid }) => zxid })
  .map((list) => list.toSorted((a, b) => a.zxid - b.zxid));
const zxids = fc.integer({ min: 0, max: 32 });

describe('NodeHistory', () => {
  it('gives the same answers as a linear search', async () => {
    await fc.assert(
      fc.property(records, zxids, zxids, (list, at, until) => {
        const history = new NodeHistory();
        for (const { zxid, exists, changes } of list)
          history.record(z(zxid), exists ? stateOf(zxid) : undefined, changes);
        const last = list.filter(({ zxid }) => zxid <= at).at(-1);
        const previous = list.filter(({ zxid }) => zxid < at).at(-1);
        const next = list.find(
          ({ zxid, changes }) => zxid > at && zxid <= until && (changes & Change.DATA) !== 0,
        );
        expect(history.at(z(at))?.version).toBe(last?.exists ? last.zxid : undefined);
        expect(history.before(z(at))?.version).toBe(previous?.exists ? previous.zxid : undefined);
        expect(history.changesBy(z(at))).toBe(list.find(({ zxid }) => zxid === at)?.changes ?? 0);
        expect(history.firstChange(Change.DATA, z(at), z(until))).toBe(next?.zxid ?? 0);
      }),
    );
  });

  it('remembers all changes of one txn, even if one undoes another', () => {
    const history = new NodeHistory();
    history.record(z(5), stateOf(0), Change.CREATED);
    history.record(z(5), undefined, Change.DELETED);
    expect(history.at(z(5))).toBeUndefined();
    expect(history.changesBy(z(5))).toBe(Change.CREATED | Change.DELETED);
  });
});
