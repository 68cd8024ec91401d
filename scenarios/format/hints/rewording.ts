import { mapValues } from 'es-toolkit/object';
import { z } from 'zod';
import { EXPECTABLE_PROMISES } from '../../../sim/judge/checkers/promise-names.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import type { Problem } from '../../io/problem.ts';
import { activity } from '../activities.ts';
import { expectation } from '../expectations.ts';
import { publicText } from '../public-value.ts';
import { sites } from '../sites.ts';
import { timelineEntry } from '../timeline.ts';
import { schemasAt } from '../yaml/schema-shape.ts';
import type { Path, YamlSource } from '../yaml/yaml-source.ts';
import { meantFault, meantOperation } from './entries.ts';
import { meantExpectation, meantState } from './expectations.ts';
import { type Guess, guessText, isMapping, itemsOf, mappingOf, take } from './guess.ts';
import { meantKind } from './kinds.ts';
import { meantSites, siteKeyOf } from './sites.ts';
import { CLIENT, ENSEMBLE, ourWord, TOP_LEVEL, type UsualWords } from './usual-words.ts';

/** A problem that will suggest the data at the path `shown`, after all mistakes in that data have been corrected. */
export interface Hint {
  readonly problem: Problem;
  readonly shown?: Path;
}

/** The line to paste: an item of a list, or a key with its value. */
export function lineAt(source: YamlSource, path: Path): string {
  const key = path.at(-1);
  const text = guessText(publicData(path.map(String), source.at(path)));
  return typeof key === 'string' ? `${key}: ${text}` : text;
}

/** The data at these steps without passwords. A mapping under `auth` is wrong, and any of its values may be one. */
function publicData(steps: readonly string[], data: unknown, before?: unknown): unknown {
  if (typeof data === 'string' || typeof data === 'number') {
    const hidden = publicText(steps, String(data), String(before));
    return hidden === String(data) ? data : hidden;
  }
  if (steps.at(-1) === 'auth' && steps.includes('does')) return 'USER:PASSWORD';
  if (Array.isArray(data)) return data.map((item, at) => publicData([...steps, `${at}`], item, data[at - 1]));
  return isMapping(data)
    ? mapValues(mappingOf(data), (item, key) => publicData([...steps, key], item))
    : data;
}

/**
 * Replaces common synonyms in the data of `source` by Zabsim's words, with a hint for each change. `isMisspelled` says
 * whether the spelling suggestions already correct an item.
 */
export function* reword(
  source: YamlSource,
  schema: z.ZodType,
  isMisspelled: (item: Path) => boolean,
): Generator<Hint> {
  const file = mappingOf(source.data);
  const { sites: _, ...topLevel } = TOP_LEVEL;
  yield* rewordKeys(source, schema, [], topLevel);
  yield* rewordKeys(source, schema, ['ensemble'], ENSEMBLE);
  yield* rewordSites(source);
  for (const name of Object.keys(mappingOf(file.clients))) {
    yield* rewordKeys(source, schema, ['clients', name], CLIENT);
    yield* rewordList(source, ['clients', name, 'does'], (item) =>
      isMapping(item) && isWrong(item, activity) ? meantOperation(item) : undefined,
    );
  }
  yield* rewordList(source, ['timeline'], (item) =>
    isMapping(item) && isWrong(item, timelineEntry) ? meantFault(item) : undefined,
  );
  yield* rewordKinds(source);
  yield* rewordList(source, ['expect'], (item, path) =>
    isMisspelled(path) ? undefined : rewordExpectation(item, file),
  );
}

const INSTEAD = 'this line instead of the entry, if it says what you mean';

/** Applies `meantKind`. This precedes the spelling check, which would correct `CONNECTED` to `Disconnected`. */
function* rewordKinds(source: YamlSource): Generator<Hint> {
  const items = itemsOf(source.at(['expect']));
  for (const [index, item] of items.entries()) {
    const meant = meantKind(mappingOf(item), mappingOf(source.data));
    if (meant === undefined) continue;
    const shown = ['expect', index];
    items[index] = meant.line;
    yield { problem: source.problem(shown, meant.reason, INSTEAD), shown };
  }
}

function rewordExpectation(item: unknown, file: Guess): Guess | undefined {
  const { promise, leader } = mappingOf(item);
  const isOtherPromise =
    typeof promise === 'string' && nearestWord(promise, EXPECTABLE_PROMISES) === undefined;
  if (isOtherPromise || leader === 'none') return meantExpectation(item, file);
  if (typeof promise === 'string') return { ...mappingOf(item), is: mappingOf(item).is ?? 'kept' };
  if (z.validate(expectation, item)) return undefined;
  const state = meantState(mappingOf(item));
  if (state !== undefined) return state;
  // A user who writes one of these keys knows the format, and `meantExpectation` would drop details of the entry.
  if (['event', 'answers', 'znode', 'state'].some((key) => typeof mappingOf(item)[key] === 'string'))
    return undefined;
  return meantExpectation(item, file);
}

/** The schema allows these pairs of keys, and only the compilation refuses them. */
const CLASHES = [
  ['at', 'every'],
  ['for', 'disconnect'],
] as const;

