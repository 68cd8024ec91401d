import { expect, it } from 'vitest';
import type { FuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import type { DefectExplanation } from '../../../../scenarios/stored/failures.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';

const explanationOf = ({
  harm,
  meaning,
  brokenBy,
}: Pick<DefectExplanation, 'harm' | 'meaning' | 'brokenBy'> = {}) => ({
  harm,
  meaning,
  brokenBy,
});

/** Shrinking changes the explanation of the first run: it removes a later failure that hides the harm. */
it.each([
  ['harm', '--release 3.5.10 --seed a3.5.10 --only 4'],
  ['responsible defects', '--release 3.5.10 --seed a3.5.10 --only 1'],
])('a campaign and the replay of its file name the same %s', async (_, words) => {
  const found = await commandInFolder(`fuzz ${words} --jobs 1 --json`.split(' '));
  const { failures } = JSON.parse(found.stdout) as FuzzJson;
  expect(failures).not.toEqual([]);
  for (const failure of failures) {
    const { stdout } = await commandInFolder(['replay', failure.file ?? '', '--json'], found);
    const replayed = (JSON.parse(stdout) as RunResult).promises.find(({ name }) => name === failure.promise);
    expect(explanationOf(failure)).toEqual(explanationOf(replayed));
  }
});
