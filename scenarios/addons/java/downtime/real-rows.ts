/** Repeats the rows of a table on real servers. */
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { type RealRefusal, realRefusals } from '../../../../sim/addons/java/plan/real-refusals.ts';
import { UsageError } from '../../../io/errors.ts';
import type { Seeds } from '../../../io/seeds.ts';
import { inRoundFolder } from '../servers/round-folder.ts';
import { makeRound } from '../servers/rounds.ts';
import { isInLockstep, type RealServers, releasesAtHand } from '../servers/servers.ts';
import { isOfDisk } from '../../../downtime/failures.ts';
import { figuresOf, type Sample, sampleOf } from '../../../downtime/measure.ts';
import type { Setup } from '../../../downtime/plans.ts';
import type { Row } from '../../../downtime/table.ts';

export interface RoundsControl {
  readonly servers: RealServers;
  readonly signal: AbortSignal;
  readonly onProgress: (round: number, atMs: number) => void;
}

const refusalOf = (plan: RunPlan, servers: RealServers): RealRefusal | undefined =>
  realRefusals(plan, releasesAtHand(servers), isInLockstep(servers))[0];

/** Throws UsageError if real servers cannot carry out the plan. */
export function checkRealPlan(plan: RunPlan, servers: RealServers): void {
  const refusal = refusalOf(plan, servers);
  if (refusal !== undefined) throw new UsageError(`refused with --real. ${refusal.reason}`);
}

/** The rounds take the seeds in turn. Rejects with the reason of the signal, or with RealServersError. */
export async function withRealRounds(
  setup: Setup,
  row: Row,
  { seeds, rounds }: { readonly seeds: Seeds; readonly rounds: number },
  { servers, signal, onProgress }: RoundsControl,
): Promise<Row> {
  // In real time, servers keep their addresses. So these rows are only simulated, whichever JDK is at hand.
  if (row.plan.dns !== undefined) return row;
  // These rows can be too long for a round in real time, which must not cost the user the other rows.
  if (isOfDisk(row.failure) && refusalOf(row.plan, servers) !== undefined) return row;
  checkRealPlan(row.plan, servers);
  const samples: Sample[] = [];
  for (let round = 0; round < rounds; round++) {
    const seed = seeds.at(round % seeds.count);
    const { name } = row.plan;
    const options = {
      number: 1 + Math.floor(round / seeds.count),
      signal,
      onProgress: (atMs: number) => onProgress(round + 1, atMs),
    };
    const { plan, observed } = await inRoundFolder(name, signal, (folder) =>
      makeRound({ scenario: name, plan: row.plan, seed }, servers, { ...options, folder }),
    );
    samples.push(sampleOf(setup, row.failure, plan, observed.result));
  }
  return { ...row, real: figuresOf(samples) };
}
