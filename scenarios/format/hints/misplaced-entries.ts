/** Finds entries in the wrong list, and expectations inside a fault or an operation, and says where they belong. */
import { z } from 'zod';
import type { Problem } from '../../io/problem.ts';
import { RESULTS } from '../expected-values.ts';
import { namesOfVariants, type Schema, schemasAt } from '../yaml/schema-shape.ts';
import type { Path, YamlSource } from '../yaml/yaml-source.ts';
import { meantOperation } from './entries.ts';
import { type Guess, guessText, isMapping, itemsOf, leaveOut, mappingOf, take } from './guess.ts';
import { EXPECTED_KEYS, isAmong } from './usual-words.ts';

const LISTS = {
  timeline: { path: ['timeline'], noun: 'a fault', where: 'under `timeline`' },
  does: { path: ['clients', 'any', 'does'], noun: 'an operation', where: 'under `does` of a client' },
  expect: { path: ['expect'], noun: 'an expectation', where: 'under `expect` at the top level' },
};
type List = keyof typeof LISTS;

const schemasOf = (list: List, schema: Schema): readonly Schema[] =>
  schemasAt(schema, [...LISTS[list].path, 0]);
const fits = (entry: Guess, list: List, schema: Schema): boolean =>
  schemasOf(list, schema).some((one) => z.validate(one, entry));

/** Removes the misplaced entries and expectations from the data of `source`, and yields a problem for each. */
export function* misplacedEntries(source: YamlSource, schema: Schema): Generator<Problem> {
  const steps = Object.keys(mappingOf(source.at(['clients']))).map((name) => ['clients', name, 'does']);
  for (const list of [LISTS.timeline.path, ...steps, LISTS.expect.path])
    for (const [index, entry] of itemsOf(source.at(list)).entries()) {
      if (!isMapping(entry) || fits(entry, list.at(-1) as List, schema)) continue;
      const path = [...list, index];
      const problem = inWrongList(source, schema, path) ?? withExpectation(source, schema, path);
      if (problem !== undefined) yield problem;
    }
}

function inWrongList(source: YamlSource, schema: Schema, path: Path): Problem | undefined {
  const entry = mappingOf(source.at(path));
  const { client: _, ...step } = entry;
  // Only timeline entries are taken for misplaced operations: under `expect`, `exists: /a` asks about a znode. A
  // `reconfig` is left to `ADVICE`, because it also needs settings of the ensemble.
  const isStep = path[0] === 'timeline' && !('reconfig' in entry) && fits(step, 'does', schema);
  const list = isStep ? 'does' : (['timeline', 'expect'] as const).find((one) => fits(entry, one, schema));
  if (list === undefined) return undefined;
  leaveOut(source, path);
  const { noun, where } = LISTS[list];
  return source.problem(
    path,
    `${noun} does not belong under \`${String(path.at(-2))}\``,
    `\`${guessText(isStep ? step : entry)}\` ${where}`,
  );
}

function withExpectation(source: YamlSource, schema: Schema, path: Path): Problem | undefined {
  const entry = mappingOf(source.at(path));
  const words = 'get' in meantOperation(entry) ? `${EXPECTED_KEYS} data value` : EXPECTED_KEYS;
  const key = Object.keys(entry).find((one) => isAmong(one, words));
  if (key === undefined || path[0] === 'expect') return undefined;
  const value = take(entry, key);
  const ofStep =
    path[0] === 'clients' ? expectationsOfStep(meantOperation(entry), String(path[1]), value, schema) : [];
  const own = [{ at: entry.at }, { from: entry.at }, {}].map((time) => ({ ...mappingOf(value), ...time }));
  const meant = [...ofStep, ...own].find((one) => fits(one, 'expect', schema));
  if (Object.keys(entry).every((one) => one === 'at')) leaveOut(source, path);
  const line = meant === undefined ? 'an entry' : `\`${guessText(meant)}\``;
  return source.keyProblem(
    [...path, key],
    `an expectation does not belong under \`${String(path.at(-2))}\``,
    `no \`${key}\` here, and ${line} ${LISTS.expect.where}`,
  );
}

/** Candidates for an expectation that a client's operation returns `value`. The caller takes the first valid one. */
function expectationsOfStep(step: Guess, client: string, value: unknown, schema: Schema): readonly Guess[] {
  const { at, from, until } = step;
  const to = namesOfVariants(schemasOf('does', schema)).find(({ name }) => name in step)?.name;
  const result = to === 'exists' && typeof value === 'boolean' ? (value ? 'ok' : 'NONODE') : value;
  if (RESULTS.some((one) => one === result)) return [{ answers: result, to, client, from: at ?? from }];
  const contents = isMapping(value) ? value : { [to === 'get' ? 'data' : 'children']: value };
  return [{ read: step.get ?? step.children, ...contents, client, at, from, until }];
}
