/** Explains why a server lacked a committed change. A server's "copy" is its own tree, which may lag. */
import { isRead } from '../../../protocol/client-packets.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { ClientCall, ZnodeChange } from '../code/znode-history.ts';
import { latencyText } from '../../kernel/numbers.ts';
import { type Micros, toMs, micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import { damageOf, faultAmong, faultLink, makesLag } from './faults.ts';
import type { RunHistory } from '../history.ts';
import { callerOf, changeLink, commitOf, eventLink, namesOf, resultLink } from '../links.ts';
import type { Answer, Questions, WantedZnode } from '../question.ts';
import { rule } from '../rules.ts';
import { differenceOf, isChildOf } from './tree.ts';

/**
 * Finds the change that a lagging copy lacks. The copy has the txns up to `zxid`. Returns the last later change of the
 * znode or of its children, but only if the lag is to blame: the znode is not as wanted in the copy, and is as wanted
 * with all committed changes.
 */
export function missedChange(
  history: RunHistory,
  path: string,
  wanted: WantedZnode,
  { at, zxid }: { readonly at: Micros; readonly zxid: Zxid },
): ZnodeChange | undefined {
  const difference = differenceOf(history, path, wanted, { at, zxid });
  if (difference === undefined || differenceOf(history, path, wanted, { at }) !== undefined) return undefined;
  return history.changes.findLast(
    (change) =>
      change.at <= at &&
      change.zxid > zxid &&
      (difference === 'children' ? isChildOf(change.path, path) : change.path === path),
  );
}

/** Explains a read by the lag of its server. Returns undefined if the lag has made no difference. */
export function staleRead(
  history: RunHistory,
  call: ClientCall,
  path: string,
  wanted: WantedZnode,
): Answer | undefined {
  const { answer, endedAt: at, body } = call;
  if (answer === undefined || at === undefined || !isRead(body)) return undefined;
  const change = missedChange(history, path, wanted, { at, zxid: answer.zxid });
  return change && readBefore(history, call, change);
}

/**
 * Explains a read that does not show a committed change. For example, zk2 and zk3 commit a set, and zk1, which is cut
 * off, answers with the old data. The remedy is a sync, unless the client already syncs before each read.
 */
export function readBefore(history: RunHistory, call: ClientCall, change: ZnodeChange): Answer | undefined {
  const { session, endedAt: at = micros(Infinity), party } = call;
  const server = history.attachmentOf(session, at)?.party;
  if (server === undefined) return undefined;
  const client = callerOf(history, call);
  const isSynced = history.clientPlan(party)?.reads === 'synced';
  const remedy = history.hasCode(party)
    ? 'Call `sync` before that read.'
    : `Let ${client} sync before it reads: \`reads: synced\`.`;
  return {
    links: [resultLink(history, call, `, from the copy of ${history.nameOf(server)}`)],
    rules: [rule('localRead', isSynced ? undefined : remedy, { do: 'syncReads', client })],
    asks: [{ about: 'copy', server, change, at }],
  };
}

/** The zxid of the last txn in the tree of the server at that time. */
export function lastZxidOf(history: RunHistory, server: Party, until: Micros): Zxid | undefined {
  const event = history.lastOf(['applied', 'recovered', 'serving'], { of: server, until })?.event;
  return event?.type === 'applied' ? event.txn.zxid : event?.lastZxid;
}

/**
 * Tries these explanations in order:
 * 1. The server had applied the change, and has lost it with its files.
 * 2. The server did not serve, so it got no commits.
 * 3. A fault has hindered the server, its disk or its link to the leader.
 * 4. Nothing was wrong, and the commit was still on its way.
 */
export function whyBehind(history: RunHistory, { server, change, at }: Questions['copy']): Answer {
  const commit = commitOf(history, change);
  const { party: leader } = commit;
  const name = history.nameOf(server);
  const committed = changeLink(history, change, `, and ${namesOf(history, commit.event.acks)} committed it`);
  const had = history.first('applied', {
    of: server,
    until: at,
    where: ({ txn }) => txn.zxid === change.zxid,
  });
  if (had !== undefined) return { links: [committed, faultLink(damageOf(history, [server], at))] };
  if (!history.isServing(server, at)) return { links: [committed], asks: [{ about: 'role', server, at }] };
  const fault = faultAmong(history, { at, since: change.at }, makesLag(server, leader));
  if (fault !== undefined) return { links: [faultLink(fault), committed] };
  const applied = history.first('applied', {
    of: server,
    from: at,
    where: ({ txn }) => txn.zxid === change.zxid,
  });
  const late =
    applied &&
    `${name} applied it only ${latencyText(toMs(micros(applied.at - change.at)))} after the commit.`;
  return { links: [committed, applied && late ? eventLink(history, applied, late) : undefined] };
}
