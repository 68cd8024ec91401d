import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { addedFaultPasses } from '../../../../scenarios/fuzz/shrink/added-faults.ts';
import { FINAL_PASSES } from '../../../../scenarios/fuzz/shrink/passes.ts';
import { shrinkPlan } from '../../../../scenarios/fuzz/shrink/shrink.ts';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

const THREE = 'ensemble: { servers: 3 }\nduration: 20s\n';

const fileOf = (plan: RunPlan): string => writeScenario(plan, '', 'brief');

/** The file after these passes, as if exactly those files failed that match each of the patterns. */
function tidied(text: string, needed: readonly RegExp[], passes = FINAL_PASSES): string {
  const fails = (plan: RunPlan): boolean => needed.every((pattern) => pattern.test(fileOf(plan)));
  return fileOf(
    shrinkPlan({ plan: planOf(`generated: true\n${text}`), passes, fails, hasBudget: () => true }).plan,
  );
}

describe('A shrunk file names its targets', () => {
  it.each([
    ['partition: [any server, rest]', /partition: \[(any server|zk2),/, 'partition: [zk2, rest]'],
    ['partition: [zk1, any follower]', /partition/, 'partition: [zk1, zk2]'],
    ['disconnect: [any server, any server]', /disconnect/, 'disconnect: [zk1, zk2]'],
    ['crash: majority', /crash: (majority|\[zk2, zk3)/, 'crash: [zk2, zk3]'],
    ['pause: minority', /pause: (minority|zk3)/, 'pause: zk3'],
    ['pause: minority with leader', /pause/, 'pause: leader'],
    ['isolate: any client', /isolate/, 'isolate: ann'],
  ])('instead of `%s`', (fault, needed, named) => {
    expect(tidied(`${THREE}clients: { ann: {} }\ntimeline: [{ at: 1s, ${fault} }]`, [needed])).toContain(
      named,
    );
  });

  it('but keeps roles, which also fit the runs of other seeds', () => {
    const fault = 'partition: [leader, rest]';
    expect(tidied(`${THREE}timeline: [{ at: 1s, ${fault} }]`, [/partition/])).toContain(fault);
  });

  it('as those that were struck, although others would fail too', () => {
    const plan = planOf(`${THREE}timeline: [{ at: 1s, crash: majority }]`);
    const courseOf = () => ({ brokenAtMs: 0, injected: new Map([['crash: majority', ['zk3', 'zk2']]]) });
    const fails = ({ timeline }: RunPlan): boolean => timeline.length > 0;
    const shrunk = shrinkPlan({ plan, passes: FINAL_PASSES, fails, courseOf, hasBudget: () => true });
    expect(fileOf(shrunk.plan)).toContain('crash: [zk2, zk3]');
  });
});

describe('A shrunk file', () => {
  it('has no setting that the failure does not need', () => {
    const text = `
steps: judged
ensemble:
  servers: [zk1, { name: zk3, id: 3 }, { name: zk5, id: 5, role: observer }]
  tickTime: 200ms
  initLimit: 8
  syncLimit: 3
startLater: [zk1]
clients:
  ann:
    session: 4001ms
    afterExpiry: stop
    address: 10.0.0.1
    start: 1407ms
    does: [{ every: 1s, from: 300ms, until: 9s, create: /a, data: x, ephemeral: true }]
timeline: [{ when: { event: proposed, since: 2s }, crash: zk3, power: lost, lose: all, restartAfter: 3s }]
duration: 20s
settling: 1h`;
    const plain = `
ensemble: { servers: [zk1, zk2, zk3], tickTime: 200ms }
clients: { ann: { does: [{ every: 1s, create: /a, ephemeral: true }] } }
timeline: [{ when: { event: proposed }, crash: zk2 }]
duration: 20s`;
    const file = tidied(text, [/tickTime: 200ms/, /ephemeral/, /crash/]);
    expect(file).toBe(fileOf(planOf(`generated: true${plain}`)));
    expect(file).not.toContain('settling');
  });

  it('keeps a long initLimit that a slow network needs', () => {
    const text = 'ensemble: { servers: 3, initLimit: 50 }\nnetwork: { latency: 2s }\nduration: 20s';
    expect(tidied(text, [/latency: 2s/])).toContain('initLimit: 50');
  });

  it('keeps the long session of a healthy run', () => {
    expect(tidied(`${THREE}healthy: {}\nclients: { ann: { session: 30s } }`, [/healthy/])).toContain(
      'session: 30s',
    );
  });

  it('has round times in its clients and in the parameters of its faults', () => {
    const text = `${THREE}clients: { ann: { session: 4001ms, does: [{ every: 1941ms, get: /a }] } }
timeline: [{ at: 3120ms, crash: zk1, restartAfter: 1013ms }]`;
    const file = tidied(text, [/session/, /every: [12]/, /at: 3.*restartAfter: 1/]);
    expect(file).toMatch(/session: 4s[^]*every: 2s[^]*at: 3s, crash: zk1, restartAfter: 1s/);
  });

  it('moves two faults to a round time together, if the failure needs the time between them', () => {
    const plan = planOf(`${THREE}timeline: [{ at: 4123ms, crash: zk1 }, { at: 4623ms, crash: zk2 }]`);
    const timesOf = ({ timeline }: RunPlan) =>
      timeline.map(({ trigger }) => ('atMs' in trigger ? trigger.atMs : 0));
    const fails = (one: RunPlan): boolean => timesOf(one)[1] === (timesOf(one)[0] ?? 0) + 500;
    const shrunk = shrinkPlan({ plan, passes: FINAL_PASSES, fails, hasBudget: () => true });
    expect(timesOf(shrunk.plan)).toEqual([4000, 4500]);
  });

  it('has no activity before the start of its client', () => {
    const text = `${THREE}clients: { ann: { start: 2s, does: [{ at: 300ms, get: /a }] } }`;
    expect(tidied(text, [/start: 2s/])).toContain('- { get: /a }');
  });

  it('lists its faults in the order of their times', () => {
    const text = `${THREE}timeline: [{ at: 4s, pause: zk1 }, { at: 1s, crash: zk2 }]`;
    expect(tidied(text, [/pause/, /crash/])).toMatch(/crash[^]*pause/);
  });

  it('can be loaded, whichever attempts fail', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.iterator(fc.nat(3), { minLength: Infinity }), (seed, answers) => {
        const fails = ({ timeline, clients }: RunPlan): boolean =>
          timeline.length === plan.timeline.length && clients.length > 0 && answers.next().value === 0;
        const { plan } = drawSwarm(String(seed));
        const file = fileOf(shrinkPlan({ plan, passes: FINAL_PASSES, fails, hasBudget: () => true }).plan);
        const loaded = loadText('shrunk.yaml', file);
        expect(loaded.ok ? fileOf(loaded.plan) : loaded.problems).toBe(file);
      }),
      { numRuns: 10, endOnFailure: true },
    );
  });
});

describe('The added faults of a scenario', () => {
  const OWN = '{ at: 1234ms, crash: any server, power: lost, restartAfter: 321ms }';
  const added = (entry: string, needed: RegExp): string =>
    tidied(`${THREE}timeline: [${OWN}, ${entry}]`, [needed], addedFaultPasses(1));

  it('get names, round times and defaults, while the own faults stay as they are', () => {
    const file = added(
      '{ at: 7393ms, crash: majority, power: lost, restartAfter: 1060ms }',
      /restartAfter: 1(060m)?s/,
    );
    expect(file).toContain(`- ${OWN}\n  - { at: 7s, crash: [zk1, zk2], restartAfter: 1s }`);
  });

  it('neither begin later nor lose their restart, so they stay out of the calm time', () => {
    expect(added('{ at: 7993ms, crash: zk2, restartAfter: 0s }', /crash: zk2/)).toContain(
      '{ at: 7500ms, crash: zk2, restartAfter: 0s }',
    );
  });
});
