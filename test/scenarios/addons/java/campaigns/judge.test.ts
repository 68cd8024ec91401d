import { describe, expect, it } from 'vitest';
import { REAL_JUDGE } from '../../../../../scenarios/addons/java/campaigns/judge.ts';
import { FACT_KINDS } from '../../../../../scenarios/addons/java/servers/stored-summary.ts';
import { PROFILE } from '../../../../../scenarios/fuzz/generator/profiles.ts';
import { type Batch, outcomesIn, resultMessage } from '../../../../../scenarios/fuzz/queue/messages.ts';
import { entryIn } from '../../../../../scenarios/stored/journal.ts';
import { outcomeOf } from '../../../../support/scenarios/campaigns.ts';

const BATCH: Batch = {
  draws: { profile: PROFILE.disk, strategy: 'random', seed: '7', release: '3.4.13' },
  indexes: [3, 5],
  limits: { timeoutMs: 60_000, heapMb: 1024 },
};
const BROKEN = {
  kind: 'broken',
  broken: [{ promise: 'atomicity', evidence: ['half of it'], rule: 'half', shape: 'half' }],
} as const;
const OUTCOMES = [
  outcomeOf(3, { ...BROKEN, coverage: { TRUNC: 2 } }),
  outcomeOf(5, { kind: 'hung', error: 'stopped' }),
];

it.each<[string, boolean, object]>([
  ['the notes of real servers', true, { real: { rounds: 1, differences: [] } }],
  ['notes that cannot be added up', false, { real: { rounds: 1 } }],
])('whether a journal and a queue accept an outcome with %s: %s', (_, isAccepted, changed) => {
  const outcome = outcomeOf(3, changed);
  const inJournal = entryIn(JSON.stringify({ kind: 'run', ms: 1, outcome }), REAL_JUDGE.notes);
  const inQueue = outcomesIn(JSON.stringify([outcome]), { ...BATCH, indexes: [3] }, REAL_JUDGE);
  expect([inJournal !== undefined, inQueue !== undefined]).toEqual([isAccepted, isAccepted]);
});

describe('a result in a queue', () => {
  it.each(FACT_KINDS)('brings a difference of the kind %s, but no path of the worker', (kind) => {
    const difference = {
      kind,
      subject: 'writes',
      real: 1,
      simulated: [2],
      stable: true,
      index: 3,
      seed: '7/3',
      rounds: 2,
      lagMs: 0,
    };
    const broken = [{ ...BROKEN.broken[0], origin: 'known', defects: ['ZABSIM-4'] }] as const;
    const outcomes = (paths: object) =>
      OUTCOMES.with(
        0,
        outcomeOf(3, {
          ...BROKEN,
          broken,
          real: { rounds: 2, changed: 1, differences: [{ ...difference, ...paths }] },
        }),
      );
    expect(outcomesIn(resultMessage(outcomes({ file: 'a/b', folder: 'a' })), BATCH, REAL_JUDGE)).toEqual(
      outcomes({}),
    );
  });
});
