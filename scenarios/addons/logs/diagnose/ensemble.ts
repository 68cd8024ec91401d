/** Finds the members and settings of the ensemble, from the logs and a zoo.cfg. */
import type { EnsembleConfig } from '../../../../protocol/config.ts';
import { sid, type Sid } from '../../../../protocol/ids.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import { USUAL_SIZE } from '../facts.ts';
import type { Incident } from '../incident.ts';
import { distinct, type FactIndex, peersIn, UNNAMED } from './fact-index.ts';

/** Missing settings are assumed to be those of ZooKeeper's conf/zoo_sample.cfg, which most ensembles keep. */
export const USUAL_SETTINGS = { tickTime: 2000, initLimit: 10, syncLimit: 5 };
/** ZooKeeper's Administrator's Guide asks for ids from 1 to this. */
const HIGHEST_USUAL_SID = 255;

/** The voters that a server counts, and its rule for a quorum. */
export interface CountedVoters {
  /** This includes voters that must exist although no line names them. Their ids are below zero. */
  readonly voters: readonly Sid[];
  readonly hasQuorumWithout: (absent: Pick<ReadonlySet<Sid>, 'has'>) => boolean;
}

export const isQuorum = (members: CountedVoters, sids: readonly Sid[]): boolean =>
  members.hasQuorumWithout({ has: (id) => !sids.includes(id) });

/** Its own `CountedVoters` are those of all logs together. They stand in where the log of a leader does not tell. */
export interface Ensemble extends CountedVoters {
  readonly members: readonly Sid[];
  /** The members of the leader's process that got a quorum of these supporters at this time. */
  readonly membersOf: (leader: Sid, at: number, supporters: readonly Sid[]) => CountedVoters;
  readonly observers: ReadonlySet<Sid>;
  readonly isStandalone: boolean;
  readonly settings: Incident['settings'];
  readonly tickMs: number;
  /** initLimit ticks: the time in which a learner must connect to a new leader and synchronize. */
  readonly initMs: number;
  /** syncLimit ticks: the silence after which a leader and a learner give each other up. */
  readonly syncMs: number;
  /**
   * All servers have reacted to a silence after this time: syncLimit ticks, and two for the leader's periodic checks.
   */
  readonly detectionMs: number;
}

/** The input of every step of the diagnosis. */
export interface Observed {
  readonly facts: FactIndex;
  readonly ensemble: Ensemble;
}

/** A server is a member if a log names it as a peer, or if it has a log and its id is not a mistake. */
function membersIn(facts: FactIndex): Sid[] {
  const peers = [
    ...facts.of('vote').all.flatMap(({ from, leader }) => [from, leader]),
    ...facts.of('established').all.flatMap(({ supporters }) => supporters),
    ...peersIn(facts.of(['noChannel', 'learner', 'learnerClosed']).all).filter((peer) => peer > 0),
    // A broken connection names a member only if the id is plausible, because anything can connect to an election port.
    ...peersIn(facts.of('peerLost').all).filter((peer) => peer <= HIGHEST_USUAL_SID),
  ];
  return distinct([...facts.sids, ...peers]);
}

/**
 * Whether an id is a mistake in a file myid: it never led or followed, and the other servers do not know it. Such a
 * process ends at its start (QuorumPeer.start), or the others reject it (QuorumCnxManager.connectOne).
 */
function isMistyped(facts: FactIndex, id: Sid): boolean {
  const others = facts.sids.filter((other) => other !== id);
  const hasFailed =
    facts.of('exited', id).all.length > 0 || facts.of('stranger').all.some(({ peer }) => peer === id);
  return (
    hasFailed &&
    facts.of(['established', 'serving', 'sync', 'txn', 'firstTxn'], id).all.length === 0 &&
    others.some((other) => peersOf(facts, other).length > 0) &&
    others.every((other) => !peersOf(facts, other).includes(id))
  );
}

/** The voters that a server names. It logs votes only from those of its own list, and connects only to them. */
const peersOf = (facts: FactIndex, id: Sid, from = -Infinity, to = Infinity): Sid[] =>
  distinct(
    facts
      .of(['vote', 'noChannel', 'established'], id)
      .between(from, to)
      .flatMap((fact) =>
        fact.type === 'established' ? fact.supporters : fact.type === 'vote' ? fact.from : fact.peer,
      ),
  );

/** Adds voters without a name until there are `size`. */
const filledUp = (voters: readonly Sid[], size: number): Sid[] => [
  ...voters,
  ...Array.from({ length: size - voters.length }, (_, index) => sid(UNNAMED - 1 - index)),
];

const majorityOf = (voters: readonly Sid[]): number => Math.floor(voters.length / 2) + 1;

const withQuorumOf = (count: number, voters: readonly Sid[]): CountedVoters => ({
  voters,
  hasQuorumWithout: (absent) => voters.filter((id) => !absent.has(id)).length >= count,
});

