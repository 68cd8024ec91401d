import { describe, expect, it } from 'vitest';
import { waitSentences } from '../../../reports/text/explanations/wait-text.ts';
import { overloadText } from '../../../reports/text/metrics/overload-text.ts';
import { scenarioHash } from '../../../scenarios/explain/replay/token-plan.ts';
import { type Micros, toMs } from '../../../sim/kernel/time.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { explained as explainedText } from '../../support/scenarios/explained.ts';
import { planOf, problemsOf } from '../../support/scenarios/scenario-text.ts';

const THREE = 'ensemble: { servers: 3 }\nznodes: { /a: x }\n';
const busy = (operation: string): string => `[{ backToBack: 50, from: 2s, until: 2200ms, ${operation} }]`;
const READERS = `${THREE}clients: { app: { count: 4, servers: [zk1], does: ${busy('get: /a')} } }\nduration: 2200ms\n`;

/** When each answer came, in ms. */
function answersOf(text: string): readonly number[] {
  const times: number[] = [];
  const onEvent = (at: Micros, _: unknown, { type }: TraceEvent): void => {
    if (type === 'answered') times.push(toMs(at));
  };
  const plan = planOf(text);
  const run = new JudgedRun(plan, '1', { checkers: false, sinks: [{ onEvent }] });
  run.runWhile(() => (times.at(-1) ?? 0) < plan.durationMs);
  return times;
}

/** The answers per second, once the queues have filled. */
const rateOf = (text: string): number => 10 * answersOf(text).filter((ms) => ms >= 2100 && ms < 2200).length;

const explained = (text: string): RunResult => explainedText(text).result;

describe('work takes time:', () => {
  it('one core answers between 20,000 and 40,000 small reads in a second, as a real one does', () => {
    const rate = rateOf(`${READERS}cpu: { cores: 1 }`);
    expect(rate).toBeGreaterThan(20_000);
    expect(rate).toBeLessThan(40_000);
  });

  it('servers have four cores unless the scenario says otherwise', () => {
    expect(planOf(READERS).cpu).toEqual({ cores: 4, speed: 1 });
    expect(planOf(`${READERS}cpu: unlimited`).cpu).toBeUndefined();
  });

  it('a light load has the same run with four cores as with unlimited ones', () => {
    const light = `${THREE}clients: { app: { does: [{ every: 100ms, set: /a, data: x }] } }
timeline: [{ at: 3s, crash: leader, for: 1s }]\nduration: 6s\n`;
    const fingerprintWith = (cpu: string) => runSimulation(planOf(`${light}cpu: ${cpu}`), '1').fingerprint;
    expect(fingerprintWith('{ cores: 4 }')).toBe(fingerprintWith('unlimited'));
    expect(fingerprintWith('{ cores: 0.01 }')).not.toBe(fingerprintWith('unlimited'));
  });

  it('`slowCpu` with a `speed` slows a server as much as a slower machine does, until the fault ends', () => {
    const small = `${READERS}cpu: { cores: 0.5 }\n`;
    const slowMachine = rateOf(`${READERS}cpu: { cores: 0.5, speed: 0.2 }`);
    const slowed = rateOf(`${small}timeline: [{ at: 1s, slowCpu: zk1, speed: 0.2 }]`);
    const recovered = rateOf(`${small}timeline: [{ at: 1s, slowCpu: zk1, speed: 0.2, for: 500ms }]`);
    expect(slowed / slowMachine).toBeCloseTo(1, 1);
    expect(recovered).toBe(rateOf(small));
    expect(recovered).toBeGreaterThan(4 * slowed);
  });

  // Hunt et al., "ZooKeeper: Wait-free coordination for Internet-scale systems", 2010, table 1.
  it('from three to nine servers, reads per second rise and writes fall', () => {
    const rateWith = (servers: number, operation: string): number => {
      const client = (index: number): string =>
        `c${index}: { servers: [zk${(index % servers) + 1}], does: ${busy(operation)} }`;
      const clients = Array.from({ length: 9 }, (_, index) => client(index)).join(', ');
      return rateOf(`ensemble: { servers: ${servers} }\ncpu: { cores: 0.2 }\nznodes: { /a: x }
clients: { ${clients} }\nduration: 2200ms`);
    };
    const write = `set: /a, data: ${'x'.repeat(1000)}`;
    expect(rateWith(9, 'get: /a')).toBeGreaterThan(2 * rateWith(3, 'get: /a'));
    expect(rateWith(9, write)).toBeLessThan(0.8 * rateWith(3, write));
  });

  it('ten times the clients that connect at once take at least five times as long to be served', () => {
    const lastOf = (count: number): number =>
      Math.max(
        ...answersOf(`ensemble: { servers: 3, maxClientCnxns: 0 }\ncpu: { cores: 0.05 }
clients: { app: { count: ${count}, servers: [zk1], start: 2s, does: [{ at: 2s, get: / }] } }
timeline: [{ at: 1s, hold: [app, all], for: 2s }]\nduration: 10s`).slice(0, count),
      ) - 3000;
    expect(lastOf(200)).toBeGreaterThan(5 * lastOf(20));
  });

  it.each(['{ cores: 0 }', '{ speed: -1 }', '{ cores: many }', '4'])('`cpu: %s` is refused', (value) => {
    expect(problemsOf(`${READERS}cpu: ${value}`)).toHaveLength(1);
  });
});

