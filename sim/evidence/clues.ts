/**
 * Looks for the ways in which recipes usually go wrong. The text of a clue states only what has happened, because
 * Zabsim does not know what the code was meant to do.
 */
import { isRead } from '../../protocol/client-packets.ts';
import { isSequential } from '../../protocol/database/path.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { when } from '../checkers/words.ts';
import { parentOf } from '../checkers/state/model/argument-rules.ts';
import type { Party } from '../trace/party.ts';
import { errorOfAnswer } from '../trace/answers.ts';
import type { ZnodeChange, HistoryFact, CallOutcome } from './znode-history.ts';
import { callText, isAnswerLost } from './history-steps.ts';
import {
  type Clue,
  changeSentence,
  errorText,
  isChange,
  isEphemeral,
  isOutcome,
  locationSuffix,
  whenAndWhere,
  outcomeName,
  type ClueContext,
  zxidOf,
} from './clue-context.ts';
import { weakClue } from './weak-clues.ts';

/** Evidence shows at most this many clues, because further ones distract from the best one. */
const MAX_CLUES = 3;
/** Only a client's last few writes with a lost answer are examined, because older ones rarely cause the failure. */
const MAX_LOST_WRITES = 5;

/**
 * Returns the clues, the most telling first. Weak clues are used only if there is no strong one. An early read comes
 * second, because it usually explains the first clue.
 */
export function cluesIn(context: ClueContext): readonly Clue[] {
  const ofSuspects = (find: (context: ClueContext, party: Party) => Clue | undefined): readonly Clue[] =>
    context.suspects.flatMap((party) => find(context, party) ?? []);
  const strong = [
    ...context.reporters.flatMap((party) => deletedMeanwhile(context, party) ?? []),
    ...ofSuspects(lostZnode),
    ...ofSuspects(jumpedQueue),
    ...ofSuspects(race),
    ...[...context.suspects, ...context.others].flatMap((party) => inheritedZnode(context, party) ?? []),
    ...leftovers(context),
  ];
  const clues =
    strong.length > 0
      ? strong
      : [...context.suspects, ...context.others].flatMap((party) => weakClue(context, party) ?? []);
  const early = [...context.suspects, ...context.others].flatMap((party) => earlyRead(context, party) ?? []);
  return [...clues.slice(0, 1), ...early, ...clues.slice(1)].slice(0, MAX_CLUES);
}

/**
 * Finds a client that lost the answer to a write, and then looked for that write on a server that did not have it yet.
 */
