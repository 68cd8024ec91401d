import { expect, it } from 'vitest';
import type { Zxid } from '../../../../protocol/zxid.ts';
import { findEvents } from '../../../../reports/page/engine/find-events.ts';
import { stepsOf } from '../../../../reports/page/model/evidence.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

it('a search for a znode finds the history of the znode', () => {
  const wanted = request('ZOOKEEPER-2845', { release: 'ZOOKEEPER-2845' });
  const { count, events } = findEvents(wanted, { paths: ['/stray'] });
  const steps = stepsOf(events, recordedRun(wanted));
  expect(count).toBe(events.length);
  expect(steps.map(({ who, text }) => `${who ?? ''} ${text}`)).toMatchInlineSnapshot(`
    [
      "alice called create /stray as operation 1",
      "zk3 proposed create /stray (0x100000002)",
    ]
  `);
});

it('a search for a txn finds the TRUNC that has removed it, and none for a txn that stays', () => {
  const wanted = request('ZABSIM-1', { release: 'ZABSIM-1' });
  const cutsOf = (zxid: Zxid): readonly string[] =>
    findEvents(wanted, { zxids: [zxid] }).events.flatMap(({ at, event }) =>
      event.type === 'syncDecision' || (event.type === 'logTruncated' && event.zxid !== zxid)
        ? `${event.type} at ${Math.floor(at / 1e6)} s`
        : [],
    );
  expect(cutsOf(0x100000002 as Zxid).slice(0, 2)).toEqual(['syncDecision at 4 s', 'logTruncated at 4 s']);
  expect(cutsOf(0x100000001 as Zxid)).toEqual([]);
});
