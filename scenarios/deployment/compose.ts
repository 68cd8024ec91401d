/** Finds the containers of a Compose file, as the Compose Specification defines them. */
import type { FileText } from '../io/files.ts';
import { type Container, memoryLimitOf, type Mount, type Platform, runsZooKeeper } from './container.ts';
import { boundedValues, linesOf, type Value, type Word } from './value.ts';

/** Reads a file whose path is relative to the Compose file. */
export type OpenBeside = (path: string) => FileText & { readonly file: string };

interface Project {
  readonly root: Value;
  readonly read: (path: string) => Word | undefined;
  /** Replaces variables by their values in `.env`, or by their defaults. */
  readonly filled: (word: Word) => Word;
}

export function readCompose(root: Value, open: OpenBeside): Platform {
  const read = (path: string): Word | undefined => {
    const file = open(path);
    return file.ok
      ? { text: file.text, at: { file: file.file, line: 0, column: 1 }, isBlock: true }
      : undefined;
  };
  const variables = new Map(assignments(read('.env')));
  const valueOf = boundedValues();
  const fill = (all: string, plain?: string, name = plain ?? '', fallback?: string): string => {
    const value = variables.get(name)?.text;
    // With a colon, the default also replaces an empty value.
    const isUnset = value === undefined || (value === '' && all.startsWith(`\${${name}:-`));
    return all === '$$' ? '$' : valueOf(name, isUnset ? fallback : value);
  };
  const filled = ({ text, at }: Word): Word => ({ text: text.replace(VARIABLE, fill), at });
  // Version 1 of the format has its services at the top level.
  const services = [...(root.get('services').exists ? root.get('services') : root).entries];
  const containers = services.map(([name, service]) => containerOf(name, service, { root, read, filled }));
  // A service with another image may run a server too.
  const others = new Set(containers.flatMap((one) => (runsZooKeeper(one) ? [] : one.hosts)));
  const reachesOut =
    root.get('include').exists ||
    [...root.get('networks').entries.values()].some((one) => one.get('external').exists) ||
    services.some(([, service]) => OTHER_NAMES.some((key) => service.get(key).exists));
  return {
    containers: containers.filter(runsZooKeeper),
    wouldRun: (host) => !reachesOut && /^[a-z][\w-]*$/i.test(host) && !others.has(host),
    findings: () => [],
  };
}

const VARIABLE = /\$\$|\$(\w+)|\$\{(\w+)(?::?-([^{}]*)|:?\?[^{}]*)?\}/g;
/** With these keys, a container knows host names that are no services of the file. */
const OTHER_NAMES = ['extra_hosts', 'external_links', 'links', 'network_mode', 'dns', 'dns_search'];

function containerOf(name: string, service: Value, project: Project): Container {
  const { filled } = project;
  const words = (path: string): Word[] => service.get(path).items.map(filled);
  const aliases = [...service.get('networks').entries.values()].flatMap((one) => one.get('aliases').items);
  const hosts = [{ text: name }, ...words('hostname'), ...words('container_name'), ...aliases.map(filled)];
  const command = [...words('entrypoint'), ...words('command')];
  const limit = [...words('deploy.resources.limits.memory'), ...words('mem_limit')][0];
  const volumes = service.get('volumes').items.map((volume) => volumeOf(volume, filled));
  // In a swarm, each machine has a volume of its own with that name.
  const mounts = volumes.map((one) => (service.get('deploy').exists ? { ...one, shared: undefined } : one));
  // The volumes of another container may be anywhere.
  const borrowed = words('volumes_from').map(({ at }) => ({ path: '/', at, lasts: true }));
  return {
    name,
    hosts: hosts.map(({ text }) => text.replace(/\..*/, '')),
    networks: OTHER_NAMES.some((key) => service.get(key).exists)
      ? undefined
      : networksOf(service.get('networks')),
    image: filled(service.get('image')),
    countAt: service.at,
    ...variablesOf(service, project),
    script: { text: command.map(({ text }) => text).join(' '), at: (command[0] ?? service).at },
    keepsEntrypoint: !service.get('entrypoint').exists,
    files: filesOf(service, volumes, project),
    mounts: [...mounts, ...borrowed],
    memoryLimit: limit && memoryLimitOf(limit, 1024),
    exec: `docker compose exec ${name}`,
  };
}

