/** What the runs of a repetition show. `--json` prints it. */
import { countBy } from 'es-toolkit/array';
import { median, quantile } from '../../../../sim/kernel/quantile.ts';
import type { PromiseName } from '../../../../sim/judge/checkers/promise-names.ts';
import { type BrokenBy, isBroken, type RunResult } from '../../../../sim/model/trace/result.ts';
import { type Episode, isCutOff, loggedMsOf } from './episode.ts';
import { BEGINNING_MS } from './timeline.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';

export type Repetition = Repeated | { readonly repeated: false; readonly reason: string };

export interface Repeated {
  readonly repeated: true;
  /** When the episode began, in ms since 1970. */
  readonly from: number;
  readonly loggedSeconds: number;
  /** The real outage may have lasted longer than `loggedSeconds`. */
  readonly isCutOff: boolean;
  /** How many outages of the logs are not in the episode. */
  readonly otherOutages: number;
  readonly seeds: number;
  readonly release: string | undefined;
  readonly assumptions: readonly string[];
  readonly matchesLogs: boolean;
  /** Causes in the logs for which the scenario has no fault. */
  readonly leftOut: readonly string[];
  readonly asItWas: RepetitionFigures;
  readonly whatIf: readonly (RepetitionFigures & { readonly change: string })[];
  /** The first run that broke the gravest promise. */
  readonly example: BrokenRun | undefined;
}

export interface RepetitionFigures {
  /** For how long nobody could write, in all. */
  readonly seconds: Spread;
  /** The number of runs in which the outage lasted until the scenario ended. */
  readonly unfinished: number;
  readonly sessionsExpired: Spread;
  /** The number of runs that broke a promise which guards data. */
  readonly atRisk: number;
  /** For each promise, in how many runs it was broken. */
  readonly broken: Readonly<Record<string, number>>;
}

interface Spread {
  readonly median: number;
  readonly least: number;
  readonly most: number;
}

export interface BrokenRun {
  readonly promise: string;
  readonly seed: string;
  readonly evidence: readonly string[];
  readonly brokenBy: BrokenBy | undefined;
}

/** The promises that guard data, the gravest first, and what it means if one is broken. */
export const RISKS: ReadonlyMap<string, string> = new Map<PromiseName, string>([
  ['nothing-committed-lost', 'a committed write was missing on a server that had to have it'],
  ['committed-logs-agree', 'servers disagreed about committed writes'],
  ['servers-equal', 'not all servers served the same data in the end'],
  ['crash-recovery', 'a server could not start from its disk'],
  ['atomicity', 'a write did not take effect as its client was told'],
  [
    'quorum-commits',
    'a leader counted writes as committed before a quorum had them on disk, or out of order',
  ],
]);

export function outcomeOf(runs: readonly RunResult[]): RepetitionFigures {
  const broken = runs.flatMap(({ promises }) => promises.filter(isBroken));
  return {
    seconds: spreadOf(runs.map((run) => Math.round(outageMsOf(run)) / 1000)),
    unfinished: runs.filter(({ outages }) =>
      outages.some(({ ensemble, toMs }) => ensemble && toMs === undefined),
    ).length,
    sessionsExpired: spreadOf(runs.map(({ sessionsExpired }) => sessionsExpired)),
    atRisk: runs.filter(({ promises }) => promises.some((each) => RISKS.has(each.name) && isBroken(each)))
      .length,
    broken: countBy(broken, ({ name }) => name),
  };
}

/** The time before the episode does not count, because the simulated ensemble has to start first. */
const outageMsOf = ({ outages }: RunResult): number =>
  sum(
    outages.filter(({ ensemble }) => ensemble),
    ({ fromMs, ms }) => Math.max(0, fromMs + ms - Math.max(fromMs, BEGINNING_MS)),
  );

const spreadOf = (values: readonly number[]): Spread => ({
  median: median(values),
  least: quantile(values, 0),
  most: quantile(values, 1),
});

/**
 * The logged length may lie outside the range of the runs by the larger of these, because real machines differ in
 * speed.
 */
const SLACK = { seconds: 1, share: 0.1 };

/**
 * Whether the logged length is in the range of the runs. An outage that the logs cut off may be shorter than all runs.
 */
export function matchesLogs(episode: Episode, { seconds }: RepetitionFigures): boolean {
  const logged = loggedMsOf(episode) / 1000;
  if (episode.outages.length === 0) return seconds.least === 0;
  const slack = Math.max(SLACK.seconds, logged * SLACK.share);
  const isLongEnough = seconds.most > 0 && logged <= seconds.most + slack;
  return isLongEnough && (isCutOff(episode) || logged >= seconds.least - slack);
}
