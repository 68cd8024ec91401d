import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import type { WaitPart } from '../../../sim/model/trace/wait.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

interface Scenario {
  readonly ensemble?: string;
  readonly app?: string;
  readonly faults: string;
  readonly expected: string;
}

const WRITES = 'does: [{ every: 500ms, from: 2s, create: /n-, sequential: true }]';
const NO_OUTAGE = 'outage: { atMost: 1s }';
const NO_OUTAGE_OF_APP = 'outage: { atMost: 1s }, client: app';
const NO_EXPIRY = 'session: Expired, client: app, times: 0';
const ONLY_ZK1_AT_FIRST = '{ at: 0s, refuse: zk2, port: client, for: 4s }';
const FAST = 'latency: writes, atMost: 100ms';

function chainOf({ ensemble = 'servers: 3', app = 'session: 40s', faults, expected }: Scenario): Chain {
  const plan = planOf(`
ensemble: { ${ensemble} }
clients: { app: { ${app}, ${WRITES} } }
timeline: [${faults}]
duration: 60s
expect: [{ ${expected} }]`);
  return defined(runSimulation(plan, '1', { checkers: false }).expectations[0]?.chain, 'a chain');
}

const longestPart = ({ wait }: Chain): WaitPart | undefined => wait?.parts.toSorted((a, b) => b.ms - a.ms)[0];

