/** The words for sessions, txns, packets and votes in the sentences of events. */
import { PING_XID, type RequestBody } from '../../../protocol/client-packets.ts';
import type { Id, Txn, TxnBody } from '../../../protocol/database/txn.ts';
import { errorName } from '../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import { type Configuration, configurationIn } from '../../../protocol/membership.ts';
import type { Packet } from '../../../protocol/packets.ts';
import { epochOf, formatZxid, isEpochStart, type Zxid } from '../../../protocol/zxid.ts';
import { counted, listed } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { errorOfAnswer } from './answers.ts';
import { aclOf, aclText, dataText, few, requestName } from './call-words.ts';
import { voteValues } from './packet-kinds.ts';
import type { Party, PartyNames } from './party.ts';

/**
 * Optional ways to turn an id in an event into a name, as of that event. A lookup only resolves a name, and adds no
 * claim. Without it, the sentence shows the id.
 */
export interface Lookups {
  /** The client that opened the session. `ordinal` counts its sessions from 1, and is absent if it has had only one. */
  readonly session?: (id: SessionId) => { readonly owner: Party; readonly ordinal?: number } | undefined;
  /** The txn that was proposed with this zxid. */
  readonly txn?: (zxid: Zxid) => Txn | undefined;
  /** The leader that the event's server last elected. */
  readonly leader?: () => Party | undefined;
  /** The request of the event's client with this operation number. */
  readonly request?: (op: number) => RequestBody | undefined;
  /** Which packet a learner's ACK answers. It acknowledges NEWLEADER and then UPTODATE with the same zxid. */
  readonly ackedPacket?: () => 'NEWLEADER' | 'UPTODATE';
}

/** Everything that a sentence can name things with. `self` is the party of the event. */
export interface Naming extends Lookups {
  readonly nameOf: PartyNames;
  readonly self?: Party;
}

export const serverNames = ({ nameOf }: Naming, servers: readonly Party[]): string =>
  listed(servers.toSorted((a, b) => a - b).map(nameOf));

export function leaderName(naming: Naming): string {
  const leader = naming.leader?.();
  return leader === undefined ? 'its leader' : naming.nameOf(leader);
}

/** Names the servers that a leader has counted as its quorum. They need not really have acknowledged. */
export const counting = (naming: Naming, acks: readonly Party[]): string =>
  acks.length === 1 && acks[0] === naming.self
    ? 'counting only itself'
    : `counting ${serverNames(naming, acks)}`;

const ORDINAL_ENDINGS = ['th', 'st', 'nd', 'rd'];
const ordinalText = (n: number): string =>
  `${n}${Math.floor(n / 10) % 10 === 1 ? 'th' : (ORDINAL_ENDINGS[n % 10] ?? 'th')}`;

/** Names a session: `ann's session`, `its 2nd session`, or `session 0x100000b5c0001` if its owner is unknown. */
export function sessionName(naming: Naming, id: SessionId): string {
  const session = naming.session?.(id);
  if (session === undefined) return id === NO_SESSION ? 'a new session' : `session ${id}`;
  const whose = session.owner === naming.self ? 'its' : `${naming.nameOf(session.owner)}'s`;
  return `${whose} ${session.ordinal === undefined ? '' : `${ordinalText(session.ordinal)} `}session`;
}

/** Names a txn, as in `alice's create /order (0x100000002)`. With `details`, it adds the values that the txn writes. */
export function txnName(naming: Naming, txn: Txn, details = false): string {
  const values = details ? valuesIn(naming, txn.body) : [];
  return `${operationOf(naming, txn)} (${[...values, formatZxid(txn.zxid)].join(', ')})`;
}

export function operationOf(naming: Naming, { body, sessionId }: Txn): string {
  const session = sessionName(naming, sessionId);
  if (body.type === 'createSession') return `the start of ${session}`;
  if (body.type === 'closeSession') return `the end of ${session}`;
  if (body.type === 'deleteContainer') return `the deletion of the unused ${body.path}`;
  const owner = naming.session?.(sessionId)?.owner;
  return owner === undefined ? bodyText(body) : `${naming.nameOf(owner)}'s ${bodyText(body)}`;
}

function bodyText(body: TxnBody): string {
  if (body.type === 'error') return `write that failed with ${errorName(body.err)}`;
  if (body.type === 'multi')
    return `multi of ${few(body.txns.map((one) => (one.type === 'error' ? errorName(one.err) : bodyText(one))))}`;
  return 'path' in body && body.type !== 'reconfig'
    ? `${body.type.replace(/2$/, '')} ${body.path}`
    : body.type;
}

function valuesIn(naming: Naming, body: TxnBody): readonly string[] {
  if (body.type === 'reconfig') return [membersText(naming, configurationIn(body))];
  if (body.type === 'setData') return [dataText(body.data), `version ${body.version}`];
  if (body.type === 'setACL') return [`ACL: ${aclText(body.acl)}`];
  if (body.type === 'createSession') return [`timeout ${timeText(body.timeOut)}`];
  if (body.type === 'closeSession') return [`deletes ${few(body.paths) || 'no znodes'}`];
  return [...('ephemeral' in body && body.ephemeral ? ['ephemeral'] : []), ...aclOf(body)];
}

