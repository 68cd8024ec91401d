/** Selects the facts about znodes: their last changes, the calls that failed on them, and their watches. */
import { isRead, needsTxn, type RequestBody } from '../../../protocol/client-packets.ts';
import { QUOTA_NODE } from '../../../protocol/database/path.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { isIn } from '../../kernel/groups.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import { errorOfAnswer, hasReply } from '../../model/trace/answers.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import { pathsIn } from '../code/scope.ts';
import type { ClientCall, ZnodeChange } from '../code/znode-history.ts';
import { callFact, eventFact, type Facts, faultFact, requestFact } from '../facts/fact.ts';
import type { RunHistory } from '../history.ts';
import { ofConnection, ofSession, ofUnserved } from './clients.ts';
import { damageOf, faultAmong, faultsIn, makesLag } from './faults.ts';
import { joined, type Selection } from './selection.ts';
import { ofQuorum, ofRole } from './servers.ts';
import { isChildOf } from './tree.ts';

/** How many of the last changes, failed writes or watch events a selection has. */
const LAST = 3;

export const errorOf = ({ answer }: ClientCall): number | undefined => answer && errorOfAnswer(answer);

/** The last changes of the znode, the last create and delete, and the last changes of its children, newest first. */
function changesTo(history: RunHistory, path: string, until: Micros, hasChildren: boolean): ZnodeChange[] {
  const own = history.changesOf(path).filter(({ at }) => at <= until);
  const last = (verb: ZnodeChange['verb']): ZnodeChange[] => own.filter((one) => one.verb === verb).slice(-1);
  const ofChildren = hasChildren
    ? history.changes.filter((one) => one.at <= until && isChildOf(one.path, path)).slice(-LAST)
    : [];
  return [
    ...own.slice(-LAST).toReversed(),
    ...last('created'),
    ...last('deleted'),
    ...ofChildren.toReversed(),
  ];
}

/** How the znode came to be as it was at that time. */
export function ofZnode(history: RunHistory, path: string, at: Micros, hasChildren = false): Selection {
  const changes = changesTo(history, path, at, hasChildren);
  const isOwn = (one: string): boolean => one === path || (hasChildren && isChildOf(one, path));
  const writes = history.calls.filter(
    (call) => call.invokedAt <= at && needsTxn(call.body) && pathsIn(call.body).some(isOwn),
  );
  const failed = writes.findLast((call) => !call.hasChanged || errorOf(call) !== ErrorCode.OK);
  const newest = changes.toSorted((a, b) => b.index - a.index)[0];
  return joined(
    { facts: [newest] },
    failed && ofCall(history, failed, at),
    newest && ofOwner(history, changes, newest, at),
    { facts: [...changes, ...(changes.length > 0 ? [] : otherEffects(history, path, writes.at(-1), at))] },
  );
}

/** The session behind an ephemeral znode, or behind the deletion of one. */
function ofOwner(
  history: RunHistory,
  changes: readonly ZnodeChange[],
  last: ZnodeChange,
  at: Micros,
): Selection {
  const created = changes.find(({ verb, path }) => verb === 'created' && path === last.path);
  const isEphemeral = created !== undefined && 'ephemeral' in created.txn && created.txn.ephemeral;
  const session = last.txn.type === 'closeSession' ? last.session : created?.session;
  if (!isEphemeral || session === undefined || (last.verb === 'deleted' && !last.isExpiry))
    return {
      facts: [
        faultFact(faultsIn(history).findLast((one) => one.at <= at && one.definition.harm === 'damagesData')),
      ],
    };
  return ofSession(history, session, at);
}

/** For a znode that never changed: the znode that a sequential create made instead, or the faults of its writers. */
function otherEffects(history: RunHistory, path: string, write: ClientCall | undefined, at: Micros): Facts {
  if (write !== undefined) return [history.changes.find(({ call }) => call === write)];
  const writers = history
    .clientsNamed(undefined)
    .filter((one) =>
      history
        .clientPlan(one)
        ?.activities.some(({ operation }) => 'path' in operation && operation.path === path),
    );
  return writers.slice(0, LAST).flatMap((writer) => ofConnection(history, writer, at).facts ?? []);
}

/** The call, with the state of its znode if a server answered it, or else with what happened to its connection. */
export function ofCall(history: RunHistory, call: ClientCall, until: Micros): Selection {
  const { answer, session, uncommitted } = call;
  const at = micros(Math.min(call.endedAt ?? until, until));
  const change = history.changes.find((one) => one.call === call && one.at <= until);
  if (change !== undefined && errorOf(call) === ErrorCode.OK)
    return { facts: [change, ...ofState(history, call, at)] };
  const own = { facts: [callFact(call, until)] };
  if (answer !== undefined && hasReply(answer) && at === call.endedAt)
    return joined(own, { facts: ofState(history, call, at) });
  const proposed = history.last('proposed', { until, where: ({ txn }) => txn.zxid === uncommitted });
  const client = processOf(call.party);
  const hasExpired = session !== undefined && errorOf(call) === ErrorCode.SESSIONEXPIRED;
  return joined(
    own,
    hasExpired ? ofSession(history, session, at) : ofConnection(history, client, at),
    ofUnserved(history, client, micros(at - 1), isRead(call.body)),
    {
      facts: [change, eventFact(proposed)],
    },
  );
}

