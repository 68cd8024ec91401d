import { electionAddress, type ServerSpec } from '../../../../../protocol/config.ts';
import type { Sid } from '../../../../../protocol/ids.ts';
import type { Notification, Packet } from '../../../../../protocol/packets.ts';
import { epochOf, isEpochStart, NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import { type Micros, micros } from '../../../../kernel/time.ts';
import { isServer, type Party, serverParty } from '../../../../model/trace/party.ts';
import { type EventHandlers, TraceReader } from '../../trace-reader.ts';

/** The packets with which a learner joins its leader, in their order. */
export const JOINING = [
  { name: 'FOLLOWERINFO', sender: 'learner' },
  { name: 'LEADERINFO', sender: 'leader' },
  { name: 'ACKEPOCH', sender: 'learner' },
  { name: 'DIFF, TRUNC or SNAP', sender: 'leader' },
  { name: 'NEWLEADER', sender: 'leader' },
  { name: 'the ACK of NEWLEADER', sender: 'learner' },
  { name: 'UPTODATE', sender: 'leader' },
] as const;

export type JoiningPacket = (typeof JOINING)[number]['name'];

/** The last packets that have reached one server from another one. */
export class Arrivals {
  readonly joining = new Map<JoiningPacket | 'initialMessage', Micros>();
  /** Why the last election connection to the sender could not be opened. Undefined if it could. */
  failure: string | undefined;
  vote: Notification | undefined;
  voteAt = micros(-Infinity);
  requestAt = micros(-Infinity);
  proposal: Zxid = NO_TXNS;
  ack: Zxid = NO_TXNS;
  commit: Zxid = NO_TXNS;
}

/** A server's time as leader or learner: from the end of one election to the next, or while it runs standalone. */
export interface RolePeriod {
  readonly since: Micros;
  readonly leader: Party;
  readonly isStandalone: boolean;
  /** The new epoch, once the server knows it. */
  epoch: number | undefined;
  /** For a learner: whether it has connected to its leader. For a leader: whether it has written its snapshot. */
  isReady: boolean;
  /** Why a learner's last attempt to connect has failed. */
  failure: string | undefined;
  isEpochAcked: boolean;
  isServing: boolean;
  /** The last txns that a leader has proposed and committed. */
  proposed: Zxid;
  committed: Zxid;
}

export class ServerRecord {
  /** Why the server is down. Undefined while it runs. */
  down: string | undefined;
  /** When the server started, or ended its last role. */
  lookingSince = micros(0);
  startedAt = micros(0);
  /** The server's current vote, which it cast at `at`. The election began at `since`. */
  election:
    { since: Micros; at: Micros; round: number; leader: Sid; zxid: Zxid; peerEpoch: number } | undefined;
  role: RolePeriod | undefined;
  acceptedEpoch = 0;
  currentEpoch = 0;
  readonly #arrivals = new Map<Party, Arrivals>();

  from(sender: Party): Arrivals {
    return this.#arrivals.getOrInsertComputed(sender, newArrivals);
  }
}

/** Tracks each server's progress through election, synchronization and broadcast, and the packets that it has got. */
export class ServerSteps extends TraceReader {
  readonly handlers: EventHandlers = {
    delivered: (party, { from, packet }, at) => {
      if (packet.type !== 'PING' && isServer(party) && isServer(from))
        this.#onPacket(party, from, packet, at);
    },
    started: (party, _event, at) => {
      if (isServer(party))
        Object.assign(this.of(party), { down: undefined, startedAt: at, lookingSince: at });
    },
    crashed: (party) => this.#onEnd(party, 'it has crashed'),
    exited: (party, { reason }) => this.#onEnd(party, `it has exited (${reason})`),
    recovered: (party, { acceptedEpoch, currentEpoch, standalone }, at) => {
      Object.assign(this.of(party), { acceptedEpoch, currentEpoch });
      if (standalone) this.of(party).role = { ...newRole(party, at), isStandalone: true };
    },
    epochWritten: (party, { file, epoch }) => {
      this.of(party)[file] = epoch;
    },
    voteChanged: (party, { round, leader, zxid, peerEpoch }, at) => {
      const server = this.of(party);
      server.election = { since: server.election?.since ?? at, at, round, leader, zxid, peerEpoch };
    },
    elected: (party, { leader }, at) => {
      Object.assign(this.of(party), { election: undefined, role: newRole(serverParty(leader), at) });
    },
    state: (party, { to }, at) => {
      if (to === 'LOOKING') Object.assign(this.of(party), { role: undefined, lookingSince: at });
    },
    connected: (party, { to }) => {
      if (!isServer(party) || !isServer(to)) return;
      this.of(party).from(to).failure = undefined;
      if (this.of(party).role?.leader === to) this.#inRole(party, { isReady: true });
    },
    connectFailed: (party, { address, reason }) => {
      if (!isServer(party)) return;
      const voter = this.#byElectionAddress.get(address);
      if (voter === undefined) this.#inRole(party, { failure: reason });
      else this.of(party).from(voter).failure = reason;
    },
    snapshotWritten: (party) => this.#inRole(party, { isReady: true }),
    epochFixed: (party, { epoch }) => this.#inRole(party, { epoch }),
    epochAcked: (party) => this.#inRole(party, { isEpochAcked: true }),
    serving: (party) => this.#inRole(party, { isServing: true }),
    proposed: (party, { txn }) => {
      const { role } = this.of(party);
      if (role !== undefined) role.proposed = txn.zxid;
    },
    committed: (party, { zxid }) => {
      const { role } = this.of(party);
      if (role !== undefined) role.committed = zxid;
    },
  };
  readonly #servers = new Map<Party, ServerRecord>();
  readonly #byElectionAddress: ReadonlyMap<string, Party>;

  constructor(servers: readonly ServerSpec[]) {
    super();
    this.#byElectionAddress = new Map(servers.map((spec) => [electionAddress(spec), serverParty(spec.sid)]));
  }

  of(server: Party): ServerRecord {
    return this.#servers.getOrInsertComputed(server, newRecord);
  }

  #onPacket(server: Party, sender: Party, packet: Packet, at: Micros): void {
    const arrivals = this.of(server).from(sender);
    switch (packet.type) {
      case 'PROPOSAL':
        arrivals.proposal = packet.txn.zxid;
        return;
      case 'ACK':
        if (isEpochStart(packet.zxid)) arrivals.joining.set('the ACK of NEWLEADER', at);
        else arrivals.ack = packet.zxid;
        return;
      case 'COMMIT':
      case 'COMMITANDACTIVATE':
        arrivals.commit = packet.zxid;
        return;
      case 'INFORM':
      case 'INFORMANDACTIVATE':
        arrivals.commit = packet.txn.zxid;
        return;
      case 'REQUEST':
        arrivals.requestAt = at;
        return;
      case 'notification':
        arrivals.vote = packet;
        arrivals.voteAt = at;
        return;
      case 'LEADERINFO':
        this.#inRole(server, { epoch: epochOf(packet.zxid) });
        return void arrivals.joining.set(packet.type, at);
      case 'OBSERVERINFO':
        return void arrivals.joining.set('FOLLOWERINFO', at);
      case 'DIFF':
      case 'TRUNC':
      case 'SNAP':
        return void arrivals.joining.set('DIFF, TRUNC or SNAP', at);
      case 'initialMessage':
      case 'FOLLOWERINFO':
      case 'ACKEPOCH':
      case 'NEWLEADER':
      case 'UPTODATE':
        return void arrivals.joining.set(packet.type, at);
      default:
        return;
    }
  }

  #inRole(server: Party, change: Partial<RolePeriod>): void {
    const { role } = this.of(server);
    if (role !== undefined) Object.assign(role, change);
  }

  #onEnd(party: Party, down: string): void {
    if (isServer(party)) Object.assign(this.of(party), { down, role: undefined, election: undefined });
  }
}

const newArrivals = (): Arrivals => new Arrivals();
const newRecord = (): ServerRecord => new ServerRecord();

const newRole = (leader: Party, since: Micros): RolePeriod => ({
  since,
  leader,
  isStandalone: false,
  epoch: undefined,
  isReady: false,
  failure: undefined,
  isEpochAcked: false,
  isServing: false,
  proposed: NO_TXNS,
  committed: NO_TXNS,
});
