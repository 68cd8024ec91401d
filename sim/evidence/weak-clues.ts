/** Correct code does these things too, so they become clues only if there is no stronger one. */
import { isRead, needsTxn } from '../../protocol/client-packets.ts';
import { isSequential } from '../../protocol/database/path.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { when } from '../checkers/words.ts';
import { parentOf } from '../checkers/state/model/argument-rules.ts';
import { getOrAdd } from '../kernel/get-or-add.ts';
import { fromMs } from '../kernel/time.ts';
import type { Party } from '../trace/party.ts';
import type { ZnodeChange, HistoryFact, CallOutcome } from './znode-history.ts';
import { callText, setsWatch } from './history-steps.ts';
import {
  type Clue,
  changeSentence,
  isChange,
  isOutcome,
  locationSuffix,
  whenAndWhere,
  outcomeName,
  type ClueContext,
  zxidOf,
} from './clue-context.ts';

/** This many writes of one kind in the last second indicate a loop. A recipe needs only a few per attempt. */
const WRITES_OF_A_LOOP = 20;
const LAST_SECOND = fromMs(1000);

export const weakClue = (context: ClueContext, party: Party): Clue | undefined =>
  writeLoop(context, party) ??
  lostUpdate(context, party) ??
  missedChange(context, party) ??
  sameVersion(context, party) ??
  goneBeforeRead(context, party) ??
  falseWakeUp(context, party) ??
  lostWrite(context, party);

/** A write that is followed by more writes than this rarely causes the failure. */
const LAST_WRITES = 3;

/** Finds a suspect that could not know what had become of one of its last writes. */
function lostWrite({ facts, suspects, nameOf }: ClueContext, party: Party): Clue | undefined {
  const writes = facts.filter((fact) => fact.party === party && fact.call && needsTxn(fact.call.body));
  const lost = writes
    .slice(-LAST_WRITES)
    .findLast(({ call }) => call?.answer?.err === ErrorCode.CONNECTIONLOSS);
  if (lost?.call === undefined || !suspects.includes(party)) return undefined;
  const effect = lost.call.hasChanged ? 'although it took effect' : 'and took no effect';
  const text = `${nameOf(party)}'s ${callText(lost.call.body)} ${whenAndWhere(lost)} ended with CONNECTIONLOSS, ${effect}`;
  return {
    text,
    repair: 'After a lost connection, find out whether the write took effect, before you repeat it or go on.',
    facts: [lost],
  };
}

const readsOf = (facts: readonly HistoryFact[], party: Party): readonly CallOutcome[] =>
  facts
    .filter(isOutcome)
    .filter((fact) => fact.party === party && isRead(fact.call.body) && zxidOf(fact) > 0);

/** Finds a client that repeats a write in a loop. */
function writeLoop({ facts, until, nameOf }: ClueContext, party: Party): Clue | undefined {
  const kinds = new Map<string, ZnodeChange[]>();
  for (const change of facts.filter(isChange))
    if (change.party === party && change.call !== undefined && change.at > until - LAST_SECOND)
      getOrAdd(
        kinds,
        `${change.verb} a znode in ${parentOf(change.path)}${locationSuffix(change)}`,
        () => [],
      ).push(change);
  const often = [...kinds].filter(([, { length }]) => length >= WRITES_OF_A_LOOP);
  if (often.length === 0) return undefined;
  return {
    text: `in the last second, ${nameOf(party)} ${often.map(([what, { length }]) => `${what} ${length} times`).join(', and ')}`,
    repair: 'Wait for a watch, or pause, between two attempts.',
    facts: often.flatMap(([, changes]) => changes.slice(-1)),
  };
}

