import { defined } from '../../../../protocol/assert.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { toMs } from '../../../../sim/kernel/time.ts';
import type { PlannedRun, RunPlan } from '../../../../sim/model/plan/plan.ts';
import { WALL_START_MS } from '../../../../sim/world/process/simulated-process.ts';
import { JudgedRun } from '../../../../sim/run/judged-run.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { randomFor } from '../../../fuzz/generator/random-source.ts';
import type { CallTotals } from '../servers/stored-summary.ts';
import { type Aim, aimsAtPlace, callerOf, struckSurvey, wholeSurvey } from './aim.ts';
import { keyOf, type ListedCall, type CallPlace, placesAmong, sweepOf, type Turn } from './places.ts';
import { FIRST_FAULT_MS, SURVEY_MS, surveysFor } from './surveys.ts';

interface Listing {
  readonly seed: string;
  readonly calls: readonly ListedCall[];
}

/** `share` is a percentage of all runs. Undefined if the run with this index strikes no call. */
export function strikeNumber(index: number, share: number): number | undefined {
  const before = (runs: number): number => Math.floor((runs * share) / 100);
  return before(index + 1) > before(index) ? before(index) : undefined;
}

/**
 * The strikes of a campaign, by their numbers. They follow from the seed and the jars alone, so each worker and each
 * shard makes the surveys for itself, when it first needs them. Each further sweep has the surveys with another seed.
 */
export class Sweeps {
  readonly #host: LockstepHost;
  readonly #seed: string;
  readonly #surveys: readonly RunPlan[];
  readonly #first: Listing;
  /** Only the listing of the latest sweep is kept. */
  readonly #later = new Map<number, Listing>();
  readonly places: readonly CallPlace[];
  readonly turns: readonly Turn[];

  /** Places with one of the `changed` methods on their stack come first. */
  constructor(host: LockstepHost, seed: string, releases: readonly string[], changed?: readonly string[]) {
    this.#host = host;
    this.#seed = seed;
    this.#surveys = surveysFor(releases);
    this.#first = this.#list(0);
    this.places = placesAmong(this.#first.calls);
    this.turns = sweepOf(this.places, seed, changed);
  }

  /** Every other sweep lets the surveys go on after the strike, because some damage shows only at a later fault. */
  strike(number: number): PlannedRun {
    const sweep = Math.floor(number / this.turns.length);
    const turn = defined(this.turns[number % this.turns.length], 'a turn');
    const place = defined(this.places[turn.place], 'a place');
    const { seed, calls } = this.#listingWith(place, sweep);
    const calledBy = callerOf(place, this.places);
    const aims = aimsAtPlace(calls, place, calledBy);
    const aim = randomFor(`call ${this.#seed}`, number).oneOf(sweep === 0 ? likeliest(aims, turn) : aims);
    const survey = defined(this.#surveys[aim.call.survey], 'a survey');
    return {
      plan: struckSurvey(survey, { ...aim, hangs: turn.hangs, calledBy, isLast: sweep % 2 === 0 }),
      seed,
    };
  }

  /** Says which places these events of a run have struck. */
  totalsOf(events: readonly TraceEvent[]): CallTotals {
    const keys = events.flatMap((event) =>
      event.type === 'callStruck'
        ? keyOf({ kind: event.call, methods: [event.method, ...event.callers] })
        : [],
    );
    const struck = this.places.flatMap((place, index) => (keys.includes(keyOf(place)) ? index : []));
    return { runs: Number(keys.length > 0), places: this.places.length, struck };
  }

  /** With another seed, the surveys may not come to the place. */
  #listingWith(place: CallPlace, sweep: number): Listing {
    if (sweep === 0) return this.#first;
    if (!this.#later.has(sweep)) this.#later.clear();
    const listing = this.#later.getOrInsertComputed(sweep, () => this.#list(sweep));
    const key = keyOf(place);
    return listing.calls.some((call) => keyOf(call) === key) ? listing : this.#first;
  }

  #list(sweep: number): Listing {
    const seed = `${this.#seed}-sweep${sweep + 1}`;
    const calls: ListedCall[] = [];
    for (const [survey, plan] of this.#surveys.entries()) {
      const live = this.#host.attach(wholeSurvey(plan), {
        onCall: ({ wall, ...call }) => calls.push({ ...call, survey, atMs: toMs(wall) - WALL_START_MS }),
      });
      new JudgedRun(live, seed).runToEnd();
    }
    return { seed, calls: calls.filter(({ atMs }) => atMs < SURVEY_MS) };
  }
}

/** Prefers the next call of a series for each repetition, and calls of servers that already have data to lose. */
function likeliest(aims: readonly Aim[], { repetition }: Turn): readonly Aim[] {
  const preferring = (all: readonly Aim[], fits: (aim: Aim) => boolean): readonly Aim[] =>
    all.some(fits) ? all.filter(fits) : all;
  const inSeries = preferring(aims, ({ count }) => count === repetition + 1);
  return preferring(inSeries, ({ call }) => call.atMs >= FIRST_FAULT_MS);
}
