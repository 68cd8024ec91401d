import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { assert } from '../../../protocol/assert.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { builtOnce } from '../../support/built-once.ts';
import { copySources } from '../../support/copy-sources.ts';
import type { DrawnCampaign } from './drawn-campaign.ts';

export const GUIDE = 'reports/manual/change-the-protocol.md';

function copyWithMistake(folder: string): void {
  copySources(resolve(), folder);
  const [, right, wrong = ''] = /^```diff\n- +(.*)\n\+ +(.*)/m.exec(readFileSync(GUIDE, 'utf8')) ?? [];
  const file = join(folder, 'protocol/quorum.ts');
  const code = readFileSync(file, 'utf8');
  assert(right !== undefined && code.includes(right), 'the source has the line that the guide changes');
  writeFileSync(file, code.replace(right, wrong));
}

/** The default campaign in a copy of the sources that has the mistake of the guide. */
export async function withMistakeOfGuide(seed: string): Promise<DrawnCampaign> {
  const file = join(builtOnce([GUIDE], copyWithMistake), 'test/tools/seeds/drawn-campaign.ts');
  const changed = (await import(pathToFileURL(file).href)) as { DrawnCampaign: typeof DrawnCampaign };
  return new changed.DrawnCampaign(PROFILE.default, 'repaired', seed);
}
