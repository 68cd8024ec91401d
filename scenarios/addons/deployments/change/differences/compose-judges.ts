/** The fields of a Compose file that are known to be harmless. The judges do not validate a file as Compose does. */
import { isIn, normalPath } from '../../read/container.ts';
import { dataFoldersOf } from '../../read/server.ts';
import type { Value } from '../../read/value.ts';
import { allServers, deployedAs, serverNamed, serversOf, type Version } from '../change.ts';
import { movedData } from '../moved-data.ts';
import { byPublishedPort, publishedOf } from '../platform/entrances.ts';
import {
  areDistinct,
  type Context,
  type FieldJudge,
  fits,
  isAt,
  itemsOnlyIn,
  onlyGets,
  SCRATCH_FOLDER,
} from './field.ts';
import { ACTS_ON_SERVERS, isNamedByServers, namesServer, notRun } from './neighbours.ts';

/** Docker starts the container again in more cases. */
const restartsMore: FieldJudge = (field) =>
  isAt(field, 'service', /^restart$/) &&
  (/^(always|unless-stopped)$/.test(field.next?.text ?? '') ||
    ((field.old?.text ?? 'no') === 'no' && /^on-failure(:\d+)?$/.test(field.next?.text ?? '')));

/** Docker refuses an option that the driver lacks. The driver `local` compresses, for which it needs two files. */
const rotatesLog: FieldJudge = (field) => {
  const logging = field.owner.next?.get('logging');
  if (!isAt(field, 'service', /^logging\./) || logging === undefined) return false;
  if (field.next === undefined) return false;
  const driver = logging.get('driver').text;
  const options = {
    'max-size': /^[1-9]\d*[kmg]b?$/i,
    'max-file': driver === 'json-file' ? /^[1-9]\d*$/ : /^([2-9]|[1-9]\d+)$/,
  };
  if (!fits(logging, { driver: /^(json-file|local)$/, options })) return false;
  return (
    driver !== '' ||
    field.old !== undefined ||
    "The runs assume that Docker's log driver is json-file or local."
  );
};

/** A health check kills nothing, unless a swarm runs the file. But another service may wait for it, or act on it. */
const isUnusedCheck: FieldJudge = (field, { siblings }) => {
  const { next, key = '' } = field.owner;
  const awaits = (service: Value): boolean =>
    service.get('depends_on').entries.get(key)?.get('condition').text === 'service_healthy' ||
    service.canonical.includes('docker.sock');
  const TIME = /^(\d+(ms|s|m))+$/;
  const keys = { test: true, interval: TIME, timeout: TIME, start_period: TIME, retries: /^\d+$/ } as const;
  return (
    isAt(field, 'service', /^healthcheck\./) &&
    next !== undefined &&
    fits(next.get('healthcheck'), keys) &&
    fits(next.get('deploy'), { resources: true }) &&
    !siblings.some(awaits)
  );
};

const secondsOf = (value: Value | undefined): number => {
  const [, minutes = 0, seconds = 0] = /^(?:(\d+)m)?(?:(\d+)s)?$/.exec(value?.text ?? '10s') ?? [];
  return 60 * Number(minutes) + Number(seconds) || NaN;
};

/** Few servers need more than `least` open files. By default, the kernel refuses more than `most` (fs.nr_open). */
const OPEN_FILES = { least: 65_535, most: 1_048_576 };

function hasEnoughFiles(limit: Value): boolean {
  const [soft = NaN, hard = NaN] = ['soft', 'hard'].map((key) =>
    Number((limit.entries.get(key) ?? limit).text),
  );
  return OPEN_FILES.least <= soft && soft <= hard && hard <= OPEN_FILES.most;
}

/** `no-new-privileges` is harmless, because the known images only drop privileges when they change their user. */
const isOfRuntime: FieldJudge = (field) => {
  if (field.of !== 'service') return false;
  const { path, old, next, owner } = field;
  if (path === 'stop_grace_period') return secondsOf(next) >= secondsOf(old);
  // Containers reach each other's ports with or without this key.
  if (path === 'expose') return (next?.items ?? []).every(({ text }) => /^\d{1,5}$/.test(text));
  if (path === 'security_opt')
    return onlyGets(field, path, ({ text }) => /^no-new-privileges([:=]true)?$/.test(text));
  if (/^ulimits\.nofile(\.|$)/.test(path))
    return (
      owner.next !== undefined &&
      hasEnoughFiles(owner.next.get('ulimits.nofile')) &&
      Number(next?.text) >= Number(old?.text ?? 0)
    );
  return /^(init=true|pull_policy=(missing|if_not_present))$/.test(`${path}=${next?.text}`);
};

function areOwnPorts(ports: readonly Value[], { siblings }: Context): boolean {
  const all = byPublishedPort(siblings);
  return ports
    .map(publishedOf)
    .every((own) => own === '' || (!all.has(undefined) && all.get(own)?.length === 1));
}

