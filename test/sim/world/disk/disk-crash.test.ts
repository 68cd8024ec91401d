import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EMPTY_DISK } from '../../../../protocol/storage/durable-state.ts';
import { readHistory } from '../../../../protocol/storage/history.ts';
import type { Loss } from '../../../../sim/model/plan/fault-plan.ts';
import { toMs } from '../../../../sim/kernel/time.ts';
import { DiskWorld, snapshot, txn, zxid } from '../../../support/sim/worlds.ts';

describe('a crash', () => {
  it('cancels the callbacks of operations in progress', () => {
    const world = new DiskWorld();
    world.append(1);
    world.disk.flushLog();
    world.disk.writeEpoch('currentEpoch', 1);
    world.disk.writeSnapshot(snapshot(1), true);
    world.disk.writeSnapshot(snapshot(2), false);
    world.run(5);
    world.disk.crash('none');
    world.runAll();
    expect(world.notes).toEqual([]);
    expect(world.disk.durableState()).toEqual({ ...EMPTY_DISK, logs: [{ records: [txn(1)] }] });
  });

  it('keeps every written record with `none`, and only the flushed records with `all`', () => {
    const crash = (lose: 'none' | 'all'): unknown => {
      const world = new DiskWorld();
      world.fill([1, 2]);
      world.append(3, 4);
      world.disk.rollLog();
      world.append(5);
      world.disk.flushLog();
      return [world.disk.crash(lose), world.logs];
    };
    expect(crash('none')).toEqual([{ lost: 0, durableZxid: 5 }, [[1, 2, 3, 4], [5]]]);
    expect(crash('all')).toEqual([{ lost: 3, durableZxid: 2 }, [[1, 2]]]);
  });

  it.each([
    ['none', 0, [1, 2, 3]],
    ['all', 0, [1]],
    ['all', 30_000, [1, 2, 3]],
  ] as const)('with forceSync=no and `%s`, %i ms after the last flush, leaves %j', (lose, afterMs, left) => {
    const world = new DiskWorld('test', { forceSync: false });
    world.fill([1]);
    world.run(31_000);
    world.append(2, 3);
    world.disk.flushLog();
    world.run(31_001 + afterMs);
    expect(world.notes).toHaveLength(1);
    world.disk.crash(lose);
    expect(world.logs).toEqual([left]);
  });

  /**
   * Crashes with many seeds after writing 1 2 3 4 to one log file and 5 6 to the next, with only 1 and 2 flushed.
   * Returns the surviving files, where `/` is half a record, and the last record that a restart recovers.
   */
  const leftBy = (lose: Loss): ReadonlyMap<string, number> => {
    const found = new Map<string, number>();
    for (let seed = 0; seed < 200; seed++) {
      const world = new DiskWorld(String(seed));
      world.disk.writeSnapshot(snapshot(0), true);
      world.fill([1, 2]);
      world.append(3, 4);
      world.disk.rollLog();
      world.append(5, 6);
      const { lost, durableZxid } = world.disk.crash(lose);
      expect(lost).toBe(6 - world.logs.flat().length);
      const files = world.disk.durableState().logs.map((log) => {
        const zxids = log.records.map((record) => record.zxid).join('');
        return log.isTorn === true ? `${zxids}/` : zxids;
      });
      found.set(files.join(' '), durableZxid);
    }
    return found;
  };

  it('keeps a random prefix of each file with `some`, so records can be missing before those of a later file', () => {
    const whole = [...leftBy('some')].filter(([files]) => !files.includes('/'));
    expect(new Map(whole)).toEqual(
      new Map([
        ['12', 2],
        ['12 5', 2],
        ['12 56', 2],
        ['123', 3],
        ['123 5', 3],
        ['123 56', 3],
        ['1234', 4],
        ['1234 5', 5],
        ['1234 56', 6],
      ]),
    );
  });

  it('sometimes leaves half of the first lost record with `some`', () => {
    const torn = [...leftBy('some').keys()].filter((files) => files.includes('/'));
    expect(torn).toEqual(expect.arrayContaining(['12/', '123/ 56', '1234 5/']));
    expect(torn.some((files) => files.includes('4/') || files.includes('6/'))).toBe(false);
  });

  it('keeps a random prefix of the whole log and half of the next record with `torn`', () => {
    expect(leftBy('torn')).toEqual(
      new Map([
        ['12/', 2],
        ['123/', 3],
        ['1234 /', 4],
        ['1234 5/', 5],
      ]),
    );
  });

  it('can leave a file without a whole record, which is deleted when the next file is created', () => {
    const world = new DiskWorld();
    world.append(1);
    world.disk.crash('torn');
    expect(world.disk.durableState().logs).toEqual([{ records: [], isTorn: true }]);
    world.fill([1]);
    expect(world.disk.durableState().logs).toEqual([{ records: [txn(1)] }]);
  });

  it('completes a rename in progress at random with `some`, and never with `none` or `all`', () => {
    const epochAfter = (seed: number, lose: Loss): number | undefined => {
      const world = new DiskWorld(String(seed));
      world.disk.writeEpoch('currentEpoch', 1);
      world.run(10);
      world.disk.writeEpoch('currentEpoch', 2);
      world.disk.writeEpoch('acceptedEpoch', 2);
      world.run(15);
      world.disk.crash(lose);
      expect(world.disk.durableState().acceptedEpoch).toBeUndefined();
      return world.disk.durableState().currentEpoch;
    };
    const seeds = Array.from({ length: 30 }, (_, i) => i);
    expect(new Set(seeds.map((seed) => epochAfter(seed, 'some')))).toEqual(new Set([1, 2]));
    expect([epochAfter(1, 'none'), epochAfter(1, 'all')]).toEqual([1, 1]);
  });

  it('destroys a snapshot without fsync with `all`, and at random with `some`, until it is written back', () => {
    const after = (seed: number, lose: Loss, ms: number): number[] => {
      const world = new DiskWorld(String(seed));
      world.disk.writeSnapshot(snapshot(7), false);
      world.run(ms);
      world.disk.crash(lose);
      return world.snapshots;
    };
    const seeds = Array.from({ length: 30 }, (_, i) => i);
    expect(after(1, 'none', 20)).toEqual([7]);
    expect(after(1, 'all', 20)).toEqual([]);
    expect(new Set(seeds.map((seed) => after(seed, 'some', 20).length))).toEqual(new Set([0, 1]));
    expect(after(1, 'all', 30_010)).toEqual([7]);
  });

  it('that destroys a snapshot leaves an older durable one of the same name', () => {
    const world = new DiskWorld();
    world.disk.writeSnapshot(snapshot(7, 1), true);
    world.run(50);
    world.disk.writeSnapshot(snapshot(7, 2), false);
    world.disk.writeSnapshot(snapshot(7, 3), false);
    world.run(100);
    world.disk.crash('all');
    expect(world.disk.durableState().snapshots).toEqual([snapshot(7, 1)]);
  });

  it('makes durable what survives, and lets the next append create a new file', () => {
    const world = new DiskWorld();
    world.append(1);
    world.disk.crash('none');
    world.append(2);
    world.disk.crash('all');
    expect(world.logs).toEqual([[1]]);
    world.append(3);
    world.disk.flushLog();
    world.runAll();
    expect(world.logs).toEqual([[1], [3]]);
  });

  it('leaves the snapshots that were not deleted, oldest first', () => {
    const world = new DiskWorld();
    for (const n of [9, 3, 5]) world.disk.writeSnapshot(snapshot(n), true);
    world.runAll();
    expect(world.snapshots).toEqual([3, 5, 9]);
    world.disk.deleteSnapshot(zxid(5));
    world.disk.crash('some');
    expect(world.snapshots).toEqual([3, 9]);
  });

  it('never loses a flushed record that a restart would recover', async () => {
    const action = fc.constantFrom('append', 'append', 'append', 'flush', 'roll', 'run', 'truncate');
    await fc.assert(
      fc.property(
        fc.array(action, { maxLength: 60, size: 'max' }),
        fc.constantFrom<Loss>('none', 'some', 'torn', 'all'),
        fc.nat(25),
        (actions, lose, laterMs) => {
          const world = new DiskWorld('property');
          world.disk.writeSnapshot(snapshot(0), true);
          world.runAll();
          let written: number[] = [];
          let flushed = 0;
          let next = 1;
          for (const what of actions) {
            if (what === 'append') {
              written.push(next);
              world.append(next++);
            } else if (what === 'flush') world.disk.flushLog();
            else if (what === 'roll') world.disk.rollLog();
            else if (what === 'run') world.run(toMs(world.queue.now) + 7);
            else {
              const at = written[Math.floor(written.length / 2)] ?? 0;
              world.disk.truncateLog(zxid(at));
              world.runAll();
              written = written.filter((n) => n <= at);
              flushed = written.length;
              next = (written.at(-1) ?? 0) + 1;
            }
            const last = world.recorder.records.at(-1)?.event;
            if (last?.type === 'logFlushed') flushed = Math.max(flushed, written.indexOf(last.zxid) + 1);
          }
          world.run(toMs(world.queue.now) + laterMs);
          const { lost, durableZxid } = world.disk.crash(lose);
          expect(lost).toBe(written.length - world.logs.flat().length);
          const history = readHistory([snapshot(0)], world.disk.durableState().logs);
          if ('refusal' in history) throw new TypeError(history.refusal);
          const log = history.txns.map((one) => one.zxid);
          expect(log).toEqual(written.slice(0, log.length));
          expect(log.length).toBeGreaterThanOrEqual(flushed);
          expect(durableZxid).toBe(history.lastZxid);
        },
      ),
      { examples: [[['append', 'roll', 'append'], 'some', 5]] },
    );
  });
});
