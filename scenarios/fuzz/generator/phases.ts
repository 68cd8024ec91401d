/**
 * The catalogue of the phases of a server: how a trace shows each, and how a run brings it about. `aimed` runs send
 * every operation and inject every fault during every phase, and `Coverage` counts which of them a campaign has had.
 */
import type { OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Fault, When } from '../../../sim/model/plan/fault-plan.ts';
import type { TraceEventType } from '../../../sim/model/trace/trace-events.ts';
import { crashOf, cutOff, disconnectOf, dropOf, LEADER } from './builders.ts';
import { create, remove, set } from './clients.ts';
import { drawCreate, drawOperation, drawSetData, EMPTY_RECONFIG, SUPER_USER } from './operations.ts';
import type { EnsembleSettings } from './settings.ts';
import type { Values } from './values.ts';

export interface Phase {
  readonly begins: Pick<When, 'event' | 'fields'>;
  /** The phase ends with the first of these events on the same server, or with the end of the process. */
  readonly ends: readonly TraceEventType[];
  /** With equal weights, a typical kind of request meets this phase in fewer than one run of 40. */
  readonly isRare?: true;
  /** An operation tests the phase only if it has this in common with the txn that begins the phase. */
  readonly shares?: 'path' | 'parent' | 'session';
  readonly settings?: Partial<EnsembleSettings>;
  /** What the guest needs, which is the client that sends operations during the phase. */
  readonly guest?: 'shortest session' | 'no wait';
  readonly cause: (occasion: Occasion) => Stimulus;
}

interface Occasion {
  readonly values: Values;
  /** The server that should enter the phase. Phases that only a leader has ignore it. */
  readonly server: Target;
  /** The name of the client that sends operations during the phase. */
  readonly guest: string;
  /** The znode on which those operations act. */
  readonly path: string;
}

/** What brings a phase about. The faults come first, and the operations are sent just after them. */
export interface Stimulus {
  readonly faults?: readonly (readonly [afterMs: number, fault: Fault, forMs?: number])[];
  readonly operations?: readonly OperationPlan[];
}

const on = (event: TraceEventType, fields: When['fields'] = {}): Phase['begins'] => ({ event, fields });

const writes = (count: number): readonly OperationPlan[] => Array.from({ length: count }, () => set('/'));

/** The server misses some txns, and joins again: as a new process, or with what it has in memory. */
const rejoin =
  (missed: number) =>
  ({ values: { random }, server }: Occasion): Stimulus => ({
    faults: [
      random.chance(0.5)
        ? [0, crashOf([server], { restartAfterMs: random.oneOf([0, 100, 300]) })]
        : [
            0,
            {
              kind: 'disconnect',
              between: [[server], [{ kind: 'leader' }, { kind: 'followers' }]],
              told: 'both',
            },
          ],
    ],
    operations: writes(missed),
  });

const restart = ({ server }: Occasion): Stimulus => ({
  faults: [[0, crashOf([server], { restartAfterMs: 0 })]],
});

/** The leader dies, or its followers leave it while it goes on with its clients. */
const replaceLeader = ({ values: { random } }: Occasion): Stimulus => ({
  faults: random.chance(0.5)
    ? [[0, crashOf(LEADER, { restartAfterMs: random.oneOf([0, 100, 600]) })]]
    : [
        [0, cutOff(LEADER), 800],
        [0, { kind: 'disconnect', between: [[{ kind: 'followers' }], LEADER], told: 'first' }],
      ],
  operations: writes(1),
});

/** The leader logs txns that no follower gets, and comes back when the other servers have a new leader. */
const strandTxns = (): Stimulus => ({
  faults: [
    [0, { kind: 'hold', between: [LEADER, [{ kind: 'followers' }]], oneWay: true }, 200],
    [180, { kind: 'disconnect', between: [LEADER, [{ kind: 'followers' }]], told: 'both' }],
    [180, crashOf(LEADER, { restartAfterMs: 700 })],
  ],
  operations: writes(2),
});

/** Crashes a majority. A server enters read-only mode when it has had no leader for two seconds. */
const loseQuorum = (): Stimulus => ({
  faults: [[0, crashOf([{ kind: 'majority' }], { restartAfterMs: 3500 })]],
});

const writeTo = (values: Values, path: string): Stimulus => ({
  operations: values.random.oneOf<readonly OperationPlan[]>([
    [drawCreate(values, path)],
    [remove(path), drawCreate(values, path)],
    [create(path), remove(path)],
    [create(path), drawSetData(values, path)],
    [{ op: 'setACL', path, acl: values.acl(), version: -1 }],
    [drawOperation('multi', values)],
  ]),
});

const LEARNER_ENDS: readonly TraceEventType[] = ['newLeaderAcked', 'serving', 'state'];
const TXN_ENDS: readonly TraceEventType[] = ['committed', 'stoppedServing'];
const LOCAL_SESSIONS = { localSessionsEnabled: true, localSessionsUpgradingEnabled: true };

