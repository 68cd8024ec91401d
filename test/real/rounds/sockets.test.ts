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
  'sim/real/lockstep/VirtualChannel.java',
  'sim/real/lockstep/VirtualSelector.java',
  'test/real/rounds/SocketCases.java',
].filter((file) => file.endsWith('.java'));

describe('the sockets of a real server', () => {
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
    ['end a channel at a close', 'channel closed: 1 -1 -1'],
    ['throw in a stream after a reset', 'stream reset: 7 SocketException SocketException SocketException'],
    ['throw in a channel after a reset', 'channel reset: 1 SocketException SocketException'],
    ['end an accept at its timeout', 'accept with a timeout: SocketTimeoutException true'],
    ['end an accept at a close, and refuse then', 'closed port: SocketException ConnectException'],
    ['do not wait in an accept that does not block', 'idle client port: null'],
    ['drop the clients that wait at a closed port', 'closed client port: ClosedChannelException true'],
    ['select nothing if nothing is ready', 'select nothing: 0 0 IllegalArgumentException'],
    ['neither count a selected key again nor wait', 'select again: 1 0 0 1'],
    ['count a key that is ready for more', 'select a further operation: 1 5'],
    ['count a key anew after its removal', 'select a removed key: 1 4'],
  ])('%s, as those of the kernel do', (_, line) => {
    expect(kernel).toContain(line);
    expect(virtual).toContain(line);
  });

  it.each([
    ['report a closed client port, and drop who still arrives', 'late client: {"type":"unlisten"} true'],
    ["tell the caller's timeout from the kernel's", 'silent port: SocketTimeoutException ConnectException'],
    ['connect to a peer that closes at once', 'port that drops: connected'],
    ['split some packets, also behind buffers', 'buffered reads: [1, 2]'],
    ['give a channel nothing between two parts', 'channel reads: [1, 3]'],
    ['keep the first packet whole', 'first reads: [8]'],
    ['take all of a write that blocks', 'blocking writes: [whole]'],
    ['take only the beginning of some other writes', 'other writes: [partial, whole]'],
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
