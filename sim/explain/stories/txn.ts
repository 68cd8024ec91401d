/**
 * The steps of a story about one txn: each event that made or removed a copy of it, or that depended on who had one.
 * This module knows no particular defect, only the rules of Zab, and names the rule that a step violates.
 */
import type { Zxid } from '../../../protocol/zxid.ts';
import { valuesOf } from '../../model/plan/plan-settings.ts';
import type { Copies } from './copies.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import type { Reading } from './readings.ts';
import type { Step } from './steps.ts';
import { isSame, type Presence } from '../trees-of-servers.ts';
import { ofDecision } from './txn-decisions.ts';
import type { TxnLife } from './txn-life.ts';
import { change, context, key, type Told, TxnState, violation } from './txn-state.ts';

/** The steps of all servers. */
export function txnSteps(life: TxnLife, copies: ReadonlyMap<Moment, Copies>): readonly Step[] {
  const state = new TxnState(life);
  const steps = life.moments.flatMap((moment) => {
    const tell = (): Told => ofDisk(state, moment) ?? ofTree(state, moment) ?? ofDecision(state, moment);
    const told = state.pass(moment, copies.get(moment) ?? new Map(), tell);
    return told === undefined ? [] : { moment, followed: state.zxid, ...told };
  });
  // With forceSync=no, servers rightly leave txns in the page cache. That is to blame only if the txn was then lost.
  const isOfFsync = ({ violates, moment }: Step): boolean =>
    is(moment, 'logFlushed') || NEED_FSYNC.includes(violates);
  const isLost = steps.some((step) => step.violates !== undefined && !isOfFsync(step));
  if (isLost || !valuesOf(life.run.znodes.plan, 'forceSync').has(false)) return steps;
  return steps.map((step) => ({ ...step, violates: undefined }));
}

const NEED_FSYNC: readonly Step['violates'][] = [
  'ackNeedsCopy',
  'commitNeedsCopies',
  'epochNeedsHistory',
  'reportsItsDisk',
];

// ------------------------------------------------------------------------------------------------ the disk

function ofDisk(state: TxnState, moment: Moment): Told {
  if (is(moment, 'logFlushed')) return ofFlush(state, moment);
  if (is(moment, 'snapshotWritten')) return ofSnapshot(state, moment);
  if (is(moment, 'logTruncated', 'logsDeleted', 'purged')) return ofRemoval(state, moment);
  if (is(moment, 'state')) return ofRoleEnd(state, moment);
  return is(moment, 'crashed', 'exited', 'dataDamaged', 'writeFailed') ? ofFailure(state, moment) : undefined;
}

function ofFlush(state: TxnState, moment: Moment<'logFlushed'>): Told {
  const { party, event } = moment;
  const place = state.copies.get(party);
  if (place === 'log' && state.before.get(party) !== 'log') {
    const reported = state.reported.get(party);
    if (reported === undefined || reported >= state.zxid) return key();
    return violation('reportsItsDisk', { of: 'report', zxid: reported });
  }
  const isApplied = state.life.inTree(party, moment) === 'yes';
  const isLast = event.zxid === state.zxid && state.life.ownsZxid(moment);
  if (place !== undefined || !(isApplied || state.inMemory.has(party) || isLast)) return undefined;
  // The server may have skipped the txn, its write may have failed, or forceSync=no may have left it in the page cache.
  return violation(isApplied && event.zxid > state.zxid ? 'noGaps' : 'ackNeedsCopy', state.copy(party));
}

function ofSnapshot(state: TxnState, moment: Moment<'snapshotWritten'>): Told {
  const { life, zxid } = state;
  const has = life.inSnapshot(moment);
  const content: Reading = { of: 'snapshot', zxid, has };
  const isCommitted = life.isCommitted(moment);
  if (has === 'perhaps' && life.inTree(moment.party, moment) === 'yes') return key(content);
  if (has === 'yes' && !isCommitted) return key(content, state.commit(moment));
  if (has === 'yes') return state.copies.get(moment.party) === 'log' ? undefined : key(content);
  return has === 'no' && isCommitted && moment.event.zxid >= zxid ? change(content) : undefined;
}

function ofRemoval(state: TxnState, moment: Moment<'logTruncated' | 'logsDeleted' | 'purged'>): Told {
  const { party } = moment;
  if (state.copies.has(party) || state.life.isReplayedAfter(moment)) {
    const wasDue =
      is(moment, 'logTruncated') && (truncationAskedAt(state.run, moment) ?? Infinity) < state.zxid;
    // A txn that is only in the page cache has no copy to show. The step that replays it follows.
    const kept = state.copies.has(party) ? [state.copy(party)] : [];
    return wasDue ? violation('syncMakesEqual', ...kept) : undefined;
  }
  if (state.before.get(party) === undefined) return undefined;
  return state.life.isCommitted(moment) && !(is(moment, 'logTruncated') && mayCut(state, moment))
    ? violation('copiesStay', state.copy(party), state.commit(moment))
    : key(state.copy(party));
}

