import { describe, expect, it } from 'vitest';
import type { Checker } from '../../../sim/checkers/checker.ts';
import { OF_RULES } from '../../../sim/evidence/consequences.ts';
import { type RunEvidence, withHarm } from '../../../sim/evidence/harm-of-run.ts';
import { fromMs } from '../../../sim/kernel/time.ts';
import type { Outage } from '../../../sim/trace/result.ts';
import { ALL_RULES } from '../../support/sim/planted/rules.ts';

const violated = (name: string, rule: string, ...timesMs: number[]): Checker => ({
  name,
  checked: 1,
  contradictions: [],
  violations: new Map([[rule, timesMs.map(fromMs)]]),
});

const BAD_PACKET = violated('legal-packets', 'unhandled-packet', 10_000, 30_000);

const outage = (fromMs: number, toMs: number, ensemble: boolean): Outage =>
  ({ fromMs, toMs, ms: toMs - fromMs, ensemble }) as Outage;

/** The harm of the bad packets, in a run with these further facts. */
function judged({ checkers = [], ...facts }: Partial<RunEvidence>) {
  const run = {
    checkers: [BAD_PACKET, ...checkers],
    lostWrites: 0,
    isForked: false,
    cannotRecover: false,
    outages: [],
    ...facts,
  };
  const { promises, ...ofRun } = withHarm([{ name: BAD_PACKET.name, kept: false, checked: 1 }], run);
  return { own: promises[0]?.harm, ...ofRun };
}

describe('the harm of a violation between servers', () => {
  it('is none if all else was kept, and outages were at other times', () => {
    expect(judged({ outages: [outage(20_000, 21_000, true)] })).toEqual({
      own: 'none',
      harm: 'none',
      lostWrites: 0,
    });
  });

  it.each<[string, Partial<RunEvidence>, string]>([
    [
      'nobody could write at the time of a later violation',
      { outages: [outage(29_000, 31_000, true)] },
      'serviceDown',
    ],
    ['only some clients had an outage then', { outages: [outage(10_200, 11_000, false)] }, 'unknown'],
    ['the checkers have stopped at a forked history', { isForked: true }, 'unknown'],
    [
      'a checker could not decide',
      { checkers: [{ ...BAD_PACKET, name: 'watches', violations: new Map(), undecided: 'a limit' }] },
      'unknown',
    ],
    [
      'a client got a wrong answer before',
      { checkers: [violated('watches', 'event-missing', 5000)] },
      'unknown',
    ],
    [
      'a leader lacked writes afterwards',
      { checkers: [violated('nothing-committed-lost', 'leader-lacks-txn', 12_000)] },
      'dataLost',
    ],
  ])('is not none if %s', (_, facts, harm) => {
    expect(judged(facts).own).toBe(harm);
  });
});

describe('a commit that too few disks had', () => {
  it('is not blamed for the election in which it happened', () => {
    const checkers = [violated('quorum-commits', 'too-few-disks', 10_000)];
    const run = { checkers, lostWrites: 0, isForked: false, cannotRecover: false };
    expect(withHarm([], { ...run, outages: [outage(9000, 10_100, true)] }).harm).toBe('none');
  });
});

describe('the number of lost writes', () => {
  it('is missing if no quorum can start, because nobody knows what is left', () => {
    expect(judged({ cannotRecover: true })).toEqual({ own: 'unknown', harm: 'unknown' });
  });

  it('is missing if servers had different data, because writes may be gone from their trees', () => {
    const checkers = [violated('committed-logs-agree', 'digests-differ', 12_000)];
    expect(judged({ checkers })).toEqual({ own: 'wrongAnswer', harm: 'wrongAnswer' });
  });
});

it('has consequences only for rules that exist', () => {
  expect(Object.keys(OF_RULES).filter((id) => !ALL_RULES.some((rule) => rule.id === id))).toEqual([]);
});

it('a crash that was only tried is not blamed for a later wrong answer', () => {
  const tried = violated('crash-recovery', 'would-refuse-to-start', 1000);
  const checkers = [tried, violated('session-reads', 'wrong-read', 2000)];
  const run = { checkers, lostWrites: 0, isForked: false, cannotRecover: false, outages: [] };
  expect(withHarm([{ name: tried.name, kept: false, checked: 1 }], run)).toMatchObject({
    promises: [{ harm: 'unknown' }],
    harm: 'wrongAnswer',
  });
});
