import type { RequestBody } from '../../../protocol/client-packets.ts';
import type { TxnBody } from '../../../protocol/database/txn.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { TraceScope } from '../../judge/checkers/checker.ts';
import { isMessageEvent, isStatusEvent } from '../../model/trace/event-kinds.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import { isIn } from '../../kernel/groups.ts';

/** Whether the event concerns a party, zxid, epoch, session, operation or path that the scope names. */
export function isRelevant(scope: TraceScope, party: Party, event: TraceEvent): boolean {
  if (isMessageEvent(event.type) || isFirstBoot(event)) return false;
  const { parties = [], zxids = [], epochs = [], sessions = [], paths = [], operations = [] } = scope;
  const zxid = zxidOf(event);
  const session = sessionOf(event);
  return (
    (isStatusEvent(event.type) && parties.some((one) => processOf(one) === party)) ||
    ('struck' in event && event.struck.some((target) => isIn(parties, target))) ||
    (zxid !== undefined && zxids.includes(zxid)) ||
    ('epoch' in event && epochs.includes(event.epoch)) ||
    (session !== undefined && sessions.includes(session)) ||
    ('op' in event && operations.some(({ client, op }) => processOf(client) === party && op === event.op)) ||
    pathsOf(event).some((path) => paths.includes(path))
  );
}

/** Whether the event belongs to the first start of a server with an empty disk, which explains no violation. */
const isFirstBoot = (event: TraceEvent): boolean =>
  (event.type === 'started' && event.incarnation === 1) ||
  (event.type === 'recovered' && event.lastZxid === NO_TXNS && event.currentEpoch === 0) ||
  (event.type === 'epochWritten' && event.epoch === 0);

function zxidOf(event: TraceEvent): Zxid | undefined {
  if ('zxid' in event) return event.zxid;
  return 'txn' in event ? event.txn.zxid : undefined;
}

function sessionOf(event: TraceEvent): SessionId | undefined {
  if ('sessionId' in event) return event.sessionId;
  return 'txn' in event ? event.txn.sessionId : undefined;
}

function pathsOf(event: TraceEvent): readonly string[] {
  if ('txn' in event) return pathsIn(event.txn.body);
  if (event.type === 'invoked') return pathsIn(event.body);
  const path =
    event.type === 'answered' ? event.body?.path : event.type === 'watchEvent' ? event.path : undefined;
  return path === undefined ? [] : [path];
}

export function pathsIn(body: TxnBody | RequestBody): readonly string[] {
  if ('txns' in body) return body.txns.flatMap(pathsIn);
  if ('paths' in body) return body.paths;
  if ('op' in body && body.op === 'multi') return body.ops.flatMap(pathsIn);
  return 'path' in body ? [body.path] : [];
}
