import type { Txn } from '../../../../protocol/database/txn.ts';
import { formatZxid, type Zxid } from '../../../../protocol/zxid.ts';
import type { Party } from '../../../model/trace/party.ts';
import { rule } from '../rule.ts';
import { logEndText, txnBodyText, type Words, zxidAndText } from '../words.ts';

interface OfTxn {
  readonly server: Party;
  readonly txn: Txn;
}

interface OfTree {
  readonly server: Party;
  readonly zxid: Zxid;
}

const delivered = ({ server, txn }: OfTxn, { who, when }: Words): string =>
  `${who(server)} delivered ${zxidAndText(txn)} ${when()}`;

const applied = ({ server, txn }: OfTxn, { who, when }: Words): string =>
  `${who(server)} applied ${zxidAndText(txn)} ${when()}`;

const startedToServe = ({ server, zxid }: OfTree, { who, when }: Words): string =>
  `${who(server)} started to serve a tree at ${formatZxid(zxid)} ${when()}`;

/** Describes the proposal so that a reader can tell it from `txn`, which has the same zxid. */
function butProposed(proposed: Txn, txn: Txn, { session }: Words): string {
  const text = txnBodyText(proposed.body);
  const request = ({ cxid, sessionId }: Txn): string => `request ${cxid} of ${session(sessionId)}`;
  const isSameRequest = proposed.cxid === txn.cxid && proposed.sessionId === txn.sessionId;
  const withRequest = isSameRequest
    ? `a different ${text} for the same request`
    : `${text} for ${request(proposed)}, not for ${request(txn)}`;
  return `but the txn that was proposed with this zxid is ${text === txnBodyText(txn.body) ? withRequest : text}`;
}

/** `next` is undefined if the checker has kept only its checksum. */
export const deliveredOutOfOrder = rule<OfTxn & { next: Txn | undefined }>(
  'delivered-out-of-order',
  ({ next, ...facts }, words) => [
    delivered(facts, words),
    `but the next committed txn is ${next === undefined ? 'a different one' : zxidAndText(next)}`,
  ],
);

export const deliveredUncommitted = rule<OfTxn & { last: Zxid }>('delivered-uncommitted', (facts, words) => [
  delivered(facts, words),
  `but ${facts.txn.zxid > facts.last ? 'that txn is not committed' : 'no committed txn was left to deliver'}: ${logEndText(facts.last)}`,
]);

export const deliveredOtherTxn = rule<OfTxn & { proposed: Txn }>('delivered-other-txn', (facts, words) => [
  delivered(facts, words),
  butProposed(facts.proposed, facts.txn, words),
]);

/** `proposed` is undefined if the checker has kept only its checksum. */
export const appliedOtherTxn = rule<OfTxn & { proposed: Txn | undefined }>(
  'applied-other-txn',
  ({ proposed, ...facts }, words) => [
    applied(facts, words),
    proposed === undefined
      ? 'but the txn that was committed with this zxid is a different one'
      : butProposed(proposed, facts.txn, words),
  ],
);

export const appliedUnproposed = rule<OfTxn>('applied-unproposed', (facts, words) => [
  applied(facts, words),
  'but no leader has proposed that txn',
]);

export const servesUncommitted = rule<OfTree & { last: Zxid }>('serves-uncommitted', (facts, words) => [
  startedToServe(facts, words),
  `but that history is not committed: ${logEndText(facts.last)}`,
]);

export const servesOlderTree = rule<OfTree & { delivered: Zxid }>('serves-older-tree', (facts, words) => [
  startedToServe(facts, words),
  `but it had already delivered ${formatZxid(facts.delivered)}`,
]);

/** `first` is the first digest that a server reported for `zxid`. It is undefined if only its checksum was kept. */
export const digestsDiffer = rule<
  OfTree & { digest: number; first: { readonly digest: number; readonly reporter: Party } | undefined }
>(
  'digests-differ',
  ({ server, zxid, digest, first }, { who, when }) => [
    `${who(server)} had a tree with digest ${digest.toString(16)} after ${formatZxid(zxid)} ${when()}`,
    first === undefined
      ? 'but the digest was different when a server first had the tree after that txn'
      : first.reporter === server
        ? `but its tree had earlier had the digest ${first.digest.toString(16)} after the same txn`
        : `but the digest on ${who(first.reporter)} was ${first.digest.toString(16)} after the same txn`,
  ],
  ({ server, first }) => ({ sameServer: first?.reporter === server }),
);

export const digestUnlikeTxn = rule<OfTxn & { digest: number; expected: number }>(
  'digest-unlike-txn',
  ({ server, txn, digest, expected }, { who, when }) => [
    `${who(server)} had a tree with digest ${digest.toString(16)} after ${zxidAndText(txn)} ${when()}`,
    `but the txn says that it has to be ${expected.toString(16)}`,
  ],
);
export const txnHasWrongDigest = rule<OfTxn & { digest: number; expected: number }>(
  'txn-has-wrong-digest',
  ({ server, txn, digest, expected }, { who, when }) => [
    `the leader expected the digest ${expected.toString(16)} after ${zxidAndText(txn)}`,
    `but ${who(server)} had the znodes that the committed txns give ${when()}, and their digest is ${digest.toString(16)}`,
  ],
);

/** Where the history of a learner would go wrong: `sent` would follow `after`, or nothing would. */
export interface SyncMistake {
  readonly after: Zxid;
  readonly sent: Zxid | undefined;
}

export const wouldSyncWrongly = rule<SyncMistake & { server: Party; learner: Zxid }>(
  'would-sync-wrongly',
  ({ server, learner, after, sent }, { who, when }) => [
    `if ${who(server)} had led ${when()}, a learner at ${formatZxid(learner)} would have got a history ${sent === undefined ? 'that ends with' : `in which ${formatZxid(sent)} follows`} ${formatZxid(after)}`,
    `but that is not the committed history that ${who(server)} serves`,
  ],
  ({ sent }) => ({ ends: sent === undefined }),
);
