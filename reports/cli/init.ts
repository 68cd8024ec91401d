/** `zabsim init`: the files with which a project starts. */
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { writing } from '../../scenarios/io/whole-file.ts';
import { tableLines } from '../text/table.ts';
import { filesOf } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { javaProject } from './init-java.ts';

const SCENARIO = `# Run it with: npx zabsim run scenarios --strict
description: Three servers lose their leader while two clients write.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  ann: { session: 4s, does: [{ every: 200ms, from: 2s, create: '/ann-{n}' }] }
  ben: { session: 4s, does: [{ every: 200ms, from: 2s, create: '/ben-{n}' }] }
timeline:
  - { at: 5s, crash: leader, restartAfter: 3s }
duration: 15s
expect:
  - { outage: { atMost: 5s } }
`;

const TEST = `// Run it with: npx vitest run
import { expect, it } from 'vitest';
import { type ClientFunction, constants, simulate } from 'zabsim';
import { faultsAround, fc } from 'zabsim/fast-check';
import 'zabsim/vitest';

// The code under test: replace it with your own. \`zk\` has the interface of npm's \`zookeeper\`.
const worker: ClientFunction = async (zk, { sleep, enter, leave }) => {
  zk.on('close', () => process.exit()); // The session has ended.
  const tryLock = () =>
    zk.create('/lock', '', constants.ZOO_EPHEMERAL).then(() => constants.ZOK, (error) => error.code);
  let answer;
  while ((answer = await tryLock()) === constants.ZNODEEXISTS) await sleep('500ms');
  // Delete the next line to see a failure: if the answer is lost, another worker may have the lock.
  if (answer !== constants.ZOK) process.exit(1);
  zk.on('connecting', () => process.exit(1)); // Without a connection, the session may expire unnoticed.
  enter('critical section', { overlap: '3s' }); // Zabsim checks that there are never two for longer.
  await sleep('5s');
  leave('critical section');
  zk.close(); // This deletes the lock.
};

it('lets one worker in at a time, whatever fails', { timeout: 120_000 }, async () => {
  const clients = { ann: worker, ben: worker };
  await fc.assert(
    fc.asyncProperty(faultsAround('scenarios/leader-crash.yaml', clients), async ({ plan, seed }) => {
      expect(await simulate(plan, { seed, clients, strict: true })).toKeepEveryPromise();
    }),
    { numRuns: 100 },
  );
});
`;

const WORKFLOW = `# If a step fails, its log has the command that repeats the failure in any checkout of this commit.
name: zabsim
on: [push, pull_request]
jobs:
  zabsim:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - run: npx zabsim run scenarios --seeds 1..20 --strict
      - run: npx vitest run
`;

const FILES = [
  ['scenarios/leader-crash.yaml', SCENARIO, 'a scenario: npx zabsim run scenarios --strict'],
  ['test/lock.test.ts', TEST, 'a property over faults: npx vitest run'],
  ['.github/workflows/zabsim.yml', WORKFLOW, 'runs both on GitHub'],
] as const;

export interface Project {
  readonly files: readonly (readonly [name: string, text: string, purpose: string])[];
  /** What the user has yet to install, as sentences. */
  readonly needs: readonly string[];
}

function nodeProject(read: (name: string) => string | undefined): Project {
  const hasVitest = read('package.json')?.includes('"vitest"') === true;
  return { files: FILES, needs: hasVitest ? [] : ['The test needs Vitest: npm install --save-dev vitest'] };
}

export function initProject(deps: CommandLineDeps, folder: string, { java }: { java?: true }): ExitStatus {
  const files = filesOf(deps);
  const project = (java ? javaProject : nodeProject)((name) => files.read(join(folder, name)));
  const rows = project.files.map(([name, text, purpose]) => {
    const path = join(folder, name);
    // A link counts as a file, also if it leads nowhere.
    if (writing(path, () => lstatSync(path, { throwIfNoEntry: false })) !== undefined)
      return ['kept', path, 'it exists already, and was not changed'];
    files.write(path, text);
    return ['wrote', path, purpose];
  });
  const next = project.needs.length === 0 ? [] : ['', ...project.needs];
  deps.stdout.write(`${[...tableLines(rows), ...next].join('\n')}\n`);
  return ExitStatus.PASSED;
}
