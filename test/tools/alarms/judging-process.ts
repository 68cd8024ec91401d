/** The process that makes runs. It answers one job at a time. */
import { runOne } from '../../../scenarios/fuzz/run-one.ts';
import type { FuzzOutcome } from '../../../scenarios/stored/failures.ts';
import { type Source, SOURCES } from './draw.ts';

export interface Job {
  readonly source: Source;
  readonly seed: number;
}

export type Answer = Pick<FuzzOutcome, 'broken' | 'error' | 'notJudged' | 'events'>;

function answer({ source, seed }: Job): Answer {
  const { coverage: _coverage, ...outcome } = runOne(0, String(seed), SOURCES[source](seed).plan);
  return outcome;
}

process.on('disconnect', () => process.exit());
process.on('message', (job: Job) => process.send?.({ result: answer(job) }));
process.send?.({ result: undefined });
