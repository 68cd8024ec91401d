import type { Activity, Repeat } from './client-plan.ts';
import { withTimeline } from './edit-plan.ts';
import type { Ending, Trigger } from './fault-plan.ts';
import type { RunPlan } from './plan.ts';

/** Maps every point in time of the plan through `move`, which must keep their order. */
export function moved(plan: RunPlan, move: (ms: number) => number): RunPlan {
  const durationMs = move(plan.durationMs);
  const lasting = <Moment extends Repeat | Trigger>(moment: Moment, lastMs = Infinity): Moment =>
    'untilMs' in moment ? { ...moment, untilMs: Math.min(move(moment.untilMs), lastMs) } : moment;
  const activity = (one: Activity): Activity => ({
    ...one,
    startMs: move(one.startMs),
    // Clients stop with the fault phase, and the loader cuts their repetitions there too.
    repeat: lasting(one.repeat, durationMs),
  });
  const clients = plan.clients.map((client) => ({
    ...client,
    startMs: move(client.startMs),
    activities: client.activities.map(activity),
  }));
  const timeline = plan.timeline.map((entry) => ({
    ...entry,
    trigger: beginningAt(limitMoved(lasting(entry.trigger), move), move(beginsAt(entry.trigger))),
    ending: endingMoved(entry.ending, move),
  }));
  return withTimeline({ ...plan, clients, durationMs }, timeline);
}

function beginningAt(trigger: Trigger, ms: number): Trigger {
  switch (trigger.kind) {
    case 'at':
      return { ...trigger, atMs: ms };
    case 'every':
      return { ...trigger, fromMs: ms };
    case 'when':
      return { ...trigger, afterMs: ms };
    case 'then':
      return trigger;
  }
}

function endingMoved(ending: Ending | undefined, move: (ms: number) => number): Ending | undefined {
  if (ending?.kind === 'until') return { ...ending, atMs: move(ending.atMs) };
  return ending?.kind === 'untilEvent'
    ? { ...limitMoved(ending, move), afterMs: move(ending.afterMs) }
    : ending;
}

const limitMoved = <Moment extends Trigger | Ending>(moment: Moment, move: (ms: number) => number): Moment =>
  'beforeMs' in moment && moment.beforeMs !== undefined
    ? { ...moment, beforeMs: move(moment.beforeMs) }
    : moment;

/** When a trigger begins to wait. `earliestTime` says when its fault can be injected. */
export const beginsAt = (trigger: Trigger): number => {
  switch (trigger.kind) {
    case 'at':
      return trigger.atMs;
    case 'every':
      return trigger.fromMs;
    case 'when':
      return trigger.afterMs;
    case 'then':
      return 0;
  }
};
