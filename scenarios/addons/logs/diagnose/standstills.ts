/**
 * Recognizes the defects with which one sick server or link keeps healthy servers from serving. Each sign is read from
 * the log of a server that is kept out, because only its votes show whom it followed, and who else was there.
 */
import type { Sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { joinNeighbours } from '../../../../sim/kernel/join-neighbours.ts';
import { counted } from '../../../../sim/kernel/numbers.ts';
import { lastTimeOf, type Span } from '../facts.ts';
import { type ElectionAttempt, attemptsOf, type AttemptVote } from './attempts.ts';
import { isQuorum, type Observed } from './ensemble.ts';
import { distinct, type FactOf } from './fact-index.ts';
import type { Terms } from './term-index.ts';
import { IMMEDIATE_MS, MISSING_LINES_MS, SAME_EVENT_MS } from './thresholds.ts';
import { lengthText, server, servers } from './words.ts';

export interface LoggedStandstill extends Span {
  readonly issue: 'ZABSIM-49' | 'ZABSIM-50' | 'ZABSIM-51';
  /** The server that the workaround is about. */
  readonly sid: Sid;
  /** The line with which the sign begins. */
  readonly fact: FactOf;
  /** What that server did, in words that follow its name. */
  readonly sign: string;
  /** The sign shows that the ensemble had no lasting leader, and not only that one server had none. */
  readonly stopsAll: boolean;
}

/**
 * One or two attempts also fail when a leader dies during an election. And a leader that does not hang has given up
 * before a follower has timed out three times, because Leader.lead waits for at most initLimit ticks in each step.
 */
const MIN_FAILURES = 3;

interface History extends Observed {
  readonly terms: Terms;
}

type Failure = ElectionAttempt & {
  readonly role: FactOf<'role'>;
  readonly winner: AttemptVote;
  readonly loss: FactOf<'leaderLost'>;
};

const hasFailed = (attempt: ElectionAttempt): attempt is Failure =>
  attempt.role !== undefined && attempt.winner !== undefined && attempt.loss !== undefined;

/** Failed attempts that follow each other without a gap, and have the same key. One without a key ends a series. */
function seriesOf(
  attempts: readonly ElectionAttempt[],
  keyOf: (one: Failure) => string | undefined,
): Failure[][] {
  const series: Failure[][] = [];
  let last: { key: string; at: number } | undefined;
  for (const attempt of attempts) {
    const key = hasFailed(attempt) ? keyOf(attempt) : undefined;
    if (key === undefined || !hasFailed(attempt)) last = undefined;
    else {
      if (key !== last?.key || attempt.role.at - last.at > MISSING_LINES_MS) series.push([]);
      series.at(-1)?.push(attempt);
      last = { key, at: attempt.loss.at };
    }
  }
  return series;
}

/** Whether the leader's own log shows that it was elected before the span, and had got no further at its end. */
function staysElected({ facts }: History, leader: Sid, { from, to }: Span): boolean {
  const last = facts
    .of(['role', 'established', 'broadcasts', 'gaveUp', 'started'], leader)
    .last(-Infinity, to);
  return last?.type === 'role' && last.role === 'LEADING' && last.at <= from + SAME_EVENT_MS;
}

/** The failures of followers with one leader, and the time that they cover. */
interface Evidence extends Span {
  readonly leader: Sid;
  readonly followers: readonly Sid[];
  /** The line with which the first failure begins. */
  readonly fact: FactOf;
  /** The length of the longest series of one follower. */
  readonly count: number;
}

function evidenceIn(failures: readonly Failure[]): Evidence[] {
  const [first, last] = [failures[0], failures.at(-1)];
  if (first === undefined || last === undefined || failures.length < MIN_FAILURES) return [];
  const { sid, winner, role } = first;
  const span = { from: role.at, to: last.loss.at };
  return [{ leader: winner.from, followers: [sid], fact: role, count: failures.length, ...span }];
}

/** ZABSIM-49: the follower times out again and again, and the leader still answers with the vote of one election. */
function hungLeaders(history: History, attempts: readonly ElectionAttempt[]): Evidence[] {
  const timedOut = ({ role, loss }: Failure): boolean =>
    loss.stage !== 'broadcast' &&
    (loss.how === 'silent' ||
      loss.how === 'unreachable' ||
      (loss.how === 'closed' && loss.at - role.at >= history.ensemble.initMs));
  return seriesOf(attempts, (one) =>
    timedOut(one) ? [one.winner.from, one.winner.round].join() : undefined,
  ).flatMap((series) => {
    // The first attempt may follow the election. Those after it must have heard the leader say that it leads.
    const failures = series.filter(({ winner }, index) => index === 0 || winner.state === 'LEADING');
    const last = failures.at(-1)?.winner;
    return evidenceIn(failures).filter(
      ({ leader, from }) =>
        last !== undefined &&
        !history.terms.between(from, last.at).some((term) => term.leader === leader) &&
        (last.isUnconfirmed || staysElected(history, leader, { from, to: last.at })),
    );
  });
}

/**
 * Whether an attempt failed for a reason that lies with the leader. Errors of the follower, of TLS or SASL, and a
 * synchronization that takes too long would be the same with another leader.
 */
function failedByLeader({ facts, ensemble }: History, { role, winner, sync, loss }: Failure): boolean {
  const leader = winner.from;
  const [from, to] = [role.at, loss.at + SAME_EVENT_MS];
  if (facts.of('handshakeFailed').first(from, to) !== undefined) return false;
  // A leader that has a quorum is not to blame if one more server cannot join it.
  if (sync === undefined && winner.state === 'LEADING' && !winner.isUnconfirmed) return false;
  if (loss.stage === 'connect') return loss.how !== 'unresolved';
  if (loss.how !== 'closed' && loss.how !== 'silent') return false;
  if (sync === undefined) return loss.stage === 'register';
  if (loss.stage === 'sync' && sync.mode !== 'SNAP' && loss.at - sync.at < IMMEDIATE_MS) return true;
  // A leader that got further counts only if its process ended soon, which closes its election connection too.
  return (
    loss.how === 'closed' &&
    loss.at - from < ensemble.initMs + ensemble.syncMs &&
    facts
      .of('peerLost', loss.sid)
      .around(loss.at, IMMEDIATE_MS)
      .some(({ peer, how }) => peer === leader && how === 'closed')
  );
}

/** Whether the server's own log shows that it could not have been part of a quorum at that time. */
const isSick = ({ facts }: History, sid: Sid, { role, loss }: Failure): boolean =>
  facts
    .of(['leaderLost', 'exception', 'exited', 'noData'], sid)
    .between(role.at - SAME_EVENT_MS, loss.at + SAME_EVENT_MS)
    .some(({ type, how }) => how === 'diskFull' || type === 'exited' || type === 'noData');

/**
 * ZABSIM-50: one server wins election after election, and fails each time. An election counts only if the others were a
 * quorum without the winner, because otherwise it would do harm to stop it.
 */
function failedLeaders(history: History, attempts: readonly ElectionAttempt[]): Evidence[] {
  const isSpare = (one: Failure): boolean =>
    isQuorum(
      history.ensemble,
      [one.sid, ...one.heard].filter((id) => id !== one.winner.from && !isSick(history, id, one)),
    );
  return seriesOf(attempts, (one) =>
    failedByLeader(history, one) ? String(one.winner.from) : undefined,
  ).flatMap((series) => {
    // To join the winner of the same election again is no new election.
    const wins = series.filter(
      ({ winner }, index) => winner.state === 'LOOKING' || winner.round !== series[index - 1]?.winner.round,
    );
    return evidenceIn(wins.filter(isSpare));
  });
}

/** Makes one standstill of what several followers have seen of a leader at the same time. */
function together(
  all: readonly Evidence[],
  issue: LoggedStandstill['issue'],
  signOf: (count: number, witnesses: string) => string,
): LoggedStandstill[] {
  const join = (last: Evidence, next: Evidence): Evidence | undefined => {
    if (next.from > last.to) return undefined;
    const followers = [...last.followers, ...next.followers];
    return { ...last, followers, count: Math.max(last.count, next.count), to: Math.max(last.to, next.to) };
  };
  return [...groupBy(all, ({ leader }) => leader).values()]
    .map((ofLeader) => ofLeader.toSorted((a, b) => a.from - b.from))
    .flatMap((ofLeader) => joinNeighbours(ofLeader, join))
    .map(({ leader, followers, count, ...seen }) => ({
      ...seen,
      issue,
      sid: leader,
      sign: signOf(count, servers(followers)),
      stopsAll: true,
    }));
}

/**
 * ZABSIM-51: in one election, a server hears a leader for longer than one without a quorum can last, and hears no
 * quorum of other servers.
 */
function leftOut(history: History, { sid, votes }: ElectionAttempt): LoggedStandstill[] {
  const { ensemble, terms } = history;
  if (ensemble.observers.has(sid)) return [];
  const leading = votes.filter(({ state }) => state === 'LEADING');
  return [...groupBy(leading, ({ from, round }) => [from, round].join()).values()].flatMap((answers) => {
    const [first] = answers;
    const last = answers.at(-1) ?? first;
    const [from, to] = [first.at, lastTimeOf(last)];
    // The votes with the last answer do not count, because they may have ended the election.
    const heard = distinct(
      votes
        .filter((vote) => lastTimeOf(vote) > from + SAME_EVENT_MS && vote.at < to - SAME_EVENT_MS)
        .map((vote) => vote.from),
    );
    // A leader that is a quorum by itself has other members, which no link repairs.
    const term = terms.of(first.from, last.at);
    const isAlone = term?.leader === first.from && isQuorum(term.members, [first.from]);
    if (
      to - from <= ensemble.initMs + ensemble.syncMs ||
      !heard.includes(first.from) ||
      isQuorum(ensemble, heard) ||
      isAlone ||
      last.isUnconfirmed ||
      staysElected(history, first.from, { from, to })
    )
      return [];
    const unheard = ensemble.voters.filter((id) => id >= 0 && id !== sid && !heard.includes(id));
    const lack = unheard.length === 0 ? 'too few votes of others' : `no vote from ${servers(unheard)}`;
    const sign = `heard for ${lengthText(to - from)} that ${server(first.from)} leads, but got ${lack}, and so did not join`;
    return [{ issue: 'ZABSIM-51', sid, fact: first, from, to, sign, stopsAll: false }];
  });
}

export function standstillsOf(history: History): LoggedStandstill[] {
  const attempts = history.facts.sids.filter((sid) => sid >= 0).map((sid) => attemptsOf(history, sid));
  return [
    ...together(
      attempts.flatMap((own) => hungLeaders(history, own)),
      'ZABSIM-49',
      (count, witnesses) =>
        `was elected and hung, but still answered that it leads, so ${witnesses} followed it in vain ${counted(count, 'time')}`,
    ),
    ...together(
      attempts.flatMap((own) => failedLeaders(history, own)),
      'ZABSIM-50',
      (count, witnesses) =>
        `won ${counted(count, 'election')} in a row, and each time ${witnesses} could not join it or soon lost it`,
    ),
    ...attempts.flat().flatMap((attempt) => leftOut(history, attempt)),
  ];
}
