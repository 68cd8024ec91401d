import { z } from 'zod';
import type { ClientPlan, OperationPlan } from '../../sim/model/plan/client-plan.ts';
import type { Fields } from './fields.ts';
import type { SourceLocation } from './source-location.ts';

/** The keys `service` and `chroot` of a client: the parts of its connect string besides the list of servers. */

const CHROOT = 'a path such as /kafka, without a slash at its end';

export const CONNECT_STRING: Fields<Pick<ClientPlan, 'service' | 'chroot'>> = {
  service: {
    type: z.enum(['headless', 'balanced']),
    description:
      'One address stands for its `servers`: a name that lists them (`headless`), or a fixed address that leads to a ready one (`balanced`).',
  },
  chroot: {
    // ConnectStringParser takes `/` for no chroot, and gives any other to PathUtils.validatePath.
    type: z
      .string({ error: CHROOT })
      .regex(/^\/$|^(\/(?!\.\.?(\/|$))[^/{}\0]+)+$/, { error: CHROOT })
      .transform((path) => (path === '/' ? undefined : path)),
    description: 'The znode below which all its paths are, such as `/kafka`. The client does not create it.',
  },
};

export function checkConnectString(
  { service, chroot, library, external }: Pick<ClientPlan, 'service' | 'chroot' | 'library' | 'external'>,
  client: SourceLocation,
): void {
  if (chroot !== undefined && library?.name === 'go')
    client.at('chroot').keyProblem('go-zookeeper has no chroot', 'whole paths, or another library');
  if (external !== true) return;
  for (const [key, value] of Object.entries({ service, chroot }))
    if (value !== undefined)
      client.at(key).keyProblem('an external client has its own connect string', `no \`${key}\` here`);
}

/**
 * Prepends the chroot to the paths, as ZooKeeper.prependChroot does. So plans, reports and expectations have the paths
 * that servers get. ZooKeeper.getEphemerals is the exception: it sends its prefix unchanged.
 */
export const belowChroot = <Operation extends HasPaths>(
  operation: Operation,
  chroot: string | undefined,
): Operation =>
  chroot === undefined ? operation : withPaths(operation, (path) => (path === '/' ? chroot : chroot + path));

/** The opposite of `belowChroot`: the operation as the client's application writes it. */
export const withoutChroot = (operation: OperationPlan, chroot: string): OperationPlan =>
  withPaths(operation, (path) => path.slice(chroot.length) || '/');

type HasPaths = OperationPlan | { readonly path: string };

function withPaths<Operation extends HasPaths>(
  operation: Operation,
  change: (path: string) => string,
): Operation {
  if ('op' in operation && operation.op === 'getEphemerals') return operation;
  if ('ops' in operation) return { ...operation, ops: operation.ops.map((one) => withPaths(one, change)) };
  return 'path' in operation ? { ...operation, path: change(operation.path) } : operation;
}
