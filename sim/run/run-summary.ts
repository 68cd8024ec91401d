import { kindOf } from '../model/catalogues/operations.ts';
import { errorName } from '../../protocol/errors.ts';
import { shownState } from '../../protocol/quorum-peer-view.ts';
import { formatZxid, NO_TXNS } from '../../protocol/zxid.ts';
import { toMs, type Micros } from '../kernel/time.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import type { Server } from '../world/process/server.ts';
import { partyNames } from '../model/plan/party-names.ts';
import { clientIndex, isClient, partySid, type Party, type PartyNames } from '../model/trace/party.ts';
import type { EventOf, TraceEvent, TraceEventType } from '../model/trace/trace-events.ts';
import { errorOfAnswer, outcomeOfAnswer } from '../model/trace/answers.ts';
import { ClientLoad, LOAD_EVENTS } from '../judge/metrics/load/client-load.ts';
import type { FaultResult, RunResult } from '../model/trace/result.ts';
import type { ServerResult } from '../model/trace/server-findings.ts';
import { type EventHandlers, SelectiveReader } from '../judge/checkers/trace-reader.ts';

type FaultEvent = EventOf<'fault' | 'faultEnded'>;

/** Collects the operations and the load of the clients, the leaders and the faults, for the result of the run. */
export class RunSummary extends SelectiveReader {
  readonly handlers: EventHandlers = {
    invoked: (party, event, at) => this.#onOperation(at, party, event),
    answered: (party, event, at) => this.#onOperation(at, party, event),
    // A write that succeeds only after healing has not tested the scenario.
    settlingBegan: () => this.#firstWrites.clear(),
    serving: () => void (this.#hasServed = true),
    started: (party) => void this.#running.add(party),
    exited: (party) => void this.#running.delete(party),
    crashed: (party, _event, at) => this.#onCrashed(at, party),
    established: (party, { epoch, standalone }, at) => {
      if (!standalone) this.leaders.push({ epoch, sid: partySid(party), atMs: toMs(at) });
    },
    fault: (_party, event, at) => this.#onFault(at, event),
    faultEnded: (_party, event, at) => this.#onFaultEnded(at, event),
  };

  readonly leaders: RunResult['leaders'][number][] = [];
  readonly faults: FaultResult[] = [];
  readonly #clients: number;
  readonly #nameOf: PartyNames;
  /** The indexes in `faults` of the faults that have not ended, by their text and targets. */
  readonly #open = new Map<string, number[]>();
  readonly #running = new Set<Party>();
  /** An operation is `unknown` until its answer says more, so one that never gets an answer is counted too. */
  readonly operations = { ok: 0, failed: 0, unknown: 0 };
  readonly writes = { invoked: 0, succeededMs: undefined as number | undefined };
  /** The writes that may be the first to succeed, by their clients and numbers. */
  readonly #firstWrites = new Set<string>();
  readonly errors: Record<string, number> = {};
  failedBeforeService = 0;
  #hasServed = false;
  readonly load: ClientLoad;

  constructor(plan: RunPlan) {
    super();
    this.#clients = plan.clients.length;
    this.#nameOf = partyNames(plan);
    this.load = new ClientLoad(plan.clients);
  }

  override reads(type: TraceEventType): boolean {
    return LOAD_EVENTS.some((one) => one === type) || super.reads(type);
  }

  override onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (isClient(party)) this.load.onEvent(at, clientIndex(party), event);
    super.onEvent(at, party, event);
  }

  #onOperation(at: Micros, party: Party, event: EventOf<'invoked' | 'answered'>): void {
    if (!isClient(party) || clientIndex(party) >= this.#clients) return;
    if (this.writes.succeededMs === undefined) this.#lookForWrite(at, party, event);
    if (event.type === 'answered') this.#onAnswered(event);
    else this.operations.unknown++;
  }

  #lookForWrite(at: Micros, party: Party, event: EventOf<'invoked' | 'answered'>): void {
    const key = `${party} ${event.op}`;
    if (event.type === 'answered') {
      if (this.#firstWrites.delete(key) && outcomeOfAnswer(event) === 'ok')
        this.writes.succeededMs = toMs(at);
    } else if (kindOf(event.body) === 'writes') {
      this.#firstWrites.add(key);
      this.writes.invoked++;
    }
  }

  #onAnswered(event: EventOf<'answered'>): void {
    const outcome = outcomeOfAnswer(event);
    this.operations.unknown--;
    this.operations[outcome]++;
    if (outcome === 'ok') return;
    const name = errorName(errorOfAnswer(event));
    this.errors[name] = (this.errors[name] ?? 0) + 1;
    if (!this.#hasServed) this.failedBeforeService++;
  }

  #onFault(at: Micros, { text, kind, cause, struck }: FaultEvent): void {
    this.#open.getOrInsertComputed(keyOf(text, struck), () => []).push(this.faults.length);
    const running = kind === 'restart' ? struck.filter((party) => this.#running.has(party)) : [];
    this.faults.push({
      text,
      kind,
      cause,
      atMs: toMs(at),
      struck: struck.map(this.#nameOf),
      ...(running.length > 0 && { leftRunning: running.map(this.#nameOf) }),
    });
  }

  /** A restart stops its targets at once, before any other fault comes. */
  #onCrashed(at: Micros, party: Party): void {
    this.#running.delete(party);
    const last = this.faults.at(-1);
    if (last?.leftRunning === undefined || last.atMs !== toMs(at)) return;
    const name = this.#nameOf(party);
    const { leftRunning, stopped = [], ...fault } = last;
    if (!leftRunning.includes(name)) return;
    const left = leftRunning.filter((other) => other !== name);
    this.faults[this.faults.length - 1] = {
      ...fault,
      stopped: [...stopped, name],
      ...(left.length > 0 && { leftRunning: left }),
    };
  }

  /** If two equal faults are active, the older one counts as ended. */
  #onFaultEnded(at: Micros, { text, struck }: FaultEvent): void {
    const index = this.#open.get(keyOf(text, struck))?.shift();
    const fault = index === undefined ? undefined : this.faults[index];
    if (index !== undefined && fault !== undefined) this.faults[index] = { ...fault, endedAtMs: toMs(at) };
  }
}

const keyOf = (text: string, struck: readonly Party[]): string => `${text} → ${struck.join()}`;

export function serverResult({ sid, name, peer }: Server): ServerResult {
  const view = peer?.view;
  return {
    sid,
    name,
    state: view === undefined ? 'DOWN' : shownState(view),
    zabState: view?.zabState ?? 'DOWN',
    lastZxid: formatZxid(view?.lastProcessedZxid ?? NO_TXNS),
    digest: view === undefined ? '' : view.digest.toString(16).padStart(16, '0'),
  };
}
