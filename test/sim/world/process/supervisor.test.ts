import { describe, expect, it } from 'vitest';
import { supervisorText } from '../../../../reports/text/metrics/supervision-text.ts';
import { BackOff } from '../../../../sim/world/process/supervisor/back-off.ts';
import { findingsText } from '../../../support/reports/findings.ts';
import { HEAD, problemsOf } from '../../../support/scenarios/scenario-text.ts';
import { supervisedRun as run } from '../../../support/scenarios/supervised-run.ts';
import { causesOf, whyText } from '../../../support/sim/outages.ts';

const CLIENT = 'clients: { app: { does: [{ every: 2s, create: /x-, sequential: true }] } }';
const SERVING = 'readiness: { ask: serving, period: 1s }';

describe('a liveness probe', () => {
  const LOADS = 'crash: zk1 }]\ndata: { size: 3GB }';

  it.each([
    ['tcp', 'pause: zk1 }]', undefined],
    ['ruok', 'pause: zk1 }]', 'timeout'],
    ['ruok, initialDelay: 1s, timeout: 9s, failureThreshold: 1', 'pause: zk1, for: 8s }]', undefined],
    ['tcp', LOADS, undefined],
    ['ruok', LOADS, 'loading'],
    ['ruok', 'isolate: zk1 }]', undefined],
    ['serving', 'isolate: zk1 }]', 'noLeader'],
    ['tcp', 'refuse: zk1, port: client }]', 'portClosed'],
  ])('that asks %s after %j kills for the reason %s', (ask, fault, why) => {
    const { result } = run(
      `supervisor: { liveness: { period: 1s, ask: ${ask} } }\ntimeline: [{ at: 5s, ${fault}`,
      20,
    );
    expect(result.probeKills?.[0]?.why).toBe(why);
  });

  it.each([
    ['ruok', '[mntr]', 'whitelist'],
    ['ruok', '[ruok]', undefined],
    ['ruok', "['*']", undefined],
    ['ruok, word: admin', '[]', undefined],
    ['serving', '[]', undefined],
    ['serving, word: mntr', '[ruok]', 'whitelist'],
  ])('that asks %s with the whitelist %s kills for the reason %s', (ask, whitelist, why) => {
    const { result } = run(
      `supervisor: { whitelist: ${whitelist}, liveness: { period: 1s, ask: ${ask} } }`,
      5,
    );
    expect(result.probeKills?.[0]?.why).toBe(why);
  });

  it('waits for its delay and its threshold after each start, and the restarts back off', () => {
    const { secondsOf, result } = run(
      `supervisor: { whitelist: [], liveness: { ask: ruok, initialDelay: 4s, period: 1s, failureThreshold: 2 } }\n${CLIENT}`,
      50,
    );
    const [starts, kills] = [secondsOf('started', 1), secondsOf('killed', 1)];
    expect(kills.map((kill, n) => Math.floor(kill - (starts[n] ?? NaN) + 0.501))).toEqual([5, 5, 5]);
    expect(kills.map((kill, n) => Math.floor((starts[n + 1] ?? NaN) - kill))).toEqual([0, 10, 20]);
    expect(whyText(result.outages[0])).toContain('was killed by its liveness probe');
    expect(supervisorText(result)[0]).toMatch(
      /^The liveness probe killed zk. 3 times, first at 5.* 4lw.commands.whitelist/,
    );
  });

  it('kills a JVM that still boots', () => {
    const { secondsOf } = run('supervisor: { liveness: { ask: tcp, period: 100ms } }', 5);
    expect([secondsOf('started', 1).length, secondsOf('killed', 1).length]).toEqual([0, 2]);
  });

  it.each([
    [30, undefined],
    [5, 'startup'],
  ])('waits for a startup probe with the threshold %d, so the killer is %s', (threshold, killer) => {
    const probes = `liveness: { ask: ruok, period: 1s }, startup: { ask: ruok, period: 1s, failureThreshold: ${threshold} }`;
    expect(
      run(`supervisor: { ${probes} }\ntimeline: [{ at: 5s, ${LOADS}`).result.probeKills?.[0]?.probe,
    ).toBe(killer);
  });
});

