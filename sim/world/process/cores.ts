/**
 * The cores of a server's machine, for which its threads queue.
 *
 * Time is cut into slices of 1 ms. In one slice a thread can do 1 ms of work, and all threads together as many ms as
 * there are cores. A job that fits into the present slice is done at once. So an idle core costs no event, and the time
 * of a lone request is only that of `processes.stage`. Other jobs wait, and each next slice is shared equally among the
 * threads that have some, as Linux does.
 *
 * A job runs only when all its cost is paid, and the jobs of one lane of a thread keep their order. A thread with
 * little work thus waits at most for the next slice, however much the others have.
 *
 * Example with one core: a thread gets 100 requests of 30 µs at once. It does 33 at once, 33 in each of the next two
 * slices, and one in the third. A ping that another thread gets meanwhile is done in the next slice.
 */
import { Queue } from '../../../protocol/queue.ts';
import type { EventQueue, Scheduled, WorkSite } from '../../kernel/event-queue.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { CpuPlan } from '../../model/plan/environment-plan.ts';
import { CpuMeter } from './cpu-meter.ts';

const SLICE = fromMs(1);
/** Less time than this, in µs, is an error of rounding. */
const NOTHING = 1e-6;

/** The cost of a job that only has to wait for its thread. */
export const FREE = (): number => 0;

/** A piece of work for one thread. It remembers when it came up, so that reports can say how long it has waited. */
export interface Job {
  /** The CPU time in µs at the speed 1. It is computed when the job begins: a read of a closed socket is free. */
  readonly cost: () => number;
  readonly run: () => void;
  readonly since: Micros;
  /** The entry of the event queue that has made the job. */
  readonly parent: Scheduled | undefined;
}

/** When threads fall asleep. Threads that share one `Sleep` pay for a single wake-up when work passes between them. */
export class Sleep {
  /** A job that comes after this time also pays for waking its thread. */
  from = -1;
  /** How many of the threads can work at the same time. */
  readonly width: number;

  constructor(width = 1) {
    this.width = width;
  }
}

/** A thread of the server. It never uses more than one core. */
export class Thread {
  readonly sleep: Sleep;
  /** The work that it has begun and not finished, in µs at the speed 1. `next` runs when that is done. */
  owed = 0;
  next: Job | undefined = undefined;
  /** Whether it waits for the next slice. */
  isWaiting = false;
  /** The last slice in which it has worked, and for how long. */
  slice = -1;
  spent = 0;
  readonly #lanes = new Map<number, Queue<Job>>();
  readonly #turns = new Queue<number>();

  constructor(sleep = new Sleep()) {
    this.sleep = sleep;
  }

  /** Lanes take turns, as the connections of a selector do. */
  add(lane: number, job: Job): void {
    const jobs = this.#lanes.get(lane);
    if (jobs !== undefined) return jobs.push(job);
    this.#lanes.set(lane, Queue.of(job));
    this.#turns.push(lane);
  }

  take(): Job | undefined {
    const lane = this.#turns.shift();
    if (lane === undefined) return undefined;
    const jobs = this.#lanes.get(lane);
    const job = jobs?.shift();
    if (jobs?.size === 0) this.#lanes.delete(lane);
    else this.#turns.push(lane);
    return job;
  }
}

export class Cores {
  readonly meter = new CpuMeter();
  speed: number;
  /** Whether jobs take no time. Snapshots still do. */
  isUnlimited = false;
  readonly #count: number;
  readonly #queue: EventQueue;
  readonly #site: WorkSite;
  #waiting: Thread[] = [];
  #nextSlice: Scheduled | undefined = undefined;
  #isPaused = false;
  #slice = -1;
  /** The time that the cores have left in the present slice. */
  #left = 0;
  /** Until when a snapshot has a core. */
  #occupiedUntil = micros(0);

  constructor({ cores, speed }: CpuPlan, queue: EventQueue, site: WorkSite) {
    this.#count = cores;
    this.speed = speed;
    this.#queue = queue;
    this.#site = site;
  }

