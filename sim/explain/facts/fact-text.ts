/** The one printer of facts. It words each fact from its own fields, and nothing else may word one. */
import { Perms } from '../../../protocol/auth/acl.ts';
import { needsTxn, type ReplyBody, type RequestBody } from '../../../protocol/client-packets.ts';
import type { Acl, Data } from '../../../protocol/database/txn.ts';
import { ErrorCode, errorName } from '../../../protocol/errors.ts';
import { counted, duration, latencyText } from '../../kernel/numbers.ts';
import { causeClause } from '../../model/catalogues/cause-clause.ts';
import type { Cause } from '../../model/catalogues/causes.ts';
import { errorOfAnswer } from '../../model/trace/answers.ts';
import { eventText } from '../../model/trace/event-kinds.ts';
import type { PartyNames } from '../../model/trace/party.ts';
import type { ClientCall, HistoryFact, ZnodeChange } from '../code/znode-history.ts';

/** A list names this many items and counts the others, so that a step fits on one line. */
const MAX_LISTED = 3;
/** Longer data is shown only by its size, so that a step fits on one line. */
const MAX_DATA_BYTES = 24;

/** The sentence of a fault, without its full stop: `zk3 (the leader) was paused for 15.0 s`. */
export function faultText(cause: Cause): string {
  const { forMs } = cause;
  const clause = causeClause(cause).replace(
    /^(?:the|another) /,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
  return forMs === undefined ? clause : `${clause} for ${(forMs < 10 ? latencyText : duration)(forMs)}`;
}

/** What the fact's party did, for a sentence that begins with its name. */
export function factText(fact: HistoryFact, nameOf: PartyNames): string {
  switch (fact.kind) {
    case 'change':
      return changeText(fact) + (isAnswerLost(fact.call) ? ', but the answer is lost' : '');
    case 'request':
      return `sends ${callText(fact.call.body)}`;
    case 'outcome':
      return `${callText(fact.call.body)} → ${outcomeText(fact.call)}`;
    case 'event':
      return eventText(fact.event, fact.party, nameOf);
    case 'rollback':
      return 'becomes the leader without some committed writes, so earlier changes may be undone';
  }
}

function changeText({ txn, path, verb, isExpiry }: ZnodeChange): string {
  if (txn.type === 'closeSession')
    return `loses ${path}: it is deleted because the session ${isExpiry ? 'has expired' : 'is closed'}`;
  if (txn.type === 'deleteContainer') return `deletes ${path}, a container or TTL znode that is unused`;
  if (txn.type === 'setACL') return `changes the ACL of ${path}`;
  if (verb === 'deleted' || !('data' in txn)) return `deletes ${path}`;
  if ('version' in txn) return `sets ${path} to ${dataText(txn.data)} (version ${txn.version})`;
  if (isOfMkdirp(txn.data)) return `creates ${path} (mkdirp)`;
  const data = (txn.data?.length ?? 0) === 0 ? '' : ` with ${dataText(txn.data)}`;
  return `creates ${path}${data}${'ephemeral' in txn && txn.ephemeral ? ' (ephemeral)' : ''}`;
}

/** Whether the client of a committed write got an error instead of the answer, or crashed before the answer came. */
export const isAnswerLost = (call: ClientCall | undefined): boolean =>
  call?.endedAt !== undefined && call.answer?.err !== ErrorCode.OK;

/**
 * Describes a request: `create /lock`. The 2 of `create2` is left out, because it only means that the reply has a stat.
 */
export function callText(body: RequestBody): string {
  if ('ops' in body) return `${body.op} (${few(body.ops.map(callText))})`;
  if (!('path' in body)) return body.op;
  const op = 'flags' in body && isOfMkdirp(body.data) ? 'mkdirp' : body.op.replace(/2$/, '');
  return `${op} ${body.path}`;
}

/** The npm package `zookeeper` gives this data to the znodes that its `mkdirp` creates. */
const MKDIRP_DATA = 'created by zk-mkdir-p';

export const isOfMkdirp = (data: Data): boolean =>
  data?.length === MKDIRP_DATA.length && String.fromCharCode(...data) === MKDIRP_DATA;

function outcomeText(call: ClientCall): string {
  const { body, answer } = call;
  const noEffect = needsTxn(body) && !call.hasChanged ? ', and no change is committed' : '';
  if (answer === undefined) return `no answer${noEffect}`;
  const error = errorOfAnswer(answer);
  if (error === ErrorCode.CONNECTIONLOSS) return errorName(error) + noEffect;
  const text = error === ErrorCode.OK ? replyText(answer.body ?? {}) : errorName(error);
  return setsWatch(call) ? `${text}, and watches it` : text;
}

/** Whether the call has set a watch. Only `exists` does so on a missing znode (ZooKeeper.ExistsWatchRegistration). */
export const setsWatch = ({ body, answer }: ClientCall): boolean =>
  (body.op === 'addWatch' || ('watch' in body && body.watch)) &&
  (answer?.err === ErrorCode.OK || (body.op === 'exists' && answer?.err === ErrorCode.NONODE));

export function replyText({ children, data, stat }: ReplyBody): string {
  if (children !== undefined) return `[${few(children)}]`;
  if (stat === undefined) return 'OK';
  return `${data === undefined ? 'OK' : dataText(data)} (version ${stat.version})`;
}

export const few = (texts: readonly string[]): string =>
  texts.slice(0, MAX_LISTED).join(', ') +
  (texts.length > MAX_LISTED ? ` and ${texts.length - MAX_LISTED} more` : '');

export function dataText(data: Data): string {
  if (data === null) return 'null';
  const isText = data.length <= MAX_DATA_BYTES && data.every((byte) => byte >= 0x20 && byte < 0x7f);
  return isText ? `'${String.fromCharCode(...data)}'` : counted(data.length, 'byte');
}

const PERMISSIONS = Object.entries(Perms);

/** Words an ACL, as in `READ+WRITE to digest:alice`. It leaves out the hash that follows the user of a digest. */
export function aclText(acl: readonly Acl[]): string {
  const rights = (perms: number): string =>
    PERMISSIONS.flatMap(([name, bit]) => ((perms & bit) === 0 ? [] : name)).join('+') || 'nothing';
  if (acl.length === 0) return 'nothing to anyone';
  return few(
    acl.map(
      ({ scheme, id, perms }) =>
        `${rights(perms)} to ${scheme}:${scheme === 'digest' ? id.replace(/:.*/s, '') : id}`,
    ),
  );
}
