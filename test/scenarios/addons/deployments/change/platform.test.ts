/** What `downtime --to` concludes from the files and the statement, without a run. */
import * as fc from 'fast-check';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { type Change, loadChange } from '../../../../../scenarios/addons/deployments/change/change.ts';
import { nameOfChange } from '../../../../../scenarios/addons/deployments/change/gaps.ts';
import { honoursMaxUnavailable } from '../../../../../scenarios/addons/deployments/change/platform/kubernetes-releases.ts';
import { namesOfStopped } from '../../../../../scenarios/addons/deployments/change/platform/stops.ts';
import { review } from '../../../../../scenarios/addons/deployments/change/review.ts';
import { givenProcedure } from '../../../../../scenarios/addons/deployments/change/procedures.ts';
import { loadStatement } from '../../../../../scenarios/addons/deployments/change/statement.ts';
import { BadInput } from '../../../../../scenarios/io/errors.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { type Changes, compose, type Fields, manifest, objectOf, POD_LINES } from '../read/files.ts';
import { gapsOf } from './changes.ts';

type Disk = string | Readonly<Record<string, string>>;

/** Each side is a folder. A text is its only file. */
function stated(before: Disk, after: Disk, statement?: Fields): Change {
  const [old = '', next = ''] = [before, after].map((disk) =>
    newFolder(typeof disk === 'string' ? { 'zk.yaml': disk } : disk),
  );
  const path = statement && join(newFolder({ statement: stringify(statement) }), 'statement');
  return loadChange(old, next, { statement: path });
}

function errorsOf(change: Change): string {
  const { mistakes, hurdles } = review(change);
  return [...mistakes, ...hurdles].map(({ message }) => message).join();
}

const IN_TURN = { restarts: 'oneAtATime' };
const ofFirst =
  (keys: Fields, others: Fields = {}) =>
  (id: number): Fields =>
    id === 1 ? keys : others;
const withServices = (text: string, more: Fields, rest: Fields = {}): string =>
  stringify({ services: { ...(parse(text) as { services: Fields }).services, ...more }, ...rest });

describe('Compose stops', () => {
  const restarts = { depends_on: { zk1: { condition: 'service_started', restart: true } } };

  it.each<[string, Fields, readonly string[]]>([
    ['only the changed server', { depends_on: ['zk1'] }, ['zk1']],
    ['those that restart with it', restarts, ['zk3', 'zk2', 'zk1']],
    ['those with a link to it', { links: ['zk1'] }, ['zk3', 'zk2', 'zk1']],
  ])('%s', (_, others, names) => {
    const change = stated(
      compose({}, ofFirst({}, others)),
      compose({}, ofFirst({ restart: 'always' }, others)),
    );
    expect(namesOfStopped(change)).toEqual(names);
  });

  it('all servers of a changed network, whatever the team states', () => {
    const change = stated(compose(), `${compose()}networks: { default: { internal: true } }`, IN_TURN);
    expect([namesOfStopped(change).length, givenProcedure(change).id]).toEqual([3, 'compose']);
  });

  it('a server whose variable in .env has changed', () => {
    const withPort = (port: number) => ({
      'zk.yaml': compose({}, ofFirst({ ports: ['${PORT}:2181'] })),
      '.env': `PORT=${port}`,
    });
    const change = stated(withPort(2181), withPort(2182));
    expect([namesOfStopped(change), gapsOf(change)]).toEqual([['zk1'], 'the change of ports of a server']);
  });
});

describe('nothing is run', () => {
  const mounting = (text: string) => ({
    'zk.yaml': compose({}, { volumes: ['./jaas.conf:/jaas.conf'] }),
    'jaas.conf': text,
  });
  const withTick = (tick: string): string =>
    manifest({
      container: { envFrom: [{ configMapRef: { name: 'env' } }] },
      others: [objectOf('ConfigMap', 'env', { data: { ZOO_TICK_TIME: tick } })],
    });
  const ownImage = manifest({ container: { image: 'example/zookeeper:1', command: undefined } });

  it.each<[string, Disk, Disk, boolean]>([
    ['for a comment', compose(), `# Ours.\n${compose()}`, true],
    ['for a comment, also if the zoo.cfg is unknown', ownImage, `# Ours.\n${ownImage}`, true],
    ['unless a mounted file changes', mounting('a'), mounting('b'), false],
    ['unless a ConfigMap gives another setting', withTick('1000'), withTick('2000'), false],
  ])('%s', (_, before, after, isIdle) => {
    const found = review(stated(before, after));
    expect(found.isIdle).toBe(isIdle);
    expect(isIdle ? found.notRehearsed : []).toEqual([]);
  });

  it('but a difference in any file of the folder is named', () => {
    const withPolicy = (spec: Fields) => ({
      'zk.yaml': manifest(),
      'z.yaml': stringify(objectOf('NetworkPolicy', 'deny', { spec })),
    });
    expect(gapsOf(stated(withPolicy({ ingress: [{}] }), withPolicy({ ingress: [] })))).toContain(
      'NetworkPolicy',
    );
  });
});

