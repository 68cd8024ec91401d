/** Puts causes and findings into words. No code reads these words back. */
import type { Sid } from '../../../protocol/ids.ts';
import { cutList, duration, grouped } from '../../../sim/kernel/numbers.ts';
import { countOf, type Fact, type LoggedError, spanMs } from '../facts.ts';
import type { Leaderless, LogFinding, LoggedFault } from '../incident.ts';
import { distinct, type FactIndex, type FactOf, groupBy, named } from './fact-index.ts';
import { SAME_EVENT_MS } from './thresholds.ts';

const MOST_SERVERS_NAMED = 9;
/** From this length on, a fault is given in whole seconds, because its beginning is known only roughly. */
const WHOLE_SECONDS_FROM_MS = 9500;
/**
 * A server's line about its exit and the closing of its connections may be this far apart, while the JVM shuts down.
 */
const EXIT_MS = 2000;

/** `server 1`, `servers 1 and 3`. */
export function servers(sids: readonly Sid[]): string {
  const ids = distinct(sids.flatMap((sid) => named(sid) ?? [])).sort((a, b) => a - b);
  return ids.length === 0
    ? 'the server'
    : `${ids.length === 1 ? 'server' : 'servers'} ${cutList(ids.map(String), MOST_SERVERS_NAMED)}`;
}

export const server = (sid: Sid | undefined): string => servers(sid === undefined ? [] : [sid]);

/** `server 3, the leader,` as the subject of a sentence. */
export const theLeader = (sid: Sid | undefined): string =>
  sid === undefined || sid < 0 ? 'the leader' : `${server(sid)}, the leader,`;

export const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export const withError = (text: string, { error }: LoggedError): string =>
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
  const why = because ?? (isFirstStart ? 'it had no data, as in a new ensemble' : undefined);
  if (hasOnlyRefused)
    return `was not serving${length}, and turned clients away${why === undefined ? '' : `: ${why}`}`;
  return why === undefined
    ? `${refusedClients ? 'refused clients, because it ' : ''}had no leader${length}`
    : `had no leader${length}: ${why}`;
}

const about = (ms: number): string =>
  `about ${ms < WHOLE_SECONDS_FROM_MS ? duration(ms) : `${grouped(Math.round(ms / 1000))} s`}`;

/** Describes a fault with the words that follow the name of one server, or of several if `isPlural`. */
export function faultPhrase(
  facts: FactIndex,
  { kind, sid, from, to, peers = [], isGuess, isUnseen }: LoggedFault,
  isPlural = false,
): string {
  const [was, its] = isPlural ? ['were', 'their'] : ['was', 'its'];
  const length = to === undefined || isUnseen === true ? '' : ` for ${about(to - from)}`;
  if (isGuess === true) return `${was} silent (paused, overloaded, cut off or without power)`;
  switch (kind) {
    case 'crash': {
      const hasExited = facts.of('exited', sid).around(from, EXIT_MS).length > 0;
      // The others only see its connections close, which a proxy or a firewall can cause too.
      const probably = facts.hasLog(sid) ? '' : 'probably ';
      return `${hasExited ? 'exited' : `${was} ${probably}stopped or crashed`}${length === '' ? '' : ` (down${length})`}`;
    }
    case 'pause': {
      const isCollection = facts.of('jvmPause', sid).last(from, to)?.isCollection === true;
      if (isCollection) return `${was} paused${length} in a garbage collection`;
      const fsync = facts.of('slowFsync', sid).last(from + SAME_EVENT_MS, to);
      return `${was} paused${length}${fsync === undefined ? '' : ' during an fsync'}`;
    }
    case 'isolate':
      return `${was} cut off from the others${length}`;
    case 'partition':
      return `${was} cut off from ${servers(peers)}${length}`;
    case 'stallDisk':
      return `waited for the disk${length}`;
    case 'fullDisk':
      return 'had a full disk';
    case 'failWrites':
      return `could not write ${its} transaction log`;
  }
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

/** Makes one finding for each server and kind. The finding has the time of the first item. */
export function perServer<T extends Pick<FactOf, 'at' | 'sid'>>(
  subject: LogFinding['subject'],
  items: readonly T[],
  describe: (first: T, all: readonly T[]) => Description,
  kindOf: (fact: T) => string = () => '',
): LogFinding[] {
  return [...groupBy(items, (fact) => `${fact.sid} ${kindOf(fact)}`).values()].map((group) => {
    const [predicate, advice] = describe(group[0], group);
    return finding(subject, group[0], `${server(group[0].sid)} ${predicate}`, advice);
  });
}
