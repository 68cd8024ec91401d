import { describe, expect, it } from 'vitest';
import { DEFECT_MESSAGES } from '../../../scenarios/history/defect-messages.ts';
import { releasesText } from '../../../scenarios/history/defect-releases.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

const PAUSED_LEADER = `name: paused-leader-returns
description: The leader pauses for 12 s; 100 idle clients have sessions of 10 s.
ensemble: { servers: [zk1, zk2, zk3] }
release: 3.8.0
clients:
  app: { count: 100, session: 10s, start: 4s }
timeline:
  - { at: 20s, pause: leader, for: 12s }
duration: 57s
`;

const ROLLING_RESTART = `name: plain-rolling-restart
description: An ordinary rolling restart under light load.
ensemble: { servers: [zk1, zk2, zk3] }
release: 3.8.4
clients:
  app:
    count: 3
    session: 18s
    does: [{ at: 3s, create: '/{client}' }, { every: 50ms, from: 5s, set: '/{client}', data: x }]
timeline:
  - { at: 10s, crash: zk1, restartAfter: 5s }
  - { at: 20s, crash: zk2, restartAfter: 5s }
  - { at: 30s, crash: zk3, restartAfter: 5s }
duration: 40s
`;

const FILES = { disk: { 'paused.yaml': PAUSED_LEADER, 'rolling.yaml': ROLLING_RESTART } };

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
const firstLines = (text: string, count: number): string => oneLine(text.split('\n', count).join(' '));

it("a client's outage that follows one of the ensemble is told with both lengths", async () => {
  const scenario = `ensemble: { servers: 5 }
clients:
  app: { session: 40s, does: [{ every: 500ms, from: 3s, create: /a-, sequential: true }] }
  pinned: { session: 40s, servers: [zk4, zk5] }
timeline: [{ at: 5s, partition: [[leader, zk4], rest], for: 25s }]
duration: 60s
expect: [{ outage: { atMost: 15s } }]
`;
  const { stdout } = await zabsim(['run', 'pinned.yaml', '--seed', '1'], {
    disk: { 'pinned.yaml': scenario },
  });
  expect(firstLines(stdout, 2)).toMatch(
    /pinned had no service for [\d.]+ s, after 1\d\.\d s in which nobody had any/,
  );
});

it('a report does not fail a run for a lost session and also call it expected', async () => {
  const scenario = `clients: { app: { session: 4s, does: [{ at: 2s, create: /a, ephemeral: true }] } }
ensemble: { servers: 3 }
timeline: [{ at: 3s, crash: app }]
duration: 15s
expect: [{ znode: /a, exists: false }, { session: Expired, times: 0 }]
`;
  const { stdout } = await zabsim(['run', 'lost.yaml', '--seed', '1'], { disk: { 'lost.yaml': scenario } });
  expect(stdout).toMatch(/^✘ The session of app expired/);
  expect(stdout).not.toContain('Within the expectations');
});

describe('a paused leader that costs most clients their session', () => {
  it('is said in the first lines of the summary of seeds, which has no tick', async () => {
    const { status, stdout } = await zabsim('run paused.yaml --seeds 1..2', FILES);
    expect(status).toBe(0);
    expect(firstLines(stdout, 2)).toMatch(/^! Harm: [6-9]\d of 100 clients lost their session/);
    expect(oneLine(stdout)).toMatch(/Why 20\.0 s zk\d \(the leader\) was paused/);
    expect(stdout).not.toContain('✔');
  });

  it('is said in the first lines of the report of a run, which has no tick', async () => {
    const { stdout } = await zabsim('run paused.yaml --seed 1', FILES);
    expect(firstLines(stdout, 2)).toMatch(/^! Harm: [6-9]\d of 100 clients lost their session\./);
    expect(stdout).not.toContain('✔');
  });
});

describe('a follower that synchronizes twice in a rolling restart of 3.8.4', () => {
  it('breaks a promise with no harm to clients, in the first lines and in JUnit', async () => {
    const { status, stdout, files } = await zabsim(
      'run rolling.yaml --seed 5 --no-causes --junit run.xml',
      FILES,
    );
    expect(status).toBe(1);
    expect(firstLines(stdout, 2)).toContain('✘ A server could not handle a packet');
    expect(firstLines(stdout, 2)).toContain('another server. No acknowledged write was lost');
    expect(files.get('run.xml')).toMatch(
      /<failure message="A server could not handle[^"]*no client got a wrong answer/,
    );
  });
});

it('the picture gives a leader its quorum after observers have become voters', async () => {
  const { stdout } = await zabsim('run observer-move-in-steps --seed 24 --no-causes');
  expect(stdout).toMatch(/^ {2}new\d .*━$/m);
});

it.each([
  ['a split into three', 'partition: [[zk1], [zk2], [zk3]], for: 12s', '', 'a split into 3 groups'],
  [
    'a closed session',
    'expire: app',
    '',
    'at 5.0 s, Zabsim began to expire the session of app, by closing it from another connection.',
  ],
  ['a pause', 'pause: all, for: 3s', '{ latency: writes, atMost: 1s }', 'were paused for 3.0 s'],
  ['an own text', 'expire: app', '{ session: Expired, times: 0, text: it stays }', 'missed `it stays`'],
])('the report of %s fits it', async (_, fault, wish, words) => {
  const text = `ensemble: { servers: 3 }
clients: { app: { session: 30s, does: [{ every: 1s, from: 2s, set: /, data: x }] } }
timeline: [{ at: 5s, ${fault} }]
duration: 30s
expect: [${wish}]`;
  const { stdout } = await zabsim('run a.yaml --seed 1 --no-causes', { disk: { 'a.yaml': text } });
  expect(oneLine(stdout)).toContain(words);
});

describe('writes that are lost with a disk', () => {
  it('are the first thing that the report says, although the run passes', async () => {
    const { status, stdout } = await zabsim('run wiped-voter --seed 1 --verbose');
    expect(status).toBe(0);
    expect(firstLines(stdout, 4)).toMatch(
      /^✔ .* Within the expectations: Data lost\..* without 40 writes that had been acknowledged/,
    );
    expect(stdout).not.toMatch(/VOID|Void|EXEMPT/);
  });

  it('are counted in JSON', async () => {
    const result = JSON.parse((await zabsim('run wiped-voter --seed 1 --json')).stdout) as RunResult;
    expect(result).toMatchObject({ verdict: 'kept', harm: 'dataLost', lostWrites: 40 });
    expect(result.promises).toContainEqual(
      expect.objectContaining({ name: 'nothing-committed-lost', harm: 'dataLost' }),
    );
  });
});

describe('`zabsim logs` and `zabsim history`', () => {
  it.each(DEFECT_MESSAGES.filter(({ recognizedBy }) => recognizedBy !== undefined))(
    'name the same defect and the same releases for $text in $from',
    async ({ text, from, issues: [issue] }) => {
      const exception = text.endsWith('Exception') ? text : `IOException: ${text.replaceAll('…', '4')}`;
      const entry = `2024-01-01 08:00:01,300 [myid:1] - ERROR [main:QuorumPeer@1] - Unable to load database on disk
java.io.${exception}
\tat org.apache.zookeeper.${from}.run(X.java:1)
\tat org.apache.zookeeper.server.persistence.FileTxnLog.read(X.java:1)
`;
      for (const words of [
        ['logs', 'zk.log'],
        ['history', entry],
      ]) {
        const { stdout } = await zabsim(words, { disk: { 'zk.log': entry } });
        expect(stdout).toContain(issue);
        expect(oneLine(stdout)).toContain(releasesText(issue));
      }
    },
  );
});
