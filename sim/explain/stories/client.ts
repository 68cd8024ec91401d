/** The steps of a story that are about one client: its watches and their events, its session, and its last requests. */
import { isSetWatches, type RequestBody } from '../../../protocol/client-packets.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import { pathsIn } from '../code/scope.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import { type Breach, serverOf } from './breach.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { keyStep, offered, type Step } from './steps.ts';

/** A story shows at most this many events of each kind before a violation. */
const LAST = { requests: 3, replies: 2, events: 2, ofSession: 7, moves: 2 };

/** The request that a server has got from one of these clients at this moment. */
function requestAt(
  { event }: Moment,
  clients: readonly Party[],
): { xid: number; body: RequestBody } | undefined {
  if (event.type !== 'delivered' || !clients.includes(event.from)) return undefined;
  return event.packet.type === 'request' ? event.packet : undefined;
}

/** The last packets between the client and its server. A ping is shown only if it is the client's last packet. */
export function trafficSteps(run: Recording, client: Party, until: Moment): readonly Step[] {
  const server = serverOf(run, client, until);
  const sent = (server === undefined ? [] : run.between(server, undefined, until)).filter(
    ({ event }) => event.type === 'delivered' && event.from === client,
  );
  const telling = sent.filter((one) => requestAt(one, [client])?.body.op !== 'ping' || one === sent.at(-1));
  const replies = run
    .between(client, undefined, until)
    .filter(({ event }) => event.type === 'delivered' && event.packet.type === 'reply');
  return offered({ change: [...telling.slice(-LAST.requests), ...replies.slice(-LAST.replies)] });
}

// ------------------------------------------------------------------------------------------------ watches

const isOfWatch = (body: RequestBody): boolean =>
  'watch' in body ? body.watch : ['addWatch', 'removeWatches', 'checkWatches'].includes(body.op);

/** The watches that the client has set on these znodes, the changes that its server has applied, and the events. */
export function watchSteps(
  run: Recording,
  client: Party,
  paths: readonly string[],
  changes: readonly Moment<'proposed'>[],
  until: Moment,
): readonly Step[] {
  // A recursive watch also covers the znodes below its path.
  const covers = (watched: string): boolean =>
    paths.some((path) => path === watched || path.startsWith(watched === '/' ? watched : `${watched}/`));
  const requests = run.upTo(until).filter((one) => {
    const body = requestAt(one, [client])?.body;
    return body !== undefined && (isSetWatches(body) || (isOfWatch(body) && pathsIn(body).some(covers)));
  });
  // The answer also says whether the znode existed, and so which kind of watch the request has set.
  const answerTo = (request: Moment): Moment | undefined =>
    run
      .between(client, request, until)
      .find((one) => is(one, 'answered') && one.event.xid === requestAt(request, [client])?.xid);
  const server = serverOf(run, client, until) ?? until.party;
  const appliedAt = ({ event: { txn } }: Moment<'proposed'>): Moment | undefined =>
    run.last(server, until, ['applied'], ({ event }) => event.txn.zxid === txn.zxid);
  const events = run
    .between(client, undefined, until)
    .filter((one) => is(one, 'watchEvent') && covers(one.event.path));
  return [
    ...overtakingSteps(run, client, requests),
    ...offered({
      key: [
        ...requests.slice(-LAST.requests).map((request) => answerTo(request) ?? request),
        ...changes.map((change) => appliedAt(change) ?? change),
        ...events.slice(-LAST.events),
      ],
    }),
  ];
}

/** The requests that the server has got on a new connection before the client's last setWatches. */
export function overtakingSteps(run: Recording, client: Party, requests: readonly Moment[]): readonly Step[] {
  const has = (fits: (body: RequestBody) => boolean) => (moment: Moment) => {
    const body = requestAt(moment, [client])?.body;
    return body !== undefined && fits(body);
  };
  const reset = requests.findLast(has(isSetWatches));
  if (reset === undefined) return [];
  const connect = run.last(
    reset.party,
    reset,
    ['delivered'],
    ({ event }) => event.from === client && event.packet.type === 'connectRequest',
  );
  const early = run
    .between(reset.party, connect, reset)
    .filter(has((body) => !isSetWatches(body) && !MAY_COME_FIRST.includes(body.op)));
  const steps = early.slice(0, LAST.requests).map((one) => keyStep(one, [], 'watchesComeFirst'));
  return steps.length === 0 ? [] : [...steps, ...offered({ subject: [reset] })];
}

const MAY_COME_FIRST: readonly string[] = ['auth', 'sasl', 'ping'];

// ------------------------------------------------------------------------------------------------ sessions

/** These `sessionStep` events are left out, because the proposal or packet that follows at once says the same. */
const IMPLIED = ['created', 'closing', 'revalidating'];

/** Whether an event of a server, or the packet in it, is about the life of one of these sessions. */
function isOfSession({ party, event }: Moment, sessions: readonly SessionId[]): boolean {
  if (!isServer(party) || (event.type === 'sessionStep' && IMPLIED.includes(event.step))) return false;
  if (event.type === 'proposed')
    return event.txn.body.type.endsWith('Session') && sessions.includes(event.txn.sessionId);
  const carrier = event.type === 'delivered' && event.packet.type !== 'REQUEST' ? event.packet : event;
  return 'sessionId' in carrier && sessions.includes(carrier.sessionId);
}

const isEphemeralOf = ({ event }: Moment, sessions: readonly SessionId[]): boolean =>
  event.type === 'proposed' &&
  'ephemeral' in event.txn.body &&
  event.txn.body.ephemeral &&
  sessions.includes(event.txn.sessionId);

export const isReportOf = ({ event }: Moment, sessions: readonly SessionId[]): boolean =>
  event.type === 'delivered' &&
  event.packet.type === 'PING' &&
  event.packet.touched.some(({ sessionId }) => sessions.includes(sessionId));

/** The steps that show where the clients were connected, or for some promises the whole life of their sessions. */
export function sessionSteps(
  run: Recording,
  { promise, sessions, clients, moment: until }: Breach,
): readonly Step[] {
  const past = run.upTo(until);
  // A client may need several attempts for its first connection, and has no session until then.
  const states = past
    .filter((one) => is(one, 'keeperState'))
    .filter(({ party, event }) => clients.includes(party) && event.sessionId !== NO_SESSION);
  if (promise !== 'sessions-and-ephemerals' && promise !== 'requests-answered')
    return offered({ [states.length > clients.length ? 'change' : 'context']: states.slice(-2) });
  const ids = [
    ...sessions,
    ...clients.flatMap((client) => states.findLast(({ party }) => party === client)?.event.sessionId ?? []),
  ];
  const life = past.filter((one) => isOfSession(one, ids));
  const moves = life.filter((one) => is(one, 'sessionMoved', 'sessionExpired'));
  // The reconnects are shown too, because a leader may hear of two in another order than the client made them.
  const renewals = life.filter((one) => is(one, 'delivered') && one.event.packet.type === 'connectRequest');
  const newLeader = past.findLast(
    (one) => is(one, 'established') && one.index > (life[0]?.index ?? Infinity),
  );
  const signOfLife = past.findLast((one) => isReportOf(one, ids) || requestAt(one, clients) !== undefined);
  return offered({
    key: [...moves.slice(-LAST.moves), ...(moves.length > 1 ? renewals.slice(-LAST.moves) : [])],
    change: [
      ...life.slice(-LAST.ofSession),
      ...past.filter((one) => isEphemeralOf(one, ids)).slice(-2),
      newLeader,
    ],
    context: [life[0], ...states.slice(-2), signOfLife],
  });
}
