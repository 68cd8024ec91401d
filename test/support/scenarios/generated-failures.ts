/** Generates small scenarios whose expectation the faults or the load are likely to break. */
import { stringify } from 'yaml';
import { randomFor, type RandomSource } from '../../../scenarios/fuzz/generator/random-source.ts';

type Fields = Record<string, unknown>;

const WRITES = { every: '500ms', from: '2s', set: '/a', data: 'v{n}' };
const READS = { every: '400ms', from: '2s', get: '/a' };

/** What `app` does, what the scenario expects of it, and what else the scenario needs for that to fail. */
const QUESTIONS: readonly ((random: RandomSource) => { does: Fields[]; expect: Fields; more?: Fields })[] = [
  (random) => ({ does: [WRITES], expect: { outage: { atMost: random.oneOf(['300ms', '1s', '2s']) } } }),
  () => ({ does: [WRITES], expect: { outage: { atMost: '1s' }, client: 'app' } }),
  () => ({ does: [READS], expect: { outage: { atMost: '1s' }, client: 'app', of: 'reads' } }),
  () => ({ does: [WRITES], expect: { session: 'Expired', client: 'app', times: 0 } }),
  () => ({ does: [WRITES], expect: { answers: 'CONNECTIONLOSS', client: 'app', times: 0 } }),
  () => ({ does: [WRITES], expect: { leader: 'any', times: 1 } }),
  () => ({ does: [READS], expect: { staleness: { atMost: '300ms' }, client: 'app' } }),
  () => ({ does: [{ at: '2s', create: '/e', ephemeral: true }], expect: { znode: '/e', at: '9500ms' } }),
  () => ({
    does: [{ at: '2s', get: '/a', watch: true }],
    expect: { watch: 'NodeDataChanged', client: 'app', atLeast: 3 },
  }),
  (random) => ({
    does: [WRITES],
    expect: { latency: 'writes', client: 'app', atMost: '40ms', share: random.oneOf(['100%', '80%']) },
    more: random.oneOf([{}, { disks: { fsync: '60ms' } }, { network: { latency: '15ms' } }]),
  }),
];

function faultAt(at: string, random: RandomSource, hasSites: boolean): Fields {
  const time = `${random.int(2, 4)}s`;
  const server = random.oneOf(['leader', 'leader', 'any follower', 'zk1']);
  return {
    at,
    ...random.oneOf<Fields>([
      { crash: server, restartAfter: time },
      {
        crash: hasSites ? 'east' : ['zk1', 'zk2'],
        power: random.oneOf(['lost', 'kept']),
        restartAfter: time,
      },
      { crash: ['zk2', 'zk3'] },
      { pause: random.oneOf([server, 'app']), for: time },
      { isolate: random.oneOf([server, 'app']), for: time },
      { slowDisk: random.oneOf(['all', server]), fsync: '300ms', for: time },
      { link: ['app', 'all'], loss: '30%', for: time },
    ]),
  };
}

export function generatedFailure(index: number): string {
  const random = randomFor('trials', index);
  const { does, expect, more } = random.oneOf(QUESTIONS)(random);
  const servers = Array.from({ length: random.oneOf([3, 3, 3, 4, 5]) }, (_, nth) => `zk${nth + 1}`);
  const hasSites = random.chance(0.35);
  const sites = {
    east: { servers: servers.slice(0, 2), clients: ['app'] },
    west: { servers: servers.slice(2), clients: ['other'], latency: { east: random.oneOf(['2ms', '20ms']) } },
  };
  const app = { session: random.oneOf(['2s', '4s']), ...(random.chance(0.4) && { servers: ['zk1'] }), does };
  const other = { ...(random.chance(0.3) && { count: 2 }), does: [{ ...WRITES, every: '700ms' }] };
  const times = ['3s', '3500ms', '5s'].slice(0, random.int(1, 3));
  return stringify(
    {
      ensemble: { servers: servers.length, tickTime: '500ms', syncLimit: random.oneOf([2, 5]) },
      ...(hasSites && { sites }),
      ...more,
      znodes: { '/a': 'v0' },
      clients: { app, other },
      timeline: times.map((at) => faultAt(at, random, hasSites)),
      duration: '10s',
      expect: [expect],
    },
    { aliasDuplicateObjects: false },
  );
}
