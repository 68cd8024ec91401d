import { describe, expect, it } from 'vitest';
import { faultSpans } from '../../../../reports/page/model/faults.ts';
import { lanesOf, segmentAt } from '../../../../reports/page/model/lanes.ts';
import type { RecordedRun } from '../../../../reports/page/model/recorded-run.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

const first = recordedRun(request('first'));
const SECOND = 1_000_000;

const rolesAt = (run: RecordedRun, seconds: number): readonly string[] =>
  lanesOf(run).flatMap((lane) => segmentAt(lane, seconds * SECOND)?.role ?? []);

describe('the lanes', () => {
  it('cover the whole run without a gap', () => {
    for (const { kind, segments } of lanesOf(first)) {
      if (kind === 'client') continue;
      expect(segments[0]?.from).toBe(0);
      expect(segments.at(-1)?.to).toBe(first.end);
      expect(segments.slice(1).map(({ from }) => from)).toEqual(segments.slice(0, -1).map(({ to }) => to));
    }
  });

  it('show the role of each server', () => {
    expect(rolesAt(first, 5)).toEqual(['FOLLOWING', 'FOLLOWING', 'LEADING']);
    expect(rolesAt(first, 10)).toEqual(['FOLLOWING', 'LEADING', 'DOWN']);
  });

  it("show that a follower which has stopped serving doesn't serve while it waits for its disk", () => {
    const text = `ensemble: { servers: 3 }
clients: { app: { servers: [zk2], does: [{ at: 3s, create: /a }] } }
timeline: [{ at: 2s, stallDisk: zk1 }, { at: 4s, disconnect: [zk1, zk3] }]
duration: 8s`;
    const [zk1] = lanesOf(recordedRun(request('stalled', { text })));
    expect(zk1 && segmentAt(zk1, 6 * SECOND)).toMatchObject({ role: 'FOLLOWING', phase: 'ELECTION' });
  });

  it('show the epoch of the leader', () => {
    const leaders = lanesOf(first).flatMap(({ segments }) =>
      segments.filter(({ role, phase }) => role === 'LEADING' && phase === 'BROADCAST'),
    );
    expect(leaders.map(({ epoch }) => epoch).toSorted((a, b) => a - b)).toEqual([1, 2]);
  });
});

describe('a fault on the lanes', () => {
  const struckIn = (run: RecordedRun): readonly string[] =>
    faultSpans(run, lanesOf(run)).flatMap(({ targets }) =>
      targets.map((party) => run.parties.find((each) => each.party === party)?.name ?? '?'),
    );

  it('lasts until the crashed server runs again', () => {
    const [crash] = faultSpans(first, lanesOf(first));
    const restart = first.events.find(({ at, event }) => event.type === 'started' && at > 9 * SECOND);
    expect(crash).toMatchObject({ to: restart?.at, targets: [3] });
  });

  it('targets only the smaller side of a partition', () => {
    expect(struckIn(recordedRun(request('minority-partition'))).toSorted()).toEqual([
      'mallory',
      'zk3',
      'zk5',
    ]);
  });
});
