import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../../reports/text/layout/colours.ts';
import { SeedsSummary } from '../../../reports/text/seeds/seeds-summary.ts';
import { runText } from '../../../reports/text/run/terminal.ts';
import { DefectFinder } from '../../../scenarios/history/runs/defect-finder.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { PromiseResult } from '../../../sim/model/trace/result.ts';
import { minorityCutOff, planOf, recordOf, resultOf } from '../../support/reports/report-runs.ts';
import {
  afterSteps,
  planOfText,
  seedsUpTo,
  UNLUCKY,
  unluckySeeds,
  zabsim,
} from '../../support/reports/small-scenarios.ts';

const RELEASE = '3.4.5';
const SEEDS = unluckySeeds(20);
const RUN = `run unlucky.yaml --release ${RELEASE} --seed ${SEEDS[0]}`;
const STYLE = { columns: 100, palette: PLAIN };
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

describe('zabsim run with a release that breaks a promise', () => {
  it('names the responsible defect, the releases that repaired it, and the command that shows it', async () => {
    const { stdout, status } = await zabsim(RUN);
    expect(status).toBe(1);
    expect(oneLine(stdout)).toMatch(
      /watches was broken by ZOOKEEPER-1667 \(fixed in 3.4.6\).* npx zabsim history ZOOKEEPER-1667 /,
    );
  });

  it('has the defects in --json', async () => {
    const { promises } = JSON.parse((await zabsim(`${RUN} --json`)).stdout) as { promises: PromiseResult[] };
    expect(promises.filter(({ kept }) => !kept)).toMatchObject([
      { name: 'watches', brokenBy: { defects: ['ZOOKEEPER-1667'] } },
    ]);
  });

  it('still prints the run if the user interrupts the search', async () => {
    const { stdout, status } = await zabsim(RUN, { interruptWhen: afterSteps(5) });
    expect(status).toBe(130);
    expect(stdout).toMatch(/^✘ .*promise watches/s);
    expect(stdout).toMatch(
      /It is unknown whether watches was broken by known defects: the search was interrupted/,
    );
  });
});

describe('zabsim replay with another release', () => {
  it('names the defect through which another seed breaks the promise', async () => {
    const seed = seedsUpTo(20).find((each) => !SEEDS.includes(each));
    const record = `recorded: { seed: '${seed}', promise: watches, version: 0.1.0, fingerprint: 0123456789abcdef }\n`;
    const { status, stdout } = await zabsim(`replay found.yaml --release ${RELEASE}`, {
      disk: { 'found.yaml': UNLUCKY + record },
    });
    expect(status).toBe(1);
    expect(stdout).toContain(
      `(tried: 1 to ${SEEDS[0]})\nwatches was broken by ZOOKEEPER-1667 (fixed in 3.4.6)`,
    );
    expect(stdout).toContain(`the seed ${SEEDS[0]} shows a different failure`);
  });
});

describe('the text about responsible defects', () => {
  const broken = (name: string, ...defects: string[]): PromiseResult => ({
    name,
    kept: false,
    checked: 9,
    brokenBy: { defects },
  });
  const resultWith = (seed: number, ...promises: PromiseResult[]) =>
    resultOf({ seed: String(seed), verdict: 'broken', release: '3.4.13', promises });

  it('names all releases that repaired a defect, and says so if no known defect is responsible', () => {
    const result = resultWith(1, broken('atomicity', 'ZOOKEEPER-3911'), broken('watches'));
    const text = oneLine(runText(recordOf(minorityCutOff(), planOf(), result), STYLE));
    expect(text).toMatch(/✘ atomicity is broken.*✘ watches is broken/);
    expect(text).toContain('atomicity was broken by ZOOKEEPER-3911 (fixed in 3.5.10 and 3.6.3)');
    expect(text).toContain(
      'No known defect explains why watches was broken: without the known defects, the same run breaks it too.',
    );
  });

  it('counts the broken promises of many seeds, with their defects', () => {
    const summary = new SeedsSummary('first', '1..9', 9);
    for (let seed = 1; seed <= 9; seed++)
      summary.add({
        plan: planOf(),
        result: resultWith(
          seed,
          broken('atomicity', 'ZOOKEEPER-3911'),
          ...(seed % 2 ? [broken('watches')] : []),
        ),
      });
    expect(oneLine(summary.text(STYLE).join(' '))).toMatch(
      /✘ atomicity is broken. Runs 9 of 9 .*ZOOKEEPER-3911.*✘ watches is broken. Runs 5 of 9 \(seeds 1, 3, 5, 7, 9\)/,
    );
  });
});

describe('DefectFinder', () => {
  const NEVER = new AbortController().signal;
  const plan = { ...planOfText(UNLUCKY), release: RELEASE };

  async function search(finder: DefectFinder, seed: string, searched = plan) {
    const { promises } = runSimulation(plan, seed);
    let reruns = 0;
    const explained = await finder.explain(
      { scenario: 'unlucky', plan: searched, seed, promises },
      (count) => {
        reruns = count;
      },
    );
    return { reruns, defects: explained?.flatMap(({ brokenBy }) => brokenBy?.defects ?? []) };
  }

  it('examines every defect for the first failures, and then the ones that it has found', async () => {
    const finder = new DefectFinder(2, NEVER);
    const searches = [];
    for (const seed of SEEDS.slice(0, 3)) searches.push(await search(finder, seed));
    expect(searches.map(({ defects }) => defects)).toEqual(Array(3).fill(['ZOOKEEPER-1667']));
    expect(searches[1]?.reruns).toBeGreaterThan(3);
    expect(searches[2]?.reruns).toBe(1);
  });

  it('does not look for known defects in the repaired model', async () => {
    const found = await search(new DefectFinder(2, NEVER), SEEDS[0] ?? '', { ...plan, release: 'repaired' });
    expect(found).toEqual({ reruns: 0, defects: [] });
  });
});
