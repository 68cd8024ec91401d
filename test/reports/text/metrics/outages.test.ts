import { describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { drive } from '../../../../scenarios/io/drive-search.ts';
import { withTrials } from '../../../../scenarios/explain/experiments/explain.ts';
import { withChainsOfHarm } from '../../../../sim/run/explanations.ts';
import { ServiceRun, type WhatIf } from '../../../../sim/run/service-run.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { findingsText } from '../../../support/reports/findings.ts';
import { type OutageReport, outageReport } from '../../../support/reports/outage-report.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { explained, explainedFile, inputOf } from '../../../support/scenarios/explained.ts';

const runOf = (name: string, seed?: string): OutageReport =>
  outageReport(explainedFile(`test/testdata/outages/${name}.yaml`, seed));

const THREE = 'ensemble: { servers: [zk1, zk2, zk3] }';
const crashWith = (clients: number, fault = 'crash: leader'): string => `name: test
description: A test.
${THREE}
clients: { app: { count: ${clients}, session: 40s } }
timeline: [{ at: 5s, ${fault} }]
duration: 60s`;

function rerunsOf(text: string, cost?: number): readonly WhatIf[] {
  const runs: WhatIf[] = [];
  const plan = planOf(text);
  const result = withChainsOfHarm(plan, runSimulation(plan, '1', { checkers: false }), 'all');
  const subject = { plan, result, input: defined(inputOf(text), 'an input') };
  drive(withTrials(subject, cost === undefined ? undefined : { left: cost }), (whatIf) => {
    runs.push(whatIf);
    return defined(new ServiceRun(whatIf, '1').advance(Infinity), 'a result');
  });
  return runs;
}

const reportWith = (...lines: readonly string[]): OutageReport =>
  outageReport(explained(['name: test', 'description: A test.', ...lines].join('\n')));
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
    expect(text).toContain('--vary clients.old.servers=null');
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
      /^worker-\d+ and 9 other clients could not write from 1.1 s on: .*zk1 already had 60 connections from 10.9.0.1 \(maxClientCnxns\)\..*seeds 1\.\.3 avoid the outage \(all have it now\): --vary ensemble\.maxClientCnxns=120/s,
    );
  });

  it('is the zxid of a client, once its wiped server is back', () => {
    const { text } = runOf('refused-for-its-zxid');
    const [down, refused] = text.split('\n');
    expect(down).toMatch(/^No write was committed from 20.0 s to 26.7 s .* at 20.0 s, zk1 lost its data\./);
    expect(refused).toMatch(
      /^broker could not write from 26.7 s on: .* refused broker, which had seen a newer zxid \(0xa2\)/,
    );
  });

  it('is the length of a reply, for a client that only reads', () => {
    expect(runOf('reply-too-long').text).toMatch(
      /^lister could not read from 10.0 s to 19.6 s \(9.6 s\): the reply to getChildren \/q has 8,020 bytes, more than the jute.maxbuffer of lister \(4,096\)\..*seeds 1\.\.3 avoid the outage \(all have it now\): --vary clients\.lister\.juteMaxBuffer=16KiB/s,
    );
  });

  it.each(['java', 'kazoo', 'c', 'go'])('is the length of a request, with the library %s', (library) => {
    const client = `clients: { a: { library: ${library}, does: [{ at: 3s, create: /big, size: 2MiB }] } }`;
    expect(textOf(THREE, client, 'duration: 6s')).toMatch(
      /the request create \/big has 2,097,\d+ bytes, more than the jute.maxbuffer of the servers \(1,048,575\)\..*--vary ensemble\.juteMaxBuffer=8192KiB/s,
    );
  });

  it('is the crash of the leader, and not a fault of another server at the same time', () => {
    const timeline =
      'timeline: [{ at: 4s, slowDisk: zk1, fsync: 5ms }, { at: 4s, crash: zk1 }, { at: 5s, crash: zk5 }]';
    expect(textOf('ensemble: { servers: [zk1, zk2, zk3, zk4, zk5] }', timeline, 'duration: 8s')).toMatch(
      /Faults before it: at 5.0 s, zk5 \(the leader\) crashed\.\n/,
    );
  });

  it('is both crashes that have left no quorum', () => {
    const text = textOf(THREE, 'timeline: [{ at: 4s, crash: zk1 }, { at: 6s, crash: zk2 }]', 'duration: 12s');
    expect(text).toMatch(/from 6.0 s on\. Faults before it: at 4.0 s, zk1 crashed; at 6.0 s, zk2 crashed\./);
  });

  it('is two faults together, if each would suffice', () => {
    const timeline = 'timeline: [{ at: 4s, pause: zk3, for: 5s }, { at: 4s, isolate: zk3, for: 5s }]';
    expect(textOf(THREE, timeline, 'duration: 12s')).toMatch(
      /paused for 5.0 s; .* cut off .*--vary timeline\.1=null --vary timeline\.0=null/s,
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
    expect(text).toMatch(/at 60.0 s, zk3 \(the leader\) crashed\..*--vary data\.size=500MB/s);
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
    expect(text).toMatch(/from 30.0 s on\. .*--vary ensemble\.initLimit=24/s);
  });

  it('is not a fault that only triggers the guilty one', () => {
    const timeline =
      'timeline: [{ at: 4s, slowDisk: leader, fsync: 5ms }, { when: { event: fault }, isolate: leader, for: 12s }]';
    expect(textOf(THREE, timeline, 'duration: 20s')).toMatch(
      /before it: at 4.0 s, zk3 \(the leader\) was cut off [^;]*\.\n/,
    );
  });

  it('needs no further run for a usual election', () => {
    expect(rerunsOf(crashWith(3))).toEqual([]);
  });

  it('is tested by runs that end soon after the outage', () => {
    const runs = rerunsOf(crashWith(3, 'pause: leader, for: 12s'));
    expect(Math.max(...runs.map(({ untilMs = Infinity }) => untilMs))).toBeLessThan(25_000);
    expect(runs).not.toEqual([]);
  });

  it('gets fewer further runs from the same budget if there are more clients, although they are idle', () => {
    const count = (clients: number): number =>
      rerunsOf(crashWith(clients, 'pause: leader, for: 12s'), 30_000).length;
    expect(count(100)).toBeLessThan(count(1) / 2);
  });
});

