import { expect, it } from 'vitest';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { type Batch, outcomesIn } from '../../../../scenarios/fuzz/queue/messages.ts';
import { entryIn } from '../../../../scenarios/stored/journal.ts';
import { isDoubt } from '../../../../sim/model/trace/outcome.ts';
import { outcomeOf } from '../../../support/scenarios/campaigns.ts';

const BATCH: Batch = {
  draws: { profile: PROFILE.quick, strategy: 'random', seed: '7' },
  indexes: [0],
  limits: { timeoutMs: 1, heapMb: 1 },
};

it.each<[string, boolean, object]>([
  ['no notes', true, {}],
  [
    'the notes of real servers, which only their add-on reads',
    false,
    { real: { rounds: 1, differences: [] } },
  ],
  ['an unknown kind', false, { kind: 'kepd' }],
  ['a failure without a promise', false, { kind: 'broken' }],
  ['an error that is no text', false, { kind: 'threw', error: 1 }],
])('whether a journal and a queue accept an outcome with %s: %s', (_, isAccepted, changed) => {
  const outcome = outcomeOf(0, changed);
  const inJournal = entryIn(JSON.stringify({ kind: 'run', ms: 1, outcome }), JUDGE.notes);
  const inQueue = outcomesIn(JSON.stringify([outcome]), BATCH, JUDGE);
  expect([inJournal !== undefined, inQueue !== undefined]).toEqual([isAccepted, isAccepted]);
});

it("a journal of Zabsim 0.8.0 keeps its warning about a client's lookups, and gains no others", () => {
  const remark = { kind: 'clients', outcome: 'notTested', why: 'unknown', remark: true };
  const parts = ['how app finds its servers', 'the scenario'].map((name) => ({ ...remark, name }));
  const outcome = { ...outcomeOf(0), tested: { index: 0, parts, uncontrolled: [] } };
  const read = entryIn(JSON.stringify({ kind: 'run', ms: 1, outcome }), JUDGE.notes);
  expect(read?.kind === 'run' && read.outcome.tested?.parts.map(isDoubt)).toEqual([true, false]);
});
