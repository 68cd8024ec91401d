import type { Member } from '../../protocol/union-member.ts';
import type { Sid } from '../../protocol/ids.ts';
import type { FieldType, server } from './field-types.ts';
import type { TraceKind } from './packet-kinds.ts';
import type { Party, PartyNames } from './party.ts';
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
  /** The word of `--trace-only` for it. */
  readonly kind: TraceKind;
  /**
   * What it matters to, for excerpts of the trace. `process`: everything that its process does, because the state or
   * data of the process changes. `nothing`: there are too many, and what they cause has events of its own. Otherwise
   * the txns, sessions, znodes … that it names.
   */
  readonly mattersTo?: 'process' | 'nothing';
  /** A run can have hundreds of thousands. */
  readonly isFrequent?: true;
  /** Whether the narration of a run, which people read from its beginning to its end, includes the event. */
  readonly isNarrated?: boolean | ((event: Event) => boolean);
  /** What the party does, for a sentence that begins with its name: `votes for slave02`. */
  readonly sentence: (event: Event, nameOf: PartyNames, self: Party) => string;
  /** The same in the narrow column of a server. `leader`: whom the server has elected. */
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
