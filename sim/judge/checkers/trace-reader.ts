import type { PacketType } from '../../../protocol/packets.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import type { EventOf, TraceEvent, TraceEventType, TraceSink } from '../../model/trace/trace-events.ts';

/**
 * One function for each type of event that a reader needs. For the checkers of user code, `party` is the whole client
 * process, and `slot` tells its sessions apart (see `slotParty`).
 */
export type EventHandlers = {
  readonly [T in TraceEventType]?: (party: Party, event: EventOf<T>, at: Micros, slot?: Party) => void;
} & {
  /** `delivered` gets only these packets; by default it gets all. PERF: half of all events are packets. */
  readonly packets?: readonly PacketType[];
  /** The handlers of these tables are called too, after those of this table and in this order. */
  readonly parts?: readonly EventHandlers[];
};

/** The handler of one type, once the type of its event is known to match. */
export type EventHandler = (party: Party, event: TraceEvent, at: Micros, slot?: Party) => void;

/** Reads some types of trace events. The others cost it nothing: CheckerSuite calls the handlers directly. */
export abstract class TraceReader implements TraceSink {
  abstract readonly handlers: EventHandlers;

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const packet = event.type === 'delivered' ? event.packet.type : undefined;
    for (const table of tablesIn(this.handlers))
      if (packet === undefined || readsPacket(table, packet))
        (table[event.type] as EventHandler | undefined)?.(party, event, at);
  }
}

/** A reader that is itself a sink of the trace, and asks only for the types of events that it has handlers for. */
export abstract class SelectiveReader extends TraceReader {
  reads(type: TraceEventType): boolean {
    return tablesIn(this.handlers).some((table) => type in table);
  }
}

/** One table of handlers that calls those of all these tables, in this order. */
export const allOf = (...parts: readonly EventHandlers[]): EventHandlers => ({ parts });

/** The table and all its parts, in the order in which their handlers are called. */
export function tablesIn(table: EventHandlers, into: EventHandlers[] = []): readonly EventHandlers[] {
  into.push(table);
  for (const part of table.parts ?? []) tablesIn(part, into);
  return into;
}

export const readsPacket = ({ packets }: EventHandlers, type: PacketType): boolean =>
  packets === undefined || packets.includes(type);
