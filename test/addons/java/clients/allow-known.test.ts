import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CURATOR_DEFECTS } from '../../../../sim/model/catalogues/curator-defects.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { runUsersJavac } from '../rounds/java-25.ts';
import { CURATOR, SIM_SOURCE } from './class-paths.ts';

const RECIPES = 'scenarios/history/curator';
/** The run has to outlast the deadline of the program, which is otherwise not tested. */
const SCENARIO = readFileSync(`${RECIPES}/counted-twice.yaml`, 'utf8').replace('25s', '120s');
const { title, workaround } = CURATOR_DEFECTS['curator/counted-twice'];
const NAMED = `the known defect curator/counted-twice. ${title} ${workaround}`;

describe('a campaign that meets a known defect of Curator', () => {
  const classes = newFolder();
  runUsersJavac(
    '-cp',
    `${RECIPES}:${CURATOR['5.9.0']}`,
    '-d',
    classes,
    `${RECIPES}/Counter.java`,
    SIM_SOURCE,
  );

  async function fuzz(text: string, ...flags: readonly string[]) {
    const words = 'fuzz mine.yaml --seed 1 --runs 4 --jobs 1 --calm 0s --class-path'.split(' ');
    const { status, stdout } = await commandInFolder([...words, `${classes}:${CURATOR['5.9.0']}`, ...flags], {
      disk: { 'mine.yaml': text },
    });
    return { status, report: stdout.replaceAll(/\s+/g, ' ') };
  }

  it('fails, and names the defect and the way around it once', async () => {
    const { status, report } = await fuzz(SCENARIO, '--bail');
    expect(report).toContain(`the known defect curator/counted-twice. ${title}`);
    expect(report).toContain('Next For a workaround, see `zabsim history curator/counted-twice`.');
    expect(report).toContain('.allowKnown("curator/counted-twice") to a Java test');
    expect([status, report.split(title).length - 1]).toEqual([1, 1]);
  });

  it('makes all its runs and passes with --allow-known', async () => {
    const { status, report } = await fuzz(SCENARIO, '--bail', '--allow-known');
    expect(report).toContain(NAMED);
    expect([status, report]).toEqual([0, expect.stringContaining('No unexplained failure in 4 runs')]);
  });

  it.each([
    ['curator/null-path,curator/counted-twice', 0],
    ['curator/null-path', 1],
    ['curator/counted-twise', 2],
  ])('with --allow-known %s has the status %i', async (ids, expected) => {
    expect((await fuzz(SCENARIO, '--bail', '--allow-known', ids)).status).toBe(expected);
  });

  it('still fails with --allow-known for another failure of the same run', async () => {
    const { status, report } = await fuzz(`${SCENARIO}expect: [{ znode: /missing }]`, '--allow-known');
    expect(report).toContain(NAMED);
    expect(report).toContain('missed in 4 runs of 4');
    expect([status, report]).toEqual([
      1,
      expect.stringContaining('✘ 1 failure: expectation `/missing exists'),
    ]);
  });
});
