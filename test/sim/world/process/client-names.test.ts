import { describe, expect, it } from 'vitest';
import { StaticHostProvider } from '../../../../protocol/client/host-provider.ts';
import { Reason } from '../../../../protocol/reasons.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { clientParty } from '../../../../sim/model/trace/party.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { replaceMethod } from '../../../support/sim/planted/planted.ts';
import { QUORUM_DEFECTS } from '../../../support/sim/planted/quorums.ts';

const END_S = 150;
const SEEDS = ['1', '2', '3', '4', '5', '6'];
const REPLACE_ALL = '{ at: 30s, deletePod: all, restartAfter: 5s }';
const LOSE_ONE = '{ at: 15s, crash: zk3, power: lost, forGood: true }';

const scenario = (client: string, faults: string, lines = 'dns: { publishAfter: 2s }'): string => `name: names
description: A client writes to pods.
ensemble: { servers: [zk1, zk2, zk3] }
${lines}
clients:
  app: { start: 20s, does: [{ every: 5s, from: 22s, create: /job-, sequential: true }], ${client} }
timeline: [${faults}]
duration: ${END_S}s
`;

function run(text: string, seed = '1') {
  const seen: { second: number; what: string }[] = [];
  const { promises } = runSimulation(planOf(text), seed, {
    slices: false,
    sinks: [
      {
        onEvent: (at, party, event) => {
          const second = Math.floor(at / 1e6);
          if (party !== clientParty(0) || second >= END_S) return;
          const note = (what: string): void => void seen.push({ second, what });
          if (event.type === 'answered' && event.err === 0) note('written');
          if (event.type === 'connectFailed') note(`${event.address} ${event.reason}`);
          if (event.type === 'keeperState') note(event.server || event.reason);
        },
      },
    ],
  });
  const secondsOf = (wanted: string) =>
    seen.filter(({ what }) => what === wanted).map(({ second }) => second);
  return {
    secondsOf,
    writesAtTheEnd: secondsOf('written').some((second) => second > END_S - 10),
    broken: promises.filter(({ kept }) => !kept).map(({ name }) => name),
  };
}

describe("Curator's tracking of the ensemble", () => {
  const PUBLISHED = "[{ name: zk1, clientAddress: 'zk1:2181' }, zk2, zk3]";
  const partOf = (client: string, faults: string, servers = '[zk1, zk2, zk3]', more = '') => {
    const plan = planOf(`${scenario(client, faults).replace('[zk1, zk2, zk3]', servers)}\n${more}`);
    const { outcomes } = runSimulation({ ...plan, durationMs: 45_000 }, '1', { slices: false });
    return outcomes.find(({ name }) => name === 'how app finds its servers');
  };

  it.each([
    ['library: curator', REPLACE_ALL, 'old IP addresses'],
    ['library: curator, service: balanced', '', 'leaves the service'],
    ['library: curator, chroot: /app', '', 'loses its chroot'],
  ])('is not tested with %s %s', (client, faults, harm) => {
    const untested = { outcome: 'notTested', why: expect.stringContaining(harm) as string };
    expect(partOf(client, faults)).toMatchObject({ ...untested, remark: true, lookupsOf: 'app' });
    expect(partOf(client, faults, PUBLISHED)).toEqual({
      ...untested,
      kind: 'clients',
      name: 'how app finds its servers',
      lookupsOf: 'app',
    });
  });

  it('may be left out with the line that the reason names, and with no other', () => {
    const lacking = (more: string) => partOf('library: curator', REPLACE_ALL, PUBLISHED, more);
    const [, line = ''] = /`(mayLeaveOut.*)`/.exec(lacking('')?.why ?? '') ?? [];
    expect([lacking(line), lacking('mayLeaveOut: [leaderServes]')?.outcome]).toEqual([
      undefined,
      'notTested',
    ]);
  });

  it.each([
    ['library: curator', ''],
    ['library: { curator: 3.4.14 }', REPLACE_ALL],
    ['library: java', REPLACE_ALL],
  ])('cannot matter with %s %s', (client, faults) => {
    expect(partOf(client, faults, PUBLISHED)).toBeUndefined();
  });
});

describe('an older release of a library, which Zabsim does not simulate', () => {
  const remarkOn = (client: string, faults: string): string | undefined => {
    const plan = { ...planOf(scenario(client, faults)), durationMs: 45_000 };
    const { outcomes } = runSimulation(plan, '1', { slices: false });
    return outcomes.find(({ name, remark }) => name === 'how app finds its servers' && remark)?.why;
  };

  it.each([
    ['library: kazoo', REPLACE_ALL, 'kazoo before 2.9.0'],
    ['library: c', LOSE_ONE, 'the C client before 3.5.8'],
    ['library: npm', LOSE_ONE, 'the C client before 3.5.8'],
  ])('is named if it would have failed: %s', (client, faults, release) => {
    expect(remarkOn(client, faults)).toContain(release);
  });

  it.each([
    ['library: kazoo', LOSE_ONE],
    ['library: c', ''],
  ])('is not named if the lookups were good enough for it: %s %s', (client, faults) => {
    expect(remarkOn(client, faults)).toBeUndefined();
  });
});

