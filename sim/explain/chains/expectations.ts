/** Turns a missed expectation into the first question of its chain of causes. Only the kinds in `STARTS` have one. */
import type { KeeperState } from '../../../protocol/client-events.ts';
import { isRead } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { kindOf } from '../../model/catalogues/operations.ts';
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import type { ClientCall } from '../code/znode-history.ts';
import type { ExpectationKind } from '../../model/expectations/catalogue.ts';
import { isInWindow, type Window } from '../../model/expectations/window.ts';
import { groupBy, isIn } from '../../kernel/groups.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import type { Expectation } from '../../model/plan/plan.ts';
import { hasReply, isResult } from '../../model/trace/answers.ts';
import type { Chain } from '../../model/trace/chain.ts';
import { matchesFields } from '../../model/trace/event-fields.ts';
import { eventText } from '../../model/trace/event-kinds.ts';
import { ENVIRONMENT, type Party, processOf } from '../../model/trace/party.ts';
import { lastZxidOf, missedChange, staleRead } from './copy.ts';
import { follow } from './follow.ts';
import type { RunHistory } from '../history.ts';
import { eventLink, resultLink } from '../links.ts';
import { type Answer, firstAnswer, joined, UNKNOWN } from '../question.ts';
import { lacksQuorum } from './quorum.ts';
import { whyNotReadOnly } from './read-only.ts';
import { isKept, type Recorded } from '../recording.ts';
import { errorOf, momentOf } from './request.ts';
import { whyElected, whyNewLeader, whyStays } from './role.ts';
import { rule } from '../rules.ts';
import { whyStale } from './staleness.ts';
import { differenceOf, partsOf } from './tree.ts';
import { whyTold } from './watch.ts';
import { whyTooFewEvents } from './watch-events.ts';
import { whyWaited } from '../waits/causes.ts';
import { waitForService } from '../waits/waits.ts';

/** The moment of the failure, and the first links and questions of its chain. */
type Start = readonly [at: Micros, answer: Answer | undefined];
type Wanted<Kind extends ExpectationKind> = Extract<Expectation, { readonly kind: Kind }>;

export function chainOfExpectation(history: RunHistory, wanted: Expectation): Chain | undefined {
  const start = STARTS[wanted.kind] as ((history: RunHistory, wanted: Expectation) => Start) | undefined;
  const [at, answer = UNKNOWN] = start?.(history, wanted) ?? [];
  return at === undefined ? undefined : follow(history, at, answer);
}

/** The last moment of the expectation's time window, but at most the last moment of the fault phase. */
const endOf = (history: RunHistory, { untilMs }: Pick<Window, 'untilMs'> = { untilMs: Infinity }): Micros =>
  micros(Math.min(fromMs(untilMs), history.first('settlingBegan')?.at ?? history.run.endedAt) - 1);

const timeOrEnd = ({ run }: RunHistory, atMs: number | undefined): Micros =>
  atMs === undefined ? run.endedAt : fromMs(atMs);

const within = <Item extends { readonly at: Micros }>(
  window: Window,
  items: readonly Item[],
): readonly Item[] => items.filter(({ at }) => isInWindow(window, toMs(at)));

const callsOf = (history: RunHistory, client: string | undefined): readonly ClientCall[] =>
  history.calls.filter(
    ({ party }) => history.nameOf(processOf(party)) === (client ?? history.nameOf(processOf(party))),
  );

function znode(history: RunHistory, { path, server, atMs, ...wanted }: Wanted<'znode'>): Start {
  const at = timeOrEnd(history, atMs);
  if (server !== undefined && history.isDown(server, at))
    return [at, { asks: [{ about: 'process', party: server, at }] }];
  const servers = server === undefined ? history.plan.ensemble.servers.map(({ sid }) => sid) : [server];
  const ofCopy = firstAnswer(servers, (one) => {
    const zxid =
      history.isServing(one, at) || server !== undefined ? lastZxidOf(history, one, at) : undefined;
    const change = zxid === undefined ? undefined : missedChange(history, path, wanted, { at, zxid });
    return (
      change && { rules: [rule('majorityIsEnough')], asks: [{ about: 'copy', server: one, change, at }] }
    );
  });
  return [at, ofCopy ?? { asks: [{ about: 'znode', path, wanted, at }] }];
}