describe('a new container cannot start', () => {
  const range = objectOf('LimitRange', 'cap', {
    spec: { limits: [{ type: 'Container', max: { memory: '3Gi' } }] },
  });
  const limited = (memory: string): string =>
    manifest({ others: [range], container: { resources: { limits: { memory } } } });
  const withKey = (data: Fields, more: Fields = {}): string =>
    manifest({
      env: [{ name: 'TZ', valueFrom: { configMapKeyRef: { name: 'common', key: 'zone', ...more } } }],
      others: [objectOf('ConfigMap', 'common', { data })],
    });
  const METRICS =
    'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
  const withAgent = (ZOO_CFG_EXTRA: string): string =>
    compose({ SERVER_JVMFLAGS: '-javaagent:/jmx_prometheus.jar=7000:/rules.yaml', ZOO_CFG_EXTRA });
  const checked = (words: string, condition = 'service_healthy'): string =>
    withServices(
      compose(
        { ZOO_4LW_COMMANDS_WHITELIST: words },
        { healthcheck: { test: 'echo ruok | nc localhost 2181 | grep imok' } },
      ),
      { broker: { image: 'broker:1', depends_on: { zk1: { condition } } } },
    );
  const published = (port: (id: number) => number): string =>
    compose({}, (id) => ({ ports: [`${port(id)}:2181`] }));
  const volumes = (text: string): string =>
    `${text}volumes: { data1, data2, data3, log1, log2, log3, one, two }`;

  it.each([
    ['LimitRange cap forbids', limited('2Gi'), limited('4Gi'), limited('3072Mi')],
    [
      'lacks the key zone',
      withKey({ zone: 'UTC' }),
      withKey({ other: 'a' }),
      withKey({ other: 'a' }, { optional: true }),
    ],
    [
      'the metrics need port 7000',
      withAgent(''),
      withAgent(METRICS),
      withAgent(`${METRICS} metricsProvider.httpPort=7001`),
    ],
    ['healthcheck of zk1 always fails', checked('ruok'), checked('mntr'), checked('mntr', 'service_started')],
    ['published twice', compose(), published(() => 2181), published((id) => 2180 + id)],
    [
      'No snapshot found',
      volumes(compose()),
      volumes(compose().replace('data3', 'one')),
      volumes(compose().replace('data3', 'one').replace('log3', 'two')),
    ],
    ['tickTime', compose(), compose({ ZOO_TICK_TIME: '2s' }), compose({ ZOO_TICK_TIME: 2000 })],
    ['second ensemble', `name: a\n${compose()}`, `name: b\n${compose()}`, `name: a\n${compose()}`],
    [
      'second ensemble',
      manifest().replace('StatefulSet', 'ReplicationController'),
      manifest(),
      manifest().replace('StatefulSet', 'ReplicationController'),
    ],
    ['second ensemble', manifest(), manifest().replaceAll(/\bzk\b/g, 'keeper'), manifest()],
  ])('with "%s", unlike a similar one', (message, before, after, similar) => {
    expect(errorsOf(stated(before, after))).toContain(message);
    expect(errorsOf(stated(before, similar))).toBe('');
  });

  it('for all that is known, if a quota counts its resources', () => {
    const withQuota = (memory: string): string =>
      manifest({
        others: [objectOf('ResourceQuota', 'team', {})],
        container: { resources: { limits: { memory } } },
      });
    expect(gapsOf(stated(withQuota('2Gi'), withQuota('3Gi')))).toContain('ResourceQuota team');
  });
});

describe('with one restart at a time, the others lose a server', () => {
  const renamed = compose().replaceAll('zk1', 'first');

  it.each([
    ['that gets another name', renamed, 'leads nowhere'],
    [
      'unless it keeps the old one as an alias',
      renamed.replace('first:\n', '$&    networks: { default: { aliases: [zk1] } }\n'),
      '',
    ],
    ['that moves to another network', compose({}, { networks: ['own'] }), 'shares no network'],
    ['unless it stays in the old one too', compose({}, { networks: ['default', 'own'] }), ''],
  ])('%s', (_, after, message) => {
    expect(
      /leads nowhere|shares no network/.exec(errorsOf(stated(compose(), after, IN_TURN)))?.[0] ?? '',
    ).toBe(message);
  });
});

