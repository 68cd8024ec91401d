/** Finds what a missed expectation is about, such as a call or a session, and selects the facts for that subject. */
import type { KeeperState } from '../../../protocol/client-events.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import { groupBy, isIn } from '../../kernel/groups.ts';
import { fromMs, type Micros, micros, toMs } from '../../kernel/time.ts';
import { kindOf } from '../../model/catalogues/operations.ts';
import type { ExpectationKind } from '../../model/expectations/catalogue.ts';
import { countWhile, readsIn, viewsChangedAt } from '../../model/expectations/committed-writes.ts';
import { showsZnode } from '../../model/expectations/kinds/staleness.ts';
import { isInWindow, type Window } from '../../model/expectations/window.ts';
import type { Expectation } from '../../model/plan/plan.ts';
import { hasReply, isResult } from '../../model/trace/answers.ts';
import type { Chain } from '../../model/trace/chain.ts';
import { matchesFields } from '../../model/trace/event-fields.ts';
import { ENVIRONMENT, isServer, type Party, processOf } from '../../model/trace/party.ts';
import type { ClientCall, ZnodeChange } from '../code/znode-history.ts';
import { callFact, eventFact, faultFact } from '../facts/fact.ts';
import type { RunHistory } from '../history.ts';
import { isKept, type Recorded } from '../recording.ts';
import { ofConnection, ofSession, ofUnserved } from './clients.ts';
import { faultsIn } from './faults.ts';
import { chainOf, joined, type Selection } from './selection.ts';
import { ofNewLeader, ofProcess, ofQuorum, ofRole, ofRoleEnd, setbacks } from './servers.ts';
import { ofOutage, ofSlowCall } from './service.ts';
import { differenceOf, missedChange } from './tree.ts';
import { errorOf, ofCall, ofLag, ofStaleRead, ofWatches, ofZnode } from './znodes.ts';

/** The moment of the failure, and what its chain shows. */
type Start = readonly [at: Micros, selection: Selection | undefined];
type Wanted<Kind extends ExpectationKind> = Extract<Expectation, { readonly kind: Kind }>;

