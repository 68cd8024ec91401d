/** The report of a known defect compares the run with its twin: the same seed without that defect. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { withDefectsAndAdvice } from '../../../scenarios/history/try-upgrades.ts';
import { rerun } from '../../../scenarios/history/responsible-defects.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import { isBroken, type RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { expectToFitScreen } from '../../support/reports/screen.ts';
import { planOfText, zabsim } from '../../support/reports/small-scenarios.ts';
import { repeatIn } from '../../support/reports/tokens.ts';

const SCENARIO = readFileSync('test/testdata/cases/reasons/mark-on-shared-step.yaml', 'utf8');
const SEED = 'why-1/0';
const RUN = `run a.yaml --seed ${SEED}`;
const PROMISE = 'quorum-commits';
const MARKED = /▶ [\d.]+ s {2}zk1 acknowledged NEWLEADER/;

async function output(words: string | readonly string[], text = SCENARIO): Promise<string> {
  return (await zabsim(words, { disk: { 'a.yaml': text } })).stdout;
}

const promiseIn = (json: string) =>
  (JSON.parse(json) as RunResult).promises.find(({ name }) => name === PROMISE);

const marksOf = (chain: Chain | undefined): readonly string[] | undefined =>
  chain?.links.flatMap(({ isViolation, proof }) => (isViolation ? proof.event : []));

describe('a step that violates a rule in the passing twin too', () => {
  it('keeps its mark if no defect is searched for', () => {
    const { promises } = runSimulation(planOfText(SCENARIO), SEED);
    expect(marksOf(promises.find(({ name }) => name === PROMISE)?.chain)).toEqual(['epochWritten']);
  });

  it('loses its mark in the report of a run and of its replay', async () => {
    const report = await output(RUN);
    expect(report).toMatch(MARKED);
    expect(report).not.toMatch(/▶.*wrote currentEpoch/);
    expect(await output(repeatIn(report).words)).toMatch(MARKED);
  });

  it('loses its mark and its rule in the JSON', async () => {
    const chain = promiseIn(await output(`${RUN} --json`))?.chain;
    expect([marksOf(chain), chain?.rules[0]?.id]).toEqual([['newLeaderAcked'], 'ackNeedsCopy']);
  });

  it('loses its mark in the search that a campaign makes', () => {
    const plan = planOfText(SCENARIO);
    const { promises } = runSimulation(plan, SEED);
    const advised = withDefectsAndAdvice(PROMISE, { plan, seed: SEED, promises }, rerun);
    expect(marksOf(advised?.chain)).toEqual(['newLeaderAcked']);
  });
});

describe('the report of a known defect', () => {
  it('shows the step of each run side by side, on one screen', async () => {
    const report = await output(RUN);
    expect(report).toMatch(
      /Diff +this run, .* without ZOOKEEPER-3911\n +▶ zk1 acknowledged NEWLEADER .* {2}zk1 flushed its log/,
    );
    expectToFitScreen(report);
  });

  it("names the client that asked for a session, even if it never got the session's id", async () => {
    expect(await output(RUN)).toMatch(/zk2 proposed the start of settling-probe's session/);
  });

  it('prints flags with which the seed keeps the promise', async () => {
    const trials = [
      ...(await output(RUN)).matchAll(/With --release "?([^" ]+)"?, this seed .*keeps? quorum-commits\./g),
    ];
    expect(trials.map(([, release]) => release)).toEqual(['3.4.13,-ZOOKEEPER-3911', '3.9.3']);
    for (const [, release] of trials) {
      const { promises } = JSON.parse(await output(`${RUN} --json --release ${release}`)) as RunResult;
      expect(promises.filter(isBroken)).toEqual([]);
      expect(promises.find(({ name }) => name === PROMISE)?.checked).toBeGreaterThan(0);
    }
  });

  it('prints no flag if the servers name their own releases, which the flag would not change', async () => {
    const servers = '[{ name: zk1, release: 3.4.13 }, { name: zk2, release: 3.4.13 }]';
    const report = await output(RUN, SCENARIO.replace('[zk1, zk2]', servers));
    expect(report).toContain('Without ZOOKEEPER-3911, this seed keeps quorum-commits.');
    expect(report).not.toContain('With --release');
  });

  it('fits one screen with three defects that are to blame together', async () => {
    expectToFitScreen(await output('run ZOOKEEPER-5094 --seed 1'));
  });

  it('leaves out lesser steps of a long story to fit the screen, and has them with --verbose', async () => {
    const words = 'run ZOOKEEPER-2832 --seed 1';
    const stepsIn = (report: string): number => report.match(/^ {9}[ ▶] +[\d.]+ s {2}/gm)?.length ?? 0;
    const report = await output(words);
    expectToFitScreen(report);
    expect(stepsIn(await output(`${words} --verbose`))).toBeGreaterThan(stepsIn(report));
  });
});
