/** Debian's ZooKeeper 3.8.0 with the changes of Rewrite.java. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { zabsimIn } from './command.ts';
import { DEBIANS_JAR, JAVA_25, runJdk } from './java-25.ts';
import { withHost } from './shared-host.ts';

const POWER = `name: power
description: All servers lose power.
ensemble: { servers: [zk1, zk2], tickTime: 500ms }
processes: { boot: 10ms }
clients:
  app: { does: [{ every: 100ms, from: 1s, until: 3s, create: /n-, sequential: true }] }
timeline: [{ at: 3s, crash: all, power: lost, lose: all, restartAfter: 100ms }]
duration: 4s
settling: 30s
`;

const LOG = 'server/persistence/FileTxnLog';
const EPOCH = 'common/AtomicFileOutputStream';
const NO_FORCE = `${LOG}:FileChannel.force=skip`;
const NO_SYNC = `${EPOCH}:FileDescriptor.sync=skip`;
const FORCE = `${LOG}:FileChannel.force=force`;
const BY_NAME = `${LOG}:FileOutputStream.new=byName`;
const RANDOM_ACCESS = `${LOG}:FileOutputStream.new=randomAccess`;
const BY_REFERENCE = `${EPOCH}:FileOutputStream.new=openByReference`;
const WIDER_COMMIT = 'server/quorum/Leader:widen.commit=S';
const renaming = (how: string): string => `${EPOCH}:File.renameTo=${how}`;

let tools = '';
beforeAll(() => {
  tools = mkdtempSync(join(tmpdir(), 'zabsim-vendor-'));
  runJdk('javac', '-d', tools, 'test/addons/java/rounds/Rewrite.java');
  runJdk('javac', '-d', tools, 'test/addons/java/rounds/Vendor.java');
  // In a sealed jar, the classes that write files cannot be woven apart from the others.
  writeFileSync(join(tools, 'manifest'), 'Sealed: true\n');
  runJdk('jar', 'cfm', join(tools, 'vendor.jar'), join(tools, 'manifest'), '-C', tools, 'com');
  return () => rmSync(tools, { recursive: true });
});

/** Returns a class path. */
function rewritten(...changes: readonly string[]): string {
  const folder = newFolder();
  runJdk('java', '-cp', `${tools}:${DEBIANS_JAR}`, 'Rewrite', folder, ...changes);
  return `${folder}:${DEBIANS_JAR}:${join(tools, 'vendor.jar')}`;
}

const brokenBy = (changes: readonly string[], scenario = POWER): Promise<readonly string[] | undefined> =>
  withHost([rewritten(...changes)], (host) =>
    runSimulation(host.attach({ ...planOf(scenario), release: '3.8.0' }), '1', { slices: false })
      .promises.filter(isBroken)
      .map(({ name }) => name),
  );

function run(mode: '--real' | '--real-time', ...changes: readonly string[]): Promise<Ended> {
  const folder = newFolder({ 'power.yaml': POWER });
  return zabsimIn(
    { folder, javaHome: JAVA_25 },
    `run power.yaml ${mode} --json --zookeeper ${rewritten(...changes)}`,
  );
}

describe('a harmless rewrite keeps all promises', () => {
  // Each build has one rewrite of the log and one of the epoch files, because a build takes seconds.
  it.each([
    ["force in a vendor's package, and Files.move", [FORCE, renaming('move')]],
    [
      'another constructor, and method references',
      [BY_NAME, BY_REFERENCE, `${EPOCH}:FileDescriptor.sync=syncByReference`],
    ],
    ['a further parameter of a hooked method', [WIDER_COMMIT]],
    ['a RandomAccessFile, and a copy that a reader syncs', [RANDOM_ACCESS, renaming('copyAndSync')]],
    [
      'a channel without a buffer, and DSYNC',
      [`${LOG}:BufferedOutputStream.new=unbuffered`, renaming('overwriteWithSync')],
    ],
  ])('with %s', async (_, changes) => {
    expect(await brokenBy(changes)).toEqual([]);
  });

  it('with a clock as a method reference, which must expire a session on time', async () => {
    const scenario = POWER.replace(
      /timeline.*\nduration.*/,
      'timeline: [{ at: 3s, isolate: app, for: 50s }]\nduration: 60s',
    );
    expect(await brokenBy(['common/Time:System.nanoTime=clock'], scenario)).toEqual([]);
  });

  it('in real time too', async () => {
    const changes = [FORCE, RANDOM_ACCESS, BY_REFERENCE, renaming('move')];
    expect(await run('--real-time', ...changes)).toMatchObject({ status: 0 });
  });
});

