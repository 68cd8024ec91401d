import { describe, expect, it } from 'vitest';
import { DISK, type FileReader } from '../../../../scenarios/io/files.ts';
import { libraryNames } from '../../../../scenarios/format/library.ts';
import { overrideEdits } from '../../../../scenarios/format/edits.ts';
import { type LoadResult, loadScenario } from '../../../../scenarios/format/loader.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { variantEdits } from '../../../../scenarios/format/variants.ts';
import { valuesOf } from '../../../../sim/model/plan/plan-settings.ts';
import { memoryFiles } from '../../../support/scenarios/scenario-text.ts';

const SCENARIO = `name: mine
description: A fault phase of mine.
ensemble:
  servers: [zk1, zk2, zk3, zk4]
  tickTime: 500ms
clients:
  alice: { session: 5s, start: 1s, does: [{ every: 50ms, from: 2s, until: 8s, set: / }] }
  bob: { servers: [zk2, zk4] }
timeline:
  - { at: 3s, crash: zk2, restartAfter: 1s }
  - { every: { uniform: [1s, 2s] }, from: 4s, until: 8s, pause: leader, for: 100ms }
  - { when: { event: syncDecision, with: { learner: zk2 }, since: 4s }, after: 10ms, link: [zk2, all], latency: 20ms }
duration: 10s
expect:
  - { leader: any }
  - { outage: { atMost: 7s } }
  - { latency: writes, share: 99%, atMost: 1s }
  - { latency: writes, atMost: 1s, from: 2s }
`;

const zooCfg = (servers: readonly string[], tickTime = 2000): string =>
  [`tickTime=${tickTime}`, 'initLimit=10', 'syncLimit=5', 'dataDir=/d', 'clientPort=2181', ...servers].join(
    '\n',
  );

const participants = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `server.${index + 1}=node${index + 1}.example.com:2888:3888`);

const load = (config: string, name = 'mine.yaml', scenario = SCENARIO): LoadResult =>
  loadScenario(
    name,
    memoryFiles({ 'zoo.cfg': config, 'mine.yaml': scenario }),
    overrideEdits({ config: 'zoo.cfg' }),
  );

/** The scenario is loaded as one of the library, whose times and expectations belong to its own ensemble. */
function planOn(config: string): RunPlan {
  const loaded = load(config, 'mine.yaml', `generated: true\n${SCENARIO}`);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.plan;
}

describe('a scenario on the ensemble of a zoo.cfg', () => {
  it('takes longer if syncLimit is a longer time, but requests, sessions and links stay as they are', () => {
    const { timeline, clients, durationMs } = planOn(zooCfg(participants(5)));
    expect(timeline.map(({ text }) => text)).toEqual([
      'crash: node2, restartAfter: 4s',
      'pause: leader, for: 400ms',
      'link: [node2, all], latency: 20ms',
    ]);
    expect(timeline.map(({ trigger }) => trigger)).toMatchObject([
      { atMs: 12_000 },
      { interval: { minMs: 4000, maxMs: 8000 }, fromMs: 16_000, untilMs: 32_000 },
      { fields: { learner: 2 }, afterMs: 16_000, delayMs: 40 },
    ]);
    expect(clients[0]).toMatchObject({
      startMs: 4000,
      sessionTimeoutMs: 5000,
      activities: [{ startMs: 8000, repeat: { interval: { ms: 50 }, untilMs: 32_000 } }],
    });
    expect(durationMs).toBe(40_000);
  });

  it('has its own times if syncLimit is as long or shorter', () => {
    expect(planOn(zooCfg(participants(5), 500)).durationMs).toBe(10_000);
    expect(planOn(zooCfg(participants(5), 200)).durationMs).toBe(10_000);
  });

  it('has the same times with shorter ticks and limits that are as long', () => {
    const shortTicks = `${zooCfg(participants(5), 500)}\ninitLimit=40\nsyncLimit=20`;
    expect(planOn(shortTicks).timeline).toEqual(planOn(zooCfg(participants(5))).timeline);
  });

  it('has clients that know all servers, or those in the places of the servers that they knew', () => {
    const serversOn = (count: number): unknown =>
      planOn(zooCfg(participants(count))).clients.map(({ servers }) => servers);
    expect(serversOn(5)).toEqual([
      [1, 2, 3, 4, 5],
      [2, 4],
    ]);
    expect(serversOn(3)).toEqual([[1, 2, 3], [2]]);
  });

  it('is judged by the outages and latencies that the user accepts, but not by what happens in its own ensemble', () => {
    const { expectations, description } = planOn(zooCfg(participants(5)));
    expect(expectations).toMatchObject([
      { kind: 'outage', maxMs: 7000 },
      { kind: 'latency', maxMs: 1000, share: 0.99 },
    ]);
    expect(description).toBe(
      "A fault phase of mine.\nHere it happens to the servers of zoo.cfg. Their syncLimit is 10.0 s instead of 2.5 s, so everything takes 4 times as long. `zabsim downtime` tells how long clients wait beyond a fault. The scenario's expectations are about its own ensemble and do not apply, except for limits of outages and latencies.",
    );
  });

  it.each([
    ['server.1=a:2888:3888', 'mine.yaml needs 2 participants'],
    ['server.1=a', '`server.1` has no quorum port and no election port'],
  ])('is refused with the servers %s', (line, message) => {
    expect(load(zooCfg([line]))).toMatchObject({ ok: false, problems: [{ file: 'zoo.cfg', message }] });
  });

  it('is refused if no server has a client port', () => {
    const config = zooCfg(participants(5)).replace('clientPort=2181', '');
    expect(load(config)).toMatchObject({
      ok: false,
      problems: [
        { file: 'zoo.cfg', message: 'no server has a client port, so no client could notice what happens' },
      ],
    });
  });

  it('is refused without the zoo.cfg', () => {
    expect(loadScenario('first', DISK, overrideEdits({ config: 'zoo.cfg' }))).toMatchObject({
      ok: false,
      problems: [{ file: 'zoo.cfg', message: "can't read the zoo.cfg: no such file" }],
    });
  });
});

