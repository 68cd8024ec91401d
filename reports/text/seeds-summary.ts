import { type ClassOptions, classOptionsOf } from '../../sim/plan/java-clients.ts';
import { getOrAdd } from '../../sim/kernel/get-or-add.ts';
import { counted, cutList, duration, grouped, listed } from '../../sim/kernel/numbers.ts';
import { bySeverity, type Meaning } from '../../sim/catalogues/harm.ts';
import { isBroken, type RunResult, type PromiseResult } from '../../sim/trace/result.ts';
import { rolloutsText, supervisionTroubles, supervisorText } from './supervision-text.ts';
import { absentServersText, neverBack } from './absent-servers-text.ts';
import type { TextStyle } from './colours.ts';
import { printable, wrap } from './display-width.ts';
import { harmWords } from './harm-text.ts';
import type { SeriesVerdict } from '../../scenarios/series/series.ts';
import { untestedList } from './outcome-text.ts';
import { secondRunText, swallowedText, unsharedTexts } from './java-reports/clients-text.ts';
import { resultText, worstPromise } from './result-text.ts';
import { repeatCommand } from './reproduce.ts';
import type { RunRecord } from './run-record.ts';
import { countEach, SeedsFigures } from './seeds-figures.ts';
import { splitBrainText } from './split-brain-text.ts';
import {
  faultsWithoutTarget,
  idleRestarts,
  labelled,
  repeatedStopsText,
  roomBesideLabel,
  untriggeredFaults,
} from './summary-text.ts';
import { BROKEN, KEPT, WARNING } from './verdict-text.ts';
import { unreachableText } from './java-reports/unreachable-text.ts';

const MAX_SEEDS = 10;
/** If the runs have more different faults, these were drawn for each run, and the summary names none. */
const MAX_FAULTS = 3;

/** The seeds of the failed runs, by the way in which they failed. */
type Failures = Readonly<Record<'broken' | 'unknown' | 'failed' | 'strict', string[]>>;

/** Counts the runs in which something happened, and keeps the words of the first one. */
class Finding {
  runs = 0;
  #first: string | undefined;

  add(seed: string, text: string | undefined): void {
    if (text === undefined) return;
    this.runs += 1;
    this.#first ??= `seed ${printable(seed)}: ${text}`;
  }

  clauses(what: string): string[] {
    return this.runs === 0 ? [] : [`${what} in ${counted(this.runs, 'run')}`];
  }

  text(): string[] {
    if (this.#first === undefined) return [];
    return [`In ${counted(this.runs, 'run')}, ${this.runs === 1 ? 'with' : 'such as'} ${this.#first}`];
  }
}

/** Adds up the runs of one scenario with many seeds. */
export class SeedsSummary {
  readonly #scenario: string;
  readonly #seeds: string;
  readonly #planned: number;
  readonly #failures: Failures = { broken: [], unknown: [], failed: [], strict: [] };
  readonly #isStrict: boolean;
  /** The reporter sets the verdict when the last run has ended. */
  verdict: SeriesVerdict = { untested: [], failsStrict: false };
  /** How many runs have no tick, although they have held. */
  #troubled = 0;
  #repeatedStops: readonly string[] = [];
  readonly #figures = new SeedsFigures();
  /** In how many runs each harm was the worst, with the meaning that it had in the first of them. */
  readonly #harms = new Map<Meaning['harm'], Meaning & { runs: number; readonly seed: string }>();
  /** In how many runs each promise was broken, and how often each known defect was responsible. */
  readonly #broken = new Map<string, { runs: number; readonly defects: Map<string, number> }>();
  /** In how many runs each expectation was missed, and the seed of the first. */
  readonly #missed = new Map<string, { runs: number; readonly seed: string }>();
  readonly #splitBrains = new Finding();
  readonly #absences = new Finding();
  readonly #supervision = new Finding();
  readonly #neverBack = new Finding();
  readonly #unreachable = new Finding();
  readonly #swallowed = new Finding();
  readonly #unshared = new Finding();
  readonly #unrepeatable = new Finding();
  readonly #faults = new Set<string>();
  /** In how many runs each fault found no target, found it running, or waited for its event in vain. */
  readonly #noTarget = new Map<string, number>();
  readonly #idleRestarts = new Map<string, number>();
  readonly #untriggered = new Map<string, number>();
  /** In how many runs each fault of a hand-written file had no effect at all. */
  readonly #idle = new Map<string, number>();
  #expectations = 0;
  #options: Partial<Record<'config' | 'release', string | undefined>> & ClassOptions = {};
  #runs = 0;
  #events = 0;
  #virtualMs = 0;
  #wallMs = 0;

