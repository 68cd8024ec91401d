import { afterEach, describe, expect, it, vi } from 'vitest';
import { EXPECTABLE_PROMISES } from '../../../../../sim/judge/checkers/promise-names.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import { isBroken, type PromiseResult } from '../../../../../sim/model/trace/result.ts';
import { PLANTED } from '../../../../support/sim/planted/index.ts';
import {
  brokenOnes,
  type PlantedDefect,
  promisesOf,
  runPlanted,
  SEEDS,
} from '../../../../support/sim/planted/planted.ts';
import { ALL_RULES } from '../../../../support/sim/planted/rules.ts';
import { CLIENTS_MOVE_AND_CLOSE } from '../../../../support/sim/planted/small-plans.ts';

const PLANS = [...new Set(PLANTED.map(({ plan }) => plan))];

/** The tests share the run of each defect. */
const runs = new Map<PlantedDefect, readonly PromiseResult[]>();
const verdictsOf = (defect: PlantedDefect) =>
  runs.getOrInsertComputed(defect, () => runPlanted(defect, SEEDS.other));

describe('the planted defect', () => {
  it.each(PLANTED)("'$name' breaks $breaks", (defect) => {
    expect(brokenOnes(verdictsOf(defect))).toContain(defect.breaks);
  });
});

describe('another wording of every rule', () => {
  afterEach(() => void vi.restoreAllMocks());

  it('changes the evidence of a defect that breaks each promise, but not its rule or shape', () => {
    const defects = [...new Map(PLANTED.map((defect) => [defect.breaks, defect])).values()];
    const before = defects.flatMap(verdictsOf).filter(isBroken);
    for (const one of ALL_RULES) vi.spyOn(one, 'text').mockReturnValue('in other words');
    const after = defects.flatMap((defect) => runPlanted(defect, SEEDS.other)).filter(isBroken);
    expect(new Set(after.map(({ evidence }) => evidence?.[0]))).toEqual(new Set(['in other words']));
    expect(after.map(({ rule, shape }) => [rule, shape])).toEqual(
      before.map(({ rule, shape }) => [rule, shape]),
    );
  });
});

describe('without planted defects', () => {
  it.each(Object.values(SEEDS))('the same runs keep every promise (seed %s)', (seed) => {
    const broken = PLANS.map((plan) => brokenOnes(promisesOf(plan, seed)));
    expect(broken.flat()).toEqual([]);
  });
});

describe('planted defects', () => {
  it('have no effect on later runs', () => {
    const { fingerprint } = runSimulation(CLIENTS_MOVE_AND_CLOSE, '1');
    for (const defect of PLANTED) defect.plant()();
    expect(runSimulation(CLIENTS_MOVE_AND_CLOSE, '1').fingerprint).toBe(fingerprint);
  });

  it('exist at least twice for every promise', () => {
    const rare = EXPECTABLE_PROMISES.filter(
      (promise) => PLANTED.filter(({ breaks }) => breaks === promise).length < 2,
    );
    expect(rare).toEqual([]);
  });

  it('have unique names', () => {
    expect(new Set(PLANTED.map(({ name }) => name)).size).toBe(PLANTED.length);
  });
});
