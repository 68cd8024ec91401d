/** Checks of the JSON that `--resume` and `merge` read. On a million lines they are much quicker than a schema. */
import { SEVERITIES } from '../../../sim/catalogues/harm.ts';

type JsonCheck = (value: unknown) => boolean;

export const isText: JsonCheck = (value) => typeof value === 'string';
export const isNumber: JsonCheck = (value) => Number.isFinite(value);
export const isCount: JsonCheck = (value) => Number.isSafeInteger(value) && Number(value) >= 0;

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

export const isCoverage: JsonCheck = (value) => isObject(value) && Object.values(value).every(isNumber);

export const isLength: JsonCheck = (value) =>
  isObject(value) && isNumber('runs' in value ? value.runs : value.timeMs);

/** `--shard` takes six digits. */
const MAX_SHARDS = 999_999;

export const isShard: JsonCheck = (value) =>
  isObject(value) &&
  [value.part, value.of].every(
    (number) => isCount(number) && Number(number) >= 1 && Number(number) <= MAX_SHARDS,
  );

const areParts = listOf(
  objectWith({
    kind: isText,
    name: isText,
    outcome: isText,
    why: optional(isText),
    witness: optional(isText),
    controls: optional(objectWith({ rankBefore: isCount })),
    measured: optional(objectWith({ ms: optional(isNumber) })),
    index: optional(isCount),
    runs: optional(isCount),
  }),
);

export const isAround = objectWith({
  draws: objectWith({ text: isText, calmMs: isCount, sessionsMs: listOf(isNumber) }),
  hash: isText,
  scenario: isText,
  config: optional(isText),
  classPath: optional(isText),
  maven: optional(listOf(isText)),
  calmMs: optional(isCount),
  outOfReach: areParts,
});

export const isTested = objectWith({
  index: isCount,
  parts: areParts,
  faults: optional(isCoverage),
  unreachable: optional(listOf(objectWith({ client: isText, address: isText, hint: isText }))),
  unshared: optional(listOf(isText)),
  swallowed: optional(listOf(objectWith({ error: isText, place: isText }))),
  leastControlled: optional(objectWith({ index: isCount, calls: isCount, fingerprint: isText })),
  uncontrolled: listOf(objectWith({ call: isText, place: isText })),
});

const isTally = objectWith({ seeds: isCount, failed: isCount });

export const EXPLANATION = {
  harm: optional((value) => SEVERITIES.some((harm) => harm === value)),
  meaning: optional(isText),
  message: optional(isText),
  brokenBy: optional(objectWith({ defects: listOf(isText) })),
  origin: optional((value) => ['patch', 'baseline', 'both', 'known'].some((origin) => origin === value)),
  defects: optional(listOf(isText)),
  libraryDefect: optional(objectWith({ id: isText, title: isText, workaround: isText })),
  faults: optional(listOf(isText)),
  details: optional(listOf(isText)),
  scenarioOf: optional(objectWith({ issue: isText, title: isText })),
  changedLines: optional(listOf(isText)),
  exception: optional(objectWith({ server: isText, stack: listOf(isText) })),
  trial: optional(objectWith({ patch: isTally, baseline: isTally })),
};

export const isBrokenPromise = objectWith({
  promise: isText,
  evidence: listOf(isText),
  shape: optional(isText),
  ...EXPLANATION,
});

export const isRegression: JsonCheck = (value) =>
  isObject(value) &&
  isText(value.file) &&
  (value.state === 'failing' ? isBrokenPromise(value) && isText(value.shape) : isText(value.state));