describe('clients that keep their connect strings', () => {
  const published = (first: number): string => compose({}, (id) => ({ ports: [`${first + id}:2181`] }));
  const withService = (port: number): string =>
    manifest({
      others: [
        objectOf('Service', 'clients', {
          spec: { selector: { app: 'zk' }, ports: [{ port, targetPort: 2181 }] },
        }),
      ],
    });

  it.each([
    [published(2180), published(3180)],
    [withService(2181), withService(2182)],
  ])('lose a port that moves, and Zabsim asks for that statement', (before, after) => {
    expect(errorsOf(stated(before, after, { clients: 'unchanged' }))).toContain('no longer passes');
    const { hurdles, words } = review(stated(before, after));
    expect([hurdles, words.join()]).toEqual([[], expect.stringContaining('clients: unchanged')]);
  });
});

describe('a stated zoo.cfg', () => {
  const own = ({ container, ...rest }: Changes = {}): string =>
    manifest({
      ...rest,
      container: { image: 'example/zookeeper:1', command: ['start', '--heap=1G'], ...container },
    });
  const zooCfg = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'dataDir=/data', ...POD_LINES].join('\n');
  const statement = { zooCfg, release: '3.8.4' };
  const slower = own({ pod: { terminationGracePeriodSeconds: 60 } });

  it('is asked for, together with the release', () => {
    expect(review(stated(own(), slower)).words.map((line) => line.replace(/:.*/, ''))).toEqual([
      'zooCfg',
      'release',
    ]);
    expect(review(stated(own(), slower, { zooCfg })).words.join()).toMatch(/^release:/);
  });

  it('covers a change beside the script', () => {
    expect(gapsOf(stated(own(), slower, statement))).toBe('');
  });

  it.each<[string, Changes]>([
    ['command', { container: { command: ['start', '--heap=2G'] } }],
    ['the variable TZ', { env: [{ name: 'TZ', value: 'UTC' }] }],
    ['the image', { container: { image: 'example/zookeeper:2' } }],
    ['this file has 5', { set: { replicas: 5 } }],
  ])('does not cover a change of the script or its inputs: %s', (gap, changes) => {
    expect(gapsOf(stated(own(), own(changes), statement))).toContain(gap);
  });

  it('covers another image if the team names both', () => {
    const images = { 'example/zookeeper:1': '3.8.3', 'example/zookeeper:2': '3.8.4' };
    const change = stated(own(), own({ container: { image: 'example/zookeeper:2' } }), { zooCfg, images });
    expect([gapsOf(change), change.before.release, change.after.release]).toEqual(['', '3.8.3', '3.8.4']);
  });

  it('covers an upgrade of a known image, whose script stands in the file', () => {
    const scripted = (image: string): string =>
      own({ container: { image, command: ['sh', '-c', 'make > /conf/zoo.cfg'] } });
    expect(gapsOf(stated(scripted('zookeeper:3.8.3'), scripted('zookeeper:3.8.4'), { zooCfg }))).toBe('');
  });

  it('may have a syncLimit of an hour, because no server falls silent', () => {
    const patient = { ...statement, zooCfg: zooCfg.replace('syncLimit=5', 'syncLimit=2000') };
    expect(stated(own(), slower, patient).after.ensemble.syncLimit).toBe(2000);
  });

  it('is given to named workloads in several files', () => {
    const split = (text: string) => ({
      'a.yaml': text.replace('replicas: 3', 'replicas: 2'),
      'b.yaml': text.replace('replicas: 3', 'replicas: 1').replaceAll('name: zk\n', 'name: other\n'),
    });
    const both = { ...statement, zooCfg: zooCfg.replace('zk-2', 'other-0'), servers: ['zk', 'other'] };
    const change = stated(split(own()), split(slower), { ...both, ...IN_TURN });
    expect(namesOfStopped(change)).toEqual(['other-0', 'zk-1', 'zk-0']);
    // The team has no say between the two pods of one set.
    expect(givenProcedure(change).id).toBe('workloads');
  });

  it('does not replace one that Zabsim derives', () => {
    const change = stated(
      manifest(),
      manifest({ env: [{ name: 'ZOO_TICK_TIME', value: '3000' }] }),
      statement,
    );
    expect(change.after.ensemble.tickTime).toBe(3000);
  });

  it('is given to the services that the team names', () => {
    const built = (restart: string): string => compose({}, { image: undefined, build: '.', restart });
    const lines = zooCfg.replace(/zk-(\d)\.peers/g, (_, index: string) => `zk${Number(index) + 1}`);
    const change = stated(built('no'), built('always'), {
      ...statement,
      zooCfg: lines,
      servers: ['zk1', 'zk2', 'zk3'],
    });
    expect([gapsOf(change), namesOfStopped(change)]).toEqual(['', ['zk3', 'zk2', 'zk1']]);
  });
});