describe('the longest part of a wait', () => {
  it.each<[string, Scenario, Partial<WaitPart>]>([
    [
      'is the read timeout of a follower, if its leader loses power',
      {
        ensemble: 'servers: 3, syncLimit: 4',
        faults: '{ at: 5s, crash: zk3, power: lost }',
        expected: NO_OUTAGE,
      },
      { why: 'leaderSilent', peer: 'zk3', setting: { name: 'syncLimit', ms: 8000 } },
    ],
    [
      'is initLimit, if nobody can join the winner of the election',
      {
        faults: '{ at: 4s, refuse: zk2, port: quorum, for: 15s }, { at: 5s, crash: zk3 }',
        expected: NO_OUTAGE,
      },
      { why: 'learnersJoin', who: 'zk2', setting: { name: 'initLimit', ms: 20_000 } },
    ],
    [
      'is the time without a quorum, and not the retries in it',
      { faults: '{ at: 5s, crash: zk1 }, { at: 6s, pause: zk2, for: 8s }', expected: NO_OUTAGE },
      {
        why: 'noQuorum',
        fromMs: 6000,
        ms: 8000,
        missing: [
          { why: 'down', who: ['zk1'] },
          { why: 'paused', who: ['zk2'] },
        ],
      },
    ],
    [
      'names disks that are stuck',
      { faults: '{ at: 5s, stallDisk: [zk1, zk2], for: 6s }', expected: NO_OUTAGE },
      { why: 'noQuorum', ms: 6000, missing: [{ why: 'diskStuck', who: ['zk1', 'zk2'] }] },
    ],
    [
      'is the fault itself, if the leader is back before anybody gives it up',
      { faults: '{ at: 5s, pause: zk3, for: 4s }', expected: NO_OUTAGE },
      { why: 'fault', ms: 4000, cause: expect.objectContaining({ id: 'pause', fault: 0 }) as never },
    ],
    [
      'is the time in which the connect string has no server',
      {
        app: 'session: 40s, servers: [zk1]',
        faults: '{ at: 5s, refuse: zk1, port: client, for: 9s }, { at: 5s, restart: zk1 }',
        expected: NO_OUTAGE_OF_APP,
      },
      { why: 'noServer', who: 'app', missing: [{ why: 'portClosed', who: ['zk1'] }] },
    ],
    [
      'is the read timeout of the library, if the server of the client loses power',
      {
        app: 'session: 9s, library: go, servers: [zk1, zk2]',
        faults: `${ONLY_ZK1_AT_FIRST}, { at: 5s, crash: zk1, power: lost }`,
        expected: NO_OUTAGE_OF_APP,
      },
      { why: 'serverSilent', library: 'go', setting: { name: 'sessionTimeout', ms: 9000 } },
    ],
    [
      'is the library that stays with a paused server, while another one serves',
      {
        app: 'library: kazoo, servers: [zk1, zk2]',
        faults: `${ONLY_ZK1_AT_FIRST}, { at: 5s, pause: zk1, for: 20s }`,
        expected: NO_OUTAGE_OF_APP,
      },
      { why: 'serverSilent', peer: 'zk1', library: 'kazoo' },
    ],
    [
      'is the library that tries only the server which is down',
      {
        app: 'library: c, servers: [zk1, zk2]',
        faults: '{ at: 5s, crash: zk2, for: 3s }',
        expected: NO_OUTAGE_OF_APP,
      },
      { why: 'refused', peer: 'zk2', library: 'c' },
    ],
    [
      'is the library that waits for a paused leader after another one has been elected',
      {
        ensemble: 'servers: 3, syncLimit: 2',
        faults: '{ at: 5s, pause: zk3, for: 20s }',
        expected: NO_OUTAGE,
      },
      { why: 'handshake', peer: 'zk3', library: 'java' },
    ],
    [
      'tells closed ports from cut links',
      {
        faults:
          '{ at: 3s, refuse: all, port: election, for: 20s }, { at: 4s, restart: zk1 }, { at: 8s, crash: zk3 }',
        expected: NO_OUTAGE,
      },
      {
        why: 'noQuorum',
        missing: [
          { why: 'portClosed', who: ['zk2'] },
          { why: 'down', who: ['zk3'] },
        ],
      },
    ],
    [
      'is the pause of the client, whose session then expires',
      { app: 'session: 6s', faults: '{ at: 5s, pause: app, for: 20s }', expected: NO_EXPIRY },
      { why: 'stopped', missing: [{ why: 'paused', who: ['app'] }] },
    ],
    [
      'is the disk that a write needs',
      { faults: '{ at: 3s, crash: zk1 }, { at: 5s, slowDisk: zk2, fsync: 300ms }', expected: FAST },
      { why: 'disk', who: 'zk2' },
    ],
    [
      'is the link that a write takes',
      { app: 'servers: [zk1]', faults: '{ at: 5s, link: [zk1, zk3], latency: 200ms }', expected: FAST },
      { why: 'link', who: 'zk1', peer: 'zk3' },
    ],
    [
      'is the fault that TCP waits out',
      { app: 'servers: [zk1]', faults: '{ at: 5s, partition: [[zk1], [zk3]], for: 2s }', expected: FAST },
      { why: 'retransmission' },
    ],
  ])('%s', (_, scenario, part) => {
    const chain = chainOf(scenario);
    expect(longestPart(chain)).toMatchObject(part);
    expect(sum(chain.wait?.parts ?? [], ({ ms }) => ms)).toBeCloseTo(chain.wait?.ms ?? NaN);
    expect(chain.links.some(({ fault }) => fault !== undefined)).toBe(true);
  });
});

it('the wait of one client has the outage of the ensemble and its own return', () => {
  const scenario = {
    app: 'session: 40s, servers: [zk1]',
    faults: '{ at: 5s, crash: [zk2, zk3], for: 5s }, { at: 7s, crash: zk1, for: 13s }',
  };
  const { wait } = chainOf({ ...scenario, expected: NO_OUTAGE_OF_APP });
  expect(wait).toMatchObject({ for: 'service', client: 'app', fromMs: 5000 });
  expect(wait?.ms).toBeGreaterThan(15_000);
  expect(wait?.parts.map(({ why }) => why)).toEqual(expect.arrayContaining(['noQuorum', 'noServer']));
});

it.each([
  ['java', 8000],
  ['curator', 6000],
])('a session that %s gives up has the time of that library', (library, ms) => {
  const app = `session: 6s, library: ${library}`;
  const { wait } = chainOf({ app, faults: '{ at: 5s, crash: all, for: 20s }', expected: NO_EXPIRY });
  expect(wait).toMatchObject({ for: 'session', ms });
});
