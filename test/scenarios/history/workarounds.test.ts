import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { factsOf } from '../../../protocol/release/release.ts';
import { withFittingWorkaround } from '../../../scenarios/history/workarounds.ts';
import { planOfText } from '../../support/reports/small-scenarios.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';

const fits = (issue: string, ensemble: string, more = ''): boolean =>
  withFittingWorkaround([issue], planOfText(`ensemble: { ${ensemble} }\nduration: 9s\n${more}`)).length > 0;

const THREE = 'servers: 3';
const fault = (text: string): string => `timeline: [{ at: 3s, ${text} }]`;
const step = (text: string): string => `clients: { app: { does: [{ at: 3s, ${text} }] } }`;

describe('a workaround', () => {
  it.each([
    ['ZOOKEEPER-3056', THREE, `release: 3.4.13\n${fault('restart: zk1, release: 3.9.7')}`],
    ['ZABSIM-4', THREE, fault('fullDisk: zk1, for: 1s')],
    ['ZABSIM-49', THREE, fault('stallDisk: zk1, for: 1s')],
    ['ZABSIM-51', THREE, fault('isolate: zk1, for: 1s')],
    ['ZABSIM-43', THREE, fault('wipe: zk1')],
    ['ZABSIM-44', THREE, fault('restart: all, members: [zk1, zk2]')],
    ['ZABSIM-14', `${THREE}, reconfigEnabled: true`, step('reconfig: { remove: zk3 }')],
    ['ZOOKEEPER-4466', THREE, step('addWatch: /a')],
    ['ZABSIM-35', `${THREE}, localSessionsEnabled: true`, ''],
    ['ZABSIM-29', `${THREE}, readOnlyModeEnabled: true`, ''],
    ['ZABSIM-40', `${THREE}, observers: 1`, ''],
    ['ZABSIM-46', `${THREE}, otherLines: observerMasterPort=2191`, ''],
  ])('of %s fits only a plan with its premise', (issue, ensemble, more) => {
    expect([fits(issue, ensemble, more), fits(issue, THREE)]).toEqual([true, false]);
  });

  it.each([
    ['ZABSIM-4', 'stallDisk: zk1, for: 1s'],
    ['ZABSIM-49', 'pause: zk1, for: 1s'],
    ['ZABSIM-49', 'fullDisk: zk1, for: 1s'],
    ['ZABSIM-51', 'crash: zk1'],
    ['ZABSIM-43', 'crash: zk1'],
  ])('of %s does not fit the other fault `%s`', (issue, other) => {
    expect(fits(issue, THREE, fault(other))).toBe(false);
  });

  it('does not let a single server get the tree of another one', () => {
    expect([fits('ZABSIM-13', THREE), fits('ZABSIM-13', 'servers: 1')]).toEqual([true, false]);
  });

  it('does not take a restart with the same release for an upgrade', () => {
    const restart = `release: 3.4.13\n${fault('restart: zk1, release: 3.4.13')}`;
    expect(fits('ZOOKEEPER-3056', THREE, restart)).toBe(false);
  });

  it('fits the scenario of its own defect', () => {
    const unfit = readdirSync('scenarios/history')
      .flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
      .filter((issue) => factsOf(issue).workaround !== undefined)
      .filter((issue) => withFittingWorkaround([issue], libraryPlan(issue)).length === 0);
    expect(unfit).toEqual([]);
  });
});
