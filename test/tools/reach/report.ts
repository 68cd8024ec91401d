import { PHASES } from '../../../scenarios/fuzz/generator/phases.ts';
import { grouped } from '../../../sim/kernel/numbers.ts';
import type { LocatedBranch } from './files.ts';
import { pairOf, VISITORS } from './pairs.ts';
import { entriesWithout, KINDS, pairsOf, type Reason, reasonOf, textOf } from './reasons.ts';

/** Each branch of these folders has to be taken, or to have a reason. */
const CORE = ['election', 'leader', 'learner', 'processors', 'storage'];

export interface Reach {
  readonly branches: readonly LocatedBranch[];
  /** In how many runs each pair has met. */
  readonly pairs: ReadonlyMap<string, number>;
  readonly reasons: readonly Reason[];
}

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
}

const folderOf = ({ file }: LocatedBranch): string =>
  file.includes('/') ? file.slice(0, file.indexOf('/')) : 'root';
const isCore = (branch: LocatedBranch): boolean => CORE.includes(folderOf(branch));
const isMissed = ({ times }: LocatedBranch): boolean => times === 0;
const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(1)} %`;
const lineOf = (branch: LocatedBranch): string => `${branch.file}:${branch.sourceLine}  ${textOf(branch)}`;

export const ALL_PAIRS = VISITORS.flatMap((visitor) =>
  [...PHASES.keys()].map((phase) => pairOf(visitor, phase)),
);

/** A table of Markdown, so that the manual can have it as it is. The first column is aligned to the left. */
function tableOf([head = [], ...rows]: readonly (readonly string[])[]): readonly string[] {
  const widths = head.map((_, at) => Math.max(...[head, ...rows].map((row) => row[at]?.length ?? 0)));
  const line = (cells: readonly string[]): string =>
    `| ${widths.map((width, at) => (cells[at] ?? '')[at === 0 ? 'padEnd' : 'padStart'](width)).join(' | ')} |`;
  const rule = widths.map((width, at) => (at === 0 ? '-'.repeat(width) : `${'-'.repeat(width - 1)}:`));
  return [head, rule, ...rows].map(line);
}

export function branchTable({ branches, reasons }: Reach): readonly string[] {
  const row = (name: string, all: readonly LocatedBranch[]): readonly string[] => {
    const kinds = all.filter(isMissed).map((one) => reasonOf(reasons, one.file, one)?.kind);
    const count = (kind: Reason['kind'] | undefined): number => kinds.filter((one) => one === kind).length;
    const taken = all.length - kinds.length;
    return [
      name,
      grouped(all.length),
      percent(taken, all.length),
      percent(taken, all.length - count('old release')),
      String(all.filter(({ times }) => times === 1).length),
      ...[...KINDS, undefined].map((kind) => String(count(kind))),
    ];
  };
  const ofFolder = (folder: string): readonly string[] =>
    row(
      folder,
      branches.filter((one) => folderOf(one) === folder),
    );
  return tableOf([
    ['folder', 'branches', 'taken', 'without old', 'once', ...KINDS, 'no reason'],
    ...CORE.map(ofFolder),
    row('these five', branches.filter(isCore)),
    ...[...new Set(branches.filter((one) => !isCore(one)).map(folderOf))].map(ofFolder),
  ]);
}

export function pairSentence({ pairs, reasons }: Reach): string {
  const never = ALL_PAIRS.filter((pair) => !pairs.has(pair));
  const listed = new Set(reasons.flatMap(pairsOf));
  const once = ALL_PAIRS.filter((pair) => pairs.get(pair) === 1).length;
  return (
    `Of ${ALL_PAIRS.length} pairs (${VISITORS.length} operations and faults × ${PHASES.size} phases), ` +
    `${ALL_PAIRS.length - never.length} met, ${once} of them in one run only. ` +
    `Of the ${never.length} others, ${never.filter((pair) => listed.has(pair)).length} have a reason.`
  );
}

/** Where the campaign and the list of reasons disagree. */
export function disagreements({ branches, pairs, reasons }: Reach): readonly Section[] {
  const missed = branches.filter(isMissed);
  const unexplained = missed.filter((one) => isCore(one) && reasonOf(reasons, one.file, one) === undefined);
  const listed = new Set(reasons.flatMap(pairsOf));
  // Another campaign may miss what is rare.
  const strict = reasons.filter(({ kind }) => kind !== 'rare');
  return [
    { title: 'Never taken, without a reason', lines: outermost(unexplained).map(lineOf) },
    {
      title: 'Never met, without a reason',
      lines: ALL_PAIRS.filter((pair) => !pairs.has(pair) && !listed.has(pair)),
    },
    {
      title: 'Reached, although the list has a reason',
      lines: [
        ...entriesWithout(strict, missed),
        ...strict.flatMap(pairsOf).filter((pair) => pairs.has(pair)),
      ],
    },
  ];
}

const outermost = (missed: readonly LocatedBranch[]): readonly LocatedBranch[] =>
  missed.filter(({ inside }) => inside?.times !== 0);

/** All that was reached only once, and what was not reached outside of the five folders. */
export const details = ({ branches, pairs, reasons }: Reach): readonly Section[] => [
  { title: 'Taken once', lines: branches.filter(({ times }) => times === 1).map(lineOf) },
  { title: 'Met in one run', lines: ALL_PAIRS.filter((pair) => pairs.get(pair) === 1) },
  {
    title: 'Never taken',
    lines: outermost(branches.filter(isMissed)).map(
      (one) => `${lineOf(one)}  (${reasonOf(reasons, one.file, one)?.kind ?? 'no reason'})`,
    ),
  },
];