function earlyRead({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const own = facts.filter((fact) => fact.party === party);
  const reads = own.filter(isOutcome).filter((fact) => isRead(fact.call.body) && zxidOf(fact) > 0);
  const lost = own.filter(isChange).filter(({ call }) => isAnswerLost(call));
  for (const write of lost.slice(-MAX_LOST_WRITES).reverse()) {
    const lostAt = write.call?.endedAt ?? Infinity;
    const read = reads.findLast(
      (one) => one.call.invokedAt >= lostAt && zxidOf(one) < write.zxid && wouldShow(one, write),
    );
    if (read !== undefined)
      return {
        text: `${nameOf(party)}'s ${outcomeName(read)} ${whenAndWhere(read)} came too early to show that ${changeSentence(write, nameOf)}. After a lost answer, only a \`sync\` makes a read wait for that write`,
        repair: 'After a lost answer, call `sync` before you look for that write.',
        facts: [read, write],
      };
  }
  return undefined;
}

/** Whether this read would show the change on a server that has the change. */
const wouldShow = ({ call, paths }: CallOutcome, { path, verb }: ZnodeChange): boolean =>
  paths.includes(path) ||
  (verb !== 'changed' && call.body.op.startsWith('getChildren') && paths.includes(parentOf(path)));

/** The paths of the children that a read has shown. */
function pathsListed(listing: CallOutcome | undefined): ReadonlySet<string> {
  const parent = listing?.paths[0] === '/' ? '' : listing?.paths[0];
  return new Set(listing?.call.answer?.body?.children?.map((name) => `${parent}/${name}`));
}

/** Finds a client that is in a section or uses a token, although the ephemeral that it had created before is gone. */
function lostZnode(context: ClueContext, party: Party): Clue | undefined {
  const { facts, nameOf } = context;
  const use = facts.findLastIndex(
    (fact) =>
      fact.kind === 'event' &&
      fact.event.type === 'tokenUsed' &&
      fact.party === party &&
      fact.at === context.until,
  );
  const [section, index = use] = [...sectionsOf(context, party)].at(-1) ?? [];
  const entry = facts[index];
  if (entry === undefined) return undefined;
  const before = facts.slice(0, index).filter((fact) => fact.party === party);
  const listing = before.filter(isOutcome).findLast(({ call }) => call.answer?.body?.children !== undefined);
  const seen = pathsListed(listing);
  const own = before.filter(isChange).filter(isEphemeral);
  const created = own.find(({ path }) => isSequential(path) && seen.has(path)) ?? own.at(-1);
  if (created === undefined) return undefined;
  const deleted = facts
    .filter(isChange)
    .find(({ verb, path, zxid }) => verb === 'deleted' && path === created.path && zxid > created.zxid);
  if (deleted === undefined) return undefined;
  const hasSeen = listing !== undefined && seen.has(created.path);
  const since = deleted.at < entry.at ? 'still entered' : 'stayed in';
  const act = section === undefined ? 'still used its token' : `${since} \`${section}\``;
  const seenText = hasSeen ? `, and had seen it in ${outcomeName(listing)} ${whenAndWhere(listing)}` : '';
  return {
    text: `${changeSentence(deleted, nameOf)}, but ${nameOf(party)} ${act}. It had created this znode ${whenAndWhere(created)}${seenText}`,
    repair: repairOfLoss(created, deleted),
    facts: [created, ...(hasSeen ? [listing] : []), entry, deleted],
  };
}

function repairOfLoss(created: ZnodeChange, deleted: ZnodeChange): string {
  if (deleted.isExpiry)
    return 'Stop the work as soon as the connection is lost. A paused process cannot, so let the resource check a token too.';
  return deleted.party === created.party
    ? 'Give the znode up only after the work has ended.'
    : 'Let a client delete only its own znode. That of a dead holder goes with its session.';
}

function repairOfLeftover(isLost: boolean, hasFailedCall: boolean): string {
  if (isLost) return 'After a lost answer, look for your own znode before you create another one.';
  if (hasFailedCall) return 'After an error, try again to delete your znode, until it is gone.';
  return 'Release the first znode before you queue again, or the client waits behind itself.';
}

/**
 * Replaces `lostZnode` for an external program, whose znodes are not known. The clue names the oldest ephemeral that
 * was deleted while the program was in its section.
 */
function deletedMeanwhile(context: ClueContext, party: Party): Clue | undefined {
  const { facts, nameOf } = context;
  const [section, index] = [...sectionsOf(context, party)].at(-1) ?? [];
  const entry = facts[index ?? -1];
  if (entry === undefined) return undefined;
  const alive = new Map<string, ZnodeChange>();
  for (const change of facts.slice(0, index).filter(isChange)) {
    if (isEphemeral(change)) alive.set(change.path, change);
    if (change.verb === 'deleted') alive.delete(change.path);
  }
  const deletions = facts
    .slice(index)
    .filter(isChange)
    .filter(({ verb }) => verb === 'deleted');
  const gone = new Set(deletions.map(({ path }) => path));
  const created = [...alive.values()].find(({ path }) => gone.has(path));
  const deleted = deletions.find(({ path }) => path === created?.path);
  if (created === undefined || deleted === undefined) return undefined;
  return {
    text: `${changeSentence(deleted, nameOf)}, while ${nameOf(party)} was in \`${section}\`. ${nameOf(created.party)} had created this znode ${whenAndWhere(created)}`,
    repair: repairOfLoss(created, deleted),
    facts: [created, entry, deleted],
  };
}

/**
 * Finds a client that has entered a section, although its last read of the queue showed another client ahead of it, and
 * that client is in the section too.
 */
function jumpedQueue(context: ClueContext, party: Party): Clue | undefined {
  const { facts, nameOf } = context;
  const [section = '', index = -1] = [...sectionsOf(context, party)].at(-1) ?? [];
  const entry = facts[index];
  const listing = facts
    .slice(0, index)
    .filter(isOutcome)
    .findLast((fact) => fact.party === party && fact.call.answer?.body?.children !== undefined);
  if (entry === undefined || listing === undefined) return undefined;
  const seen = pathsListed(listing);
  const queue = new Map<string, ZnodeChange>();
  for (const change of facts.slice(0, index).filter(isChange)) {
    if (change.verb === 'created' && isSequential(change.path) && seen.has(change.path))
      queue.set(change.path, change);
    if (change.verb === 'deleted') queue.delete(change.path);
  }
  const entries = [...queue.values()];
  const place = entries.findLastIndex((change) => change.party === party);
  const own = entries[place];
  const first = entries
    .slice(0, place)
    .find((change) => change.party === party || sectionsOf(context, change.party).has(section));
  if (first === undefined || own === undefined || first.party === party) return undefined;
  return {
    text: `${nameOf(party)} entered \`${section}\` ${when(entry.at)}, although its ${outcomeName(listing)} ${whenAndWhere(listing)} showed ${nameOf(first.party)}'s ${first.path}, whose number comes before its own ${own.path}`,
    repair:
      'Sort the queue by its sequence numbers, and read it again after each event. Only the first may enter.',
    facts: [first, own, listing, entry],
  };
}

/**
 * Finds a client whose create was refused because of its own ephemeral from an earlier session. That session has since
 * ended, and nobody has created the znode again.
 */
function inheritedZnode({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const lastChanges = new Map(facts.filter(isChange).map((change) => [change.path, change]));
  const creates = facts.filter(isOutcome).filter((fact) => fact.party === party && 'flags' in fact.call.body);
  for (const [path = '', refused] of new Map(creates.map((fact) => [fact.paths[0], fact]))) {
    const deleted = lastChanges.get(path);
    if (deleted?.txn.type !== 'closeSession' || deleted.party !== party) continue;
    if (refused.call.answer?.err !== ErrorCode.NODEEXISTS || refused.session === deleted.session) continue;
    const created = facts.filter(isChange).findLast((one) => one.verb === 'created' && one.path === path);
    if (created === undefined || created.zxid > zxidOf(refused)) continue;
    return {
      text: `${changeSentence(deleted, nameOf)}, and nobody has created it again. In another session, ${nameOf(party)}'s ${outcomeName(refused)} had got NODEEXISTS ${whenAndWhere(refused)}`,
      repair:
        'After NODEEXISTS, look at ephemeralOwner. If that is an old session, wait for the deletion, and create again.',
      facts: [created, refused, deleted],
    };
  }
  return undefined;
}

/**
 * The sections that a client is in, each with the index of the fact of its entry. A section that the client leaves at
 * `until` still counts, because an overlap may be judged only at that moment.
 */
function sectionsOf({ facts, until }: ClueContext, party: Party): ReadonlyMap<string, number> {
  let entries: (readonly [section: string, index: number])[] = [];
  for (const [index, fact] of facts.entries()) {
    if (fact.kind !== 'event' || fact.party !== party) continue;
    const { event, at } = fact;
    if (event.type === 'entered') entries.push([event.section, index]);
    if (event.type === 'left' && at < until) {
      const innermost = entries.findLast(([section]) => section === event.section);
      entries = entries.filter((entry) => entry !== innermost);
    }
    if (event.type === 'crashed' && at < until) entries = [];
  }
  return new Map(entries);
}

/**
 * Finds a client whose last operation failed because of a change since its previous access to the path. The change must
 * come from another client, or from the expiry of a session.
 */
function race({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const own = facts.filter((fact) => fact.party === party && fact.call !== undefined);
  const failed = own.at(-1);
  if (failed?.kind !== 'outcome') return undefined;
  const change = facts
    .filter(isChange)
    .findLast((change) => change.zxid <= zxidOf(failed) && explains(change, failed));
  if (change === undefined || (change.party === party && !change.isExpiry)) return undefined;
  const related = [change.path, parentOf(change.path)];
  const earlier = own.findLast(
    (fact) => fact !== failed && fact.paths.some((path) => related.includes(path)),
  );
  if (earlier !== undefined && zxidOf(earlier) >= change.zxid) return undefined;
  const order =
    earlier?.call === undefined
      ? `before ${nameOf(party)}'s`
      : `between ${nameOf(party)}'s ${callText(earlier.call.body)}${locationSuffix(earlier)} and its`;
  return {
    text: `${changeSentence(change, nameOf)}, ${order} ${outcomeName(failed)}${locationSuffix(failed)}, which got ${errorText(failed.call)}`,
    repair: `Handle ${errorText(failed.call)} there, because a znode can change between any two calls.`,
    facts: [...(earlier === undefined ? [] : [earlier]), change, failed],
  };
}

/** Whether this change can be the cause of the error that the call got. */
function explains({ verb, path }: ZnodeChange, { call: { body, answer } }: CallOutcome): boolean {
  const results = answer?.body?.results ?? [];
  const op = body.op === 'multi' ? body.ops[results.findIndex((one) => 'err' in one && one.err !== 0)] : body;
  if (answer === undefined || op === undefined || !('path' in op)) return false;
  switch (errorOfAnswer(answer)) {
    case ErrorCode.NONODE:
      return verb === 'deleted' && path === ('flags' in op ? parentOf(op.path) : op.path);
    case ErrorCode.NODEEXISTS:
      return verb === 'created' && path === op.path;
    case ErrorCode.BADVERSION:
      return path === op.path;
    case ErrorCode.NOTEMPTY:
      return verb === 'created' && parentOf(path) === op.path;
    default:
      return false;
  }
}

/**
 * Finds, for each client, the oldest ephemeral or sequential znode that it has left behind. A znode that still exists
 * counts as left behind in three cases:
 *
 * - The answer to its create was lost.
 * - A delete of the znode has failed.
 * - The client has since created another ephemeral in the same queue.
 */
function leftovers({ facts, nameOf }: ClueContext): readonly Clue[] {
  const alive = new Map<string, ZnodeChange>();
  const failedDeletes = new Map<ZnodeChange | undefined, CallOutcome>();
  const successors = new Map<ZnodeChange | undefined, ZnodeChange>();
  const newest = new Map<string, ZnodeChange>();
  for (const fact of facts) {
    if (fact.kind === 'outcome' && fact.call.body.op === 'delete')
      failedDeletes.set(alive.get(fact.call.body.path), fact);
    if (fact.kind !== 'change') continue;
    if (fact.verb === 'deleted') alive.delete(fact.path);
    if (fact.verb === 'created' && (isEphemeral(fact) || isSequential(fact.path))) alive.set(fact.path, fact);
    if (!isEphemeral(fact) || !isSequential(fact.path)) continue;
    const queue = `${fact.party} ${parentOf(fact.path)}`;
    successors.set(newest.get(queue), fact);
    newest.set(queue, fact);
  }
  const clues = new Map<Party, Clue>();
  for (const created of alive.values()) {
    const [failed, next] = [failedDeletes.get(created), successors.get(created)];
    const isLost = isAnswerLost(created.call);
    if (clues.has(created.party) || (!isLost && (failed ?? next) === undefined)) continue;
    const failedCall = failed ?? (isLost ? undefined : connectionLossBetween(created, next, facts));
    const reasons = [
      isLost && 'the answer was lost',
      failedCall &&
        `${nameOf(failedCall.party)}'s ${outcomeName(failedCall)} got ${errorText(failedCall.call)} ${whenAndWhere(failedCall)}`,
      next && `${nameOf(next.party)} went on to create ${next.path} ${when(next.at)}`,
    ].filter((reason) => typeof reason === 'string');
    clues.set(created.party, {
      text: `${changeSentence(created, nameOf)}, and nobody has deleted it: ${reasons.join(', and ')}`,
      repair: repairOfLeftover(isLost, failedCall !== undefined),
      facts: [created, failedCall, next].filter((fact) => fact !== undefined),
    });
  }
  return [...clues.values()];
}

/** The request that failed with CONNECTIONLOSS between two creates, and so probably made the client start again. */
const connectionLossBetween = (
  { party, at }: ZnodeChange,
  next: ZnodeChange | undefined,
  facts: readonly HistoryFact[],
): CallOutcome | undefined =>
  facts
    .filter(isOutcome)
    .find(
      (fact) =>
        fact.party === party &&
        fact.at > at &&
        fact.at < (next?.at ?? 0) &&
        fact.call.answer?.err === ErrorCode.CONNECTIONLOSS,
    );
