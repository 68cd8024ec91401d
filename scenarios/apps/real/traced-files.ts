import type { EventOf, TraceEvent } from '../../../sim/trace/trace-events.ts';

/** What the trace has shown of the files that a server has begun to write, and may not have finished. */
export class TracedFiles {
  /** The epoch files whose last write has failed, although the server took it for done. */
  readonly staleEpochs = new Set<EventOf<'epochWritten'>['file']>();
  /** A write of an epoch has failed in this role, and the server has reported no success since. */
  hasEpochFailed = false;
  /** The first write to a new file of the log has failed, or a crash has come before its sync. */
  mayHaveEmptyLog = false;
  /** Its history ends in a SNAP that has had no sync. */
  isSnapUnsynced = false;
  /** After so many further syncs, the present file of the log certainly has a header. */
  #syncsUntilHeader = 1;

  /** `isLogging`: the server has got txns that it has not synced. */
  follow(event: TraceEvent, isLogging: boolean): void {
    this.#followEpochs(event);
    this.#followLog(event, isLogging);
    if (event.type === 'snapshotInstalled') this.isSnapUnsynced = true;
    else if (event.type === 'snapshotWritten') this.isSnapUnsynced &&= !event.durable;
    else if (event.type === 'logFlushed' || event.type === 'started') this.isSnapUnsynced = false;
  }

  #followEpochs(event: TraceEvent): void {
    if (event.type === 'writeFailed') this.hasEpochFailed ||= event.write === 'epoch';
    else if (event.type === 'started' || event.type === 'state') this.hasEpochFailed = false;
    else if (event.type === 'epochWritten') {
      if (this.hasEpochFailed) this.staleEpochs.add(event.file);
      else this.staleEpochs.delete(event.file);
      this.hasEpochFailed = false;
    }
  }

  #followLog(event: TraceEvent, isLogging: boolean): void {
    const isCut =
      event.type === 'writeFailed' ? event.write === 'log' : event.type === 'crashed' && isLogging;
    if (isCut) this.mayHaveEmptyLog ||= this.#syncsUntilHeader > 0;
    // The first sync after a roll may be for the old file only.
    else if (event.type === 'snapshotStarted') this.#syncsUntilHeader = 2;
    else if (event.type === 'recovered' || event.type === 'logFlushed') {
      this.#syncsUntilHeader = event.type === 'recovered' ? 1 : this.#syncsUntilHeader - 1;
      this.mayHaveEmptyLog = false;
    }
  }
}
