/** Reads how Kubernetes starts, probes and replaces the servers of a manifest. */
import type { EnsembleConfig } from '../../../../protocol/config.ts';
import type { SupervisorPlan } from '../../../../sim/model/plan/environment-plan.ts';
import {
  type HealthProbe,
  type HealthProbes,
  isAllowed,
  PROBE_KINDS,
  type ProbeKind,
} from '../../../../sim/model/catalogues/health-probes.ts';
import type { Problem } from '../../../io/problem.ts';
import type { OwnFile } from '../../../format/zoo-cfg/own-file.ts';
import type { Pod } from './container.ts';
import { idOf, listedServers } from './findings.ts';
import { hasCertainSettings, notRead, type UnreadPart } from './not-read.ts';
import { isKind, templateOf } from './objects.ts';
import { readProbe } from './probes.ts';
import type { DeployedServer } from './server.ts';
import type { Value, Word } from './value.ts';
import type { UpdatePolicy } from '../../../format/ensemble-reader.ts';

export interface PlatformRules {
  readonly supervisor: SupervisorPlan;
  /** The servers find each other only while they are ready, as their services lack publishNotReadyAddresses. */
  readonly onlyReady: boolean;
  /** Undefined unless all servers are the pods of one StatefulSet. */
  readonly update: UpdatePolicy | undefined;
  /** A finding shows that new pods never become an ensemble that stays ready. */
  readonly isNeverReady?: boolean;
  readonly unreadProbes: readonly Problem[];
}

/** The servers of a deployment, with what their zoo.cfg files say. */
export interface Pods {
  readonly servers: readonly DeployedServer[];
  readonly config: EnsembleConfig;
  /** Each has the name of its container. */
  readonly files: readonly OwnFile[];
  readonly whitelist: readonly string[];
}

const KNOWN_PROBES =
  'a probe of the client port or the AdminServer, `zkServer.sh status`, or a command such as `echo ruok | nc localhost 2181 | grep imok`';

/** Undefined for a Compose file, because Compose kills no container that fails its `healthcheck`. */
export function operationOf(pods: Pods): PlatformRules | undefined {
  const { servers, whitelist } = pods;
  const pod = servers[0]?.container.pod;
  if (pod === undefined) return undefined;
  const { workload } = pod;
  const isOneSet =
    isKind(workload, 'StatefulSet') && servers.every(({ container }) => container.pod?.workload === workload);
  const update = isOneSet ? updateOf(pod) : undefined;
  const { probes, unread } = probesOf(pod, pods);
  return {
    supervisor: {
      ...probes,
      ...(unread.length > 0 && { unread: unread.map(({ text }) => text) }),
      ...(update && isOrdered(workload) && { start: 'ordered', minReadyMs: update.minReadyMs }),
      whitelist,
    },
    onlyReady: servers.length > 1 && servers.every((one) => isHiddenUntilReady(one, servers)),
    update,
    unreadProbes: unread.map((word) => notRead(word, KNOWN_PROBES)),
  };
}

export const isOrdered = (workload: Value): boolean =>
  isKind(workload, 'StatefulSet') && workload.get('spec.podManagementPolicy').text !== 'Parallel';

/** Whether a new template replaces no pod. That was the default in apps/v1beta1 (SetDefaults_StatefulSet). */
export function waitsForDeletion(workload: Value): boolean {
  const usual = workload.get('apiVersion').text === 'apps/v1beta1' ? 'OnDelete' : '';
  const strategy = workload.get('spec.updateStrategy.type').text || usual;
  return isKind(workload, 'StatefulSet')
    ? strategy === 'OnDelete'
    : isKind(workload, 'ReplicationController');
}

/** getStatefulSetMaxUnavailable rounds a percentage down, but not below 1. */
function updateOf({ workload, replicas }: Pod): UpdatePolicy {
  const numberOf = ({ text }: Value): number => Number(/^\d{1,5}/.exec(text)?.[0] ?? 0);
  const strategy = workload.get('spec.updateStrategy');
  const most = strategy.get('rollingUpdate.maxUnavailable');
  const count = most.text.endsWith('%') ? Math.floor((numberOf(most) * replicas) / 100) : numberOf(most);
  return {
    atOnce: Math.max(1, Math.min(count, replicas)),
    minReadyMs: 1000 * numberOf(workload.get('spec.minReadySeconds')),
    partition: numberOf(strategy.get('rollingUpdate.partition')),
    onDelete: waitsForDeletion(workload),
  };
}

function isHiddenUntilReady(server: DeployedServer, servers: readonly DeployedServer[]): boolean {
  const other = servers.find((one) => one !== server) ?? server;
  const line = listedServers(other).find(({ id }) => id === idOf(server));
  const answers = (isUnready: boolean): boolean =>
    line !== undefined && server.container.answersTo({ ...line, isBound: false, isUnready });
  return answers(false) && !answers(true);
}

/** The simulation gives all servers the same probes, so probes that differ are not read. */
function probesOf(pod: Pod, pods: Pods): { probes: HealthProbes; unread: readonly UnreadPart[] } {
  const probes: Partial<Record<ProbeKind, HealthProbe>> = {};
  const unread: UnreadPart[] = [];
  for (const kind of PROBE_KINDS) {
    const key = `${kind}Probe`;
    const written = pods.servers
      .map(({ container }) => container.pod?.container.get(key))
      .find((one) => one?.exists);
    if (written === undefined) continue;
    const all = pods.servers.map((server) => probeOf(server, kind, pods));
    const [probe] = all;
    const differs = all.some((one) => JSON.stringify(one) !== JSON.stringify(probe));
    const mayBeAllowed = refusedWord(probe, pods.whitelist) && !pods.servers.every(hasCertainSettings);
    if (differs) unread.push({ text: `the ${key}, which differs between the servers`, at: written.at });
    else if (probe === undefined) unread.push({ text: `the ${key}`, at: written.at, unreadKind: kind });
    else if (mayBeAllowed)
      unread.push({ text: `the ${key}, whose word is in no whitelist of the file`, at: written.at });
    else probes[kind] = probe;
  }
  return { probes, unread: [...unread, ...otherConditions(pod)] };
}

function probeOf(server: DeployedServer, kind: ProbeKind, { files }: Pods): HealthProbe | undefined {
  const written = server.container.pod?.container.get(`${kind}Probe`);
  const file = files.find((one) => one.file === server.container.name);
  const probe = written && file && readProbe(written, server, file, server.statedProbes?.[kind]);
  // The API server accepts another threshold only for readiness.
  return kind === 'readiness' || probe?.successThreshold === 1 ? probe : undefined;
}

/** A pod is ready only if all its containers and gates are. */
function otherConditions({ workload, container }: Pod): readonly Word[] {
  const spec = templateOf(workload).get('spec');
  const probes = [...spec.get('containers').items, ...spec.get('initContainers').items]
    .filter((one) => one.get('name').text !== container.get('name').text)
    .flatMap((one) => [...one.get('readinessProbe').items, ...one.get('startupProbe').items]);
  return [
    ...probes.map(({ at }) => ({ text: 'the probe of another container, for which the pod waits', at })),
    ...spec.get('readinessGates').items.map(({ at }) => ({ text: 'a readiness gate', at })),
  ].slice(0, 1);
}

/** The four-letter word of a probe, if the servers do not answer it. */
export function refusedWord(
  probe: HealthProbe | undefined,
  whitelist: readonly string[],
): string | undefined {
  return probe && !isAllowed(probe, whitelist) ? (probe.word ?? 'ruok') : undefined;
}
