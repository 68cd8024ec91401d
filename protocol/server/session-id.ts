/**
 * Session ids and passwords (SessionTrackerImpl.initializeNextSessionId, ZooKeeperServer.generatePasswd). A password
 * is computed from the session id, so every server can check it without storing it.
 */
import { CONTAINER_EPHEMERAL_OWNER } from '../database/ephemeral-type.ts';
import { sessionId, sid, type SessionId, type Sid } from '../ids.ts';

const LONG = 64;

/**
 * The ids that one server gives out: the sid in the top byte, 40 bits of the time when it began to serve, then a
 * counter.
 */
export class SessionIds {
  readonly #sid: Sid;
  #next: bigint;

  constructor(sid: Sid, elapsedMs: number) {
    this.#sid = sid;
    this.#next = firstId(sid, elapsedMs);
  }

  /** The server begins to serve in another role. If its clock is frozen, it must go on after the earlier ids. */
  serveAgain(elapsedMs: number, mayRepeat: boolean): void {
    const first = firstId(this.#sid, elapsedMs);
    if (mayRepeat || first > this.#next) this.#next = first;
  }

  next(): SessionId {
    const id = sessionId(`0x${this.#next.toString(16)}`);
    this.#next++;
    return id;
  }
}

function firstId(sid: Sid, elapsedMs: number): bigint {
  const time = BigInt.asUintN(LONG, BigInt(elapsedMs) << 24n) >> 8n;
  const id = BigInt.asUintN(LONG, time | (BigInt(sid) << 56n));
  return id === BigInt(CONTAINER_EPHEMERAL_OWNER) ? id + 1n : id;
}

/** LeaderSessionTracker.getServerIdFromSessionId. */
export const serverOf = (id: SessionId): Sid => sid(Number(BigInt(id) >> 56n));

const SUPER_SECRET = 0xb3415c00n;
const MULTIPLIER = 0x5deece66dn;
const MASK_48 = (1n << 48n) - 1n;

/** The first 16 bytes of java.util.Random(sessionId XOR secret), as 32 hex digits. */
export function passwordOf(id: SessionId): string {
  let seed = (BigInt(id) ^ SUPER_SECRET ^ MULTIPLIER) & MASK_48;
  let hex = '';
  for (let word = 0; word < 4; word++) {
    seed = (seed * MULTIPLIER + 0xbn) & MASK_48;
    hex += littleEndian(Number(seed >> 16n));
  }
  return hex;
}

/** Random.nextBytes starts with the least significant byte of each int. */
function littleEndian(int: number): string {
  return Uint8Array.of(int, int >>> 8, int >>> 16, int >>> 24).toHex();
}
