import type { Sid } from '../../../protocol/ids.ts';
import { epochOf, LOST_DATA, makeZxid, type Zxid } from '../../../protocol/zxid.ts';
import type { Party } from '../../trace/party.ts';
import * as rules from './one-leader-per-epoch.rules.ts';
import type { History, Server } from './roles.ts';

const PROMISE = 'one-leader-per-epoch';

/** Judges the three quorums of a new leader by the answers that have reached it (Leader.lead). */
export class Discovery {
  /** Undefined until it is fixed. */
  epoch: number | undefined;
  /** A learner has accepted a higher epoch, so the leader may step down. */
  isOvertaken = false;
  readonly #server: Server;
  readonly #history: History | undefined;
  #awaited: rules.Answer = 'FOLLOWERINFO';
  /** By answer and server: whether it must count. Otherwise the trace does not tell, and it may count. */
  readonly #answers: Readonly<Record<rules.Answer, Map<Party, boolean>>>;
  #accepted: number;

  constructor(server: Server, history: History | undefined) {
    const own = (): Map<Party, boolean> => new Map([[server.party, true]]);
    this.#server = server;
    this.#history = history;
    this.#answers = { FOLLOWERINFO: own(), ACKEPOCH: own(), 'ACK of NEWLEADER': own() };
    this.#accepted = server.epochs.acceptedEpoch;
  }

  /** The servers that must count for the quorum that the leader waits for. */
  get answered(): readonly Party[] {
    return [...this.#answers[this.#awaited]].flatMap(([server, counts]) => (counts ? [server] : []));
  }

  /** Returns whether the leader may refuse the learner, because it has a later configuration. */
  onLearnerInfo(
    learner: Party,
    { zxid, configVersion = 0 }: { zxid: Zxid; configVersion?: number | undefined },
  ): boolean {
    const { members } = this.#server;
    const mayBeLater = configVersion > (members?.version ?? 0);
    if (mayBeLater && members !== undefined) return true;
    this.#add('FOLLOWERINFO', learner, !mayBeLater);
    if (this.epoch !== undefined) this.isOvertaken ||= epochOf(zxid) > this.epoch;
    else if (!mayBeLater) this.#accepted = Math.max(this.#accepted, epochOf(zxid));
    return mayBeLater;
  }

  /** Returns whether the leader may refuse the learner, because it is ahead (StateSummary.isMoreRecentThan). */
  onAckEpoch(learner: Party, { zxid, currentEpoch }: { zxid: Zxid; currentEpoch: number }): boolean {
    if (currentEpoch === -1) return false;
    const own = this.#history;
    const isAhead = own && (currentEpoch - own.peerEpoch || zxid - own.zxid) > 0;
    if (isAhead !== true && zxid !== LOST_DATA) this.#add('ACKEPOCH', learner, isAhead === false);
    return isAhead !== false;
  }

  onAckNewLeader(learner: Party, zxid: Zxid): void {
    if (zxid === makeZxid(this.epoch ?? 0, 0)) this.#add('ACK of NEWLEADER', learner, true);
  }

  #add(answer: rules.Answer, learner: Party, mustCount: boolean): void {
    const answers = this.#answers[answer];
    answers.set(learner, mustCount || answers.get(learner) === true);
  }

  onEpochFixed(epoch: number, connecting: readonly Sid[]): void {
    const server = this.#server;
    const accepted = this.#accepted;
    this.epoch = epoch;
    server.expect(PROMISE, epoch > accepted || server.mayHave('epochsComeFromTheLog'), () =>
      rules.epochNotNew.with({ server: server.party, epoch, accepted }),
    );
    this.onQuorum(connecting, 'ACKEPOCH');
  }

  /** The leader says that these servers have given the answer that it waited for. */
  onQuorum(counted: readonly Sid[], next = this.#awaited): void {
    const server = this.#server;
    const answer = this.#awaited;
    const voter = counted.find((sid) => !this.#answers[answer].has(sid));
    this.#awaited = next;
    if (voter !== undefined)
      server.fail(PROMISE, rules.countedWithoutAnswer.with({ server: server.party, voter, answer }), voter);
  }
}
