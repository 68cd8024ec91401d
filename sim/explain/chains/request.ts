/** Explains why a request has failed or got no answer, or why it has succeeded although it was expected to fail. */
import { isRead, needsTxn } from '../../../protocol/client-packets.ts';
import { CONFIG_NODE } from '../../../protocol/database/path.ts';
import { ErrorCode, type ErrorName, errorName } from '../../../protocol/errors.ts';
import { NO_TXNS } from '../../../protocol/zxid.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { micros, type Micros } from '../../kernel/time.ts';
import { callText } from '../code/history-steps.ts';
import type { ClientCall, ZnodeChange } from '../code/znode-history.ts';
import { errorOfAnswer, hasReply } from '../../model/trace/answers.ts';
import { processOf } from '../../model/trace/party.ts';
import { whyNoAuth, whyPermitted } from './acl.ts';
import { staleRead } from './copy.ts';
import { faultsIn } from './faults.ts';
import type { RunHistory } from '../history.ts';
import {
  callLink,
  changeLink,
  commitOf,
  eventLink,
  namesOf,
  requestOf,
  resultLink,
  timeOf,
  withPathOf,
} from '../links.ts';
import { type Answer, joined, type TreeMoment, type Questions, type Rule, UNKNOWN } from '../question.ts';
import { whyNoNewQuorum } from './quorum.ts';
import { whyWithinQuota } from './quota.ts';
import { whyNotReadOnly } from './read-only.ts';
import { rule, switchRule } from '../rules.ts';
import { type AnsweredOperation, childrenOf, isSequentialCreate, partsOf, stateOf } from './tree.ts';

/** The error code of the answer, which is OK after a success. Undefined if there was no answer. */
export const errorOf = ({ answer }: ClientCall): number | undefined => answer && errorOfAnswer(answer);

/**
 * Selects the state of the tree on which the server has decided the call. A read sees all txns up to the zxid in its
 * reply. The reply to a write has the zxid of that write, even if it has failed, so a write sees the txns before it.
 * For example, a create that gets NODEEXISTS with zxid 7 has seen the tree after zxid 6.
 */
export function momentOf({ body, answer, endedAt = micros(Infinity) }: ClientCall): TreeMoment {
  if (answer === undefined || answer.zxid <= NO_TXNS) return { at: endedAt };
  return { at: endedAt, zxid: (needsTxn(body) ? answer.zxid - 1 : answer.zxid) as typeof answer.zxid };
}

function answered(history: RunHistory, call: ClientCall): AnsweredOperation {
  const results = call.answer?.body?.results ?? [];
  const index = results.findIndex((one) => one.type === 'error' && one.err === errorOf(call));
  const part = partsOf(call.body)[index] ?? call.body;
  return { history, call, part, path: 'path' in part ? part.path : CONFIG_NODE, moment: momentOf(call) };
}

/** Explains a request that was still open, has ended without a reply of a server, or was refused by a server. */
export function whyRequest(history: RunHistory, { call, at }: Questions['request']): Answer {
  const { answer, body, endedAt = micros(Infinity) } = call;
  if (answer === undefined || endedAt > at) return whyOpen(history, call, at);
  if (!hasReply(answer))
    return joined(droppedProposal(history, call, at), whyNoReply(history, call, endedAt));
  const failed = answered(history, call);
  const culprit = body.op === 'multi' ? ` at its ${callText(failed.part)}` : '';
  const version =
    errorOf(call) === ErrorCode.BADVERSION && 'version' in failed.part ? failed.part.version : undefined;
  const more = culprit + (version === undefined ? '' : `: it had asked for version ${version}`);
  return joined(
    { links: [resultLink(history, call, more)], rules: [culprit === '' ? undefined : rule('multiIsAtomic')] },
    WHY_REFUSED[errorName(errorOfAnswer(answer)) as ErrorName]?.(failed),
  );
}

