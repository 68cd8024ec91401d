/** For whom a sign holds, and until when. Without these limits, one known defect would excuse every later bug. */
import type { SessionId } from '../../../../protocol/ids.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import { isServer, type Party, serverParty } from '../../../../sim/model/trace/party.ts';
import type { PromiseResult } from '../../../../sim/model/trace/result.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';

type Holder = Party | SessionId;

/** The event of its holder that ends a sign. A session that was refused never comes back, so it needs none. */
type End =
  | 'untilSnap'
  | 'untilNewRole'
  | 'untilRoleEnds'
  | 'untilServing'
  | 'untilAcceptedEpoch'
  | 'untilFlush'
  | 'forThatSession';

/**
 * A defect has struck, and explains failures with such a shape. By default, it holds only at that moment, and for the
 * party whose event has shown it.
 */
export type Sign = readonly [issue: string, shape: RegExp, end?: End, holder?: Holder];

export type ScopedFailure = Pick<PromiseResult, 'shape' | 'atMs' | 'concerns'>;

export const isOfTestSnapshot = ({ shape = '' }: ScopedFailure): boolean =>
  shape.includes('/trial-snapshot-');

/** A server that is stuck can keep all others from serving, so a sign with these shapes holds whoever is accused. */
export const UNSETTLED = /\/(no-write|no-leader|not-serving)/;
/** The shapes of the failures by which a server with a wrong tree is first noticed. */
export const WRONG_TREE =
  /\/(digests-differ|digest-unlike-txn|delivered-out-of-order|trees-differ|(serves|would-restore)-other-state|impossible-txn|wrong-(read|reply|txn))/;

/** A server finds a gap between two txns that it has applied or replayed. */
export const HOLE = /cached out of order/;

export const appliedAgain = (issue: string): readonly Sign[] => [
  [issue, /\/delivered-uncommitted/],
  [issue, WRONG_TREE, 'untilSnap'],
];

/** These failures are in a txn itself, so they also concern the leader at the time of its proposal. */
const OF_TXN =
  /\/(impossible-txn|wrong-(reply|txn)|txn-has-wrong-digest|digest-unlike-txn|requests-reordered|unexplained-answer)/;

interface Moment {
  readonly holder: Holder;
  readonly ms: number;
}

interface Scope extends Moment {
  readonly issue: string;
  readonly shape: RegExp;
  readonly end: End | undefined;
  untilMs: number;
}

export class SignScopes {
  readonly #scopes: Scope[] = [];
  /** The scopes that have not ended. */
  readonly #open = new Map<Holder, readonly Scope[]>();
  /** For each learner, the damage in the tree that its leader has last offered. */
  readonly #offered = new Map<Party, readonly Scope[]>();
  readonly #proposers = new Map<Zxid, Moment>();
  /** For each client, the servers to which it has connected. */
  readonly #connections = new Map<Party, Moment[]>();

  add(ms: number, party: Party, [issue, shape, end, holder = party]: Sign): void {
    const open = this.#openOf(holder);
    if (open.some((scope) => scope.issue === issue && scope.shape.source === shape.source)) return;
    const scope = { issue, shape, end, holder, ms, untilMs: end === undefined ? ms : Infinity };
    this.#scopes.push(scope);
    if (end !== undefined) this.#open.set(holder, [...open, scope]);
  }

  follow(ms: number, party: Party, event: TraceEvent): void {
    const end = endIn(event);
    if (end !== undefined) this.#close(ms, party, end);
    if (event.type === 'proposed') this.#proposers.set(event.txn.zxid, { holder: party, ms });
    else if (event.type === 'delivered' && event.packet.type === 'connectRequest')
      this.#connections.getOrInsertComputed(event.from, () => []).push({ holder: party, ms });
    else if (event.type === 'syncDecision') {
      const damage = this.#openOf(party).filter((scope) => scope.end === 'untilSnap');
      this.#offered.set(serverParty(event.learner), damage);
    } else if (event.type === 'snapshotInstalled')
      for (const { issue, shape } of this.#offered.get(party) ?? [])
        this.add(ms, party, [issue, shape, 'untilSnap']);
  }

  issuesOf(failure: ScopedFailure): readonly string[] {
    return this.#scopesOf(failure).map(({ issue }) => issue);
  }

  /** The servers that can have caused the failure. Of two that differ, it is the one with a sign of these defects. */
  serversOf(failure: ScopedFailure, issues: readonly string[]): readonly Party[] {
    const signed = serversIn(this.#scopesOf(failure).filter(({ issue }) => issues.includes(issue)));
    return signed.length > 0 ? signed : serversIn(this.#momentsOf(failure));
  }

  #scopesOf(failure: ScopedFailure): readonly Scope[] {
    const { shape = '', atMs = Infinity } = failure;
    const moments = this.#momentsOf(failure);
    // A failure such as a missing quorum accuses nobody.
    const isOfAll = moments.length === 0;
    const holds = (scope: Scope): boolean =>
      isOfAll || scope.shape === UNSETTLED
        ? covers(scope, atMs)
        : moments.some(({ holder, ms }) => holder === scope.holder && covers(scope, ms));
    return this.#scopes.filter((scope) => scope.shape.test(shape) && holds(scope));
  }

  /** Who can have caused the failure, and when. */
  #momentsOf({ shape = '', atMs = Infinity, concerns }: ScopedFailure): readonly Moment[] {
    const { parties = [], sessions = [], zxids = [] } = concerns ?? {};
    const servers = parties.flatMap(
      (client) => this.#connections.get(client)?.findLast(({ ms }) => ms <= atMs)?.holder ?? [],
    );
    const proposers = OF_TXN.test(shape) ? zxids.flatMap((zxid) => this.#proposers.get(zxid) ?? []) : [];
    return [...[...parties, ...servers, ...sessions].map((holder) => ({ holder, ms: atMs })), ...proposers];
  }

  #openOf(holder: Holder): readonly Scope[] {
    return this.#open.get(holder) ?? [];
  }

  #close(ms: number, server: Party, end: End): void {
    const open = this.#openOf(server);
    for (const scope of open) if (scope.end === end) scope.untilMs = ms;
    this.#open.set(
      server,
      open.filter((scope) => scope.end !== end),
    );
  }
}

const serversIn = (moments: readonly Moment[]): readonly Party[] =>
  moments.flatMap(({ holder }) => (typeof holder === 'number' && isServer(holder) ? [holder] : []));

const covers = (scope: Scope, ms: number): boolean => scope.ms <= ms && ms <= scope.untilMs;

function endIn(event: TraceEvent): End | undefined {
  if (event.type === 'snapshotInstalled') return 'untilSnap';
  if (event.type === 'logFlushed') return 'untilFlush';
  if (event.type === 'serving') return 'untilServing';
  if (event.type === 'state') return event.from === 'LOOKING' ? 'untilNewRole' : 'untilRoleEnds';
  if (event.type === 'crashed' || event.type === 'exited') return 'untilRoleEnds';
  return event.type === 'epochWritten' && event.file === 'acceptedEpoch' ? 'untilAcceptedEpoch' : undefined;
}
