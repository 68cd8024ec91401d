import type { ServerSpec } from '../../../protocol/config.ts';
import type { Target } from '../fault-plan.ts';
import type { RunPlan } from '../plan.ts';
import type { Flow } from './flow.ts';
import { clientIndex, isClient, type Party } from '../../trace/party.ts';

/** Gives the name that a scenario file has for a server or a client. */
export type NameOf = (party: Party) => string;

/** A server is called by its host, or by `host:quorumPort` if several share the host. */
export function scenarioNames(servers: readonly ServerSpec[], clients: readonly string[]): NameOf {
  const names = new Map<Party, string>(servers.map((server) => [server.sid, serverName(server, servers)]));
  return (party) => (isClient(party) ? clients[clientIndex(party)] : names.get(party)) ?? String(party);
}

export const partyNamesOf = ({ ensemble, clients }: Pick<RunPlan, 'ensemble' | 'clients'>): NameOf =>
  scenarioNames(
    ensemble.servers,
    clients.map(({ name }) => name),
  );

function serverName({ host, quorumPort }: ServerSpec, servers: readonly ServerSpec[]): string {
  const isAlone = servers.filter((server) => server.host === host).length === 1;
  return isAlone ? host : `${host}:${quorumPort}`;
}

/** The roles that a target can have, and how scenario files write them. */
export const ROLE_WORDS = {
  leader: 'leader',
  anyFollower: 'any follower',
  followers: 'followers',
  anyObserver: 'any observer',
  observers: 'observers',
  anyServer: 'any server',
  /** For repeated faults: one server after the other, each of them once. */
  nextServer: 'next server',
  /** As many participants as a quorum can do without, but never the leader. */
  minority: 'minority',
  /** The leader, and as many followers as a quorum can still do without. */
  minorityWithLeader: 'minority with leader',
  /** One participant more than a minority: the others are no quorum. */
  majority: 'majority',
  allServers: 'all',
  anyClient: 'any client',
  clients: 'clients',
  /** A client that has a lock or leads an election, as far as its ephemeral znodes show. */
  anyHolder: 'any holder',
  /** The targets of the last fault that did harm, see the catalogue. */
  lastStruck: 'last struck',
  /** With `when`: the server or client that has emitted the event. */
  thatProcess: 'that process',
  /** In a partition: every server that is in no other group. */
  rest: 'rest',
} as const;
export type Role = keyof typeof ROLE_WORDS;

export function targetWord(target: Target, nameOf: NameOf): string {
  switch (target.kind) {
    case 'server':
      return nameOf(target.sid);
    case 'client':
    case 'site':
      return target.name;
    default:
      return ROLE_WORDS[target.kind];
  }
}

/** One target alone, or a list of several. */
export function targetWords(targets: readonly Target[], nameOf: NameOf): Flow {
  const words = targets.map((target) => targetWord(target, nameOf));
  return words.length === 1 ? (words[0] ?? []) : words;
}
