import type { RunRequest } from '../../page/run-request.ts';
import { type Repeat, repeatCommand } from '../../text/run/reproduce.ts';
import type { RunRecord } from '../../text/run/run-record.ts';
import type { SeedsSummary } from '../../text/seeds/seeds-summary.ts';
import { runRequest } from '../page-request.ts';
import { MAX_ROWS } from './parts.ts';
import { runsPerBar, type SeedsBar } from './plots.ts';

export interface KeptRun {
  readonly request: RunRequest;
  readonly repeat: Repeat;
}

/** The runs of one scenario that its overview can open, and which seeds have failed. */
export class ScenarioRuns {
  readonly summary: SeedsSummary;
  /** The seeds of the first runs that have failed. */
  readonly failedSeeds: string[] = [];
  readonly bars: SeedsBar[] = [];
  readonly #kept = new Map<string, KeptRun>();

  constructor(summary: SeedsSummary) {
    this.summary = summary;
  }

  /** Call it after the summary has got the run. */
  add(record: RunRecord): void {
    this.#count(record.result.seed, record.result.verdict !== 'kept');
    this.keep(record);
  }

  runWith(seed: string | undefined): KeptRun | undefined {
    return seed === undefined ? undefined : this.#kept.get(seed);
  }

  #count(seed: string, hasFailed: boolean): void {
    const { runs, planned } = this.summary;
    const bar = (this.bars[Math.floor((runs - 1) / runsPerBar(planned))] ??= {
      first: seed,
      last: seed,
      failed: 0,
    });
    bar.last = seed;
    if (!hasFailed) return;
    bar.failed++;
    if (this.failedSeeds.length < MAX_ROWS) this.failedSeeds.push(seed);
  }

  /** Keeps a run that the overview links to. Only a row's run includes its findings; the page computes the others'. */
  keep({ plan, result }: RunRecord): void {
    const { scenario, seed, fingerprint } = result;
    const { first, figures, tellingSeeds } = this.summary;
    const ofRows = [first?.result.seed, figures.worstSeed, ...tellingSeeds];
    const isWanted = (one: string): boolean => ofRows.includes(one) || this.failedSeeds.includes(one);
    if (!isWanted(seed)) return;
    for (const kept of this.#kept.keys()) if (!isWanted(kept)) this.#kept.delete(kept);
    this.#kept.set(seed, {
      request: runRequest(ofRows.includes(seed) ? { ...result, plan } : { scenario, seed, plan }),
      repeat: { command: repeatCommand('run', result), fingerprint },
    });
  }
}
