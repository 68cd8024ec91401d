import { describe, expect, it } from 'vitest';
import { errorName } from '../../../protocol/errors.ts';
import { configurationIn } from '../../../protocol/membership.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { clientParty } from '../../../sim/model/trace/party.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { TraceRecorder } from '../../support/sim/trace-records.ts';

function run(plan: RunPlan, seed = '1') {
  const recorder = new TraceRecorder();
  const { verdict, outcomes } = runSimulation(plan, seed, { slices: false, sinks: [recorder] });
  const { records } = recorder;
  const answers = records.flatMap(({ party, event }) =>
    party === clientParty(0) && event.type === 'answered' ? [errorName(event.err)] : [],
  );
  const untested = outcomes.find(({ name }) => name.includes('server lines'))?.why;
  return { verdict, records, answers, untested };
}

describe('a reconfig with client ports', () => {
  const reconfig = (release: string, change: string, zk1 = '', timeline = '') =>
    run(
      planOf(`duration: 8s
release: ${release}
ensemble: { servers: [{ name: zk1, ${zk1} }, zk2, zk3], reconfigEnabled: true, skipACL: true, tickTime: 200ms }
clients: { operator: { servers: [zk3], does: [{ at: 4s, reconfig: { ${change} } }] } }
timeline: [${timeline}]`),
    );
  const add = (ports: string): string => `add: 'server.2=zk2:2888:3888${ports}'`;

  it.each([';2181;2281', ';;2281'])('publishes the TLS port of %s on 3.10.0', (ports) => {
    const { verdict, answers, records, untested } = reconfig('3.10.0', add(ports));
    const published = records.flatMap(({ event }) =>
      event.type === 'proposed' && event.txn.body.type === 'reconfig'
        ? configurationIn(event.txn.body).servers
        : [],
    );
    expect({ verdict, answers, untested }).toEqual({ verdict: 'kept', answers: ['OK'], untested: undefined });
    expect(published.flatMap((one) => one.secureClientAddress ?? [])).toEqual(['0.0.0.0:2281']);
  });

  it.each([
    ['a leader of 3.9.7 gets a TLS port', '3.9.7', ';2181;2281'],
    ["a TLS address is another server's quorum address", '3.10.0', ';2181;zk1:2888'],
  ])('is refused if %s', (_, release, ports) => {
    expect(reconfig(release, add(ports))).toMatchObject({ verdict: 'kept', answers: ['BADARGUMENTS'] });
  });

  it('is not tested if a follower of 3.9.7 gets a TLS port', () => {
    expect(reconfig('3.10.0', add(';2181;2281'), 'release: 3.9.7').untested).toContain('drops its leader');
  });

  it('is not tested if a server is downgraded after it got a TLS port', () => {
    const downgrade = '{ at: 5s, restart: zk1, release: 3.9.7 }';
    expect(reconfig('3.10.0', add(';2181;2281'), '', downgrade).untested).toContain("doesn't start");
    expect(reconfig('3.10.0', add(';2181'), '', downgrade).untested).toBeUndefined();
  });

  it.each([
    ['3.10.0', true],
    ['3.9.7', false],
  ])("on %s is not tested if it drops a server's client port: %s", (release, isUntested) => {
    const members = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`).join();
    const { answers, untested } = reconfig(release, `members: '${members}'`, "clientAddress: '0.0.0.0:2181'");
    expect([answers, untested !== undefined]).toEqual([['OK'], isUntested]);
  });
});

it.each([
  ['3.9.7', true],
  ['3.10.0', false],
  ['3.10.0,-ZABSIM-60', true],
])('a server of %s with a purgeInterval of 720 hours purges at its start: %s', (release, purges) => {
  const { records } = run(
    planOf(`duration: 6s
release: ${release}
ensemble: { servers: 1, snapCount: 2, purgeInterval: 720h }
clients: { app: { does: [{ every: 50ms, from: 2s, times: 30, set: / }] } }
timeline: [{ at: 5s, restart: zk1 }]`),
  );
  expect(records.some(({ event }) => event.type === 'purged')).toBe(purges);
});

describe('removeWatches', () => {
  const planWith = (release: string, client: string): RunPlan =>
    planOf(`duration: 5s
release: ${release}
ensemble: { servers: 1 }
znodes: { /app: '' }
clients: { app: { does: [{ at: 3s, get: /, watch: true }, { at: 4s, removeWatches: / }], ${client} } }`);

  it.each([
    ['3.10.0', 'chroot: /app', 'NOWATCHER'],
    ['3.9.7', 'chroot: /app, library: { java: 3.10.0 }', 'NOWATCHER'],
    ['3.10.0', '', 'OK'],
    ['3.9.7', 'chroot: /app', 'OK'],
    ['3.10.0', 'chroot: /app, library: c', 'OK'],
  ])(
    'on %s with "%s" answers %s, also after the scenario was written and read again',
    (release, client, answer) => {
      const plan = planWith(release, client);
      expect(run(plan).answers).toEqual(['OK', answer]);
      expect(run(planOf(writeScenario(plan))).answers).toEqual(['OK', answer]);
    },
  );
});

describe('a Java client behind a headless service whose server crashes', () => {
  /** When and to which server the client connects, in a run that keeps all promises. */
  function connections(release: string, seed: string, rest: string) {
    const { verdict, records } = run(
      planOf(`release: ${release}
ensemble: { servers: 3 }
clients: { app: { start: 10s, service: headless, session: 30s } }
${rest}`),
      seed,
    );
    expect(verdict).toBe('kept');
    return records.flatMap(({ at, party, event }) =>
      party === clientParty(0) && event.type === 'keeperState' && event.state === 'SyncConnected'
        ? [{ second: at / 1e6, host: event.server.split(':')[0] }]
        : [],
    );
  }

  /** The seconds from the crash until the client is connected to another server. */
  function secondsToMove(release: string, seed: string): number {
    const [first] = connections(release, seed, 'duration: 14s');
    const crash = `duration: 150s\ntimeline: [{ at: 15s, crash: ${first?.host}, restartAfter: 130s }]`;
    return (connections(release, seed, crash)[1]?.second ?? Infinity) - 15;
  }

  it.each(['1', '2'])("waits for its JVM's DNS cache on 3.10.0, but not on 3.9.7, with seed %s", (seed) => {
    expect(secondsToMove('3.9.7', seed)).toBeLessThan(25);
    const seconds = secondsToMove('3.10.0', seed);
    expect(seconds).toBeGreaterThanOrEqual(25);
    expect(seconds).toBeLessThan(130);
  });
});
