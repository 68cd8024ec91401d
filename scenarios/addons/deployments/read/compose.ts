/** Finds the containers of a Compose file, as the Compose Specification defines them. */
import type { FileText } from '../../../io/files.ts';
import { FALSE, flagOf, TRUE } from './booleans.ts';
import { composeWords } from './command-words.ts';
import {
  type Container,
  isIn,
  JVM_FILES,
  memoryLimitOf,
  normalPath,
  MAX_CONTAINERS,
  type Mount,
  type Platform,
  serverTest,
  startsZooKeeper,
} from './container.ts';
import { interpolator } from './interpolation.ts';
import {
  HARMLESS_IN_OVERRIDE,
  mayHoldData,
  NETWORK,
  PROJECT,
  SERVICE,
  unknownKeys,
  VOLUME,
} from './known.ts';
import { limitsOfService } from './limits.ts';
import { hashedPartOf, normalService, withVariables } from './normal-service.ts';
import { Value, type Word } from './value.ts';

/** Reads a file whose path is relative to the Compose file. */
export type OpenBeside = (path: string) => FileText & { readonly file: string };

interface Project {
  readonly root: Value;
  readonly read: (path: string) => Word | undefined;
  /** Replaces variables by their values in `.env`, or by their defaults. */
  readonly filled: (word: Word) => Word;
  /** The variables of an env file. */
  readonly assigned: (file: Word | undefined) => ReadonlyMap<string, Word>;
}

function projectOf(root: Value, open: OpenBeside): Project {
  const read = (path: string): Word | undefined => {
    const file = open(path);
    return file.ok
      ? { text: file.text, at: { file: file.file, line: 0, column: 1 }, isBlock: true }
      : undefined;
  };
  const fill = interpolator();
  const variables = assignments(read('.env'), fill, new Map());
  return {
    root,
    read,
    filled: ({ text, at, isBlock = false }) => ({
      text: fill(text, (name) => variables.get(name)?.text),
      at,
      isBlock,
    }),
    assigned: (file) => assignments(file, fill, variables),
  };
}

/** `later` are the further documents of the file, and `companions` are the other Compose files of the command. */
export function readCompose(
  root: Value,
  later: readonly Value[],
  open: OpenBeside,
  companions: readonly Value[],
  names?: readonly string[],
): Platform {
  const project = projectOf(root, open);
  // Version 1 of the format has its services at the top level.
  const services = [...(root.get('services').exists ? root.get('services') : root).entries];
  const containers = services.map(([name, service]) => containerOf(name, service, project));
  const isServer = serverTest(names);
  const servers = containers.filter(names || containers.some(isServer) ? isServer : startsZooKeeper);
  const helpers = containers.filter((one) => !isServer(one));
  // A service with another image may run a server too.
  const others = new Set(helpers.flatMap(({ hosts }) => hosts));
  const reachesOut =
    root.get('include').exists ||
    [...root.get('networks').entries.values()].some((one) => one.get('external').exists) ||
    services.some(([, service]) => OTHER_NAMES.some((key) => service.get(key).exists));
  return {
    containers: servers.slice(0, MAX_CONTAINERS + 1).map((server) => ({
      ...server,
      helpers: helpers
        .filter((one) => writesTo(server, one))
        .map((one) => ({ ...one, sharedFolders: sharedFolders(server, one) })),
    })),
    project: normalProject(project, containers),
    merged: [
      ...mergedFiles(project, servers, companions),
      ...later.map(({ at }) => ({ text: 'a further document', at })),
    ],
    extensionOf: (host) => root.get('services').entries.get(host)?.entries.get('extends'),
    wouldRun: (host) => !reachesOut && /^[a-z][\w-]*$/i.test(host) && !others.has(host),
    findings: () => [],
  };
}

/** COMPOSE_PROJECT_NAME in `.env` replaces the `name` of the file. */
function normalProject({ root, filled, read, assigned }: Project, containers: readonly Container[]): Value {
  const services = Value.of(new Map(containers.map(({ name, definition }) => [name, definition])), root.at);
  const others = [...(root.get('services').exists ? root.entries : [])].map(
    ([key, value]) =>
      [key, /^(name|networks|volumes)$/.test(key) ? withVariables(value, filled) : value] as const,
  );
  const name = assigned(read('.env')).get('COMPOSE_PROJECT_NAME');
  const named = name?.text ? [['name', Value.of(name.text, name.at)] as const] : [];
  return Value.of(new Map([...others, ...named, ['services', services]]), root.at);
}

const writesTo = (server: Container, other: Container): boolean =>
  server.mounts.some(
    ({ path, shared }) =>
      shared && mayHoldData(path) && other.mounts.some((one) => one.shared === shared && !one.isReadOnly),
  );

