/** The reasons of a broken check that are in the writes of a client: too many, too few, or over those of others. */
import { isRead } from '../../protocol/client-packets.ts';
import { isSequential } from '../../protocol/database/path.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { parentOf } from '../checkers/state/model/argument-rules.ts';
import { callText, isAnswerLost, setsWatch } from '../evidence/history-steps.ts';
import type { ClientCall, ZnodeChange } from '../evidence/znode-history.ts';
import { fromMs, type Micros } from '../kernel/time.ts';
import type { Party } from '../trace/party.ts';
import type { RunHistory } from './history.ts';
import { absenceLink, callLink, changeLink, resultLink } from './links.ts';
import { type Answer, firstAnswer, joined } from './question.ts';
import { errorOf } from './request.ts';
import { rule } from './rules.ts';
import { entriesOf } from './sections.ts';
import { childrenOf, isEphemeral, stateOf } from './tree.ts';
import { type Suspect, isNear, pathOf, zxidOf, readsOf, hasFailed, MAX_WRITES } from './suspect.ts';

/** A create was refused because of the client's own ephemeral from an earlier session, which has since gone. */
export function inherited({ history, party, calls, at }: Suspect): Answer | undefined {
  const refused = calls.findLast(
    (call) =>
      errorOf(call) === ErrorCode.NODEEXISTS &&
      stateOf(history, pathOf(call), { at }).deleted?.party === party,
  );
  const { exists, deleted, created } = stateOf(history, refused ? pathOf(refused) : '', { at });
  if (
    refused === undefined ||
    exists ||
    deleted?.txn.type !== 'closeSession' ||
    refused.session === deleted.session
  )
    return undefined;
  if (created === undefined || created.zxid > zxidOf(refused)) return undefined;
  const remedy =
    'After NODEEXISTS, look at ephemeralOwner. If that is an old session, wait for the deletion, and create again.';
  return {
    links: [
      changeLink(history, created),
      resultLink(history, refused, ', in a new session'),
      changeLink(history, deleted, ', and nobody created it again'),
    ],
    rules: [rule('ephemeralOutlives', remedy)],
    asks: [
      history.first('crashed', { of: party, from: created.at, until: refused.invokedAt })
        ? { about: 'process', party, at: history.first('crashed', { of: party, from: created.at })?.at ?? at }
        : deleted.session && { about: 'expiry', session: deleted.session, at },
    ],
  };
}

/** An ephemeral or sequential znode still exists after a lost answer, a failed delete, or a successor. */
export function leftover({ history, changes, calls, at }: Suspect): Answer | undefined {
  const alive = changes.filter(
    (one) =>
      one.verb === 'created' &&
      (isEphemeral(one) || isSequential(one.path)) &&
      history.changesOf(one.path).findLast((other) => other.at <= at && other.verb !== 'changed') === one,
  );
  return firstAnswer(alive, (created) => {
    const failed = calls.findLast(
      (call) =>
        call.body.op === 'delete' &&
        pathOf(call) === created.path &&
        hasFailed(call, at) &&
        call.invokedAt >= created.at,
    );
    const isQueued = isEphemeral(created) && isSequential(created.path);
    const isLost = isAnswerLost(created.call) && created.call?.answer !== undefined;
    const next =
      isQueued || isLost
        ? changes.find(
            (one) =>
              one.verb === 'created' &&
              one.zxid > created.zxid &&
              isSequential(one.path) &&
              isEphemeral(one) === isEphemeral(created) &&
              parentOf(one.path) === parentOf(created.path),
          )
        : undefined;
    if (!isLost && (failed ?? next) === undefined) return undefined;
    const remedy = failed
      ? deleteAgain(created)
      : isLost
        ? undefined
        : 'Release the first znode before you queue again, or the client waits behind itself.';
    const interruption =
      next && !isLost && !failed
        ? calls.find(
            (call) =>
              call.invokedAt >= created.at &&
              errorOf(call) === ErrorCode.CONNECTIONLOSS &&
              hasFailed(call, next.at),
          )
        : undefined;
    return {
      links: [
        interruption && resultLink(history, interruption),
        next && changeLink(history, next, `, while ${created.path} was still there`),
      ],
      rules: [
        isEphemeral(created) && !isLost
          ? rule('ephemeralOutlives', remedy)
          : failed && rule('writesStay', remedy),
      ],
      asks: [{ about: 'change', change: created, at }, failed && { about: 'request', call: failed, at }],
    };
  });
}

