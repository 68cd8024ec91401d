/** The words of a story for txns, requests, packets and votes. A txn is named by its request, and then by its zxid. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import {
  type Acl,
  type Id,
  OPEN_ACL_UNSAFE,
  type Txn,
  type TxnBody,
} from '../../../protocol/database/txn.ts';
import { errorName } from '../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import { type Configuration, configurationIn } from '../../../protocol/membership.ts';
import type { Notification } from '../../../protocol/packets.ts';
import { epochOf, formatZxid, isEpochStart, type Zxid } from '../../../protocol/zxid.ts';
import { membersOf } from '../chains/quorum.ts';
import { callText, dataText, few } from '../facts/fact-text.ts';
import { counted, listed } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { errorOfAnswer } from '../../model/trace/answers.ts';
import type { Party } from '../../model/trace/party.ts';
import { aclText } from '../facts/fact-text.ts';
import type { Moment, Recording } from '../recording.ts';

export const names = ({ nameOf }: Recording, parties: readonly Party[]): string =>
  listed(parties.toSorted((a, b) => a - b).map(nameOf));

/** Names the servers that a leader has counted as its quorum. They need not really have acknowledged. */
export const counting = (recording: Recording, leader: Party, acks: readonly Party[]): string =>
  acks.length === 1 && acks[0] === leader ? 'counting only itself' : `counting ${names(recording, acks)}`;

/** Names a session, as in `alice's session`. */
export function sessionName(recording: Recording, session: SessionId): string {
  const owner = recording.ownerOf(session);
  return owner === undefined ? `session ${session}` : `${recording.nameOf(owner)}'s session`;
}

/** Names a txn, as in `alice's create /order (0x100000002)`. With `details`, it adds the values that the txn writes. */
export function txnName(recording: Recording, txn: Txn, details = false): string {
  const values = details ? valuesIn(recording, txn.body) : [];
  return `${operationOf(recording, txn)} (${[...values, formatZxid(txn.zxid)].join(', ')})`;
}

export function operationOf(recording: Recording, { body, sessionId }: Txn): string {
  const session = sessionName(recording, sessionId);
  if (body.type === 'createSession') return `the start of ${session}`;
  if (body.type === 'closeSession') return `the end of ${session}`;
  if (body.type === 'deleteContainer') return `the deletion of the unused ${body.path}`;
  const owner = recording.ownerOf(sessionId);
  return `${owner === undefined ? 'a' : `${recording.nameOf(owner)}'s`} ${bodyText(body)}`;
}

function bodyText(body: TxnBody): string {
  if (body.type === 'error') return `write that fails with ${errorName(body.err)}`;
  if (body.type === 'multi')
    return `multi of ${few(body.txns.map((one) => (one.type === 'error' ? errorName(one.err) : bodyText(one))))}`;
  return 'path' in body && body.type !== 'reconfig'
    ? `${body.type.replace(/2$/, '')} ${body.path}`
    : body.type;
}

function valuesIn(recording: Recording, body: TxnBody): readonly string[] {
  if (body.type === 'reconfig') return [membersText(recording, configurationIn(body))];
  if (body.type === 'setData') return [dataText(body.data), `version ${body.version}`];
  if (body.type === 'setACL') return [`ACL: ${aclText(body.acl)}`];
  if (body.type === 'createSession') return [`timeout ${timeText(body.timeOut)}`];
  if (body.type === 'closeSession') return [`deletes ${few(body.paths) || 'no znode'}`];
  return [...('ephemeral' in body && body.ephemeral ? ['ephemeral'] : []), ...aclOf(body)];
}

/** Words the ACL of a txn, request or reply. Empty if there is none, or if it is the usual one that admits anyone. */
export function aclOf(holder: object): readonly string[] {
  const { acl } = holder as { readonly acl?: readonly Acl[] };
  return acl === undefined || aclText(acl) === aclText(OPEN_ACL_UNSAFE) ? [] : [`ACL: ${aclText(acl)}`];
}

/** Names the members, as in `voters zk1 and zk2, observer zk3`. */
export const membersText = (recording: Recording, configuration: Pick<Configuration, 'servers'>): string =>
  rolesText(recording, membersOf(configuration));

export function rolesText(
  recording: Recording,
  { voters, observers }: Readonly<Record<'voters' | 'observers', readonly Party[]>>,
): string {
  const group = (noun: string, parties: readonly Party[]): string[] =>
    parties.length === 0 ? [] : [`${noun}${parties.length === 1 ? '' : 's'} ${names(recording, parties)}`];
  return [...group('voter', voters), ...group('observer', observers)].join(', ');
}

/** The txn with this zxid, or the zxid alone if no leader has proposed one. */
export function zxidName(recording: Recording, zxid: Zxid, until: Moment): string {
  const txn = recording.proposalOf(zxid, until)?.event.txn;
  return txn === undefined ? formatZxid(zxid) : txnName(recording, txn);
}

