/** What `check` and `downtime --to` say of probes and health checks, of moved files and of lost writes. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { type Change, loadChange } from '../../../../../scenarios/addons/deployments/change/change.ts';
import { namesOfStopped } from '../../../../../scenarios/addons/deployments/change/platform/stops.ts';
import { review } from '../../../../../scenarios/addons/deployments/change/review.ts';
import { objectionOf } from '../../../../../scenarios/format/zoo-cfg/objections.ts';
import { commandInFolder, newFolder } from '../../../../support/reports/real-command-line.ts';
import {
  compose,
  exec,
  type Fields,
  findingsIn,
  inBash,
  manifest,
  objectOf,
  RUOK,
  serverLines,
  told,
} from '../read/files.ts';
import { cfg, changeOf } from './changes.ts';

/** The errors, and then what is not rehearsed, each after `?`. */
function findingsOf(change: Change): string {
  const { mistakes, hurdles, notRehearsed } = review(change);
  return [
    ...[...mistakes, ...hurdles].map(({ message }) => message),
    ...notRehearsed.map((gap) => `? ${gap}`),
  ].join('\n');
}

const withService = (text: string, app: Fields): string =>
  stringify({
    services: { ...(parse(text) as { services: Fields }).services, app: { image: 'app:1', ...app } },
  });

const AWAITS = { depends_on: { zk1: { condition: 'service_healthy' } } };
const ALL_WORDS = { ZOO_4LW_COMMANDS_WHITELIST: '*' };
const ASKS_RUOK = 'echo ruok | nc localhost 2181 | grep imok';
const NETTY = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';
const SWARM = { deploy: { placement: { constraints: ['node.role == worker'] } } };

const unawaited = (test: string, env: Fields = {}, rest: Fields = {}): string =>
  compose({ ...ALL_WORDS, ...env }, { healthcheck: { test }, ...rest });
const awaited = (test: string, env?: Fields, rest?: Fields): string =>
  withService(unawaited(test, env, rest), AWAITS);

const FEW_WORDS = { ZOO_4LW_COMMANDS_WHITELIST: 'conf' };
const NO_ADMIN = { ZOO_ADMINSERVER_ENABLED: 'false' };
const extra = (ZOO_CFG_EXTRA: string): Fields => ({ ZOO_CFG_EXTRA });
const OTHER_PORT = { ZOO_SERVERS: serverLines(';2182') };
const ONLY_TLS = { ZOO_SERVERS: serverLines(''), ...extra(`secureClientPort=2181 ${NETTY}`) };

