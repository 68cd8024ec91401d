import { ErrorCode } from '../../../protocol/errors.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import { type Guess, isMapping, itemsOf, mappingOf, msOf, renamed } from './guess.ts';
import { ourWord, partsOf, PROMISED, READ, SUBJECTS, ZNODE } from './usual-words.ts';

/** What a guessed expectation says, whether it is a sentence, a word or a mapping. */
interface Phrase {
  /** All keys and values except the client's name and the path, as words in lower case. */
  readonly words: string;
  readonly limit: string | undefined;
  readonly client: string | readonly string[] | undefined;
  readonly path: string | undefined;
  readonly requests: 'reads' | 'writes' | undefined;
  readonly isDenied: boolean;
  /** `times`, `atMost` or `atLeast`, if the phrase has a number or a negation such as "never". */
  readonly count: Guess | undefined;
  readonly window: Guess;
  readonly at: unknown;
  readonly timeline: readonly Guess[];
}

/** Translates a guessed expectation into Zabsim's syntax. Undefined if it matches no known promise or subject. */
export function meantExpectation(guess: unknown, file: Guess): Guess | undefined {
  const phrase = phraseOf(guess, file);
  const promise = PROMISED.find(([pattern]) => pattern.test(phrase.words))?.[1];
  if (promise !== undefined && !/session|connection/.test(phrase.words))
    return { promise, is: mappingOf(guess).is ?? 'kept' };
  const meant = (Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[])
    .filter((subject) => SUBJECTS[subject].test(phrase.words))
    .map((subject) => WRITERS[subject](phrase))
    .find((written) => written !== undefined);
  return meant && { ...meant, text: mappingOf(guess).text };
}

export const isPath = (value: unknown): boolean => typeof value === 'string' && value.startsWith('/');

/** Translates a guess about a read, a znode or the leader at one time. Unlike `meantExpectation`, it drops no key. */
export function meantState(guess: Guess): Guess | undefined {
  const { leader, ...others } = guess;
  if (typeof leader === 'string' && leader !== 'any' && 'at' in guess)
    return { server: leader, state: 'LEADING', ...others };
  const read = renamed(guess, (key) => ourWord(key, READ));
  if (isPath(read.read)) return read;
  const znode = renamed(guess, (key) => ourWord(key, ZNODE));
  return isPath(znode.znode) ? znode : undefined;
}

function tokensOf(value: unknown): readonly string[] {
  if (isMapping(value)) return Object.entries(value).flat().flatMap(tokensOf);
  return Array.isArray(value) ? value.flatMap(tokensOf) : String(value).split(/[\s<=]+/);
}

function phraseOf(guess: unknown, file: Guess): Phrase {
  const { from, until, text: _, ...said } = mappingOf(guess);
  const tokens = tokensOf(isMapping(guess) ? said : guess);
  const isClient = (token: string): boolean => Object.hasOwn(mappingOf(file.clients), token);
  const listed = Object.values(said).find(
    (value) => Array.isArray(value) && value.length > 1 && tokensOf(value).every(isClient),
  );
  const client = listed === undefined ? tokens.findLast(isClient) : tokensOf(listed);
  const path = tokens.find((token) => token.startsWith('/'));
  const words = tokens
    .filter((token) => ![client].flat().includes(token) && token !== path)
    .flatMap(partsOf)
    .join(' ');
  const isDenied = /\b(no|not|none|never|false|zero)\b/.test(words);
  return {
    words,
    limit: tokens.find((token) => msOf(token) !== undefined),
    client,
    path,
    requests: (['reads', 'writes'] as const).find((kind) => words.includes(kind.slice(0, -1))),
    isDenied,
    count: isDenied ? { times: 0 } : countIn(words),
    window: { from, until },
    at: said.at,
    timeline: itemsOf(file.timeline).filter(isMapping),
  };
}