/** Nobody knows a port that Docker chooses. If the servers need a published one, the reader names their address. */
const isUnused = (port: Value, { before }: Context): boolean =>
  publishedOf(port) === '' ||
  before.config.servers.some(({ quorumPort, electionPort }) =>
    [quorumPort, electionPort].some((number) => port.text.endsWith(`:${number}`)),
  );

const publishesMore: FieldJudge = (field, context) =>
  isAt(field, 'service', /^ports$/) &&
  itemsOnlyIn(field.old, field.next).every((port) => isUnused(port, context)) &&
  areOwnPorts(field.next?.items ?? [], context) &&
  'The runs assume that the newly published ports are free on the machine. Otherwise a container does not start.';

const haveOwnNames = (services: readonly Value[]): boolean =>
  areDistinct(services.map((service) => service.get('container_name').text).filter(Boolean));

const isUnambiguous = (host: Value | undefined, version: Version): boolean =>
  serversOf(version).filter(({ container }) => container.hosts.includes(host?.text ?? '')).length <= 1;

/** A further name leads to a container, and no other service may have it. */
const getsName: FieldJudge = (field, { siblings, after, project }) =>
  isAt(field, 'service', /^container_name$/) &&
  (field.old === undefined || field.old.text === field.owner.key) &&
  /^[a-z\d][\w.-]+$/i.test(field.next?.text ?? '') &&
  haveOwnNames(siblings) &&
  (field.next?.text === field.owner.key ||
    project?.get('services').entries.has(field.next?.text ?? '') === false) &&
  isUnambiguous(field.next, after);

/** A named volume for the text logs gets the owner of the image's folder. */
const mountsLogs: FieldJudge = (field, { after, project }) => {
  const mounts = serversOf(after).flatMap(({ container }) => container.mounts);
  const isForLogs = ({ text }: Value): boolean => {
    const [source = '', path = '', ...mode] = text.split(':');
    const isOwn = mounts.filter(({ shared }) => shared === source).length === 1;
    return (
      project?.get('volumes').entries.has(source) === true &&
      SCRATCH_FOLDER.test(path) &&
      mode.length === 0 &&
      isOwn
    );
  };
  return isAt(field, 'service', /^volumes$/) && onlyGets(field, 'volumes', isForLogs);
};

/** The runs have a server that starts on empty volumes. */
const mountsEmptyVolumes: FieldJudge = (field, context) => {
  if (!isAt(field, 'service', /^volumes$/)) return false;
  const server = movedData(context)
    .emptied.map((sid) => deployedAs(context.after, sid))
    .find((one) => one?.container.name === field.owner.key);
  if (server === undefined) return false;
  const folders = dataFoldersOf(server);
  const othersOf = (volumes: Value | undefined): string =>
    (volumes?.items ?? [])
      .filter(({ text }) => {
        const [, path = '-', ...mode] = text.split(':');
        return (
          mode.length > 0 || !(SCRATCH_FOLDER.test(path) || folders.some((folder) => isIn(path, folder)))
        );
      })
      .map(({ canonical }) => canonical)
      .join();
  return othersOf(field.old) === othersOf(field.next);
};

/** Compose then only starts the containers in another order. stops.ts has the servers that it stops. */
const startsLater: FieldJudge = (field) =>
  isAt(field, 'service', /^depends_on(\.|$)/) &&
  [...(field.owner.next?.get('depends_on').entries.values() ?? [])].every((how) =>
    /^(service_started)?$/.test(how.get('condition').text),
  );

/** No known image reads the host name. If a server line needs the old one, the reader names that address. */
const hasOtherHostname: FieldJudge = (field, context) =>
  isAt(field, 'service', /^hostname$/) &&
  (field.old === undefined || field.old.text === field.owner.key) &&
  allServers(context).every(
    ({ container, image, isStated }) => image && !isStated && container.command.length === 0,
  ) &&
  isUnambiguous(field.next, context.after);

/** A server joins a further network, or gets an address for a name that no server line has. */
const reachesMore: FieldJudge = (field, context) => {
  if (field.of !== 'service') return false;
  const [, host] = /^extra_hosts\.(.*)/.exec(field.path) ?? [];
  const versions = [context.before, context.after];
  const hosts = versions.flatMap(({ config }) => config.servers.map((one) => one.host));
  if (host !== undefined) return field.old === undefined && !hosts.includes(host);
  const [had = [], has = []] = versions.map((one) => serverNamed(one, field.owner.key)?.container.networks);
  return (
    /^networks\.[^.]+$/.test(field.path) &&
    (field.old ?? field.next)?.entries.size === 0 &&
    had.every((name) => has.includes(name))
  );
};

