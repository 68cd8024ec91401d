import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { sid } from '../../../../../protocol/ids.ts';
import { NEWEST } from '../../../../../protocol/release/versions.ts';
import { jarFor, realRefusals } from '../../../../../sim/addons/java/plan/real-refusals.ts';
import { Launcher } from '../../../../../sim/addons/java/servers/launcher.ts';
import { hostsFile, systemProperties, zooCfg } from '../../../../../sim/addons/java/servers/server-files.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';

const scenario = (ensemble: string, rest = ''): string =>
  `name: test\ndescription: A test.\nensemble: { ${ensemble} }\nclients: { alice: { does: [{ create: /a }] } }\nduration: 10s\n${rest}`;
const THREE = 'servers: [zk1, zk2, zk3]';

describe('the configuration of a real server', () => {
  it('has the members and settings of a zoo.cfg, and none of its folders or other ports', () => {
    const lines = [
      'tickTime=300',
      'initLimit=7',
      'syncLimit=3',
      'dataDir=/var/lib/zookeeper',
      'dataLogDir=/logs',
      'clientPort=2181',
      'admin.serverPort=8080',
      ...[1, 2, 3].map((n) => `server.${n}=10.0.0.${n}:2888:3888`),
    ];
    const { ensemble } = planOf(scenario('config: zoo.cfg'), { 'zoo.cfg': lines.join('\n') });
    const text = zooCfg(ensemble, sid(2));
    expect(text.split('\n')).toEqual(
      expect.arrayContaining([
        'dataDir=data',
        'tickTime=300',
        'syncLimit=3',
        'server.3=10.0.0.3:2888:3888:participant',
      ]),
    );
    expect(text).not.toMatch(/\/var|\/logs|8080/);
  });

  it.each([
    ['snapCount: 100', 'zookeeper.snapCount=100'],
    ['preAllocSize: 2MiB', 'zookeeper.preAllocSize=2048'],
    ['skipACL: true', 'zookeeper.skipACL=yes'],
  ])('has %s as the property %s', (setting, property) => {
    expect(systemProperties(planOf(scenario(`${THREE}, ${setting}`)).ensemble)).toContain(property);
  });

  it.each([
    ['servers: [zk1]', true],
    ['servers: [zk1, { name: zk2, role: observer }]', false],
    [THREE, true],
  ])('of %s has standaloneEnabled=%s', (servers, value) => {
    expect(zooCfg(planOf(scenario(servers)).ensemble, sid(1))).toContain(`standaloneEnabled=${value}\n`);
  });

  it('resolves every name to loopback', () => {
    expect(hostsFile(['zk.example.org', '10.0.0.1', '[::1]', 'localhost'])).toBe(
      '127.0.0.1 localhost\n127.1.0.1 zk.example.org\n',
    );
  });
});