/** The request had no answer yet, so the chain goes on with the client's connection. */
function whyOpen(history: RunHistory, call: ClientCall, at: number): Answer {
  const until = micros(Math.min(at, call.endedAt ?? Infinity));
  const text = `${requestOf(history, call)} began, but had no answer at ${timeOf(until)}.`;
  return joined(whyNoRead(history, call, until), {
    links: [callLink(history, call, text, call.invokedAt - 1)],
    rules: [needsTxn(call.body) ? rule('writeNeedsLeader') : undefined],
    asks: [{ about: 'connection', client: processOf(call.party), at: until }],
  });
}

/**
 * The client library has ended the request by itself, for example with CONNECTIONLOSS or SESSIONEXPIRED. A write may
 * have taken effect all the same, and the link says whether it has.
 */
function whyNoReply(history: RunHistory, call: ClientCall, at: Micros): Answer {
  const { body, session, hasChanged, answer } = call;
  const effect = !needsTxn(body) ? '' : hasChanged ? ', although it took effect' : ', and took no effect';
  const links = [resultLink(history, call, effect)];
  if (errorOf(call) === ErrorCode.AUTHFAILED) return { links, rules: [refusal('AUTHFAILED')] };
  if (errorOf(call) === ErrorCode.SESSIONEXPIRED)
    return { links, rules: [rule('expiredForGood')], asks: [session && { about: 'expiry', session, at }] };
  return joined(whyNoRead(history, call, at), {
    links,
    rules: [needsTxn(body) && answer?.sent === true && hasChanged ? rule('lostAnswer') : undefined],
    asks: [{ about: 'connection', client: processOf(call.party), at }],
  });
}

/** Explains a write that a leader has proposed, but that the next leader did not have. Otherwise undefined. */
function droppedProposal(history: RunHistory, call: ClientCall, at: Micros): Answer | undefined {
  const proposed = history.first('proposed', {
    from: call.invokedAt,
    until: call.endedAt,
    where: ({ txn }) => txn.zxid === call.uncommitted,
  });
  const next = proposed && history.first('established', { from: proposed.at, until: at });
  if (proposed === undefined || next === undefined) return undefined;
  const text = `${history.nameOf(proposed.party)} proposed ${requestOf(history, call)}.`;
  return {
    links: [
      withPathOf(call.body, eventLink(history, proposed, text)),
      eventLink(history, next, `${history.nameOf(next.party)} became the leader without that proposal.`),
    ],
    rules: [rule('proposalIsDropped')],
  };
}

const whyNoRead = (history: RunHistory, { party, body }: ClientCall, at: Micros): Answer | undefined =>
  isRead(body) ? whyNotReadOnly(history, processOf(party), at) : undefined;

/** The rules for errors that follow from the request or from a setting, and not from the state of a znode. */
const REFUSALS = {
  AUTHFAILED:
    'A server closes the connection of a client whose identity it cannot accept, and the handle is of no use any more.',
  INVALIDACL:
    'An ACL must not be empty, needs known schemes and well-formed ids, and can have the scheme `auth` only after the client has added an identity.',
  NOTREADONLY: 'A server without a quorum can only be in read-only mode, in which it refuses writes.',
  NOWATCHER: 'A watch can be removed only by its own session, and only until it has fired.',
  QUOTAEXCEEDED: 'With enforceQuota, a write that would exceed a hard quota above its znode fails.',
  SESSIONMOVED: 'Only the server to which a session has last connected may pass its requests on.',
  NEWCONFIGNOQUORUM:
    'A reconfiguration needs a quorum of the new voters to be connected to the leader and synchronized beforehand.',
  RECONFIGINPROGRESS: 'Only one reconfiguration can be under way at a time.',
} as const;

const refusal = (id: keyof typeof REFUSALS): Rule => ({ id, text: REFUSALS[id] });
const only = (found: Rule): Answer => ({ rules: [found] });

