import type { DiskWrite } from '../../../../protocol/host.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { epochOf, formatZxid, NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { ROUNDING } from '../limits/process-clocks.ts';
import { roleOutlivesLog, type Wait } from './liveness.rules.ts';
import { wrongReport } from './one-leader-per-epoch.rules.ts';
import type { End } from './process.ts';
import type { HistoryEnd, RoleChecker, CheckedServer } from './roles.ts';

/** How often Learner.LeaderConnector tries to connect to the leader. */
const MAX_ATTEMPTS = 5;
/** The pause between two attempts in releases before 3.6. */
const OLD_RETRY_DELAY_MS = 1000;

/** The write to the txn log that has failed while the learner served. */
interface LogFailure {
  /** When the write failed, on the server's own clock. */
  readonly time: Micros;
  /** When the write failed, in the virtual time of the run. */
  readonly at: Micros;
  /** Whether the learner has read a packet since, so that it must have noticed. */
  isNoticed: boolean;
}

/**
 * Judges what a learner tells its leader about itself, and when it gives that leader up (Learner). A learner waits for
 * the `connection`, then for each packet of the `synchronization`, and then for each packet of its `leader`. It must
 * give up when a wait reaches its limit, and no earlier unless it has another reason.
 */
export class LearnerRole implements RoleChecker, End {
  readonly leader: Party;
  readonly #server: CheckedServer;
  readonly #history: HistoryEnd | undefined;
  #wait: Extract<Wait, 'connection' | 'synchronization' | 'leader'> = 'connection';
  #waitingSince: Micros;
  /** When the role began, in the time of the run. Undefined if the clock of the server has changed since. */
  #beganAt: Micros | undefined;
  #failedAttempts = 0;
  /** No limit applies while the learner writes an epoch or its history, because it is not reading its socket. */
  #mayWaitForDisk = false;
  /** Something other than a timeout may end the role. */
  #mayEndEarly = false;
  /** A TRUNC may end the role too, because the log may not reach back to its zxid. */
  #isTruncating = false;
  #leaderEpoch = 0;
  /** A learner that had already accepted the leader's epoch reports −1 as its own (Learner.registerWithLeader). */
  #knewLeaderEpoch = false;
  #logFailure: LogFailure | undefined;
  #hasLostConnection = false;
  /** It has filled its socket, so its thread may be stuck in a write while further packets arrive. */
  #mayReadLate = false;

  constructor(server: CheckedServer, leader: Party, history: HistoryEnd | undefined) {
    this.#server = server;
    this.leader = leader;
    this.#history = history;
    this.#waitingSince = server.now;
    this.#beganAt = server.context.now;
  }

  open(): End {
    this.#begin('synchronization');
    return this;
  }

  onDialFailed(): void {
    this.checkDeadlines();
    this.#failedAttempts++;
  }

  onClockChanged(): void {
    this.#beganAt = undefined;
  }

  /** The learner has accepted the epoch, and reads its socket again. */
  onEpochAccepted(): void {
    this.#mayWaitForDisk = false;
    this.#waitingSince = this.#server.now;
  }

  onNewLeaderAcked(): void {
    this.#begin('leader');
    this.#mayWaitForDisk = this.#isTruncating = false;
  }

