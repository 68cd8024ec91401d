import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { faultsAround, fc, type ScenarioRun, scenarios } from '../../../reports/api/fast-check.ts';
import {
  type ClientFunction,
  type EndChecks,
  explain,
  matchers,
  type OwnChecks,
  type RunResult,
  simulate,
} from '../../../reports/api/index.ts';
import type { RunningTest } from '../../../reports/api/matchers/reproduction.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { exampleProject, nodeIn } from '../../support/manual/example-project.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { BASE_PLAN } from './recipes/recipe.ts';
import { insist } from './recipes/steady.ts';

const SHORT = { ...BASE_PLAN, durationMs: 5000 };
const newFolder = (): string => mkdtempSync(join(tmpdir(), 'zabsim-'));

describe('servers that lag', () => {
  /** After CURATOR-264: when the answer to a create is lost, the client looks for its znode. */
  const searching =
    (syncs: boolean): ClientFunction =>
    async (zk, { sleep, report }) => {
      zk.on('close', () => process.exit());
      for (;;) {
        const id = crypto.randomUUID().slice(0, 6);
        const mine = async (): Promise<string[]> => {
          if (syncs) await insist(() => zk.sync('/'));
          return (await insist(() => zk.get_children('/'))).filter((name) => name.startsWith(id));
        };
        while (!(await zk.create(`/${id}-`, '', 3).catch(() => null)) && (await mine()).length === 0)
          await sleep(1);
        report('znodes', (await mine()).length);
        await sleep('400ms');
      }
    };
  const checks: OwnChecks = {
    'one znode': (reports) => (Number(reports.at(-1)?.value) > 1 ? 'two' : undefined),
  };
  const play = (syncs: boolean, { plan, seed }: ScenarioRun): Promise<RunResult> =>
    simulate(plan, { seed, clients: { alice: searching(syncs) }, checks });

  it('are drawn within 100 runs: a read without a sync fails, and the evidence shows it', async () => {
    const runs = faultsAround(SHORT, { alice: searching(false) });
    const holds = fc.asyncProperty(runs, async (run) => (await play(false, run)).verdict === 'kept');
    const { counterexample } = await fc.check(holds, { numRuns: 100, seed: 1, endOnFailure: true });
    const [run] = defined(counterexample ?? undefined, 'a failing run');
    const evidence = explain(await play(false, run), { folder: newFolder() });
    expect(evidence).toMatch(
      /→ alice's getChildren \/ at .* came too early to show that alice created \/\w{6}-\d{10}/,
    );
    expect(evidence).toMatch(/Fault: (?:slowDisk|stallDisk|link)/);
    expect((await play(true, run)).verdict).toBe('kept');
  });
});