/** A volume or a network of the project matters only to the services that have it. */
const isOfOtherServices: FieldJudge = (field, { before, after }) => {
  const [, section, name = ''] =
    /^(volumes|networks)\.([^.]+)/.exec(field.of === 'project' ? field.path : '') ?? [];
  const uses = (version: Version): boolean =>
    serversOf(version).some(({ container: { networks = [], definition } }) =>
      section === 'networks'
        ? networks.some((one) => `${one}.`.startsWith(`${name}.`))
        : definition.get('volumes').items.some(({ canonical }) => canonical.includes(`"${name}`)),
    );
  const isOnlySpelled =
    field.path.endsWith('.driver') &&
    section === 'volumes' &&
    [field.old, field.next].every((one) => (one?.text ?? 'local') === 'local');
  return section !== undefined && (isOnlySpelled || !uses(before) || !uses(after));
};

// ------------------------------------------------------------------------------------------------ other services

const NEIGHBOUR_KEYS = new Set(
  `image build command entrypoint environment env_file depends_on restart labels logging healthcheck ports expose
  networks volumes container_name hostname user working_dir mem_limit cpus deploy profiles stop_grace_period ulimits
  extra_hosts links tty stdin_open platform pull_policy init read_only tmpfs shm_size secrets configs mem_reservation`.split(
    /\s+/,
  ),
);

/** Two sources meet if they are one volume, or if one folder holds the other. */
function writesToServer({ text }: Value, { after }: Context): boolean {
  const [source = '', path, mode = ''] = text.split(':');
  if (text === '' || text.includes('$') || /^\/((var|home|srv|root)(\/lib)?(\/docker.*)?)?\/?$/.test(source))
    return !/\bro\b/.test(mode);
  const own = normalPath(source);
  const meets = (shared: string): boolean => isIn(own, shared) || isIn(shared, own);
  const mounts = serversOf(after).flatMap(({ container }) => container.mounts);
  return path !== undefined && !/\bro\b/.test(mode) && mounts.some(({ shared }) => shared && meets(shared));
}

const definitionsOf = ({ after }: Context): readonly Value[] =>
  serversOf(after).map(({ container }) => container.definition);

function hasOwnAddress(network: Value, context: Context): boolean {
  const address = network.get('ipv4_address');
  return (
    [...network.entries.keys()].every((key) => key === 'ipv4_address') &&
    (!address.exists ||
      definitionsOf(context).every(({ canonical }) => !canonical.includes(address.canonical)))
  );
}

/** A range, a variable or a long form may have the port of a server too. */
function mayTakePort(port: Value, context: Context): boolean {
  const numbersIn = ({ text }: Value): readonly string[] | undefined =>
    /^[\d.:]+(\/udp)?$/.test(text) ? text.split(':').slice(-2, -1) : undefined;
  const [own, theirs] = [numbersIn(port), definitionsOf(context).flatMap((one) => one.get('ports').items)];
  return theirs.some((other) => own?.some((number) => numbersIn(other)?.includes(number) ?? true) ?? true);
}

function leavesServersAlone(old: Value | undefined, service: Value, context: Context): boolean {
  // A service that has had the network of the machine keeps it.
  const isKept = (key: string): boolean =>
    key === 'network_mode' && [old, service].every((one) => one?.get(key).text === 'host');
  const names = ['container_name', 'hostname'].map((key) => service.get(key).text).filter(Boolean);
  return (
    [...service.entries.keys()].every((key) => NEIGHBOUR_KEYS.has(key) || isKept(key)) &&
    !ACTS_ON_SERVERS.test(service.canonical) &&
    haveOwnNames(context.siblings) &&
    [...service.get('networks').entries.values()].every((network) => hasOwnAddress(network, context)) &&
    !names.some((name) => isNamedByServers(name, context) || name.includes('$')) &&
    !service.get('ports').items.some((port) => mayTakePort(port, context)) &&
    !service.get('volumes').items.some((volume) => writesToServer(volume, context))
  );
}

/** A client may no longer find the servers if its list or its networks change, or if a proxy goes. */
const isOtherService: FieldJudge = (field, context) => {
  const { old, next, key = '' } = field.owner;
  if (field.of !== 'neighbour' || isNamedByServers(key, context)) return false;
  const isServer = allServers(context).some(({ container }) => container.name === key);
  if (isServer || (old && ACTS_ON_SERVERS.test(old.canonical))) return false;
  if (field.path.startsWith('networks') && next && namesServer(old, context)) return false;
  const isHarmless =
    next === undefined
      ? !namesServer(old?.get('ports'), context)
      : leavesServersAlone(old, next, context) && !losesServers(field, context);
  return isHarmless && notRun(key);
};

/** The variables may be one list, of which only some items change. */
const losesServers: FieldJudge = ({ old, next }, context) =>
  itemsOnlyIn(old, next).some((item) => namesServer(item, context));

export const COMPOSE_JUDGES: readonly FieldJudge[] = [
  restartsMore,
  rotatesLog,
  isUnusedCheck,
  isOfRuntime,
  publishesMore,
  getsName,
  mountsLogs,
  mountsEmptyVolumes,
  startsLater,
  hasOtherHostname,
  reachesMore,
  isOfOtherServices,
  isOtherService,
];
