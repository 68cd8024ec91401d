import type { HandshakeRefusal, RefusalReason } from '../catalogues/refusals.ts';
import { type Micros, toMs } from '../kernel/time.ts';
import { isServer, type Party, type PartyNames } from '../trace/party.ts';
import { isBroken, type PromiseResult } from '../trace/result.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../trace/trace-events.ts';

/** The rules that servers break if they do not serve at the end. */
export const NO_SERVICE: readonly string[] = ['no-write', 'no-leader', 'not-serving'];

/** Collects the handshakes that real servers refuse. */
export class Refusals implements TraceSink {
  readonly #nameOf: PartyNames;
  readonly #byReason = new Map<RefusalReason, HandshakeRefusal>();
  /** A start may bring other credentials, so only a later refusal shows that they are still wrong. */
  #persists = false;

  constructor(nameOf: PartyNames) {
    this.#nameOf = nameOf;
  }

  get all(): readonly HandshakeRefusal[] {
    return [...this.#byReason.values()];
  }

  reads(type: TraceEventType): boolean {
    return type === 'handshakeRefused' || type === 'started';
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'started' && isServer(party)) this.#persists = false;
    if (event.type !== 'handshakeRefused') return;
    const { reason } = event;
    const { servers: earlier = [], firstMs = toMs(at) } = this.#byReason.get(reason) ?? {};
    const servers = [...new Set([...earlier, this.#nameOf(party)])].sort((a, b) => (a < b ? -1 : 1));
    this.#byReason.set(reason, { reason, servers, firstMs, lastMs: toMs(at) });
    this.#persists = true;
  }

  /** Servers that refuse each other never recover. That fails the run, but is no defect of ZooKeeper. */
  blamed(promise: PromiseResult): PromiseResult {
    const isCause = this.#persists && isBroken(promise) && NO_SERVICE.includes(promise.rule ?? '');
    return isCause ? { ...promise, givenUpBy: 'refused handshakes' } : promise;
  }
}
