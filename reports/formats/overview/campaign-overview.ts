/** The overview of `zabsim fuzz` and `zabsim merge`. */
import { excusedTexts, missingFaults, missingPairs, totalsTexts } from '../../text/campaign/coverage-text.ts';
import { campaignOutcome, campaignStatus, countedOf } from '../../../scenarios/fuzz/kinds/verdict.ts';
import type { Regression } from '../../../scenarios/fuzz/campaign/report.ts';
import { defectsOfPoint } from '../../../scenarios/fuzz/coverage-points.ts';
import { seedOfRun } from '../../../scenarios/fuzz/strategies.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import { definitionOf, FAULT_KINDS } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { Count, Fact, Group, List, Overview, Plot, Row, Tone } from '../../page/overview/overview.ts';
import { addedKindsTexts, idlePromisesTexts, witnessesOf } from '../../text/campaign/added-faults-text.ts';
import {
  errorsOf,
  type Failure,
  failureFinding,
  failuresByAge,
  failuresOf,
  findingOfError,
  nonFailures,
  type RunWithError,
  subjectOf,
} from '../../text/findings/campaign-findings.ts';
import { type Finding, KINDS } from '../../text/findings/finding.ts';
import {
  briefVerdictText,
  campaignHeadline,
  campaignVerdictText,
  costText,
  defectsOf,
  isVerdictTheHeadline,
  markOf,
} from '../../text/campaign/fuzz-text.ts';
import { buildsText } from '../../text/campaign/input-findings.ts';
import { regressionNotes } from '../../text/campaign/regression-notes.ts';
import { buildText, fuzzCommand, regressionCommand } from '../../text/run/reproduce.ts';
import { releaseOfCampaign } from '../../text/campaign/tested-release.ts';
import { UNWRAPPED } from '../../text/explanations/znode-history-text.ts';
import { asPrinted, factsWith, findingRow, groupOf, tileOf } from './parts.ts';
import { discoveryPlot } from './plots.ts';
import type { ShownCampaign } from '../../text/campaign/shown-campaign.ts';

/** The places from which the command can get the plan of a row's run, the best first. */
export interface CampaignRun {
  readonly file?: string | undefined;
  readonly token?: string | undefined;
  /** The number of the run, from which its plan is drawn again. */
  readonly index?: number | undefined;
  /** `seed` and `release` replace those of the failure file. */
  readonly seed?: string | undefined;
  readonly release?: string | undefined;
  readonly isOfBaseline?: boolean;
  /** The verdict of the campaign, which excuses what its own faults have caused. The page shows it for the run. */
  readonly finding?: Finding;
}

type CampaignRow = Row<CampaignRun>;

/** `hasServers`: the command can record the runs of the rows on real servers. */
export function campaignOverview(
  report: ShownCampaign,
  command: string,
  hasServers = false,
): Overview<CampaignRun> {
  const headline = asPrinted(campaignHeadline(report));
  return {
    command,
    headline,
    tone: toneOfCampaign(report),
    answer: answerOf(report),
    counts: countsOf(report),
    groups: [...failureGroups(report), ...earlierGroups(report), ...otherGroups(report)],
    facts: factsOf(report, report.real !== undefined && !hasServers),
    plots: plotsOf(report),
    lists: unreachedLists(report),
    defects: [
      ...failuresOf(report).flatMap(blamedFor),
      ...Object.keys(report.coverage).flatMap((point) => defectsOfPoint(point) ?? []),
      ...report.remembered.flatMap((old) => (old.state === 'repairedByDefault' ? old.defects : [])),
    ],
  };
}

/** The sentence below the headline. It relates the headline's finding to the campaign, as "the worst of 3". */
function answerOf(report: ShownCampaign): readonly string[] {
  const { fresh, earlier } = failuresByAge(countedOf(report));
  const verdict = asPrinted(report.notShown ? campaignVerdictText(report) : briefVerdictText(report));
  // The headline of a patch that has passed includes its verdict.
  const isSaid =
    isVerdictTheHeadline(report) || (report.real?.baseline && campaignStatus(report) === 'passed');
  if (fresh.length + earlier.length === 0) return isSaid ? [] : [verdict];
  // With real servers, the headline already covers all failures.
  if (report.real?.servers !== undefined || report.only !== undefined) return [];
  const [worst] = fresh;
  if (worst === undefined) return ['No failure is new.'];
  const which =
    fresh.length === 1 ? 'the one new failure' : `the worst of ${counted(fresh.length, 'new failure')}`;
  return [asPrinted(`That is ${subjectOf(worst)}, ${which}.`)];
}

function toneOfCampaign(report: ShownCampaign): Tone {
  const [mark] = markOf(report, UNWRAPPED);
  if (mark === KINDS.failed.mark || campaignStatus(report) === 'notTested') return 'bad';
  return mark === KINDS.held.mark ? 'good' : 'warning';
}

