import type { OpName } from '../../../../protocol/client-packets.ts';
import { sum } from '../../../kernel/numbers.ts';
import type { ConnectionStats } from './connection-stats.ts';

/** The shortest, average and longest of some latencies in whole ms (AvgMinMaxCounter, and the fields of ServerCnxn). */
export class Latencies {
  #min = Infinity;
  #max = 0;
  total = 0;
  count = 0;

  add(ms: number): void {
    const whole = Math.round(ms);
    this.#min = Math.min(this.#min, whole);
    this.#max = Math.max(this.#max, whole);
    this.total += whole;
    this.count++;
  }

  reset(): void {
    this.#min = Infinity;
    this.#max = 0;
    this.total = 0;
    this.count = 0;
  }

  get min(): number {
    return this.count === 0 ? 0 : this.#min;
  }

  get max(): number {
    return this.#max;
  }

  /** The average is rounded to four decimals. */
  get average(): number {
    return this.count === 0 ? 0 : Number((this.total / this.count).toFixed(4));
  }
}

const NONE = -1;

/** The last, smallest and largest of some sizes in bytes; −1 before the first one (BufferStats). */
export class Sizes {
  last = NONE;
  min = NONE;
  max = NONE;

  add(bytes: number): void {
    this.last = bytes;
    this.min = this.min === NONE ? bytes : Math.min(this.min, bytes);
    this.max = Math.max(this.max, bytes);
  }

  reset(): void {
    this.last = NONE;
    this.min = NONE;
    this.max = NONE;
  }
}

/** The statistics that a server keeps about its external clients (ServerStats). */
export class ServerStats {
  received = 0;
  sent = 0;
  authFailed = 0;
  connectRequests = 0;
  bytesReceived = 0;
  readonly latencies = new Latencies();
  /** The sizes of the replies to clients, in bytes. */
  readonly responses = new Sizes();
  readonly connections = new Set<ConnectionStats>();
  /** Gets the operation and the error code of each request that the server answers. */
  readonly onAnswer: ((op: OpName, err: number) => void) | undefined;

  constructor(onAnswer?: ServerStats['onAnswer']) {
    this.onAnswer = onAnswer;
  }

  get outstanding(): number {
    return sum([...this.connections].map(({ outstanding }) => outstanding));
  }

  reset(): void {
    this.received = 0;
    this.sent = 0;
    this.latencies.reset();
    this.responses.reset();
  }
}
