import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type ClientFunction, planAt, type PromiseResult, simulate } from '../../../reports/api/index.ts';
import { withEvidence } from '../../../sim/judge/harm/evidence-lines.ts';
import * as matchers from '../../../reports/api/matchers/matchers.ts';
import '../../../reports/api/vitest.ts';
import { Engine } from '../../../reports/page/engine/engine.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { repeatIn, tokenIn } from '../../support/reports/tokens.ts';
import { asTest } from '../../support/reports/end-of-test.ts';

/** The message of a failing assertion. */
function messageOf(assertion: () => void): string {
  try {
    assertion();
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  throw new Error('the assertion passed');
}

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
});
afterEach(() => rmSync(folder, { recursive: true }));
const savedFiles = (): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.yaml'));

const ISSUE = 'ZOOKEEPER-4685';
const broken = (): RunResult => simulate(ISSUE, { release: ISSUE, seed: 1 });
const kept = (): RunResult => simulate('first', { seed: 1 });

describe('a matcher that fails', () => {
  it('prints the story, the promise, and the command that repeats the run', () => {
    const message = messageOf(() => expect(broken()).toKeepEveryPromise());
    expect(message).toMatch(
      /^✘ .* ▶ +[\d.]+ s {2}zk2 ran into an error: .*\n {2}Tried +With `release: 'repaired'`, this seed keeps legal-packets\./s,
    );
    expect(message).toMatch(/\nnpx zabsim replay ZOOKEEPER-4685:1:z\S+$/);
    expect(tokenIn(message).release).toBe('ZOOKEEPER-4685');
  });

  it('prints how often a promise was checked that should be broken', () => {
    const message = messageOf(() => expect(kept()).toBreakPromise('legal-packets'));
    expect(message).toMatch(/^expected legal-packets to be broken: it was kept, in \d+ checks\n/);
  });

  it('lists the missed expectations and what was seen', () => {
    const plan = planAt('first');
    const [expectation] = plan.expectations;
    if (expectation?.kind !== 'leader') throw new Error('the first expectation is of a leader');
    const missed = { ...plan, expectations: [{ ...expectation, min: 99, max: 99 }] };
    const result = simulate(missed, { seed: 1 });
    const { pass, message } = matchers.toMeetEveryExpectation.call({ folder }, result);
    expect(pass).toBe(false);
    expect(result.expectations[0]?.seen).toBeDefined();
    expect(message()).toContain(
      `missed \`${expectation.text}\`; seen instead: ${String(result.expectations[0]?.seen)}`,
    );
    expect(savedFiles()).toHaveLength(1);
  });

  it('names a file of the project by a path that holds in another checkout', () => {
    const result = simulate(join(process.cwd(), 'scenarios/watches.yaml'), { seed: 1 });
    expect(matchers.toBreakPromise.call({}, result, 'watches').message()).toMatch(
      /npx zabsim replay scenarios.watches.yaml:1:z\S+$/,
    );
  });

  it('prints why a run is not live', () => {
    expect(messageOf(() => expect(simulate('rotten-majority', { seed: 1 })).toBeLive())).toMatch(
      /^not live: no write was answered .*\(.*\)\n {2}\S+ (DOWN|LOOKING)/,
    );
  });
});

describe('a promise', () => {
  it('is not broken after a fault has made it void', () => {
    const result = simulate('wiped-voter', { seed: 1 });
    const voided = result.promises.find((promise) => promise.voidedBy !== undefined);
    if (voided === undefined) throw new Error('nothing was voided');
    expect(result).toKeepEveryPromise();
    expect(matchers.toBreakPromise.call({}, result, voided.name).pass).toBe(false);
  });

  it('is neither kept nor broken if its outcome is unknown', () => {
    const result = kept();
    const promises = result.promises.map((promise) =>
      promise.name === 'watches' ? { ...promise, kept: false, unknown: 'too long' } : promise,
    );
    const untold = { ...result, promises };
    expect(matchers.toKeepPromise.call({}, untold, 'watches').pass).toBe(false);
    expect(matchers.toBreakPromise.call({}, untold, 'watches').pass).toBe(false);
    expect(matchers.toKeepEveryPromise.call({}, untold).pass).toBe(false);
  });

  it('must exist, and otherwise the nearest name is suggested', () => {
    expect(() => expect(kept()).toKeepPromise('livenes')).toThrow(/did you mean liveness\?/);
  });
});

