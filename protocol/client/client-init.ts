import type { Password } from '../client-packets.ts';
import type { SessionId } from '../ids.ts';
import type { Release } from '../release/release.ts';
import type { ClientLibrary } from './libraries/client-library.ts';
import type { SendThreadInit } from './send-thread.ts';

/** The settings of one handle. */
export interface ZooKeeperClientInit extends SendThreadInit {
  /**
   * `synced`: the client sends a sync before each read. The server answers the sync when it has applied every txn
   * that the leader had committed before. So the read shows the result of every write that was answered before the
   * read was submitted.
   */
  readonly reads: 'local' | 'synced';
  /** Default true. False means that watches are not registered again on a new connection (disableAutoWatchReset). */
  readonly autoWatchReset?: boolean;
  /** Whether the client also connects to a read-only server if it finds no other. */
  readonly canBeReadOnly?: boolean;
  /**
   * The number of the session's first request, from which its xid is computed. Default 1. Scenarios may start near
   * the last xid.
   */
  readonly firstXid?: number;
  /** The number of the first operation. Default 1. An application that was restarted continues its numbers. */
  readonly firstOperation?: number;
  /** EnsembleConfig.juteMaxBuffer, and the one of this client alone. */
  readonly juteMaxBuffer?: number;
  readonly ownJuteMaxBuffer?: number | undefined;
  /** Constants.setWatchesLength. */
  readonly setWatchesLength?: number | undefined;
  readonly release?: Release;
  /** Whether the connect string has a chroot. The paths of requests include it already. */
  readonly hasChroot?: boolean;
  /** The session that it continues. */
  readonly session?: { readonly sessionId: SessionId; readonly passwd: Password } | undefined;
  /** Default: ZooKeeper's Java client. */
  readonly library?: ClientLibrary;
}
