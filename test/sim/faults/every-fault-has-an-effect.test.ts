import { describe, expect, it } from 'vitest';
import { loadText } from '../../../scenarios/format/loader.ts';
import { definitionOf, FAULT_KINDS, type FaultKind } from '../../../sim/catalogues/fault-kinds.ts';
import { fileKey } from '../../../sim/kernel/quantities.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { IdleReason } from '../../../sim/trace/idle-fault.ts';
import type { TraceSink } from '../../../sim/trace/trace-events.ts';
import { findingsText } from '../../support/reports/findings.ts';
import { FILE, HEAD, placeOf, planOf, problemsOf } from '../../support/scenarios/scenario-text.ts';

const STORY = `name: effects
description: Four servers write all the time.
ensemble: { servers: [zk1, zk2, zk3, zk4], tickTime: 200ms, standaloneEnabled: false }
processes: { boot: 100ms }
disks: { fsync: 20ms }
clients:
  app: { servers: [zk1], does: [{ every: 100ms, from: 1s, create: /x-, sequential: true }] }
  late: { servers: [zk1], start: 3500ms, does: [{ exists: / }] }
duration: 5s
`;

/** What servers and clients have done, and when. The events that only announce a fault are left out. */
function behaviour(timeline: readonly string[], more = ''): string {
  const lines: string[] = [];
  const sink: TraceSink = {
    onEvent(at, party, event) {
      if (['fault', 'faultEnded', 'dataDamaged'].includes(event.type)) return;
      lines.push(
        `${at} ${party} ${['crashed', 'exited', 'clockChanged'].includes(event.type) ? JSON.stringify(event) : event.type}`,
      );
    },
  };
  const plan = planOf(`${STORY}${more}\ntimeline: [${timeline.map((entry) => `{ ${entry} }`).join()}]`);
  // The text of an entry is the key of its draws. With one text for all, only a parameter can make a difference.
  const entries = plan.timeline.map((entry) => ({ ...entry, text: 'fault' }));
  expect(runSimulation({ ...plan, timeline: entries }, '1', { sinks: [sink] }).idleFaults).toBeUndefined();
  return lines.join('\n');
}

interface Example {
  /** The targets, and the parameters that the fault needs. */
  readonly fault: string;
  /** The entry without which the fault has no effect. */
  readonly with?: string;
  /** By parameter: values that are added to `fault`, or two that are compared with each other. */
  readonly parameters?: Readonly<Record<string, string | readonly [string, string]>>;
}

const AGAIN = { restartAfter: '500ms' };
const PROBES = '{ readiness: { ask: ruok, period: 100ms } }';
const CHANGES = {
  release: '3.4.14',
  members: '[zk1]',
  observers: '[zk1]',
  lines: '[{ name: zk1, electionPort: 4888 }]',
  settings: '{ forceSync: false }',
  whitelist: '[mntr]',
};
const SIDES = '[zk1, zk4]';

const EXAMPLES: Readonly<Record<FaultKind, Example>> = {
  crash: {
    fault: 'zk1',
    parameters: {
      ...AGAIN,
      power: 'lost',
      lose: ['none, power: lost', 'all, power: lost'],
      afterEffects: '5',
      afterWrites: '5',
      forGood: 'true',
    },
  },
  deletePod: { fault: 'zk1', parameters: AGAIN },
  restart: {
    fault: '[zk1, any follower]',
    with: 'at: 2s, crash: zk1',
    parameters: { ...CHANGES, onlyIfDown: 'true' },
  },
  rollout: {
    fault: '[zk4, zk1], waitFor: serving',
    parameters: {
      ...CHANGES,
      ...AGAIN,
      atOnce: '2',
      waitFor: 'nothing',
      minReady: '300ms',
      leaderLast: 'true',
      probes: PROBES,
    },
  },
  pause: { fault: 'zk1' },
  resume: { fault: 'zk1', with: 'at: 2s, pause: zk1' },
  slowCpu: { fault: 'zk1, stage: 5ms', parameters: { stage: '9ms' } },
  partition: { fault: '[zk1, rest]', parameters: { oneWay: 'true' } },
  bridge: { fault: 'zk1' },
  ring: { fault: 'all' },
  isolate: { fault: 'zk1' },
  flap: { fault: `${SIDES}, down: 130ms, up: 400ms`, parameters: { down: '2s', up: '2s' } },
  hold: { fault: SIDES, parameters: { oneWay: 'true' } },
  release: { fault: SIDES, with: `at: 2900ms, hold: ${SIDES}` },
  clog: { fault: 'zk1' },
  swizzle: { fault: '[zk1, zk2], within: 100ms', parameters: { within: '1s' } },
  link: {
    fault: `${SIDES}, latency: 5ms`,
    parameters: {
      oneWay: 'true',
      latency: '9ms',
      jitter: '5ms',
      loss: '30%',
      bursts: '{ every: 300ms, for: 200ms, loss: 90% }',
      bandwidth: '10KiB/s',
    },
  },
  disconnect: { fault: SIDES, parameters: { told: 'nobody' } },
  refuse: { fault: 'zk1', with: 'at: 3020ms, restart: zk2', parameters: { port: 'election' } },
  fullBacklog: { fault: 'zk1', with: 'at: 3020ms, restart: zk2', parameters: { port: 'election' } },
  slowDisk: { fault: 'zk1, fsync: 50ms', parameters: { fsync: '90ms', throughput: '10KiB/s' } },
  stallDisk: { fault: 'zk1' },
  fullDisk: { fault: 'zk1' },
  failWrites: { fault: 'zk1' },
  flipBit: { fault: 'zk1', with: 'at: 3020ms, restart: zk1', parameters: { in: 'snapshot' } },
  loseSnapshot: { fault: 'zk1', parameters: AGAIN },
  loseLog: { fault: 'zk1', parameters: AGAIN },
  wipe: { fault: 'zk1', parameters: AGAIN },
  copyData: {
    fault: 'zk1, source: zk2',
    with: 'at: 2s, crash: zk2',
    parameters: { ...AGAIN, source: 'zk3' },
  },
  backup: { fault: 'zk1', with: 'at: 1s, backup: zk1 }, { at: 4s, restore: zk1' },
  restore: { fault: 'zk1', with: 'at: 2s, backup: zk1', parameters: AGAIN },
  clock: {
    fault: 'zk4, drift: 1000ppm, step: 5s, for: 2s',
    parameters: { step: '1s', atEnd: 'stepBack', drift: '5000ppm', freeze: 'both' },
  },
  flood: {
    fault: 'zk1, connections: 2',
    parameters: { connections: '70', port: 'election', sessions: 'true' },
  },
  expire: { fault: 'app', parameters: { password: 'wrong' } },
  updateServerList: { fault: 'app, servers: [zk4]', parameters: { servers: '[zk2]' } },
  heal: { fault: 'all', with: 'at: 2s, isolate: zk1' },
};

