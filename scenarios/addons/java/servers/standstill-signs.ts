/** The signs of the defects that keep a healthy quorum from serving. They explain only `majority-serves`. */
import type { Notification, ServerState } from '../../../../protocol/packets.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import { initialConfiguration } from '../../../../protocol/membership.ts';
import { callOf } from '../../../../sim/model/catalogues/call-faults.ts';
import { definitionOf } from '../../../../sim/model/catalogues/fault-kinds.ts';
import { MAJORITY_PROMISE } from '../../../../sim/judge/checkers/promise-names.ts';
import { attemptsFor, attemptsMs } from '../../../../sim/judge/checkers/recovery/majority-serves.ts';
import { isOfCall } from '../../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { isServer, type Party, partySid, serverParty } from '../../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import type { ScopedFailure } from './sign-scopes.ts';

/** One lost election may be bad luck, and a second one its consequence. */
const MIN_WINS = 3;
/** However short its ticks are, a follower of 3.4 tries five times to connect, with pauses of a second. */
const CONNECTING_MS = 5000;

const TYPES = new Set<TraceEvent['type']>([
  'started',
  'crashed',
  'exited',
  'state',
  'serving',
  'stoppedServing',
  'roundStarted',
  'voteChanged',
  'elected',
  'fault',
  'faultEnded',
]);

/** A standstill has no single moment, so the events are kept, and are read up to the failure. */
export class StandstillSigns {
  readonly #plan: RunPlan;
  readonly #events: (readonly [ms: number, party: Party, event: TraceEvent])[] = [];

  constructor(plan: RunPlan) {
    this.#plan = plan;
  }

  follow(ms: number, party: Party, event: TraceEvent): void {
    const isVote = event.type === 'delivered' && event.packet.type === 'notification';
    if (isVote || TYPES.has(event.type)) this.#events.push([ms, party, event]);
  }

