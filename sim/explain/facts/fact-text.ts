/** The one printer of facts. It words each fact from its own fields, and nothing else may word one. */
import { needsTxn } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { duration, latencyText } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { causeClause } from '../../model/catalogues/cause-clause.ts';
import type { Cause } from '../../model/catalogues/causes.ts';
import { outcomeOfAnswer } from '../../model/trace/answers.ts';
import {
  aclOf,
  aclText,
  answeredRequest,
  callText,
  createModeOf,
  dataText,
  inParentheses,
  isOfMkdirp,
  requestName,
  resultText,
} from '../../model/trace/call-words.ts';
import { eventText } from '../../model/trace/event-kinds.ts';
import { type Lookups, sessionName } from '../../model/trace/event-words.ts';
import type { PartyNames } from '../../model/trace/party.ts';
import type { ClientCall, HistoryFact, ZnodeChange } from '../code/znode-history.ts';

/** The sentence of a fault, without its full stop: `zk3 (the leader) was paused for 15.0 s`. */
export function faultText(cause: Cause): string {
  const { forMs, who } = cause;
  const words = causeClause(cause);
  // A name keeps its spelling, also that of a client called `a`.
  const startsWithName = who.some((name) => words.startsWith(name) && /^\W/.test(words.slice(name.length)));
  const clause = startsWithName ? words : words.charAt(0).toUpperCase() + words.slice(1);
  return forMs === undefined ? clause : `${clause} for ${(forMs < 10 ? latencyText : duration)(forMs)}`;
}

/** What the fact's party did, in the simple past, for a sentence that begins with its name. */
export function factText(fact: HistoryFact, nameOf: PartyNames, lookups?: Lookups): string {
  switch (fact.kind) {
    case 'change': {
      const { session, party: self } = fact;
      const owner = session && lookups ? sessionName({ ...lookups, nameOf, self }, session) : 'its session';
      return changeText(fact, owner) + (isAnswerLost(fact.call) ? ', but never got the answer' : '');
    }
    case 'request':
      return `called ${requestName(fact.call.body)}`;
    case 'outcome':
      return outcomeText(fact.call);
    case 'event':
      return eventText(fact.event, fact.party, nameOf, lookups);
    case 'rollback':
      return 'became the leader without some committed writes';
  }
}

function changeText({ txn, path, verb, isExpiry, session, call }: ZnodeChange, ownSession: string): string {
  if (txn.type === 'closeSession') {
    const ended = isExpiry ? 'expired' : 'was closed';
    // If no client is known to own the session, the fact's party is the leader.
    return session === undefined
      ? `deleted the ephemeral ${path} when the owner's session ${ended}`
      : `lost the ephemeral ${path} when ${ownSession} ${ended}`;
  }
  if (txn.type === 'deleteContainer') return `deleted the unused container or TTL znode ${path}`;
  if (txn.type === 'setACL') return `changed the ACL of ${path} (${aclText(txn.acl)})`;
  if (verb === 'deleted' || !('data' in txn)) return `deleted ${path}`;
  if ('version' in txn) return `set ${path} to ${dataText(txn.data)} (version ${txn.version})`;
  if (isOfMkdirp(txn.data)) return `created ${path} (mkdirp)`;
  const data = (txn.data?.length ?? 0) === 0 ? '' : ` with ${dataText(txn.data)}`;
  const modes = new Set([
    ...('ephemeral' in txn && txn.ephemeral ? ['ephemeral'] : []),
    ...createModeOf(call?.body),
    ...(txn.type === 'createContainer' ? ['container'] : []),
    ...('ttl' in txn ? [`TTL ${timeText(txn.ttl)}`] : []),
  ]);
  return `created ${path}${data}${inParentheses([...modes, ...aclOf(txn)])}`;
}

/** Whether the client of a committed write got an error instead of the answer, or crashed before the answer came. */
const isAnswerLost = (call: ClientCall | undefined): boolean =>
  call?.endedAt !== undefined && call.answer?.err !== ErrorCode.OK;

function outcomeText(call: ClientCall): string {
  const { body, answer, hasChanged } = call;
  const effect = needsTxn(body) ? `, which committed ${hasChanged ? 'its' : 'no'} change` : '';
  if (answer === undefined) return `got no answer to ${requestName(body)}${effect}`;
  if (!asksForWatch(call)) {
    const isUnknown = outcomeOfAnswer(answer) === 'unknown';
    return `got ${resultText(answer)} from ${answeredRequest(body, answer)}${isUnknown ? effect : ''}`;
  }
  return `got ${resultText(answer)} from ${callText(body)}, which set ${setsWatch(call) ? watchText(call) : 'no watch'}`;
}

const asksForWatch = ({ body }: ClientCall): boolean =>
  body.op === 'addWatch' || ('watch' in body && body.watch);

/** Whether the call has set a watch. Only `exists` does so on a missing znode (ZooKeeper.ExistsWatchRegistration). */
export const setsWatch = (call: ClientCall): boolean =>
  asksForWatch(call) &&
  (call.answer?.err === ErrorCode.OK || (call.body.op === 'exists' && call.answer?.err === ErrorCode.NONODE));

/** The kind of watch that a successful call has set. It decides which changes notify the client. */
function watchText({ body, answer }: ClientCall): string {
  if (body.op === 'addWatch') return `a persistent${body.mode === 0 ? '' : ' recursive'} watch`;
  if (body.op === 'getChildren' || body.op === 'getChildren2') return 'a child watch';
  return answer?.err === ErrorCode.NONODE ? 'a watch for its creation' : 'a data watch';
}
