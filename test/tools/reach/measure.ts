import type { Profiler } from 'node:inspector';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, Option } from 'commander';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { seed, wholeNumber } from '../../../reports/cli/option-values.ts';
import { planOf } from '../../../scenarios/fuzz/generator/plan.ts';
import { PROFILE, type ProfileName, PROFILES } from '../../../scenarios/fuzz/generator/profiles.ts';
import { drawRunSpec } from '../../../scenarios/fuzz/search/search.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { grouped } from '../../../sim/kernel/numbers.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { isBroken } from '../../../sim/trace/result.ts';
import { print } from '../print.ts';
import { protocolBranches } from './files.ts';
import { Pairs } from './pairs.ts';
import { readReasons } from './reasons.ts';
import { branchTable, details, disagreements, pairSentence } from './report.ts';

/** The repository, from the built file. */
const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const PROGRESS_MS = 2000;

interface Options {
  readonly runs: number;
  readonly seed: string;
  readonly profile: ProfileName;
  readonly all?: true;
}

const command = new Command('npm run tool -- reach')
  .description('Measures which branches of protocol/ and which pairs the runs of `zabsim fuzz` reach.')
  .option('--runs <n>', 'how many runs', wholeNumber(1), 5000)
  .option('--seed <text>', 'of the campaign', seed, '1')
  .addOption(new Option('--profile <name>', 'what is generated').choices(PROFILES).default('default'))
  .option('--all', 'also list what was reached once, and every branch that was not taken')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? ExitStatus.PASSED : ExitStatus.USAGE));

export async function measure(
  takeCoverage: () => Promise<readonly Profiler.ScriptCoverage[]>,
): Promise<ExitStatus> {
  const options = command.parse().opts<Options>();
  const reasons = readReasons(join(ROOT, 'test/tools/reach/reasons.yaml'));
  const { pairs, events, failures } = makeRuns(options);
  const reach = { branches: protocolBranches(ROOT, await takeCoverage()), pairs, reasons };
  const problems = [{ title: 'Failed runs', lines: failures }, ...disagreements(reach)].filter(
    ({ lines }) => lines.length > 0,
  );
  print(
    `${grouped(options.runs)} runs of the profile ${options.profile} with the seed ${options.seed}, ` +
      `of ${grouped(Math.round(events / options.runs))} events on average.`,
  );
  print(['', ...branchTable(reach), '', pairSentence(reach)].join('\n'));
  for (const { title, lines } of [...problems, ...(options.all ? details(reach) : [])])
    print([`\n${title}:`, ...lines].join('\n  '));
  return problems.length > 0 ? ExitStatus.FAILED : ExitStatus.PASSED;
}

interface Campaign {
  /** In how many runs each pair has met. */
  readonly pairs: Map<string, number>;
  readonly failures: string[];
  events: number;
}

function makeRuns(options: Options): Campaign {
  const campaign: Campaign = { pairs: new Map(), failures: [], events: 0 };
  let shownAt = performance.now();
  for (let index = 0; index < options.runs; index++) {
    makeRun(options, index, campaign);
    if (!process.stderr.isTTY || performance.now() - shownAt < PROGRESS_MS) continue;
    process.stderr.write(`${index + 1} of ${options.runs} runs\r`);
    shownAt = performance.now();
  }
  return campaign;
}

function makeRun(options: Options, index: number, campaign: Campaign): void {
  const { seed, draft } = drawRunSpec(PROFILE[options.profile], 'random', options.seed, index);
  const sink = new Pairs();
  try {
    const { events = 0, promises = [] } =
      new JudgedRun(planOf(draft, seed), seed, { sinks: [sink] }).runToEnd() ?? {};
    campaign.events += events;
    campaign.failures.push(...promises.filter(isBroken).map(({ name }) => `${seed}: ${name} is broken`));
  } catch (error) {
    campaign.failures.push(`${seed}: ${messageOf(error)}`);
  }
  for (const pair of sink.met) campaign.pairs.set(pair, (campaign.pairs.get(pair) ?? 0) + 1);
}