describe.each(FAULT_KINDS)('the fault %s', (kind) => {
  const { fault, with: other, parameters = {} } = EXAMPLES[kind];
  const others = other === undefined ? [] : [other];
  const behaviourWith = (text: string, more?: string): string =>
    behaviour([...others, `at: 3010ms, ${kind}: ${text}`], more);

  it('changes what servers or clients do', () => {
    expect(behaviourWith(fault) === behaviour(others)).toBe(false);
  });

  for (const key of Object.keys(definitionOf(kind).parameters ?? {}).map(fileKey))
    it(`obeys ${key}`, () => {
      const values = parameters[key] ?? expect.unreachable('no example');
      const withValue = (value: string): string =>
        `${fault.replace(new RegExp(`, ${key}: [^,]*`), '')}, ${key}: ${value}`;
      const [one = '', another = fault] = [values].flat().map(withValue);
      const more = key === 'whitelist' ? `supervisor: ${PROBES}` : '';
      expect(behaviourWith(one, more) === behaviourWith(another, more)).toBe(false);
    });
});

const withTimeline = (timeline: string): string =>
  `${HEAD}clients: { a: {}, b: {} }\ntimeline: [${timeline}]\n`;

describe('a fault that can have no effect', () => {
  const POINTLESS = [
    ['{ at: 1s, resume: zk1 }', 'resume', 'there is no `pause` before it'],
    ['{ at: 1s, ring: all }', 'ring', 'each server hears all others'],
    ['{ at: 1s, hold: [a, b] }', 'b] }', 'clients send each other nothing'],
    ['{ every: 30s, crash: zk1 }', '30s', 'it would first come at 30s, but ends at 20s'],
    ['{ at: 1s, restart: clients, release: 3.9.4 }', 'clients,', 'neither another release nor a zoo.cfg'],
    ['{ at: 1s, restart: 3, members: [zk1, zk2] }', '3, members', 'zk3 is not among the new members'],
    ['{ at: 1s, restart: leader, release: 3.9.4, onlyIfDown: true }', 'onlyIfDown', 'always stopped'],
  ];

  it.each(POINTLESS)('gets a warning at its place: %s', (timeline, place, message) => {
    const text = withTimeline(timeline);
    expect(problemsOf(text)).toEqual([]);
    expect(loadText(FILE, text).warnings).toMatchObject([
      { ...placeOf(text, place), message: expect.stringContaining(message) as string },
    ]);
  });

  it.each(POINTLESS)('is accepted in a generated file: %s', (timeline) => {
    expect(loadText(FILE, `${withTimeline(timeline)}generated: true`)).toMatchObject({
      ok: true,
      warnings: [],
    });
  });

  it.each([
    ['{ at: 1s, isolate: zk1, until: next }', 'there is no entry below'],
    ['{ at: 1s, crash: a, power: lost, lose: all }', 'clients write to no disk'],
    ['{ at: 1s, flood: zk1, connections: 1, port: quorum, sessions: true }', 'gives no sessions'],
  ])('gets only a warning if the rest of it works: %s', (timeline, message) => {
    expect(loadText(FILE, withTimeline(timeline))).toMatchObject({
      ok: true,
      warnings: [{ message: expect.stringContaining(message) as string }],
    });
  });

  it('on the last servers of a rolling restart gets a warning', () => {
    expect(loadText(FILE, withTimeline('{ every: 10s, restart: next server }')).warnings).toMatchObject([
      { message: 'the fault phase ends before the turn of zk2 and zk3' },
    ]);
  });
});