describe('more cores', () => {
  const JOBS = `fill: { servers: [zk2], does: [{ every: 5ms, from: 2s, times: 100, create: '/jobs/{n}' }] }`;
  /** A read of 20 lists takes about 45 ms on one of these cores. */
  const LISTS = `multiRead: [${Array.from({ length: 20 }, () => '{ children: /jobs }').join(', ')}]`;
  const lister = (count: number): string =>
    `lister: { count: ${count}, servers: [zk1], does: [{ at: 4s, ${LISTS} }] }`;

  /** How long after 4 s each answer came, in ms. */
  const delaysOf = (cores: number, ...clients: readonly string[]): readonly number[] =>
    answersOf(`ensemble: { servers: 3 }\ncpu: { cores: ${cores}, speed: 0.01 }\nznodes: { /jobs: '' }
clients: { ${[JOBS, ...clients].join(', ')} }\nduration: 5s`)
      .filter((ms) => ms >= 4000 && ms < 5000)
      .map((ms) => ms - 4000);
  const gainOf = (client: string): number =>
    Math.max(...delaysOf(1, client)) / Math.max(...delaysOf(16, client));

  it("don't speed up one long read", () => {
    expect(gainOf(lister(1))).toBeCloseTo(1, 1);
  });

  it("don't speed up the pipelined reads of one session", () => {
    expect(
      gainOf(`lister: { servers: [zk1], does: [{ backToBack: 8, from: 4s, times: 8, ${LISTS} }] }`),
    ).toBeLessThan(1.1);
  });

  it('speed up the reads of eight sessions almost eightfold', () => {
    expect(gainOf(lister(8))).toBeGreaterThan(7);
  });

  it.each([
    ["let another session's read pass a long read", 'exists: /jobs', false],
    ["don't let a txn pass a long read", 'set: /jobs', true],
  ])('%s', (_, step, waits) => {
    const [first = NaN] = delaysOf(
      16,
      lister(1),
      `other: { servers: [zk1], does: [{ at: 4005ms, ${step} }] }`,
    );
    expect(first > 45).toBe(waits);
  });
});

