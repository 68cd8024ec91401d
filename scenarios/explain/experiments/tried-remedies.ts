/** Tries the remedies of a chain, so that a report gives only advice that was seen to help. */
import { groupBy } from '../../../sim/kernel/groups.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import type { Service } from '../../../sim/run/service-run.ts';
import type { ChainRemedy, TriedRemedy } from '../../../sim/model/trace/chain.ts';
import { type Change, LEFT, type Pair, SEEDS } from '../../series/experiment.ts';
import { type Candidate, remediesOfOutage } from './changes.ts';
import { planWithEdit } from './edits.ts';
import { counting, type Failure, type Subject, type Test } from './failures.ts';

/**
 * Returns the best remedy that runs have confirmed, those that are told beside it, and the advice that no run can try.
 * The remedies at the root of the chain come first, because they remove the most.
 */
export function* triedRemedies(failure: Failure, subject: Subject): Test<readonly ChainRemedy[]> {
  const { chain, outage } = failure;
  const ofRules = chain.remedies.toReversed().flatMap((remedy): Candidate[] => {
    const plan = remedy.edit && planWithEdit(subject.plan, remedy.edit);
    return plan === undefined ? [] : [{ remedy, plan, isLastResort: remedy.fitsFault }];
  });
  const all = [...ofRules, ...(outage ? remediesOfOutage(subject.plan, outage, chain) : [])];
  const confirmed: ChainRemedy[] = [];
  for (const group of groupBy(all, ({ beside }) => beside).values())
    for (const candidate of yield* bestFirst(group, failure, subject)) {
      const tried = yield* trialOf(candidate, failure, subject);
      if (tried === undefined) continue;
      confirmed.push({ ...candidate.remedy, tried });
      break;
    }
  return [...chain.remedies.filter(({ edit }) => edit === undefined), ...confirmed];
}

const changeOf = ({ remedy, plan }: Candidate): Change => ({
  key: remedy.text + JSON.stringify(remedy.edit),
  plan,
});

/** Orders remedies against an outage by their effect with the seed of the run. Lost sessions count before seconds. */
function* bestFirst(
  candidates: readonly Candidate[],
  failure: Failure,
  subject: Subject,
): Test<readonly Candidate[]> {
  const effects = [];
  for (const candidate of candidates) {
    const run = failure.outage && (yield* subject.experiment.run(changeOf(candidate)));
    const ms = Math.min(Number.MAX_VALUE, (run && failure.length?.amountIn(run)) ?? 0);
    effects.push({
      candidate,
      late: Number(candidate.isLastResort === true),
      lost: run?.sessionsExpired ?? 0,
      ms,
    });
  }
  return effects
    .toSorted((a, b) => a.late - b.late || a.lost - b.lost || a.ms - b.ms)
    .map(({ candidate }) => candidate);
}

/** A remedy has to shorten the outage of the chain, and let no more sessions expire. Without one, it has to prevent. */
function* trialOf(candidate: Candidate, failure: Failure, subject: Subject): Test<TriedRemedy | undefined> {
  const { outage, fails } = failure;
  const length = outage && failure.length;
  const isOfAllSeeds = outage !== undefined && (outage.ensemble || outage.limit !== undefined);
  const { is, pairs } = yield* subject.experiment.test({
    change: changeOf(candidate),
    ...(length ? { ...length, left: LEFT.shorter } : { ...counting(fails), left: LEFT.gone }),
    seeds: isOfAllSeeds ? SEEDS.few : SEEDS.many,
    isOfWorst: length !== undefined && !isOfAllSeeds,
  });
  const moreLost = ({ usual, changed }: Pair<Service>): number =>
    changed.sessionsExpired - (usual ?? subject.result).sessionsExpired;
  if (is !== 'confirmed' || (length && sum(pairs, moreLost) > 0)) return undefined;
  return {
    seeds: pairs.length,
    failed: pairs.filter(({ changed }) => fails(changed)).length,
    failedBefore: pairs.filter(({ usual }) => usual === undefined || fails(usual)).length,
    ...(length && { ms: Math.max(...pairs.map(({ changed }) => length.amountIn(changed))) }),
  };
}
