/** The defects of synchronization that the default release has, on its released jars. */
import { expect, it } from 'vitest';
import { Signs } from '../../../../scenarios/addons/java/servers/signs.ts';
import { brokenInOrder } from '../../../../scenarios/addons/java/servers/suspects.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { afterInterruptedTrunc } from '../../../support/scenarios/ways-out.ts';
import { shareHost } from './shared-host.ts';

const RELEASE = '3.9.7';
/** The race comes about with about every second seed. */
const MAX_SEEDS = 10;
let host: LockstepHost;
shareHost([RELEASE], (opened) => (host = opened));

it.each([
  ['ZOOKEEPER-5094', 'crash-recovery'],
  ['ZABSIM-56', 'legal-packets'],
])('real servers show %s, and its sign names it', (issue, promise) => {
  const plan = { ...libraryPlan(issue), release: RELEASE };
  const signs = new Signs(plan);
  const result = runSimulation(host.attach(plan), '1', { slices: false, sinks: [signs] });
  const named = brokenInOrder(result).map((broken) => [broken.name, signs.defectsOf(broken)]);
  expect(named).toEqual([[promise, [issue]]]);
});

/** Whether the step has helped, with the first seed whose threads let the defect strike. Undefined if there is none. */
function hasHelped(step: 'wipe' | 'crash'): boolean | undefined {
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const plan = host.attach(afterInterruptedTrunc(step, RELEASE));
    const [struck, repaired] = runSimulation(plan, String(seed), { slices: false }).expectations;
    if (struck?.met === true) return repaired?.met;
  }
  return undefined;
}

it('after an interrupted TRUNC, a real server comes back without its data, but not with them', () => {
  expect([hasHelped('wipe'), hasHelped('crash')]).toEqual([true, false]);
});
