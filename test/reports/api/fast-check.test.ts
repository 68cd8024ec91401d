import { mkdtempSync } from 'node:fs';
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
import { TestEnd } from '../../../reports/api/runners/test-end.ts';
import { type Owner, realMs } from '../../../reports/api/runners/owner.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';
import { BASE_PLAN } from './recipes/recipe.ts';
import { insist } from './recipes/steady.ts';
import { detailsOf } from '../../support/property-details.ts';
import { asTest } from '../../support/reports/end-of-test.ts';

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
    const holds = fc.property(runs, async (run) => (await play(false, run)).verdict === 'kept');
    const { counterexample } = await detailsOf(holds, { numRuns: 100, seed: 1, endOnFailure: true });
    const [run] = defined(counterexample ?? undefined, 'a failing run');
    const evidence = explain(await play(false, run), { folder: newFolder() });
    expect(evidence).toMatch(/alice +created \/\w{6}-0{10} .*alice +got \[zookeeper\] from getChildren \//s);
    expect(evidence).toMatch(/The disks of|The links from/);
    expect((await play(true, run)).verdict).toBe('kept');
  });
});

describe('the drawn faults', async () => {
  const idle: ClientFunction = () => undefined;
  const clients = { alice: idle, bob: idle };
  const runs = await fc.sample(faultsAround(BASE_PLAN, clients, { calm: '10s' }), { seed: 1, numRuns: 150 });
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
    const holds = fc.property(fc.constantFrom(...losing), async ({ plan, seed }) => {
      const options = { seed, clients: { alice: writer, bob: writer }, endChecks };
      // The writers have finished by then, so no create is still on its way.
      const result = await simulate({ ...plan, durationMs: 14_000 }, options);
      if (result.verdict !== 'kept') throw new Error(explain(result, { folder: newFolder() }));
    });
    const { errorInstance } = await detailsOf(holds, { seed: 1, endOnFailure: true });
    expect(String(errorInstance)).toMatch(/\(check "once"\).*but never got the answer/s);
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
    const holds = fc.property(fc.constantFrom(...behind), fc.nat(), async ({ plan }, seed) => {
      written = 0;
      const result = await simulate({ ...plan, durationMs: 5000 }, { seed, clients: { alice, bob } });
      if (result.verdict !== 'kept') throw new Error(explain(result, { folder: newFolder() }));
    });
    const { errorInstance } = await detailsOf(holds, { seed: 1, endOnFailure: true });
    expect(String(errorInstance)).toMatch(
      /held back.*alice +set \/ to '' \(version 3\).*bob +got OK \(version 2\) from exists \//s,
    );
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
  async function shrunkFailure(
    test: Partial<Owner>,
    options: { seed: number; endOnFailure?: boolean },
  ): Promise<{ message: string; numShrinks: number; text: string }> {
    let message = '';
    const holds = fc.property(faultsAround(SHORT, clients), async (run) => {
      const matched = matchers.toKeepEveryPromise.call(test, await play(run));
      if (!matched.pass) message = matched.message();
      return matched.pass;
    });
    const { numShrinks, counterexample } = await detailsOf(holds, options);
    return { message, numShrinks, text: fc.stringify(counterexample) };
  }
  function failure(test: Partial<Owner>, options: Parameters<typeof shrunkFailure>[1]) {
    return asTest(test, () => shrunkFailure(test, options));
  }
  const newTest = (): Partial<Owner> => ({
    testPath: 'a.test.ts',
    currentTestName: 'holds',
    folder: newFolder(),
  });
  afterEach(() => vi.unstubAllEnvs());

  const tokenIn = (text: string): string => defined(/ZABSIM_REPEAT=(\S+) /.exec(text)?.[1], text);
  const seedsOf = async (runs: fc.Arbitrary<ScenarioRun>): Promise<number> =>
    new Set((await fc.sample(runs, { seed: 1, numRuns: 3 })).map(({ seed }) => seed)).size;

  it.each([
    ['its command', tokenIn],
    ['its failure file', (text: string) => /saved {2}(.*)/.exec(text)?.[1]],
  ])('is repeated by %s, whatever seed fast-check has, and other properties are not', async (_, valueIn) => {
    const test = newTest();
    const { message, text } = await failure(test, { seed: 1, endOnFailure: true });
    vi.stubEnv('ZABSIM_REPEAT', valueIn(message));
    const proof = `This is the same failure, in the same run as recorded: ${/fingerprint \w+/.exec(message)?.[0]}.\n`;
    const again = await failure(test, { seed: 2 });
    // A replayed failure file isn't overwritten, so the new one has another name.
    const withoutFile = (report: string) => report.replaceAll(/\w+-code-survives\.yaml/g, '');
    expect({ ...again, message: withoutFile(again.message) }).toEqual({
      message: withoutFile(message).replace(/^(?=To repeat)/m, proof),
      text,
      numShrinks: 0,
    });
    expect([
      await seedsOf(faultsAround({ ...SHORT, name: 'other' }, clients)),
      await seedsOf(scenarios()),
    ]).toEqual([3, 3]);
  });

  /** The message of `fc.assert` for a property that does not hold. It makes no simulation. */
  async function errorOf<Values>(property: fc.Property<Values>, seed = 1): Promise<string> {
    try {
      await fc.assert(property, { seed });
    } catch (error) {
      return String(error);
    }
    return 'it holds';
  }
  const lacking = (kind: string, plan = SHORT): fc.Property<[ScenarioRun]> =>
    fc.property(faultsAround(plan, clients), (run) =>
      run.plan.timeline.every(({ fault }) => fault.kind !== kind),
    );

  it.each([
    ['around code', () => faultsAround(SHORT, clients, { calm: '1s' })],
    ['as whole scenarios', () => scenarios()],
  ])('has a command that holds any run drawn %s', async (_, runs) => {
    const drawn = async (seed: number): Promise<readonly [string, string]> => {
      const { counterexample } = await detailsOf(
        fc.property(runs(), (_run) => false),
        { seed, endOnFailure: true },
      );
      const [run] = defined(counterexample ?? undefined, 'a run');
      return [`${run.seed} ${writeScenario({ ...run.plan, description: '' })}`, tokenIn(fc.stringify(run))];
    };
    for (let seed = 1; seed <= 15; seed++) {
      vi.stubEnv('ZABSIM_REPEAT', '');
      const first = await drawn(seed);
      vi.stubEnv('ZABSIM_REPEAT', first[1]);
      expect(await drawn(0)).toEqual(first);
    }
  });

  it('gets its other arguments again, and goes on with its search if it holds then', async () => {
    const seen: unknown[] = [];
    const below = (limit: number): fc.Property<[number, ScenarioRun]> =>
      fc.property(fc.nat(), faultsAround(SHORT, clients), (n, _run) => seen.push(n) > 0 && n < limit);
    vi.stubEnv('ZABSIM_REPEAT', tokenIn(await errorOf(below(77))));
    seen.length = 0;
    expect(await errorOf(below(77), 2)).toContain('Counterexample: [77,no faults]');
    expect(await errorOf(below(78), 2)).toContain('Counterexample: [78,no faults]');
    expect(seen.slice(0, 2)).toEqual([77, 77]);
    expect(await errorOf(below(Infinity), 2)).toContain('not tested in any of 100 runs');
  });

  it('says so if its command cannot hold an argument', async () => {
    const never = fc.property(faultsAround(SHORT, clients), fc.bigInt(), (_run, _n) => false);
    expect(await errorOf(never)).toContain('JSON cannot hold some arguments');
  });

  it('refuses a command that was not copied whole', async () => {
    vi.stubEnv('ZABSIM_REPEAT', tokenIn(await errorOf(lacking('expire'))).slice(0, -3));
    expect(() => faultsAround(SHORT, clients)).toThrow('ZABSIM_REPEAT is incomplete');
  });

  it('names the variable if it has neither a token nor a file', () => {
    vi.stubEnv('ZABSIM_REPEAT', 'run:abc');
    expect(() => faultsAround(SHORT, clients)).toThrow('ZABSIM_REPEAT is neither a token nor a failure file');
  });

  it.each([
    [
      'expire',
      'at 261ms, Zabsim began to expire the session of alice, by closing it from another connection',
    ],
    ['hold', 'the answer to the 3rd write is lost'],
    ['pause', 'at the first read, that process was paused for 1ms'],
  ])('over a fault `%s` shrinks to that fault, and names it in a sentence', async (kind, sentence) => {
    expect(await errorOf(lacking(kind))).toContain(`\nCounterexample: [${sentence}]\n`);
  });

  it('over whole scenarios prints one sentence for each fault, and not the whole plan', async () => {
    for (const run of await fc.sample(scenarios(), { seed: 7, numRuns: 20 })) {
      const [text = ''] = fc.stringify(run).split('\n');
      expect(text).toMatch(/^\d+ servers?, \d+ clients?: (?!.*undefined)/);
      expect(text.split('; ')).toHaveLength(Math.max(1, run.plan.timeline.length));
    }
  });

  it('keeps the faults of its scenario when it needs no drawn one', async () => {
    const plan = planOf(`${HEAD}timeline: [{ at: 2s, crash: leader }]`);
    expect(await errorOf(lacking('crash', plan))).toContain(
      "[no faults, besides the scenario's own timeline]",
    );
  });

  it('leaves the error of a property without runs as it is', async () => {
    await expect(fc.assert(fc.property(fc.nat(), () => false))).rejects.toThrow(
      /^Property failed after 1 tests/,
    );
  });

  it('stops shrinking when its test has used most of its time, says so, and shrinks otherwise', async () => {
    const startedAgo = (ms: number): Partial<Owner> => ({
      ...newTest(),
      timeLimit: { lengthMs: 3_600_000, startMs: realMs() - ms },
    });
    const late = await failure(startedAgo(3_000_000), { seed: 1 });
    expect(late.message).toContain('the connection is lost');
    expect(late.numShrinks).toBe(0);
    expect(late.text).toContain("Shrinking stopped after 70 % of the test's time limit");
    const early = await failure(startedAgo(0), { seed: 1 });
    expect(early.numShrinks).toBeGreaterThan(0);
    expect(early.text).not.toContain('Shrinking stopped');
  });
});

