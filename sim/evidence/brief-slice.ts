import { NO_SESSION } from '../../protocol/ids.ts';
import type { PartyNames } from '../trace/party.ts';
import type { TraceEvent } from '../trace/trace-events.ts';
import { formatEvent } from '../trace/trace-format.ts';
import type { TraceRecord } from '../trace/trace.ts';

/** A longer line is cut, as in the full slice. */
const MAX_WIDTH = 180;
/** The width of the column for the party, as in the trace. */
const PARTY_WIDTH = 9;

/** The ids of sessions and requests and the wall-clock times of txns say nothing to a reader. */
const IDS: ReadonlySet<string> = new Set(['sessionId', 'cxid', 'time']);
const EMPTY_VALUES: ReadonlySet<unknown> = new Set([0, NO_SESSION, null, false]);

/**
 * The events of a slice in fewer words, for people. If the slice has a gap, its first event is left out, because that
 * event happened long before the others.
 */
export const briefSlice = (
  events: readonly TraceRecord[],
  hasGap: boolean,
  nameOf: PartyNames,
): readonly string[] =>
  events.slice(hasGap ? 1 : 0).map(({ at, party, event }) => {
    const [who, what] =
      event.type === 'fault'
        ? ['fault', event.text]
        : [nameOf(party), formatEvent(withoutNoise(event) as TraceEvent, nameOf)];
    const line = `${(Math.floor(at / 1000) / 1000).toFixed(3)} s ${who.padEnd(PARTY_WIDTH)} ${what}`;
    return line.length > MAX_WIDTH ? `${line.slice(0, MAX_WIDTH - 1)}…` : line;
  });

function withoutNoise(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNoise);
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array || value instanceof Map)
    return value;
  const fields = Object.entries(value).filter(([name, field]) => !IDS.has(name) && !EMPTY_VALUES.has(field));
  return Object.fromEntries(fields.map(([name, field]) => [name, withoutNoise(field)]));
}
