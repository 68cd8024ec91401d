/** How client libraries split their watches over setWatches requests when they restore them on a new connection. */
import { utf8Length } from '../../wire/utf8.ts';

/** A library's rule for starting the next request. It keeps each request below the server's jute.maxbuffer. */
export interface WatchBatches {
  /** How much a path adds to the size of a request, in the unit that the library counts. */
  sizeOf(path: string): number;
  /** Whether a request of `size` has no room for a path of the size `next`. */
  isFull(size: number, next: number): boolean;
}

/** ClientCnxn.SET_WATCHES_MAX_LENGTH. go-zookeeper has copied this limit. */
const SET_WATCHES_MAX_LENGTH = 128 * 1024;
/** The bytes of a setWatches request without any paths. */
const EMPTY_REQUEST_BYTES = 28;

/** All watches go into one request, however long it gets. A server closes the connection if it's too long. */
export const ONE_BATCH: WatchBatches = { sizeOf: () => 0, isFull: () => false };

/** SendThread.primeConnection counts only the characters of the paths, and stops once they've reached the limit. */
export const javaBatches = (limit = SET_WATCHES_MAX_LENGTH): WatchBatches => ({
  sizeOf: (path) => path.length,
  isFull: (size) => size >= limit,
});

/**
 * Conn.sendSetWatches counts the bytes of the whole request, and stops before they exceed the limit.
 * Differs: the requests leave together, before all others. go-zookeeper sends each when the last one is answered.
 */
export const goBatches = (limit = SET_WATCHES_MAX_LENGTH): WatchBatches => ({
  sizeOf: (path) => 4 + utf8Length(path),
  isFull: (size, next) => EMPTY_REQUEST_BYTES + size + next > limit,
});
