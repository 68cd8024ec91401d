import * as fc from 'fast-check';

/** These words select a record, so they stay as they are. */
const TAGS = new Set(['op', 'type', 'eventType', 'state']);

const unit = fc
  .integer({ min: 0, max: 0xffff })
  .map((code) => String.fromCharCode(code))
  .filter((character) => !/\p{Surrogate}/u.test(character));
const text = fc.oneof(fc.string(), fc.string({ unit }));
const int = fc.integer();
const int64Digits = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }).map((id) => `0x${id.toString(16)}`);
const data = fc.option(fc.uint8Array({ maxLength: 300 }));

/** Values of the same shape as a sample: other texts, numbers and bytes, and lists of other lengths. */
export function similarTo<T>(sample: T): fc.Arbitrary<T> {
  return arbitrary(sample) as fc.Arbitrary<T>;
}

function arbitrary(sample: unknown): fc.Arbitrary<unknown> {
  if (typeof sample === 'string') return sample.startsWith('0x') ? int64Digits : text;
  if (typeof sample === 'number') return int;
  if (typeof sample === 'boolean') return fc.boolean();
  if (sample === null) return fc.constant(null);
  if (sample instanceof Uint8Array) return data;
  if (Array.isArray(sample))
    return sample.length === 0 ? fc.constant([]) : fc.array(fc.oneof(...sample.map(arbitrary)));
  return fc.record(
    Object.fromEntries(
      Object.entries(sample as object).map(([key, value]: [string, unknown]) => [
        key,
        TAGS.has(key) && typeof value === 'string' ? fc.constant(value) : arbitrary(value),
      ]),
    ),
  );
}
