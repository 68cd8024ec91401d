import { joinLines, wrap } from '../layout/display-width.ts';
import { counted, listed, grouped } from '../../../sim/kernel/numbers.ts';
import { defectGroups } from '../../../scenarios/history/defect-groups.ts';
import {
  groupedTableLines,
  painted,
  type PaintedRow,
  plain,
  tableLines,
  type TableStyle,
} from '../layout/table.ts';
import { type KnownDefect, isConfirmed, type DefectCheck } from '../../../scenarios/history/known-defect.ts';
import { versionsText } from '../../../scenarios/history/defect-releases.ts';
import { harmWords } from '../explanations/harm-text.ts';
import { compareVersions } from '../../../protocol/release/versions.ts';
import { SEVERITIES } from '../../../sim/model/catalogues/harm.ts';
import { factsOf, versionIn } from '../../../protocol/release/release.ts';
import { curatorRecords, effectOn, recordOf } from '../../../scenarios/history/catalogue/record.ts';
import { harmsText } from './record-text.ts';
import { releaseName } from './versions-text.ts';
import { BROKEN, KEPT } from '../run/outcome-text.ts';
import type { Trait, Upgrade } from '../../../scenarios/history/runs/compare-releases.ts';
import type { ReleaseDefects } from '../../../scenarios/history/runs/load-defects.ts';

const HEADS = {
  issue: 'issue',
  title: 'what went wrong',
  harm: 'harm',
  versions: 'versions',
  promise: 'broken promise',
  evidence: 'evidence',
} as const;
type Column = keyof typeof HEADS;
type Row = Readonly<Record<Column, string>>;

const DIFFERS = 'differs by release';

const cellsOf = (row: Row, shown: readonly Column[]): string[] => shown.map((name) => row[name]);

/** A narrower terminal gets no column for the promise, whose long names would leave no room for the titles. */
const MIN_WIDTH_FOR_PROMISE = 120;

const columnsFor = ({ columns = Infinity }: TableStyle): readonly Column[] =>
  (Object.keys(HEADS) as Column[]).filter((name) => name !== 'promise' || columns >= MIN_WIDTH_FOR_PROMISE);

const HINT =
  'The harm is what the scenario of each defect shows. "shown" means shown on real servers, and "read" only read from the source. zabsim history ISSUE has the symptoms of a defect, its workaround, and its scenario. zabsim history "MESSAGE" finds a defect by a line of your log.';

/** The output of `zabsim history`. */
export function listText(defects: readonly KnownDefect[], style: TableStyle): string {
  // The title of each group names the harm.
  const shown = columnsFor(style).filter((name) => name !== 'harm');
  const groups = defectGroups(defects).map((group) => ({
    title: group.title,
    rows: group.defects.map((defect) => cellsOf(rowInGroup(defect), shown)),
  }));
  const ofCurator = curatorRecords().map((record) => [record.id, harmsText(record), listed(record.versions)]);
  return joinLines([
    ...groupedTableLines(groups, style, cellsOf(HEADS, shown)),
    ...conditionLines(defects, style),
    '',
    ...groupedTableLines([{ title: 'Defects of Curator', rows: ofCurator }], style, [
      'issue',
      'harm',
      'known in',
    ]),
    '',
    ...hintLines(style),
  ]);
}

