import { afterEach, describe, expect, it, vi } from 'vitest';
import { sid } from '../../../protocol/ids.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { defectNames } from '../../../scenarios/format/library.ts';
import { rule, type Traits, withoutValues } from '../../../sim/checkers/rule.ts';
import { digestsDiffer } from '../../../sim/checkers/promises/committed-logs-agree.rules.ts';
import { noWrite } from '../../../sim/checkers/recovery/liveness.rules.ts';
import type { FinalServer } from '../../../sim/checkers/state/final-state.ts';
import { failureShape } from '../../../sim/evidence/failure-shape.ts';
import { getOrAdd } from '../../../sim/kernel/get-or-add.ts';
import { isBroken, type PromiseResult } from '../../../sim/trace/result.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { PLANTED } from '../../support/sim/planted/index.ts';
import { promisesOf, runPlanted, SEEDS } from '../../support/sim/planted/planted.ts';
import { ALL_RULES, STORED_EVIDENCE } from '../../support/sim/planted/rules.ts';

/** The promise that a known defect is meant to break, if this seed breaks it. */
function failuresOf(issue: string, seed: string): readonly PromiseResult[] {
  const plan = { ...libraryPlan(issue), release: issue };
  return promisesOf(plan, seed).filter((one) => isBroken(one) && one.name === plan.history?.breaks);
}

/** The tests share the first run of each defect. */
const firstRuns = new Map<string, readonly PromiseResult[]>();
const firstFailuresOf = (issue: string) => getOrAdd(firstRuns, issue, () => failuresOf(issue, '1'));
const shapesIn = (failures: readonly Pick<PromiseResult, 'shape'>[]) => failures.map(({ shape }) => shape);

/** No run of Zabsim 0.1.0 could fail as these defects do. */
const NEVER_STORED = ['ZOOKEEPER-1427'];

describe('the shape of a known defect', () => {
  it.each(defectNames())('does not depend on the seed, and is that of stored failures: %s', (issue) => {
    const failures = [...firstFailuresOf(issue), ...failuresOf(issue, '2'), ...failuresOf(issue, 'three')];
    const shapes = [...new Set(shapesIn(failures))];
    expect(shapes).toHaveLength(1);
    expect(shapesIn(STORED_EVIDENCE).includes(shapes[0])).toBe(!NEVER_STORED.includes(issue));
  });

  it('differs between defects with different evidence', () => {
    const apart = [1366, 1496, 1412, 1667, 4394, 4685, 1419, 1277, 790].map(
      (number) => `ZOOKEEPER-${number}`,
    );
    expect(new Set(shapesIn(apart.flatMap(firstFailuresOf))).size).toBe(apart.length);
  });
});

describe('another wording of every rule', () => {
  afterEach(() => void vi.restoreAllMocks());

  it('changes the evidence of a defect that breaks each promise, but not its rule or shape', () => {
    const defects = [...new Map(PLANTED.map((defect) => [defect.breaks, defect])).values()];
    const failures = () => defects.flatMap((defect) => runPlanted(defect, SEEDS.table).filter(isBroken));
    const before = failures();
    for (const one of ALL_RULES) vi.spyOn(one, 'text').mockReturnValue('in other words');
    const after = failures();
    expect(new Set(after.map(({ evidence }) => evidence?.[0]))).toEqual(new Set(['in other words']));
    expect(shapesIn(after)).toEqual(shapesIn(before));
    expect(after.map((one) => one.rule)).toEqual(before.map((one) => one.rule));
  });
});

describe('the id of a rule', () => {
  const ids = ALL_RULES.map(({ id }) => id);

  it('is unique', () => {
    expect(ids.length).toBeGreaterThan(100);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  });

  it('consists of lower-case words with hyphens', () => {
    expect(ids.filter((id) => !/^[a-z]+(?:-[a-z]+)*$/.test(id))).toEqual([]);
  });
});

describe('the shape of a failure', () => {
  const madeUp = rule<Traits>(
    'made-up',
    () => 'it was so',
    (traits) => traits,
  );
  const digests = (server: number, reporter: number, counter: number): string =>
    failureShape(
      'committed-logs-agree',
      digestsDiffer.with({
        server,
        zxid: makeZxid(1, counter),
        digest: counter,
        first: { digest: 0, reporter },
      }),
    );
  const withStates = (...states: readonly Pick<FinalServer, 'state' | 'zabState'>[]): string => {
    const common = { up: true, serving: false, lastZxid: makeZxid(1, 1), digest: 0, absence: undefined };
    const servers = states.map((state, index) => ({ ...common, ...state, sid: sid(index + 1) }));
    const available = servers.map((server) => server.sid);
    const facts = { settlingBegan: states.length, at: 10, available, servers, votes: new Map() };
    return failureShape('liveness', noWrite.with(facts));
  };
  const LOOKING = { state: 'LOOKING', zabState: 'ELECTION' } as const;

  it('has the promise, the rule, and the traits in alphabetical order', () => {
    const difference = madeUp.with({ field: 'version' });
    const traits = { seen: 'NONODE', isSo: true, isNot: false, missing: undefined, difference };
    expect(failureShape('watches', madeUp.with(traits))).toBe(
      'watches/made-up(difference=made-up(field=version), isSo, seen=NONODE)',
    );
    expect(failureShape('atomicity', madeUp.with({}))).toBe('atomicity/made-up');
  });

  it('does not depend on servers, zxids and digests, but on whether two facts are about the same server', () => {
    expect(digests(1, 3, 7)).toBe(digests(12, 1, 9));
    expect(digests(1, 1, 7)).not.toBe(digests(1, 2, 7));
  });

  it('does not depend on the number and the states of the servers, but on whether there was a leader', () => {
    expect(withStates(LOOKING)).toBe(withStates(LOOKING, { state: 'FOLLOWING', zabState: 'DISCOVERY' }));
    expect(withStates(LOOKING)).not.toBe(withStates({ state: 'LEADING', zabState: 'BROADCAST' }));
  });

  it('has the reason that a server gives without its values', () => {
    expect(withoutValues('ACK of 0x100000002 from 1 (zk1) for /a/b, with {1, 2}')).toBe(
      'ACK of # from # for #, with #',
    );
  });
});
