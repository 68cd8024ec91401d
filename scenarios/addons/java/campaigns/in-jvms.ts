/** What the kinds of campaign with a JVM have in common. */
import type { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import {
  explained,
  JavaClientsError,
  ThreadNeverYields,
} from '../../../../sim/addons/java/servers/errors.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { messageOf } from '../../../../sim/kernel/errors.ts';
import { isRepeatable } from '../../../../sim/run/repeat.ts';
import type { FailedRun, Thrown } from '../../../fuzz/kinds/kind.ts';
import type { DefectExplanation } from '../../../stored/failures.ts';
import { inNewJvm, keepScenario } from '../servers/repeat.ts';

export interface JavaHosts {
  readonly clients?: ClientHost | undefined;
  readonly servers?: LockstepHost | undefined;
}

export function errorInJvm(thrown: unknown): Thrown {
  const error = explained(thrown);
  return {
    kind: error instanceof ThreadNeverYields ? 'hung' : 'threw',
    error: messageOf(error),
    ...(error instanceof JavaClientsError && { isRefused: true }),
  };
}

export function repeatInNewJvms(
  { clients, servers }: JavaHosts,
  { plan, seed, result, failure }: FailedRun,
  hasLogs: boolean,
): Pick<DefectExplanation, 'folder' | 'repeatable'> {
  const kept = hasLogs ? { folder: keepScenario({ ...plan, name: failure.name }, seed) } : {};
  const newHosts = [clients?.inNewJvm() ?? [], servers ? inNewJvm(servers, kept) : []].flat();
  return { ...kept, repeatable: isRepeatable(newHosts, plan, result) };
}
