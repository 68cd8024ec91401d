import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CampaignTotals } from '../../../../scenarios/fuzz/campaign/campaign-totals.ts';
import type { FuzzOutcome } from '../../../../scenarios/stored/failures.ts';
import { outcomeOf } from '../../../support/scenarios/campaigns.ts';

const totalsOf = (outcomes: readonly FuzzOutcome[]): unknown => {
  const campaign = new CampaignTotals();
  for (const outcome of outcomes) campaign.add(outcome);
  const { runs, events, virtualMs, coverage, failures, errors } = campaign;
  return { runs, events, virtualMs, coverage, failures, errors };
};

const lost = (zxid: string): FuzzOutcome['broken'] => [
  { promise: 'nothing-committed-lost', shape: 'lost', evidence: [`server 1 lost ${zxid} at 12.5 ms`] },
];

describe('The totals of a campaign', () => {
  const outcomes = [
    outcomeOf(0, { events: 10, coverage: { 'create during the TRUNC': 2 } }),
    outcomeOf(1, { kind: 'broken', broken: lost('0x100000007') }),
    outcomeOf(2, { kind: 'hung', error: 'stopped after 60 s' }),
    outcomeOf(3, { kind: 'broken', broken: lost('0x200000001') }),
    outcomeOf(4, {
      kind: 'broken',
      broken: [{ promise: 'watches', shape: 'twice', evidence: ['a watch fired twice'] }],
    }),
    outcomeOf(5, { kind: 'threw', error: 'assertion' }),
    outcomeOf(6, { coverage: { 'create during the TRUNC': 1, 'create during the SNAP': 1 } }),
  ];

  it('do not depend on the order in which runs end', async () => {
    const usual = totalsOf(outcomes);
    await fc.assert(
      fc.property(fc.shuffledSubarray(outcomes, { minLength: outcomes.length }), (shuffled) => {
        expect(totalsOf(shuffled)).toEqual(usual);
      }),
    );
  });

  it('name the known defects of all runs of a group', () => {
    const campaign = new CampaignTotals();
    for (const [index, defects] of [['ZABSIM-9'], ['ZABSIM-1', 'ZABSIM-9']].entries()) {
      const broken = lost('0x100000007').map((one) => ({ ...one, origin: 'known' as const, defects }));
      campaign.add(outcomeOf(index, { kind: 'broken', broken }));
    }
    expect(campaign.failures).toMatchObject([{ runs: 2, defects: ['ZABSIM-1', 'ZABSIM-9'] }]);
  });

  it('count the runs that were not judged, and keep the reason of the first', () => {
    const campaign = new CampaignTotals();
    for (const index of [5, 2, 9]) campaign.add(outcomeOf(index, { notJudged: `reason ${index}` }));
    expect(campaign.notJudged).toMatchObject({ runs: 3, index: 2, why: 'reason 2' });
  });

  it('contain each defect once, for the run with the lowest number that found it', () => {
    const campaign = new CampaignTotals();
    for (const outcome of outcomes.toReversed()) campaign.add(outcome);
    expect(campaign.failures).toMatchObject([
      {
        promise: 'nothing-committed-lost',
        index: 1,
        seed: '7/1',
        runs: 2,
        evidence: lost('0x100000007')[0]?.evidence,
      },
      { promise: 'watches', index: 4, runs: 1 },
    ]);
  });

  it('group failures by their shape, whatever the words of their evidence are', () => {
    const campaign = new CampaignTotals();
    for (const [index, shape] of ['one', 'other', 'one'].entries())
      campaign.add(
        outcomeOf(index, {
          kind: 'broken',
          broken: [{ promise: 'watches', shape, evidence: ['abc'.slice(index)] }],
        }),
      );
    expect(campaign.failures).toMatchObject([
      { shape: 'one', runs: 2 },
      { shape: 'other', runs: 1 },
    ]);
  });

  it('separate two promises that were broken by the same run', () => {
    const campaign = new CampaignTotals();
    campaign.add(
      outcomeOf(0, {
        kind: 'broken',
        broken: [...lost('0x1'), { promise: 'watches', shape: 'twice', evidence: ['x'] }],
      }),
    );
    expect(campaign.failures.map(({ promise }) => promise)).toEqual(['nothing-committed-lost', 'watches']);
  });

  it('contain the seeds of runs without a verdict', () => {
    const campaign = new CampaignTotals();
    for (const outcome of outcomes) campaign.add(outcome);
    expect(campaign.errors).toEqual([
      { kind: 'hung', index: 2, seed: '7/2', error: 'stopped after 60 s' },
      { kind: 'threw', index: 5, seed: '7/5', error: 'assertion' },
    ]);
  });

  it('contain the coverage, with zeros, but without faults that are never drawn', () => {
    const campaign = new CampaignTotals();
    for (const outcome of outcomes) campaign.add(outcome);
    expect(campaign.coverage).toMatchObject({
      'create during the TRUNC': 3,
      'create during the SNAP': 1,
      'multi during the SNAP': 0,
      'fault: crash': 0,
    });
    expect(campaign.coverage).not.toHaveProperty('fault: loseLog');
  });
});
