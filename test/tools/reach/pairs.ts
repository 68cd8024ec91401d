/** Which operations and faults have met which phases of a server. README.md says what meeting means. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { parentPath } from '../../../protocol/database/path.ts';
import type { Txn, TxnBody } from '../../../protocol/database/txn.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { SINGLE_FAULTS } from '../../../scenarios/fuzz/generator/faults.ts';
import { type Phase, PHASES } from '../../../scenarios/fuzz/generator/phases.ts';
import { FAULT_KINDS } from '../../../sim/plan/fault-kinds.ts';
import { definitionOf, OPERATION_KINDS } from '../../../sim/plan/operations.ts';
import { matchesFields } from '../../../sim/trace/event-fields.ts';
import { isServer, type Party } from '../../../sim/trace/party.ts';
import type { EventOf, TraceEvent, TraceSink } from '../../../sim/trace/trace-events.ts';

const OPERATIONS = OPERATION_KINDS.filter((kind) => !definitionOf(kind).isPart);
const KIND_OF = new Map(
  OPERATIONS.flatMap((kind) => definitionOf(kind).requests.map((op) => [op, kind] as const)),
);

/** The operations, and the faults inside the fault model. */
export const VISITORS: readonly string[] = [
  ...OPERATIONS,
  ...FAULT_KINDS.filter((kind) => SINGLE_FAULTS.some((drawn) => drawn === kind)),
];

export const pairOf = (visitor: string, phase: string): string => `${visitor} × ${phase}`;

interface OpenPhase {
  readonly name: string;
  readonly phase: Phase;
  readonly server: Party;
  readonly txn: Txn | undefined;
}

/** A request that a server has received, and whose client has no answer yet. */
interface OpenRequest {
  readonly kind: string;
  readonly client: Party;
  readonly sessionId: SessionId | undefined;
  readonly xid: number;
  readonly paths: readonly string[];
}

/** Collects the pairs of one run. */
export class Pairs implements TraceSink {
  readonly met = new Set<string>();
  readonly #sessions = new Map<Party, SessionId>();
  /** Sessions that a server has opened. Only a local one is open before its createSession. */
  readonly #attached = new Set<SessionId>();
  #phases: readonly OpenPhase[] = [];
  #requests: readonly OpenRequest[] = [];

  onEvent(_at: number, party: Party, event: TraceEvent): void {
    if (event.type === 'fault') this.#onFault(event);
    else if (isServer(party)) this.#onServerEvent(party, event);
    else if (event.type === 'answered') this.#forget((one) => one.client === party && one.xid === event.xid);
    else if (event.type === 'keeperState' || event.type === 'crashed') {
      if (event.type === 'keeperState') this.#sessions.set(party, event.sessionId);
      this.#forget(({ client }) => client === party);
    }
  }

  #forget(isOver: (request: OpenRequest) => boolean): void {
    this.#requests = this.#requests.filter((request) => !isOver(request));
  }

  #onFault({ kind, struck }: EventOf<'fault'>): void {
    if (struck.length === 0 && kind !== 'heal') return;
    const servers = struck.filter(isServer);
    for (const { name, server } of this.#phases)
      if (servers.length === 0 || servers.includes(server)) this.met.add(pairOf(kind, name));
  }

  #onServerEvent(server: Party, event: TraceEvent): void {
    if (event.type === 'sessionAttached') this.#attached.add(event.sessionId);
    if (event.type === 'delivered' && event.packet.type === 'request')
      this.#onRequest(event.from, event.packet);
    const isOver = (open: OpenPhase): boolean => open.server === server && ends(open, event);
    if (this.#phases.some(isOver)) this.#phases = this.#phases.filter((open) => !isOver(open));
    for (const [name, phase] of PHASES) {
      if (phase.begins.event !== event.type || !matchesFields(event, phase.begins.fields)) continue;
      const open = { name, phase, server, txn: event.type === 'proposed' ? event.txn : undefined };
      if (!this.#isOfItsKind(open)) continue;
      this.#phases = [...this.#phases, open];
      for (const request of this.#requests) this.#meet(request, open);
    }
  }

  /** The event with which a phase begins is also that of other txns. */
  #isOfItsKind({ phase: { shares }, txn }: OpenPhase): boolean {
    if (shares === undefined || txn === undefined) return true;
    return shares === 'session' ? this.#attached.has(txn.sessionId) : pathsOf(txn.body).length > 0;
  }

  #onRequest(client: Party, { xid, body }: { readonly xid: number; readonly body: RequestBody }): void {
    const kind = KIND_OF.get(body.op);
    if (kind === undefined) return;
    const request = { kind, client, xid, sessionId: this.#sessions.get(client), paths: pathsOf(body) };
    for (const open of this.#phases) this.#meet(request, open);
    // A server answers auth at once.
    if (body.op !== 'auth') this.#requests = [...this.#requests, request];
  }

  #meet(request: OpenRequest, open: OpenPhase): void {
    if (concerns(request, open)) this.met.add(pairOf(request.kind, open.name));
  }
}

function ends({ phase, txn }: OpenPhase, event: TraceEvent): boolean {
  if (event.type === 'crashed' || event.type === 'exited') return true;
  if (event.type === 'committed' && txn !== undefined) return event.zxid >= txn.zxid;
  return phase.ends.includes(event.type);
}

function concerns({ sessionId, xid, paths }: OpenRequest, { phase: { shares }, txn }: OpenPhase): boolean {
  if (txn === undefined) return true;
  // A request does not meet its own txn.
  if (txn.sessionId === sessionId && txn.cxid === xid) return false;
  if (shares === 'session') return txn.sessionId === sessionId;
  if (shares === undefined || paths.length === 0) return true;
  const written = pathsOf(txn.body);
  return paths.some((path) => written.includes(shares === 'path' ? path : parentPath(path)));
}

function pathsOf(body: RequestBody | TxnBody): readonly string[] {
  if ('ops' in body) return body.ops.flatMap((part) => part.path);
  if ('txns' in body) return body.txns.flatMap(pathsOf);
  if ('prefixPath' in body) return [body.prefixPath];
  return 'path' in body ? [body.path] : [];
}
