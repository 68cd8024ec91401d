/**
 * Builds a chain of causes. Each answer may ask further questions, which are answered until none is left.
 *
 * An answer knows only one step back. It gives links, each with its event in the trace, the rule of ZooKeeper by which
 * they follow, and the questions that it leaves open. A question without evidence gets no link, so a chain may be
 * short, but has no guess.
 *
 * Example: why was /lock gone? Its session had expired. Why? The client had no connection. Why? A fault had cut it off.
 * The three answers know nothing of each other, and their links are sorted by time.
 */
import { assert } from '../../../protocol/assert.ts';
import { groupBy } from '../../kernel/groups.ts';
import { fromMs, toMs, type Micros, micros } from '../../kernel/time.ts';
import type { Chain, ChainLink } from '../../model/trace/chain.ts';
import { whyDisconnected, whyStopped } from './connection.ts';
import { whyBehind } from './copy.ts';
import type { RunHistory } from '../history.ts';
import { type Answer, joined, type Question, type Questions, type QuestionSubject } from '../question.ts';
import { whyNoQuorum } from './quorum.ts';
import { whyRequest, whySuccess } from './request.ts';
import { whyLeft, whyRole } from './role.ts';
import { whyOutage, whySlow } from './service.ts';
import { whyAlive, whyExpired } from './session.ts';
import { whyNotTold } from './watch.ts';
import { whyChange, whyZnode } from './znode.ts';
import { suspectsOf } from './faults.ts';

const SUBJECTS: {
  readonly [One in QuestionSubject]: (history: RunHistory, asked: Questions[One]) => Answer;
} = {
  znode: whyZnode,
  change: whyChange,
  copy: whyBehind,
  request: whyRequest,
  success: whySuccess,
  delay: whySlow,
  watch: whyNotTold,
  expiry: whyExpired,
  survival: whyAlive,
  connection: whyDisconnected,
  process: whyStopped,
  role: whyRole,
  roleEnd: whyLeft,
  quorum: whyNoQuorum,
  outage: whyOutage,
};

/** Limits a chain, since each answer reads the history. It also ends cycles, such as a create that keeps failing. */
const MAX_QUESTIONS = 24;

/** Answers one question. It is generic so that the compiler sees that the question fits the function for it. */
const answerTo = <One extends QuestionSubject>(
  history: RunHistory,
  about: One,
  asked: Questions[One],
): Answer => SUBJECTS[about](history, asked);

export function follow(history: RunHistory, at: Micros, first: Answer): Chain {
  const answers = [first];
  const questions = (first.asks ?? []).filter((one) => one !== undefined);
  for (const question of questions) {
    if (answers.length > MAX_QUESTIONS) break;
    const answer = answerTo(history, question.about, question);
    answers.push(answer);
    questions.push(...(answer.asks ?? []).filter((one): one is Question => one !== undefined));
  }
  const { links = [], rules: cited = [], outage, wait } = joined(...answers);
  const superseded = new Set(cited.flatMap((one) => one?.supersedes ?? []));
  const rules = firstOfEach(cited, ({ id }) => id).filter(({ id }) => !superseded.has(id));
  // Links with the same time and sentence are shown once, even if different events prove them.
  const distinct = firstOfEach(firstOfEach(links, keyOf), ({ atMs, text }) => `${atMs} ${text}`);
  const causesFirst = answers
    .toReversed()
    .flatMap((answer) => answer.links?.filter((link) => link !== undefined) ?? []);
  const of = history.run.readOutages.some((one) => one === outage) ? 'readOutages' : 'outages';
  const index = history.run[of].findIndex((one) => one === outage);
  const suspects = suspectsOf(
    history,
    distinct,
    micros(Math.max(at, wait ? fromMs(wait.fromMs + wait.ms) : 0)),
  );
  const hasCode = history.clientsNamed(undefined).some((client) => history.hasCode(client));
  const ofCode = hasCode ? ({ isForCode: true } as const) : {};
  assert(outage === undefined || index >= 0, 'the outage of a chain is one of the run');
  return {
    atMs: toMs(at),
    links: inOrder([...new Set(causesFirst)].filter((link) => distinct.includes(link))),
    rules: rules.map(({ id, text }) => ({ id, text })),
    remedies: rules.flatMap(({ remedy }) =>
      remedy === undefined ? [] : { ...remedy, ...(remedy.edit && ofCode) },
    ),
    ...(wait && { wait }),
    ...(suspects.length > 0 && { suspects }),
    ...(outage && { outage: { of, index } }),
  };
}

/** Links with equal keys describe the same event. The key has the path, because one txn may change several znodes. */
function keyOf({ fault, path, text, proof }: ChainLink): string {
  const subject = proof.absentUntilMs === undefined ? path : text;
  return [fault, proof.event, proof.who, proof.atMs, subject].join();
}

function firstOfEach<Item>(items: readonly (Item | undefined)[], key: (item: Item) => string): Item[] {
  const present = items.filter((item) => item !== undefined);
  return [...groupBy(present, key).values()].map(([first]) => first);
}

/** Sorts links by time. At equal times, faults come first, and links about something that did not happen come last. */
export function inOrder(links: readonly ChainLink[]): ChainLink[] {
  const rank = ({ fault, proof }: ChainLink): number =>
    fault !== undefined ? 0 : proof.absentUntilMs === undefined ? 1 : 2;
  return links.toSorted((a, b) => a.atMs - b.atMs || rank(a) - rank(b));
}
