/** The JSON of `history --real`. */
import type { KnownDefect } from '../../../scenarios/history/known-defect.ts';
import type { Round } from '../../../scenarios/addons/java/servers/rounds.ts';
import { breaks } from './text/round-findings.ts';
import { arrayJson } from '../../formats/command-json.ts';

/** An array with one object, or with none if no round has ended. */
export function realDefectJson({ id, promise, versions }: KnownDefect, rounds: readonly Round[]): string {
  const last = rounds.at(-1);
  if (last === undefined) return arrayJson([]);
  const real = {
    release: last.release,
    agrees: last.simulated.length === 0 ? undefined : rounds.every(({ agrees }) => agrees),
    differences: rounds.flatMap(({ number, differences }) =>
      differences.map((one) => ({ ...one, round: number })),
    ),
    simulatedRelease: last.simulatedRelease,
    hasDefect: versions.includes(last.simulatedRelease),
    rounds: rounds.length,
    redRounds: rounds.filter(({ observed }) => breaks(observed, promise)).length,
    seeds: last.simulated.length,
    redSeeds: last.simulated.filter((run) => breaks(run, promise)).length,
    folders: rounds.flatMap(({ folder }) => folder ?? []),
  };
  return arrayJson([{ id, promise, red: real.redRounds === real.rounds, real }]);
}
