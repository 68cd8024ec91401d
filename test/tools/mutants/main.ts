/** Measures which share of the mistakes in the catalogue the fuzzer finds. See README.md. */
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, Option } from 'commander';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { colourLevel } from '../../../reports/cli/terminal-output.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { supportedFlags } from '../../../scenarios/fuzz/campaign/process-worker.ts';
import { seed, wholeNumber } from '../../../reports/cli/option-values.ts';
import { createPalette, type TextStyle } from '../../../reports/text/layout/colours.ts';
import { printable, joinLines } from '../../../reports/text/layout/display-width.ts';
import { PROFILES } from '../../../scenarios/fuzz/generator/profiles.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { catalogueNamed, CATALOGUES, readCatalogue, select, type Mutant } from './catalogue.ts';
import { type Find, findsLine, findsOf, kindsOf, needLines } from './kinds.ts';
import { writeMutatedCopy } from './mutated-copy.ts';
import {
  evidenceLines,
  listLines,
  meetsGoal,
  resultLine,
  scoreOf,
  summaryLines,
  type MutantResult,
} from './report.ts';
import { withRunner, type MutantCampaign, type MutantRunner } from './runner.ts';
import { NO_MUTANT } from './switch.ts';
import { firstDifference, tryMutant } from './trial.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** The copy is compared with the unchanged sources in this many runs. A broken copy differs in almost every run. */
const VERIFIED_RUNS = 20;

interface Options extends MutantCampaign {
  readonly seconds: number;
  readonly jobs: number;
  readonly catalogue: string;
  readonly only?: number;
  readonly list?: true;
  readonly kinds?: number;
}

const command = new Command('npm run tool -- mutants')
  .description('Plants one mistake at a time in protocol/, and measures which of them the fuzzer finds.')
  .argument('[names...]', 'mutants, issues or folders; all by default')
  .option('--seconds <n>', 'the CPU time for each mutant', wholeNumber(1), 60)
  .option('--seed <text>', 'of the campaign', seed, '1')
  .addOption(new Option('--profile <name>', 'what is generated').choices(PROFILES).default('default'))
  .option('--no-steps', 'without step rules, as on real servers')
  .option('--jobs <n>', 'how many mutants at a time', wholeNumber(1), availableParallelism())
  .option('--run-seconds <n>', 'the real time after which a run counts as hung', wholeNumber(1), 60)
  .option('--only <n>', 'print the evidence of the run with this number, from 0', wholeNumber(0))
  .option('--catalogue <name>', `${CATALOGUES.join(', ')}, or a folder with .yaml files`, 'catalogue')
  .option('--kinds <runs>', 'measure which kinds of run a campaign of this length needs', wholeNumber(1))
  .option('--list', 'compile the mutants and print them, without a run')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? ExitStatus.PASSED : ExitStatus.USAGE))
  .parse();
const options = command.opts<Options>();
const { folder, goal } = catalogueNamed(options.catalogue);
const flags = supportedFlags();

const style: TextStyle = {
  columns: process.stdout.isTTY ? process.stdout.columns : 200,
  palette: createPalette(colourLevel(process.env, process.stdout.isTTY)),
};
const print = (...lines: readonly string[]): void => void process.stdout.write(joinLines(lines));

const inBuild = <Value>(root: string, use: (run: MutantRunner) => Promise<Value>): Promise<Value> =>
  withRunner({ root, campaign: options, flags }, use);

/** Returns a temporary folder, so the repository may be changed and built while the mutants are tried. */
function build(mutants: readonly Mutant[]): string {
  const copy = mkdtempSync(join(tmpdir(), 'zabsim-mutants-'));
  process.on('exit', () => rmSync(copy, { recursive: true, force: true }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(ExitStatus.INTERRUPTED));
  writeMutatedCopy(ROOT, copy, mutants);
  return copy;
}

async function verify(copy: string): Promise<void> {
  const index = await inBuild(ROOT, (normal) =>
    inBuild(copy, (run) => firstDifference(normal, run, VERIFIED_RUNS)),
  );
  if (index !== undefined)
    throw new Error(`with the switch off, run ${index} differs from the unchanged sources's`);
  print(
    style.palette.faint(
      `With the switch off, ${VERIFIED_RUNS} runs have the fingerprints of the unchanged sources.`,
    ),
    '',
  );
}

async function showEvidence(copy: string, mutants: readonly Mutant[], index: number): Promise<void> {
  await inBuild(copy, async (run) => {
    const without = await run({ index, mutant: NO_MUTANT, wants: 'failures' });
    for (const [id, mutant] of mutants.entries())
      print(
        ...evidenceLines(mutant, await run({ index, mutant: id, wants: 'failures' }), without, style),
        '',
      );
  });
}

/** The results are in the order of the catalogue. */
async function tryAll(copy: string, mutants: readonly Mutant[]): Promise<MutantResult[]> {
  const results: MutantResult[] = [];
  const fingerprints = new Map<number, string | undefined>();
  const nameWidth = Math.max(...mutants.map(({ name }) => name.length));
  const waiting = mutants.entries();
  const work = async (): Promise<void> => {
    for (const [id, mutant] of waiting) {
      const trial = await inBuild(copy, (run) => tryMutant(run, id, options.seconds, fingerprints));
      results[id] = { mutant, trial };
      print(resultLine({ mutant, trial }, options.seed, nameWidth, style));
    }
  };
  await Promise.all(Array.from({ length: Math.min(options.jobs, mutants.length) }, work));
  return results;
}

/** Counts runs, not time, so one process tries many mutants. */
async function measureKinds(copy: string, mutants: readonly Mutant[], runs: number): Promise<void> {
  const kinds = kindsOf(options, runs);
  const all: Find[][] = [];
  const waiting = mutants.entries();
  const work = async (run: MutantRunner): Promise<void> => {
    for (const [id, { name, equivalent }] of waiting) {
      if (equivalent !== undefined) continue;
      const finds = await findsOf(run, id, kinds);
      all.push(finds);
      print(findsLine(name, finds));
    }
  };
  await Promise.all(Array.from({ length: options.jobs }, () => inBuild(copy, work)));
  print('', ...needLines(all));
}

async function measure(copy: string, mutants: readonly Mutant[]): Promise<ExitStatus> {
  const campaign = `profile ${options.profile}, seed ${printable(options.seed)}${options.steps ? '' : ', without step rules'}`;
  print(
    style.palette.strong(
      `${counted(mutants.length, 'mutant')}, ${options.seconds} s of CPU time each, ${campaign}`,
    ),
  );
  await verify(copy);
  const results = await tryAll(copy, mutants);
  const hint =
    'The evidence of the run with the seed S/N: npm run tool -- mutants NAME --only N, and the other options as here';
  print('', style.palette.faint(hint), '', ...summaryLines(results, goal, style));
  return meetsGoal(scoreOf(results), goal) ? ExitStatus.PASSED : ExitStatus.FAILED;
}

try {
  const mutants = select(readCatalogue(folder), command.args);
  const copy = build(mutants);
  if (options.list === true) print(...listLines(mutants, style));
  else if (options.only !== undefined) await showEvidence(copy, mutants, options.only);
  else if (options.kinds !== undefined) await measureKinds(copy, mutants, options.kinds);
  else process.exitCode = await measure(copy, mutants);
} catch (error) {
  process.stderr.write(`${messageOf(error)}\n`);
  process.exit(error instanceof UsageError ? ExitStatus.USAGE : ExitStatus.INTERNAL_ERROR);
}
