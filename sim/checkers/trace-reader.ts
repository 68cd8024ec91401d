import type { Micros } from '../kernel/time.ts';
import type { Party } from '../trace/party.ts';
import type { EventOf, TraceEvent, TraceEventType, TraceSink } from '../trace/trace-events.ts';

/** One function for each type of event that a reader needs. */
export type EventHandlers = {
  readonly [T in TraceEventType]?: (party: Party, event: EventOf<T>, at: Micros) => void;
};

/** The handler of one type, once the type of its event is known to match. */
export type EventHandler = (party: Party, event: TraceEvent, at: Micros) => void;

/** Reads some types of trace events. The others cost it nothing: CheckerSuite calls the handlers directly. */
export abstract class TraceReader implements TraceSink {
  abstract readonly handlers: EventHandlers;

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const handler = this.handlers[event.type] as EventHandler | undefined;
    handler?.(party, event, at);
  }
}

/** One table of handlers that calls those of all these tables, in this order. */
export function allOf(...tables: readonly EventHandlers[]): EventHandlers {
  const merged: Partial<Record<TraceEventType, EventHandler>> = {};
  for (const table of tables)
    for (const [type, handler] of Object.entries(table) as [TraceEventType, EventHandler][]) {
      const earlier = merged[type];
      merged[type] = earlier === undefined ? handler : inTurn(earlier, handler);
    }
  return merged;
}

const inTurn =
  (first: EventHandler, second: EventHandler): EventHandler =>
  (party, event, at) => {
    first(party, event, at);
    second(party, event, at);
  };
