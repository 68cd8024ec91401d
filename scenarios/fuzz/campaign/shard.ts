import { cycleOf } from '../../stored/campaign.ts';

/** The part of a campaign that one machine makes: the `part`-th of `of`, from 1. */
export interface Shard {
  readonly part: number;
  readonly of: number;
}

export const WHOLE: Shard = { part: 1, of: 1 };

/** The fields of a journal or a report that describe its shard. */
export interface Sharded {
  /** Undefined for a whole campaign. */
  readonly shard?: Shard | undefined;
  /** The shards take turns, run by run. See `cycleOf`. */
  readonly shardsTakeTurns?: true | undefined;
}

/** The runs of a shard in ascending order, if the whole campaign has `runs`, which may be Infinity. */
export function* indexesOf(sharded: Sharded, runs: number): Generator<number, undefined> {
  const { part, of } = sharded.shard ?? WHOLE;
  const cycle = cycleOf(sharded);
  for (let first = 0; first < runs; first += cycle)
    for (let index = first + part - 1; index < Math.min(first + cycle, runs); index += of) yield index;
  return undefined;
}

export function runsOfShard(sharded: Sharded, runs: number): number {
  const cycle = cycleOf(sharded);
  const count = (until: number): number => [...indexesOf(sharded, until)].length;
  return Math.floor(runs / cycle) * count(cycle) + count(runs % cycle);
}