/** Finds a client that has read a znode and then set it without a version, over a change of another client. */
function lostUpdate({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const changes = facts.filter(isChange);
  const write = changes.findLast((change) => change.party === party);
  if (write?.call?.body.op !== 'setData' || write.call.body.version !== -1) return undefined;
  const read = readsOf(facts, party).findLast((fact) => fact.paths[0] === write.path && fact.at <= write.at);
  const other = changes.findLast(({ path, zxid }) => path === write.path && zxid < write.zxid);
  if (read === undefined || other === undefined || other.party === party || other.zxid <= zxidOf(read))
    return undefined;
  return {
    text: `${changeSentence(other, nameOf)}, between ${nameOf(party)}'s ${outcomeName(read)} ${whenAndWhere(read)} and its write ${whenAndWhere(write)}, which asked for no version`,
    repair: 'Write with the version that you have read, and begin again after BADVERSION.',
    facts: [read, other, write],
  };
}

/** Finds a client whose last read is out of date, because another client has changed the znode. */
function missedChange({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const reads = readsOf(facts, party);
  const last = reads.at(-1);
  if (last === undefined) return undefined;
  // After an `exists` that found the znode, the last `getData` counts, because `exists` returns no data.
  const lacksData = last.call.body.op === 'exists' && last.call.answer?.body?.stat !== undefined;
  const read =
    reads.findLast(
      ({ call, paths }) => lacksData && call.body.op === 'getData' && paths[0] === last.paths[0],
    ) ?? last;
  const isOfChildren = read.call.answer?.body?.children !== undefined;
  const change = facts
    .filter(isChange)
    .filter((change) => change.party !== party && change.zxid > zxidOf(read))
    .findLast(({ path, verb }) =>
      isOfChildren ? verb !== 'changed' && read.paths.includes(parentOf(path)) : read.paths.includes(path),
    );
  if (change === undefined || hasLeftQueue(facts, read)) return undefined;
  if (change.at < read.call.invokedAt)
    return {
      text: `${changeSentence(change, nameOf)}, but ${nameOf(party)}'s ${outcomeName(read)} ${whenAndWhere(read)} does not show that, because its server was behind. Only a \`sync\` makes a read wait for the writes of others`,
      repair: 'Call `sync` before that read.',
      facts: [change, read],
    };
  const isNotified = facts.some(
    (fact) =>
      fact.kind === 'event' &&
      fact.event.type === 'watchEvent' &&
      fact.party === party &&
      fact.at >= change.at &&
      fact.paths.includes(change.path),
  );
  const withoutOwnWatch = isNotified
    ? 'although another watch has told it of that change'
    : 'without a watch';
  const watch = setsWatch(read.call) ? 'with a watch that fires only once' : withoutOwnWatch;
  const failed = facts.filter(isOutcome).findLast((fact) => fact.party === party && isRead(fact.call.body));
  if (failed !== undefined && failed.at > last.at && failed.paths[0] === read.paths[0])
    return {
      text: `${changeSentence(change, nameOf)}, which ${nameOf(party)} has not read: its ${outcomeName(failed)} ${whenAndWhere(failed)} got no reply and set no watch, and it did not try again`,
      repair: 'Repeat that read when the connection is back.',
      facts: [failed, change],
    };
  return {
    text: `${changeSentence(change, nameOf)}, which ${nameOf(party)} has not read: its last read${read === last ? '' : ' of the data'} was ${outcomeName(read)} ${whenAndWhere(read)}, ${watch}`,
    repair: 'If the code relies on that read, repeat it with a watch after each event and each reconnection.',
    facts: [read, change],
  };
}

/** A client that has deleted its own znode from a queue no longer waits for the one before it. */
const hasLeftQueue = (
  facts: readonly HistoryFact[],
  { party, at, paths: [awaited = '/'] }: CallOutcome,
): boolean =>
  isSequential(awaited) &&
  facts
    .filter(isChange)
    .some(
      (own) =>
        own.party === party &&
        own.at > at &&
        own.call?.body.op === 'delete' &&
        parentOf(own.path) === parentOf(awaited),
    );

/** Finds a client that looks for a znode which another client has created and deleted, and which it has never seen. */
function goneBeforeRead({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const reads = readsOf(facts, party);
  const last = reads.at(-1);
  if (last?.call.answer?.err !== ErrorCode.NONODE) return undefined;
  const changes = facts.filter(isChange).filter(({ path }) => path === last.paths[0]);
  const [created, deleted] = [changes.findLast(({ verb }) => verb === 'created'), changes.at(-1)];
  if (created === undefined || created.party === party || deleted?.verb !== 'deleted') return undefined;
  const before = reads.findLast((read) => read.paths[0] === created.path && zxidOf(read) < deleted.zxid);
  if (before === undefined || zxidOf(before) >= created.zxid) return undefined;
  return {
    text: `${changeSentence(created, nameOf)}, and it was deleted ${whenAndWhere(deleted)}, between two reads of ${nameOf(party)}, which still looked for it ${whenAndWhere(last)}`,
    repair: 'Keep the state in a znode that stays, so that a late reader still finds it.',
    facts: [created, deleted, last],
  };
}

/** Finds a client that has read the same version twice, although the znode was deleted and created again in between. */
function sameVersion({ facts, nameOf }: ClueContext, party: Party): Clue | undefined {
  const reads = readsOf(facts, party);
  const last = reads.at(-1);
  const now = last?.call.answer?.body?.stat;
  if (last === undefined || now === undefined) return undefined;
  const [path] = last.paths;
  const before = reads.findLast(
    ({ paths, call }) => paths[0] === path && call.answer?.body?.stat?.czxid !== now.czxid,
  );
  if (before?.call.answer?.body?.stat?.version !== now.version) return undefined;
  const deleted = facts
    .filter(isChange)
    .find((one) => one.verb === 'deleted' && one.path === path && one.zxid > zxidOf(before));
  return (
    deleted && {
      text: `${changeSentence(deleted, nameOf)}, and it was created again between two reads of ${nameOf(party)}, ${whenAndWhere(before)} and ${whenAndWhere(last)}. Both show version ${now.version}`,
      repair: 'Compare mzxid, because the versions of a new znode begin at 0 again.',
      facts: [before, deleted, last],
    }
  );
}

/**
 * Finds a client that took an event of its session for its watch. That is an easy mistake, because watchers are called
 * for such events too.
 */
function falseWakeUp({ facts, until, nameOf }: ClueContext, party: Party): Clue | undefined {
  const watch = readsOf(facts, party).findLast(({ call }) => setsWatch(call));
  if (watch === undefined) return undefined;
  const later = facts
    .slice(facts.indexOf(watch))
    .filter((fact) => fact.kind === 'event')
    .filter((fact) => fact.party === party);
  if (later.some(({ event }) => event.type === 'watchEvent' || event.type === 'crashed')) return undefined;
  const now = later.filter(({ at }) => at === until);
  const state = now.find(({ event }) => event.type === 'keeperState');
  const step = now.find(({ event }) => event.type === 'reported' || event.type === 'entered');
  return (
    state &&
    step && {
      text: `${nameOf(party)} went on ${when(until)}, just when the state of its connection changed, but its watch on ${watch.paths[0]}, set ${whenAndWhere(watch)}, had not fired`,
      repair: 'Let the watcher look at the type of its event, or check the condition again.',
      facts: [watch, state, step],
    }
  );
}
