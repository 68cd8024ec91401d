/** What an add-on gives to `fuzz`, `merge` and `worker`, as further options. */
import type { CampaignJudge } from '../../../scenarios/fuzz/campaign/judge.ts';
import type { CampaignOptions } from '../../../scenarios/fuzz/campaign/options.ts';
import type { NumberedRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import type { JavaClients } from '../../../sim/model/plan/java-clients.ts';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';
import type { JvmHost } from '../../../sim/run/repeat.ts';
import type { RunRequest } from '../../page/run-request.ts';
import type { ShownCampaign } from '../../text/campaign/shown-campaign.ts';

export interface AddonOptions {
  readonly addon?: CampaignAddon | undefined;
  /** The classes of `--class-path`. */
  readonly java?: JavaClients & ForWorkers;
  /** The real servers in lockstep. */
  readonly builds?: CampaignServers | undefined;
}

/** Judges and shows campaigns on the servers of an add-on. That needs no running server. */
export interface CampaignAddon {
  readonly judge: CampaignJudge;
  readonly withParts: (report: CampaignReport) => ShownCampaign;
}

interface ForWorkers {
  /** Plain data from which the add-on starts an equal JVM in a worker process. */
  readonly forWorkers: object;
}

export type ShownRun = PlannedRun & { readonly scenario: string };

/** The servers that an add-on has opened for a campaign. */
export interface CampaignServers {
  readonly host: JvmHost & ForWorkers;
  /** The settings and the workers of a campaign on these servers. */
  readonly campaign: Partial<CampaignOptions>;
  /** Generates the run with this number again, so that the HTML report can show it. */
  draw(run: NumberedRun): PlannedRun;
  /** Makes a run, and returns its recording for the page, because a browser has no JVM. */
  record(run: ShownRun, isOfBaseline: boolean, signal: AbortSignal): Promise<RunRequest>;
  /** Ends the JVMs. The next run starts a new JVM. */
  close(): void;
}
