import type { Sid } from '../../../protocol/ids.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Fault, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import {
  ALL_SERVERS,
  at,
  crashOf,
  cutOff,
  disconnectOf,
  lasting,
  later,
  LEADER,
  named,
  when,
  type TimedFault,
} from './builders.ts';
import { create } from './clients.ts';
import { extraClient, repeated } from './extra-clients.ts';
import { lossForGood } from './faults.ts';
import { after, drawDelay, firstSince, moments } from './moments.ts';
import type { RandomSource, Weights } from './random-source.ts';
import { likelyLeader, withRole, type MemberRoles, type PlannedReconfig } from './reconfigs.ts';
import { drawLoss } from './relay.ts';
import type { RunSetup, Schedule } from './schedule.ts';

/** The events at which a reconfiguration is committed, or the next leader takes it up. */
const PROGRESS = moments(
  [3, 'reconfigured'],
  [2, 'configurationWritten'],
  [1, 'stoppedServing'],
  [1, 'epochAcked'],
  [1, 'newLeaderAcked'],
  [1, 'established'],
);

/** Servers fall behind, and clients begin to write, up to this long before the operator's request. */
const AHEAD_MS = 600;
/** Time for an election or two after the leader has given up. */
const ELECTIONS_MS = 2000;

/**
 * The members change while clients write. Each reconfiguration gets the faults of one of the `SITUATIONS`, most of
 * which delay its commit. These faults choose their targets by their roles before and after the reconfiguration.
 */
export function reshuffle(random: RandomSource, setup: RunSetup): Schedule {
  const { reconfigs, settings } = setup;
  const [first] = reconfigs;
  if (first === undefined) return { ...setup, faults: [] };
  const syncMs = settings.syncLimit * settings.tickTime;
  const durationMs = Math.max(setup.durationMs, first.atMs + syncMs + 2 * settings.tickTime + ELECTIONS_MS);
  // A server that has restarted is in an earlier election round than the others.
  const election = at(Math.floor(0.4 * first.atMs), crashOf(LEADER, { restartAfterMs: 0 }));
  const expendable = named(setup.expendable.map(({ sid }) => sid));
  const episodes = reconfigs.flatMap((reconfig) => {
    const scene = {
      ...groupsOf(reconfig),
      atMs: reconfig.atMs,
      syncMs,
      tickTime: settings.tickTime,
      expendable,
    };
    const moment = firstSince(scene.atMs, random.weighted(PROGRESS), drawDelay(random));
    const more = when(moment, drawFailure(random, random.chance(0.6) ? LEADER : drawGroup(random, scene)));
    return [...random.weighted(SITUATIONS)(random, scene), ...random.some([more], 0.25)];
  });
  const writers = reconfigs.map(({ atMs, from }, index) => {
    const timing = { startMs: atMs - AHEAD_MS, everyMs: random.ms(40, 150), untilMs: durationMs };
    const writes = repeated(create('/{client}-{n}'), timing, Math.ceil((2 * AHEAD_MS) / timing.everyMs));
    return { ...extraClient(`writer${index + 1}`, setup, [writes]), servers: [likelyLeader(from)] };
  });
  const faults = [...random.some([election], 0.5), ...episodes];
  return { ...setup, durationMs, clients: [...setup.clients, ...writers], faults };
}

/** The voters before and after a reconfiguration, apart from the leader. Neither list is empty. */
interface Groups {
  readonly old: readonly Sid[];
  readonly next: readonly Sid[];
}

interface Scene extends Groups {
  /** When the operator asks for the reconfiguration. */
  readonly atMs: number;
  /** How long the leader waits for silent followers. */
  readonly syncMs: number;
  readonly tickTime: number;
  readonly expendable: readonly Target[];
}

function groupsOf({ from, to }: PlannedReconfig): Groups {
  const followers = (members: MemberRoles): readonly Sid[] =>
    withRole(members, 'PARTICIPANT').filter((sid) => sid !== likelyLeader(from));
  return { old: followers(from), next: followers(to) };
}

type Situation = (random: RandomSource, scene: Scene) => readonly TimedFault[];

const SITUATIONS: Weights<Situation> = [
  [3, split],
  [4, succession],
  [3, latecomer],
  [4, loss],
  [2, slowAcks],
];

/**
 * One group of followers, the old or the new ones, loses the leader, and the other followers reconnect to it. Then that
 * group is cut off from everybody, until both sides have had time to elect.
 */
function split(random: RandomSource, scene: Scene): readonly TimedFault[] {
  const away = random.chance(0.8) ? scene.old : scene.next;
  const others = othersThan(away, scene);
  const failure = later(random.ms(1, 100), drawFailure(random, others.length > 0 ? others : LEADER));
  const fromLeader: Fault = { kind: 'partition', groups: [named(away), LEADER], oneWay: false };
  const ms = scene.syncMs + ELECTIONS_MS;
  return [
    lasting(ms, when(proposal(scene), fromLeader)),
    ...random.some([failure], 0.8),
    lasting(ms, later(random.int(1, Math.floor(scene.syncMs / 2)), cutOff(named(away)))),
  ];
}