function countsOf(report: ShownCampaign): readonly Count[] {
  const { fresh, earlier } = failuresByAge(countedOf(report));
  const errors = errorsOf(report);
  const fixed = report.remembered.filter(({ state }) => state === 'fixed');
  const byAge = [
    tileOf(fresh.length, 'new failures', 'bad'),
    tileOf(earlier.length, 'failures still there', 'bad'),
    tileOf(fixed.length, 'failures fixed', 'good'),
  ];
  return [
    ...(report.only === undefined ? byAge : [tileOf(fresh.length, 'failures', 'bad')]),
    ...(errors.length === 0 ? [] : [tileOf(errors.length, 'errors', 'bad')]),
    tileOf(missingPairs(report).length, 'pairs never reached', 'warning'),
  ];
}

const FAILURE_COLUMNS = ['Failure', 'Runs', 'First seed', 'Caused by'];

function failureGroups(report: ShownCampaign): readonly Group<CampaignRun>[] {
  const { fresh, earlier } = failuresByAge(countedOf(report));
  const rowOf = (failure: Failure): CampaignRow => failureRow(failure, report);
  const head =
    report.only === undefined
      ? { title: 'New failures', note: 'No earlier campaign has saved these.' }
      : { title: 'Failures', note: 'With --only, they are not compared with earlier ones.' };
  return [
    ...groupOf({ ...head, columns: FAILURE_COLUMNS }, fresh, rowOf),
    ...groupOf(
      {
        title: 'Still there',
        note: 'An earlier campaign has saved these, and they fail again.',
        columns: FAILURE_COLUMNS,
      },
      earlier,
      // Leave out the advice: the user has seen it in an earlier campaign, and the run's own page has it too.
      (failure) => ({ ...rowOf(failure), next: [] }),
    ),
    ...groupOf(
      { title: 'Errors', note: 'These runs gave no verdict.', columns: ['Run'] },
      errorsOf(report),
      (error) => errorRow(error, report),
    ),
  ];
}

function failureRow(failure: Failure, report: ShownCampaign): CampaignRow {
  const { file, token, origin } = failure;
  const found = 'runs' in failure ? failure : undefined;
  const saved = report.remembered.find((old) => old.file === file);
  const row = findingRow(failureFinding(failure, report));
  return {
    ...row,
    // Show only the first piece of advice, which is the most useful. The run's own page has the rest.
    next: row.next.slice(0, 1),
    cells: [
      found === undefined ? 'only its file' : `${grouped(found.runs)} of ${grouped(report.runs)}`,
      found?.seed ?? '–',
      defectsCell(blamedFor(failure)),
    ],
    run: {
      file,
      token,
      // A run on real servers may depend on the runs before it, so its number is not enough to generate it again.
      index: report.real === undefined ? found?.index : undefined,
      seed: saved?.state === 'failing' ? saved.seed : undefined,
      isOfBaseline: origin === 'baseline',
    },
  };
}

const blamedFor = (failure: Failure): readonly string[] =>
  defectsOf(failure).length > 0 ? defectsOf(failure) : (failure.defects ?? []);

/** The most lines that a row's cell of known defects may have. */
const MAX_DEFECTS = 3;

function defectsCell(defects: readonly string[]): string {
  if (defects.length <= MAX_DEFECTS) return defects.join('\n') || '–';
  const shown = defects.slice(0, MAX_DEFECTS - 1);
  return [...shown, `and ${defects.length - shown.length} more`].join('\n');
}

/** A run that hangs or fills the memory would do the same to the browser, so the page does not open it. */
function errorRow(error: RunWithError, report: ShownCampaign): CampaignRow {
  const { file, seed, kind } = error;
  const isSafe = kind === 'threw' && report.real === undefined && report.around?.draws.java === undefined;
  return {
    ...findingRow(findingOfError(error, report)),
    cells: [],
    run: isSafe ? { file, seed } : undefined,
  };
}

/** The earlier failures that do not fail now. */
function earlierGroups(report: ShownCampaign): readonly Group<CampaignRun>[] {
  const inState = (...states: readonly Regression['state'][]): readonly Regression[] =>
    report.remembered.filter(({ state }) => states.includes(state));
  const rowOf = (old: Regression): CampaignRow => {
    const [note] = regressionNotes({ ...report, remembered: [old] });
    const file = old.state === 'fixed' ? old.movedTo : old.file;
    const other = old.state === 'repairedByDefault' ? { seed: old.seed, release: old.release } : {};
    return {
      tone: old.state === 'fixed' ? 'good' : note?.outcome === 'damaged' ? 'bad' : 'warning',
      name: 'promise' in old ? old.promise : file,
      text: note && asPrinted(`${note.text}.`),
      cells: [],
      next: [],
      ...(old.state !== 'unusable' && {
        run: { file, ...other },
        repeat: {
          command:
            (old.state === 'repairedByDefault' ? note?.commands?.[0] : undefined) ??
            regressionCommand(report, { file }),
        },
      }),
    };
  };
  const columns = ['Earlier failure'];
  return [
    ...groupOf({ title: 'Fixed', columns }, inState('fixed'), rowOf),
    ...groupOf(
      { title: 'Not shown to be fixed', columns },
      inState('notStruck', 'repairedByDefault', 'unusable').filter((old) => !('isForeign' in old)),
      rowOf,
    ),
  ];
}

