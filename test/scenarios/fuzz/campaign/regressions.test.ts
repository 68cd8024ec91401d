import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { earlierFiles } from '../../../../scenarios/fuzz/campaign/earlier-files.ts';
import { runRegressions, type PlanRunner } from '../../../../scenarios/fuzz/campaign/regressions.ts';
import { makeRun } from '../../../../scenarios/fuzz/campaign/worker-tasks.ts';
import { FILES } from '../../../../scenarios/io/node-files.ts';
import { filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import {
  BROKEN_PROMISE,
  DEFECT,
  failureFile,
  olderBuild,
  outcomeOf,
  withKeptPromise,
} from '../../../support/scenarios/campaigns.ts';

const simulate: PlanRunner = (plan, seed) => Promise.resolve(makeRun({ plan, seed }));
const keepsAll: PlanRunner = (_plan, seed) => Promise.resolve(outcomeOf(0, { seed }));

async function regressionsIn(disk: Readonly<Record<string, string>>, run = simulate, release = DEFECT) {
  const folder = newFolder(disk);
  const regressions = await runRegressions(
    FILES,
    earlierFiles(FILES, { failures: folder }),
    { release, judge: JUDGE, signal: new AbortController().signal },
    run,
  );
  return { regressions, files: filesIn(folder), at: (name: string) => join(folder, name) };
}

describe('the failure files of earlier campaigns', () => {
  let text = '';
  beforeAll(async () => {
    [, text] = await failureFile();
  });

  it('still fail, are fixed and moved to another folder, or cannot be used', async () => {
    const fixed = olderBuild(withKeptPromise(text));
    const { regressions, files, at } = await regressionsIn({
      'a-fails.yaml': text,
      'b-fixed.yaml': fixed,
      'c-broken.yaml': 'name: [',
      'd-scenario.yaml': text.replace(/^recorded: .*\n/m, ''),
      'notes.txt': 'of no interest',
    });
    expect(regressions).toMatchObject([
      { file: at('a-fails.yaml'), state: 'failing', promise: BROKEN_PROMISE },
      { file: at('b-fixed.yaml'), state: 'fixed', movedTo: at('fixed/b-fixed.yaml'), otherSeeds: 100 },
      { file: at('c-broken.yaml'), state: 'unusable', isDamaged: true },
      { file: at('d-scenario.yaml'), state: 'unusable', isDamaged: true },
    ]);
    expect([files.has('b-fixed.yaml'), files.get('fixed/b-fixed.yaml')]).toEqual([false, fixed]);
    const again = await regressionsIn(Object.fromEntries(files));
    expect(again.regressions.map(({ state }) => state)).toEqual([
      'failing',
      'unusable',
      'unusable',
      'stillFixed',
    ]);
  });

  it('are not judged if they only record what the code of a test did', async () => {
    const disk = { 'code.yaml': readFileSync('test/testdata/version-1/failure-of-code.yaml', 'utf8') };
    const { regressions, files } = await regressionsIn(disk, simulate, 'repaired');
    expect(regressions).toMatchObject([
      {
        state: 'unusable',
        isForeign: true,
        why: expect.stringContaining('it needs the code of its test') as unknown,
      },
    ]);
    expect([...files.keys()]).toEqual(['code.yaml']);
  });

  it('are not fixed if another seed shows them, because another build draws other delays', async () => {
    const onlyWithSeed3: PlanRunner = (plan, seed) =>
      seed === '3' ? simulate(plan, plan.recorded?.seed ?? '') : keepsAll(plan, seed);
    expect((await regressionsIn({ 'a.yaml': olderBuild(text) }, onlyWithSeed3)).regressions).toMatchObject([
      { state: 'failing', promise: BROKEN_PROMISE, seed: '3' },
    ]);
  });

  it('are not fixed if a recorded fault no longer strikes', async () => {
    const disk = { 'a.yaml': olderBuild(withKeptPromise(text)).replace(/struck: \[.*?\]/, 'struck: [ffff]') };
    const { regressions, files } = await regressionsIn(disk);
    expect([regressions[0]?.state, [...files.keys()]]).toEqual(['notStruck', ['a.yaml']]);
  });

  it('are kept if the build that recorded them no longer shows them, because nothing was repaired', async () => {
    const { regressions, files } = await regressionsIn({ 'a.yaml': withKeptPromise(text) });
    expect(regressions).toMatchObject([
      { state: 'unusable', isDamaged: true, why: expect.stringContaining('defect of Zabsim') as string },
    ]);
    expect(files.has('a.yaml')).toBe(true);
  });

  it('are reported if their run hangs, and the others are still run', async () => {
    let runs = 0;
    const hangsOnce: PlanRunner = async (plan, seed) =>
      runs++ > 0 ? simulate(plan, seed) : outcomeOf(0, { kind: 'hung', error: 'stopped after 60 s' });
    const { regressions, files, at } = await regressionsIn({ 'a.yaml': text, 'b.yaml': text }, hangsOnce);
    expect(regressions).toMatchObject([
      { file: at('a.yaml'), state: 'troubled', kind: 'hung', error: 'stopped after 60 s' },
      { file: at('b.yaml'), state: 'failing' },
    ]);
    expect(files.has('a.yaml')).toBe(true);
  });

  it('are reported up to an abort', async () => {
    let runs = 0;
    const aborted: PlanRunner = async (plan, seed) => (runs++ > 0 ? undefined : simulate(plan, seed));
    const { regressions, at } = await regressionsIn({ 'a.yaml': text, 'b.yaml': text }, aborted);
    expect(regressions).toMatchObject([{ file: at('a.yaml') }]);
  });

  it('are only run again with the release that they were found with', async () => {
    const repaired = olderBuild(text.replace(`release: ${DEFECT}`, 'release: repaired'));
    const { regressions, files, at } = await regressionsIn(
      { 'a.yaml': text, 'b.yaml': repaired },
      simulate,
      'repaired',
    );
    expect(regressions).toMatchObject([
      { file: at('a.yaml'), state: 'otherRelease', release: DEFECT },
      { file: at('b.yaml'), state: 'fixed' },
    ]);
    expect(files.get('a.yaml')).toBe(text);
  });

  it('are never called fixed if they are cut off', async () => {
    const cutOff = olderBuild(text).replace(/^duration: .*/ms, '');
    expect((await regressionsIn({ 'a.yaml': cutOff }, keepsAll)).regressions).toMatchObject([
      { state: 'unusable', why: expect.stringContaining('cut off') as string },
    ]);
  });

  it('may be missing', async () => {
    expect(
      await runRegressions(
        FILES,
        earlierFiles(FILES, { failures: join(newFolder(), 'none') }),
        { release: DEFECT, judge: JUDGE, signal: new AbortController().signal },
        simulate,
      ),
    ).toEqual([]);
  });
});
