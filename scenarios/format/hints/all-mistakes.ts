import type { z } from 'zod';
import { MAX_MISTAKES, type Problem } from '../../io/problem.ts';
import { SourceLocation } from '../source-location.ts';
import { FEW_KEYS, validate } from '../yaml/validate.ts';
import type { Path, YamlSource } from '../yaml/yaml-source.ts';
import { HARMLESS, isInside, leaveOut, mappingOf, put, take } from './guess.ts';
import { withExample } from './kinds.ts';
import { misplacedEntries } from './misplaced-entries.ts';
import { correctPlace } from './misplaced-keys.ts';
import { type Hint, lineAt, reword } from './rewording.ts';
import { ADVICE, ADVICE_ON_SETTINGS, ourWord, TARGET } from './usual-words.ts';

/** In characters of JSON. A larger file gets no hints: nobody writes it by guessing, and each pass takes time. */
const LARGEST_GUESS = 50_000;

/**
 * Returns all mistakes of a file in which one step of the loader has `found` some. A mistake hides the mistakes that
 * later steps would find. So this applies the hints to the data of `source`, removes the parts that it cannot correct
 * (the "gaps"), and compiles the rest.
 */
export function allMistakes<Written>(
  source: YamlSource,
  found: readonly Problem[],
  schema: z.ZodType<Written>,
  compile?: (written: Written, location: SourceLocation) => unknown,
): readonly Problem[] {
  if (found.length >= MAX_MISTAKES || JSON.stringify(source.data).length > LARGEST_GUESS) return found;
  const ofLists = [...misplacedEntries(source, schema)];
  const hints = [...reword(source, schema, (item) => isMisspelled(source, item, found))];
  const ofPlaces = correctPlaces(source, schema);
  const ofShape = correctShape(source, schema).map((problem) => withExample(source, problem));
  const lines = hints.map((hint) => withLine(source, hint));
  const { written, gaps } = validPart(source, schema);
  // A fault may lack an effect only because a part was removed. Marking the file as generated turns that check off.
  const isGenerated = source.at(['generated']) === true;
  const isPartial = !isGenerated && gaps.length + ofLists.length > 0;
  const findings = { problems: [], warnings: [], isPartial };
  const location = new SourceLocation(source, isGenerated || isPartial, [], findings);
  if (written !== undefined) compile?.(written, location);
  const ofMeaning = location.problems
    .filter((problem) => isNew(problem, ofShape))
    .filter((problem) => !gaps.some((gap) => mayFollowFrom(source, problem, gap)))
    .map((problem) => correctName(source, problem));
  const reworded = hints.flatMap((hint, index) => {
    const { shown = [] } = hint;
    if (hints.some((other) => other !== hint && other.shown !== undefined && isInside(shown, other.shown)))
      return [];
    return gaps.some((gap) => isInside(gap, shown)) ? (lines[index] ?? []) : withLine(source, hint);
  });
  const all = [...ofLists, ...reworded, ...ofPlaces, ...ofShape, ...ofMeaning];
  return all.length > 0 ? all : found;
}

const isNew = ({ file, line, column }: Problem, known: readonly Problem[]): boolean =>
  !known.some((old) => old.file === file && old.line === line && old.column === column);

const withLine = (source: YamlSource, { problem, shown }: Hint): Problem =>
  shown === undefined ? problem : { ...problem, suggestion: lineAt(source, shown) };

/** Whether each problem of an item suggests a spelling. False for an item with one key: `leaders` is not `leader`. */
function isMisspelled(source: YamlSource, item: Path, found: readonly Problem[]): boolean {
  const own = found.filter((problem) => isInside(source.subjectOf(problem).path, item));
  if (Object.keys(mappingOf(source.at(item))).length === 1) return false;
  return own.length > 0 && own.every(({ suggestion }) => suggestion !== undefined);
}

function problemsOf(source: YamlSource, schema: z.ZodType): readonly Problem[] {
  const result = validate(source, schema, FEW_KEYS);
  return Array.isArray(result) ? (result as Problem[]) : [];
}

/** Moves misplaced keys to where they belong, except for keys that have an entry in the tables of advice. */
const correctPlaces = (source: YamlSource, schema: z.ZodType): readonly Problem[] =>
  problemsOf(source, schema)
    .filter((problem) => withAdvice(source, problem) === problem)
    .flatMap((problem) => correctPlace(source, schema, problem) ?? []);

