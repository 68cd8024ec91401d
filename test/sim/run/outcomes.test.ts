import { describe, expect, it } from 'vitest';
import { Series } from '../../../scenarios/series/series.ts';
import { judged } from '../../../scenarios/series/green.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import { outcomesOf, type RunFacts } from '../../../sim/run/outcomes.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { failed, held, notTested, type PartOutcome, worstOutcome } from '../../../sim/model/trace/outcome.ts';
import type { FaultResult, PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';
import { shown } from '../../support/sim/expectations.ts';

interface Run {
  readonly result?: Partial<RunResult>;
  readonly facts?: RunFacts;
  readonly ann?: Partial<ClientPlan>;
  readonly expected?: string;
}

function partsOf({ result, facts = {}, ann, expected = '' }: Run): string[] {
  const plan = planOf(`${HEAD}clients: { ann: {} }\nexpect: [${expected}]`);
  const clients = plan.clients.map((client) => ({ ...client, ...ann }));
  const judged = { promises: [], faults: [], outages: [], latency: {}, liveness: { live: false }, ...result };
  return outcomesOf({ ...plan, clients }, judged, facts).outcomes.map(
    (part) =>
      `${part.kind} ${part.name}: ${shown(part)}${part.lacks === undefined ? '' : ` (${part.lacks})`}`,
  );
}

const promise = (name: string, more: Partial<PromiseResult> = {}): PromiseResult => ({
  name,
  kept: true,
  checked: 0,
  ...more,
});
const VOID = { kept: false, voidedBy: 'a wipe' };
const CODE: Run = { ann: { code: [] }, facts: { withCode: ['ann'] } };
const JAVA: Run = { ...CODE, ann: { code: [], java: { main: 'Main', args: [] } } };
const IDLE: Run = {
  ...JAVA,
  facts: { withCode: ['ann'], idleClients: new Map([['ann', 'it only connected']]) },
};

describe('a promise or a check', () => {
  it.each<[string, Partial<PromiseResult>, string, Run?]>([
    ['promise watches', { checked: 2 }, '✔ checked 2 times'],
    ['promise watches', { checked: 2, witness: 'it came' }, '✔ it came'],
    ['promise watches', {}, '- nothing in this run could have broken it', { ...CODE }],
    ['promise watches', { checked: 2, notTested: 'too slow' }, '! too slow'],
    ['promise watches', { kept: false, evidence: ['none came', 'more'] }, '✘ none came'],
    ['promise watches', { kept: false }, '✘ it is broken'],
    ['promise watches', { kept: false, unknown: 'too many' }, '✘ not judged: too many'],
    ['promise watches', VOID, '- not promised after a wipe'],
    [
      'promise liveness',
      { checked: 1 },
      '- no quorum',
      { result: { liveness: { live: false, excuse: 'no quorum' } } },
    ],
    [
      'promise liveness',
      {},
      '✔ a write was answered at 0.005 s, after all faults had ended',
      { result: { liveness: { live: true, atMs: 5 } } },
    ],
    ['check mutual-exclusion', VOID, '! not promised after a wipe'],
    ['check mutual-exclusion', {}, '- no client entered a section', JAVA],
    ['check mutual-exclusion', { notTested: 'alone', lacks: 'rival' }, '! alone (rival)'],
    ['check rising-tokens', {}, '! no client used a token', { facts: { usedPromises: ['rising-tokens'] } }],
    ['check deadlines-met', {}, '- no client set a deadline', { facts: { usedPromises: ['rising-tokens'] } }],
    ['check mine', {}, '! no client reported anything'],
    ['check code-survives', {}, '✔ the code of 1 client has run', CODE],
    ['check code-survives', {}, '- no code has run', { ann: { code: [] } }],
    ['check code-survives', { checked: 1 }, '- no code has run', IDLE],
    ['promise watches', { checked: 1 }, '✔ checked 1 time', IDLE],
    ['check code-progresses', {}, '✔ the code of 1 client has run', CODE],
    ['check code-progresses', {}, '- only Sim.within finds a hang of Java code', JAVA],
    ['check code-progresses', { kept: false }, '✘ it is broken', JAVA],
  ])('%s with %j gives %s', (part, more, decision, run = {}) => {
    const promises = [promise(part.replace(/^\w+ /, ''), more)];
    expect(partsOf({ ...run, result: { ...run.result, promises } })[0]).toBe(`${part}: ${decision}`);
  });
});

it('a fault has held if it has struck', () => {
  const fault = (text: string, atMs: number, ...struck: string[]): FaultResult => ({
    text,
    kind: 'crash',
    cause: '',
    atMs,
    struck,
  });
  const faults = [fault('a', 1000, 'zk1'), fault('a', 2000, 'zk2'), fault('heal', 3000)];
  const result = { faults, idleFaults: [{ text: 'a', why: 'down' }] } as const;
  expect(partsOf({ result, facts: { faults: ['a', 'a', 'heal', 'late heal'] } })).toEqual([
    'fault a: ✔ it hit zk1 at 1.0 s, the first of 2 times',
    'fault a: ! its targets were down',
    'fault heal: ✔ it came at 3.0 s',
    'fault late heal: - its moment never came',
  ]);
});

describe('the clients', () => {
  it.each<[string, Run]>([
    ['✔ it has run', CODE],
    ['✔ it has run', { ann: { code: [{ turn: 1, actions: [] }] } }],
    ['! the plan is for code, but `clients` has none for it', { ...CODE, facts: { withCode: ['ben'] } }],
    ['! Java code runs only with --class-path', { ...JAVA, facts: {} }],
    ['! it only connected', IDLE],
  ])('have code that gives %s', (decision, run) => {
    expect(partsOf(run)).toEqual([`clients the code of ann: ${decision}`]);
  });

  it('have tested an assertion that they wait for only if it has held', () => {
    const awaitedAssertions = new Map(Object.entries({ 'A.java:1': 0, 'A.java:2': 2 }));
    expect(partsOf({ facts: { awaitedAssertions } })).toEqual([
      'clients the wait at A.java:1: ! its assertion never held',
      'clients the wait at A.java:2: ✔ it succeeded 2 times',
    ]);
  });

  const TRIED = 'they tried 2 writes, and none was acknowledged';
  it.each([
    ['', `! ${TRIED}`],
    ['{ leader: any }, { answers: NONODE }', `✔ ${TRIED}, as expected`],
    ['{ answers: ok, times: 0 }', `✔ ${TRIED}, as expected`],
    [
      '{ leader: any }, { answers: ok }, { answers: NOAUTH, times: 0 }, { answers: NONODE, to: get }',
      `! ${TRIED}`,
    ],
  ])('write in vain, which with [%s] gives %s', (expected, decision) => {
    const facts = { writes: { invoked: 2, succeededMs: undefined } };
    expect(partsOf({ facts, expected })).toEqual([`clients the writes of the clients: ${decision}`]);
  });

  it('need not write, and need only one success', () => {
    expect(partsOf({ facts: { writes: { invoked: 0, succeededMs: undefined } } })).toEqual([]);
    expect(partsOf({ facts: { writes: { invoked: 2, succeededMs: 3000 } } })).toEqual([
      'clients the writes of the clients: ✔ the first succeeded at 3.0 s',
    ]);
  });
});

describe('harm outside the fault model', () => {
  const lost = promise('atomicity', { ...VOID, harm: 'dataLost' });
  const WHY = '✘ ZooKeeper does not promise to survive a wipe';
  const SPLIT = 'harm a split brain: ✘ several leaders could commit writes';
  it.each<[string, Partial<RunResult>, string, string[]]>([
    [
      'is named',
      { promises: [promise('watches', { ...VOID, harm: 'none' }), lost] },
      '',
      [`harm data lost: ${WHY}`],
    ],
    [
      'may be unknown',
      { promises: [promise('watches', VOID), { ...lost, harm: 'unknown' }] },
      '',
      [`harm possible harm: ${WHY}`],
    ],
    ['may be expected', { promises: [lost] }, '{ live: true }, { promise: atomicity, is: void }', []],
    [
      'is not hidden by a kept promise',
      { promises: [lost] },
      '{ promise: watches, is: kept }',
      [`harm data lost: ${WHY}`],
    ],
    [
      'is not hidden by an expected milder harm',
      { promises: [promise('watches', { ...VOID, harm: 'wrongAnswer' }), lost] },
      '{ promise: watches, is: void }',
      [`harm data lost: ${WHY}`],
    ],
    ['may be an expected split brain', { splitBrains: [] }, '{ splitBrain: true }', []],
    [
      'is not hidden by an expected split brain',
      { splitBrains: [], promises: [lost] },
      '{ splitBrain: true }',
      [`harm data lost: ${WHY}`],
    ],
    ['includes a split brain without other harm', { splitBrains: [] }, '', [SPLIT]],
    [
      'includes a split brain beside other harm',
      { splitBrains: [], promises: [lost] },
      '',
      [SPLIT, `harm data lost: ${WHY}`],
    ],
    [
      'is not that of a broken promise',
      { promises: [promise('atomicity', { kept: false, harm: 'dataLost' })] },
      '',
      [],
    ],
    ['is not that of a check', { promises: [{ ...lost, name: 'mine' }] }, '', []],
  ])('%s', (_, result, expected, parts) => {
    expect(partsOf({ result, expected }).filter((part) => part.startsWith('harm'))).toEqual(parts);
  });
});

const HELD: PartOutcome = { kind: 'fault', name: 'a', ...held('it hit', { ms: 0 }) };
const OPEN: PartOutcome = { kind: 'fault', name: 'a', ...notTested('it was idle') };
const FAILED: PartOutcome = { kind: 'fault', name: 'a', ...failed('it broke') };
const REMARK: PartOutcome = { ...OPEN, remark: true };

it('a witness cannot rest on no events', () => {
  expect(() => held('it hit', { count: 0 })).toThrow('a witness rests on nothing');
  expect(held('there was no outage', { ms: 0 }).outcome).toBe('held');
});

it('a run has its expectations and steps as parts, and is as good as its worst part', () => {
  expect(partsOf({ facts: { expectations: [FAILED], steps: [OPEN] } })).toEqual([
    'fault a: ✘ it broke',
    'fault a: ! it was idle',
  ]);
  expect(
    [
      [HELD, REMARK],
      [HELD, OPEN],
      [OPEN, FAILED],
    ].map(worstOutcome),
  ).toEqual(['held', 'notTested', 'failed']);
});

describe('of many runs', () => {
  const RIVAL: PartOutcome = { ...OPEN, lacks: 'rival' };
  const OTHER = { ...OPEN, name: 'b' };
  it.each<[string, PartOutcome[][], PartOutcome[]]>([
    ['one test is enough', [[OPEN], [HELD], [OPEN]], [HELD]],
    ['one failure decides', [[HELD], [FAILED], [HELD]], [FAILED]],
    [
      'the first gives the reason',
      [[REMARK], [OPEN], [{ ...OPEN, ...notTested('later') } as PartOutcome]],
      [OPEN],
    ],
    ['one that a control can complete comes first', [[OPEN], [RIVAL], [OPEN]], [RIVAL]],
    ['a part does not test another of the same name', [[HELD, OPEN, HELD]], [HELD, OPEN, HELD]],
    ['a part does not test one of another name', [[OTHER], [HELD]], [OTHER, HELD]],
  ])('%s', (_, runs, summary) => {
    const series = new Series();
    for (const parts of runs) series.addParts(parts);
    expect(series.parts).toMatchObject(summary);
    expect(series.verdict.untested).toMatchObject(summary.filter(({ outcome }) => outcome === 'notTested'));
  });
});

describe('a scenario that only starts servers', () => {
  const CRASH = 'timeline: [{ at: 3s, crash: leader }]';
  const planWith = (line: string) => planOf(`ensemble: { servers: 3 }\nduration: 5s\n${line}`);

  it('is not tested, and is red', () => {
    const result = judged(runSimulation(planWith(''), '1'), { isOneOfMany: false });
    expect(result).toMatchObject({ outcome: 'notTested', verdict: 'failed' });
  });

  it.each([
    'clients: { ann: {} }',
    CRASH,
    'expect: [{ leader: any }]',
    'startLater: [zk1]',
    'generated: true',
  ])('holds with %s', (line) => {
    expect(runSimulation(planWith(line), '1').outcome).toBe('held');
  });

  it('is tested by any run of a campaign that adds a fault', () => {
    const plan = planWith('');
    const timeline = planWith(CRASH).timeline.map((entry) => ({ ...entry, source: 'fuzz' }));
    const series = new Series();
    series.addParts(runSimulation(plan, '1').outcomes);
    expect(series.verdict.untested).toMatchObject([{ name: 'the scenario' }]);
    series.addParts(runSimulation({ ...plan, timeline }, '1').outcomes);
    expect(series.verdict.untested).toEqual([]);
  });
});
