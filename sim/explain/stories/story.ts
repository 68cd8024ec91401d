/**
 * Tells the story of a broken promise: collects the steps that led to the violation, and joins them into one chain.
 *
 * A checker finds the harm, which may come long after the mistake. So the story first looks for its origin: the
 * earliest violation that may have led to it. If a txn is at stake, it follows that txn through all servers, and holds
 * each step against the rules of Zab. It then keeps about ten steps, and marks the first that violates a rule.
 *
 * Every step is an event of the trace, and a marked rule is one that correct servers keep. `story-proofs.test.ts` and
 * `story-rules.test.ts` check both on random runs.
 *
 * Example: a new leader lacks a committed txn. The story follows it from its proposal. A follower acknowledged
 * NEWLEADER while it had the txn only in memory, and then lost power. That ACK is marked, and not the election that
 * ended it all.
 */
import { formatZxid } from '../../../protocol/zxid.ts';
import { appliedUnproposed } from '../../judge/checkers/promises/committed-logs-agree.rules.ts';
import { wasOnlyTried } from '../../judge/checkers/promises/crash-recovery.rules.ts';
import { lostInSynchronization } from '../../judge/checkers/promises/nothing-committed-lost.rules.ts';
import { requestSkipped } from '../../judge/checkers/promises/requests-answered.rules.ts';
import { violates as isViolationOf } from '../../judge/checkers/rule.ts';
import { failureShape } from '../../judge/harm/failure-shape.ts';
import { toMs } from '../../kernel/time.ts';
import { valuesOf } from '../../model/plan/plan-settings.ts';
import type { Chain, ChainLink } from '../../model/trace/chain.ts';
import { operationOf } from '../../model/trace/event-words.ts';
import type { RunHistory } from '../history.ts';
import { type Breach, breachOf, type Broken } from './breach.ts';
import type { Copies, DiskReader } from './copies.ts';
import { isReconfig } from './members.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { RULES } from './rules.ts';
import { type Row, rowsOf } from './rows.ts';
import { byIndex, ranked, type Step, Weight } from './steps.ts';
import { besideTxn, stepsOf } from './subjects.ts';
import { txnSteps } from './txn.ts';
import { TxnLife } from './txn-life.ts';
import { stepsConcerned, txnSubjectOf } from './which-txn.ts';

export interface Sources {
  readonly history: RunHistory;
  readonly disks: DiskReader | undefined;
}

/** The story of `own`. `broken` has the first violation of each promise, and the story may begin with one of those. */
export function storyOf(sources: Sources, own: Broken, broken: readonly Broken[]): Chain | undefined {
  const { history, disks } = sources;
  const run = history.recording;
  const found = breachOf(run, own);
  if (found === undefined) return undefined;
  const all = broken.flatMap((one) => breachOf(run, one) ?? []);
  const harm = twoLeadersBehind(found, all) ?? found;
  const origin = originOf(run, harm, all);
  const breaches = [...new Set([origin, harm])];
  const others = breaches.flatMap((breach) => (isOnlyOfTxn(run, breach) ? [] : stepsOf(run, disks, breach)));
  const ofTxn = followTxn(sources, breaches, others);
  const steps = ranked(run, [...(ofTxn?.steps ?? []), ...others]);
  const rows = rowsOf(history, steps.toSorted(byIndex), breaches);
  const first = rows.find(({ violates }) => violates !== undefined);
  // With forceSync=no, the trace of a real server does not tell when its log reaches the disk.
  const knowsCopies = disks !== undefined || !valuesOf(history.plan, 'forceSync').has(false);
  const linkOf = (row: Row): ChainLink => {
    const copies = knowsCopies ? ofTxn?.copies.get(row.moment)?.keys() : undefined;
    // The proposal, the findings and the last step get no rank, so that no report leaves them out.
    const rank = steps.findIndex(({ moment, weight }) => moment === row.moment && weight < Weight.subject);
    return {
      ...row.link,
      ...(rank >= 0 && row.link.promise === undefined && row !== rows.at(-1) && { rank }),
      ...(copies && { copies: [...copies].sort((a, b) => a - b).map(run.nameOf) }),
      ...(typeof row.violates === 'string' && { violates: row.violates }),
      ...(row === first && { isViolation: true }),
    };
  };
  const { promise, violation } = origin;
  return {
    atMs: toMs(harm.at),
    links: rows.map(linkOf),
    rules: typeof first?.violates === 'string' ? [{ id: first.violates, text: RULES[first.violates] }] : [],
    remedies: [],
    ...(ofTxn && { txn: ofTxn.txn }),
    origin: { promise, rule: violation.rule.id, shape: failureShape(promise, violation) },
  };
}

