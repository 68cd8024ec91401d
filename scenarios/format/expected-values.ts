/** Reads and writes the values that the keys of expectations have. */
import { z } from 'zod';
import type { OpName } from '../../protocol/client-packets.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { EXPECTABLE_PROMISES } from '../../sim/judge/checkers/promise-names.ts';
import { REQUESTS_OF } from '../../sim/model/catalogues/operations.ts';
import type { ExpectedType, Key } from '../../sim/model/expectations/definition.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import type { Flow } from '../../sim/model/plan/text/flow.ts';
import { eventPattern, server } from './events.ts';
import type { Context, Field, Fields } from './fields.ts';
import { insteadOf } from './names.ts';
import { text } from './parameters.ts';
import { delay, time } from './yaml/quantities.ts';

/** Returns a reader that reports any word that is not among `known`. */
const oneOf =
  (known: readonly string[], messageFor: (word: string) => string) =>
  (word: string, { location }: Context): string => {
    if (!known.includes(word)) location.problem(messageFor(word), ...insteadOf(word, known));
    return word;
  };

export const RESULTS = ['ok', 'failed', 'unknown', ...Object.keys(ErrorCode).filter((name) => name !== 'OK')];

const operation = z.enum([...REQUESTS_OF.keys()]);
const requestsOf = (words: string | readonly string[]): readonly OpName[] => [
  ...new Set([words].flat().flatMap((word) => REQUESTS_OF.get(word) ?? [])),
];

const CLIENTS = { error: "a client's name, or a list such as [ann, ben]" };
const clientName = z.string({ error: "a client's name" });

function readChildren(children: number | readonly string[], { location }: Context): typeof children {
  if (typeof children === 'number') return children;
  for (const [index, name] of children.entries())
    if (name.includes('/'))
      location
        .at(index)
        .problem(`\`${name}\` is a path`, 'the name of a child', name.split('/').findLast(Boolean));
  return [...new Set(children)];
}

/** The schema, reader and writer of one type. Value types vary, so TypeScript cannot match `read` with `write`. */
type Form = Omit<Field<unknown>, 'write'> & Pick<Field<never>, 'write'>;

const FORMS: Readonly<Record<ExpectedType, Form>> = {
  // `readExpectations` checks these names, because it makes one expectation for each client of a list or group.
  clients: {
    type: z.union([clientName, z.array(clientName).min(1, CLIENTS)], CLIENTS),
  },
  oneClient: {
    type: clientName,
    read: (name: string, { names, location }) => names.readClient(name, location),
  },
  namedServer: server,
  znodePath: { type: z.string({ error: 'a path' }).regex(/^\//, { error: 'an absolute path' }) },
  znodeData: { type: text },
  children: {
    type: z.union([z.int().min(0), z.array(z.string({ error: 'a name, in quotes if it is a number' }))], {
      error: 'their number, or a list of all their names',
    }),
    read: readChildren,
  },
  event: eventPattern.event,
  eventFields: eventPattern.fields,
  result: {
    type: z.string({ error: 'ok, failed, unknown or an error’s name such as NODEEXISTS' }),
    read: oneOf(RESULTS, (result) => `\`${result}\` is no kind of answer`),
  },
  operations: {
    type: z.union([operation, z.array(operation).min(1)], { error: 'operations' }),
    read: requestsOf,
    write: operationWords,
  },
  promise: {
    type: z.string({ error: 'the name of a promise, such as atomicity' }),
    read: oneOf(EXPECTABLE_PROMISES, (promise) => `there is no promise \`${promise}\``),
  },
  delay: { type: delay, write: timeText },
  timeLimit: {
    type: z.strictObject({ atMost: time }, { error: 'the longest that you accept: `{ atMost: 10s }`' }),
    read: ({ atMost }: { readonly atMost: number }) => atMost,
    write: (ms: number) => ({ atMost: timeText(ms) }),
  },
};

const isOwn = (type: Key<unknown>['type']): type is ExpectedType => typeof type === 'string' && type in FORMS;

/** Gives each key of an expectation the schema, the reader and the writer of its type. */
export const fieldsOf = (keys: Readonly<Record<string, Key<unknown>>>): Fields<object> =>
  Object.fromEntries(
    Object.entries(keys).map(([name, { type, ...key }]) => [
      name,
      { ...(isOwn(type) ? FORMS[type] : { type }), ...key },
    ]),
  );

/** Returns the word that covers exactly these requests, or else a list of words. Undefined for `all`. */
function operationWords(requests: readonly OpName[]): Flow | undefined {
  const isAll = (word: string): boolean => REQUESTS_OF.get(word)?.join() === requests.join();
  if (isAll('all')) return undefined;
  const words = [...REQUESTS_OF.keys()];
  const locationOf = (word: string): number =>
    requests.findIndex((op) => REQUESTS_OF.get(word)?.includes(op));
  const known = words.filter((word) => REQUESTS_OF.get(word)?.every((op) => requests.includes(op)));
  const single = known.filter((word) => !GROUPS.has(word));
  return words.find(isAll) ?? single.toSorted((a, b) => locationOf(a) - locationOf(b));
}

/** Words that stand for several operations. */
const GROUPS: ReadonlySet<string> = new Set(['reads', 'writes', 'all']);
