import { isRepaired } from '../../../protocol/release/release.ts';
import { releaseText } from '../history/versions-text.ts';
import { hasChangedProtocol } from './coverage-text.ts';
import type { ShownCampaign } from './shown-campaign.ts';

/** Says on which ZooKeeper a campaign has made its runs. */
export function releaseOfCampaign(report: ShownCampaign): string {
  const { addon, around } = report;
  if (addon !== undefined) return addon.release;
  const release = around?.release ?? report.release;
  if (hasChangedProtocol(report))
    return `your changed protocol/${isRepaired(release) ? '' : `, with the defects of ${release}`}`;
  if (around === undefined) return releaseText(release);
  return release === undefined ? `the release that ${around.scenario} names` : releaseText(release);
}