describe('a healthcheck for which a service waits', () => {
  it.each<[string, Fields, string]>([
    [ASKS_RUOK, FEW_WORDS, 'lacks `ruok`'],
    ['echo ruok | nc $$HOSTNAME 2181 | grep imok', FEW_WORDS, 'lacks `ruok`'],
    ['echo mntr | nc zk1 2181 | grep zk_server_state', FEW_WORDS, 'lacks `mntr`'],
    [`zkServer.sh status && ${ASKS_RUOK}`, FEW_WORDS, 'lacks `ruok`'],
    [ASKS_RUOK, OTHER_PORT, 'nothing listens at port 2181'],
    ['nc -z localhost 2181', OTHER_PORT, 'nothing listens at port 2181'],
    [ASKS_RUOK, ONLY_TLS, 'port 2181 needs TLS'],
    ['nc -z zk1 2181', { ZOO_SERVERS: serverLines(';127.0.0.1:2181') }, 'bound to another address'],
    ['wget -qO- localhost:8080/commands/ruok', NO_ADMIN, 'nothing listens at port 8080'],
    ['wget -q --spider http://localhost:8080/commands/stat', NO_ADMIN, 'nothing listens at port 8080'],
    ['curl -f localhost:8080/commands/ruok', extra('admin.serverPort=9090'), 'nothing listens at port 8080'],
    ['curl -f localhost:8080/commands/ruok', { JVMFLAGS: '-Dzookeeper.admin.serverPort=9090' }, 'port 8080'],
    ['curl -f localhost:8080/commands/ruok', extra('admin.serverAddress=zk1'), 'bound to another address'],
  ])('is an error if %s meets %j', (test, env, reason) => {
    const [error] = findingsOf(changeOf(awaited(test), awaited(test, env))).split('\n');
    expect(error).toMatch(new RegExp(`^the healthcheck of zk1 always fails, .*${reason}.* app waits for it`));
  });

  it.each<[string, Fields]>([
    [ASKS_RUOK, NO_ADMIN],
    [ASKS_RUOK, { ZOO_4LW_COMMANDS_WHITELIST: 'ruok' }],
    ['echo ruok | nc localhost 2181', FEW_WORDS],
    ['zkServer.sh status', FEW_WORDS],
    ['zkServer.sh status', OTHER_PORT],
    ['nc -z localhost 2181', ONLY_TLS],
    ['curl -f localhost:8080/commands/ruok', FEW_WORDS],
    ['bash -c "cat < /dev/null > /dev/tcp/127.0.0.1/2181"', { ...FEW_WORDS, ...NO_ADMIN }],
    ['/own-check', { ZOO_MAX_CLIENT_CNXNS: 100, TZ: 'UTC' }],
  ])('raises no doubt if %s meets %j', (test, env) => {
    expect(findingsOf(changeOf(awaited(test), awaited(test, env)))).not.toContain('healthcheck');
  });

  it.each<[string, Fields, string]>([
    ['/own-check', FEW_WORDS, 'needs a word that is now refused'],
    ['/own-check', NO_ADMIN, 'needs port 8080'],
    ['echo stat | nc localhost 2181 | awk /Mode/', FEW_WORDS, 'needs a word that is now refused'],
    ['bash -c ": > /dev/tcp/localhost/8080"', extra('admin.serverPort=9090'), 'needs port 8080'],
    ['/own-check $$APP_MODE', { APP_MODE: 'strict' }, 'needs the old value of APP_MODE'],
    ['zkServer.sh status', ONLY_TLS, 'still passes'],
    ['curl -f localhost:8080/commands/ruok', extra('admin.forceHttps=true'), 'still passes'],
    ['curl -f localhost:8080/commands/ruok', extra('admin.commandURL=/other'), 'still passes'],
  ])('is unknown if %s meets %j', (test, env, doubt) => {
    expect(findingsOf(changeOf(awaited(test), awaited(test, env)))).toContain(
      `? whether the healthcheck ${doubt}`,
    );
  });

  it.each([
    ['/own-check', /needs something of the old image/],
    ['/apache-zookeeper-3.9.3-bin/bin/zkServer.sh status', /names the old release/],
    ['zkServer.sh status', /^$/],
  ])('is judged in an upgrade: %s', (test, findings) => {
    const next = awaited(test, {}, { image: 'zookeeper:3.9.4' });
    expect(findingsOf(changeOf(awaited(test), next))).toMatch(findings);
  });

  it('is read from the script that the service mounts', () => {
    const [old = '', next = ''] = [{}, FEW_WORDS].map((env) => {
      const mounts = (id: number): Fields => ({
        volumes: [`data${id}:/data`, `log${id}:/datalog`, './alive.sh:/alive.sh'],
        healthcheck: { test: ['CMD', '/alive.sh'] },
      });
      const text = withService(compose({ ...ALL_WORDS, ...env }, mounts), AWAITS);
      return newFolder({ 'zk.yaml': text, 'alive.sh': `#!/bin/sh\n${ASKS_RUOK}\n` });
    });
    expect(findingsOf(loadChange(old, next, {}))).toContain('always fails');
  });

  it('is no fault of a change if it has failed before', () => {
    const next = awaited(ASKS_RUOK, { ...FEW_WORDS, TZ: 'UTC' });
    expect(findingsOf(changeOf(awaited(ASKS_RUOK, FEW_WORDS), next))).toBe('');
  });
});

describe('a healthcheck for which no service waits', () => {
  const broken = (rest?: Fields): string =>
    findingsOf(changeOf(unawaited(ASKS_RUOK, {}, rest), unawaited(ASKS_RUOK, FEW_WORDS, rest)));

  it('makes a change that breaks it unknown, and unsafe in a swarm', () => {
    expect(broken()).toMatch(/^\? what waits for the healthcheck .* lacks `ruok`$/);
    expect(broken(SWARM)).toMatch(/^the healthcheck of zk1 always fails.* a swarm replaces/);
  });

  it('does not count if it is disabled', () => {
    expect(broken({ healthcheck: { test: ASKS_RUOK, disable: true } })).toBe('');
  });

  it('is not accused if it searches an answer of which Zabsim has only a part', () => {
    expect(told(unawaited('curl -s localhost:8080/commands/stat | grep version', {}, SWARM))).toEqual([]);
  });

  it('is reported as not tested, not as a failure, if a part of the server is not read', () => {
    const text = unawaited(ASKS_RUOK, FEW_WORDS, { ...SWARM, runtime: 'own' });
    expect(findingsIn(text).map(objectionOf)).toEqual(
      Array(3).fill({ outcome: 'notTested', name: 'healthcheck' }),
    );
  });
});

