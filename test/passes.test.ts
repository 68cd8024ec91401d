/** These tests are outside `tools/`, because `npm test` leaves that folder out. */
import { describe, expect, it } from 'vitest';
import { defined } from '../protocol/assert.ts';
import { randomFor } from '../scenarios/fuzz/generator/random-source.ts';
import { SIMULATED_KINDS } from '../sim/model/catalogues/fault-kinds.ts';
import { drawScenarioForCode, load, writerOf } from './tools/passes/draw.ts';
import { type Trial, tryExpectations, tryMistake, tryStaleness } from './tools/passes/trials.ts';
import { MISTAKES } from './tools/passes/wrong-code.ts';

const findings = (trials: readonly Trial[]): readonly string[] =>
  trials.filter(({ isWrong }) => isWrong).map(({ truth, kind, text }) => `${truth}, ${kind}: ${text}`);

const BASE = {
  ensemble: { servers: 3, tickTime: '300ms' },
  clients: { alice: writerOf({ sessionMs: 1200, everyMs: 100, watch: true }) },
  duration: '5s',
};

describe('npm run tool -- passes', () => {
  it.each([
    ['an outage that is open at the end', { at: '4700ms', pause: 'majority', for: '2s' }],
    ['an expiry that no client hears of', { at: '2s', isolate: 'alice' }],
    ['very slow disks', { at: '3s', slowDisk: 'majority', fsync: '890ms' }],
    ['proposals that wait on after the client has given up', { at: '2s', stallDisk: 'all', for: '1400ms' }],
    ['writes through a link that flaps', { at: '2s', flap: ['leader', 'all'], down: '300ms', up: '200ms' }],
  ])('finds that only the true expectations hold with %s', (_what, fault) => {
    const trials = tryExpectations(1, { ...BASE, timeline: [fault] });
    expect(trials.map(({ truth }) => truth)).toEqual(expect.arrayContaining(['true', 'false']));
    expect(findings(trials)).toEqual([]);
  });

  it.each([
    ['two holders without a lock', 'loseLog'],
    ['a failing end check', 'wipe'],
  ] as const)(
    'finds that %s is not excused by %s while ZooKeeper keeps its promises',
    async (name, fault) => {
      const mistake = defined(
        MISTAKES.find((known) => known.name === name),
        name,
      );
      const timeline = [{ at: '2900ms', [fault]: 'any follower', restartAfter: '2s' }];
      const scenario = { ...BASE, clients: { ...BASE.clients, one: {}, two: {} }, timeline, duration: '8s' };
      expect(await tryMistake(mistake, { scenario, fault, seed: 1 })).toMatchObject([
        { truth: 'false', isWrong: false },
      ]);
    },
  );

  it('finds that only the true limits on staleness hold for a reader whose server is cut off', () => {
    const clients = { alice: { ...BASE.clients.alice, servers: ['zk3'] } };
    const trials = tryStaleness(3, {
      ...BASE,
      clients,
      timeline: [{ at: '2s', partition: ['zk1'], for: '1s' }],
    });
    expect(trials.map(({ truth }) => truth)).toEqual(expect.arrayContaining(['true', 'false']));
    expect(findings(trials)).toEqual([]);
  });

  it.each(SIMULATED_KINDS)('draws a valid file from the record of %s', (kind) => {
    const { timeline } = load(drawScenarioForCode(randomFor(kind, 1), kind));
    expect(timeline.map(({ fault }) => fault.kind)).toContain(kind);
  });
});