function read(history: RunHistory, expectation: Wanted<'read'>): Start {
  const { path, data, children, client, atMs = 0 } = expectation;
  const wanted = { exists: true, data, children };
  const isWantedRead = ({ body }: ClientCall): boolean =>
    partsOf(body).some(
      (part) =>
        part.op.startsWith(data === undefined ? 'getChildren' : 'getData') &&
        'path' in part &&
        part.path === path,
    );
  const call = callsOf(history, client)
    .filter(
      (one) =>
        isWantedRead(one) && toMs(one.invokedAt) >= atMs && isInWindow(expectation, toMs(one.invokedAt)),
    )
    .filter(({ answer }) => answer !== undefined && hasReply(answer))
    .find(
      (one) =>
        errorOf(one) !== ErrorCode.OK || differenceOf(history, path, wanted, momentOf(one)) !== undefined,
    );
  const end = endOf(history, expectation);
  if (call === undefined) return [end, { asks: [{ about: 'znode', path, wanted, at: end }] }];
  const moment = momentOf(call);
  if (errorOf(call) !== ErrorCode.OK)
    return [moment.at, { asks: [{ about: 'request', call, at: moment.at }] }];
  const ofZnode: Answer = {
    links: [resultLink(history, call)],
    asks: [{ about: 'znode', path, wanted, ...moment }],
  };
  return [moment.at, staleRead(history, call, path, wanted) ?? ofZnode];
}

function answers(history: RunHistory, wanted: Wanted<'answers'>): Start {
  const { ops, result, client, max } = wanted;
  const end = endOf(history, wanted);
  const timeOf = ({ endedAt = micros(Infinity) }: ClientCall): Micros => micros(Math.min(endedAt, end));
  const calls = callsOf(history, client).filter(
    (call) => ops.includes(call.body.op) && call.invokedAt <= end && isInWindow(wanted, toMs(timeOf(call))),
  );
  const hasResult = (call: ClientCall): boolean =>
    call.answer === undefined || timeOf(call) !== call.endedAt
      ? result === 'unknown'
      : isResult(result, call.answer);
  // If too few calls had the wanted result, the chain explains the most frequent other result. It takes the middle call
  // with that result, because the first and last ones lie where the cause only begins or ends.
  const [others = []] = [
    ...groupBy(
      calls.filter((call) => !hasResult(call)),
      errorOf,
    ).values(),
  ].toSorted((a, b) => b.length - a.length);
  const call = calls.filter(hasResult)[max] ?? others[Math.floor(others.length / 2)];
  if (call === undefined)
    return [end, client === undefined ? undefined : unserved(history, history.clientsNamed(client)[0], end)];
  const at = timeOf(call);
  const ofRequest: Answer = { asks: [{ about: 'request', call, at }] };
  if (at !== call.endedAt)
    return [at, joined(ofRequest, unserved(history, processOf(call.party), at, isRead(call.body)))];
  if (errorOf(call) !== ErrorCode.OK) return [at, ofRequest];
  return [at, { asks: [{ about: 'success', call, wanted: result === 'ok' ? 'failed' : result }] }];
}

/** Explains why the client had no usable session at that time. Undefined if it was connected. */
function unserved(
  history: RunHistory,
  client: Party | undefined,
  at: Micros,
  onlyReads = false,
): Answer | undefined {
  if (client === undefined) return undefined;
  const state = history.last('keeperState', { of: client, until: at })?.event;
  if (state?.state === 'Expired') return { asks: [{ about: 'expiry', session: state.sessionId, at }] };
  const isAway =
    state === undefined ||
    !isConnected(state.state) ||
    history.isDown(client, at) ||
    history.isPaused(client, at);
  if (!isAway) return undefined;
  const wait = waitForService(history, client, { from: awaySince(history, client, at), to: at }, onlyReads);
  return joined(whyWaited(history, wait), { asks: [{ about: 'connection', client, at }] });
}

/** When the client lost its last connection, or else when it started. */
function awaySince(history: RunHistory, of: Party, until: Micros): Micros {
  const connected = history.connectionOf(of, until);
  if (connected === undefined) return micros(Math.min(until, fromMs(history.clientPlan(of)?.startMs ?? 0)));
  return history.first('keeperState', { of, from: micros(connected.at + 1), until })?.at ?? until;
}

function watch(history: RunHistory, wanted: Wanted<'watch'>): Start {
  const clients = history.clientsNamed(wanted.client);
  const told = within(wanted, history.all('watchEvent')).filter(
    ({ party, event: { eventType, path, watches } }) =>
      isIn(clients, party) &&
      watches > 0 &&
      eventType === (wanted.eventType ?? eventType) &&
      path === (wanted.path ?? path),
  );
  const surplus = told[wanted.max];
  if (surplus !== undefined) return [surplus.at, whyTold(history, surplus)];
  const at = endOf(history, wanted);
  return [at, whyTooFewEvents(history, { ...wanted, clients, from: fromMs(wanted.fromMs), at, told })];
}

