/** The overview of `zabsim run` with several seeds or scenarios. */
import { limitOf, type Measure } from '../../../scenarios/compare/measures.ts';
import { withShortTokens } from '../../../scenarios/explain/replay/token.ts';
import { counted, cutList, grouped, sum } from '../../../sim/kernel/numbers.ts';
import { VERSION } from '../../../sim/run/version.ts';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import type { Count, Group, List, Overview, Plot, Row } from '../../page/overview/overview.ts';
import type { RunRequest } from '../../page/run-request.ts';
import { headlineOf, isFailure, ranked } from '../../text/findings/finding.ts';
import { firstFindings, scenariosLine } from '../../text/run/reporter.ts';
import { interruptedAfter, type Reporter, runsIn, type RunsResult } from '../../text/run/runs-result.ts';
import { buildText } from '../../text/run/reproduce.ts';
import type { Distribution } from '../../text/seeds/seeds-distribution.ts';
import type { SeedsFinding, SeedsSummary } from '../../text/seeds/seeds-summary.ts';
import { UNWRAPPED } from '../../text/explanations/znode-history-text.ts';
import {
  asInterrupted,
  asPrinted,
  factsWith,
  findingRow,
  groupOf,
  MAX_ROWS,
  spreadOf,
  toneOf,
  tileOf,
} from './parts.ts';
import { failedSeedsPlot, outagePlot } from './plots.ts';
import { ScenarioRuns } from './scenario-runs.ts';

const COMMAND = 'zabsim run';
const BUILD = [buildText({ version: VERSION, build: BUILD_ID })];

/** Keeps the runs that the overview opens, and passes the overview on at the end. */
export function overviewReporter(write: (overview: Overview<RunRequest>) => void): Reporter {
  const kept = new Map<SeedsSummary, ScenarioRuns>();
  const runsOf = (summary: SeedsSummary): ScenarioRuns =>
    kept.getOrInsertComputed(summary, () => new ScenarioRuns(summary));
  return {
    onRun: (record, summary) => runsOf(summary).add(record),
    onExplained: (record, summary) => runsOf(summary).keep(record),
    end(result) {
      const all = result.scenarios.map(runsOf);
      const overview =
        result.planned === 1 && all[0] ? seedsOverview(all[0]) : scenariosOverview(all, result);
      write(
        result.end === 'interrupted' ? asInterrupted(overview, interruptedAfter(runsIn(result))) : overview,
      );
    },
  };
}

/** The seeds of one scenario. */
function seedsOverview(runs: ScenarioRuns): Overview<RunRequest> {
  const { findings, figures, release, countText } = runs.summary;
  const [first] = findings;
  const rowOf = (finding: SeedsFinding): Row<RunRequest> => rowWithRun(finding, runs);
  const columns = ['Finding', 'Runs', 'Seed'];
  const cautions = findings.filter((finding) => toneOf(finding) === 'warning');
  return {
    command: COMMAND,
    headline: asPrinted(headlineOf(first)),
    tone: toneOf(first),
    answer: storyOf(first),
    counts: runCounts([runs.summary]),
    groups: [
      ...groupOf({ title: 'Failures', columns }, findings.filter(isFailure), rowOf),
      ...groupOf({ title: 'Harm, and what was not tested', columns }, cautions, rowOf),
      ...exampleGroup(runs),
    ],
    facts: factsWith({
      Release: release === undefined ? [] : [release],
      Runs: [countText],
      Sessions: figures.sessionsText(),
      // A plot has the figures of the outages, if there were any.
      Outages: figures.outages.aboveZero === 0 ? figures.outagesText() : [],
      Writes: figures.writesText(),
      Reads: figures.readsText(),
      Build: BUILD,
    }),
    plots: plotsOf(runs),
    lists: failedSeedsLists(runs),
  };
}

/** The overview of several scenarios. Its headline is the line in which the terminal sums them all up. */
function scenariosOverview(all: readonly ScenarioRuns[], result: RunsResult): Overview<RunRequest> {
  const { scenarios, planned: count } = result;
  const firsts = firstFindings(result);
  const [worst] = ranked(firsts);
  const found = all.flatMap((runs) =>
    runs.summary.findings.slice(0, MAX_ROWS).map((finding) => ({ finding, runs })),
  );
  const group = (title: string, tone: Row['tone']): readonly Group<RunRequest>[] =>
    groupOf(
      { title, columns: ['Scenario', 'Runs', 'Seed', 'Longest outage'] },
      found.filter(({ finding }) => toneOf(finding) === tone),
      ({ finding, runs }) => scenarioRow(finding, runs),
      Infinity,
    );
  const releases = [...new Set(scenarios.flatMap(({ release }) => release ?? []))];
  return {
    command: COMMAND,
    headline: scenariosLine(firsts, count, UNWRAPPED),
    tone: worst === undefined ? 'warning' : toneOf(worst),
    answer: [],
    counts: runCounts(scenarios),
    groups: [
      ...group('Failures', 'bad'),
      ...group('Harm, and what was not tested', 'warning'),
      ...group('Passed', 'good'),
    ],
    facts: factsWith({
      Release: releases.length === 0 ? [] : [cutList(releases, MAX_RELEASES)],
      Runs: [`${counted(count, 'scenario')} with ${counted(runsIn(result), 'run')} in all.`],
      Build: BUILD,
    }),
    plots: [],
    lists: all.flatMap(failedSeedsLists),
  };
}

