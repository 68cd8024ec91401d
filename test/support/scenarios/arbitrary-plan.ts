import * as fc from 'fast-check';
import { isChained } from '../../../sim/model/plan/chain.ts';
import type { EnsembleConfig, ServerSpec } from '../../../protocol/config.ts';
import { sid } from '../../../protocol/ids.ts';
import { definitionOf, SETTING_NAMES, type SettingName, withDefaults } from '../../../protocol/settings.ts';
import { ISSUES } from '../../../protocol/release/release.ts';
import { expectationText } from '../../../sim/model/expectations/catalogue.ts';
import { PROMISES } from '../../../sim/judge/checkers/promise-names.ts';
import { QUIET_DISKS, QUIET_NETWORK, QUIET_PROCESSES } from '../../../sim/model/plan/plan-defaults.ts';
import { scenarioNames } from '../../../sim/model/plan/text/names.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ClockPlan } from '../../../sim/model/plan/environment-plan.ts';
import { bytes, distribution, linkQuality, time, timeBetween } from './arbitrary-plan/amounts.ts';
import { expectation, type Roster } from './arbitrary-plan/expectations.ts';
import { caption, timelineEntry } from './arbitrary-plan/timeline.ts';
import { activity } from './arbitrary-plan/workload.ts';
import { supervisor } from './arbitrary-plan/parameters.ts';

/** Plans with everything that a scenario file can express. */
export const arbitraryPlan: fc.Arbitrary<RunPlan> = fc
  .record({ participants: fc.integer({ min: 1, max: 4 }), observers: fc.integer({ min: 0, max: 2 }) })
  .chain(({ participants, observers }) => fc.tuple(arbitraryServers(participants, observers), clientNames))
  .chain(([servers, clients]) => fc.tuple(planOf(servers, clients), arbitraryPast(servers)))
  .map(([plan, past]) => ({ ...plan, ...past }));

const clientNames = fc.uniqueArray(fc.stringMatching(/^[a-d][a-z0-9_-]{0,3}$/), {
  minLength: 1,
  maxLength: 3,
});

