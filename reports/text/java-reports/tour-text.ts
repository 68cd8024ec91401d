/** What the tour has shown of a patch. */
import { realOf, type TourDifference } from '../../../scenarios/apps/real-servers/summary.ts';
import type { CampaignReport } from '../../../scenarios/fuzz/campaign/report.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import type { TextStyle } from '../colours.ts';
import { hanging, printable, wrap } from '../display-width.ts';
import { repeatCommand, runOfFile, DEFAULT_REAL_SEED } from '../reproduce.ts';

const MOST_DIFFERENCES = 8;
const SIDES = ['with the patch', 'without it'] as const;

export function tourDifferenceText(
  { subject, field, own, other, count }: TourDifference,
  sides: readonly [string, string] = SIDES,
): string {
  const more = count > 1 ? ` (${grouped(count - 1)} more like it)` : '';
  return printable(
    `${subject}: ${field === 'error' ? '' : `${field}: `}${own} ${sides[0]}, but ${other} ${sides[1]}${more}`,
  );
}

/** The reasons why a campaign without a new failure still gets no ✔. */
export function tourWarnings(report: CampaignReport): readonly string[] {
  const { differences = [], incomplete } = realOf(report)?.tour ?? {};
  return [
    ...(differences.length === 0
      ? []
      : [`The patch behaves differently in ${counted(differences.length, 'way')}.`]),
    ...(incomplete === undefined ? [] : ['The tour is incomplete.']),
  ];
}

/** For JUnit and GitHub. */
export const tourTexts = (report: CampaignReport): readonly string[] =>
  tourLines(report, { columns: Infinity, verbose: true });

export function tourLines(
  report: CampaignReport,
  { columns, verbose }: Pick<TextStyle, 'columns' | 'verbose'>,
): string[] {
  const real = realOf(report);
  if (real?.tour === undefined) return [];
  const { requests, differences, incomplete, file } = real.tour;
  const tour = `a tour of ${counted(requests, 'request')}`;
  const gap =
    incomplete === undefined ? [] : wrap(printable(`The tour is incomplete: ${incomplete}.`), columns);
  if (differences.length === 0)
    return gap.length > 0
      ? gap
      : wrap(`In ${tour}, both builds had the same answers, watch events and trees.`, columns);
  const shown = verbose ? differences : differences.slice(0, MOST_DIFFERENCES);
  const hidden = differences.length - shown.length;
  return [
    ...wrap(`The builds differ in ${tour}. Check that you intend this:`, columns),
    ...shown.flatMap((one) => hanging('  ≠ ', tourDifferenceText(one), columns)),
    ...(hidden > 0 ? [`  and ${grouped(hidden)} more (--verbose lists them)`] : []),
    ...(file === undefined ? [] : [repeatCommand('run', runOfFile(file, { real }, DEFAULT_REAL_SEED))]),
    ...gap,
  ];
}