export function chainOfExpectation(history: RunHistory, wanted: Expectation): Chain | undefined {
  const start = STARTS[wanted.kind] as ((history: RunHistory, wanted: Expectation) => Start) | undefined;
  const [at, selection = {}] = start?.(history, wanted) ?? [];
  return at === undefined ? undefined : chainOf(history, at, selection);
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

/** The zxid of the last txn in the server's tree at that time. */
function lastZxidOf(history: RunHistory, server: Party, until: Micros): Zxid | undefined {
  const event = history.lastOf(['applied', 'recovered', 'serving'], { of: server, until })?.event;
  return event?.type === 'applied' ? event.txn.zxid : event?.lastZxid;
}

function znode(history: RunHistory, { path, server, atMs, ...wanted }: Wanted<'znode'>): Start {
  const at = timeOrEnd(history, atMs);
  if (server !== undefined && history.isDown(server, at))
    return [at, { facts: ofProcess(history, server, at) }];
  const serving = history.plan.ensemble.servers
    .map(({ sid }) => sid)
    .filter((one) => history.isServing(one, at));
  for (const one of server === undefined ? serving : [server]) {
    const zxid = lastZxidOf(history, one, at);
    const change = zxid === undefined ? undefined : missedChange(history, path, wanted, { at, zxid });
    if (change !== undefined) return [at, { facts: ofLag(history, one, change, at) }];
  }
  return [at, ofZnode(history, path, at, wanted.children !== undefined || !wanted.exists)];
}

function read(history: RunHistory, expectation: Wanted<'read'>): Start {
  const { path, data, children, client, atMs = 0 } = expectation;
  const wanted = { exists: true, data, children };
  const isWantedRead = ({ body }: ClientCall): boolean =>
    (body.op === 'multiRead' ? body.ops : [body]).some(
      (part) =>
        part.op.startsWith(data === undefined ? 'getChildren' : 'getData') &&
        'path' in part &&
        part.path === path,
    );
  const isWrong = (call: ClientCall): boolean =>
    errorOf(call) !== ErrorCode.OK ||
    differenceOf(history, path, wanted, { at: call.endedAt ?? call.invokedAt, zxid: call.answer?.zxid }) !==
      undefined;
  const call = callsOf(history, client)
    .filter(
      (one) =>
        isWantedRead(one) && toMs(one.invokedAt) >= atMs && isInWindow(expectation, toMs(one.invokedAt)),
    )
    .find((one) => one.answer !== undefined && hasReply(one.answer) && isWrong(one));
  const { endedAt: at = endOf(history, expectation), answer } = call ?? {};
  const change = answer && missedChange(history, path, wanted, { at, zxid: answer.zxid });
  if (call !== undefined && change !== undefined) return [at, ofStaleRead(history, call, change)];
  const own = call ? ofCall(history, call, at) : ofUnserved(history, history.clientsNamed(client)[0], at);
  return [
    at,
    joined({ facts: [call && callFact(call)] }, ofZnode(history, path, at, children !== undefined), own),
  ];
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
  // If too few calls had the wanted result, the chain explains the most frequent other result. It takes the first call
  // that a server refused. Of lost calls it takes the middle one, as the cause only begins or ends at the others.
  const [others = []] = [
    ...groupBy(
      calls.filter((call) => !hasResult(call)),
      errorOf,
    ).values(),
  ].toSorted((a, b) => b.length - a.length);
  const call =
    calls.filter(hasResult)[max] ??
    others[others[0]?.answer && hasReply(others[0].answer) ? 0 : Math.floor(others.length / 2)];
  if (call === undefined)
    return [
      end,
      client === undefined ? undefined : ofUnserved(history, history.clientsNamed(client)[0], end),
    ];
  const at = timeOf(call);
  return [at, ofCall(history, call, at)];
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
  const at = surplus?.at ?? endOf(history, wanted);
  const watches = ofWatches(
    history,
    surplus ? [surplus.party] : clients,
    at,
    surplus?.event.path ?? wanted.path,
  );
  return [at, joined({ facts: [eventFact(surplus)] }, watches)];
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
  // There's one event too many. The one before it is shown too, since either may be the unexpected one.
  if (surplus !== undefined)
    return [surplus.at, joined(ofEvent(history, surplus), before && ofEvent(history, before))];
  const at = endOf(history, wanted);
  return [at, clients[0] === undefined ? undefined : ofMissingState(history, clients[0], wanted.state, at)];
}

function ofMissingState(
  history: RunHistory,
  client: Party,
  state: KeeperState,
  at: Micros,
): Selection | undefined {
  const id = history.connectionOf(client, at)?.event.sessionId;
  if (isConnected(state) || id === undefined)
    return ofUnserved(history, client, at, state === 'ConnectedReadOnly');
  return ofSession(history, id, at);
}

function leader(history: RunHistory, wanted: Wanted<'leader'>): Start {
  const { server } = wanted;
  const surplus = within(wanted, history.all('established', { of: server }))[wanted.max];
  if (surplus !== undefined) return [surplus.at, ofEvent(history, surplus)];
  const at = endOf(history, wanted);
  const open = history.run.outages.find(({ ensemble, toMs: to }) => ensemble && to === undefined);
  const late = eventFact(history.first('established', { from: at }));
  const lastFault = faultsIn(history).findLast((fault) => fault.at <= at && fault.targets.some(isServer));
  const subject = server ?? history.leaderAt(at);
  return [
    at,
    joined(open && ofOutage(history, open), {
      facts: [
        ...(subject === undefined
          ? [...ofQuorum(history, at), ...setbacks(history, { at }), late]
          : ofRole(history, subject, at)),
        faultFact(lastFault),
      ],
    }),
  ];
}

function state(history: RunHistory, wanted: Wanted<'state'>): Start {
  const at = timeOrEnd(history, wanted.atMs);
  return [at, { facts: ofRole(history, wanted.server, at) }];
}

/** The event, with the facts about the session, watch, process or role that it belongs to. */
function ofEvent(history: RunHistory, record: Recorded): Selection {
  const { party, at, event } = record;
  const own = { facts: [eventFact(record)] };
  if (event.type === 'sessionExpired' || (event.type === 'keeperState' && event.state === 'Expired'))
    return ofSession(history, event.sessionId, at);
  if (event.type === 'keeperState')
    return joined(own, ofConnection(history, party, isConnected(event.state) ? micros(at - 1) : at));
  if (event.type === 'watchEvent') return joined(own, ofWatches(history, [party], at, event.path));
  if (event.type === 'established') return { facts: ofNewLeader(history, { ...record, event }) };
  if (['crashed', 'exited', 'killed', 'paused'].includes(event.type))
    return { facts: ofProcess(history, party, at) };
  const server = event.type === 'syncDecision' ? event.learner : party;
  return joined(own, isServer(server) ? { facts: ofRoleEnd(history, server, at) } : undefined);
}

function event(history: RunHistory, wanted: Wanted<'event'>): Start {
  const end = endOf(history, wanted);
  if (!isKept(wanted.event)) return [end, undefined];
  const all = within(wanted, history.all(wanted.event, { of: wanted.server }));
  const surplus = all.filter((one) => matchesFields(one.event, wanted.fields))[wanted.max];
  if (surplus !== undefined) return [surplus.at, ofEvent(history, surplus)];
  const [client, other] = history.clientsNamed(undefined);
  if (wanted.event === 'sessionExpired' && client !== undefined && other === undefined)
    return [end, ofMissingState(history, client, 'Expired', end)];
  if (wanted.event === 'established' || wanted.event === 'elected')
    return leader(history, { ...wanted, kind: 'leader', server: undefined, max: Infinity });
  // The last event of the wanted type, but with other fields, shows what happened instead.
  const instead = all.findLast((one) => !matchesFields(one.event, wanted.fields));
  const { server } = wanted;
  return [
    end,
    joined(instead && ofEvent(history, instead), {
      facts: server === undefined ? [] : ofRole(history, server, end),
    }),
  ];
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
  if (call !== undefined) return [micros(call.invokedAt + lengthOf(call)), ofSlowCall(history, call)];
  const at = endOf(history, wanted);
  const lost = calls.at(-1);
  return [at, lost && ofCall(history, lost, at)];
}

function outage(history: RunHistory, { requests, client }: Wanted<'outage'>): Start {
  const [longest] = history.run[requests === 'reads' ? 'readOutages' : 'outages']
    .filter(({ ensemble, clients }) => (client === undefined ? ensemble : isIn(clients, client)))
    .toSorted((a, b) => b.ms - a.ms);
  if (longest === undefined) return [endOf(history), undefined];
  const [own] = client === undefined ? [] : history.clientsNamed(client);
  return [fromMs(longest.fromMs), ofOutage(history, longest, own)];
}

/** Selects the stalest read, and the oldest write that it missed. */
function staleness(history: RunHistory, limit: Wanted<'staleness'>): Start {
  const views = history.changes.flatMap((change) =>
    viewsChangedAt(change.path, change.verb === 'changed').map((view) => ({ view, change })),
  );
  const changesOf = groupBy(views, ({ view }) => view);
  let stalest: { call: ClientCall; change: ZnodeChange; age: number } | undefined;
  for (const call of callsOf(history, limit.client)) {
    const { answer, body, invokedAt } = call;
    if (answer === undefined || !showsZnode(answer.err) || !isInWindow(limit, toMs(invokedAt))) continue;
    for (const { view } of readsIn(body, limit.path)) {
      const changes = changesOf.get(view) ?? [];
      const change = changes[countWhile(changes, (one) => one.change.zxid <= answer.zxid)]?.change;
      if (change !== undefined && invokedAt - change.at > (stalest?.age ?? 0))
        stalest = { call, change, age: invokedAt - change.at };
    }
  }
  if (stalest === undefined) return [endOf(history, limit), undefined];
  const { call, change } = stalest;
  return [call.endedAt ?? call.invokedAt, ofStaleRead(history, call, change)];
}

function live(history: RunHistory, wanted: Wanted<'live'>): Start {
  const { endedAt: at } = history.run;
  const since = history.last('established', { until: at })?.at;
  return [
    at,
    wanted.live ? { facts: [...ofQuorum(history, at), ...setbacks(history, { since, at })] } : undefined,
  ];
}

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
