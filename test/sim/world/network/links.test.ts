import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AssertionFailure } from '../../../../protocol/assert.ts';
import { connectionId } from '../../../../protocol/ids.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import type { NetworkPlan } from '../../../../sim/model/plan/environment-plan.ts';
import { commit, NetworkWorld, QUIET_NETWORK } from '../../../support/sim/worlds.ts';

const ROUGH: NetworkPlan = {
  ...QUIET_NETWORK,
  latency: { kind: 'logNormal', medianMs: 2, sigma: 1 },
  pairOffset: { kind: 'uniform', minMs: 0, maxMs: 5 },
  loss: 0.1,
};

describe('a lossy link', () => {
  it('delivers everything in order, but some packets 200 ms late or more', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).change({ loss: 0.2 });
    for (let n = 0; n < 100; n++) {
      world.run(10_000 + n * 10_000);
      world.send(1, connection, n);
    }
    world.runAll();
    expect(world.endpoint(2).got).toEqual(Array.from({ length: 100 }, (_, i) => i));
    const delays = world.endpoint(2).notes.map((note) => (Number(note.split(' ')[0]) - 1) % 10_000);
    for (const delay of delays) expect([0, 200, 600, 1400, 3000, 6200]).toContain(delay);
    const late = delays.filter((delay) => delay > 0).length;
    expect(late).toBeGreaterThan(8);
    expect(late).toBeLessThan(35);
  });

  it('that loses everything breaks a connection on which something is sent', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    const token = world.network.link(1, 2).change({ loss: 1 });
    world.send(1, connection, 1);
    world.run(1_000_000);
    expect(world.endpoint(1).notes).toEqual(['924701 closed 1']);
    token();
    // The reset was lost too, so the other end only notices when it sends something.
    expect(world.endpoint(2).notes).toEqual([]);
    world.send(2, world.endpoint(2).accepted, 2);
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['1000002 closed -1']);
    expect(world.endpoint(1).got).toEqual([]);
  });
});

describe('a cut link', () => {
  it('delivers nothing until it is mended, and then everything in order with the next retransmission', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).cut();
    world.send(1, connection, 1);
    world.run(1000);
    world.send(1, connection, 2);
    world.run(1400);
    expect(world.network.link(1, 2).inFlight).toBe(2);
    world.network.link(1, 2).mend();
    world.run(1450);
    world.send(1, connection, 3);
    world.runAll();
    // The packet is sent at 100 ms, and again 200, 600, 1400 … ms later.
    expect(world.endpoint(2).notes).toEqual(['1501 packet 1', '1501 packet 2', '1501 packet 3']);
    expect(world.endpoint(1).notes).toEqual([]);
  });

  it('loses what is in flight when it is cut', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.send(1, connection, 1);
    world.run(100.5);
    world.network.link(1, 2).cut();
    world.run(150);
    world.network.link(1, 2).mend();
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['301 packet 1']);
  });

  it('is cut in one direction only', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).cut();
    world.send(1, connection, 1);
    world.send(2, world.endpoint(2).accepted, 2);
    world.run(1000);
    expect(world.endpoint(1).got).toEqual([2]);
    expect(world.endpoint(2).got).toEqual([]);
  });

  it('stays cut until every cut is mended', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).cut();
    world.network.link(1, 2).cut();
    world.network.link(1, 2).mend();
    world.send(1, connection, 1);
    world.run(1000);
    expect(world.endpoint(2).got).toEqual([]);
    world.network.link(1, 2).mend();
    world.runAll();
    expect(world.endpoint(2).got).toEqual([1]);
    expect(() => world.network.link(1, 2).mend()).toThrow(AssertionFailure);
  });

  it('hides that a process has died', () => {
    const world = new NetworkWorld();
    world.open(1, 2);
    world.network.link(2, 1).cut();
    world.network.down(world.endpoint(2), false);
    world.run(60_000);
    expect(world.endpoint(1).notes).toEqual([]);
    world.network.link(2, 1).mend();
    world.runAll();
    expect(world.endpoint(1).notes).toHaveLength(1);
  });
});

