/** Users keep plans as JSON, so a plan may come from an earlier release, and may lack what JSON cannot hold. */
import { currentName } from '../../protocol/release/release.ts';
import type { RequestBody } from '../../protocol/client-packets.ts';
import type { EnsembleConfig } from '../../protocol/config.ts';
import { withDefaults } from '../../protocol/settings.ts';
import type { ClientPlan, CodeAction } from '../../sim/plan/client-plan.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { impliedRoleInOn } from './emitters.ts';
import { withHeardExpiries } from './expectations.ts';
import { withUpperLimits } from './stored-limits.ts';

/** Returns the plan with Maps that `JSON.stringify` writes as lists of entries, instead of as `{}`. */
export const storablePlan = (plan: RunPlan): RunPlan => ({ ...plan, ensemble: withMaps(plan.ensemble) });

/**
 * Converts a stored plan to the form of this release. A field that becomes required needs its default here, unless it
 * is a setting. Timeline entries stay the same objects, because a property test finds its faults by identity.
 */
export function restoredPlan(stored: RunPlan): RunPlan {
  const plan = withUpperLimits(stored);
  const { ensemble, clients, expectations, tape } = plan;
  const roleInOn = plan.roleInOn ?? impliedRoleInOn(plan);
  return {
    ...plan,
    ensemble: withMaps({ ...ensemble, ...withDefaults(ensemble) }),
    release: currentName(plan.release),
    clients: clients.map(restoredClient),
    expectations: withHeardExpiries(expectations, clients.length),
    ...(roleInOn && { roleInOn }),
    ...(tape && { tape: tape.map(({ at, input }) => ({ at, input: withBytes(input, 'frame') })) }),
  };
}

function withMaps(ensemble: EnsembleConfig): EnsembleConfig {
  const { groups, weights } = ensemble;
  return {
    ...ensemble,
    ...(groups && { groups: storableMap(groups) }),
    ...(weights && { weights: storableMap(weights) }),
  };
}

function storableMap<Key, Value>(entries: Iterable<readonly [Key, Value]>): ReadonlyMap<Key, Value> {
  const map = new Map(entries);
  return Object.defineProperty(map, 'toJSON', { value: () => [...map] });
}

function restoredClient(client: ClientPlan): ClientPlan {
  const code = client.code?.map((turn) => ({ ...turn, actions: turn.actions.map(restoredAction) }));
  return code === undefined ? client : { ...client, code };
}

const restoredAction = (action: CodeAction): CodeAction =>
  'body' in action ? { ...action, body: restoredRequest(action.body) } : withBytes(action, 'frame');

function restoredRequest(body: RequestBody): RequestBody {
  if (body.op === 'multi') return { ...body, ops: body.ops.map((op) => withBytes(op, 'data')) };
  return withBytes(body, body.op === 'auth' ? 'auth' : 'data');
}

/** Restores bytes, which JSON writes as `{ "0": 7 }` (Uint8Array) or `{ "type": "Buffer", "data": [7] }` (Buffer). */
function withBytes<Owner extends object>(owner: Owner, key: string): Owner {
  const value: unknown = Reflect.get(owner, key);
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return owner;
  const bytes = 'data' in value ? value.data : Object.values(value);
  return { ...owner, [key]: Uint8Array.from(bytes as number[]) };
}
