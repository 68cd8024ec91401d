/** The sentences that tell what went wrong in a run of `zabsim downtime`, and why. */
import type {
  ProcedureRun,
  ProcedureProblem,
} from '../../../scenarios/addons/deployments/change/procedure-run.ts';
import { counted, duration, listed } from '../../../sim/kernel/numbers.ts';
import { timeIn } from '../../../sim/model/trace/result.ts';
import { faultsBeforeText } from '../../text/metrics/outages-text.ts';
import { REFUSALS } from '../../../sim/model/catalogues/refusals.ts';
import { latestRefusals, refusalTexts } from '../../text/findings/setting-findings.ts';
import { splitBrainText } from '../../text/metrics/split-brain-text.ts';
import { waitSentences } from '../../text/explanations/wait-text.ts';
import { awayText } from '../../text/downtime/downtime-answer.ts';

export const PROBLEM_WORDS: Readonly<Record<ProcedureProblem, string>> = {
  lostWrites: 'acknowledged writes are lost',
  splitBrain: 'two servers lead at once',
  brokenPromise: 'a promise is broken',
  noEnd: 'it does not end',
  oldMembers: 'servers keep the old members',
  endedSessions: 'sessions end',
  unacceptedOutage: 'an outage is longer than the stated one',
  longOutage: 'an outage outlasts the session timeout',
  noQuorum: 'the quorum is lost',
  probeKills: 'a probe kills servers',
};

function stuckText({ result, endMs, lastStepMs, takesMs, isCutOff }: ProcedureRun): readonly string[] {
  if (takesMs < Infinity) return [];
  if (isCutOff) return [`The run was stopped at ${duration(endMs)}, because it had too many events.`];
  const left = result.rollouts?.at(-1)?.unfinished?.left ?? [];
  const isAsking = result.faults.at(-1)?.kind === 'restart';
  return [
    `After ${duration(lastStepMs)}, no step followed for ${duration(endMs - lastStepMs)}, twice as long as all timeouts together.`,
    ...(left.length > 0 ? [`The rollout did not come to ${listed(left)}.`] : []),
    ...(isAsking
      ? ['`reconfig` never succeeded. It needs a quorum of the old members, and one of the new.']
      : []),
  ];
}

function stepsText({ result, fromMs }: ProcedureRun): readonly string[] {
  const steps = result.faults.filter(({ kind }) => kind === 'rollout');
  const wiped = result.faults
    .filter(({ kind, atMs }) => kind === 'wipe' && atMs >= fromMs)
    .flatMap(({ struck }) => struck);
  return [
    `Steps: ${steps.map(({ struck, atMs }) => `${listed(struck)} at ${duration(atMs)}`).join(', ') || 'none'}.`,
    ...(wiped.length > 0
      ? [`${listed(wiped)} came back empty, because the old data are on no volume that a new container has.`]
      : []),
  ];
}

const OF_OUTAGES: readonly ProcedureProblem[] = [
  'endedSessions',
  'unacceptedOutage',
  'longOutage',
  'noQuorum',
];

function outageText({ outage, troubles }: ProcedureRun): readonly string[] {
  if (outage === undefined || !troubles.some((one) => OF_OUTAGES.includes(one))) return [];
  const end = outage.toMs === undefined ? 'on' : `to ${duration(outage.toMs)}`;
  return [
    [
      `Nobody could write from ${duration(outage.fromMs)} ${end}${faultsBeforeText(outage)}`,
      ...(outage.chain?.wait ? waitSentences(outage.chain.wait) : []),
    ].join(' '),
  ];
}

/** A Java client and a server both ask InetAddress, which has the cache. */
function cacheText({ plan, result, fromMs, troubles }: ProcedureRun): readonly string[] {
  const hasWaited = result.outages.some(
    (outage) => (outage.toMs ?? Infinity) > fromMs && timeIn(outage, 'oldAddress') > 0,
  );
  if (!hasWaited || plan.dns === undefined || !troubles.some((one) => OF_OUTAGES.includes(one))) return [];
  return [
    `A new pod has a new address, and the DNS cache of a JVM keeps the old one for ${duration(plan.dns.cacheMs)} (networkaddress.cache.ttl).`,
  ];
}

export function procedureRunText(run: ProcedureRun): readonly string[] {
  const { result, troubles, broken, withOldMembers, endedSessions, plan } = run;
  const split = troubles.includes('splitBrain') ? splitBrainText(result) : undefined;
  const worst = broken.find(({ harm }) => harm === 'dataLost') ?? broken[0];
  const whyOld = plan.ensemble.reconfigEnabled
    ? 'With reconfigEnabled, a restarted server gets them back from the others.'
    : 'A server reads its zoo.cfg only when it starts.';
  const local = plan.ensemble.localSessionsEnabled
    ? ' A local session ends when its server stops serving.'
    : '';
  return [
    ...refusalTexts(result),
    ...latestRefusals(result).map(({ reason }) => REFUSALS[reason].next),
    ...stepsText(run),
    ...(split ? [`${split.title}. ${split.details}`] : []),
    ...(worst && !split ? [`${worst.name} did not hold. ${worst.meaning ?? ''}`] : []),
    ...stuckText(run),
    ...awayText(run),
    ...(withOldMembers.length > 0 ? [`${listed(withOldMembers)} still had the old members. ${whyOld}`] : []),
    ...outageText(run),
    ...cacheText(run),
    ...(endedSessions > 0 ? [`${counted(endedSessions, 'client')} lost a session.${local}`] : []),
  ];
}