const sharedFolders = (server: Container, other: Container): readonly string[] =>
  server.mounts
    .filter(
      ({ path, shared }) => shared && other.mounts.some((one) => one.shared === shared && one.path === path),
    )
    .map(({ path }) => path);

/** Compose merges an override file into a file with a default name. Other files count if they lack an image. */
function mergedFiles(
  { root, read, assigned }: Project,
  servers: readonly Container[],
  companions: readonly Value[],
): readonly Word[] {
  const hasDefaultName = /(^|[/\\])(docker-)?compose\.ya?ml$/.test(root.at.file);
  const servicesIn = (file: Value): Value[] =>
    servers.flatMap(({ name }) => file.get('services').entries.get(name) ?? []);
  const changesServers = (file: Value): boolean =>
    unknownKeys(file, { version: true, name: true, services: true }).length > 0 ||
    servicesIn(file).some((one) => unknownKeys(one, HARMLESS_IN_OVERRIDE).length > 0) ||
    [...file.get('services').entries.values()].some(
      (one) => one.get('image').text.includes('zookeeper') || servers.some(({ name }) => waitsFor(one, name)),
    );
  const overrides = (hasDefaultName ? OVERRIDES : [])
    .flatMap((name) => read(name) ?? [])
    .filter(({ text, at }) => {
      const { values, problems } = Value.documents(at.file, text);
      return problems.length > 0 || values.some(changesServers);
    });
  const additions = companions.filter(
    (file) => servicesIn(file).some((one) => !one.get('image').exists) && changesServers(file),
  );
  const listed = hasDefaultName ? assigned(read('.env')).get('COMPOSE_FILE') : undefined;
  return [
    ...[...overrides, ...additions].map(({ at }) => ({ text: `the override file ${at.file}`, at: root.at })),
    ...(listed ? [{ text: 'the files of COMPOSE_FILE', at: listed.at }] : []),
    ...(root.get('services').exists ? unknownKeys(root, PROJECT) : []),
  ];
}

const waitsFor = (service: Value, name: string): boolean =>
  service.get('depends_on').entries.get(name)?.get('condition').text === 'service_healthy';

