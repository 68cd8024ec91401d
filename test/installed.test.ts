/** Installs the packed package into an empty project, and uses each of its parts once. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mapValues } from 'es-toolkit/object';
import { chromium } from 'playwright-core';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { JAVA_25 } from './addons/java/rounds/java-25.ts';
import { findBrowser } from './reports/page/browser/find-browser.ts';
import { compose } from './scenarios/addons/deployments/read/files.ts';
import { registryVariables } from './support/extra-certificates.ts';
import { KEPT_CLOCKS } from './support/kept-clocks.ts';
import { blocksOf } from './support/manual/examples.ts';
import { errorsInJson, errorsInTap, headOf, testsWith } from './support/own-fast-check.ts';
import { packed } from './support/packed-files.ts';
import { newFolder } from './support/reports/real-command-line.ts';
import { waysUnder } from './support/run-ways.ts';
import { RUNNERS as RUNNERS_OF_WAYS, WAYS } from './support/ways-of-running.ts';

/** Both clients enter the section, and neither takes a lock. */
const WRONG_LOCK = `
const worker = async (zk, { sleep, enter, leave }) => {
  await zk.exists('/lock', false).catch(() => undefined);
  enter('lock');
  await sleep('5s');
  leave('lock');
};
test('passes a run', () => {
  expect.extend(matchers);
  expect(simulate('first', { seed: 1 })).toKeepEveryPromise();
});
test('fails a wrong lock', async () => {
  await expect(check({ ann: worker, ben: worker }, { runs: 2 })).rejects.toThrow('mutual-exclusion');
}, 600000);`;

const FILES = {
  'package.json': '{}',
  'compose.yaml': compose({ ZOO_TICK_TIME: 700 }),
  'required.test.cjs': `const { check, matchers, simulate } = require('zabsim'), os = require('os'), util = require('util');${WRONG_LOCK}${KEPT_CLOCKS}`,
  'imported.test.mjs': `import { check, matchers, simulate } from 'zabsim'; import os from 'os'; import util from 'util';${WRONG_LOCK}${KEPT_CLOCKS}`,
  'one-copy.mjs': `
    import { createRequire } from 'node:module';
    import { simulate } from 'zabsim';
    import { fc } from 'zabsim/fast-check';
    import * as own from 'fast-check';
    console.log(createRequire(import.meta.url)('zabsim').simulate === simulate, fc.property === own.property);`,
  'ann.yaml': 'ensemble: { servers: 1 }\nclients: { ann: {} }\nduration: 3s',
  'second/package.json': '{}',
  'mapped.json':
    blocksOf('reports/manual/api.md').find(({ text }) => text.includes('moduleNameMapper'))?.text ?? '',
  'old.mjs': `
    import fc from 'fast-check-4';
    import { scenarios } from 'zabsim/fast-check';
    fc.assert(fc.property(scenarios(), () => true));`,
  'serve.mjs': `
    import { createRequire } from 'node:module';
    import { promisify } from 'node:util';
    import { startEnsemble } from 'zabsim';
    const { createClient } = createRequire(${JSON.stringify(resolve('package.json'))})('node-zookeeper-client');
    const ensemble = await startEnsemble({ servers: 3 });
    const client = createClient(ensemble.connectString);
    client.connect();
    console.log(await promisify(client.create).call(client, '/hello'));
    client.close();
    await ensemble.stop();`,
};

