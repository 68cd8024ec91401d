import type { ServerSpec } from '../../../protocol/config.ts';
import { CONFIG_NODE } from '../../../protocol/database/path.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { LearnerType } from '../../../protocol/packets.ts';
import type { Activity, ClientPlan, OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import { atEvent, type TimedFault } from './builders.ts';
import { type RandomSource, randomFor } from './random-source.ts';
import type { RunDraft } from './draft.ts';
import type { FaultContext } from './faults.ts';
import {
  FIRST_RECONFIG_MS,
  hasReconfigs,
  likelyLeader,
  type MemberRoles,
  type PlannedReconfig,
} from './reconfigs.ts';
import { faultsOfAction } from './timeline.ts';
import { repeated } from './extra-clients.ts';

/** The version of the members until the first reconfiguration, if the first leader is established in epoch 1. */
const FIRST_VERSION = '100000000';
/** A reconfiguration that moves a server adds this to its quorum port. */
const PORT_STEP = 100;

interface OperatorContext {
  readonly servers: readonly ServerSpec[];
  readonly reconfigs: readonly PlannedReconfig[];
  readonly tickTime: number;
}

/**
 * Adds an operator, a client that changes the members. Many other clients read /zookeeper/config, as does a library
 * that finds new servers for its application.
 */
export function withOperator(
  clients: readonly ClientPlan[],
  { servers, reconfigs, tickTime }: OperatorContext,
  { reconfigs: subSeed = 0, durationMs, schedule }: RunDraft,
): readonly ClientPlan[] {
  const [first] = reconfigs;
  if (first === undefined) return clients;
  const random = randomFor('operator', subSeed);
  const requests = reconfigs.map((one) => drawRequest(random, one, servers, durationMs));
  const isAtLeader = schedule.kind === 'reshuffle' && random.chance(0.8);
  const operator: ClientPlan = {
    name: 'operator',
    // The faults of a `reshuffle` often cut followers off, and the request would be lost with them.
    servers: isAtLeader ? [likelyLeader(first.from)] : servers.map(({ sid }) => sid),
    sessionTimeoutMs: 20 * tickTime,
    reads: 'local',
    startMs: 0,
    activities: [...requests, lookAtMembers(random, durationMs)],
  };
  const looking = clients.map((client) =>
    random.chance(0.7)
      ? { ...client, activities: [...client.activities, lookAtMembers(random, durationMs)] }
      : client,
  );
  return [...looking, operator];
}

/** Faults make many requests fail, so the operator tries again. */
function drawRequest(
  random: RandomSource,
  reconfig: PlannedReconfig,
  servers: readonly ServerSpec[],
  untilMs: number,
): Activity {
  const operation = requestOf(reconfig, servers, random.chance(0.15) ? FIRST_VERSION : undefined);
  const timing = { startMs: reconfig.atMs, everyMs: random.int(100, 1000), untilMs };
  return repeated(operation, timing, random.oneOf([1, 1, 2, 3, 6]));
}

function lookAtMembers(random: RandomSource, durationMs: number): Activity {
  const startMs = random.int(500, 1500);
  const interval = { kind: 'exponential', minMs: 1, meanMs: Math.floor(durationMs / 12) } as const;
  return {
    startMs,
    repeat: { kind: 'every', interval, untilMs: durationMs, times: 12 },
    operation: { op: 'getData', path: CONFIG_NODE, watch: random.chance(0.5) },
  };
}

function requestOf(
  { changes, members, movedServer }: PlannedReconfig,
  first: readonly ServerSpec[],
  version: string | undefined,
): OperationPlan {
  const servers = first.map((one) =>
    one.sid === movedServer ? { ...one, quorumPort: one.quorumPort + PORT_STEP } : one,
  );
  const condition = version === undefined ? {} : { version };
  if (members !== undefined) return { op: 'reconfig', members: linesOf(members, servers), ...condition };
  const stays = ([, role]: readonly [Sid, LearnerType | undefined]): boolean => role !== undefined;
  const joining = new Map([...changes].filter(stays) as [Sid, LearnerType][]);
  const leaving = [...changes.keys()].filter((sid) => !joining.has(sid));
  return {
    op: 'reconfig',
    ...(joining.size > 0 && { add: linesOf(joining, servers) }),
    ...(leaving.length > 0 && { remove: leaving.join(',') }),
    ...condition,
  };
}

/** `server.4=zk4:2888:3888:observer;2181`, separated by commas. */
const linesOf = (members: MemberRoles, servers: readonly ServerSpec[]): string =>
  servers
    .filter(({ sid }) => members.has(sid))
    .map(({ sid, host, quorumPort, electionPort, clientPort }) => {
      const role = members.get(sid) === 'OBSERVER' ? ':observer' : '';
      return `server.${sid}=${host}:${quorumPort}:${electionPort}${role};${clientPort}`;
    })
    .join(',');

/**
 * In a `mixed` run, up to three faults that come when a server learns of a reconfiguration, or of its commit. Their
 * kinds are taken from the other actions of the run.
 */
export function faultsAtReconfigs(draft: RunDraft, context: FaultContext): readonly TimedFault[] {
  const { actions } = draft;
  if (!hasReconfigs(draft) || actions.length === 0 || draft.schedule.kind !== 'mixed') return [];
  const random = randomFor('faults at reconfigs', draft.reconfigs ?? 0);
  return Array.from({ length: random.int(0, 3) }, () => {
    const trigger = atEvent({
      event: random.oneOf(['configurationWritten', 'configurationWritten', 'reconfigured'] as const),
      count: random.int(1, 6),
      // The first leader causes these events too, when it gives the configuration its version.
      afterMs: random.int(FIRST_RECONFIG_MS, Math.floor(draft.durationMs / 2)),
      delayMs: random.oneOf([0, 0, 0, 1, 5, 20]),
    });
    const length = { kind: 'scale', share: random.int(0, 100) } as const;
    return faultsOfAction(
      { kind: random.oneOf(actions).kind, length, subSeed: random.int(0, 2 ** 31 - 1) },
      trigger,
      context,
    );
  }).flat();
}
