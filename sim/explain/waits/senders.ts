/** Finds the clients whose requests a server was working on, so that an overload names the clients behind it. */
import { needsTxn } from '../../../protocol/client-packets.ts';
import { finderBy, groupBy } from '../../kernel/groups.ts';
import { sum } from '../../kernel/numbers.ts';
import type { Sender } from '../../model/trace/load.ts';
import { clientIndex, type Party, processOf } from '../../model/trace/party.ts';
import type { ClientCall } from '../code/znode-history.ts';
import type { RunHistory } from '../history.ts';
import type { Recorded } from '../recording.ts';
import type { Span } from './critical-path.ts';

const MAX_SENDERS = 2;
/** A sender with less than this share of the busiest sender's load is left out. */
const MIN_SHARE = 0.25;
/** For ranking senders, a request weighs as much as this many bytes of data. */
const BYTES_PER_REQUEST = 1000;

const attachmentsOf = finderBy(({ event }: Recorded<'sessionAttached'>) => [event.sessionId]);

/**
 * The clients that had the most requests open at the server during the span, or that connected to it most often. Writes
 * count wherever they were sent, because every server logs them. With `onlyWrites`, nothing else counts.
 */
export function sendersIn(
  history: RunHistory,
  server: Party,
  { from, to }: Span,
  onlyWrites = false,
): Sender[] {
  history.needs({ until: to });
  const attachments = history.recorded('sessionAttached');
  const isAtServer = ({ session, invokedAt }: ClientCall): boolean =>
    session !== undefined &&
    attachmentsOf(attachments, session).findLast(({ at }) => at <= invokedAt)?.party === server;
  const requests = history.calls
    .filter((call) => call.invokedAt < to && (call.endedAt ?? Infinity) > from)
    .filter((call) => needsTxn(call.body) || (!onlyWrites && isAtServer(call)))
    .map((call) => ({
      party: processOf(call.party),
      op: call.body.op.replace(/2$/, ''),
      bytes: bytesOf(call),
    }));
  const connections = (onlyWrites ? [] : history.all('connected', { from, until: to }))
    .filter(({ party, event }) => event.to === server && history.clientPlan(party) !== undefined)
    .map(({ party }) => ({ party, op: 'connect', bytes: 0 }));
  // The clients of a group, such as watcher-1 and watcher-2, count together.
  const groups = groupBy(
    [...requests, ...connections],
    ({ party, op }) => `${history.nameOf(party).replace(/\d+$/, '')} ${op}`,
  );
  const senders = [...groups.values()]
    .map((same) => ({
      clients: [...new Set(same.map(({ party }) => party))]
        .toSorted((a, b) => clientIndex(a) - clientIndex(b))
        .map(history.nameOf),
      op: same[0].op,
      times: same.length,
      bytes: sum(same, ({ bytes }) => bytes),
    }))
    .toSorted((a, b) => loadOf(b) - loadOf(a));
  const most = senders[0] ? loadOf(senders[0]) : 0;
  return senders.filter((one) => loadOf(one) >= MIN_SHARE * most).slice(0, MAX_SENDERS);
}

const loadOf = ({ times, bytes }: Sender): number => times * BYTES_PER_REQUEST + bytes;

/** The znode data and child names in the request and its reply. */
const bytesOf = ({ body, answer }: ClientCall): number =>
  (('data' in body ? body.data?.length : answer?.body?.data?.length) ?? 0) +
  sum(answer?.body?.children ?? [], ({ length }) => length);
