/** Explains why a znode is not as wanted: which write has made it so, or which write did not happen. */
import { childName, ROOT, sequenceOf } from '../../../protocol/database/path.ts';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { settingOn } from '../../../protocol/settings.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { callText, isAnswerLost } from '../code/history-steps.ts';
import type { ClientCall, ZnodeChange } from '../code/znode-history.ts';
import { textOfData } from '../../model/expectations/contents.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import { whySessionEnded } from './ended-session.ts';
import { damageOf, faultLink } from './faults.ts';
import type { RunHistory } from '../history.ts';
import { absenceLink, changeLink, eventLink } from '../links.ts';
import { type Answer, joined, type Question, type Questions, type Rule, UNKNOWN } from '../question.ts';
import { neverUsedRule, rule, unusedRule } from '../rules.ts';
import {
  attempts,
  childNamesOf,
  childrenOf,
  dataOf,
  differenceOf,
  isBy,
  isChildOf,
  isEphemeral,
  isSequentialCreate,
  stateOf,
} from './tree.ts';

type Asked = Questions['znode'];

/** Explains the first field in which the znode is not as wanted. */
export function whyZnode(history: RunHistory, asked: Asked): Answer {
  switch (differenceOf(history, asked.path, asked.wanted, asked)) {
    case 'exists':
      return asked.wanted.exists ? whyAbsent(history, asked) : whyPresent(history, asked);
    case 'data':
      return whyData(history, asked);
    case 'children':
      return whyChildren(history, asked);
    case 'owner':
      return whyOwner(history, asked);
    case undefined:
      return whyLost(history, asked);
  }
}

const askChange = (change: ZnodeChange | undefined, { at }: Asked): Question | undefined =>
  change && { about: 'change', change, at };
const askRequest = (call: ClientCall | undefined, { at }: Asked): Question | undefined =>
  call && { about: 'request', call, at };

/**
 * Finds the last fitting request that has changed nothing. It is ignored if it had ended before the change `after`: a
 * create that failed before a delete does not explain why the znode is missing after that delete.
 */
function lastAttempt(
  history: RunHistory,
  asked: Asked,
  after: ZnodeChange | undefined,
  fits: (part: RequestBody) => boolean,
): ClientCall | undefined {
  const last = attempts(history, asked, fits).at(-1);
  return (last?.endedAt ?? Infinity) >= (after?.at ?? 0) ? last : undefined;
}

const creates = (path: string) => (part: RequestBody) => 'flags' in part && part.path === path;

/** Finds a change that would have made the znode as wanted, but that came after the moment of the question. */
function tooLate(
  history: RunHistory,
  asked: Asked,
  fits: (change: ZnodeChange) => boolean,
): Answer | undefined {
  const change = history.changesOf(asked.path).find((one) => !isBy(one, asked) && fits(one));
  return change && { links: [changeLink(history, change, ', only afterwards')] };
}

function nobodyTried(history: RunHistory, { path, at }: Asked, operation: string, from: Micros): Answer {
  const absence = { event: 'invoked', with: { operation, path }, from, until: at } as const;
  return { links: [absenceLink(history, absence, `No client had tried to ${operation} ${path}.`)] };
}

/**
 * Explains a missing znode. It tries these explanations in order:
 * 1. The znode was deleted, or its create has failed.
 * 2. A sequential create gave it another name, such as /n-0000000000 for /n-.
 * 3. It was created too late.
 * 4. Nobody has tried to create it, perhaps because that client was down.
 */
function whyAbsent(history: RunHistory, asked: Asked): Answer {
  const { path } = asked;
  const { deleted } = stateOf(history, path, asked);
  const failed = lastAttempt(history, asked, deleted, creates(path));
  if (deleted !== undefined || failed !== undefined)
    return { asks: [askChange(deleted, asked), askRequest(failed, asked)] };
  const prefix = path.slice(0, path.length - (sequenceOf(path)?.length ?? 0));
  const numbered = history.changes.filter(
    (change) => isBy(change, asked) && change.verb === 'created' && change.path.slice(0, -10) === prefix,
  );
  const nearest = numbered.find((change) => change.path > path) ?? numbered.at(-1);
  if (nearest !== undefined && sequenceOf(nearest.path) !== undefined) return whyNumber(history, nearest);
  return (
    tooLate(history, asked, ({ verb }) => verb === 'created') ??
    joined(nobodyTried(history, asked, 'create', micros(0)), { asks: stoppedCreators(history, asked) })
  );
}

