import type { ReplyBody, ServerPacket } from '../../client-packets.ts';
import { ErrorCode } from '../../errors.ts';
import type { Zxid } from '../../zxid.ts';

/**
 * SESSIONMOVED is never sent. The server closes the connection instead, because otherwise the client and the leader
 * might never agree on the server that owns the session (ZOOKEEPER-710).
 */
export interface Reply {
  readonly err: number;
  /** Absent if err ≠ 0, and for operations whose reply is only a header. */
  readonly body?: ReplyBody;
}

export const ONLY_HEADER: Reply = { err: ErrorCode.OK };
export const ok = (body: ReplyBody): Reply => ({ err: ErrorCode.OK, body });

/** PERF: without spread. */
export const packetOf = ({ err, body }: Reply, xid: number, zxid: Zxid): ServerPacket =>
  body === undefined ? { type: 'reply', xid, zxid, err } : { type: 'reply', xid, zxid, err, body };
