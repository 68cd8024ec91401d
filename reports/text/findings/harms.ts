/** What has happened to clients and servers, although ZooKeeper may have kept every promise. */
import { finderBy } from '../../../sim/kernel/groups.ts';
import { counted, duration, grouped } from '../../../sim/kernel/numbers.ts';
import type { Expectation, RunPlan } from '../../../sim/model/plan/plan.ts';
import {
  type ExpiredSession,
  LONG_OUTAGE_MS,
  type Outage,
  type RunResult,
  MAX_STARTUP_MS,
} from '../../../sim/model/trace/result.ts';
import { absentServersText, neverBack, serverNames } from '../metrics/absent-servers-text.ts';
import { endedWithoutService, operationsText, periodText, lackText } from '../metrics/outages-text.ts';
import { splitBrainText } from '../metrics/split-brain-text.ts';
import { rolloutsText, supervisionHarms, supervisorText } from '../metrics/supervision-text.ts';
import { WITHOUT_SERVICE } from './expectation-findings.ts';
import type { Finding } from './finding.ts';
import { outageReasons, sessionReasons } from './chain-reasons.ts';
import { longestOf, touches, hasRefusals } from './reasons.ts';
import { concernsClients } from '../../../sim/model/catalogues/refusals.ts';
import { refusalTexts } from './setting-findings.ts';

export interface WholeRun {
  readonly plan: RunPlan;
  readonly result: RunResult;
  readonly ofOtherSeeds?: Finding | undefined;
  /** The report lists all faults, outages and operations below its findings, so the finding of a pass omits them. */
  readonly hasDetails?: boolean | undefined;
}

/** Harm with `isExpected` is mentioned in the report, but not as a warning. */
export interface HarmFinding extends Omit<Finding, 'kind'> {
  readonly isExpected: boolean;
  /** When the harm began, if `what` doesn't say. Beside a failure, this tells a consequence from a possible cause. */
  readonly began?: readonly [words: 'at' | 'first at' | 'starting at', atMs: number] | undefined;
}

/** All harms of a run. Each comes before those that it may have caused. */
export const harmsOf = (run: WholeRun): readonly HarmFinding[] =>
  [
    splitBrain,
    refusal,
    supervision,
    noRecovery,
    limit,
    noServiceAtEnd,
    lostSessions,
    longOutage,
    absence,
  ].flatMap((find) => find(run) ?? []);

const metIn = ({ plan, result }: WholeRun): Expectation[] =>
  plan.expectations.filter((_, index) => result.expectations[index]?.met === true);

const expects = (run: WholeRun, fits: (expectation: Expectation) => boolean): boolean =>
  metIn(run).some(fits);

const expectationsOf = finderBy((expectation: Expectation) => [
  expectation.kind === 'znode' ? expectation.path : 'client' in expectation ? expectation.client : undefined,
]);

/** The expectations about these clients or znodes, and the general ones. A run may have thousands of others. */
const expectationsAbout = (expectations: readonly Expectation[], names: readonly string[]): Expectation[] =>
  [undefined, ...names].flatMap((name) => expectationsOf(expectations, name));

const expectsEvent = (run: WholeRun, ...events: readonly string[]): boolean =>
  expects(
    run,
    (expectation) =>
      expectation.kind === 'event' && events.includes(expectation.event) && expectation.min > 0,
  );

/** Whether the scenario expects that a promise does not hold: one of `names`, or else any. */
export const expectsLostPromise = (run: WholeRun, names?: readonly string[]): boolean =>
  expects(
    run,
    (one) => one.kind === 'promise' && one.is !== 'kept' && names?.includes(one.promise) !== false,
  );

/** A scenario expects an outage if it allows one of that length, or if it wants requests to fail at that time. */
const expectsOutage = (met: readonly Expectation[], outage: Outage): boolean =>
  expectationsAbout(met, outage.clients).some((expectation) => {
    if (expectation.kind === 'live') return !expectation.live && outage.toMs === undefined;
    if (expectation.kind === 'outage')
      return expectation.requests !== 'reads' && (expectation.client !== undefined || outage.ensemble);
    if (expectation.kind !== 'answers') return false;
    const wantsFailure =
      expectation.result === 'ok'
        ? expectation.max === 0
        : expectation.min > 0 && WITHOUT_SERVICE.includes(expectation.result);
    return wantsFailure && touches(outage, expectation.fromMs, expectation.untilMs);
  });

