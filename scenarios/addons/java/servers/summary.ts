/** What a campaign on real servers stores besides the usual settings and results. */
import {
  type ChangeCoverage,
  changeCoverage,
  type ChangedLine,
} from '../../../../sim/addons/java/jvm/changed-lines.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import type { Target } from '../../../fuzz/campaign/stored-fields.ts';
import type { CampaignReport } from '../../../stored/report.ts';
import type { Draws } from '../../../fuzz/campaign/worker-jobs.ts';
import { distinctCalls } from '../../../../sim/model/trace/java-evidence.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import type { SituationTally, ApiComparison, CallTotals, RealTotals, Uncaught } from './stored-summary.ts';
import { joinTallies, shiftsAmong } from './tallies.ts';

export interface RealSettings extends Target {
  /** The releases as plans name them. The first is that of the ensemble. */
  readonly releases: readonly string[];
  /** A run that differs from the simulator gets up to this many rounds. */
  readonly rounds: number;
  /** What the patch changes. Missing in the reports of builds that did not compare the classes. */
  readonly changes?: readonly ChangedLine[] | undefined;
  /** Missing without a baseline, with `--profile`, and in the reports of builds without a tour. */
  readonly tour?: ApiComparison | undefined;
}

export type Reported = Omit<RealSettings, 'releases' | 'rounds'>;

export interface RealReport extends Reported, RealTotals {
  /** The tallies that chance does not explain. */
  readonly shifts?: readonly SituationTally[];
  /** The scenario of a run that has the first shift. A merged report has none. */
  readonly shiftExample?: { readonly file: string; readonly seed: string };
}

/** The engine carries the settings and the summary without knowing their fields. */
export const realOf = (report: CampaignReport): RealReport | undefined =>
  report.real as RealReport | undefined;
export const settingsOf = (draws: Draws): RealSettings => draws.real as RealSettings;

export function coverageOf(report: CampaignReport): ChangeCoverage | undefined {
  const { changes, reached = [] } = realOf(report) ?? {};
  return changes && changeCoverage(changes, reached);
}

export const releasesOf = ({ servers, realTime }: Reported): string =>
  servers?.zookeeper ?? realTime?.release ?? '';

export function summarize(real: Reported, all: readonly RealTotals[]): RealReport {
  const { paths, servers, realTime, baseline, allowsKnown, tour } = real;
  const tallies = joinTallies(all.flatMap((part) => part.tallies ?? []));
  return {
    paths,
    servers,
    realTime,
    allowsKnown,
    rounds: sum(all, ({ rounds }) => rounds),
    differences: all.flatMap(({ differences }) => differences).sort((a, b) => a.index - b.index),
    uncaught: joinUncaught(all.flatMap(({ uncaught = [] }) => uncaught)),
    uncontrolled: distinctCalls(all.flatMap(({ uncontrolled = [] }) => uncontrolled)),
    notInspected: all.flatMap(({ notInspected }) => notInspected ?? []).sort()[0],
    partlyInspected: sum(all, ({ partlyInspected = 0 }) => partlyInspected) || undefined,
    calls: joinCalls(all.flatMap(({ calls }) => calls ?? [])),
    ...(baseline && {
      baseline,
      changes: real.changes,
      tour,
      reached: [...new Set([tour, ...all].flatMap((part) => part?.reached ?? []))].sort((a, b) => a - b),
      compared: sum(all, ({ rounds, compared = rounds }) => compared),
      changed: sum(all, ({ changed = 0 }) => changed),
      tallies,
      shifts: shiftsAmong(tallies),
    }),
  };
}

const joinCalls = ([first, ...others]: readonly CallTotals[]): CallTotals | undefined =>
  first && {
    runs: sum([first, ...others], ({ runs }) => runs),
    places: first.places,
    struck: [...new Set([first, ...others].flatMap(({ struck }) => struck))].sort((a, b) => a - b),
  };

function joinUncaught(all: readonly Uncaught[]): readonly Uncaught[] {
  const inOrder = all.toSorted((a, b) => a.index - b.index);
  const byFrame = groupBy(inOrder, ({ frame }) => frame);
  return [...byFrame.values()].map((same) => ({ ...same[0], runs: sum(same, ({ runs }) => runs) }));
}

/** The totals of one round that is compared with nothing. */
export const totalsOf = (result: RunResult, index: number): RealTotals => ({
  rounds: 1,
  differences: [],
  uncontrolled: result.uncontrolled ?? [],
  uncaught: uncaughtIn(result, index),
  ...gapsOfInspections(result),
});

/** A build that cannot be inspected leaves both promises untested. A known defect does so only to `crash-recovery`. */
function gapsOfInspections({ promises }: RunResult): Pick<RealTotals, 'notInspected' | 'partlyInspected'> {
  const whyUntested = (promise: string) => promises.find(({ name }) => name === promise)?.notTested;
  const notInspected = whyUntested('servers-equal');
  if (notInspected !== undefined) return { notInspected };
  return whyUntested('crash-recovery') === undefined ? {} : { partlyInspected: 1 };
}

export function uncaughtIn({ java = [] }: RunResult, index: number): readonly Uncaught[] {
  const threads = java.flatMap(({ kind, threads: ended }) => (kind === 'uncaught' ? ended : []));
  const all = threads.map(({ state, stack }) => {
    const frame = stack.find((one) => one.startsWith('org.apache.')) ?? stack[0] ?? '';
    return [frame, { frame, state, index, runs: 1 }] as const;
  });
  return [...new Map(all).values()];
}
