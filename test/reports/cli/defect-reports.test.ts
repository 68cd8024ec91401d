/** What the report of a known defect claims about its defects, its twin and other releases. */
import { expect, it } from 'vitest';
import { zabsim } from '../../support/reports/small-scenarios.ts';

/** Three defects break five promises. */
const THREE_DEFECTS = `release: 3.5.8
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
  initLimit: 106
  syncLimit: 19
  globalOutstandingLimit: 15
  snapCount: 4
  snapshotSizeFactor: -1
  maxBatchSize: 10
  maxNotificationInterval: 2s
  quorumListenOnAllIPs: true
  constants: { snapshotNodes: 2, senderPackets: 2, setWatchesLength: 5 }
network:
  latency: { logNormal: { median: 300us, sigma: 0.4 } }
  jitter: { exponential: { mean: 3ms } }
  bursts: { every: 19s, for: 68ms }
disks:
  fsync: 200us
  halfWrittenFiles: true
clocks:
  zk1: { offset: -46s, drift: 372ppm }
processes:
  boot: { uniform: [50ms, 150ms] }
  stage: { uniform: [0s, 20us] }
clients:
  bob:
    servers: [zk1]
    session: 400ms
    afterExpiry: stop
    start: 168ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: 1461ms, from: 1191ms, times: 5, create: '/{client}-{n}', data: '{client}-{n}' }
      - { every: 1363ms, from: 1680ms, times: 5, set: /b, data: '{client}-{n}' }
      - { every: 78ms, from: 691ms, times: 5, get: /b }
  carol:
    servers: [zk1, zk3]
    session: 399ms
    afterExpiry: stop
    start: 808ms
    does:
      - { create: /a, data: '{client}-{n}' }
      - { create: /b, data: '{client}-{n}' }
      - { create: /c, data: '{client}-{n}' }
      - { every: { exponential: { mean: 981ms, min: 1ms } }, from: 1627ms, times: 7, get: /a/y }
      - { backToBack: 5, from: 839ms, times: 7, exists: /a/x }
      - { backToBack: 8, from: 987ms, times: 7, sync: / }
      - { every: { exponential: { mean: 1012ms, min: 1ms } }, from: 1408ms, times: 7, set: /b, data: '{client}-{n}' }
timeline:
  - { at: 4188ms, slowDisk: majority, fsync: 205ms, for: 411ms }
  - { then: 410ms, crash: last struck, power: lost, restartAfter: 200ms }
  - { then: 0s, slowDisk: any follower, fsync: 83ms, for: 167ms }
  - { then: 166ms, crash: last struck, power: lost, lose: torn, restartAfter: 10ms }
  - { every: { exponential: { mean: 814ms, min: 200ms } }, from: 515ms, times: 5, slowDisk: majority, fsync: 61ms, for: 154ms }
  - { then: 153ms, crash: last struck, power: lost, lose: all, restartAfter: 0s }
  - { when: { event: epochFixed, since: previous }, slowDisk: all, fsync: 85ms, for: 299ms }
  - { then: 298ms, crash: last struck, power: lost, restartAfter: 200ms }
  - { when: { event: snapshotStarted, since: 3194ms }, after: 1ms, stallDisk: all, until: { event: crashed, on: leader } }
duration: 8496ms
`;

const EMPTY_LOG = `release: 3.5.8
generated: true
ensemble:
  servers:
    - { name: zk3, id: 3 }
  snapCount: 16
network:
  latency: { logNormal: { median: 300us, sigma: 0.4 } }
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  walter:
    does:
      - { every: 300ms, times: 4, delete: /t/x }
      - { every: 300ms, from: 200ms, times: 4, set: / }
      - { every: 300ms, from: 200ms, times: 4, create: /t }
      - { every: 300ms, from: 200ms, times: 4, multi: [{ delete: /t }] }
timeline:
  - { at: 200ms, slowDisk: zk3, fsync: 45ms }
  - { at: 200ms, slowCpu: zk3, stage: { uniform: [0s, 12ms] } }
  - { when: { event: snapshotWritten, on: zk3, since: previous }, crash: zk3, power: lost }
duration: 1500ms
`;

const LOST_WATCH = `release: 3.7.1
ensemble: { servers: 3 }
znodes: { /topology: t0 }
clients:
  cache:
    does:
      - { at: 3s, addWatch: /topology }
      - { at: 6s, exists: /topology, watch: true }
      - { every: 2s, from: 3s, get: /topology }
  planner:
    does: [{ every: 3s, from: 4s, set: /topology, data: 't{n}' }]
timeline:
  - { at: 8s, pause: any follower, for: 500ms }
duration: 16s
`;

const CLOCK_JUMP = `release: 3.4.9
ensemble: { servers: 3 }
clients:
  storm:
    count: 2
    session: 15s
    does:
      - { everySession: true, create: '/{client}', ephemeral: true, withoutStat: true }
      - { every: 7s, from: 3s, children: / }
timeline:
  - { at: 5s, link: [storm, all], latency: 120ms, for: 10s }
  - { at: 11s, clock: leader, step: 2m }
duration: 25s
`;

async function reportOf(scenario: string, seed: string): Promise<{ text: string; stderr: string }> {
  const { stdout, stderr } = await zabsim(`run a.yaml --seed ${seed}`, { disk: { 'a.yaml': scenario } });
  return { text: stdout.replace(/\s+/g, ' '), stderr };
}

it('a report of several defects prints its headline once, and names the defects of each finding', async () => {
  const { text } = await reportOf(THREE_DEFECTS, 'aside-3.5.8/3');
  expect(text.match(/✘ A leader committed/g)).toHaveLength(1);
  expect(text).toMatch(/committed-logs-agree was broken by ZOOKEEPER-3911 .* and ZABSIM-3 .* together/);
  expect(text).toMatch(/✘ The counter that numbers sequential znodes [^✘]* broken by ZABSIM-3/);
  expect(text).toContain('promise crash-recovery, broken by ZOOKEEPER-2332');
});

it("a later release that fails with another seed is said not to have the report's defect", async () => {
  const { text, stderr } = await reportOf(EMPTY_LOG, 'aside-3.5.8/0');
  expect(text).toContain(
    '3.10.0 (without ZOOKEEPER-2332), this seed keeps crash-recovery, but seed aside-3.5.8/0/1 breaks',
  );
  expect(stderr).not.toContain('fuzz SCENARIO');
});

it("`Diff` says that the run lacks its twin's watch event, and doesn't show its next request", async () => {
  const { text } = await reportOf(LOST_WATCH, '1');
  expect(text).toContain('without ZOOKEEPER-4466 no such step cache got the watch event');
});

it("a session that expires too early isn't headed as an outage, and its twin has no such step", async () => {
  const { text } = await reportOf(CLOCK_JUMP, '1');
  expect(text).toMatch(/^✘ A session expired before its timeout.* Diff .* no such step/);
  expect(text).not.toMatch(/settling-probe|after the failure/);
});
