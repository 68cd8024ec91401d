import { describe, expect, it } from 'vitest';
import { CRASHED, type UpgradeRun, withAdvice } from '../../../scenarios/history/try-upgrades.ts';
import { drive } from '../../../scenarios/io/drive-search.ts';
import { releasesIn } from '../../../sim/model/plan/plan-release.ts';
import type { WhatIf } from '../../../sim/run/service-run.ts';
import type { BrokenBy, PromiseResult } from '../../../sim/model/trace/result.ts';
import { planOfText } from '../../support/reports/small-scenarios.ts';

const KEPT: PromiseResult = { name: 'liveness', kept: true, checked: 1 };
const BROKEN = { ...KEPT, kept: false };

/** Answers the questions of the search, and returns what it has tried and asked for. */
function search(
  text: string,
  brokenBy: BrokenBy,
  answer: (run: WhatIf) => UpgradeRun = () => ({ promises: [KEPT] }),
) {
  const plan = planOfText(`ensemble: { servers: 3 }\nduration: 9s\n${text}`);
  const asked: WhatIf[] = [];
  const [advised] = drive(withAdvice({ plan, seed: '7', promises: [{ ...BROKEN, brokenBy }] }), (run) => {
    asked.push(run);
    return answer(run);
  });
  return {
    upgrades: advised?.brokenBy?.upgrades,
    releases: asked.map((run) => releasesIn(run.plan).filter(Boolean)),
  };
}

describe('the search for an upgrade', () => {
  const OF_EMPTY_LOG = { defects: ['ZOOKEEPER-2332'] };

  it('refuses a release on which only another seed fails', () => {
    const { upgrades } = search('release: 3.8.0', OF_EMPTY_LOG, ({ plan, seed }) => ({
      promises: [plan.release === '3.9.3' && seed === '7/4' ? BROKEN : KEPT],
    }));
    expect(upgrades).toEqual([
      { release: '3.9.3', outcome: 'broken', seed: '7/4', promise: 'liveness' },
      { release: '3.9.7', flag: '3.9.7', outcome: 'kept', seeds: 5 },
    ]);
  });

  it.each<[string, UpgradeRun]>([
    ['ends with an error', CRASHED],
    ['does not test the promise', { promises: [{ ...KEPT, notTested: 'no write' }] }],
    ['cannot judge the promise', { promises: [{ ...BROKEN, unknown: 'too much load' }] }],
  ])('trusts no release on which the run %s', (_, run) => {
    const { upgrades } = search('release: 3.8.0', OF_EMPTY_LOG, () => run);
    expect(upgrades?.map(({ outcome }) => outcome)).toEqual(['undecided', 'undecided', 'undecided']);
  });

  it('keeps a rolling upgrade, and replaces only the release that has the defect', () => {
    const text = 'release: 3.4.13\ntimeline: [{ at: 3s, restart: zk1, release: 3.8.0 }]';
    expect(search(text, { defects: ['ZOOKEEPER-4685'] }).releases[0]).toEqual(['3.4.13', '3.8.5']);
  });

  it('leaves the libraries of clients as they are for a defect of servers', () => {
    const text = 'release: 3.8.0\nclients: { app: { library: { java: 3.5.7 } } }';
    expect(search(text, OF_EMPTY_LOG).releases[0]).toEqual(['3.9.3', '3.5.7']);
  });

  it('runs the new release with all its defects, also with those that the user has switched off or that a setting brings', () => {
    expect(search('release: 3.8.0,-ZABSIM-24,ZABSIM-6', OF_EMPTY_LOG).releases[0]).toEqual([
      '3.9.3,ZABSIM-6',
    ]);
  });

  it('makes no run for a defect that strikes in the upgrade itself', () => {
    const text = 'release: 3.4.13\ntimeline: [{ at: 3s, restart: zk1, release: 3.9.7 }]';
    expect(search(text, { defects: ['ZOOKEEPER-3056'] })).toEqual({ upgrades: [], releases: [] });
  });

  it('makes no run if each of two defects causes the failure, and no release repairs one of them', () => {
    const defects = ['ZOOKEEPER-2332', 'ZABSIM-2'];
    expect(search('release: 3.8.0', { defects, how: 'each' })).toEqual({ upgrades: [], releases: [] });
    expect(search('release: 3.8.0', { defects, how: 'together' }).upgrades).toHaveLength(1);
  });
});
