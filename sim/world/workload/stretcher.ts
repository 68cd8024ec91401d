/** Carries out the fault `stretch` in one client. scenarios/series/README.md explains why it works this way. */
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { CodeAction } from '../../model/plan/client-plan.ts';
import type { FaultOf } from '../../model/plan/fault-plan.ts';
import { matcherOf } from '../../model/trace/subjects.ts';
import type { CodeEvent, EventOf } from '../../model/trace/trace-events.ts';

export type Stretch = FaultOf<'stretch'>;

export interface StretcherHost {
  readonly now: () => Micros;
  readonly emit: (event: CodeEvent) => void;
  /** Runs `step` as a step of the process, unless the process has crashed by then. */
  readonly schedule: (at: Micros, step: () => void) => void;
}

/** One stay of the process in a critical section. */
interface Stay {
  readonly section: string;
  readonly since: Micros;
  /** Set once a wait was stretched: what would show that the holder goes on with its work afterwards. */
  sign?: 'wait' | 'report' | 'none';
}

/** A pending timer that the user's code has set inside a section. */
interface Wait {
  readonly setAt: Micros;
  readonly dueAt: Micros;
}

/** Something that a stretch keeps back. `go` lets it happen. */
interface Hold {
  readonly stay: Stay;
  readonly fault: Stretch;
  readonly go: () => void;
}

/** Requests make a stay a little longer or shorter in each run, so its end is only known this exactly. */
const toleranceMs = (workMs: number): number => Math.min(25, workMs / 10);

/**
 * Makes the work in critical sections take longer. It either keeps back the timer for which the work waits, or blocks
 * the whole code right after it has entered. The other timers go on, so a watchdog or a heartbeat still works.
 */
export class Stretcher {
  readonly #host: StretcherHost;
  readonly #faults = new Set<Stretch>();
  readonly #waits = new Map<number, Wait>();
  #stays: Stay[] = [];
  #hold: Hold | undefined;

  constructor(host: StretcherHost) {
    this.#host = host;
  }

  /** Starts the fault, and returns the function that ends it. */
  begin(given: Stretch): () => void {
    const fault = { ...given };
    this.#faults.add(fault);
    return () => {
      this.#faults.delete(fault);
      if (this.#hold?.fault === fault) this.#releaseAt(this.#host.now(), this.#hold);
    };
  }

  /** Forgets the previous process. The faults still apply to the next one. */
  restart(): void {
    this.#waits.clear();
    this.#stays = [];
    this.#hold = undefined;
  }

  /** Has to be called just before an action of the code is performed. */
  onAction(action: CodeAction): void {
    if (action.do === 'emit') this.#onEvent(action.event);
    else if (action.do === 'cancelTimer') this.#waits.delete(action.timer);
    else if (action.do === 'setTimer' && action.isWork === true && this.#stays.length > 0) {
      const setAt = this.#host.now();
      this.#waits.set(action.timer, { setAt, dueAt: micros(setAt + fromMs(action.ms)) });
    }
  }

  /** Whether the code is blocked after this action. If so, `go` is called when it may continue. */
  blocksAfter(action: CodeAction, go: () => void): boolean {
    const stay = this.#stays.at(-1);
    if (action.do !== 'emit' || action.event.type !== 'entered' || stay === undefined) return false;
    const fault = this.#faultFor(stay);
    if (fault?.busyMs === undefined || this.#hold !== undefined) return false;
    stay.sign = 'none';
    this.#releaseAt(micros(this.#host.now() + fromMs(fault.busyMs)), this.#keep({ stay, fault, go }, true));
    return true;
  }

  /** Whether this timer, which is due now, is kept back. If so, `go` is called when it may fire. */
  keepsTimer(timer: number, go: () => void): boolean {
    const wait = this.#waits.get(timer);
    this.#waits.delete(timer);
    if (wait === undefined || this.#hold !== undefined) return false;
    this.#onSign('wait');
    const stay = this.#stays.find((one) => one.sign === undefined && this.#faultFor(one) !== undefined);
    const fault = stay && this.#faultFor(stay);
    if (stay === undefined || fault === undefined || fault.busyMs !== undefined) return false;
    if (!this.#isWork(wait, stay, fault)) return false;
    stay.sign = this.#signOf(stay, fault);
    this.#keep({ stay, fault, go }, stay.sign !== 'none');
    return true;
  }

  #faultFor({ section }: Stay): Stretch | undefined {
    return this.#faults.values().find((fault) => matcherOf(fault.section).test(section));
  }

  /** A timer is only a heartbeat if another one, which began no later, runs until the work usually ends, or less. */
  #isWork(wait: Wait, { since }: Stay, { workMs }: Stretch): boolean {
    if (wait.setAt < since) return false;
    const end = since + fromMs(workMs + toleranceMs(workMs));
    return !this.#waits.values().some(({ setAt, dueAt }) => setAt <= wait.setAt && dueAt <= end);
  }

  /** Work that has a further step may check its lock before that step. Other work has no excuse for staying. */
  #signOf({ since }: Stay, { workMs, endsWith }: Stretch): NonNullable<Stay['sign']> {
    const isLastWait = this.#host.now() >= since + fromMs(workMs - toleranceMs(workMs));
    if (!isLastWait || endsWith === 'request') return 'wait';
    return endsWith === 'report' ? 'report' : 'none';
  }

  #onEvent(event: Extract<CodeAction, { do: 'emit' }>['event']): void {
    if (event.type === 'entered') this.#stays.push({ section: event.section, since: this.#host.now() });
    else if (event.type === 'reported' || event.type === 'tokenUsed') this.#onSign('report');
    else if (event.type === 'left') this.#onLeft(event.section);
  }

  #onLeft(section: string): void {
    const stay = this.#stays.findLast((one) => one.section === section);
    this.#stays = this.#stays.filter((one) => one !== stay);
    if (this.#stays.length === 0) this.#waits.clear();
    if (this.#hold !== undefined && this.#hold.stay === stay) this.#releaseAt(this.#host.now(), this.#hold);
  }

  #onSign(sign: Stay['sign']): void {
    if (this.#hold !== undefined) return;
    for (const stay of this.#stays.filter((one) => one.sign === sign)) {
      stay.sign = 'none';
      this.#tell(stay, 'goesOn');
    }
  }

  #keep(hold: Hold, isExcused: boolean): Hold {
    this.#hold = hold;
    this.#tell(hold.stay, 'begins', isExcused);
    return hold;
  }

  #releaseAt(at: Micros, hold: Hold): void {
    this.#host.schedule(at, () => {
      if (this.#hold !== hold) return;
      this.#hold = undefined;
      this.#tell(hold.stay, 'ends');
      hold.go();
    });
  }

  #tell({ section }: Stay, stage: EventOf<'stretched'>['stage'], isExcused = false): void {
    this.#host.emit({ type: 'stretched', section, stage, ...(isExcused && { isExcused }) });
  }
}