/** Explains each error that a server can answer with. For an error without an entry, the chain ends at the reply. */
const WHY_REFUSED: Readonly<Partial<Record<ErrorName, (failed: AnsweredOperation) => Answer>>> = {
  // The rule of a refusal is its whole explanation, unless an entry below says more.
  ...Object.fromEntries(Object.entries(REFUSALS).map(([id, text]) => [id, () => only({ id, text })])),
  NONODE: whyNoNode,
  NODEEXISTS: ({ path, moment }) => ({
    asks: [{ about: 'znode', path, ...moment, wanted: { exists: false } }],
  }),
  BADVERSION: whyBadVersion,
  NOAUTH: whyNoAuth,
  NOTEMPTY({ history, path, moment }) {
    const child = childrenOf(history, path, moment).at(-1);
    return {
      links: [child && changeLink(history, child)],
      rules: [rule('childrenFirst', 'Delete the children first.')],
    };
  },
  NOCHILDRENFOREPHEMERALS({ history, path, moment }) {
    const parent = parentOf(path);
    const { created } = stateOf(history, parent, moment);
    const edit =
      created && ({ do: 'persistent', client: history.nameOf(created.party), path: parent } as const);
    return {
      links: [created && changeLink(history, created)],
      rules: [rule('ephemeralHasNoChildren', `Create ${parent} as a persistent znode.`, edit)],
    };
  },
  UNIMPLEMENTED: ({ history, part }) =>
    part.op === 'createTTL' && !history.plan.ensemble.extendedTypesEnabled
      ? only(switchRule('extendedTypesEnabled', 'TTL znodes'))
      : UNKNOWN,
  RECONFIGDISABLED: () => only(switchRule('reconfigEnabled', 'each reconfiguration')),
  EPHEMERALONLOCALSESSION: () =>
    only(switchRule('localSessionsUpgradingEnabled', 'the ephemeral znodes of a local session')),
  NOTREADONLY({ history, call, moment: { at } }) {
    const server = history.attachmentOf(call.session, at)?.party;
    return {
      rules: [refusal('NOTREADONLY')],
      asks: [server === undefined ? undefined : { about: 'role', server, at }],
    };
  },
  NEWCONFIGNOQUORUM: ({ history, part, moment }) =>
    joined(
      only(refusal('NEWCONFIGNOQUORUM')),
      part.op === 'reconfig' ? whyNoNewQuorum(history, part, moment.at) : undefined,
    ),
};

/** Explains NONODE. For a create, the parent is missing. For a read, the znode may exist, and the server may lag. */
function whyNoNode({ history, call, part, path, moment }: AnsweredOperation): Answer {
  const wanted = { exists: true };
  if (!('flags' in part))
    return staleRead(history, call, path, wanted) ?? { asks: [{ about: 'znode', path, ...moment, wanted }] };
  const parent = parentOf(path);
  const wasThere = stateOf(history, parent, moment).deleted !== undefined;
  return {
    rules: [wasThere ? undefined : rule('parentFirst', `Create ${parent} first.`)],
    asks: [{ about: 'znode', path: parent, ...moment, wanted }],
  };
}

/**
 * Compares the version that the request has asked for with that of the znode:
 * - The znode's version is higher: another write came first, and the client should read again.
 * - It is lower, and the znode was once deleted: its versions have begun at 0 again.
 * - It is lower otherwise: the client has counted something that does not raise the version, such as a new child.
 */
function whyBadVersion({ history, part, path, moment }: AnsweredOperation): Answer {
  if (!('version' in part)) return UNKNOWN;
  const { writes, acl, deleted } = stateOf(history, path, moment);
  const change = part.op === 'setACL' ? acl : writes.at(-1);
  const version = change !== undefined && 'version' in change.txn ? change.txn.version : 0;
  const isAnew = deleted !== undefined && version < part.version;
  const id = isAnew
    ? 'numbersBeginAgain'
    : version < part.version || part.op === 'setACL'
      ? 'versionCountsSets'
      : 'versionMustMatch';
  return {
    links: [isAnew ? changeLink(history, deleted) : undefined],
    rules: [
      rule(
        id,
        version > part.version ? 'Read the znode again, and repeat the request with its version.' : undefined,
      ),
    ],
    asks: [change && { about: 'change', change, at: moment.at }],
  };
}

// ------------------------------------------------------------------------------------------------ success

/**
 * Explains why a request has succeeded. `wanted` is the error that the scenario has expected, or `failed` for any
 * error. Without a more specific explanation, the answer shows that the servers were able to serve the request.
 */
