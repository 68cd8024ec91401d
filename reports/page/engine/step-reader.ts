/** Repeats a run, and reads each server's state right after each of the events that explain a failure. */
import { defined } from '../../../protocol/assert.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import type { DurableState } from '../../../protocol/storage/durable-state.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { type Moment, Recording } from '../../../sim/explain/recording.ts';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';
import { type SimulatedServer, simulated } from '../../../sim/world/process/simulated-server.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import { isServer, type Party } from '../../../sim/model/trace/party.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import { firstStatus, type ServerStatus, statusAfter } from '../../text/timeline/server-status.ts';

export interface StepState {
  readonly moment: Moment;
  readonly servers: readonly ServerAtStep[];
}

interface ServerAtStep {
  readonly party: Party;
  readonly name: string;
  readonly status: ServerStatus;
  readonly files: DurableState;
  /** The txns that it has proposed or received in its present role, and those that it has written and not flushed. */
  readonly memory: readonly Txn[];
  /** Undefined if the server is down. */
  readonly lastProcessedZxid: Zxid | undefined;
}

/**
 * Returns the servers' state after each link of a chain of causes, or undefined for a link that is not in the trace. A
 * sink reads the state during the run, because a simulation cannot pause between the trace events of one queue event.
 */
export function readSteps(
  { plan, seed }: PlannedRun,
  links: readonly ChainLink[],
): { readonly recording: Recording; readonly states: readonly (StepState | undefined)[] } {
  const recording = new Recording(plan, true);
  const watcher = new ServerWatcher();
  const states = new Map<ChainLink, StepState>();
  let index = -1;
  const onEvent = (_at: number, party: Party, event: TraceEvent): void => {
    index++;
    watcher.onEvent(party, event);
    for (const link of links) {
      if (link.proof.index !== index) continue;
      const servers = run.cluster.processes.servers.map((server) => watcher.read(simulated(server)));
      states.set(link, { moment: defined(recording.moments.at(-1), 'the event of a step'), servers });
    }
  };
  const run: JudgedRun = new JudgedRun(plan, seed, {
    sinks: [recording, { knowsSeats: true, onEvent }],
    checkers: false,
    details: recording,
  });
  run.runWhile(() => states.size < links.length);
  return { recording, states: links.map((link) => states.get(link)) };
}

/** After these events, a server no longer holds the proposals that it has not logged. */
const FORGETS: ReadonlySet<TraceEvent['type']> = new Set([
  'crashed',
  'exited',
  'state',
  'logTruncated',
  'snapshotInstalled',
]);

/** Tracks each server's role and received txns from the trace, because within a step the server is ahead of it. */
class ServerWatcher {
  readonly #statuses = new Map<Party, ServerStatus>();
  readonly #received = new Map<Party, Txn[]>();

  onEvent(party: Party, event: TraceEvent): void {
    if (!isServer(party)) return;
    this.#statuses.set(party, statusAfter(this.#statusOf(party), event));
    if (FORGETS.has(event.type)) this.#received.delete(party);
    const carrier = event.type === 'delivered' ? event.packet : event.type === 'proposed' ? event : undefined;
    if (carrier !== undefined && 'txn' in carrier)
      this.#received.getOrInsertComputed(party, () => []).push(carrier.txn);
  }

  read(server: SimulatedServer): ServerAtStep {
    const { party, name, disk } = server;
    const status = this.#statusOf(party);
    const { storage, lastProcessedZxid } = (status.role === 'DOWN' ? undefined : server.details) ?? {};
    const unflushed = storage?.log.filter(({ zxid }) => zxid > storage.flushedZxid) ?? [];
    const memory = [...(this.#received.get(party) ?? []), ...unflushed];
    return { party, name, status, files: disk.stateOnDisk(), memory, lastProcessedZxid };
  }

  #statusOf(party: Party): ServerStatus {
    return this.#statuses.get(party) ?? firstStatus(false);
  }
}
