import { loadScenario } from '../../../scenarios/format/loader.ts';
import type { CampaignReport } from '../../../scenarios/fuzz/campaign/report.ts';
import { drawnRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import type { Profile } from '../../../scenarios/fuzz/generator/profiles.ts';
import { MAX_RUNS_IN_PAGE, pageWith, runRequest } from '../../formats/page-file.ts';
import type { RunRequest } from '../../page/run-request.ts';
import type { CommandLineDeps } from '../deps.ts';
import type { JavaClients } from '../../../sim/plan/java-clients.ts';
import { drawAround } from '../../../scenarios/apps/around/draw.ts';

/**
 * A page with the failures of a campaign, or with its first run if there are none. `pathOf` finds a failure file that
 * the report names.
 */
export function campaignPage(
  deps: Pick<CommandLineDeps, 'pages'>,
  { failures, remembered: regressions, only = 0, seed, strategy, release, around }: CampaignReport,
  profile: Profile,
  java: JavaClients | undefined,
  pathOf: (file: string) => string = (file) => file,
): string {
  const seeds = new Map([
    ...failures.flatMap(({ file }) => (file === undefined ? [] : [[file, undefined] as const])),
    ...regressions.flatMap((one) => (one.state === 'failing' ? [[one.file, one.seed] as const] : [])),
  ]);
  const failed = [...seeds].slice(0, MAX_RUNS_IN_PAGE).flatMap(([file, seed]): readonly RunRequest[] => {
    const loaded = loadScenario(pathOf(file));
    if (!loaded.ok || loaded.plan.recorded === undefined) return [];
    const plan = java?.attach(loaded.plan) ?? loaded.plan;
    return [runRequest({ scenario: file, seed: seed ?? loaded.plan.recorded.seed, plan })];
  });
  const draws = { profile, strategy, seed, release, around: around?.draws };
  const first = around === undefined ? drawnRun({ draws, index: only }) : drawAround(draws, only);
  const firstRun = { ...first, scenario: 'fuzz', plan: java?.attach(first.plan) ?? first.plan };
  return pageWith(deps.pages.built(), failed.length > 0 ? failed : [runRequest(firstRun)]);
}
