/**
 * Measures what an edit does to one failure.
 *
 * Any edit shifts the timing of a run, so a failure may vanish by chance, or move to other seeds. An edit that helps
 * with the seed of the run is therefore also run with the following seeds, and compared with their unedited runs. These
 * include the seeds that pass, because an edit that only reshuffles the timing makes some of them fail.
 */
import { type Node, stringify } from 'yaml';
import { sum } from '../../../sim/kernel/numbers.ts';
import {
  editWords,
  type ReplacedValue,
  type EditTrial,
  type TrialEdit,
} from '../../../sim/model/trace/trial.ts';
import { publicValue } from '../../format/public-value.ts';
import { nodeAt } from '../../format/yaml/tree-edits.ts';
import type { YamlSource } from '../../format/yaml/yaml-source.ts';
import { SHORTER } from '../../series/experiment.ts';
import type { Failure, Observed } from './failures.ts';
import { NO_EDIT } from './input.ts';
import type { Reruns, Test } from './reruns.ts';

/** How many seeds must fail without the edit: fewer if all of them do, since chance then has little say. */
const FAILING_SEEDS = { certain: 3, chancy: 5 };
const MAX_SEEDS = 24;
/** A failure that fewer than one in this many seeds have is too rare to tell an edit's effect from luck. */
const RARE = 8;
/** The share of the failing seeds that may still fail, and the share of a time that may remain, if an edit helps. */
const LEFT = { seeds: 1 / 3, outage: SHORTER, latency: 3 / 5 };

/** `removes`: the failure is gone. `eases`: its time is shorter. `unknown`: the edit didn't run, or tested nothing. */
export type Effect = 'removes' | 'eases' | 'none' | 'unknown';

interface SeedRun {
  readonly seed: string;
  readonly run: Observed;
}

/** The unedited runs that an edit is compared with. The explained run is the first. */
interface Baseline {
  readonly runs: readonly SeedRun[];
  /** Other seeds were tried, and hardly any of them failed. */
  readonly isRare: boolean;
}

export class FailureTrials {
  readonly failure: Failure;
  readonly reruns: Reruns;
  /** The edits that ran and didn't help, by their flags. */
  readonly unhelpful = new Map<string, TrialEdit>();
  readonly #own: SeedRun;
  #baseline: Baseline | undefined;

  constructor(failure: Failure, reruns: Reruns) {
    this.failure = failure;
    this.reruns = reruns;
    this.#own = { seed: reruns.subject.result.seed, run: reruns.subject.result };
  }

