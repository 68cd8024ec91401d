/** Judges limits on outages. An outage that the end of the fault phase has cut short is followed in a longer run. */
import { clockTime, fromMs } from '../../kernel/time.ts';
import type { Outages } from '../../metrics/outages.ts';
import type { Repeat } from '../../plan/client-plan.ts';
import type { Trigger } from '../../plan/fault-plan.ts';
import type { Expectation, RunPlan } from '../../plan/plan.ts';
import type { ExpectationResult } from '../../trace/result.ts';
import { ServiceRun } from '../service-run.ts';

type Limit = Extract<Expectation, { kind: 'outage' }>;

/** Limits what following costs. An outage that has neither ended nor passed its limit by then is not tested. */
const MAX_FURTHER_EVENTS = 5_000_000;

/** The longer run first looks at its outages so long after the end, and then after twice the time, and so on. */
const FIRST_LOOK_MS = 250;

interface EndedRun {
  readonly plan: RunPlan;
  readonly seed: string;
  readonly outages: Pick<Outages, 'longestBefore' | 'openBefore'>;
  readonly events: number;
}

export class OutageLimits {
  readonly #run: EndedRun;
  /** All limits share the longer run, which has got so far beyond the end. */
  #longer: ServiceRun | undefined;
  #furtherMs = 0;

  constructor(run: EndedRun) {
    this.#run = run;
  }

  judge(limit: Limit): ExpectationResult {
    const { text, client, maxMs } = limit;
    const ms = this.#run.outages.longestBefore(Infinity, client);
    if (ms > maxMs) return { text, met: false, seen: `it was without writes for ${seconds(ms)}` };
    const open = this.#run.outages.openBefore(Infinity, client);
    if (open === undefined) return { text, met: true };
    const longer = (this.#longer ??= this.#longerRun());
    if (longer !== undefined) return this.#follow(longer, limit);
    return open === 'write' ? { text, met: true } : untested(limit, 'a recorded run cannot go on');
  }

  #follow(longer: ServiceRun, limit: Limit): ExpectationResult {
    const { text, client, maxMs } = limit;
    const { durationMs } = this.#run.plan;
    const end = fromMs(durationMs);
    while (longer.outages.longestBefore(end, client) <= maxMs) {
      const isOver = this.#furtherMs > 0 && longer.outages.openBefore(end, client) === undefined;
      if (isOver || this.#furtherMs >= this.#mostFurtherMs) return { text, met: true };
      const ms = Math.min(Math.max(FIRST_LOOK_MS, 2 * this.#furtherMs), this.#mostFurtherMs);
      if (!longer.advanceTo(durationMs + ms))
        return untested(limit, `it was still open at ${clockTime(end + fromMs(this.#furtherMs))}`);
      this.#furtherMs = ms;
    }
    if (this.#needsCode(longer, limit))
      return untested(limit, 'the code of the client might have ended it in time');
    const seen = `an outage was open at the end, and with the same faults it lasts longer than ${seconds(maxMs)}`;
    return { text, met: false, seen };
  }

  /** A recording lacks the code, which might have opened a new session. So only the ensemble can tell against it. */
  #needsCode({ outages }: ServiceRun, { client, maxMs }: Limit): boolean {
    const { clients, durationMs, java } = this.#run.plan;
    const hasCode =
      java === undefined && clients.some(({ name, code }) => name === client && code !== undefined);
    return hasCode && outages.longestBefore(fromMs(durationMs), undefined) <= maxMs;
  }

  /** A client gives up a write that gets no answer within its session timeout. Only then does that wait count. */
  get #mostFurtherMs(): number {
    const { expectations, ensemble } = this.#run.plan;
    const longestMs = expectations.reduce(
      (ms, one) => Math.max(ms, one.kind === 'outage' ? one.maxMs : 0),
      0,
    );
    return longestMs + ensemble.maxSessionTimeout;
  }

  /** Undefined if the run has depended on something from outside, which ends with its recording. */
  #longerRun(): ServiceRun | undefined {
    const { real, tape, durationMs } = this.#run.plan;
    const lockstep = real?.lockstep?.longer;
    if (tape !== undefined || (real !== undefined && lockstep === undefined)) return undefined;
    const plan = {
      ...prolonged(this.#run.plan, durationMs + this.#mostFurtherMs),
      ...(real && lockstep && { real: { ...real, lockstep } }),
    };
    return new ServiceRun({ plan, maxEvents: this.#run.events + MAX_FURTHER_EVENTS }, this.#run.seed);
  }
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;

const untested = ({ text }: Limit, why: string): ExpectationResult => ({
  text,
  met: true,
  notTested: `an outage was open at the end, and ${why}`,
});

/** The plan of the same file with a longer `duration`: whatever repeats until the end goes on. */
function prolonged(plan: RunPlan, durationMs: number): RunPlan {
  const goingOn = <Moment extends Repeat | Trigger>(moment: Moment): Moment =>
    'untilMs' in moment && moment.untilMs === plan.durationMs ? { ...moment, untilMs: durationMs } : moment;
  return {
    ...plan,
    durationMs,
    clients: plan.clients.map((client) => ({
      ...client,
      activities: client.activities.map((one) => ({ ...one, repeat: goingOn(one.repeat) })),
    })),
    timeline: plan.timeline.map((entry) => ({ ...entry, trigger: goingOn(entry.trigger) })),
  };
}