function session(history: RunHistory, wanted: Wanted<'session'>): Start {
  const clients = history.clientsNamed(wanted.client);
  const states = within(wanted, history.all('keeperState')).filter(
    ({ party, event }) => isIn(clients, party) && event.state === wanted.state,
  );
  const unheard = within(
    wanted,
    wanted.state === 'Expired' && !wanted.heard ? history.all('sessionExpired') : [],
  ).filter(({ event }) => isIn(clients, history.openingOf(event.sessionId)?.party ?? ENVIRONMENT));
  const ended = [
    ...unheard,
    ...states.filter(({ event }) => !unheard.some((one) => one.event.sessionId === event.sessionId)),
  ];
  const byTime = ended.toSorted((a, b) => a.at - b.at);
  const before = byTime[wanted.max - 1];
  const surplus = byTime[wanted.max];
  // There is one event too many. The chain explains the one before it too, since either may be the unexpected one.
  if (surplus !== undefined)
    return [surplus.at, joined(whyState(history, surplus), before && whyState(history, before))];
  const at = endOf(history, wanted);
  return [at, firstAnswer(clients, (client) => whyNotState(history, client, wanted.state, at))];
}

function whyState(history: RunHistory, record: Recorded<'keeperState' | 'sessionExpired'>): Answer {
  const { party: client, at, event } = record;
  if (event.type === 'sessionExpired' || event.state === 'Expired')
    return { asks: [{ about: 'expiry', session: event.sessionId, at }] };
  if (event.state === 'Disconnected') return { asks: [{ about: 'connection', client, at }] };
  const before = history.last('keeperState', { of: client, until: micros(at - 1) });
  return joined({ links: [narrated(history, record)] }, before && whyState(history, before));
}

function whyNotState(history: RunHistory, client: Party, state: KeeperState, at: Micros): Answer | undefined {
  const refused = state === 'ConnectedReadOnly' ? whyNotReadOnly(history, client, at) : undefined;
  if (refused !== undefined) return joined(refused, unserved(history, client, at));
  if (isConnected(state)) return unserved(history, client, at, state === 'ConnectedReadOnly');
  const id = history.connectionOf(client, at)?.event.sessionId;
  if (id === undefined) return unserved(history, client, at);
  if (history.endOf(id) <= at)
    return { rules: [rule('toldOnReturn')], asks: [{ about: 'expiry', session: id, at }] };
  if (state === 'Expired') return { asks: [{ about: 'survival', session: id, at }] };
  if (state !== 'Disconnected') return undefined;
  const server = history.attachmentOf(id, at)?.party;
  return joined(
    { asks: [{ about: 'connection', client, at }] },
    server === undefined ? undefined : whyStays(history, server, at),
    { rules: [rule('silentServer')] },
  );
}

function leader(history: RunHistory, wanted: Wanted<'leader'>): Start {
  const { server } = wanted;
  const surplus = within(wanted, history.all('established', { of: server }))[wanted.max];
  if (surplus !== undefined) {
    const elected =
      server === undefined ? undefined : history.last('elected', { of: server, until: surplus.at });
    return [surplus.at, joined(elected && whyElected(history, elected), whyNewLeader(history, surplus))];
  }
  const at = endOf(history, wanted);
  if (lacksQuorum(history, at)) return [at, { asks: [{ about: 'quorum', at }] }];
  if (server !== undefined && history.leaderAt(at) !== server)
    return [at, { asks: [{ about: 'role', server, at, wanted: 'LEADING' }] }];
  const open = history.run.outages.find(({ ensemble, toMs: to }) => ensemble && to === undefined);
  const present = history.leaderAt(at);
  if (open !== undefined && !history.isServing(present ?? 0, at))
    return [at, { asks: [{ about: 'outage', outage: open }] }];
  return [at, present === undefined ? undefined : whyStays(history, present, at)];
}

function state(history: RunHistory, wanted: Wanted<'state'>): Start {
  const at = timeOrEnd(history, wanted.atMs);
  return [at, { asks: [{ about: 'role', server: wanted.server, at, wanted: wanted.state }] }];
}

const narrated = (history: RunHistory, record: Recorded) =>
  eventLink(
    history,
    record,
    `${record.party === ENVIRONMENT ? '' : `${history.nameOf(record.party)} `}${eventText(record.event, record.party, history.nameOf)}.`,
  );

