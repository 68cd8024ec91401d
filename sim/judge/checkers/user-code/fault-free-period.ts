import { isSessionOver } from '../../../../protocol/client-events.ts';
import { clientAddress } from '../../../../protocol/config.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import { definitionOf } from '../../../model/catalogues/fault-kinds.ts';
import { clientIndex, isServer, type Party, processOf, serverParty } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { ContextReader } from '../checker.ts';
import type { CheckerContext } from '../state/context.ts';
import type { EventHandlers } from '../trace-reader.ts';

type Fault = EventOf<'fault' | 'faultEnded'>;

interface Session {
  readonly client: Party;
  /** Undefined while the client has no connection to a server that takes writes. */
  readonly server: Party | undefined;
}

/**
 * Knows since when no fault has hindered a client. A client may wait for any other one, so a fault that hits one client
 * or its server hinders all clients. So does a fault that hits the leader or its quorum. The other servers are spare,
 * and their faults hinder only a client that still has to find a server for one of its sessions.
 */
export class FaultFreePeriod extends ContextReader {
  readonly handlers: EventHandlers = {
    fault: (_party, fault) => this.#onFault(fault),
    faultEnded: (_party, fault) => this.#onFaultEnded(fault),
    established: (party) => void (this.#leader = party),
    serving: (party) => this.#onStruck([party]),
    stoppedServing: (party) => this.#onGone(party),
    exited: (party) => this.#onGone(party),
    crashed: (party) => {
      if (isServer(party)) return this.#onGone(party);
      this.#onSearch();
      for (const [id, { client }] of this.#sessions) if (client === party) this.#sessions.delete(id);
      this.#endDials((slot) => processOf(slot) === party);
    },
    keeperState: (party, event, _at, slot = party) => this.#onState(party, event, slot),
    dialling: (party, { address }, _at, slot = party) => {
      if (this.#hasSession(party)) this.#onSearch();
      this.#dials.set(slot, this.#serverAt(address));
    },
    connectFailed: (party) => {
      if (!isServer(party)) this.#onSearch();
    },
  };
  readonly #beforeChange: () => void;
  /** The faults that are still active, and whether each has hindered the clients from its start. */
  readonly #faults = new Map<Fault, boolean>();
  readonly #sessions = new Map<SessionId, Session>();
  /** For each session slot that has no connection yet, the server that it's trying. */
  readonly #dials = new Map<Party, Party | undefined>();
  #leader: Party | undefined;
  #restartedAt = micros(0);
  /** The last time at which a fault or a server started or stopped, even one that hindered no connected client. */
  #struckAt = micros(0);

  /** `beforeChange` is called before the period restarts, so that its owner can still judge the old period. */
  constructor(context: CheckerContext, beforeChange: () => void) {
    super(context);
    this.#beforeChange = beforeChange;
  }

  /** The start of the client's current fault-free period, or Infinity if the client is not in one. */
  since(client: Party): Micros {
    const { plan, servers } = this.context;
    const known = plan.clients[clientIndex(client)]?.servers.map(serverParty) ?? [...servers.serving.keys()];
    if (!known.some((server) => servers.isServing(server))) return micros(Infinity);
    const hasSession = this.#hasSession(client);
    if (this.#faults.size === 0) return hasSession ? this.#restartedAt : this.#struckAt;
    if (!hasSession) return micros(Infinity);
    return this.#hinders([]) ? micros(Infinity) : this.#restartedAt;
  }

  /** Whether clients are hindered if the parties in `struck` fail, besides those that active faults already impair. */
  #hinders(struck: readonly Party[]): boolean {
    const { servers, quorums } = this.context;
    const impaired = [...struck, ...[...this.#faults.keys()].flatMap((fault) => this.#impairedBy(fault))];
    if (!impaired.every(isServer)) return true;
    const sound = new Set<Party | undefined>(servers.serving.keys());
    for (const server of impaired) sound.delete(server);
    if (!sound.has(this.#leader)) return true;
    if (!quorums.isQuorum((sid) => sound.has(serverParty(sid)))) return true;
    if ([...this.#sessions.values()].some(({ server }) => !sound.has(server))) return true;
    // `since` covers a process without any session, however it connects.
    return [...this.#dials].some(([slot, server]) => !sound.has(server) && this.#hasSession(processOf(slot)));
  }

  #hasSession(client: Party): boolean {
    return [...this.#sessions.values()].some((session) => session.client === client);
  }

  /** The parties that a fault impairs. A fault of links does not impair the leader, which has other links. */
  #impairedBy({ kind, struck }: Fault): readonly Party[] {
    return definitionOf(kind).targetKind === 'links'
      ? struck.filter((party) => party !== this.#leader)
      : struck;
  }

  #onFault(fault: Fault): void {
    if (fault.struck.length === 0) return;
    const impaired = this.#impairedBy(fault);
    this.#onStruck(impaired);
    if (definitionOf(fault.kind).lasts === 'always') this.#faults.set(fault, this.#hinders(impaired));
  }

  /** The end of a hindering fault restarts the period: a server may only now pass on the requests that it held. */
  #onFaultEnded(ended: Fault): void {
    this.#onStruck(this.#impairedBy(ended));
    const fault = [...this.#faults.keys()].find((active) => faultKey(active) === faultKey(ended));
    if (fault === undefined) return;
    if (this.#faults.get(fault) === true) this.#restartedAt = this.context.now;
    this.#faults.delete(fault);
  }

  #onState(client: Party, { state, sessionId, server: address }: EventOf<'keeperState'>, slot: Party): void {
    this.#onSearch();
    const server = state === 'SyncConnected' ? this.#serverAt(address) : undefined;
    // A socket may be opened in one slot, and then move to the slot of its session.
    this.#endDials((other, tried) => other === slot || (processOf(other) === client && tried === server));
    // While this client had no session, the faults of all servers hindered it. Its new session must not undo that.
    if (!this.#sessions.has(sessionId)) this.#restartedAt = this.#struckAt;
    // A client library may drop a session without reporting its end, and open another one.
    for (const [id, old] of this.#sessions)
      if (old.client === client && old.server === undefined) this.#sessions.delete(id);
    if (isSessionOver(state)) this.#sessions.delete(sessionId);
    else this.#sessions.set(sessionId, { client, server });
  }

  #serverAt(address: string): Party | undefined {
    return this.context.plan.ensemble.servers.find((server) => clientAddress(server) === address)?.sid;
  }

  #endDials(isOver: (slot: Party, server: Party | undefined) => boolean): void {
    for (const [slot, server] of this.#dials) if (isOver(slot, server)) this.#dials.delete(slot);
  }

  /** Restarts the fault-free period if any fault is active: a client that looks for a server may try a faulty one. */
  #onSearch(): void {
    if (this.#faults.size === 0) return;
    this.#beforeChange();
    this.#struckAt = this.context.now;
    this.#restartedAt = this.context.now;
  }

  #onGone(server: Party): void {
    if (this.context.servers.isServing(server)) this.#onStruck([server]);
  }

  #onStruck(parties: readonly Party[]): void {
    this.#beforeChange();
    this.#struckAt = this.context.now;
    if (this.#hinders(parties)) this.#restartedAt = this.context.now;
  }
}

const faultKey = ({ text, struck }: Fault): string => `${text} ${struck.join()}`;
