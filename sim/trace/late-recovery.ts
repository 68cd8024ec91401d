/** The catalogue of what an ensemble may wait for when all faults have ended. */
import type { Work } from '../kernel/event-queue.ts';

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

/** Why some of these waits are long. */
export const WHY_SO_LONG: Readonly<Partial<Record<WaitedFor, string>>> = {
  retransmission: 'TCP doubles its pause after each loss, up to two minutes.',
  votes: 'A server that finds no leader doubles its pause between votes, up to maxNotificationInterval.',
};
