import { joinLines, wrap } from '../display-width.ts';
import { counted, listed, grouped } from '../../../sim/kernel/numbers.ts';
import { tableLines, tableRows, type TableStyle } from '../table.ts';
import { type KnownDefect, isConfirmed, type DefectCheck } from '../../../scenarios/history/known-defect.ts';
import { versionsText } from '../../../scenarios/history/defect-releases.ts';
import { harmWords } from '../harm-text.ts';
import { releaseName } from './versions-text.ts';
import { BROKEN, KEPT } from '../verdict-text.ts';
import type { Trait, Upgrade } from '../../../scenarios/history/runs/compare-releases.ts';
import type { ReleaseDefects } from '../../../scenarios/history/runs/load-defects.ts';

const HEAD = ['issue', 'what went wrong', 'harm', 'versions', 'broken promise'];
const HINT =
  'The harm is what the scenario of each defect shows. zabsim history ISSUE runs that scenario with the defect and without it. zabsim history "MESSAGE" finds a defect by a line of your log.';

/** The output of `zabsim history`. */
export const listText = (defects: readonly KnownDefect[], style: TableStyle): string =>
  joinLines([...defectLines(defects, style), '', ...hintLines(style)]);

/** The output of `zabsim history --release`. */
export function releaseText(
  { release, present, conditional, absent, others, unsimulated }: ReleaseDefects,
  { columns, palette }: TableStyle,
): string {
  const text = (sentence: string): string[] => wrap(sentence, columns ?? 100);
  const all = counted(present.length + conditional.length + absent.length, 'known defect');
  const count = present.length === 0 ? 'none.' : `${present.length}:`;
  return joinLines([
    ...text(`Of ${all}, ${releaseName(release)} has ${count}`).map(palette.strong),
    ...(present.length === 0 ? [] : defectLines(present, { columns, palette })),
    ...(conditional.length === 0
      ? []
      : [
          '',
          ...text('With a certain setting, it also has:').map(palette.strong),
          ...defectLines(conditional, { columns, palette }),
        ]),
    ...(others.length === 0 ? [] : ['', ...text('It also differs in behaviours that no scenario shows:')]),
    ...tableLines(others, columns),
    ...(unsimulated.length === 0 ? [] : ['', ...text('It also has defects that Zabsim does not simulate:')]),
    ...tableLines(unsimulated, columns),
    '',
    ...(present.length === 0 ? [] : text('These are the defects that Zabsim knows, not all that there are.')),
    ...(absent.length === 0 ? [] : text(`It does not have ${listed(absent.map(({ id }) => id))}.`)),
    ...hintLines({ columns, palette }),
  ]);
}

/** The output of `zabsim history --release OLD --to NEW`. */
export function upgradeText({ from, to, repairs, brings, both }: Upgrade, style: TableStyle): string {
  const strong = (text: string): string[] => wrap(text, style.columns ?? 100).map(style.palette.strong);
  const row = ({ id, title, harm, onlyWith }: Trait): string[] => [
    id,
    onlyWith === undefined ? title : `${title} (only with ${onlyWith})`,
    harm === undefined ? 'no scenario' : harmWords(harm),
  ];
  const part = (head: string, traits: readonly Trait[]): string[] =>
    traits.length === 0 ? [] : ['', ...strong(head), ...tableLines(traits.map(row), style.columns)];
  const answer = `Of the defects and differences that Zabsim knows, a change from ${releaseName(from)} to ${releaseName(to)} repairs ${repairs.length} and brings ${brings.length}. Both have ${both.length}.`;
  const parts = [part('It repairs:', repairs), part('It brings:', brings), part('Both have:', both)];
  return joinLines([...strong(answer), ...parts.flat()]);
}

function defectLines(defects: readonly KnownDefect[], { columns, palette }: TableStyle): string[] {
  const rows = defects.map(({ id, title, publishedAs, versions, onlyWith, promise, harm }) => [
    id,
    publishedAs === undefined ? title : `${title} (${publishedAs})`,
    harmWords(harm ?? 'unknown'),
    onlyWith === undefined ? versionsText(versions) : `${versionsText(versions)}, not by default`,
    promise,
  ]);
  const [head = '', ...lines] = tableLines([HEAD, ...rows], columns);
  const conditions = defects.flatMap(({ id, onlyWith }) =>
    onlyWith === undefined ? [] : wrap(`${id} needs ${onlyWith}.`, columns ?? 120),
  );
  return [palette.strong(head), ...lines, ...conditions];
}

const hintLines = ({ columns, palette }: TableStyle): string[] =>
  wrap(HINT, columns ?? 120).map(palette.faint);

const CHECK_HEAD = ['issue', 'promise', 'broken with the defect', 'all kept without it'];

/** The output of `zabsim history --check`. */
export function checkText(checks: readonly DefectCheck[], { columns, palette }: TableStyle): string {
  const rows = checks.map(({ defect, runs, broken, passed }) => [
    defect.id,
    defect.promise,
    shareText(broken, runs),
    shareText(passed, runs),
  ]);
  const [head = [], ...lines] = tableRows([CHECK_HEAD, ...rows], columns);
  const failed = checks.filter((check) => !isConfirmed(check)).length;
  const conclusion =
    failed === 0
      ? palette.good(`${KEPT} Every defect breaks its promise, and nothing is broken without it.`)
      : palette.bad(`${BROKEN} ${grouped(failed)} of ${grouped(checks.length)} defects are not confirmed.`);
  const coloured = checks.flatMap((check, index) =>
    (lines[index] ?? []).map((line) => (isConfirmed(check) ? line : palette.bad(line))),
  );
  return joinLines([...head.map(palette.strong), ...coloured, '', conclusion]);
}

function shareText(count: number, runs: number): string {
  const mark = count === runs ? KEPT : BROKEN;
  if (runs === 1) return `${mark} ${count === 1 ? 'yes' : 'no'}`;
  return `${mark} ${grouped(count)} of ${grouped(runs)}`;
}
