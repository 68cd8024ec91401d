/** Judges the expectations about requests: how they have ended, and how long that took. */
import { counted, duration, grouped, latencyText } from '../../kernel/numbers.ts';
import { clockTime, fromMs, toMs } from '../../kernel/time.ts';
import { kindOf } from '../../metrics/load/reply-times.ts';
import type { Window } from '../../plan/text/expectations.ts';
import { hasReply, isResult, outcomeOfAnswer } from '../../trace/answers.ts';
import { type Decision, failed, held, notTested } from '../../trace/outcome.ts';
import { beyondScenario, EventCounter, isInWindow } from './event-counter.ts';
import type { ExpectationOf, Judge } from './judge.ts';
import { canEndWith, needsSetUp, setsUp } from './possible-errors.ts';
import type { EndedRequest, RunObserver } from './run-observer.ts';

const isReplied = ({ answer }: EndedRequest): boolean => answer !== undefined && hasReply(answer);
const isHealed = (request: EndedRequest): boolean => request.atEnd === 'stuck' && isReplied(request);

/** A request without any answer has an unknown outcome, unless the run has only ended too early for it. */
export function hasResult(result: string, { answer, atEnd }: EndedRequest): boolean {
  if (answer !== undefined) return isResult(result, answer);
  return result === 'unknown' && atEnd !== 'onItsWay';
}

/** What waits at the end of the scenario belongs to its last moment, so a window that ends with it has that too. */
const momentOf = ({ atMs, answer, atEnd }: EndedRequest): number =>
  answer === undefined && atEnd !== undefined ? toMs(fromMs(atMs) - 1) : atMs;

/** Whether a fault has come in the window, but only after the last request, so that no request has met any. */
function missedFaults(window: Window, lastMs: number, { firstFaultMs }: RunObserver): boolean {
  if (lastMs >= firstFaultMs) return false;
  return isInWindow(window, firstFaultMs);
}

export const judgeAnswers: Judge<'answers'> = (expectation, run) => {
  const { ops, result, client } = expectation;
  const counter = new EventCounter(expectation, run);
  const candidates = new Candidates(expectation, run);
  run.onRequest(client, (request) => {
    if (!ops.includes(request.body.op)) return;
    if (hasResult(result, request)) counter.add(momentOf(request), isHealed(request));
    if (request.invokedMs >= expectation.untilMs) return;
    if (request.atMs >= expectation.fromMs) candidates.add(request);
  });
  return () => counter.decide(candidates.chance(counter.count));
};

/** The requests that were under way in the window of an expectation, and so might have got its answer. */
class Candidates {
  readonly #wanted: ExpectationOf<'answers'>;
  readonly #run: RunObserver;
  #all = 0;
  #unknown = 0;
  #healed = 0;
  #lastMs = 0;
  #isPossible = false;
  #isSetUp: boolean;

