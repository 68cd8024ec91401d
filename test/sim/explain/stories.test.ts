/** What the stories of known and planted defects tell. The right steps follow from the record of each defect. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { LearnerHandler } from '../../../protocol/leader/learner-handler.ts';
import { Recording } from '../../../sim/explain/recording.ts';
import { overtakingSteps } from '../../../sim/explain/stories/client.ts';
import { micros } from '../../../sim/kernel/time.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import { clientParty } from '../../../sim/model/trace/party.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import { planOfText } from '../../support/reports/small-scenarios.ts';
import { replaceMethod, SEEDS } from '../../support/sim/planted/planted.ts';
import { QUIET } from '../../support/sim/planted/small-plans.ts';
import {
  chainIn,
  planWith,
  storyOfDefect,
  storyOfPlanted,
  violationOf,
  withPlanted,
} from '../../support/sim/stories.ts';

const markOf = (story: Chain): readonly unknown[] => {
  const { who, event } = violationOf(story).proof;
  return [who, event, story.rules[0]?.id];
};

const textOf = ({ links }: Chain): string => links.map(({ text }) => text).join('\n');

describe('the marked step of a story', () => {
  it.each([
    ['ZABSIM-1', 'zk3', 'committed', 'commitNeedsCopies'],
    ['ZABSIM-3', 'zk1', 'applied', 'noGaps'],
    ['ZABSIM-10', 'zk1', 'voteChanged', 'reportsItsDisk'],
    ['ZABSIM-14', 'zk4', 'reconfigured', 'membersNeedCommit'],
    ['ZABSIM-24', 'zk1', 'purged', 'purgeKeepsSnapshot'],
    ['ZOOKEEPER-1419', 'zk1', 'voteChanged', 'votesImprove'],
    ['ZABSIM-33', 'zk1', 'logTruncated', 'syncMakesEqual'],
    ['ZOOKEEPER-1154', 'zk2', 'syncDecision', 'syncMakesEqual'],
    ['ZOOKEEPER-2845', 'zk3', 'voteChanged', 'reportsItsDisk'],
    ['ZOOKEEPER-4643', 'zk1', 'epochWritten', 'epochNeedsHistory'],
    ['ZOOKEEPER-4712', 'zk1', 'logFlushed', 'reportsItsDisk'],
  ])('of %s is where %s has the event %s, against the rule %s', (issue, ...mark) => {
    expect(markOf(storyOfDefect(issue))).toEqual(mark);
  });

  it.each([
    ['acknowledged before the flush', 'zk3', 'delivered', 'ackNeedsCopy'],
    ['applied when proposed', 'zk2', 'applied', 'appliesCommits'],
    ['log not replayed', 'zk1', 'recovered', 'copiesStay'],
    ['TRUNC not done', 'zk3', 'logTruncated', 'syncMakesEqual'],
  ])('of the planted defect "%s" is where %s has the event %s, against the rule %s', (name, ...mark) => {
    expect(markOf(storyOfPlanted(name))).toEqual(mark);
  });
});

it('a story shows the request of which a learner has not told its leader', () => {
  expect(textOf(storyOfPlanted('learner reports no sessions'))).toMatch(
    /got .* from \w+\. From then until [\d.]+ s, no ping reply with this session reached zk\d/,
  );
});

it.each([
  [
    'ZOOKEEPER-1294',
    'that a ping reply came from an observer',
    /got a PING .*zk\d was an observer, not a voter/,
  ],
  ['ZOOKEEPER-1506', 'the first failed lookup', /couldn't connect to .*(didn't resolve|old IP address)/],
  [
    'ZOOKEEPER-4394',
    'the PROPOSAL that the follower then misses',
    /got the PROPOSAL [^\n]*(0x\w+)\b.*COMMIT of \1 without a proposal/s,
  ],
])('the story of %s shows %s', (issue, _what, step) => {
  expect(textOf(storyOfDefect(issue))).toMatch(step);
});

it('a story marks the COMMIT whose PROPOSAL a leader has left out', () => {
  onTestFinished(
    replaceMethod(LearnerHandler, 'queuePacket', (original) => (self, packet) => {
      const isLeftOut = packet.type === 'PROPOSAL' && packet.txn.zxid === 0x100000020 && self.sid === 1;
      if (!isLeftOut) original(self, packet);
    }),
  );
  const story = chainIn(runSimulation(QUIET, SEEDS.table), 'legal-packets');
  expect(markOf(story)).toEqual(['zk1', 'delivered', 'proposalComesFirst']);
});

describe('the story of a txn', () => {
  it('follows the lost write of ZABSIM-1 from its proposal to the leader that lacks it', () => {
    const { links, txn } = storyOfDefect('ZABSIM-1');
    expect(txn?.text).toBe("alice's create /order");
    const steps = links.filter(({ proof }) => proof.event !== 'fault');
    expect(steps.map(({ proof, copies }) => [proof.who, proof.event, copies])).toEqual([
      ['zk3', 'proposed', []],
      ['zk1', 'logFlushed', ['zk1']],
      ['zk3', 'syncDecision', ['zk1']],
      ['zk1', 'logTruncated', []],
      ['zk3', 'logFlushed', ['zk3']],
      ['zk3', 'committed', ['zk3']],
      ['alice', 'answered', ['zk3']],
      ['zk2', 'established', ['zk3']],
    ]);
  });

  it('begins with the same violation for each promise that the mistake breaks', () => {
    const broken = runSimulation(planWith('ZABSIM-1'), '1').promises.filter(({ kept }) => !kept);
    expect(broken.length).toBeGreaterThan(2);
    expect([...new Set(broken.map(({ chain }) => chain?.origin?.promise))]).toEqual(['quorum-commits']);
  });

  it('counts no copy that forceSync=no has left in the page cache', () => {
    const plan = planOfText(`ensemble: { servers: 3, forceSync: false }
clients: { app: { does: [{ at: 2s, create: /a }] } }
timeline: [{ at: 4s, crash: all, power: lost, lose: all, restartAfter: 1s }]
duration: 8s
`);
    const story = chainIn(runSimulation(plan, '1'), 'nothing-committed-lost');
    expect(markOf(story).slice(1)).toEqual(['logFlushed', 'ackNeedsCopy']);
    expect(story.links.flatMap(({ copies = [] }) => copies)).toEqual([]);
    expect(textOf(story)).toMatch(/zk1, zk2 and zk3 each flushed .* Each had 0x100000002 only in memory/);
  });

  it('does not say that a server has flushed the txn if it has flushed a later one', () => {
    const plan = planOfText(`release: 3.4.6
ensemble: { servers: 3 }
clients:
  alice:
    servers: [zk3]
    does:
      - { at: 2s, create: /before }
      - { at: 5s, create: /missed, data: x }
      - { at: 9s, create: /after }
  bob:
    servers: [zk1]
    start: 14s
    does:
      - { at: 15s, get: /missed }
timeline:
  - { at: 4s, crash: zk1, restartAfter: 3s }
  - { at: 10s, crash: zk1, power: lost, lose: all, restartAfter: 2s }
duration: 18s
`);
    const story = chainIn(runSimulation(plan, '1'), 'committed-logs-agree');
    expect(story.txn?.zxid).toBe('0x100000003');
    expect(textOf(story)).toContain(
      'zk1 flushed its log up to 0x100000004. It had 0x100000003 only in memory.',
    );
  });

  it('tells a wipe and each crash once', () => {
    const plan = planOfText(`ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { servers: [zk2, zk3], does: [{ at: 4s, create: /a }] } }
timeline:
  - { at: 3s, crash: zk1, restartAfter: 3s }
  - { at: 5s, crash: zk3 }
  - { at: 5s, wipe: zk2, restartAfter: 1s }
duration: 9s
`);
    const { links } = chainIn(runSimulation(plan, '1'), 'nothing-committed-lost');
    expect(links.filter(({ atMs }) => atMs === 5000).map(({ proof }) => proof.event)).toEqual([
      'crashed',
      'dataDamaged',
    ]);
  });

  it('follows a leader that leaves a txn out back to its own synchronization', () => {
    const { links } = storyOfDefect('ZOOKEEPER-4925');
    const decisions = links.filter(({ proof }) => proof.event === 'syncDecision');
    expect(decisions.map(({ isViolation }) => isViolation)).toEqual([undefined, true]);
  });

  it('tells the zxid of a TRUNC from the one at which the learner has cut its log', () => {
    expect(textOf(storyOfDefect('ZABSIM-33'))).toMatch(
      /zk1 got TRUNC 0x100000002 .*\nzk1 cut its log back to 0x100000003\. It had 0x100000003 in its log/,
    );
  });
});

describe('the story of an answer', () => {
  it('has the change that the server had not applied when it checked a request', () => {
    const plan = planOfText(`release: 3.4.13
ensemble: { servers: 1 }
clients:
  app:
    does:
      - { at: 2s, create: /jobs }
      - { at: 3s, setAcl: /jobs, acl: ['world:anyone:r'] }
      - { at: 3s, create: /jobs/one }
duration: 4s
`);
    expect(violationOf(chainIn(runSimulation(plan, '1'), 'atomicity')).text).toMatch(
      /create \/jobs\/one.* zk1 hadn't applied app's setACL \/jobs /,
    );
  });

  it('has the arrival of a request that a learner has held while its client moved on', () => {
    expect(storyOfDefect('ZABSIM-8').links[0]).toMatchObject({
      text: expect.stringContaining('request 1, create /first-') as string,
      proof: { who: 'zk1', event: 'delivered' },
    });
  });
});

describe('the story of a session', () => {
  it('shows that a leader has heard of two renewals in the wrong order', () => {
    const plan = planOfText(`release: 3.4.14
ensemble: { servers: 3 }
clients:
  alice:
    servers: [zk1, zk2]
    session: 6s
    does:
      - { at: 2s, create: /a }
      - { every: 1s, from: 10s, multi: [{ set: /a, data: '{n}' }] }
timeline:
  - { at: 4900ms, hold: [zk1, zk3], oneWay: true, until: 11500ms }
  - { at: 5s, disconnect: [alice, all] }
duration: 25s
`);
    expect(textOf(chainIn(runSimulation(plan, '4'), 'requests-answered'))).toMatch(
      /zk1 got a request for alice's session.*zk2 got a request for alice's session.*session for zk2.*session for zk1/s,
    );
  });

  it("says that a silence was measured by the leader's clock", () => {
    expect(textOf(storyOfDefect('ZOOKEEPER-1366'))).toMatch(/hadn't heard from .* by its own clock/);
  });
});

describe('the story of a server', () => {
  it('has the purge, and what the disk held at the crash', () => {
    expect(textOf(storyOfDefect('ZABSIM-24'))).toMatch(
      /zk1 purged 5 snapshots before .*\nzk1 lost power\.\nzk1 went down\. Its disk then had no flushed snapshot and a log with/s,
    );
  });

  it('blames no packet if a txn throws', () => {
    const story = chainIn(runSimulation(planWith('ZABSIM-12'), '1'), 'legal-packets');
    expect(story.links.map(({ proof }) => proof.event)).toEqual(['proposed', 'applied', 'protocolError']);
    expect(textOf(story)).not.toContain('packet');
  });
});

it('a story tells of faults only what they did: no leader that is down, and no connection that was closed', () => {
  const plan = planOfText(`ensemble: { servers: 3, forceSync: false }
clients: { app: { servers: [zk1], does: [{ at: 2s, create: /a }] } }
timeline:
  - { at: 3s, disconnect: [app, all] }
  - { at: 4s, crash: all, power: lost, lose: all, restartAfter: 1s }
  - { at: 4.2s, disconnect: [zk1, zk2] }
  - { at: 4.5s, slowDisk: zk3, fsync: 3ms, for: 2s }
duration: 8s
`);
  const story = textOf(chainIn(runSimulation(plan, '1'), 'nothing-committed-lost'));
  expect(story).toMatch(
    /zk3 proposed.*\nThe connections between app and zk1 were reset\..*\nThe disk of zk3 took 3ms/s,
  );
  expect(story.match(/The connections/g)).toHaveLength(1);
});

it('a run whose repetition takes another course has no story, but keeps its events', () => {
  // This defect counts the txns of all runs, so it strikes elsewhere in the repetition.
  const broken = withPlanted('txn applied twice', (plan, breaks) =>
    runSimulation(plan, '1').promises.find(({ name }) => name === breaks),
  );
  expect([broken?.kept, broken?.chain, broken?.evidence?.length !== 0]).toEqual([false, undefined, true]);
});

it('a step rule names the promises that its run goes on to break, in the order of time', () => {
  const [first] = withPlanted('epoch used again', (plan) =>
    runSimulation({ ...plan, steps: 'judged' }, '1').promises.filter(({ stepRule }) => stepRule),
  );
  expect(first?.goesOnToBreak?.slice(0, 2)).toEqual(['one-leader-per-epoch', 'committed-logs-agree']);
  expect(first?.goesOnToBreak).toContain('servers-equal');
});

it('a request that overtakes setWatches is marked, and an auth packet is not', () => {
  const run = new Recording(planWith('ZOOKEEPER-1667'), true);
  const [client, server] = [clientParty(0), 1];
  const setWatches = {
    op: 'setWatches',
    relativeZxid: 0,
    dataWatches: ['/a'],
    existWatches: [],
    childWatches: [],
  };
  const packets = [
    { type: 'connectRequest' },
    ...[{ op: 'auth' }, { op: 'delete', path: '/a', version: -1 }, setWatches].map((body, xid) => ({
      type: 'request',
      xid,
      body,
    })),
  ];
  for (const packet of packets)
    run.onEvent(micros(1), server, { type: 'delivered', from: client, packet } as TraceEvent);
  expect(overtakingSteps(run, client, run.moments)).toMatchObject([
    { moment: { event: { packet: { body: { op: 'delete' } } } }, violates: 'watchesComeFirst' },
    { moment: { event: { packet: { body: { op: 'setWatches' } } } } },
  ]);
});
