import { expect, it } from 'vitest';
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
      "alice asks for create2 /stray (operation 1)",
      "zk3 proposes 0x100000002 create2 /stray",
    ]
  `);
});