it('the back-off doubles up to five minutes, and begins anew after ten minutes of running', () => {
  const backOff = new BackOff();
  let nowMs = 0;
  const delays = [1, 1, 1, 1, 1, 1, 1, 600, 601, 1].map((ranSeconds) => {
    const delayMs = backOff.next((nowMs += 1000 * ranSeconds));
    nowMs += delayMs;
    return delayMs / 1000;
  });
  expect(delays).toEqual([0, 10, 20, 40, 80, 160, 300, 300, 0, 10]);
});

describe('a readiness probe', () => {
  it('changes its mind only at its thresholds, and kills nothing', () => {
    const { last, result } = run(
      'supervisor: { readiness: { ask: serving, period: 1s, successThreshold: 4 } }\ntimeline: [{ at: 10s, isolate: zk1 }]',
    );
    expect(Math.floor(last('ready', 1) - last('serving', 1))).toBe(3);
    expect(Math.floor(last('notReady', 1) - last('stoppedServing', 1))).toBe(2);
    expect(result.probeKills).toBeUndefined();
  });

  it('comes as soon as the startup probe has passed', () => {
    const { last } = run(
      'supervisor: { startup: { ask: tcp, period: 1s }, readiness: { ask: ruok, period: 1h } }',
      5,
    );
    expect(last('ready', 1)).toBeLessThan(1.5);
  });

  it.each([
    ['serving', true, false],
    ['serving', false, true],
    ['ruok', true, true],
  ])('that asks %s, with onlyReady: %s, lets the servers find each other: %s', (ask, onlyReady, serves) => {
    const { secondsOf, result } = run(
      `supervisor: { readiness: { ask: ${ask}, period: 1s } }\ndns: { publishAfter: 1s, onlyReady: ${onlyReady} }\n${CLIENT}`,
    );
    expect(secondsOf('serving', 1).length > 0).toBe(serves);
    expect(result.outages.flatMap(causesOf).includes('unresolved')).toBe(!serves);
  });
});

describe('an ordered start', () => {
  it('creates each pod when the one before has been ready for minReady', () => {
    const { last, result } = run(
      'supervisor: { start: ordered, minReady: 3s, readiness: { ask: ruok, period: 1s } }',
    );
    expect([1, 2].map((sid) => Math.floor(last('started', sid + 1) - last('ready', sid)))).toEqual([3, 3]);
    expect(result.outcome).toBe('held');
  });

  it('gets no tick if the first pod needs a quorum to be ready', () => {
    const { plan, result } = run(`supervisor: { start: ordered, ${SERVING} }`);
    expect(result.blockedStart).toEqual({
      sinceMs: 0,
      waitsFor: [{ server: 'zk1', why: 'noLeader' }],
      left: ['zk2', 'zk3'],
    });
    expect(result.outcome).toBe('failed');
    expect(findingsText({ plan, result })).toContain('✘ The ordered start did not end.');
  });

  it.each([
    ['deletePod', ['zk2', 'zk3']],
    ['crash', undefined],
  ])('holds back after %s of all servers: %j', (fault, left) => {
    const timeline = `[{ at: 0s, restart: all }, { at: 10s, ${fault}: all }]`;
    expect(
      run(`supervisor: { start: ordered, ${SERVING} }\ntimeline: ${timeline}`).result.blockedStart?.left,
    ).toEqual(left);
  });
});

it('a probe that was not read is named, and the run gets no tick', () => {
  const { plan, result } = run('supervisor: { unread: [livenessProbe] }', 5);
  expect(findingsText({ plan, result })).toContain('! Not tested: the probe `livenessProbe`');
});

it.each([
  ['', 'notTested'],
  [SERVING, 'notTested'],
  ['liveness: { ask: ruok }', 'held'],
])('with the probes "%s", the claim that none kills is %s', (probes, outcome) => {
  expect(run(`supervisor: { ${probes} }\nexpect: [{ event: killed, times: 0 }]`).result.outcome).toBe(
    outcome,
  );
});

it.each([
  ['{ ask: rouk }', 'ruok'],
  ['{ period: 1s }', 'ask'],
  ['{ ask: tcp, period: 1ms }', 'at least 100ms'],
  ['{ ask: tcp, successThreshold: 2 }', 'only a readiness probe'],
  ['{ ask: serving, word: ruok }', 'whether the server serves'],
])('the liveness probe %s is refused', (probe, advice) => {
  expect(JSON.stringify(problemsOf(`${HEAD}supervisor: { liveness: ${probe} }`))).toContain(advice);
});