const clashIn = (item: Guess): readonly [string, string] | undefined =>
  CLASHES.find((keys) => keys.every((key) => key in item));

const isWrong = (item: Guess, schema: z.ZodType): boolean =>
  clashIn(item) !== undefined || !z.validate(schema, item);

/** A synonym may also be a key of the format: `steps: judged` is valid, and only a list of `steps` is a `timeline`. */
const isOwnKey = (source: YamlSource, schema: z.ZodType, path: Path): boolean =>
  schemasAt(schema, path).length > 0 && typeof source.at(path) !== 'object';

function* rewordKeys(source: YamlSource, schema: z.ZodType, path: Path, usual: UsualWords): Generator<Hint> {
  const mapping = mappingOf(source.at(path));
  for (const key of Object.keys(mapping)) {
    const ours = ourWord(key, usual);
    if (ours === undefined || ours in mapping || isOwnKey(source, schema, [...path, key])) continue;
    const value = take(mapping, key);
    mapping[ours] = ours === 'release' && typeof value === 'number' ? String(value) : value;
    const problem = source.keyProblem([...path, key], `unknown key \`${key}\``, `\`${ours}\``);
    yield { problem, shown: [...path, ours] };
  }
}

function* rewordList(
  source: YamlSource,
  path: Path,
  meantBy: (item: unknown, path: Path) => Guess | undefined,
): Generator<Hint> {
  const written = source.at(path);
  const name = String(path.at(-1));
  if (isMapping(written)) {
    const isOne = name !== 'expect' || z.validate(expectation, written);
    const items = isOne
      ? [written]
      : Object.entries(mappingOf(written)).map(([key, value]) => ({ [key]: value }));
    mappingOf(source.at(path.slice(0, -1)))[name] = items;
    yield { problem: source.keyProblem(path, `${name}: a mapping is not valid here`, 'a list'), shown: path };
  }
  const items = itemsOf(source.at(path));
  for (const [index, item] of items.entries()) {
    const shown = [...path, index];
    const meant = meantBy(item, shown);
    if (meant === undefined || JSON.stringify(meant) === JSON.stringify(item)) continue;
    items[index] = meant;
    yield { problem: problemOfItem(source, shown, mappingOf(item), meant), shown };
  }
}

function problemOfItem(source: YamlSource, path: Path, item: Guess, meant: Guess): Problem {
  const [first, second] = clashIn(item) ?? [];
  if (first !== undefined)
    return source.keyProblem([...path, first], `\`${first}\` does not go with \`${second}\``, INSTEAD);
  const key = Object.keys(item).find((key) => key !== 'at' && !(key in meant));
  if (key === undefined || path[0] === 'expect')
    return source.problem(path, 'this entry has another form in Zabsim', INSTEAD);
  return source.keyProblem([...path, key], `\`${key}\` is not valid here`, INSTEAD);
}

/** Rewrites zones as `sites`. Users write zones at the top level, in the ensemble, or in each server or client. */
function* rewordSites(source: YamlSource): Generator<Hint> {
  const file = mappingOf(source.data);
  const keysAt = (...path: Path): Path[] =>
    Object.keys(source.at(path) ?? {}).map((key) => [
      ...path,
      Array.isArray(source.at(path)) ? Number(key) : key,
    ]);
  const zones = [...keysAt(), ...keysAt('ensemble')].find(
    (path) => ourWord(String(path.at(-1)), TOP_LEVEL) === 'sites',
  );
  const own = [...keysAt('ensemble', 'servers'), ...keysAt('clients')].flatMap((path) => {
    const key = siteKeyOf(source.at(path));
    return key === undefined ? [] : [[...path, key]];
  });
  const [first, ...others]: readonly Path[] = zones === undefined ? own : [zones, ...own];
  if (first === undefined) return;
  const written = zones && source.at(zones);
  const meant = meantSites(written, file);
  const isOurs = first.join() === 'sites';
  if (isOurs && own.length === 0 && isMapping(written) && !needsNewSites(written, meant, file)) return;
  for (const path of [first, ...others]) take(mappingOf(source.at(path.slice(0, -1))), String(path.at(-1)));
  file.sites = meant;
  const unknown = (path: Path): string => `unknown key \`${String(path.at(-1))}\``;
  const message = isOurs ? 'the sites do not name every server and client' : unknown(first);
  const expected = '`sites` at the top level, with each server and client in the site where it runs';
  yield { problem: source.keyProblem(first, message, expected), shown: ['sites'] };
  for (const path of others)
    yield { problem: source.keyProblem(path, unknown(path), 'no such key, because `sites` says this') };
}

/** Whether the written sites have counts for lists of servers, or name no client. Other mistakes need no hint. */
function needsNewSites(written: Guess, meant: Guess, file: Guess): boolean {
  if (!z.validate(sites, meant) || file.generated === true) return false;
  const hasClients = (all: Guess): boolean => Object.values(all).some((site) => 'clients' in mappingOf(site));
  return hasClients(meant) !== hasClients(written) || !z.validate(sites, written);
}