  #begin(wait: 'synchronization' | 'leader'): void {
    this.checkDeadlines();
    this.#wait = wait;
    this.#waitingSince = this.#server.now;
  }

  // ---------------------------------------------------------------------------------------- packets

  onRead(packet: Packet): void {
    this.onPartRead();
    if (this.#logFailure !== undefined && !this.#mayReadLate) this.#checkReadWithoutLog(this.#logFailure);
    if (this.#wait === 'leader') return;
    if (packet.type === 'LEADERINFO') this.#onLeaderInfo(epochOf(packet.zxid));
    this.#isTruncating ||= packet.type === 'TRUNC';
    this.#mayWaitForDisk ||=
      packet.type === 'LEADERINFO' || packet.type === 'TRUNC' || packet.type === 'NEWLEADER';
  }

  onPartRead(): void {
    this.checkDeadlines();
    this.#waitingSince = this.#server.now;
  }

  #onLeaderInfo(epoch: number): void {
    const { acceptedEpoch } = this.#server.epochs;
    this.#leaderEpoch = epoch;
    this.#knewLeaderEpoch = epoch === acceptedEpoch;
    this.#mayEndEarly ||= epoch < acceptedEpoch;
  }

  onSent(packet: Packet): void {
    if (this.#wait === 'leader') return;
    const { acceptedEpoch, currentEpoch } = this.#server.epochs;
    if (packet.type === 'FOLLOWERINFO' || packet.type === 'OBSERVERINFO')
      this.#checkReportedEpoch('acceptedEpoch', epochOf(packet.zxid), acceptedEpoch);
    if (packet.type !== 'ACKEPOCH') return;
    this.#checkReportedEpoch('acceptedEpoch', this.#leaderEpoch, acceptedEpoch, true);
    this.#checkReportedEpoch('currentEpoch', packet.currentEpoch, this.#knewLeaderEpoch ? -1 : currentEpoch);
    this.#checkReportedHistory(packet.zxid);
    this.onEpochAccepted();
  }

  #checkReportedEpoch(
    field: 'acceptedEpoch' | 'currentEpoch',
    sent: number,
    due: number,
    isImplied = false,
  ): void {
    const server = this.#server;
    server.expect('one-leader-per-epoch', sent === due || server.mayHave('epochsComeFromTheLog'), () =>
      wrongReport.with({ server: server.party, field, sent: String(sent), due: String(due), isImplied }),
    );
  }

  /** Checks that ACKEPOCH has the zxid of the learner's vote. Observers are exempt, as is 0 after a failed TRUNC. */
  #checkReportedHistory(sent: Zxid): void {
    const server = this.#server;
    const due = this.#history?.zxid;
    if (due === undefined || due < NO_TXNS || sent === NO_TXNS) return;
    server.expect('one-leader-per-epoch', sent === due, () =>
      wrongReport.with({
        server: server.party,
        field: 'last zxid',
        sent: formatZxid(sent),
        due: formatZxid(due),
      }),
    );
  }

  // ---------------------------------------------------------------------------------------- giving up

  onWriteFailed(write: DiskWrite): void {
    const { now, context, party } = this.#server;
    this.#mayEndEarly = true;
    if (write === 'log' && context.servers.isServing(party))
      this.#logFailure ??= { time: now, at: context.now, isNoticed: false };
  }

  /** The learner's thread notices after its next packet that the thread of the log has died. */
  #checkReadWithoutLog(failure: LogFailure): void {
    const server = this.#server;
    if (failure.isNoticed && !server.mayHave('logOutlivesItsRole'))
      server.fail(
        'liveness',
        roleOutlivesLog.with({ server: server.party, role: 'learner', failedAt: failure.at }),
      );
    failure.isNoticed = server.isOverdue(failure.time, micros(0));
  }

  onSocketFull(): void {
    this.#mayReadLate = true;
  }

  onProtocolError(): void {
    this.#mayEndEarly = true;
  }

  /** After a reconfiguration the learner may have another role or leader, so this role may end at once. */
  onReconfigured(): void {
    this.#mayEndEarly = true;
  }

  onClosed(isOwn: boolean): void {
    if (isOwn) return;
    this.onPartRead();
    this.#mayEndEarly = this.#hasLostConnection = true;
  }

  /** Fails if the learner waits longer than its limit. */
  checkDeadlines(): void {
    if (this.#mayWaitForDisk) return;
    const server = this.#server;
    if (this.#hasLostConnection)
      return server.checkInTime('lostLeader', this.#waitingSince, micros(0), this.leader);
    // The timeout of a single attempt is the kernel's, which does not follow a wrong clock of the process.
    // Learner.LeaderConnector gives an attempt the time that is left, in whole milliseconds.
    const isConnecting = this.#wait === 'connection';
    const limit = isConnecting ? this.#longestConnecting : this.#limit;
    if (isConnecting && server.context.now - (this.#beganAt ?? Infinity) <= limit + ROUNDING) return;
    server.checkInTime(this.#wait, this.#waitingSince, limit, this.leader);
  }

  /** The longest time for connecting. In old releases, Learner.connectToLeader limits only each single attempt. */
  get #longestConnecting(): Micros {
    const server = this.#server;
    if (!server.mayHave('connectingOutlastsInitLimit')) return this.#limit;
    return micros(Math.max(this.#limit, MAX_ATTEMPTS * (server.syncLimit + this.#retryDelay)));
  }

  /** Fails if the learner has given up before its limit, and nothing else explains that. */
  onEnded(reason: string): void {
    const server = this.#server;
    this.checkDeadlines();
    if (this.#mayEndEarly || this.#isTruncating) return;
    if (this.#wait === 'connection' && this.#failedAttempts >= MAX_ATTEMPTS) return;
    if (server.mayLoseThread || server.mayHave('epochsComeFromTheLog')) return;
    const limit = micros(this.#limit - (this.#wait === 'connection' ? this.#retryDelay : 0));
    server.checkWaited(this.#wait, this.#waitingSince, limit, reason, this.leader);
  }

  get #limit(): Micros {
    const { syncLimit, initLimit, tick, config } = this.#server;
    if (this.#wait === 'leader') return syncLimit;
    const own = this.#wait === 'connection' ? config.connectToLearnerMasterLimit : 0;
    return own > 0 ? micros(own * tick) : initLimit;
  }

  /** The pause between two attempts to connect. The learner gives up early if its limit would end in that pause. */
  get #retryDelay(): Micros {
    const server = this.#server;
    const old = server.mayHave('learnersRetryAfterASecond') ? OLD_RETRY_DELAY_MS : 0;
    return fromMs(Math.max(old, server.config.leaderConnectDelayDuringRetryMs));
  }
}
