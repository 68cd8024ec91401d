import type { FaultDefinition } from '../../sim/model/catalogues/fault-definition.ts';
import { FAULT_KINDS, definitionOf } from '../../sim/model/catalogues/fault-kinds.ts';
import { defaultOf, type MemberLine, type Parameter } from '../../sim/model/catalogues/parameters.ts';
import {
  changesZooCfg,
  isMeantFor,
  ZOO_CFG_CHANGE,
  type ZooCfgChange,
} from '../../sim/model/catalogues/zoo-cfg-change.ts';
import { hasRest, type Target } from '../../sim/model/catalogues/targets.ts';
import type { Fault, FaultOf, FaultWith } from '../../sim/model/plan/fault-plan.ts';
import { fileKey } from '../../sim/kernel/quantities.ts';
import type { WrittenEntry, WrittenSides, WrittenTarget, WrittenTargets } from './timeline.ts';
import {
  ANY_PROCESS,
  CLIENTS,
  GROUP,
  SERVERS,
  isOfClients,
  listOf,
  type Names,
  type Scope,
} from './names.ts';
import type { SourceLocation } from './source-location.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Reads the fault of a timeline entry. Which keys an entry has, and of which types, follows from the catalogue, and
 * the schema has checked it. After a problem the fault may have fewer targets than were written.
 */
export function readFault(entry: WrittenEntry, names: Names, location: SourceLocation): Fault {
  const isByHand = !location.isGenerated;
  const kind = FAULT_KINDS.find((kind) => kind in entry) ?? 'heal';
  const { targetKind, parameters = {} } = definitionOf(kind);
  const written: Fields = { ...(kind === 'restart' && isByHand && { onlyIfDown: false }), ...entry };
  const values = Object.entries(parameters).map(([name, parameter]) => {
    const key = fileKey(name);
    const value = written[key] ?? defaultOf(parameter, written);
    return [name, readValue(value, parameter, names, location.at(key))] as const;
  });
  const targets = readTargetFields(written[kind], targetKind, names, location.at(kind));
  const fault = { kind, ...targets, ...Object.fromEntries(values) } as Fault;
  checkChange(fault, location);
  if (fault.kind === 'crash') checkCrash(fault, 'lose' in entry, location);
  if (fault.kind === 'restart') checkRestart(fault, names, location);
  if ('port' in fault && definitionOf(fault.kind).cause === 'closedPort') checkPorts(fault, names, location);
  if (fault.kind === 'flood' && fault.sessions && fault.port !== 'client')
    location
      .at('sessions')
      .needless(`the ${fault.port} port gives no sessions`, '`port: client`, or no `sessions`');
  if (Array.isArray(written.resume) && written.resume.length === 0)
    location.at(kind).pointless('resume: the list is empty', 'a target or a list of targets');
  if (fault.kind === 'copyData' && isSameProcess(fault.target, [fault.source]))
    location.at('source').pointlessKey('it is the same server', 'another server');
  return fault;
}

/** Reads only those keys of a timeline entry that change the zoo.cfg. */
export function readZooCfgChange(entry: object, names: Names, location: SourceLocation): ZooCfgChange {
  const values = Object.entries(ZOO_CFG_CHANGE).map(
    ([key, parameter]) =>
      [key, readValue((entry as Fields)[key], parameter, names, location.at(key))] as const,
  );
  return Object.fromEntries(values);
}

/** Resolves the names of servers in a parameter's value. The schema has already converted all other values. */
function readValue(written: unknown, { type }: Parameter, names: Names, location: SourceLocation): unknown {
  if (type === 'server') return readOneServer(written, names, location);
  if (written === undefined) return undefined;
  if (type === 'members' || type === 'servers')
    return names.readServers(written as WrittenTarget[], location);
  return type === 'lines' ? readLines(written, names, location) : written;
}

