import { describe, expect, it } from 'vitest';
import { drawDraft } from '../../../scenarios/fuzz/generator/draft.ts';
import { planOf } from '../../../scenarios/fuzz/generator/plan.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { libraryPlan } from '../../support/library-plan.ts';
import { firstDifference, TraceRecorder } from '../../support/trace-records.ts';

describe('a run that is only judged', () => {
  it.each([
    ['kept', planOf(drawDraft(PROFILE.default, '1'), '1')],
    ['broken', { ...libraryPlan('ZOOKEEPER-3911'), release: '3.6.2' }],
  ])('has the trace and the verdicts of the whole simulation: %s', (expected, plan) => {
    const [judged, whole] = [new TraceRecorder(), new TraceRecorder()];
    const { verdict, promises, events, virtualMs } = runSimulation(plan, '1', {
      sinks: [whole],
      slices: false,
    });
    expect(verdict).toBe(expected);
    expect(new JudgedRun(plan, '1', { sinks: [judged] }).runToEnd()).toEqual({ promises, events, virtualMs });
    expect(firstDifference(judged.records, whole.records)).toBeUndefined();
  });
});
