import type { DiskWrite, EpochFile } from '../../../protocol/host.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../trace/party.ts';
import type { Wait } from './liveness.rules.ts';
import type { Members } from './members.ts';
import type { End, CheckedProcess } from './process.ts';

/** What the parts of a server know of it. */
export interface CheckedServer extends CheckedProcess {
  readonly tick: Micros;
  readonly initLimit: Micros;
  readonly syncLimit: Micros;
  /** What it has read from its epoch files, or written to them. */
  readonly epochs: Readonly<Record<EpochFile, number>>;
  /** Undefined if the trace does not tell. Then no rule about quorums applies. */
  readonly members: Members | undefined;
  /** The server gives up now. It must have waited for the whole limit. */
  checkWaited(wait: Wait, since: Micros, limit: Micros, reason: string, other?: Party): void;
  /** The server has waited until now. It must not have waited for longer than the limit. */
  checkInTime(wait: Wait, since: Micros, limit: Micros, other?: Party): void;
}

/** A server leads, follows or observes. */
export interface RoleChecker {
  /** A connection between a leader and a learner has opened. */
  open(peer: Party): End;
  onWriteFailed(write: DiskWrite): void;
  /** Another promise judges the error. It may end a connection or the role. */
  onProtocolError(): void;
  /** Judges what the server should have done by now. */
  checkDeadlines(): void;
  onEnded(reason: string): void;
}

/** The end of a server's history, as its own vote has shown it. */
export interface HistoryEnd {
  readonly peerEpoch: number;
  readonly zxid: Zxid;
}
