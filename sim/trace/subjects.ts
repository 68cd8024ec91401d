/** A subject is a section, a resource or a deadline. Each has its own outcome, so that none can hide another. */
import { groupBy } from '../kernel/get-or-add.ts';
import { listed } from '../kernel/numbers.ts';
import { type Member, type PartOutcome, rankOf, type SubjectOutcome } from './outcome.ts';

/** A check with more subjects has computed its names. They then count as one, which also bounds the memory of a sum. */
export const MAX_SUBJECTS = 10;
export const ALL_NAMES = '*';

const IDS = '#';
/** Matches a name that begins with a number, a hash or a UUID. */
const ID = /^\P{L}*(?:[a-f]*\d[\da-f]*|[a-f]{7,})(?![\p{L}\d])/iu;
const FIRST_WORD = /^[^\p{L}\d]*\p{L}+/u;

/**
 * Names that continue the same first word are one subject, such as `job*` for `job-17` and `job:acme`. Code computes
 * such names, and most of them never see a rival.
 */
function subjectOf(name: string): string {
  const [word] = FIRST_WORD.exec(name) ?? [];
  if (word === undefined || ID.test(name)) return IDS;
  return word === name ? name : `${word}*`;
}

/** Groups what a checker knows of each name. */
export function bySubject<Named extends { readonly name: string }>(
  all: readonly Named[],
): readonly (readonly [subject: string, members: readonly Named[]])[] {
  const groups = groupBy(all, ({ name }) => subjectOf(name));
  return groups.size > MAX_SUBJECTS ? [[ALL_NAMES, all]] : [...groups];
}

/** In a pattern, `*` stands for any text, and every other character for itself. */
export const matcherOf = (pattern: string): RegExp =>
  new RegExp(`^${pattern.replaceAll(/[$()+.?[\\\]^{|}]/g, '\\$&').replaceAll(/\*+/g, '.*')}$`, 's');

/** The limit bounds the memory of a sum. A subject with so many members may have more. */
export const MAX_MEMBERS = 50;

/** A name is tested if any run has tested it. The first names are kept, so that the order of runs does not matter. */
export const joinMembers = (all: readonly Member[]): readonly Member[] =>
  [...groupBy(all, ({ name }) => name)]
    .map(([name, same]) => ({ name, isTested: same.some(({ isTested }) => isTested) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .slice(0, MAX_MEMBERS);

/** Returns the subject with the members of these ones, if they have any. */
export function withMembersOf(subject: SubjectOutcome, others: readonly SubjectOutcome[]): SubjectOutcome {
  const members = joinMembers(others.flatMap((other) => other.members ?? []));
  return members.length === 0 ? subject : { ...subject, members };
}

export const needsNoRival = ({ stated = [] }: SubjectOutcome): boolean => stated.includes('needsNoRival');

/** Two clients that nothing has kept apart come before other gaps, because they may have no lock. */
const byUrgency = (a: SubjectOutcome, b: SubjectOutcome): number =>
  rankOf(a) - rankOf(b) ||
  Number(b.lacks === 'meeting') - Number(a.lacks === 'meeting') ||
  (a.runs ?? 1) - (b.runs ?? 1);

/**
 * Of the subjects that count and have not failed, returns the one that was tested least. If there is none, one that
 * needs no rival stands for the check, which is then a remark too.
 */
export const leastTested = (subjects: readonly SubjectOutcome[]): SubjectOutcome | undefined =>
  subjects.filter(({ outcome, remark }) => outcome !== 'failed' && remark === undefined).sort(byUrgency)[0] ??
  subjects.find((subject) => subject.remark && needsNoRival(subject));

/** A check that has not failed takes the outcome of its worst subject. Its witness names those that do not count. */
export function withSubjects(part: PartOutcome, subjects: readonly SubjectOutcome[]): PartOutcome {
  const shown: SubjectOutcome = part.outcome === 'failed' ? part : (leastTested(subjects) ?? part);
  const { stated: _stated, members: _members, ...worst } = shown;
  const whole = { kind: part.kind, ...worst, name: part.name, subjects };
  const remarks = subjects.flatMap((one) => (one.remark && !needsNoRival(one) ? `\`${one.name}\`` : []));
  if (whole.outcome !== 'held' || remarks.length === 0) return whole;
  return {
    ...whole,
    witness: `${whole.witness}; neither a rival nor a control run came to ${listed(remarks)}`,
  };
}
