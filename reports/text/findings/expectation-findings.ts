import { finderBy, groupBy } from '../../../sim/kernel/get-or-add.ts';
import { cutList, duration } from '../../../sim/kernel/numbers.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import type { Expectation } from '../../../sim/plan/plan.ts';
import type { ExpectationResult, ExpiredSession, Outage } from '../../../sim/trace/result.ts';
import { absentServersText } from '../absent-servers-text.ts';
import { untestedIn } from '../../../sim/trace/outcome.ts';
import { partText } from '../outcome-text.ts';
import { loadText } from '../load-text.ts';
import type { Finding, Reasons } from './finding.ts';
import {
  faultsText,
  isHandWritten,
  lackText,
  longestOf,
  outageReasons,
  outagesIn,
  type Run,
  sessionReasons,
} from './reasons.ts';

interface Miss extends ExpectationResult {
  readonly planned: Expectation | undefined;
  readonly outage: Outage | undefined;
  readonly sessions: readonly ExpiredSession[];
}

const MOST_NAMED = 2;

/** The misses that one outage or expiry explains are one finding, and so are those of one line for many clients. */
export function expectationFindings(run: Run): Finding[] {
  const misses = run.result.expectations.flatMap((expectation, index): Miss[] => {
    const planned = run.plan?.expectations[index];
    if (expectation.met) return [];
    const outage = planned && outageBehind(planned, run);
    return [{ ...expectation, planned, outage, sessions: sessionsBehind(planned, run) }];
  });
  const keyOf = ({ outage, sessions, planned, text }: Miss): unknown => {
    if (outage?.ensemble === true) return outage;
    return run.result.sessionsExpired === 1 && sessions.length === 1
      ? sessions[0]
      : (planned?.source ?? text);
  };
  return [...groupBy(misses, keyOf).values()].map(([miss, ...others]) => findingOf(miss, others, run));
}

function outageBehind(expectation: Expectation, { result }: Run): Outage | undefined {
  if (expectation.kind === 'outage') {
    const { requests, client } = expectation;
    const outages = outagesIn(requests === 'reads' ? result.readOutages : result.outages, client);
    return longestOf(outages.filter(({ ensemble }) => ensemble || client !== undefined));
  }
  if (expectation.kind === 'latency' && result.latency.writes?.causes === undefined) {
    const { client, fromMs, untilMs, maxMs } = expectation;
    // Over slow links, all requests are slow, and an outage is only the slowest of them.
    const outages = outagesIn(result.outages, client, fromMs, untilMs);
    return longestOf(outages.filter(({ ms, cause }) => ms > maxMs && cause?.id !== 'slowLink'));
  }
  if (expectation.kind !== 'answers' || !wantsService(expectation)) return undefined;
  return longestOf(outagesIn(result.outages, expectation.client, expectation.fromMs, expectation.untilMs));
}

/** The answers that a client gets while it has no service. */
export const WITHOUT_SERVICE: readonly string[] = [
  'unknown',
  'CONNECTIONLOSS',
  'SESSIONEXPIRED',
  'NOTREADONLY',
];

const wantsService = ({ result, min, max }: Extract<Expectation, { kind: 'answers' }>): boolean =>
  result === 'ok' ? max === Infinity : WITHOUT_SERVICE.includes(result) && min === 0;

function findingOf(miss: Miss, others: readonly Miss[], run: Run): Finding {
  const { text, seen, planned, outage } = miss;
  const limit = limitText(miss, run);
  const sentence = limit ?? expiryText(miss);
  const { next = [], ...reasons } = outage
    ? outageReasons(outage, run, limit !== undefined)
    : reasonsOf(miss, run);
  const texts = others.map((other) => other.text);
  const quoted = texts.map((other) => `\`${other}\``);
  const isByHand = isHandWritten(run.plan);
  return {
    kind: 'failed',
    subject: text,
    covers: [...texts, ...troublesTold(miss, run)],
    what: sentence ?? `The run missed \`${text}\`${seen === undefined ? '' : `; seen instead: ${seen}`}.`,
    place: isByHand ? planned?.source : undefined,
    ...reasons,
    next: [...next, ...(isByHand ? ['If this result is acceptable, change the expectation.'] : [])],
    also: texts.length === 0 ? [] : [`It missed ${cutList(quoted, MOST_NAMED)} too.`],
  };
}

