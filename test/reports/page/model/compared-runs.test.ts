import { describe, expect, it } from 'vitest';
import { counterpartOf, entryAt, labelOf, withDefect } from '../../../../reports/page/model/compared-runs.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

describe('a run with an added fault', () => {
  const entry = entryAt(8_000_123, 'crash: leader, restartAfter: 5s');
  const run = request('first', { faults: ['{ at: 1s, pause: zk1 }', entry] });

  it('has an entry of the timeline for the fault', () => {
    expect(entry).toBe('{ at: 8000.123ms, crash: leader, restartAfter: 5s }');
  });

  it('is called after the last fault', () => {
    const faults = ['{ at: 9s, pause: alice }', entry];
    expect(labelOf(recordedRun({ ...run, faults }))).toBe('the leader crashed, and restarted 5s later');
  });

  it('is compared with the run without the last fault', () => {
    expect(counterpartOf(run, false)).toEqual(request('first', { faults: ['{ at: 1s, pause: zk1 }'] }));
  });
});

describe('a known defect', () => {
  const defect = request('ZOOKEEPER-2845', { release: 'ZOOKEEPER-2845' });

  it('is shown with the defect, unless the reader has chosen a release', () => {
    expect(withDefect(request('ZOOKEEPER-2845'))).toEqual(defect);
    expect(withDefect({ ...defect, release: '3.4.10' }).release).toBe('3.4.10');
    expect(withDefect(request('first'))).toEqual(request('first'));
  });

  it('and its repaired version are compared with each other', () => {
    const repaired = counterpartOf(defect, true);
    expect(repaired).toEqual({ ...defect, release: 'default' });
    expect(repaired && counterpartOf(repaired, false)).toEqual(defect);
    expect([defect, repaired ?? defect].map((one) => labelOf({ request: one }))).toEqual([
      'with the defect',
      'repaired',
    ]);
  });
});

describe('a run without added faults', () => {
  it('is compared with the repaired release if its own has broken a promise', () => {
    const run = request('first', { release: '3.4.10' });
    expect(counterpartOf(run, true)).toEqual({ ...run, release: 'default' });
  });

  it('has nothing to be compared with otherwise', () => {
    expect(counterpartOf(request('first'), false)).toBeUndefined();
  });
});
