import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { runOne } from '../../../scenarios/fuzz/run-one.ts';
import { allFaults } from '../../../sim/model/plan/plan.ts';
import { SOURCES } from './draw.ts';

const tool = (...words: readonly string[]) =>
  spawnSync(process.execPath, ['test/tools/main.ts', ...words], { encoding: 'utf8' });

describe('drawn scenario files', () => {
  const plans = Array.from({ length: 150 }, (_, seed) => SOURCES.files(seed).plan);

  it("are valid, and go far beyond the fuzzer's ranges", () => {
    const faults = plans.flatMap((plan) => allFaults(plan).map(({ text }) => text));
    expect(Math.max(...plans.map(({ durationMs }) => durationMs))).toBeGreaterThan(20 * 60_000);
    expect(faults).toContainEqual(expect.stringMatching(/^slowCpu.*stage: \d{4,}ms/));
    expect(faults).toContainEqual(expect.stringMatching(/^slowDisk.*fsync: \d{4,}ms/));
    expect(new Set(plans.map(({ ensemble }) => ensemble.tickTime)).size).toBeGreaterThan(10);
  });

  it('keep every promise and every step rule', () => {
    const short = [...plans.entries()].filter(([, { durationMs }]) => durationMs < 30_000);
    expect(short.length).toBeGreaterThan(15);
    for (const [seed, plan] of short) {
      expect(plan.steps).toBe('judged');
      expect(runOne(0, String(seed), plan)).toMatchObject({ kind: 'kept', broken: [] });
    }
  });
});

describe('the search for false alarms', () => {
  it('counts its runs', () => {
    expect(tool('random', '1..3', '1')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^✔ 3 runs, .*: 0 alarms, 0 not judged\.\n$/) as string,
    });
  });

  it('refuses seeds that are no range', () => {
    expect(tool('files', '9..1').status).toBe(2);
  });
});
