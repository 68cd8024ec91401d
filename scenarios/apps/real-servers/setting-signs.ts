/** The signs of defects that need a setting which only real servers have: SASL between them, or an observer master. */
import type { Zxid } from '../../../protocol/zxid.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { type Party, partySid, serverParty } from '../../../sim/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../sim/trace/trace-events.ts';
import { appliedAgain, type Failure, type Sign } from './sign-scopes.ts';
import type { TracedServer } from './traced-server.ts';

export class SettingSigns {
  readonly #plan: RunPlan;
  readonly #server: (party: Party) => TracedServer;
  /** The servers that have logged in to one with a higher id, which then has to call back. */
  readonly #awaitingCall = new Set<Party>();
  readonly #haveElected = new Set<Party>();
  /** For each observer, the last txn of its synchronization by a follower, and whether the first INFORM has it too. */
  readonly #endOfSync = new Map<Party, { readonly zxid: Zxid; isOpen: boolean; isRepeated: boolean }>();

  constructor(plan: RunPlan, server: (party: Party) => TracedServer) {
    this.#plan = plan;
    this.#server = server;
  }

  signsIn(party: Party, event: TraceEvent): readonly Sign[] {
    if (event.type === 'delivered') this.#onPacket(party, event);
    if (event.type === 'elected') {
      this.#haveElected.add(party);
      this.#endOfSync.delete(party);
    }
    if (event.type !== 'applied') return [];
    const end = this.#endOfSync.get(party);
    const isAgain =
      end?.isRepeated === true && end.zxid === event.txn.zxid && this.#server(party).tree === end.zxid;
    return isAgain ? appliedAgain('ZABSIM-46') : [];
  }

  #onPacket(party: Party, { from, packet }: EventOf<'delivered'>): void {
    if (packet.type === 'handshake' && packet.protocol === 'sasl' && partySid(from) < partySid(party))
      this.#awaitingCall.add(from);
    // Follower.processPacket commits a txn, and only then calls ObserverMaster.proposalCommitted.
    if ((packet.type === 'SNAP' || packet.type === 'DIFF') && this.#server(from).role === 'FOLLOWING')
      this.#endOfSync.set(party, { zxid: packet.zxid, isOpen: true, isRepeated: false });
    const end = this.#endOfSync.get(party);
    if (packet.type !== 'INFORM' || end?.isOpen !== true) return;
    end.isOpen = false;
    end.isRepeated = packet.txn.zxid === end.zxid;
  }

  /** QuorumCnxManager.startConnection logs in only to a server of its view, which at first had only the voters. */
  *whyStuck(party: Party, { shape = '' }: Failure): Iterable<string> {
    if (!shape.includes('/not-serving(up')) return;
    if (!this.#awaitingCall.has(party) || this.#haveElected.has(party)) return;
    const spec = this.#plan.ensemble.servers.find(({ sid }) => serverParty(sid) === party);
    if (spec?.joins === true) yield 'ZABSIM-45';
    else if (spec?.learnerType === 'OBSERVER') yield 'ZOOKEEPER-4886';
  }
}
