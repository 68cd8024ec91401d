import { z } from 'zod';
import {
  EXPECTATION_KINDS,
  expectationKind,
  type ExpectationPlan,
  expectationText,
} from '../../sim/model/expectations/catalogue.ts';
import type { Window, WindowAndCount } from '../../sim/model/expectations/window.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import type { Expectation } from '../../sim/model/plan/plan.ts';
import { FOR_EVER } from '../../sim/model/plan/plan-defaults.ts';
import type { FlowMap } from '../../sim/model/plan/text/flow.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { fieldsOf } from './expected-values.ts';
import { keysOf, readFields, writeFields } from './fields.ts';
import { block, item, type Lines } from './lines.ts';
import type { Names } from './names.ts';
import type { SourceLocation } from './source-location.ts';

/**
 * What must happen in a run. Promises are checked in every run; expectations say that the scenario took its course:
 * that there was a second leader, that a session really expired.
 */
const counts = z.object({
  times: z.int().min(0).optional().describe('Exactly this often.'),
  atLeast: z.int().min(0).optional().describe('1 if no count is given.'),
  atMost: z.int().min(0).optional(),
});
type Counts = z.output<typeof counts>;

/** Maps the first key of each kind of expectation, which identifies it in a file, to that kind. */
const KIND_OF = new Map(
  EXPECTATION_KINDS.map((kind) => [Object.keys(keysOf(fieldsOf(expectationKind(kind).keys)))[0] ?? '', kind]),
);
const words = [...KIND_OF.keys()];

export const expectation = z
  .union(
    EXPECTATION_KINDS.map((kind) => {
      const { description, keys, isCounted } = expectationKind(kind);
      const shape = {
        ...keysOf(fieldsOf(keys)),
        ...(isCounted && counts.shape),
        text: z
          .string()
          .optional()
          .describe('The wording in reports; derived from the other keys if absent.'),
      };
      return z.strictObject(shape).describe(description);
    }),
    { error: `an expectation: one of ${words.slice(0, -1).join(', ')} or ${words.at(-1)}` },
  )
  .meta({ id: 'expectation' });

type WrittenExpectation = z.output<typeof expectation>;

/**
 * Reads the `expect:` of a scenario. An expectation without a window counts the whole run. One that names a list or a
 * group of clients must hold for each of them separately.
 */
export const readExpectations = (
  written: readonly WrittenExpectation[],
  names: Names,
  durationMs: number,
  location: SourceLocation,
): Expectation[] =>
  written.flatMap((expectation, index) => {
    const at = location.at(index);
    const { client, text } = expectation as { readonly client?: string | string[]; readonly text?: string };
    const clients = readClients(client ?? [], names, at.at('client'));
    const first = readExpectation(expectation, names, at);
    checkExpectation(first, durationMs, at);
    const plans = clients.length === 0 ? [first] : clients.map((one) => ({ ...first, client: one }));
    return plans.map((plan, number) => {
      const own = clients.length > 1 && text !== undefined ? `${clients[number]}: ${text}` : text;
      return { ...plan, text: own ?? expectationText(plan, names.nameOf), source: at.source };
    });
  });

/** A client that's named twice, such as `crowd-1` beside its group `crowd`, counts once. */
const readClients = (
  written: string | readonly string[],
  names: Names,
  location: SourceLocation,
): string[] => [
  ...new Set(
    typeof written === 'string'
      ? names.readClients(written, location)
      : written.flatMap((word, index) => names.readClients(word, location.at(index))),
  ),
];

function readExpectation(
  written: WrittenExpectation,
  names: Names,
  location: SourceLocation,
): ExpectationPlan {
  const kind = [...KIND_OF].find(([word]) => word in written)?.[1] ?? 'live';
  const { keys, isCounted } = expectationKind(kind);
  const plan = { kind, ...readFields<object>(fieldsOf(keys), written, names, location) } as ExpectationPlan;
  return isCounted ? { ...plan, ...readCount(written as Counts, location) } : plan;
}

function checkExpectation(plan: ExpectationPlan, durationMs: number, location: SourceLocation): void {
  if ('untilMs' in plan && plan.untilMs <= plan.fromMs)
    location.at('until').problem('it ends before it begins', 'a time after `from`');
  if ('atMs' in plan && plan.atMs !== undefined && plan.atMs > durationMs)
    location
      .at('at')
      .pointless(
        `${timeText(plan.atMs)} is after the end of the fault phase`,
        `${timeText(durationMs)} or earlier`,
      );
  const problems = expectationKind(plan.kind).problems?.(plan, durationMs) ?? [];
  for (const { key, message, expected, as = 'problem' } of problems) location.at(key)[as](message, expected);
}

function readCount(
  { times, atLeast, atMost }: Counts,
  location: SourceLocation,
): Omit<WindowAndCount, keyof Window> {
  const min = times ?? atLeast ?? (atMost === undefined ? 1 : 0);
  const max = times ?? atMost ?? FOR_EVER;
  if (times !== undefined && (atLeast !== undefined || atMost !== undefined))
    location.at('times').keyProblem('`times` does not go with `atLeast` or `atMost`', 'one or the other');
  else if (min > max) location.at('atMost').problem('it is below `atLeast`', `${min} or more`);
  else if (min === 0 && max === FOR_EVER)
    location.at('atLeast').problem('that is always so', '1 or more, or `times: 0`');
  return { min, max };
}

function countWords({ min, max }: WindowAndCount): FlowMap {
  if (min === max) return { times: min };
  if (max === FOR_EVER) return { atLeast: min === 1 ? undefined : min };
  return { atLeast: min === 0 ? undefined : min, atMost: max };
}

export const expectationLines = (expectations: readonly Expectation[], nameOf: NameOf): Lines =>
  block(
    'expect',
    expectations.map((expectation) => {
      const { kind, text } = expectation;
      return item({
        ...writeFields<object>(fieldsOf(expectationKind(kind).keys), expectation, nameOf),
        ...('min' in expectation && countWords(expectation)),
        text: text === expectationText(expectation, nameOf) ? undefined : text,
      });
    }),
  );
