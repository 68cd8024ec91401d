import { z } from 'zod';
import { shortened, sum } from '../../../sim/kernel/numbers.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import { MAX_MISTAKES, type Problem } from '../../io/problem.ts';
import { suggestQuantity } from './quantities.ts';
import {
  isRequired,
  namesOfVariants,
  optionsOf,
  type Schema,
  schemasAt,
  shapeOf,
  variantsOf,
} from './schema-shape.ts';
import type { Path, YamlSource } from './yaml-source.ts';

/** Zod would compile a parser for each kind of object, which takes longer than reading a usual file without it. */
const INTERPRETED = { jitless: true } as const;

/**
 * Validates the data of a file and turns the issues of zod into problems that a person can act on: with location,
 * message, expectation and nearest word. Of a union it reports only the variant that was probably meant, so that a
 * typing error in one key is not reported once for every kind of fault. A problem lists `mostKeys` keys at most.
 */
export function validate<Written>(
  source: YamlSource,
  schema: z.ZodType<Written>,
  mostKeys = Infinity,
): Written | Problem[] {
  const unsuitable = contentProblem(source, schema);
  if (unsuitable !== undefined) return [unsuitable];
  const mistakes = { left: MAX_MISTAKES };
  const data = upToLastMistake(source.data, [schema], mistakes);
  const result = schema.safeParse(data, { ...INTERPRETED, reportInput: true, error: expectedOf });
  if (result.success && mistakes.left > 0) return result.data;
  const problems = new IssueReader(source, mostKeys).read(result.error?.issues ?? [], schema, []);
  if (mistakes.left > 0) return problems;
  const message = `the file has ${MAX_MISTAKES} mistakes or more, and was not examined to its end`;
  return [source.problem([], message, ''), ...problems];
}

/** A list that is cut keeps at least this many items, so that the schema does not report it as too short. */
const ITEMS_KEPT = 10;

/**
 * Drops the items of lists and mappings that follow the last mistake worth reporting. Zod describes each wrong item
 * for each variant of a union, which would take gigabytes for a long list.
 */
function upToLastMistake(value: unknown, schemas: readonly Schema[], mistakes: { left: number }): unknown {
  if (schemas.some((schema) => z.validate(schema, value, INTERPRETED))) return value;
  const { left } = mistakes;
  const isList = Array.isArray(value);
  const known = schemas
    .flatMap((schema) => schemasAt(schema, []))
    .flatMap(variantsOf)
    .flat();
  const kept: [string, unknown][] = [];
  if (typeof value === 'object' && value !== null && schemas.length > 0)
    for (const [key, item] of Object.entries(value)) {
      if (mistakes.left <= 0 && kept.length >= ITEMS_KEPT && !known.includes(key)) continue;
      const inner = schemas.flatMap((schema) => schemasAt(schema, [isList ? Number(key) : key]));
      kept.push([key, upToLastMistake(item, inner, mistakes)]);
    }
  // The value itself is the mistake if none of its items has one.
  if (mistakes.left === left) mistakes.left--;
  if (kept.length === 0 || mistakes.left > 0) return value;
  return isList ? kept.map(([, item]) => item) : Object.fromEntries(kept);
}

/** A problem with a file that has no keys at all. */
function contentProblem(source: YamlSource, schema: z.ZodType): Problem | undefined {
  const { data } = source;
  if (typeof data === 'object' && data !== null && !Array.isArray(data)) return undefined;
  if (typeof data === 'string' && /^[^\S\r\n]*(tickTime|dataDir|clientPort|server\.\d+)\s*=/m.test(data))
    return source.problem(
      [],
      'this is a zoo.cfg, not a scenario',
      'a scenario for its servers: `zabsim run first --config FILE`',
    );
  const required = Object.entries(shapeOf(schema)).flatMap(([key, value]) => (isRequired(value) ? key : []));
  const expected = required.length === 0 ? 'keys and their values' : `the keys ${listOf(required, 'and')}`;
  return source.problem([], data === null ? 'the file has no content' : 'the file has no keys', expected);
}

