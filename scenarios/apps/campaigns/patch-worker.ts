import type { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import type { CampaignOptions } from '../../fuzz/campaign/options.ts';
import type { Violated } from '../../fuzz/campaign/process-worker.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import type { Side, Trial } from '../../fuzz/campaign/stored-fields.ts';
import type { ExplainedFailure, ExplainJob, PlannedRun, ShrinkJob } from '../../fuzz/campaign/worker-jobs.ts';
import { chosenRun } from '../patch/choice.ts';
import { defectBehind } from '../patch/evidence.ts';
import { PatchGuide } from '../patch/guide.ts';
import type { PatchSetup } from '../patch/prepare.ts';
import { makeTrial, sideOf } from '../patch/trial.ts';
import { standingOf } from '../real-servers/standing.ts';
import type { TryJob } from './tasks.ts';
import { KindWorker } from './worker.ts';

export const patchWorkers = (
  setup: PatchSetup,
  hosts: Readonly<Record<Side, LockstepHost>>,
): Partial<CampaignOptions> => ({
  createWorker: (limits) => new PatchWorker(limits, { patch: setup }),
  createGuide: (draws) => new PatchGuide(draws),
  drawPlan: (run, failure) => hosts[sideOf(failure)].attach(chosenRun(run).plan),
});

/** Adds the trials. Each of their runs is a job, so it has the time limit for itself. */
class PatchWorker extends KindWorker {
  /** The whole run has the trial, so the time for shrinking decides nothing. Only a new failure is worth that time. */
  override async shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation> {
    const isNew = (trial: Trial): boolean => standingOf({ origin: sideOf(job), trial }) === 'new';
    const whole = chosenRun(job);
    const trial = await this.#trial(whole, job);
    const unshrunk = async () => ({ ...(await this.shrinkAlone({ ...job, timeMs: 0 })), trial });
    if (!isNew(trial)) return unshrunk();
    const reply = await this.shrinkAlone(job);
    const shrunk = reply && 'plan' in reply ? reply : undefined;
    const small = { ...whole, plan: shrunk?.plan ?? whole.plan };
    // Shrinking may have led to a defect of both builds, and the next campaign would then excuse the file.
    const again = shrunk?.keepsShape === true && (await this.#trial(small, job));
    const scenarioOf = defectBehind(job);
    return again && isNew(again)
      ? { ...shrunk, scenarioOf, trial: again, ...(await super.explain(small, job)) }
      : { ...(await unshrunk()), scenarioOf, ...(await super.explain(whole, job)) };
  }

  /** Explains the failure of an earlier campaign. */
  protected override async explain(run: ExplainJob['run'], failure: Violated): Promise<DefectExplanation> {
    if (failure.origin !== 'patch' || !('plan' in run)) return {};
    return { ...(await super.explain(run, failure)), trial: await this.#trial(run, failure) };
  }

  /**
   * Most tries are further rounds, which keep the targets of faults and so repeat a failure more often. Each third has
   * another seed, with which the other build may find its own way to the failure.
   */
  #trial({ plan, seed }: PlannedRun, failure: Violated): Promise<Trial> {
    return makeTrial(sideOf(failure), async (origin, number) => {
      const variant =
        number > 0 && number % 3 === 0 ? { seed: String(number), round: 1 } : { seed, round: number + 1 };
      const job: TryJob = { kind: 'replay', plan, origin, until: failure.promise, ...variant };
      const { kind, broken } = await this.runPlan(job);
      if (kind !== 'kept' && kind !== 'broken') return 'unknown';
      if (broken.some(({ shape }) => shape === failure.shape)) return 'fails';
      return broken.some(({ rule }) => rule === failure.rule) ? 'otherwise' : 'passes';
    });
  }
}
