/** The parts of a Compose service that a drawn change can edit. `#` stands for the id of the server. */
import type { Filling, Slots } from './changes.ts';

const SERVERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;2181`).join(' ');
const VARIABLES = { ZOO_MY_ID: '#', ZOO_SERVERS: SERVERS, ZOO_AUTOPURGE_PURGEINTERVAL: '1' };
const asList = (variables: object): string[] => Object.entries(variables).map((pair) => pair.join('='));
const CHECK = 'nc -z localhost 2181';
const LOGS = 'l#:/datalog';

export const COMPOSE_SLOTS: Slots = {
  image: ['zookeeper:3.9.3', 'zookeeper:${TAG:-3.9.3}', 'docker.io/zookeeper:3.9.3', 'zookeeper:3.9.4'],
  environment: [
    VARIABLES,
    asList(VARIABLES),
    asList(VARIABLES).reverse(),
    { ...VARIABLES, ZOO_AUTOPURGE_PURGEINTERVAL: 1 },
    { ...VARIABLES, ZOO_AUTOPURGE_PURGEINTERVAL: '${HOURS:-1}' },
    { ...VARIABLES, ZOO_MAX_CLIENT_CNXNS: 200 },
  ],
  volumes: [
    ['d#:/data', LOGS],
    ['d#:/data:rw', LOGS],
    [LOGS, 'd#:/data'],
    [{ type: 'volume', source: 'd#', target: '/data' }, LOGS],
    [{ type: 'volume', source: 'd#', target: '/data', volume: {} }, LOGS],
    ['d#:/data/', LOGS],
    ['./d#:/data', LOGS],
    [{ type: 'bind', source: './d#', target: '/data' }, LOGS],
    [{ type: 'bind', source: './d#', target: '/data', bind: { create_host_path: true } }, LOGS],
  ],
  ports: [
    undefined,
    [],
    ['218#:2181'],
    ['218#:2181/tcp'],
    [{ target: 2181, published: '218#' }],
    [{ target: 2181, published: '218#', protocol: 'tcp', mode: 'ingress' }],
    ['127.0.0.1:218#:2181'],
    ['218#:2181', '700#:7000'],
    ['700#:7000', '218#:2181'],
  ],
  expose: [undefined, [2888], ['2888'], ['2888', '3888']],
  labels: [undefined, {}, { team: 'data' }, ['team=data'], { team: 'platform' }],
  restart: [undefined, 'no', 'always', 'unless-stopped'],
  mem_limit: [undefined, '2g', '2048m', '2GB', 2_147_483_648, '3g'],
  cpus: [undefined, 2, '2.0', 1.5],
  deploy: [
    undefined,
    { replicas: 1 },
    { resources: { reservations: { memory: '1g' } } },
    { resources: { reservations: { memory: '1024M' } }, replicas: 1 },
  ],
  stop_grace_period: [undefined, '90s', '1m30s', '2m'],
  healthcheck: [
    undefined,
    { test: CHECK, interval: '60s' },
    { test: ['CMD-SHELL', CHECK], interval: '1m' },
    { test: ['CMD', ...CHECK.split(' ')], interval: '1m' },
  ],
  command: [undefined, 'zkServer.sh start-foreground', ['zkServer.sh', 'start-foreground']],
  networks: [undefined, ['default'], { default: null }, { default: {} }, { default: { aliases: ['z#'] } }],
  extra_hosts: [undefined, ['ntp:10.0.0.1'], ['ntp=10.0.0.1'], { ntp: '10.0.0.1' }, ['ntp:10.0.0.2']],
  dns_search: [undefined, 'example.test', ['example.test']],
  sysctls: [undefined, { 'net.core.somaxconn': 1024 }, ['net.core.somaxconn=1024']],
  ulimits: [undefined, { nofile: 65_536 }, { nofile: { soft: 65_536, hard: 65_536 } }],
  logging: [undefined, { driver: 'local' }, { driver: 'local', options: { 'max-size': '10m' } }],
  depends_on: [undefined, ['web'], { web: { condition: 'service_started' } }],
  pull_policy: [undefined, 'missing', 'always'],
  privileged: [undefined, false, true],
  init: [undefined, false, true],
  hostname: [undefined, 'zk#'],
  container_name: [undefined, 'zk#'],
  'x-owner': [undefined, 'data', 'platform'],
};

export function composeWith(fillingOf: (id: number) => Filling): object {
  const service = (id: number): unknown =>
    JSON.parse(JSON.stringify(Object.fromEntries(fillingOf(id))).replaceAll('#', String(id)));
  return {
    services: { zk1: service(1), zk2: service(2), zk3: service(3), web: { image: 'nginx:1.27' } },
    volumes: { d1: {}, d2: {}, d3: {}, l1: {}, l2: {}, l3: {} },
  };
}
