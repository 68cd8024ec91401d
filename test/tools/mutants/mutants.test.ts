import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { catalogueNamed, CATALOGUES, changesOf, locate, readCatalogue, type Mutant } from './catalogue.ts';
import { instrument, lastMutantIn } from './instrument.ts';
import { meetsGoal, scoreOf, type MutantResult } from './report.ts';
import type { RunnerAnswer, RunnerJob, MutantRunner } from './runner.ts';
import { NO_MUTANT } from './switch.ts';
import { firstDifference, tryMutant, type Trial } from './trial.ts';

const FILE = 'protocol/leader/leader.ts';
const mutantOf = (more: Partial<Mutant>): Mutant => ({
  name: 'slip',
  mistake: 'It slips.',
  file: FILE,
  from: 'a',
  to: 'b',
  ...more,
});

describe('the catalogue', () => {
  it.each(CATALOGUES)('in the folder %s has texts that each occur once in their files', (name) => {
    for (const mutant of readCatalogue(catalogueNamed(name).folder))
      for (const change of changesOf(mutant)) {
        expect(() => locate(mutant.name, change, readFileSync(change.file, 'utf8'))).not.toThrow();
        expect(change.to).not.toBe(change.from);
      }
  });

  it.each([
    ['an unknown key', [{ ...mutantOf({}), form: 'a' }], /some\.yaml: .*"form"/],
    ['a file outside protocol/', [mutantOf({ file: 'protocol/../sim/a.ts' })], /at \[0\]\.file/],
    ['a name twice', [mutantOf({}), mutantOf({})], /two mutants have the name slip/],
    ['no mutant', [], /no \.yaml file with mutants/],
  ])('is refused with %s', (_, mutants, message) => {
    const folder = mkdtempSync(join(tmpdir(), 'catalogue-'));
    writeFileSync(join(folder, 'some.yaml'), JSON.stringify(mutants));
    expect(() => readCatalogue(folder)).toThrow(message);
  });

  it('finds a text with any characters, however its lines are indented', async () => {
    const line = fc.stringMatching(/^[!-~]{1,12}$/);
    await fc.assert(
      fc.property(fc.array(line, { minLength: 1, maxLength: 3 }), (lines) => {
        const text = `«${lines.join('\n    ')}»`;
        expect(locate('slip', mutantOf({ from: `«${lines.join('\n')}»` }), `  ${text}\n`)).toEqual({
          start: 2,
          end: 2 + text.length,
        });
      }),
    );
  });
});

describe('an instrumented file', () => {
  const SOURCE = `const LIMIT = 10;
function sum(numbers) {
  let total = 0;
  for (const number of numbers.map((one) => one * 2)) {
    if (number > LIMIT) total += 100;
    else total += number;
  }
  if (total > 100) {
    total--;
  }
  return total;
}`;
  const CHANGES = {
    declaration: ['let total = 0;', 'let total = 1;'],
    arrow: ['one * 2', 'one * 3'],
    branch: ['total += 100;', 'total += 200;'],
    forgotten: ['if (total > 100) {\ntotal--;', 'if (total > 100) {'],
  } as const;
  const mutants = Object.entries(CHANGES).map(([name, [from, to]]) => mutantOf({ name, from, to }));
  const instrumented = instrument(FILE, SOURCE, mutants);

  it.each([
    ['no mutant', [1, 6], 101, false],
    ['declaration', [1], 3, true],
    ['arrow', [1], 3, true],
    ['arrow', [], 0, false],
    ['branch', [6], 199, true],
    ['branch', [1], 2, false],
    ['forgotten', [1, 6], 102, true],
    ['forgotten', [1], 2, false],
  ])(
    'with %s switched on turns %j into %i, and notes that the line was reached: %s',
    (name, numbers, total, isReached) => {
      const mutation = { active: mutants.findIndex((mutant) => mutant.name === name), isReached: false };
      const code = `${instrumented.replace(/^import .*/, '')}\nsum(numbers)`;
      expect(runInNewContext(code, { mutation, numbers })).toBe(total);
      expect(mutation.isReached).toBe(isReached);
    },
  );

  it('has all changes of a mutant behind one switch, unless they are in the same function', () => {
    const source = 'const a = () => 7;\nconst b = () => 20 + 300;';
    const also = [{ file: FILE, from: '300', to: '400' }];
    const code = instrument(FILE, source, [mutantOf({ from: '7', to: '8', also })]).replace(/^import .*/, '');
    const sumWith = (active: number): unknown =>
      runInNewContext(`${code}a() + b()`, { mutation: { active } });
    expect([sumWith(NO_MUTANT), sumWith(0)]).toEqual([327, 428]);
    expect(() => instrument(FILE, source, [mutantOf({ from: '20', also })])).toThrow('in the same function');
  });

  it('tells to which mutant a place belongs', () => {
    expect(lastMutantIn(instrumented.slice(0, instrumented.indexOf('200')))).toBe('branch');
  });

  it.each([
    ['total -= 1', 'its text occurs 0 times'],
    ['total +=', 'its text occurs 2 times'],
    ['LIMIT = 10', 'its text must be inside the body of a function'],
  ])('is refused for the text %s: %s', (from, message) => {
    expect(() => instrument(FILE, SOURCE, [mutantOf({ from })])).toThrow(`slip: ${message}`);
  });
});

