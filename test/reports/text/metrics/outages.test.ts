import { describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { loadScenario } from '../../../../scenarios/format/loader.ts';
import { drive } from '../../../../scenarios/io/drive-search.ts';
import { explain, withExplanation } from '../../../../scenarios/explain/experiments/explain.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { ServiceRun, type WhatIf } from '../../../../sim/run/service-run.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { findingsText } from '../../../support/reports/findings.ts';
import { type OutageReport, outageReport } from '../../../support/reports/outage-report.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { DISK } from '../../../../scenarios/io/files.ts';

function planAt(name: string): RunPlan {
  const loaded = loadScenario(`test/testdata/outages/${name}.yaml`, DISK);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.plan;
}

const runOf = (name: string, seed?: string): OutageReport => outageReport(planAt(name), seed);

const THREE = 'ensemble: { servers: [zk1, zk2, zk3] }';
const crashWith = (clients: number, fault = 'crash: leader'): RunPlan =>
  planOf(`name: test
description: A test.
${THREE}
clients: { app: { count: ${clients}, session: 40s } }
timeline: [{ at: 5s, ${fault} }]
duration: 60s`);

function furtherRunsOf(plan: RunPlan, cost?: number): { runs: readonly WhatIf[]; tested: RunResult } {
  const runs: WhatIf[] = [];
  const tested = drive(
    explain(
      plan,
      runSimulation(plan, '1', { checkers: false }),
      cost === undefined ? undefined : { left: cost },
    ),
    (whatIf) => {
      runs.push(whatIf);
      return defined(new ServiceRun(whatIf, '1').advance(Infinity), 'a result');
    },
  );
  return { runs, tested };
}

const reportWith = (...lines: readonly string[]): OutageReport =>
  outageReport(planOf(['name: test', 'description: A test.', ...lines].join('\n')));
const textOf = (...lines: readonly string[]): string => reportWith(...lines).text;

const longestPartOf = ({ outages: [outage] }: RunResult): string | undefined =>
  outage?.chain?.wait?.parts.toSorted((a, b) => b.ms - a.ms)[0]?.why;

describe('the report of outages', () => {
  it('has the whole time in which all servers are down, although the only client writes once a minute', () => {
    const { text, result } = runOf('total-outage');
    expect(text).toMatch(
      /^No write was committed from 10.0 s to 41.1 s \(31.1 s\)\. Faults before it: at 10.0 s, zk1, zk2 and zk3 \(the leader\) /,
    );
    expect(result.expectations).toMatchObject([{ met: false }]);
  });

  it('has an outage of the one client whose server is down, and none of the ensemble', () => {
    const { text, result } = runOf('one-server-down');
    expect(text).toMatch(
      /^old could not write from 30.0 s to 90.9 s \(60.9 s\)\. Faults before it: at 30.0 s, zk1 crashed\./,
    );
    expect(text).toContain('Put all servers into the connect string');
    expect(text).toContain('The ensemble could always commit writes.');
    expect(result.outages).toMatchObject([{ ensemble: false, clients: ['old'] }]);
  });

  it('has the outage of a client that only holds an ephemeral znode', () => {
    const { outages } = runOf('only-an-ephemeral').result;
    expect(outages[0]).toMatchObject({ ensemble: true, clients: ['alice'] });
    expect(outages[0]?.ms).toBeGreaterThan(6000);
  });

  it('has no outage when disks are slow', () => {
    expect(runOf('slow-fsync').text).toMatch(/^The clients saw no outage\./);
  });

  it('has no outage for a first start, however slow', () => {
    const text = textOf(
      THREE,
      'processes: { boot: 8s }',
      'clients: { a: { does: [{ at: 12s, get: / }] } }',
      'duration: 14s',
    );
    expect(text).toMatch(/^The clients saw no outage\./);
  });

  it('says for each client when it was back', () => {
    const { text } = runOf('back-at', '2');
    expect(text).toMatch(/^No write was committed from 10.0 s .* a was back at 21.6 s\./);
    expect(text).toContain(
      '\nc could not write from 21.2 s to 71.9 s (50.8 s). Faults before it: at 10.0 s, zk3 (the leader) and c were cut off from zk1 and zk2',
    );
  });

  it('makes one statement of the repetitions of a cause', () => {
    const text = textOf(THREE, 'timeline: [{ every: 5s, crash: leader, restartAfter: 1s }]', 'duration: 18s');
    expect(text).toMatch(
      /^No write was committed 3 times between 5.0 s and 15.\d s, for 1.\d s in all\. [^\n]* crashed\./,
    );
    expect(text.match(/No write/g)).toHaveLength(1);
  });
});

describe('the cause of an outage', () => {
  it('is the limit of connections, with its value', () => {
    expect(runOf('too-many-connections').text).toMatch(
      /^worker-\d+ and 9 other clients could not write from 1.1 s on: .*zk1 already had 60 connections from 10.9.0.1 \(maxClientCnxns\)\..*Raise maxClientCnxns from 60 to 120\. With that change, 0 of 3 seeds have this outage\./s,
    );
  });

  it('is the zxid of a client, once its wiped server is back', () => {
    const { text } = runOf('refused-for-its-zxid');
    const [down, refused] = text.split('\n');
    expect(text).toContain('Restart the client');
    expect(down).toMatch(/^No write was committed from 20.0 s to 26.7 s .* at 20.0 s, zk1 lost its data\./);
    expect(refused).toMatch(
      /^broker could not write from 26.7 s on: .* refused broker, which had seen a newer zxid \(0xa2\)/,
    );
  });

  it('is the length of a reply, for a client that only reads', () => {
    expect(runOf('reply-too-long').text).toMatch(
      /^lister could not read from 10.0 s to 19.6 s \(9.6 s\): the reply to getChildren \/q has 8,020 bytes, more than the jute.maxbuffer of lister \(4,096\)\..*Raise jute.maxbuffer on the client from 4,096 to 16,384 bytes\. With that change, 0 of 3 seeds have this outage\./s,
    );
  });

  it.each(['java', 'kazoo', 'c', 'go'])('is the length of a request, with the library %s', (library) => {
    const client = `clients: { a: { library: ${library}, does: [{ at: 3s, create: /big, size: 2MiB }] } }`;
    expect(textOf(THREE, client, 'duration: 6s')).toMatch(
      /the request create \/big has 2,097,\d+ bytes, more than the jute.maxbuffer of the servers \(1,048,575\)\..*Raise jute.maxbuffer on all/s,
    );
  });

  it('is the crash of the leader, and not a fault of another server at the same time', () => {
    const timeline =
      'timeline: [{ at: 4s, slowDisk: zk1, fsync: 5ms }, { at: 4s, crash: zk1 }, { at: 5s, crash: zk5 }]';
    expect(textOf('ensemble: { servers: [zk1, zk2, zk3, zk4, zk5] }', timeline, 'duration: 8s')).toMatch(
      /\): at 5.0 s, zk5 \(the leader\) crashed\.\n/,
    );
  });

  it('is both crashes that have left no quorum', () => {
    const text = textOf(THREE, 'timeline: [{ at: 4s, crash: zk1 }, { at: 6s, crash: zk2 }]', 'duration: 12s');
    expect(text).toMatch(/from 6.0 s on\. Faults before it: at 4.0 s, zk1 crashed; at 6.0 s, zk2 crashed\./);
  });

  it('is two faults together, if each would suffice', () => {
    const timeline = 'timeline: [{ at: 4s, pause: zk3, for: 5s }, { at: 4s, isolate: zk3, for: 5s }]';
    expect(textOf(THREE, timeline, 'duration: 12s')).toMatch(
      /paused for 5.0 s; .* cut off .*either of these faults is enough\./s,
    );
  });

  it('is the first fault, and not a later one that has found its servers down', () => {
    const timeline = 'timeline: [{ at: 4s, crash: all }, { at: 4010ms, crash: [zk1, zk2] }]';
    expect(textOf(THREE, timeline, 'duration: 12s')).toMatch(
      /: at 4.0 s, zk1, zk2 and zk3 \(the leader\) crashed\.\n/,
    );
  });

  it('includes the size of the data, if a snapshot keeps the new leader from serving', () => {
    const { text, result } = reportWith(
      THREE,
      'release: 3.4.14',
      'data: { size: 2GB, znodes: 1000000 }',
      'timeline: [{ at: 60s, crash: leader }]',
      'duration: 90s',
    );
    expect(text).toMatch(/at 60.0 s, zk3 \(the leader\) crashed\..*Keep half as much data/s);
    expect(longestPartOf(result)).toBe('snapshot');
  });

  it('is the loss of its data for a standalone server, which another restart does not cure', () => {
    const text = textOf(
      'ensemble: { servers: [zk1] }',
      'clients: { a: { does: [{ every: 1s, from: 3s, create: /b-, sequential: true }] } }',
      'timeline: [{ at: 8s, wipe: all, restartAfter: 1s }, { at: 14s, crash: all, restartAfter: 1s }]',
      'duration: 24s',
    );
    expect(text).toMatch(/a could not write 2 times .* s on: .*zk1 refused a,.* at 8.0 s, zk1 lost its data/);
    expect(text).not.toMatch(/election|the leader/);
  });

  it('is the time for loading the data after a loss of power', () => {
    const { result } = reportWith(
      THREE,
      'data: { size: 260MB }',
      'disks: { throughput: 10MiB/s }',
      'clients: { app: { does: [{ every: 1s, create: /n-, sequential: true }] } }',
      'timeline: [{ at: 90s, crash: all, power: lost, restartAfter: 1s }]',
      'duration: 160s',
    );
    expect(longestPartOf(result)).toBe('loading');
  });

  it('includes initLimit if the servers give up a synchronization again and again', () => {
    const text = textOf(
      'ensemble: { servers: [zk1, zk2, zk3], initLimit: 3 }',
      'data: { size: 200MB }',
      'network: { bandwidth: 25MiB/s }',
      'timeline: [{ at: 30s, crash: zk3, forGood: true }]',
      'duration: 90s',
    );
    expect(text).toMatch(/from 30.0 s on: .*Raise initLimit from 3 to/s);
  });

  it('is not a fault that only triggers the guilty one', () => {
    const timeline =
      'timeline: [{ at: 4s, slowDisk: leader, fsync: 5ms }, { when: { event: fault }, isolate: leader, for: 12s }]';
    expect(textOf(THREE, timeline, 'duration: 20s')).toMatch(
      /before it: at 4.0 s, zk3 \(the leader\) was cut off [^;]*\.\n/,
    );
  });

  it('gets no remedy if the budget has sufficed only for the seed of the run', () => {
    const { tested } = furtherRunsOf(planAt('one-server-down'), 1);
    expect(tested.outages[0]?.chain?.remedies).toEqual([]);
  });

  it('needs no further run for a usual election', () => {
    expect(furtherRunsOf(crashWith(3)).runs).toEqual([]);
  });

  it('is tested by runs that end soon after the outage', () => {
    const { runs } = furtherRunsOf(crashWith(3, 'pause: leader, for: 12s'));
    expect(Math.max(...runs.map(({ untilMs = Infinity }) => untilMs))).toBeLessThan(25_000);
    expect(runs).not.toEqual([]);
  });

  it('gets fewer further runs from the same budget if there are more clients, although they are idle', () => {
    const count = (clients: number): number =>
      furtherRunsOf(crashWith(clients, 'pause: leader, for: 12s'), 30_000).runs.length;
    expect(count(100)).toBeLessThan(count(1) / 2);
  });

  it('is not called needed if the same outage comes without it', () => {
    const plan = planAt('total-outage');
    const result = runSimulation(plan, '1', { checkers: false });
    const innocent = {
      ...result,
      faults: result.faults.map((fault) => ({ ...fault, key: { address: -1, repetition: 0 } })),
    };
    const verdictsIn = (given: RunResult) =>
      withExplanation(plan, given).outages[0]?.chain?.links.flatMap(({ tested }) => tested ?? []);
    expect([verdictsIn(result), verdictsIn(innocent)]).toEqual([['needed'], []]);
  });
});

