/** The plans that Zabsim derives from other plans, without the runs that usually decide between them. */
import { remediesOfOutage, WORK } from '../../../scenarios/explain/experiments/changes.ts';
import { planWithEdit } from '../../../scenarios/explain/experiments/edits.ts';
import { OTHER_SETTINGS } from '../../../scenarios/explain/experiments/other-settings.ts';
import type { RandomSource } from '../../../scenarios/fuzz/generator/random-source.ts';
import type { FailedRun, Pass } from '../../../scenarios/fuzz/shrink/passes.ts';
import { shrinkPlan } from '../../../scenarios/fuzz/shrink/shrink.ts';
import { knownDefectsOf, repairedPlan, withOnlyDefects } from '../../../scenarios/history/plan-defects.ts';
import { CAUSES } from '../../../sim/model/catalogues/causes.ts';
import { withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ChainLink, PlanEdit } from '../../../sim/model/trace/chain.ts';
import type { Obstacle } from '../../../sim/model/trace/result.ts';

const ATTEMPTS_PER_PASS = 8;

/**
 * Applies each pass once, in a random order, and returns every step that the shrinker took. Chance decides whether an
 * attempt "still fails". Shrinking can stop after any step, so each of these plans could end up in a failure file.
 */
export function shrinkSteps(start: RunPlan, passes: readonly Pass[], random: RandomSource): RunPlan[] {
  const steps: RunPlan[] = [];
  const share = random.oneOf([0.1, 0.3, 0.6]);
  const courseOf = ({ durationMs, timeline }: RunPlan): FailedRun => ({
    brokenAtMs: random.int(durationMs >> 1, durationMs),
    injected: new Map(random.some(timeline, 0.8).map(({ text }) => [text, []])),
  });
  for (const pass of random.shuffled(passes)) {
    let attempts = 0;
    shrinkPlan({
      plan: steps.at(-1) ?? start,
      passes: [pass],
      fails: (smaller) => random.chance(share) && steps.push(smaller) > 0,
      courseOf,
      hasBudget: () => attempts++ < ATTEMPTS_PER_PASS,
    });
  }
  return steps;
}

/** Every variation of the plan that an experiment may run, under a name for the test's message. */
export const experimentPlans = (plan: RunPlan, random: RandomSource): (readonly [string, RunPlan])[] => [
  ...Object.entries(editsOf(plan, random)).flatMap(([name, fields]) => {
    const edited = planWithEdit(plan, { do: name, ...fields } as PlanEdit);
    return edited === undefined ? [] : [[name, edited] as const];
  }),
  ...Object.entries(OTHER_SETTINGS).map(([name, setting]) => {
    const factor = random.oneOf([0.1, 0.5, 2, 8]);
    return [`${name} × ${factor}`, setting.changed(plan, (value) => value * factor)] as const;
  }),
  ...outageRemedies(plan, random),
  ['without some defects', retitled(repairedPlan(plan, random.some(knownDefectsOf(plan), 0.5)))],
  ['with only some defects', retitled(withOnlyDefects(plan, random.some(knownDefectsOf(plan), 0.5)))],
];

/**
 * A known exception: when the search for defects changes the release of a `restart`, the fault keeps its old text on
 * purpose. The text keys its random draws, and the rerun must differ only in the defects. Zabsim never saves that plan.
 */
const retitled = (plan: RunPlan): RunPlan => withTimeline(plan, plan.timeline);

/** One edit of each kind. A new kind of `PlanEdit` doesn't compile until it has a row here. */
function editsOf({ clients, ensemble }: RunPlan, random: RandomSource): Record<PlanEdit['do'], object> {
  const { name: client = '', activities = [] } = random.anyOf(clients) ?? {};
  const paths = activities.flatMap(({ operation }) => ('path' in operation ? [operation.path] : []));
  const step = { client, path: random.anyOf(paths)?.replaceAll('{client}', client) ?? '/' };
  const observers = ensemble.servers.filter(({ learnerType }) => learnerType === 'OBSERVER');
  return {
    syncReads: { client },
    allServers: { client },
    resetWatches: { client },
    acceptReadOnly: { client },
    resolveAgain: { client },
    balancedService: { client },
    addWatch: step,
    everySession: step,
    ephemeral: step,
    persistent: step,
    session: { client, ms: random.ms(100, 100_000) },
    moreVoters: {},
    moreCores: {},
    sameWeights: {},
    raiseInitLimit: {},
    supervisor: {},
    noDelay: { of: random.oneOf(['disks', 'network', 'cpu']) },
    observersVote: { sids: observers.map(({ sid }) => sid) },
    checkContainers: { ms: random.ms(100, 10_000) },
    enable: {
      setting: random.oneOf([
        'extendedTypesEnabled',
        'reconfigEnabled',
        'enforceQuota',
        'localSessionsUpgradingEnabled',
        'readOnlyModeEnabled',
      ]),
    },
  };
}

/** The remedies for a client's outage that has every known cause at once. */
function outageRemedies(plan: RunPlan, random: RandomSource): (readonly [string, RunPlan])[] {
  const client = random.anyOf(plan.clients);
  if (client === undefined) return [];
  const waits: readonly Obstacle[] = [...WORK, 'detection', 'noQuorum', 'serversDown'];
  const ms = 4000;
  const outage = {
    fromMs: random.int(0, plan.durationMs),
    ms,
    ensemble: false,
    clients: [client.name],
    obstacles: waits.map((why) => ({ why, ms })),
    limit: random.oneOf([
      undefined,
      { id: 'requestTooLong', who: [client.name], bytes: random.int(2 ** 20, 2 ** 23) } as const,
    ]),
  };
  // Remedies read only the cause of a link.
  const links = Object.keys(CAUSES).map((cause) => ({ cause }) as ChainLink);
  return remediesOfOutage(plan, outage, { atMs: 0, links, rules: [], remedies: [] }).map(
    ({ remedy, plan: changed }) => [remedy.text, changed],
  );
}