/** The zxid in the leader's TRUNC. Undefined if the server cut its log by itself, as at a gap during its start. */
function truncationAskedAt(run: Recording, moment: Moment<'logTruncated'>): Zxid | undefined {
  const isTrunc = ({ event }: Moment): boolean => event.type !== 'delivered' || event.packet.type === 'TRUNC';
  const last = run.last(moment.party, moment, ['delivered', 'started'], isTrunc)?.event;
  return last?.type === 'delivered' && last.packet.type === 'TRUNC' ? last.packet.zxid : undefined;
}

/** A server may cut a committed txn off if its log has a gap before it, or if its leader then sends the txn again. */
function mayCut({ run, life }: TxnState, moment: Moment<'logTruncated'>): boolean {
  if (truncationAskedAt(run, moment) === undefined) return true;
  const leader = run.leaderOf(moment.party, moment) ?? moment.party;
  const decision = run.last(leader, moment, ['syncDecision'], ({ event }) => event.learner === moment.party);
  return (
    decision !== undefined && life.inTree(leader, moment) !== 'no' && life.sentAfter(decision) !== 'nothing'
  );
}

function ofRoleEnd(state: TxnState, moment: Moment<'state'>): Told {
  const { party, event } = moment;
  if (event.to !== 'LOOKING' || event.from === 'LOOKING') return undefined;
  if (state.copies.get(party) === 'log' && state.life.inTree(party, moment) === 'no')
    return key(state.tree(moment));
  if (state.copies.has(party)) return state.life.isCommitted(moment) ? undefined : context();
  return state.inMemory.has(party) ? change(state.copy(party)) : undefined;
}

function ofFailure(state: TxnState, moment: Moment): Told {
  const { party, index } = moment;
  if (state.copies.has(party)) return is(moment, 'writeFailed') ? undefined : key();
  const wasThere =
    state.before.get(party) !== undefined ||
    state.inMemory.has(party) ||
    state.life.inTree(party, { index: index - 1 }) === 'yes';
  return wasThere ? key(state.copy(party)) : undefined;
}

// ------------------------------------------------------------------------------------------------ the tree

function ofTree(state: TxnState, moment: Moment): Told {
  const { life, zxid } = state;
  const { party, index, loaded } = moment;
  const before = life.inTree(party, { index: index - 1 });
  const now = life.inTree(party, moment);
  if (is(moment, 'applied') && isSame(moment.event.txn, life.txn))
    return loaded === undefined && before === 'yes'
      ? violation('noGaps', { of: 'earlierTree', zxid, server: party, has: before })
      : ofApplied(state, moment);
  if (is(moment, 'snapshotInstalled'))
    return before === 'yes' && now === 'yes' ? undefined : key(state.tree(moment));
  if (is(moment, 'recovered')) return ofRecovery(state, moment, now);
  const isPassed = is(moment, 'applied') && moment.event.txn.zxid > zxid && now === 'no';
  if (isPassed && life.isCommitted(moment)) {
    const isLive = moment.event.cause === 'commit' || moment.event.cause === 'syncCommit';
    return violation('noGaps', state.tree(moment), isLive ? state.packets(party) : state.copy(party));
  }
  return loaded === undefined ? undefined : ofLoading(state, moment, before, now);
}

function ofApplied(state: TxnState, moment: Moment<'applied'>): Told {
  const { party, event } = moment;
  const isCommitted = state.life.isCommitted(moment);
  if (event.cause === 'replay' || event.cause === 'fastForward')
    return isCommitted ? change() : change(state.commit(moment));
  if (!isCommitted && event.cause === 'commit') return violation('appliesCommits', state.commit(moment));
  return state.copies.has(party) ? change() : change(state.copy(party));
}

function ofLoading(state: TxnState, moment: Moment, before: Presence, now: Presence): Told {
  const hasCopy = state.copies.has(moment.party);
  const snapshot = moment.loaded?.snapshotZxid;
  if (before === 'yes' && now === 'no' && !hasCopy && !state.life.isReplayedAfter(moment))
    return change(state.tree(moment));
  if (snapshot === undefined || now === 'no' || now === 'unknown' || state.life.isCommitted(moment))
    return undefined;
  const loaded: Reading = { of: 'loaded', zxid: state.zxid, snapshot, has: now };
  return hasCopy ? change(loaded) : violation('appliesCommits', loaded, state.commit(moment));
}

function ofRecovery(state: TxnState, moment: Moment<'recovered'>, presence: Presence): Told {
  const { lastZxid } = moment.event;
  if (presence !== 'no') return presence === 'yes' ? context(state.tree(moment)) : context();
  if (state.copies.has(moment.party) && lastZxid < state.zxid)
    return violation('copiesStay', state.tree(moment), state.copy(moment.party));
  return (lastZxid > state.zxid ? change : context)(state.tree(moment));
}
