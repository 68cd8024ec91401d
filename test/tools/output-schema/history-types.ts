/** What `zabsim history` prints with `reports/formats/command-json.ts`. */
import type { DefectRecord } from '../../../scenarios/history/catalogue/record.ts';
import type { KnownDefect } from '../../../scenarios/history/known-defect.ts';
import type { Upgrade } from '../../../scenarios/history/runs/compare-releases.ts';

type Always = 'id' | 'versions' | 'does';
type Hidden = 'scenario' | 'sources' | 'onlyWith';
type OfScenario = 'title' | 'promise' | 'onlyWith' | 'publishedAs' | 'notShown' | 'report' | 'harm';

/** An entry of the list that `history --json` prints. A defect without a simulated scenario has fewer fields. */
export interface DefectJson
  extends
    Pick<KnownDefect, Always>,
    Partial<Pick<KnownDefect, OfScenario>>,
    Omit<DefectRecord, Always | Hidden> {
  /** The releases of real servers that have shown the defect, and the path of the scenario or script that shows it. */
  readonly reproduced?: { readonly releases: readonly string[]; readonly script: string };
}

/** What `history --release OLD --to NEW --json` prints. */
export interface UpgradeJson {
  /** The old release. */
  readonly from: Upgrade['from'];
  /** The new release. */
  readonly to: Upgrade['to'];
  /** The defects that the upgrade removes. */
  readonly repairs: Upgrade['repairs'];
  /** The defects that the upgrade adds. */
  readonly brings: Upgrade['brings'];
  /** The defects that remain. */
  readonly both: Upgrade['both'];
}

/** An entry of the list that `history --check --json` prints. */
export interface DefectCheckJson extends Pick<KnownDefect, 'id' | 'promise'> {
  /** Whether every run with the defect has broken the promise. */
  readonly red: boolean;
  /** Whether every run without the defect has kept all promises. */
  readonly green: boolean;
  /** Only with many seeds: the number of runs with the defect, and so of those without it. */
  readonly runs?: number;
  /** Only with many seeds: how many runs with the defect have broken the promise. */
  readonly redRuns?: number;
  /** Only with many seeds: how many runs without the defect have kept all promises. */
  readonly greenRuns?: number;
}
