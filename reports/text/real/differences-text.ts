/** Where the runs of a campaign in lockstep differ from the simulator. */
import type { RealReport } from '../../../scenarios/fuzz/campaign/real-settings.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import type { TextStyle } from '../colours.ts';
import { hanging, wrap } from '../display-width.ts';
import { reproduceCommand } from '../reproduce.ts';
import { differenceText, realServersText } from './words.ts';

/** More runs are only counted. */
const MOST_RUNS = 3;

/** Chance may explain a difference that a second round has not shown, so only `--verbose` lists those. */
export function differencesLines(
  real: RealReport,
  runs: number,
  { columns, palette, verbose = false }: TextStyle,
): string[] {
  const { servers, differences } = real;
  const runsOf = (all: RealReport['differences']): readonly number[] => [
    ...new Set(all.map(({ index }) => index)),
  ];
  const stable = differences.filter((one) => one.stable);
  const listed = verbose
    ? runsOf(differences)
    : runsOf([...stable.filter(({ kind }) => kind === 'promise'), ...stable]).slice(0, MOST_RUNS);
  const summary =
    differences.length === 0
      ? 'no run differed from the simulator.'
      : `${grouped(runsOf(differences).length)} of ${counted(runs, 'run')} differed from the simulator, ${grouped(runsOf(stable).length)} of them in each of several rounds.`;
  return [
    ...wrap(`${realServersText({ release: servers.zookeeper })} on Java ${servers.jdk}: ${summary}`, columns),
    ...listed.flatMap((index) => {
      const own = differences.filter((one) => one.index === index);
      const command = own[0] && reproduceCommand({ scenario: own[0].file, seed: own[0].seed, real });
      return [
        ...hanging(`  run ${index}: `, own.map(differenceText).join('; '), columns),
        `    ${palette.strong(command ?? '')}`,
      ];
    }),
  ];
}