describe('a property whose test times out', () => {
  afterEach(() => vi.restoreAllMocks());

  /** Returns what Zabsim prints if the runner gives up during the third run. */
  async function printedFor(holds: boolean): Promise<string> {
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const end = new TestEnd();
    let runs = 0;
    const property = fc.property(
      faultsAround(SHORT, { alice: () => undefined }),
      fc.integer({ min: 1000 }),
      () => {
        if (++runs === 3) end.abandon();
        if (!holds) throw new Error(`wrong in run ${runs}`);
      },
    );
    await expect(asTest({ end }, () => fc.assert(property, { seed: 1 }))).rejects.toThrow('timed out');
    expect(runs).toBe(3);
    return write.mock.calls.map(([text]) => String(text)).join('');
  }

  it('stops, and says how many runs have passed', async () => {
    expect(await printedFor(true)).toContain('The test ended after 2 runs without a failure');
  });

  it('stops shrinking, and prints the smallest failure so far', async () => {
    expect(await printedFor(false)).toMatch(/smallest one so far:\nwrong in run 2\n/);
  });
});

it.each(['timeout', 'interruptAfterTimeLimit', 'reporter'])(
  'fc.assert refuses the option `%s` of fast-check 4, which version 5 would ignore',
  (option) => {
    const property = fc.property(fc.nat(), () => true);
    expect(() => fc.assert(property, { [option]: 5 })).toThrow(`fc.assert has no option \`${option}\``);
  },
);