/** Names the members, as in `voters zk1 and zk2, observer zk3`. */
export const membersText = (naming: Naming, configuration: Pick<Configuration, 'servers'>): string =>
  rolesText(naming, membersOf(configuration));

export function rolesText(
  naming: Naming,
  { voters, observers }: Readonly<Record<'voters' | 'observers', readonly Party[]>>,
): string {
  const group = (noun: string, parties: readonly Party[]): string[] =>
    parties.length === 0 ? [] : [`${noun}${parties.length === 1 ? '' : 's'} ${serverNames(naming, parties)}`];
  return [...group('voter', voters), ...group('observer', observers)].join(', ');
}

export function membersOf({
  servers,
}: Pick<Configuration, 'servers'>): Record<'voters' | 'observers', readonly Party[]> {
  const of = (type: string): readonly Party[] =>
    servers.filter((one) => one.learnerType === type).map(({ sid }) => sid);
  return { voters: of('PARTICIPANT'), observers: of('OBSERVER') };
}

/** The txn with this zxid, or the zxid alone if its txn is unknown. */
export function zxidName(naming: Naming, zxid: Zxid): string {
  const txn = naming.txn?.(zxid);
  return txn === undefined ? formatZxid(zxid) : txnName(naming, txn);
}

type Vote = Parameters<typeof voteValues>[0] & { readonly leader: Party };

/** Names a candidate with the values that an election compares: `zk2 (epoch 1, zxid 0x100000003, round 2)`. */
export const voteName = ({ nameOf }: Naming, vote: Vote): string =>
  vote.leader < 0 ? `nobody (round ${vote.round})` : `${nameOf(vote.leader)} ${voteValues(vote)}`;

/** Every connection has its address as an identity, so only the others are named. A digest hides its hash. */
function identitiesText(ids: readonly Id[]): string {
  const added = ids
    .filter(({ scheme }) => scheme !== 'ip')
    .map(({ scheme, id }) => `${scheme}:${id.replace(/:.*/s, '')}`);
  return added.length === 0 ? '' : ` with the identity ${few(added)},`;
}

/** Names a packet that a process received, for a sentence that goes on with the sender. */
export function packetName(naming: Naming, packet: Packet): string {
  switch (packet.type) {
    case 'notification':
      return `a vote (${packet.state}) for ${voteName(naming, { ...packet, round: packet.electionEpoch })}`;
    case 'initialMessage':
      return `a new election connection${packet.address && `, which named the address ${packet.address},`}`;
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `${packet.type} with acceptedEpoch ${epochOf(packet.zxid)}`;
    case 'LEADERINFO':
    case 'NEWLEADER':
      return `${packet.type} of epoch ${epochOf(packet.zxid)}`;
    case 'ACKEPOCH':
      return `ACKEPOCH with currentEpoch ${packet.currentEpoch} and a history up to ${formatZxid(packet.zxid)}`;
    case 'PROPOSAL':
    case 'INFORM':
    case 'INFORMANDACTIVATE':
      return `the ${packet.type} of ${txnName(naming, packet.txn, true)}`;
    case 'ACK':
      return `the ACK of ${isEpochStart(packet.zxid) ? (naming.ackedPacket?.() ?? formatZxid(packet.zxid)) : zxidName(naming, packet.zxid)}`;
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
      return `the ${packet.type} of ${zxidName(naming, packet.zxid)}`;
    case 'PING':
      if (packet.touched.length === 0) return 'a PING';
      return `a PING with a heartbeat of ${few(packet.touched.map(({ sessionId }) => sessionName(naming, sessionId)))}`;
    case 'REQUEST': {
      const request = `request ${packet.cxid} of ${sessionName(naming, packet.sessionId)}`;
      return `${request}, ${requestName(packet.body)},${identitiesText(packet.authInfo)}`;
    }
    case 'REVALIDATE': {
      const session = sessionName(naming, packet.sessionId);
      if (packet.valid === undefined) return `the question whether ${session} is valid`;
      return `the answer that ${session} is ${packet.valid ? '' : 'not '}valid`;
    }
    case 'connectRequest':
      return `a request for ${sessionName(naming, packet.sessionId)} (timeout ${timeText(packet.timeOut)}, has seen ${formatZxid(packet.lastZxidSeen)})`;
    case 'request':
      if (!('path' in packet.body) && packet.xid < 0) return requestName(packet.body);
      return `request ${packet.xid}, ${requestName(packet.body)},`;
    case 'reply':
      if (packet.xid === PING_XID) return 'the reply to a ping';
      return `the reply ${errorName(errorOfAnswer({ err: packet.err, body: packet.body }))} to request ${packet.xid}`;
    case 'SNAP':
      return `SNAP with ${counted(packet.snapshot.nodes.length, 'znode')}, up to ${formatZxid(packet.zxid)},`;
    default:
      return 'zxid' in packet ? `${packet.type} ${formatZxid(packet.zxid)}` : packet.type;
  }
}
