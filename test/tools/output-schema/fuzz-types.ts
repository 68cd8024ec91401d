/** What `reports/formats/fuzz-formats.ts` prints, with the additions for real servers. */
import type { RealFuzzJson } from '../../../reports/addons/java/campaign-parts.ts';
import type { FuzzedScenario } from '../../../scenarios/stored/tested.ts';

/** What `fuzz --json` and `merge --json` print. */
export interface CampaignJson extends Omit<RealFuzzJson, 'failures' | 'around' | 'real'> {
  /** One entry for each signature. */
  readonly failures: readonly CampaignFailureJson[];
  /** For a campaign around your own scenario: that scenario, and the options. */
  readonly around?: AroundJson;
  /** With `--real`: what the runs on real servers have shown. */
  readonly real?: object;
}

export type CampaignFailureJson = RealFuzzJson['failures'][number];

export interface AroundJson extends Omit<FuzzedScenario, 'draws'> {
  /** Private data for the workers of this build. Its fields may change in any release. */
  readonly draws: object;
}
