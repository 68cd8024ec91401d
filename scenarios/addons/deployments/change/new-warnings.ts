/** Tells the warnings that a change brings from those that both files have. */
import { CAUSES } from '../../../../sim/model/catalogues/causes.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { isRoutine } from '../read/zoo-cfgs.ts';
import { isAccepted } from '../../../format/zoo-cfg/objections.ts';
import type { Problem } from '../../../io/problem.ts';
import type { Change, Version } from './change.ts';
import { honoursMaxUnavailable } from './platform/kubernetes-releases.ts';

/** The subject of a warning is its cause, or else what the user has written in its line. */
function bySubject({
  warnings,
  files,
  deployment,
}: Version): ReadonlyMap<string | undefined, readonly Problem[]> {
  const written = deployment?.text?.split('\n');
  const settings = new Map(
    files.flatMap(({ lines }) =>
      [...lines].map(([key, { value, at }]) => [`${at.line} ${at.file}`, `${key}=${value}`]),
    ),
  );
  return groupBy(
    warnings,
    ({ cause, file, line }) => cause ?? settings.get(`${line} ${file}`) ?? written?.[line - 1]?.trim(),
  );
}

/**
 * A warning that only gets worse is not new. The field that makes it worse is run or named, as any difference is. A
 * check that newly fails is an error of the change.
 */
export function newWarnings({ before, after, untold, statement }: Change): readonly Problem[] {
  if (untold !== undefined) return [];
  const applies = ({ cause }: Problem): boolean =>
    cause !== 'failingCheck' && (cause !== 'wideRollout' || honoursMaxUnavailable(statement) !== false);
  const old = bySubject(before);
  return [...bySubject(after)].flatMap(([subject, warnings]) =>
    warnings.length > (old.get(subject)?.length ?? 0) ? warnings.filter(applies) : [],
  );
}

/** The new warnings with a harm that the team has not accepted. */
export const risksOf = (change: Change): readonly Problem[] =>
  newWarnings(change)
    .filter(({ cause }) => cause !== undefined && CAUSES[cause].harm !== 'none')
    .filter((one) => !isAccepted(one, change.statement));

/** The risk that makes a change unsafe. One that the old file has too has only spread. */
export const graveRisk = (change: Change): Problem | undefined =>
  risksOf(change).find(
    (one) =>
      !isRoutine(one) &&
      one.cause !== 'ignoredVariable' &&
      (one.cause !== 'wideRollout' || honoursMaxUnavailable(change.statement) === true) &&
      change.before.warnings.every(({ cause }) => cause !== one.cause),
  );
