import { describe, expect, it } from 'vitest';
import { toMs } from '../../../sim/kernel/time.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { type FullSocket, fullSocket, ONE_WAY } from '../../support/sim/full-socket.ts';
import { recordsOf, TraceRecorder } from '../../support/sim/trace-records.ts';

const ASYNC = 'servers: 3, otherLines: learner.asyncSending=true';
/** zk1 still gets the leader's packets, among them the proposals of a client of zk2. */
const HELD_ONE_WAY = '{ at: 2s, hold: [zk1, zk3], oneWay: true, for: 3500ms }';

function run(scenario: FullSocket, otherClient = '') {
  const trace = new TraceRecorder();
  const plan = planOf(fullSocket(scenario).replace('clients:', `clients:\n  ${otherClient}`));
  const result = runSimulation(plan, '1', { sinks: [trace] });
  const isMidFault = ({ at }: (typeof trace.records)[number]): boolean => toMs(at) > 3000 && toMs(at) < 5000;
  const midFault = trace.records.filter(isMidFault);
  const reads = recordsOf(midFault, 'answered').filter(({ event }) => event.body?.data !== undefined);
  const ofZk1 = (type: 'applied' | 'logFlushed'): number =>
    recordsOf(midFault, type).filter(({ party }) => party === 1).length;
  return { result, records: trace.records, reads: reads.length, ofZk1 };
}

describe('a learner whose socket to the leader is full', () => {
  it.each<[string, FullSocket]>([
    ['6 writes of 900 KiB on a held link', {}],
    ['100 writes of 16 KiB on a held link', { writes: 'times: 100, size: 16KiB' }],
    ['the last of its writes', { writes: 'times: 2, size: 900KiB' }],
    ['a paused leader', { timeline: '{ at: 2s, pause: zk3, for: 3500ms }' }],
    ['writes at an observer', { ensemble: 'servers: 3, observers: 1', server: 'zk4' }],
    ['writes in the repaired model', { release: 'repaired' }],
    [
      'writes in 3.7.0, which ignores learner.asyncSending in a zoo.cfg',
      { ensemble: ASYNC, release: '3.7.0' },
    ],
  ])('answers no reads of other clients behind %s, and breaks no promise', (_name, scenario) => {
    const { result, reads } = run(scenario);
    expect([reads, result.verdict]).toEqual([0, 'kept']);
  });

  it.each<[string, FullSocket]>([
    ['learner.asyncSending', { ensemble: ASYNC }],
    ['many small writes, which fit into the buffers', { writes: 'times: 300, size: 100B' }],
  ])('keeps answering reads with %s', (_name, scenario) => {
    const { result, reads } = run(scenario);
    expect([reads, result.readOutages]).toEqual([8, []]);
  });

  it('has an outage of reads from the write that blocks until the leader reads again', () => {
    const outages = run({}).result.readOutages.filter(({ clients }) => clients.includes('reader'));
    const tenths = outages.map((one) => [one.fromMs, one.toMs ?? Infinity].map((ms) => Math.round(ms / 100)));
    expect(tenths).toEqual([[21, 55]]);
  });

  it('answers a read only after the writes before it have left over a slow link', () => {
    const { records } = run({ timeline: '{ at: 2s, link: [zk1, zk3], bandwidth: 2MiB/s }' });
    const reads = recordsOf(records, 'answered').filter(({ event }) => event.body?.data !== undefined);
    // The six writes need 2.6 s.
    expect(reads.map(({ at }) => toMs(at)).find((ms) => ms > 2200)).toBeCloseTo(4800, -3);
  });

  const BUSY = 'other: { servers: [zk2], does: [{ every: 100ms, from: 1s, until: 6s, set: /config }] }';

  it('takes no commits once it has to answer a ping', () => {
    expect(run({ timeline: HELD_ONE_WAY }, BUSY).ofZk1('applied')).toBe(0);
  });

  it('applies commits with learner.asyncSending, but stops logging, because its ACKs still block', () => {
    const { ofZk1 } = run({ timeline: HELD_ONE_WAY, ensemble: ASYNC }, BUSY);
    expect([ofZk1('applied'), ofZk1('logFlushed')]).toEqual([20, 0]);
  });

  it('leaves a silent leader after syncLimit, and never forwards the writes that waited', () => {
    const { result, records } = run({ timeline: '{ at: 2s, hold: [zk1, zk3], for: 8s }' });
    const [left] = recordsOf(records, 'stoppedServing');
    const forwarded = recordsOf(records, 'proposed').filter(({ event }) => event.txn.body.type === 'setData');
    expect(left).toMatchObject({ party: 1, event: { reason: 'the leader is silent' } });
    expect([forwarded, result.verdict]).toEqual([[], 'kept']);
  });

  it.each<[string, FullSocket, boolean]>([
    ['3.9.7', {}, true],
    ['3.9.7 with learner.asyncSending', { ensemble: ASYNC }, false],
    ['the repaired model', { release: 'repaired' }, false],
  ])(
    'and that is dropped while it answers a ping meets ZOOKEEPER-4074 only without a remedy: %s',
    (_, more, isMet) => {
      const { result } = run({ timeline: ONE_WAY, ...more });
      expect([JSON.stringify(result).includes('ZOOKEEPER-4074'), result.verdict]).toEqual([isMet, 'kept']);
    },
  );
});