function rowInGroup(defect: KnownDefect): Row {
  const row = defectRow(defect, undefined);
  return row.harm === DIFFERS ? { ...row, title: `${row.title} (the harm ${DIFFERS})` } : row;
}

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
    ...(present.length === 0 ? [] : defectLines(present, { columns, palette }, release)),
    ...(conditional.length === 0
      ? []
      : [
          '',
          ...text('With a certain setting, it also has:').map(palette.strong),
          ...defectLines(conditional, { columns, palette }, release),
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
  const part = (head: string, traits: readonly Trait[], other: string): string[] => {
    const rows = traits.toSorted((a, b) => rankOf(a) - rankOf(b)).map((trait) => traitRow(trait, other));
    return rows.length === 0 ? [] : ['', ...strong(head), ...tableLines(rows, style.columns)];
  };
  const [old, next] = [from, to].map((name) => versionIn(name));
  const isDowngrade = old !== undefined && next !== undefined && compareVersions(next, old) < 0;
  const answer = `Of the defects and differences listed below, a ${isDowngrade ? 'downgrade' : 'change'} from ${releaseName(from)} to ${releaseName(to)} repairs ${repairs.length} and brings ${brings.length}. Both have ${both.length}.`;
  const parts = [
    part('It repairs:', repairs, to),
    part('It brings:', brings, from),
    part('Both have:', both, from),
  ];
  const advisories = Object.entries({ repairs, brings, leaves: both }).flatMap(([verb, traits]) => {
    const names = traits.flatMap(({ advisory }) => advisory ?? []).sort(byNumbers);
    return names.length === 0
      ? []
      : wrap(`Of Apache's advisories, it ${verb} ${listed(names)}.`, style.columns ?? 100);
  });
  const seeAlso =
    old === undefined || next === undefined
      ? []
      : [
          'The list leaves out changed defaults, ports and requirements. To see those for your ensemble:',
          `npx zabsim downtime zoo.cfg --release ${old} --to-release ${next}`,
        ];
  return joinLines([...strong(answer), ...advisories, ...seeAlso, ...parts.flat()]);
}

const byNumbers = new Intl.Collator('en', { numeric: true }).compare;

/** Sorts the worst harm first, and defects without a scenario last. */
const rankOf = ({ harm }: Trait): number =>
  harm === undefined ? SEVERITIES.length : SEVERITIES.indexOf(harm);

const withOtherName = (title: string, name: string | undefined): string =>
  name === undefined ? title : `${title} (${name})`;

/** `other` is the release that may lack this defect. */
function traitRow({ id, title, harm, formerHarm, onlyWith, sameHarmAs }: Trait, other: string): string[] {
  const setting = onlyWith === undefined ? '' : ` (only with ${onlyWith})`;
  const rest =
    sameHarmAs === undefined ? '' : ` (${releaseName(other)} has this harm through ${listed(sameHarmAs)})`;
  const former = formerHarm === undefined ? '' : `, before: ${harmWords(formerHarm)}`;
  return [
    id,
    withOtherName(title, factsOf(id).advisory) + setting + rest,
    harm === undefined ? 'no scenario' : harmWords(harm) + former,
  ];
}

/** With a release, the harm, the promise and the evidence are those of that release. */
function defectRow(defect: KnownDefect, release: string | undefined): Row {
  const version = versionIn(release);
  const { id, title, publishedAs, versions, onlyWith } = defect;
  const record = recordOf(defect);
  const { harm = 'unknown', promise = '' } = effectOn(record, version) ?? {};
  const isShown = version === undefined ? record.shownOn.length > 0 : record.shownOn.includes(version);
  return {
    issue: id,
    title: withOtherName(title, publishedAs ?? factsOf(id).advisory),
    harm: version === undefined && record.effects.length > 1 ? DIFFERS : harmWords(harm),
    versions: onlyWith === undefined ? versionsText(versions) : `${versionsText(versions)}, not by default`,
    promise,
    evidence: isShown ? 'shown' : 'read',
  };
}

function defectLines(defects: readonly KnownDefect[], style: TableStyle, release: string): string[] {
  const rows = [HEADS, ...defects.map((defect) => defectRow(defect, release))];
  const cells = rows.map((row) => cellsOf(row, columnsFor(style)));
  const [head = '', ...lines] = tableLines(cells, style.columns);
  return [style.palette.strong(head), ...lines, ...conditionLines(defects, style)];
}

const conditionLines = (defects: readonly KnownDefect[], { columns = 120 }: TableStyle): string[] =>
  defects.flatMap(({ id, onlyWith }) =>
    onlyWith === undefined ? [] : wrap(`${id} needs ${onlyWith}.`, columns),
  );

const hintLines = ({ columns, palette }: TableStyle): string[] =>
  wrap(HINT, columns ?? 120).map(palette.faint);

const CHECK_HEAD = ['issue', 'promise', 'broken with the defect', 'all kept without it'];

/** The output of `zabsim history --check`. */
export function checkText(checks: readonly DefectCheck[], style: TableStyle): string {
  const { palette } = style;
  const rows = checks.map((check): PaintedRow => {
    const { defect, runs, broken, passed } = check;
    const cells = [defect.id, defect.promise, shareText(broken, runs), shareText(passed, runs)];
    return [isConfirmed(check) ? plain : palette.bad, cells];
  });
  const failed = checks.filter((check) => !isConfirmed(check)).length;
  const conclusion =
    failed === 0
      ? palette.good(`${KEPT} Every defect breaks its promise, and nothing is broken without it.`)
      : palette.bad(`${BROKEN} ${grouped(failed)} of ${grouped(checks.length)} defects are not confirmed.`);
  return joinLines([...painted([[palette.strong, CHECK_HEAD], ...rows], style), '', conclusion]);
}

function shareText(count: number, runs: number): string {
  const mark = count === runs ? KEPT : BROKEN;
  if (runs === 1) return `${mark} ${count === 1 ? 'yes' : 'no'}`;
  return `${mark} ${grouped(count)} of ${grouped(runs)}`;
}
