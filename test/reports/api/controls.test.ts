import { expect, it } from 'vitest';
import { faultsAround, fc } from '../../../reports/api/fast-check.ts';
import {
  type ClientFunction,
  constants,
  simulate,
  type SimulateCodeOptions,
} from '../../../reports/api/index.ts';
import type { Control } from '../../../sim/model/plan/plan.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { simulateOnce } from '../../support/reports/simulate-once.ts';
import { acquire } from './recipes/lock.ts';

const PLAN = planOf(`
ensemble: { servers: 1, tickTime: 500ms }
clients: { app: { does: [{ at: 2500ms, create: /ready }] }, alice: { session: 2s }, bob: { session: 2s } }
timeline: [{ at: 13s, pause: zk1, for: 1ms }]
duration: 14s`);

const work: ClientFunction = async (_, { enter, sleep, leave }) => {
  enter('work');
  await sleep('1s');
  leave('work');
};

const locked =
  (inside = work, flags: number = constants.ZOO_EPHEMERAL): ClientFunction =>
  async (zk, context) => {
    while (!(await zk.create('/lock', '', flags).then(Boolean, () => false))) await context.sleep('200ms');
    await inside(zk, context);
    await zk.delete_('/lock', -1);
  };

const whenReady =
  (code: ClientFunction): ClientFunction =>
  async (zk, context) => {
    while (!(await zk.pathExists('/ready', false))) await context.sleep('200ms');
    await code(zk, context);
  };

const queued = whenReady(async (zk, context) => {
  await acquire(zk, '/ready');
  await work(zk, context);
  zk.close();
});

const afterBarrier: ClientFunction = async (zk, context) => {
  await zk.create(`/${context.name}`, '', constants.ZOO_EPHEMERAL);
  for (const path of ['/alice', '/bob'])
    while (!(await zk.pathExists(path, false))) await context.sleep('200ms');
  await locked()(zk, context);
};

/** It looks like a lock from outside, but only the time keeps the clients apart. */
const byTheClock: ClientFunction = async (zk, context) => {
  const count = (): Promise<unknown> => zk.create('/n-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL);
  await count();
  if (context.name === 'bob') await context.sleep('4s').then(count);
  await work(zk, context);
};

const leads = (section?: string): ClientFunction =>
  locked((_, { enter, sleep, name }) => {
    enter(section ?? name);
    return sleep('1h');
  });

const stay =
  (section: string, inside?: ClientFunction): ClientFunction =>
  async (zk, context) => {
    context.enter(section, { reentrant: true });
    await context.sleep('100ms');
    await inside?.(zk, context);
    context.leave(section);
  };

/** After a right lock, only the time keeps the clients apart. */
const withSecondSection: ClientFunction = async (zk, context) => {
  await locked()(zk, context);
  await context.sleep(context.name === 'bob' ? '4s' : '1ms');
  await stay('billing')(zk, context);
};

const withOwnJob = locked((zk, context) => {
  context.group('job-*');
  return stay('job-1', stay(`job-of-${context.name}`))(zk, context);
});

/** Both clients fence `disk`, but only one ever writes to `archive`. */
const withSecondResource = locked(async (zk, { name, useToken }) => {
  const { czxid } = await zk.exists('/lock', false);
  useToken('disk', czxid);
  if (name === 'bob') useToken('archive', czxid);
});

const withSecondDeadline: ClientFunction = async (_, { within, sleep, report }) => {
  within('1s', 'ready');
  await sleep('100ms');
  report('ready');
  within('1s', 'done');
  report('done');
};

/** The drawn faults are dropped, so that the code need not survive them. */
function property(code: ClientFunction, options: Partial<SimulateCodeOptions> = {}): Promise<void> {
  const clients = { alice: code, bob: code };
  const holds = fc.property(faultsAround(PLAN, clients), async ({ plan, seed }) => {
    const { verdict } = await simulate({ ...plan, timeline: PLAN.timeline }, { seed, clients, ...options });
    expect(verdict).toBe('kept');
  });
  return fc.assert(holds, { numRuns: 2, seed: 1, endOnFailure: true });
}

it.each<[string, Control, ClientFunction, string]>([
  ['an ephemeral lock', 'trees', locked(), 'broken'],
  ['an ephemeral lock', 'ephemerals', locked(), 'broken'],
  ['a persistent lock', 'trees', locked(work, 0), 'broken'],
  ['a persistent lock', 'ephemerals', locked(work, 0), 'kept'],
  ['a queue that the scenario creates', 'trees', queued, 'kept'],
  ['a queue that the scenario creates', 'ephemerals', queued, 'broken'],
])('%s in a control with own %s gets its verdict', async (_, control, code, verdict) => {
  const { promises } = await simulateOnce({ ...PLAN, control }, { clients: { alice: code, bob: code } });
  expect(promises.filter(({ kept }) => !kept).map(({ name }) => name)).toEqual(
    verdict === 'kept' ? [] : ['mutual-exclusion'],
  );
});

it.each<[string, ClientFunction]>([
  ['a lock', locked()],
  ['a lock whose holder enters again', locked(stay('db', stay('db')))],
  ['a section for each job, of which one has a rival', withOwnJob],
  ['a queue that the scenario creates', queued],
  ['a persistent lock that waits for the scenario', whenReady(locked(work, 0))],
  ['a lock after a barrier', afterBarrier],
  ['a leader that is never replaced', leads('leader')],
])('a property of %s passes', async (_, code) => {
  await expect(property(code)).resolves.toBeUndefined();
});

it.each<[string, ClientFunction, string]>([
  ['clients that only the time keeps apart', byTheClock, 'did not fail even in a control run'],
  ['such clients that wait for the scenario', whenReady(byTheClock), 'did not fail even in a control run'],
  ['a section for each client', leads(), 'only one client entered'],
  ['a section without a lock beside one with a lock', withSecondSection, '`billing`'],
  ['a resource of one client beside a shared one', withSecondResource, '`archive`'],
  ['an empty deadline beside a real one', withSecondDeadline, '`done`'],
  ['code that does nothing', () => undefined, 'the code sent no request'],
])('a property of %s is not tested', async (_, code, why) => {
  await expect(property(code)).rejects.toThrow(why);
});

it.each([
  [true, 10],
  [false, 4],
])(
  'with controls: %s, two runs of two clients with a lock call the code %i times',
  async (controls, expected) => {
    let calls = 0;
    await property(
      (zk, context) => {
        calls++;
        return locked()(zk, context);
      },
      { controls },
    );
    expect(calls).toBe(expected);
  },
);

it('a property that does not wait for its runs fails', async () => {
  const runs: Promise<unknown>[] = [];
  const clients = { alice: work };
  const holds = fc.property(
    faultsAround(PLAN, clients),
    ({ plan }) => void runs.push(simulate(plan, { clients })),
  );
  await expect(fc.assert(holds, { numRuns: 1 })).rejects.toThrow('an `await` is missing');
  await Promise.all(runs);
});

it.each([
  ['one section', 'leader', true, 'held'],
  ['a section each', undefined, true, 'notTested'],
  ['one section, but without controls,', 'leader', false, 'notTested'],
])(
  'a single run of a leader and its standby with %s has its outcome',
  async (_, section, controls, outcome) => {
    const result = await simulate(PLAN, {
      controls,
      clients: { alice: leads(section), bob: leads(section) },
    });
    expect(result.outcome).toBe(outcome);
    expect(result.promises.some(({ notTested }) => notTested !== undefined)).toBe(outcome === 'notTested');
  },
);
