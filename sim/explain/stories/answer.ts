/** The story of a wrong answer: what a client asked, from which tree a server answered, and what that tree lacked. */
import { AUTH_XID } from '../../../protocol/client-packets.ts';
import { hasFailed, type Txn } from '../../../protocol/database/txn.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { pathsIn } from '../code/scope.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import type { Breach } from './breach.ts';
import { sessionSteps, trafficSteps, watchSteps } from './client.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import { keyStep, offered, type Step } from './steps.ts';
import { finderOf } from '../trees-of-servers.ts';
import type { Reading } from './readings.ts';

type Proposal = Moment<'proposed'>;

/** The promises about how a leader turns a write request into a txn. */
const OF_WRITES = ['atomicity', 'linearizable-writes'];

/** The steps of the story for a violation that is about clients, sessions or znodes. */
export function clientSteps(run: Recording, breach: Breach): readonly Step[] {
  const { promise, moment: until, scope, clients } = breach;
  const calls = (scope.operations ?? []).flatMap(({ client, op }) => callOf(run, client, op, until) ?? []);
  const named = (scope.zxids ?? []).flatMap((zxid) => run.proposalOf(zxid, until) ?? []);
  // For these promises, a named zxid is only the state that a read saw, or a watched change, and no write to explain.
  const isOnlyState = promise === 'session-reads' || promise === 'watches';
  const writes = [...calls.flatMap(({ proposal }) => proposal ?? []), ...(isOnlyState ? [] : named)];
  const paths = [...breach.paths, ...calls.flatMap(({ invoked }) => pathsIn(invoked.event.body))];
  if (paths.length === 0) paths.push(...writes.flatMap(({ event }) => pathsIn(event.txn.body)));
  const lastWrite = writes.toSorted((a, b) => a.index - b.index).at(-1);
  const isOfRead = calls.some(({ proposal }) => proposal === undefined);
  const changes = changesOf(run.proposalsUpTo(isOfRead ? until : (lastWrite ?? until)), paths, lastWrite);
  const identities = clients.flatMap((client) =>
    run.between(client, undefined, until).filter((one) => is(one, 'answered') && one.event.xid === AUTH_XID),
  );
  const needsTraffic = paths.length === 0 || promise === 'requests-answered';
  return [
    ...writes.flatMap((write) => writeSteps(run, write, OF_WRITES.includes(promise) ? changes : [], breach)),
    ...calls.flatMap((call) => callSteps(run, call, [...changes, ...named])),
    ...(promise === 'watches'
      ? clients.flatMap((client) => watchSteps(run, client, paths, [...changes, ...named], until))
      : offered({ change: changes })),
    ...sessionSteps(run, breach),
    ...offered({ change: identities.slice(-2) }),
    ...(needsTraffic ? clients.flatMap((client) => trafficSteps(run, client, until)) : []),
  ];
}

// ------------------------------------------------------------------------------------------------ calls

interface Call {
  readonly invoked: Moment<'invoked'>;
  /** The arrival of the request at the client's server. */
  readonly arrived?: Moment<'delivered'> | undefined;
  readonly proposal?: Proposal | undefined;
  readonly answered: Moment<'answered'> | undefined;
}

function callOf(run: Recording, slot: Party, op: number, until: Moment): Call | undefined {
  const client = processOf(slot);
  const isOfCall = (one: Moment<'invoked' | 'answered'>): boolean => one.slot === slot && one.event.op === op;
  const invoked = run.last(client, until, ['invoked'], isOfCall);
  if (invoked === undefined) return undefined;
  const answered = run.last(client, until, ['answered'], (one) => isOfCall(one) && one.index > invoked.index);
  const later = run.moments.filter(({ index }) => index > invoked.index && index <= until.index);
  // A Java client's request is decoded into a new object, so it can only be found by the xid of its answer.
  const xid = answered?.event.sent === true ? answered.event.xid : undefined;
  const arrived = later
    .filter((one) => is(one, 'delivered'))
    .find(
      ({ event: { from, packet } }) =>
        from === client &&
        packet.type === 'request' &&
        (packet.body === invoked.event.body || packet.xid === xid),
    );
  const request = arrived?.event.packet;
  if (arrived === undefined || request?.type !== 'request') return { invoked, answered };
  const session = run.last(client, arrived, ['keeperState'], (one) => one.slot === slot)?.event.sessionId;
  const proposal = later
    .filter((one) => is(one, 'proposed'))
    .find(({ event: { txn } }) => txn.cxid === request.xid && txn.sessionId === session);
  return { invoked, arrived, proposal, answered };
}