describe('the library on the ensemble of a zoo.cfg', () => {
  const observers = ['server.8=o1:2888:3888:observer', 'server.9=o2:2888:3888:observer'];
  const [flapping, groups, log, reads] = [
    'incident-flapping-link needs 4 participants',
    'weighted-groups needs 9 participants',
    'lost-log needs 1 observer',
    'observers needs 2 observers',
  ];
  const moves = ['at-once', 'in-steps'].map((form) => `observer-move-${form} needs 3 observers`);
  const growths = ['at-once', 'in-steps'].map((form) => `three-to-five-${form} needs 5 participants`);

  it.each([
    [
      'three servers',
      participants(3),
      [flapping, log, ...moves, reads, ...growths, 'two-sites needs 1 observer', groups],
    ],
    ['five servers', participants(5), [log, ...moves, reads, 'two-sites needs 1 observer', groups]],
    [
      'five servers and two observers',
      [...participants(5), ...observers],
      [...moves, 'two-sites needs exactly the 4 servers that its sites have', groups],
    ],
  ])('can run with %s, except for scenarios that need more', (_, servers, refusals) => {
    const own = memoryFiles({ 'zoo.cfg': zooCfg(servers) });
    const files: FileReader = {
      read: (path) => (path === 'zoo.cfg' ? own.read(path) : DISK.read(path)),
      list: (folder) => DISK.list(folder),
    };
    const problems = libraryNames().flatMap((name) => {
      const loaded = loadScenario(name, files, overrideEdits({ config: 'zoo.cfg' }));
      return loaded.ok ? [] : loaded.problems;
    });
    expect(problems.map(({ message }) => message)).toEqual(refusals);
  });
});

describe('the `otherLines` of a scenario on another ensemble', () => {
  const SWITCHES_OFF = `ensemble: { servers: 3, otherLines: sslQuorum=true }
timeline: [{ at: 1s, restart: all, settings: { otherLines: portUnification=true } }]
duration: 10s`;

  function planWithLines(scenario: string, ...lines: string[]): RunPlan {
    const files = memoryFiles({
      'zoo.cfg': zooCfg([...participants(3), ...lines]),
      'own.cfg': zooCfg([...participants(3), 'sslQuorum=true']),
      'mine.yaml': scenario,
    });
    const loaded = loadScenario('mine.yaml', files, overrideEdits({ config: 'zoo.cfg' }));
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return loaded.plan;
  }

  it('are added to those of the file, and a restart replaces only them', () => {
    const plan = planWithLines(SWITCHES_OFF, 'leaderServes=no');
    expect([...valuesOf(plan, 'otherLines')]).toEqual([
      'leaderServes=no sslQuorum=true',
      'leaderServes=no portUnification=true',
    ]);
    expect(plan.description).toContain('The scenario adds sslQuorum=true.');
  });

  it('give way to a line of the file with the same key, as other settings do', () => {
    expect(planWithLines(SWITCHES_OFF, 'sslQuorum=false').ensemble.otherLines).toBe('sslQuorum=false');
  });

  it('are refused if a variant set them and the file would replace them', () => {
    const files = memoryFiles({
      'zoo.cfg': zooCfg([...participants(3), 'sslQuorum=false']),
      'mine.yaml': 'ensemble: { servers: 3 }\nduration: 10s',
    });
    const choices = ['ensemble.otherLines=sslQuorum=true'];
    const edits = [
      ...variantEdits({ scenario: 'mine.yaml', choices }, files),
      ...overrideEdits({ config: 'zoo.cfg' }),
    ];
    expect(loadScenario('mine.yaml', files, edits)).toMatchObject({
      problems: [
        {
          file: '--config zoo.cfg',
          message: 'this would cancel --vary ensemble.otherLines="sslQuorum=true"',
        },
      ],
    });
  });

  it('lack the lines of the zoo.cfg that is replaced', () => {
    const plan = planWithLines('ensemble: { config: own.cfg, otherLines: leaderServes=no }\nduration: 10s');
    expect(plan.ensemble.otherLines).toBe('leaderServes=no');
  });
});

describe('the loader checks a scenario again after --config has moved it', () => {
  const messagesOf = (loaded: LoadResult): readonly string[] =>
    [...(loaded.ok ? [] : loaded.problems), ...(loaded.warnings ?? [])].map(({ message }) => message);
  const SHORT_SESSION = 'clients: { alice: { session: 3s } }\nduration: 10s';

  it('warns of a session timeout that only the new servers change', () => {
    const scenario = `ensemble: { servers: 3, tickTime: 500ms }\n${SHORT_SESSION}`;
    expect(messagesOf(load(zooCfg(participants(3)), 'mine.yaml', scenario))).toEqual([
      'mine.yaml has `session: 3s`: the servers will grant 4s instead of 3s',
    ]);
  });

  it('drops the warning about a session timeout that only the old servers changed', () => {
    const scenario = `ensemble: { servers: 3 }\n${SHORT_SESSION}`;
    expect(messagesOf(load(zooCfg(participants(3), 500), 'mine.yaml', scenario))).toEqual([]);
  });

  it('keeps the line of a warning that holds for both ensembles', () => {
    const loaded = load(zooCfg(participants(3)), 'mine.yaml', `ensemble: { servers: 3 }\n${SHORT_SESSION}`);
    expect(loaded.warnings).toMatchObject([{ file: 'mine.yaml', line: 2 }]);
  });
});