describe('a remedy', () => {
  const crashOf = (target: string): string =>
    textOf(THREE, `timeline: [{ at: 4s, crash: ${target}, power: lost, restartAfter: 9s }]`, 'duration: 20s');

  it('is a lower syncLimit, with its price, if the leader is silent', () => {
    expect(textOf(THREE, 'timeline: [{ at: 4s, pause: leader, for: 15s }]', 'duration: 20s')).toMatch(
      /Lower syncLimit from 5 to 2 ticks\. With that change, the outage lasts up to 4.\d s with 3 seeds\. But then/,
    );
  });

  it('is more voters if two servers fail, but not if a majority of any number does', () => {
    expect(crashOf('[zk1, zk2]')).toContain(
      'Run 5 voters, which survive 2 failures. With that change, 0 of 3 seeds have this outage.',
    );
    expect(crashOf('all')).not.toContain('Run 5 voters');
  });

  it('is a fifth voter for four, and none against a partition', () => {
    const fourWith = (fault: string): string =>
      textOf(
        'ensemble: { servers: [zk1, zk2, zk3, zk4] }',
        `timeline: [{ at: 4s, ${fault} }]`,
        'duration: 20s',
      );
    expect(fourWith('crash: [zk1, zk2], power: lost')).toContain('Run 5 voters');
    expect(fourWith('partition: [[zk1, zk2], [zk3, zk4]]')).not.toContain('Run 5 voters');
  });

  it('is free space if the disks are full, and not a quicker restart', () => {
    const timeline = 'timeline: [{ at: 4s, fullDisk: all, for: 20s }]';
    const client = 'clients: { a: { does: [{ every: 1s, from: 3s, create: /b-, sequential: true }] } }';
    const text = textOf(THREE, 'supervisor: { restartAfter: 3s }', client, timeline, 'duration: 30s');
    expect(text).toMatch(/the disks of zk1, zk2 and zk3 .* became full for 20.0 s.*Keep space free/s);
  });

  it('is snapshot.trust.empty if a server does not start after an upgrade from 3.4', () => {
    const timeline = 'timeline: [{ at: 4s, crash: zk1 }, { at: 5s, restart: zk1, release: 3.7.0 }]';
    const client = 'clients: { a: { does: [{ at: 3s, create: /b }] } }';
    expect(
      textOf('ensemble: { servers: [zk1] }', 'release: 3.4.14', client, timeline, 'duration: 15s'),
    ).toContain('Set snapshot.trust.empty=true for the first start');
  });

  it('is a higher maxSessionTimeout if the servers have cut the timeout of a client that then pauses', () => {
    const client = 'clients: { a: { session: 90s, afterExpiry: stop, does: [{ at: 3s, create: /b }] } }';
    expect(textOf(THREE, client, 'timeline: [{ at: 5s, pause: a, for: 60s }]', 'duration: 80s')).toContain(
      'Raise maxSessionTimeout to 90s',
    );
  });

  it.each(['1', '2'])(
    'is not one that only puts the client on another server by chance, with seed %s',
    (seed) => {
      expect(runOf('silent-follower', seed).text).toMatch(
        /app could not write from 40.0 s .*Lower the session timeout from 18,000 to 9,000 ms\. With that change, the outage lasts up to 6.\d s/s,
      );
    },
  );

  it('is a supervisor if a process stays down', () => {
    const text = textOf(
      'ensemble: { servers: [zk1] }',
      'timeline: [{ at: 4s, crash: all }]',
      'duration: 12s',
    );
    expect(text).toMatch(
      /Let a supervisor restart a server 1 s after its end\. With that change, the outage lasts up to 1.\d s with 3 seeds\./,
    );
  });
});

