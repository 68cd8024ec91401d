import zookeeper from 'node-zookeeper-client';
import { expect, it } from 'vitest';
import { type ClientFunction, withOwnLibrary, type ZooKeeper } from '../../../reports/api/index.ts';
import { withCode } from '../../../sim/user-code/code-plan.ts';
import { runCode } from '../../../sim/user-code/code-run.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';

const PLAN = planOf(HEAD.replace('20s', '5s'));
const ADVICE =
  /^the code of alice has used a client .* of an earlier run.*, at .*\. All clients and all runs share/;

/** Runs the code twice, and returns the warnings. */
async function warningsOf(alice: ClientFunction): Promise<readonly string[]> {
  const warnings: string[] = [];
  const options = { clients: { alice }, checks: {}, onWarning: (text: string) => void warnings.push(text) };
  for (const seed of ['1', '2'])
    await runCode({ ...options, plan: withCode(PLAN, options), seed, busyLimitMs: Infinity });
  return warnings;
}

it('code that awaits the client of an earlier run is stopped, with the line and advice', async () => {
  let kept: ZooKeeper | undefined;
  const running = warningsOf((zk) => (kept ??= zk).exists('/', false));
  await expect(running).rejects.toThrow(ADVICE);
  await expect(running).rejects.toThrow(/kept-state\.test\.ts:\d+/);
});

it('code that uses the socket of an earlier run gets a warning', async () => {
  let kept: zookeeper.Client | undefined;
  const alice = withOwnLibrary(({ connectString }) => {
    if (kept === undefined) (kept = zookeeper.createClient(connectString)).connect();
    kept.exists('/', () => undefined);
  });
  expect(await warningsOf(alice)).toEqual([expect.stringMatching(ADVICE)]);
});

it('code that only closes the client of an earlier run gets no warning', async () => {
  let kept: ZooKeeper | undefined;
  const alice: ClientFunction = (zk) => {
    kept?.close();
    kept = zk;
  };
  expect(await warningsOf(alice)).toEqual([]);
});
