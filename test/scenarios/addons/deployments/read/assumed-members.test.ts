import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { compose, type Fields, manifest, objectsOf, read, serverLines, told } from './files.ts';

const START = 'exec /docker-entrypoint.sh zkServer.sh start-foreground';
const DISCOVERS = `export ZOO_SERVERS=$(discover); ${START}`;

const pods = (script: string, container: Fields = {}, set: Fields = {}): string =>
  manifest({ set, container: { env: [], command: ['bash', '-c', script], ...container } });

const service = (environment: Fields, rest: Fields = {}): Fields => ({
  environment,
  entrypoint: ['bash', '-c', DISCOVERS.split('$').join('$$')],
  ...rest,
});

const membersIn = (text: string): string | undefined =>
  read(text)
    ?.config?.servers.map(({ sid, host, clientPort }) => `${sid}=${host}:${clientPort}`)
    .join(' ');

const PODS = '1=zk-0.peers:2181 2=zk-1.peers:2181 3=zk-2.peers:2181';
const SERVICES = '1=zk1:2181 2=zk2:2181 3=zk3:2181';

describe('servers whose start script computes unknown members', () => {
  it.each([
    ['zookeeper:3.4.14', DISCOVERS],
    ['zookeeper:3.9.3', `discover; (export ZOO_SERVERS="${serverLines()}"); ${START}`],
    ['bitnami/zookeeper:3.9.3', 'export ZOO_SERVERS=$(discover); /entrypoint.sh /run.sh'],
    [
      'confluentinc/cp-zookeeper:7.6.0',
      'export ZOOKEEPER_CLIENT_PORT=2181 ZOOKEEPER_SERVERS=$(discover); /etc/confluent/docker/run',
    ],
  ])('are the replicas of their StatefulSet, with %s', (image, script) => {
    expect(membersIn(pods(script, { image }))).toBe(PODS);
    expect(told(pods(script, { image })).join()).not.toMatch(/standalone|wrongId|left out/);
  });

  it.each([
    ['their ids', (id: number) => service({ ZOO_MY_ID: 10 * id }), '10=zk1:2181 20=zk2:2181 30=zk3:2181'],
    ['no ids', () => service({}), SERVICES],
    ['their client port', () => service({ ZOO_CFG_EXTRA: 'clientPort=7' }), '1=zk1:7 2=zk2:7 3=zk3:7'],
    [
      'an id of another ensemble',
      (id: number) => service({ ZOO_MY_ID: Math.min(id, 2) }),
      '1=zk1:2181 2=zk2:2181',
    ],
    ['one network', (id: number) => service({}, { networks: [id > 1 ? 'a' : 'b'] }), '1=zk2:2181 2=zk3:2181'],
  ])('are the services of their Compose file, with %s', (_, rest, members) => {
    expect(membersIn(compose({}, rest))).toBe(members);
  });

  it('take the list of a member that names them', () => {
    const environment = { ZOO_MY_ID: 3, ZOO_SERVERS: serverLines().replace('zk3', '0.0.0.0') };
    const text = compose({}, (id) => (id < 3 ? service({ ZOO_MY_ID: id }) : { environment }));
    expect(membersIn(text)).toBe(SERVICES);
    expect(read(text)?.assumed?.[0]?.message).toContain('that the list of zk3 holds');
  });

  it('leave out the replicas of another StatefulSet', () => {
    const [, set] = objectsOf({ container: { env: [], command: ['bash', '-c', DISCOVERS] } });
    const text = `${pods(DISCOVERS)}---\n${stringify({ ...set, metadata: { name: 'other' } })}`;
    expect(membersIn(text)).toBe(PODS);
    expect(told(text).join()).toContain('are left out: other-0');
  });

  it('stay one server if the file starts only one', () => {
    const { config, assumed } = read(pods(DISCOVERS, {}, { replicas: 1 })) ?? {};
    expect(config?.servers).toHaveLength(1);
    expect(assumed?.[0]?.message).toContain('simulates only one of them');
  });

  it('run a scenario that names the second server, and the run says what it assumes', async () => {
    const story = 'ensemble: { servers: 3 }\ntimeline: [{ at: 2s, crash: zk2 }]\nduration: 3s';
    const { status, stdout, stderr } = await commandInFolder(
      ['run', 'story.yaml', '--seed', '1', '--config', 'zk.yaml'],
      {
        disk: { 'zk.yaml': pods(DISCOVERS), 'story.yaml': story },
      },
    );
    expect([status, stdout]).toEqual([1, expect.stringContaining('mayLeaveOut')]);
    expect(stderr).toContain('has assumed that 3 servers of the file are the voters of one ensemble');
  });

  it('get no verdict on the failures that they survive', async () => {
    const { status, stdout } = await commandInFolder(['check', 'zk.yaml', '--strict'], {
      disk: { 'zk.yaml': pods(DISCOVERS) },
    });
    expect(status).toBe(1);
    expect(stdout).not.toMatch(/✔|survives/);
  });
});
