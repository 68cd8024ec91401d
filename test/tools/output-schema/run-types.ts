/** What `reports/formats/json.ts` prints: the result of a run without its internal fields, and a few additions. */
import type { SeriesJson } from '../../../reports/formats/json.ts';
import type { RunRecord } from '../../../reports/text/run/run-record.ts';
import type { FaultResult, Outage, PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';

/**
 * What `run --json` and `replay --json` print for each run, on one line. Times count from the start of the run. An
 * optional list of findings, such as `overloads`, is missing if it would be empty.
 */
export interface RunJson extends Omit<
  RunResult,
  'promises' | 'outages' | 'readOutages' | 'faults' | 'waiting'
> {
  /** One entry for each promise, and for each check of your code. */
  readonly promises: readonly PromiseJson[];
  /** The times in which clients could not write, oldest first. */
  readonly outages: readonly OutageJson[];
  /** The times in which clients could not read. */
  readonly readOutages: readonly OutageJson[];
  /** All faults that were injected, in order. */
  readonly faults: readonly FaultJson[];
  /** The command that repeats the run. Missing if `outcome` is `held`. */
  readonly reproduce?: string;
  /** Only for a failed run: the command with its token, which also proves that the run is the same. */
  readonly replay?: string;
  /** With `--swarm`: a description of each random choice in the generated scenario, by its name. */
  readonly drawn?: Readonly<Record<string, string>>;
  /** With `--path`: the history of that znode. */
  readonly znode?: RunRecord['znode'];
  /** With `--real`: the comparison of the real servers with the simulator. */
  readonly real?: object;
  /** Only in the last run of `--seeds`: whether all seeds pass together. */
  readonly series?: SeriesJson;
}

export type PromiseJson = Omit<
  PromiseResult,
  'witness' | 'lines' | 'shape' | 'concerns' | 'lacks' | 'subjects'
>;

/** A time during which clients could not write, or not read, whether or not they tried to. */
export type OutageJson = Omit<Outage, 'obstacles'>;

export type FaultJson = Omit<FaultResult, 'key'>;
