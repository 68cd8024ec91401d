import type zookeeper from 'node-zookeeper-client';
import { expect, it } from 'vitest';
import { faultsAround, fc } from '../../../../reports/api/fast-check.ts';
import { asProcess, type ClientFunction, type RunResult, simulate } from '../../../../reports/api/index.ts';
import { withCode } from '../../../../sim/user-code/code-plan.ts';
import { runCode } from '../../../../sim/user-code/code-run.ts';
import { planOf } from '../plans.ts';

const PLAN = planOf(
  'ensemble: { servers: 1 }\nclients: { alice: {} }\ntimeline: [{ at: 7s, pause: zk1, for: 1ms }]\nduration: 8s',
);

/** Ends the run at its first warning. */
async function firstWarningOf(alice: ClientFunction): Promise<unknown> {
  const stop = new AbortController();
  const options = { clients: { alice }, checks: {}, onWarning: (text: string) => stop.abort(text) };
  const run = { ...options, plan: withCode(PLAN, options), seed: '1', busyLimitMs: Infinity };
  return runCode({ ...run, signal: stop.signal }).then(
    () => 'none',
    (reason: unknown) => reason,
  );
}

async function runOfProperty(alice: ClientFunction): Promise<RunResult | undefined> {
  let result: RunResult | undefined;
  const property = fc.property(faultsAround(PLAN, { alice }), async ({ plan, seed }) => {
    const made = await simulate(plan, { seed, clients: { alice }, testsProgress: true });
    result ??= made;
  });
  await fc.assert(property, { numRuns: 1, seed: 1 });
  return result;
}

const polls: ClientFunction = async (zk) => {
  while (!(await zk.pathExists('/ready')));
};
const pollsOnSocket = asProcess(({ require, connectString }) => {
  const client = require<typeof zookeeper>('node-zookeeper-client').createClient(connectString);
  const poll = (): void => client.exists('/ready', poll);
  client.connect();
  poll();
});

it.each([
  ["Zabsim's client", polls],
  ['a library', pollsOnSocket],
])('a loop of requests through %s is named during the run, and a property slows it', async (_, alice) => {
  expect(await firstWarningOf(alice)).toMatch(
    /alice is in a loop of requests, at .*request-loops\.test\.ts:\d+.*`exists \/ready`/,
  );
  const result = await runOfProperty(alice);
  expect(result?.verdict).toBe('kept');
  expect(JSON.stringify(result?.operations)).toMatch(/\b5\d\d\b/);
});

it('a batch of requests, and a poll with pauses, are no loops', async () => {
  const alice: ClientFunction = async (zk, { sleep }) => {
    await Promise.all(Array.from({ length: 600 }, () => zk.pathExists('/ready')));
    while (!(await zk.pathExists('/ready'))) await sleep('50ms');
  };
  expect(await firstWarningOf(alice)).toBe('none');
});

it('the pauses do not fail a loop that meets its deadline without them', async () => {
  const alice: ClientFunction = async (zk, { within, report }) => {
    within('5s', 'done');
    for (let count = 0; count < 600; count++) await zk.pathExists('/ready');
    report('done');
  };
  expect((await runOfProperty(alice))?.verdict).toBe('kept');
});
