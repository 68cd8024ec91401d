/** Chooses the runs of a campaign on a patch. README.md says why in this way. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { defined } from '../../../../protocol/assert.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import { Random } from '../../../../sim/kernel/random.ts';
import { type ChangedLine, lineOfProbe } from '../../../../sim/addons/java/jvm/changed-lines.ts';
import type { Guide } from '../../../fuzz/campaign/guide.ts';
import type { CampaignSubject } from '../../../fuzz/campaign/stored-fields.ts';
import type { Draws } from '../../../fuzz/campaign/worker-jobs.ts';
import { PROFILE, type ProfileName, PROFILES } from '../../../fuzz/generator/profiles.ts';
import { RandomSource } from '../../../fuzz/generator/random-source.ts';
import { seedOfRun } from '../../../fuzz/strategies.ts';
import { strikeNumber } from '../calls/sweeps.ts';
import { keepScenario } from '../servers/repeat.ts';
import { SCENARIO_FILE } from '../servers/round-folder.ts';
import type { SituationTally } from '../servers/stored-summary.ts';
import { type RealReport, settingsOf } from '../servers/summary.ts';
import { joinTallies, majorityOf, oddsOf, shiftsAmong } from '../servers/tallies.ts';
import { profileShares } from './profile-shares.ts';
import { chosenRun, type PatchChoice, repairedDefects, API_COMPARISON } from './choice.ts';
import type { VisitMoment, Visit } from './visits.ts';

/** What a run tells the guide. */
export interface Lesson {
  readonly index: number;
  readonly visits: readonly Visit[];
  /** What the run and its consequences cost, in events. */
  readonly cost: number;
}

interface Notes {
  readonly lesson?: Lesson;
  readonly tallies?: readonly SituationTally[];
}

/** One in so many runs belongs to the opening, until that is complete. A short campaign then has time to search. */
const RUNS_PER_OPENING_RUN = 2;
/** In this share of the random runs, a call fails or hangs among the other faults. */
const STRUCK_SHARE = 0.3;
const VARIED_SHARE = 0.6;
/**
 * At most this share of the variations is replaced by random runs. A variation helps little if most changed lines are
 * still unreached, or if nearly every run reaches its line.
 */
const MAX_SEARCH = 0.5;
/**
 * A variation ignores the latest runs: this many, plus an eighth of all. So it can be chosen while workers are still
 * making those.
 */
const WINDOW = 8;
const MAX_FAULTS = 3;
/** In this share of the random runs, threads lose time in changed methods. A race shows only after such a delay. */
const PREEMPTED_SHARE = 0.5;
/** Delays become rarer in the course of a run, so only a few methods share them. */
const MAX_PREEMPTED = 2;
/** The share of the variations that repeat a difference grows with the mean odds of the tallies, which begin at 1. */
const REPEATED_SHARE = { perOdds: 0.3, most: 0.8 } as const;

/** Multiples of the golden ratio spread evenly over [0, 1), also among the numbers of one shard. */
const spread = (index: number): number => (index * 0.6180339887498949) % 1;
const horizonOf = (index: number): number => Math.max(0, index - WINDOW - Math.floor(index / 8));

/**
 * Only a method that both builds have is delayed. Otherwise a patch that moves an old race into a new method would be
 * blamed for it.
 */
const preemptedAt = (line: ChangedLine | undefined): readonly string[] =>
  line && !line.isInNewMethod ? [line.method] : [];

type OpeningRun = { readonly scenario: string } | { readonly profile: ProfileName };

/** Each profile has one run, because a short campaign may never draw one of little weight. */
const openingFor = (releases: readonly string[]): readonly OpeningRun[] => [
  ...repairedDefects(releases).map((scenario) => ({ scenario })),
  ...PROFILES.map((profile) => ({ profile })),
];

/** The runs that have reached one probe, by the phase in which they did. */
interface Reached {
  runs: number;
  readonly phases: Map<string, { readonly lesson: Lesson; readonly moment: VisitMoment | undefined }[]>;
}