function configuredMembers(config: EnsembleConfig): CountedVoters {
  const verifier = createVerifier(config);
  const voters = [...verifier.votingMembers];
  return {
    voters,
    hasQuorumWithout: (absent) => verifier.containsQuorum(new Set(voters.filter((id) => !absent.has(id)))),
  };
}

/**
 * A process reads its members when it starts, so only its own lines tell them. Leader.waitForNewLeaderAck logs the
 * supporters as soon as they are a quorum, so a quorum needs no more than their number.
 */
function membersOfProcesses(facts: FactIndex): Ensemble['membersOf'] {
  // PERF: the lines of a process are read once, because one process may lead thousands of terms.
  const known = new Map<string, Sid[]>();
  return (leader, at, supporters) => {
    const changes = facts.of(['started', 'reconfig'], leader);
    const since = changes.last(-Infinity, at)?.at;
    const key = [leader, since].join();
    const peers = known.getOrInsertComputed(key, () =>
      peersOf(facts, leader, since, changes.first(at + 1)?.at),
    );
    const voters = filledUp(
      distinct([leader, ...supporters, ...peers]),
      supporters.length > 1 ? USUAL_SIZE : 1,
    );
    return withQuorumOf(Math.min(supporters.length, majorityOf(voters)), voters);
  };
}

/** Ids usually count from 1, so an excerpt with a server 4 or 5 is taken to be one of five servers. */
function membersOfAllLogs(facts: FactIndex, named: readonly Sid[], isStandalone: boolean): CountedVoters {
  const isAlone = isStandalone || facts.of('established').last()?.supporters.length === 1;
  const isLarge = named.length < USUAL_SIZE && named.some((id) => id === 4 || id === 5);
  const voters = filledUp(named, isAlone ? 1 : isLarge ? 5 : USUAL_SIZE);
  return withQuorumOf(majorityOf(voters), voters);
}

/** A server counts as an observer if that was its last role. */
function observersIn(facts: FactIndex): Set<Sid> {
  const observes = new Map<Sid, boolean>();
  for (const fact of facts.of(['role', 'leaderLost', 'learner']).all) {
    if (fact.type === 'leaderLost') observes.set(fact.sid, fact.isObserver);
    else if (fact.type === 'role' && fact.role !== 'LOOKING')
      observes.set(fact.sid, fact.role === 'OBSERVING');
    else if (fact.type === 'learner' && fact.isObserver) observes.set(fact.peer, true);
  }
  return new Set([...observes.keys()].filter((id) => observes.get(id)));
}

export function ensembleOf(facts: FactIndex, config: EnsembleConfig | undefined): Ensemble {
  // The settings in the logs override the zoo.cfg, because people change that file after an outage.
  const settings: Incident['settings'] = {
    ...(config && { tickTime: config.tickTime, initLimit: config.initLimit, syncLimit: config.syncLimit }),
    ...Object.fromEntries(facts.of('setting').all.map(({ name, value }) => [name, value])),
  };
  const { tickTime, initLimit, syncLimit } = { ...USUAL_SETTINGS, ...settings };
  const isStandalone =
    facts.of(['role', 'vote', 'leaderLost', 'noChannel', 'noData']).all.length === 0 &&
    (facts.of('standalone').all.length > 0 ||
      facts.logs.symptoms.some((one) => one.isStandalone || one.id === 'standalone') ||
      config?.servers.length === 1);
  const configured = isStandalone || config === undefined || config.servers.length < 2 ? undefined : config;
  const members = distinct([
    ...(configured?.servers.map((server) => server.sid) ?? []),
    ...(configured ? facts.sids : membersIn(facts)).filter((id) => !isMistyped(facts, id)),
  ]);
  const observers = observersIn(facts);
  for (const server of configured?.servers ?? [])
    if (server.learnerType === 'OBSERVER') observers.add(server.sid);
  // The zoo.cfg defines the quorums unless there was a reconfiguration, after which the file has the members of only a
  // part of the time. Groups are used even then, because the logs do not tell them.
  const hasConfiguredQuorums =
    configured !== undefined && (configured.groups !== undefined || facts.of('reconfig').all.length === 0);
  const voters = members.filter((id) => !observers.has(id));
  const common = hasConfiguredQuorums
    ? configuredMembers(configured)
    : membersOfAllLogs(facts, voters, isStandalone);
  const ownMembersOf = membersOfProcesses(facts);
  // A leader's own line goes before the zoo.cfg, because each server has a file of its own, and people edit them.
  const fitsConfig = (supporters: readonly Sid[]): boolean =>
    hasConfiguredQuorums &&
    supporters.every((id) => common.voters.includes(id)) &&
    isQuorum(common, supporters);
  return {
    ...common,
    members: members.toSorted((a, b) => a - b),
    membersOf: (leader, at, supporters) =>
      supporters.length === 0 || fitsConfig(supporters) ? common : ownMembersOf(leader, at, supporters),
    observers,
    isStandalone,
    settings,
    tickMs: tickTime,
    initMs: tickTime * initLimit,
    syncMs: tickTime * syncLimit,
    detectionMs: tickTime * (syncLimit + 2),
  };
}
