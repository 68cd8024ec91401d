/**
 * Plants each of Stryker's mutants in the code that decides verdicts, and prints those that no test notices.
 *
 * Arguments: the names of subjects, by default all. `--quick` leaves out the mutants of constants, which are slow to
 * try. The status is 1 if less than 90 % are killed.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { BaseSequencer, createVitest, type TestSpecification, type Vitest } from 'vitest/node';
import { defined } from '../../../protocol/assert.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { print } from '../print.ts';
import type { Findings } from './runner.ts';

interface Subject {
  readonly sources: readonly string[];
  /** The quickest come first, so that few mutants are left for the others. */
  readonly tests: readonly string[];
}

const sourcesIn = (folder: string): string[] =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.ts') ? [`${folder}/${name}`] : []));

/** These files word the evidence, and decide no verdict. */
const ONLY_WORDS = /\/(rules|suspicions|named-paths)\.ts$/;

const SUBJECTS: Readonly<Record<string, Subject>> = {
  outcomes: {
    sources: ['sim/run/outcomes.ts', 'sim/trace/outcome.ts'],
    tests: ['test/sim/run/outcomes.test.ts'],
  },
  expectations: {
    sources: ['sim/expectations', 'sim/expectations/kinds', 'sim/run/expectations'].flatMap(sourcesIn),
    tests: ['witnesses', 'expectations', 'possible-errors', 'steps', 'outage-limits', 'whole-runs']
      .map((name) => `test/sim/run/expectations/${name}.test.ts`)
      .concat('test/sim/expectations/catalogue.test.ts'),
  },
  attribution: {
    sources: ['scenarios/apps/real-servers/attribution.ts', 'scenarios/apps/real-servers/standing.ts'],
    tests: [
      'test/scenarios/apps/real-servers/standing.test.ts',
      'test/scenarios/apps/real-servers/attribution.test.ts',
    ],
  },
  controls: { sources: ['scenarios/series/control-rules.ts'], tests: ['test/scenarios/series'] },
  'user-code': {
    sources: sourcesIn('sim/checkers/user-code').filter((path) => !ONLY_WORDS.test(path)),
    tests: [
      'mutual-exclusion',
      'deadlines',
      'only-once',
      'code-promises',
      'evidence',
      'waits',
      'code-progresses',
    ].map((name) => `test/sim/checkers/user-code/${name}.test.ts`),
  },
};

const LEAST_KILLED = 0.9;

/** Only this tool needs Stryker, so `npm ci` does not install it. */
const [STRYKER, STRYKER_VERSION, STRYKER_FOLDER] = [
  '@stryker-mutator/instrumenter',
  '9.6.1',
  resolve('.zabsim/stryker'),
];

interface Source {
  readonly name: string;
  readonly content: string;
}

interface Mutant {
  readonly id: string;
  readonly fileName: string;
  readonly replacement: string;
  /** Lines and columns count from 0. */
  readonly location: Readonly<Record<'start' | 'end', { readonly line: number; readonly column: number }>>;
}

/** The files hold all their mutants, each behind a switch. */
interface Instrumented {
  readonly files: readonly Source[];
  readonly mutants: readonly Mutant[];
}

function instrument(sources: readonly string[]): Promise<Instrumented> {
  if (!existsSync(join(STRYKER_FOLDER, 'node_modules', STRYKER)))
    execFileSync('npm', ['install', '--prefix', STRYKER_FOLDER, `${STRYKER}@${STRYKER_VERSION}`], {
      stdio: 'inherit',
    });
  const { Instrumenter } = createRequire(join(STRYKER_FOLDER, 'package.json'))(STRYKER) as {
    Instrumenter: new (log: object) => {
      instrument(files: readonly Source[], options: object): Promise<Instrumented>;
    };
  };
  const files = sources.map((name) => ({ name, content: readFileSync(name, 'utf8'), mutate: true }));
  const silent = { debug: () => undefined, info: () => undefined, isDebugEnabled: () => false };
  return new Instrumenter(silent).instrument(files, { plugins: null, excludedMutations: [], ignorers: [] });
}

