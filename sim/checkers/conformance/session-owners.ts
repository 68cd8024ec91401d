import type { Txn } from '../../../protocol/database/txn.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import type { QuorumPacket } from '../../../protocol/packets.ts';
import { getOrAdd } from '../../kernel/get-or-add.ts';
import type { Party } from '../../trace/party.ts';
import * as rules from './sessions-and-ephemerals.rules.ts';
import type { Violation } from '../rule.ts';
import type { Process } from './process.ts';

interface Moves {
  /** The servers to which the leader has given the session, in order. */
  readonly owners: Party[];
  /** By server: the index of the owner at the time when that server last accepted the client. */
  readonly attached: Map<Party, number>;
  /** By cxid: the requests that have come through a server that the session had left. */
  readonly strays: Map<number, { readonly from: Party; readonly owner: Party }>;
}

/** The leader accepts these from every server. */
const OWNERLESS: ReadonlySet<string> = new Set(['createSession', 'closeSession', 'deleteContainer']);

/** A request is refused as moved if, and only if, another server has taken its session over (SessionTrackerImpl). */
export class SessionOwners {
  readonly #leader: Process;
  readonly #moves = new Map<SessionId, Moves>();
  #hasStrays = false;

  constructor(leader: Process) {
    this.#leader = leader;
  }

  onMoved(session: SessionId, to: Party): void {
    getOrAdd(this.#moves, session, () => ({
      owners: [],
      attached: new Map(),
      strays: new Map(),
    })).owners.push(to);
  }

  onAttached(session: SessionId, server: Party): void {
    const moves = this.#moves.get(session);
    moves?.attached.set(server, moves.owners.length - 1);
  }

  onRefused(sessionId: SessionId, server: Party): void {
    const moves = this.#moves.get(sessionId);
    const isDue =
      moves?.owners.slice(moves.attached.get(server) ?? 0).some((owner) => owner !== server) === true ||
      this.#leader.mayHave('acksOutliveTheirConnection') ||
      this.#leader.mayHave('sessionIdsMayRepeat');
    this.#expect(isDue, sessionId, () => rules.refusedAsMoved.with({ server, sessionId }));
  }

  onRequest(from: Party, { sessionId, cxid, body }: Extract<QuorumPacket, { type: 'REQUEST' }>): void {
    const moves = this.#moves.get(sessionId);
    const owner = moves?.owners.at(-1) ?? from;
    if (owner === from || OWNERLESS.has(body.op)) return;
    moves?.strays.set(cxid, { from, owner });
    this.#hasStrays = true;
  }

  /** `isShared`: several clients have used the session, so a cxid may stand for several requests. */
  onProposed({ sessionId, cxid, zxid, body }: Txn, isShared: (session: SessionId) => boolean): void {
    const strays = this.#hasStrays ? this.#moves.get(sessionId)?.strays : undefined;
    const stray = strays?.get(cxid);
    if (stray === undefined) return;
    strays?.delete(cxid);
    const leader = this.#leader;
    const txns = body.type === 'multi' ? body.txns : [body];
    const isRefused = txns.length === 0 || txns.some(({ type }) => type === 'error');
    this.#expect(
      isRefused || isShared(sessionId) || leader.mayHave('sessionOwnersAreCheckedLate'),
      sessionId,
      () => rules.movedRequestProposed.with({ server: leader.party, sessionId, zxid, ...stray }),
    );
  }

  #expect(isKept: boolean, session: SessionId, violation: () => Violation): void {
    this.#leader.expect('sessions-and-ephemerals', isKept, violation, { sessions: [session] });
  }
}
