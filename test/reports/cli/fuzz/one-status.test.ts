/** The outputs of `fuzz` and `merge` are views of one report, so they agree with the exit status in every case. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type FuzzJson, fuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import type { Regression } from '../../../../scenarios/fuzz/campaign/report.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import { overviewIn } from '../../../support/reports/overviews.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { FAILURES, reportOf } from '../../../support/scenarios/campaigns.ts';

const GITHUB = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' };
const PAGE = '<script type="application/json" id="overview">null</script>';
const RUN = { index: 1, seed: '7/1' };

const withFile = (file: Omit<Regression, 'file'> & object) =>
  ({ remembered: [{ file: 'a.yaml', ...file }] }) as Partial<CampaignReport>;

type Weight = 'nothing' | 'warning' | 'red' | 'error' | 'interrupt';

/** What may happen in a campaign, and what it must do to the result. */
const EVENTS: Readonly<Record<string, readonly [Weight, Partial<CampaignReport>]>> = {
  failure: ['red', { failures: [{ ...RUN, promise: 'watches', shape: 's', evidence: ['seen'], runs: 1 }] }],
  hang: ['error', { troubles: [{ ...RUN, kind: 'hung', error: 'stopped' }] }],
  notJudged: ['red', { notJudged: { ...RUN, runs: 1, why: 'too many requests' } }],
  noFault: ['red', { coverage: { 'fault: crash': 0 } }],
  noRun: ['red', { runs: 0, asked: { timeMs: 1 } }],
  damagedFile: ['red', withFile({ state: 'unusable', why: 'it is cut off', isDamaged: true } as Regression)],
  outdatedFile: ['warning', withFile({ state: 'unusable', why: 'it no longer applies' } as Regression)],
  foreignFile: ['nothing', withFile({ state: 'unusable', why: 'of a test', isForeign: true } as Regression)],
  twoBuilds: ['warning', { builds: ['aaaaaaaa', 'bbbbbbbb'] }],
  scenarioWarning: ['warning', { hasWarnings: true }],
  ctrlC: ['interrupt', { interrupted: true }],
};

/** Merges the report with every output. `merge` and `fuzz` publish through the same function. */
async function outputsOf(report: CampaignReport, isStrict: boolean) {
  const folder = newFolder({ 'r.json': JSON.stringify(fuzzJson(report)) });
  const words = ['merge', 'r.json', ...(isStrict ? ['--strict'] : [])];
  const text = await commandInFolder([...words, '--junit', 'j.xml', '--report', 'html=p.html'], {
    folder,
    env: GITHUB,
    replace: ({ pages }) => ({ pages: { ...pages, built: () => PAGE } }),
  });
  const json = await commandInFolder([...words, '--json'], { folder });
  return { text, json, page: overviewIn(text.files.get('p.html') ?? '') };
}

async function expectAgreement(names: readonly string[], isStrict: boolean): Promise<void> {
  const events = Object.entries(EVENTS).flatMap(([name, event]) => (names.includes(name) ? [event] : []));
  const has = (weight: Weight): boolean => events.some(([one]) => one === weight);
  const fields = events.map(([, some]) => some);
  const remembered = fields.flatMap((some, at) =>
    (some.remembered ?? []).map((one) => ({ ...one, file: `${at}.yaml` })),
  );
  const report = reportOf(Object.assign({ profile: 'quick' }, ...fields, { remembered }) as CampaignReport);
  const isRed = has('red') || (isStrict && has('warning'));
  const status = has('interrupt') ? 130 : has('error') ? 70 : isRed ? 1 : 0;

  const { text, json, page } = await outputsOf(report, isStrict);
  const { outcome, failsStrict, interrupted } = JSON.parse(json.stdout) as FuzzJson;
  expect([text.status, json.status, interrupted]).toEqual([status, status, status === 130]);
  expect(outcome === 'held' && !failsStrict).toBe(status === 0);
  expect(page.tone === 'good').toBe(status === 0 && !has('warning'));
  expect(text.stdout.startsWith('✔')).toBe(page.tone === 'good');
  // An interrupted campaign is not green, but only what it has found until then makes it red.
  expect(text.stdout.includes('then stopped')).toBe(status === 130);
  if (status === 130) return;
  expect({
    headline: /^[✘?]/.test(text.stdout),
    anyLine: /^[✘?]/m.test(text.stdout),
    junit: /<(failure|error) /.test(text.files.get('j.xml') ?? ''),
    annotation: /^::(error|warning) /m.test(text.stderr),
    page: page.tone === 'bad',
  }).toEqual(
    Object.fromEntries(
      ['headline', 'anyLine', 'junit', 'annotation', 'page'].map((key) => [key, status !== 0]),
    ),
  );
}

describe('the terminal, JSON, JUnit, annotations and page of a campaign agree with its exit status', () => {
  it.each(Object.keys(EVENTS))('after %s, with and without --strict', async (name) => {
    await expectAgreement([name], false);
    await expectAgreement([name], true);
  });

  it('after any combination of events', () =>
    fc.assert(
      fc.property(fc.subarray(Object.keys(EVENTS), { maxLength: 4 }), fc.boolean(), expectAgreement),
      {
        numRuns: 12,
      },
    ));
});

it('fuzz fails if a failure file is damaged, and names the file in its first line', async () => {
  const disk = { [`${FAILURES}/a.yaml`]: '<<<<<<< HEAD\nname: [' };
  const words = 'fuzz --profile quick --seed 1 --runs 2 --jobs 1'.split(' ');
  const { status, stdout } = await commandInFolder(words, { disk });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^\? .*a\.yaml could not be run again/)]);
});

describe('a flag that would have no effect is refused', () => {
  const shard = (part: number, more: Partial<CampaignReport> = {}): string =>
    JSON.stringify(fuzzJson(reportOf({ shard: { part, of: 2 }, ...more })));
  const disk = {
    '1.json': shard(1),
    '2.json': shard(2),
    'allowing.json': shard(2, { allowsKnown: true }),
    'edited.json': shard(2, { profileHash: 'abcd1234' }),
  };

  it.each([
    ['fuzz --queue-timeout 1m', '--queue-timeout can only be used with --queue'],
    ['fuzz --no-controls', '--no-controls needs --class-path or --maven'],
    ['fuzz first --no-controls', '--no-controls needs --class-path or --maven'],
    ['merge 1.json 2.json --real', '--real can only be used with --report'],
    ['merge 1.json allowing.json', 'different campaigns: allowsKnown none and true'],
    ['merge 1.json edited.json', 'different campaigns: their profile files'],
    ['hunt --repeat a.yaml --shrink-time 1s -- true', "cannot be used with option '--shrink-time"],
  ])('%s', async (words, says) => {
    const { status, stderr } = await commandInFolder(words.split(' '), { disk });
    expect([status, stderr]).toEqual([2, expect.stringContaining(says)]);
  });
});
