import { finderBy, groupBy } from '../../../sim/kernel/groups.ts';
import { cutList, duration, grouped } from '../../../sim/kernel/numbers.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import { isHandWritten, type Expectation } from '../../../sim/model/plan/plan.ts';
import { MAX_EXPLAINED_EVENTS } from '../../../sim/model/trace/chain.ts';
import type { ExpectationResult, ExpiredSession, Outage } from '../../../sim/model/trace/result.ts';
import { lackText } from '../metrics/outages-text.ts';
import { lengthText, waitTitle } from '../explanations/wait-text.ts';
import { chainReasons } from './chain-reasons.ts';
import type { Finding, Reasons } from './finding.ts';
import { longestOf, reproducedIn, type Run, hasRefusals } from './reasons.ts';
import { refusalTexts } from './setting-findings.ts';

interface Miss extends ExpectationResult {
  readonly planned: Expectation | undefined;
  readonly outage: Outage | undefined;
  readonly sessions: readonly ExpiredSession[];
}

const MAX_NAMED = 2;

/** Missed expectations share a finding if one outage or expiry explains them, or one line of the file states them. */
export function expectationFindings(run: Run): Finding[] {
  const misses = run.result.expectations.flatMap((expectation, index): Miss[] => {
    const planned = run.plan?.expectations[index];
    if (expectation.met) return [];
    const link = expectation.chain?.outage;
    const outage = link && run.result[link.of][link.index];
    return [{ ...expectation, planned, outage, sessions: sessionsBehind(planned, run) }];
  });
  const keyOf = ({ outage, sessions, planned, text }: Miss): unknown => {
    if (outage?.ensemble === true) return outage;
    return run.result.sessionsExpired === 1 && sessions.length === 1
      ? sessions[0]
      : (planned?.source ?? text);
  };
  const reproduced = reproducedIn(run);
  // A finding is headed by the expectation that the failure file records, or else by the one with the longest wait.
  const byRecord = (a: Miss, b: Miss): number =>
    Number(b.text === reproduced) - Number(a.text === reproduced);
  const byWait = (a: Miss, b: Miss): number => (b.chain?.wait?.ms ?? 0) - (a.chain?.wait?.ms ?? 0);
  return [...groupBy(misses.toSorted(byRecord), keyOf).values()].map((group) => {
    const isOfOneLine = group.every(({ planned }) => planned?.source === group[0].planned?.source);
    const [miss, ...others] = isOfOneLine ? group.sort((a, b) => byRecord(a, b) || byWait(a, b)) : group;
    return findingOf(miss, others, run);
  });
}

/** The answers that a client gets while it has no service. */
export const WITHOUT_SERVICE: readonly string[] = [
  'unknown',
  'CONNECTIONLOSS',
  'SESSIONEXPIRED',
  'NOTREADONLY',
];

function findingOf(miss: Miss, others: readonly Miss[], run: Run): Finding {
  const { text, seen, planned } = miss;
  const limit = limitText(miss, run);
  const sentence = limit ?? expiryText(miss);
  const texts = others.map((other) => other.text);
  const quoted = texts.map((other) => `\`${other}\``);
  return {
    kind: 'failed',
    subject: text,
    line:
      planned &&
      run.plan?.expectations.some((one) => one !== planned && one.source === planned.source) &&
      isHandWritten(run.plan)
        ? planned.source
        : undefined,
    covers: [...texts, ...coveredHarms(miss, run)],
    what: sentence ?? `The run missed \`${text}\`${seen === undefined ? '' : `; seen instead: ${seen}`}.`,
    ...placeOfExpectation(planned, run),
    ...reasonsOf(miss, run, limit !== undefined),
    also: texts.length === 0 ? [] : [`It missed ${cutList(quoted, MAX_NAMED)} too.`],
  };
}

/** Where the user wrote the expectation. The note says so, because a bare location reads like that of the cause. */
export function placeOfExpectation(
  planned: Expectation | undefined,
  { plan }: Run,
): Pick<Finding, 'place' | 'note'> {
  const place = isHandWritten(plan) ? planned?.source : undefined;
  return place === undefined ? {} : { place, note: `expectation at ${place}` };
}

/** The headline for too long an outage. None for one client's limit, which also counts its time to reconnect. */
function limitText({ planned, outage }: Miss, { result }: Run): string | undefined {
  if (planned?.kind !== 'outage' || planned.client !== undefined || outage === undefined) return undefined;
  if (outage.ms <= planned.maxMs || duration(outage.ms) === duration(planned.maxMs)) return undefined;
  const length = duration(outage.ms) + (outage.toMs === undefined ? ', until the end' : '');
  return `${lackText(outage, result)} for ${length}; you expected at most ${timeText(planned.maxMs)}.`;
}

/** The headline for a forbidden expiry. The general one would be wrong for a paused client, which sees no expiry. */
function expiryText({ planned, sessions: [first, second] }: Miss): string | undefined {
  if (planned?.kind !== 'session' || planned.max > 0 || first === undefined || second !== undefined)
    return undefined;
  return `The session of ${first.client} expired at ${duration(first.atMs)}, so the run missed \`${planned.text}\`.`;
}

const sessionsOf = finderBy(({ client, ephemerals }: ExpiredSession) => [undefined, client, ...ephemerals]);

function sessionsBehind(planned: Expectation | undefined, { result }: Run): readonly ExpiredSession[] {
  if (planned?.kind === 'znode' && planned.exists) return sessionsOf(result.expiredSessions, planned.path);
  if (planned?.kind !== 'session' || planned.state !== 'Expired' || planned.min > 0) return [];
  return sessionsOf(result.expiredSessions, planned.client);
}

/** The subjects of the harms that this miss already explains, so that they get no finding of their own. */
function coveredHarms({ outage, sessions, chain }: Miss, { result }: Run): readonly string[] {
  if (sessions.length > 0) return sessions.length === result.sessionsExpired ? ['a lost session'] : [];
  const expiries = chain?.links.filter(({ proof }) => proof.event === 'sessionExpired');
  if (result.sessionsExpired === 1 && expiries?.length === 1) return ['a lost session'];
  if (outage?.limit?.limit !== undefined) return ['a limit'];
  if (outage === undefined || outage !== longestOf(result.outages)) return [];
  return [outage.toMs === undefined ? 'no service at the end' : 'a long outage'];
}

const TOO_LONG: Reasons = {
  why: [`Zabsim follows causes only in runs of up to ${grouped(MAX_EXPLAINED_EVENTS)} events.`],
  next: ['To get the causes, shorten the run or lower its load. --verbose lists its outages.'],
};

function reasonsOf({ chain, outage, seen = '' }: Miss, { result }: Run, isNamed: boolean): Reasons {
  if (chain === undefined) return result.events > MAX_EXPLAINED_EVENTS ? TOO_LONG : {};
  // An outage at a limit may span several short connections, so its period would overstate the time without service.
  const reasons = chainReasons(chain, result, isNamed || outage?.limit !== undefined);
  const { wait } = chain;
  // For a limit on a share of the replies, the explained reply isn't the slowest, which the headline names.
  const isOtherReply = wait?.for === 'answer' && !seen.endsWith(` ${lengthText(wait.ms, wait)}`);
  return {
    ...reasons,
    ...(isOtherReply && { waitTitle: waitTitle(wait) }),
    why: [...(hasRefusals(outage, result) ? refusalTexts(result) : []), ...(reasons.why ?? [])],
  };
}
