/** `zabsim init`: the files with which a project starts. */
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { pathFrom, realFolder, shown, topOfCheckout, upwardsTo } from '../../scenarios/io/checkout.ts';
import { FILES } from '../../scenarios/io/node-files.ts';
import { writing } from '../../scenarios/io/whole-file.ts';
import { printable } from '../text/layout/display-width.ts';
import { tableLines } from '../text/layout/table.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';

const SCENARIO = `# Run it with: npx zabsim run scenarios
description: Three servers lose their leader while two clients write.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  ann: { session: 4s, does: [{ every: 200ms, from: 2s, create: '/ann-{n}' }] }
  ben: { session: 4s, does: [{ every: 200ms, from: 2s, create: '/ben-{n}' }] }
timeline:
  - { at: 5s, crash: leader, restartAfter: 3s }
duration: 25s
expect:
  # Under \`zabsim fuzz\`, a leader may also fall silent. Servers and clients then wait for their timeouts.
  - { outage: { atMost: 10s } }
`;

const TEST = `// Run it with: npx vitest run
/// <reference types="node" />
import { it } from 'vitest';
import { check, type ClientFunction, constants } from 'zabsim';

// The code under test: replace it with your own. \`zk\` has the interface of npm's \`zookeeper\`.
const worker: ClientFunction = async (zk, { sleep, enter, leave }) => {
  const tryLock = () =>
    zk.create('/lock', '', constants.ZOO_EPHEMERAL).then(() => constants.ZOK, (error) => parseInt(error.message));
  let answer;
  while ((answer = await tryLock()) === constants.ZNODEEXISTS) await sleep('1s');
  // Delete the next line to see a failure: if the answer is lost, another worker may have the lock.
  if (answer !== constants.ZOK) process.exit(1);
  zk.on('connecting', () => process.exit(1)); // Without a connection, the session may expire unnoticed.
  enter('critical section', { overlap: '3s' }); // Zabsim checks that there are never two for longer.
  await sleep('15s');
  leave('critical section');
  zk.close(); // This deletes the lock.
};

it('lets one worker in at a time, whatever fails', { timeout: 120_000 }, async () => {
  // Each run has other faults. The test also fails if it could not have noticed a broken lock.
  await check({ ann: worker, ben: worker }, { runs: 80, duration: '25s' });
});
`;

/** The text of a file of the user's project, if it exists. */
export type Read = (path: string) => string | undefined;

/** Only npm comes with Node. pnpm and Corepack switch to the version in `packageManager`. */
const MANAGERS = [
  { name: 'npm', locks: ['package-lock.json'], setup: undefined, exec: 'npx' },
  { name: 'pnpm', locks: ['pnpm-lock.yaml'], setup: 'npm install --global pnpm', exec: 'pnpm exec' },
  { name: 'yarn', locks: ['yarn.lock'], setup: 'npm install --global --force corepack', exec: 'yarn run' },
  { name: 'bun', locks: ['bun.lock', 'bun.lockb'], setup: 'npm install --global bun', exec: 'bun run' },
] as const;

type Manager = (typeof MANAGERS)[number];

/** The package manager of a folder. `packageManager` wins over lock files, which may be left from another manager. */
function managerIn(folder: string, read: Read): Manager | undefined {
  const named = /"packageManager"\s*:\s*"(\w+)/.exec(read(join(folder, 'package.json')) ?? '')?.[1];
  const locked = MANAGERS.findLast(({ locks }) =>
    locks.some((lock) => read(join(folder, lock)) !== undefined),
  );
  return MANAGERS.find(({ name }) => name === named) ?? locked;
}

/** A workflow that installs Node, and then takes these steps. `nodeOptions` are further options for installing Node. */
export function workflow(
  title: string,
  steps: readonly string[],
  nodeOptions: readonly string[] = [],
  on = '[push, pull_request]',
): string {
  return `# If a step fails, its log says how to repeat the failure in any checkout of this commit.
name: ${title}
on: ${on}
jobs:
  zabsim:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { ${['node-version: 26', ...nodeOptions].join(', ')} }
${steps.map((step) => `      - ${step}\n`).join('')}`;
}

const workingDirectory = (path: string): string => `working-directory: ${JSON.stringify(path)}`;

/** A step that runs a command in a folder. The path starts at the top of the checkout. */
export const runStep = (command: string, path: string): string =>
  path === '' ? `run: ${command}` : `run: ${command}\n        ${workingDirectory(path)}`;

/** GitHub reads workflows only at the top of the checkout, which may be above the project. */
export const workflowFile = (top: string, title: string): string =>
  join(top, `.github/workflows/${title}.yml`);

/** The workflow's name. If another project in the checkout has taken `usual`, adds the path: `zabsim-packages-b`. */
export function workflowTitle(usual: string, top: string, folder: string, read: Read): string {
  const path = pathFrom(top, folder);
  const existing = read(workflowFile(top, usual));
  const isTaken = path !== '' && existing !== undefined && !existing.includes(workingDirectory(path));
  return isTaken ? `${usual}-${path.replace(/[^\p{L}\p{N}]+/gu, '-')}` : usual;
}

export type NewFile = readonly [path: string, text: string, purpose: string];

export interface Project {
  readonly files: readonly NewFile[];
  /** What the user has yet to install, as sentences. */
  readonly needs: readonly string[];
}

