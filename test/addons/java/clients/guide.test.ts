/** Follows reports/manual/java.md with real Maven and real Gradle, and the build files as they are printed there. */
import * as fs from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { blocksOf, exampleCommands, exampleFiles } from '../../../support/manual/examples.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { gradleDaemon, QUICK_START, shell } from './build-tools.ts';
import { CURATOR } from './class-paths.ts';
import { seedCount } from '../../../support/nightly.ts';

const GUIDE = 'reports/manual/java.md';
const block = (has: string): string =>
  defined(
    blocksOf(GUIDE).find(({ text }) => text.includes(has)),
    has,
  ).text.trim();

function link(target: string, path: string): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.symlinkSync(resolve(target), path);
}

function withZabsim(folder: string): string {
  link('dist/bin/zabsim.cjs', join(folder, 'node_modules/.bin/zabsim'));
  return folder;
}

const daemon = gradleDaemon();
afterAll(daemon.stop);

describe.each([
  {
    command: 'mvn test',
    runs: seedCount({ always: 5, nightly: 100 }),
    disk: {
      'pom.xml': block('<project'),
      // Maven takes one option from each line.
      '.mvn/maven.config': '-B\n--strict-checksums',
      '.mvn/jvm.config': QUICK_START,
    },
  },
  {
    command: 'gradle test',
    runs: 5,
    disk: {
      'build.gradle.kts': block('plugins {'),
      'gradle.properties': daemon.properties,
      'settings.gradle': 'buildCache { local { directory = file("cache") } }',
    },
  },
])('the reader of the guide with $command', ({ command, runs, disk }) => {
  const parent = join(newFolder(), 'my projects');
  const project = join(parent, 'billing');
  const pathOf = (name: string): string => join(project, `src/test/java/example/${name}.java`);
  const read = (name: string): string => fs.readFileSync(pathOf(name), 'utf8');

  /** The number of runs comes from a variable, which Gradle does not count as a change. */
  function takeRunsFromVariable(): void {
    const ending = '.runs(Integer.parseInt(System.getenv().getOrDefault("RUNS", "100"))).check();';
    fs.writeFileSync(pathOf('BillingTest'), read('BillingTest').replace('.check();', ending));
  }

  beforeAll(() => {
    fs.cpSync(newFolder(disk), project, { recursive: true });
    const init = exampleCommands(GUIDE).find((one) => one.includes('init --java'));
    shell(withZabsim(join(parent, 'zabsim')), defined(init, 'the command init'));
    fs.rmSync(join(parent, 'zabsim'), { recursive: true });
  });

  it('gets the first example, which passes', () => {
    expect(read('BillingTest').replace(/^ {2}/gm, '')).toContain(block('Zabsim.test'));
    if (runs < 100) takeRunsFromVariable();
    const output = shell(project, `RUNS=${runs} ${command}`);
    expect(output).toContain(`Every promise was kept in all ${runs} runs`);
    expect(output).not.toMatch(/^ *! /m);
  });

  it('finds a bug, repeats it even after a green build, and repairs it', () => {
    takeRunsFromVariable();
    const right = read('Billing');
    fs.writeFileSync(pathOf('Billing'), right.replace(block('mailer.fence'), ''));
    const found = shell(project, command, 1);
    for (const piece of block('sent twice').split(/…|\n/)) expect(found).toContain(piece);
    expect(found.match(/To repeat this run/g)).toHaveLength(1);
    const printed = (pattern: RegExp): string => defined(pattern.exec(found)?.[1], pattern.source);
    expect(fs.readFileSync(fileURLToPath(printed(/as a page: (.+)/)), 'utf8')).toMatch(/^<!doctype html>/);
    const repeat = printed(/To repeat this run .*:\n +(.+)/);

    // The first run of this seed misses the bug.
    expect(shell(project, `RUNS=1 ${command}`)).toContain('Every promise was kept');
    const repeated = shell(project, repeat, 1);
    expect(repeated).toContain(printed(/(invoice \d+ was sent twice)/));
    expect(repeated).toContain(`the same run as recorded: ${printed(/this run \((fingerprint \w+)/)}`);

    fs.writeFileSync(pathOf('Billing'), right);
    expect(shell(project, `RUNS=1 ${repeat}`)).toMatch(/Every promise was kept[^]*makes its usual runs too/);
  });
});

describe('the reader of the guide without a build tool', () => {
  const folder = withZabsim(newFolder(Object.fromEntries(exampleFiles(GUIDE))));

  beforeAll(() => {
    for (const jar of CURATOR['5.9.0'].split(':')) link(jar, join(folder, 'lib', basename(jar)));
    shell(folder, 'npx zabsim init --java');
  });

  it.each(exampleCommands(GUIDE).filter((one) => one.includes('locks.yaml')))('runs %s', (command) => {
    expect(shell(folder, command)).toContain('✔');
  });

  it.each([
    ['if (!state.isConnected()) System.exit(1);', 'mutual-exclusion'],
    ['lock.acquire();', 'mutual-exclusion'],
    ['lock.release();', 'deadlines-met'],
  ])('sees the campaign fail without the line %s', (line, promise) => {
    const right = 'src/test/java/example/Worker.java';
    const wrong = newFolder({
      'Worker.java': fs.readFileSync(join(folder, right), 'utf8').replace(line, ''),
    });
    const campaign = exampleCommands(GUIDE).find((one) => one.includes('fuzz locks.yaml'));
    const command = defined(campaign, 'the campaign').replace(right, join(wrong, 'Worker.java'));
    const flags = `--bail --jobs 1 --shrink-time 1ms --failures '${wrong}' --json`;
    expect(shell(folder, `${command} ${flags}`, 1)).toContain(`"promise":"${promise}"`);
  });
});