describe('the installed package', () => {
  const project = newFolder(FILES);

  function shell(command: string): { readonly status: number | null; readonly output: string } {
    const inherited = Object.entries(process.env).filter(([name]) => !/^(VITEST|npm_|GITHUB_)/i.test(name));
    const own = { ...registryVariables(), JAVA_25_HOME: JAVA_25, HOME: project, NO_COLOR: '1' };
    const env = {
      ...Object.fromEntries(inherited),
      ...own,
      ...(command.startsWith('npm') && { HOME: process.env.HOME }),
    };
    const { status, stdout, stderr } = spawnSync(command, {
      cwd: project,
      env,
      shell: true,
      encoding: 'utf8',
    });
    return { status, output: stdout + stderr };
  }

  const zabsim = (words: string) => shell(`${join('node_modules', '.bin', 'zabsim')} ${words}`);
  const ending = (status: number, text: string) => ({
    status,
    output: expect.stringContaining(text) as string,
  });

  beforeAll(() => {
    const install = `npm install --save-dev --prefer-offline --no-audit ${packed().tarball} jest@30.5.2 fast-check-4@npm:fast-check@4`;
    expect(shell(install)).toEqual(ending(0, 'added'));
    cpSync('node_modules/fast-check', join(project, 'second/node_modules/fast-check'), { recursive: true });
  });

  it.each([
    ['run first --seed 1', 0, 'npx zabsim run first --seed 1'],
    ['fuzz --runs 5 --seed 1', 0, 'Every promise was kept in all 5 runs'],
    ['logs node_modules/zabsim/test/testdata/logs/recorded/leader-paused', 0, 'leader'],
    ['check compose.yaml --print', 0, 'tickTime=700'],
    ['history ZABSIM-1 --real --seed 1', 1, 'The servers went on without 1 write'],
  ])('does `zabsim %s`', (words, status, text) => {
    expect(zabsim(words)).toEqual(ending(status, text));
  });

  it('serves a real client', () => {
    expect(shell('node serve.mjs')).toEqual({ status: 0, output: '/hello\n' });
  });

  it('is one copy for `import` and `require`, and shares fast-check with the project', () => {
    expect(shell('node one-copy.mjs')).toEqual({ status: 0, output: 'true true\n' });
  });

  it.each([
    ['CommonJS, without any setting', '', 'required.test.cjs'],
    ['ES modules', '--experimental-vm-modules', 'imported.test.mjs'],
  ])('works under Jest in %s', (_, flags, file) => {
    expect(shell(`node ${flags} node_modules/jest/bin/jest.js ${file}`)).toEqual(
      ending(0, '3 passed, 3 total'),
    );
  });

  describe('with fast-check', () => {
    const JEST = 'node_modules/jest/bin/jest.js --json --outputFile=report';
    const RUNNERS = {
      Vitest: `"${resolve('node_modules/vitest/vitest.mjs')}" run --globals --testTimeout=0 --reporter=json --outputFile=report`,
      Jest: `${JEST} --testTimeout=600000`,
      'Jest with a mapping': `${JEST} --testTimeout=600000 --config=mapped.json`,
      'Jest for ES modules': `--experimental-vm-modules ${JEST} --testTimeout=600000`,
      'node:test': '--test --test-reporter=tap --test-reporter-destination=report',
    };

    function errorsOf(runner: keyof typeof RUNNERS, file: string): Record<string, string> {
      rmSync(join(project, 'report'), { force: true });
      const { output } = shell(`node ${RUNNERS[runner]} ${file}`);
      expect(existsSync(join(project, 'report')), output).toBe(true);
      return (runner === 'node:test' ? errorsInTap : errorsInJson)(
        readFileSync(join(project, 'report'), 'utf8'),
      );
    }

    const ADD_AWAIT = expect.stringContaining('Add `await` before `fc.assert(…)`') as string;
    const COPIES = {
      "Zabsim's `fc`": { folder: '.', from: 'zabsim/fast-check', arbitrary: 'fc.nat()' },
      "the project's fast-check": { folder: '.', from: 'fast-check', arbitrary: "scenarios('quick')" },
      'a second copy of fast-check': {
        folder: 'second',
        from: 'fast-check',
        arbitrary: "scenarios('quick')",
      },
    };

    it.each([
      ['Vitest', "Zabsim's `fc`", 'mjs'],
      ['Vitest', 'a second copy of fast-check', 'mjs'],
      ['Jest', "Zabsim's `fc`", 'cjs'],
      ['Jest with a mapping', "the project's fast-check", 'cjs'],
      ['Jest for ES modules', "the project's fast-check", 'mjs'],
      ['node:test', 'a second copy of fast-check', 'cjs'],
    ] as const)(
      'runs properties under %s with %s, and fails a test that forgets `await`',
      (runner, copy, format) => {
        const { folder, from, arbitrary } = COPIES[copy];
        const file = `${folder}/${runner.replaceAll(/\W/g, '-')}.test.${format}`;
        const head = headOf(format, from, runner === 'node:test' ? runner : '');
        writeFileSync(join(project, file), head + testsWith(arbitrary));
        expect(errorsOf(runner, file)).toEqual({
          awaits: '',
          returns: '',
          forgets: ADD_AWAIT,
          'forgets a false one': ADD_AWAIT,
          'forgets one with client code': expect.stringContaining('`await`') as string,
          'follows that one': '',
          concurrent: '',
          'concurrent and quick': '',
          samples: '',
          counts: '',
          // Only Zabsim's plugin puts the command above fast-check's own report.
          shrinks: expect.stringMatching(
            /ZABSIM_REPEAT=.*Property failed.*began to expire the session of ann/s,
          ) as string,
        });
      },
    );

    it('refuses a property of version 4, and says how to upgrade', () => {
      expect(shell('node old.mjs')).toEqual(ending(1, 'npm install --save-dev fast-check@5'));
    });
  });

  describe.each(RUNNERS_OF_WAYS)('under %s', (runner) => {
    let resultOf: ReturnType<typeof waysUnder>;
    beforeAll(() => {
      resultOf = waysUnder(runner, project, shell);
    });

    it.each(WAYS.filter(({ runners }) => runners.includes(runner)).map((way) => [way.way, way] as const))(
      'gives each test its own verdict, with %s',
      (_, way) => {
        const { errors, fileError, hasFailed } = resultOf(way);
        const passing = Object.keys(errors).filter((title) => title.startsWith('passes'));
        expect(passing).not.toEqual([]);
        expect(errors).toEqual({
          ...Object.fromEntries(passing.map((title) => [title, ''])),
          ...mapValues(way.errors, (error): unknown => expect.stringMatching(error)),
        });
        expect([hasFailed, fileError]).toEqual([true, expect.stringContaining(way.fileError ?? '')]);
      },
    );
  });

  it('writes a page that repeats the run in a browser', async () => {
    const [path = ''] = /\S+\.html/.exec(zabsim('view first --seed 1 --no-open').output) ?? [];
    const browser = await chromium.launch({ executablePath: findBrowser() });
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    await page.goto(pathToFileURL(path).href);
    const verdict = page.getByText('16 of 16 expectations met.');
    await expect.poll(() => verdict.count()).toBe(1);
  });
});
