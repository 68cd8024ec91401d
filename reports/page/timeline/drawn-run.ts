import { type FaultSpan, faultSpans } from '../model/faults.ts';
import { type Lane, lanesOf } from '../model/lanes.ts';
import { MessageIndex } from '../model/message-index.ts';
import type { RecordedRun } from '../model/recorded-run.ts';
import { fakeCallsOf, type SectionVisit, visitsOf } from '../model/sections.ts';
import { clockTime, compactTime, type TimeScale } from '../model/time-scale.ts';

export type Axis = 'compact' | 'clock';

/** A run with the data for drawing it, which is computed only once. */
export class DrawnRun {
  readonly run: RecordedRun;
  readonly lanes: readonly Lane[];
  readonly faults: readonly FaultSpan[];
  readonly visits: readonly SectionVisit[];
  readonly fakeCalls: ReturnType<typeof fakeCallsOf>;
  readonly #axes = new Map<Axis, { readonly scale: TimeScale; readonly messages: MessageIndex }>();

  constructor(run: RecordedRun) {
    this.run = run;
    this.lanes = lanesOf(run);
    this.faults = faultSpans(run, this.lanes);
    this.visits = visitsOf(run);
    this.fakeCalls = fakeCallsOf(run);
  }

  axis(axis: Axis): { readonly scale: TimeScale; readonly messages: MessageIndex } {
    return this.#axes.getOrInsertComputed(axis, () => {
      const scale = axis === 'compact' ? compactTime(this.run) : clockTime(this.run.end);
      return { scale, messages: new MessageIndex(this.run, scale) };
    });
  }
}
