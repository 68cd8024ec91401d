import { type OpName, PING_XID } from '../../../../protocol/client-packets.ts';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { OpCode } from '../../../../protocol/wire/op-codes.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import { Latencies } from './server-stats.ts';

/** The names that FinalRequestProcessor gives to the operations. */
const NAMES: Readonly<Partial<Record<OpName, string>>> = {
  ping: 'PING',
  createSession: 'SESS',
  multi: 'MULT',
  multiRead: 'MLTR',
  create: 'CREA',
  create2: 'CREA',
  createTTL: 'CREA',
  createContainer: 'CREA',
  delete: 'DELE',
  deleteContainer: 'DELE',
  setData: 'SETD',
  reconfig: 'RECO',
  setACL: 'SETA',
  closeSession: 'CLOS',
  sync: 'SYNC',
  check: 'CHEC',
  exists: 'EXIS',
  getData: 'GETD',
  setWatches: 'SETW',
  setWatches2: 'STW2',
  addWatch: 'ADDW',
  getACL: 'GETA',
  getChildren: 'GETC',
  getChildren2: 'GETC',
  getAllChildrenNumber: 'GETACN',
  checkWatches: 'CHKW',
  removeWatches: 'REMW',
  whoAmI: 'HOMI',
  getEphemerals: 'GETE',
};
const OPERATION_OF_CODE = new Map(
  Object.entries(NAMES).map(([op, name]) => [OpCode[op as OpName], { op: op as OpName, name }]),
);

/** A request that has been answered, with its latency in real ms. */
export interface Answered {
  readonly op: OpName;
  readonly latency: number;
}

interface Unanswered {
  readonly code: number;
  readonly xid: number;
  /** When the request arrived, in real ms. */
  readonly at: number;
}

/** The statistics that a server keeps about one connection (ServerCnxn). */
export class ConnectionStats {
  /** The address of the client, such as `127.0.0.1:40001`. */
  readonly address: string;
  /** This time and all others in this class are real ms. */
  readonly establishedAt: number;
  readonly latencies = new Latencies();
  /** When the server last read from the connection or wrote to it. */
  lastActiveAt: number;
  /** The server reads no more after a four-letter word. */
  isReading = true;
  received = 0;
  sent = 0;
  sessionId: SessionId = NO_SESSION;
  timeOut = 0;
  lastOperation = 'NA';
  lastCxid = -1;
  /** Undefined before the first reply. */
  lastZxid: Zxid | undefined = undefined;
  lastResponseAt = 0;
  lastLatency = 0;
  readonly #unanswered: Unanswered[] = [];

  constructor(address: string, now: number) {
    this.address = address;
    this.establishedAt = now;
    this.lastActiveAt = now;
  }

  /** The number of requests that have no answer yet. */
  get outstanding(): number {
    return this.#unanswered.length;
  }

  onRequest(code: number, xid: number, at: number): void {
    this.#unanswered.push({ code, xid: code === OpCode.ping ? PING_XID : xid, at });
  }

  /** ServerCnxn.updateStatsForResponse. Returns undefined for an operation that is not in `NAMES`. */
  onReply(xid: number, zxid: Zxid | undefined, now: number): Answered | undefined {
    // The reply is not always for the oldest request, because replies to auth requests overtake others.
    const index = this.#unanswered.findIndex((request) => request.xid === xid);
    const [request] = index < 0 ? [] : this.#unanswered.splice(index, 1);
    const operation = request && OPERATION_OF_CODE.get(request.code);
    if (request === undefined || operation === undefined) return undefined;
    const latency = now - request.at;
    if (xid >= 0) this.lastCxid = xid;
    this.lastZxid = zxid;
    this.lastOperation = operation.name;
    this.lastResponseAt = now;
    this.lastLatency = Math.round(latency);
    this.latencies.add(latency);
    return { op: operation.op, latency };
  }

  /** ServerCnxn.resetStats. */
  reset(): void {
    this.received = 0;
    this.sent = 0;
    this.lastOperation = 'NA';
    this.lastCxid = -1;
    this.lastZxid = undefined;
    this.lastResponseAt = 0;
    this.lastLatency = 0;
    this.latencies.reset();
  }
}
