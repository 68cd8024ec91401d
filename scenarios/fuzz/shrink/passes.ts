import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Trigger } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { constants, inspections, settings, majority, environment } from './defaults.ts';
import { withClient, withClients, withEntry, withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import { onlyVoters, servers, serversVaried } from './fewer-servers.ts';
import { namedTargets } from './named-targets.ts';
import {
  activityOptions,
  clientOptions,
  entryOptions,
  planOptions,
  serverOptions,
  activitiesOf,
} from './optional-parts.ts';
import { effectiveTimes, inOrderOfTime, roundTimes } from './round-times.ts';
import { usualIds, usualNames } from './usual-ids.ts';
import { minimizeList } from './minimize.ts';
import { duration, endings, repetitions, triggers, unusedParts, waits } from './times.ts';
import { type Distribution, sample } from '../../../sim/kernel/distributions.ts';
import { toMs } from '../../../sim/kernel/time.ts';

/**
 * Runs a smaller plan. True if it still fails: then it replaces the current plan. A plan that has been tried, such as
 * the current one, costs no run and gives false.
 */
export type TryPlan = (smaller: RunPlan) => boolean;

/** What a failing run has shown. */
export interface FailedRun {
  /** When the promise was broken. */
  readonly brokenAtMs: number;
  /** Maps the text of each fault injected by then to the processes that its first injection has hit. */
  readonly injected: ReadonlyMap<string, readonly string[]>;
}

/**
 * One way to make a plan smaller. `plan` returns the current plan, which changes with every successful attempt.
 * `course` returns what the run of that plan has shown, if that is known.
 */
export type Pass = (plan: () => RunPlan, attempt: TryPlan, course: () => FailedRun | undefined) => void;

/**
 * The passes that need no search come first. Then clients, faults and servers, as fewer of them make every later
 * attempt faster. A failure with few faults depends on fewer coincidences, so it more often survives the removal of a
 * server.
 */
export const PASSES: readonly Pass[] = [
  unusedParts,
  inspections,
  onlyVoters,
  majority,
  clients,
  timelineEntries,
  servers,
  activities,
  operations,
  namedTargets(),
  serversVaried,
  joinedClients,
  duration,
  waits,
  repetitions,
  endings,
  triggers,
  intervals,
  environment,
  settings,
  constants,
  clientSettings,
  usualIds,
];

/** These passes nearly always gain a little more time, so only a much shorter fault phase counts as progress. */
export const TIME_PASSES: ReadonlySet<Pass> = new Set([unusedParts, duration, waits]);

/**
 * These passes make a plan easier to read. They come last, because rounding can lengthen a time that another pass has
 * shortened. Each change may make a further part needless, so some of the `PASSES` are repeated here.
 */
export const FINAL_PASSES: readonly Pass[] = [
  effectiveTimes,
  planOptions,
  clientOptions,
  clientSettings,
  activityOptions,
  entryOptions,
  serverOptions,
  environment,
  settings,
  constants,
  namedTargets(),
  timelineEntries,
  activities,
  usualNames,
  roundTimes,
  inOrderOfTime,
];

function timelineEntries(plan: () => RunPlan, attempt: TryPlan): void {
  minimizeList(plan().timeline, (timeline) => attempt(withTimeline(plan(), timeline)));
}

function clients(plan: () => RunPlan, attempt: TryPlan): void {
  minimizeList(plan().clients, (left) => attempt(withClients(plan(), left)));
}

/** One client does the work of two. A failure often needs the requests of a client, but not its session. */
function joinedClients(plan: () => RunPlan, attempt: TryPlan): void {
  for (const { name } of plan().clients.toReversed()) {
    const gone = plan().clients.find((one) => one.name === name);
    const others = plan().clients.filter((one) => one !== gone);
    if (gone === undefined || gone.activities.length === 0) continue;
    const joined = (heir: ClientPlan): ClientPlan => ({
      ...heir,
      startMs: Math.min(heir.startMs, gone.startMs),
      activities: [...heir.activities, ...gone.activities],
    });
    for (const [index, heir] of others.entries())
      if (attempt(withClients(plan(), others.with(index, joined(heir))))) break;
  }
}

/** Removes activities, but leaves each client at least one. Removing a whole client is the job of another pass. */
function activities(plan: () => RunPlan, attempt: TryPlan): void {
  for (const [index, client] of plan().clients.entries())
    minimizeList(
      client.activities,
      (left) => left.length > 0 && attempt(withClient(plan(), index, { activities: left })),
    );
}

/** Fewer operations in each multi. */
function operations(plan: () => RunPlan, attempt: TryPlan): void {
  for (const { operation, tryWith } of activitiesOf(plan, attempt))
    if (operation.op === 'multi')
      minimizeList(operation.ops, (ops) => ops.length > 0 && tryWith({ operation: { ...operation, ops } }));
}

/** Tries the defaults for each client's start, reads and servers, so that the file need not mention them. */
function clientSettings(plan: () => RunPlan, attempt: TryPlan): void {
  const all = plan().ensemble.servers.map(({ sid }) => sid);
  const defaults: readonly Partial<ClientPlan>[] = [{ startMs: 0 }, { reads: 'local' }, { servers: all }];
  for (const index of plan().clients.keys())
    for (const change of defaults) attempt(withClient(plan(), index, change));
}

/** Fixed intervals instead of drawn ones, and a fixed time for a fault that is not repeated. */
function intervals(plan: () => RunPlan, attempt: TryPlan): void {
  for (const { repeat, tryWith } of activitiesOf(plan, attempt))
    if (repeat.kind === 'every')
      fixInterval(repeat.interval, (interval) => tryWith({ repeat: { ...repeat, interval } }));
  for (const [index, { trigger }] of plan().timeline.entries())
    if (trigger.kind === 'every') triggerInterval(plan, attempt, index, trigger);
}

type Every = Extract<Trigger, { readonly kind: 'every' }>;

function triggerInterval(plan: () => RunPlan, attempt: TryPlan, index: number, trigger: Every): void {
  const attemptTrigger = (smaller: Trigger): boolean =>
    attempt(withEntry(plan(), index, { trigger: smaller }));
  if (trigger.times > 1) {
    fixInterval(trigger.interval, (interval) => attemptTrigger({ ...trigger, interval }));
    return;
  }
  const { interval, fromMs } = trigger;
  const lengths = interval.kind === 'constant' ? [interval.ms] : lengthsOf(interval);
  for (const ms of lengths) if (attemptTrigger({ kind: 'at', atMs: fromMs + ms })) return;
}

function fixInterval(interval: Distribution, attempt: (constant: Distribution) => boolean): void {
  if (interval.kind === 'constant') return;
  for (const ms of lengthsOf(interval)) if (attempt({ kind: 'constant', ms })) return;
}

/** The quantiles to try, from the median outwards. */
const QUANTILES = [0.5, 0.3, 0.7, 0.1, 0.9, 0.2, 0.8, 0.4, 0.6, 0.05, 0.95, 0.99];

/** Typical lengths of a distribution, in whole ms. */
const lengthsOf = (distribution: Distribution): readonly number[] => [
  ...new Set(QUANTILES.map((share) => Math.max(1, Math.round(toMs(sample(distribution, share, 0.5)))))),
];
