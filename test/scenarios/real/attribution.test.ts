import { describe, expect, it } from 'vitest';
import { isShown } from '../../../scenarios/real/attribution.ts';
import { BROKEN, observationOf } from '../../support/scenarios/observations.ts';

const runWith = (shape: string) => observationOf({ promises: [{ ...BROKEN, shape }] });

describe('the simulator shows a failure of real servers', () => {
  it.each([
    ['with the same shape', 'p/rule(learner)', 'p/rule(learner)', true],
    ['with a reason in other words', 'p/rule(learner, reason=a, b)', 'p/rule(learner, reason=c)', true],
    ['with a value that only one has', 'p/rule(reason=a)', 'p/rule', true],
    ['not if another role fails', 'p/rule(learner, reason=a)', 'p/rule(leader, reason=a)', false],
    ['not if only one has a detail', 'p/rule(newLeader)', 'p/rule', false],
    ['not with another rule', 'p/rule', 'p/other-rule', false],
  ])('%s', (_, real, simulated, expected) => {
    expect(isShown(runWith(real).result, [runWith(simulated)])).toBe(expected);
  });
});
