import { txn as txnCodec } from '../../../../protocol/wire/txn-codec.ts';
import { lengthOf } from '../../../../protocol/wire/codec.ts';
import { Latencies, Sizes } from '../../../world/process/external/server-stats.ts';
import { type Micros, toMs, micros } from '../../../kernel/time.ts';
import type { TraceEvent, TraceEventType } from '../../../model/trace/trace-events.ts';
import { RequestCounters } from './request-counters.ts';

/** Real servers send the digest of the tree with each txn, which adds this many bytes to a proposal. */
const DIGEST_BYTES = 12;

/** The counters of a server process about the protocol (ServerMetrics). */
export class ProcessMetrics {
  /** How many events of each type the process has had. */
  counts: Partial<Record<TraceEventType, number>> = {};
  /** How many of its synchronizations were a SNAP. */
  snaps = 0;
  readonly elections = new Latencies();
  readonly requests = new RequestCounters();
  electionBegan = micros(0);
  /** The sizes of the proposals in the leader's current term. */
  readonly proposals = new Sizes();
  /** When the server began to serve clients. */
  servingSince = micros(0);
  /** ZooTrace.DEFAULT_TRACE_MASK. */
  traceMask = 306n;

  /** ServerMetrics.resetAll. */
  reset(): void {
    this.counts = {};
    this.snaps = 0;
    this.elections.reset();
    this.requests.reset();
  }

  count(at: Micros, event: TraceEvent): void {
    this.counts[event.type] = (this.counts[event.type] ?? 0) + 1;
    switch (event.type) {
      case 'roundStarted':
        this.electionBegan = at;
        return;
      case 'elected':
        this.elections.add(toMs(micros(at - this.electionBegan)));
        return;
      case 'serving':
        this.servingSince = at;
        this.proposals.reset();
        return;
      case 'proposed':
        this.proposals.add(lengthOf(txnCodec, { ...event.txn, digest: undefined }) + DIGEST_BYTES);
        return;
      case 'applied':
        this.requests.onApplied(event.txn.body);
        return;
      case 'syncDecision':
        if (event.mode === 'SNAP') this.snaps++;
        return;
      default:
    }
  }
}
