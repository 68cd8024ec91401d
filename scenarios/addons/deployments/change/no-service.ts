/** Finds the reasons why the servers wouldn't start or serve after a change. No statement can excuse one of them. */
import { objectionOf, preventsService } from '../../../format/zoo-cfg/objections.ts';
import { WILDCARD_DEFECT } from '../../../format/zoo-cfg/risks.ts';
import type { Problem } from '../../../io/problem.ts';
import { zooCfgWarnings } from '../../../load/check-file.ts';
import { deploymentWarnings } from '../check.ts';
import { type Change, serversOf } from './change.ts';

/** The findings with which `check` says that the new servers don't start or can't serve, whether new or old. */
export function serviceBlockers({ before, after, untold, errors }: Change): readonly Problem[] {
  // If the new settings are unknown or have errors, `after` only holds placeholders, so there's nothing to judge.
  if (untold !== undefined || errors !== undefined) return [];
  const { deployment, release } = after;
  const warnings = deployment
    ? deploymentWarnings(deployment, after, release)
    : zooCfgWarnings(after, release);
  // Compose lets unhealthy servers serve. If only other services wait for them, an old failure doesn't count.
  const ignoresHealth = serversOf(after).every(
    ({ container }) =>
      !container.pod && !container.isInSwarm && !container.definition.get('depends_on').exists,
  );
  const isOldCheck = ({ cause, message }: Problem): boolean =>
    cause === 'failingCheck' && before.warnings.some((old) => old.message === message);
  return warnings.filter((one) => preventsService(one) && !(ignoresHealth && isOldCheck(one)));
}

/** Whether simulated servers fail in the same way. The runs then show what the clients would see. */
export const showsInRuns = (blocker: Problem): boolean =>
  ['orderedStart', 'unpublished', 'refusedProbe', WILDCARD_DEFECT].includes(
    objectionOf(blocker)?.name ?? '',
  ) || blocker.cause === 'defect';
