import type { Micros } from '../../kernel/time.ts';
import { definitionOf } from '../../plan/fault-kinds.ts';
import { clientIndex, type Party, serverParty } from '../../trace/party.ts';
import type { EventOf } from '../../trace/trace-events.ts';
import type { CheckerContext } from '../state/context.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';

/**
 * Knows since when nothing has hindered a client. The fault-free period of a client lasts while no fault is in effect
 * and one of its servers serves. The period starts again whenever a fault is injected or ends, and whenever any server
 * starts or stops serving.
 */
export class FaultFreePeriod extends TraceReader {
  readonly handlers: EventHandlers = {
    fault: (_party, fault, at) => {
      if (fault.struck.length === 0) return;
      this.#restart(at);
      if (definitionOf(fault.kind).lasts === 'always') this.#activeFaults.push(faultKey(fault));
    },
    faultEnded: (_party, fault, at) => {
      this.#restart(at);
      const index = this.#activeFaults.indexOf(faultKey(fault));
      if (index >= 0) this.#activeFaults.splice(index, 1);
    },
    serving: (_party, _event, at) => this.#restart(at),
    stoppedServing: (party, _event, at) => this.#onGone(party, at),
    crashed: (party, _event, at) => this.#onGone(party, at),
    exited: (party, _event, at) => this.#onGone(party, at),
  };
  readonly #context: CheckerContext;
  readonly #beforeChange: (() => void) | undefined;
  readonly #activeFaults: string[] = [];
  #restartedAt: Micros = 0;

  /** `beforeChange` is called before the period restarts, so that its owner can still judge the old period. */
  constructor(context: CheckerContext, beforeChange?: () => void) {
    super();
    this.#context = context;
    this.#beforeChange = beforeChange;
  }

  /** The start of the client's current fault-free period, or Infinity if the client is not in one. */
  since(client: Party): Micros {
    const { plan, servers } = this.#context;
    const known = plan.clients[clientIndex(client)]?.servers.map(serverParty) ?? [...servers.serving.keys()];
    const isServed = known.some((server) => servers.isServing(server));
    return isServed && this.#activeFaults.length === 0 ? this.#restartedAt : Infinity;
  }

  #onGone(party: Party, at: Micros): void {
    if (this.#context.servers.isServing(party)) this.#restart(at);
  }

  #restart(at: Micros): void {
    this.#beforeChange?.();
    this.#restartedAt = at;
  }
}

const faultKey = ({ text, struck }: EventOf<'fault' | 'faultEnded'>): string => `${text} ${struck.join()}`;
