import { describe, expect, it } from 'vitest';
import { zooCfgText } from '../../../../../scenarios/addons/deployments/read/zoo-cfgs.ts';
import { compose, type Fields, findingsIn, read, serverLines, told } from './files.ts';

const ADDRESSES = ['zk1:2888:3888', 'zk2:2888:3888', 'zk3:2888:3888'];

const bitnami = (env: Fields = {}, rest: Fields = {}): string =>
  compose({}, (id) => ({
    image: 'bitnami/zookeeper:3.8.1-debian-11-r4',
    environment: {
      ALLOW_ANONYMOUS_LOGIN: 'yes',
      ZOO_SERVER_ID: id,
      ZOO_SERVERS: ADDRESSES.join(','),
      ZOO_AUTOPURGE_INTERVAL: 1,
      ...env,
    },
    volumes: [`data${id}:/bitnami`],
    ...rest,
  }));

const confluent = (env: Fields = {}, folders = ['/data', '/log']): string =>
  compose({}, (id) => ({
    image: 'confluentinc/cp-zookeeper:7.8.0',
    environment: {
      ZOOKEEPER_SERVER_ID: id,
      ZOOKEEPER_CLIENT_PORT: 2180 + id,
      ZOOKEEPER_SERVERS: ADDRESSES.join(';'),
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 1,
      ...env,
    },
    volumes: folders.map((folder, index) => `v${id}${index}:/var/lib/zookeeper${folder}`),
  }));

const OWN_FILE = `tickTime=500\ninitLimit=4\nsyncLimit=3\ndataDir=/data\n${serverLines().replaceAll(' ', '\n')}\n`;
const mounting = (volume: string): string =>
  compose({}, (id) => ({ environment: { ZOO_MY_ID: id }, volumes: [`data${id}:/data`, volume] }));

describe('the settings of a service', () => {
  it.each([
    ['the official image', compose(), '3.9.3', [2000, 5, 2], [2181, 2181, 2181]],
    ["Bitnami's image", bitnami(), '3.8.1', [2000, 10, 5], [2181, 2181, 2181]],
    ["Confluent's image", confluent(), '3.8.4', [3000, 10, 5], [2181, 2182, 2183]],
    [
      'the official 3.4',
      compose({ ZOO_SERVERS: serverLines('') }, { image: 'zookeeper:3.4' }),
      '3.4.14',
      [2000, 5, 2],
      [2181, 2181, 2181],
    ],
    [
      'ZOO_CFG_EXTRA, which wins',
      compose({ ZOO_TICK_TIME: 100, ZOO_CFG_EXTRA: 'tickTime=700' }),
      '3.9.3',
      [700, 5, 2],
      [2181, 2181, 2181],
    ],
    [
      "Bitnami's ZOO_CFG_ and empty variables",
      bitnami({ ZOO_CFG_syncLimit: 7, ZOO_TICK_TIME: '', ZOO_PORT_NUMBER: 2000 }),
      '3.8.1',
      [2000, 10, 7],
      [2000, 2000, 2000],
    ],
    [
      'the default of a variable',
      compose({ ZOO_TICK_TIME: '${TICK:-900}' }),
      '3.9.3',
      [900, 5, 2],
      [2181, 2181, 2181],
    ],
  ])('follow from %s, without a finding', (_, text, version, limits, ports) => {
    const { config, version: found } = read(text) ?? {};
    expect([found, [config?.tickTime, config?.initLimit, config?.syncLimit]]).toEqual([version, limits]);
    expect(config?.servers.map(({ clientPort }) => clientPort)).toEqual(ports);
    expect(told(text)).toEqual([]);
  });

  it.each([
    ['${TICK:-900}', 'tickTime=900'],
    ['${TICK-900}', 'tickTime='],
  ])('take %s as Compose does if .env leaves the variable empty', (ZOO_TICK_TIME, line) => {
    const [server] = read(compose({ ZOO_TICK_TIME }), { '.env': 'TICK=\n' })?.deployment?.servers ?? [];
    expect(server?.lines.map(({ text }) => text)).toContain(line);
  });

  it('come from .env, an env_file, a list and a merged mapping', () => {
    const text = `x-all: &all\n  image: zookeeper:\${TAG}\n  env_file: zk.env\nservices:\n  zk:\n    <<: *all\n    environment: ['ZOO_INIT_LIMIT=$INIT']\n`;
    const loaded = read(text, {
      '.env': 'TAG=3.6.3\nINIT="8"\n',
      'zk.env': '# ticks\nZOO_TICK_TIME=300 # ms\nZOO_INIT_LIMIT=1\n',
    });
    expect(loaded).toMatchObject({ version: '3.6.3', zookeeper: { tickTime: 300, initLimit: 8 } });
  });

  it.each([
    ['./zoo.cfg:/conf/zoo.cfg:ro', 'zoo.cfg'],
    ['./conf:/conf', 'conf/zoo.cfg'],
  ])('come from a mounted %s, where its findings are too', (volume, file) => {
    const beside = { [file]: `${OWN_FILE}snapcount=5\n` };
    expect(read(mounting(volume), beside)?.config?.tickTime).toBe(500);
    expect(findingsIn(mounting(volume), beside)).toContainEqual(
      expect.objectContaining({ file, line: 8, suggestion: 'snapCount' }),
    );
  });

  it.each([
    ['the default', compose(), 1000],
    ['ZK_SERVER_HEAP', compose({ ZK_SERVER_HEAP: 256 }), 256],
    ['JVMFLAGS, which come last', compose({ JVMFLAGS: '-Xmx2g', SERVER_JVMFLAGS: '-Xmx3g' }), 2048],
    ["Bitnami's own after a lone -Xmx", bitnami({ JVMFLAGS: '-Xmx2g' }), 1024],
    ['JVMFLAGS with -Xms too', bitnami({ JVMFLAGS: '-Xms1g -Xmx2g' }), 2048],
    ['KAFKA_HEAP_OPTS', confluent({ KAFKA_HEAP_OPTS: '-Xmx300M' }), 300],
    ['unknown after a variable', compose({ JVMFLAGS: '-Xmx2g ${MORE}' }), undefined],
    ['unknown in 3.4', compose({ ZOO_SERVERS: serverLines('') }, { image: 'zookeeper:3.4' }), undefined],
  ])('have a heap that is %s', (_, text, mebibytes) => {
    expect(read(text)?.deployment?.servers[0]?.heap?.bytes).toBe(mebibytes && mebibytes * 2 ** 20);
  });

  it('have no secret', () => {
    const JVMFLAGS = '-Dzookeeper.ssl.keyStore.password=s3cret -Durl=//me:s3cret@db -Djute.maxbuffer=5000000';
    const loaded = read(compose({ JVMFLAGS, ZOO_CFG_EXTRA: 'ssl.trustStore.password=s3cret' }));
    const shown = loaded?.deployment?.servers.map((one) => zooCfgText(one) + one.jvmFlags);
    expect(JSON.stringify([shown, loaded?.warnings, loaded?.notes])).not.toContain('s3cret');
    expect(loaded?.config?.juteMaxBuffer).toBe(5_000_000);
  });
});

