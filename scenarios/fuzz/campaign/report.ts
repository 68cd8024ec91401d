/** What a campaign has found. The names of the fields are those of `zabsim fuzz --json`, so they never change. */
import type { Chain } from '../../../sim/trace/chain.ts';
import type { Meaning } from '../../../sim/catalogues/harm.ts';
import type { BrokenBy, PromiseResult } from '../../../sim/trace/result.ts';
import type { StrategyName } from '../strategies.ts';
import type { FailureGroup, NotJudgedRuns, RunError } from './campaign-totals.ts';
import type { CampaignLength } from './settings.ts';
import type { Attribution, RerunCounts, CampaignSubject } from './stored-fields.ts';
import type { Tested } from './tested.ts';
import type { Shard } from './shard.ts';
import type { RepairedDefects } from '../../explain/replay/judge-replay.ts';

export interface CampaignReport extends CampaignSubject {
  readonly version: string;
  /** The build of Zabsim. Missing in older reports, and if the shards of the campaign had several builds. */
  readonly build?: string;
  /** Only if the shards of the campaign had several builds. A report without a build counts as `older`. */
  readonly builds?: readonly string[];
  readonly seed: string;
  readonly profile: string;
  /** Present if the profile is meant for runs without faults, so that their absence leaves nothing untested. */
  readonly asksForNoFaults?: true;
  readonly strategy: StrategyName;
  /** The release that servers and clients ran, which is `repaired` if this and `around` are missing. */
  readonly release?: string;
  /** What the runs have tested. Only for a campaign that adds faults to a user's scenario. */
  readonly tested?: Tested;
  /** The number of merged shards. Only if their reports had notes, as those on real servers do. */
  readonly shards?: number | undefined;
  /** The length of the campaign, all shards together. */
  readonly asked: CampaignLength;
  /** The number of the only run that was made. */
  readonly only?: number;
  /** Missing if the whole campaign ran on one machine. */
  readonly shard?: Shard;
  /** Present if the runs were dealt to the shards in turn, one each. Only earlier builds dealt them otherwise. */
  readonly shardsTakeTurns?: true;
  /** Nothing has failed, but the campaign is red because no run has tested something that the user asked for. */
  readonly notShown?: true;
  /** The campaign is red only because it was strict, and Zabsim has a doubt or an advice. */
  readonly failsStrict?: true;
  readonly interrupted: boolean;
  /** Present if `--bail` has ended the campaign at a failure. */
  readonly bailed?: true;
  readonly runs: number;
  readonly seconds: number;
  readonly runsPerSecond: number;
  readonly events: number;
  readonly virtualMs: number;
  /** How often runs reached each named situation, including the situations that no run reached. */
  readonly coverage: Readonly<Record<string, number>>;
  readonly failures: readonly ReportedFailure[];
  /** Missing if every promise was judged in every run. */
  readonly notJudged?: NotJudgedRuns;
  /** The errors: runs without a verdict, because of a defect of Zabsim. */
  readonly troubles: readonly ReportedError[];
  /** The regressions: failure files of earlier campaigns, which were run again first. */
  readonly remembered: readonly Regression[];
}

interface InFile {
  /** The plan as a scenario file. Missing if the file could not be written. */
  readonly file?: string;
}

export type ReportedFailure = FailureGroup & InFile & DefectExplanation;
export type ReportedError = RunError & InFile;

