/** The failures in the report of a campaign. scenarios/stored/report.ts has the report as a whole. */
import type { BrokenPromise, DefectExplanation } from '../../stored/failures.ts';
import type { CampaignReport } from '../../stored/report.ts';
import type { FailureGroup, RunError } from './campaign-totals.ts';
import type { RepairedDefects } from '../../explain/replay/judge-replay.ts';

interface InFile {
  /** The plan as a scenario file. Missing if the file could not be written. */
  readonly file?: string;
}

export type ReportedFailure = FailureGroup & InFile & DefectExplanation;
export type ReportedError = RunError & InFile;

/**
 * A failure file of an earlier campaign. Its `state` tells what happened when it was run again.
 * - `failing`: the file still fails.
 * - `fixed`: it keeps its promise with its own seed and with `otherSeeds` others, so it was moved.
 * - `stillFixed`: a fixed failure has kept its promise again, with its own seed.
 * - `notStruck`: no run has failed, but in none did the recorded faults take effect. `idle` has those that never did.
 * - `repairedByDefault`: it passes on the repaired model, but with `seed` it still fails on the newest real release.
 * - `troubled`: the run ended with an error.
 * - `otherRelease`: the file is for another release than that of the campaign, so it was not run.
 * - `unusable`: the file was not replayed. That's a warning, unless it has one of the marks below.
 */
export type Regression = { readonly file: string } & (
  | (BrokenPromise & {
      readonly state: 'failing';
      /** The seed that breaks the promise, if the recorded seed does not. */
      readonly seed?: string;
      /** An earlier campaign had found it fixed. */
      readonly cameBack?: true;
    })
  | {
      readonly state: 'fixed';
      readonly promise: string;
      readonly movedTo: string;
      readonly otherSeeds?: number;
    }
  | { readonly state: 'stillFixed' }
  | { readonly state: 'notStruck'; readonly promise: string; readonly idle: readonly string[] }
  | ({
      readonly state: 'repairedByDefault';
      readonly promise: string;
      readonly seed: string;
    } & RepairedDefects)
  | {
      readonly state: 'troubled';
      readonly kind: RunError['kind'];
      readonly error?: string;
      readonly seed?: string;
    }
  | NotRun
);

export type NotRun =
  | { readonly state: 'otherRelease'; readonly release: string }
  | {
      readonly state: 'unusable';
      readonly why: string;
      /** The file can't be read, is cut off, or no longer gives its recorded run. The campaign then can't pass. */
      readonly isDamaged?: true;
      /** The file's scenario no longer exists. Renaming the file to this path gives it to the campaign's scenario. */
      readonly adoptAs?: string;
      /** The file belongs to a test or to another kind of campaign, so this one just leaves it out. */
      readonly isForeign?: true;
    };

/** Whether an earlier campaign has saved the failure. A run that finds it again gets the file of that campaign. */
export const isEarlier = ({ file }: InFile, { remembered }: Pick<CampaignReport, 'remembered'>): boolean =>
  remembered.some((old) => old.state === 'failing' && old.file === file);

export const toTenths = (value: number): number => Math.round(value * 10) / 10;

export const runsPerSecond = (runs: number, seconds: number): number =>
  seconds > 0 ? toTenths(runs / seconds) : 0;