/** The changes that decided how a server answered the call. */
function ofState(history: RunHistory, call: ClientCall, at: Micros): Facts {
  const error = errorOf(call);
  if (error === ErrorCode.NEWCONFIGNOQUORUM)
    return history.plan.ensemble.servers.flatMap(({ sid }) =>
      history.isServing(sid, at) ? [] : ofRole(history, sid, at),
    );
  if (error === ErrorCode.NOTREADONLY) {
    const of = history.attachmentOf(call.session, at)?.party;
    return [eventFact(history.last('servingReadOnly', { of, until: at })), ...ofQuorum(history, at, of)];
  }
  const logins = history
    .callsOf(processOf(call.party))
    .filter((one) => one.body.op === 'auth' && one.index < call.index);
  const ofPaths = pathsIn(call.body)
    .slice(0, LAST)
    .flatMap((path) => {
      const own = changesTo(
        history,
        path,
        at,
        error === ErrorCode.NOTEMPTY || call.body.op.startsWith('getChildren'),
      );
      const needsParent =
        error !== ErrorCode.OK && error !== ErrorCode.NODEEXISTS && error !== ErrorCode.BADVERSION;
      return [
        ...(needsTxn(call.body) ? quotasOn(history, path, at) : []),
        ...own,
        ...(needsParent && path !== '/' ? changesTo(history, parentOf(path), at, false).slice(0, 1) : []),
      ];
    });
  return [...ofPaths, ...logins.slice(-1).map((login) => requestFact(login))];
}

/** The last write to each znode that defines a quota on the path or on one of its ancestors. */
function quotasOn(history: RunHistory, path: string, until: Micros): ZnodeChange[] {
  const isOver = (znode: string): boolean => `${QUOTA_NODE}${path}/`.startsWith(`${parentOf(znode)}/`);
  const writes = history.changes.filter(
    (one) => one.at <= until && one.path.includes('/zookeeper_') && isOver(one.path),
  );
  return [...new Map(writes.map((one) => [one.path, one])).values()];
}

/** What kept a committed change from this server. */
export function ofLag(history: RunHistory, server: Party, change: ZnodeChange, at: Micros): Facts {
  const applied = history.first('applied', { of: server, where: ({ txn }) => txn.zxid === change.zxid });
  if (applied !== undefined && applied.at <= at) return [change, faultFact(damageOf(history, [server], at))];
  if (!history.isServing(server, at)) return [change, ...ofRole(history, server, at)];
  const fault = faultAmong(history, { at, since: change.at }, makesLag(server, change.commit.party));
  return [change, faultFact(fault), eventFact(applied)];
}

/** A read that didn't show a committed change, with the server that answered it and what held that server up. */
export function ofStaleRead(history: RunHistory, call: ClientCall, change: ZnodeChange): Selection {
  const { session, endedAt: at = call.invokedAt } = call;
  const server = history.attachmentOf(session, at)?.party;
  const connected = eventFact(history.connectionOf(processOf(call.party), at));
  return {
    facts: [callFact(call), ...(server === undefined ? [] : ofLag(history, server, change, at)), connected],
  };
}

const isAboutWatch = (body: RequestBody): boolean =>
  body.op === 'addWatch' || body.op === 'removeWatches' || ('watch' in body && body.watch);

/** The watches that these clients set, the events that they got, and the changes on and below the watched znodes. */
export function ofWatches(
  history: RunHistory,
  clients: readonly Party[],
  at: Micros,
  path?: string,
): Selection {
  const isNear = (one: string, other = one): boolean => one.startsWith(other) || other.startsWith(one);
  const calls = history.calls.filter(
    ({ party, body, invokedAt }) =>
      invokedAt <= at &&
      isIn(clients, processOf(party)) &&
      isAboutWatch(body) &&
      pathsIn(body).some((one) => isNear(one, path)),
  );
  const last = calls.at(-1);
  const client = last ? processOf(last.party) : clients[0];
  const own = calls.filter(({ party }) => processOf(party) === client).slice(-LAST);
  const watched = path === undefined ? own.flatMap(({ body }) => pathsIn(body)) : [path];
  const isWatched = (one: string): boolean =>
    watched.some((root) => one === root || one.startsWith(`${root}/`));
  const changes = history.changes.filter((one) => one.at <= at && isWatched(one.path)).slice(-LAST);
  const events = history
    .all('watchEvent', { of: client, until: at })
    .filter((one) => isWatched(one.event.path));
  const facts = [
    ...events.slice(-LAST).map((one) => eventFact(one)),
    ...own.map((call) => callFact(call, at)),
    ...changes,
  ];
  const newest = changes.at(-1);
  return joined(
    { facts: facts.toReversed() },
    client === undefined || last === undefined
      ? undefined
      : ofWatcher(history, client, last, newest?.at ?? at),
    newest?.isExpiry || (newest === undefined && path !== undefined)
      ? ofZnode(history, newest?.path ?? path ?? '', at)
      : undefined,
  );
}

/** What happened to the watcher's session or connection between its last watch and the change that it missed. */
function ofWatcher(
  history: RunHistory,
  client: Party,
  { session, invokedAt }: ClientCall,
  at: Micros,
): Selection {
  if (session !== undefined && history.endOf(session) <= at) return ofSession(history, session, at);
  const lost = history.first('keeperState', {
    of: client,
    from: invokedAt,
    where: ({ state }) => state === 'Disconnected',
  });
  const back = lost && history.nextConnectionOf(client, lost.at, history.run.endedAt);
  const fault = faultAmong(history, { since: invokedAt, at }, ({ targets }) => isIn(targets, client));
  const wasAway = lost !== undefined && (lost.at <= at || fault !== undefined);
  return joined({ facts: [faultFact(fault)] }, wasAway ? ofConnection(history, client, lost.at) : undefined, {
    facts: [wasAway ? eventFact(back) : undefined],
  });
}
