import type { Sid } from '../../../protocol/ids.ts';
import type { Release } from '../../../protocol/release/release.ts';
import type { Random } from '../../kernel/random.ts';
import type { Endpoint } from '../network/machine.ts';
import type { ClientCode } from '../../model/plan/client-code.ts';
import { type ClientPlan, libraryOf } from '../../model/plan/client-plan.ts';
import type { Control } from '../../model/plan/plan.ts';
import type { HiddenLogins } from '../workload/hidden-logins.ts';
import { ClientNames, type Service } from './client-names.ts';
import type { ProcessContext } from './simulated-process.ts';

/** What the process of a client is made of. */
export interface ClientSetup {
  readonly context: ProcessContext;
  readonly random: Random;
  readonly index: number;
  readonly plan: ClientPlan;
  /** The addresses in its connect string. */
  readonly servers: readonly string[];
  /** Present if one address stands for these servers. */
  readonly service?: Service | undefined;
  readonly addressOf: ReadonlyMap<Sid, string>;
  readonly juteMaxBuffer: number;
  readonly setWatchesLength?: number | undefined;
  readonly release: Release;
  readonly hasGetEphemerals: boolean;
  /** Only for a client that runs the user's code. */
  readonly code?: ClientCode | undefined;
  /** Only if that code really runs, and isn't a recording. */
  readonly logins?: HiddenLogins | undefined;
  readonly control?: Control | undefined;
}

/** The name lookups of a client. Undefined if each name always leads to one server, or if the client is external. */
export function namesOf(
  process: Endpoint,
  { context, plan, release, service }: ClientSetup,
): ClientNames | undefined {
  const { network } = context;
  if (plan.external === true || (network.dns ?? service) === undefined) return undefined;
  return new ClientNames({
    network,
    process,
    rules: libraryOf(plan).names(release),
    service,
    now: () => context.queue.now,
  });
}
