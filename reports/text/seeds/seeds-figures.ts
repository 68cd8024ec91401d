import { lengthOf } from '../../../scenarios/compare/measures.ts';
import { counted, duration, grouped, latencyText } from '../../../sim/kernel/numbers.ts';
import type { Latency } from '../../../sim/model/trace/load.ts';
import { clientsWithLostSession, type Outage, type RunResult } from '../../../sim/model/trace/result.ts';
import { printable } from '../layout/display-width.ts';
import { Distribution } from './seeds-distribution.ts';
import { hasWriters, NOTHING_WRITTEN } from '../findings/run-findings.ts';
import type { WholeRun } from '../findings/harms.ts';
import { faultsBeforeText } from '../metrics/outages-text.ts';

/** The 95th percentile is shown only from this many runs on. With fewer, it equals the worst value. */
const RUNS_FOR_PERCENTILE = 20;

/** The length of a wait. Infinity stands for one that never ended. */
export const waitText = (ms: number): string => (ms === Infinity ? 'no end' : duration(ms));

/** What happened to the clients of one scenario, over many seeds. */
export class SeedsFigures {
  /** The longest time in each run in which nobody could write, and the longest in which only some clients could not. */
  readonly outages = new Distribution(waitText);
  readonly clientOutages = new Distribution(waitText);
  /** How many clients lost a session in each run. */
  readonly #expired = new Distribution(grouped);
  /** The number of lost writes in each run for which that number is known. */
  readonly #lostWrites = new Distribution(grouped);
  /** The longest outage of all runs. Any outage of the ensemble outranks those of single clients. */
  #worst: { readonly outage: Outage; readonly seed: string } | undefined;
  #hasOutageOfWriter = false;
  readonly #writes = new Latencies();
  readonly #reads = new Latencies();
  #hasWritten = false;
  #hasWriters = false;
  #clients = 0;