const failure = { what: 'liveness', evidence: ['zk1 does not serve', 'since 3 s'] };
const KEPT: RunnerAnswer = { failures: [], isReached: false, cpuSeconds: 1, fingerprint: 'same' };

/** A campaign whose runs take a second each. */
const campaign =
  (differences: (job: RunnerJob) => Partial<RunnerAnswer>): MutantRunner =>
  (job) =>
    Promise.resolve({ ...KEPT, ...differences(job) });

describe('a trial', () => {
  it('ends with the first run that fails only with the mutant', async () => {
    const run = campaign(({ index, mutant }) =>
      index === 1 || (index >= 3 && mutant === 7) ? { failures: [failure] } : {},
    );
    expect(await tryMutant(run, 7, 60, new Map())).toEqual({
      runs: 4,
      cpuSeconds: 4,
      failingAnyway: [1],
      failure,
    });
  });

  it('ends when the time is used up, and compares runs that reached the line for a fifth of that time', async () => {
    const run = campaign(({ index, mutant }) => ({
      isReached: index % 2 === 1,
      ...(index >= 5 && mutant !== NO_MUTANT && { fingerprint: 'other' }),
      ...(index >= 20 && mutant !== NO_MUTANT && { failures: [failure] }),
    }));
    expect(await tryMutant(run, 7, 20, new Map())).toEqual({
      runs: 20,
      cpuSeconds: 20,
      failingAnyway: [],
      reached: 10,
      compared: 4,
      differed: 2,
    });
  });

  it('needs a copy that makes the runs of the normal build', async () => {
    const normal = campaign(() => ({}));
    const copy = campaign(({ index }) => (index === 2 ? { fingerprint: 'other' } : {}));
    expect(await firstDifference(normal, copy, 2)).toBeUndefined();
    expect(await firstDifference(normal, copy, 3)).toBe(2);
  });
});

describe('the report', () => {
  const result = (mutant: Partial<Mutant>, trial: Trial): MutantResult => ({
    mutant: mutantOf(mutant),
    trial,
  });
  const found = (cpuSeconds: number): Trial => ({ runs: 18, cpuSeconds, failingAnyway: [], failure });
  const survived = (reached: number, differed: number): Trial => ({
    runs: 900,
    cpuSeconds: 60,
    failingAnyway: [4],
    reached,
    compared: Math.min(reached, 100),
    differed,
  });

  it.each([
    [9, 1, 0, true],
    [89, 10, 0, false],
    [9, 1, 5, true],
    [8, 1, 5, false],
  ])(
    'with %i found, %i survivors and %i equivalent ones meets the goal: %s',
    (finds, survivors, equivalent, isMet) => {
      const times = (count: number, one: MutantResult): MutantResult[] =>
        Array<MutantResult>(count).fill(one);
      const results = [
        ...times(finds, result({}, found(1))),
        ...times(survivors, result({}, survived(0, 0))),
        ...times(equivalent, result({ equivalent: 'No effect.' }, survived(0, 0))),
      ];
      expect(meetsGoal(scoreOf(results), 90)).toBe(isMet);
    },
  );
});
