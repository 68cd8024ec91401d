import { REAL_JUDGE } from '../../../../scenarios/addons/java/campaigns/judge.ts';
import type { CampaignAddon } from '../../../cli/fuzz/campaign-addon.ts';
import { withRealParts } from '../campaign-parts.ts';

export const REAL_CAMPAIGNS: CampaignAddon = { judge: REAL_JUDGE, withParts: withRealParts };
