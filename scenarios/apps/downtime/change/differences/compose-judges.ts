/** The fields of a Compose file that are known to be harmless. The judges do not validate a file as Compose does. */
import { groupBy } from '../../../../../sim/kernel/get-or-add.ts';
import { isIn, normalPath } from '../../../../format/deployment/container.ts';
import type { Value } from '../../../../format/deployment/value.ts';
import { serversOf } from '../change.ts';
import { areDistinct, type Context, fits, isAt, type Judge, onlyGets, SCRATCH_FOLDER } from './field.ts';
import { ACTS_ON_SERVERS, isNamedByServers, namesServer, notRun } from './neighbours.ts';

/** Docker starts the container again in more cases. */
const restartsMore: Judge = (field) =>
  isAt(field, 'service', /^restart$/) &&
  (/^(always|unless-stopped)$/.test(field.next?.text ?? '') ||
    ((field.old?.text ?? 'no') === 'no' && /^on-failure(:\d+)?$/.test(field.next?.text ?? '')));

/** Docker refuses an option that the driver lacks. The driver `local` compresses, for which it needs two files. */
const rotatesLog: Judge = (field) => {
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
const isUnusedCheck: Judge = (field, { siblings }) => {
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
const isOfRuntime: Judge = (field) => {
  if (field.of !== 'service') return false;
  const { path, old, next, owner } = field;
  if (path === 'stop_grace_period') return secondsOf(next) >= secondsOf(old);
  if (path === 'expose') return onlyGets(field, path, ({ text }) => /^\d{1,5}$/.test(text));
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

/** The port of the machine. It is empty if Docker chooses one, and undefined for a form that is not read here. */
function publishedOf(port: Value): string | undefined {
  const text = port.get('target').exists
    ? `${port.get('published').text}:${port.get('target').text}`
    : port.text;
  const found = /^(?:(?:127\.0\.0\.1|0\.0\.0\.0):)?(?:(\d{0,5}):)?\d{1,5}(?:\/tcp)?$/.exec(text);
  return found === null ? undefined : (found[1] ?? '');
}

function areOwnPorts(ports: readonly Value[], { siblings }: Context): boolean {
  const all = groupBy(
    siblings.flatMap((service) => service.get('ports').items),
    publishedOf,
  );
  return ports
    .map(publishedOf)
    .every((own) => own === '' || (!all.has(undefined) && all.get(own)?.length === 1));
}

const publishesMore: Judge = (field, context) =>
  isAt(field, 'service', /^ports$/) &&
  onlyGets(field, 'ports', () => true) &&
  areOwnPorts(field.next?.items ?? [], context) &&
  'The runs assume that the newly published ports are free on the machine. Otherwise a container does not start.';

const haveOwnNames = (services: readonly Value[]): boolean =>
  areDistinct(services.map((service) => service.get('container_name').text).filter(Boolean));

/** A further name leads to a container, and no other service may have it. */
const getsName: Judge = (field, { siblings, after, project }) =>
  isAt(field, 'service', /^container_name$/) &&
  field.old === undefined &&
  /^[a-z\d][\w.-]+$/i.test(field.next?.text ?? '') &&
  haveOwnNames(siblings) &&
  (field.next?.text === field.owner.key ||
    project?.get('services').entries.has(field.next?.text ?? '') === false) &&
  serversOf(after).filter(({ container }) => container.hosts.includes(field.next?.text ?? '')).length <= 1;

/** A named volume for the text logs gets the owner of the image's folder. */
const mountsLogs: Judge = (field, { after, project }) => {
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

// ------------------------------------------------------------------------------------------------ other services

const NEIGHBOUR_KEYS = new Set(
  `image build command entrypoint environment env_file depends_on restart labels logging healthcheck ports expose
  networks volumes container_name hostname user working_dir mem_limit cpus deploy profiles stop_grace_period ulimits`.split(
    /\s+/,
  ),
);

/** Two sources meet if they are one volume, or if one folder holds the other. */
function writesToServer({ text }: Value, { after }: Context): boolean {
  const [source = '', path, mode = ''] = text.split(':');
  if (text === '' || text.includes('$') || source.startsWith('/')) return !/\bro\b/.test(mode);
  const own = normalPath(source);
  const meets = (shared: string): boolean => isIn(own, shared) || isIn(shared, own);
  const mounts = serversOf(after).flatMap(({ container }) => container.mounts);
  return path !== undefined && !/\bro\b/.test(mode) && mounts.some(({ shared }) => shared && meets(shared));
}

function leavesServersAlone(service: Value, context: Context): boolean {
  const names = ['container_name', 'hostname'].map((key) => service.get(key).text).filter(Boolean);
  return (
    [...service.entries.keys()].every((key) => NEIGHBOUR_KEYS.has(key)) &&
    !ACTS_ON_SERVERS.test(service.canonical) &&
    haveOwnNames(context.siblings) &&
    [...service.get('networks').entries.values()].every(({ entries }) => entries.size === 0) &&
    !names.some((name) => isNamedByServers(name, context) || name.includes('$')) &&
    areOwnPorts(service.get('ports').items, context) &&
    !service.get('volumes').items.some((volume) => writesToServer(volume, context))
  );
}

/** A client may no longer find the servers if its list or its networks change, or if a proxy goes. */
const isOtherService: Judge = (field, context) => {
  const { old, next, key = '' } = field.owner;
  if (field.of !== 'neighbour' || isNamedByServers(key, context)) return false;
  const isServer = [context.before, context.after]
    .flatMap(serversOf)
    .some(({ container }) => container.name === key);
  if (isServer || (old && ACTS_ON_SERVERS.test(old.canonical))) return false;
  if (field.path.startsWith('networks') && next && namesServer(old, context)) return false;
  const isHarmless =
    next === undefined
      ? !namesServer(old?.get('ports'), context)
      : leavesServersAlone(next, context) && !losesServers(field, context);
  return isHarmless && notRun(key);
};

/** The variables may be one list, of which only some items change. */
const losesServers: Judge = ({ old, next }, context) =>
  (old?.items ?? []).some(
    (item) =>
      namesServer(item, context) && !next?.items.some(({ canonical }) => canonical === item.canonical),
  );

export const COMPOSE_JUDGES: readonly Judge[] = [
  restartsMore,
  rotatesLog,
  isUnusedCheck,
  isOfRuntime,
  publishesMore,
  getsName,
  mountsLogs,
  isOtherService,
];
