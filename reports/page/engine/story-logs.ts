/** Builds a figure with the txn logs of all servers side by side, for each step in the explanation of a failure. */
import type { Txn } from '../../../protocol/database/txn.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { type Copies, copiesAt } from '../../../sim/explain/stories/copies.ts';
import { is, type Moment, type Recording } from '../../../sim/explain/recording.ts';
import { finderOf, isSame, keyOf, txnsIn } from '../../../sim/explain/trees-of-servers.ts';
import { operationOf } from '../../../sim/model/trace/event-words.ts';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import { type Entry, labelOfTxn, type LogFigure, type ShownTxn } from '../model/logs.ts';
import type { Story } from '../model/stories.ts';
import { readSteps, type StepState } from './step-reader.ts';

/** How many txns a figure shows. This many labelled boxes fit on a phone. */
const COLUMNS = 5;
/** How many txns are shown before the one that the failure is about. The txns after it are more informative. */
const BEFORE = 1;

export function logsAtSteps(run: PlannedRun, chain: Chain): Story['logs'] {
  const { recording, states } = readSteps(run, chain.links);
  const txn = followedTxn(recording, chain, states);
  const followed = txn && chain.txn && { txn, text: chain.txn.text };
  return states.map((state) => state && figureOf(recording, state, followed));
}

/** The txn that the chain is about. Of several with its zxid, takes the one on the servers that the links name. */
function followedTxn(
  recording: Recording,
  { txn, links }: Chain,
  states: readonly (StepState | undefined)[],
): Txn | undefined {
  const firstWithCopies = states[links.findIndex(({ copies }) => copies !== undefined)];
  const candidates = recording.moments
    .filter((moment) => is(moment, 'proposed'))
    .filter(
      ({ event, index }) =>
        formatZxid(event.txn.zxid) === txn?.zxid && index <= (firstWithCopies?.moment.index ?? Infinity),
    )
    .map(({ event }) => event.txn);
  const fits = (candidate: Txn): boolean =>
    states.every((state, index) => {
      const copies = links[index]?.copies;
      if (state === undefined || copies === undefined) return true;
      const found = copiesOf(recording, state, candidate);
      return state.servers.every(({ party, name }) => found.has(party) === copies.includes(name));
    });
  return candidates.findLast(fits) ?? candidates.at(-1);
}

/** Where each server stores the txn. The links' `copies` come from `copiesAt` too, so the figure agrees with them. */
function copiesOf(recording: Recording, { moment, servers }: StepState, txn: Txn): Copies {
  const files = new Map(servers.map((server) => [server.party, server.files]));
  return copiesAt(recording, txn, [moment], (_, read) => read(moment, files)).get(moment) ?? new Map();
}

function figureOf(
  recording: Recording,
  state: StepState,
  followed: { readonly txn: Txn; readonly text: string } | undefined,
): LogFigure {
  const { txns, later } = columnsOf(txnsAt(recording, state), followed?.txn);
  const columns = txns.map((txn) => entriesOf(recording, state, txn));
  return {
    txns: txns.map((txn) => ({
      ...shown(recording, txn, state.moment),
      ...(followed && isSame(txn, followed.txn) && { text: followed.text, isFollowed: true }),
    })),
    later,
    rows: state.servers.map(({ name, status }, row) => ({
      name,
      status,
      entries: columns.map((entries) => entries[row] ?? 'missing'),
    })),
  };
}

/** The txns in all logs, memories and trees. Most of them are there several times. */
const txnsAt = (recording: Recording, { moment, servers }: StepState): readonly Txn[] =>
  servers.flatMap(({ party, files, memory }) => [
    ...files.logs.flatMap(({ records }) => [...records]),
    ...memory,
    ...txnsIn(recording.treeOf(party, moment)),
  ]);

/**
 * The txns to show: those around `followed`, or else the last ones. PERF: `keyOf` is too slow for all txns of a long
 * run, so the candidates are first narrowed by zxid.
 */
function columnsOf(held: readonly Txn[], followed: Txn | undefined): { txns: readonly Txn[]; later: number } {
  const all = followed === undefined ? held : [...held, followed];
  const zxids = [...new Set(all.map(({ zxid }) => zxid))].sort((a, b) => a - b);
  const near = new Set(around(zxids, (zxid) => zxid === followed?.zxid));
  const distinct = new Map(all.filter(({ zxid }) => near.has(zxid)).map((txn) => [keyOf(txn), txn]));
  const inOrder = [...distinct.values()].sort((a, b) => a.zxid - b.zxid || a.time - b.time);
  const txns = around(inOrder, (txn) => followed !== undefined && isSame(txn, followed));
  const last = txns.at(-1)?.zxid ?? Infinity;
  return { txns, later: zxids.filter((zxid) => zxid > last).length };
}

function around<Item>(items: readonly Item[], isFollowed: (item: Item) => boolean): readonly Item[] {
  const index = items.findIndex(isFollowed);
  const first = Math.max(0, Math.min(items.length - COLUMNS, index < 0 ? Infinity : index - BEFORE));
  return items.slice(first, first + COLUMNS);
}

function shown(recording: Recording, txn: Txn, moment: Moment): ShownTxn {
  const owner = recording.ownerOf(txn.sessionId);
  const label = labelOfTxn(txn.body, owner === undefined ? undefined : recording.nameOf(owner));
  return {
    zxid: txn.zxid,
    text: operationOf({ ...recording.lookupsAt(moment), nameOf: recording.nameOf }, txn),
    label,
  };
}

/**
 * The state of the txn on each server. A defect can make a server skip a txn of its log. So `lastProcessedZxid` decides
 * whether the txn is applied only if the trace does not tell what the server's tree holds.
 */
function entriesOf(recording: Recording, state: StepState, txn: Txn): readonly Entry[] {
  const copies = copiesOf(recording, state, txn);
  const find = finderOf(txn);
  return state.servers.map(({ party, memory, lastProcessedZxid = -Infinity }): Entry => {
    const place = copies.get(party);
    const inTree = find(recording.treeOf(party, state.moment));
    if (place === 'snapshot') return 'in a snapshot';
    if (place === 'log')
      return inTree === 'yes' || (inTree === 'unknown' && txn.zxid <= lastProcessedZxid)
        ? 'applied'
        : 'on disk';
    if (inTree === 'yes') return 'applied in memory';
    return memory.some((other) => isSame(other, txn)) ? 'in memory' : 'missing';
  });
}
