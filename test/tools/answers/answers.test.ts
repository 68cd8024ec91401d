import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { type Alteration, kindOf } from './alterations.ts';
import { recordGoodRun } from './good-run.ts';
import { reasonFor } from './reasons.ts';
import { Survey, tourPlans } from './survey.ts';

/** The tool tries all codes. These take different ways through the checkers. */
const CODES = ['OK', 'NONODE', 'UNIMPLEMENTED', 'SESSIONEXPIRED', 'AUTHFAILED', 'NOTREADONLY'];
const isWanted = ({ field, change }: Alteration): boolean => field !== 'err' || CODES.includes(change);

it('finds a judge for each operation of the catalogue, and for each field of its reply', () => {
  const survey = new Survey();
  const passed = tourPlans('one for each request').flatMap((plan) =>
    survey.tryNew(defined(recordGoodRun(plan, '1'), 'a good run'), isWanted),
  );
  expect(passed.filter((one) => reasonFor(one) === undefined).map(kindOf)).toEqual([]);
  expect(survey.untried).toEqual([]);
});