/** Asks about each client that was down when its step to create the znode was due. */
const stoppedCreators = (history: RunHistory, { path, at }: Asked): readonly Question[] =>
  history.clientsNamed(undefined).flatMap((party) => {
    const step = history
      .clientPlan(party)
      ?.activities.find(({ operation }) => operation.op === 'create' && operation.path === path);
    const due = fromMs(step?.startMs ?? Infinity);
    return due <= at && history.last('crashed', { of: party, until: due }) && history.isDown(party, due)
      ? { about: 'process', party, at: due }
      : [];
  });

/**
 * Explains the number of a sequential znode. The parent counts all its children, so the answer shows the child before
 * this one. If the parent was deleted since, it shows that deletion, after which the count begins at 0.
 */
function whyNumber(history: RunHistory, created: ZnodeChange): Answer {
  const parent = parentOf(created.path);
  const { deleted } = stateOf(history, parent, created);
  const before = history.changes.findLast(
    ({ path, verb, zxid }) => verb === 'created' && isChildOf(path, parent) && zxid < created.zxid,
  );
  const isAnew = deleted !== undefined && deleted.zxid > (before?.zxid ?? 0);
  return {
    links: [isAnew ? deleted : before, created].map((change) => change && changeLink(history, change)),
    rules: [rule(isAnew ? 'numbersBeginAgain' : 'sequentialName')],
  };
}

/** Explains a znode that should not exist: who has created it, and why it was not deleted. */
function whyPresent(history: RunHistory, asked: Asked): Answer {
  const { path } = asked;
  const { created } = stateOf(history, path, asked);
  if (created === undefined) return UNKNOWN;
  const failed = lastAttempt(history, asked, created, (part) => part.op === 'delete' && part.path === path);
  const why = failed ? { asks: [askRequest(failed, asked)] } : whyKept(history, asked, created);
  return joined({ asks: [askChange(created, asked)] }, why);
}

/**
 * Explains a znode that no client has tried to delete. ZooKeeper deletes only containers, TTL znodes and ephemerals by
 * itself. If a persistent znode has outlived its creator's session, the user has probably meant an ephemeral one.
 */
function whyKept(history: RunHistory, asked: Asked, created: ZnodeChange): Answer {
  const { path, at } = asked;
  const { txn, party, session } = created;
  if (txn.type === 'createContainer' || txn.type === 'createTTL')
    return whyNotCleanedUp(history, asked, created);
  if (isAnswerLost(created.call) && created.call?.answer !== undefined) return UNKNOWN;
  const crash = history.first('crashed', { of: party, from: created.at, until: at });
  if (isEphemeral(created) && session !== undefined) {
    const lost = history.first('keeperState', { of: party, from: created.at, until: at });
    const isAway = (crash ?? lost) !== undefined || history.first('fault', { until: at }) !== undefined;
    const isWanted = crash !== undefined && lastAttempt(history, asked, created, creates(path)) !== undefined;
    const wait = isWanted ? 'Watch the znode, and try again when it is deleted.' : undefined;
    const why = isAway ? { asks: [{ about: 'survival', session, at } as const] } : UNKNOWN;
    return joined({ rules: [rule('ephemeralOutlives', wait)] }, why);
  }
  if (crash === undefined && history.endOf(session) > at)
    return (
      tooLate(history, asked, ({ verb }) => verb === 'deleted') ??
      nobodyTried(history, asked, 'delete', created.at)
    );
  const edit = { do: 'ephemeral', client: history.nameOf(party), path } as const;
  const hasChildren = childrenOf(history, path, asked).length > 0;
  const remedy = hasChildren
    ? undefined
    : `Create ${path} as an ephemeral znode, if it is to end with its session.`;
  const ended = session && ({ about: 'expiry', session, at } as const);
  return joined(nobodyTried(history, asked, 'delete', created.at), {
    rules: [rule('writesStay', remedy, edit)],
    asks: [crash ? { about: 'process', party, at: crash.at } : ended],
  });
}

const checkIntervalAt = (history: RunHistory, at: Micros): number =>
  history.configOf(history.leaderAt(at), at).containerCheckIntervalMs;

/** What the last leader does with a container that never had a child. That depends on its release and settings. */
function neverUsedRuleAt(history: RunHistory, at: Micros): Rule {
  const leader = history.leaderAt(at);
  const version = history.versionOf(leader, at);
  const config = history.configOf(leader, at);
  const name = 'containerMaxNeverUsedIntervalMs';
  return neverUsedRule(settingOn(version, config, name), config[name] === undefined ? version : undefined);
}

/**
 * Explains why the leader had not deleted a container or a TTL znode. It still had a child, or it is a container that
 * never had one, or its TTL or the leader's next check was not due yet.
 */
