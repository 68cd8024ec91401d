/** Runs a change with each server as the leader. If it is unsafe, further runs look for a better procedure. */
import type { Sid } from '../../../../protocol/ids.ts';
import type { Seeds } from '../../../io/seeds.ts';
import { neverEnds, withStart } from '../../../downtime/start.ts';
import { type RunControl, type Watched, watchStart } from '../../../downtime/watch.ts';
import { candidatesOf } from '../../../format/first-leader.ts';
import type { Change } from './change.ts';
import {
  type ProcedureRun,
  figuresOf,
  isLasting,
  runProcedure,
  withExplainedOutage,
  worstOf,
} from './procedure-run.ts';
import { isReviewed } from './gaps.ts';
import { graveRisk, risksOf } from './new-warnings.ts';
import { serviceBlockers } from './no-service.ts';
import { changePlan, type Start, startPlan } from './plan.ts';
import { type OtherCluster, otherClusters } from './platform/kubernetes-releases.ts';
import { type Review, review } from './review.ts';
import { givenProcedure, otherProcedures, type Procedure, votersOf } from './procedures.ts';
import { defectBehind, pushedOn, withLateNames } from './variants.ts';

export interface Tried {
  readonly procedure: Procedure;
  readonly runs: readonly ProcedureRun[];
  /** The worst run of each leader again, on real servers. */
  readonly real?: readonly ProcedureRun[];
}

export interface Rehearsal extends Review {
  readonly change: Change;
  /** It has no runs if the new file has mistakes, or if the old ensemble does not start. */
  readonly given: Tried;
  /** The voters that led in no run. */
  readonly untried: readonly Sid[];
  /** A procedure without problems, or else one without those that outlast the change. */
  readonly offered?: Tried | undefined;
  readonly rejected: readonly Tried[];
  /** The known defect without which the worst run goes well. */
  readonly defect?: string | undefined;
  readonly pushedOn?: ProcedureRun | undefined;
  readonly lateNames?: Watched | undefined;
  /** The clusters that the statement does not rule out, and on which the given procedure has a problem. */
  readonly failingClusters?: readonly {
    readonly cluster: OtherCluster;
    readonly runs: readonly ProcedureRun[];
  }[];
  /** The first starts that do not end, or were cut off. */
  readonly failedStarts: Partial<Record<keyof Change, Watched | undefined>>;
  /** The signal has stopped the rehearsal. `given` has the runs that had ended by then. */
  readonly isInterrupted?: true;
}

export interface RehearsalControl extends RunControl {
  readonly onRun?: (procedure: Procedure, leader: Sid, seed: string) => void;
}

type Case = readonly [start: Start, leader: Sid];

/** If the signal aborts, this returns what the finished runs have shown. */
export async function rehearse(loaded: Change, seeds: Seeds, control: RehearsalControl): Promise<Rehearsal> {
  const procedure = givenProcedure(loaded);
  const unrun: Rehearsal = {
    ...review(loaded),
    change: loaded,
    given: { procedure, runs: [] },
    untried: [],
    rejected: [],
    failedStarts: {},
  };
  if (unrun.mistakes.length > 0 || unrun.isIdle || loaded.untold || procedure.steps.length === 0)
    return unrun;
  let found = unrun;
  try {
    return await runAll(unrun, seeds, control, (partial) => (found = partial));
  } catch (error) {
    if (!control.signal.aborted) throw error;
    return { ...found, isInterrupted: true };
  }
}

/** `onProgress` gets the result so far after each run of the given procedure. Rejects with the reason of the signal. */
async function runAll(
  unrun: Rehearsal,
  seeds: Seeds,
  control: RehearsalControl,
  onProgress: (partial: Rehearsal) => void,
): Promise<Rehearsal> {
  const [loaded, { procedure }] = [unrun.change, unrun.given];
  const setup = await withStart(loaded.before.setup, seeds.at(0), control);
  const change = { ...loaded, before: { ...loaded.before, setup } };
  const { failedStart } = await withStart(change.after.setup, seeds.at(0), control);
  const leaders = candidatesOf(change.before.ensemble).toReversed();
  const cases = (await startsOf(change, seeds, control)).flatMap((start) =>
    leaders.map((leader): Case => [start, leader]),
  );
  const started = { ...unrun, change, failedStarts: { before: setup.failedStart, after: failedStart } };
  const onRuns = (runs: readonly ProcedureRun[]): void =>
    onProgress({ ...started, given: { procedure, runs } });
  onRuns([]);
  // More seeds cannot make up for a problem, so a leader that has had a lasting one gets no further run.
  const given = await tryProcedure(change, procedure, cases, { ...control, onRuns }, (runs, leader) =>
    runs.some((one) => one.leader === leader && one.troubles.some(isLasting)),
  );
  const worst = worstOf(given.runs);
  return {
    ...started,
    given: { ...given, runs: given.runs.map((one) => (one === worst ? withExplainedOutage(one) : one)) },
    untried: leaders.filter((sid) => given.runs.every(({ leader }) => leader !== sid)),
    ...(worst && {
      defect: await defectBehind(change, worst, control),
      pushedOn: await pushedOn(change, worst, control),
      lateNames: failedStart ? undefined : await withLateNames(change, worst, control),
    }),
    ...(worst?.troubles.length
      ? await search(change, worst, cases, control)
      : { failingClusters: await failingClusters(change, cases, control) }),
  };
}

