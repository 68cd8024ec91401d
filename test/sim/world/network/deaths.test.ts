import { describe, expect, it } from 'vitest';
import { NetworkWorld } from '../../../support/sim/worlds.ts';

describe('a process that dies', () => {
  it('closes its connections, after what it sent has arrived', () => {
    const world = new NetworkWorld(3);
    const connection = world.open(1, 2);
    world.open(3, 1, 9);
    world.send(1, connection, 1);
    world.network.down(world.endpoint(1), false);
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['201 packet 1', '201 closed -1']);
    expect(world.endpoint(3).notes).toEqual(['201 closed 9']);
    expect(world.endpoint(1).notes).toEqual([]);
  });

  it('does not receive what is in flight to it', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.send(1, connection, 1);
    world.network.down(world.endpoint(2), false);
    world.runAll();
    expect(world.endpoint(2).notes).toEqual([]);
    expect(world.endpoint(1).notes).toEqual(['101 closed 1']);
  });
});

describe('a machine that loses power', () => {
  it('does not notify its peers', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.down(world.endpoint(2), true);
    world.send(1, connection, 1);
    world.run(60_000);
    expect([...world.endpoint(1).notes, ...world.endpoint(2).notes]).toEqual([]);
  });

  it('breaks a connection 15 minutes after its peer has sent something', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.down(world.endpoint(2), true);
    world.send(1, connection, 1);
    world.runAll();
    // With Linux's tcp_retries2 = 15, TCP gives up after 924.6 s.
    expect(world.endpoint(1).notes).toEqual(['924701 closed 1']);
  });

  it('does not retransmit, but what was in flight still arrives', () => {
    const world = new NetworkWorld(3);
    const connection = world.open(1, 2);
    const other = world.open(1, 3, 2);
    world.network.link(1, 3).cut();
    world.send(1, connection, 1);
    world.send(1, other, 2);
    world.network.down(world.endpoint(1), true);
    world.run(250);
    world.network.link(1, 3).mend();
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['201 packet 1']);
    expect(world.endpoint(3).notes).toEqual([]);
    expect(world.network.link(1, 3).inFlight).toBe(0);
  });

  it('answers segments of old connections with a reset when it is up again', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.down(world.endpoint(2), true);
    world.run(1000);
    world.network.up(world.endpoint(2));
    world.run(2000);
    expect(world.endpoint(1).notes).toEqual([]);
    world.send(1, connection, 1);
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['2002 closed 1']);
    expect(world.recorder.records.at(-1)?.event).toEqual({ type: 'disconnected', from: 2, reset: true });
  });

  it('refuses connections when it is up again until its process opens the port', () => {
    const world = new NetworkWorld();
    world.network.down(world.endpoint(2), true);
    world.network.up(world.endpoint(2));
    world.dial(1, 2);
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['2 failed 1']);
  });

  it('sends another reset for each retransmission if the first one got lost', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.down(world.endpoint(2), true);
    world.network.up(world.endpoint(2));
    world.network.link(2, 1).cut();
    world.send(1, connection, 1);
    world.run(200);
    expect(world.endpoint(1).notes).toEqual([]);
    world.network.link(2, 1).mend();
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['302 closed 1']);
  });
});

describe('a paused process', () => {
  it('receives everything in order when it resumes', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.pause(world.endpoint(2));
    world.send(1, connection, 1, 2);
    world.network.close(world.endpoint(1), connection);
    world.run(500);
    expect(world.endpoint(2).notes).toEqual([]);
    world.network.resume(world.endpoint(2));
    expect(world.endpoint(2).notes).toEqual([]);
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['500 packet 1', '500 packet 2', '500 closed -1']);
  });

  it('still gets its connections opened by the kernel, in both directions', () => {
    const world = new NetworkWorld();
    world.dial(2, 1, 4);
    world.dial(1, 2, 5);
    world.network.pause(world.endpoint(2));
    world.run(500);
    expect(world.endpoint(1).notes).toEqual(['2 connected 5', '3 accept -1 quorum']);
    world.network.resume(world.endpoint(2));
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['500 connected 4', '500 accept -1 quorum']);
  });

  it('can be paused again before it has received everything', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.pause(world.endpoint(2));
    world.send(1, connection, 1, 2);
    world.run(500);
    world.network.resume(world.endpoint(2));
    world.queue.runNext();
    world.network.pause(world.endpoint(2));
    world.send(1, connection, 3);
    world.run(600);
    expect(world.endpoint(2).got).toEqual([1]);
    world.network.resume(world.endpoint(2));
    world.runAll();
    expect(world.endpoint(2).got).toEqual([1, 2, 3]);
  });

  it('that dies receives nothing of what was waiting', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.pause(world.endpoint(2));
    world.send(1, connection, 1);
    world.run(500);
    world.network.down(world.endpoint(2), false);
    world.network.resume(world.endpoint(2));
    world.runAll();
    expect(world.endpoint(2).notes).toEqual([]);
  });
});

describe('a flush', () => {
  const numbers = (n: number): number[] => Array.from({ length: n }, (_, i) => i);

  it('is answered at once, but in a later event, while the reader keeps up', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.send(1, connection, 1);
    world.network.flush(world.endpoint(1), connection);
    expect(world.endpoint(1).notes).toEqual([]);
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['100 writable 1']);
  });

  it('is answered once, however often it was requested before', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    for (let i = 0; i < 3; i++) world.network.flush(world.endpoint(1), connection);
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['100 writable 1']);
  });

  it('waits while the reader is more than 256 packets behind', () => {
    const world = new NetworkWorld();
    const connection = world.accept(1, 2);
    world.network.pause(world.endpoint(2));
    world.send(1, connection, ...numbers(257));
    world.network.flush(world.endpoint(1), connection);
    world.run(5000);
    expect(world.endpoint(1).notes).toEqual([]);
    world.network.resume(world.endpoint(2));
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['5001 writable -1']);
  });

  it('waits while the link is cut and more than 256 packets are in flight', () => {
    const world = new NetworkWorld();
    const connection = world.accept(1, 2);
    world.network.link(1, 2).cut();
    world.send(1, connection, ...numbers(257));
    world.network.flush(world.endpoint(1), connection);
    world.run(500);
    expect(world.endpoint(1).notes).toEqual([]);
    world.network.link(1, 2).mend();
    world.runAll();
    expect(world.endpoint(1).notes).toHaveLength(1);
  });

  it.each([
    ['a leader', 'accept'],
    ['a learner', 'open'],
  ] as const)('of %s waits while more than 1 MiB is unread, however few packets that is', (_name, end) => {
    const world = new NetworkWorld();
    const connection = world[end](1, 2);
    world.network.pause(world.endpoint(2));
    const large = { type: 'handshake', protocol: 'tls', length: 600 * 1024 } as const;
    for (const atMs of [1000, 2000]) {
      world.network.send(world.endpoint(1), connection, large);
      world.network.flush(world.endpoint(1), connection);
      world.run(atMs);
    }
    world.network.resume(world.endpoint(2));
    world.runAll();
    expect(world.endpoint(1).notes).toEqual([`100 writable ${connection}`, `2001 writable ${connection}`]);
  });

  it('is never answered if the connection breaks', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.flush(world.endpoint(1), connection);
    world.network.close(world.endpoint(1), connection);
    world.network.flush(world.endpoint(1), connection);
    world.runAll();
    expect(world.endpoint(1).notes).toEqual([]);
  });
});