describe('the team can cover', () => {
  it('a part that is not read, but not its change', () => {
    const harmless = ['the variable `VENDOR`'];
    const [before, after] = [compose({ VENDOR: 'a' }), compose({ VENDOR: 'a' }, { restart: 'always' })];
    expect(parse(review(stated(before, after)).words.join('\n'))).toEqual({ harmless });
    expect(gapsOf(stated(before, after, { harmless }))).toBe('');
    expect(gapsOf(stated(before, compose({ VENDOR: 'b' }), { harmless }))).toBe(
      'the change of the variable VENDOR',
    );
  });

  it('a probe that is not read, but not its change', () => {
    const probed = (program: string, timeoutSeconds = 1): string =>
      manifest({ container: { readinessProbe: { exec: { command: [program] }, timeoutSeconds } } });
    const probes = { readiness: 'serving' };
    expect(gapsOf(stated(probed('ready'), probed('ready', 2), { probes }))).toBe('');
    expect(gapsOf(stated(probed('ready'), probed('other'), { probes }))).toContain('exec.command');
    expect(
      gapsOf(stated(probed('ready'), probed('ready', 2), { harmless: ['the readinessProbe'] })),
    ).toContain('not read');
  });

  it('two builds of an image, with the line that the report prints', () => {
    const after = compose({}, { image: 'zookeeper:3.9.3-jre-17' });
    const printed = parse(review(stated(compose(), after)).words.join('\n')) as Fields;
    expect([Object.keys(printed), gapsOf(stated(compose(), after, printed))]).toEqual([['images'], '']);
  });

  it('one change that it has reviewed, and no other', () => {
    const reviewed = nameOfChange(stated(compose(), compose({}, { user: 'a' })));
    expect(gapsOf(stated(compose(), compose({}, { user: 'a' }), { reviewed }))).toBe('');
    expect(gapsOf(stated(compose(), compose({}, { user: 'b' }), { reviewed }))).toContain('user');
  });
});

describe('a file with an error', () => {
  const withTick = (value: string, podManagementPolicy: string, ...more: readonly Fields[]): string =>
    manifest({ env: [{ name: 'ZOO_TICK_TIME', value }, ...more], set: { podManagementPolicy } });

  it.each([
    ['Parallel', ''],
    ['OrderedReady', 'Kubernetes does not replace it'],
  ])('is repaired in a set that is %s, with the error %j', (policy, error) => {
    const change = stated(withTick('2s', policy), withTick('2000', policy));
    expect([gapsOf(change), errorsOf(change).replace(/.*, /, '')]).toEqual(['', error]);
  });

  it('is repaired by a client port in each server line', () => {
    expect(gapsOf(stated(compose().replaceAll(';2181', ''), compose()))).toBe('');
  });

  it('is no repair if another setting changes too', () => {
    const after = withTick('2000', 'Parallel', { name: 'ZOO_SYNC_LIMIT', value: '1' });
    expect(gapsOf(stated(withTick('2s', 'Parallel'), after))).toContain(
      'the restart of the servers, because',
    );
  });
});

it.each([
  ['1.34.3', false],
  ['1.35', undefined],
  ['1.35.3', true],
  ['1.35.4', false],
  ['1.37', true],
])('Kubernetes %s honours maxUnavailable: %s', (kubernetes, honours) => {
  expect(honoursMaxUnavailable({ kubernetes })).toBe(honours);
});

describe('a statement', () => {
  const load = (text: string) => loadStatement('file', { read: () => ({ ok: true, text }), list: () => [] });
  const problemOf = (text: string): string => {
    try {
      return JSON.stringify(load(text));
    } catch (error) {
      if (!(error instanceof BadInput)) throw error;
      return error.problems
        .map(({ line, message, suggestion }) => `${line}: ${message} ${suggestion}`)
        .join();
    }
  };

  it.each([
    ['kubernetes: 1.30', '1.30'],
    ['kubernetes: v1.34.3-eks-1', '1.34.3'],
  ])('with `%s` has the release %s', (text, release) => {
    expect(load(text).kubernetes).toBe(release);
  });

  it.each([
    ['restart: oneAtATime', /^1: .* restarts$/],
    ['outage: 5s\nrelease: newest', /^2: this is no release/],
    ['pause: 5s', /^1: a pause lies between/],
  ])('with %j is refused at its place', (text, problem) => {
    expect(problemOf(text)).toMatch(problem);
  });

  it('is read or refused, whatever its text is', async () => {
    const key = fc.constantFrom(
      'restarts',
      'pause',
      'kubernetes',
      'release',
      'images',
      'zooCfg',
      'probes',
      'harmless',
    );
    const texts = fc.oneof(
      fc.string(),
      fc.dictionary(key, fc.jsonValue({ maxDepth: 2 })).map((data) => stringify(data)),
    );
    await fc.assert(fc.property(texts, (text) => problemOf(text) !== ''));
  });
});