  defectsOf({ shape = '', atMs = Infinity }: ScopedFailure): readonly string[] {
    if (!shape.startsWith(`${MAJORITY_PROMISE}/`) || shape.includes('/nothing-committed')) return [];
    const ensemble = new Ensemble(this.#plan, atMs);
    // With `endsEarly`, all faults end at the very time of the failure.
    for (const record of this.#events) if (record[0] < atMs) ensemble.follow(...record);
    if (ensemble.hasSteadyLeader) return ensemble.areAllShortOfVotes ? ['ZABSIM-51'] : [];
    if (ensemble.followsHungLeader) return ['ZABSIM-49'];
    // Only the checker knows who is healthy. A healthy server that fails as the leader has another bug.
    return shape.includes('isWinnerSick') && ensemble.repeatsItsChoice ? ['ZABSIM-50'] : [];
  }
}

/** A process of a server. */
interface Peer {
  state: ServerState;
  /** Since when it has had that state, and has served or not served. */
  sinceMs: number;
  isServing: boolean;
  /** By sender: the last vote that it has got in its present election. */
  readonly votes: Map<Party, Notification>;
}

/** What a server has done since the last leader that has lasted. */
interface Candidate {
  /** How often it has voted for itself, and when it last did. */
  candidacies: number;
  lastStoodMs: number;
  /** By voter: how often that other server has chosen it. */
  readonly wins: Map<Party, number>;
  lastWinMs: number;
}

/** The servers at the time of a failure. */
class Ensemble {
  readonly #plan: RunPlan;
  readonly #nowMs: number;
  /** initLimit + syncLimit ticks. */
  readonly #attemptMs: number;
  readonly #peers = new Map<Party, Peer>();
  readonly #candidates = new Map<Party, Candidate>();
  /** The faults that have not ended. */
  readonly #faults: EventOf<'fault'>[] = [];
  /** The servers of the last `healOnly`. */
  #healed: readonly Party[] | undefined;

  constructor(plan: RunPlan, nowMs: number) {
    this.#plan = plan;
    this.#nowMs = nowMs;
    this.#attemptMs = attemptsMs(plan, 0) / attemptsFor(0);
  }

  follow(ms: number, party: Party, event: TraceEvent): void {
    if (event.type === 'fault' || event.type === 'faultEnded') return this.#onFault(event);
    if (!isServer(party)) return;
    const peer = this.#peers.get(party);
    if (event.type === 'delivered') {
      if (event.packet.type === 'notification') peer?.votes.set(event.from, event.packet);
    } else if (event.type === 'roundStarted') peer?.votes.clear();
    else if (event.type === 'voteChanged') this.#onVote(ms, party, serverParty(event.leader));
    else if (event.type === 'elected') this.#onChoice(ms, party, serverParty(event.leader));
    else this.#onChange(ms, party, event);
  }

  get hasSteadyLeader(): boolean {
    return [...this.#peers.values()].some((peer) => this.#hasLasted(peer, this.#nowMs));
  }

  /** A leader with a disk fault has neither served nor given up, and a server that had left it has joined it again. */
  get followsHungLeader(): boolean {
    return [...this.#peers].some(([leader, { state, isServing, sinceMs }]) => {
      const hasSlowDisk = this.#faultsOf(leader).some((fault) => this.#isOfDisk(fault));
      const { lastWinMs } = this.#candidate(leader);
      const isJoinedLate = lastWinMs - sinceMs > this.#attemptMs && this.#isRecent(lastWinMs);
      return state === 'LEADING' && !isServing && hasSlowDisk && isJoinedLate;
    });
  }

  /** The server with the most wins stands in one election after another, and still wins them. */
  get repeatsItsChoice(): boolean {
    const winsOf = ({ wins }: Candidate): number => Math.max(0, ...wins.values());
    const [winner] = [...this.#candidates.values()].toSorted((a, b) => winsOf(b) - winsOf(a));
    if (winner === undefined) return false;
    const { candidacies, lastStoodMs, lastWinMs } = winner;
    return (
      Math.min(winsOf(winner), candidacies) >= MIN_WINS && this.#isRecent(Math.min(lastStoodMs, lastWinMs))
    );
  }

  /** The sign must hold for each server that is left out, because another bug could hide behind the first one. */
  get areAllShortOfVotes(): boolean {
    const absent = [...this.#peers].filter(
      ([server, { isServing }]) => !isServing && (this.#healed?.includes(server) ?? true),
    );
    return absent.length > 0 && absent.every(([server, peer]) => this.#isShortOfVotes(server, peer));
  }

  /** The leader has answered, but no quorum has, and a fault strikes each follower that has not. */
  #isShortOfVotes(server: Party, { state, votes }: Peer): boolean {
    const [leader] = [...this.#peers].find(([, peer]) => this.#hasLasted(peer, this.#nowMs)) ?? [];
    if (state !== 'LOOKING' || leader === undefined || votes.get(leader)?.state !== 'LEADING') return false;
    const naming = [...votes].flatMap(([from, vote]) =>
      vote.state !== 'LOOKING' && serverParty(vote.leader) === leader ? from : [],
    );
    const silent = [...this.#peers].filter(
      ([other, peer]) => other !== server && peer.state === 'FOLLOWING' && !naming.includes(other),
    );
    const verifier = createVerifier(initialConfiguration(this.#plan.ensemble));
    return (
      !verifier.containsQuorum(new Set(naming.map(partySid))) &&
      silent.every(([other]) => this.#faultsOf(other).length > 0)
    );
  }

  #isOfDisk({ kind, text }: EventOf<'fault'>): boolean {
    const fault = this.#plan.timeline.find((entry) => entry.text === text)?.fault;
    return fault !== undefined && isOfCall(fault)
      ? callOf(fault.call).to === 'file'
      : definitionOf(kind).actsOn === 'disk';
  }

  #onFault(event: EventOf<'fault' | 'faultEnded'>): void {
    const { lasts, effect } = definitionOf(event.kind);
    if (event.type === 'faultEnded') {
      const index = this.#faults.findIndex(({ text }) => text === event.text);
      if (index >= 0) this.#faults.splice(index, 1);
    } else if (event.kind === 'healOnly') this.#healed = event.struck;
    else if (lasts !== 'never' && effect !== 'repairs') this.#faults.push(event);
  }

  #onVote(ms: number, voter: Party, leader: Party): void {
    if (voter !== leader) return;
    const candidate = this.#candidate(leader);
    candidate.candidacies++;
    candidate.lastStoodMs = ms;
  }

  #onChoice(ms: number, voter: Party, leader: Party): void {
    if (voter === leader) return;
    const candidate = this.#candidate(leader);
    candidate.wins.set(voter, (candidate.wins.get(voter) ?? 0) + 1);
    candidate.lastWinMs = ms;
  }

  #onChange(ms: number, server: Party, event: TraceEvent): void {
    const before = this.#peers.get(server);
    if (before !== undefined && this.#hasLasted(before, ms)) this.#candidates.clear();
    if (event.type === 'crashed' || event.type === 'exited') return void this.#peers.delete(server);
    const state = event.type === 'state' ? event.to : (before?.state ?? 'LOOKING');
    this.#peers.set(server, { state, sinceMs: ms, isServing: event.type === 'serving', votes: new Map() });
  }

  #hasLasted({ state, isServing, sinceMs }: Peer, ms: number): boolean {
    return state === 'LEADING' && isServing && ms - sinceMs >= this.#attemptMs;
  }

  /** Servers that have stopped electing are stuck for another reason. A follower may wait twice for initLimit. */
  #isRecent(ms: number): boolean {
    return this.#nowMs - ms <= 2 * this.#attemptMs + CONNECTING_MS;
  }

  #faultsOf(server: Party): readonly EventOf<'fault'>[] {
    return this.#faults.filter(({ struck }) => struck.includes(server));
  }

  #candidate(server: Party): Candidate {
    return this.#candidates.getOrInsertComputed(server, () => ({
      candidacies: 0,
      lastStoodMs: -Infinity,
      wins: new Map(),
      lastWinMs: -Infinity,
    }));
  }
}
