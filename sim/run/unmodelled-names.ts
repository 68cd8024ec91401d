/** Reports as not tested each client whose name lookups are not simulated, and might cut it off in production. */
import type { ClientPlan } from '../model/plan/client-plan.ts';
import { hasBehaviour, releaseOfClient } from '../model/plan/plan-release.ts';
import { SimulatedClient } from '../world/process/simulated-client.ts';
import { notTested, type PartOutcome } from '../model/trace/outcome.ts';
import { serverParty } from '../model/trace/party.ts';
import type { Cluster } from './cluster.ts';
import { leftOut } from './left-out.ts';

export function unmodelledNames(cluster: Cluster): readonly PartOutcome[] {
  return cluster.plan.clients.flatMap((client, index) => {
    const part = {
      kind: 'clients',
      name: `how ${client.name} finds its servers`,
      lookupsOf: client.name,
    } as const;
    const why = whyUnmodelled(cluster, client, index);
    const lacking = (reason: string) => leftOut(cluster.plan, part, reason, 'lookups');
    if (why !== undefined) return lacking(why);
    const process = cluster.processes.clients[index];
    const older = process instanceof SimulatedClient ? process.olderFailure : undefined;
    if (older !== undefined) return { ...part, ...notTested(`${older}, as in this run`), remark: true };
    const harm = harmOfTracking(cluster, client);
    if (harm === undefined) return [];
    // Most container images put client ports into the `server.N` lines, but a scenario seldom says so.
    return cluster.plan.ensemble.servers.some(({ clientAddress }) => clientAddress !== undefined)
      ? lacking(`${TRACKING}, ${harm}`)
      : {
          ...part,
          ...notTested(`if the lines server.N have client ports, ${TRACKING}, ${harm}`),
          remark: true,
        };
  });
}

const TRACKING = 'Curator replaces its connect string with the members of the ensemble';

/** What EnsembleTracker.processConfigData may do to this client. The simulated Curator keeps its connect string. */
function harmOfTracking({ plan, network }: Cluster, client: ClientPlan): string | undefined {
  if (client.library?.name !== 'curator') return undefined;
  if (releaseOfClient(plan, client).reconfigIsUnknown || hasBehaviour(plan, 'reconfigIsUnknown'))
    return undefined;
  if (client.chroot !== undefined) return 'and before Curator 5.6 it then loses its chroot';
  if (client.service === 'balanced') return 'so it leaves the service for addresses that it may not reach';
  if (network.dns?.replaced.size) return 'and before Curator 5.5 it may keep their old IP addresses';
  return undefined;
}

function whyUnmodelled(
  { network, processes }: Cluster,
  client: ClientPlan,
  index: number,
): string | undefined {
  if (client.external !== true) {
    const process = processes.clients[index];
    if (client.code === undefined || !(process instanceof SimulatedClient) || !process.lacksHandle)
      return undefined;
    return 'its library would have failed to create a client, and its code has not got that error';
  }
  if (client.service !== undefined) return 'it brings its own library, which Zabsim leads past the service';
  if (!client.servers.some((sid) => network.dns?.replaced.has(serverParty(sid)))) return undefined;
  return 'it brings its own library, which Zabsim leads to the new address of a server without a lookup';
}
