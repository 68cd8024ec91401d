import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import { loadScenario } from '../../../../scenarios/loader.ts';
import type { PromiseResult } from '../../../../sim/run/result.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { forgettingEagerly } from '../../../support/forgetting.ts';
import { PLANTED } from '../../../support/planted/index.ts';
import { runPlanted, SEEDS } from '../../../support/planted/planted.ts';

/** All runs take more than a minute, so only `.ci/run` makes them. */
const isFull = (process.env.ZABSIM_SLOW ?? '') !== '';
const some = <Item>(all: readonly Item[], count: number): readonly Item[] =>
  isFull ? all : all.slice(0, count);

const KNOWN_DEFECTS = 'scenarios/history';
const isBroken = ({ kept, unknown }: PromiseResult): boolean => !kept && unknown === undefined;

/** These need the tree behind an old answer, or old operations. */
const MAY_BE_UNDECIDED = ['linearizable-writes', 'session-reads', 'watches'];

/**
 * A run that breaks nothing has exactly the same results. In others, the same promises break at the same time, except
 * that some may be undecided while another one is broken.
 */
function expectSameVerdicts(run: () => readonly PromiseResult[]): void {
  const remembering = run();
  const forgetting = forgettingEagerly(run);
  if (!remembering.some(isBroken)) return expect(forgetting).toEqual(remembering);
  const undecided = forgetting.flatMap(({ name, unknown }) =>
    unknown !== undefined && MAY_BE_UNDECIDED.includes(name) ? [name] : [],
  );
  const verdicts = (promises: readonly PromiseResult[]) =>
    promises.filter(({ name }) => !undecided.includes(name)).map(verdictOf);
  expect(verdicts(forgetting)).toEqual(verdicts(remembering));
  expect(forgetting.some(isBroken)).toBe(true);
}

/** Which of several unexplained answers the search finds first depends on where it begins. */
const verdictOf = ({ name, kept, unknown, atMs, voidedBy }: PromiseResult) => ({
  name,
  kept,
  unknown,
  voidedBy,
  atMs: name === 'linearizable-writes' ? undefined : atMs,
});

describe('checkers that forget as early as they can have the same verdicts', () => {
  const seeds = Array.from({ length: 300 }, (_, n) => String(n + 1));

  it.each(some(seeds, 1))('in the random run %s', (seed) => {
    const { plan } = drawSwarm(seed);
    expectSameVerdicts(() => runSimulation(plan, seed, { slices: false }).promises);
  });

  it.each(some(PLANTED, 1))("with the planted defect '$name'", (defect) => {
    expectSameVerdicts(() => runPlanted(defect, SEEDS.table));
  });

  const files = readdirSync(KNOWN_DEFECTS).filter((file) => file.endsWith('.yaml'));

  it.each(some(files, 1))('with the known defect in %s', (file) => {
    const loaded = loadScenario(`${KNOWN_DEFECTS}/${file}`);
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const plan = { ...loaded.plan, release: loaded.plan.history?.issue };
    expectSameVerdicts(() => runSimulation(plan, SEEDS.table, { slices: false }).promises);
  });
});
