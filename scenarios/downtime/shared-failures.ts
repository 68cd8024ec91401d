/** Gives all variants of an ensemble the same failures, so that `downtime --vary` compares nothing but the variants. */
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { type Failure, isAtElection, isOfVoters, votersLost } from './failures.ts';
import { clientsPerTimeout, faultMs, planOf } from './plans.ts';
import type { LoadedSetup } from './setup.ts';

/** The runs last twice as long as the service usually needs, so that a slow return is not taken for none. */
const PATIENCE = 2;

/** One failure as it happens to one variant. */
export interface VariantFailure<Variant> {
  readonly variant: Variant;
  readonly failure: Failure;
  readonly plan: RunPlan;
}

/** Failures with the same key are the same failure. Two lost voters may be a minority here and a majority there. */
const keyOf = (failure: Failure): string =>
  isOfVoters(failure)
    ? `${failure.struck.length} voters`
    : `${failure.id} ${failure.id === 'site-lost' ? failure.struck.join() : ''}`;

/**
 * Returns each failure with the variants that can have it. By itself, an ensemble gets faults, clients and a duration
 * that fit its settings. Here all variants get the longest fault, the most clients and the longest run.
 */
export function sharedFailures<Variant extends LoadedSetup>(
  variants: readonly Variant[],
): readonly (readonly VariantFailure<Variant>[])[] {
  const clients = Math.max(...variants.map(({ setup }) => clientsPerTimeout(setup.plan.ensemble)));
  // A failed disk at an election may stop the service for minutes, in which servers vote without a pause.
  const all = variants.flatMap(({ failures }) => failures).filter((failure) => !isAtElection(failure));
  return [...new Map(all.map((failure) => [keyOf(failure), failure]))].map(([key, example]) => {
    const own = variants.flatMap((variant) => {
      const { ensemble } = variant.setup.plan;
      const failure = isOfVoters(example)
        ? votersLost(ensemble, example.struck.length)
        : variant.failures.find((one) => keyOf(one) === key);
      return failure === undefined ? [] : { variant, failure, ms: faultMs(failure, ensemble) };
    });
    const lengths = own.flatMap(({ ms }) => ms ?? []);
    const forMs = lengths.length === 0 ? undefined : Math.max(...lengths);
    const planned = own.map(({ variant, failure: alone }) => {
      const failure = { ...alone, forMs };
      return { variant, failure, plan: planOf({ ...variant.setup, clients }, failure, PATIENCE) };
    });
    const durationMs = Math.max(...planned.map(({ plan }) => plan.durationMs));
    return planned.map((one) => ({ ...one, plan: { ...one.plan, durationMs } }));
  });
}