/**
 * Most of the new followers miss some writes and the proposal, so the leader steps down. Those that gain a vote come
 * back first, and the next leader completes the reconfiguration with them. Then the other servers crash, and the
 * servers that were behind have to go on alone.
 */
function succession(random: RandomSource, scene: Scene): readonly TimedFault[] {
  const { old, next, atMs, syncMs, tickTime } = scene;
  const witness = random.oneOf(old);
  const behind = next.length > 1 ? next.filter((sid) => sid !== witness) : next;
  const newcomers = behind.filter((sid) => !old.includes(sid));
  const first = newcomers.length > 0 ? newcomers : behind;
  const last = behind.filter((sid) => !first.includes(sid));
  // The leader refuses the request if it has already dropped these servers.
  const aheadMs = Math.min(random.int(AHEAD_MS / 3, AHEAD_MS), Math.floor(syncMs / 2));
  const silence = (sids: readonly Sid[]): TimedFault =>
    at(atMs - aheadMs, { kind: 'hold', between: [named(sids), ALL_SERVERS], oneWay: false });
  const [on] = named([random.oneOf(first)]);
  const hasApplied = { ...firstSince(scene.atMs, { event: 'reconfigured' }, drawDelay(random)), on };
  const others = [...LEADER, ...othersThan(behind, scene)];
  return [
    lasting(aheadMs + syncMs + 2 * tickTime, silence(first)),
    ...(last.length > 0 ? [{ ...silence(last), ending: { kind: 'untilNext' } } as const] : []),
    when(hasApplied, crashOf(others, { restartAfterMs: random.int(500, 4000) })),
  ];
}

/** One server still synchronizes with the leader while writes and the reconfiguration are proposed and committed. */
function latecomer(random: RandomSource, { old, next, atMs }: Scene): readonly TimedFault[] {
  const target = named([random.oneOf([...old, ...next])]);
  const synchronizing = when(after({ event: 'newLeaderSent' }, 1, 0), { kind: 'stallDisk', target });
  return [
    at(atMs - random.int(AHEAD_MS / 2, AHEAD_MS), disconnectOf(target)),
    lasting(random.int(AHEAD_MS, 2 * AHEAD_MS), synchronizing),
  ];
}

/** As many machines as possible are lost for good before the commit, and others may restart. */
function loss(random: RandomSource, scene: Scene): readonly TimedFault[] {
  const { expendable } = scene;
  const gone = expendable.length > 0 ? lossForGood(expendable) : drawFailure(random, LEADER);
  const failure = later(random.ms(1, 300), drawCrash(random, drawGroup(random, scene)));
  return [
    lasting(random.ms(50, AHEAD_MS), when(proposal(scene), holdOf(drawGroup(random, scene)))),
    later(random.oneOf([0, 0, 20]), gone),
    ...random.some([failure], 0.5),
  ];
}

/** One group acknowledges the reconfiguration late, and the other followers acknowledge the next writes late. */
function slowAcks(random: RandomSource, scene: Scene): readonly TimedFault[] {
  const late = random.chance(0.5) ? scene.next : scene.old;
  const others = othersThan(late, scene);
  const ms = random.int(100, Math.max(100, Math.min(AHEAD_MS, Math.floor(scene.syncMs / 2))));
  return [
    lasting(ms, when(proposal(scene), holdOf(named(late)))),
    ...(others.length > 0
      ? [lasting(ms, later(Math.floor(ms / 2), { kind: 'stallDisk', target: others }))]
      : []),
  ];
}

const proposal = (scene: Scene): Trigger =>
  firstSince(scene.atMs, { event: 'proposed', fields: { txn: 'reconfig' } }, 0);

const othersThan = (sids: readonly Sid[], { old, next }: Groups): readonly Target[] =>
  named([...new Set([...old, ...next])].filter((sid) => !sids.includes(sid)));

function drawGroup(random: RandomSource, { old, next }: Groups): readonly Target[] {
  const sids = random.oneOf([old, old, next]);
  return named(random.chance(0.7) ? sids : [random.oneOf(sids)]);
}

/** The leader hears nothing from these servers. */
const holdOf = (target: readonly Target[]): Fault => ({
  kind: 'hold',
  between: [target, LEADER],
  oneWay: true,
});

const drawCrash = (random: RandomSource, target: readonly Target[]): Fault =>
  crashOf(target, { ...drawLoss(random), restartAfterMs: random.ms(10, 1000) });

const drawFailure = (random: RandomSource, target: readonly Target[]): Fault =>
  random.chance(0.6) ? disconnectOf(target) : drawCrash(random, target);
