import { describe, expect, it } from 'vitest';
import { failuresOf, logsByCopies } from '../../../../reports/page/model/stories.ts';
import type { Chain } from '../../../../sim/model/trace/chain.ts';
import type { PromiseResult } from '../../../../sim/model/trace/result.ts';
import { recordedRun, request, toldChain } from '../../../support/reports/recorded-run.ts';

function broken(name: string, atMs: number, shape: string, zxid?: string): PromiseResult {
  const chain: Chain = {
    atMs,
    links: [{ atMs, text: 'It broke.', isViolation: true, proof: { event: 'committed', atMs, index: 0 } }],
    rules: [],
    remedies: [],
    origin: { promise: name, rule: shape, shape },
    ...(zxid !== undefined && { txn: { zxid, text: 'a write' } }),
  };
  return { name, kept: false, checked: 1, chain };
}

const groups = (promises: readonly PromiseResult[], ...subjects: readonly string[]): readonly string[] =>
  failuresOf(
    promises,
    subjects.map((subject) => ({ subject })),
  ).map(({ promise, others }) => [promise, ...others].join(' '));

describe('broken promises', () => {
  it('are one failure if they share their origin or their txn, and else several', () => {
    const promises = [
      broken('a', 1, 'x', '0x1'),
      broken('b', 2, 'y', '0x2'),
      broken('c', 3, 'x', '0x2'),
      broken('d', 4, 'z'),
      broken('e', 5, 'w'),
    ];
    expect(groups(promises)).toEqual(['a b c', 'd', 'e']);
  });

  it('have the story that the terminal tells, or else the earliest', () => {
    const promises = [broken('late', 2, 'x'), broken('early', 1, 'x')];
    expect([groups(promises, 'late'), groups(promises)]).toEqual([['late early'], ['early late']]);
  });
});

it('without simulated disks, the logs have the txn of the story where each link has copies', () => {
  const lost = request('ZABSIM-1', { release: 'ZABSIM-1' });
  const chain = toldChain(lost);
  const logs = logsByCopies(chain, recordedRun(lost));
  const onDisk = logs.map((one) =>
    one?.rows.filter(({ entries }) => entries[0] === 'on disk').map(({ name }) => name),
  );
  expect(onDisk).toEqual(chain.links.map(({ copies }) => copies));
  expect(logs.at(-1)?.txns).toMatchObject([{ text: chain.txn?.text, isFollowed: true }]);
  expect(logs.at(-1)?.rows.map(({ status }) => status?.role)).toContain('DOWN');
});
