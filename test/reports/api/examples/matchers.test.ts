import { expect, it } from 'vitest';
import { simulate } from '../../../../reports/api/index.ts';
import '../../../../reports/api/vitest.ts';

/** The tests of a user, who would import from `zabsim` and `zabsim/vitest`. */
it('survives the crash of the leader', () => {
  const result = simulate('first', { seed: 7 });
  expect(result).toKeepEveryPromise();
  expect(result).toMeetEveryExpectation();
  expect(result).toBeLive();
});

it.each(['a', 'b', 'c'])('keeps what it has committed while a link flaps, with seed %s', (seed) => {
  expect(simulate('incident-flapping-link', { seed })).toKeepPromise('nothing-committed-lost');
});

it('diverges on ZooKeeper 3.3.3, but not on the newest release', () => {
  const mayBreak = ['one-leader-per-epoch', 'servers-equal'];
  expect(simulate('ZOOKEEPER-1154', { release: '3.3.3', mayBreak })).toBreakPromise('committed-logs-agree');
  expect(simulate('ZOOKEEPER-1154', { release: '3.9.7' })).not.toBreakPromise('committed-logs-agree');
});
