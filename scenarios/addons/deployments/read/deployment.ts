/** Recognizes the files with which people deploy ZooKeeper, and reads those that tell its settings. */
import { cutList, grouped } from '../../../../sim/kernel/numbers.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { isLocal } from '../../../format/zoo-cfg/addresses.ts';
import { failing } from '../../../format/zoo-cfg/objections.ts';
import type { Launch } from '../../../format/zoo-cfg/zoo-cfg.ts';
import { assumedEnsemble, withListsOfPeers } from './assumed-members.ts';
import { type OpenBeside, readCompose } from './compose.ts';
import { MAX_CONTAINERS, type Platform } from './container.ts';
import {
  foreignAddress,
  knownId,
  localMistakes,
  sharedFolders,
  wrongIds,
  isAt,
  listedServers,
  missingMembers,
  separateNetworks,
  separateReplicas,
  serverFindings,
  spaceOf,
} from './findings.ts';
import { READ_KINDS, readManifest } from './kubernetes.ts';
import { mayHoldData } from './known.ts';
import { type Form, formOf, FORMS } from './forms.ts';
import type { PlatformRules } from './operation.ts';
import { notRead, notReadOf, unknownSettings } from './not-read.ts';
import { type DeployedServer, serverIn, WHOLE_FILE } from './server.ts';
import { withAnyZooCfg, withStatedIds } from './stated.ts';
import { HAS_CONTENT, Value } from './value.ts';

const MAX_LINES = 2000;

/** A file with such a line may start a server in a way that the reader does not know. */
const MAY_HAVE_SERVER = /\bimage:.{0,300}zookeeper(?![\w-])|^include:|^ +extends:/m;

const OPERATOR_KINDS = /\bkind"?: *"?(Zoo[kK]eeper\w*|Kafka|SolrCloud|HelmRelease)\b/;

const RENDER = 'the manifest: `helm template NAME CHART -f VALUES | zabsim check -`';
const KUSTOMIZE = 'the manifest: `kubectl kustomize FOLDER | zabsim check -`';
const EXPORT =
  'what it has made: `kubectl get statefulset,configmap,service,pdb -o yaml | zabsim check -`, or the zoo.cfg of a pod';

/** What to give instead of a file in which no server is found. */
const INSTEAD: Readonly<Record<Form, string>> = {
  compose:
    'a service with an image of ZooKeeper, as `docker compose config` prints it, or its zoo.cfg: `docker compose exec SERVICE cat PATH/zoo.cfg | zabsim check -`',
  manifest:
    'a StatefulSet with its ConfigMaps, or the zoo.cfg of a pod: `kubectl exec POD -- cat PATH/zoo.cfg | zabsim check -`',
  template: RENDER,
  values: RENDER,
  resource: EXPORT,
  script: 'the zoo.cfg that it writes, from a running server: `cat PATH/zoo.cfg | zabsim check -`',
};

export interface Deployment {
  readonly form: Form;
  /** The whole file. It may have secrets. */
  readonly text?: string;
  /** All files of the command. They may have secrets. */
  readonly files?: Launch['together'];
  readonly project?: Platform['project'];
  /** The servers of the largest ensemble in the file. */
  readonly servers: readonly DeployedServer[];
  /** Why the file does not tell their zoo.cfg. */
  readonly declined: readonly Problem[];
  /** Why real servers cannot all run. */
  readonly mistakes: readonly Problem[];
  /** Whether `downtime` refuses the file because of them. */
  readonly isRefused?: boolean;
  readonly warnings: readonly Problem[];
  /** What may change the servers, and is on no list of the reader. */
  readonly notRead: readonly Problem[];
  /** An override file or an overlay is merged into the file. */
  readonly isMerged?: boolean;
  /** Only the pods of a manifest have one, and only if their zoo.cfg files have no problem. */
  readonly operation?: PlatformRules;
  /** No server of a Compose file has a volume for data, as in the examples of the images. */
  readonly isForDevelopment?: boolean;
  /** The file is valid and starts no server, but it may complete another one. */
  readonly isPart?: boolean;
}