type Issue = z.core.$ZodIssue;
type UnionIssue = Extract<Issue, { code: 'invalid_union' }>;

/** Says what was expected, for schemas without a message of their own. */
function expectedOf(issue: z.core.$ZodRawIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return NOUNS.get(issue.expected) ?? issue.expected;
    case 'invalid_value':
      return oneOf(issue.values.map(String));
    case 'too_small':
      return `at least ${String(issue.minimum)}`;
    case 'too_big':
      return `at most ${String(issue.maximum)}`;
    case 'unrecognized_keys':
      return 'a key that belongs here';
    default:
      return 'another value';
  }
}

const NOUNS = new Map<string, string>([
  ['string', 'text'],
  ['number', 'a number'],
  ['int', 'a whole number'],
  ['boolean', '`true` or `false`'],
  ['array', 'a list'],
  ['tuple', 'a list'],
  ['object', 'a mapping of keys to values'],
  ['record', 'a mapping of names to values'],
]);

const oneOf = (words: readonly string[]): string =>
  words.length === 1 ? listOf(words, 'or') : `one of ${listOf(words, 'or')}`;

/** A message about a scenario lists at most this many keys. Nobody would read a list of all of them. */
export const FEW_KEYS = 8;

function someOf(keys: readonly string[], most: number): string {
  if (keys.length <= most) return oneOf(keys);
  return `one of \`${keys.slice(0, most).join('`, `')}\`, or another key from the manual`;
}

/** Puts the keys that all variants share last, so that the parameters of a fault come before its triggers. */
function ownFirst(keys: readonly string[], schemas: readonly Schema[]): readonly string[] {
  const variants = schemas.flatMap(variantsOf);
  const rank = (key: string): number => Number(variants.every((variant) => variant.includes(key)));
  return keys.toSorted((a, b) => rank(a) - rank(b));
}

/** `a`, `b` or `c`. */
function listOf(words: readonly string[], conjunction: 'and' | 'or'): string {
  const quoted = words.map((word) => `\`${word}\``);
  const last = quoted.pop() ?? '';
  return quoted.length === 0 ? last : `${quoted.join(', ')} ${conjunction} ${last}`;
}

class IssueReader {
  readonly #source: YamlSource;
  readonly #mostKeys: number;

  constructor(source: YamlSource, mostKeys: number) {
    this.#mostKeys = mostKeys;
    this.#source = source;
  }