function networksOf(networks: Value): readonly string[] {
  const names = [...networks.entries.keys(), ...networks.items.map(({ text }) => text)].filter(Boolean);
  return names.length > 0 ? names : ['default'];
}

function variablesOf(service: Value, { read, filled }: Project): Pick<Container, 'env' | 'hidden'> {
  const sources = service
    .get('env_file')
    .items.map((one) => (one.get('path').exists ? one.get('path') : one));
  const files = sources.map((source) => read(filled(source).text));
  const environment = service.get('environment');
  const listed = environment.items.filter(({ text }) => text !== '').map(assignment);
  // A name without a value takes that of the shell.
  const mapped = [...environment.entries].map(([name, value]) =>
    assignment({ text: value.exists ? `${name}=${value.text}` : name, at: value.at }),
  );
  const own = [...listed, ...mapped].map(([name, word]) => [name, filled(word)] as const);
  return {
    env: new Map([...files.flatMap(assignments), ...own]),
    hidden: sources[files.indexOf(undefined)] ?? service.get('extends').items[0],
  };
}

function assignment({ text, at }: Word): readonly [string, Word] {
  const [name = '', ...value] = text.split('=');
  return [name, { text: value.length > 0 ? value.join('=') : `\${${name}}`, at }];
}

/** The variables of an env file. */
const assignments = (file: Word | undefined): readonly (readonly [string, Word])[] =>
  (file ? linesOf(file) : []).flatMap(({ text, at }) => {
    const [, name, , quoted, plain = ''] = /^\s*(?:export )?(\w+) *= *(?:(["'])(.*)\2|(.*))/.exec(text) ?? [];
    return name === undefined
      ? []
      : [[name, { text: quoted ?? plain.replace(/ #.*/, '').trim(), at }] as const];
  });

function volumeOf(volume: Value, filled: Project['filled']): Mount {
  const [first = '', second] = filled(volume).text.split(/(?<!^[A-Za-z]):/);
  const [source, path] = volume.get('target').exists
    ? [filled(volume.get('source')).text, filled(volume.get('target')).text]
    : [second === undefined ? '' : first, second ?? first];
  return { path: path.replace(/(?<=.)\/$/, ''), at: volume.at, lasts: source !== '', shared: source };
}

/** Opens only what is mounted as a zoo.cfg, or as its folder. */
function filesOf(service: Value, volumes: readonly Mount[], { root, read }: Project): Container['files'] {
  const file = (source: string, { at }: Pick<Word, 'at'>): Word =>
    read(source) ?? { text: `\${${source}}`, at };
  const bound = volumes.flatMap(({ path, shared = '', at }) => {
    const rest = path.endsWith('/conf') ? '/zoo.cfg' : '';
    const isConfig = /^[./~$]/.test(shared) && /\/zoo\.cfg$|zookeeper\.properties$/.test(path + rest);
    const word = isConfig ? file(shared + rest, { at }) : undefined;
    // Other programs have a folder `conf` too.
    const counts = rest === '' || word?.isBlock === true || service.get('image').text.includes('zookeeper');
    return word && counts ? [[path + rest, word] as const] : [];
  });
  const configs = service.get('configs').items.flatMap((one) => {
    const [path, config] = [one.get('target').text, root.get('configs').entries.get(one.get('source').text)];
    if (!path.endsWith('/zoo.cfg') || config === undefined) return [];
    const content = config.get('content');
    return [[path, content.exists ? content : file(config.get('file').text, one)] as const];
  });
  return new Map([...bound, ...configs]);
}
