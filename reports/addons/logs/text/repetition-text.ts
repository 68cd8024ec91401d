import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { counted, duration, listed } from '../../../../sim/kernel/numbers.ts';
import { causeLines } from '../../../text/history/broken-by-text.ts';
import type { TextStyle } from '../../../text/layout/colours.ts';
import { printable, wrap } from '../../../text/layout/display-width.ts';
import { repeatCommand } from '../../../text/run/reproduce.ts';
import { tableLines } from '../../../text/layout/table.ts';
import {
  type RepetitionFigures,
  type Repeated,
  type Repetition,
  RISKS,
} from '../../../../scenarios/addons/logs/repeat/repetition.ts';
import { DEFAULT_SCENARIO_FILE } from '../../../../scenarios/addons/logs/repeat/plan.ts';
import type { RepetitionProgress } from '../../../../scenarios/addons/logs/repeat/repeat.ts';

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

export function repetitionProgressText(progress: RepetitionProgress): string {
  if (progress.step === 'defects')
    return `seed ${progress.seed} broke a promise; runs without known defects: ${progress.run}`;
  const label = progress.whatIf === undefined ? 'repeating the outage' : `with ${printable(progress.whatIf)}`;
  return `${label}: run ${progress.run} of ${progress.of}`;
}

/** The command that shows one run of a repetition. `saved` is the path of the scenario, if it was saved. */
export const repetitionCommand = (saved: string | undefined, seed: string): string =>
  repeatCommand('run', { scenario: saved ?? DEFAULT_SCENARIO_FILE, seed });

/** `clock` writes a time of day as the rest of the report does. */
export function repetitionLines(
  repetition: Repetition,
  saved: string | undefined,
  style: TextStyle,
  clock: (at: number) => string,
): string[] {
  const { palette, columns } = style;
  if (!repetition.repeated) {
    const file =
      saved === undefined
        ? ''
        : ` ${saved} has only the servers, settings and clients; add a timeline to it.`;
    return wrap(printable(`Zabsim cannot repeat this: ${repetition.reason}.${file}`), columns);
  }
  const { from, seeds, otherOutages, assumptions, matchesLogs, leftOut } = repetition;
  const wrapped = (text: string): string[] => wrap(text, columns - 2);
  const [head = '', ...rows] = tableLines(rowsOf(repetition), columns - 2);
  return [
    palette.strong(
      `The same faults in the simulator, from ${clock(from)} on, with ${counted(seeds, 'seed')}`,
    ),
    ...indented([
      palette.faint(head),
      ...rows,
      ...(matchesLogs ? [] : wrapped(DIFFERS).map((line) => palette.warning(line))),
      ...(leftOut.length === 0 ? [] : wrapped(`The scenario lacks ${listed(leftOut)}.`)),
      ...(otherOutages === 0
        ? []
        : wrapped(`Not repeated: ${counted(otherOutages, 'other outage')} in these logs.`)),
      ...(assumptions.length === 0 ? [] : wrapped(`The scenario has ${listed(assumptions)}.`)),
      ...(saved === undefined ? [] : [`Saved: ${printable(repetitionCommand(saved, '1'))}`]),
    ]),
    '',
    palette.strong('Could we have lost data?'),
    ...indented([
      ...wrapped(lossText(repetition)),
      ...(matchesLogs
        ? [...otherPromises(repetition).flatMap(wrapped), ...exampleLines(repetition, saved, columns - 2)]
        : []),
    ]),
  ];
}

const DIFFERS = 'The repetition differs from the logs: the scenario lacks something that happened.';

function rowsOf({ loggedSeconds, isCutOff, asItWas, whatIf, seeds }: Repeated): string[][] {
  const length = (seconds: number): string => (seconds === 0 ? '0 s' : duration(seconds * 1000));
  const row = (
    label: string,
    { seconds, unfinished, sessionsExpired: { least, most }, atRisk }: RepetitionFigures,
  ): string[] => [
    label,
    `${length(seconds.median)} (${length(seconds.least)} to ${length(seconds.most)}${unfinished > 0 ? ' or more' : ''})`,
    least === most ? String(most) : `${least} to ${most}`,
    `${atRisk} of ${seeds}`,
  ];
  return [
    ['', 'no writes: median (range)', 'expired sessions', 'runs that risk data'],
    ['in the logs', `${length(loggedSeconds)}${isCutOff ? ' or more' : ''}`, '', ''],
    row('repeated', asItWas),
    ...whatIf.map((outcome) => row(`with ${outcome.change}`, outcome)),
  ];
}

function lossText({ asItWas: { broken, atRisk }, release, seeds, matchesLogs }: Repeated): string {
  if (!matchesLogs) return 'Unknown, because these runs are not what happened to your ensemble.';
  const runs = counted(seeds, 'run');
  const risks = [...RISKS].flatMap(([name, text]) => (name in broken ? [`in ${broken[name]}, ${text}`] : []));
  if (atRisk > 0)
    return `Data was at risk in ${atRisk} of ${runs} with ${release ?? DEFAULT_VERSION}: ${risks.join('; ')}. That need not be a loss on all servers, and it does not say that it happened to you.`;
  if (release === undefined)
    return `Unknown, because the logs name no release that Zabsim knows; give yours with --release. With ${DEFAULT_VERSION}, no committed write was lost in ${runs}.`;
  return `No committed write was lost in ${runs} with the known defects of ${release}. That is no proof: a rare race needs more seeds.`;
}

function otherPromises({ asItWas: { broken } }: Repeated): string[] {
  const others = Object.entries(broken).filter(([name]) => !RISKS.has(name));
  const texts = others.map(([name, times]) => `${name} in ${counted(times, 'run')}`);
  return texts.length === 0 ? [] : [`Other promises were broken: ${listed(texts)}.`];
}

function exampleLines({ example, release }: Repeated, saved: string | undefined, width: number): string[] {
  if (example === undefined) return [];
  const { promise, seed, evidence, brokenBy } = example;
  return [
    ...wrap(`Seed ${seed} breaks ${promise}: ${evidence.join('; ')}`, width),
    ...causeLines([promise], brokenBy, release, width),
    `To see this run${saved === undefined ? `, add --save ${DEFAULT_SCENARIO_FILE}, and then` : ''}: ${printable(repetitionCommand(saved, seed))}`,
  ];
}
