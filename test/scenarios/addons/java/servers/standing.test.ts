import { describe, expect, it } from 'vitest';
import {
  failsCampaign,
  isExcused,
  type Standing,
  standingOf,
} from '../../../../../scenarios/addons/java/servers/standing.ts';
import type { Judged } from '../../../../../scenarios/fuzz/campaign/judge.ts';
import type { Side } from '../../../../../scenarios/fuzz/campaign/stored-fields.ts';
import { buildWith } from '../../../../../scenarios/fuzz/campaign/stored-fields.ts';

type Tally = readonly [failed: number, seeds: number];
const tally = ([failed, seeds]: Tally) => ({ failed, seeds });
const tried = (origin: Side, patch: Tally, baseline: Tally): Judged => ({
  origin,
  trial: { patch: tally(patch), baseline: tally(baseline) },
});

/** A campaign of the simulator, one on real servers, and one with --allow-known. */
const OPTIONS = [undefined, {}, { allowsKnown: true }] as const;
const ALWAYS = [true, true, true];
const NEVER = [false, false, false];

describe('a failure', () => {
  it.each<[Judged, Standing, boolean[]]>([
    [{}, 'unexplained', ALWAYS],
    [{ brokenBy: { defects: [] } }, 'unexplained', ALWAYS],
    [{ brokenBy: { defects: ['ZABSIM-1'] } }, 'known', [true, true, false]],
    [{ origin: 'known' }, 'known', [true, true, false]],
    [{ origin: 'both' }, 'both', NEVER],
    [{ origin: 'patch' }, 'undecided', NEVER],
    [tried('patch', [7, 20], [0, 20]), 'new', ALWAYS],
    [tried('patch', [6, 20], [0, 20]), 'undecided', NEVER],
    [tried('patch', [7, 20], [0, 19]), 'undecided', NEVER],
    [tried('patch', [7, 20], [1, 20]), 'both', NEVER],
    [tried('patch', [2, 2], [0, 20]), 'new', ALWAYS],
    [tried('patch', [2, 3], [0, 20]), 'undecided', NEVER],
    [tried('patch', [1, 1], [0, 20]), 'undecided', NEVER],
    [tried('baseline', [0, 20], [7, 20]), 'repaired', NEVER],
    [tried('baseline', [1, 20], [7, 20]), 'both', NEVER],
  ])('with %j is %s, and fails campaigns: %j', (failure, standing, fails) => {
    expect(standingOf(failure)).toBe(standing);
    expect(OPTIONS.map((options) => failsCampaign(failure, options))).toEqual(fails);
  });

  it.each<[Judged, boolean[]]>([
    [{ origin: 'both' }, ALWAYS],
    [{ origin: 'known' }, [false, false, true]],
    [{ origin: 'patch' }, NEVER],
    [{ origin: 'baseline' }, NEVER],
    [{}, NEVER],
  ])('with %j is neither shrunk nor saved: %j', (failure, expected) => {
    expect(OPTIONS.map((options) => isExcused(failure, options))).toEqual(expected);
  });

  it('is repeated on the baseline only if the baseline alone has it', () => {
    const real = { paths: ['new'], rounds: 1, baseline: { paths: ['old'], releases: [] } };
    expect(buildWith({ origin: 'baseline' }, real)).toMatchObject({ paths: ['old'], rounds: 1 });
    expect(buildWith({ origin: 'both' }, real)).toBe(real);
    expect(buildWith({ origin: 'baseline' }, undefined)).toBeUndefined();
  });
});

it.each([
  [['ZABSIM-1', 'ZABSIM-2'], true],
  [['ZABSIM-1'], false],
  [['ZABSIM-3'], false],
])('with the ids %j, a failure by ZABSIM-1 and ZABSIM-2 is excused: %s', (allowsKnown, expected) => {
  const failure = { origin: 'known', defects: ['ZABSIM-1', 'ZABSIM-2'] } as const;
  expect(isExcused(failure, { allowsKnown })).toBe(expected);
  expect(failsCampaign(failure, { allowsKnown })).toBe(!expected);
});
