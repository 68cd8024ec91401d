/** Gives optional fields their defaults: those of the plan, its clients, their operations, and its faults. */
import { definitionOf as faultDefinitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import { definitionOf } from '../../../sim/model/catalogues/operations.ts';
import { defaultOf, type Parameter } from '../../../sim/model/catalogues/parameters.ts';
import type { Activity, ClientPlan, OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import { withActivity, withClient, withEntry } from '../../../sim/model/plan/edit-plan.ts';
import type { TimelineEntry, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import { DEFAULT_SESSION_MS } from '../../../sim/model/plan/new-client.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { settlingOf } from '../../format/phases.ts';
import type { TryPlan } from './passes.ts';

/** Tries all changes at once, which mostly saves the other attempts, and then one after the other. */
function allThenEach<Change extends object>(
  changes: readonly Change[],
  attempt: (change: Change) => boolean,
): void {
  const all = changes.reduce((sum, change) => ({ ...sum, ...change }));
  if (!attempt(all)) for (const change of changes) attempt(change);
}

export function planOptions(plan: () => RunPlan, attempt: TryPlan): void {
  const changes: readonly Partial<RunPlan>[] = [
    { steps: undefined },
    { healthy: undefined },
    { data: undefined },
    { dns: undefined },
    { startLater: undefined },
    { settlingMs: settlingOf(plan()) },
  ];
  allThenEach(changes, (change) => attempt({ ...plan(), ...change }));
  for (const sid of plan().startLater ?? []) {
    const others = plan().startLater?.filter((other) => other !== sid) ?? [];
    if (others.length > 0) attempt({ ...plan(), startLater: others });
  }
}

/** Tries plain voters instead of observers and joining servers. Not with groups, as a new voter would need a group. */
export function serverOptions(plan: () => RunPlan, attempt: TryPlan): void {
  if (plan().ensemble.groups !== undefined) return;
  for (const [index, { joins: _, ...server }] of plan().ensemble.servers.entries()) {
    const { ensemble } = plan();
    const servers = ensemble.servers.with(index, { ...server, learnerType: 'PARTICIPANT' });
    attempt({ ...plan(), ensemble: { ...ensemble, servers } });
  }
}

const CLIENT_DEFAULTS: readonly Partial<ClientPlan>[] = [
  { afterExpiry: undefined },
  { address: undefined },
  { firstXid: undefined },
  { canBeReadOnly: undefined },
  { autoWatchReset: undefined },
  { juteMaxBuffer: undefined },
  { newSessionTimeoutMs: undefined },
  { service: undefined },
  { library: undefined },
];

export function clientOptions(plan: () => RunPlan, attempt: TryPlan): void {
  for (const [index, { sessionTimeoutMs }] of plan().clients.entries()) {
    // A healthy run states that its sessions are long enough. With a shorter session it could fail without any defect.
    const needsSession = plan().healthy !== undefined && sessionTimeoutMs > DEFAULT_SESSION_MS;
    const session = needsSession ? [] : [{ sessionTimeoutMs: DEFAULT_SESSION_MS }];
    allThenEach([...CLIENT_DEFAULTS, ...session], (change) => attempt(withClient(plan(), index, change)));
  }
}

/** An activity as it was when the pass began. */
interface ActivityToShrink extends Activity {
  readonly client: ClientPlan;
  readonly tryWith: (change: Partial<Activity>) => boolean;
  readonly operationNow: () => OperationPlan | undefined;
}

export const activitiesOf = (plan: () => RunPlan, attempt: TryPlan): readonly ActivityToShrink[] =>
  plan().clients.flatMap((client, at) =>
    client.activities.map((activity, index) => ({
      ...activity,
      client,
      tryWith: (change) => attempt(withActivity(plan(), at, index, (one) => ({ ...one, ...change }))),
      operationNow: () => plan().clients[at]?.activities[index]?.operation,
    })),
  );

export function activityOptions(plan: () => RunPlan, attempt: TryPlan): void {
  for (const { client, repeat, tryWith, operationNow } of activitiesOf(plan, attempt)) {
    const endless = repeat.kind === 'once' ? [] : [{ repeat: { ...repeat, untilMs: plan().durationMs } }];
    allThenEach([{ startMs: client.startMs }, { everySession: undefined }, ...endless], tryWith);
    whileAnyFails(operationNow, plainerOperations, (operation) => tryWith({ operation }));
  }
}

/** Replaces the part by a variant that still fails, again and again, until no variant does. */
function whileAnyFails<Part>(
  current: () => Part | undefined,
  variantsOf: (part: Part) => readonly Part[],
  attempt: (variant: Part) => boolean,
): void {
  let part = current();
  while (part !== undefined && variantsOf(part).some(attempt)) part = current();
}

function plainerOperations(operation: OperationPlan): readonly OperationPlan[] {
  if (operation.op === 'multiRead') return [];
  if (operation.op === 'multi')
    return operation.ops.flatMap((part, index) =>
      plainerOperations(part).map((plainer) => ({ ...operation, ops: operation.ops.with(index, plainer) })),
    );
  // A reconfiguration needs one of its lists of servers, although each of them is optional.
  const needed = operation.op === 'reconfig' ? ['add', 'remove', 'members'] : [];
  return withOneDefault(operation, definitionOf(operation.op).parameters, needed);
}

export function entryOptions(plan: () => RunPlan, attempt: TryPlan): void {
  for (const index of plan().timeline.keys()) {
    const plainer = (entry: TimelineEntry): readonly TimelineEntry[] => [
      ...plainerFaults(entry),
      ...plainerTriggers(entry.trigger, plan().durationMs).map((trigger) => ({ ...entry, trigger })),
    ];
    simplifyEntry(plan, attempt, index, plainer);
  }
}

export function simplifyEntry(
  plan: () => RunPlan,
  attempt: TryPlan,
  index: number,
  variantsOf: (entry: TimelineEntry) => readonly TimelineEntry[],
): void {
  const entry = (): TimelineEntry | undefined => plan().timeline[index];
  whileAnyFails(entry, variantsOf, (variant) => attempt(withEntry(plan(), index, variant)));
}

/** The variants of the entry in which one parameter of the fault has its default, except for the `needed` ones. */
export function plainerFaults(
  entry: TimelineEntry,
  needed: readonly string[] = [],
): readonly TimelineEntry[] {
  const { fault, ending } = entry;
  // Only a half-open connection can have an ending.
  const kept = fault.kind === 'disconnect' && ending !== undefined ? [...needed, 'told'] : needed;
  const variants = withOneDefault(fault, faultDefinitionOf(fault.kind).parameters, kept);
  return variants.map((plainer) => ({ ...entry, fault: plainer }));
}

function plainerTriggers(trigger: Trigger, durationMs: number): readonly Trigger[] {
  if (trigger.kind === 'every')
    return [
      { ...trigger, untilMs: durationMs },
      { ...trigger, fromMs: 0 },
    ];
  if (trigger.kind === 'when')
    return [
      { ...trigger, beforeMs: undefined },
      { ...trigger, afterMs: 0 },
    ];
  return [];
}

/**
 * The variants in which one optional parameter has its default. A parameter whose default depends on the others gets
 * its default too: without `power: lost`, a crash cannot have `lose: all`.
 */
function withOneDefault<Fields extends object>(
  fields: Fields,
  parameters: Readonly<Record<string, Parameter>> = {},
  needed: readonly string[],
): readonly Fields[] {
  const optional = Object.entries(parameters).filter(
    ([name, { is }]) => is === 'optional' && !needed.includes(name),
  );
  const dependent = optional.filter(([, parameter]) => typeof parameter.default === 'function');
  const reset = (old: Fields, [name, parameter]: readonly [string, Parameter]): Fields => ({
    ...old,
    [name]: defaultOf(parameter, old as Record<string, unknown>),
  });
  const changes = (one: readonly [string, Parameter]): boolean =>
    JSON.stringify(reset(fields, one)) !== JSON.stringify(fields);
  return optional.filter(changes).map((one) => [one, ...dependent].reduce(reset, fields));
}