it('a matcher refuses a value that is not the result of a run', () => {
  expect(() => expect('first').toKeepEveryPromise()).toThrow(/expect\(simulate\(…\)\)/);
});

it('a scenario without expectations does not meet every expectation', () => {
  const { pass } = matchers.toMeetEveryExpectation.call({}, { ...kept(), expectations: [] });
  expect(pass).toBe(false);
});

describe('a plan that does not come from a file', () => {
  const plan = { ...planAt(ISSUE), name: 'mine' };
  const failIn = (currentTestName: string, seed: number): string => {
    const result = simulate(plan, { release: ISSUE, seed });
    const test = { testPath: '/project/a.test.ts', currentTestName };
    return asTest(test, matchers.toKeepEveryPromise.call({ folder }, result).message);
  };

  it('is saved when it fails, and the printed command runs its test, which needs no file', () => {
    const message = failIn('stays whole', 5);
    const path = /saved {2}(\S+)$/m.exec(message)?.[1] ?? '';
    expect(message).toMatch(/\nZABSIM_REPEAT=test:5:z\S+ npx vitest run \S+a.test.ts -t '\^stays whole\$'$/);
    const { recorded } = planAt(path);
    expect(recorded).toMatchObject({ seed: '5', promise: 'legal-packets' });
    expect(simulate(path)).toMatchObject({
      seed: '5',
      verdict: 'broken',
      fingerprint: recorded?.fingerprint,
    });
  });

  it('replaces the file that the same test saved before, because the last failure of a property is the smallest', () => {
    for (const seed of [1, 2, 3]) failIn('stays whole', seed);
    expect(savedFiles()).toHaveLength(1);
    failIn('another', 1);
    expect(savedFiles()).toHaveLength(2);
  });

  it('has a command with the seed and the time zone that came from the environment', () => {
    vi.stubEnv('ZABSIM_SEED', 'night 7');
    vi.stubEnv('TZ', 'Asia/Tokyo');
    const message = failIn('stays whole', 5);
    vi.unstubAllEnvs();
    expect(message).toContain(" ZABSIM_SEED='night 7' TZ=Asia/Tokyo npx vitest run ");
  });

  it('is not saved if nothing fails', () => {
    expect(
      matchers.toKeepEveryPromise.call({ folder }, simulate(plan, { seed: 1, release: 'repaired' })).pass,
    ).toBe(true);
    expect(savedFiles()).toEqual([]);
  });
});

describe('a run with the code of a test', () => {
  const visit: ClientFunction = async (_zk, { enter, sleep }) => {
    enter('the section');
    await sleep('1s');
  };
  const runningTest = {
    testPath: join(process.cwd(), 'test/lock.test.ts'),
    currentTestName: 'a lock > holds (once)',
  };

  it('is saved with what the code did, for the page too, and the message says how to run the test again', async () => {
    const result = await simulate('watches', { seed: 1, clients: { alice: visit, bob: visit } });
    const message = asTest(
      runningTest,
      matchers.toKeepPromise.call({ folder }, result, 'mutual-exclusion').message,
    );
    const test = String.raw`npx vitest run test/lock.test.ts -t '^a lock (> )?holds \(once\)$'`;
    expect(message).toContain(`\n  view   npx zabsim view ${folder}`);
    expect(repeatIn(message)).toMatchObject({
      fingerprint: result.fingerprint,
      command: expect.stringContaining(test) as string,
    });
    const path = /saved {2}(\S+)$/m.exec(message)?.[1] ?? '';
    expect(planAt(path).recorded).toMatchObject({
      promise: 'mutual-exclusion',
      test: repeatIn(message).command,
    });
    const { fingerprint, promises } = simulate(path);
    expect(fingerprint).toBe(result.fingerprint);
    // Only the run with the code knows its timers.
    const withoutTimers = (promise: PromiseResult): PromiseResult =>
      promise.lines === undefined
        ? promise
        : withEvidence(
            promise,
            promise.lines.filter(({ text }) => !text.includes(' for a timer')),
          );
    expect(promises).toEqual(result.promises.map(withoutTimers));
    const request = { scenario: 'watches', text: readFileSync(path, 'utf8'), seed: '1', faults: [] };
    expect(new Engine().run(request).result?.fingerprint).toBe(fingerprint);
  });
});
