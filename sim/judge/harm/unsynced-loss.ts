import type { Zxid } from '../../../protocol/zxid.ts';
import { isPromise } from '../checkers/promise-names.ts';
import { toMs } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import { isBroken, type PromiseResult } from '../../model/trace/result.ts';
import { type EventHandlers, SelectiveReader } from '../checkers/trace-reader.ts';

/** With forceSync=no, finds the first crash that destroys txns which a server has flushed, and so acknowledged. */
export class UnsyncedLoss extends SelectiveReader {
  readonly handlers: EventHandlers = {
    logFlushed: (party, { zxid }) => void this.#flushed.set(party, zxid),
    logTruncated: (party, { zxid }) => void this.#flushed.set(party, zxid),
    crashed: (party, { lost, durableZxid }, at) => {
      if (lost > 0 && durableZxid < (this.#flushed.get(party) ?? 0))
        this.#firstMs = Math.min(this.#firstMs, toMs(at));
      this.#flushed.delete(party);
    },
  };

  readonly #flushed = new Map<Party, Zxid>();
  #firstMs = Infinity;

  /** Blames forceSync=no if a promise of ZooKeeper broke after that crash. The run still fails. */
  blamed(promise: PromiseResult): PromiseResult {
    const { name, atMs = 0, stepRule } = promise;
    const isAfter = isPromise(name) && isBroken(promise) && !stepRule && atMs >= this.#firstMs;
    return isAfter ? { ...promise, givenUpBy: 'forceSync=no' } : promise;
  }
}
