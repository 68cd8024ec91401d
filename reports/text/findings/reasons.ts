/** The facts about faults and outages that findings of several kinds share. */
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import { cutList, duration } from '../../../sim/kernel/numbers.ts';
import { withAddresses } from '../../../sim/world/faults/timeline.ts';
import { sidesOf, type TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { FaultResult, Outage, RunResult } from '../../../sim/model/trace/result.ts';
import { faultWords, nounOf } from '../run/fault-sentences.ts';
import { sameFailureIn } from '../../../scenarios/explain/replay/recording.ts';

/** A result that a test has read from JSON comes without its plan. */
export interface Run {
  readonly result: RunResult;
  readonly plan?: RunPlan | undefined;
}

const MAX_FAULTS = 3;

/**
 * Names the last faults up to `untilMs`, apart from those that the links `shown` have. No rerun has tested them, so the
 * sentence doesn't call them the cause. It's empty if the links have all of them.
 */
export function faultsText(
  { result, plan }: Run,
  untilMs = Infinity,
  shown: readonly ChainLink[] = [],
): string {
  const all = result.faults.filter(({ atMs, struck }) => atMs <= untilMs && struck.length > 0);
  const faults = all.filter((one) => !shown.some(({ fault = -1 }) => result.faults[fault] === one));
  const when = untilMs === Infinity ? 'in this run' : 'before it';
  if (faults.length === 0) return all.length === 0 ? `There was no fault ${when}.` : '';
  // If there are too many faults, first leave out those that only end another fault, as a restart mostly does.
  const harmful = faults.filter(({ kind }) => definitionOf(kind).effect !== 'repairs');
  const clauses = mostTelling(faults.length > MAX_FAULTS && harmful.length > 0 ? harmful : faults).map(
    (fault) => `at ${duration(fault.atMs)}, ${clauseOf(fault, plan)}`,
  );
  const [few, many] = faults.length < all.length ? ['Other faults', 'other faults'] : ['Faults', 'faults'];
  const which = faults.length > MAX_FAULTS ? `Some of the ${faults.length} ${many}` : few;
  return `${which} ${when}: ${clauses.join('; ')}.`;
}

/** Picks the faults to name: first the last of each kind, so that many broken connections do not hide a crash. */
function mostTelling(faults: readonly FaultResult[]): readonly FaultResult[] {
  const lasts = new Set(new Map(faults.map((fault) => [fault.kind, fault])).values());
  const chosen = faults.toSorted((a, b) => Number(lasts.has(a)) - Number(lasts.has(b))).slice(-MAX_FAULTS);
  return faults.filter((fault) => chosen.includes(fault));
}

function clauseOf({ key, text, struck }: FaultResult, plan: RunPlan | undefined): string {
  const planned = withAddresses(plan?.timeline ?? []).find(({ address, entry }) =>
    key === undefined ? entry.text === text : address === key.address,
  );
  if (plan === undefined || planned === undefined) return `\`${text}\` hit ${cutList(struck, MAX_FAULTS)}`;
  return faultWords(planned.entry, partyNamesOf(plan), sidesStruck(planned.entry, struck, plan));
}

/** The targets on each side of a fault. `struck` mixes the sides, so with two sides most roles stay unresolved. */
function sidesStruck({ fault }: TimelineEntry, struck: readonly string[], plan: RunPlan): string[][] {
  const sides = sidesOf(fault);
  if (sides.length === 1 && struck.length <= MAX_FAULTS) return [[...struck]];
  const names = new Set(struck);
  const nameOf = partyNamesOf(plan);
  const [client, other] = plan.clients.filter(({ name }) => names.has(name));
  return sides.map((side) =>
    side.map((target) =>
      ['thatProcess', 'anyClient', 'anyHolder'].includes(target.kind) && client && !other
        ? client.name
        : nounOf(target, nameOf),
    ),
  );
}

export const longestOf = (outages: readonly Outage[]): Outage | undefined =>
  outages.toSorted((a, b) => b.ms - a.ms)[0];

export const touches = (outage: Outage, fromMs = 0, untilMs = Infinity): boolean =>
  outage.fromMs <= untilMs && (outage.toMs ?? Infinity) >= fromMs;

/** Whether real servers have refused handshakes during the outage. */
export const hasRefusals = (outage: Outage | undefined, { refusals = [] }: RunResult): boolean =>
  outage !== undefined && refusals.some(({ firstMs, lastMs }) => touches(outage, firstMs, lastMs));

/** The subject of the recorded failure, if this is the recorded run. */
export const reproducedIn = ({ plan, result }: Run): string | undefined =>
  plan?.recorded?.fingerprint === result.fingerprint
    ? sameFailureIn(result, plan.recorded)?.subject
    : undefined;
