import { describe, expect, it } from 'vitest';
import { defectChecksJson, defectsJson } from '../../../../reports/formats/command-json.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { checkText, listText, releaseText } from '../../../../reports/text/history/defect-lists.ts';
import { defectText } from '../../../../reports/text/history/defect-text.ts';
import {
  breaksPromise,
  type DefectRuns,
  isConfirmed,
  type KnownDefect,
  knownDefectOf,
  passesWithout,
} from '../../../../scenarios/history/known-defect.ts';
import { recordOf } from '../../../../scenarios/history/catalogue/record.ts';
import { defectsOfRelease } from '../../../../scenarios/history/runs/load-defects.ts';
import { checkDefects } from '../../../../scenarios/history/runs/run-defects.ts';
import { parseSeedRange } from '../../../../scenarios/io/seeds.ts';
import type { HistoryPlan } from '../../../../sim/model/plan/plan.ts';
import { type Divergence, DivergenceFinder } from '../../../../sim/model/trace/divergence.ts';
import type { PromiseResult, RunResult } from '../../../../sim/model/trace/result.ts';
import { feed, minorityCutOff, planOf, resultOf } from '../../../support/reports/report-runs.ts';
import { planOfText, UNLUCKY, unluckySeeds } from '../../../support/reports/small-scenarios.ts';

const PIPE = { columns: undefined, palette: PLAIN };
const STYLE = { columns: 100, palette: PLAIN };

const defect = (issue: string, title: string, breaks: string, more: Partial<HistoryPlan> = {}): KnownDefect =>
  knownDefectOf(planOf({ description: `About ${title}.`, history: { issue, title, breaks, ...more } })) ??
  expect.fail('no defect');

const VOTES = defect('ZOOKEEPER-1419', 'two votes', 'liveness');
const DEFECTS = [
  VOTES,
  defect('ZOOKEEPER-1277', 'the counter runs over', 'quorum-commits'),
  defect('ZABSIM-3', 'a hole in the log', 'committed-logs-agree'),
];

const brokenPromise = (name: string): PromiseResult => ({
  name,
  kept: false,
  checked: 4,
  evidence: [`${name} was broken by zk1`, 'and zk2 saw it'],
});

const breaking = (...promises: readonly PromiseResult[]): RunResult =>
  resultOf({ release: VOTES.id, verdict: 'broken', promises });
const KEPT = resultOf({ promises: [{ name: 'liveness', kept: true, checked: 7 }] });
const RUNS: DefectRuns = {
  defect: VOTES,
  seed: '1',
  withDefect: breaking(brokenPromise('liveness')),
  without: KEPT,
};

/** The run with the defect differs after 150 events. */
function divergence(): Divergence | undefined {
  const finder = new DivergenceFinder();
  feed(finder.first, minorityCutOff().slice(0, 150));
  feed(finder.first, [[2000, 2, { type: 'crashed', lost: 3, durableZxid: 0 as never }]]);
  feed(finder.second, minorityCutOff());
  return finder.divergence();
}

describe('the list of known defects', () => {
  it('is a table of issues, titles, versions and promises', () => {
    expect(listText(DEFECTS, PIPE).split('\n').slice(0, 5)).toEqual([
      'Other defects:',
      'issue           what went wrong                                  versions                  broken promise        evidence',
      'ZOOKEEPER-1419  two votes                                        3.4.0–3.4.3               liveness              read',
      'ZOOKEEPER-1277  the counter runs over                            up to 3.3.4, 3.4.0–3.4.3  quorum-commits        read',
      'ZABSIM-3        a hole in the log (the harm differs by release)  all                       committed-logs-agree  shown',
    ]);
  });

  it('of a release counts its defects, and names the others and the behaviours that no scenario shows', () => {
    const [older, newer] = ['3.4.3', '3.5.3'].map((name) =>
      releaseText(defectsOfRelease(DEFECTS, name), PIPE),
    );
    expect(older).toContain('Of 3 known defects, 3.4.3 has 3:');
    expect(older).toContain('These are the defects that Zabsim knows, not all that there are.');
    expect(newer).toContain('Of 3 known defects, 3.5.3 has 1:');
    expect(newer).toContain('It does not have ZOOKEEPER-1419 and ZOOKEEPER-1277.');
    expect(newer).toMatch(/that no scenario shows:[^]*^ZOOKEEPER-2845 +A server keeps its tree/m);
    expect(newer).toMatch(/does not simulate:[^]*^ZOOKEEPER-2901 +The ephemeral znodes/m);
    expect(older).not.toContain('ZOOKEEPER-2901');
  });
});

