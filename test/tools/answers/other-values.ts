/** Makes wrong values of right ones. It goes by the values themselves, so it cannot forget a new field. */
import { assert } from '../../../protocol/assert.ts';
import type { EventType, MultiResult } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';

export interface OtherValue {
  /** For example `body.stat.version`. The items of a list have the name of the list. */
  readonly field: string;
  readonly change: string;
  readonly value: unknown;
}

type Changes = Readonly<Record<string, unknown>>;

const EVENT_TYPES: { readonly [Type in EventType]: Type } = {
  NodeCreated: 'NodeCreated',
  NodeDeleted: 'NodeDeleted',
  NodeDataChanged: 'NodeDataChanged',
  NodeChildrenChanged: 'NodeChildrenChanged',
};

/** No run has so many txns in one epoch. */
const FAR_AHEAD = 1_000_000;

/** The fields that can have only certain values, or for which the next value may be right too. */
const BY_FIELD: Readonly<Record<string, (value: never) => Changes>> = {
  err: () => ErrorCode,
  eventType: () => EVENT_TYPES,
  zxid: (zxid: number) => ({ uncommitted: zxid + FAR_AHEAD }),
  watches: (count: number) => ({ fewer: Math.max(0, count - 1) }),
  'body.results.type': (type: MultiResult['type']) => ({ other: type === 'delete' ? 'check' : 'delete' }),
};

/** An item for each list that can be empty. */
const INVENTED: Changes = { 'body.children': 'invented', 'body.ephemerals': '/invented' };

/** Each of these values differs from `value` in one place. */
export function otherValues(value: unknown, field = ''): readonly OtherValue[] {
  const own = Object.entries(BY_FIELD[field]?.(value as never) ?? changesOf(value, field))
    .filter(([, other]) => other !== value)
    .map(([change, other]) => ({ field, change, value: other }));
  return [...own, ...otherParts(value, field)];
}

function changesOf(value: unknown, field: string): Changes {
  if (typeof value === 'number') return { higher: value + 1 };
  if (typeof value === 'string') return { longer: `${value}1` };
  if (value === null) return { longer: Uint8Array.of(1) };
  if (value instanceof Uint8Array)
    return value.length === 0 ? { longer: Uint8Array.of(1) } : { other: value.map((byte) => byte ^ 1) };
  if (isList(value) && value.length > 0) return { shorter: value.slice(1), longer: [...value, value[0]] };
  if (isList(value)) return field in INVENTED ? { longer: [INVENTED[field]] } : {};
  assert(value === undefined || typeof value === 'object', `no way to alter ${field}`);
  return {};
}

function otherParts(value: unknown, field: string): readonly OtherValue[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  if (isList(value))
    return value.flatMap((item, index) =>
      otherValues(item, field).map((other) => ({
        field: other.field,
        change: `${other.change} in an item`,
        value: value.with(index, other.value),
      })),
    );
  return Object.entries(value).flatMap(([name, part]) =>
    otherValues(part, field === '' ? name : `${field}.${name}`).map((other) => ({
      ...other,
      value: { ...value, [name]: other.value },
    })),
  );
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
