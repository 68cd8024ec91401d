import { describe, expect, it } from 'vitest';
import { NO_CANDIDATE } from '../../../protocol/election/vote.ts';
import { sid } from '../../../protocol/ids.ts';
import { DEFAULT_RELEASE, releaseWithIssue } from '../../../protocol/release/release.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { ElectionBench, voteFor } from '../../support/protocol/election-bench.ts';
import { serverSpecs } from '../../support/sim/plans.ts';

const LEADING = { state: 'LEADING' } as const;
const FOLLOWING = { state: 'FOLLOWING' } as const;
const looking = (init?: ConstructorParameters<typeof ElectionBench>[0]): ElectionBench => {
  const bench = new ElectionBench(init);
  bench.look();
  bench.takeSent();
  return bench;
};

describe('an election', () => {
  it('starts with a vote of the server for itself, which it sends to every voter', () => {
    const bench = new ElectionBench({ servers: serverSpecs(3, 1) });
    bench.look();
    const notification = { type: 'notification', state: 'LOOKING', ...voteFor(1), electionEpoch: 1 };
    expect(bench.takeSent()).toEqual([
      { to: sid(2), notification },
      { to: sid(3), notification },
    ]);
  });

  it('has a higher round than the one before', () => {
    const bench = new ElectionBench();
    bench.look();
    bench.look();
    expect(bench.eventsOf('roundStarted').map((event) => event.round)).toEqual([1, 2]);
  });

  it('ends 200 ms after a quorum has agreed', () => {
    const bench = looking();
    bench.receive(2, voteFor(1));
    bench.advance(199);
    expect(bench.elected).toEqual([]);
    bench.advance(1);
    expect(bench.elected).toMatchObject([{ state: 'LEADING', vote: { ...voteFor(1), electionEpoch: 1 } }]);
    expect(bench.eventsOf('elected').at(-1)).toMatchObject({ leader: sid(1), path: 'looking' });
  });

  it('continues while only a minority agrees', () => {
    const bench = looking({ servers: serverSpecs(5) });
    bench.receive(2, voteFor(1));
    bench.advance(10_000);
    expect(bench.elected).toEqual([]);
  });

  it('does not count the server’s own vote before it has passed through the receive queue', () => {
    const bench = new ElectionBench();
    bench.election.lookForLeader();
    bench.receive(2, voteFor(1));
    bench.advance(1000);
    expect(bench.elected).toEqual([]);
    bench.deliverLoopback();
    bench.advance(200);
    expect(bench.elected).toHaveLength(1);
  });
});

describe('a vote that names nobody', () => {
  const nobody = { ...voteFor(1, 1, 9), leader: NO_CANDIDATE.leader };

  it('starts a later round, in which the server votes for itself', () => {
    const bench = looking();
    bench.receive(2, voteFor(2, 1, 6));
    bench.takeSent();
    bench.receive(3, nobody, { round: 4 });
    expect(bench.takeSent().map(({ notification: n }) => [n.leader, n.electionEpoch])).toEqual([
      [1, 4],
      [1, 4],
    ]);
  });

  it('has no effect in the same round', () => {
    const bench = looking();
    bench.receive(3, nobody);
    bench.advance(199);
    expect(bench.takeSent()).toEqual([]);
    expect(bench.elected).toEqual([]);
  });
});

