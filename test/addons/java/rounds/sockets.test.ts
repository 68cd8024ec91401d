import { beforeAll, describe, expect, it } from 'vitest';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { compileFor, prepareJdk, prepareProgram } from '../../../../sim/addons/java/jvm/prepare.ts';
import { SealedJvm } from '../../../../sim/addons/java/jvm/sealed-jvm.ts';
import { javaSources } from '../../../../sim/addons/java/servers/installation.ts';
import { explained } from '../../../../sim/addons/java/servers/errors.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { DEBIANS_JAR, runJdk } from './java-25.ts';
import { withHost } from './shared-host.ts';

describe('the sockets of a real server in real time', () => {
  let kernel: readonly string[];
  let virtual: readonly string[];
  beforeAll(() => {
    const classes = newFolder();
    runJdk('javac', '-d', classes, ...javaSources('hooks'), 'test/addons/java/rounds/SocketCases.java');
    const linesOf = (sockets: string): readonly string[] =>
      runJdk('java', '-Dzabsim.lockstep=true', '-cp', classes, 'zabsim.SocketCases', sockets).split('\n');
    [kernel, virtual] = [linesOf('kernel'), linesOf('virtual')];
  });

  it.each([
    ['end a stream at a close, and take one more write', 'stream closed: 7 -1 -1 8'],
    ['throw in a stream after a reset', 'stream reset: 7 SocketException SocketException SocketException'],
    ['end an accept at its timeout', 'accept with a timeout: SocketTimeoutException true'],
    ['end an accept at a close, and refuse then', 'closed port: SocketException ConnectException'],
  ])('%s, as those of the kernel do', (_, line) => {
    expect(kernel).toContain(line);
    expect(virtual).toContain(line);
  });

  it.each([
    ["tell the caller's timeout from the kernel's", 'silent port: SocketTimeoutException ConnectException'],
    ['connect to a peer that closes at once', 'port that drops: connected'],
    ['split some packets, also behind buffers', 'buffered reads: [1, 2]'],
    ['keep the first packet whole', 'first reads: [8]'],
  ])('%s', (_, line) => {
    expect(virtual).toContain(line);
  });
});

describe('the sockets of a real server in lockstep', () => {
  const lines: string[] = [];
  beforeAll(async () => {
    const jdk = await prepareJdk(new Cache(newFolder()));
    const cases = ['test/addons/java/rounds/WireCases.java', 'test/sim/addons/java/jvm/programs/Sealed.java'];
    const classes = await compileFor(jdk, [...javaSources('hooks', 'lockstep'), ...cases]);
    const jvm = new SealedJvm(jdk.options, [await prepareProgram(jdk, [classes])], newFolder());
    jvm.beginRun();
    jvm.start(1, 0, ['-Dzabsim.lockstep=true', 'zabsim.WireCases']);
    for (let at = 0; at >= 0; at = Number.parseInt(lines.pop() ?? ''))
      lines.push(...jvm.turn(1, [at, at, at, 0]).split('\n'));
    jvm.close();
  });

  it.each([
    ['split even short writes and packets, with nothing between the parts', 'parts: [1, 2] [0, 1, 2]'],
    ['keep the first packet whole', 'first reads: [2]'],
    ['report a close before the next selection', 'registered channel: [{type:close,id:-1}]'],
    [
      'report a closed client port, and drop who still arrives',
      'late client: [{type:unlisten}, {type:close,id:-2}]',
    ],
    [
      'begin a timeout anew for a part of a packet, but not for room',
      'slow packet: SocketTimeoutException after 1900',
    ],
    ['hold a large write until the network has room', 'large write: 16384 after 3000'],
    ["leave the caller's timeout to the network", 'attempt: SocketTimeoutException after 7000'],
    ["tell the kernel's timeout from it", 'attempt without a timeout: ConnectException after 7000'],
  ])('%s', (_, line) => {
    expect(lines).toContain(line);
  });
});

describe('partial reads and writes in lockstep', () => {
  const SEEDS = ['1', '2', '3', '4'];
  const PLAN = planOf(`name: test
description: A test.
generated: true
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients: { app: { does: [{ every: 50ms, from: 1s, create: /n-, sequential: true }] } }
duration: 4s
`);

  function verdictOf(host: LockstepHost, seed: string): 'broken' | 'kept' | 'unreadable' {
    try {
      const { promises } = runSimulation(host.attach({ ...PLAN, release: '3.8.0' }), seed, { slices: false });
      return promises.some(isBroken) ? 'broken' : 'kept';
    } catch (error) {
      return unreadable(error);
    }
  }

  function unreadable(error: unknown): 'unreadable' {
    if (String(explained(error)).includes('cannot read what a real server has sent')) return 'unreadable';
    throw error;
  }

  it('do no harm to the release', async () => {
    const passes = (host: LockstepHost): boolean => SEEDS.every((seed) => verdictOf(host, seed) === 'kept');
    expect(await withHost([DEBIANS_JAR], passes)).toBe(true);
  });

  it.each([
    ['calls read in place of readFully', 'jute/BinaryInputArchive', /broken/],
    ['ignores how much a write has taken', 'zookeeper/server/NIOServerCnxn', /broken|unreadable/],
  ])('show within four seeds that a server %s', async (_, name, found) => {
    const folder = newFolder();
    runJdk('java', '-cp', DEBIANS_JAR, 'test/addons/java/rounds/PlantPartial.java', folder, name);
    const fails = (host: LockstepHost): boolean => SEEDS.some((seed) => found.test(verdictOf(host, seed)));
    // The mistake may already show in the run that checks the hooks.
    const failsEarlier = (error: unknown): boolean => found.test(unreadable(error));
    expect(await withHost([`${folder}:${DEBIANS_JAR}`], fails).catch(failsEarlier)).toBe(true);
  });
});
