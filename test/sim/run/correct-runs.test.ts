import { describe, expect, it } from 'vitest';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';

/** Runs that once seemed to break a promise, or did. Each file says what is special about them. */
const RUNS = [
  ['snapshot-before-commit', '26567/39', 'logsDeleted'],
  ['removed-while-cut-off', '4242/4238', 'settlingReached'],
  ['snapshot-of-a-failed-leader', '23-elections/7783', 'logTruncated'],
  ['clock-stands-still', '25-clocks/3924', 'sessionExpired'],
  ['configuration-without-its-txn', '30a-quick/2460', 'watchEvent'],
  ['expired-as-its-client-returns', 'cdefault/1015', 'sessionExpired'],
  ['watch-of-a-refused-synced-read', 'cswarm/277', 'watchEvent'],
  ['members-without-any-txn', 'a-default/3665', 'watchEvent'],
  ['learner-at-the-end-of-a-hole', 'a-recovery/1883', 'snapshotInstalled'],
  ['watch-on-an-uncommitted-txn', 'b-default/26', 'committed'],
  ['watch-on-a-lost-txn', '8201/26401', 'watchEvent'],
  ['revalidation-during-a-shutdown', '8301/58703', 'sessionRefused'],
  ['flush-ends-during-a-pause', '8201/68110', 'resumed'],
  ['request-of-an-ended-connection', 'b-quick/1244', 'resumed'],
  ['multi-that-the-release-cannot-read', '1', 'answered'],
  ['revalidation-of-another-client', '28/1709', 'sessionMoved'],
  ['unreadable-during-a-multi', '18494/157', 'watchEvent'],
  ['restored-watch-outlives-the-client-watch', 't4-sessions/5301', 'watchEvent'],
  ['reconfiguration-that-its-leader-forgot', 't4-disk/3551', 'established'],
  ['election-splits', 'power/4806', 'elected'],
  ['restart-while-the-clock-stands-still', 'x1-1-clocks/98', 'clockChanged'],
  ['members-read-after-a-forgotten-reconfiguration', 't4-disk/3551', 'answered'],
  ['local-session-moves-during-its-upgrade', 's2-1-watch/716', 'sessionRefused'],
  ['joining-server-ahead-of-the-leader', 's1-2-reconf/417', 'configurationWritten'],
  ['joining-server-with-the-best-vote', 's1-3-reconf/71', 'configurationWritten'],
  ['joining-server-leads', 's3-1-reconf/288', 'established'],
  ['new-voter-asks-again', '10803/12528', 'established'],
  ['joining-server-with-errors-behind-the-reconfiguration', 's1-4-reconf/207', 'established'],
  ['observer-logs-behind-a-gap', 's3-2-reconf/16', 'dataDamaged'],
  ['joining-server-ahead-of-five-voters', '1', 'established'],
  ['promoted-observer-ahead-of-the-voters', '1', 'established'],
  ['handshake-given-up-as-a-pause-ends', 's7-1-calm/992', 'keeperState'],
  ['closed-session-accepted-with-a-late-answer', '34b-3-default/568', 'sessionAttached'],
  ['attempt-outlasts-the-limit-by-rounding', '307931', 'clockChanged'],
  ['flush-syncs-many-log-files', '900563', 'snapshotTaken'],
  ['log-file-for-each-txn', '920336', 'snapshotTaken'],
  ['recursive-watch-on-the-empty-path', '1', 'answered'],
  ['hole-whose-snapshot-is-purged', 'jan8-new/7492', 'purged'],
] as const;

const planOf = (name: string): RunPlan => ({
  ...libraryPlan(`test/testdata/correct-runs/${name}.yaml`),
  steps: 'judged',
});

describe('a run keeps every promise and every step rule', () => {
  it.each(RUNS)('in %s', (name, seed, event) => {
    const events = new Set<string>();
    const sink = { onEvent: (_at: number, _party: number, { type }: { type: string }) => events.add(type) };
    const { promises } = runSimulation(planOf(name), seed, { sinks: [sink] });
    expect(promises.filter(({ kept }) => !kept)).toEqual([]);
    expect(events).toContain(event);
  });
});

describe('a run whose observers answer votes without a pause while TCP backs off', () => {
  it.each([
    ['votes-held-up', '25-swarm/2725'],
    ['votes-are-repeated-late', '30-swarm/8720'],
  ])('is not judged at the limit of events, unless the storm is repaired, in %s', (name, seed) => {
    expect(runSimulation(planOf(name), seed).promises.filter(({ kept }) => !kept)).toEqual([]);
    const { promises } = runSimulation({ ...planOf(name), release: 'ZABSIM-38' }, seed);
    expect(promises.filter(({ kept }) => !kept).map(({ unknown }) => unknown)).toEqual([
      expect.stringContaining('still waited for TCP'),
    ]);
  });
});

describe('a run that leaves the fault model only when a server starts', () => {
  it('voids the promise instead of breaking it', () => {
    const plan = planOf('damage-that-shows-at-the-start');
    const { promises, verdict } = runSimulation(plan, 't4-disk/3801');
    expect(promises.filter(({ kept }) => !kept).map(({ name, voidedBy }) => [name, voidedBy])).toEqual([
      ['nothing-committed-lost', 'flipBit: zk5, in: snapshot at 3.705 s'],
    ]);
    expect(verdict).toBe('kept');
  });
});

describe('a release with ZABSIM-26 never has a leader again', () => {
  it.each(RUNS.filter(([name]) => /^(joining-server|promoted-observer)/.test(name)))(
    'in %s',
    (name, seed) => {
      const { promises } = runSimulation({ ...planOf(name), release: 'ZABSIM-26' }, seed);
      expect(promises.filter(({ kept }) => !kept).map((promise) => promise.name)).toEqual(['liveness']);
    },
  );
});
