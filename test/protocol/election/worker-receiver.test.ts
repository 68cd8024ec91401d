import { describe, expect, it } from 'vitest';
import type { Vote } from '../../../protocol/election/vote.ts';
import { sid } from '../../../protocol/ids.ts';
import type { ServerState } from '../../../protocol/packets.ts';
import { releaseOf } from '../../../protocol/release/release.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { ElectionBench, voteFor } from '../../support/protocol/election-bench.ts';
import { serverSpecs } from '../../support/sim/plans.ts';

/** Three voters, and observer 4. */
const SERVERS = serverSpecs(3, 1);
const ROUND = 7;
const DECIDED: Vote = { ...voteFor(3), electionEpoch: ROUND, state: 'FOLLOWING', version: 2 };

/** Server 1 in this state. Unless it is LOOKING, it has elected server 3 in round 7. */
function serverIn(state: ServerState): ElectionBench {
  const bench = new ElectionBench({ servers: SERVERS });
  bench.look();
  bench.takeSent();
  bench.serverState = state;
  if (state !== 'LOOKING') bench.currentVote = DECIDED;
  return bench;
}

const MEMBER_STATES: readonly ServerState[] = ['FOLLOWING', 'LEADING', 'OBSERVING'];
const ALL: readonly ServerState[] = ['LOOKING', ...MEMBER_STATES];

describe('a voter that is LOOKING', () => {
  it('sends its proposal to a LOOKING voter of an earlier round', () => {
    const bench = serverIn('LOOKING');
    bench.receive(2, voteFor(2), { round: bench.election.view.round - 1 });
    expect(bench.takeSent()).toEqual([
      {
        to: sid(2),
        notification: { type: 'notification', state: 'LOOKING', ...voteFor(1), electionEpoch: 1 },
      },
    ]);
  });

  it('does not answer a LOOKING voter of its own round', () => {
    const bench = serverIn('LOOKING');
    bench.receive(2, voteFor(2, 1, 4));
    expect(bench.takeSent()).toEqual([]);
  });

  it('sends its proposal to a server without a vote if the members can change', () => {
    const bench = new ElectionBench({ servers: SERVERS, config: { reconfigEnabled: true } });
    bench.currentVote = DECIDED;
    bench.receive(4, voteFor(4));
    expect(bench.takeSent()).toEqual([]);
    bench.look();
    bench.takeSent();
    bench.receive(4, voteFor(4));
    expect(bench.takeSent().map(({ to, notification }) => [to, notification.leader])).toEqual([[4, 1]]);
  });

  it.each(MEMBER_STATES)('does not answer a voter that is %s', (state) => {
    const bench = serverIn('LOOKING');
    bench.receive(2, voteFor(3), { state, round: 4 });
    expect(bench.takeSent()).toEqual([]);
  });
});

describe.each(MEMBER_STATES)('a server that is %s', (mine) => {
  it('answers a LOOKING voter with the vote that it decided on, and the round of that vote', () => {
    const bench = serverIn(mine);
    bench.receive(2, voteFor(2), { round: 99 });
    const notification = { type: 'notification', state: mine, ...voteFor(3), electionEpoch: ROUND };
    expect(bench.takeSent()).toEqual([{ to: sid(2), notification }]);
  });

  it.each(MEMBER_STATES)('does not answer a voter that is %s', (state) => {
    const bench = serverIn(mine);
    bench.receive(2, voteFor(2), { state });
    expect(bench.takeSent()).toEqual([]);
  });

  it('does not keep notifications for its next election', () => {
    const bench = serverIn(mine);
    for (const from of [2, 3])
      bench.receive(from, voteFor(3), { state: from === 3 ? 'LEADING' : 'FOLLOWING' });
    bench.serverState = 'LOOKING';
    bench.look();
    expect(bench.elected).toEqual([]);
  });
});

describe('an observer', () => {
  it.each(ALL.flatMap((mine) => ALL.map((theirs) => [mine, theirs] as const)))(
    'gets an answer from a server that is %s when it reports that it is %s',
    (mine, theirs) => {
      const bench = serverIn(mine);
      bench.receive(4, voteFor(4), { state: theirs, round: 99 });
      const vote = mine === 'LOOKING' ? voteFor(1) : voteFor(3);
      const notification = { type: 'notification', state: mine, ...vote, electionEpoch: 1 };
      expect(bench.takeSent()).toEqual([{ to: sid(4), notification }]);
    },
  );

  it('gets the vote that the server last decided on, not its current proposal', () => {
    const bench = serverIn('LOOKING');
    bench.receive(2, voteFor(2, 1, 9));
    bench.takeSent();
    bench.receive(4, voteFor(4));
    expect(bench.takeSent().map(({ notification }) => notification.leader)).toEqual([sid(1)]);
  });
});

describe('a server without a vote that repeats its notification', () => {
  const answers = (bench: ElectionBench, times: number, round = 9): readonly number[] =>
    Array.from({ length: times }, () => {
      bench.receive(4, voteFor(4), { round });
      return bench.takeSent().filter(({ to }) => to === 4).length;
    });

  it.each(ALL)('gets 50 answers from a server that is %s, and then every second one', (state) => {
    const bench = serverIn(state);
    expect(answers(bench, 50)).not.toContain(0);
    expect(answers(bench, 4)).toEqual([0, 1, 0, 1]);
  });

  it('gets every answer in releases', () => {
    const bench = new ElectionBench({ servers: SERVERS, release: releaseOf('3.9.4') });
    bench.look();
    expect(answers(bench, 60)).not.toContain(0);
  });

  it('gets every answer again if either server has something new to say', () => {
    const bench = serverIn('LOOKING');
    answers(bench, 50);
    expect(answers(bench, 50, 10)).not.toContain(0);
    bench.serverState = 'LEADING';
    expect(answers(bench, 50, 10)).not.toContain(0);
  });
});

describe('the queue of WorkerReceiver', () => {
  it('keeps the newest hundred notifications', () => {
    const bench = serverIn('LEADING');
    for (let i = 0; i < 130; i++) {
      bench.election.onNotification(sid(2), {
        type: 'notification',
        state: 'LOOKING',
        leader: sid(2),
        zxid: makeZxid(1, i),
        peerEpoch: 1,
        electionEpoch: 1,
      });
    }
    bench.runStages();
    expect(bench.takeSent()).toHaveLength(100);
  });
});