const shareOf = (count: number, { plan: { clients } }: WholeRun): string =>
  clients.length === 1
    ? 'The client'
    : `${grouped(count)} of ${counted(Math.max(count, clients.length), 'client')}`;

const clientsOf = (outages: readonly Outage[]): number =>
  new Set(outages.flatMap(({ clients }) => clients)).size;

/** A split brain, unless the run has broken a promise with harm. The finding of that promise then describes it. */
function splitBrain(run: WholeRun): HarmFinding | undefined {
  const split = splitBrainText(run.result);
  if (split === undefined || run.result.harm !== undefined) return undefined;
  const isExpected = expects(run, ({ kind }) => kind === 'splitBrain');
  return { subject: 'a split brain', what: split.sentence, why: [split.details], isExpected };
}

function refusal(run: WholeRun): HarmFinding | undefined {
  const { refusals } = run.result;
  if (refusals === undefined) return undefined;
  const longest = longestOf(run.result.outages.filter((one) => hasRefusals(one, run.result)));
  // A long outage is left out here, because `longOutage` reports it.
  const outage = longest === ofLongOutages(run).outage ? undefined : longest;
  return {
    subject: 'refused handshakes',
    what: refusals.every(({ reason }) => concernsClients(reason))
      ? 'Clients and servers refused each other.'
      : 'Servers refused each other.',
    why: [
      ...refusalTexts(run.result),
      ...(outage ? [`${lackText(outage, run.result)} ${periodText(outage)}.`] : []),
    ],
    began: ['first at', Math.min(...refusals.map(({ firstMs }) => firstMs))],
    isExpected: expectsEvent(run, 'handshakeRefused'),
  };
}

function supervision(run: WholeRun): HarmFinding | undefined {
  const { result } = run;
  const sentences = supervisionHarms(result);
  if (sentences.length === 0) return undefined;
  const outage = longestOf(result.outages.filter(({ chain }) => chain !== undefined));
  const kills = (result.probeKills ?? []).map(({ firstMs }) => firstMs);
  return {
    subject: 'the supervisor',
    what: sentences.join(' '),
    why: [...supervisorText(result), ...rolloutsText(result)],
    trials: outage && outageReasons(outage, result).trials,
    began: kills.length === 0 ? undefined : ['first at', Math.min(...kills)],
    isExpected:
      result.outcomes.every(({ kind }) => kind !== 'harm') &&
      (result.probeKills === undefined || expectsEvent(run, 'probeFailed')),
  };
}

function noRecovery(run: WholeRun): HarmFinding | undefined {
  const { liveness, servers } = run.result;
  if (liveness.excuse === undefined) return undefined;
  const outage = run.result.outages.find(({ ensemble, toMs }) => ensemble && toMs === undefined);
  const { why = [], ...reasons } = outage ? outageReasons(outage, run.result) : {};
  return {
    ...reasons,
    subject: 'no recovery',
    what: `The ${servers.length === 1 ? 'server' : 'ensemble'} cannot recover without an operator.`,
    why: [
      `ZooKeeper promises no recovery here: ${liveness.excuse}.`,
      ...why,
      ...absentServersText(run.result),
    ],

    isExpected: expects(run, (expectation) => expectation.kind === 'live' && !expectation.live),
  };
}

/** Picks the outage to report: unexpected ones first, then those of the whole ensemble, then the longest. */
function ofOutages(
  outages: readonly Outage[],
  run: WholeRun,
): { outage: Outage | undefined; isExpected: boolean } {
  const met = metIn(run);
  const unexpected = outages.filter((outage) => !expectsOutage(met, outage));
  const told = unexpected.length > 0 ? unexpected : outages;
  const outage = longestOf(told.filter(({ ensemble }) => ensemble)) ?? longestOf(told);
  return { outage, isExpected: outage !== undefined && unexpected.length === 0 };
}

/** Clients that ran into a limit of ZooKeeper. Even a short outage counts, because retrying does not help. */
function limit(run: WholeRun): HarmFinding | undefined {
  const outages = run.result.outages.filter((outage) => outage.limit?.limit !== undefined);
  const { outage, isExpected } = ofOutages(outages, run);
  const what = `${shareOf(clientsOf(outages), run)} ran into a limit of ZooKeeper.`;
  if (outage === undefined) return undefined;
  const began = ['first at', outages.reduce((ms, { fromMs }) => Math.min(ms, fromMs), Infinity)] as const;
  return { subject: 'a limit', what, ...outageReasons(outage, run.result), began, isExpected };
}

