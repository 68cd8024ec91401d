import type { Data } from '../database/txn.ts';
import type { SessionId } from '../ids.ts';
import type { Zxid } from '../zxid.ts';
import { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import { utf8Length } from './utf8.ts';
import { EndOfBytes, WireError } from './wire-error.ts';

/** How a value is encoded. */
export interface Codec<T> {
  readonly read: (from: JuteReader) => T;
  readonly write: (to: JuteWriter, value: T) => void;
  /** The number of bytes. A plain number if all values have the same length. */
  readonly length: number | ((value: T) => number);
}

export const lengthOf = <T>({ length }: Codec<T>, value: T): number =>
  typeof length === 'number' ? length : length(value);

// ------------------------------------------------------------------------------------------------ simple values

const LENGTH = 4;

export const boolean: Codec<boolean> = {
  read: (from) => from.boolean(),
  write: (to, value) => to.boolean(value),
  length: 1,
};
export const int: Codec<number> = {
  read: (from) => from.int(),
  write: (to, value) => to.int(value),
  length: 4,
};
export const long: Codec<number> = {
  read: (from) => from.long(),
  write: (to, value) => to.long(value),
  length: 8,
};
export const zxid: Codec<Zxid> = { ...long, read: (from) => from.long() as Zxid };
export const session: Codec<SessionId> = {
  read: (from) => from.sessionId(),
  write: (to, id) => to.sessionId(id),
  length: 8,
};
export const buffer: Codec<Data> = {
  read: (from) => from.buffer(),
  write: (to, data) => to.buffer(data),
  length: (data) => LENGTH + (data === null ? 0 : data.length),
};

export const nullableString: Codec<string | null> = {
  read: (from) => from.string(),
  write: (to, text) => to.string(text),
  length: (text) => LENGTH + (text === null ? 0 : utf8Length(text)),
};
/** Null is an error: it causes a NullPointerException in ZooKeeper. */
export const ustring: Codec<string> = { ...nullableString, read: (from) => notNull(from.string()) };
/** Null is read as an empty string, because ZooKeeper treats both alike. */
export const stringOrEmpty: Codec<string> = { ...nullableString, read: (from) => from.string() ?? '' };

function notNull<T>(value: T | null): T {
  if (value === null) throw new WireError('a value is null');
  return value;
}

/** A buffer as hexadecimal digits. */
export const hex: Codec<string> = {
  read: (from) => from.buffer()?.toHex() ?? '',
  // `Uint8Array.fromHex` would throw for a session password that client code has made up.
  write: (to, digits) =>
    to.buffer(Uint8Array.from(digits.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16))),
  length: (digits) => LENGTH + digits.length / 2,
};

// ------------------------------------------------------------------------------------------------ combinations

/** Null is read as an empty vector, because ZooKeeper treats both alike. */
export const vectorOrEmpty = <T>(element: Codec<T>): Codec<readonly T[]> => ({
  read: (from) => readElements(element, from) ?? [],
  write: (to, elements) => {
    to.int(elements.length);
    for (const each of elements) element.write(to, each);
  },
  length: (elements) => elements.reduce((sum, each) => sum + lengthOf(element, each), LENGTH),
});
export const vector = <T>(element: Codec<T>): Codec<readonly T[]> => ({
  ...vectorOrEmpty(element),
  read: (from) => notNull(readElements(element, from)),
});

/** No element is empty, so a wrong count soon leads to EndOfBytes. */
function readElements<T>(element: Codec<T>, from: JuteReader): T[] | null {
  const count = from.int();
  if (count === -1) return null;
  const elements: T[] = [];
  for (let i = 0; i < count; i++) elements.push(element.read(from));
  return elements;
}

/** Reads what is in a buffer. Bytes that are missing there will not arrive later, as they may on a stream. */
export function readBuffer<T>(from: JuteReader, read: (data: JuteReader) => T): T {
  const data = new JuteReader(from.buffer() ?? new Uint8Array());
  try {
    return read(data);
  } catch (error) {
    throw error instanceof EndOfBytes ? new WireError('a buffer is too short for its content') : error;
  }
}

/** An int precedes the value. It is always the same, and readers ignore it. */
export const after = <T>(fixed: number, codec: Codec<T>): Codec<T> => ({
  read: (from) => {
    from.int();
    return codec.read(from);
  },
  write: (to, value) => {
    to.int(fixed);
    codec.write(to, value);
  },
  length: typeof codec.length === 'number' ? 4 + codec.length : (value) => 4 + lengthOf(codec, value),
});

/** A value that is not written, because it is always the same. */
export const constant = <T>(value: T): Codec<T> => ({ read: () => value, write: () => undefined, length: 0 });

/** Names that are encoded as ints. */
export function enumeration<Name extends string>(codes: Readonly<Record<Name, number>>): Codec<Name> {
  const names = new Map(Object.entries<number>(codes).map(([name, code]) => [code, name as Name]));
  return {
    read: (from) => {
      const code = from.int();
      const name = names.get(code);
      if (name === undefined) throw new WireError(`${code} is none of ${[...names.values()].join(', ')}`);
      return name;
    },
    write: (to, name) => to.int(codes[name]),
    length: 4,
  };
}

/** The last field of a record that may end before it. */
export const optionalBoolean: Codec<boolean | undefined> = {
  read: (from) => (from.isAtEnd ? undefined : from.boolean()),
  write: (to, value) => {
    if (value !== undefined) to.boolean(value);
  },
  length: (value) => (value === undefined ? 0 : 1),
};
