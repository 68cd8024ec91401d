/** Released jars under a number that Zabsim doesn't know stand for a release that came out after it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { defined } from '../../../../protocol/assert.ts';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { changedDefaults } from '../../../../scenarios/addons/java/servers/read-defaults.ts';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { findJars } from '../../../../sim/addons/java/servers/installation.ts';
import { builtOnce } from '../../../support/built-once.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { runJdk } from './java-25.ts';

async function jarsOfRelease(release: string) {
  return (await findJars([release], new Cache(newFolder())))[0];
}

/** A folder with a copy of one class of 3.10.0, in which a text is replaced by another of the same length. */
async function edited(name: string, text: string, replacement: string): Promise<string> {
  const jar = (await jarsOfRelease('3.10.0')).entries.find((path) => path.endsWith('zookeeper-3.10.0.jar'));
  const entry = `org/apache/zookeeper/${name}.class`;
  return builtOnce(['edited', name, replacement], (folder) => {
    runJdk('jar', '--extract', '--file', defined(jar, 'the jar of 3.10.0'), '--dir', folder, entry);
    const file = join(folder, entry);
    writeFileSync(file, readFileSync(file, 'latin1').replaceAll(text, replacement), 'latin1');
  });
}

/** The class path of 3.10.0, whose servers report this version instead. */
const relabelled = async (label: string): Promise<string> =>
  `${await edited('Version', '3.10.0', label)}:3.10.0`;

/** A container that never gets a child. 3.10.0 deletes it after five minutes, and 3.9.7 keeps it. */
const container = (exists: boolean, settings = '', timeline = '[]'): string => `
ensemble: { servers: 1, containerCheckInterval: 10s, ${settings} }
clients: { app: { session: 40s, does: [{ at: 8s, create: /locks, container: true }] } }
timeline: ${timeline}
duration: 330s
expect: [{ znode: /locks, exists: ${exists} }]`;

async function zabsim(line: string, disk: Record<string, string> = {}) {
  const { status, stdout, stderr } = await commandInFolder(line.split(' '), { disk });
  return { status, stdout, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

const run = (scenario: string, ...jars: readonly string[]) =>
  zabsim(`run a.yaml --seed 1 --real ${jars.map((one) => `--zookeeper ${one}`).join(' ')}`, {
    'a.yaml': scenario,
  });

describe('the defaults that Zabsim reads from jars', () => {
  it.each([
    ['3.9.7', '3.9.8', {}],
    ['3.10.0', '3.10.1', {}],
    ['3.10.0', '3.9.8', { containerMaxNeverUsedIntervalMs: 300_000 }],
    ['3.9.7', '3.10.1', { containerMaxNeverUsedIntervalMs: 0 }],
  ])('of %s, if it were called %s, differ in %j', async (release, label, expected) => {
    const [cache, { signal }] = [new Cache(newFolder()), new AbortController()];
    expect(await changedDefaults(await jarsOfRelease(release), label, cache, signal)).toEqual(expected);
  });
});

describe('real servers of 3.10.0', () => {
  it.each([
    ['delete an unused container by default', container(false)],
    [
      'keep an unused container if the scenario says 0s',
      container(true, 'containerMaxNeverUsedInterval: 0s'),
    ],
  ])('%s', async (_, scenario) => {
    expect(await run(scenario, '3.10.0')).toMatchObject({ status: 0 });
  });
});

describe('jars that Zabsim does not know', () => {
  it('are checked against their own defaults, which the report names', async () => {
    const { status, text } = await run(container(false), await relabelled('3.9.88'));
    expect(text).toMatch(/3\.9\.88 has new defaults.*containerMaxNeverUsedInterval: 5m/);
    expect(status).toBe(0);
  });

  it('are checked against their own defaults after an upgrade', async () => {
    const upgrade = container(false, '', '[{ at: 1s, restart: zk1, release: 3.9.88 }]');
    expect(await run(upgrade, '3.9.7', await relabelled('3.9.88'))).toMatchObject({ status: 0 });
  });

  it('get a setting that the scenario states, even at the default of the nearest release', async () => {
    const kept = container(true, 'containerMaxNeverUsedInterval: 0s');
    expect(await run(kept, await relabelled('3.9.88'))).toMatchObject({ status: 0 });
  });

  it('are reported as different, without blame, if only they miss an expectation', async () => {
    const { status, text } = await run(container(true), await relabelled('3.9.88'));
    expect(text).toMatch(
      /^✘ ZooKeeper 3\.9\.88 differs from 3\.9\.7 in `\/locks .*`: a defect or a new rule\./,
    );
    expect(status).toBe(1);
  });

  it('are reported as different, without blame, if only they break a promise', async () => {
    // With another name for the property, Zabsim can't find the new default, and the checker keeps the old rule.
    const renamed = await edited(
      'server/ContainerManager',
      'maxNeverUsedIntervalMs',
      'maxNeverFilledPeriodMs',
    );
    const scenario = container(false).replace(/^expect.*/m, '');
    const { status, text } = await run(scenario, `${renamed}:${await relabelled('3.9.88')}`);
    expect(text).toMatch(
      /^✘ ZooKeeper 3\.9\.88 differs from 3\.9\.7 in `atomicity`: a defect or a new rule\./,
    );
    expect(text).not.toMatch(/Data lost|report it/);
    expect(status).toBe(1);
  });

  it('keep the usual report of a failure that the known jars have too', async () => {
    const missed = 'ensemble: { servers: 1 }\nduration: 3s\nexpect: [{ znode: /b, exists: true }]';
    const { text } = await run(missed, await relabelled('3.9.88'));
    expect(text).toMatch(/^✘ The run missed .* The same round fails on 3\.9\.7 too\./);
  });
});

describe('downtime --to-release --real', () => {
  const DISK = {
    'zoo.cfg':
      'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\nautopurge.purgeInterval=1\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n',
  };
  const upgrade = async (words: string): Promise<unknown> =>
    JSON.parse((await zabsim(`downtime zoo.cfg --seeds 1..1 --real --json ${words}`, DISK)).stdout);
  const SAFE = {
    verdict: 'safe',
    given: { real: [{ leader: 'zk1' }, { leader: 'zk2' }, { leader: 'zk3' }] },
  };

  it('fetches the jars of both releases if none are given', async () => {
    expect(await upgrade('--to-release 3.10.0')).toMatchObject({ ...SAFE, realRelease: '3.9.7' });
  });

  it('rehearses the upgrade to jars that Zabsim does not know', async () => {
    const jars = `--zookeeper 3.9.7 --zookeeper ${await relabelled('3.11.0')}`;
    expect(await upgrade(`--to-release 3.11.0 ${jars}`)).toMatchObject({ ...SAFE, toRelease: '3.11.0' });
  });
});
