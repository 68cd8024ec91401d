/** Repeats the runs of a procedure on real servers. */
import { inLockstep, isOtherKey, pairsIn } from '../../../../protocol/other-lines.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import {
  hasSasl,
  hasTls,
  type Lines,
  lockstepSettingsOf,
} from '../../../../sim/addons/java/plan/real-settings.ts';
import { USUAL_CPU } from '../../../../sim/model/plan/plan-defaults.ts';
import { inRoundFolder } from '../../java/servers/round-folder.ts';
import { makeRound } from '../../java/servers/rounds.ts';
import { checkRealPlan, type RoundsControl } from '../../java/downtime/real-rows.ts';
import type { Change } from './change.ts';
import { byLeader, type ProcedureRun, fixedPlan, isLasting, runProcedure, worstOf } from './procedure-run.ts';
import type { Rehearsal, Tried } from './rehearsal.ts';
import { review } from './review.ts';

/** A zoo.cfg does not tell the names in its certificates, or its mechanism. Unless the user does, each is tried. */
export function credentialsToTry({ before, after, lockstep }: Change): readonly string[] {
  if (lockstep === undefined) return [''];
  const isOpen = (fact: string, has: (lines: Lines) => boolean): boolean =>
    !pairsIn(lockstep.credentials).has(fact) &&
    [before, after].some(({ ensemble }) => has(pairsIn(ensemble.otherLines)));
  const mechanism = isOpen('mechanism', hasSasl) ? 'mechanism=DIGEST-MD5' : '';
  const names = isOpen('names', hasTls) ? ['names=hosts,addresses', 'names=hosts'] : [''];
  return names.map((name) => [lockstep.credentials, mechanism, name].filter(Boolean).join(' '));
}

/** The keys of the files that no real server gets. `LockstepSettings` decides on those that some runs pass on. */
export function droppedKeys({ before, after }: Change): readonly string[] {
  const keys = [...before.files, ...after.files].flatMap(({ lines, flags, version }) =>
    [...lines.keys(), ...flags.keys()]
      .map((name) => name.replace(/^zookeeper\./, ''))
      .filter((key) => !isOtherKey(key) && inLockstep(key, '', version) === 'withheld'),
  );
  return [...new Set(keys)];
}

/** If the signal aborts, this returns the rounds that have ended. Rejects with UsageError or RealServersError. */
export async function withRealRuns(
  change: Change,
  tried: Tried,
  rounds: number,
  control: RoundsControl,
): Promise<Tried> {
  const worst = byLeader(tried.runs).flatMap(([, runs]) => worstOf(runs) ?? []);
  const cases = worst.flatMap((run) =>
    Array.from({ length: rounds }, (_, index) => ({ run, number: index + 1 })),
  );
  const real: ProcedureRun[] = [];
  for (const credentials of credentialsToTry(change))
    for (const { run, number } of cases) {
      const round = { credentials, number, position: real.length + 1 };
      const made = await realRun(change, run, round, control).catch((error: unknown) => {
        if (!control.signal.aborted) throw error;
      });
      if (made === undefined) return { ...tried, real };
      // The old ensemble runs in production, so credentials with which it does not start are not the user's.
      if (credentials !== '' && made.leader === undefined) break;
      real.push(made);
      // Servers that refuse each other do so under any leader, and such runs are long.
      if (credentials !== '' && made.troubles.some(isLasting)) break;
    }
  return { ...tried, real };
}

/** The review counts on real servers. It stands only if they have had every line, under every leader. */
export function withRealProcedure(rehearsal: Rehearsal, given: Tried): Rehearsal {
  const { runs, real = [] } = given;
  const sets = [...groupBy(real, ({ plan }) => plan.ensemble.credentials).values()];
  const isWhole =
    sets.length > 0 &&
    real.every(({ plan }) => lockstepSettingsOf(plan).summary.withheld.length === 0) &&
    (sets.every((set) => byLeader(set).length === byLeader(runs).length) ||
      real.some(({ troubles }) => troubles.length > 0));
  return { ...rehearsal, given, ...(!isWhole && review({ ...rehearsal.change, lockstep: undefined })) };
}

interface Round {
  readonly credentials: string;
  readonly number: number;
  /** Its place among all rounds of the procedure. */
  readonly position: number;
}

async function realRun(
  change: Change,
  simulated: ProcedureRun,
  { credentials, number, position }: Round,
  { servers, signal, onProgress }: RoundsControl,
): Promise<ProcedureRun> {
  const fixed = fixedPlan(simulated);
  // The new file may state an old default in order to keep it, which is no difference for the simulator.
  const statedSettings = [change.before, change.after].flatMap(({ files }) => files[0].statedSettings);
  const run = {
    scenario: fixed.name,
    // Real servers run on this machine, without the containers' CPU limit.
    plan: { ...fixed, statedSettings, cpu: USUAL_CPU, ensemble: { ...fixed.ensemble, credentials } },
    seed: simulated.seed,
  };
  checkRealPlan(run.plan, servers);
  const { plan } = await inRoundFolder(run.scenario, signal, (folder) =>
    makeRound(run, servers, { number, signal, folder, onProgress: (atMs) => onProgress(position, atMs) }),
  );
  return runProcedure(change, { ...simulated, plan }, { signal });
}