  add(run: WholeRun): void {
    const { plan, result } = run;
    const { seed, outages, lostWrites, latency } = result;
    const longestMs = (isOfEnsemble: boolean): number =>
      outages.reduce((ms, one) => (one.ensemble === isOfEnsemble ? Math.max(ms, lengthOf(one)) : ms), 0);
    this.outages.add(longestMs(true), seed);
    this.clientOutages.add(longestMs(false), seed);
    this.#hasOutageOfWriter ||= outages.some(({ ensemble, neverWrites }) => !ensemble && !neverWrites);
    const outage = worstOutageOf(result);
    if (outage !== undefined && isWorse(outage, this.#worst?.outage)) this.#worst = { outage, seed };
    this.#expired.add(clientsWithLostSession(result), seed);
    if (lostWrites !== undefined) this.#lostWrites.add(lostWrites, seed);
    this.#hasWritten ||= result.nothingWritten === undefined;
    this.#writes.add(latency.writes, seed);
    this.#reads.add(latency.reads, seed);
    this.#clients = Math.max(this.#clients, plan.clients.length);
    this.#hasWriters ||= hasWriters(run);
  }

  /** Updates the longest outage with the causes that reruns have found. The run must have been added before. */
  explain(result: RunResult): void {
    const outage = worstOutageOf(result);
    if (outage !== undefined && result.seed === this.#worst?.seed)
      this.#worst = { outage, seed: result.seed };
  }

  /** The seed of the run with the longest outage. Undefined if no run had one. */
  get worstSeed(): string | undefined {
    return this.#worst?.seed;
  }

  /** Lists the faults in the chain of the longest outage. Empty if it has no chain. */
  faultsText(): string[] {
    const { outage, seed = '' } = this.#worst ?? {};
    if (outage?.chain?.links.some(({ cause }) => cause !== undefined) !== true) return [];
    return [
      `The longest outage of ${outage.ensemble ? 'the ensemble' : 'a client'} was with seed ${printable(seed)}${faultsBeforeText(outage)}`,
    ];
  }

  sessionsText(): string[] {
    if (this.#clients === 0) return [];
    if (this.#expired.aboveZero === 0) return ['No session expired.'];
    return [`Clients that lost their session: ${spreadText(this.#expired)}`];
  }

  outagesText(): string[] {
    if (this.outages.runs === 0) return [];
    const lack = this.#hasOutageOfWriter ? 'could not write' : 'had no service';
    const who =
      this.#clients === 1
        ? `The client ${lack} while the servers could commit`
        : `Single clients ${lack} while others ${this.#hasOutageOfWriter ? 'could' : 'had'}`;
    return [
      this.outages.aboveZero === 0
        ? 'The ensemble could always commit writes.'
        : `Longest time without a committed write: ${spreadText(this.outages)}`,
      ...(this.clientOutages.aboveZero === 0 ? [] : [`${who}, ${upToText(this.clientOutages)}.`]),
    ];
  }

  writesText(): string[] {
    return [...this.#lossText(), ...this.#writes.text('write')];
  }

  readsText(): string[] {
    return this.#reads.text('read');
  }

  #lossText(): string[] {
    const lost = this.#lostWrites.aboveZero;
    if (!this.#hasWriters && lost === 0) return [];
    const { runs } = this.outages;
    const unknown = runs - this.#lostWrites.runs;
    const caution =
      unknown === 0 ? [] : [`It is unknown whether writes were lost in ${counted(unknown, 'run')}.`];
    if (unknown === runs) return caution;
    if (lost === 0 && !this.#hasWritten) return [NOTHING_WRITTEN];
    if (lost === 0)
      return [`No acknowledged write was lost${unknown === 0 ? '' : ' in the runs that tell'}.`, ...caution];
    const most = worstText(this.#lostWrites);
    return [`Acknowledged writes were lost in ${counted(lost, 'run')}, up to ${most}.`, ...caution];
  }
}

/** The longest outage of the ensemble, or else that of a client. */
export const worstOutageOf = ({ outages }: RunResult): Outage | undefined =>
  outages.reduce<Outage | undefined>((worst, one) => (isWorse(one, worst) ? one : worst), undefined);

const isWorse = (one: Outage, other: Outage | undefined): boolean =>
  other === undefined || (one.ensemble === other.ensemble ? lengthOf(one) > lengthOf(other) : one.ensemble);

/** How long the replies to one kind of request took. */
class Latencies {
  readonly #medians = new Distribution(latencyText);
  readonly #slowest = new Distribution(latencyText);

  add(latency: Latency | undefined, seed: string): void {
    if (latency === undefined) return;
    this.#medians.add(latency.medianMs, seed);
    this.#slowest.add(latency.worstMs, seed);
  }

  /** `A typical write took 4.1 ms to 5.0 ms, depending on the seed. The slowest took 1.8 s (seed 2).` */
  text(kind: string): string[] {
    if (this.#medians.runs === 0) return [];
    const [least, most] = [0, 1].map((share) => latencyText(this.#medians.quantile(share)));
    const typical = least === most ? `${least}` : `${least} to ${most}, depending on the seed`;
    return [`A typical ${kind} took ${typical}. The slowest took ${worstText(this.#slowest)}.`];
  }
}

const worstText = ({ worst, text }: Distribution): string =>
  `${text(worst.value)} (seed ${printable(worst.seed)})`;

const upToText = (waits: Distribution): string =>
  waits.worst.value === Infinity
    ? `until the end of the scenario (seed ${printable(waits.worst.seed)})`
    : `for up to ${worstText(waits)}`;

/** `median 0.5 s, at most 0.7 s in 95 % of the runs, worst 1.2 s (seed 7).` */
export function spreadText(figures: Distribution): string {
  const { frequencies, runs, worst } = figures;
  if (worst.value === Infinity) {
    const ended = frequencies.at(-2);
    const others = ended === undefined ? '' : `, and at most ${figures.text(ended.value)} in the others`;
    return `no end in ${grouped(frequencies.at(-1)?.runs ?? 0)} of ${counted(runs, 'run')} (seed ${printable(worst.seed)})${others}.`;
  }
  const at = (share: number): string => figures.text(figures.quantile(share));
  const high = figures.runs < RUNS_FOR_PERCENTILE ? '' : `at most ${at(0.95)} in 95 % of the runs, `;
  return `median ${at(0.5)}, ${high}worst ${worstText(figures)}.`;
}
