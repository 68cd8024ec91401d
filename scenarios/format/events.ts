import { z } from 'zod';
import { ErrorCode } from '../../protocol/errors.ts';
import type { Sid } from '../../protocol/ids.ts';
import { fieldWords } from '../../sim/model/plan/text/events.ts';
import {
  eventTypes,
  fieldsOfEvent,
  type FieldValues,
  isEventType,
} from '../../sim/model/trace/event-fields.ts';
import type { FieldKind } from '../../sim/model/trace/field-types.ts';
import { clientParty, serverParty } from '../../sim/model/trace/party.ts';
import type { TraceEventType } from '../../sim/model/trace/trace-events.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { currentEvent } from '../stored/names.ts';
import type { Context, Field, Fields } from './fields.ts';
import { insteadOf, listOf, type Names, NO_SERVER } from './names.ts';
import { serverRef } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';

const scalar = z.union([z.string(), z.number(), z.boolean()], { error: 'text, a number, true or false' });
const eventFields = z
  .record(z.string(), scalar, { error: "the event's fields and the values they must have" })
  .describe('Only events with these fields.');

type Scalar = z.output<typeof scalar>;
type WrittenFields = z.output<typeof eventFields>;

/** Reads `event:`. For an unknown name it reports a problem, and returns an arbitrary type so that reading goes on. */
function readEventType(word: string, { location }: Context): TraceEventType {
  const event = currentEvent(word);
  if (isEventType(event)) return event;
  location.problem(`there is no event \`${event}\``, ...insteadOf(event, eventTypes()));
  return 'committed';
}

/** Reads the `with:` next to an `event:`. Servers are given by name or number. */
function readEventFields(fields: WrittenFields, { written, names, location }: Context): FieldValues {
  const event = currentEvent(String(written.event));
  if (!isEventType(event)) return {};
  const kinds = fieldsOfEvent(event);
  const values = Object.entries(fields).map(([field, value]) => {
    const kind = kinds.get(field);
    const at = location.at(field);
    if (event === 'invoked' && field === 'path' && !/^[/*]/.test(String(value)))
      at.problem(
        `\`${value}\` is no path`,
        'a path such as /lock, or a pattern such as /queue/*',
        `/${value}`,
      );
    if (kind !== undefined)
      return [field, field === 'err' ? readError(value, at) : readValue(kind, value, names, at)] as const;
    const known = [...kinds.keys()];
    const expected = known.length === 0 ? `no \`with\`: ${event} has no fields` : listOf(known);
    at.keyProblem(`${event} has no field \`${field}\``, expected, nearestWord(field, known));
    return [field, value] as const;
  });
  return Object.fromEntries(values);
}

export const server: Field<Sid> = {
  type: serverRef,
  read: (word: string | number, { names, location }) => names.readServer(word, location) ?? NO_SERVER,
  write: (sid, nameOf) => nameOf(sid),
};

interface EventPattern {
  readonly event: TraceEventType;
  readonly fields: FieldValues;
  /** The server that must emit the event. If undefined, any may. */
  readonly server: Sid | undefined;
}

/** The keys `event`, `with` and `on`, which select events of a run. */
export const eventPattern: Fields<EventPattern> = {
  event: {
    type: z.string({ error: 'the name of an event, such as committed' }),
    is: 'required',
    read: readEventType,
  },
  fields: {
    key: 'with',
    type: eventFields,
    default: {},
    read: readEventFields,
    write: (fields, nameOf, { event }: EventPattern) => fieldWords(event, fields, nameOf),
  },
  server: { ...server, key: 'on' },
};

/** An error is written as its code or its name: `err: -101` or `err: NONODE`. */
function readError(value: Scalar, location: SourceLocation): Scalar {
  const code =
    typeof value === 'number' ? value : Object.entries(ErrorCode).find(([name]) => name === value)?.[1];
  if (code !== undefined) return code;
  const nearest = nearestWord(String(value), Object.keys(ErrorCode));
  location.problem(
    `there is no error \`${value}\``,
    'the name or the code of an error, such as NONODE or -101',
    nearest,
  );
  return value;
}

function readValue(kind: FieldKind, value: Scalar, names: Names, location: SourceLocation): Scalar {
  const word = typeof value === 'boolean' ? String(value) : value;
  switch (kind) {
    case 'server':
      return names.readServer(word, location) ?? value;
    case 'party': {
      const client = names.clients.indexOf(String(word));
      if (client >= 0) return clientParty(client);
      const sid = names.readServer(word, location);
      return sid === undefined ? value : serverParty(sid);
    }
    case 'number':
    case 'boolean':
      if (typeof value !== kind) location.problem(`\`${value}\` is no ${kind}`, NOUNS[kind]);
      return value;
    case 'text':
      return String(value);
    default:
      if ('types' in kind) return readType(String(value), kind.types, location);
      if (!kind.includes(String(value)))
        location.problem(`\`${value}\` does not occur there`, ...insteadOf(String(value), kind));
      return value;
  }
}

/** Reads a type, such as that of a packet. An unknown one is only a warning, because stored files have such types. */
function readType(type: string, types: readonly string[], location: SourceLocation): string {
  if (!types.includes(type))
    location.warning(`\`${type}\` does not occur there, so no event matches`, ...insteadOf(type, types));
  return type;
}

const NOUNS = { number: 'a number (a zxid as 0x100000001)', boolean: '`true` or `false`' } as const;
