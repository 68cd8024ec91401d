/** What a result says about servers: their final states, split brains, and which servers were out of service. */
import type { Sid } from '../../../protocol/ids.ts';
import type { ZabState } from '../../../protocol/packets.ts';
import type { ShownState } from '../../../protocol/quorum-peer-view.ts';

export interface ServerResult {
  readonly sid: Sid;
  readonly name: string;
  readonly state: ShownState | 'DOWN';
  readonly zabState: ZabState | 'DOWN';
  /** In hex, such as `0x100000003`. */
  readonly lastZxid: string;
  /** A hash of the whole tree, 16 hex digits; empty if the server is down. */
  readonly digest: string;
}

/** A time in which several leaders could commit writes, each with a quorum of its own members. */
export interface SplitBrain {
  readonly fromMs: number;
  /** Missing if it lasted until the run ended. */
  readonly toMs?: number;
  /** The names of each leader, and of the servers that last served with it. */
  readonly sides: readonly { readonly leader: string; readonly learners: readonly string[] }[];
  /**
   * The earlier fault outside the fault model that explains it. It has `changed` the voters (`members`) or the files of
   * a server (`data`). If missing, ZooKeeper is to blame.
   */
  readonly step?: { readonly fault: string; readonly atMs: number; readonly changed: 'members' | 'data' };
}

/** A member that did not serve when the fault phase ended, unless it was only LOOKING for lack of a leader. */
export interface AbsentServer {
  /** The id of the server. */
  readonly sid: Sid;
  /** The name of the server. */
  readonly name: string;
  /** When it stopped serving; 0 if it never served. */
  readonly fromMs: number;
  /** Its state at the end: `down`, `lost` (permanently down), `paused`, `loading`, `readOnly` or `looking`. */
  readonly state: 'down' | 'lost' | 'paused' | 'loading' | 'readOnly' | 'looking';
  /** How often its process was started again since `fromMs`. */
  readonly restarts: number;
  /** If the server has exited by itself since `fromMs`: the reason for its last exit. */
  readonly exit?: string;
  /**
   * Only with much data. `{bytes, ms, killed, killedAfterMs}`: the size and duration of the server's last load of its
   * data, how often a crash interrupted a load, and the longest interrupted load.
   */
  readonly loading?:
    | { readonly bytes: number; readonly ms: number; readonly killed: number; readonly killedAfterMs: number }
    | undefined;
  /**
   * The state of the remaining ensemble at the end. `spare`: it would survive the failure of any one more server.
   * `bare`: one more failure can stop it, as when two of three servers are left. `lost`: too few servers are left for a
   * quorum. `noLeader`: enough servers are left, but no leader can commit. `noVote`: the absent server is not a voter,
   * so it does not affect the quorum.
   */
  readonly quorum: 'spare' | 'bare' | 'lost' | 'noLeader' | 'noVote';
  /** When the server served again, after Zabsim had ended all faults. Missing if it did not. */
  readonly backAtMs?: number;
}

/** A member that needed a long time to join a serving ensemble, but succeeded within the fault phase. */
export interface LongAbsence {
  readonly sid: Sid;
  readonly name: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** For how much of this time the others were a quorum that one more failure could have ended. 0 for an observer. */
  readonly bareMs: number;
}

/** A time in which an observer and the voters answered each other's votes nonstop. The observer got `votes` votes. */
export interface VoteStorm {
  readonly observer: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly votes: number;
}
