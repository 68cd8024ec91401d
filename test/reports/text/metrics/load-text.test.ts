import { describe, expect, it } from 'vitest';
import { loadText } from '../../../../reports/text/metrics/load-text.ts';
import { QUIET_DISKS, QUIET_NETWORK } from '../../../../sim/model/plan/plan-defaults.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import type { Latency } from '../../../../sim/model/trace/load.ts';
import type { Outage } from '../../../../sim/model/trace/result.ts';
import { latencyOf, planOf, resultOf } from '../../../support/reports/report-runs.ts';

const plan = planOf({ network: QUIET_NETWORK, disks: QUIET_DISKS });
const SLOW = latencyOf({ p99Ms: 171, worstMs: 373, worstAtMs: 12_400 });

describe('the report says that writes were slow', () => {
  const textFor = (writes: Latency, more: Partial<RunPlan> = {}, outages: readonly Outage[] = []): string[] =>
    loadText({ ...plan, ...more }, resultOf({ latency: { writes }, outages }));

  it('with the slowest second, and how long they take without load', () => {
    expect(textFor(SLOW)).toEqual([
      'Writes were slow: 99 % took up to 171 ms, the slowest 373 ms, instead of about 5.6 ms. The slowest second was from 12.0 s on (166 ms on average).',
    ]);
  });

  it('but not if they were about as fast as the disks of the scenario allow', () => {
    expect(textFor(latencyOf({ p99Ms: 28 }))).toEqual([]);
    expect(textFor(SLOW, { disks: { ...QUIET_DISKS, fsync: { kind: 'constant', ms: 40 } } })).toEqual([]);
  });

  it('but not if the slowest one waited for the end of an outage, which the report names', () => {
    const outage = { fromMs: 12_050, toMs: 12_350, ms: 300, obstacles: [], ensemble: true, clients: [] };
    expect(textFor(SLOW, {}, [outage])).toEqual([]);
    expect(textFor(SLOW, {}, [{ ...outage, fromMs: 2000, toMs: 2300 }])).toHaveLength(1);
  });
});

describe('the report names a client that', () => {
  const peak = (perSecond: number) => ({
    perSecond,
    fromMs: 3000,
    busiest: { client: 'alice', total: 4000, perSecond, fromMs: 3000 },
  });
  const withCode = { ...plan, clients: plan.clients.map((client) => ({ ...client, code: [] })) };

  it('tries to connect again without a pause', () => {
    expect(loadText(plan, resultOf({ peaks: { connectionAttempts: peak(553) } }))).toEqual([
      'alice made 4,000 attempts to connect, 553 of them in the second from 3.0 s on.',
    ]);
    expect(loadText(plan, resultOf({ peaks: { connectionAttempts: peak(6) } }))).toEqual([]);
  });

  it('makes thousands of requests a second with code of its own, but not if its scenario says so', () => {
    const result = resultOf({ peaks: { requests: peak(3021) } });
    expect(loadText(withCode, result)).toEqual([
      'alice made 4,000 requests, 3,021 of them in the second from 3.0 s on.',
    ]);
    expect(loadText(plan, result)).toEqual([]);
  });
});
