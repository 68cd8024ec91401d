import { describe, expect, it } from 'vitest';
import { LIBRARY_NAMES } from '../../../../protocol/client/libraries/libraries.ts';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import type { ClientPlan } from '../../../../sim/model/plan/client-plan.ts';
import { isBroken, type RunResult } from '../../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { HEAD, planOf } from '../../../support/scenarios/scenario-text.ts';

describe('after a minute without servers', () => {
  /** The scenario of an operator who asks whether the sessions survive. */
  const run = (release: string | undefined, library: string): RunResult => {
    const plan = planOf(`name: total-outage
description: All servers lose their power.
ensemble: { servers: [zk1, zk2, zk3] }
clients:
  broker:
    library: ${library}
    session: 18s
    does: [{ at: 2s, create: /broker, ephemeral: true }, { every: 1s, from: 3s, exists: /broker }]
timeline: [{ at: 20s, crash: all, power: lost, restartAfter: 60s }]
duration: 120s
`);
    return runSimulation({ ...plan, release }, '1');
  };

  it.each([
    ['java', '3.4.14', []],
    ['java', '3.8.4', []],
    ['java', '3.9.2', []],
    ['java', '3.9.3', ['gaveUp']],
    ['java', undefined, ['gaveUp']],
    ['{ java: 3.8.4 }', undefined, []],
    ['{ java: 3.9.5 }', '3.8.4', ['gaveUp']],
    ['curator', '3.8.4', ['gaveUp']],
    ['c', undefined, []],
    ['go', undefined, []],
  ])(
    'the session of a client with %s, where the run has the release %s, has ended: %j',
    (library, release, why) => {
      const { expiredSessions, promises } = run(release, library);
      expect(expiredSessions.map((session) => session.why)).toEqual(why);
      expect(promises.filter(isBroken)).toEqual([]);
    },
  );
});

describe('a client that reconnects with more watches than fit into jute.maxbuffer', () => {
  it.each([
    ['c', '3.9.7', false],
    ['npm', '3.9.7', false],
    ['java', '3.9.7', true],
    ['curator', '3.9.7', true],
    ['java', '3.4.6', false],
    ['{ curator: 3.4.6 }', '3.9.7', false],
    ['go', '3.9.7', true],
    ['go', '3.4.6', true],
    ['kazoo', '3.9.7', true],
  ])('with the library %s, on servers of %s, gets service again: %s', (library, release, isServed) => {
    const plan = planOf(`ensemble: { servers: 1, juteMaxBuffer: 160KiB, release: ${release} }
clients:
  app:
    library: ${library}
    does:
      - { backToBack: 10, from: 2s, times: 100, watch: true, exists: '/${'x'.repeat(2000)}-{n}' }
      - { every: 1s, from: 5s, exists: / }
timeline: [{ at: 4s, disconnect: [app, all] }]
duration: 10s
expect: [{ answers: ok, to: exists, from: 5s }]`);
    expect(runSimulation(plan, '1', { slices: false }).expectations[0]?.met).toBe(isServed);
  });
});

describe('a random run', () => {
  const seeds = Array.from({ length: 20 }, (_, index) => index + 1);

  it.each(seeds)('keeps every promise, whatever libraries its clients use: seed %d', (seed) => {
    const { plan } = drawSwarm(String(seed));
    const clients = plan.clients.map((client, index): ClientPlan => {
      const name = LIBRARY_NAMES[(seed + index) % LIBRARY_NAMES.length] ?? 'java';
      return { ...client, library: { name }, afterExpiry: undefined };
    });
    expect(runSimulation({ ...plan, clients }, String(seed)).promises.filter(isBroken)).toEqual([]);
  });
});

describe('the library of a client', () => {
  const librariesOf = (text: string) => planOf(`${HEAD}${text}`).clients.map(({ library }) => library);

  it('is that of the scenario if the client names no other', () => {
    expect(
      librariesOf('library: kazoo\nclients: { alice: {}, bob: { library: { curator: 3.5.7 } } }'),
    ).toEqual([{ name: 'kazoo' }, { name: 'curator', release: '3.5.7' }]);
  });
});
