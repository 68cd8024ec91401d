/** Recognizes the files with which people deploy ZooKeeper, and reads those that tell its settings. */
import { cutList, grouped } from '../../sim/kernel/numbers.ts';
import { type Problem, toProblem } from '../yaml/problem.ts';
import { isLocal } from '../zoo-cfg/addresses.ts';
import { type OpenBeside, readCompose } from './compose.ts';
import { MOST_CONTAINERS } from './container.ts';
import {
  ensembleMistakes,
  isAt,
  listedServers,
  missingMembers,
  separateNetworks,
  separateReplicas,
  serverFindings,
} from './findings.ts';
import { READ_KINDS, readManifest } from './kubernetes.ts';
import { type Server, serverIn } from './server.ts';
import { Value } from './value.ts';

export const FORMS = {
  compose: 'a Compose file',
  manifest: 'a Kubernetes manifest',
  template: 'a template of a Helm chart',
  values: 'a file of Helm values',
  resource: 'a resource of an operator',
  script: 'a start script',
} as const;

type Form = keyof typeof FORMS;

const MOST_LINES = 2000;

const OPERATOR_KINDS = /\bkind"?: *"?(Zoo[kK]eeper\w*|Kafka|SolrCloud|HelmRelease)\b/;

const RENDER = 'the manifest: `helm template NAME CHART -f VALUES | zabsim check -`';
const EXPORT =
  'what it has made: `kubectl get statefulset,configmap,service,pdb -o yaml | zabsim check -`, or the zoo.cfg of a pod';

/** What to give instead of a file in which no server is found. */
const INSTEAD: Readonly<Record<Form, string>> = {
  compose:
    'a service with an image of ZooKeeper, or its zoo.cfg: `docker compose exec SERVICE cat PATH/zoo.cfg | zabsim check -`',
  manifest:
    'a StatefulSet with its ConfigMaps, or the zoo.cfg of a pod: `kubectl exec POD -- cat PATH/zoo.cfg | zabsim check -`',
  template: RENDER,
  values: RENDER,
  resource: EXPORT,
  script: 'the zoo.cfg that it writes, from a running server: `cat PATH/zoo.cfg | zabsim check -`',
};

/** Undefined for a zoo.cfg, a scenario and everything else. */
export function formOf(text: string): Form | undefined {
  if (/^(ensemble|timeline|clients|duration|expect):/m.test(text)) return undefined;
  if (/^#! ?\S*(sh|env \w*sh)\b/.test(text)) return 'script';
  if (/^(- | {2}|[ {]*")?apiVersion"?:/m.test(text)) return 'manifest';
  if (/^([ {]*")?services"?:/m.test(text)) return 'compose';
  if (/^ *(replicaCount|resourcesPreset|fullnameOverride|persistence|imageTag|enabled):/m.test(text))
    return 'values';
  // The first version of Compose has its services at the top level.
  if (/^ {1,4}image: *\S*zookeeper/m.test(text)) return 'compose';
  return /^ *((cp-)?zookeeper|image):/m.test(text) ? 'values' : undefined;
}

export interface Deployment {
  readonly form: Form;
  /** The servers of the largest ensemble in the file. */
  readonly servers: readonly Server[];
  /** Why the file does not tell their zoo.cfg. */
  readonly declined: readonly Problem[];
  /** Why real servers cannot all run. */
  readonly mistakes: readonly Problem[];
  readonly warnings: readonly Problem[];
}

/** Never throws, whatever the text is. `version` replaces the release of the tags. */
export function readDeployment(
  form: Form,
  file: string,
  text: string,
  open: OpenBeside,
  version?: string,
): Deployment {
  const start = { file, line: 1, column: 1 };
  const decline = (as: Form, why: string, expected = INSTEAD[as]): Deployment => ({
    ...{ form: as, servers: [], mistakes: [], warnings: [] },
    declined: [toProblem(start, `this is ${FORMS[as]}, ${why}`, expected)],
  });
  if (form !== 'compose' && form !== 'manifest') return decline(form, 'which does not tell all settings');
  const { values, problems } = Value.documents(file, text, form === 'manifest' ? READ_KINDS : /^ *[^#\s]/m);
  const isTemplate =
    form === 'manifest' && /\{\{-? *(\.Values|\.Release|include|template|if|range)\b/.test(text);
  if (problems.length > 0)
    return isTemplate
      ? decline('template', 'which nobody has filled in')
      : { ...decline(form, ''), declined: problems };
  const platform = form === 'compose' && values[0] ? readCompose(values[0], open) : readManifest(values);
  const { containers } = platform;
  if (containers.length > MOST_CONTAINERS)
    return decline(form, 'with too many servers', `at most ${MOST_CONTAINERS}`);
  if (containers.every(({ image }) => image.text === '') && OPERATOR_KINDS.test(text))
    return decline('resource', 'which does not tell all settings');
  if (containers.length === 0) return decline(form, 'in which Zabsim finds no ZooKeeper server that runs');
  const all: Server[] = [];
  for (const container of containers) {
    const server = serverIn(container, version);
    if (server.lines.length > MOST_LINES)
      return decline(form, 'with too many settings', `at most ${grouped(MOST_LINES)} lines in a zoo.cfg`);
    all.push(server);
  }
  const servers = largestEnsemble(all);
  const others = all.filter((one) => !servers.includes(one)).map(({ container }) => container);
  const isDocker = form === 'compose';
  return {
    form,
    servers,
    declined: servers.flatMap(({ declined }) => declined ?? []).slice(0, 1),
    mistakes: [
      ...ensembleMistakes(servers, isDocker),
      ...missingMembers(servers, platform),
      ...separateNetworks(servers),
    ],
    warnings: [
      ...separateReplicas(all),
      ...others.slice(0, 1).map(({ countAt }) =>
        toProblem(
          countAt,
          `these servers are not in one ensemble with ${servers[0]?.container.name ?? ''}, and are left out: ${cutList(
            others.map(({ name }) => name),
            5,
          )}`,
          '',
        ),
      ),
      ...all.flatMap((server) => serverFindings(server, isDocker)),
      ...(servers.length > 1 ? platform.findings(servers.map(({ container }) => container)) : []),
    ],
  };
}

/** Servers belong together if one names the other, or if both name a third. A declined server belongs to all. */
function largestEnsemble(servers: readonly Server[]): readonly Server[] {
  const hosts = new Map(servers.map((one) => [one, new Set(listedServers(one).map(({ host }) => host))]));
  const names = (one: Server, other: Server): boolean =>
    one.declined !== undefined ||
    [...(hosts.get(one) ?? [])].some(
      (host) => isAt(other, host) || (!isLocal(host) && hosts.get(other)?.has(host)),
    );
  const groups = servers.map((one) =>
    servers.filter((other) => one === other || names(one, other) || names(other, one)),
  );
  return groups.reduce((largest, group) => (group.length > largest.length ? group : largest));
}
