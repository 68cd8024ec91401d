import { voteValues } from '../../../../model/trace/packet-kinds.ts';
import type { EventOf } from '../../../../model/trace/trace-events.ts';
import { defined } from '../../../../../protocol/assert.ts';
import { formatZxid, nextZxid, NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import { groupBy } from '../../../../kernel/groups.ts';
import { clockTime, type Micros, micros } from '../../../../kernel/time.ts';
import { type Party, type PartyNames, partySid, serverParty } from '../../../../model/trace/party.ts';
import { shortestWait } from '../deadline.ts';
import type { CheckerContext } from '../../state/context.ts';
import { when } from '../../words.ts';
import {
  JOINING,
  type JoiningPacket,
  type RolePeriod,
  type ServerRecord,
  type ServerSteps,
} from './server-steps.ts';
import { listed } from '../../../../kernel/numbers.ts';
import { partyNames } from '../../../../model/plan/party-names.ts';

type Step =
  | 'restart'
  | 'election'
  | 'votes'
  | 'connection'
  | 'disk'
  | JoiningPacket
  | 'ACK'
  | 'COMMIT'
  | 'CommitProcessor'
  | 'nothing';

/** What a server waits for, and at which step of the protocol. */
export interface Wait {
  /** Names the step without its servers and zxids, which change from one attempt to the next. */
  readonly step: Step;
  /** The awaited thing in words, such as `LEADERINFO from zk3`. */
  readonly what: string;
  /** Describes the progress of the servers that should end the wait. */
  readonly facts: string;
}

/** The first packet of JOINING that has not arrived, and when the one before it did. */
interface Gap {
  readonly index: number;
  readonly since: Micros;
}

/** Works out from the trace what a server waits for, who should have sent it, and whether that one has. */
export class ServerWaits {
  readonly #context: CheckerContext;
  readonly #steps: ServerSteps;
  readonly #nameOf: PartyNames;

  constructor(context: CheckerContext, steps: ServerSteps) {
    this.#context = context;
    this.#steps = steps;
    this.#nameOf = partyNames(context.plan);
  }

  /** What the server waits for. Undefined if it serves, unless it leads and has an uncommitted proposal. */
  of(party: Party): Wait | undefined {
    const server = this.#steps.of(party);
    const { down, role } = server;
    if (down !== undefined) return { step: 'restart', what: 'a restart', facts: down };
    if (role === undefined) return this.#inElection(party, server);
    if (role.isStandalone) return standaloneWait(role);
    if (role.leader !== party) return role.isServing ? undefined : this.#asLearner(party, role);
    return role.isServing ? this.#forAcks(party, role) : this.#asLeader(party, server, role);
  }

  /** Why a serving server has applied only the txns up to `applied`. Undefined if its leader has committed no more. */
  forCommit(party: Party, applied: Zxid): Wait | undefined {
    const server = this.#steps.of(party);
    const leader = server.role?.leader;
    const committed = leader === undefined ? NO_TXNS : (this.#steps.of(leader).role?.committed ?? NO_TXNS);
    if (leader === undefined || committed <= applied) return undefined;
    const arrived = leader === party ? committed : server.from(leader).commit;
    return arrived > applied
      ? {
          step: 'CommitProcessor',
          what: 'its own CommitProcessor',
          facts: `it knows that ${formatZxid(arrived)} is committed, but has applied only ${formatZxid(applied)}`,
        }
      : {
          step: 'COMMIT',
          what: `a COMMIT from ${this.#nameOf(leader)}`,
          facts: `${this.#nameOf(leader)} has committed ${formatZxid(committed)}, but has not sent that`,
        };
  }

  // ---------------------------------------------------------------------------------------- election

  #inElection(party: Party, { election, lookingSince }: ServerRecord): Wait {
    if (election === undefined)
      return {
        step: 'election',
        what: 'the start of its election',
        facts: `it has been without a role since ${clockTime(lookingSince)}, and needs only an idle disk for that`,
      };
    const own = `it has cast ${voteText(election, this.#nameOf)}`;
    const others = this.#ofOthers(party, (voter) => this.#voteFact(party, voter, election.since));
    return { step: 'votes', what: 'votes', facts: [own, ...others].join('; ') };
  }

  #voteFact(party: Party, voter: Party, since: Micros): string {
    const other = this.#steps.of(voter);
    if (other.down !== undefined) return 'is down';
    const { vote, voteAt } = this.#steps.of(party).from(voter);
    const { election } = other;
    if (vote === undefined || voteAt < since)
      return `${this.#doing(voter)}, but ${this.#notSent('a vote', since)}${this.#whyNoVote(party, voter, since)}`;
    if (vote.state !== 'LOOKING') return `has answered that ${this.#nameOf(vote.leader)} leads`;
    const sent = `has sent ${voteText({ ...vote, round: vote.electionEpoch }, this.#nameOf)}`;
    if (election === undefined) return `${sent}, and now ${this.#doing(voter)}`;
    if (election.leader === vote.leader && election.round === vote.electionEpoch) return sent;
    return `${sent}, and has changed it to ${voteText(election, this.#nameOf)}, but ${this.#notSent('that', election.at)}`;
  }

  /** Why `voter` has sent no vote. The larger sid opens the connection, and a server with a leader only answers. */
  #whyNoVote(party: Party, voter: Party, since: Micros): string {
    const smaller = Math.min(party, voter);
    const larger = Math.max(party, voter);
    const startedAt = Math.max(this.#steps.of(party).startedAt, this.#steps.of(voter).startedAt);
    const openedAt = this.#steps.of(smaller).from(larger).joining.get('initialMessage') ?? -Infinity;
    const { failure } = this.#steps.of(party).from(voter);
    if (failure !== undefined) return `, and ${this.#nameOf(party)} cannot connect to it (${failure})`;
    if (openedAt < startedAt) return `, and ${this.#nameOf(larger)} has not opened their election connection`;
    return this.#steps.of(voter).from(party).voteAt >= since
      ? `, although it has got the vote of ${this.#nameOf(party)}`
      : `, and has got none from ${this.#nameOf(party)}`;
  }

  // ---------------------------------------------------------------------------------------- joining

  #asLearner(party: Party, role: RolePeriod): Wait {
    const { leader, since } = role;
    const gap = this.#gap(party, leader, since);
    if (gap.index === 0 && !role.isReady) {
      const attempt = role.failure === undefined ? '' : `its last attempt has failed (${role.failure}); `;
      return {
        step: 'connection',
        what: `a connection to ${this.#nameOf(leader)}`,
        facts: `${attempt}${this.#nameOf(leader)} ${this.#doing(leader)}`,
      };
    }
    const next = JOINING.slice(gap.index).find(({ sender }) => sender === 'leader');
    if (next === undefined)
      return { step: 'nothing', what: 'nothing', facts: `UPTODATE has come ${when(gap.since)}` };
    const file = this.#unwrittenFile(party, gap);
    if (file !== undefined) return forDisk(file);
    const isOwnTurn = JOINING[gap.index]?.sender === 'learner';
    return {
      step: next.name,
      what: `${next.name} from ${this.#nameOf(leader)}`,
      facts: `${isOwnTurn ? 'it' : this.#nameOf(leader)} ${this.#turnFact(gap)}`,
    };
  }

  /** The file that a learner has yet to write before it answers. */
  #unwrittenFile(learner: Party, { index }: Gap): string | undefined {
    const { role, acceptedEpoch, currentEpoch } = this.#steps.of(learner);
    const due = JOINING[index]?.name;
    const epoch = role?.epoch ?? 0;
    if (due === 'ACKEPOCH' && acceptedEpoch < epoch) return 'acceptedEpoch';
    return due === 'the ACK of NEWLEADER' && currentEpoch < epoch
      ? 'its history and currentEpoch'
      : undefined;
  }

  #asLeader(party: Party, { acceptedEpoch, currentEpoch }: ServerRecord, role: RolePeriod): Wait {
    if (role.epoch === undefined) {
      const wait = this.#forQuorum(party, role, 'FOLLOWERINFO');
      return role.isReady ? wait : { ...wait, facts: `${wait.facts}; it has written no snapshot as leader` };
    }
    if (acceptedEpoch < role.epoch) return forDisk('acceptedEpoch');
    if (!role.isEpochAcked) return this.#forQuorum(party, role, 'ACKEPOCH');
    return currentEpoch < role.epoch
      ? forDisk('currentEpoch')
      : this.#forQuorum(party, role, 'the ACK of NEWLEADER');
  }

  #forQuorum(leader: Party, { since }: RolePeriod, packet: JoiningPacket): Wait {
    const index = JOINING.findIndex(({ name }) => name === packet);
    const hasSent = (voter: Party): boolean => this.#gap(voter, leader, since).index > index;
    const facts = this.#ofOthers(leader, (voter) => {
      if (hasSent(voter)) return 'has sent it';
      const gap = this.#gap(voter, leader, since);
      const due = defined(JOINING[gap.index], 'a packet that has not arrived');
      if (gap.index === 0) return `${this.#doing(voter)}, and ${this.#notSent(due.name, since)}`;
      return due.sender === 'learner' ? this.#turnFact(gap) : `waits for its ${due.name}`;
    });
    return { step: packet, what: `${packet} from a quorum`, facts: this.#withQuorum(leader, facts, hasSent) };
  }

  #gap(learner: Party, leader: Party, roleSince: Micros): Gap {
    let since = roleSince;
    for (const [index, { name, sender }] of JOINING.entries()) {
      const [from, to] = sender === 'learner' ? [learner, leader] : [leader, learner];
      const at = this.#steps.of(to).from(from).joining.get(name) ?? micros(-Infinity);
      if (at < since) return { index, since };
      since = at;
    }
    return { index: JOINING.length, since };
  }

  /** Describes the server whose turn it is to send a packet. */
  #turnFact({ index, since }: Gap): string {
    const before = JOINING[index - 1];
    const due = defined(JOINING[index], 'a packet that has not arrived');
    const did =
      before === undefined
        ? 'is connected'
        : `has ${before.sender === due.sender ? 'sent' : 'got'} ${before.name}`;
    return `${did}, but ${this.#notSent(due.name, since)}`;
  }

  // ---------------------------------------------------------------------------------------- broadcast

  #forAcks(leader: Party, { proposed, committed, epoch = 0 }: RolePeriod): Wait | undefined {
    if (proposed <= committed) return undefined;
    const { log, disks } = this.#context;
    const zxid = committed === NO_TXNS ? log.firstOf(epoch) : nextZxid(committed);
    const hasSent = (voter: Party): boolean => this.#steps.of(leader).from(voter).ack >= zxid;
    const facts = this.#ofOthers(leader, (voter) => {
      const other = this.#steps.of(voter);
      if (hasSent(voter)) return 'has sent it';
      if (other.role?.leader !== leader) return this.#doing(voter);
      if (other.from(leader).proposal < zxid) return 'waits for its PROPOSAL';
      return disks.of(voter) < zxid
        ? 'has got the PROPOSAL, but has not flushed it'
        : 'has flushed it, but has not sent the ACK';
    });
    const what = `the ACK of ${formatZxid(zxid)} from a quorum`;
    return disks.of(leader) < zxid
      ? { step: 'ACK', what, facts: [...facts, 'it has not flushed that txn itself'].join('; ') }
      : { step: 'ACK', what, facts: this.#withQuorum(leader, facts, hasSent) };
  }

  // ---------------------------------------------------------------------------------------- words

  /** One fact about each of the other voters that a server knows. Voters with the same fact are named together. */
  #ofOthers(party: Party, factOf: (voter: Party) => string): readonly string[] {
    const byFact = groupBy(this.#otherVoters(party), factOf);
    return [...byFact].map(([fact, voters]) =>
      voters.length === 1
        ? `${voters.map(this.#nameOf).join()} ${fact}`
        : `each of ${listed(voters.map(this.#nameOf))} ${fact}`,
    );
  }

  #otherVoters(party: Party): readonly Party[] {
    const known = new Set(this.#context.quorums.votersKnownTo(party).map(serverParty));
    return [...known].filter((voter) => voter !== party);
  }

  #withQuorum(leader: Party, facts: readonly string[], hasSent: (voter: Party) => boolean): string {
    const senders = [leader, ...this.#otherVoters(leader).filter(hasSent)].map(partySid);
    const isQuorum = this.#context.quorums.canLead(senders, leader);
    return [...facts, ...(isQuorum ? ['that is a quorum already'] : [])].join('; ');
  }

  #doing(party: Party): string {
    const { down, role } = this.#steps.of(party);
    if (down !== undefined) return 'is down';
    if (role === undefined) return 'looks for a leader';
    return role.leader === party ? 'leads' : `follows ${this.#nameOf(role.leader)}`;
  }

  /** Says that an overdue packet was not sent. Only runs in which no packet took `shortestWait` are judged. */
  #notSent(what: string, dueSince: Micros): string {
    return this.#context.now - dueSince > shortestWait(this.#context.plan)
      ? `has not sent ${what}`
      : `${what} has not come yet`;
  }
}

/** A standalone server waits only for its disk. */
function standaloneWait({ isServing, proposed, committed }: RolePeriod): Wait | undefined {
  if (!isServing) return forDisk('the snapshot with which it starts');
  return proposed > committed ? forDisk(`its log up to ${formatZxid(proposed)}`) : undefined;
}

const forDisk = (file: string): Wait => ({
  step: 'disk',
  what: 'its disk',
  facts: `it has not written ${file}`,
});

/** An observer has no vote until it hears one. The sid is negative then. */
const voteText = (vote: Omit<EventOf<'voteChanged'>, 'type'>, nameOf: PartyNames): string =>
  vote.leader < 0
    ? `a vote for nobody in round ${vote.round}`
    : `a vote for ${nameOf(vote.leader)} ${voteValues(vote)}`;