describe('slow writes are blamed', () => {
  it('on the network if a site is far away', () => {
    const sites =
      'sites: { near: { servers: [zk1, zk2, zk3] }, far: { clients: [a], latency: { near: 40ms } } }';
    const client = 'clients: { a: { does: [{ every: 1s, from: 3s, create: /d-, sequential: true }] } }';
    expect(textOf(THREE, sites, client, 'duration: 8s')).toMatch(
      /Writes were slow: .* Without the delays of the network,/,
    );
  });

  it('on the defect of the release, and not on the delays without which its race is missed', () => {
    const { text, result } = runOf('stuck-commit', '6');
    expect(text).toMatch(/Writes were slow: 99 % took up to 502 ms.* Without the defect ZOOKEEPER-4537 /);
    expect(result.latency.writes?.p99MsWithout?.network).toBeLessThan(20);
  });

  it('on the disks if their throughput is too low', () => {
    expect(runOf('slow-volume').text).toMatch(
      /Writes were slow: 99 % took up to 102 ms.* Without the delays of the disks, 99 % take up to 8.5 ms\./,
    );
  });

  it('on the network if its bandwidth is too low', () => {
    const client =
      'clients: { a: { does: [{ every: 1s, from: 3s, create: /d-, sequential: true, size: 200KiB }] } }';
    expect(textOf(THREE, 'network: { bandwidth: 2MiB/s }', client, 'duration: 8s')).toMatch(
      /Writes were slow: .* Without the delays of the network,/,
    );
  });
});

