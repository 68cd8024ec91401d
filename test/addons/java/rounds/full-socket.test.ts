/** A learner whose socket to the leader is full, on the released jars. */
import { expect, it } from 'vitest';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { Signs } from '../../../../scenarios/addons/java/servers/signs.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { type FullSocket, fullSocket, ONE_WAY } from '../../../support/sim/full-socket.ts';
import { shareHost } from './shared-host.ts';

let host: LockstepHost;
shareHost([DEFAULT_VERSION], (opened) => (host = opened));

function run(scenario: FullSocket) {
  const plan = planOf(fullSocket({ release: DEFAULT_VERSION, ...scenario }));
  const signs = new Signs(plan);
  const result = runSimulation(host.attach(plan), '1', { slices: false, sinks: [signs] });
  return { result, defects: result.promises.filter(isBroken).map((one) => signs.defectsOf(one)) };
}

it.each([
  ['answers no reads', 'servers: 3', 'times: 0'],
  [
    'answers reads with learner.asyncSending',
    'servers: 3, otherLines: learner.asyncSending=true',
    'times: 8',
  ],
])('a real follower that forwards 6 writes of 900 KiB over a held link %s', (_name, ensemble, times) => {
  const reads = `{ answers: ok, to: get, client: reader, from: 3100ms, until: 5100ms, ${times} }`;
  const { result, defects } = run({ ensemble, expect: reads });
  expect([result.expectations.map(({ met }) => met), defects]).toEqual([[true], []]);
});

it('a real follower with a full socket keeps serving after it was dropped, which is named as ZOOKEEPER-4074', () => {
  expect(run({ timeline: ONE_WAY }).defects).toEqual([['ZOOKEEPER-4074']]);
});