/**
 * The client has created a znode at or right below one of the check's `paths`, has then got an error, and has left the
 * znode behind. The proof that it was meant to go is that the same code has deleted such a znode at another time.
 */
export function leftAfterError(
  { history, party, name, changes, calls, at }: Suspect,
  paths: readonly string[],
): Answer | undefined {
  if (history.isDown(party, at - 1)) return undefined;
  const named = changes.filter(
    ({ verb, path }) => verb === 'created' && (paths.includes(path) || paths.includes(parentOf(path))),
  );
  return firstAnswer(named.slice(-MAX_WRITES), (created) => {
    const { path, call } = created;
    const state = stateOf(history, path, { at });
    if (call === undefined || !state.exists || state.created !== created) return undefined;
    // NONODE is a usual answer to `exists`.
    const failed = calls
      .slice(calls.indexOf(call) + 1)
      .find((one) => one.hasChanged === true || (hasFailed(one, at) && one.body.op !== 'exists'));
    if (failed === undefined || failed.hasChanged || !isUsuallyDeleted(history, created, at))
      return undefined;
    // A client that reads that folder again, or enters a section, has got over the error and still uses its znode.
    const goesOn =
      calls
        .slice(calls.indexOf(failed) + 1)
        .some((one) => isRead(one.body) && isNear(pathOf(one), parentOf(path))) ||
      history.first('entered', { of: party, from: failed.endedAt, until: at }) !== undefined;
    if (goesOn) return undefined;
    const deletion = {
      event: 'invoked',
      of: party,
      with: { operation: 'delete', path },
      from: created.at,
      until: at,
    } as const;
    const kept = absenceLink(history, deletion, `${name} had not deleted ${path} after that error.`);
    return (
      kept && {
        links: [changeLink(history, created), kept],
        rules: [rule('errorUndoesNothing', 'Delete that znode after an error too.')],
        asks: [{ about: 'request', call: failed, at }],
      }
    );
  });
}

/** Whether a client has created a znode in the same folder and at the same line, and has deleted it itself. */
const isUsuallyDeleted = (history: RunHistory, { path, call }: ZnodeChange, at: Micros): boolean =>
  history.changes.some((one) => {
    if (
      one.at > at ||
      one.verb !== 'deleted' ||
      one.txn.type === 'closeSession' ||
      parentOf(one.path) !== parentOf(path)
    )
      return false;
    const { created } = stateOf(history, one.path, one);
    return created?.party === one.party && created.call?.location === call?.location;
  });

/** A fixed name may belong to another client by then, so a blind retry could delete the lock of that client. */
const deleteAgain = ({ path }: ZnodeChange): string =>
  isSequential(path)
    ? 'After an error, try again to delete your znode, until it is gone.'
    : 'After a failed delete, look at ephemeralOwner. If the znode is still yours, delete it again.';

/** The client has read a znode and then set it without a version, over the change of another client. */
export function overwritten(suspect: Suspect): Answer | undefined {
  const { history, party } = suspect;
  const reads = readsOf(suspect);
  const blind = suspect.changes.filter(({ call }) => call?.body.op === 'setData' && call.body.version === -1);
  return firstAnswer(blind.slice(-MAX_WRITES).reverse(), (write) => {
    const earlier = history.changesOf(write.path).filter(({ zxid }) => zxid < write.zxid);
    const other = earlier.at(-1);
    const read = reads.findLast(
      (one) => pathOf(one) === write.path && one.invokedAt <= (write.call?.invokedAt ?? 0),
    );
    if (read === undefined || other === undefined || other.party === party || other.zxid <= zxidOf(read))
      return undefined;
    if (earlier.some((one) => one.party === party && one.zxid > zxidOf(read))) return undefined;
    return {
      links: [
        resultLink(history, read),
        changeLink(history, other),
        changeLink(history, write, ', without asking for a version'),
      ],
      rules: [
        rule('lastWriteWins', 'Write with the version that you have read, and begin again after BADVERSION.'),
      ],
    };
  });
}

