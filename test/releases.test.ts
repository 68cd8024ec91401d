/** test/testdata/version-1/README.md says what is recorded of each release, and how. */
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { compileIn, exampleProject, nodeIn, vitestConfig } from './support/manual/example-project.ts';
import { filesIn } from './support/reports/real-command-line.ts';
import { holdsAmong, READERS, recordedFacts } from './tools/interface/facts.ts';

/** These fields still exist, but today's results for the same input have nothing to put into them. */
const EMPTY = [
  // The only server of this run is standalone, so it has no leaders.
  'json replay.leaders[]',
  // These logs lack nothing.
  'json logs.missing[]',
  // No defect has a reason why real servers cannot show it.
  'json history[].notShown',
  // This change stops no server, so it has no steps and no runs.
  'json downtime-unchanged.given.steps[]',
  'json downtime-unchanged.given.leaders[]',
];

it.each(Object.entries(READERS))('this build has all that the releases had: %s', async (kind, read) => {
  const released = recordedFacts().filter((fact) => fact.startsWith(`${kind} `));
  const holds = holdsAmong((await read(resolve('.'))).map((fact) => `${kind} ${fact}`));
  expect(released).not.toEqual([]);
  expect(released.filter((fact) => !holds(fact) && !EMPTY.some((one) => fact.startsWith(one)))).toEqual([]);
});

const SETUP = [
  vitestConfig("setupFiles: 'seed.js', isolate: false"),
  [
    'seed.js',
    "import { fc } from 'zabsim/fast-check'; fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 1 });",
  ],
  ['node_modules/zookeeper.js', 'throw new Error("the programs replace this package");'],
] as const;

/** Two runs of each property are enough to show that it still works. */
const briefly = (text: string): string => text.replace(/numRuns: \d+/, 'numRuns: 2');

/** A program that several manuals have in the same words runs only once. */
const seen = new Set<string>();

describe.each(['e4e61dac', 'c3c72a9d', 'e67cf68d'])('the programs in the manual of %s', (release) => {
  const files = [...filesIn(`test/testdata/programs/${release}`)].map(
    ([name, text]) => [name.replace(/\.txt$/, ''), briefly(text)] as const,
  );
  const fresh = files.filter(([, text]) => !seen.has(text)).map(([name]) => name);
  for (const [, text] of files) seen.add(text);
  const named = (pattern: RegExp) => fresh.filter((name) => pattern.test(name));
  let folder = '';
  beforeAll(() => {
    folder = exampleProject([...files, ...SETUP]);
    expect(compileIn(folder, named(/\.ts$/))).toBe('');
  });

  it('pass in Vitest', () => {
    const tests = named(/\.test\./);
    const vitest = resolve('node_modules/vitest/vitest.mjs');
    const { status, output } = nodeIn(folder, vitest, 'run', '--testTimeout=0', ...tests);
    expect(output).toContain(`${tests.length} passed (${tests.length})`);
    expect(status).toBe(0);
  });

  it.each(named(/^(count-events|leaders|\w+-test)\./))('run in Node: %s', (name) => {
    const { status, output } = nodeIn(folder, name.replace(/ts$/, 'js'));
    expect([status, output]).toEqual([0, expect.stringMatching(/\d/)]);
  });
});

it.each(['30957ddf', '3922690e'])('the programs that use the types of %s compile', (release) => {
  const files = [...filesIn(`test/testdata/programs/${release}`)].map(
    ([name, text]) => [name.replace(/\.txt$/, ''), text] as const,
  );
  const names = files.map(([name]) => name);
  expect(compileIn(exampleProject(files), names)).toBe('');
});
