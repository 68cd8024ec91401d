import type { RequestBody } from '../../../protocol/client-packets.ts';
import { hasFailed, type Txn, type TxnBody } from '../../../protocol/database/txn.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import { CommittedLog } from '../../judge/checkers/state/committed-log.ts';
import { type EventHandlers, TraceReader } from '../../judge/checkers/trace-reader.ts';
import type { Micros } from '../../kernel/time.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import { probeParty } from '../../model/plan/probe-plan.ts';
import { isNarrated } from '../../model/trace/event-kinds.ts';
import { partyNames } from '../../model/plan/party-names.ts';
import { isClient, isExtraSlot, type Party, processOf, type PartyNames } from '../../model/trace/party.ts';
import { StatementNumbers } from '../../model/trace/statements.ts';
import type { EventOf, TraceEvent } from '../../model/trace/trace-events.ts';
import { eventOfProcess } from '../../model/trace/trace.ts';
import { pathsIn } from './scope.ts';

/** An operation of a client, with everything that the whole run shows about it. */
export interface ClientCall {
  /** The session slot: a process has one party for each of its sessions. A `HistoryFact` names the process. */
  readonly party: Party;
  readonly body: RequestBody;
  readonly invokedAt: Micros;
  /** The position of its `invoked` event in the trace. */
  readonly index: number;
  /** The source location, if the plan records it. */
  readonly location: string | undefined;
  session: SessionId | undefined;
  answer?: EventOf<'answered'>;
  /** When the call was answered, or when its client crashed. */
  endedAt?: Micros;
  /** The position in the trace of the event that ended it. */
  endIndex?: number;
  /** The txn of this call that was proposed, and has not been committed. */
  uncommitted?: Zxid | undefined;
  /** A committed txn of this call has changed a znode. */
  hasChanged?: true;
  /** The outcome of this call has been recorded. */
  hasOutcome?: true;
}

interface FactBase {
  readonly at: Micros;
  /** The position of its event in the trace. It orders the facts that have the same time. */
  readonly index: number;
  readonly party: Party;
  readonly paths: readonly string[];
  readonly session: SessionId | undefined;
  readonly call?: ClientCall | undefined;
}

/** The effect of a txn on one znode, at the time of its commit. */
export interface ZnodeChange extends FactBase {
  readonly kind: 'change';
  readonly verb: 'created' | 'changed' | 'deleted';
  readonly path: string;
  readonly zxid: Zxid;
  readonly txn: TxnBody;
  readonly isExpiry: boolean;
  /** The leader's event that committed the txn. A new leader commits the txns it inherited by becoming established. */
  readonly commit: { readonly event: 'committed' | 'established'; readonly party: Party };
}

/**
 * A call that changed nothing, at the time of its end. A refused write has the time at which its error was committed.
 */
interface CallOutcome extends FactBase {
  readonly kind: 'outcome';
  readonly call: ClientCall;
}

/** The start of a call. */
interface CallStart extends FactBase {
  readonly kind: 'request';
  readonly call: ClientCall;
}

/** A fault, a watch event, or another event of a client that the narration of a run includes. */
interface ClientEventFact extends FactBase {
  readonly kind: 'event';
  readonly event: TraceEvent;
  /** The source location of a statement such as `enter`, if the plan records it. */
  readonly location?: string | undefined;
}

/** A new leader lacks committed txns. */
interface Rollback extends FactBase {
  readonly kind: 'rollback';
}

export type HistoryFact = ZnodeChange | CallStart | CallOutcome | ClientEventFact | Rollback;

/**
 * Collects the znode history of a run: what clients did to znodes. Changes come from committed txns and not from
 * answers, so they include the changes that no client has heard of.
 */
