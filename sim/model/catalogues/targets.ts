import type { Sid } from '../../../protocol/ids.ts';

/** The target of a fault. It is resolved when the fault is injected; the seed decides among several candidates. */
export type Target =
  | { readonly kind: 'server'; readonly sid: Sid }
  | { readonly kind: 'client'; readonly name: string }
  /** The servers and clients of a site, as far as the kind of fault applies to them. */
  | { readonly kind: 'site'; readonly name: string }
  /** The process that has this role at that moment. */
  | { readonly kind: Role };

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
  /** The servers and clients of the site that the leader is in. */
  siteOfLeader: 'site of leader',
  allServers: 'all',
  anyClient: 'any client',
  clients: 'clients',
  /** A client that has a lock or leads an election, as far as its ephemeral znodes show. */
  anyHolder: 'any holder',
  /** The targets of the last fault whose `harm` in the catalogue of faults is not `none`. */
  lastStruck: 'last struck',
  /** The server or client that has emitted the event of a `when`. A `then` after that `when` may use it too. */
  thatProcess: 'that process',
  /** In a partition: every server that is in no other group. */
  rest: 'rest',
} as const;
export type Role = keyof typeof ROLE_WORDS;

export const hasRest = (targets: readonly Target[]): boolean => targets.some(({ kind }) => kind === 'rest');
