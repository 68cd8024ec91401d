import { expect, it } from 'vitest';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

it.each([
  ['partition: [[zk1, zk2], rest], for: 1s', 'zk1 and zk2 were cut off from zk3, zk4 and zk5 for 1s'],
  ['ring: all', 'the network of zk1, zk2, zk3 and 2 more became a ring'],
  ['bridge: zk5', 'zk3 and zk4 were cut off from zk1 and zk2'],
  ['crash: zk1, afterWrites: 2', '(no effect) zk1 crashed after 2 more writes'],
  ['restart: zk1, release: 3.8.0', 'zk1 was restarted with the release 3.8.0'],
  ['backup: zk1', 'the data of zk1 was backed up'],
  ['heal: all', 'all lasting faults but pauses ended'],
  ['crash: leader', '(no effect) the leader crashed'],
])('the page tells `%s` in a sentence', (fault, sentence) => {
  const at = fault.includes('leader') ? '1ms' : '2s';
  const text = `ensemble: { servers: 5 }\ntimeline: [{ at: ${at}, ${fault} }]\nduration: 4s`;
  expect(recordedRun(request('one', { text })).faults?.[0]?.text).toBe(sentence);
});
