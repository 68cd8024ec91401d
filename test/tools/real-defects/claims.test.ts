import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import type { Measurement } from '../../../scenarios/history/catalogue/measured.ts';
import {
  loadCatalogue,
  loadKnownDefects,
  recordNamed,
} from '../../../scenarios/history/runs/load-defects.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { wrapped } from '../../support/manual/readme-table.ts';
import { claimedReleases, type Standing, standingOf } from './claims.ts';
import { measure, obstacleOn } from './measure.ts';
import { pictureOf } from './picture.ts';

const CATALOGUE = loadCatalogue();
const named = (word: string) => defined(recordNamed(CATALOGUE, word), word);
const CLAIMS = CATALOGUE.flatMap((record) =>
  claimedReleases(record).map((release) => ({
    id: record.id,
    release,
    standing: standingOf(record, release),
  })),
);

describe('the claims of a defect', () => {
  it('are about both sides of each boundary, and the newest release of each line', () => {
    expect(claimedReleases(named('4925')).join(' ')).toMatch(
      /^3.4.14 3.5.10 3.6.4 3.7.2 3.8.\d+ 3.9.2 3.9.3 3.9.4 3.9.\d+ 3.10.\d+$/,
    );
    expect(claimedReleases(named('ZABSIM-3'))).toContain('3.9.3');
    expect(claimedReleases(named('1419'))).toEqual([]);
  });

  const shown = (seed: string): Measurement => ({ result: 'shown', seed, harm: 'none' });
  const notShown = (seeds: number): Measurement => ({ result: 'notShown', seeds });

  it.each([
    [shown('1'), notShown(3), 'present absent'],
    [shown('9'), notShown(3), 'present undecided'],
    [notShown(30), notShown(30), 'missed undecided'],
    [shown('1'), shown('1'), 'present refuted'],
  ])('with %j before its repair and %j after it are %s', (before, after, standings) => {
    const record = { ...named('4925'), measured: { '3.9.3': before, '3.9.4': after } };
    expect(['3.9.3', '3.9.4'].map((release) => standingOf(record, release)).join(' ')).toBe(standings);
  });

  it.each([
    ['3.9.1', { result: 'shown', seed: '1', harm: 'dataLost' }],
    ['3.9.4', { result: 'notShown', seeds: 2 }],
    ['3.5.9', { result: 'undecided', why: 'The scenario fails there through ZOOKEEPER-3911.' }],
  ])('are measured on a simulated %s as %j', (release, expected) => {
    expect(
      measure(named('4646'), { host: { attach: (plan) => plan }, release }, { first: 1, last: 2 }),
    ).toEqual(expected);
  });

  it.each([
    ['ZABSIM-14', '3.4.14', /lacks the setting reconfigEnabled/],
    ['ZABSIM-29', '3.4.14', /^none$/],
    ['1653', '3.4.14', /^none$/],
    ['4728', '3.6.0', /through ZOOKEEPER-3991/],
    ['4728', '3.6.4', /^none$/],
  ])('%s on %s have the obstacle %s', (issue, release, why) => {
    expect(obstacleOn(named(issue), release) ?? 'none').toMatch(why);
  });
});

const MEANINGS: Record<Standing, string> = {
  present: 'confirmed as present',
  absent: 'confirmed as absent',
  refuted: 'shown on a release that should lack the defect',
  missed: 'not shown although the source has the defect',
  undecided: 'not testable',
  unmeasured: 'not measured',
};
const UPDATE = 'npx vitest run test/tools/real-defects -u';

describe('the stored measurements', () => {
  it('refute no claim', () => {
    expect(CLAIMS.filter(({ standing }) => standing === 'refuted')).toEqual([]);
  });

  it('show each simulated defect whose scenario says that it does so without a script', () => {
    const claiming = loadKnownDefects().filter(({ reproduced }) => reproduced && !reproduced.script);
    const shown = CLAIMS.filter(({ standing }) => standing === 'present').map(({ id }) => id);
    expect(claiming.length).toBeGreaterThan(0);
    expect(claiming.map(({ id }) => id).filter((id) => !shown.includes(id))).toEqual([]);
  });

  it(`are in the picture of the manual (otherwise run: ${UPDATE})`, async () => {
    const records = CATALOGUE.filter((record) => claimedReleases(record).length > 0);
    await expect(pictureOf(records)).toMatchFileSnapshot(resolve('reports/manual/defects.svg'));
  });

  it(`are counted in the manual (otherwise run: ${UPDATE})`, async () => {
    const counts = Object.entries(MEANINGS).map(
      ([standing, meaning]) =>
        `${CLAIMS.filter((claim) => claim.standing === standing).length} are ${meaning}`,
    );
    const page = resolve('reports/manual/measurements.md');
    const text = readFileSync(page, 'utf8');
    const sentence = /^Of \d+ claims, [^.]+\./m;
    const today = wrapped(`Of ${CLAIMS.length} claims, ${listed(counts)}.`);
    expect(text).toMatch(sentence);
    await expect(text.replace(sentence, today)).toMatchFileSnapshot(page);
  });
});
