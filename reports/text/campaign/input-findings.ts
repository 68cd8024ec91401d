/** The findings about what a campaign was given, as opposed to its runs: failure files, and the reports of shards. */
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { caution } from '../findings/cautions.ts';
import type { Finding } from '../findings/finding.ts';
import { regressionNotes } from './regression-notes.ts';

export function inputFindings(report: CampaignReport): readonly Finding[] {
  const builds = buildsText(report);
  return [
    ...fileFindings(report),
    ...(builds === undefined ? [] : [caution(builds, { subject: 'the builds of the shards' })]),
  ];
}

/** One finding for each failure file that neither fails nor is known to be fixed. */
export const fileFindings = (report: CampaignReport): readonly Finding[] =>
  regressionNotes(report).flatMap(
    ({ outcome, file: subject = '', text, commands = [] }): readonly Finding[] => {
      const what = `${text}.`;
      if (outcome === 'damaged')
        return [{ kind: 'notShown', subject, what, next: ['Restore the file, or delete it.'] }];
      return outcome === 'open' ? [caution(what, { subject, commands })] : [];
    },
  );

/** Undefined unless shards of several builds were merged. */
export const buildsText = ({ builds }: CampaignReport): string | undefined =>
  builds &&
  `The shards were run by different builds of Zabsim (${listed(builds)}), which make different runs from the same seed. No single build repeats this campaign.`;