function readTargetFields(
  written: unknown,
  targetKind: FaultDefinition['targetKind'],
  names: Names,
  location: SourceLocation,
): object {
  switch (targetKind) {
    case 'everything':
      return {};
    case 'links': {
      const between = (written as WrittenSides).map((side, index) =>
        readTargets(side, GROUP, names, location.at(index)),
      );
      const [left = [], right = []] = between;
      if (isSameProcess(left, right))
        location.at(1).pointless('it is the other end as well', 'another server or client');
      else if (hasRest(left) && hasRest(right))
        location.at(1).problem('`rest` is on the other side already', 'a server, a client or a role');
      else if (hasRest([...left, ...right]) && between.flat().some(({ kind }) => kind === 'allServers'))
        location.pointless('`all` leaves no server for `rest`', 'two sides such as [zk1, rest]');
      else if (
        left.length * right.length > 0 &&
        between.flat().every(isOfClients) &&
        !between.every((side) => hasJava(side, names))
      )
        location
          .at(1)
          .needless('clients send each other nothing', 'a server on one side, or Java clients on both');
      return { between };
    }
    case 'groups': {
      const groups = (written as readonly WrittenTargets[]).map((group, index) =>
        readTargets(group, GROUP, names, location.at(index)),
      );
      checkGroups(groups, names, location);
      return { groups };
    }
    default:
      return { target: readTargets(written as WrittenTargets, SCOPES[targetKind], names, location) };
  }
}

const SCOPES = {
  servers: SERVERS,
  runningServers: SERVERS,
  clients: CLIENTS,
  processes: ANY_PROCESS,
  runningProcesses: ANY_PROCESS,
};

function readTargets(
  written: WrittenTargets,
  scope: Scope,
  names: Names,
  location: SourceLocation,
): readonly Target[] {
  if (Array.isArray(written))
    return written.flatMap((word, index) => readTargets(word, scope, names, location.at(index)));
  const clients = scope.clients ? names.groupOf(written) : undefined;
  if (clients !== undefined) return clients.map((name) => ({ kind: 'client', name }));
  const target = names.readTarget(written, scope, location);
  return target === undefined ? [] : [target];
}

function readOneServer(written: unknown, names: Names, location: SourceLocation): Target {
  const server = names.readTarget(written as WrittenTarget, SERVERS, location) ?? { kind: 'lastStruck' };
  if (!ONE_SERVER.has(server.kind))
    location.problem(`\`${String(written)}\` may be several servers`, 'one server, such as leader');
  return server;
}

function readLines(written: unknown, names: Names, location: SourceLocation): readonly MemberLine[] {
  const lines = written as readonly { readonly name: WrittenTarget }[];
  return lines.flatMap(({ name, ...line }, index) => {
    const sid = names.readServer(name, location.at(index, 'name'));
    return sid === undefined ? [] : [{ sid, ...line }];
  });
}

const ONE_SERVER: ReadonlySet<Target['kind']> = new Set<Target['kind']>([
  ...(['server', 'leader', 'anyFollower', 'anyObserver', 'anyServer', 'nextServer'] as const),
  ...(['lastStruck', 'thatProcess'] as const),
]);

/** Whether each side is one process, and the same one. */
const isSameProcess = (left: readonly Target[], right: readonly Target[]): boolean =>
  left.length === 1 &&
  left.every(({ kind }) => kind === 'server' || kind === 'client' || kind === 'leader') &&
  JSON.stringify(left) === JSON.stringify(right);

/** Refuses a fault that sets none of its parameters of the kind `change`. A clock's step or drift of 0 is not set. */
function checkChange(fault: Fault, location: SourceLocation): void {
  const fields: Fields = { ...fault };
  const parameters = Object.entries(definitionOf(fault.kind).parameters ?? {});
  const changes = parameters.filter(([, { is }]) => is === 'change').map(([name]) => name);
  const isChange = (name: string): boolean =>
    fields[name] !== undefined && (fault.kind !== 'clock' || fields[name] !== 0);
  if (changes.length === 0 || changes.some(isChange)) return;
  location.at(fault.kind).keyProblem(`this \`${fault.kind}\` changes nothing`, listOf(changes.map(fileKey)));
}

function checkCrash(crash: FaultOf<'crash'>, hasLose: boolean, location: SourceLocation): void {
  if (crash.power === 'kept' && crash.lose !== 'none')
    location
      .at('lose')
      .keyProblem('a process that is killed loses nothing it has written', '`power: lost`, or no `lose`');
  if (crash.forGood && crash.restartAfterMs !== undefined)
    location
      .at('restartAfter')
      .keyProblem('a process that is down for good does not start again', 'one or the other');
  if (crash.afterEffects !== undefined && crash.afterWrites !== undefined)
    location
      .at('afterWrites')
      .keyProblem('`afterWrites` does not go with `afterEffects`', 'one or the other');
  if (crash.afterWrites !== undefined && crash.target.every(isOfClients))
    location.at('afterWrites').pointlessKey('clients write to no disk', '`afterEffects`');
  if (hasLose && crash.power === 'lost' && areClients(crash.target))
    location.at('lose').needless('clients write to no disk', 'no `lose`');
}

