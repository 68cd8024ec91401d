import { unreachable } from '../../../protocol/assert.ts';
import type { ClientEvent } from '../../../protocol/client-events.ts';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts';
import { type Distribution, sample } from '../../kernel/distributions.ts';
import type { Random } from '../../kernel/random.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { Activity, ClientPlan } from '../../model/plan/client-plan.ts';
import type { EventOf } from '../../model/trace/trace-events.ts';
import {
  type ActivityHost,
  backToBack,
  every,
  EverySession,
  once,
  type RunningActivity,
} from './activities.ts';
import { compileRequest } from './requests.ts';

/** The process that a workload runs in. */
export interface WorkloadHost {
  readonly now: Micros;
  /**
   * Runs `step` at the time `at` as a step of the process. If the process is paused, the step waits until it
   * resumes. Steps of the same time run in the order in which they were scheduled.
   */
  schedule(at: Micros, step: () => void): void;
}

interface WorkloadInit {
  readonly plan: ClientPlan;
  readonly client: ZooKeeperClient;
  readonly host: WorkloadHost;
  readonly random: Random;
  readonly hasGetEphemerals: boolean;
}

interface ScheduledActivity {
  readonly startAt: Micros;
  readonly everySession: boolean;
  readonly running: RunningActivity;
}

/** The application that uses one client. Its activities run independently of each other. */
export class Workload implements ActivityHost {
  readonly #init: WorkloadInit;
  #client: ZooKeeperClient;
  #activities: readonly ScheduledActivity[] = [];
  /** The activities that begin when the client gets its first session, in the order of the plan. */
  readonly #held = new Set<ScheduledActivity>();
  /** The activities that wait for an answer, by the number of the operation. */
  readonly #waiting = new Map<number, RunningActivity>();
  /** The activities that do not repeat, by the request that each of them sends. */
  readonly singleSteps = new Map<RequestBody, Activity>();
  isStopped = false;

  constructor(init: WorkloadInit) {
    this.#init = init;
    this.#client = init.client;
  }

  /** Schedules the start of the client and of all activities. No activity begins before the client has started. */
  start(): void {
    const clientStartsAt = micros(Math.max(this.now, fromMs(this.#init.plan.startMs)));
    this.schedule(clientStartsAt, () => this.#client.start());
    const streamOf = streamNames(this.#init.plan.name);
    this.#activities = this.#init.plan.activities.map((activity) => {
      const waits = activity.waitsForSession === true;
      const scheduled = {
        startAt: waits ? clientStartsAt : micros(Math.max(clientStartsAt, fromMs(activity.startMs))),
        everySession: activity.everySession === true,
        running: this.#running(activity, streamOf(activity)),
      };
      // Steps that are due at the start keep their order, so `get /a` can't overtake a waiting `create /a` above it.
      if (waits || (this.#held.size > 0 && scheduled.startAt === clientStartsAt)) this.#held.add(scheduled);
      return scheduled;
    });
    for (const { startAt, running } of this.#released) this.schedule(startAt, () => running.begin());
  }

  get #released(): readonly ScheduledActivity[] {
    return this.#activities.filter((activity) => !this.#held.has(activity));
  }

  /**
   * Restarts the workload after a crash, which has dropped its scheduled steps. Activities that had begun continue, and
   * the others begin at their time. Requests that were in flight get no answer and are not repeated.
   */
  restart(client: ZooKeeperClient): void {
    const { now } = this;
    this.#client = client;
    this.#waiting.clear();
    this.schedule(micros(Math.max(now, fromMs(this.#init.plan.startMs))), () => client.start());
    for (const { startAt, running } of this.#released) {
      if (startAt > now) this.schedule(startAt, () => running.begin());
      else this.schedule(now, () => running.resume());
    }
  }

  /** Activities continue with the new session. */
  openSession(client: ZooKeeperClient): void {
    this.#client = client;
    this.schedule(this.now, () => client.start());
    for (const { startAt, running, everySession } of this.#released)
      if (everySession && startAt <= this.now) this.schedule(this.now, () => running.resume());
  }

  /** Sends no more requests. The answers to earlier ones still arrive. */
  stop(): void {
    this.isStopped = true;
  }

  onEvent(event: ClientEvent): void {
    if (event.type === 'answered') this.#onAnswered(event);
    else if (event.type === 'keeperState' && ['SyncConnected', 'ConnectedReadOnly'].includes(event.state))
      this.#onConnected();
    else if (event.type === 'watchEvent' && ['NodeDeleted', 'NodeDataChanged'].includes(event.eventType))
      this.#tellEverySession((activity) => activity.onWatchEvent?.(event));
  }

  #onConnected(): void {
    this.#tellEverySession((activity) => activity.onConnected?.());
    if (this.#held.size === 0) return;
    this.schedule(this.now, () => {
      for (const { running } of this.#held) running.begin();
      this.#held.clear();
    });
  }

  #tellEverySession(tell: (activity: RunningActivity) => void): void {
    for (const { everySession, running } of this.#activities)
      if (everySession) this.schedule(this.now, () => tell(running));
  }

  #onAnswered(event: EventOf<'answered'>): void {
    const activity = this.#waiting.get(event.op);
    if (activity === undefined) return;
    this.#waiting.delete(event.op);
    this.schedule(this.now, () => activity.onAnswered?.(event));
  }

  #running(activity: Activity, streamName: string): RunningActivity {
    const { repeat } = activity;
    const request = compileRequest(activity.operation, this.#init.plan.name);
    switch (repeat.kind) {
      case 'once': {
        const body = request(1);
        this.singleSteps.set(body, activity);
        return activity.everySession === true ? new EverySession(this, body) : once(this, body);
      }
      case 'every':
        return every(this, request, repeat, this.#intervals(repeat.interval, streamName));
      case 'backToBack':
        return backToBack(this, request, repeat, repeat.inFlight);
      default:
        return unreachable(repeat, 'Workload');
    }
  }

  #intervals(interval: Distribution, streamName: string): () => Micros {
    if (interval.kind === 'constant') return () => sample(interval, 0, 0);
    const stream = this.#init.random.stream(streamName);
    return () => sample(interval, stream.unit(), stream.unit());
  }

  // ------------------------------------------------------------------------------------------------ for activities

  get now(): Micros {
    return this.#init.host.now;
  }

  get isOpen(): boolean {
    return this.#client.isOpen;
  }

  get hasGetEphemerals(): boolean {
    return this.#init.hasGetEphemerals;
  }

  submit(body: RequestBody, activity?: RunningActivity): number {
    const op = this.#client.submit(body);
    if (activity !== undefined) this.#waiting.set(op, activity);
    return op;
  }

  schedule(at: Micros, step: () => void): void {
    this.#init.host.schedule(at, () => {
      if (!this.isStopped) step();
    });
  }
}

/**
 * Names the random stream of an activity after what it does and not after its position, so that adding or
 * removing an activity does not change the draws of the others. If several activities of a client do the same,
 * the names of the later ones end with `#2`, `#3` …
 */
function streamNames(client: string): (activity: Activity) => string {
  const uses = new Map<string, number>();
  return ({ operation }) => {
    const action = 'path' in operation ? `${operation.op} ${operation.path}` : operation.op;
    const nth = (uses.get(action) ?? 0) + 1;
    uses.set(action, nth);
    return `client/${client}/${action}${nth === 1 ? '' : `#${nth}`}`;
  };
}