describe('the drawn faults', () => {
  const idle: ClientFunction = () => undefined;
  const clients = { alice: idle, bob: idle };
  const runs = fc.sample(faultsAround(BASE_PLAN, clients, { calm: '10s' }), { seed: 1, numRuns: 60 });
  /** The runs with lost answers, without their other faults. */
  const losing = runs.flatMap(({ plan, seed }) => {
    const first = plan.timeline.findIndex(({ ending }) => ending?.kind === 'untilNext');
    return first < 0 ? [] : [{ seed, plan: { ...plan, timeline: plan.timeline.slice(first) } }];
  });

  it('can be written as a scenario file', () => {
    const timelineOf = (text: string): string | undefined => text.split('timeline:')[1];
    for (const text of runs.slice(0, 20).map(({ plan }) => writeScenario(plan)))
      expect(timelineOf(writeScenario(planOf(text)))).toBe(timelineOf(text));
  });

  it('spare the calm period, even if their events come late', async () => {
    const late: ClientFunction = async (zk, { sleep }) => {
      await sleep('9s');
      for (;;) await zk.create('/n', '', 2).then(() => sleep('300ms'));
    };
    for (const { plan, seed } of losing.slice(0, 3)) {
      const { faults } = await simulate(
        { ...plan, durationMs: 14_000 },
        { seed, clients: { alice: late, bob: late } },
      );
      expect(faults.filter(({ atMs }) => atMs >= 10_000)).toEqual([]);
    }
  });

  it('lose the answers to writes that the servers carry out', async () => {
    const writer: ClientFunction = async (zk, { report }) => {
      zk.on('close', () => process.exit());
      for (let job = 0; job < 16; job++) report(await insist(() => zk.create('/job', '', 2)));
    };
    const endChecks: EndChecks = {
      once: (reports, znodes) => (znodes.size - 4 > reports.length ? 'a job is queued twice' : undefined),
    };
    const holds = fc.asyncProperty(fc.constantFrom(...losing), async ({ plan, seed }) => {
      const options = { seed, clients: { alice: writer, bob: writer }, endChecks };
      const result = await simulate({ ...plan, durationMs: 3000 }, options);
      if (result.verdict !== 'kept') throw new Error(explain(result, { folder: newFolder() }));
    });
    const { errorInstance } = await fc.check(holds, { seed: 1, endOnFailure: true });
    expect(String(errorInstance)).toMatch(/once is broken.*the answer (?:was|is) lost/s);
  });

  it('hold a follower back, and the evidence names the read that its client got too early', async () => {
    let written = 0;
    const alice: ClientFunction = async (zk, { sleep }) => {
      for (;;) {
        await sleep('200ms');
        const { version } = await zk.set('/', '', -1);
        await sleep('150ms');
        written = version;
      }
    };
    const bob: ClientFunction = async (zk, { sleep }) => {
      for (;;) {
        await sleep('100ms');
        const expected = written;
        if ((await zk.exists('/', false)).version < expected) throw new Error('an old version');
      }
    };
    const behind = runs.filter(({ plan }) =>
      plan.timeline.some(({ text }) => text.startsWith('hold: [leader')),
    );
    expect(new Set(behind.map(({ plan }) => plan.timeline.length))).toEqual(new Set([1]));
    const holds = fc.asyncProperty(fc.constantFrom(...behind), fc.nat(), async ({ plan }, seed) => {
      written = 0;
      const result = await simulate({ ...plan, durationMs: 5000 }, { seed, clients: { alice, bob } });
      if (result.verdict !== 'kept') throw new Error(explain(result, { folder: newFolder() }));
    });
    const { errorInstance } = await fc.check(holds, { seed: 1, endOnFailure: true });
    expect(String(errorInstance)).toMatch(/alice changed \/ .* bob's exists \/ .* its server was behind/);
  });
});

describe('a property that fails', () => {
  const careless: ClientFunction = async (zk, { sleep }) => {
    zk.on('connecting', () => {
      throw new Error('the connection is lost');
    });
    await sleep('1h');
  };
  const clients = { alice: careless };
  const play = ({ plan, seed }: ScenarioRun): Promise<RunResult> => simulate(plan, { seed, clients });

  /** Checks it as Vitest does with `toKeepEveryPromise`. Returns the last message. */
  async function failure(
    test: RunningTest,
    options: { seed: number; endOnFailure?: boolean },
  ): Promise<{ message: string; numShrinks: number }> {
    let message = '';
    const holds = fc.asyncProperty(faultsAround(SHORT, clients), async (run) => {
      const matched = matchers.toKeepEveryPromise.call(test, await play(run));
      if (!matched.pass) message = matched.message();
      return matched.pass;
    });
    const { numShrinks } = await fc.check(holds, options);
    return { message, numShrinks };
  }
  const newTest = (): RunningTest => ({
    testPath: 'a.test.ts',
    currentTestName: 'holds',
    folder: newFolder(),
  });
  afterEach(() => vi.unstubAllEnvs());

  it('prints a command that repeats its run with the code, whatever seed fast-check has', async () => {
    const test = newTest();
    const { message } = await failure(test, { seed: 1, endOnFailure: true });
    const [, file = ''] =
      /again {2}ZABSIM_REPEAT=(\S+) npx vitest run a.test.ts -t holds$/m.exec(message) ?? [];
    const saved = readFileSync(file, 'utf8');
    vi.stubEnv('ZABSIM_REPEAT', file);
    expect(await failure(test, { seed: 2 })).toEqual({ message, numShrinks: 0 });
    expect(readFileSync(file, 'utf8')).toBe(saved);

    const seedsOf = (runs: fc.Arbitrary<ScenarioRun>): number =>
      new Set(fc.sample(runs, { seed: 1, numRuns: 3 }).map(({ seed }) => seed)).size;
    expect([seedsOf(faultsAround({ ...SHORT, name: 'other' }, clients)), seedsOf(scenarios())]).toEqual([
      3, 3,
    ]);
  });

  it('prints that command with its counterexample if no matcher has', () => {
    const script = `
      import { faultsAround, fc } from 'zabsim/fast-check';
      const holds = ({ plan }) => !plan.timeline.some(({ text }) => text === 'expire: alice');
      const { counterexample } = fc.check(fc.property(faultsAround('my-cluster.yaml', { alice() {} }), holds), { seed: 1 });
      console.log(fc.stringify(counterexample));`;
    const folder = exampleProject([['holds.js', script]]);
    const { output } = nodeIn(folder, 'holds.js');
    const [, file, seed] =
      /^ {2}again {2}ZABSIM_REPEAT=(\S+) ZABSIM_SEED=(\d+) node holds.js$/m.exec(output) ?? [];
    vi.stubEnv('ZABSIM_REPEAT', join(folder, defined(file, output)));
    vi.stubEnv('ZABSIM_SEED', seed);
    const [run] = fc.sample(faultsAround(join(folder, 'my-cluster.yaml'), clients), 1);
    expect(run?.seed).toBe(seed);
    expect(run?.plan.timeline.map(({ text }) => text)).toContain('expire: alice');
  });

  it('stops shrinking when its test has used most of its time, and shrinks otherwise', async () => {
    const startedAgo = (ms: number): RunningTest => ({
      ...newTest(),
      task: { timeout: 3_600_000, result: { startTime: Date.now() - ms } },
    });
    const late = await failure(startedAgo(3_000_000), { seed: 1 });
    expect(late.message).toContain('the connection is lost');
    expect(late.numShrinks).toBe(0);
    expect((await failure(startedAgo(0), { seed: 1 })).numShrinks).toBeGreaterThan(0);
  });
});
