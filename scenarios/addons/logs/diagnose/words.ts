/** Puts findings into words, and gives names and lengths to the clauses of causes. No code reads these words back. */
import { upperFirst } from 'es-toolkit/string';
import type { Sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { counted, cutList, duration, grouped } from '../../../../sim/kernel/numbers.ts';
import { causeClause, type Occurrence } from '../../../../sim/model/catalogues/cause-clause.ts';
import { countOf, type Fact, type LoggedError, spanMs } from '../facts.ts';
import type { IncidentCause, Leaderless, LogFinding } from '../incident.ts';
import { distinct, type FactOf, named } from './fact-index.ts';

const MAX_SERVERS_NAMED = 9;
/** From this length on, a fault is given in whole seconds, because its beginning is known only roughly. */
const WHOLE_SECONDS_FROM_MS = 9500;

/** The ids that the logs know, each once and in their order. */
export const idsOf = (sids: readonly (Sid | undefined)[]): Sid[] =>
  distinct(sids.flatMap((sid) => named(sid) ?? [])).sort((a, b) => a - b);

/** `server 1`, `servers 1 and 3`. */
export function servers(sids: readonly (Sid | undefined)[]): string {
  const ids = idsOf(sids);
  return ids.length === 0
    ? 'the server'
    : `${ids.length === 1 ? 'server' : 'servers'} ${cutList(ids.map(String), MAX_SERVERS_NAMED)}`;
}

export const server = (sid: Sid | undefined): string => servers([sid]);

/** `server 3, the leader,` as the subject of a sentence. */
export const theLeader = (sid: Sid | undefined): string =>
  sid === undefined || sid < 0 ? 'the leader' : `${server(sid)}, the leader,`;

export const sentence = (text: string): string => `${upperFirst(text)}.`;

export const withError = (text: string, { error }: Pick<LoggedError, 'error'>): string =>
  error === '' ? text : `${text} (${error})`;

/** ` 3 times`, or nothing if it happened once. */
export const times = (facts: readonly Fact[]): string =>
  countOf(facts) > 1 ? ` ${grouped(countOf(facts))} times` : '';

/** `10.6 s`, `12 min 5 s`, `26 h 3 min`. */
export function lengthText(ms: number): string {
  if (ms < 120_000) return duration(ms);
  const [count, large, small] =
    ms < 7_200_000 ? [Math.round(ms / 1000), 'min', 's'] : [Math.round(ms / 60_000), 'h', 'min'];
  return `${Math.floor(count / 60)} ${large}${count % 60 === 0 ? '' : ` ${count % 60} ${small}`}`;
}

/** Lines within this time say nothing about a length. */
export const INSTANT_MS = 100;

/** Words that follow the name of the server. */
export function leaderlessPhrase(stretch: Leaderless): string {
  const { isCutOff, because, refusedClients, hasOnlyRefused, isFirstStart } = stretch;
  const length =
    spanMs(stretch) < INSTANT_MS ? '' : ` for ${isCutOff ? 'at least ' : ''}${lengthText(spanMs(stretch))}`;
  if (hasOnlyRefused)
    return `was not serving${length}, and turned clients away${because === undefined ? '' : `: ${because}`}`;
  if (because !== undefined) return `had no leader${length}: ${because}`;
  // A lack of data is worth knowing, but it is no reason: an empty server can join a leader.
  const empty = isFirstStart ? ', and voted with zxid 0, as a new or emptied server does' : '';
  return `${refusedClients ? 'refused clients, because it ' : ''}had no leader${length}${empty}`;
}

const about = (ms: number): string =>
  `about ${ms < WHOLE_SECONDS_FROM_MS ? duration(ms) : `${grouped(Math.round(ms / 1000))} s`}`;

/** What the logs show of one cause. */
export interface Reason extends Pick<Occurrence, 'sign' | 'detail' | 'limit'> {
  readonly id: IncidentCause;
  /** The servers that the clause is about. The logs may not name a leader. */
  readonly who: readonly (Sid | undefined)[];
  readonly isLeader?: boolean;
  readonly others?: readonly Sid[] | undefined;
  /** The servers that caused the outage, if they are not `who`. */
  readonly blamed?: readonly (Sid | undefined)[];
  readonly forMs?: number | undefined;
  readonly during?: 'a garbage collection' | 'an fsync' | undefined;
  readonly attempts?: number;
  readonly error?: string;
  /** What to do, in whole sentences. */
  readonly advice?: string;
  /** The cause follows only from the other reasons, so it gets no clause. */
  readonly isImplied?: boolean;
}

/** `isAlone`: the leader is a standalone server. */
export function reasonClause(reason: Reason, isAlone = false): string {
  const { id, who, isLeader = false, others = [], forMs, during, attempts = 0, error = '' } = reason;
  const leader = isAlone ? 'the only server' : theLeader(who[0]);
  const occurrence = {
    ...reason,
    // Logs do not tell whether an isolated server still reached its clients.
    id: id === 'isolate' ? 'partition' : id,
    who: [isLeader ? leader : servers(who)],
    others: id === 'isolate' || others.length === 0 ? undefined : [servers(others)],
  };
  const words = [
    causeClause(occurrence, idsOf(who).length > 1),
    forMs !== undefined && (id === 'crash' ? `(down for ${about(forMs)})` : `for ${about(forMs)}`),
    during !== undefined && `during ${during}`,
    attempts > 1 && `(${counted(attempts, 'attempt')})`,
  ];
  return withError(words.filter(Boolean).join(' '), { error });
}

/** The words that follow "because". Servers whose reasons read the same share a clause: `servers 1 and 2 were down`. */
export function becauseText(reasons: readonly Reason[], isAlone: boolean): string {
  const said = reasons.filter(({ isImplied }) => isImplied !== true);
  return [...groupBy(said, (one) => reasonClause({ ...one, who: [] })).values()]
    .map((group) => reasonClause({ ...group[0], who: group.flatMap(({ who }) => who) }, isAlone))
    .join(', and ');
}

/** The predicate follows the name of a server. */
type Description = readonly [predicate: string, advice?: string];

export function finding(
  subject: LogFinding['subject'],
  { at, sid }: Pick<FactOf, 'at' | 'sid'>,
  text: string,
  advice?: string,
): LogFinding {
  return { subject, at, sid: named(sid), text: sentence(text), ...(advice !== undefined && { advice }) };
}

/** Makes one finding for each server. The finding has the time of the first item. */
export function perServer<T extends Pick<FactOf, 'at' | 'sid'>>(
  subject: LogFinding['subject'],
  items: readonly T[],
  describe: (first: T, all: readonly T[]) => Description,
): LogFinding[] {
  return [...groupBy(items, ({ sid }) => sid).values()].map((group) => {
    const [predicate, advice] = describe(group[0], group);
    return finding(subject, group[0], `${server(group[0].sid)} ${predicate}`, advice);
  });
}