export class PatchGuide implements Guide {
  readonly #draws: Draws;
  /** A user who gives a profile wants only runs of that kind. */
  readonly #hasOwnProfile: boolean;
  /** The scenarios, and one random run of each profile. They take turns with the search until each was made. */
  readonly #opening: readonly OpeningRun[];
  readonly #profiles: readonly ProfileName[];
  readonly #changedMethods: readonly string[];
  readonly #notes = new Map<number, Notes>();
  /** The choices are made in order. `#reached` and `#tallies` have exactly the runs below `#horizon`. */
  readonly #choices: PatchChoice[] = [];
  readonly #reached = new Map<number, Reached>();
  #tallies: readonly SituationTally[] = [];
  #horizon = 0;
  #taken = 0;

  constructor(draws: Draws) {
    const { releases, changes = [], tour } = settingsOf(draws);
    this.#draws = draws;
    this.#hasOwnProfile = !isDeepStrictEqual(draws.profile, PROFILE.default);
    this.#opening = [
      ...(tour?.excerpt === undefined ? [] : [{ scenario: API_COMPARISON }]),
      ...(this.#hasOwnProfile ? [] : openingFor(releases)),
    ];
    this.#profiles = profileShares(changes);
    this.#changedMethods = [...new Set(changes.flatMap(preemptedAt))];
  }

  learn(notes: Notes): void {
    if (notes.lesson !== undefined) this.#notes.set(notes.lesson.index, notes);
  }

  needsBelow(index: number): number {
    const isFixed = this.#openingAt(index) !== undefined || this.#strikeAt(index) !== undefined;
    return !isFixed && spread(this.#searchesBefore(index)) < VARIED_SHARE ? horizonOf(index) : 0;
  }

  #openingAt(index: number): OpeningRun | undefined {
    return index % RUNS_PER_OPENING_RUN === 0 ? this.#opening[index / RUNS_PER_OPENING_RUN] : undefined;
  }

  /** How many runs before this one are not part of the opening. */
  #searchesBefore(index: number): number {
    return index - Math.min(this.#opening.length, Math.ceil(index / RUNS_PER_OPENING_RUN));
  }