describe('a wrong rewrite fits the hooks, and breaks a promise', () => {
  it.each([
    ['a further parameter of a hooked method, and no force', [WIDER_COMMIT, NO_FORCE], 'quorum-commits'],
    [
      'another constructor, and no force in the vendor’s method',
      [BY_NAME, NO_FORCE],
      'nothing-committed-lost',
    ],
    [
      'a method reference and Files.move without a sync',
      [BY_REFERENCE, renaming('move'), NO_SYNC],
      'crash-recovery',
    ],
    ['a log that is opened for appending', [`${LOG}:FileOutputStream.new=appending`], 'crash-recovery'],
    ['a copy without a sync', [renaming('copy')], 'crash-recovery'],
    ['a write in place without DSYNC', [renaming('overwrite')], 'crash-recovery'],
    [
      'a stream of the log that never flushes',
      [`${LOG}:BufferedOutputStream.new=neverFlushed`],
      'quorum-commits',
    ],
    [
      'a queue that loses votes',
      ['server/quorum/FastLeaderElection:LinkedBlockingQueue.new=losingVotes'],
      'liveness',
    ],
  ])('with %s', async (_, changes, promise) => {
    expect(await brokenBy(changes)).toContain(promise);
  });

  it('with a RandomAccessFile without a force, in real time', async () => {
    const { status, stdout } = await run('--real-time', RANDOM_ACCESS, NO_FORCE);
    expect([status, stdout]).toEqual([1, expect.stringContaining('"quorum-commits","kept":false')]);
  });
});

describe('a write that Zabsim cannot follow', () => {
  it('ends the command with status 2, the call and its place', async () => {
    const { status, stderr } = await run('--real', renaming('map'));
    expect(stderr).toMatch(
      /FileChannel\.map at com\.acme\.Vendor\.map\(Vendor\.java:\d+\) writes currentEpoch/,
    );
    expect(status).toBe(2);
  });

  it.each([
    [renaming('print'), 'new PrintWriter at com.acme.Vendor.print('],
    [renaming('link'), 'Files.createLink at com.acme.Vendor.link('],
    [`${LOG}:FileOutputStream.new=reflect`, 'a call inside FileTxnLog.append'],
  ])('is named in %s', async (change, call) => {
    await expect(brokenBy([change])).rejects.toThrow(call);
  });
});

describe('Zabsim does not fit a build', () => {
  it.each([
    ['--real', 'server/quorum/Leader:widen.commit=J', 'void commit(long)'],
    ['--real', 'server/ZKDatabase:widen.getminCommittedLog=S', 'long getminCommittedLog()'],
    ['--real', 'server/DataTree:bypass.setData', 'DataTree.setData'],
    ['--real-time', 'server/quorum/Leader:bypass.commit', 'Leader.commit'],
  ] as const)('with %s and %s, and names the method', async (mode, change, method) => {
    const { status, stderr } = await run(mode, change);
    expect(stderr).toContain('Zabsim does not fit this build');
    expect(stderr).toContain(method);
    expect(status).toBe(2);
  });
});

it('only the first command on new jars makes a run to check the hooks', async () => {
  const build = rewritten(FORCE);
  const hasRun = (): Promise<boolean | undefined> =>
    withHost([build], (host) => host.serverFolders.length > 0);
  expect([await hasRun(), await hasRun()]).toEqual([true, false]);
});
