import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ClientFunction, constants, withOwnLibrary, ZooKeeper } from '../../../../reports/api/index.ts';
import { seedCount } from '../../../support/nightly.ts';
import { simulateOnce } from '../../../support/reports/simulate-once.ts';
import { planOf } from '../plans.ts';
import {
  failuresIn,
  failuresOf,
  lock,
  OVERLAP_MS,
  PROGRAMS,
  type Run,
  RUNS,
  scenarioOf,
} from './programs.ts';
import { type Program, SESSION_MS, WAY_NAMES, WAYS } from './ways.ts';

/** The failures of one run in each way of connecting. `make` is called for each, so that the ways share no state. */
async function byWay(make: () => Program, run: Run): Promise<Record<string, readonly string[]>> {
  const failures: Record<string, readonly string[]> = {};
  for (const way of WAY_NAMES) failures[way] = await failuresIn(way, make(), run);
  return failures;
}

const inAllWays = (failures: readonly string[]) =>
  Object.fromEntries(WAY_NAMES.map((way) => [way, failures]));

describe.each(Object.entries(PROGRAMS))('the %s', (name, { make, breaks }) => {
  it('passes in every way of connecting under generated faults if it is correct', async () => {
    const property = fc.property(RUNS, async (run) => {
      expect(await byWay(() => make(false), run)).toEqual(inAllWays([]));
    });
    await fc.assert(property, { seed: name.length, numRuns: seedCount({ always: 3, nightly: 100 }) });
  });

  it('is caught in every way of connecting under generated faults if it is broken', async () => {
    const runs = await fc.sample(RUNS, { seed: 1, numRuns: 40 });
    const caught = Object.fromEntries(WAY_NAMES.map((way) => [way, [] as readonly string[]]));
    // The run that has caught it in one way is tried first in the next.
    for (const way of WAY_NAMES)
      for (const [index, run] of runs.entries()) {
        caught[way] = await failuresIn(way, make(true), run);
        if (caught[way].length === 0) continue;
        runs.unshift(...runs.splice(index, 1));
        break;
      }
    expect(caught).toEqual(inAllWays([breaks]));
  });
});

const UNNOTICED: Run = {
  seed: 1,
  faults: ['{ at: 4s, isolate: ann, for: 9s }', '{ at: 4100ms, expire: ann }'],
};

describe('after `expire` has closed the session of an isolated holder', () => {
  it.each([
    [OVERLAP_MS - 100, []],
    [OVERLAP_MS + 700, ['mutual-exclusion']],
  ])('leaving %i ms after the connection ends fails %j in every way of connecting', async (ms, failures) => {
    expect(await byWay(() => lock(ms), UNNOTICED)).toEqual(inAllWays(failures));
  });

  it("a holder isn't excused by a slower session of its process that has no ephemerals", async () => {
    const late = WAYS['the given zk'](lock(OVERLAP_MS + 700));
    const code: ClientFunction = (zk, context) => {
      new ZooKeeper({ connect: context.connectString, timeout: 10_000 }).init({});
      return late(zk, context);
    };
    expect(await failuresOf(code, UNNOTICED)).toEqual(['mutual-exclusion']);
  });

  it('a holder is still excused when a faster session of its process loses its connection first', async () => {
    const prompt = WAYS['the given zk'](lock(OVERLAP_MS - 100));
    const code: ClientFunction = (zk, context) => {
      new ZooKeeper({ connect: context.connectString, timeout: 1000 }).init({});
      return prompt(zk, context);
    };
    expect(await failuresOf(code, UNNOTICED)).toEqual([]);
  });
});

describe('a deadline of a connected process that opens a second handle while a spare server is down', () => {
  const opens = (servers: string, workMs: number): ClientFunction =>
    withOwnLibrary(async ({ sleep, within, report }) => {
      new ZooKeeper({ connect: 'zk3:2181', timeout: SESSION_MS }).init({});
      await sleep('5s');
      within('1s', 'done');
      const config = { connect: servers, timeout: SESSION_MS, host_order_deterministic: true };
      await new ZooKeeper(config).init({}).on_connected();
      await sleep(workMs);
      report('done');
    });

  it.each([
    ['pause', 'zk1:2181,zk2:2181,zk3:2181', 0, true],
    ['isolate', 'zk1:2181,zk2:2181,zk3:2181', 0, true],
    ['pause', 'zk1:2181,zk2:2181,zk3:2181', 1500, false],
    ['pause', 'zk3:2181', 1500, false],
  ])(
    'after `%s: zk1`, with the servers %s and %i ms of work, is met: %s',
    async (fault, servers, ms, isMet) => {
      const plan = planOf(`
ensemble: { servers: 3, tickTime: 500ms }
timeline: [{ at: 4s, ${fault}: zk1, for: 15s }]
duration: 20s`);
      const { promises } = await simulateOnce(plan, { seed: 1, clients: { ann: opens(servers, ms) } });
      expect(promises.find(({ name }) => name === 'deadlines-met')?.kept).toBe(isMet);
    },
  );
});

describe('a missed deadline is not excused by a paused spare server', () => {
  const plan = planOf(`
ensemble: { servers: 3, tickTime: 500ms }
clients: { ann: { servers: [zk3] }, ben: { servers: [zk1], start: 4500ms } }
timeline: [{ at: 4s, pause: zk1, for: 15s }]
duration: 20s`);
  const late: ClientFunction = async (_zk, { sleep, within }) => {
    await sleep('4s');
    within('1s', 'done');
    await sleep('1h');
  };
  const isMet = async (clients: Record<string, ClientFunction>, scenario = plan) =>
    (await simulateOnce(scenario, { seed: 1, clients })).promises.find(({ name }) => name === 'deadlines-met')
      ?.kept;

  it.each(['the given zk', 'new ZooKeeper'] as const)(
    'that another client tries first, with %s',
    async (way) => {
      expect(await isMet({ ann: late, ben: WAYS[way](() => Promise.resolve()) })).toBe(false);
    },
  );

  it('that a closed handle of the process has used', async () => {
    const ann: ClientFunction = async (zk, context) => {
      (await new ZooKeeper({ connect: 'zk1:2181' }).init({}).on_connected()).close();
      await late(zk, context);
    };
    const own = withOwnLibrary(async (context) =>
      ann(await new ZooKeeper({ connect: 'zk3:2181' }).init({}).on_connected(), context),
    );
    expect(await isMet({ own }, { ...plan, clients: [] })).toBe(false);
  });
});

it.each(WAY_NAMES)('the outage of an isolated client is reported with %s', async (way) => {
  const stays = WAYS[way](async (session, { sleep }) => {
    await session.create('/member', constants.ZOO_EPHEMERAL);
    await sleep('1h');
  });
  const plan = planOf(scenarioOf(['{ at: 5s, isolate: ann, for: 2s }']));
  const { outages } = await simulateOnce(plan, { seed: 1, clients: { ann: stays } });
  expect(outages.filter(({ fromMs }) => fromMs >= 5000).map(({ clients }) => clients)).toEqual([['ann']]);
});
