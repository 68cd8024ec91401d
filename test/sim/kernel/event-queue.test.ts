import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AssertionFailure } from '../../../protocol/assert.ts';
import { EventQueue, type Scheduled } from '../../../sim/kernel/event-queue.ts';
import { micros } from '../../../sim/kernel/time.ts';

const drain = (queue: EventQueue): void => {
  while (queue.runNext());
};

describe('the event queue', () => {
  it('runs entries of the same time in the order in which they were scheduled', () => {
    const queue = new EventQueue();
    const ran: string[] = [];
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f']) queue.schedule(micros(5), () => ran.push(name));
    drain(queue);
    expect(ran.join('')).toBe('abcdef');
  });

  it('knows how long it is until an entry that is neither cancelled nor left aside', async () => {
    const entries = fc.array(fc.tuple(fc.nat(50), fc.constantFrom('counts', 'aside', 'cancelled')), {
      size: 'medium',
    });
    await fc.assert(
      fc.property(entries, (planned) => {
        const queue = new EventQueue();
        const all = planned.map(([at]) => queue.schedule(micros(at), () => undefined));
        const those = (kind: string): Scheduled[] => all.filter((_, index) => planned[index]?.[1] === kind);
        for (const entry of those('cancelled')) queue.cancel(entry);
        expect(queue.quietTime(those('aside'))).toBe(Math.min(...those('counts').map(({ at }) => at)));
      }),
      { seed: 1 },
    );
  });

  it('makes work fast without letting it overtake work that is owed already, and leaves timers alone', () => {
    const queue = new EventQueue();
    const ran: string[] = [];
    const note = (name: string) => (): void => void ran.push(`${name} at ${queue.now}`);
    queue.scheduleWork('disk', { from: 1, to: 1 }, micros(100), note('old'));
    queue.hurry(micros(5));
    queue.scheduleWork('disk', { from: 1, to: 1 }, micros(900), note('new'));
    queue.schedule(micros(900), () =>
      queue.scheduleWork('thread', { from: 1, to: 1 }, micros(2000), note('later')),
    );
    drain(queue);
    expect(ran).toEqual(['old at 100', 'new at 105', 'later at 905']);
  });

  it('sets its clock to the time of each entry and counts the entries', () => {
    const queue = new EventQueue();
    const seen: number[] = [];
    queue.schedule(micros(7), () => seen.push(queue.now));
    queue.schedule(micros(3), () => queue.schedule(queue.now, () => seen.push(queue.now)));
    drain(queue);
    expect({ seen, now: queue.now, processed: queue.processed, size: queue.size }).toEqual({
      seen: [3, 7],
      now: 7,
      processed: 3,
      size: 0,
    });
  });

  it('skips cancelled entries when it says when the next one runs', () => {
    const queue = new EventQueue();
    const first = queue.schedule(micros(1), () => undefined);
    queue.schedule(micros(2), () => undefined);
    queue.cancel(first);
    expect(queue.nextAt).toBe(2);
    drain(queue);
    expect(queue.nextAt).toBeUndefined();
  });

  it('refuses to schedule in the past', () => {
    const queue = new EventQueue();
    queue.schedule(micros(10), () => undefined);
    drain(queue);
    expect(() => queue.schedule(micros(9), () => undefined)).toThrow(AssertionFailure);
    expect(() => queue.schedule(micros(NaN), () => undefined)).toThrow(AssertionFailure);
  });

  it('ignores the cancellation of an entry that has run or was cancelled already', () => {
    const queue = new EventQueue();
    const scheduled = queue.schedule(micros(1), () => undefined);
    queue.schedule(micros(2), () => undefined);
    queue.runNext();
    queue.cancel(scheduled);
    queue.cancel(scheduled);
    expect(queue.size).toBe(1);
  });

  it('frees the memory of entries that are scheduled and cancelled again and again', () => {
    const queue = new EventQueue();
    queue.schedule(micros(1e12), () => undefined);
    let most = 0;
    for (let i = 0; i < 1_000_000; i++) {
      queue.cancel(queue.schedule(micros(1e9 + i), () => undefined));
      most = Math.max(most, queue.held);
    }
    expect(queue.size).toBe(1);
    expect(most).toBeLessThan(200);
  });

  it('behaves like a sorted list for any sequence of scheduling, cancelling and running', async () => {
    const action = fc.oneof(
      { weight: 5, arbitrary: fc.record({ do: fc.constant('schedule' as const), n: fc.nat(20) }) },
      { weight: 3, arbitrary: fc.record({ do: fc.constant('cancel' as const), n: fc.nat(1000) }) },
      { weight: 2, arbitrary: fc.record({ do: fc.constant('run' as const), n: fc.constant(0) }) },
    );
    await fc.assert(
      fc.property(fc.array(action, { maxLength: 400, size: 'max' }), (actions) => {
        const queue = new EventQueue();
        let model: { at: number; id: number; scheduled: Scheduled }[] = [];
        const ran: number[] = [];
        const expected: number[] = [];
        let ids = 0;
        const runOne = (): void => {
          model.sort((a, b) => a.at - b.at || a.id - b.id);
          const next = model.shift();
          if (next !== undefined) expected.push(next.id);
          expect(queue.runNext()).toBe(next !== undefined);
        };
        for (const { do: what, n } of actions) {
          if (what === 'schedule') {
            const id = ids++;
            const at = micros(queue.now + n);
            model.push({ at, id, scheduled: queue.schedule(at, () => ran.push(id)) });
          } else if (what === 'cancel') {
            const victim = model[n % Math.max(1, model.length)];
            if (victim !== undefined) queue.cancel(victim.scheduled);
            model = model.filter((entry) => entry !== victim);
          } else {
            runOne();
          }
          expect(queue.size).toBe(model.length);
        }
        while (model.length > 0) runOne();
        runOne();
        expect(ran).toEqual(expected);
      }),
    );
  });
});
