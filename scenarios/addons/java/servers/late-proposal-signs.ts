/** The sign of ZABSIM-55: the PrepRequestProcessor of an ended role proposes its last request in a later role. */
import { epochOf, makeZxid, nextZxid, type Zxid } from '../../../../protocol/zxid.ts';
import type { Party } from '../../../../sim/model/trace/party.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { HOLE, type Sign, WRONG_TREE } from './sign-scopes.ts';

const ISSUE = 'ZABSIM-55';

/** A follower expects the COMMIT of that txn first. Its log has the txn, so its next tree has it too. */
const OF_FOLLOWER: readonly Sign[] = [
  [ISSUE, /but next pending txn/, 'untilRoleEnds'],
  [ISSUE, WRONG_TREE, 'untilSnap'],
  [ISSUE, HOLE, 'untilSnap'],
];

/** What one process has done as a leader. */
interface Leading {
  /** The next zxid of its present role, once it is established. */
  next: Zxid | undefined;
  /** By epoch: the next zxid of each ended role, or undefined if that role has made its late proposal. */
  readonly ended: Map<number, Zxid | undefined>;
}

export class LateProposalSigns {
  readonly #initialCounter: number;
  readonly #processes = new Map<Party, Leading>();
  readonly #late = new Set<Zxid>();
  #hasOtherCause = false;

  constructor(initialCounter: number) {
    this.#initialCounter = initialCounter;
  }

  /** The thread has taken only one request. So a leader with any other txn of an ended epoch has a bug of its own. */
  refutes(issue: string): boolean {
    return issue === ISSUE && this.#hasOtherCause;
  }

  signsIn(party: Party, event: TraceEvent): readonly Sign[] {
    if (event.type === 'delivered')
      return event.packet.type === 'PROPOSAL' && this.#late.has(event.packet.txn.zxid) ? OF_FOLLOWER : [];
    if (event.type === 'started') this.#processes.delete(party);
    else if (event.type === 'established')
      this.#of(party).next = nextZxid(makeZxid(event.epoch, this.#initialCounter));
    else if (event.type === 'state') endRole(this.#of(party));
    else if (event.type === 'proposed') this.#onProposed(this.#of(party), event.txn.zxid);
    return [];
  }

  #onProposed(leading: Leading, zxid: Zxid): void {
    const epoch = epochOf(zxid);
    if (!leading.ended.has(epoch)) {
      leading.next = nextZxid(zxid);
      return;
    }
    if (leading.ended.get(epoch) === zxid) this.#late.add(zxid);
    else this.#hasOtherCause = true;
    leading.ended.set(epoch, undefined);
  }

  #of(party: Party): Leading {
    return this.#processes.getOrInsertComputed(party, () => ({ next: undefined, ended: new Map() }));
  }
}

function endRole(leading: Leading): void {
  if (leading.next !== undefined) leading.ended.set(epochOf(leading.next), leading.next);
  leading.next = undefined;
}
