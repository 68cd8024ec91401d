import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { QuorumPacket } from '../../../protocol/packets.ts';
import { JuteReader } from '../../../protocol/wire/jute-reader.ts';
import { readQuorumPacket } from '../../../protocol/wire/quorum-codec.ts';
import { QuorumStream } from '../../../protocol/wire/quorum-stream.ts';
import { EndOfBytes, WireError } from '../../../protocol/wire/wire-error.ts';
import type { Snapshot } from '../../../protocol/storage/snapshot.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { sampleSnapshot } from '../../support/protocol/samples.ts';
import { bytes } from '../../support/protocol/tree.ts';
import { CONFIGURATION, sampleQuorumPackets } from '../../support/protocol/wire-samples.ts';
import { fromHex, toHex, vector, written } from '../../support/protocol/wire.ts';
import { writeQuorumPacket } from '../../support/protocol/packet-writers.ts';

const read = (digits: string): QuorumPacket => readQuorumPacket(new JuteReader(fromHex(digits)));
const bytesOf = (...packets: readonly QuorumPacket[]): Uint8Array =>
  written((to) => {
    for (const packet of packets) writeQuorumPacket(to, packet, 'not used');
  });
const takeAll = (stream: QuorumStream): readonly QuorumPacket[] => {
  const packet = stream.take();
  return packet === undefined ? [] : [packet, ...takeAll(stream)];
};

describe('a packet between leader and learner', () => {
  it.each(Object.entries(sampleQuorumPackets))('%s has the bytes of ZooKeeper', (name, packet) => {
    expect(toHex(bytesOf(packet))).toBe(vector(`quorum ${name}`));
    expect(read(vector(`quorum ${name}`))).toEqual(packet);
  });

  it('NEWLEADER has the configuration of zoo.cfg without reconfigEnabled', () => {
    const packet = { type: 'NEWLEADER', zxid: makeZxid(2, 0) } as const;
    expect(toHex(written((to) => writeQuorumPacket(to, packet, CONFIGURATION)))).toBe(
      vector('quorum NEWLEADER'),
    );
  });

  it('NEWLEADER has no configuration if it cannot be read', () => {
    const damaged = vector('quorum NEWLEADER').replace(toHex(bytes('server.1')), toHex(bytes('server.x')));
    expect(read(damaged)).toEqual({ ...sampleQuorumPackets.NEWLEADER, config: undefined });
  });

  it('FOLLOWERINFO may lack the version of the configuration', () => {
    const old = vector('quorum FOLLOWERINFO').replace('00000014', '0000000c').replace('0000000100000003', '');
    expect(read(old)).toEqual({ type: 'FOLLOWERINFO', zxid: makeZxid(2, 0), sid: 3 });
  });

  it('PING has no data if ZooKeeper’s leader sends it', () => {
    const ping = vector('quorum COMMIT').replace('00000004', '00000005');
    expect(read(ping)).toEqual({ ...sampleQuorumPackets.PING, touched: [] });
  });

  it.each([
    ['has an unknown type', '0000001400000000000000050000000000000000'],
    ['has data that are cut off', vector('quorum ACKEPOCH').replace('0000000400000001', '00000003000000')],
    [
      'asks for an operation that the servers do not have',
      vector('quorum REQUEST').replace('0b00000002', '0b00000066'),
    ],
  ])('is refused if it %s', (_, digits) => {
    expect(() => read(digits)).toThrow(WireError);
    expect(() => read(digits)).not.toThrow(EndOfBytes);
  });

  it('forwards a malformed request so that the leader finds it malformed too', () => {
    const body = { op: 'delete', path: '', version: 0, malformed: true } as const;
    const packet = { ...sampleQuorumPackets.REQUEST, type: 'REQUEST', body } as QuorumPacket;
    expect(read(toHex(bytesOf(packet)))).toEqual(packet);
  });
});

describe('a stream of packets', () => {
  const { zxid, sessions, nodes } = sampleSnapshot;
  const snapshot: Snapshot = { zxid, sessions, nodes };
  const packets: readonly QuorumPacket[] = [
    sampleQuorumPackets.LEADERINFO,
    { type: 'SNAP', zxid, snapshot },
    ...Object.values(sampleQuorumPackets),
  ];

  it('is the same in whatever pieces it arrives', async () => {
    const stream = bytesOf(...packets);
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 400 }), { minLength: 1 }), (lengths) => {
        const received = new QuorumStream();
        const taken: QuorumPacket[] = [];
        for (let at = 0, cut = 0; at < stream.length; cut++) {
          const next = at + (lengths[cut % lengths.length] ?? 1);
          received.push(stream.slice(at, next));
          taken.push(...takeAll(received));
          at = next;
        }
        expect(taken).toEqual(packets);
      }),
    );
  });

  it('may contain a snapshot with a node whose data are like the end of a snapshot', () => {
    const misleading = nodes.map((node) => ({ ...node, data: bytes('BenWasHere') }));
    const packet: QuorumPacket = { type: 'SNAP', zxid, snapshot: { ...snapshot, nodes: misleading } };
    const sent = bytesOf(packet);
    const stream = new QuorumStream();
    for (const at of sent.keys()) {
      expect(stream.take()).toBeUndefined();
      stream.push(sent.slice(at, at + 1));
    }
    expect(stream.take()).toEqual(packet);
  });
});