export function whySuccess(history: RunHistory, { call, wanted }: Questions['success']): Answer {
  const done = answered(history, call);
  const why =
    WHY_ACCEPTED[wanted as ErrorName]?.(done) ??
    (wanted === 'failed' ? (whyPermitted(done, true) ?? whyOverwritten(done)) : undefined) ??
    whyServed(done);
  return joined(
    why,
    { links: [call.hasChanged ? undefined : resultLink(history, call)] },
    ownChange(history, call),
  );
}

const changeOf = (history: RunHistory, call: ClientCall): ZnodeChange | undefined =>
  history.changes.find((change) => change.call === call);

function ownChange(history: RunHistory, call: ClientCall): Answer {
  const change = changeOf(history, call);
  return { links: [change && changeLink(history, change)] };
}

/** Explains, for each expected error, why the request did not get it. */
const WHY_ACCEPTED: Readonly<Partial<Record<ErrorName, (done: AnsweredOperation) => Answer | undefined>>> = {
  BADVERSION: whyAnyVersion,
  NOAUTH: (done) => whyPermitted(done, false),
  NONODE: ({ history, call, part, path, moment }) =>
    staleRead(history, call, path, { exists: false }) ?? {
      asks: [
        {
          about: 'znode',
          path: 'flags' in part ? parentOf(path) : path,
          ...moment,
          wanted: { exists: false },
        },
      ],
    },
  NODEEXISTS: ({ part, path, moment }) =>
    isSequentialCreate(part)
      ? only(rule('sequentialName'))
      : { asks: [{ about: 'znode', path, ...moment, wanted: { exists: true } }] },
  NOTEMPTY: ({ path, moment }) => ({
    asks: [{ about: 'znode', path, ...moment, wanted: { exists: true, children: 1 } }],
  }),
  QUOTAEXCEEDED: ({ history, call, path, moment }) =>
    whyWithinQuota(history, changeOf(history, call)?.path ?? path, moment),
};

/**
 * Explains why a write that was expected to fail with any error did not get BADVERSION. The user can have meant that
 * error only if another client has written the znode, or if the znode was created anew. After a fault, the user has
 * more likely expected the fault to make the write fail, so this returns undefined.
 */
function whyOverwritten(done: AnsweredOperation): Answer | undefined {
  const { writes, deleted } = stateOf(done.history, done.path, done.moment);
  const isAlone = deleted === undefined && writes.every(({ party }) => party === processOf(done.call.party));
  const isDisturbed = faultsIn(done.history).some(({ at }) => at <= done.moment.at);
  return isAlone || isDisturbed ? undefined : whyAnyVersion(done);
}

/** Explains why a write did not get BADVERSION: it gave no version (-1), or its version did fit. */
function whyAnyVersion({ history, part, path, moment }: AnsweredOperation): Answer | undefined {
  if (!('version' in part)) return undefined;
  const { writes, deleted, created } = stateOf(history, path, moment);
  const last = writes.at(-1);
  const links = [last && changeLink(history, last)];
  if (part.version === -1)
    return writes.length > 1
      ? { links, rules: [rule('lastWriteWins', 'Give the version that you have read.')] }
      : undefined;
  if (deleted === undefined) return { links, rules: [rule('versionCountsSets')] };
  return {
    links: [deleted, created].map((one) => one && changeLink(history, one)),
    rules: [rule('numbersBeginAgain')],
  };
}

/** Explains a success by the servers: a serving server answers a read by itself, and a write needs only a quorum. */
function whyServed({ history, call, moment: { at } }: AnsweredOperation): Answer {
  const server = history.attachmentOf(call.session, at)?.party;
  if (isRead(call.body) && server !== undefined)
    return { rules: [rule('localRead')], asks: [{ about: 'role', server, at, wanted: 'LOOKING' }] };
  const change = changeOf(history, call);
  const commit = change && commitOf(history, change).event;
  if (change === undefined || commit === undefined) return UNKNOWN;
  return {
    links: [changeLink(history, change, `, and ${namesOf(history, commit.acks)} logged it`)],
    rules: [rule(history.plan.ensemble.groups === undefined ? 'majorityIsEnough' : 'groupQuorum')],
  };
}
