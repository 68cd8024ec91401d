import type { ZnodeView } from './database/data-tree.ts';
import type { WatchView } from './database/watch-manager.ts';
import type { ElectionView, Vote } from './election/vote.ts';
import type { SessionId } from './ids.ts';
import type { LeaderView } from './leader/leader-view.ts';
import type { ServerState, ZabState } from './packets.ts';
import type { StorageView } from './storage/storage-view.ts';
import type { Zxid } from './zxid.ts';

/** A server as reports and end-of-run checks see it. */
export interface QuorumPeerView {
  /** A standalone server decides every write itself, so it counts as LEADING in BROADCAST from its start on. */
  readonly isStandalone: boolean;
  readonly serverState: ServerState;
  readonly zabState: ZabState;
  readonly isServing: boolean;
  /** Whether it only answers reads, because it has no leader. */
  readonly isReadOnly: boolean;
  readonly lastProcessedZxid: Zxid;
  readonly digest: number;
}

/** The state of a server as people read it. */
export type ShownState = ServerState | 'STANDALONE';

export const shownState = (view: Pick<QuorumPeerView, 'isStandalone' | 'serverState'>): ShownState =>
  view.isStandalone ? 'STANDALONE' : view.serverState;

/** Everything that a server knows, as plain data. */
export interface QuorumPeerDetails extends QuorumPeerView {
  /** The vote that it last decided on. */
  readonly currentVote: Vote;
  readonly election: ElectionView;
  /** Undefined unless it is LEADING. */
  readonly leader: LeaderView | undefined;
  readonly storage: StorageView;
  /** The open sessions in its database. */
  readonly sessions: readonly { readonly sessionId: SessionId; readonly timeOut: number }[];
  /** The watches of the clients that are connected to it. */
  readonly watches: readonly (Omit<WatchView, 'connection'> & { readonly sessionId: SessionId })[];
  readonly znodes: readonly ZnodeView[];
}
