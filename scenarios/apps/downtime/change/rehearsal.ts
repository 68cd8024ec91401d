/** Runs a change with each server as the leader. If it is unsafe, further runs look for a better route. */
import type { Sid } from '../../../../protocol/ids.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import type { Seeds } from '../../../io/seeds.ts';
import { neverEnds, withStart } from '../start.ts';
import { type RunControl, type Watched, watchStart } from '../watch.ts';
import type { Change } from './change.ts';
import { type ProcedureRun, figuresOf, isLasting, runProcedure, worstOf } from './procedure-run.ts';
import { isReviewed } from './gaps.ts';
import { graveRisk, risksOf } from './new-warnings.ts';
import { changePlan, type Start, startPlan } from './plan.ts';
import { type OtherCluster, otherClusters } from './platform/kubernetes-releases.ts';
import { type Review, review } from './review.ts';
import { givenProcedure, otherProcedures, type Procedure, votersOf } from './procedures.ts';
import { defectBehind, pushedOn, withLateNames } from './variants.ts';

export interface Tried {
  readonly route: Procedure;
  readonly courses: readonly ProcedureRun[];
  /** The worst run of each leader again, on real servers. */
  readonly real?: readonly ProcedureRun[];
}

export interface Rehearsal extends Review {
  readonly change: Change;
  /** It has no runs if the new file has mistakes, or if the old ensemble does not start. */
  readonly given: Tried;
  /** The voters that led in no run. */
  readonly untried: readonly Sid[];
  /** A route without troubles, or else one without those that outlast the change. */
  readonly offered?: Tried | undefined;
  readonly rejected: readonly Tried[];
  /** The known defect without which the worst run goes well. */
  readonly defect?: string | undefined;
  readonly pushedOn?: ProcedureRun | undefined;
  readonly lateNames?: Watched | undefined;
  /** The clusters that the statement does not rule out, and on which the given route has a trouble. */
  readonly failingClusters?: readonly {
    readonly cluster: OtherCluster;
    readonly courses: readonly ProcedureRun[];
  }[];
  /** The first starts that do not end, or were cut off. */
  readonly failedStarts: Partial<Record<keyof Change, Watched | undefined>>;
}

export interface RehearsalControl extends RunControl {
  readonly onCourse?: (route: Procedure, leader: Sid, seed: string) => void;
}

type Case = readonly [start: Start, leader: Sid];

/** Rejects with the reason of the signal. */
export async function rehearse(loaded: Change, seeds: Seeds, control: RehearsalControl): Promise<Rehearsal> {
  const route = givenProcedure(loaded);
  const unrun = {
    ...review(loaded),
    change: loaded,
    given: { route, courses: [] },
    untried: [],
    rejected: [],
    failedStarts: {},
  };
  if (unrun.mistakes.length > 0 || unrun.isIdle || loaded.untold || route.steps.length === 0) return unrun;
  const setup = await withStart(loaded.before.setup, seeds.at(0), control);
  const change = { ...loaded, before: { ...loaded.before, setup } };
  const { failedStart } = await withStart(change.after.setup, seeds.at(0), control);
  const verifier = createVerifier(change.before.ensemble);
  const leaders = votersOf(change.before.ensemble).filter((sid) => verifier.weightOf(sid) > 0);
  const cases = (await startsOf(change, seeds, control)).flatMap((start) =>
    leaders.map((leader): Case => [start, leader]),
  );
  // More seeds cannot make up for a trouble, so a leader that has had a lasting one gets no further run.
  const given = await tryRoute(change, route, cases, control, (courses, leader) =>
    courses.some((one) => one.leader === leader && one.troubles.some(isLasting)),
  );
  const worst = worstOf(given.courses);
  return {
    ...unrun,
    change,
    given,
    untried: leaders.filter((sid) => given.courses.every(({ leader }) => leader !== sid)),
    failedStarts: { before: setup.failedStart, after: failedStart },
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
  const hasTrouble = (courses: readonly ProcedureRun[]): boolean => figuresOf(courses).troubles.length > 0;
  const failing = [];
  for (const cluster of givenProcedure(change).id === 'statefulSet' ? otherClusters(change) : []) {
    const there = {
      ...change,
      after: { ...change.after, setup: { ...change.after.setup, update: cluster.update } },
    };
    const { courses } = await tryRoute(there, givenProcedure(there), cases, control, hasTrouble);
    if (hasTrouble(courses)) failing.push({ cluster, courses });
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

async function tryRoute(
  change: Change,
  route: Procedure,
  cases: readonly Case[],
  control: RehearsalControl,
  isDecided: (courses: readonly ProcedureRun[], leader: Sid) => boolean,
): Promise<Tried> {
  const courses: ProcedureRun[] = [];
  for (const [start, leader] of cases) {
    if (isDecided(courses, leader)) continue;
    control.onCourse?.(route, leader, start.seed);
    const course = await runProcedure(change, changePlan(change, route, start, leader), control);
    if (course.leader !== undefined) courses.push(course);
  }
  return { route, courses };
}

/** A route is offered only after all the runs that the given one could have had. */
async function search(
  change: Change,
  worst: ProcedureRun,
  cases: readonly Case[],
  control: RehearsalControl,
): Promise<Pick<Rehearsal, 'offered' | 'rejected'>> {
  const isNoBetter = ({ troubles, takesMs }: ProcedureRun): boolean =>
    takesMs === Infinity || troubles.some((one) => isLasting(one) || !worst.troubles.some(isLasting));
  // A route that is no better mostly shows that with the same leader.
  const sorted = cases.toSorted(([, a], [, b]) => Number(b === worst.leader) - Number(a === worst.leader));
  const all: Tried[] = [];
  for (const route of otherProcedures(change)) {
    const tried = await tryRoute(change, route, sorted, control, (courses) => courses.some(isNoBetter));
    if (!tried.courses.some(({ leader }) => leader === worst.leader)) continue;
    if (!tried.courses.some(isNoBetter) && figuresOf(tried.courses).troubles.length === 0)
      return { offered: tried, rejected: all };
    all.push(tried);
  }
  const offered = all.find(({ courses }) => !courses.some(isNoBetter));
  return { offered, rejected: all.filter((one) => one !== offered) };
}

export const allRuns = ({ courses, real = [] }: Tried): readonly ProcedureRun[] => [...courses, ...real];

export function verdictOf(rehearsal: Rehearsal): 'safe' | 'unsafe' | 'unknown' {
  const { given, mistakes, hurdles, notRehearsed, untried, lateNames, failedStarts } = rehearsal;
  const runs = allRuns(given);
  if ([mistakes, hurdles, figuresOf(runs).troubles].some(({ length }) => length > 0)) return 'unsafe';
  if (neverEnds(failedStarts.after) || graveRisk(rehearsal.change)) return 'unsafe';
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
