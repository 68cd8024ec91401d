/** Finds the cause of each long part of a wait. So if two faults have prolonged a wait, the chain names both. */
import { groupBy } from '../../kernel/groups.ts';
import { sum } from '../../kernel/numbers.ts';
import { micros, type Micros } from '../../kernel/time.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import {
  closesPort,
  faultAmong,
  faultLink,
  faultsIn,
  hindrance,
  isOfDisk,
  isOfProcess,
} from '../chains/faults.ts';
import type { RunHistory } from '../history.ts';
import { whyNotFound } from '../chains/names.ts';
import { type Answer, joined, UNKNOWN } from '../question.ts';
import { rule } from '../rules.ts';
import { accepts, barrierAt, momentIn, whyUnusable } from './blocked.ts';
import { lengthOf, type Span, type Stretch } from './critical-path.ts';
import { type MeasuredWait, waitOf } from './waits.ts';

/** A part that takes less than this share of the wait is not explained. */
const MIN_SHARE = 0.05;

export function whyWaited(history: RunHistory, measured: MeasuredWait): Answer {
  const long = [...groupBy(measured.stretches, ({ purpose }) => JSON.stringify(purpose)).values()]
    .filter((same) => sum(same, lengthOf) >= MIN_SHARE * lengthOf(measured))
    .flatMap((same) => same.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, 1));
  // Parts without a quorum differ only in which voters were missing, so only the longest gets the count of voters.
  const [main] = long
    .filter(({ purpose }) => purpose.why === 'noQuorum')
    .toSorted((a, b) => lengthOf(b) - lengthOf(a));
  const answers = long.map((one) => whyStretch(history, one, one === main));
  return joined({ wait: waitOf(history, measured) }, ...answers);
}

function whyStretch(history: RunHistory, stretch: Stretch, isMain: boolean): Answer {
  const { why, who, peer, cause } = stretch.purpose;
  const at = momentIn(stretch);
  const period = { since: stretch.from, at: stretch.to };
  if (why === 'noQuorum') return { asks: [{ about: 'quorum', at, onlyFaults: !isMain }] };
  if (cause !== undefined)
    return { links: [faultLink(faultsIn(history).find((one) => one.cause === cause))] };
  if (who === undefined) return UNKNOWN;
  if (why === 'stopped' || why === 'start') return { asks: [{ about: 'process', party: who, at }] };
  if (why === 'noServer') return whyNoServer(history, who, at);
  if (why === 'disk' || why === 'snapshot' || why === 'loading')
    return { links: [faultLink(faultAmong(history, period, (one) => isOfDisk(one, who)))] };
  if (why === 'threads' || why === 'cores')
    return { links: [faultLink(faultAmong(history, period, (one) => isOfProcess(one, who)))] };
  if (why === 'followersSilent' || why === 'leaderSilent') {
    const hasLeft = history.first('stoppedServing', { of: who, from: stretch.to, until: stretch.to });
    if (hasLeft !== undefined) return { asks: [{ about: 'roleEnd', server: who, at: stretch.to }] };
  }
  return peer === undefined ? UNKNOWN : whyUnanswered(history, who, peer, stretch);
}

/** Why the peer did not answer during the span, or only slowly. */
function whyUnanswered(history: RunHistory, who: Party, peer: Party, { from, to }: Span): Answer {
  const at = micros(Math.round((from + to) / 2));
  const [server, other] = isServer(peer) ? [peer, who] : [who, peer];
  if (history.isDown(server, at)) return { asks: [{ about: 'process', party: server, at }] };
  const period = { since: from, at: to };
  const fault =
    hindrance(history, who, peer, period) ??
    faultAmong(history, period, (one) => closesPort(one, other, server));
  return { links: [faultLink(fault)] };
}

/** Explains why the client found no server: none in its connect string could accept it, or name resolution failed. */
export function whyNoServer(history: RunHistory, client: Party, at: Micros): Answer {
  const { servers: known = [], name = '' } = history.clientPlan(client) ?? {};
  const isUsable = (server: Party): boolean =>
    accepts(history, server, client, at) && whyUnusable(history, server, client, at) === undefined;
  if (known.some(isUsable)) return whyNotFound(history, client, at, known.filter(isUsable));
  const inReach = known.filter((server) => barrierAt(history, client, server, at) === undefined);
  const lacksOthers = history.plan.ensemble.servers.some(({ sid }) => isUsable(sid));
  const running = inReach.find((server) => !history.isDown(server, at));
  const remedy = `Put all servers into the connect string of ${name}.`;
  return {
    links: known.map((server) => faultLink(barrierAt(history, client, server, at))),
    rules: [lacksOthers ? rule('onlyListedServers', remedy, { do: 'allServers', client: name }) : undefined],
    asks:
      running === undefined
        ? inReach.map((party) => ({ about: 'process', party, at }))
        : [
            {
              about: history.isServing(running, at) && !history.isPaused(running, at) ? 'quorum' : 'role',
              server: running,
              at,
            },
          ],
  };
}
