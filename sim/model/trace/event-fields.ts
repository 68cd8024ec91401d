import type { Micros } from '../../kernel/time.ts';
import { definitionOf, EVENT_TYPES } from './event-kinds.ts';
import { type FieldKind, type FieldType, type Hasher, hashersOf } from './field-types.ts';
import type { Fingerprint } from './fingerprint.ts';
import type { Party } from './party.ts';
import { isSelected, REQUEST_FIELDS } from './request-fields.ts';
import type { TraceEvent, TraceEventType } from './trace-events.ts';

export const isEventType = (word: string): word is TraceEventType =>
  EVENT_TYPES.some((type) => type === word);
export const eventTypes = (): readonly string[] => EVENT_TYPES;

/** The fields of an event that a scenario can compare. */
export const fieldsOfEvent = (type: TraceEventType): ReadonlyMap<string, FieldKind> =>
  new Map([
    ...Object.entries<FieldType<never>>(definitionOf(type).fields).flatMap(([name, { kind }]) =>
      kind === undefined ? [] : [[name, kind] as const],
    ),
    ...(type === 'invoked' ? REQUEST_FIELDS : []),
  ]);

/** The values that a scenario compares an event's fields with. */
export type FieldValues = Readonly<Record<string, string | number | boolean>>;

/** Whether the event has all of these fields with these values. A packet, txn or request is compared by its type. */
export function matchesFields(event: TraceEvent, fields: FieldValues): boolean {
  if (event.type !== 'invoked') return hasFields(event, fields);
  const { operation, path, ...stored } = fields;
  return hasFields(event, stored) && isSelected(event.body, operation?.toString(), path?.toString());
}

function hasFields(event: TraceEvent, fields: FieldValues): boolean {
  for (const name of Object.keys(fields)) if (comparable(fieldOf(event, name)) !== fields[name]) return false;
  return true;
}

const fieldOf = (event: TraceEvent, name: string): unknown =>
  (event as unknown as Readonly<Record<string, unknown>>)[name];

function comparable(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if ('type' in value) return value.type;
  if ('op' in value) return value.op;
  if ('body' in value) return comparable(value.body);
  return value;
}

const fields = Object.fromEntries(EVENT_TYPES.map((type) => [type, definitionOf(type).fields]));

/** Returns the function that adds an event of this type to a fingerprint, without its time and party. */
export const hasherOf: (type: TraceEventType) => Hasher<TraceEvent> = hashersOf(fields as never);

/**
 * Whether the events of a type are in the fingerprint of a run. `rested` is not: it is Zabsim's interpretation of what
 * user code waits for. Nor are `sessionStep`, `purged` and `dialling`, which follow from other events.
 */
export const isHashed = (type: TraceEventType): boolean =>
  !['rested', 'sessionStep', 'purged', 'dialling'].includes(type);

/** Adds an event to a fingerprint. A caller that has looked up `hash` already passes it. */
export function hashEvent(
  into: Fingerprint,
  at: Micros,
  from: Party,
  event: TraceEvent,
  hash = hasherOf(event.type),
): void {
  into.number(at);
  into.number(from);
  hash(into, event);
}