function whyNotCleanedUp(history: RunHistory, asked: Asked, { txn }: ZnodeChange): Answer {
  const { path, at } = asked;
  const uses = history.changes.filter(
    (one) => isBy(one, asked) && (one.path === path || isChildOf(one.path, path)),
  );
  const child = childrenOf(history, path, asked).at(-1);
  if (child !== undefined)
    return {
      links: [changeLink(history, child, ', which was still there')],
      rules: [rule('childKeepsParent', `Delete ${child.path} first.`)],
    };
  const links = [uses.at(-1)].map((one) => one && changeLink(history, one));
  if (!('ttl' in txn) && uses.every((one) => one.path === path))
    return { links, rules: [neverUsedRuleAt(history, at)] };
  const writtenAt = stateOf(history, path, asked).writes.at(-1)?.at ?? 0;
  const dueAt = Math.max(uses.at(-1)?.at ?? 0, 'ttl' in txn ? writtenAt + fromMs(txn.ttl) : 0);
  const intervalMs = checkIntervalAt(history, at);
  const awaitsCheck = dueAt < at && at < dueAt + fromMs(intervalMs);
  return { links, rules: [unusedRule('ttl' in txn ? 'ttl' : 'container', intervalMs, awaitsCheck)] };
}

/**
 * Explains wrong data. The write of the wanted data has failed, has not come in time, or has been replaced. If another
 * client has replaced it without a version, that is a lost update.
 */
function whyData(history: RunHistory, asked: Asked): Answer {
  const { path, wanted } = asked;
  const { writes } = stateOf(history, path, asked);
  const last = writes.at(-1);
  const isWanted = (change: ZnodeChange): boolean => 'data' in change.txn && dataOf(change) === wanted.data;
  const replaced = history.changesOf(path).findLast((change) => isBy(change, asked) && isWanted(change));
  const failed = lastAttempt(
    history,
    asked,
    replaced,
    (part) => 'data' in part && part.path === path && textOfData(part.data) === wanted.data,
  );
  if (failed !== undefined) return { asks: [askRequest(failed, asked)] };
  if (replaced === undefined)
    return joined({ asks: [askChange(last, asked)] }, tooLate(history, asked, isWanted));
  const body = last?.call?.body;
  const isBlind = body?.op === 'setData' && body.version === -1 && last?.party !== replaced.party;
  const remedy = 'Write with the version that you have read, and begin again after BADVERSION.';
  return {
    links: [changeLink(history, replaced)],
    rules: [isBlind ? rule('lastWriteWins', remedy) : undefined],
    asks: [askChange(stateOf(history, path, asked).deleted, asked), askChange(last, asked)].slice(
      writes.includes(replaced) ? 1 : 0,
    ),
  };
}

/**
 * Explains wrong children. For a list of names, it asks about the first child that is missing, or else about the first
 * that is not listed. For too few children, it asks about the last deletion and the last failed create.
 */
function whyChildren(history: RunHistory, asked: Asked): Answer {
  const { path, wanted, at, zxid } = asked;
  const names = childNamesOf(history, path, asked);
  const askChild = (name: string | undefined, exists: boolean): Question | undefined =>
    name === undefined
      ? undefined
      : { about: 'znode', path: `${path === ROOT ? '' : path}/${name}`, at, zxid, wanted: { exists } };
  const { children = 0 } = wanted;
  if (typeof children !== 'number') {
    const missing = children.find((name) => !names.includes(name));
    return {
      asks: [
        askChild(missing, true) ??
          askChild(
            names.find((name) => !children.includes(name)),
            false,
          ),
      ],
    };
  }
  if (names.length > children) return whySurplus(history, asked, askChild);
  const failed = attempts(history, asked, (part) => 'flags' in part && isChildOf(part.path, path)).at(-1);
  const deleted = history.changes.findLast(
    (one) =>
      isBy(one, asked) &&
      one.verb === 'deleted' &&
      isChildOf(one.path, path) &&
      !names.includes(childName(one.path)),
  );
  return { asks: [askChange(deleted, asked), askRequest(failed, asked)] };
}

/**
 * Explains too many children. A number does not tell which child is the extra one. So this looks for a child with a
 * lost answer, a failed delete, or a creator whose session or process has ended. Otherwise it shows the newest two.
 */
