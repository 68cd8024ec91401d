/** Adds up the outcomes of runs. Sums can be added too, and their order changes no outcome. */
import { assert } from '../../protocol/assert.ts';
import { groupBy } from '../../sim/kernel/groups.ts';
import {
  hasFailure,
  isDoubt,
  type PartOutcome,
  rankOf,
  type SubjectOutcome,
} from '../../sim/model/trace/outcome.ts';
import { withSubjects } from '../../sim/model/trace/subjects.ts';

/** The outcomes of the run with this number, or a sum whose parts already carry the numbers of their runs. */
interface Summand {
  readonly index: number;
  readonly parts: readonly PartOutcome[];
}

/** Whether an outcome goes into the sum. A mere remark does so only if it is a doubt or has `subjects`. */
export const isSummed = (part: PartOutcome): boolean =>
  part.remark === undefined || isDoubt(part) || part.subjects !== undefined;

/** Adds up runs. A part fails if it failed in any run. Otherwise it counts as tested if any run has tested it. */
export function sumOf(all: readonly Summand[]): readonly PartOutcome[] {
  const sum = new Map<string, PartOutcome>();
  for (const { index, parts } of all)
    for (const [key, part] of withKeys(parts))
      if (isSummed(part)) sum.set(key, joinPart(sum.get(key), numberedPart(part, index)));
  const joined = [...sum.values()];
  assert(
    hasFailure(joined) === all.some(({ parts }) => hasFailure(parts.filter(isSummed))),
    'a sum has a failure if and only if one of its runs has',
  );
  return joined;
}

/** Gives each part a unique key. Parts of one run may share a name, so the key also has a number. */
function withKeys(parts: readonly PartOutcome[]): readonly (readonly [string, PartOutcome])[] {
  const counts = new Map<string, number>();
  return parts.map((part) => {
    const name = `${part.kind} ${part.name}`;
    const number = counts.get(name) ?? 0;
    counts.set(name, number + 1);
    return [`${number} ${name}`, part];
  });
}

const numbered = <Judged extends SubjectOutcome>(judged: Judged, index: number): Judged => ({
  ...judged,
  index: judged.index ?? index,
  runs: runsOf(judged),
});

const numberedPart = (part: PartOutcome, index: number): PartOutcome => ({
  ...numbered(part, index),
  ...(part.subjects && { subjects: part.subjects.map((subject) => numbered(subject, index)) }),
});

function joinPart(known: PartOutcome | undefined, part: PartOutcome): PartOutcome {
  const joined = known === undefined ? part : join(known, part, measuredMs(known) - measuredMs(part));
  const subjects = [...(known?.subjects ?? []), ...(part.subjects ?? [])];
  return subjects.length === 0 ? joined : withSubjects(joined, joinSubjects(subjects));
}

const joinSubjects = (all: readonly SubjectOutcome[]): readonly SubjectOutcome[] =>
  [...groupBy(all, ({ name }) => name).values()]
    .map((same) => same.reduce((a, b) => join(a, b)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

function join<Judged extends SubjectOutcome>(a: Judged, b: Judged, lead = 0): Judged {
  const shown = decisive(a, b, lead);
  return ordinaryRank(a) === ordinaryRank(b) ? { ...shown, runs: runsOf(a) + runsOf(b) } : shown;
}

/**
 * Picks the outcome that a sum shows. The higher rank wins. At equal ranks, `a` wins if `lead` is positive and `b` if
 * it is negative. Otherwise the earlier run wins.
 */
function decisive<Judged extends SubjectOutcome>(a: Judged, b: Judged, lead = 0): Judged {
  const order = ordinaryRank(a) - ordinaryRank(b) || lead || (b.index ?? 0) - (a.index ?? 0);
  return order >= 0 ? a : b;
}

const runsOf = ({ runs = 1 }: SubjectOutcome): number => runs;

/**
 * The rank that an outcome had before any runs with locks disabled. The outcomes of shards are compared by this rank,
 * so that those extra runs count only if they were made for the whole campaign.
 */
const ordinaryRank = (judged: SubjectOutcome): number => judged.controls?.rankBefore ?? rankOf(judged);

function measuredMs(part: PartOutcome): number {
  if (part.kind !== 'expectation' || !('measured' in part)) return 0;
  return 'ms' in part.measured ? part.measured.ms : 0;
}
