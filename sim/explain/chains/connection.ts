/** Explains why a client had no working connection, and why a process was down or paused. */
import { Reason } from '../../../protocol/reasons.ts';
import { causeClause } from '../../model/catalogues/cause-clause.ts';
import { CAUSES } from '../../model/catalogues/causes.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import { SETUP_MAIN } from '../../model/plan/java-clients.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Outage } from '../../model/trace/result.ts';
import {
  damageOf,
  faultAmong,
  faultLink,
  hindersForwarding,
  hindrance,
  isBetween,
  isBlocking,
  isOfDisk,
  isOfProcess,
  type PastFault,
  type Period,
} from './faults.ts';
import { whySendBlocked } from './full-socket.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import { absenceLink, eventLink, asCause } from '../links.ts';
import { type Answer, joined, type Questions, type Rule, UNKNOWN } from '../question.ts';
import { lacksQuorum } from './quorum.ts';
import type { Recorded } from '../recording.ts';
import { rule } from '../rules.ts';
import { whyNoServer } from '../waits/causes.ts';
import { isIn } from '../../kernel/groups.ts';

const EXIT_IS_FINAL: Rule = {
  id: 'exitIsFinal',
  text: 'A server that has exited does not start by itself, also when its disk works again.',
  remedy: { text: 'Let a supervisor start the server again.', edit: { do: 'supervisor' } },
};

/** Whether the client has ended abnormally at `end`, and is still down at `at` because it has no supervisor. */
export function lacksRestart(history: RunHistory, end: Recorded<'crashed' | 'exited'>, at: Micros): boolean {
  const { restartAfterExitMs, java } = history.clientPlan(end.party) ?? {};
  const hasSupervisor = restartAfterExitMs !== undefined || java?.main === SETUP_MAIN;
  const isAbnormal = end.event.type === 'crashed' && end.event.isAbnormal === true;
  return isAbnormal && !hasSupervisor && end.at < at && history.isDown(end.party, at);
}

export function whyStopped(history: RunHistory, { party, at }: Questions['process']): Answer {
  const name = history.nameOf(party);
  if (!history.isDown(party, at))
    return { links: [faultLink(faultAmong(history, { at }, (fault) => isOfProcess(fault, party)))] };
  const end = history.lastOf(['crashed', 'exited'], { of: party, until: at });
  const held = history.last('heldBack', { of: party, from: micros((end?.at ?? -1) + 1), until: at });
  const waits = held && eventLink(history, held, `The ordered start held ${name} back.`);
  if (held !== undefined)
    return {
      links: [asCause('orderedStart', waits)],
      asks: [end && { about: 'process', party, at: end.at }],
    };
  // A server that is only booting with all others is no reason.
  if (end === undefined && at <= 1 && !history.plan.startLater?.some((sid) => sid === party)) return UNKNOWN;
  if (end === undefined)
    return {
      links: [
        asCause(
          'lateStart',
          absenceLink(
            history,
            { event: 'started', of: party, from: micros(0), until: at },
            `${name} had not been started yet.`,
          ),
        ),
      ],
    };
  const moment = { of: party, from: end.at, until: end.at };
  if (end.event.type === 'exited') {
    const fault = faultAmong(
      history,
      end,
      (one) => isOfDisk(one, party) && one.definition.harm === 'mayExit',
    );
    const text = `${name} exited: ${end.event.reason}.`;
    return {
      links: [
        faultLink(fault ?? damageOf(history, [party], end.at)),
        asCause('cannotStart', eventLink(history, end, text)),
      ],
      rules: [
        fault !== undefined && fault.endedAt < at && history.plan.supervisor === undefined
          ? EXIT_IS_FINAL
          : undefined,
      ],
    };
  }
  const killed = history.last('killed', moment);
  if (killed !== undefined)
    return {
      links: [
        asCause(
          'probeKill',
          eventLink(history, killed, `${name} was killed by its ${killed.event.probe} probe.`),
        ),
      ],
    };
  const error = history.last('codeEnded', moment)?.event.error;
  if (end.event.isExit || error !== undefined) {
    const how = error === undefined ? `${name} exited` : `${name} ended with an uncaught error`;
    if (!lacksRestart(history, end, at)) return { links: [eventLink(history, end, `${how}.`)] };
    const remedy = `If a supervisor restarts ${name} in production, give that client \`restartAfterExit: 1s\` in the scenario.`;
    return {
      links: [eventLink(history, end, `${how}, and nothing restarted it.`)],
      rules: [rule('exitIsFinalForCode', remedy)],
    };
  }
  const since = history.last('started', { of: party, until: micros(end.at - 1) })?.at ?? micros(0);
  const fault = faultAmong(
    history,
    { at: end.at, since },
    ({ definition, targets }) =>
      definition.lasts === 'never' &&
      ['process', 'data'].includes(definition.actsOn) &&
      targets.includes(party),
  );
  // The text of a fault such as `wipe` does not say that it has also stopped the server, so a second link does.
  const absence = { event: 'started', of: party, from: end.at, until: at } as const;
  const stopped =
    fault?.definition.actsOn === 'data' && at > end.at
      ? absenceLink(history, absence, `${name} was stopped for that, and had not been started again.`)
      : undefined;
  return { links: [faultLink(fault) ?? eventLink(history, end, `${name} crashed.`), stopped] };
}

