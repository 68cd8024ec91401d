import { describe, expect, it } from 'vitest';
import { observeAtOnce } from '../../../../scenarios/apps/real/observation.ts';
import { besideSimulator, failsAlike } from '../../../../scenarios/apps/real/attribution.ts';
import { Signs } from '../../../../scenarios/apps/real/signs.ts';
import type { RunPlan } from '../../../../sim/plan/plan.ts';
import { isBroken, type RunResult } from '../../../../sim/trace/result.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { BROKEN } from '../../../support/scenarios/observations.ts';

const withoutSigns = (plan: RunPlan, result: RunResult) =>
  besideSimulator({ plan, result, signs: new Signs(plan) });

/** A simulated run stands for that of real servers. */
const runOf = (issue: string, release: string | undefined) => {
  const plan = { ...libraryPlan(issue), release };
  return { plan, observed: observeAtOnce(plan, '1') };
};

describe('a failure of real servers', () => {
  it('gets the defect of its own run, although another one has explained the same shape before', () => {
    const failures = ['ZOOKEEPER-4643', 'ZOOKEEPER-4646'].map((issue) => {
      const { plan, observed } = runOf(issue, issue);
      return withoutSigns(plan, observed.result).find(({ promise }) => promise === 'nothing-committed-lost');
    });
    expect(failures[0]?.shape).toBe(failures[1]?.shape);
    expect(failures).toMatchObject([
      { origin: 'known', defects: ['ZOOKEEPER-4643'] },
      { origin: 'known', defects: ['ZOOKEEPER-4646'] },
    ]);
  });

  it.each([
    ['ZOOKEEPER-4643', 'crash-recovery/rule', ['ZOOKEEPER-4643']],
    ['ZOOKEEPER-4643', 'crash-recovery/rule(reason=another)', undefined],
    ['ZABSIM-27', 'crash-recovery/rule', undefined],
    ['ZABSIM-35', 'crash-recovery/rule', undefined],
    ['ZABSIM-11', 'crash-recovery/rule', undefined],
    ['ZOOKEEPER-1653', 'servers-equal/not-serving', ['ZOOKEEPER-1653']],
    ['ZOOKEEPER-1653', 'servers-equal/trees-differ', undefined],
  ])('that follows one of %s with the shape %s has the defects %j', (issue, shape, expected) => {
    const [name = '', rule = ''] = shape.split(/[/(]/);
    const { plan, observed } = runOf(issue, issue);
    const first = observed.result.promises
      .filter(isBroken)
      .map((one) => ({ ...one, harm: 'dataLost' as const }));
    const later = { ...BROKEN, name, rule, shape, atMs: 1e9 };
    const failures = withoutSigns(plan, { ...observed.result, promises: [...first, later] });
    expect(failures.at(-1)?.defects).toEqual(expected);
  });

  it('has no origin if no simulated run fails alike', () => {
    const [real, simulated] = [runOf('ZABSIM-1', 'ZABSIM-1'), runOf('ZABSIM-1', undefined)];
    const failures = withoutSigns(simulated.plan, real.observed.result);
    expect(new Set(failures.map(({ origin }) => origin))).toEqual(new Set([undefined]));
  });
});

describe('the simulator shows a failure of real servers', () => {
  it.each([
    ['with the same shape', 'p/rule(learner)', 'p/rule(learner)', true],
    [
      'with a reason in other words',
      'p/rule(reason=Unreasonable length = #)',
      'p/rule(reason=unreasonable length of #)',
      true,
    ],
    [
      'after another end of the process',
      'p/rule(after=crash, reason=a)',
      'p/rule(after=exit, reason=a)',
      true,
    ],
    [
      'not with another reason',
      'p/rule(reason=java.io.EOFException)',
      'p/rule(reason=currentEpoch # is older than zxid #)',
      false,
    ],
    ['not with another difference', 'p/rule(difference=a)', 'p/rule(difference=b)', false],
    ['not with a value that only one has', 'p/rule(reason=a)', 'p/rule', false],
    ['not if another role fails', 'p/rule(learner, reason=a)', 'p/rule(leader, reason=a)', false],
    ['not if only one has a detail', 'p/rule(newLeader)', 'p/rule', false],
    ['not with another rule', 'p/rule', 'p/other-rule', false],
  ])('%s', (_, real, simulated, expected) => {
    expect(failsAlike({ ...BROKEN, shape: real }, { ...BROKEN, shape: simulated })).toBe(expected);
  });
});
