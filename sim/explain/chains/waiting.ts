/** Selects the facts behind the long parts of a wait. So if two faults prolonged a wait, the chain shows both. */
import { groupBy } from '../../kernel/groups.ts';
import { sum } from '../../kernel/numbers.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import { eventFact, type Facts, faultFact } from '../facts/fact.ts';
import type { RunHistory } from '../history.ts';
import { barrierAt, momentIn, whyUnusable } from '../waits/blocked.ts';
import { lengthOf, type Stretch } from '../waits/critical-path.ts';
import { type MeasuredWait, waitOf } from '../waits/waits.ts';
import { closesPort, faultAmong, faultsIn, hindrance, isOfDisk, isOfProcess } from './faults.ts';
import type { Selection } from './selection.ts';
import { isOfName, ofJoining, ofProcess, ofQuorum, ofRoleEnd } from './servers.ts';

/** A part that takes less than this share of the wait gets no facts. */
const MIN_SHARE = 0.05;

export function ofWait(history: RunHistory, measured: MeasuredWait): Selection {
  const longest = [...groupBy(measured.stretches, ({ purpose }) => JSON.stringify(purpose)).values()]
    .filter((same) => sum(same, lengthOf) >= MIN_SHARE * lengthOf(measured))
    .toSorted((a, b) => sum(b, lengthOf) - sum(a, lengthOf))
    .flatMap((same) => same.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, 1));
  return { wait: waitOf(history, measured), facts: longest.flatMap((one) => ofStretch(history, one)) };
}

function ofStretch(history: RunHistory, stretch: Stretch): Facts {
  const { why, who, peer, cause } = stretch.purpose;
  const at = momentIn(stretch);
  const period = { since: stretch.from, at: stretch.to };
  if (why === 'noQuorum') return ofQuorum(history, at);
  if (cause !== undefined) return [faultFact(faultsIn(history).find((one) => one.cause === cause))];
  if (who === undefined) return [];
  if (why === 'stopped' || why === 'start') return ofProcess(history, who, at);
  if (why === 'noServer') return ofConnectString(history, who, at);
  if (why === 'disk' || why === 'snapshot' || why === 'loading')
    return [faultFact(faultAmong(history, period, (one) => isOfDisk(one, who)))];
  if (why === 'threads' || why === 'cores')
    return [faultFact(faultAmong(history, period, (one) => isOfProcess(one, who)))];
  if (history.first('stoppedServing', { of: who, from: stretch.to, until: stretch.to }))
    return ofRoleEnd(history, who, stretch.to);
  if (peer === undefined) return [];
  const middle = micros(Math.round((stretch.from + stretch.to) / 2));
  const [server, other] = isServer(peer) ? [peer, who] : [who, peer];
  if (history.isDown(server, middle)) return ofProcess(history, server, middle);
  const closed = faultAmong(history, period, (one) => closesPort(one, other, server));
  return [faultFact(hindrance(history, who, peer, period) ?? closed)];
}

/** What kept the client from the servers in its connect string. If one was usable, that's its last failed attempt. */
export function ofConnectString(history: RunHistory, client: Party, at: Micros): Facts {
  const known = history.clientPlan(client)?.servers ?? [];
  const usable = known.filter((server) => whyUnusable(history, server, client, at) === undefined);
  if (usable.some((server) => history.isServing(server, at))) return failedAttempt(history, client, at);
  return known.flatMap((server) => {
    const barrier = barrierAt(history, client, server, at);
    if (barrier !== undefined) return [faultFact(barrier)];
    if (history.isDown(server, at)) return ofProcess(history, server, at);
    const refused = history.last('sessionRefused', {
      of: server,
      from: history.connectionOf(client, at)?.at,
      until: at,
    });
    const isReadOnly = history.isReadOnly(server, at);
    return [
      ...ofProcess(history, server, at),
      ...ofQuorum(history, at, server),
      ...(usable.includes(server) || isReadOnly ? ofJoining(history, server, at) : []),
      isReadOnly ? eventFact(refused) : undefined,
    ];
  });
}

/** The last attempt since the client's last connection that failed on a name, or that a server refused. */
function failedAttempt(history: RunHistory, client: Party, at: Micros): Facts {
  const period = { from: history.connectionOf(client, at)?.at, until: at };
  const hasService = history.clientPlan(client)?.service !== undefined;
  const failed = history.last('connectFailed', {
    ...period,
    of: client,
    where: (one) => hasService || isOfName(one),
  });
  const readiness = history.lastOf(['probeFailed', 'notReady'], { until: at });
  const lookup = history.last('lookedUp', { of: client, until: at });
  if (failed === undefined && lookup === undefined) return [];
  const until = failed?.at ?? lookup?.at ?? at;
  const moved = faultsIn(history).findLast(
    (fault) => fault.at <= until && ['deletedPod', 'powerLoss', 'rollout'].includes(fault.cause.id),
  );
  return [eventFact(failed), faultFact(moved), eventFact(lookup), failed && eventFact(readiness)];
}
