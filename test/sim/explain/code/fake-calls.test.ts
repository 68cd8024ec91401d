import { expect, it } from 'vitest';
import { tellingCalls } from '../../../../sim/explain/code/fake-calls.ts';
import type { HistoryFact } from '../../../../sim/explain/code/znode-history.ts';
import { micros } from '../../../../sim/kernel/time.ts';
import { clientParty } from '../../../../sim/model/trace/party.ts';

/** Each call is `client method args result`. Returns the positions of those that are shown. */
function shown(calls: string, ...accused: readonly number[]): readonly number[] {
  const facts = calls.split(', ').map((call, at): HistoryFact => {
    const [client, method = '', args = '', result] = call.split(' ');
    const event = { type: 'fakeCalled', method, args, result } as const;
    return {
      kind: 'event',
      at: micros(at),
      index: at,
      party: clientParty(Number(client)),
      paths: [],
      session: undefined,
      event,
    };
  });
  const telling = tellingCalls(facts, accused.map(clientParty));
  return facts.filter((fact) => telling.includes(fact)).map(({ at }) => at);
}

it('shows the calls that got or returned the argument of the last call of the accused', () => {
  expect(shown('0 next  7, 1 next  7, 1 send 7, 1 next  8, 1 send 8, 0 send 7', 0)).toEqual([0, 1, 2, 5]);
});

it('shows the same call of another process, however many others came in between', () => {
  expect(shown('1 send 7, 1 has 7, 1 has 7, 1 has 7, 1 has 7, 0 send 7', 0)).toEqual([0, 2, 3, 4, 5]);
});

it('shows the one repeated call for a check of the end, and takes no poll for it', () => {
  expect(shown('0 count, 0 count, 0 send 1, 1 send 1, 0 send 2, 0 send 3')).toEqual([1, 2, 3]);
});

it('shows the last calls if none stands out', () => {
  expect(shown('0 send 1, 0 send 2, 0 send 3, 0 send 4, 0 send 5')).toEqual([1, 2, 3, 4]);
});

it('shows the reads before a lost update', () => {
  expect(shown('0 get, 0 set 1, 0 get, 1 get, 0 set 2, 1 set 2', 1)).toEqual([2, 3, 4, 5]);
});
