/** Situations of the protocol that one event shows. The runs of two builds are compared by how often they have each. */
import { Reason } from '../../../../protocol/reasons.ts';
import { counterOf, isEpochStart } from '../../../../protocol/zxid.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { isResult, outcomeOfAnswer } from '../../../../sim/model/trace/answers.ts';
import type { EventOf, TraceEvent, TraceEventType } from '../../../../sim/model/trace/trace-events.ts';

/** An event shows the situation if it has this type and `holds` returns true for it. */
interface Situation<Type extends TraceEventType> {
  readonly event: Type;
  readonly holds: (event: EventOf<Type>) => boolean;
}

const when = <Type extends TraceEventType>(
  event: Type,
  holds: (event: EventOf<Type>) => boolean = () => true,
): Situation<Type> => ({ event, holds });

const SITUATIONS = {
  'elected while all looked': when('elected', (event) => event.path === 'looking'),
  'elected by those outside the election': when('elected', (event) => event.path === 'outofelection'),
  'leader established': when('established'),
  'leader stepped down': when('state', (event) => event.from === 'LEADING'),
  'follower lost its leader': when('state', (event) => event.from === 'FOLLOWING'),
  'observer lost its leader': when('state', (event) => event.from === 'OBSERVING'),
  'learner dropped by the leader': when('learnerDropped'),
  'epoch rollover': when('stoppedServing', (event) => event.reason === Reason.ZXID_ROLLOVER),
  'DIFF, nothing missing': when('syncDecision', (event) => event.mode === 'DIFF' && event.queued === 0),
  'DIFF with txns': when('syncDecision', (event) => event.mode === 'DIFF' && event.queued > 0),
  TRUNC: when('syncDecision', (event) => event.mode === 'TRUNC'),
  SNAP: when('syncDecision', (event) => event.mode === 'SNAP'),
  'log truncated': when('logTruncated'),
  'tree taken over': when('snapshotInstalled'),
  'committed while synchronizing': when('applied', (event) => event.cause === 'syncCommit'),
  'log replayed at start': when('recovered', (event) => event.replayed > 0),
  'tree brought to the end of the log': when('applied', (event) => event.cause === 'fastForward'),
  'torn record found': when('recovered', (event) => event.tornRecords > 0),
  'unflushed txns lost': when('crashed', (event) => event.lost > 0),
  'snapshot taken': when('snapshotTaken'),
  'first txn of an epoch committed': when('committed', (event) => counterOf(event.zxid) === 1),
  'session opened': when('sessionAttached', (event) => event.isNew),
  'session taken up again': when('sessionAttached', (event) => !event.isNew),
  'session moved': when('sessionMoved'),
  'request of a moved session refused': when('sessionMovedRefused'),
  'session expired': when('sessionExpired'),
  'session refused': when('sessionRefused'),
  'client throttled': when('throttled'),
  'client saw its session expire': when('keeperState', (event) => event.state === 'Expired'),
  'watch fired': when('watchEvent'),
  'outcome unknown': when('answered', (event) => event.sent && outcomeOfAnswer(event) === 'unknown'),
  'version did not match': when('answered', (event) => isResult('BADVERSION', event)),
  'transaction took place': when(
    'answered',
    (event) => isResult('ok', event) && event.body?.results !== undefined,
  ),
  'write refused': when('applied', (event) => event.txn.body.type === 'error' && event.cause === 'commit'),
  'ephemerals went with their session': when(
    'applied',
    ({ txn: { body }, cause }) => body.type === 'closeSession' && body.paths.length > 0 && cause === 'commit',
  ),
  'connection refused': when('connectFailed', (event) => event.reason === 'refused'),
  'connect timed out': when('connectFailed', (event) => event.reason === 'timeout'),
  'connection reset': when('disconnected', (event) => event.reset),
  'write failed': when('writeFailed'),
  'process exited by itself': when('exited'),
  'refused to start': when('dataDamaged', (event) => event.refuses),
  'packet ignored': when('ignored'),
  'members changed': when('reconfigured', (event) => !isEpochStart(event.version)),
  'next leader named by a reconfiguration': when('elected', (event) => event.path === 'reconfig'),
} as const;

const BY_EVENT = groupBy(
  Object.entries(SITUATIONS).map(([name, situation]) => ({ name, ...situation })),
  ({ event }): TraceEventType => event,
);

export const situationsOf = (event: TraceEvent): readonly string[] =>
  (BY_EVENT.get(event.type) ?? []).filter(({ holds }) => holds(event as never)).map(({ name }) => name);