  #strikeAt(index: number): number | undefined {
    if (this.#openingAt(index) !== undefined) return undefined;
    return strikeNumber(this.#searchesBefore(index), this.#draws.profile.calls);
  }

  choiceFor(index: number): PatchChoice {
    if (this.needsBelow(index) === 0) return this.#fresh(index);
    for (let next = this.#choices.length; next <= index; next++) {
      while (this.#horizon < this.needsBelow(next)) this.#take(this.#notes.get(this.#horizon++));
      const isVaried = this.needsBelow(next) > 0 && this.#reached.size > 0;
      this.#choices.push(isVaried ? this.#varied(next) : this.#fresh(next));
    }
    return defined(this.#choices[index], 'a choice');
  }

  /** Keeps the scenario of the first run that has the clearest shift. */
  conclude(summary: CampaignSubject): CampaignSubject {
    const real = summary.real as RealReport;
    const [index] = real.shifts?.flatMap(majorityOf) ?? [];
    if (index === undefined) return summary;
    const { plan, seed } = chosenRun({ draws: { ...this.#draws, choice: this.choiceFor(index) }, index });
    const shiftExample = { file: join(keepScenario(plan, seed), SCENARIO_FILE), seed };
    return { ...summary, real: { ...real, shiftExample } as RealReport };
  }

  #fresh(index: number): PatchChoice {
    const seed = seedOfRun(this.#draws.seed, index);
    const opening = this.#openingAt(index);
    if (opening !== undefined && 'scenario' in opening) return { seed, base: opening.scenario };
    const base = opening === undefined ? this.#source(index) : { index, ...opening };
    const strike = this.#strikeAt(index);
    if (strike !== undefined) return { seed, base, strike };
    return { seed, base, ...this.#preemption(seed), ...this.#addedStrike(seed) };
  }

  /** A profile without runs that strike calls wants no struck calls. */
  #addedStrike(seed: string): Pick<PatchChoice, 'addedStrike'> {
    const random = new RandomSource(new Random(seed).stream('added strike'));
    const isStruck = this.#draws.profile.calls > 0 && random.chance(STRUCK_SHARE);
    return isStruck ? { addedStrike: random.int(0, 2 ** 31) } : {};
  }

  #preemption(seed: string): Pick<PatchChoice, 'preempt' | 'suspend'> {
    const random = new RandomSource(new Random(seed).stream('preempt'));
    if (this.#changedMethods.length === 0 || !random.chance(PREEMPTED_SHARE)) return {};
    const methods = Array.from({ length: MAX_PREEMPTED }, () => random.oneOf(this.#changedMethods));
    return { [random.oneOf(['preempt', 'suspend', 'suspend'])]: [...new Set(methods)] };
  }

  #source(index: number) {
    if (this.#hasOwnProfile) return { index, profile: undefined };
    const share = (spread(this.#searchesBefore(index)) / (1 - VARIED_SHARE)) % 1;
    return { index, profile: this.#profiles[Math.floor(share * this.#profiles.length)] };
  }

  #take({ lesson, tallies = [] }: Notes = {}): void {
    if (lesson === undefined) return;
    if (tallies.length > 0) this.#tallies = joinTallies([...this.#tallies, ...tallies]);
    this.#taken++;
    const own = new Set<Reached>();
    for (const { probes, phase, moment } of lesson.visits)
      for (const probe of probes) {
        const reached = this.#reached.getOrInsertComputed(probe, (): Reached => ({
          runs: 0,
          phases: new Map(),
        }));
        reached.phases.getOrInsertComputed(phase, () => []).push({ lesson, moment });
        own.add(reached);
      }
    for (const reached of own) reached.runs++;
  }

  /** Until a tally is beyond chance, the scenarios of the most one-sided ones are repeated with new seeds. */
  #repeated(seed: string): PatchChoice | undefined {
    const tallies = this.#tallies;
    if (tallies.length === 0 || shiftsAmong(tallies).length > 0) return undefined;
    const random = new RandomSource(new Random(seed).stream('repeat'));
    const share = (REPEATED_SHARE.perOdds * sum(tallies, oddsOf)) / tallies.length;
    if (!random.chance(Math.min(share, REPEATED_SHARE.most))) return undefined;
    const tally = random.weighted(tallies.map((one) => [oddsOf(one), one]));
    return { ...defined(this.#choices[random.oneOf(majorityOf(tally))], 'an earlier choice'), seed };
  }

  /** Prefers a probe that few runs have reached, a phase in which few have, and a cheap run. */
  #varied(index: number): PatchChoice {
    const seed = seedOfRun(this.#draws.seed, index);
    const repeated = this.#repeated(seed);
    if (repeated !== undefined) return repeated;
    const random = new RandomSource(new Random(seed).stream('guide'));
    const { changes = [] } = settingsOf(this.#draws);
    const lines = new Set([...this.#reached.keys()].map((probe) => lineOfProbe(changes, probe)));
    const leastOf = <Item>(items: Iterable<Item>, sizeOf: (item: Item) => number): Item =>
      random.weighted([...items].map((item) => [1 / sizeOf(item), item]));
    const [probe, { phases, runs }] = leastOf(this.#reached, ([, reached]) => reached.runs);
    const search = Math.max(1 - lines.size / changes.length, runs / this.#taken);
    if (random.chance(Math.min(MAX_SEARCH, search))) return this.#fresh(index);
    const visits = [...phases.values()].flatMap((all) =>
      all.map((visit) => ({ ...visit, peers: all.length })),
    );
    const { lesson, moment } = leastOf(visits, (visit) => visit.peers * visit.peers * visit.lesson.cost);
    const parent = defined(this.#choices[lesson.index], 'the choice of an earlier run');
    const { base, mixes = [], faults = [] } = parent;
    const variations: (readonly [number, PatchChoice])[] = [
      [2, { ...parent, seed, preempt: preemptedAt(lineOfProbe(changes, probe)) }],
    ];
    // With the seed of its parent, a run is the same up to the added fault.
    if (moment !== undefined && faults.length < MAX_FAULTS)
      variations.push([4, { ...parent, faults: [...faults, { moment, subSeed: random.int(0, 2 ** 31) }] }]);
    if (typeof base !== 'string')
      variations.push([6, { seed, base, mixes: [...mixes, this.#source(index)], ...this.#preemption(seed) }]);
    return random.weighted(variations);
  }
}
