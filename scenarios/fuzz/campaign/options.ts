/** What a caller gives to `runCampaign`, and what the callbacks receive while the campaign runs. */
import type { RecordedScenario } from './stored-fields.ts';
import type { Attribution } from '../../stored/failures.ts';
import type { CampaignSettings } from '../../stored/journal.ts';
import type { CampaignReport } from '../../stored/report.ts';
import type { RunInputs } from '../../stored/token.ts';
import type { Guide } from './guide.ts';
import type { Files } from '../../io/node-files.ts';
import type { CannotWrite } from '../../io/whole-file.ts';
import type { QueueAddress } from '../queue/address.ts';
import type { QueueNotice } from '../queue/queue-server.ts';
import type { FileHeader } from './failure-files.ts';
import type { GivenSettings } from './settings.ts';
import type { CampaignSubject } from './stored-fields.ts';
import type { CampaignWorker, Draws, NumberedRun, WorkerLimits } from './worker-jobs.ts';
import type { CampaignJudge } from './judge.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { joinPath } from '../../io/files.ts';
import type { InputFiles } from '../../format/ensemble-reader.ts';

export interface CampaignOptions extends GivenSettings {
  /** Makes only the run with this number. */
  readonly only?: number | undefined;
  /** A one-off campaign has no journal and reruns no earlier failure files. With `only`, the default is true. */
  readonly isOneOff?: boolean;
  /** No batch starts after a run has failed, and only the failures of the first such run are shrunk and reported. */
  readonly bail?: boolean | undefined;
  /** The folder of the failure files. Runs without a verdict are saved beside it, in `troubles`. */
  readonly failures: string;
  /** The campaign reads and writes only the failure files in this subfolder. */
  readonly subfolder?: string;
  /** A further subfolder whose failure files are run again. */
  readonly formerSubfolder?: string | undefined;
  /** Only for a user's scenario, whose edits must not hide its failures. */
  readonly edits?: ScenarioEdits | undefined;
  /** The path of the journal, by default that of `journalPath`. A new campaign replaces that of an ended one. */
  readonly journal?: string | undefined;
  /** Continues the campaign of the journal. */
  readonly resume?: boolean | undefined;
  /** The number of workers on this machine, by default one for each core. */
  readonly jobs?: number | undefined;
  readonly limits: WorkerLimits;
  /** The time for shrinking one failure. By default the limit counts events, so it is equal on all machines. */
  readonly shrinkMs?: number | undefined;
  /** Lets the workers of a queue make the runs. The workers on this machine then only replay and shrink. */
  readonly queue?: QueueOptions | undefined;
  /** By default the disk. */
  readonly files?: Files;
  /** The file access for loading failure files. By default that is the disk, without a reader of deployments. */
  readonly inputFiles?: (() => Promise<InputFiles>) | undefined;
  /** By default each worker is a `ProcessWorker`. */
  readonly createWorker?: (limits: WorkerLimits) => CampaignWorker;
  /** Generates a run's plan in this process as the workers do, so that it can be saved if they could not do so. */
  readonly drawPlan?: (run: NumberedRun, failure: Attribution) => RunPlan | Promise<RunPlan>;
  /** Picks the parts of a failing plan that its repeat token must contain. By default that is the whole plan. */
  readonly inputsOf?: ((plan: RunPlan) => RunInputs) | undefined;
  /** Completes the report while the workers are still open. */
  readonly conclude?: (report: CampaignReport) => Promise<CampaignReport>;
  /** Creates a guide, which chooses runs by earlier outcomes. By default a run follows from the seed and its number. */
  readonly createGuide?: (draws: Draws) => Guide;
  readonly judge: CampaignJudge;
}

export interface ScenarioEdits {
  /** What a failure file records, so that a campaign knows it as its own after an edit. */
  readonly recorded: RecordedScenario;
  /** Other folders in which a campaign around this scenario may have been started. */
  readonly bases: readonly string[];
  /** Whose failure it is. `base` is the folder in which its campaign was started. An orphan's scenario is gone. */
  readonly ownerOf: (failed: RunPlan, base: string) => 'own' | 'foreign' | 'orphan';
  /** Whether the text of a damaged file names this scenario. */
  readonly isNamedIn: (text: string, base: string) => boolean;
  /** Today's scenario with the added faults of a failure file, or why they no longer fit. */
  readonly today: (failed: RunPlan) => RunPlan | string;
}

export const isOneOff = (options: CampaignOptions): boolean => options.isOneOff ?? options.only !== undefined;

export const failuresFolder = ({
  failures,
  subfolder = '',
}: Pick<CampaignOptions, 'failures' | 'subfolder'>): string => joinPath(failures, subfolder);

export interface QueueOptions {
  readonly address: QueueAddress;
  /** The campaign gives up if no result has come for this time. */
  readonly timeoutMs: number;
}

export interface CampaignCallbacks {
  /** Chooses the seed of a new campaign whose options have none. By default the seed is random. */
  readonly chooseSeed?: () => string;
  /**
   * Called when the options have been accepted and the queue has answered, before the campaign writes its first file.
   * If the callback throws, the campaign does not start.
   */
  readonly onStart?: (settings: CampaignSettings) => void;
  /** Called about ten times a second. */
  readonly onProgress?: (progress: CampaignProgress) => void;
  readonly onNotice?: (notice: CampaignNotice) => void;
  /** Without this callback, the comment at the top of a saved run has only the hash of the file. */
  readonly fileHeader?: FileHeader;
}

export type CampaignProgress =
  /** The plan of this name, from a failure file, is running with this seed. `left` files come after it. */
  | { readonly phase: 'regressions'; readonly name: string; readonly seed: string; readonly left: number }
  | {
      readonly phase: 'runs';
      /** The length of the campaign. For a shard, only its own runs are counted. */
      readonly planned: CampaignSettings['length'];
      readonly runs: number;
      readonly runsPerSecond: number;
      readonly failures: number;
      /** The number of failures that workers are shrinking now. */
      readonly shrinking: number;
      readonly errors: number;
    };

/** An event that a user may want to know of before the report. The campaign goes on after each of them. */
export type CampaignNotice =
  /** Another build has written the journal. The `discarded` runs are made again. */
  | {
      readonly kind: 'otherBuild';
      readonly journal: string;
      readonly writer: Pick<CampaignSettings, 'version' | 'build'>;
      readonly kept: number;
      readonly discarded: number;
    }
  /** A running campaign writes the default journal, so this campaign writes another one. */
  | { readonly kind: 'otherJournal'; readonly journal: string }
  /** The journal does not record the rest of the campaign. */
  | { readonly kind: 'journalFailed'; readonly error: CannotWrite }
  /** A new failure has been written to its file. */
  | ({
      readonly kind: 'failureSaved';
      readonly promise: string;
      readonly seed: string;
      readonly file: string;
      readonly token?: string | undefined;
    } & CampaignSubject)
  | { readonly kind: 'runNotSaved'; readonly seed: string; readonly error: Error }
  | QueueNotice;
