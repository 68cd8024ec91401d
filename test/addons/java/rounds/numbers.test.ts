/** Releases that are given by their numbers. Their jars come through the Maven of this machine. */
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { findJars } from '../../../../sim/addons/java/servers/installation.ts';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';
import { unwrapped, zabsimIn } from './command.ts';
import { DEBIANS_JAR, JAVA_25 } from './java-25.ts';

const WRITES = `ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients:
  app: { session: 10s, does: [{ at: 2s, create: /a }, { at: 11s, set: /a, data: b }] }
duration: 12s
`;
const UPGRADE = `${WRITES}timeline:
  - { at: 3s, restart: zk1, release: 3.9.4 }
  - { at: 5s, restart: zk2, release: 3.9.4 }
  - { at: 7s, restart: zk3, release: 3.9.4 }
expect: [{ answers: ok, to: set, times: 1 }]
`;
const DISK = { 'writes.yaml': WRITES, 'upgrade.yaml': UPGRADE };

const zabsim = (words: string, disk: Readonly<Record<string, string>> = {}): Promise<Ended> =>
  zabsimIn({ folder: newFolder({ ...DISK, ...disk }), javaHome: JAVA_25 }, words);

const jarsOf = async (path: string): Promise<readonly string[]> =>
  (await findJars([path], new Cache(newFolder())))[0].entries;

describe('the number of a release', () => {
  it('runs the first example on 3.4.13, and stays in the printed command', async () => {
    const { status, stdout } = await zabsim('run first --real --zookeeper 3.4.13');
    expect(stdout).toMatch(/^ +Runs +Real servers, ZooKeeper 3\.4\.13/m);
    expect(stdout).toContain('zabsim run first --seed 1 --real --zookeeper 3.4.13 ');
    expect(status).toBe(0);
  });

  it('gives the jars of a rolling upgrade', async () => {
    const refused = await zabsim('run upgrade.yaml --real');
    const [, more = ''] = /Add (--zookeeper 3\.9\.4)/.exec(refused.stderr) ?? [];
    expect(refused.status).toBe(2);
    const { stdout } = await zabsim(`run upgrade.yaml --real --zookeeper ${DEBIANS_JAR} ${more}`);
    expect(unwrapped(stdout)).toMatch(/^[✔!] .* Real servers, ZooKeeper 3.8.0 and 3.9.4: in the only round/);
    expect(unwrapped(stdout)).toContain('No lost writes');
  });

  it('is the same build as its jars when it is the baseline', async () => {
    const jars = (await jarsOf('3.9.4')).join(':');
    const { stderr } = await zabsim(`fuzz --real --zookeeper ${jars} --baseline 3.9.4`);
    expect(stderr).toContain('--baseline: 3.9.4 has the same classes');
  });

  it('can be a part of a class path', async () => {
    const patched = newFolder();
    const [first, second = ''] = await jarsOf(`${patched}:3.9.4`);
    expect([first, basename(second)]).toEqual([patched, 'zookeeper-3.9.4.jar']);
  });

  it('gives way to a folder with that name', async () => {
    const { status, stderr } = await zabsim('run writes.yaml --real --zookeeper 3.9.4', {
      '3.9.4/empty': '',
    });
    expect([status, stderr]).toEqual([2, expect.stringContaining("3.9.4 has no jar of ZooKeeper's server")]);
  });
});

it.each([
  ['metrics-core', '--real'],
  ['snappy-java', '--real-time'],
  ['zookeeper-jute', '--real'],
])('a class path without %s is refused with that name under %s', async (name, mode) => {
  const jars = (await jarsOf('3.9.4')).filter((jar) => !basename(jar).startsWith(name));
  const { status, stdout, stderr } = await zabsim(`run writes.yaml ${mode} --zookeeper ${jars.join(':')}`);
  expect(stderr).toMatch(new RegExp(`lacks the jar ${name}, .* --zookeeper 3\\.9\\.4\\.`));
  expect([status, stdout]).toEqual([2, '']);
});
