import { hasFailed, type Txn, type TxnBody } from '../../../../protocol/database/txn.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { txn as txnCodec } from '../../../../protocol/wire/txn-codec.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import type { Base64 } from '../../../kernel/base64.ts';

/** Servers are seldom further apart than this many txns, and a long run must not keep the bytes of all. */
const MAX_DECODED = 1000;

/**
 * Reads the txns of all real servers of a run. Checkers compare a txn with its proposal, so each one gets the parts
 * that ZooKeeper loses on the way, and that change no tree:
 * - the digest, which servers drop before they apply a txn;
 * - the ephemerals of a closeSession, if only the leader knows them, as before 3.6;
 * - the operations of a multi that has failed, which DataTree.processTxn overwrites with errors.
 */
export class Proposals {
  readonly #proposals = new Map<Zxid, Txn>();
  /** Only in runs with trial snapshots: the bytes of the proposals that those have not taken yet. */
  bytes: Map<Zxid, Base64> | undefined;
  /** PERF: all servers report the same bytes when they log a txn, and again when they apply it. */
  readonly #decoded = new Map<Base64, Txn>();

  propose(bytes: Base64, paths: readonly string[] | undefined): Txn {
    const txn = decode(bytes);
    const proposal = paths === undefined ? txn : { ...txn, body: { type: 'closeSession', paths } as const };
    this.#proposals.set(txn.zxid, proposal);
    this.bytes?.set(txn.zxid, bytes);
    return proposal;
  }

  at(zxid: Zxid): Txn | undefined {
    return this.#proposals.get(zxid);
  }

  read(bytes: Base64): Txn {
    if (this.#decoded.size >= MAX_DECODED) this.#decoded.clear();
    return this.complete(this.#decoded.getOrInsertComputed(bytes, () => decode(bytes)));
  }

  complete(txn: Txn): Txn {
    const proposal = this.#proposals.get(txn.zxid);
    if (proposal === undefined) return txn;
    const { digest } = proposal;
    const body = hasLostParts(txn.body, proposal.body) ? proposal.body : txn.body;
    return { ...txn, body, ...(digest !== undefined && { digest }) };
  }
}

const decode = (bytes: Base64): Txn => txnCodec.read(new JuteReader(Uint8Array.fromBase64(bytes)));

function hasLostParts(body: TxnBody, proposed: TxnBody): boolean {
  if (body.type !== proposed.type) return false;
  if (body.type === 'closeSession') return body.paths.length === 0;
  return body.type === 'multi' && hasFailed(body) && hasFailed(proposed);
}
