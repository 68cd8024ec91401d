/**
 * What the simulation finds when it looks into a server, or tests a recovery on a copy of its data. No trace event has
 * these facts, because they are no part of the run. A checker compares them at once, and keeps none of the databases.
 */
import type { DataTree } from '../../../../protocol/database/data-tree.ts';
import type { Acl, Txn } from '../../../../protocol/database/txn.ts';
import type { SessionId, Sid } from '../../../../protocol/ids.ts';
import type { Configuration } from '../../../../protocol/membership.ts';
import type { ServerMain } from '../../../../protocol/server-main.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import type { StartRefusal } from '../../../../protocol/storage/history.ts';
import type { Loss } from '../../../model/plan/fault-plan.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';

export type Tree = Pick<
  DataTree,
  'getNode' | 'nodeCount' | 'containers' | 'sessionsWithEphemerals' | 'getEphemerals'
> & {
  readonly view: readonly { readonly path: string }[];
};

export interface Database {
  readonly tree: Tree;
  readonly sessionsWithTimeouts: ReadonlyMap<SessionId, number>;
  readonly lastProcessedZxid: Zxid;
  /** Before 3.6, a real server adds a session to its table at the request, so the table may be ahead of the txns. */
  readonly entersSessionsEarly?: boolean;
}

/** Stands for an ACL that the ReferenceCountedACLCache of a real server has lost. It is compared by identity. */
export const LOST_ACL: readonly Acl[] = [];

export type Znodes = ServerMain['znodes'];

export type Inspection =
  MemoryInspection | DiskInspection | TestSnapshot | SyncInspection | ProposalInspection | NoInspection;

/** A build of real servers could not be inspected, and the run makes no further attempt. */
interface NoInspection {
  readonly kind: 'impossible';
  readonly why: string;
}

/** The state of a server that serves. */
export interface MemoryInspection {
  readonly kind: 'memory';
  readonly server: Party;
  readonly database: Database;
  /** The server's membership. Undefined for a real server, whose membership is not inspected. */
  readonly configuration: Configuration | undefined;
}

/** The crash that an inspection tries. `damaged` loses nothing, but makes only the newest snapshot unreadable. */
export type TriedCrash = Loss | 'damaged';

/** A second process has started with what a crash would leave on the disk of a server. */
export interface DiskInspection {
  readonly kind: 'disk';
  readonly server: Party;
  readonly crash: TriedCrash;
  /** The server is truncating or deleting its log. */
  readonly isRemovingTxns: boolean;
  /** The version of the newest members on the disk. Undefined if some server could not write its members. */
  readonly membersVersion: Zxid | undefined;
  /** The epoch in currentEpoch or currentEpoch.tmp, whichever is later; 0 without these files. */
  readonly newestEpochOnDisk: number;
  /** Only for a server that begins an election: the last zxid of its tree, with which it votes. */
  readonly votedZxid?: Zxid | undefined;
  readonly outcome: StartRefusal | (Restored & { readonly recovered: EventOf<'recovered'> });
}

/** What a server that serves the history up to `lastZxid` would send to learners, if it led. */
interface SyncInspection {
  readonly kind: 'syncs';
  readonly server: Party;
  readonly lastZxid: Zxid;
  readonly syncs: readonly TestSync[];
}

/**
 * A DIFF or a TRUNC for a learner whose log ends at `learner`. It keeps its txns up to `kept`, and then gets `sent`.
 */
export interface TestSync {
  readonly learner: Zxid;
  readonly kept: Zxid;
  readonly sent: readonly Zxid[];
}

/** The oldest proposal of a leader that has just changed its members, and the servers that have acknowledged it. */
interface ProposalInspection {
  readonly kind: 'proposal';
  readonly server: Party;
  readonly zxid: Zxid;
  readonly acks: readonly Sid[];
}

/** A test snapshot was written while the committed txns `first` to `last` were applied, and has been restored. */
export interface TestSnapshot {
  readonly kind: 'snapshot';
  /** The zxid in the name of the snapshot's file. */
  readonly zxid: Zxid;
  readonly first: Txn;
  readonly last: Txn;
  /** The txns from `first` to `last`. */
  readonly txns: readonly Txn[];
  readonly outcome: StartRefusal | Restored;
}

export interface Restored {
  readonly database: Database;
  readonly replayed: readonly Txn[];
  /** The first txn after which the process has reported a wrong digest. */
  readonly digestMismatch: Zxid | undefined;
}
