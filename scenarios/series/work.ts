/**
 * Records what the user's code does in a run. Zabsim uses the record to choose what to break on purpose when it
 * verifies that a test can fail, and to notice later runs that do less work than the first.
 */
import { isRead, type RequestBody } from '../../protocol/client-packets.ts';
import { isEphemeral, isSequential } from '../../protocol/create-mode.ts';
import type { Micros } from '../../sim/kernel/time.ts';
import { isOfTracker } from '../../sim/model/plan/java-clients.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { clientIndex, isClient, type Party } from '../../sim/model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../sim/model/trace/trace-events.ts';

/**
 * Something that the user's code was seen to use. `creates` are those of persistent znodes, `updates` are `setData` and
 * `delete`, and `lookups` ask which znodes exist. `rivals` means that several clients send requests, and `timeouts` are
 * the deadlines of `alwaysWithin`. `uniqueness` stands for `once`, and `progress` for `testsProgress`.
 */
export type Reliance =
  | 'rivals'
  | 'watches'
  | 'reads'
  | 'lookups'
  | 'creates'
  | 'sequences'
  | 'ephemerals'
  | 'updates'
  | 'uniqueness'
  | 'deadlines'
  | 'timeouts'
  | 'progress';

const EVENTS: ReadonlySet<TraceEventType> = new Set([
  ...(['invoked', 'watchEvent', 'entered', 'tokenUsed', 'reported', 'expected', 'stated'] as const),
]);

/** The most kinds of step to remember, in case the user's code keeps inventing names. */
const MAX_STEPS = 100;

/** Watches the clients that run the user's code. */
export class Work implements TraceSink {
  /** The kinds of steps that have an effect, such as `create /jobs/*`, in the order of their first occurrence. */
  readonly steps = new Set<string>();
  /** How many such steps the user's code has made. */
  amount = 0;
  readonly #plan: RunPlan;
  readonly #reliance = new Set<Reliance>();
  readonly #senders = new Set<number>();

  constructor(plan: RunPlan) {
    this.#plan = plan;
  }

  get reliance(): readonly Reliance[] {
    return [...this.#reliance, ...(this.#senders.size > 1 ? ['rivals' as const] : [])].sort();
  }

  reads(type: TraceEventType): boolean {
    return EVENTS.has(type);
  }

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    const client = isClient(party) ? this.#plan.clients[clientIndex(party)] : undefined;
    if ((client?.code ?? client?.java) === undefined) return;
    if (event.type === 'reported' && event.isOnce === true) this.#reliance.add('uniqueness');
    if (event.type === 'invoked') this.#onRequest(party, event.body);
    else if (event.type === 'watchEvent') this.#reliance.add('watches');
    else if (event.type === 'expected') this.#reliance.add(event.isFirm ? 'timeouts' : 'deadlines');
    else if (event.type === 'stated' && event.word === 'testsProgress') this.#reliance.add('progress');
    else if (event.type === 'entered') this.#onStep('entering a section');
    else if (event.type === 'tokenUsed') this.#onStep('using a token');
    else if (event.type === 'reported') this.#onStep(`the report \`${withoutNumbers(event.name)}\``);
  }

  #onRequest(party: Party, body: RequestBody): void {
    if (body.op === 'multi' || body.op === 'multiRead')
      return body.ops.forEach((op) => this.#onRequest(party, op));
    if (!('path' in body) || isOfTracker(this.#plan, party, body.path)) return;
    this.#senders.add(clientIndex(party));
    if (isRead(body) && body.op !== 'exists') this.#reliance.add('reads');
    if (body.op === 'exists' || body.op.startsWith('getChildren')) this.#reliance.add('lookups');
    if ('flags' in body) {
      if (isSequential(body.flags)) this.#reliance.add('sequences');
      this.#reliance.add(isEphemeral(body.flags) ? 'ephemerals' : 'creates');
      this.#onStep(`create ${patternOf(body.path)}`);
    } else if (body.op === 'setData' || body.op === 'delete') {
      this.#reliance.add('updates');
      this.#onStep(`${body.op} ${patternOf(body.path)}`);
    }
  }

  #onStep(step: string): void {
    this.amount++;
    if (this.steps.size < MAX_STEPS) this.steps.add(step);
  }
}

const withoutNumbers = (name: string): string => name.replaceAll(/\w*\d[\w-]*/g, '*');

/** Names below the top often differ from run to run, so `/jobs/a7f-12` becomes `/jobs/*`. */
const patternOf = (path: string): string => withoutNumbers(path.replaceAll(/(?<=.)\/[^/]*/g, '/*'));
