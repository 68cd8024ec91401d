import { describe, expect, it } from 'vitest';
import { loadText } from '../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { restoredPlan } from '../../../scenarios/format/stored-plan.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

function scenario(role: string, { servers = 5, observers = 2, clients = 2 } = {}): string {
  const voters = Array.from({ length: servers }, (_, index) => `zk${index + 1}`);
  const others = Array.from({ length: observers }, (_, index) => `{ name: o${index + 1}, role: observer }`);
  return `ensemble: { servers: [${[...voters, ...others].join(', ')}] }
clients: { app: { count: ${clients} } }
timeline: [{ when: { event: started, on: ${role} }, crash: zk1 }]
duration: 3s
`;
}

function warningsOf(text: string): readonly string[] {
  const loaded = loadText('file', text);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.warnings.map(({ message }) => message).filter((message) => message.includes('`on'));
}

const recordedBy = (version: string): string =>
  `recorded: { seed: '1', promise: atomicity, version: ${version}, fingerprint: 0123456789abcdef }\n`;

describe('a role in `on` whose meaning has changed', () => {
  it.each([
    ['any follower', { servers: 3 }, { servers: 2 }],
    ['any observer', { observers: 2 }, { observers: 1 }],
    ['any server', { servers: 1, observers: 1 }, { servers: 1, observers: 0 }],
    ['any client', { clients: 2 }, { clients: 1 }],
    ['any holder', { clients: 2 }, { clients: 1 }],
    ['minority', { servers: 3 }, { servers: 2 }],
    ['minority with leader', { servers: 5 }, { servers: 4 }],
    ['majority', { servers: 2 }, { servers: 1, observers: 0 }],
  ])('gets a warning only if there is a choice: %s', (role, choice, noChoice) => {
    expect(warningsOf(scenario(role, choice))).toEqual([expect.stringContaining(`\`on: ${role}\``)]);
    expect(warningsOf(scenario(role, noChoice))).toEqual([]);
  });

  it('gets a warning at its place in `until`, with both ways to end that warning', () => {
    const text = scenario('leader').replace(
      'crash: zk1',
      'pause: zk1,\n  until: { event: started, on: any server }',
    );
    const [warning] = loadText('file', text).warnings ?? [];
    expect(warning).toMatchObject({ line: 4, column: 32 });
    expect(warning?.expected).toMatch(/^`on: all`.*`roleInOn: first`/);
  });

  it.each(['first', 'any'])('gets no warning if the file says `roleInOn: %s`', (meaning) => {
    expect(warningsOf(`${scenario('minority')}roleInOn: ${meaning}`)).toEqual([]);
  });
});

it.each(['leader', 'followers', 'zk2'])('`on: %s` gets no warning', (role) => {
  expect(warningsOf(scenario(role))).toEqual([]);
});

it('`on: next server` gets a warning', () => {
  expect(warningsOf(scenario('next server'))).toEqual(['in `on`, `next server` is always the first server']);
});

describe('a failure file takes the first processes with a role', () => {
  it.each([
    ['0.1.0', 'first'],
    ['0.5.0', 'first'],
    ['0.6.0', undefined],
    ['0.10.0', undefined],
  ])('if it is from 0.5.0 or earlier: %s', (version, meaning) => {
    expect(planOf(scenario('any holder') + recordedBy(version)).roleInOn).toBe(meaning);
  });

  it('unless it says `roleInOn: any`', () => {
    const plan = planOf(`${scenario('any follower')}${recordedBy('0.5.0')}roleInOn: any`);
    expect(plan).toMatchObject({
      roleInOn: undefined,
      timeline: [{ trigger: { on: { kind: 'followers' } } }],
    });
  });

  it('but is not written with that key if it has no such role', () => {
    expect(writeScenario(planOf(scenario('leader') + recordedBy('0.5.0')))).not.toContain('roleInOn');
  });
});

describe('a plan that was stored as JSON takes the first processes with a role', () => {
  const stored = (text: string): RunPlan => ({ ...planOf(text), roleInOn: undefined });

  it('if it is that of a failure file of 0.5.0', () => {
    expect(restoredPlan(stored(scenario('minority') + recordedBy('0.5.0'))).roleInOn).toBe('first');
    expect(restoredPlan(stored(scenario('minority') + recordedBy('0.6.0'))).roleInOn).toBeUndefined();
  });

  it('if it has a role that later releases replace when they read a scenario', () => {
    expect(restoredPlan(stored(`${scenario('any follower')}roleInOn: first`)).roleInOn).toBe('first');
    expect(restoredPlan(stored(scenario('minority'))).roleInOn).toBeUndefined();
  });
});
