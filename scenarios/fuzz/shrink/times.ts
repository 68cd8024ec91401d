import type { Activity, ClientPlan, Repeat } from '../../../sim/model/plan/client-plan.ts';
import type { Trigger } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { withClients, withEntry, withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import { beginsAt, moved } from '../../../sim/model/plan/move-times.ts';
import { minimizeNumber, minimizeTime } from './minimize.ts';
import type { TryPlan, FailedRun } from './passes.ts';
import { activitiesOf } from './optional-parts.ts';

const SHORTEST_PHASE_MS = 1_000;

/** Ends the fault phase at the next full second after the failure, and drops the faults that were never injected. */
export function unusedParts(
  plan: () => RunPlan,
  attempt: TryPlan,
  course: () => FailedRun | undefined,
): void {
  const seen = course();
  if (seen === undefined) return;
  const { timeline, durationMs } = plan();
  const injected = withTimeline(
    plan(),
    timeline.filter(({ text }) => seen.injected.has(text)),
  );
  const endMs = (Math.floor(seen.brokenAtMs / 1_000) + 1) * 1_000;
  attempt(endMs < durationMs ? until(injected, endMs) : injected);
}

/** A shorter fault phase. Activities and faults that would begin after its end are removed. */
export function duration(plan: () => RunPlan, attempt: TryPlan): void {
  minimizeTime(plan().durationMs, SHORTEST_PHASE_MS, (durationMs) => attempt(until(plan(), durationMs)));
}

export function until(plan: RunPlan, durationMs: number): RunPlan {
  const clients = plan.clients
    .filter(({ startMs }) => startMs < durationMs)
    .map((client) => ({
      ...client,
      activities: begunBefore(client, durationMs).map((activity) => ({
        ...activity,
        repeat: endingBy(activity.repeat, durationMs),
      })),
    }));
  const shorter = withClients({ ...plan, durationMs }, clients);
  const timeline = shorter.timeline
    .filter(({ trigger }) => beginsAt(trigger) < durationMs)
    .map((entry) => ({
      ...entry,
      trigger: endingBy(entry.trigger, durationMs),
      ending: entry.ending?.kind === 'until' && entry.ending.atMs >= durationMs ? undefined : entry.ending,
    }));
  return withTimeline(shorter, timeline);
}

/** The activities that begin before `ms`. If none does, the first is moved up, as the failure may need the session. */
function begunBefore({ activities, startMs }: ClientPlan, ms: number): readonly Activity[] {
  const begun = activities.filter((activity) => activity.startMs < ms);
  return begun.length > 0 ? begun : activities.slice(0, 1).map((first) => ({ ...first, startMs }));
}

const endingBy = <Moment extends Repeat | Trigger>(moment: Moment, durationMs: number): Moment =>
  'untilMs' in moment ? { ...moment, untilMs: Math.min(moment.untilMs, durationMs) } : moment;

const SHORT_WAIT_MS = 50;

/** Shorter waits: everything after a wait happens earlier by the same time. */
export function waits(plan: () => RunPlan, attempt: TryPlan): void {
  for (let index = 0; index < momentsOf(plan()).length; index++) {
    const base = plan();
    const moments = momentsOf(plan());
    const before = moments[index - 1] ?? 0;
    const after = moments[index] ?? 0;
    if (after - before < SHORT_WAIT_MS) continue;
    minimizeTime(after - before, 1, (wait) => {
      const byMs = after - before - wait;
      return attempt(moved(base, (ms) => (ms < after ? ms : ms - byMs)));
    });
  }
}

/** The times at which something begins, and the end of the fault phase, in ascending order. */
export const momentsOf = ({ clients, timeline, durationMs }: RunPlan): readonly number[] =>
  [
    ...new Set([
      ...clients.flatMap(({ startMs, activities }) => [startMs, ...activities.map((one) => one.startMs)]),
      ...timeline.map(({ trigger }) => beginsAt(trigger)),
      durationMs,
    ]),
  ]
    .filter((ms) => ms > 0)
    .sort((a, b) => a - b);

/** Fewer repetitions of what clients do. */
export function repetitions(plan: () => RunPlan, attempt: TryPlan): void {
  for (const { repeat, tryWith } of activitiesOf(plan, attempt))
    if (repeat.kind !== 'once')
      minimizeNumber(Math.min(repeat.times, 1_000), 1, (times) =>
        tryWith({ repeat: times === 1 ? { kind: 'once' } : { ...repeat, times } }),
      );
}

/** Removes the endings of faults, so that they last until the end of the fault phase. */
export function endings(plan: () => RunPlan, attempt: TryPlan): void {
  for (const [index, { ending }] of plan().timeline.entries())
    if (ending !== undefined) attempt(withEntry(plan(), index, { ending: undefined }));
}

/** Triggers that fire at the first event and without a delay, and fewer repetitions of faults. */
export function triggers(plan: () => RunPlan, attempt: TryPlan): void {
  for (const [index, { trigger }] of plan().timeline.entries()) {
    const current = (): Trigger => plan().timeline[index]?.trigger ?? trigger;
    const tryTrigger = (smaller: Partial<Trigger>): boolean =>
      attempt(withEntry(plan(), index, { trigger: { ...current(), ...smaller } as Trigger }));
    if (trigger.kind === 'when') {
      minimizeNumber(trigger.count, 1, (count) => tryTrigger({ count }));
      if (trigger.afterPrevious) tryTrigger({ afterPrevious: false });
      if (trigger.delayMs > 0) tryTrigger({ delayMs: 0 });
    }
    if (trigger.kind === 'then' && trigger.delayMs > 0) tryTrigger({ delayMs: 0 });
    if (trigger.kind === 'every')
      minimizeNumber(Math.min(trigger.times, 1_000), 1, (times) => tryTrigger({ times }));
  }
}