const CATALOGUE = {
  start: { begins: on('started'), ends: ['roundStarted', 'serving'], cause: restart },
  election: { begins: on('roundStarted'), ends: ['elected'], cause: rejoin(0) },
  'discovery of a leader': {
    begins: on('state', { to: 'LEADING' }),
    ends: ['epochAcked', 'state'],
    cause: replaceLeader,
  },
  'synchronization of a leader': {
    begins: on('epochAcked'),
    ends: ['established', 'state'],
    cause: replaceLeader,
  },
  discovery: {
    begins: on('delivered', { packet: 'LEADERINFO' }),
    ends: ['zabState', 'state'],
    cause: (occasion) => (occasion.values.random.chance(0.5) ? replaceLeader : rejoin(1))(occasion),
  },
  DIFF: { begins: on('delivered', { packet: 'DIFF' }), ends: LEARNER_ENDS, cause: rejoin(1) },
  TRUNC: {
    isRare: true,
    begins: on('delivered', { packet: 'TRUNC' }),
    ends: LEARNER_ENDS,
    cause: strandTxns,
  },
  SNAP: {
    begins: on('syncDecision', { mode: 'SNAP' }),
    ends: ['newLeaderSent', 'state'],
    settings: { snapshotSizeFactor: -1, constants: { committedLog: 2, snapshotNodes: 1 } },
    cause: rejoin(4),
  },
  'SNAP of a learner': {
    begins: on('snapshotInstalled'),
    ends: LEARNER_ENDS,
    settings: { snapshotSizeFactor: -1, constants: { committedLog: 2, snapshotNodes: 1 } },
    cause: rejoin(4),
  },
  'wait for UPTODATE': { begins: on('newLeaderAcked'), ends: ['serving', 'state'], cause: rejoin(1) },
  broadcast: { begins: on('serving'), ends: ['stoppedServing'], cause: rejoin(0) },
  snapshot: {
    begins: on('snapshotStarted'),
    ends: ['snapshotWritten'],
    settings: { snapCount: 6, constants: { snapshotNodes: 1 } },
    cause: () => ({ operations: writes(6) }),
  },
  shutdown: {
    begins: on('stoppedServing'),
    ends: ['roundStarted'],
    cause: ({ server }) => ({
      faults: [[2, disconnectOf([server])]],
      operations: writes(2),
    }),
  },
  'read-only mode': {
    isRare: true,
    begins: on('servingReadOnly'),
    ends: ['elected'],
    settings: { ...LOCAL_SESSIONS, readOnlyModeEnabled: true },
    cause: loseQuorum,
  },
  'upgrade of a session': {
    begins: on('proposed', { txn: 'createSession' }),
    ends: TXN_ENDS,
    shares: 'session',
    settings: LOCAL_SESSIONS,
    cause: ({ path }) => ({ operations: [create(path, { ephemeral: true, sequential: true })] }),
  },
  'close of a session': {
    begins: on('proposed', { txn: 'closeSession' }),
    ends: TXN_ENDS,
    cause: ({ path }) => ({ operations: [remove(path), create(path, { ephemeral: true }), { op: 'close' }] }),
  },
  'expiry of a session': {
    isRare: true,
    begins: on('sessionExpired'),
    ends: ['applied', 'stoppedServing'],
    guest: 'shortest session',
    // The guest is paused until the phase begins, which makes its session expire.
    cause: () => ({}),
  },
  'move of a session': {
    begins: on('sessionMoved'),
    ends: ['applied', 'stoppedServing'],
    guest: 'no wait',
    cause: ({ guest }) => ({ faults: [[2, dropOf(guest)]] }),
  },
  'reconnection of a client': {
    begins: on('sessionAttached', { isNew: false }),
    ends: ['applied', 'stoppedServing'],
    guest: 'no wait',
    // The guest may watch the znode, which changes while it is away.
    cause: ({ values, guest, path }) => ({ faults: [[0, dropOf(guest)]], ...writeTo(values, path) }),
  },
  'deletion of a container': {
    isRare: true,
    begins: on('proposed', { txn: 'deleteContainer' }),
    ends: TXN_ENDS,
    cause: ({ values: { random }, path }) => ({
      operations: [
        remove(path),
        ...(random.chance(0.5)
          ? [{ ...create(path), ttlMs: 1 }]
          : [{ ...create(path), container: true }, create(`${path}/y`), remove(`${path}/y`)]),
      ],
    }),
  },
  'write to the znode': {
    begins: on('proposed'),
    ends: TXN_ENDS,
    shares: 'path',
    cause: ({ values, path }) => writeTo(values, path),
  },
  'write to its parent': {
    begins: on('proposed'),
    ends: TXN_ENDS,
    shares: 'parent',
    cause: ({ values, path }) => writeTo(values, path.slice(0, path.lastIndexOf('/'))),
  },
  reconfig: {
    isRare: true,
    begins: on('proposed', { txn: 'reconfig' }),
    ends: TXN_ENDS,
    settings: { reconfigEnabled: true },
    cause: () => ({
      operations: [SUPER_USER, EMPTY_RECONFIG],
    }),
  },
} as const satisfies Record<string, Phase>;

export const PHASES: ReadonlyMap<string, Phase> = new Map(Object.entries(CATALOGUE));