  /** The effect with the explained run's seed alone. It guides a search, and is too weak to be reported. */
  *screen(edit: TrialEdit): Test<Effect> {
    return (yield* this.#measure(edit, [this.#own])).effect;
  }

  /**
   * Runs the edit with all seeds, and returns the trial if it helps. `isInTrace` says that the edit deletes something
   * which the trace already shows on the way to the failure, so one seed is enough if no other has the failure.
   */
  *run(edit: TrialEdit, isInTrace = false): Test<{ readonly effect: Effect; readonly trial?: EditTrial }> {
    const text = editWords(edit).join(' ');
    let measured = yield* this.#measure(edit, [this.#own]);
    if (helps(measured.effect)) {
      const { runs, isRare } = (this.#baseline ??= yield* this.#findBaseline());
      if (isRare && !isInTrace) return { effect: 'unknown' };
      measured = yield* this.#measure(edit, runs);
    }
    const { effect, after } = measured;
    if (effect === 'none') this.unhelpful.set(text, edit);
    if (!helps(effect)) return { effect };
    const { base, document } = this.reruns.subject.input;
    const replaces = replacedBy(edit, document);
    return { effect, trial: { text, edit, base, replaces, tried: this.#resultOf(after) } };
  }

  /** Lets the next trial look for failing seeds again if the last budget found too few. */
  forgetRarity(): void {
    if (this.#baseline?.isRare === true) this.#baseline = undefined;
  }

  /** Stops at the first seed after which the edit can't help any more. */
  *#measure(edit: TrialEdit, before: readonly SeedRun[]): Test<{ effect: Effect; after: SeedRun[] }> {
    const after: SeedRun[] = [];
    let effect: Effect = 'unknown';
    for (const { seed } of before) {
      const run = yield* this.reruns.run(edit, seed);
      if (run === undefined || this.failure.isIn(run) === undefined) return { effect: 'unknown', after };
      after.push({ seed, run });
      effect = this.#effectOf(before, after);
      if (effect === 'none') break;
    }
    return { effect, after };
  }

  #effectOf(before: readonly SeedRun[], after: readonly SeedRun[]): Effect {
    const { figure, of } = this.failure;
    const isGone =
      this.#failed(after.slice(0, 1)) === 0 && this.#failed(after) <= LEFT.seeds * this.#failed(before);
    if (isGone && of !== 'slowWrites') return 'removes';
    if (figure === undefined) return 'none';
    const expired = (runs: readonly SeedRun[]): number => sum(runs, ({ run }) => run.expiredSessions.length);
    // An unedited run whose outage has no end counts like the explained run, so that any end isn't a gain already.
    const old = before.map(({ run }) => figure.msIn(run)).map((ms) => (ms < Infinity ? ms : figure.ms));
    const times = after.map(({ run }) => figure.msIn(run));
    const left = figure.name === 'outage' ? LEFT.outage : LEFT.latency;
    const worst = Math.max(...times);
    // If chance decides which seeds have the failure at all, their sum says little, and the worst seed counts.
    const isShorter = isCertain(this.failure) ? sum(times) <= left * sum(old) : worst <= left * figure.ms;
    return isShorter && worst < figure.ms && expired(after) <= expired(before) ? 'eases' : 'none';
  }

  #failed(runs: readonly SeedRun[]): number {
    return runs.filter(({ run }) => this.failure.isIn(run) === true).length;
  }

  /** Adds seeds until enough of them fail, as far as the budget leaves room for two trials with all of them. */
  *#findBaseline(): Test<Baseline> {
    const own = this.#own;
    const runs = [own];
    const wanted = (): number =>
      isCertain(this.failure) || this.#failed(runs) === runs.length
        ? FAILING_SEEDS.certain
        : FAILING_SEEDS.chancy;
    const most = this.reruns.subject.plan.real ? 1 : Math.min(MAX_SEEDS, 1 + this.reruns.affordable / 3);
    let next = isNumber(own.seed) ? Number(own.seed) + 1 : 1;
    while (this.#failed(runs) < wanted() && runs.length + 1 <= Math.min(most, RARE * this.#failed(runs))) {
      const seed = String(next++);
      const run = yield* this.reruns.run(NO_EDIT, seed);
      if (run === undefined || this.failure.figure?.startsLate?.(run) === true) break;
      runs.push({ seed, run });
    }
    const isRare = this.#failed(runs) < Math.min(FAILING_SEEDS.certain, runs.length);
    return { runs: isRare ? [own] : runs, isRare };
  }

  /** The figures cover the seeds that one `--seeds` can name. A seed such as `27/3` isn't among them. */
  #resultOf(all: readonly SeedRun[]): EditTrial['tried'] {
    const { of, figure } = this.failure;
    const skipped = all.length > 1 && !isNumber(this.#own.seed) ? 1 : 0;
    const after = all.slice(skipped);
    const before = (this.#baseline?.runs ?? []).slice(skipped);
    const times = figure ? after.map(({ run }) => figure.msIn(run)) : [];
    const alsoMisses = after.map(({ run }, index) => newlyMissed(before[index]?.run, run)).find(Boolean);
    const hasFigure = figure !== undefined && times.every(Number.isFinite);
    return {
      of,
      range: [...new Set([after[0]?.seed, after.at(-1)?.seed])].join('..'),
      seeds: after.length,
      failed: this.#failed(after),
      failedBefore: this.#failed(before),
      ...(hasFigure && {
        figure: figure.name,
        ms: Math.max(...times),
        leastMs: Math.min(...times),
        beforeMs: figure.ms,
      }),
      ...(alsoMisses !== undefined && alsoMisses !== this.failure.wanted?.text && { alsoMisses }),
    };
  }
}

export const helps = (effect: Effect): boolean => effect === 'removes' || effect === 'eases';

export const isCertain = ({ outage, of }: Failure): boolean =>
  of === 'slowWrites' || (outage !== undefined && (outage.ensemble || outage.limit !== undefined));

/** Whether `--seeds` can start a range at this seed. */
const isNumber = (seed: string): boolean => /^(?:0|[1-8]\d{14}|[1-9]\d{0,13})$/.test(seed);

function newlyMissed(before: Observed | undefined, { expectations = [] }: Observed): string | undefined {
  const wasMet = new Set(before?.expectations?.flatMap(({ met, text }) => (met ? text : [])));
  return expectations.find(({ met, text }) => !met && wasMet.has(text))?.text;
}

/** A value as YAML on one line. It has single quotes, because shells share no way to escape double ones. */
export const flowText = (value: unknown): string =>
  stringify(value, {
    collectionStyle: 'flow',
    flowCollectionPadding: false,
    lineWidth: 0,
    singleQuote: true,
    blockQuote: false,
  }).trim();

function replacedBy({ vary }: TrialEdit, document: YamlSource): readonly ReplacedValue[] {
  return vary.flatMap((choice) => {
    const key = choice.slice(0, choice.indexOf('='));
    const node = nodeAt(document.root, key.split('.')) as Node | null | undefined;
    if (node === undefined || node === null) return [];
    const path = key.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step));
    return { key, place: document.source(path), text: flowText(publicValue(key, node).toJSON()) };
  });
}
