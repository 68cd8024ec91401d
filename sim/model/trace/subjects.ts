/** A subject is a critical section, fenced resource or deadline of a check. Each must be tested separately. */
import { type PartOutcome, rankOf, type SubjectOutcome } from './outcome.ts';

/** In a pattern, `*` stands for any text, and every other character for itself. */
export function matcherOf(pattern: string): RegExp {
  const parts = pattern.split(/\*+/).map((part) => RegExp.escape(part));
  return new RegExp(`^${parts.join('.*')}$`, 's');
}

export const needsNoRival = ({ stated = [] }: SubjectOutcome): boolean => stated.includes('needsNoRival');

/** Sorts the least tested first. Among equals, a section where neither client waited leads: it may have no lock. */
const byUrgency = (a: SubjectOutcome, b: SubjectOutcome): number =>
  rankOf(a) - rankOf(b) ||
  Number(b.lacks === 'meeting') - Number(a.lacks === 'meeting') ||
  (a.runs ?? 1) - (b.runs ?? 1);

/**
 * Returns the least tested subject that has not failed and is no mere `remark`. If there is none, it returns a
 * `needsNoRival` subject, which makes the whole check a `remark` too.
 */
export const leastTested = (subjects: readonly SubjectOutcome[]): SubjectOutcome | undefined =>
  subjects.filter(({ outcome, remark }) => outcome !== 'failed' && remark === undefined).sort(byUrgency)[0] ??
  subjects.find((subject) => subject.remark && needsNoRival(subject));

/** Gives a check that has not failed the outcome of its least tested subject, such as a critical section. */
export function withSubjects(part: PartOutcome, subjects: readonly SubjectOutcome[]): PartOutcome {
  const shown: SubjectOutcome = part.outcome === 'failed' ? part : (leastTested(subjects) ?? part);
  const { stated: _stated, ...worst } = shown;
  return { kind: part.kind, ...worst, name: part.name, subjects };
}
