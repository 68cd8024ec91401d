import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { explained } from '../../../sim/real/errors.ts';
import type { LockstepHost } from '../../../sim/real/lockstep-host.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { isBroken } from '../../../sim/trace/result.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { DEBIANS_JAR, runJdk } from './java-25.ts';
import { withHost } from './shared-host.ts';

const SOURCES = [
  ...readdirSync('sim/real/hooks').map((name) => join('sim/real/hooks', name)),
  'test/real/rounds/SocketCases.java',
].filter((file) => file.endsWith('.java'));

describe('the sockets of a real server in real time', () => {
  let kernel: readonly string[];
  let virtual: readonly string[];
  beforeAll(() => {
    const classes = newFolder();
    runJdk('javac', '-d', classes, ...SOURCES);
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
    runJdk('java', '-cp', DEBIANS_JAR, 'test/real/rounds/PlantPartial.java', folder, name);
    const fails = (host: LockstepHost): boolean => SEEDS.some((seed) => found.test(verdictOf(host, seed)));
    // The mistake may already show in the run that checks the hooks.
    const failsEarlier = (error: unknown): boolean => found.test(unreadable(error));
    expect(await withHost([`${folder}:${DEBIANS_JAR}`], fails).catch(failsEarlier)).toBe(true);
  });
});