/** Whether a Java client may be among these clients. */
const hasJava = (clients: readonly Target[], { javaClients }: Names): boolean =>
  clients.some((client) => (client.kind === 'client' ? javaClients.has(client.name) : javaClients.size > 0));

function checkPorts({ kind, target, port }: FaultWith<'port'>, names: Names, location: SourceLocation): void {
  const clients = target.filter(isOfClients);
  if (clients.some((client) => !hasJava([client], names)))
    location.at(kind).problem('only servers and Java clients have ports', 'a server or a Java client');
  else if (clients.length > 0 && port !== 'all')
    location.at('port').problem(`a Java client has no ${port} port`, 'no `port`, which means all of them');
}

const areClients = (targets: readonly Target[]): boolean => targets.length > 0 && targets.every(isOfClients);

function checkRestart(restart: FaultOf<'restart'>, names: Names, location: SourceLocation): void {
  const { target, release, members = [], onlyIfDown } = restart;
  if (release === undefined && !changesZooCfg(restart)) return;
  const at = location.at('restart');
  if (target.some(isOfClients))
    at.needless('a restart gives a client neither another release nor a zoo.cfg', 'only servers');
  if (onlyIfDown === true)
    location
      .at('onlyIfDown')
      .needlessKey('a server is always stopped for another release or zoo.cfg', 'no `onlyIfDown`');
  for (const one of target)
    if (one.kind === 'server' && members.length > 0 && !isMeantFor(one.sid, restart))
      at.needless(
        `${names.nameOf(one.sid)} is not among the new members, and no server starts with such a zoo.cfg`,
        'only members; `crash` with `forGood: true` takes a server out of service',
      );
}

/**
 * The groups of a partition must not share a member. This compares names, and roles that always have a member in
 * common. Other overlaps (`leader` and the name of a server) are resolved when the partition is injected. So are those
 * in a generated file, where the shrinker may have put one server in the place of another.
 */
function checkGroups(groups: readonly (readonly Target[])[], names: Names, location: SourceLocation): void {
  const tests = groups.map(overlapsWith);
  for (const [index, group] of groups.entries()) {
    for (const target of group) {
      const other = tests.findIndex((overlaps, at) => at < index && overlaps(target));
      if (other >= 0)
        location
          .at(index)
          .pointless(
            `${describe(target, names)} is in group ${other + 1} already`,
            'groups without a common member',
          );
    }
  }
}

/** Returns a test of whether a target overlaps a member of the group. It's fast even for thousands of clients. */
function overlapsWith(group: readonly Target[]): (target: Target) => boolean {
  const clients = group.filter((member) => member.kind === 'client');
  const names = new Set(clients.map(({ name }) => name));
  // A role that overlaps one named client overlaps them all.
  const members = [...group.filter(({ kind }) => kind !== 'client'), ...clients.slice(0, 1)];
  return (target) =>
    ('name' in target && names.has(target.name)) || members.some((member) => overlap(member, target));
}

const OVERLAPPING = new Set([
  'leader+minorityWithLeader',
  'leader+siteOfLeader',
  'anyFollower+followers',
  'followers+minority',
  'anyObserver+observers',
  'anyClient+clients',
  'anyHolder+clients',
  'client+clients',
]);
/** These roles stand for one of several processes, which is drawn anew each time. */
const DRAWN: ReadonlySet<Target['kind']> = new Set<Target['kind']>([
  ...(['anyServer', 'anyFollower', 'anyObserver', 'anyClient', 'anyHolder'] as const),
]);

function overlap(a: Target, b: Target): boolean {
  if (a.kind === 'server' && b.kind === 'server') return a.sid === b.sid;
  if ('name' in a && 'name' in b) return a.name === b.name;
  if (isOfClients(a) !== isOfClients(b)) return false;
  if (a.kind === 'allServers' || b.kind === 'allServers') return a.kind !== 'rest' && b.kind !== 'rest';
  if (a.kind === b.kind) return !DRAWN.has(a.kind);
  return OVERLAPPING.has(`${a.kind}+${b.kind}`) || OVERLAPPING.has(`${b.kind}+${a.kind}`);
}

function describe(target: Target, names: Names): string {
  if (target.kind === 'server') return names.nameOf(target.sid);
  return 'name' in target ? target.name : 'a member of this group';
}
