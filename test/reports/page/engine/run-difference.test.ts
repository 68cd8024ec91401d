import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { differenceBetween } from '../../../../reports/page/engine/run-difference.ts';
import { entryAt } from '../../../../reports/page/model/compared-runs.ts';
import { request } from '../../../support/reports/recorded-run.ts';

describe('a run with another fault', () => {
  const scenarios = ['first', 'minority-partition', 'slow-follower'];
  const faults = [
    'crash: leader, restartAfter: 1s',
    'pause: any follower, for: 1s',
    'isolate: leader, for: 2s',
    'link: [any client, all], latency: 50ms, for: 1s',
  ];

  it('is the same until the fault is injected', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...scenarios),
        fc.constantFrom(...faults),
        fc.integer({ min: 2_000_000, max: 8_000_000 }),
        (scenario, fault, at) => {
          const difference = differenceBetween(
            request(scenario),
            request(scenario, { faults: [entryAt(at, fault)] }),
          );
          expect(difference?.at).toBe(at);
          expect(difference?.second[0]?.event.type).toBe('fault');
        },
      ),
      { numRuns: 5 },
    );
  });
});

describe('a known defect', () => {
  it('begins to differ from the repaired version where the server behaves differently', () => {
    const difference = differenceBetween(
      request('ZOOKEEPER-2845'),
      request('ZOOKEEPER-2845', { release: 'repaired' }),
    );
    const modes = [difference?.first, difference?.second].map((events = []) =>
      events.flatMap(({ event }) => (event.type === 'syncDecision' ? event.mode : [])),
    );
    expect(modes).toEqual([['DIFF'], ['TRUNC']]);
  });

  it('does not differ from itself', () => {
    expect(differenceBetween(request('ZOOKEEPER-2845'), request('ZOOKEEPER-2845'))).toBeUndefined();
  });
});
