/** Lets one call fail or hang in a random run, where it meets the other faults of that run. */
import { callOf } from '../../../../sim/model/catalogues/call-faults.ts';
import type { ChangedLine } from '../../../../sim/addons/java/jvm/changed-lines.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { lasting } from '../../../fuzz/generator/builders.ts';
import { randomFor, type RandomSource } from '../../../fuzz/generator/random-source.ts';
import { aimsAtPlace, callerOf, faultOf, withFaults } from '../calls/aim.ts';
import { type CallPlace, type ListedCall, placesAmong } from '../calls/places.ts';

/** This share of the strikes goes to the places with a changed method on their stack, if there are any. */
const SHARE_OF_CHANGED = 0.75;
/** Of the calls that can hang, this share does. */
const HANGING_SHARE = 0.3;

/**
 * `made` are the calls of this run without the strike, so the strike meets its call. A fault names no method that the
 * baseline lacks: it would never strike there, and a trial would blame the patch for whatever the fault does.
 */
export function withAddedStrike(
  plan: RunPlan,
  made: readonly ListedCall[],
  changes: readonly ChangedLine[],
  subSeed: number,
): RunPlan {
  const random = randomFor('added strike', subSeed);
  const added = new Set(changes.flatMap(({ method, isInNewMethod }) => (isInNewMethod ? method : [])));
  const calls = made
    .map((call) => ({ ...call, methods: call.methods.filter((method) => !added.has(method)) }))
    .filter(({ methods }) => methods.length > 0);
  if (calls.length === 0) return plan;
  const places = placesAmong(calls);
  const place = drawPlace(random, places, changes);
  const calledBy = callerOf(place, places);
  const aim = random.oneOf(aimsAtPlace(calls, place, calledBy));
  const { tickTime, initLimit, syncLimit } = plan.ensemble;
  const hangs = callOf(place.kind).canHang && random.chance(HANGING_SHARE);
  const fault = faultOf({ ...aim, hangs, calledBy });
  const strike = hangs ? lasting(random.ms(20, (initLimit + syncLimit) * tickTime), fault) : fault;
  return withFaults(plan, plan.timeline, [strike]);
}

/** Each method that makes a call is as likely as any other, however many callers it has. */
function drawPlace(
  random: RandomSource,
  places: readonly CallPlace[],
  changes: readonly ChangedLine[],
): CallPlace {
  const changed = places.filter(({ methods }) => changes.some(({ method }) => methods.includes(method)));
  const among = changed.length > 0 && random.chance(SHARE_OF_CHANGED) ? changed : places;
  const groups = groupBy(among, ({ kind, methods }) => `${kind} ${methods[0]}`);
  return random.oneOf(random.oneOf([...groups.values()]));
}