describe('the variables for TLS and SASL', () => {
  const TLS = {
    ZOO_TLS_QUORUM_ENABLE: 'yes',
    ZOO_TLS_QUORUM_KEYSTORE_FILE: '/k.jks',
    ZOO_TLS_QUORUM_KEYSTORE_PASSWORD: '${SECRET}',
    ZOO_TLS_QUORUM_TRUSTSTORE_FILE: '/t.jks',
  };
  const linesIn = (file: string) => read(file)?.deployment?.servers[0]?.lines.map(({ text }) => text);

  it.each([
    [
      'sslQuorum=true ssl.quorum.trustStore.location=/t.jks ssl.quorum.keyStore.password=(hidden)',
      bitnami(TLS),
    ],
    ['sslQuorum=false', bitnami({ ...TLS, ZOO_CFG_sslQuorum: false })],
    ['secureClientPort=3181 ssl.clientAuth=need', bitnami({ ZOO_TLS_CLIENT_ENABLE: 1 })],
    ['quorum.auth.serverRequireSasl=true', bitnami({ ZOO_ENABLE_QUORUM_AUTH: 'yes' })],
    [
      'sslQuorum=true ssl.quorum.ocsp=true',
      confluent({ ZOOKEEPER_SSL_QUORUM: true, ZOOKEEPER_SSL_QUORUM_OCPS: true }),
    ],
  ])('become %s', (lines, text) => {
    expect(linesIn(text)).toEqual(expect.arrayContaining(lines.split(' ')));
    expect(read(text)).toMatchObject({ problems: [], deployment: { notRead: [] } });
  });

  it('write nothing without their switch', () => {
    expect(linesIn(bitnami({ ...TLS, ZOO_TLS_QUORUM_ENABLE: 'no' }))).toEqual(linesIn(bitnami()));
  });

  it('end the container if a store is missing', () => {
    expect(told(bitnami({ ...TLS, ZOO_TLS_QUORUM_TRUSTSTORE_FILE: '' }))).toContainEqual(
      expect.stringMatching(/^imageExits: .*needs ZOO_TLS_QUORUM_TRUSTSTORE_FILE/),
    );
  });

  it.each(['ZOO_TLS_QUORUM_ENABLE', 'ZOO_TLS_QUORUM_KEYSTORE_FILE'])(
    'are no error if %s is unknown',
    (name) => {
      const { problems, deployment } = read(bitnami({ ...TLS, [name]: '${VALUE}' })) ?? {};
      expect([problems, deployment?.notRead[0]?.message]).toEqual([[], `not read: the variable \`${name}\``]);
    },
  );
});

