import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { BrokenBy } from '../../../sim/trace/result.ts';
import type { Code } from '../queue/messages.ts';
import type { JsonCheck } from './json-checks.ts';
import type { NotRun } from './report.ts';
import type { GivenSettings } from './settings.ts';
import type { Attribution, CampaignSubject, SubjectDraws, RerunCounts } from './stored-fields.ts';

export interface Judged extends Attribution {
  readonly trial?: RerunCounts | undefined;
  /** The defects with which the simulator fails in the shrunk scenario. */
  readonly brokenBy?: BrokenBy | undefined;
}

/** Answers each question of the engine that depends on what a campaign tests. */
export interface CampaignJudge {
  /** Such a failure is neither shrunk nor saved. */
  isExcused(failure: Attribution, subject: CampaignSubject): boolean;
  /** Whether it is certain by now that the failure fails the campaign. */
  fails(failure: Judged, subject: CampaignSubject): boolean;
  /** Whether the trial of another run with the same shape says nothing about this failure. */
  needsOwnTrial(failure: Attribution): boolean;
  /** The subject on which the file of this failure repeats it. */
  subjectWith(failure: Attribution, subject: CampaignSubject): CampaignSubject;

  /** Undefined if the plan of a failure file belongs to a campaign with these settings. */
  whyNotRun(plan: RunPlan, settings: GivenSettings): NotRun | undefined;
  /** Whether such a plan needs the code of a test, which the campaign does not have. */
  lacksCode(plan: RunPlan, subject: CampaignSubject): boolean;
  /** Whether such a plan must run with further seeds after this failure, because it may not be the recorded one. */
  mayHideAnother(failure: Attribution, subject: CampaignSubject): boolean;

  /** The subject with which a campaign goes on. Throws UsageError if it was started with another one. */
  resumed(started: CampaignSubject, given: CampaignSubject, isOfOtherBuild: boolean): CampaignSubject;
  /** Says why two shards are not of one campaign. */
  differenceOf(one: CampaignSubject, other: CampaignSubject): string | undefined;
  /** What the workers of a queue must have to make these runs. */
  codeOf(draws: SubjectDraws): Code;
  /** The subject in a report, with the sum of the notes of runs or shards. */
  summarize(subject: CampaignSubject, notes: readonly object[]): CampaignSubject;
  /** These check the stored notes of a run, and their sum in a report. */
  readonly areNotes: JsonCheck;
  readonly isSummary: JsonCheck;
}
