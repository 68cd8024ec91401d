/** The files that the jobs of the benchmark are given. Each release from 0.7.0 on must accept them. */
import { createRequire } from 'node:module';
import { range } from 'es-toolkit';

/** Five servers and writing clients. The leader is cut off near the end, for longer than `syncLimit`. */
export const scenario = ({ seconds = 40, clients = 2, outage = '20s' } = {}): string => `
ensemble: { servers: 5, tickTime: 1s, initLimit: 10, syncLimit: 6 }
clients:
  app:
    count: ${clients}
    session: 15s
    does:
      - { at: 2s, create: '/{client}', ephemeral: true, everySession: true }
      - { every: 1s, from: 3s, create: /task-, sequential: true }
timeline: [{ at: ${seconds - 28}s, isolate: leader, for: 11s }]
duration: ${seconds}s
expect: [{ outage: { atMost: ${outage} } }]
`;

export const manyZnodes = (count: number): string =>
  [
    'ensemble: { servers: 3 }\nduration: 10s\nclients: { app: { does: [{ at: 3s, get: /n/0 }] } }\nznodes:',
    ...range(count).map((index) => `  /n/${index}: x`),
  ].join('\n');

export const zooCfg = (servers: number): string =>
  [
    'tickTime=1500\ninitLimit=8\nsyncLimit=4\ndataDir=/data\nclientPort=2181',
    ...range(1, servers + 1).map((id) => `server.${id}=zk${id}:2888:3888`),
  ].join('\n');

/** The lines that a server logs if monitoring asks it `ruok` once in a second, during the first day of 2020. */
export const monitoringLog = (lines: number): string =>
  range(lines)
    .map((second) => {
      const time = new Date(Date.UTC(2020, 0, 1, 0, 0, second)).toISOString().slice(0, 19).replace('T', ' ');
      return `${time},000 [myid:] - INFO  [NIOWorkerThread-1:o.a.z.s.NIOServerCnxn@514] - Processing ruok command from /127.0.0.1:4711\n`;
    })
    .join('');

/** A test of the README's lock. */
export const lockTest = (clients: number): string => `
import { check, constants } from 'zabsim';
const worker = async (zk, { sleep, enter, leave }) => {
  const tryLock = () =>
    zk.create('/lock', '', constants.ZOO_EPHEMERAL).then(() => constants.ZOK, (error) => parseInt(error.message));
  let answer;
  while ((answer = await tryLock()) === constants.ZNODEEXISTS) await sleep('1s');
  if (answer !== constants.ZOK) process.exit(1);
  zk.on('connecting', () => process.exit(1));
  enter('critical section', { overlap: '3s' });
  await sleep('15s');
  leave('critical section');
  zk.close();
};
const workers = Object.fromEntries(Array.from({ length: ${clients} }, (_, i) => ['w' + i, worker]));
await check(workers, { runs: 20, duration: '25s', seed: 0 });
`;

/** A real client that writes one znode after the other. It finds the ensemble in ZABSIM_CONNECT. */
export const realClient = (writes: number): string => `
const zookeeper = require(${JSON.stringify(createRequire(import.meta.url).resolve('node-zookeeper-client'))});
const client = zookeeper.createClient(process.env.ZABSIM_CONNECT);
const write = (left) => (left === 0 ? client.close() : client.create('/n' + left, () => write(left - 1)));
client.once('connected', () => write(${writes})).connect();
`;