function noServiceAtEnd(run: WholeRun): HarmFinding | undefined {
  const { result } = run;
  const open = [...result.outages, ...result.readOutages].filter(({ toMs }) => toMs === undefined);
  const isOfAll = endedWithoutService(result);
  if (result.liveness.excuse !== undefined || (!isOfAll && clientsOf(open) === 0)) return undefined;
  const { outage, isExpected } = ofOutages(open, run);
  // Without clients, a scenario that ends during a usual start has harmed nobody.
  const hasClients = run.plan.clients.length > 0;
  if (!hasClients && result.faults.length === 0 && run.plan.durationMs <= MAX_STARTUP_MS) return undefined;
  const who = !hasClients ? 'The ensemble' : isOfAll ? 'The clients' : shareOf(clientsOf(open), run);
  const couldRead =
    run.plan.ensemble.readOnlyModeEnabled && result.readOutages.every(({ toMs }) => toMs !== undefined);
  const lack = couldRead ? 'could not write' : 'had no service';
  return {
    subject: 'no service at the end',
    what: outage ? `${who} ${lack} at the end of the scenario.` : 'No client got anything done.',
    ...(outage ? outageReasons(outage, result) : { why: operationsText(result) }),
    isExpected,
  };
}

/** Whether the fault `expire` closed this session. The timeline then asked for it, so it's no harm. */
const isExpiredOnPurpose = ({ why, client }: ExpiredSession, { faults }: RunResult): boolean =>
  why === 'takenOver' && faults.some(({ kind, struck }) => kind === 'expire' && struck.includes(client));

function lostSessions(run: WholeRun): HarmFinding | undefined {
  const { result } = run;
  const lost = result.expiredSessions.filter((one) => !one.abandoned && !isExpiredOnPurpose(one, result));
  const [first] = lost;
  if (first === undefined) return undefined;
  const met = metIn(run);
  const unexpected = lost.filter(
    ({ client, ephemerals }) =>
      !expectationsAbout(met, [client, ...ephemerals]).some((expectation) =>
        expectation.kind === 'session'
          ? expectation.state === 'Expired' && expectation.min > 0
          : expectation.kind === 'znode' && !expectation.exists,
      ),
  );
  const count = new Set(lost.map(({ client }) => client)).size;
  return {
    subject: 'a lost session',
    what: `${count === 1 && run.plan.clients.length > 1 ? first.client : shareOf(count, run)} lost ${count === 1 ? 'its' : 'their'} session.`,
    ...sessionReasons(unexpected.length > 0 ? unexpected : lost),
    began: [lost.length === 1 ? 'at' : 'first at', first.atMs],
    isExpected: unexpected.length === 0 || expectsEvent(run, 'sessionExpired'),
  };
}

function ofLongOutages(run: WholeRun): ReturnType<typeof ofOutages> {
  const long = run.result.outages.filter(({ ms, toMs }) => toMs !== undefined && ms >= LONG_OUTAGE_MS);
  return ofOutages(long, run);
}

/** The worst long outage. For a client, the headline also names the ensemble's outage that directly preceded it. */
function longOutage(run: WholeRun): HarmFinding | undefined {
  const { outage, isExpected } = ofLongOutages(run);
  if (outage === undefined) return undefined;
  const before = run.result.outages.find(({ ensemble, toMs }) => ensemble && toMs === outage.fromMs);
  const earlier = before
    ? `, after ${duration(before.ms)} in which ${outage.neverWrites ? 'nobody had any' : 'nobody could'}`
    : '';
  const what = `${lackText(outage, run.result)} for ${duration(outage.ms)}${outage.ensemble ? '' : earlier}.`;
  const reasons = outageReasons(outage, run.result, true);
  return { subject: 'a long outage', what, ...reasons, began: ['starting at', outage.fromMs], isExpected };
}

/** Servers that never came back. After a `healOnly` fault, only the servers that it healed must come back. */
function absence(run: WholeRun): HarmFinding | undefined {
  const healed = run.result.faults.findLast(({ kind }) => kind === 'healOnly')?.struck;
  const away = neverBack(run.result).filter(({ name }) => healed?.includes(name) ?? true);
  if (away.length === 0) return undefined;
  return {
    subject: 'an absent server',
    what: `${serverNames(away)} had not resumed serving when the scenario ended.`,
    why: absentServersText(run.result),

    isExpected: away.every((server) =>
      expects(
        run,
        (expectation) =>
          expectation.kind === 'state' && expectation.server === server.sid && expectation.state === 'DOWN',
      ),
    ),
  };
}
