import { describe, expect, it } from 'vitest';
import {
  courseOf,
  failuresOfRun,
  hasHeld,
  hasStruck,
  idleInAll,
  ruleOf,
  sameFailureIn,
} from '../../../../scenarios/explain/replay/recording.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { planOfText, QUIET } from '../../../support/reports/small-scenarios.ts';

function runOf(lines: string) {
  const plan = planOfText(`${QUIET}${lines}\n`);
  const result = runSimulation(plan, '1', { slices: false });
  return { result, course: courseOf(plan, result) };
}

const courseWith = (...entries: readonly string[]) => runOf(`timeline: [${entries.join()}]`).course;
const PAUSE = '{ at: 1s, pause: slave01, for: 100ms }';
const NEVER = '{ when: { event: invoked, with: { body: delete } }, crash: leader }';

describe('the recorded faults', () => {
  it.each([
    ['the same timeline', [PAUSE], true],
    ['a further fault that does not strike', [PAUSE, NEVER], true],
    ['a shorter fault', [PAUSE.replace('100ms', '10ms')], false],
    ['a later fault', [PAUSE.replace('1s', '1500ms')], false],
    ['only another fault', [NEVER], false],
  ])('strike with %s: %s', (_, entries, expected) => {
    expect(hasStruck(courseWith(...entries), courseWith(PAUSE))).toBe(expected);
  });

  it('are all faults of the timeline, if a file does not name them', () => {
    expect([hasStruck(courseWith(PAUSE), {}), hasStruck(courseWith(PAUSE, NEVER), {})]).toEqual([
      true,
      false,
    ]);
  });

  it('are idle only if they have struck in no run', () => {
    const idle = courseWith(PAUSE, NEVER);
    expect([idleInAll([idle, idle]), idleInAll([idle, courseWith(PAUSE)])]).toEqual([['crash: leader'], []]);
  });
});

describe('a recorded miss of an expectation', () => {
  const MISSED = '{ znode: /app, exists: false }';
  const { result } = runOf(`expect: [${MISSED}]`);
  const [recorded = { promise: '' }] = failuresOfRun(result);

  it('is the same failure only for the same expectation', () => {
    const other = runOf('expect: [{ znode: /other, exists: true }]').result;
    expect([sameFailureIn(result, recorded), sameFailureIn(other, recorded)]).toEqual([recorded, undefined]);
  });

  it('has not held because another expectation was met', () => {
    expect(hasHeld(runOf('expect: [{ znode: /app, exists: true }]').result, recorded)).toBe(false);
  });
});

it('a broken promise is recorded with its rule', () => {
  expect(ruleOf({ rule: 'two-leaders', shape: 'one-leader-per-epoch/two-leaders' })).toBe('two-leaders');
});