const documentsOf = (form: Form, file: string, text: string): ReturnType<typeof Value.documents> =>
  Value.documents(file, text, form === 'manifest' ? READ_KINDS : HAS_CONTENT);

/** A file is parsed once for all the others of its command. */
const COMPANIONS = new WeakMap<
  object,
  { readonly form: Form | undefined; readonly values: readonly Value[] }
>();

function companionsOf(form: Form, file: string, together: Launch['together'] = []): readonly Value[] {
  return together
    .filter((one) => one.file !== file)
    .flatMap((one) => {
      const parsed = COMPANIONS.getOrInsertComputed(one, () => {
        const its = formOf(one.text);
        return { form: its, values: its ? documentsOf(its, one.file, one.text).values : [] };
      });
      return parsed.form === form ? parsed.values : [];
    });
}

/** Never throws, whatever the text is. `version` replaces the release of the tags. */
export function readDeployment(
  form: Form,
  file: string,
  text: string,
  open: OpenBeside,
  launch: Launch,
): Deployment {
  const { together, stated } = launch;
  const start = { file, line: 1, column: 1 };
  const decline = (as: Form, why: string, expected = INSTEAD[as]): Deployment => ({
    ...{ form: as, servers: [], mistakes: [], warnings: [], notRead: [] },
    declined: [toProblem(start, `this is ${FORMS[as]}, ${why}`, expected)],
  });
  if (form !== 'compose' && form !== 'manifest') return decline(form, 'which does not tell all settings');
  const { values, problems } = documentsOf(form, file, text);
  const isTemplate =
    form === 'manifest' && /\{\{-? *(\.Values|\.Release|include|template|if|range)\b/.test(text);
  if (problems.length > 0)
    return isTemplate
      ? decline('template', 'which nobody has filled in')
      : { ...decline(form, ''), declined: problems };
  // A file that does not mention ZooKeeper starts no server, so it needs no other file.
  const companions = stated?.names || /zoo|zk/i.test(text) ? companionsOf(form, file, together) : [];
  const [root, ...later] = values;
  const platform =
    form === 'compose' && root
      ? readCompose(root, later, open, companions, stated?.names)
      : readManifest(values, companions, stated?.names);
  // The workloads that the team has named may stand in several files.
  const further = stated?.names && platform.containers.length > 0 ? (platform.neighbours?.() ?? []) : [];
  const containers = [...platform.containers, ...further];
  if (containers.length > MAX_CONTAINERS)
    return decline(form, 'with too many servers', `at most ${MAX_CONTAINERS}`);
  if (containers.every(({ image }) => image.text === '') && OPERATOR_KINDS.test(text))
    return decline('resource', 'which does not tell all settings');
  if (containers.length === 0)
    return {
      ...decline(form, 'in which Zabsim finds no ZooKeeper server that runs'),
      isPart: !MAY_HAVE_SERVER.test(text),
    };
  const all: DeployedServer[] = [];
  for (const container of containers) {
    const server = serverIn(container, launch);
    if (server.lines.length > MAX_LINES)
      return decline(form, 'with too many settings', `at most ${grouped(MAX_LINES)} lines in a zoo.cfg`);
    all.push(server);
  }
  const running = stated?.names ? all : withoutBystanders(all);
  const own = ensembleAmong(running.filter((one) => !isAlternative(one, running)));
  const members = [...own, ...membersElsewhere(own, platform, launch)];
  const servers = withStatedIds(stated?.zooCfg === 'any' ? withAnyZooCfg(members, launch) : members);
  const others = running.map((one) => servers.find(({ container }) => container === one.container) ?? one);
  return { ...judged(form, servers, others, platform), text, files: together, project: platform.project };
}

/** Nothing is held against a file that what is merged into it could repair. */
function judged(
  form: Form,
  servers: readonly DeployedServer[],
  running: readonly DeployedServer[],
  platform: Platform,
): Deployment {
  const declined = servers.flatMap((one) => one.declined ?? []).slice(0, 1);
  const merged = (platform.merged ?? []).map((word) =>
    notRead(word, form === 'compose' ? WHOLE_FILE : KUSTOMIZE),
  );
  const findingsOf = (server: DeployedServer): readonly Problem[] =>
    serverFindings(server, form === 'compose').filter(
      ({ cause }) =>
        cause !== 'noPurge' || server.ownFile !== undefined || unknownSettings(server).length === 0,
    );
  if (merged.length > 0) {
    const warnings = platform.keepsPods ? servers.flatMap(findingsOf) : [];
    return { form, servers, declined, notRead: merged, mistakes: [], warnings, isMerged: true };
  }
  const containers = servers.map(({ container }) => container);
  const hasVolume = containers.some(({ mounts }) => mounts.some(({ path }) => mayHoldData(path)));
  const isForDevelopment = form === 'compose' && declined.length === 0 && !hasVolume;
  const weighed = (one: Problem): Problem =>
    one.cause === 'noLastingVolume' && !isForDevelopment ? failing(one.cause, one) : one;
  const found = mistakesOf(servers, platform, form === 'compose');
  return {
    form,
    servers,
    declined,
    ...found,
    notRead:
      declined.length > 0
        ? []
        : notReadOf(
            servers,
            found.mistakes.some(({ cause }) => cause),
          ),
    isForDevelopment,
    isPart: containers.every(({ image }) => form === 'manifest' && image.text === ''),
    warnings: [
      ...separateReplicas(running),
      ...leftOut(servers, running),
      ...(form === 'compose' ? foreignAddress(servers) : []),
      ...servers.flatMap(findingsOf).map(weighed),
      ...(servers.length > 1 ? platform.findings(containers) : []),
    ],
  };
}

/** `downtime` refuses only the mistakes that a release has refused. It runs with the others, and says so. */
function mistakesOf(
  servers: readonly DeployedServer[],
  platform: Platform,
  isDocker: boolean,
): Pick<Deployment, 'mistakes' | 'isRefused'> {
  const apart = [...missingMembers(servers, platform), ...separateNetworks(servers)];
  const refused = [
    ...apart,
    ...sharedFolders(
      servers.filter(({ container }) => !container.mayBeInSwarm),
      isDocker,
      'dataDir',
    ),
    ...wrongIds(servers.filter((one) => knownId(one) !== undefined && !one.myid?.isComputed)),
  ];
  const extensions = absentHosts(servers).flatMap((host) => platform.extensionOf?.(host) ?? []);
  const mistakes = [
    ...sharedFolders(servers, isDocker, 'dataDir'),
    ...sharedFolders(servers, isDocker, 'dataLogDir'),
    ...wrongIds(servers),
    ...localMistakes(servers),
    ...apart,
    ...extensions.map(({ at }) => notRead({ text: '`extends`', at }, WHOLE_FILE)),
  ];
  return { mistakes, isRefused: refused.length > 0 };
}

function leftOut(servers: readonly DeployedServer[], running: readonly DeployedServer[]): readonly Problem[] {
  const others = running.filter((one) => !servers.some(({ container }) => container === one.container));
  const hasSpaces = new Set(running.map(spaceOf)).size > 1;
  const [first, ...names] = [...servers.slice(0, 1), ...others].map((one) =>
    hasSpaces && spaceOf(one) ? `${spaceOf(one)}/${one.container.name}` : one.container.name,
  );
  const isCertain = servers.every(
    (one) => listedServers(one).length > 1 || unknownSettings(one).length === 0,
  );
  const message = `these servers are not ${isCertain ? '' : 'known to be '}in one ensemble with ${first ?? ''}, and are left out: ${cutList(names, 5)}`;
  return others.slice(0, 1).map(({ container }) => ({
    ...toProblem(container.countAt, message, ''),
    objection: { outcome: 'notTested', name: container.name },
  }));
}

/** Names are unique only within a namespace, so a server reaches another one only by a host that has its namespace. */
function mayReach(one: DeployedServer, other: DeployedServer, hosts: Iterable<string>): boolean {
  const [own, its] = [spaceOf(one), spaceOf(other)];
  return (
    own === '' ||
    its === '' ||
    own === its ||
    [...hosts].some((host) => host.includes(`.${its}.svc`) || host.endsWith(`.${its}`))
  );
}

const hostsOf = (servers: readonly DeployedServer[]): readonly string[] => [
  ...new Set(servers.flatMap(listedServers).map(({ host }) => host)),
];

const absentHosts = (servers: readonly DeployedServer[]): readonly string[] =>
  hostsOf(servers).filter((host) => !isLocal(host) && !servers.some((one) => isAt(one, host)));

/** A member may stand in another file of the command, if exactly one container there has its name. */
function membersElsewhere(
  own: readonly DeployedServer[],
  platform: Platform,
  launch: Launch,
): readonly DeployedServer[] {
  const hosts = absentHosts(own);
  const neighbours =
    hosts.length > 0 ? (platform.neighbours?.() ?? []).map((one) => serverIn(one, launch)) : [];
  const found = hosts.map((host) =>
    neighbours.filter((one) => isAt(one, host) && one.lines.length <= MAX_LINES),
  );
  return [...new Set(found.filter(({ length }) => length === 1).flat())];
}

/** The files alone don't tell the zoo.cfg of this server. */
const isUntold = ({ declined, isStated }: DeployedServer): boolean =>
  declined !== undefined || isStated === true;

/** Beside a known image, an unknown one is an application, unless it is `zookeeper` or a server line names it. */
function withoutBystanders(servers: readonly DeployedServer[]): readonly DeployedServer[] {
  const hosts = hostsOf(servers.filter(({ isStated }) => !isStated));
  const certain = servers.filter(
    (one) =>
      !isUntold(one) ||
      /zookeeper(:|@|$)/.test(one.container.image.text) ||
      hosts.some((host) => isAt(one, host)),
  );
  return certain.length > 0 ? certain : servers;
}

/** Of two services with one id in different profiles, the first counts. */
function isAlternative(server: DeployedServer, servers: readonly DeployedServer[]): boolean {
  const { profiles } = server.container;
  return servers
    .slice(0, servers.indexOf(server))
    .some(
      (one) =>
        profiles &&
        one.container.profiles &&
        one.container.profiles.text !== profiles.text &&
        knownId(one) === knownId(server) &&
        listedServers(one).length === listedServers(server).length,
    );
}

/** An ensemble that the file tells wins over an assumed one of the same size. */
function ensembleAmong(servers: readonly DeployedServer[]): readonly DeployedServer[] {
  const [told, assumed] = [largestEnsemble(servers), assumedEnsemble(servers)];
  return assumed.length > told.length ? assumed : withListsOfPeers(told);
}

/** Servers belong together if one names the other, or both name a third or the same members, or neither tells. */
function largestEnsemble(servers: readonly DeployedServer[]): readonly DeployedServer[] {
  const hosts = new Map(servers.map((one) => [one, new Set(hostsOf([one]))]));
  const lists = new Map(
    servers.map((one) => [
      one,
      listedServers(one)
        .map(({ host, ports }) => [host, ...ports].join(':'))
        .join(' '),
    ]),
  );
  const names = (one: DeployedServer, other: DeployedServer): boolean =>
    (isUntold(one) && isUntold(other)) ||
    (lists.get(one)?.includes(' ') === true && lists.get(one) === lists.get(other)) ||
    [...(hosts.get(one) ?? [])].some(
      (host) => isAt(other, host) || (!isLocal(host) && hosts.get(other)?.has(host)),
    );
  const knows = (one: DeployedServer, other: DeployedServer): boolean =>
    names(one, other) && mayReach(one, other, hosts.get(one) ?? []);
  const groups = servers
    .toSorted((a, b) => Number(isUntold(a)) - Number(isUntold(b)))
    .map((one) => servers.filter((other) => one === other || knows(one, other) || knows(other, one)));
  return groups.reduce((largest, group) => (group.length > largest.length ? group : largest));
}