function otherGroups(report: ShownCampaign): readonly Group<CampaignRun>[] {
  const counting = failuresOf(countedOf(report));
  const excused = failuresOf(report).filter((one) => !counting.includes(one));
  const cautionRow = (finding: Finding): CampaignRow => {
    const command = finding.commands?.at(-1);
    const name = finding.subject === finding.what ? 'caution' : asPrinted(finding.subject);
    const next = [finding.runs ?? [], finding.next ?? []].flat().map(asPrinted);
    return {
      ...findingRow(finding),
      name,
      next,
      cells: [],
      repeat: command === undefined ? undefined : { command },
    };
  };
  return [
    ...(report.addon?.groups ?? []).flatMap(({ title, isGood, has }) =>
      groupOf({ title, columns: FAILURE_COLUMNS }, excused.filter(has), (one): CampaignRow => ({
        ...failureRow(one, report),
        tone: isGood ? 'good' : 'warning',
      })),
    ),
    ...groupOf(
      { title: 'Not tested, and other cautions', columns: ['Finding'] },
      nonFailures(report),
      cautionRow,
    ),
    ...(counting.length > 0 ? [] : exampleGroup(report)),
  ];
}

const EXAMPLE = 'The first run of the campaign. Its faults may cause outages, which break no promise.';

/** One sample run, if the campaign has passed. It opens with the verdict of its row. */
function exampleGroup(report: ShownCampaign): readonly Group<CampaignRun>[] {
  if (campaignOutcome(report) !== 'held' || report.failures.length > 0 || report.runs === 0) return [];
  const index = report.only ?? (report.shard?.part ?? 1) - 1;
  const name = `run ${seedOfRun(report.seed, index)}`;
  const finding: Finding = {
    kind: 'held',
    subject: name,
    what: `The campaign has found no failure in the ${name}.`,
    why: [EXAMPLE],
  };
  return groupOf({ title: 'An example', columns: ['Run'] }, [index], () => ({
    tone: 'good',
    name,
    text: EXAMPLE,
    cells: [],
    next: [],
    run: { index, finding },
    repeat: { command: fuzzCommand({ ...report, index }) },
  }));
}

function factsOf(report: ShownCampaign, lacksServers: boolean): readonly Fact[] {
  const { around, profile, strategy, real } = report;
  return factsWith({
    Release: [
      releaseOfCampaign(report),
      ...(lacksServers ? ['But the rows open simulated runs, because `merge` had no servers.'] : []),
    ],
    Runs: [`${costText(report)}.`, ...totalsTexts(report), ...excusedTexts(report)],
    Plans: around
      ? [
          `${around.scenario}${around.config === undefined ? '' : ` on ${around.config}`}, with added faults.`,
          ...addedKindsTexts(report),
        ]
      : [
          `Random ensembles, from the profile ${profile}${real === undefined ? ` with the strategy ${strategy}` : ''}.`,
        ],
    Held: witnessesOf(report).map(({ text }) => text),
    Patch: report.addon?.behaviour ?? [],
    'Left out': [
      ...idlePromisesTexts(report),
      ...regressionNotes(report).flatMap(({ outcome, text }) => (outcome === 'leftOut' ? [`${text}.`] : [])),
    ],
    Build: [buildsText(report) ?? buildText(report)],
  });
}

function plotsOf(report: ShownCampaign): readonly Plot[] {
  const firsts = countedOf(report).failures.map(({ index }) => index);
  // A shard makes only its share of the runs, but their numbers range over the whole campaign.
  const runs = Math.max(report.runs * (report.shard?.of ?? 1), ...firsts.map((index) => index + 1));
  if (firsts.length === 0 || report.only !== undefined) return [];
  const plot = discoveryPlot(firsts, runs);
  const onlySaved = failuresOf(countedOf(report)).length - firsts.length;
  const rest = `Only saved files have shown ${counted(onlySaved, 'other failure')}.`;
  return [onlySaved === 0 ? plot : { ...plot, text: `${plot.text} ${rest}` }];
}

/** A short campaign misses hundreds of pairs, which would push all else out of sight. */
const MAX_UNREACHED = 6;

function unreachedLists(report: ShownCampaign): readonly List<CampaignRun>[] {
  const faults = FAULT_KINDS.filter((kind) => missingFaults(report).includes(kind)).map(
    (kind) => `the fault ${kind}: ${definitionOf(kind).description}`,
  );
  const names = [...missingPairs(report), ...faults];
  const items = names.slice(0, MAX_UNREACHED).map((name) => ({ name }));
  const more = names.length - items.length;
  const others = more === 0 ? '' : `, or about ${grouped(more)} more, which --verbose lists`;
  const note = `The campaign says nothing about these${others}.`;
  return items.length === 0 ? [] : [{ title: 'Never reached', note, items }];
}