/** The most releases that the overview names. There may be many, since each known defect's scenario has its own. */
const MAX_RELEASES = 5;

/** If all runs have passed, returns what happened in one of them, including harm that the scenario expects. */
const storyOf = ({ kind, why = [] }: SeedsFinding): readonly string[] =>
  kind === 'held' ? why.map(asPrinted) : [];

function runCounts(all: readonly SeedsSummary[]): readonly Count[] {
  const failed = sum(all, (runs) => runs.failed);
  const passed = sum(all, ({ runs }) => runs) - failed;
  return [tileOf(failed, 'runs failed', 'bad'), tileOf(passed, 'runs passed', 'good')];
}

/** A finding's row. If it is about all runs together, as an untested check is, it has a command but opens no run. */
function rowWithRun(finding: SeedsFinding, runs: ScenarioRuns): Row<RunRequest> {
  const { planned, runs: count, figures, first } = runs.summary;
  // A passing row shows the longest outage, so clicking it opens the run with that outage.
  const isOfEveryRun = finding.kind === 'held' || planned === 1;
  const told = isOfEveryRun ? { count, toldBy: figures.worstSeed ?? first?.result.seed } : finding.told;
  const run = runs.runWith(told?.toldBy);
  const command = finding.commands?.at(-1);
  return {
    ...findingRow(finding),
    cells: run && told ? [`${grouped(told.count)} of ${grouped(count)}`, run.request.seed] : ['–', '–'],
    run: run?.request,
    repeat: finding.repeat ?? run?.repeat ?? (command === undefined ? undefined : { command }),
  };
}

function scenarioRow(finding: SeedsFinding, runs: ScenarioRuns): Row<RunRequest> {
  const row = rowWithRun(finding, runs);
  const { summary } = runs;
  const { outages } = summary.figures;
  return {
    ...row,
    name: asPrinted(withShortTokens(summary.scenario)),
    cells: [...row.cells, outages.aboveZero === 0 ? 'none' : outages.text(outages.worst.value)],
    ...(finding.kind === 'held' && { next: summary.planned > 1 ? storyOf(finding) : [] }),
    ...(summary.runs > 1 && { spread: spreadOf((share) => outages.quantile(share)) }),
  };
}

/** A row that opens the run with the longest outage. Without an outage or a finding, it opens the first run. */
function exampleGroup(runs: ScenarioRuns): readonly Group<RunRequest>[] {
  const { findings, figures, first } = runs.summary;
  const toldSeeds = findings.flatMap(({ told }) => told?.toldBy ?? []);
  const seed = figures.worstSeed ?? (toldSeeds.length === 0 ? first?.result.seed : undefined);
  const run = runs.runWith(seed);
  const text = figures.worstSeed === undefined ? 'The first run.' : 'The run with the longest outage.';
  return groupOf({ title: 'An example', columns: ['Run'] }, run ? [run] : [], ({ request, repeat }) => ({
    tone: 'plain',
    name: `seed ${request.seed}`,
    text,
    cells: [],
    next: toldSeeds.includes(request.seed) ? [] : figures.faultsText().map(asPrinted),
    run: request,
    repeat,
  }));
}

function plotsOf({ summary, bars, failedSeeds }: ScenarioRuns): readonly Plot[] {
  const { first, figures, runs, failed } = summary;
  const { outages, clientOutages } = figures;
  const [firstFailed] = failedSeeds;
  const plotOf = (title: string, lengths: Distribution, measure: Measure): readonly Plot[] =>
    lengths.aboveZero === 0 ? [] : [outagePlot(title, lengths, first && limitOf(first.plan, measure))];
  return [
    ...plotOf('Longest time without a committed write', outages, 'noWritesMs'),
    ...plotOf('Longest outage of a single client', clientOutages, 'slowestClientMs'),
    ...(firstFailed === undefined || failed === runs ? [] : [failedSeedsPlot(bars, runs, firstFailed)]),
  ];
}

function failedSeedsLists(runs: ScenarioRuns): readonly List<RunRequest>[] {
  const { failedSeeds } = runs;
  const { failed, scenario } = runs.summary;
  if (failed < 2) return [];
  const which = failed > failedSeeds.length ? `The first ${failedSeeds.length} of ${grouped(failed)}. ` : '';
  return [
    {
      title: asPrinted(`Failed runs of ${withShortTokens(scenario)}`),
      note: `${which}Each seed opens its run.`,
      items: failedSeeds.map((seed) => ({ name: `seed ${seed}`, run: runs.runWith(seed)?.request })),
    },
  ];
}