/** A write took effect without an answer, and the next write of its client was the same request. */
export function repeatedWrite({ history, calls, changes, at }: Suspect): Answer | undefined {
  return firstAnswer(
    changes.filter(({ call }) => isAnswerLost(call) && call?.answer !== undefined).reverse(),
    (lost) => {
      const next = calls.find(
        (call) => call.hasChanged && call.invokedAt >= (lost.call?.endedAt ?? Infinity),
      );
      const again = changes.find(({ call }) => call === next);
      if (
        lost.call === undefined ||
        next === undefined ||
        again === undefined ||
        callText(next.body) !== callText(lost.call.body)
      )
        return undefined;
      return {
        links: [changeLink(history, again, ', as its next write')],
        rules: [
          rule(
            'lostAnswer',
            'Put an id of the attempt into the write, and look for that id before you repeat it.',
          ),
        ],
        asks: [{ about: 'change', change: lost, at }],
      };
    },
  );
}

/** The client has lost a session while it ran, and has not brought an ephemeral of that session back. */
export function notRenewed({ history, party, changes, at }: Suspect): Answer | undefined {
  const lost = changes.findLast(({ txn, call }) => txn.type === 'closeSession' && call === undefined);
  if (lost === undefined || history.isDown(party, at - 1)) return undefined;
  const isBack = changes.some(
    (one) => one.zxid > lost.zxid && isEphemeral(one) && parentOf(one.path) === parentOf(lost.path),
  );
  return isBack ? undefined : { asks: [{ about: 'change', change: lost, at }] };
}

/** The client has seen the same version or sequence number twice, because the znode was created anew in between. */
export function recreated(suspect: Suspect): Answer | undefined {
  const { history, changes, at } = suspect;
  const own = changes.findLast(({ verb, path }) => verb === 'created' && isSequential(path));
  const isTwice =
    own !== undefined &&
    history.changes.some(
      (one) =>
        one.verb === 'created' &&
        one.zxid < own.zxid &&
        one.path.slice(-10) === own.path.slice(-10) &&
        parentOf(one.path) === parentOf(own.path),
    );
  const reads = readsOf(suspect).filter(({ answer }) => answer?.body?.stat !== undefined);
  const [last, statOf] = [reads.at(-1), (call: ClientCall | undefined) => call?.answer?.body?.stat];
  const before =
    last &&
    reads.findLast((call) => pathOf(call) === pathOf(last) && statOf(call)?.czxid !== statOf(last)?.czxid);
  const isSame =
    last !== undefined && before !== undefined && statOf(before)?.version === statOf(last)?.version;
  if (!isTwice && !isSame) return undefined;
  const { deleted, created } = stateOf(history, isTwice ? parentOf(own.path) : last ? pathOf(last) : '', {
    at,
  });
  const seen = isTwice
    ? [changeLink(history, own)]
    : [before, last].map((call) => call && resultLink(history, call));
  return (
    deleted && {
      links: [changeLink(history, deleted), created && changeLink(history, created), ...seen],
      rules: [rule('numbersBeginAgain', 'Use czxid or mzxid instead, which only rise.')],
    }
  );
}

