/** What a campaign on real servers has besides the usual settings and results. */
import type { RecordedServers } from '../../../sim/plan/plan.ts';
import type { Difference, Parting } from '../../compare/comparison.ts';

export interface RealSettings {
  /** The values of `--zookeeper`, for the commands that the report prints. */
  readonly paths: readonly string[];
  readonly servers: RecordedServers;
  /** The releases as plans name them. The first is that of the ensemble. */
  readonly releases: readonly string[];
  /** A run that differs from the simulator gets up to this many rounds. */
  readonly rounds: number;
}

/** `stable`: each of several rounds has this difference. `folder` has the scenario. */
export interface RealDifference extends Difference {
  readonly stable: boolean;
  readonly index: number;
  readonly seed: string;
  readonly file: string;
  readonly folder: string;
  readonly rounds: number;
  readonly parting: Parting | undefined;
  readonly lagMs: number;
}

/** Of one run, or of all. */
export interface RealTotals {
  readonly rounds: number;
  readonly differences: readonly RealDifference[];
}

export type RealReport = Pick<RealSettings, 'paths' | 'servers'> & RealTotals;

export const joinRealTotals = (all: readonly RealTotals[]): RealTotals => ({
  rounds: all.reduce((sum, { rounds }) => sum + rounds, 0),
  differences: all.flatMap(({ differences }) => differences).sort((a, b) => a.index - b.index),
});