describe('a Compose file', () => {
  const oneOf =
    (fields: Fields): ((id: number) => Fields) =>
    (id) =>
      id === 2 ? fields : {};

  it.each([
    [
      compose({}, { mem_limit: '512m' }),
      /^heapAboveLimit: .*1,000 MiB.*512 MiB \(also in line \d+ and \d+\) @ mem_limit: 512m/,
    ],
    [
      compose({}, oneOf({ deploy: { resources: { limits: { memory: '1000M' } } } })),
      /^heapAboveLimit: .* @ memory: 1000M/,
    ],
    [
      compose({}, oneOf({ volumes: ['data:/data'] })),
      /^noLastingVolume: the txn logs are in \/datalog.* @ - data:\/data/,
    ],
    [
      compose({}, oneOf({ volumes: ['/data', { source: 'log', target: '/datalog' }] })),
      /^noLastingVolume: the snapshots/,
    ],
    [confluent({}, ['']), /^noLastingVolume: the data are in \/var\/lib\/zookeeper\/data and/],
    [compose({ ZOO_AUTOPURGE_PURGEINTERVAL: 0 }), /^noPurge: .* @ ZOO_AUTOPURGE_PURGEINTERVAL: 0/],
    [compose({ ZOO_PORT: 2182 }), /^ignoredVariable: the official image ignores ZOO_PORT .*@ ZOO_PORT: 2182/],
    [bitnami({ ZOO_MY_ID: 1 }), /^ignoredVariable: Bitnami's image ignores ZOO_MY_ID/],
    [bitnami({ ALLOW_ANONYMOUS_LOGIN: 'no' }), /^imageExits: .*ALLOW_ANONYMOUS_LOGIN/],
    [
      bitnami({ ZOO_SERVERS: ADDRESSES.join().replace(',', '::1,') }),
      /^imageExits: .*entry 2 of ZOO_SERVERS/,
    ],
    [bitnami({ ZOO_PORT_NUMBER: 7000 }), /^imageExits: .*the same port/],
    [bitnami({ ZOO_TLS_CLIENT_AUTH: 'all' }), /^imageExits: .*none, want and need/],
    [bitnami({ ZOO_SERVER_USERS: 'a,b', ZOO_SERVER_PASSWORDS: 'c' }), /^imageExits: .*number of entries/],
    [compose({ ZOO_CFG_EXTRA: 'dataDir=/data/zk' }), /^wrongId: .*myid to \/data, .* @ ZOO_CFG_EXTRA/],
    [bitnami({ ZOO_CFG_dataDir: '/bitnami/zk' }), /^wrongId: .*needs it in \/bitnami\/zk/],
    [compose({}, { read_only: 'Yes' }), /^readOnlyRoot/],
    [confluent({ ZOOKEEPER_SERVER_ID: undefined }), /^imageExits: .*ZOOKEEPER_SERVER_ID/],
    [
      confluent({ ZOOKEEPER_GROUPS: '1:2:3', ZOOKEEPER_WEIGHTS: '5;1;1' }),
      /^soleQuorum: server 1 has 5 of 7 .* @ ZOOKEEPER_WEIGHTS/,
    ],
    [
      compose().replace('ZOO_MY_ID: 3', 'ZOO_MY_ID: 2'),
      /^wrongId: zk3 has the id 2, as zk2 has.* @ ZOO_MY_ID: 2/,
    ],
    [
      compose().replace('ZOO_MY_ID: 3', 'ZOO_MY_ID: 4'),
      /^wrongId: zk3 has the id 4, which no server line has/,
    ],
    [compose().replace('data3:', 'data1:'), /^sharedDataDir: zk3 has the same volume for its data as zk1/],
    [compose().replace(/ {2}zk3:[^]*/, ''), /^missingMembers: only 2 of the 3 members can run: .* zk3/],
    [compose({}, oneOf({ networks: ['back'] })), /^separateNetworks: zk2 shares no network with zk1 and zk3/],
  ])('has one finding at its line (%#)', (text, finding) => {
    expect(told(text)).toEqual([expect.stringMatching(finding)]);
  });

  it('names each server without a client port', () => {
    const findings = told(compose({ ZOO_SERVERS: serverLines('') }));
    expect(findings).toEqual(
      [1, 2, 3].map((id): unknown => expect.stringMatching(`^noClientPort: server ${id} .* @ ZOO_SERVERS`)),
    );
  });

  it.each([
    ['a heap below the limit', compose({ ZK_SERVER_HEAP: 256 }, { mem_limit: '512m' })],
    ['a data folder that the image knows', compose({ ZOO_DATA_DIR: '/data/zk/' })],
    ['passwords that it does not tell', bitnami({ ZOO_SERVER_USERS: 'a,b', ZOO_SERVER_PASSWORDS: '${ALL}' })],
    ['an unknown limit', compose({}, { mem_limit: '${MEMORY}' })],
    ['volumes of another container', compose({}, { volumes: undefined, volumes_from: ['store'] })],
    [
      'one name for the volumes of a swarm',
      compose({}, { volumes: ['data:/data', 'log:/datalog'], deploy: { replicas: 1 } }),
    ],
    [
      'folders of the host, which may have a myid',
      compose({ ZOO_MY_ID: undefined }, (id) => ({ volumes: [`./d${id}:/data`, `./l${id}:/datalog`] })),
    ],
    ['a variable that another one uses', compose({ ZOO_EXTRA: 1, OTHER: '$$ZOO_EXTRA' })],
    [
      'one service of three, with the others elsewhere',
      compose({}, { network_mode: 'host' }).replace(/ {2}zk2:[^]*/, ''),
    ],
    [
      'containers behind one host name',
      compose({
        ZOO_SERVERS: [1, 2, 3].map((id) => `server.${id}=host.lan:288${id}:388${id};218${id}`).join(' '),
        ZOO_CFG_EXTRA: 'quorumListenOnAllIPs=true',
      }),
    ],
    [
      'a client with the image of a server',
      `${compose()}  shell:\n    image: zookeeper\n    command: zkCli.sh -server zk1\n`,
    ],
  ])('has no finding for %s', (_, text) => {
    expect(told(text)).toEqual([]);
  });

  it('is read as its largest ensemble', () => {
    const text = `${compose()}  other:\n    image: zookeeper\n`;
    expect(read(text)?.config?.servers).toHaveLength(3);
    expect(told(text)[0]).toMatch(/not in one ensemble with zk1, and are left out: other/);
  });

  it.each([
    [compose({ ZOO_TICK_TIME: '${TICK}' }), /does not tell `\$\{TICK\}`/, 'docker compose config'],
    [compose({ ZOO_TICK_TIME: null }), /does not tell `\$\{ZOO_TICK_TIME\}`/, 'docker compose config'],
    [
      compose({ ZOO_SERVERS: serverLines('') }, { image: 'zookeeper:$TAG' }),
      /does not tell `\$\{TAG\}`/,
      'docker compose config',
    ],
    [compose({}, { env_file: 'lost.env' }), /defined outside of the file/, 'docker compose config'],
    [
      mounting('./zoo.cfg:/conf/zoo.cfg'),
      /does not tell `\$\{\.\/zoo\.cfg\}`/,
      'docker compose exec zk1 cat /conf/zoo.cfg',
    ],
    [
      compose({}, { entrypoint: '/start.sh' }),
      /a start script makes/,
      'docker compose exec zk1 cat /conf/zoo.cfg',
    ],
    [
      compose({}, { command: 'sh -c "echo tickTime=1 >> /conf/zoo.cfg; zkServer.sh start-foreground"' }),
      /a start script makes/,
      'cat /conf/zoo.cfg',
    ],
    [compose({}, { image: 'someone/zookeeper' }), /does not know how the image/, 'docker compose exec zk1'],
  ])('is declined with the way forward (%#)', (text, why, way) => {
    const { config, problems } = read(text) ?? {};
    expect(config).toBeUndefined();
    expect(problems).toMatchObject([
      { message: expect.stringMatching(why) as string, expected: expect.stringContaining(way) as string },
    ]);
  });
});

it('a purge interval with a unit counts as purging on 3.10.0', () => {
  const text = compose({ ZOO_AUTOPURGE_PURGEINTERVAL: '30m' }).replaceAll(
    /zookeeper:3[\d.]+/g,
    'zookeeper:3.10.0',
  );
  expect(told(text).join()).not.toContain('purgeInterval');
});