/** The request with the arguments that decide its outcome: `setData /a (version 3)`. */
export function requestName(body: RequestBody): string {
  const details = [...argumentsOf(body), ...aclOf(body)];
  return callText(body) + (details.length === 0 ? '' : ` (${details.join(', ')})`);
}

const CREATE_MODES = ['', 'ephemeral', 'sequential', 'ephemeral, sequential'];

function argumentsOf(body: RequestBody): readonly string[] {
  if ('relativeZxid' in body) {
    const lists = Object.entries(body).filter((entry): entry is [string, string[]] =>
      Array.isArray(entry[1]),
    );
    const watches = lists.flatMap(([kind, paths]) => (paths.length === 0 ? [] : `${kind} ${few(paths)}`));
    return [...watches, `has seen ${formatZxid(body.relativeZxid)}`];
  }
  if (body.op === 'auth') return [body.scheme];
  if (body.op === 'addWatch') return [body.mode === 0 ? 'persistent' : 'persistent, recursive'];
  if ('watch' in body) return body.watch ? ['with a watch'] : [];
  if ('version' in body) return body.version === -1 ? [] : [`if version ${body.version}`];
  return 'flags' in body ? [CREATE_MODES[body.flags] ?? ''].filter(Boolean) : [];
}

type Vote = Pick<Notification, 'leader' | 'peerEpoch' | 'zxid'>;

/** The values that an election compares, in their order: `epoch 2, zxid 0x100000003`. */
export const voteValues = ({ peerEpoch, zxid }: Vote): string =>
  `epoch ${peerEpoch}, zxid ${formatZxid(zxid)}`;

export const voteName = ({ nameOf }: Recording, vote: Vote, round: number): string =>
  vote.leader < 0
    ? `nobody (round ${round})`
    : `${nameOf(vote.leader)} (${voteValues(vote)}, round ${round})`;

/** Every connection has its address as an identity, so only the others are named. A digest hides its hash. */
function identitiesText(ids: readonly Id[]): string {
  const added = ids
    .filter(({ scheme }) => scheme !== 'ip')
    .map(({ scheme, id }) => `${scheme}:${id.replace(/:.*/s, '')}`);
  return added.length === 0 ? '' : ` with the identity ${few(added)},`;
}

/** A learner acknowledges NEWLEADER and then UPTODATE, with the same zxid. */
function joiningPacket(recording: Recording, moment: Moment<'delivered'>): string {
  const isEarlierAck = ({ index, event: { connection, packet } }: Moment<'delivered'>): boolean =>
    index < moment.index &&
    connection === moment.event.connection &&
    packet.type === 'ACK' &&
    isEpochStart(packet.zxid);
  return recording.last(moment.party, moment, ['delivered'], isEarlierAck) === undefined
    ? 'NEWLEADER'
    : 'UPTODATE';
}

/** What the party of the moment has received, for a sentence that goes on with the sender. */
export function packetName(recording: Recording, moment: Moment<'delivered'>): string {
  const { packet } = moment.event;
  switch (packet.type) {
    case 'notification':
      return `a vote (${packet.state}) for ${voteName(recording, packet, packet.electionEpoch)}`;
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
      return `the ${packet.type} of ${txnName(recording, packet.txn, true)}`;
    case 'ACK':
      return `the ACK of ${isEpochStart(packet.zxid) ? joiningPacket(recording, moment) : zxidName(recording, packet.zxid, moment)}`;
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
      return `the ${packet.type} of ${zxidName(recording, packet.zxid, moment)}`;
    case 'PING':
      return `a PING with a sign of life of ${few(packet.touched.map(({ sessionId }) => sessionName(recording, sessionId)))}`;
    case 'REQUEST': {
      const request = `request ${packet.cxid} of ${sessionName(recording, packet.sessionId)}`;
      return `${request}, ${requestName(packet.body)},${identitiesText(packet.authInfo)}`;
    }
    case 'REVALIDATE': {
      const session = sessionName(recording, packet.sessionId);
      if (packet.valid === undefined) return `the question whether ${session} is valid`;
      return `the answer that ${session} is ${packet.valid ? '' : 'not '}valid`;
    }
    case 'connectRequest': {
      const wanted =
        packet.sessionId === NO_SESSION ? 'a new session' : sessionName(recording, packet.sessionId);
      return `a request for ${wanted} (timeout ${timeText(packet.timeOut)}, has seen ${formatZxid(packet.lastZxidSeen)})`;
    }
    case 'request':
      if (!('path' in packet.body) && packet.xid < 0) return requestName(packet.body);
      return `request ${packet.xid}, ${requestName(packet.body)},`;
    case 'reply':
      return `the reply ${errorName(errorOfAnswer({ err: packet.err, body: packet.body }))} to request ${packet.xid}`;
    case 'SNAP':
      return `SNAP with ${counted(packet.snapshot.nodes.length, 'znode')}, up to ${formatZxid(packet.zxid)},`;
    default:
      return 'zxid' in packet ? `${packet.type} ${formatZxid(packet.zxid)}` : packet.type;
  }
}
