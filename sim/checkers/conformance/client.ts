import { isSessionOver } from '../../../protocol/client-events.ts';
import type { Packet } from '../../../protocol/packets.ts';
import { Reason } from '../../../protocol/reasons.ts';
import { frameLength } from '../../../protocol/wire/frame-length.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import { type ClientPlan, libraryOf } from '../../plan/client-plan.ts';
import { releaseOfClient } from '../../plan/plan-release.ts';
import type { EventOf } from '../../trace/trace-events.ts';
import * as rules from './sessions-and-ephemerals.rules.ts';
import { ApplicationWatches, ConnectionWatches } from './client-watches.ts';
import { TOLERANCE } from '../limits/process-clocks.ts';
import { type End, Process, type ProcessInit } from './process.ts';

const PROMISE = 'sessions-and-ephemerals';
/** ClientCnxn.SendThread.run: a client that is woken after a second without sending pings a second earlier. */
const PING_MARGIN = fromMs(1000);
/** MAX_SEND_PING_INTERVAL: one that is woken after this time pings at once. */
const MAX_PING_INTERVAL = fromMs(10_000);
/** The sleeps between two attempts to connect: in cleanup, in HostProvider.next and in startConnect. */
const MAX_REST = fromMs(2100);

/** Whether Zabsim makes the handles of this client, and they have the timing of the Java client. */
export const isJavaClient = ({ code, external, library }: ClientPlan): boolean =>
  code === undefined && external !== true && ['java', 'curator'].includes(library?.name ?? 'java');

/** Judges when a Java client pings, leaves its server and gives up its session (ClientCnxn.SendThread). */
export class ClientProcess extends Process {
  /** The timeout of its session. Undefined while it has none. */
  timeOut: Micros | undefined;
  heard: Micros = 0;
  /** When it has sent the closeSession of its session. */
  closedAt: Micros | undefined;
  /** If it has just closed a connection that had a session: for how long the server had been silent. */
  silence: Micros | undefined;
  /** The last reply that it has read. */
  reply: Extract<Packet, { type: 'reply' }> | undefined;
  readonly watches = new ApplicationWatches(this);
  readonly #plan: ClientPlan;

  constructor(init: ProcessInit, plan: ClientPlan) {
    super(init);
    this.#plan = plan;
  }

  open(): End {
    const { closedAt, party: client } = this;
    if (closedAt !== undefined && !this.#plan.canBeReadOnly)
      this.fail(PROMISE, rules.closingClientReconnected.with({ client, closedAt }));
    this.heard = this.now;
    return new Connection(this);
  }

  onState({ state, reason }: EventOf<'keeperState'>): void {
    const { silence, timeOut, party: client } = this;
    this.silence = undefined;
    if (reason === Reason.REPLY_TOO_LONG) this.#onReplyRefused();
    if (timeOut === undefined) return;
    if (state === 'Disconnected' || state === 'Expired') this.#givesUpInTime(timeOut);
    if (isSessionOver(state)) this.timeOut = this.closedAt = undefined;
    if (silence === undefined || reason !== Reason.SERVER_SILENT) return;
    const limit = (timeOut * 2) / 3;
    this.expect(PROMISE, silence >= limit - TOLERANCE, () =>
      rules.serverLeftEarly.with({ client, silence, limit }),
    );
  }

  /** ClientCnxnSocket.readLength accepts a reply that has exactly the greatest length. */
  #onReplyRefused(): void {
    const { plan } = this.context;
    const own = this.#plan;
    if (this.reply === undefined) return;
    const length = frameLength(this.reply);
    const factor = releaseOfClient(plan, own).clientsAcceptLongReplies ? 4 : 1;
    const limit = own.juteMaxBuffer ?? factor * plan.ensemble.juteMaxBuffer;
    this.expect(PROMISE, length > limit, () =>
      rules.replyRefused.with({ client: this.party, length, limit }),
    );
  }

  /** It looks at the time before and after each attempt to connect. Curator gives up earlier. */
  #givesUpInTime(timeOut: Micros): void {
    const { plan } = this.context;
    const servers = plan.ensemble.reconfigEnabled ? 1 : this.#plan.servers.length;
    const limit = (timeOut * 4) / 3 + Math.max(timeOut / servers, MAX_REST);
    if (!this.isOverdue(this.heard, limit) || libraryOf(this.#plan).givesUp !== 'when it hears nothing')
      return;
    if (releaseOfClient(plan, this.#plan).clientsNeverGiveUp) return;
    const silence = this.runningSince(this.heard);
    this.fail(PROMISE, rules.sessionGivenUpLate.with({ client: this.party, silence, limit }));
  }
}

class Connection implements End {
  readonly #client: ClientProcess;
  readonly #watches: ConnectionWatches;
  /** A third of the session timeout. Undefined until a server has accepted the session. */
  #interval: Micros | undefined;
  #sent: Micros = 0;
  #heard: Micros = 0;
  #pingDue: Micros = Infinity;

  constructor(client: ClientProcess) {
    this.#client = client;
    this.#watches = new ConnectionWatches(client);
  }

  onRead(packet: Packet): void {
    const client = this.#client;
    const { now } = client;
    this.#hasPinged(now);
    this.#heard = client.heard = now;
    if (packet.type === 'reply') {
      client.reply = packet;
      this.#watches.onReply(packet.xid, packet.err);
    } else if (packet.type === 'connectResponse' && packet.timeOut > 0) {
      client.timeOut = fromMs(packet.timeOut);
      this.#interval = client.timeOut / 3;
      this.#pingDue = Math.max(now, this.#sent + this.#interval);
    }
    const idle = now - this.#sent - TOLERANCE;
    if (this.#interval === undefined || idle <= PING_MARGIN) return;
    const due = idle > MAX_PING_INTERVAL ? now : Math.max(now, this.#sent + this.#interval - PING_MARGIN);
    this.#pingDue = Math.min(this.#pingDue, due);
  }

  onSent(packet: Packet): void {
    const client = this.#client;
    const { now } = client;
    this.#hasPinged(now);
    if (packet.type === 'request') this.#watches.onRequest(packet.xid, packet.body);
    if (packet.type === 'request' && this.#interval !== undefined) {
      if (packet.body.op === 'closeSession') client.closedAt = client.context.now;
      else if (packet.body.op === 'ping') this.#wasIdle(now - this.#sent, this.#interval);
      this.#pingDue = now + this.#interval;
    }
    this.#sent = now;
  }

  onClosed(isOwn: boolean): void {
    const { now } = this.#client;
    this.#hasPinged(now);
    if (isOwn && this.#interval !== undefined) this.#client.silence = now - this.#heard;
  }

  #wasIdle(silence: Micros, interval: Micros): void {
    const client = this.#client;
    const limit = Math.min(interval, Math.max(PING_MARGIN, interval - PING_MARGIN), MAX_PING_INTERVAL);
    if (silence < limit - TOLERANCE)
      client.fail(PROMISE, rules.pingedEarly.with({ client: client.party, silence, limit }));
  }

  #hasPinged(now: Micros): void {
    const client = this.#client;
    if (now <= this.#pingDue || !client.isOverdue(this.#pingDue, 0)) return;
    const facts = { client: client.party, silence: now - this.#sent, limit: this.#pingDue - this.#sent };
    this.#pingDue = Infinity;
    client.fail(PROMISE, rules.pingedLate.with(facts));
  }
}
