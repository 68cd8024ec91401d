/** Tracks what each server has of a story's txn as the events pass, and makes the readings of that. */
import type { Zxid } from '../../../protocol/zxid.ts';
import type { Party } from '../../model/trace/party.ts';
import type { RuleId } from './rules.ts';
import { type Copies, isReceipt } from './copies.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import type { Place, Reading } from './readings.ts';
import { type Step, Weight } from './steps.ts';
import type { TxnLife } from './txn-life.ts';

/** A step without its moment. Undefined if the event has nothing to do with the txn. */
export type Told = Omit<Step, 'moment'> | undefined;

export const key = (...readings: Reading[]): Told => ({ readings, weight: Weight.key });
export const change = (...readings: Reading[]): Told => ({ readings, weight: Weight.change });
export const context = (...readings: Reading[]): Told => ({ readings, weight: Weight.context });
export const violation = (violates: RuleId, ...readings: Reading[]): Told => ({
  readings,
  weight: Weight.key,
  violates,
});

/** The events that report a change of a server's disk. */
const DISK_EVENTS = [
  'logFlushed',
  'snapshotWritten',
  'logTruncated',
  'logsDeleted',
  'purged',
  'crashed',
  'exited',
  'recovered',
  'dataDamaged',
  'writeFailed',
] as const;

export class TxnState {
  readonly life: TxnLife;
  readonly run: Recording;
  readonly zxid: Zxid;
  /** The servers that have the txn on their disks after the present event. */
  copies: Copies = new Map();
  /** Where each server had the txn at its last disk event. `copies` may change before the event that reports it. */
  readonly before = new Map<Party, 'log' | 'snapshot' | undefined>();
  /** The servers that have had the txn on their disks at some time. */
  readonly formerHolders = new Set<Party>();
  /** The servers that have got the txn in their present role, and have not put it on their disks. */
  readonly inMemory = new Set<Party>();
  /** By server: the packets about the txn that it has got in its present role. */
  readonly #packets = new Map<Party, Set<'PROPOSAL' | 'COMMIT'>>();
  /** The servers whose ACK of the txn has reached a leader. */
  readonly acknowledged = new Set<Party>();
  /** By server: the end of its history in its last vote or ACKEPOCH, unless it has got the txn since. */
  readonly reported = new Map<Party, Zxid>();

  constructor(life: TxnLife) {
    this.life = life;
    this.run = life.run;
    this.zxid = life.txn.zxid;
  }

  /** Moves on to this event. `tell` makes its step, and sees the new `copies`, but still the old `before`. */
  pass(moment: Moment, copies: Copies, tell: () => Told): Told {
    this.copies = copies;
    this.#receive(moment);
    const told = tell();
    const { party } = moment;
    if (is(moment, ...DISK_EVENTS)) this.before.set(party, copies.get(party));
    if (copies.has(party)) this.formerHolders.add(party);
    const hasNewRole = is(moment, 'crashed', 'exited', 'state');
    if (copies.has(party) || hasNewRole) this.inMemory.delete(party);
    if (hasNewRole) this.#packets.delete(party);
    return told;
  }

  #receive(moment: Moment): void {
    const { party, event } = moment;
    const note = (packet: 'PROPOSAL' | 'COMMIT'): void =>
      void this.#packets.set(party, new Set([...(this.#packets.get(party) ?? []), packet]));
    if (isReceipt(moment, this.life.txn)) {
      this.inMemory.add(party);
      this.reported.delete(party);
      note('PROPOSAL');
    }
    if (this.life.isCommitPacket(moment) || event.type === 'committed') note('COMMIT');
    if (event.type === 'voteChanged') this.reported.set(party, event.zxid);
    if (event.type !== 'delivered') return;
    if (event.packet.type === 'ACKEPOCH') this.reported.set(event.from, event.packet.zxid);
    if (event.packet.type === 'ACK' && event.packet.zxid === this.zxid) this.acknowledged.add(event.from);
  }

  /** Where the server has the txn. */
  copy(server: Party): Reading {
    return { of: 'copy', zxid: this.zxid, server, place: this.#placeAt(server) };
  }

  #placeAt(server: Party): Place {
    const lack = this.formerHolders.has(server) ? 'gone' : 'nowhere';
    return this.copies.get(server) ?? (this.inMemory.has(server) ? 'memory' : lack);
  }

  /** Whether the tree of a server has the txn. */
  tree(moment: Moment, server = moment.party): Reading {
    return { of: 'tree', zxid: this.zxid, server, has: this.life.inTree(server, moment) };
  }

  commit(moment: Pick<Moment, 'index'>): Reading {
    return { of: 'commit', zxid: this.zxid, isCommitted: this.life.isCommitted(moment) };
  }

  /** What the server has received of the txn in its present role. */
  packets(server: Party): Reading {
    const has = (packet: 'PROPOSAL' | 'COMMIT'): boolean => this.#packets.get(server)?.has(packet) === true;
    return { of: 'packets', zxid: this.zxid, proposal: has('PROPOSAL'), commit: has('COMMIT') };
  }
}