describe('an overload', () => {
  const listing = (limit: number): string => `ensemble: { servers: 3, globalOutstandingLimit: ${limit} }
cpu: { cores: 0.05 }
znodes: { /members: '' }
clients:
  members: { servers: [zk3], does: [{ every: 10ms, from: 1s, times: 300, create: '/members/{n}' }] }
  herd: { count: 4, servers: [zk1], does: [{ backToBack: 100, from: 5s, until: 6s, children: /members }] }
  reader: { servers: [zk1], does: [{ at: 5900ms, get: /members }] }
duration: 8s
expect: [{ latency: reads, client: reader, atMost: 400ms }]
`;

  it('is reported with its server, its work and its clients', () => {
    expect(overloadText(explained(listing(1000)).overloads)).toEqual([
      expect.stringMatching(
        /^zk1 was saturated from 5\.0 s to 6\.\d s, and sent [\d,]+ lists of 300 children\. Most of the load was [\d,]+ open getChildren requests .*Work waited up to/,
      ),
    ]);
  });

  it.each([
    [500, 'zk2 was saturated too.'],
    [3000, 'zk2 was saturated at other times.'],
  ])('of another server from %i ms is told apart by its time', (fromMs, sentence) => {
    const rest = { ms: 1000, peakCores: 1, longestWaitMs: 5, work: undefined, lateConnections: 0 };
    const [text] = overloadText([
      { server: 'zk1', fromMs: 0, toMs: 1000, ...rest },
      { server: 'zk2', fromMs, toMs: fromMs + 1000, ...rest },
    ]);
    expect(text).toContain(sentence);
  });

  it('is the reason of a slow answer, and more cores are tried', () => {
    const result = explained(listing(1000));
    const chain = result.expectations[0]?.chain;
    const phases = chain?.wait && waitSentences(chain.wait);
    expect(phases?.join()).toMatch(/zk1's CPU was busy: it sent [\d,]+ lists of 300 children in 0\.\d s/);
    expect(chain?.remedies.find(({ text }) => text === '--vary cpu.cores=0.2')?.tried.failed).toBe(0);
  });

  it('of writes is not blamed on the ticks of the leader', () => {
    const { expectations } = explained(`${THREE}cpu: { cores: 0.02 }
clients:
  a: { count: 10, servers: [zk1, zk2], does: [{ every: 15ms, from: 4s, until: 6s, set: /a, size: 1KiB }] }
  r: { servers: [zk1], does: [{ every: 200ms, from: 3s, get: /a }] }
duration: 12s
expect: [{ latency: writes, from: 4s, atMost: 200ms }]`);
    const reasons = expectations[0]?.chain?.wait?.parts.map(({ why }) => why);
    expect(reasons).toContain('cores');
    expect(reasons).not.toContain('followersSilent');
  });

  it('stays with the clients that cause it, if globalOutstandingLimit is low', () => {
    const isReaderFast = (limit: number) => runSimulation(planOf(listing(limit)), '1').expectations[0]?.met;
    expect([isReaderFast(20), isReaderFast(1000)]).toEqual([true, false]);
  });

  it('is not reported for a light load', () => {
    expect(
      runSimulation(
        planOf(listing(1000).replace('cores: 0.05', 'cores: 4').replace('backToBack: 100', 'every: 50ms')),
        '1',
      ).overloads ?? [],
    ).toEqual([]);
  });
});

describe('a storm', () => {
  const lists = Array.from({ length: 16 }, () => '{ children: /members }').join(', ');
  const storm = (session: string, more = ''): string => `ensemble: { servers: 3, tickTime: 500ms }
cpu: { cores: 0.02 }
znodes: { /members: '' }
clients:
  members: { servers: [zk3], does: [{ every: 15ms, from: 3s, times: 400, create: '/members/{n}' }] }
  app: { count: 70, servers: [zk1], session: ${session}, does: [{ everySession: true, multiRead: [${lists}] }${more}] }
timeline: [{ at: 10s, isolate: app, for: 3s }]
duration: 25s`;

  it('feeds itself if it outlasts its fault, and does not begin without it', () => {
    const { overloads } = explained(storm('2s'));
    expect(overloads).toContainEqual(expect.objectContaining({ server: 'zk1', feedsItself: true }));
    expect(overloadText(overloads)[1]).toMatch(/^The storm feeds itself\./);
  });

  it('is not named if the clients ask too much even without the fault', () => {
    const { overloads = [] } = explained(storm('2s', `, { every: 1s, from: 9s, multiRead: [${lists}] }`));
    expect(overloads.filter(({ toMs }) => toMs === undefined)).toEqual([
      expect.not.objectContaining({ feedsItself: true }),
    ]);
  });

  it('is not named if it ends', () => {
    const { overloads = [] } = explained(storm('10s', `, { at: 14s, multiRead: [${lists}] }`));
    expect(overloads).not.toEqual([]);
    expect(overloads.filter(({ toMs, feedsItself }) => toMs === undefined || feedsItself)).toEqual([]);
  });
});

describe('what was stored before servers had cores', () => {
  it('opens with unlimited ones if Zabsim has written it', () => {
    expect(planOf(`${READERS}generated: true`).cpu).toBeUndefined();
    expect(planOf(`${READERS}generated: true\ncpu: { cores: 2 }`).cpu).toEqual({ cores: 2, speed: 1 });
  });

  it('still fits its scenario, whose hash changes only with other cores', () => {
    const hashWith = (line: string): string => scenarioHash(planOf(READERS + line));
    expect(hashWith('')).toBe(hashWith('cpu: unlimited'));
    expect(hashWith('')).not.toBe(hashWith('cpu: { cores: 2 }'));
  });
});
