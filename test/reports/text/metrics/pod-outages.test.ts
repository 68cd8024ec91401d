import { describe, expect, it } from 'vitest';
import { sum } from '../../../../sim/kernel/numbers.ts';
import { outageReport } from '../../../support/reports/outage-report.ts';
import { explained } from '../../../support/scenarios/explained.ts';
import { causesOf } from '../../../support/sim/outages.ts';

const DNS = 'dns: { publishAfter: 0s }';
const HINT = '--vary "timeline.0={at: 20s, deletePod: leader}"';
const REMEDY = '--vary dns.cache=1s';
const FAILED_NODE = '{ at: 20s, crash: leader, power: lost, restartAfter: 5s }';

function reportOf(dns: string, timeline: string, seed = '1', servers = 'zk1, zk2, zk3') {
  const scenario = `name: pods
description: The servers are pods.
ensemble: { servers: [zk1, zk2, zk3] }
${dns}
clients: { app: { start: 15s, servers: [${servers}] } }
timeline: [${timeline}]
duration: 70s`;
  const { result, text } = outageReport(explained(scenario, seed));
  return { outages: result.outages, text };
}

describe('the report of a new pod', () => {
  it('names the deletion, after which the servers need less than half a second', () => {
    const { outages, text } = reportOf(
      'dns: { publishAfter: 2s }',
      '{ at: 20s, deletePod: zk3 }',
      '1',
      'zk1, zk2',
    );
    const ofServers = outages.flatMap(({ obstacles }) => obstacles).filter(({ why }) => why !== 'connection');
    expect(sum(ofServers, ({ ms }) => ms)).toBeLessThan(500);
    expect(text).toContain('at 20.0 s, the pod of zk3 (the leader) was deleted');
  });

  it.each([
    [DNS, true],
    ['', false],
  ])('points from a loss of power to deletePod with "%s": %s', (dns, points) => {
    expect(reportOf(dns, '{ at: 20s, crash: leader, power: lost }').text.includes(HINT)).toBe(points);
  });

  it.each(['1', '5', '8'])('names the cached old address of a leader, and its remedy (seed %s)', (seed) => {
    const { outages, text } = reportOf(DNS, FAILED_NODE, seed);
    expect(causesOf(outages[0])).toContain('unresolved');
    expect(text).toMatch(/connect to zk3:\d+: timeout at its old IP address/);
    expect(text).toContain(REMEDY);
  });

  it('names the old address in a rollout that does not wait for the new pods', () => {
    const rollout =
      '{ at: 20s, deletePod: zk1, restartAfter: 3s }, { at: 30s, deletePod: zk2, restartAfter: 3s }';
    const { text } = reportOf(DNS, rollout);
    expect(text).toMatch(/connect to zk1:\d+: timeout at its old IP address/);
    expect(text).toContain(REMEDY);
  });

  it('finds the cache that keeps the only server of a client from rejoining', () => {
    const { text } = reportOf(DNS, '{ at: 20s, deletePod: zk1, restartAfter: 3s }', '1', 'zk1');
    expect(text).toMatch(/zk\d couldn't connect to zk1:\d+: timeout at its old IP address/);
    expect(text).toContain(REMEDY);
  });

  it('names a remembered failure of a lookup with its own remedy', () => {
    const { text } = reportOf('dns: { publishAfter: 2s }', '{ at: 20s, deletePod: all, restartAfter: 3s }');
    expect(text).toMatch(/the name didn't resolve.*--vary dns.negativeCache=1s/s);
    expect(text).not.toContain('old IP address');
  });

  it('blames no cache for a pod that stays away', () => {
    const { text } = reportOf(DNS, '{ at: 20s, deletePod: [zk2, zk3] }');
    expect(text).toContain('the pods of zk2 and zk3 (the leader) were deleted');
    expect(text).not.toContain('--vary dns');
  });
});
