import { describe, expect, it } from 'vitest';
import { observersText } from '../../../reports/text/observers-text.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const run = (fault: string): RunResult =>
  runSimulation(
    planOf(`name: storm
description: An observer that reaches all voters.
ensemble: { servers: [zk1, zk2, zk3, zk4, zk5, { name: obs, role: observer }] }
timeline: [{ at: 20s, ${fault} }]
duration: 35s`),
    '1',
  );

describe('a storm of votes', () => {
  it('is named if the observer is a round ahead of voters that cannot reach each other', () => {
    const result = run('partition: [[zk1], [zk2], [zk3], [zk4], [zk5]], for: 13s');
    expect(result.verdict).toBe('kept');
    expect(result.voteStorm?.fromMs).toBeGreaterThan(30_000);
    expect(result.voteStorm?.toMs).toBeGreaterThan(33_000);
    expect(observersText(result)[0]).toMatch(/^A storm of votes: obs was an election round ahead/);
  });

  it('is no part of a usual election', () => {
    expect(run('crash: leader').voteStorm).toBeUndefined();
  });
});
