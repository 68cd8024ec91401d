import type { Member } from '../../../protocol/union-member.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { Naming } from './event-words.ts';
import type { FieldType, server } from './field-types.ts';
import type { TraceKind } from './packet-kinds.ts';
import type { TraceEvent } from './trace-events.ts';

/**
 * The catalogue of trace events: everything that fingerprints, scenario files, reports and the page need to know about
 * each type. The types themselves are in `trace-events.ts` and, for servers and clients, in `protocol/`.
 */
export interface EventDefinition<Event> {
  /** In the order in which they are hashed. */
  readonly fields: {
    readonly [Name in keyof Event]-?: [Event[Name]] extends [Sid] ? typeof server : FieldType<Event[Name]>;
  };
  /** The category by which `--trace-only` selects the event. */
  readonly kind: TraceKind;
  /**
   * Decides which excerpts of the trace show the event. `process`: all that involve its process, whose state or data it
   * changes. `nothing`: none, because such events are many, and their effects have events of their own. If absent:
   * those about the txns, sessions, znodes … that the event names.
   */
  readonly mattersTo?: 'process' | 'nothing';
  /** A run can have hundreds of thousands of these events. */
  readonly isFrequent?: true;
  /** Whether the narration of a run, which people read from its beginning to its end, includes the event. */
  readonly isNarrated?: boolean | ((event: Event) => boolean);
  /**
   * What the party did, in the simple past, for a sentence that begins with its name: `voted for zk2`. It must be true
   * at every place that emits the event, and may claim only what the event's fields hold.
   */
  readonly sentence: (event: Event, naming: Naming) => string;
  /** A short form of `sentence` for a server's column in a table. `leader` is the server that it has elected. */
  readonly note?: (event: Event, leader: Sid | undefined) => Note | string | undefined;
}

/** A text in a cell. If it does not fit on one line, the longest of the `shorter` forms that fits is shown instead. */
export interface Note {
  readonly text: string;
  readonly shorter?: readonly string[];
  /**
   * Whether the note says how far a server has got on its way into the ensemble. Such a note replaces an earlier one in
   * the same cell.
   */
  readonly isPhase?: boolean;
}

export type Definitions<Event extends TraceEvent> = {
  readonly [Type in Event['type']]: EventDefinition<Member<Event, 'type', Type>>;
};