  constructor(wanted: ExpectationOf<'answers'>, run: RunObserver) {
    this.#wanted = wanted;
    this.#run = run;
    this.#isSetUp = !needsSetUp(wanted.result);
    if (!this.#isSetUp)
      run.onClient('invoked', undefined, ({ body }) => (this.#isSetUp ||= setsUp(wanted.result, body)));
  }

  add(request: EndedRequest): void {
    this.#all++;
    this.#lastMs = request.atMs;
    this.#isPossible ||= canEndWith(this.#wanted.result, request.body);
    if (hasResult('unknown', request)) this.#unknown++;
    if (isHealed(request)) this.#healed++;
  }

  /** Whether more than these `answers` could have come. */
  chance(answers: number): Decision {
    const { result, max } = this.#wanted;
    const count = this.#all;
    if (count === 0) return notTested('no such operation was under way');
    if (count <= max) return notTested(`the clients made only ${counted(count, 'such operation')}`);
    if (!this.#isPossible) return notTested(`none of these operations can end with ${result}`);
    if (!this.#isSetUp) return notTested(`no client has made a znode that can cause ${result}`);
    if (result === 'unknown') return this.#chanceOfUnknown(answers);
    if (result === 'failed' && this.#unknown === count) return notTested('no such operation got a reply');
    return this.#held(this.#unknown === 0 ? '' : `, ${grouped(this.#unknown)} with an unknown outcome`);
  }

  #chanceOfUnknown(answers: number): Decision {
    if (answers + this.#healed > this.#wanted.max)
      return notTested(`${counted(this.#healed, 'operation')} had no answer until Zabsim healed all faults`);
    if (missedFaults(this.#wanted, this.#lastMs, this.#run))
      return notTested('all such operations had ended before the first fault');
    return this.#held('');
  }

  #held(more: string): Decision {
    return held(`among ${counted(this.#all, 'operation')}${more}`, { count: this.#all });
  }
}

export const judgeLatency: Judge<'latency'> = (expectation, run) => {
  const latencies = new Latencies(expectation);
  run.onRequest(expectation.client, (request) => {
    if (kindOf(request.body) !== expectation.requests) return;
    if (isInWindow(expectation, momentOf(request))) latencies.add(request);
  });
  return () => latencies.decide(run);
};

class Latencies {
  readonly #limit: ExpectationOf<'latency'>;
  #replies = 0;
  #inTime = 0;
  #lastMs = 0;
  #hasSucceeded = false;
  #slowest = { ms: 0, atMs: 0 };
  /** The requests that have ended without a reply. They have no latency. */
  #lost = 0;
  /** The requests that were waiting when the scenario ended, and whose replies would be or might have been late. */
  #waiting = 0;
  /** Those of them that got their replies in time, though only after healing. They count neither for nor against. */
  #healed = 0;

  constructor(limit: ExpectationOf<'latency'>) {
    this.#limit = limit;
  }

  add(request: EndedRequest): void {
    const { atMs, invokedMs, answer, atEnd } = request;
    const ms = toMs(fromMs(atMs) - fromMs(invokedMs));
    const isInTime = ms <= this.#limit.maxMs;
    if (answer === undefined && atEnd !== undefined) {
      if (!isInTime || atEnd === 'stuck') this.#waiting++;
    } else if (answer === undefined || !hasReply(answer)) this.#lost++;
    else if (isInTime && atEnd === 'stuck') {
      this.#waiting++;
      this.#healed++;
    } else {
      this.#replies++;
      this.#lastMs = atMs;
      if (isInTime) this.#inTime++;
      if (outcomeOfAnswer(answer) === 'ok') this.#hasSucceeded = true;
      if (ms > this.#slowest.ms) this.#slowest = { ms, atMs };
    }
  }

  decide(run: RunObserver): Decision {
    const { share, requests } = this.#limit;
    const replies = this.#replies + this.#healed;
    if (replies + this.#waiting + this.#lost === 0) return failed('no such request ended in that time');
    if (replies === 0) return failed('no reply came');
    if ((this.#inTime + this.#healed) / replies < share) return failed(this.#late());
    if (this.#inTime / (this.#replies + this.#waiting) < share)
      return notTested(`the scenario ended with ${counted(this.#waiting, 'request')} waiting for a reply`);
    if (requests === 'writes' && !this.#hasSucceeded) return notTested('no such write succeeded');
    if (missedFaults(this.#limit, this.#lastMs, run)) return notTested('no reply came after the first fault');
    return beyondScenario(this.#limit, run.endMs) ?? held(this.#witness(), this.#slowest);
  }

  #late(): string {
    return `${this.#replies - this.#inTime} of ${this.#replies} took longer, the slowest ${clockTime(fromMs(this.#slowest.ms))}`;
  }

  #witness(): string {
    const { ms, atMs } = this.#slowest;
    const lost = this.#lost === 0 ? '' : `; ${counted(this.#lost, 'request')} got no reply`;
    if (this.#inTime < this.#replies) return this.#late() + lost;
    return `the slowest of ${grouped(this.#replies)} took ${latencyText(ms)}, at ${duration(atMs)}${lost}`;
  }
}
