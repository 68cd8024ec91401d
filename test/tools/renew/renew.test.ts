import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { DOCUMENTS } from '../../support/manual/examples.ts';
import { recordingFiles } from './recordings.ts';
import { chosenSteps } from './steps.ts';

const read = (path: string): string => readFileSync(path, 'utf8');
const newFolder = (): string => mkdtempSync(join(tmpdir(), 'zabsim-renew-'));

/** Each step fails in an empty folder, so nothing is written. */
const renewElsewhere = (...words: readonly string[]) =>
  spawnSync(process.execPath, [resolve('test/tools/renew/main.ts'), ...words], {
    cwd: newFolder(),
    encoding: 'utf8',
  });

const RENEWED = chosenSteps([])
  .flatMap(([, { command }]) => command())
  .filter((word) => word.endsWith('.test.ts'));
const SOURCES = RENEWED.map(read).join('\n');

/** These tables hold measurements of real servers, which have their own tools. */
const MEASURING_TOOLS = /^npm run tool -- (real outages|incidents score)/;

describe('npm run tool -- renew', () => {
  it.each(['Match', 'MatchFile', 'MatchInline', 'ThrowErrorMatching'])(
    'finds a new test that calls to%sSnapshot',
    (matcher) => {
      const folder = newFolder();
      writeFileSync(join(folder, 'new.test.ts'), `expect(report).to${matcher}Snapshot();`);
      writeFileSync(join(folder, 'plain.test.ts'), 'expect(report).toBe(1);');
      expect(recordingFiles(folder)).toEqual([{ path: `${folder}/new.test.ts`, kind: 'snapshots' }]);
    },
  );

  it('runs each file that calls a snapshot matcher, so no helper may call one', () => {
    expect(RENEWED.toSorted()).toEqual(
      recordingFiles()
        .map(({ path }) => path)
        .toSorted(),
    );
  });

  it('has files for each step, because Vitest would otherwise run all tests', () => {
    expect(new Set(recordingFiles().map(({ kind }) => kind))).toEqual(
      new Set(['traces', 'tables', 'snapshots', 'examples']),
    );
  });

  it('writes each file of test/golden', () => {
    expect(readdirSync('test/golden').filter((name) => !SOURCES.includes(`golden/${name}`))).toEqual([]);
  });

  it('writes each generated table of a document', () => {
    const writers = SOURCES + read('test/tools/detection/detection-table.ts');
    const marks = DOCUMENTS.flatMap((page) => [
      ...read(page).matchAll(/^<!-- ([\w -]+): (np[mx] .*) -->$/gm),
    ]);
    const forgotten = marks.filter(
      ([, name = '', command = '']) =>
        !MEASURING_TOOLS.test(command) && !(writers.includes(name) && writers.includes(command)),
    );
    expect(marks.length).toBeGreaterThan(0);
    expect(forgotten.map(([mark]) => mark)).toEqual([]);
  });

  it('runs the named steps in its own order, goes on after a failure, and then fails', () => {
    const { status, stdout } = renewElsewhere('screenshots', 'seeds');
    expect([status, stdout.match(/^[✔✘?] [\w-]+/gm)]).toEqual([1, ['✘ seeds', '✘ screenshots']]);
  });

  it('refuses an unknown step before it runs any', () => {
    const { status, stdout, stderr } = renewElsewhere('seeds', 'trace');
    expect([status, stdout, stderr]).toEqual([2, '', expect.stringContaining('there is no step trace')]);
  });
});
