import { describe, expect, it } from 'vitest';
import { AssertionFailure } from '../../../../protocol/assert.ts';
import { NetworkWorld, QUIET_NETWORK } from '../../../support/sim/worlds.ts';

describe('a held link', () => {
  it('holds back everything, and at the release all of it arrives at once and in order', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.send(1, connection, 1);
    world.run(100.5);
    world.network.link(1, 2).hold();
    world.run(5000);
    world.send(1, connection, 2, 3);
    world.run(9000);
    expect(world.endpoint(2).notes).toEqual([]);
    expect(world.network.link(1, 2).inFlight).toBe(2);
    world.network.link(1, 2).release();
    expect(world.endpoint(2).notes).toEqual([]);
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['9000 packet 1', '9000 packet 2', '9000 packet 3']);
    expect(world.network.link(1, 2).inFlight).toBe(0);
  });

  it('releases the packets of several connections in the order of their arrival', () => {
    const world = new NetworkWorld();
    const [a, b] = [world.open(1, 2, 1), world.open(1, 2, 2)];
    world.network.link(1, 2).hold();
    world.send(1, b, 1);
    world.run(300);
    world.send(1, a, 2);
    world.run(400);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).got).toEqual([1, 2]);
  });

  it('does not shorten the latency of segments that have not arrived before the release', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).hold();
    world.send(1, connection, 1);
    world.run(150);
    world.send(1, connection, 2);
    world.run(150.5);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['150.5 packet 1', '151 packet 2']);
  });

  it('is held in one direction only, and until every hold is released', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).hold();
    world.network.link(1, 2).hold();
    world.send(1, connection, 1);
    world.send(2, world.endpoint(2).accepted, 2);
    world.run(500);
    expect(world.endpoint(1).got).toEqual([2]);
    world.network.link(1, 2).release();
    world.run(1000);
    expect(world.endpoint(2).got).toEqual([]);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).got).toEqual([1]);
    expect(() => world.network.link(1, 2).release()).toThrow(AssertionFailure);
  });

  it('breaks no connection, however long the hold lasts', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).hold();
    world.send(1, connection, 1);
    world.run(3_600_000);
    expect([...world.endpoint(1).notes, ...world.endpoint(2).notes]).toEqual([]);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).got).toEqual([1]);
  });

  it('lets a connection attempt time out, which then has no effect after the release', () => {
    const world = new NetworkWorld();
    world.network.link(1, 2).hold();
    world.dial(1, 2, 1, 5000);
    world.run(6000);
    expect(world.endpoint(1).notes).toEqual(['5000 failed 1']);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).notes).toEqual([]);
  });

  it('holds back a close and a reset too', () => {
    const world = new NetworkWorld();
    const first = world.open(1, 2, 1);
    world.open(1, 2, 2);
    world.network.link(2, 1).hold();
    world.network.close(world.endpoint(2), world.endpoint(2).accepted);
    // After the restart the kernel does not know the first connection.
    world.network.down(world.endpoint(2), true);
    world.network.up(world.endpoint(2));
    world.send(1, first, 1);
    world.run(60_000);
    expect(world.endpoint(1).notes).toEqual([]);
    world.network.link(2, 1).release();
    world.run(60_001);
    expect(world.endpoint(1).notes).toEqual(['60000 closed 2', '60000 closed 1']);
  });

  it('holds back the answer to a flush', () => {
    const world = new NetworkWorld();
    const connection = world.accept(1, 2);
    world.send(1, connection, ...Array.from({ length: 257 }, (_, i) => i));
    world.network.flush(world.endpoint(1), connection);
    world.network.link(2, 1).hold();
    world.run(5000);
    expect(world.endpoint(1).notes).toEqual([]);
    world.network.link(2, 1).release();
    world.runAll();
    expect(world.endpoint(1).notes).toEqual(['5000 writable -1']);
  });

  it('loses what it holds to a cut only if the cut is still there at the release', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).hold();
    world.send(1, connection, 1);
    world.run(500);
    world.network.link(1, 2).cut();
    world.run(600);
    world.network.link(1, 2).mend();
    world.network.link(1, 2).release();
    world.run(1000);
    expect(world.endpoint(2).notes).toEqual(['600 packet 1']);

    world.network.link(1, 2).hold();
    world.send(1, connection, 2);
    world.run(1500);
    world.network.link(1, 2).cut();
    world.network.link(1, 2).release();
    world.run(1600);
    world.network.link(1, 2).mend();
    world.runAll();
    // The packet is lost at 1500 ms and sent again 200 ms later.
    expect(world.endpoint(2).notes).toEqual(['600 packet 1', '1700 packet 2']);
  });

  it('that was cut before the hold delivers at the release what was sent again', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).cut();
    world.send(1, connection, 1);
    world.run(150);
    world.network.link(1, 2).hold();
    world.network.link(1, 2).mend();
    world.run(10_000);
    expect(world.endpoint(2).notes).toEqual([]);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['10000 packet 1']);
  });

  it('drops the packets of a connection that is reset during the hold', () => {
    const world = new NetworkWorld();
    const connection = world.open(1, 2);
    world.network.link(1, 2).hold();
    world.send(1, connection, 1);
    world.run(500);
    world.network.resetConnections(1, 2);
    world.run(600);
    expect(world.network.link(1, 2).inFlight).toBe(0);
    world.network.link(1, 2).release();
    world.runAll();
    expect(world.endpoint(2).notes).toEqual(['500 closed -1']);
  });

  it('applies its loss at the release', () => {
    const world = new NetworkWorld(2, QUIET_NETWORK);
    const connection = world.open(1, 2);
    world.network.link(1, 2).hold();
    world.send(1, connection, 1);
    world.run(500);
    world.network.link(1, 2).change({ loss: 1 });
    world.network.link(1, 2).release();
    world.run(1000);
    expect(world.endpoint(2).notes).toEqual([]);
    expect(world.network.link(1, 2).inFlight).toBe(1);
  });
});
