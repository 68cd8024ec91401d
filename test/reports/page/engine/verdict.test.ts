import { describe, expect, it } from 'vitest';
import { runRequest } from '../../../../reports/formats/page-request.ts';
import { Engine } from '../../../../reports/page/engine/engine.ts';
import { caution } from '../../../../reports/text/findings/cautions.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';
import { planOfText, QUIET } from '../../../support/reports/small-scenarios.ts';

describe('the verdict of a report', () => {
  const plan = planOfText(QUIET);
  const result = { ...runSimulation(plan, '1'), scenario: 'quiet.yaml' };
  const ofOtherSeeds = caution('Only the terminal knows this.');
  const judged = runRequest({ ...result, plan, ofOtherSeeds });

  it('is that of the terminal, and needs no further run', () => {
    const { findings, isFinal } = new Engine().run(judged);
    expect([findings?.[0]?.what, isFinal]).toEqual([ofOtherSeeds.what, true]);
  });

  it.each([
    { seed: '2' },
    { release: '3.9.4' },
    { faults: ['{ at: 1500ms, pause: alice, for: 300ms }'] },
    // This run has the same fingerprint.
    { text: `${QUIET}expect: [{ leader: any }]\n` },
  ])('does not count after a change: %j', (change) => {
    const { findings, isFinal } = new Engine().run({ ...judged, ...change });
    expect([findings?.[0]?.kind, isFinal]).toEqual(['held', false]);
  });

  it('gives way to a caution if the page gets another run', () => {
    const other = runRequest({ ...result, plan, fingerprint: '0123456789abcdef' });
    expect(new Engine().run(other).findings?.[0]?.what).toContain('This is not the run of the report');
  });
});

it.each([
  ['repaired', /^the repaired model \(ZooKeeper [\d.]+ without its known defects\)$/],
  ['3.4', /^ZooKeeper 3\.4 \(3\.4\.14\) with its known defects$/],
  ['ZABSIM-1', /^the repaired model with ZABSIM-1$/],
  ['3.4.13,-ZOOKEEPER-3911', /^ZooKeeper 3\.4\.13 with its known defects, but without ZOOKEEPER-3911$/],
])('the verdict names the release %s', (release, text) => {
  expect(recordedRun(request('quiet', { text: QUIET, release })).release?.text).toMatch(text);
});
