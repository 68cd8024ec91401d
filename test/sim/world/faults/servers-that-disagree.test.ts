import { describe, expect, it } from 'vitest';
import { runSimulation, Simulation } from '../../../../sim/run/simulation.ts';
import { isBroken, type RunResult } from '../../../../sim/model/trace/result.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { drawnChange } from '../../../support/sim/drawn-changes.ts';
import { causesOf, runWithChains, whyText } from '../../../support/sim/outages.ts';

const WRITES = '{ every: 500ms, from: 2s, create: /x-, sequential: true }';

const story = (timeline: string, { ensemble = 'servers: 3', does = WRITES, expected = '' } = {}) =>
  planOf(`ensemble: { ${ensemble}, tickTime: 500ms }
clients: { app: { servers: [zk1], session: 10s, does: [${does}] } }
timeline: [${timeline}]
expect: [${expected}]
steps: judged
duration: 20s`);

const failuresOf = ({ promises, expectations }: RunResult): unknown[] => [
  ...promises.filter(isBroken).map(({ rule }) => rule),
  ...expectations.filter(({ met }) => !met),
];

describe('a server with other settings', () => {
  const SECRET = "{ at: 2s, create: /s, acl: ['ip:1.2.3.4:r'] }, { at: 9s, get: /s }, { at: 9s, set: /s }";
  const CASES = [
    [
      'syncLimit: 20',
      ', { at: 8s, isolate: zk1 }',
      WRITES,
      '{ event: stoppedServing, on: zk1, from: 17s, until: 19s }',
    ],
    ['maxSessionTimeout: 2s', ', { at: 8s, crash: app }', WRITES, '{ event: sessionExpired, until: 12s }'],
    ['skipACL: true', '', SECRET, '{ answers: ok, to: get }, { answers: NOAUTH, to: set }'],
  ];

  describe.each(CASES)('such as %s', (setting, fault, does, expected) => {
    const plan = story(`{ at: 4s, restart: zk1, settings: { ${setting} } }${fault}`, { does, expected });

    it('obeys them, and is judged by them', () => {
      expect(failuresOf(runSimulation(plan, '1'))).toEqual([]);
    });

    it('breaks a promise if it keeps to the old ones', () => {
      const simulation = new Simulation(plan, '1');
      const [zk1] = simulation.cluster.processes.servers;
      Object.defineProperty(zk1, 'config', { value: plan.ensemble });
      expect(simulation.advance(Infinity)?.promises.some(isBroken)).toBe(true);
    });
  });

  it('keeps them at a later change', () => {
    const plan = story(
      '{ at: 3s, restart: zk1, settings: { initLimit: 7 } }, { at: 5s, restart: zk1, settings: { tickTime: 1s } }',
    );
    const simulation = new Simulation(plan, '1');
    simulation.advance(Infinity);
    expect(simulation.cluster.processes.servers[0]?.config).toMatchObject({
      initLimit: 7,
      maxSessionTimeout: 20_000,
    });
  });

  it('loses acknowledged writes in a power cut after it has got forceSync=no', () => {
    const plan = story(
      '{ at: 3s, restart: all, settings: { forceSync: false } }, { at: 9s, crash: all, power: lost, lose: all, for: 1s }',
    );
    const lost = runSimulation(plan, '1').promises.find(({ name }) => name === 'nothing-committed-lost');
    expect(lost).toMatchObject({ kept: false, givenUpBy: 'forceSync=no' });
  });
});

it('a server of 3.5.7 cannot rejoin with 0.0.0.0 in its new file, until it has its name again', () => {
  const restart = (at: string, wildcard: boolean) =>
    `{ at: ${at}, restart: zk1, lines: [{ name: zk1, wildcard: ${wildcard} }] }`;
  const plan = story(`${restart('3s', true)}, { at: 12s, restart: [zk2, zk3] }, ${restart('16s', false)}`, {
    ensemble: 'servers: 3, release: 3.5.7',
    expected:
      '{ event: serving, on: zk1, from: 3s, until: 12s, times: 0 }, { event: serving, on: zk1, from: 16s }',
  });
  expect(failuresOf(runSimulation({ ...plan, steps: undefined }, '1'))).toEqual([]);
});

describe('a change of the voters', () => {
  it.each(['three-to-five-in-steps', 'observer-move-in-steps'])(
    'stays inside the fault model in %s',
    (name) => {
      for (const seed of ['3', '4', '5'])
        expect(runSimulation(libraryPlan(name), seed)).toMatchObject({ verdict: 'kept', outsideModel: [] });
    },
  );

  it('raises no alarm if it comes to all servers, whatever the roles and the order', () => {
    for (let seed = 1; seed <= 12; seed++)
      expect(failuresOf(runSimulation(planOf(drawnChange(seed)), '1')), `change ${seed}`).toEqual([]);
  });

  it('counts the data of a former observer', () => {
    const outside = (change: string) => {
      const plan = story(`{ at: 3s, restart: all${change} }, { at: 9s, wipe: zk4 }`, {
        ensemble: 'servers: 3, observers: 1',
      });
      return runSimulation(plan, '1').outsideModel.map(({ fault }) => fault);
    };
    expect([outside(''), outside(', observers: []')]).toEqual([[], ['wipe: zk4']]);
  });

  it('fails the run if it stops half way without service, and the chain shows the restart', () => {
    const plan = story('{ at: 3s, restart: [zk1, zk2], observers: [zk1, zk2] }', { ensemble: 'servers: 4' });
    const { verdict, promises, outages } = runSimulation(plan, '1');
    expect(verdict).toBe('broken');
    expect(promises.find(({ name }) => name === 'liveness')?.givenUpBy).toBe(
      'a disagreement about the voters',
    );
    expect(whyText(outages.at(-1))).toMatch(/zk1 and zk2 were restarted with another zoo.cfg/);
  });

  it('is joined in the chain by the crash or partition that has stopped the service', () => {
    for (const fault of ['crash: [zk2, zk3]', 'isolate: [zk2, zk3]']) {
      const plan = story(`{ at: 3s, restart: zk1, observers: [zk4] }, { at: 5s, ${fault} }`, {
        ensemble: 'servers: 4',
      });
      const causes = runWithChains(plan).outages.flatMap(causesOf);
      expect(causes).toContain(fault.split(':')[0]);
    }
  });
});

describe('a client with a new list of servers', () => {
  const MOVE = '{ at: 4s, updateServerList: app, servers: [zk2] }';

  it('takes its session to a listed server', () => {
    const expected = '{ event: sessionAttached, on: zk2, with: { isNew: false }, from: 4s, until: 7s }';
    expect(failuresOf(runSimulation(story(MOVE, { expected }), '1'))).toEqual([]);
  });

  it('has the list at its next start too', () => {
    const timeline = `{ at: 3s, crash: app, for: 3s }, { at: 3s, crash: zk1 }, ${MOVE}`;
    const expected = '{ answers: ok, to: create, from: 6s, atLeast: 10 }';
    expect(failuresOf(runSimulation(story(timeline, { expected }), '1'))).toEqual([]);
  });
});