/** Explains an event. For some types the chain goes on to the event's cause, and the others are only shown. */
function whyEvent(history: RunHistory, record: Recorded): Answer {
  const { party, at, event } = record;
  if (event.type === 'sessionExpired' || event.type === 'keeperState')
    return whyState(history, { party, at, event });
  if (event.type === 'watchEvent') return whyTold(history, { party, at, event });
  if (event.type === 'established') return whyNewLeader(history, { party, at, event });
  if (['crashed', 'exited', 'killed', 'paused'].includes(event.type))
    return { asks: [{ about: 'process', party, at }] };
  const links = [narrated(history, record)];
  if (event.type === 'syncDecision')
    return { links, rules: [rule('syncMode')], asks: [{ about: 'roleEnd', server: event.learner, at }] };
  const isOfRole = [
    'elected',
    'state',
    'stoppedServing',
    'roundStarted',
    'truncated',
    'snapshotInstalled',
  ].includes(event.type);
  return { links, asks: [isOfRole ? { about: 'roleEnd', server: party, at } : undefined] };
}

function event(history: RunHistory, wanted: Wanted<'event'>): Start {
  const end = endOf(history, wanted);
  if (!isKept(wanted.event)) return [end, undefined];
  const all = within(wanted, history.all(wanted.event, { of: wanted.server }));
  const surplus = all.filter((one) => matchesFields(one.event, wanted.fields))[wanted.max];
  if (surplus !== undefined) return [surplus.at, whyEvent(history, surplus)];
  if (wanted.event === 'sessionExpired')
    return [
      end,
      firstAnswer(history.clientsNamed(undefined).slice(0, 1), (client) =>
        history.plan.clients.length === 1 ? whyNotState(history, client, 'Expired', end) : undefined,
      ),
    ];
  if (wanted.event === 'established' || wanted.event === 'elected')
    return leader(history, { ...wanted, kind: 'leader', server: undefined, max: Infinity });
  // The last event of the wanted type, but with other fields, shows what has happened instead.
  const other = all.findLast((one) => !matchesFields(one.event, wanted.fields));
  return [end, other && wanted.event === 'syncDecision' ? whyEvent(history, other) : undefined];
}

function latency(history: RunHistory, wanted: Wanted<'latency'>): Start {
  const calls = callsOf(history, wanted.client).filter(
    ({ body, endedAt = micros(Infinity) }) =>
      kindOf(body) === wanted.requests && isInWindow(wanted, toMs(endedAt)),
  );
  const lengthOf = ({ invokedAt, endedAt = invokedAt }: ClientCall): Micros => micros(endedAt - invokedAt);
  const late = calls.filter(
    (call) => call.answer !== undefined && hasReply(call.answer) && toMs(lengthOf(call)) > wanted.maxMs,
  );
  // For a limit on a share of the replies, the median late reply is explained. The slowest may have another cause.
  const call = late.toSorted((a, b) => lengthOf(b) - lengthOf(a))[
    wanted.share === 1 ? 0 : Math.floor(late.length / 2)
  ];
  if (call !== undefined)
    return [micros(call.invokedAt + lengthOf(call)), { asks: [{ about: 'delay', call }] }];
  const at = endOf(history, wanted);
  const lost = calls.at(-1);
  return [at, lost && { asks: [{ about: 'request', call: lost, at }] }];
}

function outage(history: RunHistory, { requests, client }: Wanted<'outage'>): Start {
  const [longest] = history.run[requests === 'reads' ? 'readOutages' : 'outages']
    .filter(({ ensemble, clients }) => (client === undefined ? ensemble : isIn(clients, client)))
    .toSorted((a, b) => b.ms - a.ms);
  if (longest === undefined) return [endOf(history), undefined];
  const readers = requests === 'reads' ? history.clientsNamed(client ?? longest.clients[0]) : [];
  const middle = fromMs(Math.round(longest.fromMs + longest.ms / 2));
  const [own] = client === undefined ? [] : history.clientsNamed(client);
  const refused = firstAnswer(readers, (reader) => whyNotReadOnly(history, reader, middle));
  return [
    fromMs(longest.fromMs),
    joined(refused, { asks: [{ about: 'outage', outage: longest, client: own }] }),
  ];
}

const staleness = (history: RunHistory, wanted: Wanted<'staleness'>): Start =>
  whyStale(history, wanted, callsOf(history, wanted.client)) ?? [endOf(history, wanted), undefined];

const live = ({ run: { endedAt: at } }: RunHistory, wanted: Wanted<'live'>): Start => [
  at,
  wanted.live ? { asks: [{ about: 'quorum', at }] } : undefined,
];

const STARTS: { readonly [Kind in ExpectationKind]?: (history: RunHistory, wanted: Wanted<Kind>) => Start } =
  {
    znode,
    read,
    answers,
    watch,
    session,
    leader,
    state,
    event,
    latency,
    outage,
    staleness,
    live,
  };
