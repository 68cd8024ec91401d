import * as fc from 'fast-check';
import type { ExpectationPlan } from '../../../../sim/model/expectations/catalogue.ts';
import { PROMISES } from '../../../../sim/judge/checkers/promise-names.ts';
import { REQUESTS_OF } from '../../../../sim/model/catalogues/operations.ts';
import { FOR_EVER } from '../../../../sim/model/plan/plan-defaults.ts';
import { timeAbove } from './amounts.ts';
import type { Roster } from './timeline.ts';

export type { Roster } from './timeline.ts';

const limits = fc
  .record({
    fromMs: fc.nat({ max: 1000 }),
    untilMs: fc.oneof(
      fc.constant(FOR_EVER),
      timeAbove.map((ms) => 1001 + Math.floor(ms)),
    ),
    min: fc.nat({ max: 5 }),
    max: fc.oneof(fc.constant(FOR_EVER), fc.integer({ min: 5, max: 9 })),
  })
  .filter(({ min, max }) => min > 0 || max < FOR_EVER);

export function expectation({ servers, clients }: Roster): fc.Arbitrary<ExpectationPlan> {
  const server = fc.constantFrom(...servers.map(({ sid }) => sid));
  const client = fc.option(fc.constantFrom(...clients), { nil: undefined });
  const ops = fc
    .uniqueArray(fc.constantFrom(...REQUESTS_OF.keys()), { minLength: 1, maxLength: 4 })
    .map((words) => [...new Set(words.flatMap((word) => REQUESTS_OF.get(word) ?? []))]);
  const counted = fc.oneof(
    fc.record({
      kind: fc.constant('leader' as const),
      server: fc.option(server, { nil: undefined }),
    }),
    fc.record({
      kind: fc.constant('event' as const),
      event: fc.constant('syncDecision' as const),
      fields: server.map((learner) => ({ learner, mode: 'DIFF' })),
      server: fc.option(server, { nil: undefined }),
    }),
    fc.record({
      kind: fc.constant('answers' as const),
      client,
      ops,
      result: fc.constantFrom('ok', 'failed', 'unknown', 'NODEEXISTS'),
    }),
    fc.record({
      kind: fc.constant('watch' as const),
      client,
      eventType: fc.constantFrom('NodeCreated' as const, 'NodeDeleted' as const, undefined),
      path: fc.constantFrom('/a', undefined),
    }),
    fc.record({
      kind: fc.constant('session' as const),
      client: fc.constantFrom(...clients),
      state: fc.constantFrom('Expired' as const, 'SyncConnected' as const),
    }),
  );
  return fc.oneof(
    fc.tuple(counted, limits).map(([what, limits]) => ({ ...what, ...limits })),
    fc
      .record({
        requests: fc.constantFrom('reads' as const, 'writes' as const),
        share: fc.constantFrom(0.5, 0.99, 1),
        maxMs: timeAbove,
        client,
        limits,
      })
      .map(
        ({ limits: { fromMs, untilMs }, ...what }) =>
          ({ kind: 'latency', fromMs, untilMs, ...what }) as const,
      ),
    fc
      .record({ maxMs: timeAbove, path: fc.constantFrom('/a', undefined), client, limits })
      .map(
        ({ limits: { fromMs, untilMs }, ...what }) =>
          ({ kind: 'staleness', fromMs, untilMs, ...what }) as const,
      ),
    fc.record({
      kind: fc.constant('znode' as const),
      path: fc.constant('/a'),
      exists: fc.constant(true),
      data: fc.option(fc.string(), { nil: undefined }),
      children: fc.option(fc.nat(), { nil: undefined }),
    }),
    fc.constant({
      kind: 'znode' as const,
      path: '/b',
      exists: false,
      data: undefined,
      children: undefined,
    }),
    fc.record({
      kind: fc.constant('state' as const),
      server,
      state: fc.constantFrom('LEADING' as const, 'DOWN' as const),
    }),
    fc.record({
      kind: fc.constant('promise' as const),
      promise: fc.constantFrom(...PROMISES),
      is: fc.constantFrom('kept' as const, 'broken' as const, 'void' as const),
    }),
    fc.record({ kind: fc.constant('live' as const), live: fc.boolean() }),
  );
}
