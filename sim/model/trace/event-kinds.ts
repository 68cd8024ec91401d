import type { Party, PartyNames } from './party.ts';
import type { TraceEvent, TraceEventType } from './trace-events.ts';
import type { EventDefinition, Definitions } from './event-definition.ts';
import type { Lookups } from './event-words.ts';
import { SERVER_EVENTS } from './server-events.ts';
import { CODE_EVENTS } from './code-events.ts';
import { CLIENT_EVENTS } from './client-events.ts';
import { ENVIRONMENT_EVENTS } from './environment-events.ts';
import { STREAM_EVENTS } from './stream-events.ts';
import { SUPERVISOR_EVENTS } from './supervision.ts';

const CATALOGUE: Definitions<TraceEvent> = {
  ...SERVER_EVENTS,
  ...CLIENT_EVENTS,
  ...ENVIRONMENT_EVENTS,
  ...SUPERVISOR_EVENTS,
  ...STREAM_EVENTS,
  ...CODE_EVENTS,
};

export const EVENT_TYPES = Object.keys(CATALOGUE) as readonly TraceEventType[];

export const definitionOf = (type: TraceEventType): EventDefinition<TraceEvent> =>
  CATALOGUE[type] as unknown as EventDefinition<TraceEvent>;

/** What the party of an event did, for a sentence that begins with its name. */
export const eventText = (event: TraceEvent, self: Party, nameOf: PartyNames, lookups?: Lookups): string =>
  definitionOf(event.type).sentence(event, { ...lookups, nameOf, self });

/** Whether the narration of a run includes the event. */
export function isNarrated(event: TraceEvent): boolean {
  const rule = definitionOf(event.type).isNarrated ?? false;
  return typeof rule === 'function' ? rule(event) : rule;
}

export const isMessageEvent = (type: TraceEventType): boolean => definitionOf(type).mattersTo === 'nothing';
export const isStatusEvent = (type: TraceEventType): boolean => definitionOf(type).mattersTo === 'process';