describe('a client whose servers have all got new addresses', () => {
  it.each([
    ['{ java: 3.4.12 }', false],
    ['{ java: 3.4.13 }', true],
    ['{ java: 3.5.4 }', false],
    ['{ java: 3.5.5 }', true],
    ['java', true],
    // Curator replaces its handle after the session timeout. The JVM has the old addresses until second 50.
    ['{ curator: 3.4.12 }, session: 10s', false],
    ['{ curator: 3.4.12 }, session: 30s', true],
    ['c', true],
    ['npm', true],
    ['kazoo', true],
    ['go', false],
  ])('comes back with %s: %s, and breaks no promise', (library, comesBack) => {
    const { secondsOf, writesAtTheEnd, broken } = run(scenario(`library: ${library}`, REPLACE_ALL));
    expect(secondsOf('written')[0]).toBe(22);
    expect({ writesAtTheEnd, broken }).toEqual({ writesAtTheEnd: comesBack, broken: [] });
  });

  it('hides no defect of the servers while it is stranded', () => {
    const remove = QUORUM_DEFECTS.find(({ name }) => name === 'votes not sent')?.plant();
    try {
      expect(run(scenario('library: go', REPLACE_ALL)).broken).toContain('liveness');
    } finally {
      remove?.();
    }
  });

  it('comes back if its application is started again', () => {
    const faults = `${REPLACE_ALL}, { at: 80s, restart: app }`;
    expect(run(scenario('library: go', faults)).writesAtTheEnd).toBe(true);
  });
});

describe('a client whose session expires between two replacements of pods', () => {
  const faults = `{ at: 25s, deletePod: zk1, restartAfter: 2s }, { at: 62s, pause: app, for: 15s },
    { at: 100s, crash: zk2, forGood: true }`;

  it.each([
    ['{ java: 3.4.12 }', true],
    ['go', false],
  ])('knows the new address afterwards with %s: %s', (library, knows) => {
    const { writesAtTheEnd } = run(scenario(`library: ${library}, servers: [zk1, zk2]`, faults));
    expect(writesAtTheEnd).toBe(knows);
  });
});

describe('a client that starts while a name does not resolve', () => {
  it.each([
    ['{ java: 3.4.10 }', false],
    ['{ java: 3.4.11 }', true],
    ['{ java: 3.5.0 }', true],
    ['java', true],
    ['c', true],
    ['kazoo', true],
    ['go', false],
  ])('is created by %s: %s', (library, isCreated) => {
    const { secondsOf, writesAtTheEnd, broken } = run(scenario(`library: ${library}`, LOSE_ONE));
    expect({ writesAtTheEnd, broken }).toEqual({ writesAtTheEnd: isCreated, broken: [] });
    expect(secondsOf(Reason.NO_CLIENT).length > 0).toBe(!isCreated);
  });

  it.each([
    ['{ java: 3.5.4 }', false],
    ['{ java: 3.5.5 }', true],
    ['c', false],
    ['kazoo', true],
  ])('is created by %s if no name resolves: %s, and connects when they do', (library, isCreated) => {
    const faults = '{ at: 15s, deletePod: all, restartAfter: 10s }';
    const { secondsOf, writesAtTheEnd } = run(scenario(`library: ${library}`, faults));
    expect(secondsOf(Reason.NO_CLIENT).length > 0).toBe(!isCreated);
    expect(writesAtTheEnd).toBe(true);
  });
});

describe('a healthy run with names', () => {
  const lines = 'dns: { publishAfter: 2s }\nhealthy: {}';
  const faults = '{ at: 15s, crash: zk1, for: 10s }, { at: 60s, crash: zk1, for: 80s }';

  it('allows that a client never tries a server whose name did not resolve when it started', () => {
    const late = '{ at: 25s, restart: zk3 }, { at: 100s, crash: zk1, forGood: true }';
    const text = scenario('servers: [zk1, zk3]', late, `${lines}\nstartLater: [zk3]`);
    const { writesAtTheEnd, broken } = run(
      text.replace('servers: [zk1, zk2, zk3]', '$&, release: "ZOOKEEPER-2184,ZOOKEEPER-4508"'),
    );
    expect({ writesAtTheEnd, broken }).toEqual({ writesAtTheEnd: false, broken: [] });
  });

  it('allows that the C client leaves a healthy server when more names resolve', () => {
    const text = scenario('library: c', '{ at: 40s, restart: zk3 }', `${lines}\nstartLater: [zk3]`);
    const runs = SEEDS.map((seed) => run(text, seed));
    expect(runs.flatMap(({ secondsOf }) => secondsOf(Reason.OTHER_ADDRESSES))).not.toEqual([]);
    expect(runs.flatMap(({ broken }) => broken)).toEqual([]);
  });

  it('still fails if a client does not try a server that it could find', () => {
    const remove = replaceMethod(StaticHostProvider, 'next', (original) => (self) => ({
      ...original(self),
      address: 'zk1:2181',
    }));
    try {
      expect(run(scenario('', faults, lines)).broken).toContain('nothing-given-up');
    } finally {
      remove();
    }
  });
});

