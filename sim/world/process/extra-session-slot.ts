import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts';
import type { ClientHost, ClientProcess } from '../../../protocol/host.ts';
import { NO_TXNS } from '../../../protocol/zxid.ts';
import { ClientProxy } from './external/client-proxy.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { ClientNames } from './client-names.ts';
import { type ProcessInit, SimulatedProcess } from './simulated-process.ts';

interface ExtraSessionSlotInit extends ProcessInit {
  readonly names: ClientNames | undefined;
  readonly onEvent: (event: TraceEvent) => void;
}

/**
 * Holds a further session of user code that has several sessions at once; see `slotParty`. The slot has its own
 * connections and timers. It shares the links of its process, and is paused and crashed with that process.
 */
export class ExtraSessionSlot extends SimulatedProcess {
  readonly #init: ExtraSessionSlotInit;
  /** Undefined after a crash. */
  client: ZooKeeperClient | undefined = undefined;
  /** Replaces `client` for user code that brings its own client library. */
  proxy: ClientProxy | undefined = undefined;

  constructor(init: ExtraSessionSlotInit) {
    super(init);
    this.#init = init;
    this.names = init.names;
  }

  protected override get process(): ClientProcess | undefined {
    return this.client ?? this.proxy;
  }

  take(newHandle: (host: ClientHost) => ZooKeeperClient): ZooKeeperClient {
    this.context.network.up(this);
    this.client = newHandle(this.recorder);
    return this.client;
  }

  takeForSockets(): ClientProxy {
    this.context.network.up(this);
    this.proxy = new ClientProxy(this.recorder);
    return this.proxy;
  }

  get isOpen(): boolean {
    return this.client?.isOpen ?? this.proxy?.session !== undefined;
  }

  /** Runs `step` after the current step of the process, so that a crash in the middle of that step drops both. */
  run(step: () => void): void {
    this.scheduleStep(this.context.queue.now, step);
  }

  crash(powerLost: boolean): void {
    if (this.process === undefined) return;
    this.proxy = undefined;
    this.client = undefined;
    this.die(powerLost);
    this.record({ type: 'crashed', lost: 0, durableZxid: NO_TXNS, ...(powerLost && { hasLostPower: true }) });
  }

  protected override record(event: TraceEvent): void {
    super.record(event);
    this.#init.onEvent(event);
  }
}
