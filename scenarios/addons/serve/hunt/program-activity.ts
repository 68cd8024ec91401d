import { isEphemeral } from '../../../../protocol/create-mode.ts';
import { type Micros, toMs } from '../../../../sim/kernel/time.ts';
import type { Target } from '../../../../sim/model/catalogues/targets.ts';
import type { When } from '../../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { clientIndex, type Party } from '../../../../sim/model/trace/party.ts';
import type { TraceEvent, TraceSink } from '../../../../sim/model/trace/trace-events.ts';

/** A request at which a later round can inject a fault, and the client that has sent the request. */
export interface RequestTrigger {
  readonly when: When;
  readonly client: Target;
  readonly op: string;
}

/** Such a name is probably one of many, with a sequence number or a random id. */
const NAME_WITH_DIGIT = /\/[^/\d]*\d[^/]*/g;

/** What the program did in the baseline round. Faults are aimed at this activity, because a round takes real time. */
export class ProgramActivity implements TraceSink {
  /** The clients that had a session, in the order in which they first connected. */
  readonly clients = new Map<Party, Target>();
  /** The requests of each kind, oldest first. A kind is an operation on paths that differ only in their numbers. */
  readonly requests = new Map<string, RequestTrigger[]>();
  /** A trigger for each time that the program entered a section. */
  readonly entries: When[] = [];
  hasEphemerals = false;
  /** The virtual times of the first session and of the end of the program. */
  fromMs = 0;
  untilMs = 0;
  /** The longest session timeout that the servers granted. */
  sessionMs = 0;
  #shortestSessionMs: number | undefined = undefined;
  readonly #plan: RunPlan;
  readonly #counts = new Map<string, number>();
  #isOver = false;

  constructor(plan: RunPlan) {
    this.#plan = plan;
  }

  /** The shortest session timeout that the servers granted, or else the shortest that they would grant. */
  get shortestSessionMs(): number {
    return this.#shortestSessionMs ?? this.#plan.ensemble.minSessionTimeout;
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (this.#isOver) return;
    this.#isOver = event.type === 'settlingBegan';
    this.untilMs = toMs(at);
    const client = this.clients.get(party);
    if (event.type === 'keeperState' && event.state === 'SyncConnected') this.#onSession(party);
    else if ('txn' in event && event.txn.body.type === 'createSession')
      this.#onTimeout(event.txn.body.timeOut);
    else if (event.type === 'invoked' && client !== undefined) {
      const { op } = event.body;
      this.hasEphemerals ||= 'flags' in event.body && isEphemeral(event.body.flags);
      const when = this.#next({ event: event.type, fields: { body: op }, on: client });
      const shape = 'path' in event.body ? event.body.path.replace(NAME_WITH_DIGIT, '/*') : '';
      this.requests.getOrInsertComputed(`${op} ${shape}`, () => []).push({ when, client, op });
    } else if (event.type === 'entered')
      this.entries.push(this.#next({ event: event.type, fields: {}, on: undefined }));
  }

  #onTimeout(ms: number): void {
    this.sessionMs = Math.max(this.sessionMs, ms);
    this.#shortestSessionMs = Math.min(this.#shortestSessionMs ?? ms, ms);
  }

  #onSession(party: Party): void {
    const client = this.#plan.clients[clientIndex(party)];
    if (client?.external !== true) return;
    if (this.clients.size === 0) this.fromMs = this.untilMs;
    this.clients.set(party, { kind: 'client', name: client.name });
  }

  /** Counts an event of this pattern, and returns the trigger that waits for the same occurrence in another round. */
  #next(pattern: Pick<When, 'event' | 'fields' | 'on'>): When {
    const key = JSON.stringify(pattern);
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return { ...pattern, count, afterMs: 0 };
  }
}
