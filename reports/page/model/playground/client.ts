/** Tells what the client of the playground has gone through. Each sentence comes from the trace or the result. */
import { counted, duration, sum } from '../../../../sim/kernel/numbers.ts';
import { fromMs, MICROS_PER_MS, type Micros } from '../../../../sim/kernel/time.ts';
import { type AnswerOutcome, OUTCOMES } from '../../../../sim/model/trace/answers.ts';
import { namesOf, type RecordedRun } from '../recorded-run.ts';

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** The state of the client's connection from a moment on. */
interface Connection {
  readonly at: Micros;
  readonly client: string;
  /** Undefined while the client has no connection. */
  readonly server: string | undefined;
  readonly hasExpired: boolean;
  readonly reason: string;
}

export const connectionsOf = (run: RecordedRun): readonly Connection[] =>
  run.events.flatMap(({ at, party, event }) => {
    if (event.type !== 'keeperState') return [];
    const server = run.parties.find(({ name }) => event.server.startsWith(`${name}:`))?.name;
    const hasExpired = event.state === 'Expired';
    return { at, client: namesOf(run)(party), server, hasExpired, reason: event.reason };
  });

export const serverOfClient = (run: RecordedRun, moment: number): string | undefined =>
  connectionsOf(run).findLast(({ at }) => at <= moment)?.server;

/**
 * The periods in which the client could not write. If the servers recover before the client does, the result has two
 * adjacent outages. They are merged here, because the client sees only one.
 */
export function timesWithoutWrites({ result }: RecordedRun): readonly Span[] {
  const spans: Span[] = [];
  for (const outage of result?.outages.toSorted((a, b) => a.fromMs - b.fromMs) ?? []) {
    const from = fromMs(outage.fromMs);
    const to = fromMs(outage.toMs ?? outage.fromMs + outage.ms);
    const last = spans.at(-1);
    if (last === undefined || last.to < from) spans.push({ from, to });
    else spans[spans.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return spans;
}

export interface Answer {
  readonly at: number;
  readonly outcome: AnswerOutcome | undefined;
}

export const answersIn = ({ answers }: RecordedRun, { from, to }: Span): readonly Answer[] =>
  Array.from(answers.at, (at, index) => ({ at, outcome: OUTCOMES[answers.outcome[index] ?? 0] })).filter(
    ({ at }) => from <= at && at <= to,
  );

interface Fact {
  readonly text: string;
  /** The fault has affected the client in the way that `text` describes. */
  readonly isHit: boolean;
}

export type Account = Readonly<Record<'Connection' | 'Writes' | 'Requests' | 'Session', Fact>>;

const spared = (text: string): Fact => ({ text, isHit: false });
const hit = (text: string): Fact => ({ text, isHit: true });
const lengthText = (time: number): string => duration(time / MICROS_PER_MS);

/** What has happened to the client during `span`. It gives away nothing that happens later. */
export function accountOf(run: RecordedRun, span: Span): Account {
  const known = connectionsOf(run).filter(({ at }) => at <= span.to);
  const before = known.findLast(({ at }) => at < span.from);
  const changes = known.filter(({ at }) => at >= span.from);
  return {
    Connection: connectionFact(before?.server, changes),
    Writes: writesFact(run, span),
    Requests: requestsFact(answersIn(run, span)),
    Session: sessionFact(known, changes),
  };
}

function connectionFact(first: string | undefined, changes: readonly Connection[]): Fact {
  const [loss] = changes;
  const last = changes.at(-1);
  if (first === undefined)
    return last?.server === undefined
      ? hit('It is still looking for a server that serves clients.')
      : spared(`It is connected again, to ${last.server}.`);
  if (loss === undefined || last === undefined) return spared(`It has kept its connection to ${first}.`);
  if (last.server === undefined) return hit(`It lost its connection to ${first}, and has no new one yet.`);
  const move = last.server === first ? 'came back' : `moved to ${last.server}`;
  return hit(`It lost its connection to ${first}, and ${move} after ${lengthText(last.at - loss.at)}.`);
}

/** An outage is measured from its beginning, even if an earlier fault caused it before `span`. */
function writesFact(run: RecordedRun, span: Span): Fact {
  const gaps = timesWithoutWrites(run).filter(({ from, to }) => from <= span.to && to > span.from);
  const last = gaps.at(-1);
  if (last === undefined) return spared('It could write all the time.');
  if (last.to >= span.to) return hit(`It cannot write, for ${lengthText(span.to - last.from)} so far.`);
  return hit(
    `It could not write for ${lengthText(sum(gaps, ({ from, to }) => to - from))}. Now it can again.`,
  );
}

function requestsFact(answers: readonly Answer[]): Fact {
  const count = (wanted: AnswerOutcome): number => answers.filter(({ outcome }) => outcome === wanted).length;
  const unknown = count('unknown');
  const failed = count('failed');
  if (unknown + failed === 0) return spared('No request has failed.');
  const subject = unknown === 1 ? 'it' : 'they';
  const lost = `${counted(unknown, 'write')} got no reply, so the client cannot know whether ${subject} took effect.`;
  const refused = `${counted(failed, 'write')} failed with an error.`;
  return hit([...(unknown > 0 ? [lost] : []), ...(failed > 0 ? [refused] : [])].join(' '));
}

/** Only a server can tell a client that its session has expired, so a client without a connection does not know. */
function sessionFact(known: readonly Connection[], changes: readonly Connection[]): Fact {
  const isConnected = known.at(-1)?.server !== undefined;
  if (changes.some(({ hasExpired }) => hasExpired))
    return hit(`Its session has expired${isConnected ? ', and it has opened a new one' : ''}.`);
  // The expiry may be older than this turn, if the client has found no server since then.
  const earlier = known.slice(0, known.length - changes.length);
  const wasExpired = earlier.findLast(
    ({ hasExpired, server }) => hasExpired || server !== undefined,
  )?.hasExpired;
  if (wasExpired)
    return isConnected
      ? spared('It has opened a new session, because its old one had expired.')
      : hit('Its session has expired.');
  if (!isConnected) return hit('It cannot know whether its session is alive until it is connected again.');
  return spared(changes.length > 0 ? 'Its session has survived.' : 'It has kept its session.');
}
