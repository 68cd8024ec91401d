import { describe, expect, it } from 'vitest';
import { counterpartOf, entryAt, labelOf, withDefect } from '../../../../reports/page/model/compared-runs.ts';
import { defined } from '../../../../protocol/assert.ts';
import { Engine } from '../../../../reports/page/engine/engine.ts';
import { defectNames } from '../../../../scenarios/format/library.ts';
import { examinedRun, recordedRun, request } from '../../../support/reports/recorded-run.ts';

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
    expect(counterpartOf({ request: run })).toEqual(request('first', { faults: ['{ at: 1s, pause: zk1 }'] }));
  });
});

describe('a known defect', () => {
  const defect = request('ZOOKEEPER-2845', { release: 'ZOOKEEPER-2845' });

  it('is shown with the defect, unless the reader has chosen a release', () => {
    expect(withDefect(request('ZOOKEEPER-2845'))).toEqual(defect);
    expect(withDefect({ ...defect, release: '3.4.10' }).release).toBe('3.4.10');
    expect(withDefect(request('first'))).toEqual(request('first'));
  });

  it('is shown with the defect whatever its name is, also with its folder', () => {
    const names = defectNames();
    expect(names.map((name) => withDefect(request(name)).release)).toEqual(names);
    expect(withDefect(request('history/ZABSIM-1')).release).toBe('ZABSIM-1');
  });

  it('that only real servers show is named as such', () => {
    expect(() => new Engine().run(withDefect(request('ZABSIM-31')))).toThrow(
      'Only real servers show ZABSIM-31',
    );
  });

  it('and its repaired version are compared with each other', () => {
    const repaired = counterpartOf(recordedRun(defect));
    expect(repaired).toEqual({ ...defect, release: 'repaired' });
    expect(repaired && counterpartOf(recordedRun(repaired))).toEqual(defect);
    expect([defect, repaired ?? defect].map((one) => labelOf(recordedRun(one)))).toEqual([
      'with the defect',
      'repaired',
    ]);
  });
});

describe('a run without added faults', () => {
  it('is compared with its release without the defect that has broken a promise', async () => {
    const run = request('ZABSIM-1', { release: '3.9.4' });
    const counterpart = defined(counterpartOf(await examinedRun(run)), 'a counterpart');
    expect(counterpart).toEqual({ ...run, release: '3.9.4,-ZABSIM-1' });
    expect(labelOf(recordedRun(counterpart))).toBe('without ZABSIM-1');
  });

  it('has nothing to be compared with otherwise', () => {
    expect(counterpartOf(recordedRun(request('first')))).toBeUndefined();
  });
});
