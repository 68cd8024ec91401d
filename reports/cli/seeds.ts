/** Decides which seeds a command uses: those of its options, the environment or a failure file, or a random one. */
import { defined } from '../../protocol/assert.ts';
import { oneSeed, type Seeds } from '../../scenarios/io/seeds.ts';
import type { PlanSource } from '../../scenarios/load/sources.ts';
import type { CommandLineDeps, Terminal } from './deps.ts';

export interface SeedOptions {
  readonly seed?: string | undefined;
  readonly seeds?: Seeds;
}

/** An empty ZABSIM_SEED counts as none, because scripts cannot always unset a variable. */
export function givenSeed({ seed }: SeedOptions, { env }: Pick<Terminal, 'env'>): string | undefined {
  if (seed !== undefined) return seed;
  return env.ZABSIM_SEED === '' ? undefined : env.ZABSIM_SEED;
}

/** A failure file is run with the seed that it recorded, unless --seed or --seeds is given. */
export function seedsFor(
  sources: readonly PlanSource[],
  options: SeedOptions,
  deps: CommandLineDeps,
): (source: PlanSource) => Seeds {
  const isGiven = options.seed !== undefined || options.seeds !== undefined;
  const recordedSeed = ({ recorded }: PlanSource): string | undefined =>
    isGiven ? undefined : recorded?.seed;
  const needsSeed = sources.some((source) => recordedSeed(source) === undefined);
  const seeds = needsSeed ? chooseSeeds(options, deps) : undefined;
  return (source) => {
    const seed = recordedSeed(source);
    return seed === undefined ? defined(seeds, 'seeds') : oneSeed(seed);
  };
}

/** Whether Zabsim has drawn the seed of this source, because neither the user nor a failure file has given one. */
export const isSeedDrawn = ({ recorded }: PlanSource, options: SeedOptions, deps: CommandLineDeps): boolean =>
  (options.seeds ?? givenSeed(options, deps) ?? recorded?.seed) === undefined;

/** Draws a seed if none is given, and prints it at once, so that it is known even if something goes wrong later. */
export function chooseSeeds(options: SeedOptions, deps: CommandLineDeps): Seeds {
  if (options.seeds !== undefined) return options.seeds;
  const given = givenSeed(options, deps);
  if (given !== undefined) return oneSeed(given);
  const seed = deps.drawSeed();
  deps.stderr.write(`seed ${seed} (random; give --seed ${seed} to run it again)\n`);
  return oneSeed(seed);
}