/** The client waits for a znode of another client to go, whose creator has ended, or is in no section. */
export function awaited({ history, calls, party, at }: Suspect): Answer | undefined {
  const call = calls.at(-1);
  if (call === undefined || history.isDown(party, at - 1) || !setsWatch(call)) return undefined;
  const isOfQueue = call.body.op.startsWith('getChildren');
  const [first, ...behind] = isOfQueue ? childrenOf(history, pathOf(call), { at }) : [];
  const { exists, created } = stateOf(history, first?.path ?? pathOf(call), { at });
  if (!exists || created === undefined || created.party === party) return undefined;
  if (isOfQueue && !behind.some((one) => one.party === party && isSequential(one.path))) return undefined;
  const asks = [{ about: 'znode', path: created.path, at, wanted: { exists: false } } as const];
  const links = [resultLink(history, call)];
  if (history.first('crashed', { of: created.party, from: created.at, until: at })) return { links, asks };
  if (
    !isEphemeral(created) ||
    !isSequential(created.path) ||
    entriesOf(history, created.party, at).length > 0
  )
    return undefined;
  const isFirst = childrenOf(history, parentOf(created.path), { at })[0] === created;
  const deletion = {
    event: 'invoked',
    of: created.party,
    with: { operation: 'delete', path: created.path },
    from: created.at,
    until: at,
  } as const;
  const text = `${history.nameOf(created.party)} was in no section, but had not deleted ${created.path}, the first in the queue.`;
  const kept = isFirst ? absenceLink(history, deletion, text) : undefined;
  const remedy = 'Delete your znode whenever you stop waiting for the lock, or stop holding it.';
  return (
    kept && {
      links: [changeLink(history, created), ...links, kept],
      rules: [rule('ephemeralOutlives', remedy)],
    }
  );
}

/** A recipe needs only a few znodes for each attempt, so this many in a second are a loop. */
const LOOP = { creates: 20, time: fromMs(1000) };

/** The client queues again and again, and enters no section. */
export function queuesInLoop({ history, party, changes, at }: Suspect): Answer | undefined {
  const from = at - LOOP.time;
  const recent = changes.filter((one) => one.at > from && one.call !== undefined && isSequential(one.path));
  const [created, deleted] = [recent.filter(isEphemeral), recent.filter(({ verb }) => verb === 'deleted')];
  const last = created.at(-1);
  if (last === undefined || Math.min(created.length, deleted.length) < LOOP.creates) return undefined;
  if (history.last('entered', { of: party, from, until: at }) !== undefined) return undefined;
  return {
    links: [changeLink(history, last, `, as the last of ${created.length} within a second`)],
    rules: [rule('newZnodeIsLast', 'Keep your place in the queue, and wait for a watch.')],
  };
}

/** The client watches an ephemeral znode of another client, which watches one of the first. */
export function waitsInCircle({ history, party, at }: Suspect): Answer | undefined {
  const waitOf = (client: Party) => {
    const call = history.callsOf(client).findLast(({ invokedAt }) => invokedAt <= at);
    if (call === undefined || !setsWatch(call) || history.isDown(client, at - 1)) return undefined;
    const { exists, created } = stateOf(history, pathOf(call), { at });
    const isQueued = exists && created !== undefined && isEphemeral(created) && isSequential(created.path);
    if (!isQueued || created.party === client) return undefined;
    // If its creator has queued again, the znode is a leftover, and the circle follows from that.
    const last = childrenOf(history, parentOf(created.path), { at }).findLast(
      (one) => one.party === created.party,
    );
    return last === created ? { call, created } : undefined;
  };
  const own = waitOf(party);
  const other = own && waitOf(own.created.party);
  if (own === undefined || other?.created.party !== party) return undefined;
  return {
    links: [own, other].flatMap(({ call, created }) => [
      changeLink(history, created),
      resultLink(history, call),
    ]),
    rules: [
      rule(
        'noDeadlockDetection',
        'Wait only for a znode with a lower sequence number than your own, and take locks in one order.',
      ),
    ],
  };
}

/** A fault has ended the process right after a write that stays. */
export function cutShort({ history, party, changes, name, at }: Suspect): Answer | undefined {
  const crash = history.last('crashed', { of: party, until: at - 1, where: ({ isExit }) => isExit !== true });
  const last = crash && changes.findLast(({ call }) => call !== undefined && call.invokedAt <= crash.at);
  if (crash === undefined || last?.call === undefined || isEphemeral(last)) return undefined;
  const remedy =
    'Make a znode ephemeral if it is to end with its process. Make writes that belong together one `multi`.';
  return joined({
    links: [
      changeLink(history, last, `, as the last write of that process`),
      last.call.answer ? undefined : callLink(history, last.call, `${name} sent that write.`),
    ],
    rules: [rule('writesStay', remedy)],
    asks: [{ about: 'process', party, at: crash.at }],
  });
}