describe('failed operations', () => {
  it('have their error codes', () => {
    const client =
      'clients: { a: { does: [{ at: 3s, get: /no }, { at: 3s, get: /none }, { at: 4s, create: /zookeeper }] } }';
    expect(textOf(THREE, client, 'duration: 5s')).toContain(
      'Of 3 operations, 3 returned an error: 2 NONODE and 1 NODEEXISTS.',
    );
  });

  it('get a hint if they came before the first election', () => {
    expect(textOf(THREE, 'clients: { a: { does: [{ at: 0s, create: /a }] } }', 'duration: 3s')).toMatch(
      /1 of them came before the servers had started and elected their first leader, at 0.\d s\. Let it begin later/,
    );
  });
});

describe('a remedy', () => {
  it('is not given if the outage only begins later, and never ends', () => {
    const { result } = runOf('../field/endless-remedy');
    expect(result.outages.filter(({ ensemble }) => ensemble)).toMatchObject([{ chain: { remedies: [] } }]);
  });

  it('is given if it ends an outage that has no end without it', () => {
    expect(runOf('../field/damaged-log').text).toMatch(
      /from 30\.0 s on: .*CRC check failed.*Run 5 voters.* the outage lasts up to 1\.\d s/s,
    );
  });
});

describe('a run in which only a quorum is healed', () => {
  const plan = planOf(
    [
      'ensemble: { servers: 3, tickTime: 2s, initLimit: 10, syncLimit: 5 }',
      'clients: { app: { session: 40s, does: [{ every: 2s, set: / }] } }',
      'duration: 80s',
      'timeline:',
      '- { at: 5s, crash: all }',
      '- { at: 25s, healOnly: [zk1, zk2] }',
    ].join('\n'),
  );
  const text = (): string => findingsText({ plan, result: runSimulation(plan, '1') }).replaceAll(/\s+/g, ' ');

  it('does not miss the server that it has left sick', () => {
    expect(text()).not.toContain('did not come back');
  });
});

describe('faults that mask each other', () => {
  it('are named beside the faults that began the outage', () => {
    expect(runOf('../field/two-ports').text).toMatch(
      /on their election port .*; at 40.0 s, zk1 was restarted\..*either of the faults at 10.0 s is enough/s,
    );
  });

  it.each([3, 5])('are not hidden by three restarts among %i servers', (servers) => {
    const text = textOf(
      `ensemble: { servers: ${servers} }`,
      'clients: { app: { session: 40s } }',
      'duration: 40s',
      'timeline:',
      ...['election', 'quorum'].map((port) => `- { at: 3s, refuse: all, port: ${port}, until: 25s }`),
      ...[1, 2, 3].map((sid) => `- { at: 5s, restart: zk${sid} }`),
    );
    expect(text).toMatch(/No write was committed .*stopped accepting connections/);
  });
});
