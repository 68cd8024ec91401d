/** What a campaign says if a new JVM has not made the same run. */
import { realOf } from '../../scenarios/apps/real-servers/summary.ts';
import type { CampaignReport } from '../../scenarios/fuzz/campaign/report.ts';
import type { TextStyle } from './colours.ts';
import { wrap } from './display-width.ts';
import { uncontrolledLines } from './java-reports/java-text.ts';
import { unrepeatableText } from './java-reports/words.ts';
import { UNKNOWN, WARNING } from './verdict-text.ts';

export function unrepeatableLines(
  { failures, remembered, around }: CampaignReport,
  style: TextStyle,
): string[] {
  const texts = [...failures, ...remembered.filter((one) => one.state === 'failing')].flatMap((one) =>
    unrepeatableText(
      `${UNKNOWN} The failure ${one.file ?? `of ${one.promise}`}`,
      one,
      around?.draws.java !== undefined,
    ),
  );
  return [...new Set(texts)].flatMap((text) => wrap(text, style.columns)).map(style.palette.warning);
}

/** The uncontrolled calls of Java clients are named only if a second run has taken another course. */
export function secondRunLines(report: CampaignReport, style: TextStyle): string[] {
  const { tested, around, failures, remembered } = report;
  const calls = uncontrolledLines(tested ?? realOf(report) ?? {}, style).slice(1);
  if (around?.draws.java === undefined) return calls;
  const texts = unrepeatableText(`${WARNING} A run`, tested ?? {}, true);
  const failed = [...failures, ...remembered.filter((one) => one.state === 'failing')];
  const hasDiffered = [tested, ...failed].some((one) => one?.repeatable === false);
  if (!hasDiffered && style.verbose !== true) return [];
  return [...texts.flatMap((text) => wrap(text, style.columns)).map(style.palette.warning), ...calls];
}
