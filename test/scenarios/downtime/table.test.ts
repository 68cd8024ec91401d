import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { downtimeJson } from '../../../reports/formats/downtime-json.ts';
import { downtimeText } from '../../support/reports/downtime-text.ts';
import { failureTitle } from '../../../reports/text/downtime/failure-titles.ts';
import type { FailureId } from '../../../scenarios/downtime/failures.ts';
import { type Sample, sampleOf } from '../../../scenarios/downtime/measure.ts';
import { crash, entry, planOf } from '../../../scenarios/downtime/plans.ts';
import { type DowntimeOptions, type LoadedSetup, loadSetup } from '../../../scenarios/downtime/setup.ts';
import { explainStandstill } from '../../../scenarios/downtime/sick-disks.ts';
import { agreesWithReal, measureRow, type Row } from '../../../scenarios/downtime/table.ts';
import { named } from '../../../scenarios/fuzz/generator/builders.ts';
import { parseSeedRange } from '../../../scenarios/io/seeds.ts';
import { withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { newFolder, type Printed, realCommandLine } from '../../support/reports/real-command-line.ts';
import { DISK } from '../../../scenarios/io/files.ts';

const SEEDS = defined(parseSeedRange('1..3'), 'seeds');

/** The usual zoo.cfg with so many servers. Further lines replace those with the same key. */
function zooCfg(servers: number, ...lines: readonly string[]): string {
  const members = Array.from(
    { length: servers },
    (_, index) => `server.${index + 1}=zk${index + 1}:2888:3888`,
  );
  const usual = [
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=5',
    'dataDir=/data',
    'clientPort=2181',
    ...members,
  ];
  const path = join(newFolder(), 'zoo.cfg');
  writeFileSync(
    path,
    [...new Map([...usual, ...lines].map((line) => [line.split('=')[0], line])).values()].join('\n'),
  );
  return path;
}

const three = (lines: readonly string[] = [], options: DowntimeOptions = {}): LoadedSetup =>
  loadSetup(zooCfg(3, ...lines), options, DISK);

const failureOf = ({ failures }: LoadedSetup, id: FailureId): LoadedSetup['failures'][number] =>
  defined(
    failures.find((failure) => failure.id === id),
    id,
  );

const rowOf = async (loaded: LoadedSetup, id: FailureId): Promise<Row> =>
  (
    await measureRow(loaded.setup, failureOf(loaded, id), SEEDS, { signal: new AbortController().signal })
  ).trySettings();

/** One run with a seed that no table has used. */
function runOnce(loaded: LoadedSetup, id: FailureId): Sample {
  const failure = failureOf(loaded, id);
  const plan = planOf(loaded.setup, failure, 1);
  return sampleOf(loaded.setup, failure, plan, runSimulation(plan, 'another', { checkers: false }));
}

const slowestMs = ({ clients }: Sample): number => clients[0]?.slowestMs ?? 0;

describe('the setting that a row of `zabsim downtime` names', () => {
  it.each([
    ['leader-cut-off', 'syncLimit', {}, three(['syncLimit=2'])],
    ['follower-cut-off', 'sessionTimeout', {}, three([], { sessions: [5000] })],
    ['leader-killed', 'dataSize', { data: '2GB' }, three([], { data: '1GB' })],
  ] as const)(
    'for %s is %s, and another input with less of it waits less',
    async (id, setting, options, other) => {
      const loaded = three([], options);
      expect((await rowOf(loaded, id)).decidedBy.map((one) => one.setting)).toEqual([setting]);
      expect(slowestMs(runOnce(other, id))).toBeLessThan(0.8 * slowestMs(runOnce(loaded, id)));
    },
  );

  it('is none for a killed leader, whom much shorter timeouts do not replace sooner', async () => {
    const { decidedBy, figures } = await rowOf(three(), 'leader-killed');
    expect(decidedBy).toEqual([]);
    const short = three(['tickTime=200'], { sessions: [3000] });
    expect(runOnce(short, 'leader-killed').everybodyMs).toBeGreaterThan(figures.everybodyMs.median - 300);
  });

  it('is syncLimit also if a client happens to need long for its new connection with one seed', async () => {
    const members = [0, 1, 2].map((id) => `server.${id}=zk${id}:2888:3888`);
    const { decidedBy } = await rowOf(
      loadSetup(zooCfg(0, 'initLimit=5', 'syncLimit=2', ...members), {}, DISK),
      'leader-paused',
    );
    expect(decidedBy).toMatchObject([{ setting: 'syncLimit', from: [4000], to: [2000] }]);
  });

  it('is initLimit if the service does not return because of it', async () => {
    const { figures, decidedBy } = await rowOf(three(['initLimit=1'], { data: '1500MB' }), 'leader-killed');
    expect(figures.everybodyMs.median).toBe(Infinity);
    expect(decidedBy[0]).toMatchObject({ setting: 'initLimit', from: [2000], to: [16_000] });
  });
});

describe('a row of `zabsim downtime`', () => {
  it.each(['leader-killed', 'leader-cut-off', 'majority-lost'] as const)(
    'for %s is the same with other ticks and equal timeouts',
    (id) => {
      const usual = runOnce(three(), id);
      const shortTicks = runOnce(three(['tickTime=500', 'initLimit=40', 'syncLimit=20']), id);
      expect(Math.abs(shortTicks.everybodyMs - usual.everybodyMs)).toBeLessThan(100);
      expect(shortTicks.clients[0]?.ended).toBe(usual.clients[0]?.ended);
    },
  );

  it('does not count the time in which a power failure lasts', () => {
    const { everybodyMs } = runOnce(three(), 'power-failure');
    expect(everybodyMs).toBeGreaterThan(500);
    expect(everybodyMs).toBeLessThan(3000);
  });

  it('has the sessions of each timeout', () => {
    const { clients } = runOnce(three([], { sessions: [30_000, 6000] }), 'power-failure');
    expect(clients.map(({ ended }) => ended)).toEqual([13, 0]);
  });

  it('has the leader in the site that is lost, also if that has the lowest number', () => {
    expect(runOnce(three([], { site: ['zk1'] }), 'site-lost').everybodyMs).toBeGreaterThan(10_000);
  });

  it.each([
    [1300, true, '✔ agrees'],
    [1600, false, '✘ differs'],
  ])('with 1 s, and %i ms on real servers, agrees: %s', (realMs, agrees, mark) => {
    const loaded = three([], { sessions: [60_000] });
    const failure = failureOf(loaded, 'leader-killed');
    const figures = (ms: number): Row['figures'] => ({
      runs: 1,
      everybodyMs: { median: ms, worst: ms },
      clients: [],
      runsWithLostWrites: 0,
    });
    const row = {
      failure,
      plan: loaded.setup.plan,
      figures: figures(1000),
      waitsMs: [1000],
      worstSeed: '1',
      decidedBy: [],
      real: figures(realMs),
    };
    expect(agreesWithReal(row)).toBe(agrees);
    const table = { file: 'zoo.cfg', setup: loaded.setup, seeds: SEEDS, rows: [row], realRelease: '3.8.0' };
    expect(downtimeText(table)).toContain(mark);
    expect(JSON.parse(downtimeJson(table))).toMatchObject({
      sessions: [{ askedMs: 60_000, grantedMs: 40_000, clients: 13 }],
      failures: [{ id: 'leader-killed', struck: ['zk3'], everybodyMs: { median: 1000 }, real: { agrees } }],
    });
  });

  it('names a row that real servers did not repeat, and claims no agreement for it', () => {
    const loaded = three();
    const figures = { runs: 1, everybodyMs: { median: 400, worst: 400 }, clients: [], runsWithLostWrites: 0 };
    const row = {
      failure: failureOf(loaded, 'leader-killed'),
      plan: loaded.setup.plan,
      figures,
      waitsMs: [400],
      worstSeed: '1',
      decidedBy: [],
    };
    const rows = [
      { ...row, real: figures },
      { ...row, failure: failureOf(loaded, 'rolling-restart') },
    ];
    const table = { file: 'zoo.cfg', setup: loaded.setup, seeds: SEEDS, rows, realRelease: '3.8.0' };
    expect(downtimeText(table)).toContain(
      'Not repeated on real servers: rolling restart.\nZooKeeper 3.8.0 agrees with every other wait',
    );
  });
});

describe('a sick disk in `zabsim downtime`', () => {
  const textOf = ({ setup }: LoadedSetup, row: Row): string =>
    downtimeText({ file: 'zoo.cfg', setup, seeds: SEEDS, rows: [row] }).replace(/\s+/g, ' ');

  it('ends the service of the default release at an election, and the report names the defect and the way out, but no setting', async () => {
    const loaded = three(['initLimit=3', 'syncLimit=2']);
    const row = await rowOf(loaded, 'election-disk-hung');
    expect(textOf(loaded, row)).toMatch(
      /does not return: hung disk at an election\..*ZABSIM-49.*Way out: stop the server/,
    );
    const json = downtimeJson({ file: 'zoo.cfg', setup: loaded.setup, seeds: SEEDS, rows: [row] });
    expect(JSON.parse(json)).toMatchObject({
      failures: [
        {
          struck: ['zk3'],
          everybodyMs: { median: null },
          decidedBy: [],
          defect: 'ZABSIM-49',
          stopping: { afterMs: 10_000 },
        },
      ],
    });
  });

  it('costs the repaired model one initLimit at an election, and its saved plan is hardly longer', async () => {
    const { figures, decidedBy, standstill, plan } = await rowOf(
      three([], { release: 'repaired' }),
      'election-disk-hung',
    );
    expect(figures.everybodyMs.median).toBeGreaterThan(20_000);
    expect(figures.everybodyMs.median).toBeLessThan(25_000);
    expect([decidedBy.map(({ setting }) => setting), standstill]).toEqual([['initLimit'], undefined]);
    expect(plan.durationMs).toBeLessThan(60_000);
  });

  it('gets no blame and no way out if the service does not return for another reason', async () => {
    const loaded = three(['initLimit=1', 'syncLimit=1'], { release: '3.9.6' });
    const failure = failureOf(loaded, 'election-disk-hung');
    const usual = planOf(loaded.setup, failure, 1);
    const secondFault = entry(
      { kind: 'then', delayMs: 1 },
      crash(named(failureOf(loaded, 'follower-killed').struck), 'kept'),
    );
    const plan = withTimeline(usual, [...usual.timeline, secondFault]);
    const run = (one: typeof plan, index: number): Promise<Sample> =>
      Promise.resolve(
        sampleOf(
          loaded.setup,
          failure,
          one,
          runSimulation(one, SEEDS.at(index), { checkers: false, slices: false }),
        ),
      );
    expect((await run(plan, 0)).everybodyMs).toBe(Infinity);
    expect(await explainStandstill(plan, failure, (index) => run(plan, index), run)).toBeUndefined();
  });

  it('of a standalone server that is full is repaired with a restart', async () => {
    const { figures } = await rowOf(loadSetup(zooCfg(0), {}, DISK), 'leader-disk-full');
    expect(figures.everybodyMs.median).toBeGreaterThan(100);
    expect(figures.everybodyMs.worst).toBeLessThan(3000);
  });

  it.each([
    ['a standalone server', zooCfg(0), undefined],
    ['two servers', zooCfg(2), undefined],
    ['an observer with the highest number', zooCfg(3, 'server.4=zk4:1:2:observer'), [3]],
    ['a highest voter without weight', zooCfg(4, 'group.1=1:2:3:4', 'weight.4=0'), [3]],
    ['a highest voter that every quorum needs', zooCfg(3, 'group.1=1:2:3', 'weight.3=3'), undefined],
    ['an initLimit of hours', zooCfg(3, 'initLimit=30000'), undefined],
  ])(
    'at an election with %s is that of a favourite that the others can do without, or has no row',
    (_, path, struck) => {
      expect(
        loadSetup(path, {}, DISK).failures.find(({ id }) => id === 'election-disk-hung')?.struck,
      ).toEqual(struck);
    },
  );
});

describe('the failures of an ensemble', () => {
  const titlesOf = (path: string): readonly string[] => {
    const { setup, failures } = loadSetup(path, {}, DISK);
    return failures.map((failure) => failureTitle(failure, setup));
  };

  it.each([
    ['two servers', zooCfg(2), ['leader killed for 30 s', 'follower killed for 30 s']],
    ['four servers', zooCfg(4), ['leader killed', '2 of 4 voters lost for 30 s']],
    ['five servers', zooCfg(5), ['2 of 5 voters (with leader) lost', '3 of 5 voters lost for 30 s']],
    [
      'an observer',
      zooCfg(3, 'server.4=zk4:1:2:observer'),
      ['observer cut off', '2 of 3 voters lost for 30 s'],
    ],
    [
      'a heavy voter',
      zooCfg(3, 'group.1=1:2:3', 'weight.1=3'),
      ['leader killed for 30 s', 'follower killed'],
    ],
    ['two groups', zooCfg(6, 'group.1=1:2:3', 'group.2=4:5:6'), ['site of zk1, zk2 and zk3 lost for 30 s']],
    ['a shared machine', zooCfg(3, 'server.2=zk1:1:2'), ['site of zk1:2888 and zk1:1 lost for 30 s']],
  ])('with %s last until a repair only if they leave no quorum', (_, path, titles) => {
    expect(titlesOf(path)).toEqual(expect.arrayContaining(titles));
  });
});

describe('`zabsim downtime`', () => {
  it('says how long a standalone server is down and that it loses writes, and saves runs that show it', async () => {
    const folder = join(newFolder(), 'rows');
    const flags = ['--jvm-flags', '-Dzookeeper.forceSync=no'];
    const { status, stdout } = await realCommandLine([
      'downtime',
      zooCfg(0),
      ...flags,
      '--seeds',
      '1..3',
      '--save',
      folder,
    ]);
    expect(status).toBe(1);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(
      / ✘ \S+ fails\. Acknowledged writes are lost: power failure for 30 s\. \S+ if the server is killed, nobody can write until it is started again, and then for [01]\.\d s\./,
    );
    expect(
      (await realCommandLine(['run', join(folder, '5-power-failure.yaml'), '--seeds', '1..3'])).status,
    ).toBe(1);
  });

  describe('with a standalone server', () => {
    const words = ['downtime', zooCfg(0), '--sessions', '40s', '--seeds', '1..1'];
    const hasFigures = ({ stdout }: Printed): boolean => stdout.includes('killed for 30 s');
    const hasAnswer = ({ stdout }: Printed): boolean => stdout.includes('if the server is killed');

    it('prints each row as soon as it is measured', async () => {
      const { status, stdout } = await realCommandLine(words, { interruptWhen: hasFigures });
      expect(stdout).toMatch(
        /^Failure .*\n.*killed for 30 s +\+\d.*\n\n[^]*Interrupted after 1 of \d+ failures/,
      );
      expect(status).toBe(130);
    });

    it('answers before it tries settings, and an interrupt then keeps the figures and names no setting', async () => {
      const whole = await realCommandLine(words);
      const { status, stdout } = await realCommandLine(words, { interruptWhen: hasAnswer });
      const [figures = '', rest] = stdout.split('\nInterrupted: the figures are complete');
      expect(whole.stdout).toContain(`${figures}\nAfter `);
      expect(rest).toMatch(/^, but other settings were tried for only 0 of/);
      expect([status, stdout.includes('decided by')]).toEqual([130, false]);
    });
  });

  it.each([
    [['no-such.cfg'], "can't read the zoo.cfg"],
    [[zooCfg(3, 'initLimit=x')], 'initLimit is `x`'],
    [[zooCfg(3, 'clientPort=2888')], 'is also the quorum port'],
    [[zooCfg(16)], '15 at most'],
    [[zooCfg(3, 'syncLimit=100000')], '2,000 ticks at most'],
    [[zooCfg(2, 'group.1=1:2', 'weight.1=0', 'weight.2=0')], 'can never elect a leader'],
    [[zooCfg(3), '--site', 'zk1,zk22'], 'did you mean zk2?'],
    [[zooCfg(3), '--sessions', '10'], 'Expected a time with its unit'],
    [[zooCfg(3), '--data', 'much'], '--data much: expected'],
    [[zooCfg(3), '--znodes', '5'], '--znodes needs --data'],
    [[zooCfg(3), '--data', '1GB', '--real'], 'cannot be used with'],
  ])('refuses bad input %# at once', async (words, message) => {
    const { status, stderr } = await realCommandLine(['downtime', ...words]);
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(message) as string });
  });
});

it('a table says whose settings it has simulated, if the servers have different ones', async () => {
  const [first, same, other] = [zooCfg(3), zooCfg(3), zooCfg(3, 'syncLimit=20')];
  const loaded = loadSetup([first, same, other].join(), {}, DISK);
  const rows = [await rowOf(loaded, 'follower-killed')];
  const table = { file: 'zoo.cfg', setup: loaded.setup, seeds: SEEDS, rows };
  expect(downtimeText(table)).toMatch(/^The servers have different settings/);
  expect(loadSetup([first, same, same].join(), {}, DISK).setup.settingsOf).toBeUndefined();
});