export class ZnodeHistory extends TraceReader {
  readonly handlers: EventHandlers = {
    invoked: (party, { op, body }, invokedAt) => {
      const location = this.#locations.get(`${this.nameOf(party)} ${op}`);
      const call = {
        party,
        body,
        invokedAt,
        index: this.#index,
        location,
        session: this.#sessions.get(party),
      };
      this.calls.push(call);
      this.#open.getOrInsertComputed(party, () => new Map<number, ClientCall>()).set(op, call);
      this.#undelivered.getOrInsertComputed(party, () => new Set<ClientCall>()).add(call);
    },
    delivered: (_server, { from, packet }) => {
      if (packet.type !== 'request') return;
      for (const call of this.#undelivered.get(from) ?? [])
        if (call.body === packet.body) return this.#onSent(call, packet.xid);
    },
    answered: (party, answer, at) => {
      const call = this.#open.get(party)?.get(answer.op);
      if (call === undefined) return;
      this.#open.get(party)?.delete(answer.op);
      call.answer = answer;
      // A request may still reach the server after its client has given it up.
      if (answer.sent) this.#onSent(call, answer.xid);
      else this.#undelivered.get(party)?.delete(call);
      this.#end(call, at);
    },
    keeperState: (party, { state, sessionId }) => {
      if (!isConnected(state)) return;
      this.#sessions.set(party, sessionId);
      if (isExtraSlot(party)) this.#withSlots.add(processOf(party));
      if (!this.#owners.has(sessionId)) this.#owners.set(sessionId, party);
      for (const call of this.#open.get(party)?.values() ?? []) call.session = sessionId;
    },
    crashed: (party, _event, at) => {
      for (const call of this.#open.get(party)?.values() ?? []) this.#end(call, at);
      this.#open.delete(party);
      this.#sessions.delete(party);
    },
    started: (party) => void this.#undelivered.delete(party),
    sessionExpired: (_leader, { sessionId }) => void this.#expired.add(sessionId),
    proposed: (_leader, { txn }) => {
      // The call is looked up at the proposal, because some libraries reuse their xids on the next connection.
      const call = this.#sent.get(`${txn.sessionId} ${txn.cxid}`);
      this.#proposals.set(txn.zxid, { txn, call });
      if (call !== undefined) call.uncommitted = txn.zxid;
    },
    committed: (leader, { zxid }, at) => this.#commit(zxid, { event: 'committed', party: leader }, at),
    established: (party, _event, at) => {
      for (const { zxid } of this.#log.added) this.#commit(zxid, { event: 'established', party }, at);
      if (this.#log.change === 'txnMissing')
        this.#facts.push({ kind: 'rollback', at, index: this.#index, party, paths: [], session: undefined });
    },
  };
  readonly knowsSeats = true;
  readonly plan: RunPlan;
  readonly nameOf: PartyNames;
  /** The folder that all source locations share, and that they therefore leave out. */
  readonly folder: string;
  /** All calls, in the order of their invocation. */
  readonly calls: ClientCall[] = [];
  /** Source locations, by the name of the client and the number of its operation or statement. */
  readonly #locations = new Map<string, string>();
  readonly #statements = new StatementNumbers();
  readonly #probe: Party;
  readonly #log: CommittedLog;
  readonly #facts: HistoryFact[] = [];
  readonly #open = new Map<Party, Map<number, ClientCall>>();
  readonly #undelivered = new Map<Party, Set<ClientCall>>();
  /** The calls that were sent to a server, by session and xid. */
  readonly #sent = new Map<string, ClientCall>();
  readonly #proposals = new Map<Zxid, { readonly txn: Txn; readonly call: ClientCall | undefined }>();
  readonly #sessions = new Map<Party, SessionId>();
  readonly #withSlots = new Set<Party>();
  readonly #owners = new Map<SessionId, Party>();
  readonly #expired = new Set<SessionId>();
  /** The position in the trace of the event that's being read. */
  #index = -1;

  constructor(plan: RunPlan) {
    super();
    this.plan = plan;
    this.nameOf = partyNames(plan);
    this.#probe = probeParty(plan);
    this.#log = new CommittedLog(plan.ensemble.initialCounter);
    const byClient = Object.entries(plan.places ?? {});
    this.folder = commonFolder(byClient.flatMap(([, operations]) => Object.keys(operations)));
    for (const [client, operations] of byClient)
      for (const [location, ops] of Object.entries(operations))
        for (const op of ops) this.#locations.set(`${client} ${op}`, location.slice(this.folder.length));
  }

  /** All facts except those of Zabsim's own client, oldest first. A call that changed a znode is only that change. */
  get facts(): readonly HistoryFact[] {
    return this.#facts
      .filter(
        ({ kind, call, party }) => party !== this.#probe && (kind !== 'outcome' || call.hasChanged !== true),
      )
      .map((fact) => (isExtraSlot(fact.party) ? { ...fact, party: processOf(fact.party) } : fact));
  }

  override onEvent(at: Micros, party: Party, event: TraceEvent): void {
    this.#index++;
    this.#log.onEvent(at, party, event);
    super.onEvent(at, party, event);
    if (eventOfProcess(party, event) === undefined) return;
    const statement = this.#statements.next(party, event);
    const isWatch = event.type === 'watchEvent';
    const isAlwaysKept = isWatch || event.type === 'fault' || event.type === 'fakeCalling';
    if (!isAlwaysKept && !(isClient(party) && isNarrated(event))) return;
    const paths = isWatch ? [event.path] : [];
    // What code does, such as entering a section, belongs to no one session once its process has had several.
    const isOfSlot = isWatch || event.type === 'keeperState' || !this.#withSlots.has(party);
    const session = isOfSlot ? this.#sessions.get(party) : undefined;
    const location =
      statement === undefined
        ? undefined
        : this.#locations.get(`${this.nameOf(processOf(party))} ${statement}`);
    this.#facts.push({ kind: 'event', at, index: this.#index, party, paths, session, event, location });
  }

  #onSent(call: ClientCall, xid: number): void {
    this.#undelivered.get(call.party)?.delete(call);
    this.#sent.set(`${call.session} ${xid}`, call);
  }

  #end(call: ClientCall, at: Micros): void {
    call.endedAt = at;
    call.endIndex = this.#index;
    this.#addOutcome(call, at);
  }

  #addOutcome(call: ClientCall, at: Micros): void {
    if (call.hasOutcome === true) return;
    call.hasOutcome = true;
    const { party, session, body } = call;
    const paths = body.op === 'multiRead' ? body.ops.map(({ path }) => path) : pathsIn(body);
    if (paths.length > 0)
      this.#facts.push({ kind: 'outcome', at, index: this.#index, party, paths, session, call });
  }

  #commit(zxid: Zxid, commit: ZnodeChange['commit'], at: Micros): void {
    const proposal = this.#proposals.get(zxid);
    this.#proposals.delete(zxid);
    if (proposal === undefined) return;
    if (proposal.call !== undefined) proposal.call.uncommitted = undefined;
    const { sessionId, body } = proposal.txn;
    if (hasFailed(body)) {
      if (proposal.call !== undefined) this.#addOutcome(proposal.call, at);
      return;
    }
    const isExpiry = body.type === 'closeSession' && this.#expired.has(sessionId);
    const call = isExpiry ? undefined : proposal.call;
    const client = call?.party ?? this.#owners.get(sessionId);
    const by = {
      at,
      index: this.#index,
      commit,
      party: client ?? commit.party,
      session: client === undefined ? undefined : sessionId,
      call,
    };
    for (const txn of body.type === 'multi' ? body.txns : [body])
      for (const path of txn.type === 'check' ? [] : pathsIn(txn)) {
        if (call !== undefined) call.hasChanged = true;
        this.#facts.push({
          kind: 'change',
          ...by,
          verb: verbOf(txn),
          path,
          paths: [path],
          zxid,
          txn,
          isExpiry,
        });
      }
  }
}

const verbOf = (txn: TxnBody): ZnodeChange['verb'] =>
  'parentCVersion' in txn ? 'created' : 'version' in txn ? 'changed' : 'deleted';

/** The folder that all locations share. It is left out, because every line of a history would repeat it. */
function commonFolder(locations: readonly string[]): string {
  const sorted = locations.toSorted((a, b) => Number(a > b) - Number(a < b));
  const first = sorted[0] ?? '';
  const last = sorted.at(-1) ?? '';
  let same = 0;
  while (same < first.length && first[same] === last[same]) same++;
  return first.slice(0, first.slice(0, same).lastIndexOf('/') + 1);
}
