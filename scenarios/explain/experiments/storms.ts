/**
 * Tells a storm that feeds itself from an overload that has a plainer reason.
 *
 * An overload lasts until the end of a run if the clients ask too much, if a fault still takes capacity away, or if the
 * server has not caught up yet. In a storm none of that is needed: clients give up before they are served, and begin
 * again, so the work for them is wasted. So a storm is named only if clients kept connecting after the last fault, and
 * if the same run without its faults ends without an overload.
 */
import { finalOverload, type Overload } from '../../../sim/model/trace/load.ts';
import { endOf, type RunResult } from '../../../sim/model/trace/result.ts';
import { WITHOUT_FAULTS } from '../../../sim/model/trace/trial.ts';
import type { Reruns, Test } from './reruns.ts';

/** The run's overloads, with `feedsItself` if the same seed ends without one once the timeline is deleted. */
export function* withStormTested(reruns: Reruns): Test<Pick<RunResult, 'overloads'>> {
  const { result } = reruns.subject;
  const storm = suspectedStorm(result);
  if (storm === undefined) return {};
  reruns.allow(1, 0);
  const run = yield* reruns.run(WITHOUT_FAULTS, result.seed);
  if (run === undefined || finalOverload(run.overloads) !== undefined) return {};
  return { overloads: result.overloads?.map((one) => (one === storm ? { ...one, feedsItself: true } : one)) };
}

export function suspectedStorm({ overloads, faults, absentServers }: RunResult): Overload | undefined {
  const last = finalOverload(overloads);
  if (last === undefined || last.lateConnections === 0 || absentServers !== undefined) return undefined;
  const middleMs = (last.fromMs + endOf(last)) / 2;
  const areOver = faults.every(({ atMs, endedAtMs = atMs }) => endedAtMs < middleMs);
  return faults.length > 0 && areOver ? last : undefined;
}