/** Applies the suggested spellings. It validates twice, because a misspelled key hides mistakes in other values. */
function correctShape(source: YamlSource, schema: z.ZodType): readonly Problem[] {
  const first = problemsOf(source, schema).map((problem) => withAdvice(source, problem));
  for (const problem of first) follow(source, problem);
  const hidden = problemsOf(source, schema).filter(
    (problem) => problem.suggestion !== undefined && isNew(problem, first),
  );
  for (const problem of hidden) follow(source, problem);
  return [...first, ...hidden];
}

function withAdvice(source: YamlSource, problem: Problem): Problem {
  const { path, isKey } = source.subjectOf(problem);
  const isOfEntry = HARMLESS.has(path.at(-3));
  const advice = isKey ? ourWord(String(path.at(-1)), isOfEntry ? ADVICE : ADVICE_ON_SETTINGS) : undefined;
  return advice === undefined ? problem : source.keyProblem(path, problem.message, advice);
}

function follow(source: YamlSource, problem: Problem): void {
  const { suggestion } = problem;
  const { path, isKey } = source.subjectOf(problem);
  if (suggestion === undefined) return;
  if (!isKey) return put(source, path, suggestion);
  const parent = mappingOf(source.at(path.slice(0, -1)));
  if (/^\w+$/.test(suggestion) && !(suggestion in parent))
    parent[suggestion] = take(parent, String(path.at(-1)));
}

/** Replaces a common word for a fault's target by Zabsim's word: `others` by `rest`, and `server2` by `2`. */
function correctName(source: YamlSource, problem: Problem): Problem {
  const { path, isKey } = source.subjectOf(problem);
  const word = source.at(path);
  if (isKey || typeof word !== 'string' || path[0] !== 'timeline') return problem;
  // For `2 followers`, the spelling check would suggest `followers`, which means all followers.
  if (/^\d+ /.test(word)) return source.problem(path, problem.message, ourWord('count', ADVICE) ?? '');
  const meant = ourWord(word, TARGET) ?? /^(?:s|server|node)[-.]?(\d+)$/.exec(word)?.[1];
  const suggestion = meant === undefined || meant === word ? problem.suggestion : meant;
  if (suggestion === undefined) return problem;
  put(source, path, suggestion);
  return { ...problem, suggestion };
}

/** Replaces an invalid `duration`. It is so long that no time in the file lies after the end. */
const LONG_ENOUGH = '10000h';
/** The paths that define names of servers, clients and sites. If one were removed, valid names would be unknown. */
const NAMING = /^(ensemble(,(servers|observers|config).*)?|clients(,[^,]*(,count|,java)?)?|sites(,[^,]*)?|)$/;
/** The first round removes a wrong value, the next one the mapping that needs it, and so on up to a list item. */
const MAX_ROUNDS = 5;

/** Removes the parts that the schema refuses (`gaps`). `written` is the rest, if it can be checked without them. */
function validPart<Written>(
  source: YamlSource,
  schema: z.ZodType<Written>,
): { written?: Written; gaps: readonly Path[] } {
  const gaps: Path[] = [];
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const written = validate(source, schema);
    if (!Array.isArray(written)) return { written, gaps };
    const wrong = written.map((problem) => removablePart(source, source.subjectOf(problem).path));
    if (wrong.some((path) => NAMING.test(path.join()))) break;
    for (const path of wrong)
      if (path.join() === 'duration') put(source, path, LONG_ENOUGH);
      else leaveOut(source, path);
    gaps.push(...wrong);
  }
  return { gaps };
}

function removablePart(source: YamlSource, path: Path): Path {
  if (path.length <= 1) return path;
  const isRemovable =
    typeof path.at(-1) === 'number' ? HARMLESS.has(path.at(-2)) : source.at(path) !== undefined;
  return isRemovable ? path : removablePart(source, path.slice(0, -1));
}

/** Whether the removal of `gap` may have caused the problem: it is in or around the gap, or at a key beside it. */
function mayFollowFrom(source: YamlSource, problem: Problem, gap: Path): boolean {
  const { path, isKey } = source.subjectOf(problem);
  if (path.length === 0) return false;
  if (isInside(path, gap) || isInside(gap, path)) return true;
  return isKey && isInside(gap, path.slice(0, -1));
}