/** The steps of one call. An answer without a txn comes from the server's tree, which may lack a committed change. */
function callSteps(
  run: Recording,
  { invoked, arrived, proposal, answered }: Call,
  changes: readonly Proposal[],
): readonly Step[] {
  if (answered === undefined || arrived === undefined || proposal !== undefined)
    return offered({ key: [arrived ?? invoked, answered] });
  const tree = run.treeOf(arrived.party, answered);
  const missed = changes.findLast(
    ({ event: { txn } }) => run.isCommitted(txn, arrived) && finderOf(txn)(tree) === 'no',
  );
  return [keyStep(arrived, []), keyStep(answered, unapplied(arrived.party, missed?.event.txn))];
}

const unapplied = (server: Party, txn: Txn | undefined): readonly Reading[] =>
  txn === undefined ? [] : [{ of: 'unapplied', server, txn }];

// ------------------------------------------------------------------------------------------------ changes

/** A story shows this many of the last changes of the znode (`own`), and of its parent and children (`kin`). */
const LAST = { own: 3, kin: 2 };

/** The last changes, except `write`, of the znodes, their parents and children. If there are none, one of a sibling. */
function changesOf(
  proposals: readonly Proposal[],
  paths: readonly string[],
  write: Proposal | undefined,
): readonly Proposal[] {
  const changing = (fits: (changed: string, path: string) => boolean): readonly Proposal[] =>
    proposals.filter(
      (one) =>
        one !== write &&
        pathsIn(one.event.txn.body).some((changed) => paths.some((path) => fits(changed, path))),
    );
  const own = changing((changed, path) => changed === path).slice(-LAST.own);
  const kin = changing(
    (changed, path) => changed !== path && (changed === parentOf(path) || parentOf(changed) === path),
  ).slice(-LAST.kin);
  if (own.length + kin.length === 0)
    return changing((changed, path) => parentOf(changed) === parentOf(path)).slice(-1);
  return [...new Set([...own, ...kin])].sort((a, b) => a.index - b.index);
}

/** The arrival of this txn's request at the learner that has forwarded it to the leader. */
const arrivalOf = (
  run: Recording,
  forwarded: Moment<'delivered'>,
  { sessionId, cxid }: Txn,
): Moment<'delivered'> | undefined =>
  run.last(
    forwarded.event.from,
    forwarded,
    ['delivered'],
    ({ event: { from, packet } }) =>
      from === run.ownerOf(sessionId) && packet.type === 'request' && packet.xid === cxid,
  );

/** Whether the client has connected again while its request was between the learner and the leader. */
const isOvertaken = (run: Recording, arrival: Moment<'delivered'>, forwarded: Moment): boolean =>
  (run.last(arrival.event.from, forwarded, ['keeperState'])?.index ?? 0) > arrival.index;

/**
 * The steps of one write. They also name a change that the leader had proposed but not yet applied, because a leader
 * checks a write against such changes as well as against its tree.
 */
function writeSteps(
  run: Recording,
  write: Proposal,
  changes: readonly Proposal[],
  breach: Breach,
): readonly Step[] {
  const { zxid, sessionId, cxid } = write.event.txn;
  const pending = changes.findLast(({ party, index, event: { txn } }) => {
    const isOwn = party === write.party && index < write.index && !hasFailed(txn.body);
    return isOwn && finderOf(txn)(write.tree) === 'no';
  })?.event.txn;
  const isJudged = breach.violation.rule.isOfProposal === true && breach.scope.zxids?.[0] === zxid;
  const forwarded = run.last(
    write.party,
    write,
    ['delivered'],
    ({ event: { packet } }) =>
      packet.type === 'REQUEST' && packet.sessionId === sessionId && packet.cxid === cxid,
  );
  const arrival = forwarded && arrivalOf(run, forwarded, write.event.txn);
  const commit = run.last(write.party, breach.moment, ['committed'], ({ event }) => event.zxid === zxid);
  return [
    keyStep(write, unapplied(write.party, pending), isJudged || undefined),
    ...offered(
      arrival && isOvertaken(run, arrival, forwarded)
        ? { key: [arrival, forwarded] }
        : { change: [forwarded] },
    ),
    ...offered({ context: [commit] }),
  ];
}