function countIn(words: string): Guess | undefined {
  const number = words.split(' ').find((word) => /^\d+$/.test(word));
  if (number === undefined) return undefined;
  if (/\b(most|max)\b/.test(words)) return { atMost: Number(number) };
  return { [/\b(least|min)\b/.test(words) ? 'atLeast' : 'times']: Number(number) };
}

function expiry({ words, client, count, isDenied, window }: Phrase): Guess | undefined {
  const survives = /surviv|alive|kept|keep|stay/.test(words);
  if (!survives && !/expir|los[st]/.test(words)) return undefined;
  const subject = client === undefined ? { event: 'sessionExpired' } : { session: 'Expired', client };
  if (!survives) return { ...subject, ...count, ...window };
  return { ...subject, times: isDenied ? undefined : 0, ...window };
}

/** For a change of leader, elections count from the first fault on, because the run's first leader is no change. */
function leader(phrase: Phrase): Guess | undefined {
  const { words, limit, count, timeline, window } = phrase;
  const limitMs = msOf(limit);
  if (limitMs === undefined) {
    const isChange = /change|elect|new|stable|same|failover/.test(words);
    const from = window.from ?? (isChange ? (timeline[0]?.at ?? timeline[0]?.from) : undefined);
    return {
      leader: 'any',
      ...(/unchanged|stable|same/.test(words) ? { times: 0 } : count),
      ...window,
      from,
    };
  }
  const lostMs = msOf(window.from ?? timeline.find((entry) => Object.values(entry).includes('leader'))?.at);
  // No fault hits the leader, so there may be no election. The limit then applies to the length of outages.
  if (lostMs === undefined) return outage(phrase);
  return { leader: 'any', from: timeText(lostMs), until: timeText(lostMs + limitMs) };
}

function outage({ words, limit, requests, client, isDenied }: Phrase): Guess | undefined {
  const atMost = limit ?? (isDenied && /outage|downtime/.test(words) ? '0s' : undefined);
  if (atMost === undefined || /\b(least|min)\b/.test(words)) return undefined;
  return { outage: { atMost }, of: requests === 'reads' ? requests : undefined, client };
}

function latency({ words, limit, requests = 'writes', client, window }: Phrase): Guess | undefined {
  if (limit === undefined) return undefined;
  const percent = /\bp(?:ercentile )?(\d\d[.\d]*)\b/.exec(words)?.[1];
  const share = percent === undefined ? words.split(' ').find((word) => word.endsWith('%')) : `${percent}%`;
  return { latency: requests, share, atMost: limit, client, ...window };
}

const answers =
  (result: string) =>
  ({ requests, client, count, window }: Phrase): Guess => ({
    answers: result,
    to: requests,
    client,
    ...count,
    ...window,
  });

const errorIn = ({ words }: Phrase): string | undefined =>
  Object.keys(ErrorCode).find(
    (name) => name !== 'OK' && words.replaceAll(' ', '').includes(name.toLowerCase()),
  );

const WRITERS: Readonly<Record<keyof typeof SUBJECTS, (phrase: Phrase) => Guess | undefined>> = {
  staleness: ({ limit, path, client, window }) =>
    limit === undefined ? undefined : { staleness: { atMost: limit }, path, client, ...window },
  expiry,
  leader,
  latency,
  outage,
  errors: (phrase) => answers(errorIn(phrase) ?? 'failed')(phrase),
  // A count of answers can't express staleness, latency or outages.
  successes: (phrase) => (/stale|latenc|outage/.test(phrase.words) ? undefined : answers('ok')(phrase)),
  watch: ({ path, client, count, window }) => ({ watch: 'any', path, client, ...count, ...window }),
  znode: ({ words, path, isDenied, at }) =>
    path === undefined
      ? undefined
      : { znode: path, exists: isDenied === /gone|deleted|absent/.test(words), at },
  recovery: ({ words, isDenied }) => (words.includes('%') ? undefined : { live: !isDenied }),
};
