/** Tells the warnings that a change brings from those that both files have. */
import { CAUSES } from '../../../../sim/catalogues/causes.ts';
import { isRoutine } from '../../../format/deployment/zoo-cfgs.ts';
import type { Problem } from '../../../io/problem.ts';
import type { Change } from './change.ts';

const textOf = ({ message }: Problem): string => message.replace(/ \(also in line .*/, '');

export function newWarnings({ before, after }: Change): readonly Problem[] {
  const old = new Set(before.warnings.map(textOf));
  return after.warnings.filter((one) => !old.has(textOf(one)));
}

/** The new warnings with a harm. */
export const risksOf = (change: Change): readonly Problem[] =>
  newWarnings(change).filter(({ cause }) => cause !== undefined && CAUSES[cause].harm !== 'none');

/** The risk that makes a change unsafe. One that the old file has in other words may even have become smaller. */
export const graveRisk = (change: Change): Problem | undefined =>
  risksOf(change).find(
    (one) =>
      !isRoutine(one) &&
      one.cause !== 'ignoredVariable' &&
      change.before.warnings.every(({ cause }) => cause !== one.cause),
  );