/** Explains a failure: what its shrunk run means for users, and which known defects are responsible. */
export interface DefectExplanation extends Partial<Meaning> {
  /** Missing if the release has no known defects. */
  readonly brokenBy?: BrokenBy | undefined;
  /** The setting that waives the promise, as `forceSync=no` waives durability. */
  readonly givenUpBy?: NonNullable<PromiseResult['givenUpBy']>;
  /** Why the search for the defects has no result. */
  readonly unexplained?: string | undefined;
  /** The limit that has ended the shrinking early. Only `time` makes the file depend on the machine. */
  readonly shrinkingCut?: 'time' | 'work' | undefined;
  /** Only for servers in Java: the known defects that violate the same rule, and the folder with the logs and data. */
  readonly suspects?: readonly string[] | undefined;
  readonly folder?: string | undefined;
  /** Only with Java: whether the failed run was the same when a new JVM repeated it. */
  readonly repeatable?: boolean | undefined;
  /** Only for a user's scenario: the added faults of the shrunk run as sentences. */
  readonly faults?: readonly string[] | undefined;
  /** The lines of the evidence of the shrunk run. */
  readonly details?: readonly string[] | undefined;
  /** For a short report: `place` is the line of user code at which the shrunk run failed; `chain` has the causes. */
  readonly place?: string | undefined;
  readonly chain?: Chain | undefined;
  /** If the shrunk run breaks a step rule (a check of a single decision): the promises that the run breaks later. */
  readonly goesOnToBreak?: readonly string[] | undefined;
  /** Sentences of the checker on the likely cause, such as why a client hangs. Those of 0.5.0 also tell of events. */
  readonly clues?: readonly string[] | undefined;
  readonly excerpt?: readonly { readonly text: string; readonly rank: number }[] | undefined;
  /** The repeat token and the fingerprint of the saved run. Reports of 0.6.0 and earlier lack them. */
  readonly token?: string | undefined;
  readonly fingerprint?: string | undefined;
  /** The first line of the saved run's own report. Only if it does not follow from `harm` and `meaning`. */
  readonly headline?: string | undefined;
  /** Only if two builds are compared: how often each build failed when the shrunk scenario was rerun. */
  readonly trial?: RerunCounts | undefined;
  /** Set if this run executes the scenario that reproduces a fixed issue of ZooKeeper, or a variation of it. */
  readonly scenarioOf?: { readonly issue: string; readonly title: string } | undefined;
  /** The lines of the patch that ran before the failure, and an exception that a server logged before it. */
  readonly changedLines?: readonly string[] | undefined;
  readonly exception?: { readonly server: string; readonly stack: readonly string[] } | undefined;
}

/** A failure file of an earlier campaign, and what happened when it was run again. */
export type Regression = { readonly file: string } & (
  | (DefectExplanation &
      Attribution & {
        readonly state: 'failing';
        readonly promise: string;
        readonly evidence: readonly string[];
        readonly rule?: string;
        readonly shape: string;
        /** The seed that breaks the promise, if the recorded seed does not. */
        readonly seed?: string;
      })
  /** The plan keeps its promise with its own seed and with `otherSeeds` others, so the file was moved. */
  | {
      readonly state: 'fixed';
      readonly promise: string;
      readonly movedTo: string;
      readonly otherSeeds?: number;
    }
  /** No run has failed, but in no run did the recorded faults take effect. `idle` lists those that never did. */
  | { readonly state: 'notStruck'; readonly promise: string; readonly idle: readonly string[] }
  /**
   * The run passes on the repaired model, which lacks known defects. With this seed it still fails on the newest
   * real release of ZooKeeper.
   */
  | ({
      readonly state: 'repairedByDefault';
      readonly promise: string;
      readonly seed: string;
    } & RepairedDefects)
  /** The run gave no verdict, because of a defect of Zabsim. */
  | {
      readonly state: 'troubled';
      readonly kind: RunError['kind'];
      readonly error?: string;
      readonly seed?: string;
    }
  | NotRun
);

export type NotRun =
  /** The failure was found with another release than that of the campaign, so it was not run. */
  | { readonly state: 'otherRelease'; readonly release: string }
  /** The file cannot be read, or is not a failure file. This does not make the campaign fail. */
  | { readonly state: 'unusable'; readonly why: string };

/** Whether an earlier campaign has saved the failure. A run that finds it again gets the file of that campaign. */
export const isEarlier = ({ file }: InFile, { remembered }: Pick<CampaignReport, 'remembered'>): boolean =>
  remembered.some((old) => old.state === 'failing' && old.file === file);

export const toTenths = (value: number): number => Math.round(value * 10) / 10;

export const runsPerSecond = (runs: number, seconds: number): number =>
  seconds > 0 ? toTenths(runs / seconds) : 0;
