import type { Codec } from './codec.ts';

/**
 * The fields of a record in their order on the wire, as zookeeper.jute declares them. Optional fields are not
 * written.
 */
export type FieldCodecs<T> = { readonly [Name in RequiredKeys<T>]: Codec<T[Name]> };
type RequiredKeys<T> = keyof { [Name in keyof T as object extends Pick<T, Name> ? never : Name]: Name };

export function record<T extends object>(fields: FieldCodecs<T>): Codec<T> {
  const names = Object.keys(fields) as RequiredKeys<T>[];
  const parts = names.map((name) => ({ name, codec: fields[name] }));
  return {
    read: (from) => {
      const value: Partial<T> = {};
      for (const { name, codec } of parts) value[name] = codec.read(from);
      return value as T;
    },
    write: (to, value) => {
      for (const { name, codec } of parts) codec.write(to, value[name]);
    },
    length: recordLength(fields),
  };
}

/**
 * PERF: servers measure every request, so the fields that always have the same length are added up
 * beforehand.
 */
function recordLength<T extends object>(fields: FieldCodecs<T>): Codec<T>['length'] {
  let fixed = 0;
  const variable: { name: RequiredKeys<T>; length: (value: T[RequiredKeys<T>]) => number }[] = [];
  for (const name of Object.keys(fields) as RequiredKeys<T>[]) {
    const { length } = fields[name];
    if (typeof length === 'number') fixed += length;
    else variable.push({ name, length });
  }
  if (variable.length === 0) return fixed;
  return (value) => {
    let sum = fixed;
    for (const { name, length } of variable) sum += length(value[name]);
    return sum;
  };
}
