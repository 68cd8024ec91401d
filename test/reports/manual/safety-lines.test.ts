/** An example proves its point only if it fails without the lines that are there for safety. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exampleProject, nodeIn, vitestConfig } from '../../support/manual/example-project.ts';
import { blocksOf } from '../../support/manual/examples.ts';

/** The seed is fixed, and a failure does not shrink. The number of runs is the example's own. */
const SETUP = `import { fc } from 'zabsim/fast-check';
fc.configureGlobal({ seed: 1, endOnFailure: true });`;

const folder = exampleProject([['setup.mjs', SETUP], vitestConfig("setupFiles: ['./setup.mjs']")]);
nodeIn(folder, resolve('dist/bin/zabsim.cjs'), 'init');
const TEST_OF_INIT = readFileSync(join(folder, 'test/lock.test.ts'), 'utf8');

it('README.md shows the test that `init` writes, from its worker to its end', () => {
  const shown = blocksOf('README.md').find(({ language }) => language === 'ts');
  expect(shown?.text).toBe(TEST_OF_INIT.slice(TEST_OF_INIT.indexOf('const worker')));
});

const LINE_OF_CHECK =
  /^Zabsim: lets one worker in.*: \d+ runs passed, with \d+ faults\. The test noticed sabotage/m;
const LINES_OF_PROPERTY =
  /^Zabsim: lets one worker in.*: In \d+ runs, \d+ of \d+ added faults took effect.*\n.*Sabotages that the test noticed/m;

describe.each([
  ['the first test of the guide', 'lock.ts', 'check.test.ts', LINE_OF_CHECK],
  ['the guide to properties', 'lock.ts', 'property.test.ts', LINES_OF_PROPERTY],
  ['`init`', 'test/lock.test.ts', 'test/lock.test.ts', LINE_OF_CHECK],
])('the property of %s', (_, source, test, passLine) => {
  const lines = readFileSync(join(folder, source), 'utf8').split('\n');
  const forSafety = lines.filter((line) => line.includes('process.exit'));

  function runWithout(deleted?: string): ReturnType<typeof nodeIn> {
    writeFileSync(join(folder, source), lines.filter((line) => line !== deleted).join('\n'));
    return nodeIn(folder, resolve('node_modules/vitest/vitest.mjs'), 'run', test);
  }

  it('passes without a remark, and says how many faults have struck', () => {
    const { status, output } = runWithout();
    expect(output).toMatch(passLine);
    expect(output).not.toContain('ZabsimWarning');
    expect([status, forSafety.length]).toEqual([0, 2]);
  });

  it.each(forSafety)('fails without the line %s', (line) => {
    const { status, output } = runWithout(line);
    expect(output).toContain('mutual-exclusion is broken');
    expect(status).toBe(1);
  });
});