describe('a defect that Zabsim has found', () => {
  const reproduced = { releases: ['3.8.0', '3.9.5'], script: 'test/addons/java/two-clients.py' };
  const found = defect('ZABSIM-6', 'two clients', 'liveness', {
    reproduced,
    publishedAs: 'ZOOKEEPER-1',
    report: 'two-clients.md',
  });

  it('is printed with the setting that it needs, its published issue, and the script for real servers', () => {
    const text = defectText({ ...RUNS, defect: found }, undefined, STYLE).replaceAll(/\s+/g, ' ');
    expect(text).toContain(
      '3.7.0 and newer, with zookeeper.forward_learner_requests_to_commit_processor_disabled=true',
    );
    expect(text).toContain("ZooKeeper's developers know it as ZOOKEEPER-1.");
    expect(text).toContain(
      'Real servers of 3.8.0 and 3.9.5 have it too: test/addons/java/two-clients.py shows it.',
    );
    expect(text).toContain("two-clients.md describes it for ZooKeeper's developers.");
  });

  it('is listed with its published issue, and as one that does not occur by default', () => {
    expect(listText([found], PIPE)).toMatch(
      /^ZABSIM-6 +two clients \(ZOOKEEPER-1\) +3\.7\.0 and newer, not by default +liveness/m,
    );
  });

  it('has the same facts as JSON', () => {
    expect(JSON.parse(defectsJson([recordOf(found)]))).toMatchObject([{ id: 'ZABSIM-6', reproduced }]);
  });

  it('names the releases that have shown it, and its scenario as the script in JSON', () => {
    const shown = { ...found, reproduced: { releases: ['3.8.0'] } };
    const text = defectText({ ...RUNS, defect: shown }, undefined, STYLE).replaceAll(/\s+/g, ' ');
    expect(text).toContain(
      'Shown on real servers of 3.7.0, 3.7.2, 3.8.0, 3.8.6, 3.9.7 and 3.10.0. The other releases were read from the source.',
    );
    expect(JSON.parse(defectsJson([recordOf(shown)]))).toMatchObject([
      { reproduced: { releases: ['3.8.0'], script: 'scenarios/history/ZABSIM-6.yaml' } },
    ]);
  });

  it('says why real servers have not shown it', () => {
    const unshown = { ...found, reproduced: undefined, notShown: 'It takes an hour.' };
    const text = defectText({ ...RUNS, defect: unshown }, undefined, STYLE).replaceAll(/\s+/g, ' ');
    expect(text).toContain('It was not shown on real servers. It takes an hour.');
    expect(JSON.parse(defectsJson([recordOf(unshown)]))).toMatchObject([{ notShown: 'It takes an hour.' }]);
  });
});

describe('the text about the two runs of a defect', () => {
  it('has the scenario, where the runs diverge, how both ended, and the commands that reproduce them', () => {
    const text = defectText(RUNS, divergence(), STYLE);
    const inOrder = [
      'ZOOKEEPER-1419: two votes',
      'Releases with this defect: 3.4.0–3.4.3. It is repaired in 3.4.4.',
      'The defect: If two votes',
      'About two votes.',
      'The two runs diverge after 150 events, at ',
      '  both       ',
      '  with it    2.000000s slave01   crashed lost=3',
      '  without it ',
      'With the defect: ✘ liveness is broken',
      'liveness was broken by zk1',
      'Without it: ✔ every promise is kept, in 7 checks',
      'npx zabsim run ZOOKEEPER-1419 --seed 1  # with the defect',
      'npx zabsim run ZOOKEEPER-1419 --seed 1 --release repaired  # without it',
    ];
    const offsets = inOrder.map((part) => text.indexOf(part));
    expect(offsets).not.toContain(-1);
    expect(offsets).toEqual(offsets.toSorted((a, b) => a - b));
  });

  it('says that the runs are the same if the defect has no effect', () => {
    const text = defectText({ ...RUNS, withDefect: KEPT }, undefined, STYLE);
    expect(text).toContain('With seed 1 the two runs are the same, event by event.');
    expect(text).toContain('With the defect: liveness should be broken, but it is not');
  });

  it('names a promise that is broken without the defect', () => {
    const runs = { ...RUNS, without: RUNS.withDefect };
    expect(passesWithout(runs)).toBe(false);
    expect(defectText(runs, undefined, STYLE)).toMatch(
      /Without it: ✘ the run should pass, but it fails\n +liveness/,
    );
  });

  it('names the other promises that the defect broke', () => {
    const withDefect = breaking(brokenPromise('watches'), brokenPromise('liveness'));
    expect(defectText({ ...RUNS, withDefect }, divergence(), STYLE)).toContain('Also broken: watches.');
  });
});

describe('the check of defects', () => {
  it('says for each defect whether it breaks its promise, and whether all is kept without it', () => {
    const checks = DEFECTS.map((each, index) => ({
      defect: each,
      runs: 1,
      broken: index < 2 ? 1 : 0,
      passed: 1,
    }));
    expect(checkText(checks, PIPE).split('\n').slice(0, 6)).toEqual([
      'issue           promise               broken with the defect  all kept without it',
      'ZOOKEEPER-1419  liveness              ✔ yes                   ✔ yes',
      'ZOOKEEPER-1277  quorum-commits        ✔ yes                   ✔ yes',
      'ZABSIM-3        committed-logs-agree  ✘ no                    ✔ yes',
      '',
      '✘ 1 of 3 defects are not confirmed.',
    ]);
  });

  it('counts the runs of several seeds', async () => {
    const id = 'ZOOKEEPER-1667';
    const sometimes = {
      ...defect(id, 'a wrong event', 'watches'),
      plan: { ...planOfText(UNLUCKY), release: 'repaired' },
    };
    const seeds = parseSeedRange('1..10') ?? expect.fail('no seeds');
    const checks = await checkDefects([sometimes], seeds, new AbortController().signal);
    const redRuns = unluckySeeds(10).length;
    expect(checks.map(isConfirmed)).toEqual([false]);
    expect(checkText(checks, PIPE)).toMatch(new RegExp(`${id} +watches +✘ ${redRuns} of 10 +✔ 10 of 10`));
    expect(JSON.parse(defectChecksJson(checks))).toEqual([
      { id, promise: 'watches', red: false, green: true, runs: 10, redRuns, greenRuns: 10 },
    ]);
  });

  it.each<[string, PromiseResult]>([
    ['another broken promise', brokenPromise('watches')],
    ['a void promise', { ...brokenPromise('liveness'), voidedBy: 'wipe: zk1' }],
    ['an unknown promise', { ...brokenPromise('liveness'), unknown: 'too long' }],
  ])('does not count %s as the defect', (_what, promise) => {
    expect(breaksPromise({ ...RUNS, withDefect: breaking(promise) })).toBe(false);
  });
});
