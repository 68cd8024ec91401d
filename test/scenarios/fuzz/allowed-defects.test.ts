import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withAllowedDefects } from '../../../scenarios/fuzz/allowed-defects.ts';
import type { KnownAllowed } from '../../../scenarios/fuzz/campaign/stored-fields.ts';
import { defectsOfPoint } from '../../../scenarios/fuzz/coverage-points.ts';
import { isKnownPoint } from '../../../scenarios/fuzz/coverage.ts';
import { knownDefectsOf } from '../../../scenarios/history/plan-defects.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const IDS = ['ZOOKEEPER-335', 'ZOOKEEPER-2872', 'ZOOKEEPER-3188', 'ZOOKEEPER-4685'];
const RUN = { plan: planOf(`release: ${IDS.join()}\nensemble: { servers: 1 }\nduration: 1ms`), seed: '1' };
const FAILED = { broken: [{ promise: 'expectation', shape: 'missed', evidence: [] }], coverage: {} };

/** The coverage points of a run that fails whenever its release has all defects of one of the `causes`. */
function pointsOf(causes: readonly (readonly string[])[], allowed: KnownAllowed): readonly string[] {
  const { coverage } = withAllowedDefects(
    FAILED,
    RUN,
    allowed,
    (plan) => !causes.some((ids) => ids.every((id) => knownDefectsOf(plan).includes(id))),
  );
  return Object.keys(coverage);
}

it('--allow-known counts a run under both ids together if either defect is enough to fail it', () => {
  const points = pointsOf([['ZOOKEEPER-335'], ['ZOOKEEPER-3188']], true);
  expect(points.map((point) => new Set(defectsOfPoint(point)))).toEqual([
    new Set(['ZOOKEEPER-335', 'ZOOKEEPER-3188']),
  ]);
});

it('--allow-known counts a run only under ids that excuse it when they are passed', async () => {
  const causes = fc.array(fc.subarray(IDS, { minLength: 1 }), { minLength: 1, maxLength: 3 });
  const isExcusedByItsIds = fc.property(causes, (some) => {
    const points = pointsOf(some, true);
    expect(points).not.toEqual([]);
    for (const point of points) {
      expect(isKnownPoint(point)).toBe(true);
      expect(pointsOf(some, defectsOfPoint(point) ?? [])).toEqual([point]);
    }
  });
  await fc.assert(isExcusedByItsIds, { numRuns: 30 });
});
