import { assert, defined } from '../../../protocol/assert.ts';
import type { TimelineEntry } from '../../../sim/plan/fault-plan.ts';
import type { PlannedRun, RunPlan } from '../../../sim/plan/plan.ts';
import { loadText } from '../../format/loader.ts';
import type { AroundDraws } from '../../fuzz/campaign/stored-fields.ts';
import type { Draws } from '../../fuzz/campaign/worker-jobs.ts';
import { clientFaults } from '../../fuzz/generator/client-faults.ts';
import { drawValue } from '../../fuzz/generator/draft.ts';
import { singleFaults } from '../../fuzz/generator/single-faults.ts';
import { seedOfRun } from '../../fuzz/strategies.ts';
import type { FileReader } from '../../io/files.ts';

/** The text may come from a queue, so it must not make a worker read a file. */
const NO_FILES: FileReader = {
  read: () => ({ ok: false, reason: 'a campaign has no files' }),
  list: () => [],
};

/** PERF: loading a scenario costs as much as a short run. */
let last:
  | { readonly key: string; readonly plan: RunPlan; readonly timelines: ReturnType<typeof singleFaults> }
  | undefined;

function loaded(around: AroundDraws): NonNullable<typeof last> {
  const key = JSON.stringify(around);
  if (last?.key === key) return last;
  const result = loadText('scenario', around.text, NO_FILES);
  assert(result.ok, 'the scenario of the campaign cannot be read');
  const { plan } = result;
  const clients = plan.clients.map((client, index) => ({
    ...client,
    sessionTimeoutMs: defined(around.sessionsMs[index], 'a session timeout'),
  }));
  const targets = clients.filter(({ java }) => around.java === undefined || java).map(({ name }) => name);
  const timelines =
    around.gaps === undefined
      ? clientFaults({ ...plan, clients }, targets, around.calmMs, around.habits).map(
          (run) => run.plan.timeline,
        )
      : singleFaults(plan, targets, around.gaps);
  return (last = { key, plan, timelines });
}

export const plainPlanOf = (around: AroundDraws): RunPlan => loaded(around).plan;

/** The timeline of each run begins with so many entries of the scenario. */
export const ownFaultsOf = (around: AroundDraws): number => loaded(around).plan.timeline.length;

/** The faults aim at the Java clients, or at all clients if there are none. */
export function drawAround(draws: Pick<Draws, 'around' | 'seed'>, index: number): PlannedRun {
  const { plan, timelines } = loaded(defined(draws.around, 'a scenario'));
  const seed = seedOfRun(draws.seed, index);
  const added = drawValue(timelines, seed).slice(plan.timeline.length);
  const timeline = [...plan.timeline, ...added.map((entry) => notAfter(plan.durationMs, entry))];
  return { plan: { ...plan, timeline }, seed };
}

/** An open outage is followed beyond the end. No added fault may begin there, because the run would not show it. */
function notAfter(endMs: number, entry: TimelineEntry): TimelineEntry {
  const { trigger } = entry;
  return trigger.kind === 'when'
    ? { ...entry, trigger: { ...trigger, beforeMs: trigger.beforeMs ?? endMs } }
    : entry;
}