  /** Runs the job once the thread has done its earlier ones and has paid for this one. That may be at once. */
  run(thread: Thread, cost: () => number, run: () => void, lane = 0): void {
    const { now: since, current: parent } = this.#queue;
    if (thread.isWaiting) return thread.add(lane, { cost, run, since, parent });
    thread.owed = cost() + this.#costOfWaking(thread);
    if (this.#pay(thread, Infinity)) return run();
    thread.next = { cost, run, since, parent };
    this.#wait(thread);
  }

  /** Creates a job that has to wait for something else before `start` gives it to a thread. */
  postpone(cost: () => number, run: () => void): Job {
    return { cost, run, since: this.#queue.now, parent: this.#queue.current };
  }

  /** Like `run`, for a job from `postpone`. */
  start(thread: Thread, job: Job): void {
    if (thread.isWaiting) return thread.add(0, job);
    thread.owed = job.cost() + this.#costOfWaking(thread);
    if (this.#pay(thread, Infinity)) return this.#runLate(job);
    thread.next = job;
    this.#wait(thread);
  }

  /** Charges `thread` for work it has already done. Its next job waits until that CPU time has elapsed. */
  bill(thread: Thread, cost: number): void {
    thread.owed += cost + (thread.isWaiting ? 0 : this.#costOfWaking(thread));
    if (!thread.isWaiting && !this.#pay(thread, Infinity)) this.#wait(thread);
  }

  /** Gives a core to a snapshot that takes `ms` at the speed 1. Returns how long it takes here. */
  occupy(ms: number): number {
    const { now } = this.#queue;
    const share = Math.min(1, this.#count);
    const took = ms / this.speed / share;
    this.#occupiedUntil = micros(Math.max(this.#occupiedUntil, now + fromMs(took)));
    this.meter.onOccupied(now, fromMs(took), share);
    return took;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    if (this.#waiting.length > 0) this.#awaitSlice();
  }

  /** The process has died. Its jobs run for free, so that each can let go of its packet. */
  clear(): void {
    if (this.#nextSlice !== undefined) this.#queue.cancel(this.#nextSlice);
    this.#nextSlice = undefined;
    this.#isPaused = false;
    this.#occupiedUntil = micros(0);
    for (const thread of this.#waiting.splice(0)) {
      for (let job = thread.next ?? thread.take(); job !== undefined; job = thread.take()) job.run();
      Object.assign(thread, { owed: 0, next: undefined, isWaiting: false });
    }
  }

  #costOfWaking({ sleep }: Thread): number {
    const { now } = this.#queue;
    return sleep.from < now ? this.meter.count(now, 'wake') : 0;
  }

  /** Spends up to `most` µs of the present slice on what the thread owes. Returns whether that was enough. */
  #pay(thread: Thread, most: number): boolean {
    this.#enterSlice(thread);
    // Once Zabsim speeds an overloaded ensemble up, so that it can recover, work takes no time.
    const needed = this.#queue.isHurried || this.isUnlimited ? 0 : thread.owed / this.speed;
    const time = Math.min(needed, most, this.#left, SLICE - thread.spent);
    thread.spent += time;
    const { sleep } = thread;
    sleep.from = Math.max(sleep.from, this.#queue.now) + time / sleep.width;
    this.#left -= time;
    this.meter.at(this.#queue.now).used += time;
    thread.owed = needed - time < NOTHING ? 0 : thread.owed - time * this.speed;
    return thread.owed === 0;
  }

  #enterSlice(thread: Thread): void {
    const { now } = this.#queue;
    const slice = Math.floor(now / SLICE);
    if (thread.slice !== slice) thread.spent = 0;
    thread.slice = slice;
    if (this.#slice === slice) return;
    this.#slice = slice;
    const occupied = now < this.#occupiedUntil ? Math.min(1, this.#count / 2) : 0;
    this.#left = (this.#count - occupied) * SLICE;
  }

  #wait(thread: Thread): void {
    thread.isWaiting = true;
    this.#waiting.push(thread);
    this.#awaitSlice();
  }

  #awaitSlice(): void {
    if (this.#nextSlice !== undefined || this.#isPaused) return;
    const at = micros((Math.floor(this.#queue.now / SLICE) + 1) * SLICE);
    this.#nextSlice = this.#queue.scheduleWork('thread', this.#site, at, this.#share);
    this.#nextSlice.purpose = 'cores';
  }

  /** Divides the next millisecond equally among the waiting threads. Time that one does not need goes to the rest. */
  readonly #share = (): void => {
    this.#nextSlice = undefined;
    this.meter.at(this.#queue.now).waited += SLICE;
    let able = [...this.#waiting];
    for (const thread of able) this.#enterSlice(thread);
    while (able.length > 0 && this.#left > NOTHING && !this.#isPaused) {
      const share = this.#left / able.length;
      for (const thread of able) this.#work(thread, share);
      able = this.#waiting.filter(({ spent, slice }) => slice !== this.#slice || SLICE - spent > NOTHING);
    }
    if (this.#waiting.length > 0) this.#awaitSlice();
  };

  /** Runs the jobs of a waiting thread for up to `time` µs. A job may pause or end the process. */
  #work(thread: Thread, time: number): void {
    const end = thread.spent + time;
    while (thread.isWaiting && !this.#isPaused && this.#pay(thread, Math.max(0, end - thread.spent))) {
      const job = thread.next;
      thread.next = undefined;
      if (job !== undefined) this.#runLate(job);
      else this.#begin(thread);
    }
  }

  #begin(thread: Thread): void {
    thread.next = thread.take();
    if (thread.next !== undefined) return void (thread.owed = thread.next.cost());
    thread.isWaiting = false;
    this.#waiting = this.#waiting.filter((other) => other !== thread);
  }

  #runLate({ run, since, parent }: Job): void {
    const period = this.meter.at(this.#queue.now);
    period.longestWait = Math.max(period.longestWait, this.#queue.now - since);
    this.#queue.continueAfter(parent);
    run();
  }
}
