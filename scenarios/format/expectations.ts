import { z } from 'zod';
import type { OpName } from '../../protocol/client-packets.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { PROMISES } from '../../sim/checkers/promise-names.ts';
import { REQUESTS_OF } from '../../sim/catalogues/operations.ts';
import { required, withDefault } from '../../sim/catalogues/parameters.ts';
import type { Expectation } from '../../sim/plan/plan.ts';
import { FOR_EVER } from '../../sim/plan/plan-defaults.ts';
import {
  type ExpectationPlan,
  expectationText,
  type Window,
  type WindowAndCount,
} from '../../sim/plan/text/expectations.ts';
import type { Flow, FlowMap } from '../../sim/plan/text/flow.ts';
import type { NameOf } from '../../sim/plan/text/names.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { eventPattern, server } from './events.ts';
import { type Context, type Field, type Fields, keysOf, readFields, writeFields } from './fields.ts';
import { block, item, type Lines } from './lines.ts';
import { listOf, type Names } from './names.ts';
import { text } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';
import { delay, time } from './yaml/quantities.ts';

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
const during: Fields<Window> = {
  fromMs: withDefault('time', 0, 'From the start of the run.'),
  untilMs: withDefault('time', FOR_EVER, 'Until the end of the run if absent.'),
};
const someClient = z.string({ error: "a client's name" });
const somePath = z.string({ error: 'a path' }).regex(/^\//, { error: 'an absolute path' });

const client: Field<string | undefined> = { type: someClient };

/** Reads one of the words that are known. */
const oneOf =
  (known: readonly string[], complaint: (word: string) => string) =>
  (word: string, { location }: Context): string => {
    if (!known.includes(word)) location.problem(complaint(word), listOf(known), nearestWord(word, known));
    return word;
  };

const RESULTS = ['ok', 'failed', 'unknown', ...Object.keys(ErrorCode).filter((name) => name !== 'OK')];

const operation = z.enum([...REQUESTS_OF.keys()]);
const requestsOf = (words: string | readonly string[]): readonly OpName[] => [
  ...new Set([words].flat().flatMap((word) => REQUESTS_OF.get(word) ?? [])),
];

type PlanOf<Kind> = Extract<ExpectationPlan, { readonly kind: Kind }>;

interface Definition<Kind> {
  /** This only tells the type checker which fields there must be. */
  readonly kind?: Kind;
  readonly description: string;
  /** The first one says which kind it is. */
  readonly fields: Fields<object>;
  readonly isCounted: boolean;
}
const other = <Kind>(description: string, fields: Fields<Omit<PlanOf<Kind>, 'kind'>>): Definition<Kind> => ({
  description,
  fields,
  isCounted: false,
});
/** These expectations say that something must happen, at which time and how often. */
const counted = <Kind>(
  description: string,
  fields: Fields<Omit<PlanOf<Kind>, 'kind' | keyof WindowAndCount>>,
): Definition<Kind> => ({ description, fields: { ...fields, ...during }, isCounted: true });

const KINDS: { readonly [Kind in Expectation['kind']]: Definition<Kind> } = {
  leader: counted('Leaders that were established.', {
    server: { ...server, key: 'leader', is: 'required', description: '`any`, or a server.', none: 'any' },
  }),
  event: counted('Trace events.', eventPattern),
  answers: counted('Answers that clients got.', {
    result: {
      key: 'answers',
      type: z.string({ error: 'ok, failed, unknown or an error’s name such as NODEEXISTS' }),
      is: 'required',
      read: oneOf(RESULTS, (result) => `\`${result}\` is no kind of answer`),
    },
    ops: {
      key: 'to',
      type: z.union([operation, z.array(operation).min(1)], { error: 'operations' }),
      default: requestsOf('all'),
      read: requestsOf,
      write: operationWords,
    },
    client,
  }),
  watch: counted('Watch events that clients saw.', {
    eventType: {
      key: 'watch',
      type: ['NodeCreated', 'NodeDeleted', 'NodeDataChanged', 'NodeChildrenChanged', 'any'],
      is: 'required',
      none: 'any',
    },
    path: { type: somePath },
    client,
  }),
  session: counted('State changes that a client saw.', {
    state: {
      key: 'session',
      type: ['SyncConnected', 'ConnectedReadOnly', 'Disconnected', 'Expired', 'Closed', 'AuthFailed'],
      is: 'required',
    },
    client,
    heard: { type: z.boolean(), description: 'An expiry counts only when the client hears of it.' },
  }),
  latency: other('How long clients waited for replies.', {
    requests: { key: 'latency', type: ['reads', 'writes'], is: 'required' },
    share: {
      type: 'share',
      default: 1,
      description: 'Of the replies. All of them if absent.',
      read: (share: number, { location }) => {
        if (share === 0) location.problem('that is always so', 'more than 0%');
        return share;
      },
    },
    maxMs: { key: 'atMost', type: delay, is: 'required', write: timeText },
    client,
    ...during,
  }),
  znode: other('A znode at the end of the run, on every server that is up.', {
    path: { key: 'znode', type: somePath, is: 'required' },
    exists: {
      type: z.boolean(),
      default: true,
      read: (exists: boolean, { written, location }) => {
        if (!exists && ['data', 'children'].some((key) => written[key] !== undefined))
          location.keyProblem('a znode that does not exist has no contents', 'no `data`, no `children`');
        return exists;
      },
    },
    data: { type: text },
    children: { type: z.int().min(0) },
  }),
  state: other("A server's state at the end of the run.", {
    server: { ...server, is: 'required' },
    state: required(['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING', 'STANDALONE', 'DOWN']),
  }),
  promise: other('Whether a promise was kept.', {
    promise: {
      type: z.string({ error: 'the name of a promise, such as atomicity' }),
      is: 'required',
      read: oneOf(PROMISES, (promise) => `there is no promise \`${promise}\``),
    },
    is: required(['kept', 'broken', 'void'], 'void: broken after a fault outside of the fault model.'),
  }),
  live: other('Whether the ensemble recovered after the fault phase.', { live: required('flag') }),
  outage: other('How long writes, or reads, were impossible.', {
    maxMs: {
      key: 'outage',
      type: z.strictObject({ atMost: time }, { error: 'the longest that you accept: `{ atMost: 10s }`' }),
      is: 'required',
      read: ({ atMost }: { readonly atMost: number }) => atMost,
      write: (ms) => ({ atMost: timeText(ms) }),
    },
    requests: { key: 'of', type: ['writes', 'reads'], description: 'Writes if absent.' },
    client: { ...client, description: 'All clients together if absent.' },
  }),
};

const KIND_NAMES = Object.keys(KINDS) as readonly Expectation['kind'][];
/** Kinds by the keys that say which one it is. */
const KIND_OF = new Map(KIND_NAMES.map((kind) => [Object.keys(keysOf(KINDS[kind].fields))[0] ?? '', kind]));
const words = [...KIND_OF.keys()];

export const expectation = z
  .union(
    KIND_NAMES.map((kind) => {
      const { description, fields, isCounted } = KINDS[kind];
      const shape = {
        ...keysOf(fields),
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
 * Reads the `expect:` of a scenario. An expectation without a window counts the whole run. One that names a client with
 * a `count` must hold for each of these clients.
 */
export const readExpectations = (
  written: readonly WrittenExpectation[],
  names: Names,
  location: SourceLocation,
): Expectation[] =>
  written.flatMap((expectation, index) => {
    const at = location.at(index);
    const { client, text } = expectation as { readonly client?: string; readonly text?: string };
    const clients = client === undefined ? [] : names.readClients(client, at.at('client'));
    const first = readExpectation(expectation, names, at);
    const plans = clients.length === 0 ? [first] : clients.map((one) => ({ ...first, client: one }));
    return plans.map((plan, number) => {
      const own = clients.length > 1 && text !== undefined ? `${clients[number]}: ${text}` : text;
      return { ...plan, text: own ?? expectationText(plan, names.nameOf), source: at.source };
    });
  });

/**
 * Migrates the way in which files said `heard: true` before there was that key. Such a file expects that the servers
 * expire a session in the very time in which a client must see no expiry. That session can only be this client's,
 * because there is no other client, or because it must hear of it afterwards.
 */
export function withHeardExpiries(expectations: readonly Expectation[], clients: number): Expectation[] {
  const required = expectations.filter((one) => 'min' in one).filter(({ min }) => min > 0);
  const events = required.filter((one) => one.kind === 'event' && one.event === 'sessionExpired');
  const news = required.filter((one) => one.kind === 'session').filter(({ state }) => state === 'Expired');
  return expectations.map((one) => {
    if (one.kind !== 'session' || one.state !== 'Expired') return one;
    if (one.max > 0 || one.heard !== undefined || one.client === undefined) return one;
    if (!events.some(({ fromMs, untilMs }) => fromMs >= one.fromMs && untilMs <= one.untilMs)) return one;
    const isHeardLater = news.some(({ client, fromMs }) => client === one.client && fromMs >= one.untilMs);
    return clients === 1 || isHeardLater ? { ...one, heard: true } : one;
  });
}

function readExpectation(
  written: WrittenExpectation,
  names: Names,
  location: SourceLocation,
): ExpectationPlan {
  const kind = [...KIND_OF].find(([word]) => word in written)?.[1] ?? 'live';
  const { fields, isCounted } = KINDS[kind];
  const plan = { kind, ...readFields<object>(fields, written, names, location) } as ExpectationPlan;
  if ('untilMs' in plan && plan.untilMs <= plan.fromMs)
    location.at('until').problem('it ends before it begins', 'a time after `from`');
  return isCounted ? { ...plan, ...readCount(written as Counts, location) } : plan;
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
        ...writeFields<object>(KINDS[kind].fields, expectation, nameOf),
        ...('min' in expectation && countWords(expectation)),
        text: text === expectationText(expectation, nameOf) ? undefined : text,
      });
    }),
  );

/** The word for these requests, or a list of words in their order. Undefined for all. */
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