/** Vitest gets the mutants through a plugin, so no source file is changed. */
function startVitest({ tests }: Subject, { files }: Instrumented): Promise<Vitest> {
  const contents = new Map(files.map(({ name, content }) => [resolve(name), content]));
  class AsListed extends BaseSequencer {
    override sort = (specifications: TestSpecification[]) => Promise.resolve(specifications);
  }
  return createVitest(
    'test',
    {
      config: false,
      watch: false,
      include: [...tests],
      runner: 'test/tools/verdict-mutants/runner.ts',
      sequence: { sequencer: AsListed },
      reporters: [{}],
      execArgv: ['--no-warnings'],
      isolate: false,
      maxWorkers: 1,
      bail: 1,
      testTimeout: 60_000,
    },
    { plugins: [{ name: 'mutants', enforce: 'pre', load: (id) => contents.get(id) }] },
  );
}

/** Runs the tests with this mutant from the start, or else with each mutant that they reach. */
async function runTests(
  vitest: Vitest,
  { tests }: Subject,
  mutant = '',
): Promise<{ errors: string[]; findings: Findings[] }> {
  const project = vitest.getRootProject();
  project.config.env = { __STRYKER_ACTIVE_MUTANT__: mutant };
  vitest.state.filesMap.clear();
  const { testModules } = await vitest.runTestSpecifications(
    tests.map((path) => project.createSpecification(resolve(path))),
  );
  const cases = testModules.flatMap((module) => [...module.children.allTests()]);
  const errors = [
    ...testModules.flatMap((module) => module.errors()).map(({ message }) => message),
    ...cases.flatMap((test) =>
      (test.result().errors ?? []).map(({ message }) => `${test.fullName}: ${message}`),
    ),
  ];
  return { errors, findings: cases.map((test) => test.meta() as Findings) };
}

function mutantText({ fileName, location: { start, end }, replacement }: Mutant): string {
  const line = readFileSync(fileName, 'utf8').split('\n')[start.line] ?? '';
  const original = line.slice(start.column, end.line === start.line ? end.column : undefined);
  return `${fileName}:${start.line + 1}  ${original}  →  ${replacement.replace(/\s+/g, ' ')}`;
}

async function trySubject(name: string, isQuick: boolean): Promise<{ tried: number; killed: number }> {
  const subject = defined(SUBJECTS[name], `one of the subjects ${Object.keys(SUBJECTS).join(', ')}`);
  const instrumented = await instrument(subject.sources);
  print(`${name}: trying ${instrumented.mutants.length} mutants`);
  const vitest = await startVitest(subject, instrumented);
  const { errors, findings } = await runTests(vitest, subject);
  if (errors.length > 0) throw new Error(`A test fails without a mutant: ${errors.join('\n')}`);
  const killed = new Set(findings.flatMap((found) => found.killed ?? []));
  const atLoad = new Set(findings.flatMap((found) => found.atLoad ?? []).filter((id) => !killed.has(id)));
  for (const id of isQuick ? [] : atLoad)
    if ((await runTests(vitest, subject, id)).errors.length > 0) killed.add(id);
  await vitest.close();
  const tried = instrumented.mutants.filter(({ id }) => !(isQuick && atLoad.has(id)));
  for (const mutant of tried) if (!killed.has(mutant.id)) print(`  ${mutantText(mutant)}`);
  print(`${name}: ${killed.size} of ${tried.length} killed`);
  return { tried: tried.length, killed: killed.size };
}

const { values, positionals } = parseArgs({
  options: { quick: { type: 'boolean' } },
  allowPositionals: true,
});
const scores = [];
for (const name of positionals.length > 0 ? positionals : Object.keys(SUBJECTS))
  scores.push(await trySubject(name, values.quick === true));
const share = sum(scores, ({ killed }) => killed) / sum(scores, ({ tried }) => tried);
print(`${(100 * share).toFixed(1)} % of the mutants were killed.`);
process.exitCode = share >= LEAST_KILLED ? 0 : 1;
