import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { faultsAround, fc } from '../../../../reports/api/fast-check.ts';
import { explain, simulate } from '../../../../reports/api/index.ts';
import '../../../../reports/api/vitest.ts';
import { pausedHolder } from './lock-bugs.ts';
import { brokenIn, play, BASE_PLAN, storedRuns } from './recipe.ts';
import { RECIPES } from './recipes.ts';
import { SERVICES } from './services.ts';
import { detailsOf } from '../../../support/property-details.ts';

const RUNS = storedRuns();

it('the README lists every recipe with the check that finds it', () => {
  const readme = readFileSync('test/reports/api/recipes/README.md', 'utf8').replaceAll(/ +/g, ' ');
  for (const { name, breaks } of RECIPES) expect(readme).toContain(`| ${name} | \`${breaks}\` |`);
});

it.each(RECIPES)('$name: only the wrong code fails, and the evidence names the culprit', async (recipe) => {
  const run = defined(RUNS.get(recipe.name), 'a run that finds the recipe');
  const wrong = await play(recipe, 'wrong', run);
  expect(wrong.verdict).toBe('broken');
  expect(brokenIn(wrong), '`npm run tool -- recipes 0 --store` finds the runs anew').toContain(recipe.breaks);
  expect(explain(wrong, { folder: tmpdir() })).toMatch(recipe.culprit);
  // The stored faults were aimed at the wrong code, so some of them may miss the right one.
  expect((await play(recipe, 'right', run)).outcome).not.toBe('failed');
});

it.each(Object.entries(SERVICES))('%s: no promise is broken', async (_name, clients) => {
  expect(await simulate({ ...BASE_PLAN, durationMs: 12_000 }, { clients })).toKeepEveryPromise();
});

it('the faults around wrong code shrink to two at most', async () => {
  const runs = faultsAround({ ...BASE_PLAN, durationMs: 8000 }, pausedHolder.clients('wrong'));
  const isKept = fc.property(
    runs,
    async (run) => (await play(pausedHolder, 'wrong', run)).verdict === 'kept',
  );
  const { counterexample } = await detailsOf(isKept, { numRuns: 200, seed: 4 });
  expect(counterexample?.[0].plan.timeline.length).toBeLessThanOrEqual(2);
});
