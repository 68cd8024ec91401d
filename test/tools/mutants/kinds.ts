/** Measures which kinds of run a campaign needs: it removes the kind that first finds a mutant, and goes on. */
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { RUN_KINDS, type RunKind } from '../../../scenarios/fuzz/generator/run-kinds.ts';
import { drawRunSpec } from '../../../scenarios/fuzz/generator/run-spec.ts';
import { DEFAULT_STRATEGY } from '../../../scenarios/fuzz/strategies.ts';
import type { MutantCampaign, MutantRunner } from './runner.ts';
import { NO_MUTANT } from './switch.ts';

export interface Find {
  readonly index: number;
  readonly kind: RunKind;
}

/** The kind of each of the first runs of a campaign. */
export const kindsOf = ({ profile, seed }: MutantCampaign, runs: number): readonly RunKind[] =>
  Array.from(
    { length: runs },
    (_, index) => drawRunSpec(PROFILE[profile], DEFAULT_STRATEGY, seed, index).draft.schedule.kind,
  );

/** The first run that finds the mutant, and then the first one of another kind. With only one, it needs that kind. */
export async function findsOf(run: MutantRunner, mutant: number, kinds: readonly RunKind[]): Promise<Find[]> {
  const finds: Find[] = [];
  const fails = async (index: number, active: number): Promise<boolean> =>
    (await run({ index, mutant: active, wants: 'failures' })).failures.length > 0;
  for (const [index, kind] of kinds.entries()) {
    if (kind === finds[0]?.kind || !(await fails(index, mutant)) || (await fails(index, NO_MUTANT))) continue;
    if (finds.push({ index, kind }) === 2) break;
  }
  return finds;
}

export const findsLine = (name: string, finds: readonly Find[]): string =>
  `${name}: ${finds.map(({ index, kind }) => `${kind} in run ${index}`).join(', ') || 'survived'}`;

export const needLines = (all: readonly (readonly Find[])[]): readonly string[] =>
  RUN_KINDS.map((kind) => {
    const first = all.filter(([one]) => one?.kind === kind);
    const missed = first.filter((finds) => finds.length === 1);
    return `${kind.padEnd(10)} finds ${first.length} first; without it, ${missed.length} are missed`;
  });