describe('a changed link', () => {
  it('returns to its earlier quality when the changes end, in whatever order', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    const sendNow = (n: number): void => {
      world.send(1, connection, n);
      world.run(world.nowMs + 100);
    };
    const slow = world.network.link(1, 2).change({ latency: { kind: 'constant', ms: 10 } });
    const slower = world.network.link(1, 2).change({ latency: { kind: 'constant', ms: 20 } });
    sendNow(1);
    slow();
    sendNow(2);
    slower();
    sendNow(3);
    expect(world.endpoint(2).notes).toEqual(['120 packet 1', '220 packet 2', '301 packet 3']);
    expect(() => slow()).toThrow(AssertionFailure);
  });
});

describe('the distance between two machines', () => {
  it('is drawn once for each pair and is the same in both directions', () => {
    const world = new NetworkWorld(4, {
      ...QUIET_NETWORK,
      pairOffset: { kind: 'uniform', minMs: 0, maxMs: 90 },
    });
    const times = new Map<string, string>();
    for (const [from, to] of [
      [1, 2],
      [2, 1],
      [3, 4],
    ] as const) {
      const start = world.nowMs;
      world.dial(from, to, 10 + from);
      world.run(start + 1000);
      const connected = world.endpoint(from).notes.find((note) => note.endsWith(`connected ${10 + from}`));
      times.set(`${from}${to}`, (Number(connected?.split(' ')[0]) - start).toFixed(3));
    }
    expect(times.get('12')).toBe(times.get('21'));
    expect(times.get('12')).not.toBe(times.get('34'));
  });
});

describe('the latency and loss of a packet', () => {
  interface Send {
    readonly from: number;
    readonly to: number;
    readonly kind: boolean;
  }
  const acknowledge = (n: number): Packet => ({ type: 'ACK', zxid: n as Zxid });

  /** When and where each packet arrived. The packet with the number `without` is not sent. */
  const deliveries = (sends: readonly Send[], without?: number): Map<number, string> => {
    const world = new NetworkWorld(3, ROUGH, 'law 5');
    const connections = sends.map((send, n) => world.dial(send.from, send.to, n + 1, 1_000_000));
    world.run(30_000);
    const arrived = new Map<number, string>();
    world.trace.addSink({
      onEvent(at, party, event) {
        if (event.type !== 'delivered') return;
        const { packet } = event;
        if (packet.type === 'COMMIT' || packet.type === 'ACK') arrived.set(packet.zxid, `${at} ${party}`);
      },
    });
    sends.forEach(({ from, kind }, n) => {
      world.run(30_000 + n);
      const packet = kind ? commit(n) : acknowledge(n);
      if (n !== without) world.network.send(world.endpoint(from), connections[n] ?? connectionId(0), packet);
    });
    world.runAll();
    return arrived;
  };

  it('is the same for the same seed and differs for another', () => {
    const run = (seed: string): string => {
      const world = new NetworkWorld(2, ROUGH, seed);
      const connection = world.open(1, 2);
      world.run(20_000);
      for (let n = 0; n < 50; n++) world.send(1, connection, n);
      world.runAll();
      return world.trace.fingerprint();
    };
    expect(run('a')).toBe(run('a'));
    expect(run('a')).not.toBe(run('b'));
  });

  it('does not change if a packet on another connection is not sent', async () => {
    // Each packet has its own connection and time, so none has to wait for another.
    const send = fc.record({
      from: fc.constantFrom(1, 2, 3),
      hop: fc.constantFrom(1, 2),
      kind: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(send, { minLength: 2, maxLength: 12 }), fc.nat(), (list, victim) => {
        const sends = list.map(({ from, hop, kind }) => ({ from, to: ((from + hop - 1) % 3) + 1, kind }));
        const without = victim % sends.length;
        const all = deliveries(sends);
        expect(all.size).toBe(sends.length);
        all.delete(without);
        expect(deliveries(sends, without)).toEqual(all);
      }),
      { numRuns: 50 },
    );
  });

  it('does not depend on packets of another type that are sent on the same link at the same time', () => {
    const run = (withPing: boolean): string | undefined => {
      const world = new NetworkWorld(2, ROUGH, 'moment');
      const [a, b] = [world.open(1, 2, 1), world.open(1, 2, 2)];
      world.run(20_000);
      if (withPing) world.network.send(world.endpoint(1), a, { type: 'SYNC' });
      world.send(1, b, 77);
      world.runAll();
      return world.endpoint(2).notes.find((note) => note.includes('packet 77'));
    };
    expect(run(true)).toBeDefined();
    expect(run(true)).toBe(run(false));
  });
});