  /** `seeds` is the range as the user wrote it: `1..500`. */
  constructor(scenario: string, seeds: string, planned: number, isStrict = false) {
    this.#isStrict = isStrict;
    this.#scenario = scenario;
    this.#seeds = seeds;
    this.#planned = planned;
  }

  get failedRuns(): number {
    return Object.values(this.#failures).flat().length;
  }

  get hasFailed(): boolean {
    return this.failedRuns > 0 || this.verdict.failsStrict;
  }

  /** The worst reason why a scenario that passes has no tick, in words that can follow "with". */
  get reservation(): string | undefined {
    const [worst] = this.#worstFirst;
    if (worst !== undefined && worst.harm !== 'none') return harmWords(worst.harm);
    if (this.#splitBrains.runs > 0) return 'a split brain';
    if (this.verdict.untested.length > 0) return 'something not tested';
    const troubles =
      this.#troubled + this.#harms.size + this.#neverBack.runs + this.#figures.troubles().length;
    return troubles > 0 || this.#runs < this.#planned ? 'a warning' : undefined;
  }

  add({ plan, result }: Pick<RunRecord, 'plan' | 'result'>): void {
    this.#runs += 1;
    this.#events += result.events;
    this.#virtualMs += result.virtualMs;
    this.#wallMs += result.wallMs;
    this.#expectations += result.expectations.length;
    for (const { text } of result.faults) this.#faults.add(text);
    countEach(
      this.#noTarget,
      faultsWithoutTarget(result).map(({ text }) => text),
    );
    countEach(
      this.#idleRestarts,
      idleRestarts(result, plan).map(({ text }) => text),
    );
    countEach(this.#untriggered, untriggeredFaults(result, plan));
    countEach(this.#idle, result.idleFaults?.map(({ text }) => text) ?? []);
    this.#options = { config: result.config, release: result.release, ...classOptionsOf(result) };
    this.#figures.add(result, plan.clients.length);
    if (result.outcome === 'held' && resultText(result, plan.clients.length).colour !== 'good')
      this.#troubled += 1;
    if (this.#repeatedStops.length === 0) this.#repeatedStops = repeatedStopsText(result);
    this.#addHarm(result);
    this.#addServers(result);
    this.#unreachable.add(result.seed, unreachableText(result));
    this.#swallowed.add(result.seed, swallowedText(result));
    this.#unshared.add(result.seed, unsharedTexts(result)[0]);
    this.#unrepeatable.add(result.seed, secondRunText(result));
    for (const promise of result.promises) if (isBroken(promise)) this.#addBroken(promise);
    for (const { text, met } of result.expectations)
      if (!met) getOrAdd(this.#missed, text, () => ({ runs: 0, seed: result.seed })).runs += 1;
    if (result.verdict === 'kept') return;
    const isUnknown =
      result.verdict === 'failed' && result.promises.some(({ unknown }) => unknown !== undefined);
    const way = result.outcome === 'failed' ? result.verdict : 'strict';
    this.#failures[isUnknown ? 'unknown' : way].push(result.seed);
  }

  #addServers(result: RunResult): void {
    const absences = absentServersText(result).join(' ');
    this.#splitBrains.add(result.seed, splitBrainText(result)?.sentence);
    if (supervisionTroubles(result).length > 0)
      this.#supervision.add(result.seed, [...rolloutsText(result), ...supervisorText(result)].join(' '));
    if (absences !== '') this.#absences.add(result.seed, absences);
    if (neverBack(result).length > 0) this.#neverBack.add(result.seed, absences);
  }

  #addHarm(result: RunResult): void {
    const { seed } = result;
    const { harm, meaning = '', message } = worstPromise(result) ?? {};
    if (harm === undefined) return;
    const count = this.#harms.get(harm) ?? {
      harm,
      meaning: splitBrainText(result)?.details ?? printable(message ?? meaning),
      message,
      seed,
      runs: 0,
    };
    count.runs += 1;
    this.#harms.set(harm, count);
  }

  #addBroken({ name, brokenBy }: PromiseResult): void {
    const count = getOrAdd(this.#broken, name, () => ({ runs: 0, defects: new Map<string, number>() }));
    count.runs += 1;
    countEach(count.defects, brokenBy?.defects ?? []);
  }

  /** The verdict, then what happened to clients, and what was tested. */
  text(style: TextStyle): string[] {
    const { warning, bad, faint } = style.palette;
    const part = (label: string, texts: readonly string[], colour = (text: string) => text): string[] =>
      labelled(label, texts.flatMap((text) => wrap(text, roomBesideLabel(style))).map(colour), style);
    const figures = this.#figures;
    const faults = this.#faults.size > MAX_FAULTS ? [] : [...this.#faults].map(printable);
    return [
      ...this.headline(style),
      ...part('Leaders', this.#splitBrains.text(), bad),
      ...part('Harm', this.#harmTexts()),
      ...part('Failures', this.#failureTexts(), bad),
      ...part('Sessions', figures.sessionsText()),
      ...part('Outages', figures.outagesText()),
      ...part('Supervisor', this.#supervision.text(), warning),
      ...part('Servers', (this.#neverBack.runs > 0 ? this.#neverBack : this.#absences).text(), warning),
      ...part('Unreached', this.#unreachable.text(), warning),
      ...part('Unhandled', this.#swallowed.text(), warning),
      ...part('Unshared', this.#unshared.text(), warning),
      ...part('Repeated', this.#unrepeatable.text(), warning),
      ...part('Writes', figures.writesText()),
      ...part('Reads', figures.readsText()),
      ...part('Faults', [...faults, ...this.#repeatedStops]),
      ...part('No effect', this.#idleFaultsText(), warning),
      ...part('Simulated', [this.#cost()], faint),
    ];
  }

  /** It has a tick only if all runs passed, each part was tested in one, and no client was worse off after any. */
  headline({ columns, palette }: TextStyle): string[] {
    const harms = this.#worstFirst.map(({ harm, message, runs, seed }) =>
      message === undefined
        ? `${harmWords(harm)} in ${counted(runs, 'run')}`
        : printable(`seed ${seed}: ${message}`),
    );
    const splits = this.#splitBrains.clauses('a split brain');
    const troubles = [
      ...this.#figures.troubles(),
      ...this.#neverBack.clauses('a server did not come back'),
      ...this.#unreachable.clauses('an address that was never reached'),
      ...this.#swallowed.clauses('an unhandled error of Java code'),
      ...this.#unshared.clauses('processes that share nothing'),
      ...this.#unrepeatable.clauses('another course from the same seed'),
      ...this.#idleClauses(),
      ...untestedList(this.verdict.untested).map((list) => `not tested: ${list}`),
    ];
    const isGood = this.reservation === undefined;
    const ifPassed = isGood ? ([KEPT, palette.good] as const) : ([WARNING, palette.warning] as const);
    const [mark, colour] = this.hasFailed ? [BROKEN, palette.bad] : ifPassed;
    const clauses =
      this.failedRuns === 0
        ? [...harms, ...troubles, this.#passedText()]
        : [this.#failedText(harms), ...troubles];
    const sentence = `${mark} ${printable(this.#scenario)}: ${this.#amount()}: ${[...splits, ...clauses].join('; ')}.`;
    return wrap(sentence, columns).map((line) => palette.strong(colour(line)));
  }

  get #worstFirst(): readonly (Meaning & { readonly runs: number; readonly seed: string })[] {
    return [...this.#harms.values()].toSorted(bySeverity);
  }

  #harmTexts(): string[] {
    return this.#worstFirst.map(({ seed, meaning }) => `Seed ${printable(seed)}: ${meaning}`);
  }

  /** A run in which a fault had no effect may pass without having tested what its author meant. */
  #idleFaultsText(): string[] {
    const list = (counts: ReadonlyMap<string, number>): string =>
      cutList(
        [...counts]
          .toSorted(([, a], [, b]) => b - a)
          .map(([text, runs]) => `${printable(text)} in ${counted(runs, 'run')}`),
        MAX_FAULTS,
      );
    return [
      ...(this.#noTarget.size === 0 ? [] : [`No target for ${list(this.#noTarget)}.`]),
      ...(this.#idleRestarts.size === 0
        ? []
        : [`A running process was not affected by ${list(this.#idleRestarts)}.`]),
      ...(this.#untriggered.size === 0
        ? []
        : [`The event of \`when\` never came for ${list(this.#untriggered)}.`]),
    ];
  }

  /** Other runs have tested these faults, so they are only a remark. */
  #idleClauses(): string[] {
    const faults = [...this.#idle]
      .filter(([, runs]) => runs < this.#runs)
      .map(([text, runs]) => `\`${printable(text)}\` in ${counted(runs, 'run')}`);
    return faults.length === 0 ? [] : [`no effect of ${cutList(faults, MAX_FAULTS)}`];
  }

  #amount(): string {
    if (this.#planned === 1 && this.#runs === 1) return `seed ${printable(this.#seeds)}`;
    if (this.#runs === this.#planned) return `${counted(this.#runs, 'seed')} (${this.#seeds})`;
    return `${grouped(this.#runs)} of ${counted(this.#planned, 'seed')} (${this.#seeds}), then stopped`;
  }

  #passedText(): string {
    if (this.#runs === 0) return 'nothing is proven';
    if (this.hasFailed) return 'with --strict, that fails';
    if (this.#harms.size > 0) return 'ZooKeeper does not promise to survive these faults, so the runs pass';
    if (this.verdict.untested.length > 0) return 'nothing failed';
    return `every promise was kept${this.#expectations === 0 ? '' : ' and every expectation met'}${this.#planned === 1 ? '' : ' in each run'}`;
  }

  /** `4 failed (data lost in 1 run and service down in 3 runs), the other 8 passed` */
  #failedText(harms: readonly string[]): string {
    const passed = this.#runs - this.failedRuns;
    const harm = harms.length === 0 ? '' : ` (${listed(harms)})`;
    return `${grouped(this.failedRuns)} failed${harm}, ${passed === 0 ? 'none passed' : `the other ${grouped(passed)} passed`}`;
  }

  #failureTexts(): string[] {
    const { broken, unknown, failed, strict } = this.#failures;
    return [
      ...failuresText(broken, 'broke a promise').map((text) => `${text}: ${this.#brokenText()}`),
      ...failuresText(unknown, 'left a promise not judged'),
      ...failuresText(failed, 'missed an expectation'),
      ...[...this.#missed].map(([text, { runs, seed }]) =>
        printable(`\`${text}\` was missed in ${counted(runs, 'run')}, first with the seed ${seed}`),
      ),
      ...failuresText(strict, 'failed only with --strict'),
    ].map((text) => `${text}.`);
  }

  /** `quorum-commits in 9 (ZOOKEEPER-3911), atomicity in 3`: the most frequent first. */
  #brokenText(): string {
    return [...this.#broken]
      .toSorted(([, one], [, other]) => other.runs - one.runs)
      .map(([name, { runs, defects }]) => `${name} in ${grouped(runs)}${defectsText(defects, runs)}`)
      .join(', ');
  }

  #cost(): string {
    return `${counted(this.#events, 'event')}, ${duration(this.#virtualMs)} of virtual time in ${duration(this.#wallMs)}.`;
  }

  /** The command that repeats the first failed run, or all runs if none failed. */
  get command(): string {
    const [seed] = Object.values(this.#failures).flat();
    const run = { ...this.#options, scenario: this.#scenario, failsStrict: this.#isStrict };
    return seed === undefined
      ? repeatCommand('run', run, ['--seeds', this.#seeds])
      : repeatCommand('run', { ...run, seed });
  }
}

function failuresText(seeds: readonly string[], what: string): string[] {
  if (seeds.length === 0) return [];
  const more = seeds.length > MAX_SEEDS ? ', …' : '';
  return [`${grouped(seeds.length)} ${what} (seeds ${seeds.slice(0, MAX_SEEDS).join(', ')}${more})`];
}

/**
 * ` (ZOOKEEPER-3911)`, or ` (ZOOKEEPER-3911 in 8, ZOOKEEPER-4712 in 1)` if a defect was not responsible in
 * all runs.
 */
function defectsText(defects: ReadonlyMap<string, number>, runs: number): string {
  if (defects.size === 0) return '';
  const texts = [...defects].map(([issue, times]) =>
    times === runs ? issue : `${issue} in ${grouped(times)}`,
  );
  return ` (${texts.join(', ')})`;
}
