import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { WakeTimer } from '../../../protocol/client/wake-timer.ts';
import { RecordingHost } from '../../support/protocol/recording-host.ts';

function timerAtZero() {
  const host = new RecordingHost();
  const timer = new WakeTimer(host);
  const woken: number[] = [];
  const process = {
    onTimer: () => {
      if (timer.onRing()) woken.push(host.elapsedMs);
    },
  };
  return { host, timer, woken, process };
}

describe('WakeTimer', () => {
  it('does not set the host’s timer again when the time moves later', () => {
    const { host, timer, woken, process } = timerAtZero();
    for (let at = 1; at <= 50; at++) timer.wakeAt(1000 + at);
    host.advance(2000, process);
    expect(host.take()).toEqual([
      { kind: 'setTimer', timer: 'SendThread', delayMs: 1001 },
      { kind: 'setTimer', timer: 'SendThread', delayMs: 49 },
    ]);
    expect(woken).toEqual([1050]);
  });

  it('does not wake the client after it was cancelled', () => {
    const { host, timer, woken, process } = timerAtZero();
    timer.wakeAt(10);
    timer.cancel();
    host.advance(100, process);
    expect(woken).toEqual([]);
    expect(host.timers.size).toBe(0);
  });

  it('wakes the client exactly at the last time that was set', async () => {
    const moves = fc.array(fc.record({ afterMs: fc.nat(50), inMs: fc.integer({ min: 1, max: 200 }) }), {
      minLength: 1,
    });
    await fc.assert(
      fc.property(moves, (steps) => {
        const { host, timer, woken, process } = timerAtZero();
        const expected: number[] = [];
        let due: number | undefined;
        for (const { afterMs, inMs } of steps) {
          if (due !== undefined && due <= host.elapsedMs + afterMs) expected.push(due);
          host.advance(afterMs, process);
          due = host.elapsedMs + inMs;
          timer.wakeAt(due);
        }
        if (due !== undefined) expected.push(due);
        host.advance(1000, process);
        expect(woken).toEqual(expected);
      }),
    );
  });
});