export function whyDisconnected(history: RunHistory, { client, at }: Questions['connection']): Answer {
  // Code that ends in this very moment has reacted to the lost connection, and has not caused it.
  const reacts = history.last('codeEnded', { of: client, from: at, until: micros(at + 1) }) !== undefined;
  if ((history.isDown(client, at) && !reacts) || history.isPaused(client, at))
    return { asks: [{ about: 'process', party: client, at }] };
  const limit = limitOf(history, client, at);
  if (limit !== undefined) return limit;
  const connected = history.connectionOf(client, at);
  const attached = connected && history.attachmentOf(connected.event.sessionId, connected.at);
  if (connected === undefined || attached === undefined) return whyNoServer(history, client, at);
  const lost = history.first('keeperState', { of: client, from: micros(connected.at + 1), until: at });
  const loss = whyLost(history, { client, attached, lost, at });
  return lost === undefined ? loss : joined(loss, whyNoServer(history, client, at));
}

/** The outage that the client was in at that time. It may be its own, or one of the whole ensemble. */
export const outageAt = ({ run, nameOf }: RunHistory, client: Party, at: Micros): Outage | undefined =>
  run.outages.findLast(
    ({ clients, fromMs: from, toMs: to = Infinity }) =>
      isIn(clients, nameOf(client)) && from <= toMs(at) && toMs(at) <= to,
  );

/** Explains a connection that a limit such as jute.maxbuffer has ended or refused. Faults do not matter then. */
function limitOf(history: RunHistory, client: Party, at: Micros): Answer | undefined {
  const outage = outageAt(history, client, at);
  const cause = outage?.limit;
  if (cause === undefined || cause.id === 'noNewSession') return undefined;
  const clause = causeClause(cause);
  const connected = history.connectionOf(client, at);
  const isRefused = cause.others !== undefined;
  const lost = isRefused
    ? undefined
    : history.last('keeperState', { of: client, until: at, where: ({ state }) => state === 'Disconnected' });
  const name = history.nameOf(client);
  const from = connected?.at ?? micros(0);
  const absence = {
    event: 'keeperState',
    of: client,
    with: { state: 'SyncConnected' },
    from,
    until: at,
  } as const;
  const refusal = cause.id === 'maxClientCnxns' ? lastRefusal(history, client, from, at) : undefined;
  const link = lost
    ? eventLink(history, lost, `${name} lost its connection: ${clause}.`)
    : absenceLink(history, { ...absence, at: refusal?.at ?? at }, `${name} could not connect: ${clause}.`);
  const meaning =
    cause.bytes === undefined ? { id: cause.id, text: CAUSES[cause.id].meaning } : rule('packetLimit');
  const known = history.clientPlan(client)?.servers ?? [];
  const damage = cause.id === 'clientAhead' ? damageOf(history, known, at) : undefined;
  return { links: [faultLink(damage), asCause(cause.id, link)], rules: [meaning], outage };
}

