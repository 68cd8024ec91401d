/** What the simulated disk of one server held. The trace only reports what a server meant to do with its files. */
import type { DurableState } from '../../../protocol/storage/durable-state.ts';
import { is, type Moment } from '../recording.ts';
import type { DiskReader } from './copies.ts';
import type { Files } from './readings.ts';
import type { Step, Weight } from './steps.ts';

function filesIn({ logs, snapshots }: DurableState): Files {
  const filled = logs.filter(({ records }) => records.length > 0);
  const first = filled[0]?.records.at(0);
  const last = filled.at(-1)?.records.at(-1);
  return {
    snapshots: snapshots.filter((one) => !one.isDamaged && !one.isHalfWritten).map(({ zxid }) => zxid),
    log: first && last && [first.zxid, last.zxid],
    hasTornLog: logs.some(({ isTorn }) => isTorn),
    hasHalfSnapshot: snapshots.some(({ isHalfWritten }) => isHalfWritten),
  };
}

/** The steps for these events of servers, each with the files that it left behind. */
export function stepsWithFiles(
  disks: DiskReader | undefined,
  weight: Weight,
  events: readonly (Moment | undefined)[],
): readonly Step[] {
  const moments = events.filter((one) => one !== undefined).toSorted((a, b) => a.index - b.index);
  const steps: Step[] = [];
  if (moments.length > 0)
    disks?.(moments, (moment, states) => {
      const state = states.get(moment.party);
      if (state === undefined) return;
      const files = filesIn(state);
      const violates =
        is(moment, 'purged') && files.snapshots.length === 0 ? 'purgeKeepsSnapshot' : undefined;
      steps.push({ moment, readings: [{ of: 'files', files }], weight, violates });
    });
  return steps;
}
