import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { microsText, momentText, roundestBetween } from '../../../../reports/page/model/round-time.ts';
import { clockTime, compactTime } from '../../../../reports/page/model/time-scale.ts';
import { Viewport } from '../../../../reports/page/timeline/viewport.ts';
import { micros } from '../../../../sim/kernel/time.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

const run = recordedRun(request('first'));
const compact = compactTime(run);
const time = fc.integer({ min: 0, max: run.end });

describe('compact time', () => {
  it('keeps the order of events', async () => {
    await fc.assert(
      fc.property(time, time, (one, other) => {
        expect(Math.sign(compact.positionOf(one) - compact.positionOf(other))).toBe(Math.sign(one - other));
      }),
    );
  });

  it('leads back from each position to its moment', async () => {
    await fc.assert(
      fc.property(time, (at) => {
        expect(compact.timeAt(compact.positionOf(at))).toBeCloseTo(at, 0);
      }),
    );
  });

  it('gives an election more room than a minute of broadcast', () => {
    const widthOf = (from: number, to: number): number => compact.positionOf(to) - compact.positionOf(from);
    expect(widthOf(8_000_000, 8_700_000)).toBeGreaterThan(widthOf(3_000_000, 8_000_000));
  });

  it('leaves room for the beginning of an election that never ends', () => {
    const defect = 'ZOOKEEPER-1419';
    const endless = recordedRun(request(defect, { release: defect }));
    const scale = compactTime(endless);
    expect(endless.end).toBeGreaterThan(12_000_000);
    expect(scale.positionOf(1_000_000)).toBeGreaterThan(scale.length / 6);
  });
});

describe('the visible part of a run', () => {
  const opened = (): Viewport => {
    const view = new Viewport(clockTime(1000));
    view.left = 100;
    view.right = 300;
    return view;
  };

  it('keeps the moment under the pointer when it is zoomed', () => {
    const view = opened();
    const before = view.timeAt(150);
    view.zoom(0.3, 150);
    expect(view.timeAt(150)).toBeCloseTo(before);
    expect(view.showsAll).toBe(false);
  });

  it('never leaves the run', () => {
    const view = opened();
    view.zoom(0.5, 200);
    view.pan(1e6);
    expect(view.times).toEqual([500, 1000]);
    view.pan(-1e6);
    expect(view.times).toEqual([0, 500]);
    view.zoom(100, 200);
    expect(view.showsAll).toBe(true);
  });

  it('moves to a moment that is outside of it', () => {
    const view = opened();
    view.show(0, 100);
    view.reveal(700);
    const [from, to] = view.times;
    expect(from).toBeLessThan(700);
    expect(to).toBeGreaterThan(700);
  });

  it('stays the same with another scale', () => {
    const view = new Viewport(compact);
    view.show(8_000_000, 9_000_000);
    view.scale = clockTime(run.end);
    expect(view.times.map(Math.round)).toEqual([8_000_000, 9_000_000]);
  });
});

describe('a time as text', () => {
  it('has milliseconds, and microseconds only in a close-up', () => {
    expect(momentText(run, micros(6_914_019))).toBe('6.914 s');
    expect(momentText(run, micros(6_914_019), [6_000_000, 7_000_000])).toBe('6.914 s');
    expect(momentText(run, micros(6_914_019), [6_913_000, 6_915_000])).toBe('6.914019 s');
  });

  it.each([
    [7_980_000, 8_020_000, 8_000_000],
    [8_003_100, 8_003_900, 8_003_500],
    [0, 5, 0],
  ])('is the roundest between %d and %d', (from, to, expected) => {
    expect(roundestBetween(from, to)).toBe(expected);
  });

  it.each([
    [750, '750 µs'],
    [1250, '1.25 ms'],
    [987_654, '988 ms'],
    [10_000_000, '10 s'],
  ])('has the unit that fits %d µs', (length, expected) => {
    expect(microsText(length)).toBe(expected);
  });
});
