import { defined } from '../../../protocol/assert.ts';
import { MAX_SERVERS } from '../../../protocol/ids.ts';
import { existingRelease } from '../../../scenarios/format/existing-release.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { SourceOptions } from '../../../scenarios/load/sources.ts';
import {
  PortOptionUnusable,
  serve as serveEnsemble,
  type ControlledEnsemble,
} from '../../../scenarios/addons/serve/serve.ts';
import { allowedFourLetterWords, quickPlan } from '../../../scenarios/addons/serve/served-plan.ts';
import { fileTape } from '../../../scenarios/addons/serve/tape.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { problemsText } from '../../text/commands/problem-text.ts';
import { repeatCommand } from '../../text/run/reproduce.ts';
import { checkReplaceable } from '../../cli/created-files.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import { ExitStatus } from '../../cli/exit-status.ts';
import { loadSources } from '../../cli/load.ts';
import { givenSeed, type SeedOptions } from '../../cli/seeds.ts';
import { servedStatus } from './served-status.ts';

/** The flags that `zabsim serve` shares with `zabsim hunt`. */
export interface EnsembleFlags extends Pick<SourceOptions, 'config' | 'release'>, Pick<SeedOptions, 'seed'> {
  readonly servers?: number;
}

interface ServeFlags extends EnsembleFlags {
  readonly clientPort: number;
  readonly controlPort: number;
  readonly adminPort?: number;
  readonly host: string;
  readonly speed: number;
  readonly tape?: string;
  readonly strict?: boolean;
}

const PORT_FLAGS = { clientPort: '--client-port', adminPort: '--admin-port', controlPort: '--control-port' };

/** `zabsim serve`: a simulated ensemble for real clients, until the user interrupts. */
export async function serve(
  deps: CommandLineDeps,
  scenario: string | undefined,
  flags: ServeFlags,
): Promise<ExitStatus> {
  const { tape: path, host, speed, clientPort, controlPort, adminPort } = flags;
  const { plan, hasWarnings, fourLetterWords } = await planToServe(deps, scenario, flags);
  if (path !== undefined) checkReplaceable({ path, kind: 'tape' });
  const options = {
    plan,
    seed: flags.seed ?? plan.recorded?.seed ?? givenSeed(flags, deps) ?? '1',
    host,
    speed,
    clientPort,
    controlPort,
    adminPort,
    fourLetterWords,
    tape: path === undefined ? undefined : fileTape(path),
    formatProblems: problemsText,
  };
  let status: ExitStatus = ExitStatus.PASSED;
  const judge = async ({ recorded }: ControlledEnsemble): Promise<void> => {
    status = servedStatus(deps, await recorded.verdicts(), { ...flags, hasWarnings });
  };
  try {
    await serveEnsemble(options, deps.interruptSignal(), (service) => announce(deps, service, flags), judge);
  } catch (error) {
    if (!(error instanceof PortOptionUnusable)) throw error;
    const flag = PORT_FLAGS[error.option];
    throw new UsageError(`${error.message}; give another one with ${flag}, or 0 for any free one`);
  }
  if (path !== undefined)
    deps.stderr.write(
      `${repeatCommand('replay', { scenario: path })}  # the same run, with every promise checked\n`,
    );
  return status;
}

function announce(
  { stdout, stderr }: CommandLineDeps,
  { recorded: { ensemble }, control }: ControlledEnsemble,
  { host, speed }: ServeFlags,
): void {
  stdout.write(`${ensemble.connectString}\n`);
  stderr.write(`control: ${control.url}\n`);
  if (control.token !== undefined) stderr.write(`token: ${control.token}\n`);
  if (speed > 1)
    stderr.write(
      `warning: real clients keep their own time; at this speed, a session of 10 s ends after ${10 / speed} s without a ping\n`,
    );
  const adminPorts = ensemble.servers.flatMap(({ adminPort }) => adminPort ?? []);
  if (adminPorts.length > 0)
    stderr.write(`admin: ${adminPorts.map((port) => `http://${host}:${port}/commands`).join(' ')}\n`);
  stderr.write('serving until you press Ctrl-C\n');
}

export interface PlanToServe {
  readonly plan: RunPlan;
  readonly hasWarnings: boolean;
  readonly fourLetterWords: readonly string[];
}

/** The plan of the named scenario, or else that of `--config` or `--servers`, without simulated delays. */
export async function planToServe(
  deps: CommandLineDeps,
  scenario: string | undefined,
  flags: EnsembleFlags,
): Promise<PlanToServe> {
  const { servers, release } = flags;
  if (release !== undefined) existingRelease(release);
  const files = await deps.inputFiles();
  if (scenario !== undefined) {
    if (servers !== undefined)
      throw new UsageError('--servers cannot be used with a scenario, which has its own');
    const [source] = await loadSources(deps, [scenario], flags);
    const { plan } = defined(source, 'the source of the plan').planOf('');
    const config = flags.config ?? source?.token?.config;
    const fourLetterWords = allowedFourLetterWords({ config, release }, files, source?.fourLetterWords);
    return { plan, hasWarnings: source?.hasWarnings === true, fourLetterWords };
  }
  if (servers !== undefined && servers > MAX_SERVERS)
    throw new UsageError(`--servers is at most ${MAX_SERVERS}: a session id has one byte for the server`);
  const warnings: Problem[] = [];
  const plan = quickPlan(flags, files, warnings);
  deps.stderr.write(problemsText(warnings, 'warning'));
  return { plan, hasWarnings: warnings.length > 0, fourLetterWords: allowedFourLetterWords(flags, files) };
}
