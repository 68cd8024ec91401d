import { isRed } from '../../../scenarios/series/green.ts';
import type { SeriesVerdict } from '../../../scenarios/series/series.ts';
import { counted, duration, grouped } from '../../../sim/kernel/numbers.ts';
import type { TextStyle } from '../layout/colours.ts';
import { wrap } from '../layout/display-width.ts';
import { caution, remarkFindings, untestedFindings } from '../findings/cautions.ts';
import { type Finding, isFailure, ranked, withFailingDoubt } from '../findings/finding.ts';
import { findingsLines, SCREEN_LINES } from '../findings/findings-text.ts';
import { type Counted, FindingTally } from '../findings/tally.ts';
import { type Repeat, repeatCommand, repeatLines } from '../run/reproduce.ts';
import { repeatOfRun } from '../run/run-token.ts';
import { findingsOfRecord, type RunRecord } from '../run/run-record.ts';
import { SeedsFigures } from './seeds-figures.ts';
import { releaseOfPlan } from '../history/versions-text.ts';
import { labelled, notesOn } from '../run/summary-text.ts';
import { withShortTokens } from '../../../scenarios/explain/replay/token.ts';
import { withoutExplainedSteps } from '../findings/explained-steps.ts';

type Run = Pick<RunRecord, 'plan' | 'result' | 'real' | 'inputs'>;

/** A finding of many runs. `told` has their count and the seed of the example, unless it is about all together. */
export type SeedsFinding = Finding & { readonly told?: Pick<Counted, 'count' | 'toldBy'> };

/** Adds up the runs of one scenario. */
export class SeedsSummary {
  readonly scenario: string;
  readonly #seeds: string;
  readonly planned: number;
  readonly #isStrict: boolean;
  /** The reporter sets the verdict when the last run has ended. */
  verdict: SeriesVerdict = { untested: [] };
  readonly #findings = new FindingTally();
  /** The notes that are no findings, such as a fault that had no effect with some seeds. */
  readonly #notes = new FindingTally();
  readonly figures = new SeedsFigures();
  runs = 0;
  failed = 0;
  readonly #sums = { events: 0, virtualMs: 0, wallMs: 0 };
  first: Run | undefined;

  /** `seeds` is the range as the user wrote it: `1..500`. */
  constructor(scenario: string, seeds: string, planned: number, isStrict = false) {
    this.scenario = scenario;
    this.#seeds = seeds;
    this.planned = planned;
    this.#isStrict = isStrict;
  }

