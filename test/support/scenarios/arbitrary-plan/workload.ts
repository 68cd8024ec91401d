import * as fc from 'fast-check';
import { FOR_EVER } from '../../../../sim/model/plan/plan-defaults.ts';
import type { Activity, OperationPlan, Repeat } from '../../../../sim/model/plan/client-plan.ts';
import {
  definitionOf,
  OPERATION_KINDS,
  type OperationKind,
  PARTS,
} from '../../../../sim/model/catalogues/operations.ts';
import { interval, timeBetween } from './amounts.ts';
import { arbitraryFields } from './parameters.ts';

/** An operation of this kind with any parameters that a file may give it. */
function operationOf(kind: OperationKind): fc.Arbitrary<OperationPlan> {
  if (kind === 'multi') return someOf(PARTS[kind].map(operationOf)).map((ops) => ({ op: kind, ops }));
  if (kind === 'multiRead') {
    const reads = PARTS[kind].map((op) =>
      fc.record({ op: fc.constant(op), path: fc.constantFrom('/a', '/{n}') }),
    );
    return someOf(reads).map((ops) => ({ op: kind, ops }));
  }
  return fc
    .record(arbitraryFields(definitionOf(kind).parameters))
    .map((fields) => possible({ op: kind, ...fields } as OperationPlan));
}

const someOf = <T>(options: readonly fc.Arbitrary<T>[]): fc.Arbitrary<readonly T[]> =>
  fc.array(fc.oneof(...options), { minLength: 1, maxLength: 3 });

/** Removes combinations of parameters that are not allowed. */
function possible(plan: OperationPlan): OperationPlan {
  // A flag that is false is absent after loading.
  if (plan.op === 'getChildren') return { ...plan, withStat: plan.withStat === true || undefined };
  if (plan.op !== 'create') return plan;
  const { ephemeral, sequential, container, ttlMs, ...node } = {
    ...plan,
    withoutStat: plan.withoutStat === true || undefined,
  };
  return container === true
    ? { ...node, ephemeral: false, sequential: false, container }
    : { ...node, ephemeral: ephemeral && ttlMs === undefined, sequential, ttlMs };
}

const operation = fc.oneof(
  ...OPERATION_KINDS.filter((kind) => definitionOf(kind).isPart === undefined).map(operationOf),
);

export const times = fc.oneof(fc.constant(FOR_EVER), fc.integer({ min: 1, max: 1000 }));

export const activity = (fromMs: number, durationMs: number): fc.Arbitrary<Activity> =>
  timeBetween(fromMs, durationMs - 0.001).chain((startMs) => {
    const untilMs = fc.oneof(fc.constant(durationMs), timeBetween(startMs + 0.001, durationMs));
    const repeat: fc.Arbitrary<Repeat> = fc.oneof(
      fc.constant({ kind: 'once' } as const),
      fc.record({ kind: fc.constant('every' as const), interval, untilMs, times }),
      fc.record({
        kind: fc.constant('backToBack' as const),
        inFlight: fc.integer({ min: 1, max: 9 }),
        untilMs,
        times,
      }),
    );
    return fc.record({ startMs: fc.constant(startMs), repeat, operation });
  });