const OVERRIDES = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yaml`,
  `${name}.override.yml`,
]);
/** With these keys, a container knows host names that are no services of the file. */
const OTHER_NAMES = ['extra_hosts', 'external_links', 'links', 'network_mode', 'dns', 'dns_search'];

/** `docker compose` ignores these keys of `deploy`. */
const SWARM_KEYS = ['placement', 'update_config', 'rollback_config', 'endpoint_mode'];

function containerOf(name: string, service: Value, project: Project): Container {
  const { filled } = project;
  const words = (path: string): Word[] => service.get(path).items.map(filled);
  const command = [...words('entrypoint'), ...words('command')];
  const limit = [...words('deploy.resources.limits.memory'), ...words('mem_limit')][0];
  const volumes = service.get('volumes').items.map((volume) => volumeOf(volume, project));
  // In a swarm, each machine has a volume of its own with that name.
  const isPlaced = service.get('deploy.placement').entries.size > 0 || service.get('deploy.replicas').exists;
  const mounts = volumes.map((one) =>
    isPlaced && !one.shared?.startsWith('.') ? { ...one, shared: undefined } : one,
  );
  const inMemory = words('tmpfs').map(({ text, at }) => ({
    path: text.replace(/:.*/, ''),
    at,
    lasts: false,
    isEmpty: true,
  }));
  const placed = [...service.get('configs').items, ...service.get('secrets').items]
    .flatMap((one) => one.get('target').items)
    .map(({ text, at }) => ({ path: text, at, lasts: false }));
  const variables = variablesOf(service, project);
  const definition = normalService(service, variables.env, filled);
  const limits = limitsOfService(definition);
  const profiles = words('profiles');
  // The volumes of another container may be anywhere.
  const borrowed = words('volumes_from').map(({ at }) => ({ path: '/', at, lasts: true }));
  return {
    name,
    ...addressesOf(name, service, project),
    profiles: profiles[0] && { text: profiles.map(({ text }) => text).join(' or '), at: profiles[0].at },
    mayBeInSwarm: service.get('deploy').exists,
    isInSwarm: SWARM_KEYS.some((key) => service.get('deploy').get(key).exists),
    ...limits,
    unknown: [...unknownPartsOf(service, project), ...limits.unknown],
    helpers: [],
    image: filled(service.get('image')),
    countAt: service.at,
    ...variables,
    definition,
    // Compose also replaces a container if a volume gets another name (hasVolumeMismatch).
    revision: [hashedPartOf(definition), ...volumes.map(({ shared }) => shared)].join('\n'),
    boundFiles: () => boundFilesOf(volumes, project),
    publishedPorts: service.get('ports').items.flatMap((port) => publishedPort(port, filled) ?? []),
    readOnlyRoot: flagOf(service, 'read_only'),
    command: ['entrypoint', 'command'].flatMap((key) => composeWords(service.get(key), filled)),
    script: { text: command.map(({ text }) => text).join(' '), at: (command[0] ?? service).at },
    keepsEntrypoint: !service.get('entrypoint').exists,
    files: filesOf(service, volumes, project),
    mounts: [...mounts, ...inMemory, ...placed, ...borrowed],
    memoryLimit: limit && memoryLimitOf(limit),
    exec: `docker compose exec ${name}`,
  };
}

const boundFilesOf = (volumes: readonly Mount[], { read }: Project): ReadonlyMap<string, string> =>
  new Map(
    volumes.flatMap(({ path, shared = '' }) => {
      const file = shared.startsWith('.') ? read(shared) : undefined;
      return file ? [[path, file.text] as const] : [];
    }),
  );

/** Other containers do not reach a port on the loopback interface of the machine. */
function publishedPort(port: Value, filled: Project['filled']): string | undefined {
  const parts = port.get('target').exists
    ? ['host_ip', 'published', 'target'].flatMap((key) => port.get(key).items)
    : [port];
  return /^(?!127\.)(?:[\d.]+:)?(\d+):\1(?:\/tcp)?$/.exec(
    parts.map((one) => filled(one).text).join(':'),
  )?.[1];
}

type Addresses = Pick<
  Container,
  'hosts' | 'hostname' | 'answersTo' | 'redirected' | 'usesHostNetwork' | 'networks' | 'knowsOtherNames'
>;

/** Only the networks of Compose resolve the names of containers, and `network_mode` leaves them. */
function addressesOf(name: string, service: Value, { filled }: Project): Addresses {
  const texts = (value: Value, ...keys: string[]): string[] =>
    keys.flatMap((key) => value.get(key).items).map((one) => filled(one).text);
  const inNetworks = (key: string): string[] =>
    [...service.get('networks').entries.values()].flatMap((one) => texts(one, key));
  const names = [name, ...texts(service, 'hostname', 'container_name'), ...inNetworks('aliases')];
  const addresses = new Set([...names, ...inNetworks('ipv4_address')]);
  const mode = service.get('network_mode').text;
  return {
    hosts: names.map((text) => text.replace(/\..*/, '')),
    hostname: texts(service, 'hostname')[0],
    answersTo: ({ host }) => mode === '' && addresses.has(host),
    redirected: [
      ...service.get('extra_hosts').entries.keys(),
      ...texts(service, 'extra_hosts').map((text) => text.replace(/[:=].*/, '')),
      ...texts(service, 'links', 'external_links').flatMap((text) => [...new Set(text.split(':'))].slice(1)),
    ],
    usesHostNetwork: mode === 'host',
    networks: networksOf(service.get('networks')),
    knowsOtherNames: OTHER_NAMES.some((key) => service.get(key).exists),
  };
}

/** The volumes and networks of other services do not matter. */
function unknownPartsOf(service: Value, { root, filled }: Project): readonly Word[] {
  const defined = (section: string, names: readonly string[]): Value[] =>
    names.flatMap((name) => root.get(section).entries.get(name) ?? []);
  const sources = service.get('volumes').items.map((one) => partsOf(one, filled).source);
  return [
    ...unknownKeys(service, SERVICE),
    ...defined('volumes', sources).flatMap((one) => unknownKeys(one, VOLUME)),
    ...defined('networks', networksOf(service.get('networks'))).flatMap((one) => unknownKeys(one, NETWORK)),
  ];
}

function networksOf(networks: Value): readonly string[] {
  const names = [...networks.entries.keys(), ...networks.items.map(({ text }) => text)].filter(Boolean);
  return names.length > 0 ? names : ['default'];
}

function variablesOf(service: Value, { read, filled, assigned }: Project): Pick<Container, 'env' | 'hidden'> {
  const sources = service.get('env_file').items;
  const files = sources.map((one) => read(filled(one.entries.get('path') ?? one).text));
  const missing = sources.find(
    (one, index) => !files[index] && !FALSE.test(filled(one.get('required')).text),
  );
  const environment = service.get('environment');
  const listed = environment.items.filter(({ text }) => text !== '').map(assignment);
  // A name without a value takes that of the shell.
  const mapped = [...environment.entries].map(([name, value]) =>
    assignment({ text: value.exists ? `${name}=${value.text}` : name, at: value.at }),
  );
  const own = [...listed, ...mapped].map(([name, word]) => [name, filled(word)] as const);
  return {
    env: new Map([...files.flatMap((file) => [...assigned(file)]), ...own]),
    hidden: missing ?? service.get('extends').items[0],
  };
}

function assignment({ text, at }: Word): readonly [string, Word] {
  const [name = '', ...value] = text.split('=');
  return [name, { text: value.length > 0 ? value.join('=') : `\${${name}}`, at }];
}

const ASSIGNMENT = /^[ \t]*(?:export )?([\w.]+) *[=:] *(?:'([^']*)'|"((?:[^"\\]|\\.)*)"|(.*))|\n/gm;

/** A value may use the variables of `outer` and those above it, unless it is in single quotes. */
function assignments(
  file: Word | undefined,
  fill: ReturnType<typeof interpolator>,
  outer: ReadonlyMap<string, Word>,
): ReadonlyMap<string, Word> {
  const variables = new Map<string, Word>();
  if (file === undefined) return variables;
  let line = 1;
  for (const [all, name, literal, quoted, plain = ''] of file.text.matchAll(ASSIGNMENT)) {
    const written = quoted?.replaceAll('\\n', '\n') ?? plain.replace(/ #.*/, '').trim();
    const text = literal ?? fill(written, (other) => (outer.get(other) ?? variables.get(other))?.text);
    if (name !== undefined) variables.set(name, { text, at: { ...file.at, line } });
    line += all.split('\n').length - 1;
  }
  return variables;
}

function partsOf(
  volume: Value,
  filled: Project['filled'],
): { source: string; path: string; isReadOnly: boolean } {
  const textOf = (key: string): string => filled(volume.get(key)).text;
  if (volume.get('target').exists)
    return { source: textOf('source'), path: textOf('target'), isReadOnly: TRUE.test(textOf('read_only')) };
  const [first = '', second, mode = ''] = filled(volume).text.split(/(?<!^[A-Za-z]):/);
  return {
    source: second === undefined ? '' : first,
    path: second ?? first,
    isReadOnly: /\bro\b/.test(mode),
  };
}

/** Two volumes are the same if they have one name or one folder. */
function volumeOf(volume: Value, { root, filled }: Project): Mount {
  const { source, path, isReadOnly } = partsOf(volume, filled);
  const defined = root.get('volumes').entries.get(source);
  const option = (key: string): string => (defined ? filled(defined.get(key)).text : '');
  const isInMemory = /^(tmpfs|ramfs)$/.test(option('driver_opts.type'));
  const shared = normalPath(
    (option('driver_opts.type') === 'none' ? option('driver_opts.device') : option('name')) || source,
  );
  const lasts = source !== '' && !isInMemory && !isIn('/dev/shm', shared);
  return { path: normalPath(path), at: volume.at, lasts, shared, isReadOnly };
}

/** Opens only what is mounted as a myid, as a zoo.cfg, or as its folder. */
function filesOf(
  service: Value,
  volumes: readonly Mount[],
  { root, read, filled }: Project,
): Container['files'] {
  const file = (source: string, { at }: Pick<Word, 'at'>): Word =>
    read(source) ?? { text: `\${${source}}`, at };
  const bound = volumes.flatMap(({ path, shared = '', at }) => {
    const rest = path.endsWith('/conf') ? '/zoo.cfg' : '';
    const isConfig = /^[./~$]/.test(shared) && /\/zoo\.cfg$|\/myid$|zookeeper\.properties$/.test(path + rest);
    const word = isConfig ? file(shared + rest, { at }) : undefined;
    // Other programs have a folder `conf` too.
    const counts = rest === '' || word?.isBlock === true || service.get('image').text.includes('zookeeper');
    return word && counts ? [[path + rest, word] as const] : [];
  });
  const configs = service.get('configs').items.flatMap((one) => {
    const [path, config] = [one.get('target').text, root.get('configs').entries.get(one.get('source').text)];
    if (!path.endsWith('/zoo.cfg') || config === undefined) return [];
    const content = config.get('content');
    return [[path, content.exists ? filled(content) : file(filled(config.get('file')).text, one)] as const];
  });
  const scripts = volumes
    .filter(({ path }) => path.endsWith('/conf'))
    .flatMap(({ path, shared = '' }) =>
      JVM_FILES.flatMap((name) => {
        const word = read(`${shared}/${name}`);
        return word ? [[`${path}/${name}`, word] as const] : [];
      }),
    );
  return new Map([...bound, ...scripts, ...configs]);
}
