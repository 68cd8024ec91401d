import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sid, type Sid } from '../../protocol/ids.ts';
import { AckTracker, createVerifier, QuorumHierarchical, QuorumMaj } from '../../protocol/quorum.ts';
import { ensembleOf, serverSpecs } from '../support/sim/plans.ts';

const sids = (...numbers: readonly number[]): readonly Sid[] => numbers.map(sid);
const set = (...numbers: readonly number[]): ReadonlySet<Sid> => new Set(sids(...numbers));

describe('QuorumMaj', () => {
  it.each([
    [1, [], false],
    [1, [1], true],
    [2, [1], false],
    [2, [1, 2], true],
    [3, [1], false],
    [3, [1, 3], true],
    [4, [1, 2], false],
    [4, [1, 2, 3], true],
    [5, [1, 2, 3], true],
    [3, [1, 7, 8, 9], false],
  ])('of %d servers takes %j for a quorum: %s', (count, acks, expected) => {
    const verifier = new QuorumMaj(set(...Array.from({ length: count }, (_, i) => i + 1)));
    expect(verifier.containsQuorum(set(...acks))).toBe(expected);
  });
});

describe('QuorumHierarchical', () => {
  const groups = new Map([
    [1, sids(1, 2, 3)],
    [2, sids(4, 5, 6)],
    [3, sids(7, 8, 9)],
  ]);
  const voters = new Set([...groups.values()].flat());

  it.each([
    ['accepts majorities in two of three groups', [1, 2, 4, 5], true],
    ['refuses a majority of the servers that is a majority in only one group', [1, 2, 3, 4, 7], false],
    ['refuses an empty set', [], false],
    ['refuses all members of one group', [1, 2, 3], false],
    ['ignores servers that belong to no group', [1, 2, 44, 55], false],
  ])('%s', (_, acks, expected) => {
    expect(new QuorumHierarchical(voters, groups, new Map()).containsQuorum(set(...acks))).toBe(expected);
  });

  it.each([
    ['counts a group if one member has more than half of its weight', [1, 4, 5], true],
    ['does not count a group without its heaviest member', [2, 3, 4, 5], false],
    ['does not count a group that has acknowledged with half of its weight', [1, 2, 3, 7], false],
  ])('%s', (_, acks, expected) => {
    const weights = new Map([
      [sid(1), 5],
      [sid(7), 2],
    ]);
    expect(new QuorumHierarchical(voters, groups, weights).containsQuorum(set(...acks))).toBe(expected);
  });

  it('ignores a group whose weight is 0', () => {
    const weights = new Map(sids(7, 8, 9).map((member) => [member, 0]));
    const verifier = new QuorumHierarchical(voters, groups, weights);
    expect([verifier.containsQuorum(set(1, 2, 4, 5)), verifier.containsQuorum(set(1, 2, 7, 8, 9))]).toEqual([
      true,
      false,
    ]);
    expect(verifier.weightOf(sid(7))).toBe(0);
  });
});

describe('any two quorums', () => {
  const subset = fc.uniqueArray(fc.integer({ min: 1, max: 9 })).map((numbers) => set(...numbers));
  const weights = fc
    .array(fc.nat(3), { minLength: 9, maxLength: 9 })
    .map((list) => new Map(list.map((weight, i) => [sid(i + 1), weight])));
  const groups = new Map([
    [1, sids(1, 2, 3, 4)],
    [2, sids(5, 6)],
    [3, sids(7, 8, 9)],
  ]);

  it('have a server in common', async () => {
    await fc.assert(
      fc.property(weights, subset, subset, fc.boolean(), (weighted, a, b, isMajority) => {
        const verifier = isMajority
          ? new QuorumMaj(set(1, 2, 3, 4, 5, 6, 7, 8, 9))
          : new QuorumHierarchical(set(1, 2, 3, 4, 5, 6, 7, 8, 9), groups, weighted);
        fc.pre(verifier.containsQuorum(a) && verifier.containsQuorum(b));
        expect([...a].some((member) => b.has(member))).toBe(true);
      }),
      { numRuns: 500 },
    );
  });
});

describe('createVerifier', () => {
  it('lets every participant vote', () => {
    expect([...createVerifier(ensembleOf(serverSpecs(3, 2))).votingMembers]).toEqual([1, 2, 3]);
  });

  it('gives an observer in a group no vote, but the group has its weight', () => {
    const groups = new Map([[1, sids(1, 2, 3, 4)]]);
    const weights = new Map([[sid(4), 2]]);
    const verifier = createVerifier(ensembleOf(serverSpecs(3, 1), { groups, weights }));
    expect([[...verifier.votingMembers], verifier.weightOf(sid(1))]).toEqual([[1, 2, 3], 1]);
    expect([verifier.containsQuorum(set(1, 2, 4)), verifier.containsQuorum(set(1, 2, 3))]).toEqual([
      false,
      true,
    ]);
  });
});

describe('AckTracker', () => {
  it('counts each voter once, and no other server', () => {
    const tracker = new AckTracker(new QuorumMaj(set(1, 2, 3)));
    for (const from of sids(1, 1, 4, 5)) tracker.add(from);
    expect([[...tracker.acks], tracker.hasQuorum]).toEqual([[1], false]);
    tracker.add(sid(3));
    expect(tracker.hasQuorum).toBe(true);
    tracker.remove(sid(1));
    expect([[...tracker.acks], tracker.hasQuorum]).toEqual([[3], false]);
  });
});