describe('a vote of the same round', () => {
  it('replaces the proposal if it is better, and is sent to every other voter', () => {
    const bench = looking();
    bench.receive(2, voteFor(2, 1, 6));
    expect(bench.takeSent().map(({ to, notification }) => [to, notification.leader])).toEqual([
      [2, 2],
      [3, 2],
    ]);
  });

  it('is ignored if it is worse', () => {
    const bench = looking();
    bench.receive(3, voteFor(3, 1, 4));
    expect([bench.takeSent(), bench.eventsOf('voteChanged')]).toMatchObject([[], [{ leader: 1 }]]);
  });

  it.each([
    ['is worse if its epoch is older, even if its sid is larger', DEFAULT_RELEASE, [1]],
    [
      'is better if its sid is larger, in releases with ZOOKEEPER-1419',
      releaseWithIssue('ZOOKEEPER-1419'),
      [1, 3],
    ],
  ])('with the same zxid %s', (_, release, votes) => {
    const bench = looking({ release });
    bench.receive(3, { ...voteFor(3), peerEpoch: 0 });
    expect(bench.eventsOf('voteChanged').map(({ leader }) => leader)).toEqual(votes);
  });

  it('replaces the earlier vote of the same server', () => {
    const bench = looking({ servers: serverSpecs(3), own: voteFor(1, 1, 9) });
    bench.receive(2, voteFor(1, 1, 9));
    bench.receive(2, voteFor(2, 1, 8));
    bench.advance(10_000);
    expect(bench.elected.map(({ vote }) => vote.leader)).toEqual([1]);
  });
});

describe('a vote of a later round', () => {
  it('moves the server to that round, and discards the votes of the earlier one', () => {
    const bench = looking({ servers: serverSpecs(5) });
    bench.receive(2, voteFor(1));
    bench.receive(3, voteFor(1, 1, 4), { round: 5 });
    bench.receive(4, voteFor(1), { round: 5 });
    bench.advance(10_000);
    expect([bench.election.view.round, bench.elected]).toEqual([5, []]);
  });

  it('discards the votes of members in the earlier round too', () => {
    const bench = looking({ servers: serverSpecs(5) });
    bench.receive(5, voteFor(5), LEADING);
    bench.receive(4, voteFor(5), FOLLOWING);
    bench.receive(3, voteFor(3), { round: 5 });
    bench.receive(2, { ...voteFor(5), peerEpoch: 2 }, { ...FOLLOWING, round: 5 });
    expect(bench.elected).toEqual([]);
  });

  it('is compared with the server’s vote for itself, not with its last proposal', () => {
    const bench = looking();
    bench.receive(3, voteFor(3, 1, 9));
    bench.receive(2, voteFor(2, 1, 6), { round: 2 });
    expect(bench.eventsOf('voteChanged').map(({ round, leader }) => [round, leader])).toEqual([
      [1, 1],
      [1, 3],
      [2, 2],
    ]);
  });

  it('makes the server vote for itself again if it is worse than that', () => {
    const bench = looking();
    bench.receive(3, voteFor(3, 1, 9));
    bench.receive(2, voteFor(2, 1, 1), { round: 2 });
    expect(bench.eventsOf('voteChanged').at(-1)).toMatchObject({ round: 2, leader: sid(1) });
  });
});

describe('a vote of an earlier round', () => {
  it('is not counted', () => {
    const bench = looking();
    bench.receive(2, voteFor(1), { round: 0 });
    bench.advance(10_000);
    expect(bench.elected).toEqual([]);
  });
});

describe('during the finalize wait', () => {
  const finalizing = (): ElectionBench => {
    const bench = looking({ servers: serverSpecs(5) });
    bench.receive(2, voteFor(1));
    bench.receive(3, voteFor(1));
    return bench;
  };

  it('a better vote continues the election', () => {
    const bench = finalizing();
    bench.advance(150);
    bench.receive(4, voteFor(4, 1, 6));
    bench.advance(1000);
    expect(bench.elected).toEqual([]);
    expect(bench.eventsOf('voteChanged').at(-1)).toMatchObject({ leader: sid(4) });
  });

  it('every notification starts the wait again', () => {
    const bench = finalizing();
    bench.advance(150);
    bench.receive(4, voteFor(4, 1, 1));
    bench.advance(199);
    expect(bench.elected).toEqual([]);
    bench.advance(1);
    expect(bench.elected.map(({ vote }) => vote.leader)).toEqual([1]);
  });

  it('all other votes are dropped, whatever their state or round', () => {
    const bench = finalizing();
    bench.receive(4, voteFor(4, 1, 1), { round: 9 });
    bench.receive(5, voteFor(1, 1, 1), { ...LEADING, round: 9 });
    bench.receive(2, voteFor(2, 1, 1));
    bench.advance(200);
    expect([bench.election.view.round, bench.elected.map(({ vote }) => vote.leader)]).toEqual([1, [1]]);
  });

  it('a better vote for an unknown server continues the election too', () => {
    const bench = finalizing();
    bench.receive(4, { leader: sid(9), zxid: makeZxid(9, 9), peerEpoch: 9 });
    bench.advance(1000);
    expect(bench.elected).toEqual([]);
  });
});