describe('a fault that had no effect in the run', () => {
  const run = (timeline: string, more = '') => runSimulation(planOf(withTimeline(timeline) + more), '1');

  it.each<[string, IdleReason]>([
    ['{ at: 0s, crash: leader }', 'noTarget'],
    ['{ every: 3s, crash: observers }', 'noTarget'],
    ['{ at: 5s, crash: leader }, { at: 5s, crash: leader }', 'noTarget'],
    ['{ when: { event: exited }, crash: zk1 }', 'neverDue'],
    ['{ at: 5s, crash: zk1, afterWrites: 1000 }', 'neverDue'],
    ['{ at: 5s, crash: leader }, { at: 6s, pause: last struck }', 'down'],
    ['{ at: 5s, crash: leader }, { at: 6s, flood: last struck, connections: 5 }', 'down'],
    ['{ at: 5s, restart: leader, onlyIfDown: true }', 'running'],
    ['{ at: 5s, pause: zk1, for: 1s }, { at: 7s, resume: zk1 }', 'notPaused'],
    ['{ at: 0s, partition: [leader, rest] }', 'noLink'],
    ['{ at: 5s, link: [leader, zk3], latency: 1s }', 'noLink'],
    ['{ at: 5s, hold: [zk2, zk3] }, { at: 6s, release: [zk1, zk3] }', 'notHeld'],
    ['{ at: 0s, disconnect: [zk1, zk2] }', 'noConnection'],
    ['{ at: 5s, restart: leader, members: [zk1, zk2] }', 'noMember'],
    ['{ at: 1s, resume: zk1 }', 'notPaused'],
    ['{ at: 1s, ring: all }', 'noLink'],
    ['{ at: 1s, hold: [a, b] }', 'noLink'],
    ['{ every: 30s, crash: zk1 }', 'neverDue'],
    ['{ at: 5s, restart: 3, members: [zk1, zk2] }', 'noMember'],
    ['{ at: 5s, crash: leader }, { at: 6s, slowCpu: last struck, stage: 5ms }', 'down'],
    ['{ at: 5s, crash: leader }, { at: 6s, fullDisk: last struck }', 'diskUnused'],
    ['{ at: 5s, stallDisk: leader, for: 2s }', 'diskUnused'],
    ['{ at: 5s, refuse: leader, for: 2s }', 'noAttempt'],
    ['{ at: 5s, fullBacklog: leader, for: 2s }', 'noAttempt'],
    ['{ at: 5s, link: [zk1, zk2], loss: 50% }', 'noTraffic'],
    ['{ at: 5s, crash: a }, { at: 6s, isolate: a }', 'noTraffic'],
  ])('is named in a finding, and the run has no tick: %s', (timeline, why) => {
    const result = run(timeline);
    expect(result.idleFaults).toMatchObject([{ why }]);
    const report = findingsText({ plan: planOf(withTimeline(timeline)), result });
    expect(report).toMatch(/^! /);
    expect(report).toContain(`Not tested: the fault \`${result.idleFaults?.[0]?.text}\` (`);
  });

  it('is not named if it repeats, and had an effect once', () => {
    expect(run('{ every: 3s, crash: zk1 }').idleFaults).toBeUndefined();
  });

  it.each(['slowCpu: last struck, stage: 5ms', 'slowDisk: last struck, fsync: 1s', 'isolate: last struck'])(
    'is not named if its target starts while it lasts: %s',
    (fault) => {
      expect(
        run(`{ at: 5s, crash: leader, restartAfter: 3s }, { at: 6s, ${fault} }`).idleFaults,
      ).toBeUndefined();
    },
  );

  it('is not named if it cuts a connection that is silent', () => {
    expect(run('{ at: 5s, bridge: leader }').idleFaults).toBeUndefined();
  });

  it('is not named if it prolongs a stall', () => {
    const stalls = '{ at: 0s, stallDisk: all, for: 3s }, { at: 2.9s, stallDisk: all, for: 200ms }';
    expect(run(stalls).idleFaults).toBeUndefined();
  });

  it('is not named in a generated file', () => {
    expect(run('{ at: 0s, crash: leader }', 'generated: true').idleFaults).toBeUndefined();
  });

  it('is none that follows an event with `then`, and aims at that process', () => {
    const { faults } = run(
      '{ when: { event: serving, on: zk2 }, pause: zk1, for: 1s }, { then: 1s, crash: that process }',
    );
    expect(faults.map(({ struck }) => struck)).toEqual([['zk1'], ['zk2']]);
  });

  it('is none that waits for an event on the last struck', () => {
    const { faults } = run(
      '{ at: 5s, crash: zk1, restartAfter: 1s }, { when: { event: serving, on: last struck }, pause: that process, for: 1s }',
    );
    expect(faults.map(({ struck }) => struck)).toEqual([['zk1'], ['zk1']]);
  });
});