  /** Turns issues into problems. The value that `schema` describes is at `base`. */
  read(issues: readonly Issue[], schema: Schema, base: Path): Problem[] {
    return issues.flatMap((issue) => {
      const path = [...base, ...issue.path];
      const schemas = schemasAt(schema, issue.path);
      if (issue.code === 'invalid_union') return this.#readUnion(issue, schemas, path);
      if (issue.code === 'unrecognized_keys') return this.#readKeys(issue.keys, schemas, path);
      return [this.#readValue(issue, path)];
    });
  }

  /**
   * Reports only the issues of the variant that the user meant. That is the variant whose name is among the keys
   * (`crash: …`), or else the variant with the least severe issues.
   */
  #readUnion(issue: UnionIssue, schemas: readonly Schema[], path: Path): Problem[] {
    const written = issue.input;
    if (typeof written !== 'object' || written === null) return this.#readLikeliest(issue, schemas, path);
    const called = namesOfVariants(schemas).filter(({ name }) => Object.hasOwn(written, name));
    const [first, second] = called;
    if (first === undefined) return this.#readLikeliest(issue, schemas, path);
    if (second === undefined) return this.read(issue.errors[first.index] ?? [], first.option, path);
    const message = `\`${second.name}\` does not go with \`${first.name}\``;
    return [this.#source.keyProblem([...path, second.name], message, 'one or the other')];
  }

  #readLikeliest(issue: UnionIssue, schemas: readonly Schema[], path: Path): Problem[] {
    const words = wordsOf(issue);
    if (words.length > 0 && isWord(issue.input)) {
      const message = invalid(path, issue.input);
      return [this.#source.problem(path, message, issue.message, nearestWord(issue.input, words))];
    }
    const branches = issue.errors.map((issues) => issues.flatMap(flattenUnion));
    const fitting = branches.filter((issues) => !issues.some(isWrongKind));
    const unknown = fitting.length === 0 ? [] : commonUnknownKeys(fitting);
    if (unknown.length > 0) return this.#readKeys(unknown, schemas, path);
    const best = bestBranch(branches);
    const option = best === undefined ? undefined : schemas.flatMap(optionsOf)[best];
    if (best === undefined || option === undefined) return [this.#readValue(issue, path)];
    return this.read(issue.errors[best] ?? [], option, path);
  }

  /**
   * Reports unknown keys. The message lists the keys of the variant that accepts all other written keys. If several
   * variants accept them, it lists the names of the variants instead.
   */
  #readKeys(unknown: readonly string[], schemas: readonly Schema[], path: Path): Problem[] {
    const written = Object.keys(this.#source.at(path) ?? {});
    const others = written.filter((key) => !unknown.includes(key));
    const variants = schemas.flatMap(variantsOf).filter((keys) => others.every((key) => keys.includes(key)));
    const keys = [...new Set(variants.flat())];
    const names = variants.length > 1 ? namesOfVariants(schemas).map(({ name }) => name) : [];
    const known = names.length > 0 ? names : keys;
    return unknown.map((key) => {
      const message = `unknown key \`${withoutLogin(key)}\``;
      const expected = known.length === 0 ? 'no key here' : someOf(ownFirst(known, schemas), this.#mostKeys);
      return this.#source.keyProblem(
        [...path, key],
        message,
        expected,
        nearestWord(key, known) ?? nearestWord(key, keys),
      );
    });
  }

  #readValue(issue: Issue, path: Path): Problem {
    const key = path.at(-1);
    if (issue.code === 'invalid_key') {
      const expected = issue.issues[0]?.message ?? 'another name';
      return this.#source.keyProblem(path, `\`${String(key)}\` can't be a name`, expected);
    }
    if (issue.input === undefined && path.length > 0) {
      const message = typeof key === 'string' ? `\`${key}\` is missing` : 'an item is missing';
      return this.#source.problem(path, message, issue.message);
    }
    // Show the value as it was written: a transformation may have changed it before the check.
    const written = this.#source.at(path) ?? issue.input;
    const message = isCount(issue) ? `${keyed(key)}${countOf(written)}` : invalid(path, written, issue);
    return this.#source.problem(path, message, issue.message, suggestValue(issue, written));
  }
}

/** A list is too short or too long. */
const isCount = (issue: Issue): boolean =>
  (issue.code === 'too_small' || issue.code === 'too_big') && issue.origin === 'array';

function countOf(written: unknown): string {
  const count = Array.isArray(written) ? written.length : 0;
  return count === 0 ? 'the list is empty' : `the list has ${count} ${count === 1 ? 'item' : 'items'}`;
}

/** The places where a wrong value may be a password. Errors end up in CI logs and reports, so they don't quote it. */
const SECRET_PLACE = /^clients\.[^.]+\.(args|properties|env|files)\b|\.(auth|superDigest|jvmFlags)$/;

/** Hides the login in a step that YAML reads as one word, such as `auth:app:hunter2`, which lacks a blank. */
const withoutLogin = (text: string): string => text.replace(/\b((?:add_?)?auth[\s:=]+)[^\s:].*/is, '$1…');

function invalid(path: Path, written: unknown, issue?: Issue): string {
  const key = path.at(-1);
  if (written === undefined || written === null)
    return typeof key === 'string' ? `\`${key}\` has no value` : 'there is no value here';
  if (typeof written !== 'object' && SECRET_PLACE.test(path.join('.')))
    return `${keyed(key)}this ${typeof written === 'string' ? 'text' : typeof written} is not valid here`;
  const wantsNumber = issue?.code === 'invalid_type' && ['number', 'int'].includes(issue.expected);
  if (wantsNumber && typeof written === 'string' && /^-?\d+(\.\d+)?$/.test(written))
    return `${keyed(key)}the quotes make ${show(written)} a text, not a number`;
  return `${keyed(key)}${show(written)} is not valid here`;
}

const keyed = (key: PropertyKey | undefined): string => (typeof key === 'string' ? `${key}: ` : '');

function show(written: unknown): string {
  if (typeof written === 'string' || typeof written === 'number' || typeof written === 'boolean')
    return `\`${shortened(withoutLogin(String(written)), MAX_SHOWN)}\``;
  return Array.isArray(written) ? 'a list' : 'a mapping';
}

const MAX_SHOWN = 60;

function suggestValue(issue: Issue, written: unknown): string | undefined {
  if (issue.code === 'invalid_union') {
    const messages = issue.errors.flat().map((inner) => inner.message);
    return messages.map((message) => suggestQuantity(message, written)).find((word) => word !== undefined);
  }
  if (issue.code !== 'invalid_value' || typeof written !== 'string') {
    return suggestQuantity(issue.message, written);
  }
  return nearestWord(written, issue.values.map(String));
}

// ------------------------------------------------------------------------------------------ what was meant

const isWord = (input: unknown): input is string => typeof input === 'string' && /^[a-z]/i.test(input);

/** The literal words that a union accepts, such as `next` for a key that takes either `next` or a time. */
const wordsOf = ({ errors }: UnionIssue): readonly string[] =>
  errors.flatMap(([first]) => (first?.code === 'invalid_value' ? first.values.map(String) : []));

/** Replaces the issue of a nested union by the issues of its best branch. */
function flattenUnion(issue: Issue): Issue[] {
  if (issue.code !== 'invalid_union' || issue.path.length > 0) return [issue];
  const best = bestBranch(issue.errors);
  return best === undefined ? [issue] : [...(issue.errors[best] ?? [])];
}

/** Whether the value has the wrong type for a branch, such as text for a mapping. That branch was not meant. */
const isWrongKind = (issue: Issue): boolean =>
  issue.path.length === 0 &&
  (issue.code === 'invalid_type' || (issue.code === 'invalid_value' && typeof issue.input !== 'string'));

const isMissingKey = (issue: Issue): boolean => issue.path.length === 1 && issue.input === undefined;

/** The keys that are unknown to every branch. */
function commonUnknownKeys(branches: readonly (readonly Issue[])[]): string[] {
  const [first, ...rest] = branches.map((issues) =>
    issues.flatMap((issue) =>
      issue.code === 'unrecognized_keys' && issue.path.length === 0 ? issue.keys : [],
    ),
  );
  return (first ?? []).filter((key) => rest.every((keys) => keys.includes(key)));
}

/** The branch with the least severe issues. Undefined if no branch stands out. */
function bestBranch(branches: readonly (readonly Issue[])[]): number | undefined {
  const costs = branches.map((issues) => sum(issues, cost));
  const least = Math.min(...costs);
  const best = costs.indexOf(least);
  const isTie = costs.lastIndexOf(least) !== best;
  const issues = branches[best] ?? [];
  if (issues.some(isWrongKind) || (isTie && issues.some(isMissingKey))) return undefined;
  return best;
}

function cost(issue: Issue): number {
  if (isWrongKind(issue)) return 1000;
  if (isMissingKey(issue)) return 100;
  return issue.code === 'unrecognized_keys' && issue.path.length === 0 ? 10 * issue.keys.length : 1;
}