/**
 * The checker tells what a server has lost from the zxid at which it starts to serve. If two leaders share an epoch,
 * that zxid names two histories, and the server may have lost nothing. The story then tells of the two leaders.
 */
const twoLeadersBehind = (harm: Breach, breaches: readonly Breach[]): Breach | undefined =>
  isViolationOf(harm.violation, lostInSynchronization)
    ? breaches.find(({ promise, at }) => promise === 'one-leader-per-epoch' && at <= harm.at)
    : undefined;

/** After a violation of one of these promises, the servers disagree, and any other promise may break. */
const OF_REPLICATION = [
  'one-leader-per-epoch',
  'quorum-commits',
  'committed-logs-agree',
  'nothing-committed-lost',
];

const overlap = <Item>(one: readonly Item[] = [], other: readonly Item[] = []): boolean =>
  one.some((item) => other.includes(item));

/**
 * The first violation that may have led to `harm`, the violation that the story explains. A wrong answer can only lead
 * to a harm with the same txn or session. Servers that disagree explain a wrong answer only if the tree of the client's
 * server differs from the committed log. A recovery that Zabsim only tried as a test leads to nothing.
 */
function originOf(run: Recording, harm: Breach, breaches: readonly Breach[]): Breach {
  const isOfData =
    harm.clients.length === 0 || harm.isStandstill || harm.isOfState || txnSubjectOf(run, harm) !== undefined;
  const mayHaveLed = ({ promise, violation, scope, sessions, servers, clients, moment }: Breach): boolean => {
    if (moment.index >= harm.moment.index || wasOnlyTried(violation.rule.id)) return false;
    if (violation.isOfStep === true) return true;
    // No data decide in which order a server answers, and no disagreement between servers invents a txn.
    if (isViolationOf(harm.violation, requestSkipped) || isViolationOf(harm.violation, appliedUnproposed))
      return false;
    if (OF_REPLICATION.includes(promise) && isOfData) return true;
    if (harm.isStandstill) return promise === 'crash-recovery' && overlap(servers, harm.servers);
    if (promise === 'committed-logs-agree' && overlap(servers, harm.trees)) return true;
    if (is(moment, 'sessionExpired') && overlap(clients, harm.clients)) return true;
    return overlap(scope.zxids, harm.scope.zxids) || overlap(sessions, harm.sessions);
  };
  return breaches.filter(mayHaveLed).toSorted((a, b) => a.moment.index - b.moment.index)[0] ?? harm;
}

const isOnlyOfTxn = (run: Recording, breach: Breach): boolean =>
  !breach.violation.isOfStep && breach.clients.length === 0 && txnSubjectOf(run, breach) !== undefined;

interface OfTxn {
  readonly txn: NonNullable<Chain['txn']>;
  readonly steps: readonly Step[];
  readonly copies: ReadonlyMap<Moment, Copies>;
}

/** Follows the txn of the last breach that has one. `others` are the story's steps that are not about that txn. */
function followTxn(
  { history: { recording: run }, disks }: Sources,
  breaches: readonly Breach[],
  others: readonly Step[],
): OfTxn | undefined {
  const subject = breaches.map((breach) => txnSubjectOf(run, breach)).findLast((one) => one !== undefined);
  const harm = breaches.at(-1);
  if (subject === undefined || harm === undefined) return undefined;
  const life = new TxnLife(run, subject.proposal, harm.moment);
  const besides = breaches.flatMap((breach) => besideTxn(run, breach));
  const copies = life.copies(
    disks,
    [...others, ...besides, ...breaches].map(({ moment }) => moment),
  );
  const steps = stepsConcerned(txnSteps(life, copies), life, subject);
  const isClear = steps.some(({ violates }) => violates !== undefined);
  return {
    txn: {
      zxid: formatZxid(life.txn.zxid),
      text: operationOf({ ...run.lookupsAt(harm.moment), nameOf: run.nameOf }, life.txn),
    },
    steps: [
      ...steps,
      ...besides.filter(({ moment, violates }) => !isClear || violates !== undefined || isReconfig(moment)),
    ],
    copies,
  };
}