it('the check of another container counts if it asks a server', () => {
  const asking = (test: string, env: Fields): string =>
    withService(compose({ ...ALL_WORDS, ...env }), { healthcheck: { test } });
  const findingsWith = (test: string): string =>
    findingsOf(changeOf(asking(test, {}), asking(test, FEW_WORDS)));
  expect(findingsWith('echo ruok | nc zk1 2181 | grep imok')).toBe(
    '? whether the healthcheck of app needs `ruok`',
  );
  expect(findingsWith('stat /tmp/ready')).toBe('');
});

describe('a probe of a pod', () => {
  const pods = (readinessProbe: Fields, env: Fields = {}, container: Fields = {}): string =>
    manifest({
      env: Object.entries({ ...ALL_WORDS, ...env }).map(([name, value]) => ({ name, value })),
      container: { readinessProbe, ...container },
    });
  const stating = (probe: Fields, env: Fields, readiness: string): string => {
    const statement = join(newFolder({ ours: `probes: { readiness: ${readiness} }` }), 'ours');
    return findingsOf(changeOf(pods(probe), pods(probe, env), { statement }));
  };
  const HTTP = { httpGet: { path: '/commands/ruok', port: 8080 } };

  it('of the AdminServer fails after an upgrade to 3.10.0, unless the file enables that', () => {
    const upgraded = (JVMFLAGS: string): string => {
      const [old = '', next = ''] = ['3.9.7', '3.10.0'].map((tag) =>
        manifest({
          env: [{ name: 'JVMFLAGS', value: JVMFLAGS }],
          set: { replicas: 1 },
          container: {
            image: `zookeeper:${tag}`,
            command: undefined,
            readinessProbe: HTTP,
            volumeMounts: [{ name: 'conf', mountPath: '/conf/zoo.cfg', subPath: 'zoo.cfg' }],
          },
          pod: { volumes: [{ name: 'conf', configMap: { name: 'conf' } }] },
          others: [
            objectOf('ConfigMap', 'conf', { data: { 'zoo.cfg': 'dataDir=/data\nclientPort=2181\n' } }),
          ],
        }),
      );
      return findingsOf(changeOf(old, next));
    };
    expect(upgraded('')).toContain('nothing listens at port 8080');
    expect(upgraded('-Dzookeeper.admin.enableServer=true')).not.toContain('8080');
  });

  it('is judged by its own words, whatever the team states', () => {
    expect(stating(HTTP, NO_ADMIN, 'ruok')).toMatch(
      /^the readinessProbe of zk always fails.* no pod is ever ready/,
    );
  });

  it('that is only stated is unknown if the change may take away what it needs', () => {
    expect(stating(exec('own-check'), NO_ADMIN, 'ruok')).toContain('needs port 8080');
    expect(stating(exec('own-check'), FEW_WORDS, 'serving')).toContain('needs a word');
    expect(stating(exec('own-check'), FEW_WORDS, 'tcp')).toBe('');
  });

  it.each<[Fields, Fields, string]>([
    [
      inBash('echo ruok | nc localhost 2281 | grep imok'),
      extra(`secureClientPort=2281 ${NETTY}`),
      'needs TLS',
    ],
    [HTTP, extra('admin.serverAddress=127.0.0.1'), 'bound to another address'],
    [{ tcpSocket: { port: 2182 } }, {}, 'nothing listens at port 2182'],
  ])('has a finding if %j meets %j', (probe, env, reason) => {
    expect(told(pods(probe, env))).toEqual([expect.stringMatching(`^failingCheck: .*${reason}`)]);
  });

  it('is not accused if an agent may have its port', () => {
    const agent = { SERVER_JVMFLAGS: '-javaagent:/jmx_prometheus.jar=9404:/rules.yaml' };
    expect(told(pods({ tcpSocket: { port: 9404 } }, agent))).toEqual([]);
  });

  it('needs a quorum for `ruok` with Netty in the releases of ZOOKEEPER-3988', () => {
    const findingsIn = (release: string, env: Fields, probe = RUOK): string =>
      told(pods(probe, env, { image: `zookeeper:${release}` })).join();
    expect(findingsIn('3.6.3', extra(NETTY))).toMatch(/^orderedStart: .* needs a quorum \(ZOOKEEPER-3988\)/);
    expect(findingsIn('3.6.4', extra(NETTY))).not.toContain('orderedStart');
    expect(findingsIn('3.6.3', {})).toBe('');
    expect(findingsIn('3.6.3', extra(NETTY), { tcpSocket: { port: 2181 } })).not.toContain('orderedStart');
  });
});

