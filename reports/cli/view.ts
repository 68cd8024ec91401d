import { pageWith } from '../formats/page-file.ts';
import { joinLines } from '../text/layout/display-width.ts';
import { unknownReleaseLines } from '../text/findings/unknown-release.ts';
import { unknownVersionsOf } from '../../sim/model/plan/plan-release.ts';
import { pageName, runRequest } from '../formats/page-request.ts';
import { tokenIn } from '../../scenarios/load/tokens.ts';
import { setRelease } from '../../scenarios/format/editing/change-text.ts';
import { namedPath } from '../../scenarios/format/library.ts';
import { loadText } from '../../scenarios/format/loader.ts';
import { writeScenario } from '../../scenarios/format/scenario.ts';
import { mayHaveSecrets } from '../../scenarios/format/stand-ins.ts';
import { DISK, NO_FILES, STANDARD_INPUT } from '../../scenarios/io/files.ts';
import type { RunRequest } from '../page/run-request.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { messageOf } from '../../sim/kernel/errors.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import type { SourceOptions } from '../../scenarios/load/sources.ts';
import { type LoadedRun, loadRun, warnOfOtherRun } from './load.ts';
import { flagOf } from './option-values.ts';
import type { SeedOptions } from './seeds.ts';

interface ViewOptions extends SourceOptions, Pick<SeedOptions, 'seed'> {
  /** False after `--no-open`. */
  readonly open: boolean;
  readonly watch?: boolean;
  readonly strict?: boolean;
}

const DEFAULT_SEED = '1';

/** `zabsim view`: writes a run as a page into a file, prints its path and opens it in the browser. */
export async function viewRun(
  deps: CommandLineDeps,
  scenario: string | undefined,
  { open, watch = false, ...options }: ViewOptions,
): Promise<ExitStatus> {
  if (scenario !== undefined && options.swarm === true)
    throw new UsageError('give either a scenario or --swarm; try `zabsim view first`');
  if (watch) return watchScenario(deps, scenario, options, open);
  if (scenario === undefined && options.swarm !== true) return viewPlayground(deps, options, open);
  const run = await loadRun(deps, scenario, { ...options, variants: 'warn' }, DEFAULT_SEED);
  await warnOfOtherRun(deps, run);
  const page = pageWith(deps.pages.built(), [requestOf(run, options)]);
  const status = await showPage(deps, pageName(run.plan, run.scenario), page, open);
  const untested = unknownReleaseLines(unknownVersionsOf(run.plan));
  if (untested.length === 0) return status;
  deps.stderr.write(joinLines(untested));
  return ExitStatus.FAILED;
}

type RunOptions = Omit<ViewOptions, 'open' | 'watch'>;

/** Opens the page without a run. It then shows the playground: three servers to try faults on. */
function viewPlayground(deps: CommandLineDeps, options: RunOptions, open: boolean): Promise<ExitStatus> {
  const flag = ['seed', 'release', 'config', 'strict', 'classPath', 'maven'].find((name) => name in options);
  if (flag !== undefined)
    throw new UsageError(`${flagOf(flag)} needs a scenario; try \`zabsim view first ${flagOf(flag)} …\``);
  return showPage(deps, 'playground', deps.pages.built(), open);
}

async function watchScenario(
  deps: CommandLineDeps,
  scenario: string | undefined,
  options: RunOptions,
  open: boolean,
): Promise<ExitStatus> {
  const isFile =
    scenario !== undefined && namedPath(scenario) === undefined && tokenIn(scenario) === undefined;
  if (!isFile || scenario === STANDARD_INPUT)
    throw new UsageError(
      '--watch needs a scenario file of your own; try `zabsim view my-scenario.yaml --watch`',
    );
  const load = async (watching: CommandLineDeps): Promise<RunRequest> =>
    requestOf(await loadRun(watching, scenario, { ...options, variants: 'warn' }, DEFAULT_SEED), options);
  const { watchFile } = await import('./view-watch.ts');
  await watchFile(deps, { scenario, load }, async (address) => {
    deps.stdout.write(`${address}\n`);
    if (open) await openPage(deps, address);
  });
  return ExitStatus.PASSED;
}

/** The page shows the user's own text, with its comments, if it has no secret and alone gives the same plan. */
function requestOf(run: LoadedRun, { release, strict }: RunOptions): RunRequest {
  const request: RunRequest = { ...runRequest(run), ...(strict === true && { isStrict: true }) };
  const file = request.text === undefined ? undefined : DISK.read(run.scenario);
  if (file?.ok !== true) return request;
  const text = release === undefined ? file.text : setRelease(file.text, release);
  const alone = loadText(request.scenario, text, NO_FILES);
  if (!alone.ok || mayHaveSecrets(text, alone.plan)) return request;
  return writeScenario(alone.plan) === request.text ? { ...request, text } : request;
}

export async function showPage(
  deps: CommandLineDeps,
  name: string,
  html: string,
  open: boolean,
): Promise<ExitStatus> {
  const path = deps.pages.writeTemporary(`${name}.html`, html);
  deps.stdout.write(`${path}\n`);
  if (open) await openPage(deps, path);
  return ExitStatus.PASSED;
}

/** A missing browser is no error, because the user can open the printed path. */
async function openPage({ pages, stderr }: CommandLineDeps, path: string): Promise<void> {
  try {
    await pages.open(path);
  } catch (error) {
    stderr.write(
      `no browser could be opened (${messageOf(error)}); open ${path.startsWith('http:') ? 'the address' : 'the file'} yourself\n`,
    );
  }
}