  add(run: Run): void {
    const { result } = run;
    this.first ??= run;
    this.runs++;
    for (const key of ['events', 'virtualMs', 'wallMs'] as const) this.#sums[key] += result[key];
    if (result.verdict !== 'kept') this.failed++;
    this.figures.add(run);
    this.#findings.add(result.seed, this.#findingsOf(run));
    const notes = Object.entries(notesOn(run)).filter(([, texts]) => texts.length > 0);
    this.#notes.add(
      result.seed,
      notes.map(([subject, texts]) => caution(texts.join(' '), { subject })),
    );
  }

  /** Updates the findings of a run that was added before, now that reruns have found their causes. */
  explain(run: Run): void {
    this.figures.explain(run.result);
    this.#findings.retell(run.result.seed, this.#findingsOf(run));
  }

  #findingsOf(run: Run): Finding[] {
    return findingsOfRecord(run, this.planned > 1).map((finding) => withCommand(finding, run));
  }

  get hasFailed(): boolean {
    return this.failed > 0 || isRed(this.verdict);
  }

  /** The ZooKeeper that the runs have tested. Undefined before the first run. */
  get release(): string | undefined {
    const { plan, real } = this.first ?? {};
    return real === undefined ? plan && releaseOfPlan(plan) : `real servers of ZooKeeper ${real.release}`;
  }

  /** The seeds of the runs that serve as examples for the findings. */
  get tellingSeeds(): readonly string[] {
    return this.#findings.counted.map(({ toldBy }) => toldBy);
  }

  get isComplete(): boolean {
    return this.runs === this.planned;
  }

  /** The ranked findings. They are a pass only if all runs held, and some run tested each check and expectation. */
  get findings(): readonly [SeedsFinding, ...SeedsFinding[]] {
    const all = this.#findings.counted;
    const [only, ...rest] = all.map(({ finding }) => finding);
    if (this.planned === 1 && only !== undefined) return [only, ...rest];
    const { plan } = this.first ?? {};
    const failures = all.map(({ finding }) => finding).filter(isFailure);
    const parts = plan ? withoutExplainedSteps(this.verdict.untested, failures, plan) : this.verdict.untested;
    const { notShown, failsStrict, doubted = [] } = this.verdict;
    const untested = [...untestedFindings(parts, plan, notShown), ...remarkFindings(doubted, plan)];
    const found = ranked<SeedsFinding>([
      ...all.filter(({ finding }) => finding.kind !== 'held').map((each) => this.#withRuns(each)),
      ...untested.map((finding) => ({ ...finding, commands: [this.allRuns] })),
      ...(this.isComplete ? [] : [this.#stopped()]),
    ]);
    if (failsStrict && failures.length === 0) return withFailingDoubt(found);
    const [first, ...others] = found;
    return first === undefined ? [this.#pass(all[0])] : [first, ...others];
  }

  #withRuns({ finding, count, names, toldBy }: Counted): SeedsFinding {
    const seeds = count === 1 ? '' : ` (seeds ${names.join(', ')}${count > names.length ? ', …' : ''})`;
    return {
      ...finding,
      told: { count, toldBy },
      runs: `${grouped(count)} of ${grouped(this.runs)}${seeds}. This is the seed ${toldBy}.`,
    };
  }

  #stopped(): Finding {
    const left = counted(this.planned - this.runs, 'seed');
    return {
      kind: 'notTested',
      subject: 'the other seeds',
      what: `${left}, because the command was stopped.`,
    };
  }

  #pass(example: Counted | undefined): Finding {
    const harm = example?.finding.expectedHarm;
    return {
      kind: 'held',
      subject: 'all runs',
      what: `All ${counted(this.runs, 'run')} passed: no promise was broken, and no expectation was missed.`,
      why: harm === undefined ? [] : [`With seed ${example?.toldBy}: ${harm}`],
    };
  }

  /** The findings, then what happened to clients in all runs, and how many of them failed. */
  text(style: TextStyle): string[] {
    const { figures } = this;
    const { events, virtualMs, wallMs } = this.#sums;
    const cost = `${counted(events, 'event')}, ${duration(virtualMs)} of virtual time in ${duration(wallMs)}.`;
    const notes = this.#notes.counted.filter(
      ({ finding }) => style.verbose === true || finding.subject === 'Faults',
    );
    // If a finding already explains a failure, the figures list no faults, so that no outage is explained twice.
    const isExplained = this.findings.some(({ links = [], wait }) => links.length > 0 || wait !== undefined);
    const gap = this.findings[0].kind === 'held' ? [] : [''];
    const rest = [
      ...gap,
      ...labelled('Sessions', figures.sessionsText(), style),
      ...labelled('Outages', [...figures.outagesText(), ...(isExplained ? [] : figures.faultsText())], style),
      ...labelled('Writes', figures.writesText(), style),
      ...labelled('Reads', figures.readsText(), style),
      ...notes.flatMap(({ finding, count, toldBy }) =>
        labelled(
          finding.subject,
          [`In ${counted(count, 'run')}, first with the seed ${toldBy}: ${finding.what}`],
          style,
        ),
      ),
      ...labelled('Simulated', style.verbose === true ? [cost] : [], style),
      ...gap,
      ...wrap(this.countText, style.columns).map(style.palette.strong),
    ];
    // The reporter prints `lastLines` at the end, where scripts and readers of a log look for them.
    const last = this.#firstRepeat?.command;
    const findings = this.findings.map(({ commands = [], repeat, ...finding }) => ({
      ...finding,
      commands: commands.filter((command) => command !== this.allRuns),
      repeat: repeat?.command === last ? undefined : repeat,
    }));
    const room = SCREEN_LINES - rest.length - this.lastLines(style).length;
    return [...findingsLines(findings, style, room), ...rest];
  }

  /** `failover.yaml: 20 seeds (1..20): 3 failed, 17 passed.` */
  get countText(): string {
    const { runs, failed } = this;
    const seeds = `${counted(this.planned, 'seed')} (${this.#seeds})`;
    const amount = this.isComplete ? seeds : `${grouped(runs)} of ${seeds}, then stopped`;
    const why = this.verdict.notShown
      ? 'But none has tested all that you asked for'
      : 'Together they fail with --strict';
    const together = failed === 0 && this.hasFailed ? ` ${why}.` : '';
    return `${withShortTokens(this.scenario)}: ${amount}: ${grouped(failed)} failed, ${grouped(runs - failed)} passed.${together}`;
  }

  /** The command that repeats the first failure of the report, or all runs if none has failed. */
  lastLines({ palette }: TextStyle): readonly string[] {
    const repeat = this.#firstRepeat;
    return repeat === undefined ? [palette.strong(this.allRuns)] : repeatLines(repeat, palette.strong);
  }

  get #firstRepeat(): Repeat | undefined {
    return this.findings.find(({ repeat }) => repeat !== undefined)?.repeat;
  }

  get allRuns(): string {
    const run = { ...this.first?.result, scenario: this.scenario, failsStrict: this.#isStrict };
    return repeatCommand('run', { ...run, seed: undefined }, ['--seeds', this.#seeds]);
  }
}

function withCommand(finding: Finding, run: Run): Finding {
  if (isFailure(finding) && run.result.verdict !== 'kept')
    return { ...finding, repeat: repeatOfRun(run, finding) };
  const command = run.real?.command ?? repeatCommand('run', run.result);
  return { ...finding, commands: [...(finding.commands ?? []), command] };
}