describe('an established ensemble', () => {
  it.each([
    ['in the same round', 1, 'recvset'],
    ['in another round', 8, 'outofelection'],
  ] as const)('%s is joined at once', (_, round, path) => {
    const bench = looking();
    bench.receive(3, voteFor(3), { ...LEADING, round });
    bench.receive(2, voteFor(3), { ...FOLLOWING, round });
    expect(bench.elected).toMatchObject([{ state: 'FOLLOWING', vote: { leader: 3, electionEpoch: round } }]);
    expect(bench.eventsOf('elected')).toMatchObject([{ path, round }]);
  });

  it.each([1, 8])('is not joined before the leader itself reports that it leads (round %d)', (round) => {
    const bench = looking({ servers: serverSpecs(5) });
    for (const from of [2, 3, 4]) bench.receive(from, voteFor(5), { ...FOLLOWING, round });
    expect(bench.elected).toEqual([]);
    bench.receive(5, voteFor(5), { ...LEADING, round });
    expect(bench.elected).toMatchObject([{ state: 'FOLLOWING', vote: { leader: 5 } }]);
  });

  it('is not joined if only a minority follows the leader', () => {
    const bench = looking({ servers: serverSpecs(5) });
    bench.receive(5, voteFor(5), { ...LEADING, round: 8 });
    bench.receive(4, voteFor(5), { ...FOLLOWING, round: 8 });
    bench.advance(60_000);
    expect(bench.elected).toEqual([]);
  });

  it('is joined by a server that is one epoch behind, even if its members voted with different zxids', () => {
    const bench = looking();
    bench.receive(3, { ...voteFor(3, 1, 5), peerEpoch: 2 }, { ...LEADING, round: 8 });
    bench.receive(2, { ...voteFor(3, 1, 9), peerEpoch: 2 }, { ...FOLLOWING, round: 9 });
    expect(bench.elected).toMatchObject([{ vote: { leader: 3, peerEpoch: 2 } }]);
  });

  it('in the same round is joined, even if its members report different epochs', () => {
    const bench = looking();
    bench.receive(3, { ...voteFor(3), peerEpoch: 2 }, LEADING);
    bench.receive(2, { ...voteFor(3), peerEpoch: 1 }, FOLLOWING);
    expect(bench.eventsOf('elected')).toMatchObject([{ leader: 3, path: 'recvset' }]);
  });

  it('in another round is not joined before its members report the same epoch', () => {
    const bench = looking();
    bench.receive(3, { ...voteFor(3), peerEpoch: 2 }, { ...LEADING, round: 8 });
    bench.receive(2, { ...voteFor(3), peerEpoch: 1 }, { ...FOLLOWING, round: 8 });
    expect(bench.elected).toEqual([]);
    bench.receive(2, { ...voteFor(3), peerEpoch: 2 }, { ...FOLLOWING, round: 8 });
    expect(bench.elected).toHaveLength(1);
  });

  it('does not make a server its leader that others followed in an earlier round', () => {
    const bench = looking();
    bench.receive(2, voteFor(1), { ...FOLLOWING, round: 8 });
    bench.receive(3, voteFor(1), { ...FOLLOWING, round: 8 });
    expect(bench.elected).toEqual([]);
  });

  it('makes a server its leader that others follow in this round', () => {
    const bench = looking();
    bench.receive(2, voteFor(1), FOLLOWING);
    bench.receive(3, voteFor(1), FOLLOWING);
    expect(bench.elected).toMatchObject([{ state: 'LEADING' }]);
  });

  it('is not joined because of votes of observers', () => {
    const bench = looking({ servers: serverSpecs(3, 1) });
    bench.receive(2, voteFor(3), { state: 'OBSERVING' });
    bench.receive(3, voteFor(3), { state: 'OBSERVING' });
    bench.advance(10_000);
    expect(bench.elected).toEqual([]);
  });
});

