/** Whether an ensemble works when all faults have ended, and the catalogue of what it may wait for. */
import type { Work } from '../../kernel/event-queue.ts';

/** Whether the ensemble worked after all faults had ended. */
export interface Liveness {
  /** A write has completed, and there is a leader. */
  readonly live: boolean;
  /** When the write completed. */
  readonly atMs?: number;
  /** Present if that write came over 10 s after the faults had ended: the delay, and what the servers waited for. */
  readonly late?: { readonly ms: number; readonly waitedFor: WaitedFor };
  /** Why no write could complete. */
  readonly excuse?: string;
}

export type WaitedFor = Work | 'timers';

/** Each text follows "it waited for". */
export const WAITED_FOR: Readonly<Record<WaitedFor, string>> = {
  retransmission: 'TCP to send lost packets again',
  network: 'the network',
  votes: 'votes to be repeated',
  disk: 'the disks, or for data to be loaded',
  thread: "the servers' threads",
  start: 'servers to start',
  timers: 'its timeouts, or for votes to be repeated',
};