interface NodePackage {
  readonly folder: string;
  /** The root folder of the checkout that contains the package. */
  readonly top: string;
  /** The folder with the lock file. For a package of a workspace, that is the root of the workspace. */
  readonly installedIn: string;
  readonly manager: Manager;
}

function nodePackage(folder: string, read: Read): NodePackage {
  const top = topOfCheckout(folder);
  const installedIn = upwardsTo(top, folder).find((one) => managerIn(one, read) !== undefined) ?? folder;
  return { folder, top, installedIn, manager: managerIn(installedIn, read) ?? MANAGERS[0] };
}

/** The cache of `setup-node` looks for the lock file at the top of the checkout, and fails if there is none. */
function npmCache(path: string): readonly string[] {
  const lock = JSON.stringify(`${path}/package-lock.json`);
  return path === '' ? ['cache: npm'] : ['cache: npm', `cache-dependency-path: ${lock}`];
}

const NIGHTLY = "{ schedule: [{ cron: '0 3 * * *' }], workflow_dispatch: {} }";

/** A cache cannot change, so each night saves a new one. `actions/cache` alone would save none after a red night. */
function keepingFailures(step: string, title: string, path: string): readonly string[] {
  const folder = `path: ${JSON.stringify(path === '' ? '.zabsim' : `${path}/.zabsim`)}`;
  const cache = `${folder}, key: "${title}-\${{ github.run_id }}-\${{ github.run_attempt }}"`;
  return [
    `uses: actions/cache/restore@v6\n        with: { ${cache}, restore-keys: ${title}- }`,
    step,
    `uses: actions/cache/save@v6\n        if: always()\n        with: { ${cache} }`,
  ];
}

function nodeWorkflows({ folder, top, installedIn, manager }: NodePackage, read: Read): readonly NewFile[] {
  const { name, setup, exec } = manager;
  const path = pathFrom(top, folder);
  const install = (setup === undefined ? ['npm ci'] : [setup, `${name} install --frozen-lockfile`]).map(
    (command) => runStep(command, pathFrom(top, installedIn)),
  );
  const options = name === 'npm' ? npmCache(pathFrom(top, installedIn)) : [];
  const tests = [`${exec} zabsim run scenarios --seeds 1..20`, `${exec} vitest run`].map((one) =>
    runStep(one, path),
  );
  const fuzz = `${exec} zabsim fuzz scenarios/leader-crash.yaml --time 10m --seed \${{ github.run_number }} --allow-known`;
  const title = workflowTitle('zabsim', top, folder, read);
  const nightly = workflowTitle('zabsim-nightly', top, folder, read);
  const night = [...install, ...keepingFailures(runStep(fuzz, path), nightly, path)];
  return [
    [
      shown(workflowFile(top, title)),
      workflow(title, [...install, ...tests], options),
      'runs both on GitHub',
    ],
    [
      shown(workflowFile(top, nightly)),
      workflow(nightly, night, options, NIGHTLY),
      'fuzzes the scenario each night',
    ],
  ];
}

function nodeProject(folder: string, read: Read): Project {
  const found = nodePackage(realFolder(folder), read);
  const { name, exec } = found.manager;
  const manifest = read(join(folder, 'package.json'));
  // In a CommonJS package, the settings of `tsc --init` allow `import` only in an .mts file.
  const isCommonJs = manifest !== undefined && !/"type"\s*:\s*"module"/.test(manifest);
  const ending = isCommonJs && read(join(folder, 'test/lock.test.ts')) === undefined ? 'mts' : 'ts';
  const missing = ['vitest', '@types/node'].filter((one) => manifest?.includes(`"${one}"`) !== true);
  return {
    files: [
      [join(folder, 'scenarios/leader-crash.yaml'), SCENARIO, `a scenario: ${exec} zabsim run scenarios`],
      [join(folder, `test/lock.test.${ending}`), TEST, `a test under random faults: ${exec} vitest run`],
      ...nodeWorkflows(found, read),
    ],
    needs: missing.length === 0 ? [] : [`Install what the test needs: ${name} add -D ${missing.join(' ')}`],
  };
}

/** Writes a file unless it exists, and returns its row of the report. */
export function create(path: string, text: string, purpose: string): readonly string[] {
  // A symbolic link is kept like an existing file, even if its target is missing.
  if (writing(path, () => lstatSync(path, { throwIfNoEntry: false })) !== undefined)
    return ['kept', path, 'it exists already, and was not changed'];
  FILES.write(path, text);
  return ['wrote', path, purpose];
}

export type Paragraphs = readonly (readonly string[])[];

export const initFiles = ({ files, needs }: Project): Paragraphs => [
  tableLines(files.map(([path, text, purpose]) => create(path, text, purpose))),
  needs,
];

export function printParagraphs({ stdout }: CommandLineDeps, paragraphs: Paragraphs): ExitStatus {
  const texts = paragraphs.map((lines) => lines.map(printable).join('\n')).filter((text) => text !== '');
  stdout.write(`${texts.join('\n\n')}\n`);
  return ExitStatus.PASSED;
}

export const initProject = (deps: CommandLineDeps, folder: string): ExitStatus =>
  printParagraphs(deps, initFiles(nodeProject(folder, FILES.read)));