describe('a remedy', () => {
  const crashOf = (target: string): string =>
    textOf(THREE, `timeline: [{ at: 4s, crash: ${target}, power: lost, restartAfter: 9s }]`, 'duration: 20s');

  it('is a lower syncLimit if the leader is silent', () => {
    expect(textOf(THREE, 'timeline: [{ at: 4s, pause: leader, for: 15s }]', 'duration: 20s')).toMatch(
      /the outage lasts .*4\.\d s with seeds 1\.\.3 \(10\.\d s in this run\): --vary ensemble\.syncLimit=2/,
    );
  });

  it('is more voters if two servers fail, but not if a majority of any number does', () => {
    expect(crashOf('[zk1, zk2]')).toContain(
      'seeds 1..3 avoid the outage (all have it now): --vary "ensemble.servers=[zk1, zk2, zk3, zk4, zk5]"',
    );
    expect(crashOf('all')).not.toContain('ensemble.servers=');
  });

  it('is a fifth voter for four, and none against a partition', () => {
    const fourWith = (fault: string): string =>
      textOf(
        'ensemble: { servers: [zk1, zk2, zk3, zk4] }',
        `timeline: [{ at: 4s, ${fault} }]`,
        'duration: 20s',
      );
    expect(fourWith('crash: [zk1, zk2], power: lost')).toContain('ensemble.servers=');
    expect(fourWith('partition: [[zk1, zk2], [zk3, zk4]]')).not.toContain('ensemble.servers=');
  });

  it('is no quicker restart if the disks are full', () => {
    const timeline = 'timeline: [{ at: 4s, fullDisk: all, for: 20s }]';
    const client = 'clients: { a: { does: [{ every: 1s, from: 3s, create: /b-, sequential: true }] } }';
    const text = textOf(THREE, 'supervisor: { restartAfter: 3s }', client, timeline, 'duration: 30s');
    expect(text).toMatch(/the disks of zk1, zk2 and zk3 .* became full for 20.0 s/);
    expect(text).not.toContain('supervisor.restartAfter');
  });

  it('is snapshot.trust.empty if a server does not start after an upgrade from 3.4', () => {
    const timeline = 'timeline: [{ at: 4s, crash: zk1 }, { at: 5s, restart: zk1, release: 3.7.0 }]';
    const client = 'clients: { a: { does: [{ at: 3s, create: /b }] } }';
    expect(
      textOf('ensemble: { servers: [zk1] }', 'release: 3.4.14', client, timeline, 'duration: 15s'),
    ).toContain('--vary "timeline.1.settings={trustEmptySnapshot: true}"');
  });

  it('is a higher maxSessionTimeout if the servers have cut the timeout of a client that then pauses', () => {
    const client = 'clients: { a: { session: 90s, afterExpiry: stop, does: [{ at: 3s, create: /b }] } }';
    expect(textOf(THREE, client, 'timeline: [{ at: 5s, pause: a, for: 60s }]', 'duration: 80s')).toContain(
      '--vary ensemble.maxSessionTimeout=90s',
    );
  });

  it.each(['1', '2'])(
    'is not one that only puts the client on another server by chance, with seed %s',
    (seed) => {
      expect(runOf('silent-follower', seed).text).toMatch(
        /app could not write from 40.0 s .*the outage lasts up to 6\.\d s [^\n]*--vary clients\.app\.session=9s/s,
      );
    },
  );

  it('is a supervisor if a process stays down', () => {
    const text = textOf(
      'ensemble: { servers: [zk1] }',
      'timeline: [{ at: 4s, crash: all }]',
      'duration: 12s',
    );
    expect(text).toMatch(/the outage lasts .*1\.\d s with seeds 1\.\.3 .*--vary supervisor\.restartAfter=1s/);
  });
});

