/** Code must not rely on an order that ZooKeeper leaves open. */
import { expect, it } from 'vitest';
import { check, type ClientFunction, constants, simulate } from '../../../reports/api/index.ts';
import { shownSteps } from '../../support/sim/check-history.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const SCENARIO = `ensemble: { servers: 3, tickTime: 500ms }
znodes: { /lock: '', /jobs/a: '', /jobs/b: '', /jobs/c: '' }
clients: { ann: { session: 4s }, ben: { session: 4s } }
duration: 40s`;

it('a lock that takes the first child without sorting fails, and the report has the list as the code got it', async () => {
  const worker: ClientFunction = async (zk, { sleep, enter }) => {
    const mine = await zk.create('/lock/n-', '', constants.ZOO_EPHEMERAL | constants.ZOO_SEQUENCE);
    while (`/lock/${(await zk.get_children('/lock', false))[0]}` !== mine) await sleep('500ms');
    enter('job');
    await sleep('5s');
  };
  const ben: ClientFunction = async (zk, context) => {
    await context.sleep('1s');
    await worker(zk, context);
  };
  const { promises } = await simulate(planOf(SCENARIO), { seed: 1, clients: { ann: worker, ben } });
  const steps = shownSteps(promises.find(({ name }) => name === 'mutual-exclusion'));
  expect(steps).toContain('got [n-0000000001, n-0000000000] from getChildren /lock');
});

/** The real order of these names happens to be sorted. */
const firstJob =
  (sorts: boolean): ClientFunction =>
  async (zk, { report, sleep }) => {
    let names: string[] | undefined;
    while ((names = await zk.get_children('/jobs', false).catch(() => undefined)) === undefined)
      await sleep('1s');
    report('first', (sorts ? names.sort() : names)[0]);
  };

const search = (sorts: boolean): Promise<unknown> =>
  check(
    { ann: firstJob(sorts), ben: firstJob(sorts) },
    {
      seed: 1,
      runs: 20,
      scenario: planOf(SCENARIO),
      endChecks: { 'a comes first': (reports) => reports.every(({ value }) => value === 'a') },
    },
  );

it('a search finds code that is right only in the real order, and needs no other fault for it', async () => {
  await expect(search(false)).rejects.toThrow(
    /Steps .*\n.*(?:shuffleLists|order).*\n(?: +[\d.]+ s {2}(?:ann|ben) .*\n)+ {2}saved/,
  );
});

it('a search passes code that sorts', async () => {
  await expect(search(true)).resolves.not.toThrow();
});
