/** Checks of the JSON in journals, reports and queues. They load sooner than zod, and read a million lines faster. */

export type JsonCheck = (value: unknown) => boolean;

export const isText: JsonCheck = (value) => typeof value === 'string';
export const isNumber: JsonCheck = (value) => Number.isFinite(value);
export const isCount: JsonCheck = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
export const isDuration: JsonCheck = (value) => isNumber(value) && Number(value) >= 0;
export const isPositive: JsonCheck = (value) => isNumber(value) && Number(value) > 0;
export const isFlag: JsonCheck = (value) => typeof value === 'boolean';

export const oneOf =
  (values: readonly unknown[]): JsonCheck =>
  (value) =>
    values.includes(value);

export const optional =
  (check: JsonCheck): JsonCheck =>
  (value) =>
    value === undefined || check(value);

export const listOf =
  (check: JsonCheck): JsonCheck =>
  (value) =>
    Array.isArray(value) && value.every(check);

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** The object may have further fields. */
export function objectWith(fields: Readonly<Record<string, JsonCheck>>): JsonCheck {
  const checks = Object.entries(fields);
  return (value) => isObject(value) && checks.every(([name, check]) => check(value[name]));
}

export const isCoverage: JsonCheck = (value) => isObject(value) && Object.values(value).every(isCount);

export const isLength: JsonCheck = (value) =>
  isObject(value) && isNumber('runs' in value ? value.runs : value.timeMs);

/** `--shard` takes six digits. */
const MAX_SHARDS = 999_999;

export const isShard: JsonCheck = (value) =>
  isObject(value) &&
  [value.part, value.of].every(
    (number) => isCount(number) && Number(number) >= 1 && Number(number) <= MAX_SHARDS,
  );
