import { describe, expect, it } from 'vitest';
import type { PacketType } from '../../../../../../protocol/packets.ts';
import { Storage } from '../../../../../../protocol/storage/storage.ts';
import type { PromiseResult } from '../../../../../../sim/model/trace/result.ts';
import type { PromiseName } from '../../../../../../sim/judge/checkers/promise-names.ts';
import { Network } from '../../../../../../sim/world/network/network.ts';
import { withholding } from '../../../../../support/sim/planted/packets.ts';
import { type Removal, replaceMethod, runPlanted } from '../../../../../support/sim/planted/planted.ts';
import { NO_CLIENTS } from '../../../../../support/sim/planted/small-plans.ts';

function resultOf(breaks: PromiseName, plant: () => Removal, seed = '1'): PromiseResult | undefined {
  const promises = runPlanted({ name: 'stall', breaks, plan: NO_CLIENTS, plant }, seed);
  return promises.find(({ name }) => name === breaks);
}

const evidenceOf = (breaks: PromiseName, plant: () => Removal): readonly string[] =>
  resultOf(breaks, plant)?.evidence ?? [];

const without = (type: PacketType) => (): Removal => withholding((packet) => packet.type === type);

/** With `N` for each number. */
const textOf = (evidence: readonly string[]): string => evidence.join('\n').replace(/(?<=\b|zk)\d\w*/g, 'N');

describe('the evidence of liveness says what a server waits for, and who has not sent it', () => {
  it.each<[PacketType, string]>([
    [
      'notification',
      'waits for votes: it has cast a vote for zkN (epoch N, zxid N, round N); each of zkN and zkN looks for a leader, but has not sent a vote',
    ],
    ['initialMessage', 'has not opened their election connection'],
    ['FOLLOWERINFO', 'LEADERINFO from zkN: it is connected, but has not sent FOLLOWERINFO'],
    ['LEADERINFO', 'LEADERINFO from zkN: zkN has got FOLLOWERINFO, but has not sent LEADERINFO'],
    ['ACKEPOCH', 'ACKEPOCH from a quorum: each of zkN and zkN has got LEADERINFO, but has not sent ACKEPOCH'],
    ['NEWLEADER', 'NEWLEADER from zkN: zkN has sent DIFF, TRUNC or SNAP, but has not sent NEWLEADER'],
    ['ACK', 'each of zkN and zkN has got NEWLEADER, but has not sent the ACK of NEWLEADER'],
    ['UPTODATE', 'zkN has got the ACK of NEWLEADER, but has not sent UPTODATE'],
    ['PROPOSAL', 'waits for the ACK of N from a quorum: each of zkN and zkN waits for its PROPOSAL'],
    ['COMMIT', 'waits for a COMMIT from zkN: zkN has committed N, but has not sent that'],
    ['REQUEST', 'and has not sent a REQUEST to zkN'],
  ])('if no server sends %s', (type, expected) => {
    expect(textOf(evidenceOf('liveness', without(type)))).toContain(expected);
  });

  it('if a write to the disk never ends', () => {
    const plant = (): Removal =>
      replaceMethod(Storage, 'writeEpoch', (original) => (self, file, epoch, ...callbacks) => {
        if (file === 'acceptedEpoch' || epoch === 0) original(self, file, epoch, ...callbacks);
      });
    expect(textOf(evidenceOf('liveness', plant))).toContain(
      'waits for its disk: it has not written currentEpoch',
    );
  });

  it('if a leader does not open its port', () => {
    const plant = (): Removal =>
      replaceMethod(Network, 'listen', (original) => (self, endpoint, address, channel) => {
        if (channel !== 'quorum') original(self, endpoint, address, channel);
      });
    expect(textOf(evidenceOf('liveness', plant))).toContain(
      'a connection to zkN: its last attempt has failed (refused)',
    );
  });
});

describe('servers that try again and again', () => {
  it('each have a line about the step at which they give up, and the failure has one shape', () => {
    const all = ['1', '2', '3', '4'].map((seed) => resultOf('liveness', without('ACKEPOCH'), seed));
    for (const result of all) {
      const lines = result?.lines?.filter(({ text }) =>
        /has given up its role \d+ times at the same step since [1-9].* ACKEPOCH/.test(text),
      );
      expect(lines?.map(({ kind }) => kind)).toEqual(['stall', 'stall', 'stall']);
    }
    expect(new Set(all.map((result) => result?.shape))).toEqual(new Set(['liveness/no-write']));
  });
});

describe('the evidence of servers-equal', () => {
  it('says what the one server waits for that does not serve', () => {
    const plant = (): Removal => withholding(({ type }, sender) => type === 'ACKEPOCH' && sender === 1);
    const [, , ...waits] = evidenceOf('servers-equal', plant);
    expect(waits).toEqual([expect.stringMatching(/^at the end, server 1 .* has not sent ACKEPOCH$/)]);
  });
});
