/** Judges the expectations about requests: how they have ended, and how long that took. */
import { counted, duration, grouped, latencyText } from '../../kernel/numbers.ts';
import { clockTime, fromMs, toMs } from '../../kernel/time.ts';
import { kindOf } from '../../metrics/load/reply-times.ts';
import { hasReply, isResult, outcomeOfAnswer } from '../../trace/answers.ts';
import { type Decision, failed, held, notTested } from '../../trace/outcome.ts';
import { beyondScenario, EventCounter, isInWindow } from './event-counter.ts';
import type { ExpectationOf, Judge } from './judge.ts';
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

export const judgeAnswers: Judge<'answers'> = (expectation, run) => {
  const { ops, result, client, max } = expectation;
  const counter = new EventCounter(expectation, run);
  const underWay = { all: 0, unknown: 0, healed: 0 };
  run.onRequest(client, (request) => {
    if (!ops.includes(request.body.op)) return;
    if (hasResult(result, request)) counter.add(momentOf(request), isHealed(request));
    if (request.invokedMs >= expectation.untilMs) return;
    if (request.atMs < expectation.fromMs) return;
    underWay.all++;
    if (hasResult('unknown', request)) underWay.unknown++;
    if (isHealed(request)) underWay.healed++;
  });
  const chance = (): Decision => {
    const { all, unknown, healed } = underWay;
    if (all === 0) return notTested('no such operation was under way');
    if (all <= max) return notTested(`the clients made only ${counted(all, 'such operation')}`);
    const among = `among ${counted(all, 'operation')}`;
    if (result === 'unknown')
      return counter.count + healed > max
        ? notTested(`${counted(healed, 'operation')} had no answer until Zabsim healed all faults`)
        : held(among, { count: all });
    if (result === 'failed' && unknown === all) return notTested('no such operation got a reply');
    return held(unknown === 0 ? among : `${among}, ${grouped(unknown)} with an unknown outcome`, {
      count: all,
    });
  };
  return () => counter.decide(chance());
};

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
  #hasSucceeded = false;
  #slowest = { ms: 0, atMs: 0 };
  /** The requests that have ended without a reply. They have no latency. */
  #lost = 0;
  /** The requests that were waiting when the scenario ended, and whose replies would be or might have been late. */
  #waiting = 0;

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
    else if (isInTime && atEnd === 'stuck') this.#waiting++;
    else {
      this.#replies++;
      if (isInTime) this.#inTime++;
      if (outcomeOfAnswer(answer) === 'ok') this.#hasSucceeded = true;
      if (ms > this.#slowest.ms) this.#slowest = { ms, atMs };
    }
  }

  decide({ endMs }: RunObserver): Decision {
    const { share, requests } = this.#limit;
    if (this.#replies === 0) return failed('no reply came');
    if (this.#inTime / this.#replies < share) return failed(this.#late());
    if (this.#inTime / (this.#replies + this.#waiting) < share)
      return notTested(`the scenario ended with ${counted(this.#waiting, 'request')} waiting for a reply`);
    if (requests === 'writes' && !this.#hasSucceeded) return notTested('no such write succeeded');
    return beyondScenario(this.#limit, endMs) ?? held(this.#witness(), this.#slowest);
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