/** A limit on one client counts the client's return too, so only the judge knows that length. */
function limitText({ planned, outage }: Miss, { result }: Run): string | undefined {
  if (planned?.kind !== 'outage' || planned.client !== undefined || outage === undefined) return undefined;
  if (outage.ms <= planned.maxMs || duration(outage.ms) === duration(planned.maxMs)) return undefined;
  const length = duration(outage.ms) + (outage.toMs === undefined ? ', until the end' : '');
  return `${lackText(outage, result)} for ${length}; you expected at most ${timeText(planned.maxMs)}.`;
}

/** A paused client does not see its expiry, so the general sentence of this expectation would not be true. */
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

/** The subjects of the troubles that the cause of this miss has told. */
function troublesTold({ outage, sessions }: Miss, { result }: Run): readonly string[] {
  if (sessions.length > 0) return sessions.length === result.sessionsExpired ? ['a lost session'] : [];
  if (outage === undefined || outage !== longestOf(result.outages)) return [];
  return [outage.toMs === undefined ? 'no service at the end' : 'a long outage'];
}

const AGAINST_SLOWNESS = {
  disks: 'Try faster disks, with one of its own for each transaction log.',
  network: 'Try faster links, or a quorum that is close together.',
  cpu: 'Give the servers CPU time that no other program takes.',
  defect: 'Try a release without that defect.',
  unknown: 'Try faster disks, links or CPUs, or less load.',
};

function reasonsOf({ planned, sessions }: Miss, run: Run): Reasons {
  const { plan, result } = run;
  if (plan === undefined || planned === undefined) return { why: [faultsText(run)] };
  if (sessions.length > 0) return sessionReasons(sessions, run);
  const steps = untestedIn(result.outcomes)
    .filter(({ kind }) => kind === 'clients')
    .slice(0, 1);
  const why = [...steps.map((step) => `Perhaps because of ${partText(step)}.`), faultsText(run)];
  if (planned.kind === 'latency')
    return {
      why: [...why, ...loadText(plan, result)],
      next: [AGAINST_SLOWNESS[result.latency.writes?.causes?.[0]?.id ?? 'unknown']],
    };
  if ('path' in planned && planned.path !== undefined)
    return { why, next: [`--path ${planned.path} shows who changed that znode, and when.`] };
  const outage = longestOf(result.outages.filter(({ ensemble }) => ensemble));
  return {
    why: [...why, ...(outage ? outageReasons(outage, run).why : []), ...absentServersText(result)],
    next: [adviceOn(planned, outage)],
  };
}

/** No run has confirmed this advice, so it comes without a figure. */
function adviceOn(planned: Expectation, outage: Outage | undefined): string {
  const isForbidden = 'min' in planned && planned.min === 0;
  if (planned.kind === 'leader' && isForbidden && outage !== undefined)
    return 'Allow for an election: a leader is replaced if it stops, or is silent for syncLimit × tickTime.';
  if (planned.kind === 'leader' && planned.server !== undefined && !isForbidden)
    return 'The newest data win an election, and then the highest id, so do not rely on one server as the leader.';
  if (planned.kind === 'session' && planned.state === 'Disconnected' && isForbidden)
    return 'Let the application cope with that: each election and each lost server closes connections.';
  if (outage?.causes[0]?.why === 'noQuorum') return 'Keep a majority of the voters up and connected.';
  return '`zabsim view` shows what each server did.';
}
