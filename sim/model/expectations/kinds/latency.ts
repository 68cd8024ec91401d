import { kindOf } from '../../catalogues/operations.ts';
import { counted, duration, grouped, latencyText } from '../../../kernel/numbers.ts';
import { shareText, timeText } from '../../../kernel/quantities.ts';
import { fromMs, toMs, micros } from '../../../kernel/time.ts';
import type { RequestKind } from '../../plan/plan.ts';
import { FOR_EVER } from '../../plan/plan-defaults.ts';
import { hasReply, outcomeOfAnswer } from '../../trace/answers.ts';
import { type Decision, failed, held, notTested } from '../../trace/outcome.ts';
import type { Definition, Judge } from '../definition.ts';
import { missedFaults, momentOf } from '../requests.ts';
import type { EndedRequest, RunObserver } from '../run-observer.ts';
import { beyondScenario, DURING, isInWindow, type Window, windowText } from '../window.ts';

/** Expects that `share` of the replies to `client` come within `maxMs`. An undefined `client` means all clients. */
export interface LatencyLimit extends Window {
  readonly requests: RequestKind;
  readonly share: number;
  readonly maxMs: number;
  readonly client: string | undefined;
}

const judge: Judge<LatencyLimit> = (expectation, run) => {
  const latencies = new Latencies(expectation);
  run.onRequest(expectation.client, (request) => {
    if (kindOf(request.body) !== expectation.requests) return;
    if (isInWindow(expectation, momentOf(request))) latencies.add(request);
  });
  return () => latencies.decide(run);
};

class Latencies {
  readonly #limit: LatencyLimit;
  #replies = 0;
  #inTime = 0;
  #lastMs = 0;
  #hasSucceeded = false;
  #slowest = { ms: 0, atMs: 0 };
  /** The requests that have ended without a reply. They have no latency. */
  #lost = 0;
  /** The requests that were waiting when the scenario ended, and whose replies would be or might have been late. */
  #waiting = 0;
  /** Those in `#waiting` whose reply was in time, but needed the faults to end. They neither pass nor fail a limit. */
  #healed = 0;

  constructor(limit: LatencyLimit) {
    this.#limit = limit;
  }

  add(request: EndedRequest): void {
    const { atMs, invokedMs, answer, atEnd } = request;
    const ms = toMs(micros(fromMs(atMs) - fromMs(invokedMs)));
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
    return beyondScenario(this.#limit, run.endMs) ?? this.#met(run.endMs);
  }

  /** The limit was met. If it is longer than the run, it is not tested, and often a typo: `500m` for `500ms`. */
  #met(endMs: number): Decision {
    if (this.#limit.maxMs < endMs) return held(this.#witness(), this.#slowest);
    return notTested(
      `no reply can miss a limit of ${grouped(Math.round(this.#limit.maxMs))} ms in a scenario of ${duration(endMs)}; ${this.#witness()}`,
    );
  }

  #late(): string {
    return `${this.#replies - this.#inTime} of ${this.#replies} took longer, the slowest ${latencyText(this.#slowest.ms)}`;
  }

  #witness(): string {
    const { ms, atMs } = this.#slowest;
    const lost = this.#lost === 0 ? '' : `; ${counted(this.#lost, 'request')} got no reply`;
    if (this.#inTime < this.#replies) return this.#late() + lost;
    return `the slowest of ${grouped(this.#replies)} took ${latencyText(ms)}, at ${duration(atMs)}${lost}`;
  }
}

function sentence(expectation: LatencyLimit): string {
  const { requests, share, maxMs, client } = expectation;
  const which = share === 1 ? 'all' : `${shareText(share)} of the`;
  const whose = client === undefined ? '' : ` of ${client}`;
  return `${which} replies to ${requests}${whose} come within ${timeText(maxMs)}${windowText(expectation)}`;
}

export const latency: Definition<LatencyLimit> = {
  description: 'How long clients waited for replies.',
  keys: {
    requests: { key: 'latency', type: ['reads', 'writes'], is: 'required' },
    share: { type: 'share', default: 1, description: 'Of the replies. All of them if absent.' },
    maxMs: { key: 'atMost', type: 'delay', is: 'required' },
    client: { type: 'clients' },
    ...DURING,
  },
  *problems({ share }) {
    if (share === 0) yield { key: 'share', message: 'that is always so', expected: 'more than 0%' };
  },
  sentence,
  judge,
  isLimit: (wanted) => wanted.fromMs === 0 && wanted.untilMs === FOR_EVER,
};