it('servers of Compose never start if they wait for a check that needs them', () => {
  const inTurn = (test: string, waiting: readonly number[]): string =>
    compose(ALL_WORDS, (id) => ({ healthcheck: { test }, ...(waiting.includes(id) && AWAITS) }));
  expect(told(inTurn('zkServer.sh status', [2, 3])).join()).toMatch(/^failingCheck: .* zk1 needs a quorum/);
  expect([told(inTurn('zkServer.sh status', [3])), told(inTurn(ASKS_RUOK, [2, 3]))]).toEqual([[], []]);
});

describe('a Compose file in another folder', () => {
  const bound = (prefix = '.'): string =>
    compose({}, (id) => ({ volumes: [`${prefix}/${id}/data:/data`, `${prefix}/${id}/log:/datalog`] }));
  const named = (text: string): string => `name: zk\n${text}`;
  const TWO_CHECKOUTS = { 'old/.git': '', 'new/.git': '' };

  function moved(
    from: string,
    to: string,
    text: string,
    beside: Record<string, string> = TWO_CHECKOUTS,
  ): Change {
    const [old, next] = [`old/${from}/compose.yaml`, `new/${to}/compose.yaml`];
    const folder = newFolder({ [old]: text, [next]: text, ...beside });
    return loadChange(join(folder, old), join(folder, next), {});
  }

  it.each([
    ['zk', 'infra/coord', compose(), /^the file moves from `zk` to `infra\/coord`, .* a second ensemble/],
    ['.', 'deploy', compose(), /a second ensemble/],
    ['zk', 'infra/zk', bound(), /so \.\/1\/data is another folder/],
    ['zk', 'coord', named(bound()), /is another folder/],
    ['zk', 'coord', named(bound('$PWD')), /is another folder/],
    ['zk', 'infra/ZK', compose(), /^$/],
    ['zk', 'coord', named(compose()), /^$/],
    ['zk', 'coord', named(bound('..')), /^$/],
    ['zk', 'zk', bound(), /^$/],
    ['.', '.', bound(), /^$/],
  ])('is judged from %s to %s (%#)', (from, to, text, findings) => {
    const change = moved(from, to, text);
    expect(findingsOf(change)).toMatch(findings);
    expect(review(change).losesWrites).toBe(!findings.test(''));
  });

  it('has not moved outside of a checkout, and may be a copy within one', () => {
    expect(findingsOf(moved('zk', 'coord', bound(), {}))).toBe('');
    expect(findingsOf(moved('zk', 'coord', bound(), { '.git': '' }))).toMatch(/^\? whether .* only a copy$/);
  });

  it('replaces the servers whose other mounts move', () => {
    const text = named(
      compose({}, (id) => ({ volumes: [`d${id}:/data`, `l${id}:/datalog`, `./${id}:/logs`] })),
    );
    expect(namesOfStopped(moved('zk', 'coord', text))).toHaveLength(3);
  });

  it('takes the name of its project from .env', () => {
    const names = (old: string, next: string) => ({
      ...TWO_CHECKOUTS,
      'old/zk/.env': `COMPOSE_PROJECT_NAME=${old}`,
      'new/coord/.env': `COMPOSE_PROJECT_NAME=${next}`,
    });
    expect(findingsOf(moved('zk', 'coord', compose(), names('a', 'a')))).toBe('');
    expect(findingsOf(moved('zk', 'coord', named(compose()), names('a', 'b')))).toContain(
      'a second ensemble',
    );
  });
});

