/** Runs the files of ways-of-running.ts with the real runners, in a project that has Zabsim and Jest installed. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { codeOf, type Runner, SCENARIO_OF_WAYS, type Way, WAYS } from './ways-of-running.ts';

type Shell = (command: string) => { readonly status: number | null; readonly output: string };

export interface FileResult {
  /** The error of each test, by title. It's empty for a test that has passed. */
  readonly errors: Readonly<Record<string, string>>;
  /** The errors that the runner reports for the file or its suites. */
  readonly fileError: string;
  readonly hasFailed: boolean;
}

interface TestJson {
  readonly title: string;
  readonly status: string;
  /** Vitest also lists the errors of earlier attempts here, even if the test has passed in the end. */
  readonly failureMessages: readonly string[];
}

interface JsonReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly TestJson[];
  }[];
}

const fileOf = (runner: Runner, way: Way): string =>
  `${WAYS.indexOf(way)}.test.${runner === 'Jest' ? 'cjs' : 'mjs'}`;

/** The files are in this package of a workspace, and the runners start at the workspace's root. */
const PACKAGE = 'packages/a';

const WORKSPACE = {
  'package.json': '{ "jest": { "projects": ["<rootDir>/packages/*"] } }',
  'vitest.config.mjs': "export default { test: { projects: ['packages/*'] } };",
  'ways.yaml': SCENARIO_OF_WAYS,
  [`${PACKAGE}/package.json`]: '{ "name": "a" }',
  [`${PACKAGE}/vitest.config.mjs`]: 'export default { test: { isolate: false } };',
  [`${PACKAGE}/ways.yaml`]: SCENARIO_OF_WAYS,
};

/** Writes a runner's workspace into the project, and returns a function that gives the result of each way. */
export function waysUnder(runner: Runner, project: string, shell: Shell): (way: Way) => FileResult {
  const root = join(project, runner.replaceAll(/\W/g, '-'));
  const pathOf = (way: Way): string => `${PACKAGE}/${fileOf(runner, way)}`;
  const ways = WAYS.filter(({ runners }) => runners.includes(runner));
  mkdirSync(join(root, PACKAGE), { recursive: true });
  for (const [name, text] of Object.entries(WORKSPACE)) writeFileSync(join(root, name), text);
  for (const way of ways) writeFileSync(join(root, pathOf(way)), codeOf(runner, way));

  const command = `ZABSIM_REGRESSIONS= node ${commandsIn(project)[runner]}`;
  for (const way of ways.filter(({ savesFirst }) => savesFirst))
    shell(`cd "${join(root, PACKAGE)}" && RUNS=20 ${command} ${fileOf(runner, way)}`);
  const run: Shell = (words) => shell(`cd "${root}" && ${command} ${words}`);
  if (runner === 'a plain script') return (way) => asScript(pathOf(way), run);
  if (runner === 'node:test') return (way) => underNodeTest(pathOf(way), run);
  const { output } = run('');
  const { testResults } = JSON.parse(readFileSync(join(root, 'report'), 'utf8')) as JsonReport;
  return (way) => resultIn(testResults, fileOf(runner, way), output);
}

/** Vitest and Jest run all files in one process, which saves time, and shows that no file affects the next. */
const commandsIn = (project: string): Record<Runner, string> => ({
  Vitest: `"${resolve('node_modules/vitest/vitest.mjs')}" run --maxWorkers=1 --testTimeout=0 --hookTimeout=0 --reporter=default --reporter=json --outputFile=report`,
  Jest: `"${project}/node_modules/jest/bin/jest.js" --runInBand --testTimeout=600000 --json --outputFile=report`,
  'node:test': '--test --test-reporter=tap',
  'a plain script': '',
});

function resultIn(results: JsonReport['testResults'], file: string, output: string): FileResult {
  const found = results.find(({ name }) => name.endsWith(`/${file}`));
  if (found === undefined || /Unhandled (Error|Rejection)/.test(output)) throw new Error(output);
  const errors = found.assertionResults.map(({ title, status, failureMessages }) => [
    title,
    status === 'passed' ? '' : failureMessages.join() || status,
  ]);
  // Vitest's JSON leaves out the errors of suites.
  const ofSuite = new RegExp(String.raw`FAIL .* ${file} > group\n[^⎯]*`).exec(output)?.[0] ?? '';
  return {
    errors: Object.fromEntries(errors) as FileResult['errors'],
    fileError: found.message + ofSuite,
    hasFailed: found.status === 'failed',
  };
}

function underNodeTest(file: string, node: Shell): FileResult {
  const { status, output } = node(file);
  const tests = output.matchAll(/^ *(not )?ok \d+ - ((?:passes|fails).*)\n( +)---\n((?:\3.*\n)*?)\3\.\.\./gm);
  return {
    errors: Object.fromEntries(
      tests.map(([, failed, title = '', , error = '']) => [title, failed ? error : '']),
    ),
    fileError: output,
    hasFailed: status !== 0,
  };
}

function asScript(file: string, node: Shell): FileResult {
  const errorOf = (chosen: string): string => {
    const { status, output } = node(`${file} ${chosen}`);
    return status === 0 ? '' : output || `status ${status}`;
  };
  const errors = { passes: errorOf('passes'), fails: errorOf('fails') };
  return { errors, fileError: '', hasFailed: errors.fails !== '' };
}
