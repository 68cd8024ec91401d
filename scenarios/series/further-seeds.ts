/** Keeps a lone run with a random seed from being red by luck: what it has left untested, another seed may test. */
import { judged as judgedExpectation } from '../../sim/run/expectations/expectations.ts';
import { type PartOutcome, worstOutcome, unknownVersionsAmong } from '../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';

/** Of a part that one seed in three tests, these seeds and the first leave 3 in 10,000 untested. */
const MAX_SEEDS = 19;
/** A long run gets fewer seeds, so that the answer does not take much longer than that of a short one. */
const MAX_EVENTS = 2_000_000;

/**
 * Returns the first run that fails or tests everything. If there is none, it returns `first`, in which each part has
 * held that any seed has tested. It yields each further seed, and is given the run with that seed.
 */
export function* furtherSeeds<Made extends { readonly result: RunResult }>(
  first: Made,
): Generator<string, Made, Made> {
  let { result } = first;
  const count = Math.min(MAX_SEEDS, Math.ceil(MAX_EVENTS / Math.max(1, result.events)));
  // No other seed can test an unknown release.
  if (unknownVersionsAmong(result.outcomes).length > 0) return first;
  for (let number = 1; number <= count && result.outcome === 'notTested'; number++) {
    const other = yield `${first.result.seed}.${number}`;
    if (other.result.outcome !== 'notTested') return other;
    result = withPartsOf(other.result, result);
  }
  return { ...first, result };
}

/** Adds to `result` what only the other run has tested. */
function withPartsOf(other: RunResult, result: RunResult): RunResult {
  const outcomes = result.outcomes.map((part): PartOutcome => {
    if (part.outcome !== 'notTested') return part;
    const same = other.outcomes.filter(({ kind, name }) => kind === part.kind && name === part.name);
    const [tested] = same;
    if (tested?.outcome !== 'held' || same.some(({ outcome }) => outcome !== 'held')) return part;
    return { ...tested, witness: `with the seed ${other.seed}, ${tested.witness}` };
  });
  const expectations = outcomes
    .filter(({ kind }) => kind === 'expectation')
    .map((part) => judgedExpectation(part.name, part).result);
  return { ...result, outcomes, expectations, outcome: worstOutcome(outcomes) };
}
