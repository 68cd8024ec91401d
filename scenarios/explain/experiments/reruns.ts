/** Runs the user's scenario with an edit. All failures of a run share these reruns, and one budget. */
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { editWords, type TrialEdit } from '../../../sim/model/trace/trial.ts';
import type { Service, WhatIf } from '../../../sim/run/service-run.ts';
import { withAddresses } from '../../../sim/world/faults/timeline.ts';
import type { Budget, Search } from '../../series/experiment.ts';
import type { TrialInput } from './input.ts';

export type Test<Found> = Search<Service, Found>;

/** The run that's being explained, and the scenario that it came from. */
export interface Subject {
  readonly plan: RunPlan;
  readonly result: RunResult;
  readonly input: TrialInput;
}

/** Sampling one client for this much virtual time costs about as much as one event. */
const SAMPLED_MS = 100;
/** Loading a scenario and starting its cluster costs about as much as this many events. */
const SETUP_EVENTS = 2000;

export class Reruns {
  readonly subject: Subject;
  readonly #common: Omit<WhatIf, 'plan'>;
  readonly #budget: Budget;
  readonly #plans = new Map<string, RunPlan | undefined>();
  readonly #runs = new Map<string, Service | undefined>();
  /** The cost of the latest rerun in events, or an estimate before the first. */
  #cost: number;
  /** What the current failure may still spend. */
  #allowance = 0;

  constructor(subject: Subject, common: Omit<WhatIf, 'plan'>, budget: Budget) {
    this.subject = subject;
    this.#common = common;
    this.#budget = budget;
    this.#cost = this.#costOf({ events: subject.result.events, untilMs: subject.plan.durationMs });
    this.#plans.set('', subject.plan);
  }

  #costOf({ events, untilMs }: Pick<Service, 'events' | 'untilMs'>): number {
    return SETUP_EVENTS + events + (this.subject.plan.clients.length * untilMs) / SAMPLED_MS;
  }

  /** Lets the next failure spend as much as `runs` reruns cost, or `minEvents` if that's more. */
  allow(runs: number, minEvents: number): void {
    this.#allowance = Math.max(runs * this.#cost, minEvents);
  }

  /** About how many more reruns the current failure can afford. */
  get affordable(): number {
    return Math.ceil(Math.min(this.#allowance, this.#budget.left) / this.#cost);
  }

  /** Undefined if the loader refuses the edit, if the budget is used up, or if the rerun says nothing. */
  *run(edit: TrialEdit, seed: string): Test<Service | undefined> {
    const words = editWords(edit).join(' ');
    const key = `${seed} ${words}`;
    if (this.#runs.has(key) || this.affordable <= 0) return this.#runs.get(key);
    if (!this.#plans.has(words)) this.#plans.set(words, this.subject.input.load(edit));
    const plan = this.#plans.get(words);
    // With `--config`, other timeouts can stretch a built-in scenario, whose faults then aren't the same any more.
    if (plan?.durationMs !== this.subject.plan.durationMs) return undefined;
    const run = yield { ...this.#common, plan, seed };
    const cost = this.#costOf(run);
    this.#budget.left -= cost;
    this.#allowance -= cost;
    if (words === '') this.#cost = cost;
    this.#runs.set(key, run.isCutShort || (words !== '' && this.#sparesFault(plan, run)) ? undefined : run);
    return this.#runs.get(key);
  }

  /** Whether a fault that's still in the timeline no longer fires. The rerun then differs in more than the edit. */
  #sparesFault(plan: RunPlan, run: Service): boolean {
    const idle = new Set(withAddresses(plan.timeline).map(({ address }) => address));
    for (const { key } of run.faults) idle.delete(key?.address ?? NaN);
    return this.subject.result.faults.some(
      ({ key, atMs }) => atMs < run.untilMs && idle.has(key?.address ?? NaN),
    );
  }
}
