/** What the engine asks of its caller if the runs are not made on the simulator. */
import type { RecordedServers } from '../../../sim/plan/plan.ts';
import type { BrokenBy } from '../../../sim/trace/result.ts';
import type { LibraryDefect } from '../../../sim/trace/java-evidence.ts';

/** What the runs are made on. Journals and reports store it as `real`, with further fields that the judge reads. */
export interface Target {
  /** Where its code is, for the commands that a report prints. */
  readonly paths: readonly string[];
  /** A failure file records these. They are missing if no run can be repeated. */
  readonly servers?: RecordedServers | undefined;
}

/** The two builds in a campaign with a baseline. */
export type Side = 'patch' | 'baseline';

/** What one run tells about a failure. */
export interface Attribution {
  /** The builds that had it in this run. Without a baseline: `known` if known defects of the release explain it. */
  readonly origin?: Side | 'both' | 'known';
  /** The known defects that explain it. */
  readonly defects?: readonly string[];
  /** The same for the library of Java clients. */
  readonly libraryDefect?: LibraryDefect;
}

/** For each build: with how many seeds it has run a shrunk scenario, and with how many of these it has failed. */
export type Trial = Readonly<Record<Side, { readonly seeds: number; readonly failed: number }>>;

export interface Judged extends Attribution {
  readonly trial?: Trial | undefined;
  /** The defects with which the simulator fails in the shrunk scenario. */
  readonly brokenBy?: BrokenBy | undefined;
}

export interface Judge {
  /** Such a failure is neither shrunk nor saved. */
  isExcused(failure: Attribution, target?: Target): boolean;
  /** Whether it is certain by now that the failure fails the campaign. */
  fails(failure: Judged, target?: Target): boolean;
  /** The target that the file of this failure names. */
  targetWith(failure: Attribution, target?: Target): Target | undefined;
  /** What must be the same in all shards, and on resuming. `acrossBuilds`: without hashes, which builds may change. */
  identityOf(target?: Target, acrossBuilds?: boolean): unknown;
  /** The target in a report, with the sum of what the runs or the shards have in their field `real`. */
  summarize(target: Target, parts: readonly object[]): Target;
  /** Checks such a summary in the report of a shard. */
  readonly isSummary: (value: unknown) => boolean;
}

/** The judge of simulated runs. */
export const EVERY_FAILURE_COUNTS: Judge = {
  isExcused: () => false,
  fails: () => true,
  targetWith: (_, target) => target,
  identityOf: (target) => target?.servers,
  summarize: (target) => target,
  isSummary: () => false,
};