function whySurplus(
  history: RunHistory,
  asked: Asked,
  askChild: (name: string, exists: boolean) => Question | undefined,
): Answer {
  const children = childrenOf(history, asked.path, asked);
  const undeleted = new Set(
    attempts(history, asked, (part) => part.op === 'delete').flatMap(({ body }) =>
      'path' in body ? body.path : [],
    ),
  );
  const isOrphan = ({ party, session, at }: ZnodeChange): boolean =>
    history.first('crashed', { of: party, from: at, until: asked.at }) !== undefined ||
    history.endOf(session) <= asked.at;
  const newest = children.at(-1);
  const lost = children.find(({ call }) => isAnswerLost(call));
  if (lost !== undefined) return { asks: [askChange(lost, asked), askChange(newest, asked)] };
  const odd =
    children.find(({ path }) => undeleted.has(path)) ?? children.slice(0, MAX_EXAMINED).find(isOrphan);
  if (odd !== undefined) return { asks: [askChild(childName(odd.path), false)] };
  const body = newest?.call?.body;
  return {
    links: children.slice(-2).map((change) => changeLink(history, change)),
    rules: [body !== undefined && isSequentialCreate(body) ? rule('sequentialName') : undefined],
  };
}

/** Zabsim examines the creators of at most this many children, because each costs a pass over the history. */
const MAX_EXAMINED = 50;

/** Explains a wrong owner. The wanted client has failed to create the znode, or has lost it to another. */
function whyOwner(history: RunHistory, asked: Asked): Answer {
  const { path, wanted, at } = asked;
  const { created, deleted } = stateOf(history, path, asked);
  const owners = history.clientsNamed(wanted.owner);
  const failed = attempts(history, asked, creates(path)).findLast(({ party }) => owners.includes(party));
  const lost = deleted !== undefined && owners.includes(deleted.party) ? deleted : undefined;
  if (lost === undefined && failed !== undefined) return { asks: [{ about: 'request', call: failed, at }] };
  return { asks: [askChange(lost, asked), askChange(created, asked)] };
}

/**
 * The committed changes give the wanted znode, but the servers did not have it. That is explained only if a new leader
 * lacked committed writes, for example after a majority has lost its disks.
 */
function whyLost(history: RunHistory, asked: Asked): Answer {
  const last = history.changes.findLast(
    (one) => isBy(one, asked) && (one.path === asked.path || isChildOf(one.path, asked.path)),
  );
  const rollback = history.znodes.facts.find(
    ({ kind, at }) => kind === 'rollback' && at >= (last?.at ?? Infinity) && at <= asked.at,
  );
  const leader = rollback && history.last('established', { of: rollback.party, until: rollback.at });
  if (last === undefined || leader === undefined) return UNKNOWN;
  const text = `${history.nameOf(leader.party)} became the leader without some committed writes.`;
  return {
    links: [
      changeLink(history, last),
      faultLink(damageOf(history, leader.event.acks, leader.at)),
      eventLink(history, leader, text),
    ],
    rules: [rule('dataLoss')],
  };
}

/**
 * Shows a change. The chain goes on if no client has asked for it, as when a session ends or the leader deletes a
 * container, or if its client has lost the answer.
 */
export function whyChange(history: RunHistory, { change, at }: Questions['change']): Answer {
  const { txn, call, path } = change;
  const links = [changeLink(history, change)];
  if (txn.type === 'closeSession') return joined({ links }, whySessionEnded(history, change, at));
  if (txn.type === 'deleteContainer') {
    const { created } = stateOf(history, path, change);
    const emptied = history.changes.findLast((one) => isChildOf(one.path, path) && one.zxid < change.zxid);
    const kind = created?.txn.type === 'createTTL' ? 'ttl' : 'container';
    // A child of an earlier znode with the same path doesn't count.
    const hadChild = emptied !== undefined && (created === undefined || emptied.zxid >= created.zxid);
    return {
      links: [
        ...links,
        ...[created, hadChild ? emptied : undefined].map((one) => one && changeLink(history, one)),
      ],
      rules: [
        kind === 'container' && !hadChild
          ? neverUsedRuleAt(history, change.at)
          : unusedRule(kind, checkIntervalAt(history, change.at)),
      ],
    };
  }
  if (call?.endedAt === undefined || !isAnswerLost(call)) return { links };
  const remedy =
    change.verb === 'created' && isRepeated(history, call)
      ? 'After a lost answer, look for your own znode before you create it again.'
      : undefined;
  return {
    links,
    rules: [rule('lostAnswer', remedy)],
    asks: [{ about: 'connection', client: change.party, at: call.endedAt }],
  };
}

/** Whether the client has sent the same operation for the same path again later. */
const isRepeated = (history: RunHistory, { party, body, invokedAt }: ClientCall): boolean =>
  history.calls.some(
    (one) => one.party === party && one.invokedAt > invokedAt && callText(one.body) === callText(body),
  );
