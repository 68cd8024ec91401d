/** The options of `zabsim run`, which `replay` and the commands for real servers share. */
import type { ScenarioCampaignSetup } from '../../scenarios/fuzz/kinds/scenario-campaign.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import type { SourceOptions } from '../../scenarios/load/sources.ts';
import type { JavaClients } from '../../sim/model/plan/java-clients.ts';
import { checkDistinct, createFile, type CreatedFile } from './created-files.ts';
import type { ReportFile } from './option-values.ts';
import type { OpenReport, OutputOptions } from './outputs.ts';
import type { SeedOptions } from './seeds.ts';
import type { TraceOptions } from './traces.ts';

export interface RunOptions extends SeedOptions, OutputOptions, SourceOptions, TraceOptions {
  readonly report?: readonly ReportFile[];
  /** The same as `--report junit=FILE`. */
  readonly junit?: string;
  /** The file that gets the plan as a scenario, if the plan comes from `--swarm` or from a token. */
  readonly save?: string;
  /** The znode whose history is printed. */
  readonly path?: string;
  /** No run starts after the first one that fails. */
  readonly bail?: boolean;
  readonly strict?: boolean;
  readonly jobs?: number;
  readonly java?: (JavaClients & { readonly forWorkers: ScenarioCampaignSetup['clients'] }) | undefined;
  /** False after `--no-causes`. */
  readonly causes?: boolean;
  /** With `--watch`, this aborts when a newer edit cancels the runs. Their report files are then not written. */
  readonly outdated?: AbortSignal;
}

export const reportsOf = ({ report = [], junit }: RunOptions): readonly ReportFile[] =>
  junit === undefined ? report : [...report, { format: 'junit', file: junit }];

/** Opens the report files. Call it before the runs, so that an unwritable path is reported at once. */
export function openReports(options: RunOptions, isComparison = false): readonly OpenReport[] {
  const { save, outdated } = options;
  const reports = reportsOf(options);
  if (!isComparison && reports.some(({ format }) => format === 'csv'))
    throw new UsageError('--report csv is for a comparison of variants; add --vary, and leave out --seed');
  const created = reports.map(({ format, file }): CreatedFile => ({ kind: format, path: file }));
  checkDistinct(save === undefined ? created : [...created, { kind: 'scenario', path: save }]);
  return reports.map(({ format, file: path }) => {
    const file = createFile({ kind: format, path });
    if (outdated?.aborted === true) file.discard();
    outdated?.addEventListener('abort', file.discard);
    return { format, file };
  });
}

export function checkOptions(
  names: readonly string[],
  { swarm = false, save, seeds, config }: RunOptions,
): void {
  if (!swarm && names.length === 0)
    throw new UsageError('no scenario is given; try `zabsim run first`, or `zabsim run --swarm`');
  if (swarm && names.length > 0)
    throw new UsageError(
      `--swarm generates a scenario itself and cannot be used with the scenario ${names.join(' ')}`,
    );
  if (swarm && config !== undefined)
    throw new UsageError('--swarm generates the ensemble as well and cannot be used with --config');
  if (save !== undefined && !swarm) throw new UsageError('--save can only be used with --swarm');
  if (save !== undefined && seeds !== undefined)
    throw new UsageError('--save writes one scenario, so give --seed instead of --seeds');
}