function planOf(servers: readonly ServerSpec[], clients: readonly string[]): fc.Arbitrary<RunPlan> {
  const roster: Roster = { servers, clients, nameOf: scenarioNames(servers, clients) };
  return timeBetween(1_000, 100_000).chain((durationMs) =>
    fc.record({
      name: fc.stringMatching(/^[a-z0-9]{1,5}(-[a-z0-9]{1,5})?$/),
      description: fc
        .string({ unit: 'binary', minLength: 1, maxLength: 30 })
        .map((text) => `A ${text}`.trim()),
      ensemble: arbitraryEnsemble(servers),
      network: fc.oneof(fc.constant(QUIET_NETWORK), fc.record({ ...linkQuality, pairOffset: distribution })),
      supervisor: fc.option(supervisor, { nil: undefined }),
      znodes: fc.option(
        fc.dictionary(fc.stringMatching(/^(\/[a-d:# ]{1,3}){1,3}$/), fc.string(), {
          minKeys: 1,
          noNullPrototype: true,
        }),
        { nil: undefined },
      ),
      disks: fc.oneof(
        fc.constant(QUIET_DISKS),
        fc.record({
          fsync: distribution,
          throughput: fc.option(bytes, { nil: undefined }),
          holesInLogs: fc.option(fc.constant(true), { nil: undefined }),
          halfWrittenFiles: fc.option(fc.constant(true), { nil: undefined }),
        }),
      ),
      clocks: arbitraryClocks(servers),
      processes: fc.oneof(
        fc.constant(QUIET_PROCESSES),
        fc.record({ boot: distribution, stage: distribution, shutdown: distribution }),
      ),
      cpu: fc.option(fc.record({ cores: fc.constantFrom(0.5, 4), speed: fc.constantFrom(0.1, 1) }), {
        nil: undefined,
      }),
      clients: fc.tuple(...clients.map((name) => arbitraryClient(name, servers, durationMs))),
      timeline: fc.array(timelineEntry(roster, durationMs), { maxLength: 8 }).map(fromFree),
      expectations: fc.array(
        expectation(roster).chain((plan) =>
          fc
            .oneof(fc.constant(expectationText(plan, roster.nameOf)), fc.string())
            .map((text) => ({ ...plan, text, source: '' })),
        ),
        { maxLength: 4 },
      ),
      captions: fc.array(caption(roster, durationMs), { minLength: 1, maxLength: 3 }),
      durationMs: fc.constant(durationMs),
      settlingMs: time,
    }),
  );
}

/** Drops entries at the top that wait for the one above them. */
const fromFree = (entries: readonly TimelineEntry[]): readonly TimelineEntry[] => {
  const first = entries.findIndex(({ trigger }) => !isChained(trigger));
  return first < 0 ? [] : entries.slice(first);
};

/** Releases, and where a file comes from. */
const arbitraryPast = (
  servers: readonly ServerSpec[],
): fc.Arbitrary<
  Pick<RunPlan, 'release' | 'serverReleases' | 'gaps' | 'healthy' | 'inspections' | 'history' | 'recorded'>
> => {
  const release = fc.constantFrom('3.4.13', '3.9.4', 'repaired', 'ZOOKEEPER-1419', '3.5.5,ZOOKEEPER-1419');
  const sids = fc.subarray(
    servers.map((server) => server.sid),
    { minLength: 1 },
  );
  return fc.record(
    {
      release,
      serverReleases: fc
        .tuple(sids, release)
        .map(([some, one]) => some.map((sid) => ({ sid, release: one }))),
      gaps: fc.constant('broken' as const),
      healthy: fc.record({ answersWithinMs: fc.integer({ min: 1, max: 100_000 }) }, { requiredKeys: [] }),
      inspections: fc.integer({ min: 1, max: 100 }),
      history: fc.record({
        issue: fc.constantFrom(...ISSUES),
        title: fc.string({ minLength: 1 }),
        breaks: fc.constantFrom(...PROMISES),
      }),
      recorded: fc.record({
        seed: fc.oneof(fc.string(), fc.constantFrom('1', '7/12', '0x1', 'null', '1e5', '')),
        promise: fc.constantFrom(...PROMISES),
        // In a file of 0.5.0 or earlier, the loader may add `roleInOn`.
        version: fc.constantFrom('0.6.0', '1.0', '10.20.30-beta.1'),
        build: fc.oneof(
          fc.stringMatching(/^[0-9a-f]{8}$/),
          fc.constantFrom('12345678', '1234567e8', undefined),
        ),
        fingerprint: fc.oneof(
          fc.stringMatching(/^[0-9a-f]{16}$/),
          fc.constantFrom('1234567890123456', '12345678901234e5', '0000000000000000'),
        ),
      }),
    },
    { requiredKeys: [] },
  );
};

/** Some servers share a host and have different ports; some are numbered out of order. No host has a domain to drop. */
function arbitraryServers(participants: number, observers: number): fc.Arbitrary<readonly ServerSpec[]> {
  const indices = Array.from({ length: participants + observers }, (_, i) => i);
  return fc
    .record({
      ids: fc.uniqueArray(fc.integer({ min: 0, max: 254 }), {
        minLength: indices.length,
        maxLength: indices.length,
      }),
      areNumbered: fc.boolean(),
      hosts: fc.constantFrom<readonly string[]>(
        ['zk1', 'zk2', 'zk3', 'zk4', 'zk5', 'zk6'],
        ['10.0.0.1', '1.5', 'a-b', 'null', '1e5', 'x_1'],
        ['h', 'h', 'k', 'k', 'h', 'last-of'],
      ),
    })
    .map(({ ids, areNumbered, hosts }) =>
      indices.map((i) => ({
        sid: sid(areNumbered ? (ids[i] ?? i) : i + 1),
        host: hosts[i] ?? `zk${i}`,
        quorumPort: hosts[0] === 'h' ? 2888 + i : 2888,
        electionPort: hosts[0] === 'h' ? 3888 + i : 3888,
        clientPort: hosts[0] === 'h' ? 2181 + i : 2181,
        learnerType: i < participants ? 'PARTICIPANT' : 'OBSERVER',
      })),
    );
}

/** Session timeouts are drawn together, because the minimum must not be above the maximum. */
const OWN_SETTINGS = SETTING_NAMES.filter((name) => !name.endsWith('SessionTimeout'));

function arbitrarySetting(name: SettingName): fc.Arbitrary<number | boolean | string> {
  const { value } = definitionOf(name);
  if (value.type === 'flag') return fc.boolean();
  if (value.type === 'text') return fc.stringMatching(value.pattern);
  if (value.type === 'share') return fc.constantFrom(-1, 0, 0.33, 0.9);
  // The requests of the clients must fit into the buffer.
  const min = name === 'juteMaxBuffer' ? 0xfffff : value.min;
  return fc.integer({ min: min ?? 0, max: value.max ?? 4 * 2 ** 20 });
}

function arbitraryEnsemble(servers: readonly ServerSpec[]): fc.Arbitrary<EnsembleConfig> {
  const settings = Object.fromEntries(OWN_SETTINGS.map((name) => [name, arbitrarySetting(name)]));
  const ms = fc.integer({ min: 1, max: 100_000 });
  const sessions = fc.option(fc.record({ min: ms, more: ms }), { nil: undefined });
  return fc
    .tuple(fc.record(settings, { requiredKeys: [] }), sessions, fc.boolean())
    .map(([set, session, isGrouped]) => ({
      ...withDefaults({
        ...set,
        ...(session && { minSessionTimeout: session.min, maxSessionTimeout: session.min + session.more }),
      }),
      ...(isGrouped && groupsOf(servers)),
      servers,
    }));
}

/** Puts participants into two groups in turn, and gives every second one a weight. */
function groupsOf(servers: readonly ServerSpec[]): Pick<EnsembleConfig, 'groups' | 'weights'> {
  const sids = servers.filter((server) => server.learnerType === 'PARTICIPANT').map((server) => server.sid);
  const groups = [0, 1].map((group) => [group, sids.filter((_, i) => i % 2 === group)] as const);
  const weights = sids.flatMap((sid, i) => (i % 2 === 0 ? [[sid, i] as const] : []));
  return { groups: new Map(groups.filter(([, members]) => members.length > 0)), weights: new Map(weights) };
}

const arbitraryClocks = (servers: readonly ServerSpec[]): fc.Arbitrary<readonly ClockPlan[]> =>
  fc
    .tuple(
      fc.shuffledSubarray(servers.map((server) => server.sid)),
      fc.array(fc.integer({ min: -500_000, max: 500_000 }), { minLength: 6, maxLength: 6 }),
    )
    .map(([sids, numbers]) =>
      sids.map((sid, i) => ({ sid, offsetMs: numbers[i] ?? 0, driftPpm: numbers[i + 1] ?? 0 })),
    );

const arbitraryClient = (
  name: string,
  servers: readonly ServerSpec[],
  durationMs: number,
): fc.Arbitrary<ClientPlan> =>
  timeBetween(0, durationMs - 1).chain((startMs) =>
    fc
      .record({
        servers: fc.shuffledSubarray(
          servers.map((server) => server.sid),
          { minLength: 1 },
        ),
        sessionTimeoutMs: fc.integer({ min: 1, max: 100_000 }),
        library: fc.constantFrom(undefined, { name: 'c' }, { name: 'java', release: '3.5.7' }),
        reads: fc.constantFrom('local', 'synced'),
        setsWatchesAgain: fc.boolean(),
        restartAfterExitMs: fc.option(timeBetween(1, 60_000), { nil: undefined }),
        canBeReadOnly: fc.constantFrom(true, undefined),
        firstXid: fc.option(fc.integer({ min: 1, max: 2 ** 32 - 1 }), { nil: undefined }),
        activities: fc.array(activity(startMs, durationMs), { maxLength: 4 }),
      })
      .map(({ setsWatchesAgain, firstXid, ...client }) => ({
        ...client,
        name,
        startMs,
        ...(!setsWatchesAgain && { autoWatchReset: false }),
        ...(firstXid !== undefined && { firstXid }),
      })),
  );