describe('real servers', () => {
  it.each([
    [
      THREE,
      'timeline: [{ at: 1s, crash: leader }, { at: 2s, clock: zk1, step: 1s }]',
      ['timeline', 1],
      'same clock',
    ],
    [THREE, 'timeline: [{ at: 1s, crash: zk1, afterEffects: 2 }]', ['timeline', 0], 'cannot be counted'],
    [
      THREE,
      'timeline: [{ at: 1s, crash: zk1 }, { at: 2s, restart: zk1, release: 3.9.4 }]',
      ['timeline', 1],
      '--zookeeper',
    ],
    [THREE, 'timeline: [{ when: { event: ignored }, crash: zk1 }]', ['timeline', 0], 'the event ignored'],
    [THREE, 'expect: [{ live: true }, { event: reloaded, times: 0 }]', ['expect', 1], 'the event reloaded'],
    [`${THREE}, purgeInterval: 5s`, '', ['ensemble', 'purgeInterval'], 'whole hours'],
    [`${THREE}, localSessionsEnabled: true`, '', ['ensemble', 'localSessionsEnabled'], 'came with 3.5.0'],
    ['servers: [zk1, { name: zk2, role: observer }]', '', ['ensemble'], 'two voters'],
  ])('of 3.4.14 refuse %s with %s', (ensemble, rest, path, reason) => {
    expect(realRefusals(planOf(scenario(ensemble, rest)), ['3.4.14'])).toEqual([
      { path, reason: expect.stringContaining(reason) as string },
    ]);
  });

  it.each([
    ['3.19.0', ['3.18.0', '3.19.0'], 1],
    [NEWEST, ['3.19.0', NEWEST], 1],
    [NEWEST, ['3.19.0'], 0],
    ['3.9.5', ['3.8.4', '3.9.6'], -1],
    ['3.9.4', ['3.8.4', '3.9.6'], -1],
  ])('that restart as %s take from %j the jars at %i', (release, jars, index) => {
    expect(jarFor(release, jars)).toBe(index);
  });

  it.each([
    ['30m', '', []],
    ['720h', '', []],
    ['43201m', '', [['ensemble', 'purgeInterval']]],
    ['30m', 'release: 3.9.7', [['ensemble', 'purgeInterval']]],
    ['30m', 'release: 3.9.7, settings: { purgeInterval: 1h }', []],
    ['1h', 'settings: { purgeInterval: 5s }', []],
    ['1h', 'release: 3.9.7, settings: { purgeInterval: 5s }', [['timeline', 0]]],
  ])('of 3.10.0 with purgeInterval %s and a restart with `%s` refuse %j', (interval, restart, paths) => {
    const timeline = `timeline: [{ at: 2s, restart: zk1, ${restart} }]`;
    const plan = planOf(scenario(`${THREE}, purgeInterval: ${interval}`, timeline));
    expect(realRefusals(plan, ['3.10.0', '3.9.7']).map(({ path }) => path)).toEqual(paths);
  });

  it.each([
    ['2h', '2'],
    ['90m', '5400000ms'],
  ])('get purgeInterval %s as autopurge.purgeInterval=%s', (interval, value) => {
    const { ensemble } = planOf(scenario(`${THREE}, purgeInterval: ${interval}`));
    expect(zooCfg(ensemble, sid(1))).toContain(`autopurge.purgeInterval=${value}\n`);
  });

  it('refuse a host that would add a line to their zoo.cfg', () => {
    const plan = planOf(scenario(THREE));
    const servers = plan.ensemble.servers.map((server) => ({
      ...server,
      host: 'zk\ndataDir=/var/lib/zookeeper',
    }));
    const [refusal] = realRefusals({ ...plan, ensemble: { ...plan.ensemble, servers } }, ['3.8.0']);
    expect(refusal?.reason).toContain('is not a host name');
  });

  it('carry out a wrong clock only in lockstep', () => {
    const plan = planOf(scenario(THREE, 'timeline: [{ at: 1s, clock: zk1, step: 5s }]'));
    expect(realRefusals(plan, ['3.8.0'], true)).toEqual([]);
    expect(realRefusals(plan, ['3.8.0'], false)).toMatchObject([{ path: ['timeline', 0] }]);
  });
});

describe('the launcher', () => {
  afterEach(() => void vi.unstubAllEnvs());

  const jdk = (version: string): string =>
    newFolder({ 'bin/java': '', 'bin/javac': '', release: `JAVA_VERSION="${version}"` });

  it('refuses a JDK before 25, and says where it is', async () => {
    const home = jdk('21.0.4');
    vi.stubEnv('JAVA_HOME', home);
    vi.stubEnv('JAVA_25_HOME', home);
    await expect(Launcher.open(['zookeeper.jar'])).rejects.toThrow(
      `Real servers need a JDK 25, but JAVA_25_HOME is ${home}, which has Java 21.0.4;`,
    );
  });

  it('names a path that does not exist', async () => {
    const home = jdk('25');
    vi.stubEnv('JAVA_25_HOME', home);
    vi.stubEnv('ZOOKEEPER_HOME', join(home, 'zookeeper'));
    await expect(Launcher.open([])).rejects.toThrow(`${join(home, 'zookeeper')} does not exist`);
  });
});