describe('a vote for a server that may not vote', () => {
  it('is ignored', () => {
    const bench = looking();
    bench.receive(2, voteFor(9, 9, 9));
    expect([bench.takeSent(), bench.eventsOf('voteChanged').length]).toEqual([[], 1]);
  });
});

describe('a server that gets no notifications', () => {
  it('sends its own again, each time after twice the wait, up to the maximum', () => {
    const bench = looking({ config: { maxNotificationInterval: 1000 } });
    const sentAt: number[] = [];
    for (let ms = 0; ms < 5000; ms += 100) {
      bench.advance(100);
      if (bench.takeSent().length > 0) sentAt.push(bench.host.elapsedMs);
    }
    expect(sentAt).toEqual([200, 600, 1400, 2400, 3400, 4400]);
  });

  it('connects again if no notification could be delivered', () => {
    const bench = looking();
    bench.hasDelivered = false;
    bench.advance(600);
    expect([bench.reconnects, bench.takeSent()]).toEqual([2, []]);
  });

  it('starts the next election with the minimum wait', () => {
    const bench = looking();
    bench.advance(3000);
    bench.look();
    bench.takeSent();
    bench.advance(200);
    expect(bench.takeSent()).toHaveLength(2);
  });
});

describe('a server that keeps getting worse votes', () => {
  it.each([
    ['repeats its own after twice the maximum wait', DEFAULT_RELEASE, [2100, 4200]],
    ['stays silent in releases with ZABSIM-22', releaseWithIssue('ZABSIM-22'), []],
  ])('%s', (_, release, expected) => {
    const config = { maxNotificationInterval: 1000 };
    const bench = looking({ config, servers: serverSpecs(5), release });
    const sentAt: number[] = [];
    for (let ms = 0; ms < 4500; ms += 100) {
      bench.advance(100);
      bench.receive(2, voteFor(2, 0, 0));
      if (bench.takeSent().length > 0) sentAt.push(bench.host.elapsedMs);
    }
    expect(sentAt).toEqual(expected);
  });
});

describe('an observer', () => {
  const observer = (): ElectionBench => looking({ sid: 4, servers: serverSpecs(3, 1) });

  it('sends every voter a vote for no server', () => {
    const bench = new ElectionBench({ sid: 4, servers: serverSpecs(3, 1) });
    bench.election.lookForLeader();
    expect(bench.takeSent().map(({ to, notification }) => [to, notification.leader])).toEqual(
      [1, 2, 3].map((to) => [to, NO_CANDIDATE.leader]),
    );
  });

  it('observes the leader of an established ensemble', () => {
    const bench = observer();
    bench.receive(3, voteFor(3), { ...LEADING, round: 8 });
    bench.receive(2, voteFor(3), { ...FOLLOWING, round: 8 });
    expect(bench.elected).toMatchObject([{ state: 'OBSERVING', vote: { leader: 3 } }]);
  });

  it('observes the server that a quorum of voters elects', () => {
    const bench = observer();
    bench.receive(3, voteFor(3));
    bench.receive(2, voteFor(3));
    bench.advance(200);
    expect(bench.elected).toMatchObject([{ state: 'OBSERVING', vote: { leader: 3 } }]);
  });
});
