import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { a, story, WRITER } from './surprises.ts';

const chainOf = (text: string) => defined(runSimulation(planOf(text), '1').expectations[0]?.chain, 'a chain');

it('two changes of one txn are two links, also if their paths differ only after a comma', () => {
  const multi = "multi: [{ create: '/p/n,1' }, { create: '/p/n,2' }]";
  const { links } = chainOf(story(a('at: 2s, create: /p', `at: 3s, ${multi}`), 'znode: /p, children: 1'));
  expect(links.map(({ path }) => path)).toEqual(['/p', '/p/n,1', '/p/n,2']);
});

it('a fault that an event triggers comes after that event, although both have the same time', () => {
  const timeline =
    '{ at: 4s, crash: leader }, { when: { event: state, with: { to: LEADING }, since: previous }, crash: that process }';
  const { links } = chainOf(story(WRITER, 'outage: { atMost: 100ms }', timeline, 'servers: 5'));
  expect(links.map(({ text }) => text).join(' ')).toMatch(/zk4 won the election.*zk4 crashed/);
});

it('an event that repeats is one link, which counts the repetitions', () => {
  const slow = story(
    WRITER,
    'outage: { atMost: 5s }',
    '{ at: 25s, wipe: zk1, for: 1s }, { at: 30s, crash: zk2 }',
  );
  const { links } = chainOf(
    `data: { size: 400MB }\nnetwork: { bandwidth: 10MiB/s }${slow.replace('14s', '60s')}`,
  );
  const repeated = links.filter(({ text }) => text.includes('NEWLEADER acks'));
  expect(repeated).toMatchObject([{ times: 2, untilMs: expect.any(Number) as number }]);
});

it.each([
  ['ends', '{ at: 4s, crash: [zk1, zk2], restartAfter: 3s }', undefined],
  ['lasts until the scenario ends', '{ at: 4s, crash: [zk1, zk2] }', true],
])('the wait of an outage that %s says whether it was cut short', (_, timeline, isCutShort) => {
  const { wait } = chainOf(story(WRITER, 'outage: { atMost: 1s }', timeline));
  expect([wait?.isCutShort, wait?.parts.at(-1)?.isCutShort]).toEqual([isCutShort, isCutShort]);
  expect(wait?.parts).toContainEqual(expect.objectContaining({ why: 'noQuorum', voters: 3 }));
});

it("the time before a client was cut off doesn't count as waiting for its server", () => {
  const cut =
    '{ when: { event: invoked, with: { operation: create } }, after: 2500ms, isolate: that process, for: 5s }';
  const { wait } = chainOf(
    story(a('at: 2s, create: /e, ephemeral: true').replace('3s', '4s'), 'znode: /e', cut),
  );
  expect(wait?.parts.map(({ why }) => why)).toEqual(['sinceLastSign', 'noServer']);
});

it.each([
  [
    'disk',
    'disks: { throughput: 5MiB/s }',
    'backToBack: 4, from: 3s, until: 5s, set: /big, size: 900KiB',
    { op: 'setData', clients: ['load-1', 'load-2'] },
  ],
  [
    'CPU',
    'cpu: { cores: 0.02 }',
    'backToBack: 100, from: 3s, until: 5s, get: /big',
    { op: 'getData', clients: ['load-1', 'load-2'] },
  ],
])("a wait for a server's %s names the clients that filled its queue", (_, limit, load, sender) => {
  const clients = `${WRITER.replace('{', '{ servers: [zk1],')}, load: { count: 2, servers: [zk1], does: [{ ${load} }] }`;
  const text = story(clients, 'latency: writes, client: a, atMost: 50ms');
  const { wait } = chainOf(`znodes: { /big: x }\n${limit}${text}`);
  expect(wait?.parts.flatMap(({ senders = [] }) => senders)[0]).toMatchObject(sender);
});
