/** test/addons/java/clients/campaign.test.ts has the campaigns with Java clients, and those on real servers. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { assert, defined } from '../../../../protocol/assert.ts';
import type { FuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { drawRunOfScenario } from '../../../../scenarios/fuzz/around-scenario/draw.ts';
import { prepareScenario } from '../../../../scenarios/fuzz/around-scenario/prepare.ts';
import { strikesIn } from '../../../../scenarios/fuzz/around-scenario/strikes.ts';
import { libraryNames } from '../../../../scenarios/format/library.ts';
import { loadScenario, loadText } from '../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { joinTested } from '../../../../scenarios/fuzz/campaign/tested.ts';
import type { Tested } from '../../../../scenarios/stored/tested.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { untestedIn } from '../../../../sim/model/trace/outcome.ts';
import {
  commandInFolder,
  type EndedInFolder,
  type InFolder,
} from '../../../support/reports/real-command-line.ts';
import { timeless } from '../../../support/scenarios/campaigns.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { repeatIn } from '../../../support/reports/tokens.ts';
import { DISK } from '../../../../scenarios/io/files.ts';

const SERVERS = 'ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }\nduration: 12s\n';
const STURDY = `${SERVERS}clients:
  ann: { session: 4s, does: [{ every: 1s, create: '/ann-{n}' }] }
  ben: { session: 4s, does: [{ every: 1s, create: '/ben-{n}' }] }
timeline:
  - { at: 11s, pause: ben, for: 321ms }
`;
const FRAGILE = `${STURDY}expect: [{ outage: { atMost: 200ms } }]\n`;
const SLOW = FRAGILE.replace('200ms', '2s');
const FUZZ = 'fuzz mine.yaml --seed 3 --jobs 1';
const CAMPAIGN = `${FUZZ} --runs 30 --json`;

const zabsim = (words: string, text = FRAGILE, more: InFolder = {}): Promise<EndedInFolder> =>
  commandInFolder(words.replace('npx zabsim ', '').split(' '), {
    ...more,
    disk: { 'mine.yaml': text, ...more.disk },
  });

const reportOf = ({ stdout }: EndedInFolder): FuzzJson => timeless(JSON.parse(stdout) as FuzzJson);

const textOf = async ({ stdout }: EndedInFolder): Promise<string> =>
  (await zabsim('merge a', '', { disk: { a: stdout } })).stdout.replaceAll('\n', ' ');

describe('a campaign around a scenario that misses an expectation', () => {
  let found: EndedInFolder;
  beforeAll(async () => void (found = await zabsim(`${CAMPAIGN} --junit j.xml --report html=p.html`)));
  const failure = () => defined(reportOf(found).failures[0], 'a failure');
  const file = (): string => failure().file ?? '';
  const saved = (): InFolder => ({ disk: { [file()]: found.files.get(file()) ?? '' } });

  it('shrinks the added faults, and keeps the written fault, the clients and the duration', () => {
    expect([found.status, failure().promise, failure().faults?.length]).toEqual([1, 'expectation', 1]);
    expect(loadText('file', found.files.get(file()) ?? '')).toMatchObject({
      plan: { durationMs: 12_000, clients: [{}, {}], timeline: [{ ending: { ms: 321 } }, {}] },
    });
  });

  it('has the failure in its JUnit report and in its page', () => {
    expect(found.files.get('j.xml')).toMatch(/<failure [^]*Added faults: [^]*seen instead/);
    expect(found.files.get('p.html')).toContain(`"seed":"${failure().seed}"`);
  });

  it('names the expectation in JSON and JUnit', () => {
    expect(failure().expectation).toMatch(/200ms/);
    expect(found.files.get('j.xml')).toContain(`name="expectation \`${failure().expectation}\`"`);
    expect(found.files.get('j.xml')).toContain(`first with the seed ${failure().seed}`);
  });

  it('writes a file that replay reproduces', async () => {
    const { status, stdout } = await zabsim(failure().reproduce, '', saved());
    expect([status, stdout]).toEqual([1, expect.stringContaining('reproduced bit for bit: an expectation')]);
  });

  it('prints a command whose token has its options, and makes the run of its file in a new folder', async () => {
    const disk = { 'zoo.cfg': readFileSync('test/testdata/zoo-cfg/five-servers.cfg', 'utf8') };
    const first = await zabsim(`${FUZZ} --bail --calm 1s --config zoo.cfg --release 3.9.3`, FRAGILE, {
      disk,
    });
    const { command, fingerprint } = repeatIn(first.stdout);
    const again = await zabsim(command, FRAGILE, { disk });
    const file = first.files.get(/view (\S+)/.exec(first.stdout)?.[1] ?? '');
    expect(file).toMatch(new RegExp(`drew 5 servers[^]*release: .?3\\.9\\.3[^]*${fingerprint}`));
    expect(again.stdout).toMatch(new RegExp(`^the same failure, .* ${fingerprint}$`, 'm'));
  });

  it('gives the same report when it is resumed with more jobs, and refuses a changed scenario', async () => {
    const { folder } = await zabsim(`${FUZZ} --runs 20`);
    const changed = await zabsim(`${CAMPAIGN} --resume`, STURDY, { folder });
    expect([changed.status, changed.stderr]).toEqual([2, expect.stringContaining('with another scenario')]);
    expect(
      reportOf(await zabsim(`${CAMPAIGN.replace('--jobs 1', '--jobs 2')} --resume`, FRAGILE, { folder })),
    ).toEqual(reportOf(found));
  });

  it('gives the same report in shards, and refuses the shard of a changed scenario', async () => {
    const shard = async (part: number, text?: string) =>
      (await zabsim(`${CAMPAIGN} --shard ${part}/2`, text)).stdout;
    const disk = { a: await shard(1), b: await shard(2), c: await shard(2, STURDY) };
    const merged = reportOf(await zabsim('merge b a --json', '', { disk }));
    expect(merged).toEqual({
      ...reportOf(found),
      totals: undefined,
      virtualMs: expect.closeTo(reportOf(found).virtualMs) as number,
    });
    expect((await zabsim('merge a c', '', { disk })).stderr).toContain('one has another scenario');
  });

  it('runs the file again first, which no campaign of another scenario or without one does', async () => {
    const earlier = async (words: string, text?: string) =>
      reportOf(await zabsim(`${words} --runs 1 --json`, text, saved())).remembered;
    expect(await earlier(FUZZ)).toMatchObject([{ state: 'failing', faults: failure().faults }]);
    const { files } = await zabsim('check mine.yaml');
    const other = {
      disk: { ...saved().disk, 'other.yaml': `${files.get('mine.yaml')}\ndescription: other\n` },
    };
    expect(
      reportOf(await zabsim(`${FUZZ.replace('mine', 'other')} --runs 1 --json`, undefined, other)).remembered,
    ).toEqual([]);
    expect(await earlier('fuzz --profile quick')).toEqual([]);
    expect(await earlier(`fuzz --profile quick --release 3.9.7 --failures ${dirname(file())}`)).toMatchObject(
      [{ state: 'unusable' }],
    );
  });
});

describe('one failure at a time', () => {
  it('strikes single processes, and keeps initLimit between an added fault and the next failure', async () => {
    const loaded = loadText(
      'mine',
      `${STURDY.replace('12s', '60s')}  - { at: 30s, crash: zk1, restartAfter: 4s }`,
    );
    assert(loaded.ok, 'the scenario has a mistake');
    const given = { scenario: 'mine', oneAtATime: true };
    const { draws } = await prepareScenario(loaded.plan, given, new AbortController().signal);
    expect(draws.gaps?.map(({ toMs }) => toMs)).toEqual([6000, 25_000, 60_000]);
    for (let index = 0; index < 10; index++) {
      const { plan, seed } = drawRunOfScenario({ around: draws, seed: '1' }, index);
      const { faults, outages } = runSimulation(plan, seed);
      const strikes = strikesIn(plan, faults, 2).filter(({ fault }) => fault.kind !== 'disconnect');
      for (const [at, { toMs, isAdded }] of strikes.entries())
        expect(strikes[at + 1]?.fromMs ?? Infinity).toBeGreaterThanOrEqual(toMs + (isAdded ? 5000 : 0));
      expect(outages.flatMap(({ obstacles }) => obstacles.map(({ why }) => why))).not.toContain('noQuorum');
    }
  });

  it('finds a failover that is too slow, and keeps the option on resuming', async () => {
    const { status, stdout, folder } = await zabsim(`${FUZZ} --runs 40 --bail --one-at-a-time`, SLOW);
    expect([status, stdout]).toEqual([1, expect.stringContaining('without writes for 2s at most')]);
    expect((await zabsim(`${FUZZ} --resume`, SLOW, { folder })).stderr).toContain('another --one-at-a-time');
  });

  it('is refused if a server of the scenario is down nearly all the time', async () => {
    const { status, stderr } = await zabsim(`${FUZZ} --one-at-a-time`, `${STURDY}  - { at: 2s, crash: zk1 }`);
    expect([status, stderr]).toEqual([2, expect.stringContaining('leave no time for another one')]);
  });
});

describe('a red run of many seeds', () => {
  it.each([
    [
      'missed',
      `${STURDY}expect: [{ znode: /none, data: x }]`,
      /missed `.*\/none.*`[^]*Runs +2 of 2/,
      'replay mine.yaml:4:z',
    ],
    [
      'never tested',
      `${STURDY}  - { when: { event: sessionExpired, count: 99 }, pause: zk1, for: 1ms }`,
      /^\? Not shown: the fault `pause/,
      'run mine.yaml --seed',
    ],
  ])('names what was %s, and has a command in JSON and JUnit', async (_, text, words, command) => {
    const run = 'run mine.yaml --seeds 4..5';
    expect((await zabsim(run, text)).stdout).toMatch(words);
    const { status, stdout, files } = await zabsim(`${run} --json --junit j.xml`, text);
    expect([status, stdout]).toEqual([
      1,
      expect.stringContaining('"reproduce":"npx zabsim run mine.yaml --seed 4'),
    ]);
    expect(files.get('j.xml')).toMatch(new RegExp(`npx zabsim ${command}[^<]*</failure>`));
  });
});

describe('a campaign around a scenario', () => {
  const waitingFor = (count: number): string =>
    `${STURDY}  - { when: { event: sessionExpired, count: ${count} }, pause: zk1, for: 1ms }\n`;

  it('says which run has given the reason for a step that never takes effect', async () => {
    const text =
      'ensemble: { servers: 3 }\nclients: { a: { does: [{ at: 2s, create: /x/y }] } }\nduration: 5s\n';
    const { stdout } = await zabsim(`${FUZZ} --runs 2`, text);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(/^\? Not shown: the step .* \(with the seed 3\/0, it /);
  });

  it('holds if only some of its runs test a written fault', async () => {
    expect((await zabsim('run mine.yaml --seed 1', waitingFor(1))).status).toBe(1);
    const { status, stdout } = await zabsim(`${FUZZ} --runs 30`, waitingFor(1));
    expect([status, stdout]).toEqual([0, expect.stringContaining('Every promise was kept in all 30 runs')]);
  });

  it('is not shown if no run tests it', async () => {
    const { status, stdout, files } = await zabsim(`${FUZZ} --runs 3 --junit j.xml`, waitingFor(99));
    expect(stdout).toMatch(/Not shown: the fault[^]*not tested in any of 3 runs/);
    expect([status, stdout.includes('✔'), files.get('j.xml')]).toEqual([
      1,
      false,
      expect.stringContaining('<failure'),
    ]);
  });

  it('names the known defect of a release that has broken a promise', async () => {
    const { failures } = reportOf(
      await zabsim('fuzz ZOOKEEPER-4685 --release ZOOKEEPER-4685 --seed 1 --runs 5 --jobs 1 --json'),
    );
    expect(failures.flatMap(({ brokenBy }) => brokenBy?.defects)).toContain('ZOOKEEPER-4685');
  });

  it.each([
    [false, 1],
    [true, 0],
  ])('cuts the power, so that forceSync: %s gives the status %i', async (forceSync, expected) => {
    const text = STURDY.replace('tickTime', `forceSync: ${forceSync}, tickTime`);
    const { status, stdout } = await zabsim(`${FUZZ} --runs 60 --bail`, text);
    expect([status, stdout.includes('data lost')]).toEqual([expected, !forceSync]);
  });

  it('says in text and JSON which kinds of fault have struck, and which were not added', async () => {
    const found = await zabsim(`${FUZZ} --runs 40 --json`, SERVERS);
    const { tested } = reportOf(found);
    expect(Object.keys(tested?.faults ?? {})).toEqual([
      'bridge',
      'crash',
      'isolate',
      'loss',
      'partition',
      'pause',
      'powerCut',
    ]);
    const text = await textOf(found);
    expect(text).toContain(` ${tested?.faults?.powerCut} with power cuts`);
    expect(text).toMatch(/Not added: slow disks, .*crashed clients/);
    expect(text).toMatch(/Promises that no run has tested: (?!one-leader)[^.]*watches\./);
  });

  const tighterInit = async (): Promise<string> =>
    (await zabsim('init')).files.get('scenarios/leader-crash.yaml')?.replace('atMost: 10s', 'atMost: 5s') ??
    '';

  it('adds no fault after the end, where it would prolong an open outage unseen', async () => {
    const plan = planOf(STURDY);
    const { draws } = await prepareScenario(plan, { scenario: 'mine.yaml' }, new AbortController().signal);
    const latest = Array.from({ length: 100 }, (_, index) =>
      drawRunOfScenario({ around: draws, seed: '1' }, index),
    )
      .flatMap((run) => run.plan.timeline)
      .flatMap(({ trigger }) =>
        trigger.kind === 'when' ? (trigger.beforeMs ?? Infinity) + trigger.delayMs : [],
      );
    expect(Math.max(...latest)).toBe(plan.durationMs);
  });

  it('gives no tick to a run that leaves no chance to meet a limit', async () => {
    const [text, words] = [await tighterInit(), `${FUZZ} --only 18`];
    const { status, stdout } = await zabsim(words, text);
    expect([status, stdout.includes('✔')]).toEqual([0, false]);
    expect(stdout).toMatch(/Not tested: the expectation[^]*--one-at-a-time/);
  });

  it('passes with the file of init, although some runs leave no chance to meet half of its limit', async () => {
    const text = await tighterInit();
    const found = await zabsim(`${CAMPAIGN} --strict`, text);
    const { outcome, tested } = reportOf(found);
    expect(outcome).toBe('held');
    expect(tested?.parts.find(({ kind }) => kind === 'expectation')?.runs).toBeLessThan(30);
    expect(await textOf(found)).toMatch(/✔ .*: tested in 2\d of 30 runs; .*the longest was [2-4]\./);
  });

  it('names the run that lost data, with a command that repeats it', async () => {
    const text = `${STURDY}  - { at: 8s, wipe: all, restartAfter: 1s }\n`;
    const found = await zabsim(`${FUZZ} --runs 3 --json --junit j.xml`, text);
    const { seed, reproduce = '' } = reportOf(found).untested?.find(({ name }) => name === 'data lost') ?? {};
    expect([found.status, reportOf(found).outcome]).toEqual([1, 'failed']);
    const again = await zabsim(reproduce, text);
    expect([again.status, again.stdout]).toEqual([1, expect.stringMatching(/✘ .*data lost/i)]);
    for (const output of [again.stdout, found.files.get('j.xml')])
      expect(output).toMatch(new RegExp(`${seed}\\n(.*\\n)? *(Next +)?${reproduce}`));
  });

  it('is not repeated by `replay` with the seed of its run, which says so', async () => {
    expect((await zabsim('replay mine.yaml --seed 1/1')).stderr).toContain(
      'npx zabsim fuzz mine.yaml --seed 1 --only 1',
    );
  });

  it('lets servers fail if there are no clients', async () => {
    const { outcome, coverage } = reportOf(await zabsim(`${FUZZ} --runs 10 --json`, SERVERS));
    expect([outcome, Boolean(coverage['fault: crash'])]).toEqual(['held', true]);
  });

  it.each([
    ['fuzz --calm 1s', '--calm can only be used with a scenario'],
    [`${FUZZ} --profile quick`, '--profile cannot be used with a scenario'],
    [`${FUZZ} --real-time`, '--real-time cannot be used with a scenario'],
    [`${FUZZ} --allow-known ZABSIM-999`, 'is not one of the defects that Zabsim simulates'],
    [`${FUZZ} --calm 12s`, 'leaves no time for faults'],
    ['fuzz --one-at-a-time', '--one-at-a-time can only be used with a scenario'],
    ['fuzz code.yaml', 'code.yaml is a recording'],
  ])('refuses %s', async (words, message) => {
    const disk = { 'code.yaml': readFileSync('test/testdata/version-1/failure-of-code.yaml', 'utf8') };
    const { status, stderr } = await zabsim(words, FRAGILE, { disk });
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });

  it.each(libraryNames())('draws runs around %s that a failure file can hold', async (scenario) => {
    const loaded = loadScenario(scenario, DISK);
    assert(loaded.ok, 'the scenario has a mistake');
    const { draws } = await prepareScenario(loaded.plan, { scenario }, new AbortController().signal);
    for (let index = 0; index < 3; index++) {
      const { plan } = drawRunOfScenario({ around: draws, seed: scenario }, index);
      const read = loadText('file', writeScenario(plan));
      expect(read.ok ? read.plan.timeline.length : read.problems).toBeGreaterThan(
        loaded.plan.timeline.length,
      );
    }
  });

  it('reads no file that the scenario of a job names', () => {
    const text = 'ensemble: { config: test/testdata/zoo-cfg/five-servers.cfg }\nduration: 9s';
    expect(loadText('scenario', text).ok).toBe(true);
    expect(() => drawRunOfScenario({ around: { text, calmMs: 0, sessionsMs: [] }, seed: '1' }, 0)).toThrow(
      'cannot be read',
    );
  });

  it('sums up what was tested in the same way, in whatever order the runs end', async () => {
    const runs = fc.uniqueArray(fc.tuple(fc.nat(), fc.constantFrom('held', 'notTested', 'failed')), {
      selector: ([index]) => index,
      minLength: 1,
    });
    await fc.assert(
      fc.property(runs, (drawn) => {
        const all = drawn.map(([index, outcome]): Tested => ({
          index,
          parts: [
            {
              kind: 'fault',
              name: 'f',
              ...(outcome === 'held'
                ? { outcome, witness: `${index}`, measured: { count: 1 } }
                : { outcome, why: `${index}` }),
            },
          ],
          uncontrolled: [],
        }));
        const joined = all.reduce(joinTested, undefined);
        expect(all.reduceRight(joinTested, undefined)).toEqual(joined);
        expect(untestedIn(joined?.parts ?? []).length > 0).toBe(
          drawn.every(([, outcome]) => outcome === 'notTested'),
        );
      }),
    );
  });
});
