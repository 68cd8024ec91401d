import type { OpName } from '../../../protocol/client-packets.ts';
import { definitionOf, OPERATION_KINDS, REQUESTS_OF } from '../../catalogues/operations.ts';
import { FOR_EVER } from '../plan-defaults.ts';
import { fieldWords } from './events.ts';
import { flowText } from './flow.ts';
import type { NameOf } from './names.ts';
import { shareText, timeText } from '../../kernel/quantities.ts';
import type { Expectation } from '../plan.ts';

/** An expectation before it has its text and source. */
export type ExpectationPlan = Expectation extends infer Kind
  ? Kind extends Expectation
    ? Omit<Kind, 'text' | 'source'>
    : never
  : never;

/**
 * An expectation as a sentence for reports: `bob sees NodeDeleted for /live/alice at least once between 4s and 20s`.
 */
export function expectationText(expectation: ExpectationPlan, nameOf: NameOf): string {
  switch (expectation.kind) {
    case 'leader':
      return expectation.server === undefined
        ? sentenceOfAny('leader', 'is established', expectation)
        : sentenceOf(nameOf(expectation.server), 'becomes the leader', expectation);
    case 'event': {
      const where = expectation.server === undefined ? '' : ` on ${nameOf(expectation.server)}`;
      const fields = fieldWords(expectation.event, expectation.fields, nameOf);
      const which = fields === undefined ? '' : ` ${flowText(fields)}`;
      return sentenceOf(`the event ${expectation.event}${which}`, `occurs${where}`, expectation);
    }
    case 'answers':
      return answersText(expectation);
    case 'watch': {
      const where = expectation.path === undefined ? '' : ` for ${expectation.path}`;
      const sees = `sees ${expectation.eventType ?? 'a watch event'}${where}`;
      return expectation.client === undefined
        ? sentenceOfAny('client', sees, expectation)
        : sentenceOf(expectation.client, sees, expectation);
    }
    case 'session': {
      const sees = `sees the session state ${expectation.state}`;
      return expectation.client === undefined
        ? sentenceOfAny('client', sees, expectation)
        : sentenceOf(expectation.client, sees, expectation);
    }
    case 'latency':
      return latencyText(expectation);
    case 'znode':
      return znodeText(expectation);
    case 'state':
      return `${nameOf(expectation.server)} is ${expectation.state} at the end`;
    case 'promise':
      return `${expectation.promise} is ${expectation.is}`;
    case 'live':
      return expectation.live ? 'the ensemble recovers' : 'the ensemble cannot recover';
    case 'outage':
      return `${expectation.client ?? 'the ensemble'} is without ${expectation.requests ?? 'writes'} for ${timeText(expectation.maxMs)} at most`;
  }
}

const OUTCOMES: Readonly<Record<string, string>> = {
  ok: 'succeeds',
  failed: 'fails',
  unknown: 'has an unknown outcome',
};

function answersText(expectation: Extract<ExpectationPlan, { kind: 'answers' }>): string {
  const { ops, client, result } = expectation;
  const whose = client === undefined ? '' : ` of ${client}`;
  return sentenceOfAny(opsText(ops) + whose, OUTCOMES[result] ?? `ends with ${result}`, expectation);
}

function latencyText(expectation: Extract<ExpectationPlan, { kind: 'latency' }>): string {
  const { requests, share, maxMs, client } = expectation;
  const which = share === 1 ? 'all' : `${shareText(share)} of the`;
  const whose = client === undefined ? '' : ` of ${client}`;
  return `${which} replies to ${requests}${whose} come within ${timeText(maxMs)}${windowText(expectation)}`;
}

export interface Window {
  readonly fromMs: number;
  readonly untilMs: number;
}
export interface WindowAndCount extends Window {
  readonly min: number;
  readonly max: number;
}

/** `alice never sees …`, or `alice sees … once`. */
function sentenceOf(subject: string, predicate: string, count: WindowAndCount): string {
  const counted = count.max === 0 ? `never ${predicate}` : `${predicate} ${countText(count)}`;
  return `${subject} ${counted}${windowText(count)}`;
}

/** `no client sees …`, or `a client sees … once`. */
function sentenceOfAny(noun: string, predicate: string, count: WindowAndCount): string {
  if (count.max === 0) return `no ${noun} ${predicate}${windowText(count)}`;
  return sentenceOf(`${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`, predicate, count);
}

function countText({ min, max }: WindowAndCount): string {
  if (min === max) return timesText(min);
  if (max === FOR_EVER) return `at least ${timesText(min)}`;
  return min === 0 ? `at most ${timesText(max)}` : `${String(min)} to ${timesText(max)}`;
}

export const timesText = (count: number): string => (count === 1 ? 'once' : `${String(count)} times`);

function windowText({ fromMs, untilMs }: Window): string {
  if (untilMs === FOR_EVER) return fromMs === 0 ? '' : ` after ${timeText(fromMs)}`;
  if (fromMs === 0) return ` before ${timeText(untilMs)}`;
  return ` between ${timeText(fromMs)} and ${timeText(untilMs)}`;
}

function opsText(requests: readonly OpName[]): string {
  if (requests.includes('closeSession') && requests.length > 1) return 'operation';
  for (const kind of ['read', 'write'])
    if (REQUESTS_OF.get(`${kind}s`)?.join() === requests.join()) return kind;
  return requests.filter((op) => REPORTED.has(op)).join(' or ');
}

/** The other requests go with these, and say nothing more to a reader. */
const REPORTED: ReadonlySet<OpName | undefined> = new Set(
  OPERATION_KINDS.map((kind) => definitionOf(kind).requests[0]),
);

function znodeText(expectation: Extract<ExpectationPlan, { kind: 'znode' }>): string {
  if (!expectation.exists) return `${expectation.path} is on no server at the end`;
  const parts = [
    ...(expectation.data === undefined ? [] : [`holds "${expectation.data}"`]),
    ...(expectation.children === undefined ? [] : [`has ${childrenText(expectation.children)}`]),
  ];
  const what = parts.length === 0 ? 'exists' : parts.join(' and ');
  return `${expectation.path} ${what} on every server at the end`;
}

const childrenText = (count: number): string =>
  count === 1 ? 'one child' : `${count === 0 ? 'no' : String(count)} children`;
