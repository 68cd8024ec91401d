/** The workers of a campaign on a patch. */
import { defined } from '../../../protocol/assert.ts';
import { Cache } from '../../../sim/jvm/cache.ts';
import { changesBetween } from '../../../sim/jvm/changes.ts';
import type { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import type { ChangedLine } from '../../../sim/jvm/changed-lines.ts';
import type { Side, Trial } from '../../fuzz/campaign/judge.ts';
import type { CampaignOptions } from '../../fuzz/campaign/options.ts';
import { ProcessWorker, type Violated } from '../../fuzz/campaign/process-worker.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import type { ExplainedFailure, ExplainJob, PlannedRun, ShrinkJob } from '../../fuzz/campaign/worker-jobs.ts';
import { standingOf } from '../real-servers/standing.ts';
import { defectBehind } from './evidence.ts';
import { PatchGuide } from './guide.ts';
import { chosenRun } from './choice.ts';
import { makeTrial } from './trial.ts';

export interface PatchSetup {
  readonly builds: Readonly<Record<Side, LockstepHost['classes']>>;
  readonly changes: readonly ChangedLine[];
  readonly folder: string;
}

/** Below org/apache/zookeeper, these belong to the client library and to commands. No run can reach them. */
const NOT_OF_SERVERS = [
  '(?:admin|cli|client|version)/',
  '(?:Client|JLine|SaslClient|ServerAdminClient|Transaction|WatchDeregistration|ZKWatchManager|ZooKeeper)',
  'server/(?:LogFormatter|Snapshot(?:Comparer|Formatter|RecursiveSummary)|persistence/TxnLogToolkit)',
];
export const SERVER_CLASSES = new RegExp(
  `^org/apache/(?:jute/(?!compiler/)|zookeeper/(?!${NOT_OF_SERVERS.join('|')})).*`,
);

/** Compares the two builds. The patched one gets probes at its changed lines. */
export async function preparePatch(
  patch: LockstepHost,
  baseline: LockstepHost,
  signal: AbortSignal,
): Promise<PatchSetup> {
  const { classes, folder } = patch.forWorkers;
  const programs = [withoutHooks(patch), withoutHooks(baseline)] as const;
  const found = await changesBetween(
    programs,
    { ...classes, cache: new Cache(folder), preferred: SERVER_CLASSES },
    signal,
  );
  const releases = classes.releases.map((one, at) => (at === 0 ? { ...one, folder: found.folder } : one));
  return {
    builds: { patch: { ...classes, releases }, baseline: baseline.classes },
    changes: found.lines,
    folder,
  };
}

function withoutHooks({ classes }: LockstepHost) {
  const program = defined(classes.releases[0], 'the release of the ensemble');
  return { ...program, classPath: program.classPath.slice(1) };
}

/** Node cannot start the sources, so they use the workers of the last build. */
const BUILT = import.meta.url.endsWith('.ts') ? '../../../dist/scenarios/apps/patch' : '.';

export const patchWorkers = (
  setup: PatchSetup,
  hosts: Readonly<Record<Side, LockstepHost>>,
): Partial<CampaignOptions> => ({
  createWorker: (limits) =>
    new PatchWorker(limits, undefined, new URL(`${BUILT}/worker-process.js`, import.meta.url), setup),
  createGuide: (draws) => new PatchGuide(draws),
  drawPlan: (run, failure) => hosts[sideOf(failure)].attach(chosenRun(run).plan),
});

export const sideOf = ({ origin }: Pick<ShrinkJob, 'origin'>): Side =>
  origin === 'baseline' ? origin : 'patch';

/** Each run of a trial is a job, so it has the time limit for itself. */
class PatchWorker extends ProcessWorker {
  /** The whole run has the trial, so the time for shrinking decides nothing. Only a new failure is worth that time. */
  override async shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation> {
    const isNew = (trial: Trial): boolean => standingOf({ origin: sideOf(job), trial }) === 'new';
    const whole = chosenRun(job);
    const trial = await this.#trial(whole, job);
    const unshrunk = async () => ({ ...(await this.shrinkAlone({ ...job, timeMs: 0 })), trial });
    if (!isNew(trial)) return unshrunk();
    const shrunk = await this.shrinkAlone(job);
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
      const variant = number > 0 && number % 3 === 0 ? { seed: String(number) } : { seed, round: number + 1 };
      const job = { kind: 'replay', plan, origin, until: failure.promise, ...variant } as const;
      const { kind, broken } = await this.runPlan(job);
      if (kind !== 'kept' && kind !== 'broken') return 'unknown';
      if (broken.some(({ shape }) => shape === failure.shape)) return 'fails';
      return broken.some(({ rule }) => rule === failure.rule) ? 'otherwise' : 'passes';
    });
  }
}