async function failingClusters(
  change: Change,
  cases: readonly Case[],
  control: RehearsalControl,
): Promise<NonNullable<Rehearsal['failingClusters']>> {
  const hasProblem = (runs: readonly ProcedureRun[]): boolean => figuresOf(runs).troubles.length > 0;
  const failing = [];
  for (const cluster of givenProcedure(change).id === 'statefulSet' ? otherClusters(change) : []) {
    const there = {
      ...change,
      after: { ...change.after, setup: { ...change.after.setup, update: cluster.update } },
    };
    const { runs } = await tryProcedure(there, givenProcedure(there), cases, control, hasProblem);
    if (hasProblem(runs)) failing.push({ cluster, runs });
  }
  return failing;
}

async function startsOf(change: Change, seeds: Seeds, control: RunControl): Promise<readonly Start[]> {
  const starts: Start[] = [];
  for (let index = 0; index < seeds.count; index++) {
    const seed = seeds.at(index);
    const { backAtMs, result } = await watchStart(startPlan(change), seed, control);
    const leader = result.leaders.at(-1)?.sid ?? votersOf(change.before.ensemble)[0];
    if (backAtMs !== undefined && leader !== undefined) starts.push({ seed, backAtMs, leader });
  }
  return starts;
}

async function tryProcedure(
  change: Change,
  procedure: Procedure,
  cases: readonly Case[],
  control: RehearsalControl & { readonly onRuns?: (runs: readonly ProcedureRun[]) => void },
  isDecided: (runs: readonly ProcedureRun[], leader: Sid) => boolean,
): Promise<Tried> {
  const runs: ProcedureRun[] = [];
  for (const [start, leader] of cases) {
    if (isDecided(runs, leader)) continue;
    control.onRun?.(procedure, leader, start.seed);
    const run = await runProcedure(change, changePlan(change, procedure, start, leader), control);
    if (run.leader !== undefined) runs.push(run);
    control.onRuns?.(runs);
  }
  return { procedure, runs };
}

/** A procedure is offered only after all the runs that the given one could have had. */
async function search(
  change: Change,
  worst: ProcedureRun,
  cases: readonly Case[],
  control: RehearsalControl,
): Promise<Pick<Rehearsal, 'offered' | 'rejected'>> {
  const isNoBetter = ({ troubles, takesMs }: ProcedureRun): boolean =>
    takesMs === Infinity || troubles.some((one) => isLasting(one) || !worst.troubles.some(isLasting));
  // A procedure that is no better mostly shows that with the same leader.
  const sorted = cases.toSorted(([, a], [, b]) => Number(b === worst.leader) - Number(a === worst.leader));
  const all: Tried[] = [];
  for (const procedure of otherProcedures(change)) {
    const tried = await tryProcedure(change, procedure, sorted, control, (runs) => runs.some(isNoBetter));
    if (!tried.runs.some(({ leader }) => leader === worst.leader)) continue;
    if (!tried.runs.some(isNoBetter) && figuresOf(tried.runs).troubles.length === 0)
      return { offered: tried, rejected: all };
    all.push(tried);
  }
  const offered = all.find(({ runs }) => !runs.some(isNoBetter));
  return { offered, rejected: all.filter((one) => one !== offered) };
}

export const allRuns = ({ runs, real = [] }: Tried): readonly ProcedureRun[] => [...runs, ...real];

export function verdictOf(rehearsal: Rehearsal): 'safe' | 'unsafe' | 'unknown' {
  const { given, mistakes, hurdles, notRehearsed, untried, lateNames, failedStarts } = rehearsal;
  const runs = allRuns(given);
  if ([mistakes, hurdles, figuresOf(runs).troubles].some(({ length }) => length > 0)) return 'unsafe';
  if (neverEnds(failedStarts.after) || graveRisk(rehearsal.change)) return 'unsafe';
  if (!rehearsal.isIdle && serviceBlockers(rehearsal.change).length > 0) return 'unsafe';
  if (rehearsal.isInterrupted) return 'unknown';
  const isJudged = ({ takesMs, result }: ProcedureRun): boolean =>
    takesMs < Infinity && result.promises.every(({ unknown }) => unknown === undefined);
  const risks = isReviewed(rehearsal.change) ? [] : risksOf(rehearsal.change);
  const hasGaps =
    [notRehearsed, untried, risks, rehearsal.failingClusters ?? []].some(({ length }) => length > 0) ||
    (lateNames ?? failedStarts.before ?? failedStarts.after) !== undefined;
  if (rehearsal.isIdle) return hasGaps ? 'unknown' : 'safe';
  return hasGaps || given.real?.length === 0 || runs.length === 0 || !runs.every(isJudged)
    ? 'unknown'
    : 'safe';
}
