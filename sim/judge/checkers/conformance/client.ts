import { isSessionOver } from '../../../../protocol/client-events.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { Reason } from '../../../../protocol/reasons.ts';
import { frameLength } from '../../../../protocol/wire/frame-length.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { ClientPlan } from '../../../model/plan/client-plan.ts';
import { allFaults } from '../../../model/plan/plan.ts';
import { mayBeStranded, releaseOfClient } from '../../../model/plan/plan-release.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import * as rules from './sessions-and-ephemerals.rules.ts';
import { ApplicationWatches } from './client-watches.ts';
import { TOLERANCE } from '../limits/process-clocks.ts';
import { type End, CheckedProcess, type ProcessInit } from './process.ts';
import { ServerChoice } from './server-choice.ts';
import { wrongRelativeZxid } from './watches.rules.ts';

const PROMISE = 'sessions-and-ephemerals';
/** ClientCnxn.SendThread.run: a client that is woken after a second without sending pings a second earlier. */
const PING_MARGIN = fromMs(1000);
/** MAX_SEND_PING_INTERVAL: a client that is woken after this time without sending pings at once. */
const MAX_PING_INTERVAL = fromMs(10_000);

type Reply = Extract<Packet, { type: 'reply' }>;

/** Whether this client uses Zabsim's simulated library, with the timing of the Java client. */
export const isJavaClient = ({ code, external, library }: ClientPlan): boolean =>
  code === undefined && external !== true && ['java', 'curator'].includes(library?.name ?? 'java');

/** Judges when a Java client pings, which replies it refuses, and when it reconnects (ClientCnxn.SendThread). */
export class ClientProcess extends CheckedProcess {
  /** When the client sent the closeSession of its current session. */
  closedAt: Micros | undefined;
  /** The last reply that the client has read. */
  #reply: Reply | undefined;
  /** The highest zxid in a reply that the client has read. A watch event does not count (ClientCnxn.lastZxid). */
  #repliedZxid = NO_TXNS;
  readonly watches = new ApplicationWatches(this);
  /** Checks which server it tries next. Undefined if the list of servers may change, has duplicates or needs DNS. */
  choice: ServerChoice | undefined;
  readonly #plan: ClientPlan;

  constructor(init: ProcessInit, plan: ClientPlan) {
    super(init);
    this.#plan = plan;
    const { size } = new Set(plan.servers);
    const mayChange = allFaults(this.context.plan).some(({ fault }) => fault.kind === 'updateServerList');
    const triesEachName = plan.service === undefined && !mayBeStranded(this.context.plan, plan);
    if (size === plan.servers.length && !mayChange && triesEachName)
      this.choice = new ServerChoice(this, size);
  }

  open(): End {
    const { closedAt, party: client } = this;
    if (closedAt !== undefined && !this.#plan.canBeReadOnly)
      this.fail(PROMISE, rules.closingClientReconnected.with({ client, closedAt }));
    return new Connection(this);
  }

  onState({ state, reason }: EventOf<'keeperState'>): void {
    if (reason === Reason.REPLY_TOO_LONG) this.#onReplyRefused();
    if (!isSessionOver(state)) return;
    this.closedAt = undefined;
    this.choice &&= new ServerChoice(this, this.#plan.servers.length);
  }

  onReply(reply: Reply): void {
    this.#reply = reply;
    if (reply.zxid > this.#repliedZxid) this.#repliedZxid = reply.zxid;
  }

  /** A server fires only the watches whose znodes have changed after this zxid (DataTree.setWatches). */
  onWatchesSet(zxid: Zxid): void {
    this.expect('watches', zxid <= this.#repliedZxid, () =>
      wrongRelativeZxid.with({ client: this.party, zxid }),
    );
  }

  /** Checks that the refused reply was too long. ClientCnxnSocket.readLength accepts one of exactly the limit. */
  #onReplyRefused(): void {
    const { plan } = this.context;
    const own = this.#plan;
    if (this.#reply === undefined) return;
    const length = frameLength(this.#reply);
    const factor = releaseOfClient(plan, own).clientsAcceptLongReplies ? 4 : 1;
    const limit = own.juteMaxBuffer ?? factor * plan.ensemble.juteMaxBuffer;
    this.expect(PROMISE, length > limit, () =>
      rules.replyRefused.with({ client: this.party, length, limit }),
    );
  }
}

class Connection implements End {
  readonly #client: ClientProcess;
  /** The time between pings: a third of the session timeout. Undefined until a server has accepted the session. */
  #interval: Micros | undefined;
  /** The client has opened this connection only to ask with `isro` whether the server is read-write. */
  #isQuestion = false;
  /** The client gets a new ServerChoice with each session, and this connection keeps the one that it began with. */
  readonly #choice: ServerChoice | undefined;
  #sent = micros(0);
  #pingDue = micros(Infinity);

  constructor(client: ClientProcess) {
    this.#client = client;
    this.#choice = client.choice;
  }

  onRead(packet: Packet): void {
    const client = this.#client;
    const { now } = client;
    this.#checkPinged(now);
    if (packet.type === 'reply') client.onReply(packet);
    else if (packet.type === 'isroAnswer' && packet.answer === 'rw') this.#choice?.onReadWriteServer();
    else if (packet.type === 'connectResponse' && packet.timeOut > 0) {
      this.#choice?.onAccepted(packet.readOnly === true);
      this.#interval = micros(fromMs(packet.timeOut) / 3);
      this.#pingDue = micros(Math.max(now, this.#sent + this.#interval));
    }
    const idle = now - this.#sent - TOLERANCE;
    if (this.#interval === undefined || idle <= PING_MARGIN) return;
    const due = idle > MAX_PING_INTERVAL ? now : Math.max(now, this.#sent + this.#interval - PING_MARGIN);
    this.#pingDue = micros(Math.min(this.#pingDue, due));
  }

  onSent(packet: Packet): void {
    const client = this.#client;
    const { now } = client;
    this.#checkPinged(now);
    if (packet.type === 'request' && this.#interval !== undefined) {
      if (packet.body.op === 'closeSession') client.closedAt = client.context.now;
      else if ('relativeZxid' in packet.body) client.onWatchesSet(packet.body.relativeZxid);
      this.#pingDue = micros(now + this.#interval);
    }
    this.#sent = now;
    this.#isQuestion ||= packet.type === 'isro';
    this.#choice?.checkSearch();
  }

  onClosed(): void {
    this.#checkPinged(this.#client.now);
    if (!this.#isQuestion) this.#choice?.onDisconnected();
  }

  #checkPinged(now: Micros): void {
    const client = this.#client;
    if (now <= this.#pingDue || !client.isOverdue(this.#pingDue, micros(0))) return;
    const facts = {
      client: client.party,
      silence: micros(now - this.#sent),
      limit: micros(this.#pingDue - this.#sent),
    };
    this.#pingDue = micros(Infinity);
    client.fail(PROMISE, rules.pingedLate.with(facts));
  }
}