describe('lost writes', () => {
  const alone = (env: Fields, rest: Fields): string =>
    stringify({
      services: { zk: { image: 'zookeeper:3.9.3', environment: env, volumes: ['data:/data'], ...rest } },
    });

  it.each([
    ['txn logs in memory', { tmpfs: ['/datalog'] }, true],
    ['an anonymous volume in a swarm', SWARM, true],
    ['an anonymous volume, which Compose keeps', {}, false],
  ])('are told with %s', async (_, rest, areLost) => {
    const disk = { old: alone({}, rest), next: alone({ TZ: 'UTC' }, rest) };
    const { stdout } = await commandInFolder('downtime old --to next --seeds 1..1'.split(' '), { disk });
    const text = stdout.replace(/\s+/g, ' ');
    expect(
      ['Writes can be lost', 'writes can be lost', 'No write is lost'].map((one) => text.includes(one)),
    ).toEqual([areLost, areLost, !areLost]);
  });

  it('are possible if new pods may come to other nodes than their hostPath', () => {
    const onNodes = (value: string): string =>
      manifest({
        env: [{ name: 'TZ', value }],
        set: { volumeClaimTemplates: undefined },
        pod: { volumes: ['data', 'datalog'].map((name) => ({ name, hostPath: { path: `/zk/${name}` } })) },
      });
    expect(findingsOf(changeOf(onNodes('UTC'), onNodes('CET')))).toContain('hostPath');
  });
});

describe('a known defect whose conditions a file shows', () => {
  const observer = (id: number): string => `server.${id}=zk9:2888:3888:observer`;
  const SASL = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl']
    .map((key) => `quorum.auth.${key}=true`)
    .join(' ');

  async function checked(lines: string, release: string): Promise<readonly [number, string]> {
    const words = ['check', 'zoo.cfg', '--release', release];
    const { status, stderr } = await commandInFolder(words, { disk: { 'zoo.cfg': cfg(lines) } });
    return [status, [...new Set(stderr.match(/(?<=known defect.*)(ZOOKEEPER|ZABSIM)-\d+/g))].join()];
  }

  it.each([
    ['snapSizeLimitInKb=0', '3.9.3', 1, 'ZABSIM-28'],
    ['snapSizeLimitInKb=1024', '3.9.3', 0, ''],
    [`${SASL} ${observer(0)}`, '3.9.3', 1, 'ZOOKEEPER-4886'],
    [`${SASL} ${observer(0)}`, '3.9.4', 0, ''],
    [`${SASL} ${observer(4)}`, '3.9.3', 0, ''],
    [NETTY, '3.7.0', 0, 'ZOOKEEPER-3988'],
    [NETTY, '3.7.1', 0, ''],
    ['snapshot.trust.empty=true', '3.5.6', 0, 'ZOOKEEPER-3644,ZOOKEEPER-3781'],
    ['localSessionsEnabled=true', '3.9.3', 0, 'ZABSIM-35,ZABSIM-41'],
    [`observerMasterPort=2191 ${observer(4)}`, '3.9.3', 0, 'ZABSIM-46,ZABSIM-47'],
    [observer(4), '3.4.12', 0, 'ZOOKEEPER-2959'],
    ['server.200=zk9:2888:3888', '3.5.3', 0, 'ZOOKEEPER-2901'],
  ])('is named by `check` for %s in %s', async (lines, release, status, issues) => {
    expect(await checked(lines, release)).toEqual([status, issues]);
  });

  it('is named for the names of pods in a release that resolves them once', async () => {
    const text = manifest({ container: { image: 'zookeeper:3.4.6' } }).replaceAll(';2181', '');
    expect((await commandInFolder(['check', 'pods'], { disk: { pods: text } })).stderr).toContain(
      'ZOOKEEPER-1506',
    );
  });

  it('makes a change unsafe only if it stops a server', () => {
    expect(findingsOf(changeOf(cfg(), cfg('snapSizeLimitInKb=0')))).toContain('ZABSIM-28');
    const { hurdles, sideEffects } = review(changeOf(cfg(), cfg('localSessionsEnabled=true')));
    expect([hurdles, sideEffects.join()]).toEqual([[], expect.stringContaining('ZABSIM-35')]);
  });
});