/**
 * The client's last attempt to connect that a server closed at once. A server may have room again while the client
 * still pauses, so a full server is dated by this attempt. During an election, servers close connections anyway.
 */
function lastRefusal(
  history: RunHistory,
  of: Party,
  from: Micros,
  until: Micros,
): Recorded<'keeperState'> | undefined {
  const closed = history.last('keeperState', {
    of,
    from,
    until,
    where: ({ reason }) => reason === Reason.CONNECTION_CLOSED,
  });
  if (closed === undefined || history.first('established', { from: closed.at, until })) return undefined;
  const before = history.last('keeperState', { of, until: micros(closed.at - 1) });
  return before?.event.state === 'SyncConnected' ? undefined : closed;
}

interface Loss {
  readonly client: Party;
  readonly attached: Recorded<'sessionAttached'>;
  /** The event that told the client of the loss. Undefined if the client has not noticed anything. */
  readonly lost: Recorded<'keeperState'> | undefined;
  readonly at: Micros;
}

function whyLost(history: RunHistory, { client, attached, lost, at }: Loss): Answer {
  const { party: server, event } = attached;
  const until = lost?.at ?? at;
  const name = history.nameOf(client);
  const host = history.nameOf(server);
  const isSilence = lost?.event.reason === Reason.SERVER_SILENT;
  const text = isSilence
    ? `${name} left ${host}, which was silent.`
    : `${name} lost its connection to ${host}.`;
  const links = [lost?.event.state === 'Disconnected' ? eventLink(history, lost, text) : undefined];
  const since = micros(Math.max(attached.at, until - fromMs(event.timeOut)));
  // A cut link only drops packets. So if the connection broke without a timeout, a reset is the likelier cause.
  const isReset = (one: PastFault) => one.cause.id === 'brokenConnection' && isBetween(one, client, server);
  const reset = isSilence ? undefined : faultAmong(history, { at: until, since }, isReset);
  const cut = reset ?? hindrance(history, client, server, { at: until, since });
  const end = history.firstOf(ROLE_ENDS, { of: server, from: attached.at, until });
  const isCutFirst =
    cut !== undefined &&
    isBlocking(cut) &&
    (end === undefined || (cut.at <= end.at && cut.endedAt >= end.at && !cut.targets.includes(server)));
  if (end !== undefined && !isCutFirst)
    return {
      links,
      rules: [
        end.event.type === 'stoppedServing' && !lacksQuorum(history, end.at, server)
          ? rule('leavingClosesConnections')
          : undefined,
      ],
      asks: [{ about: 'roleEnd', server, at: end.at }],
    };
  if (cut !== undefined && isBlocking(cut)) return { links: [faultLink(cut), ...links] };
  const own = faultAmong(
    history,
    { at: until, since },
    ({ definition, targets }) => definition.actsOn === 'clients' && targets.includes(client),
  );
  if (own !== undefined) return { links: [faultLink(own), ...links] };
  const blocked = lost === undefined || isSilence ? whySendBlocked(history, server, until) : undefined;
  return joined(
    { links },
    blocked ?? whyNoLeader(history, server, { at: until, since }) ?? { links: [faultLink(cut)] },
  );
}

/** Explains a running server that lacked its leader or a quorum, and so could not forward pings or commit writes. */
function whyNoLeader(history: RunHistory, server: Party, period: Period): Answer | undefined {
  const { at } = period;
  const leader = history.last('elected', { of: server, until: at })?.event.leader ?? server;
  if (lacksQuorum(history, at, server)) return { asks: [{ about: 'quorum', at, server }] };
  if (history.isDown(leader, at)) return { asks: [{ about: 'process', party: leader, at }] };
  const fault = faultAmong(history, period, hindersForwarding(server, leader));
  return fault && { links: [faultLink(fault)] };
}