describe('a connect string with one name for all servers', () => {
  it.each([
    ['java', true],
    ['{ java: 3.5.4 }', false],
    ['c', true],
    ['kazoo', true],
    ['go', false],
  ])('leads %s to the new pods: %s', (library, comesBack) => {
    const { secondsOf, writesAtTheEnd, broken } = run(
      scenario(`library: ${library}, service: headless`, REPLACE_ALL),
    );
    expect(secondsOf('written')[0]).toBe(22);
    expect({ writesAtTheEnd, broken }).toEqual({ writesAtTheEnd: comesBack, broken: [] });
  });

  it('lets go-zookeeper start although a pod is missing', () => {
    expect(run(scenario('library: go, service: headless', LOSE_ONE)).writesAtTheEnd).toBe(true);
  });

  it('makes the Java client wait for a dead machine for its whole session timeout, and not for its share', () => {
    const faults = '{ at: 2s, crash: zk3, power: lost, forGood: true }';
    const failsAt = (keys: string): number[] =>
      SEEDS.flatMap((seed) =>
        run(scenario(`session: 30s, servers: [zk2, zk3], ${keys}`, faults, ''), seed)
          .secondsOf('zk3:2181 timeout')
          .slice(0, 1),
      );
    expect(new Set(failsAt(''))).toEqual(new Set([35]));
    expect(new Set(failsAt('service: headless'))).toEqual(new Set([50]));
  });
});

describe('a connect string with one address that balances', () => {
  it.each(['{ java: 3.4.10 }', 'go', 'c', 'kazoo'])('leads %s to the new pods', (library) => {
    const { secondsOf, writesAtTheEnd, broken } = run(
      scenario(`library: ${library}, service: balanced`, REPLACE_ALL),
    );
    expect(secondsOf('balanced-service:2181 refused').length).toBeGreaterThan(0);
    expect({ writesAtTheEnd, broken }).toEqual({ writesAtTheEnd: true, broken: [] });
  });

  it('leads to each server that is ready, and to no other', () => {
    const probe = 'supervisor: { readiness: { ask: serving, period: 1s } }';
    const text = scenario('service: balanced', '{ at: 2s, partition: [zk1, [zk2, zk3]] }', probe);
    const runs = SEEDS.map((seed) => run(text, seed));
    const reached = ['zk1', 'zk2', 'zk3'].filter((host) =>
      runs.some((one) => one.secondsOf(`${host}:2181`).length > 0),
    );
    expect(reached).toEqual(['zk2', 'zk3']);
    expect(runs.flatMap((one) => one.secondsOf('the connection was closed'))).toEqual([]);
  });
});

describe('the reason of a failure', () => {
  const linksOf = (client: string, faults: string): string => {
    const plan = planOf(`${scenario(client, faults)}expect: [{ answers: ok, client: app, from: 120s }]`);
    return (runSimulation(plan, '1').expectations[0]?.chain?.links ?? []).map(({ text }) => text).join('\n');
  };
  const lateName = '{ at: 15s, deletePod: zk1, restartAfter: 20s }, { at: 90s, crash: zk2, forGood: true }';

  it.each([
    ['library: { java: 3.4.10 }', REPLACE_ALL, /cached the addresses.*were deleted.*old IP address/s],
    ['library: { curator: 3.5.4 }', REPLACE_ALL, /cached the addresses.*old IP address/s],
    ['library: go', REPLACE_ALL, /cached the addresses.*were deleted.*old IP address/s],
    [
      'library: go',
      LOSE_ONE,
      /lost power.*couldn't create a ZooKeeper client.*zk3:2181: the name didn't resolve/s,
    ],
    [
      'library: { java: 3.5.4 }, servers: [zk1, zk2]',
      lateName,
      /was deleted.*cached the addresses of zk2:2181\./s,
    ],
  ])('shows the lookup by which the client lost its servers: %s', (client, faults, reason) => {
    expect(linksOf(client, faults)).toMatch(reason);
  });

  it('does not blame the library if no server could have taken the client', () => {
    const links = linksOf(
      'library: go',
      '{ at: 30s, deletePod: all }, { at: 31s, crash: all, forGood: true }',
    );
    expect(links).toMatch(/deleted/);
    expect(links).not.toMatch(/cached|old IP address/);
  });
});