describe('slow writes are blamed', () => {
  it('on the network if a site is far away', () => {
    const sites =
      'sites: { near: { servers: [zk1, zk2, zk3] }, far: { clients: [a], latency: { near: 40ms } } }';
    const client = 'clients: { a: { does: [{ every: 1s, from: 3s, create: /d-, sequential: true }] } }';
    expect(textOf(THREE, sites, client, 'duration: 8s')).toMatch(
      /percentile of writes .*--vary (?:sites\.far\.latency\.near=10ms|network\.bandwidth=8MiB)/,
    );
  });

  it('on the defect of the release, and not on the delays without which its race is missed', () => {
    const { text, result } = runOf('stuck-commit', '6');
    expect(text).toMatch(/\(502 ms in this run\): --release \S+,-ZOOKEEPER-4537/);
    expect(result.latency.writes?.remedies).toHaveLength(1);
  });

  it('on the disks if their throughput is too low', () => {
    expect(runOf('slow-volume').text).toMatch(/\(102 ms in this run\): --vary disks\.throughput=/);
  });

  it('on the network if its bandwidth is too low', () => {
    const client =
      'clients: { a: { does: [{ every: 1s, from: 3s, create: /d-, sequential: true, size: 200KiB }] } }';
    expect(textOf(THREE, 'network: { bandwidth: 2MiB/s }', client, 'duration: 8s')).toMatch(
      /percentile of writes .*--vary (?:sites\.far\.latency\.near=10ms|network\.bandwidth=8MiB)/,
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
      /from 30\.0 s on\. .*CRC check failed.*the outage lasts [^\n]*--vary "?ensemble\.servers=/s,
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
    expect(text()).not.toContain('had not resumed serving');
  });
});

describe('faults that mask each other', () => {
  it('are named beside the faults that began the outage', () => {
    expect(runOf('../field/two-ports').text).toMatch(
      /on their election port .*; at 40.0 s, zk1 was restarted\..*--vary timeline\.1=null --vary timeline\.0=null/s,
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
