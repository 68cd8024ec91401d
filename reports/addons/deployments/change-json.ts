/** The JSON of `zabsim downtime --to`. A time that did not end is null. */
import {
  byLeader,
  type ProcedureRun,
  figuresOf,
  worstOf,
} from '../../../scenarios/addons/deployments/change/procedure-run.ts';
import { newWarnings } from '../../../scenarios/addons/deployments/change/new-warnings.ts';
import { allRuns, type Tried } from '../../../scenarios/addons/deployments/change/rehearsal.ts';
import { namesOfStopped } from '../../../scenarios/addons/deployments/change/platform/stops.ts';
import { linesToState } from '../../../scenarios/addons/deployments/change/to-state.ts';
import { votersOf } from '../../../scenarios/addons/deployments/change/procedures.ts';
import { namesIn, stepText } from './change-procedures.ts';
import { type ChangeReport, gapsOf, reasonsOf } from './change-text.ts';

/**
 * Scripts read `given` of each safe answer. A change that stops no server has no runs, so its procedure has no steps,
 * and all its figures are 0.
 */
function givenIn({ given, isIdle }: ChangeReport): Tried | undefined {
  if (!isIdle) return given.runs.length > 0 ? given : undefined;
  return { ...given, procedure: { ...given.procedure, steps: [] } };
}

/** One line of JSON. */
export function changeJson(report: ChangeReport): string {
  const { passes: _passes, ...answer } = report.answer;
  const { change, offered, rejected, mistakes, hurdles } = report;
  const given = givenIn(report);
  const nameOf = namesIn(change);
  const leadersJson = (runs: readonly ProcedureRun[]): object[] =>
    byLeader(runs).map(([sid, own]) => ({
      leader: nameOf(sid),
      runs: own.length,
      worstSeed: worstOf(own)?.seed,
      credentials: worstOf(own)?.plan.ensemble.credentials,
      ...figuresOf(own),
    }));
  const procedureJson = (tried: Tried): object => ({
    id: tried.procedure.id,
    steps: tried.procedure.steps.map((step) => ({
      does: step.does,
      servers: step.servers.map(nameOf),
      voters: votersOf(step.config).map(nameOf),
      text: stepText(step, change),
    })),
    ...figuresOf(allRuns(tried)),
    leaders: leadersJson(tried.runs),
    real: tried.real && leadersJson(tried.real),
  });
  return `${JSON.stringify({
    file: change.before.path,
    to: change.after.path,
    release: change.before.release,
    toRelease: change.after.release,
    realRelease: report.realRelease,
    seeds: report.seeds.text,
    ...answer,
    stops: change.after.deployment && namesOfStopped(change),
    toState: linesToState(report),
    errors: [...mistakes, ...hurdles],
    errorLosesWrites: report.losesWrites || undefined,
    newWarnings: newWarnings(change),
    reasons: reasonsOf(report),
    defect: report.defect,
    sideEffects: report.sideEffects,
    notRehearsed: gapsOf(report),
    given: given && procedureJson(given),
    offered: offered && procedureJson(offered),
    rejected: rejected.map(procedureJson),
  })}\n`;
}
