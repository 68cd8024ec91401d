import { classOptionsOf } from '../../../sim/model/plan/java-clients.ts';
import type { EnsembleConfig, ServerSpec } from '../../../protocol/config.ts';
import { type RunPlan, UNNAMED } from '../../../sim/model/plan/plan.ts';
import { releaseName } from '../history/versions-text.ts';
import { znodeHistoryLines } from '../explanations/znode-history-text.ts';
import { summaryText } from './summary-text.ts';
import { timelineLines, LANES } from '../timeline/timeline-text.ts';
import { promisesText } from './promises-text.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, printable, joinLines, truncate, wrap } from '../layout/display-width.ts';
import { usable } from '../layout/layout.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { repeatCommand, repeatLines } from './reproduce.ts';
import { repeatOfRun } from './run-token.ts';
import { findingsLines, fitsIn, PASS_LINES, SCREEN_LINES } from '../findings/findings-text.ts';
import { balanceText, type Findings, runFindings } from '../findings/run-findings.ts';
import { stripLines } from '../timeline/strip-text.ts';
import type { RunRecord, UnfinishedRun } from './run-record.ts';
import { tableLines } from '../layout/table.ts';
import type { TimelineTable } from '../timeline/timeline-rows.ts';
import { clientLines } from '../explanations/java-clients-text.ts';
import { areCallsTelling, javaLines } from '../explanations/java-evidence-text.ts';
import { uncontrolledCautions } from '../findings/cautions.ts';
import { isToken, withShortTokens } from '../../../scenarios/explain/replay/token.ts';

/** The number of lines that `replay` adds below the report. */
const REPLAY_LINES = 4;

/** The report of a run for people. It ends with the command that reproduces the run. */
export function runText(record: RunRecord, given: TextStyle): string {
  const style = usable(given);
  const findings = runFindings({ ...record, hasDetails: style.verbose });
  const balance = balanceText(record, findings) + (style.verbose === true ? '' : ' See --verbose.');
  const footer = [...wrap(balance, style.columns), ...commandLines(record, findings, style)];
  return joinLines(runLines(record, findings, style, footer));
}

/** A pass gets one command. A failure gets the one that opens the viewer, and the one that replays it. */
function commandLines(record: RunRecord, [first]: Findings, style: TextStyle): readonly string[] {
  const { result, isReproduced } = record;
  const view = commandText(repeatCommand('view', result), 'the run in the browser', style);
  if (result.verdict !== 'kept')
    return [view, ...(isReproduced ? [] : repeatLines(repeatOfRun(record, first), style.palette.strong))];
  // Whoever has pasted a token knows how to run it again.
  if (isToken(result.scenario)) return [view];
  return [commandText(repeatCommand('run', result), `fingerprint ${result.fingerprint}`, style)];
}

/** The findings, the chart, and the `footer`. The chart is left out if the findings need its part of the screen. */
export function runLines(
  record: RunRecord,
  findings: Findings,
  style: TextStyle,
  footer: readonly string[],
): string[] {
  const { plan, result, znode } = record;
  const history = znode === undefined ? [] : znodeHistoryLines(znode.path, znode.steps, style);
  // If the code of a client has failed, its steps tell more than the states of the servers.
  const strip = result.promises.some(({ story }) => story !== undefined) ? [] : stripLines(record, style);
  // A command isn't wrapped, so a terminal shows a long one in two rows.
  const wide = footer.filter((line) => displayWidth(line) > style.columns).length;
  const screen = SCREEN_LINES - footer.length - wide - 1 - (plan.recorded ? REPLAY_LINES : 0);
  const isPass = findings[0].kind === 'held';
  const hasChart = strip.length > 0 && (isPass || fitsIn(findings, style, screen - strip.length - 1));
  const picture = hasChart ? [...strip, ''] : [];
  const room = isPass ? PASS_LINES - footer.length - 1 : screen - picture.length;
  const timeline =
    style.timeline === true ? setupAndTimeline({ ...record, seed: result.seed }, style) : picture;
  const middle = style.verbose === true ? detailLines(record, findings, style) : timeline;
  return [...findingsLines(findings, style, room), '', ...middle, ...history, ...footer];
}

function detailLines(record: RunRecord, findings: Findings, style: TextStyle): string[] {
  const { plan, result, timeline } = record;
  return [
    ...titleLines(result.scenario, plan, style),
    ...summaryText(record, findings, style),
    '',
    ...setupAndTimeline({ ...record, seed: result.seed }, style),
    ...serversText(result, timeline, style),
    ...promisesText(result, style),
    ...clientLines(result, style),
    ...javaLines(result, style),
    ...(areCallsTelling(result) ? [] : findingsLines(uncontrolledCautions(result), style)),
  ];
}

/** The comment is left out if it does not fit on the line. */
export function commandText(command: string, comment: string, { columns, palette }: TextStyle): string {
  const end = `  # ${comment}`;
  return palette.strong(command) + (displayWidth(command + end) <= columns ? palette.faint(end) : '');
}

/** The report of a run that the user interrupted has no verdict. */
export function interruptedText(run: UnfinishedRun, style: TextStyle): string {
  const { warning, strong } = style.palette;
  const at = duration(toMs(run.timeline.endedAt));
  return joinLines([
    ...titleLines(run.scenario, run.plan, usable(style)),
    ...setupAndTimeline(run, usable(style)),
    warning(`Interrupted after ${at} of virtual time: nothing is proven.`),
    strong(repeatCommand('run', { ...run.plan, ...run, real: undefined, ...classOptionsOf(run.plan.java) })),
  ]);
}

const titleLines = (scenario: string, { name }: RunPlan, { columns, palette }: TextStyle): string[] =>
  wrap(withShortTokens(scenario) + (scenario === name || name === UNNAMED ? '' : `: ${name}`), columns).map(
    palette.strong,
  );

/** The description, the seed, the ensemble, the choices that the seed made for the plan, and the timeline. */
function setupAndTimeline(
  { plan, seed, timeline, drawn = [] }: Omit<UnfinishedRun, 'scenario'> & Pick<RunRecord, 'drawn'>,
  style: TextStyle,
): string[] {
  const { columns, palette } = style;
  const { ensemble, release, description } = plan;
  const settings = [
    ...(plan.real === undefined ? [] : ['real servers']),
    ...(plan.real === undefined || plan.real.lockstep !== undefined ? [`seed ${printable(seed)}`] : []),
    `zoo.cfg: tickTime ${ensemble.tickTime}`,
    `initLimit ${ensemble.initLimit}`,
    `syncLimit ${ensemble.syncLimit}`,
    ...(release === undefined ? [] : [`release ${releaseName(release)}`]),
  ];
  return [
    ...(description.trim() === '' ? [] : wrap(description, columns)),
    ...[
      settings.join(' · '),
      `servers: ${ensemble.servers.map((server) => serverText(server, plan)).join(' · ')}`,
      ...quorumsText(ensemble),
    ].flatMap((line) => wrap(line, columns).map(palette.faint)),
    '',
    ...(drawn.length === 0 ? [] : [palette.strong('Generated from the seed')]),
    ...tableLines(drawn, columns - 2).map((line) => `  ${line}`),
    ...(drawn.length === 0 ? [] : ['']),
    ...timelineLines(timeline, style),
    '',
  ];
}

function serverText({ sid, host, learnerType }: ServerSpec, { serverReleases = [] }: RunPlan): string {
  const own = serverReleases.find((other) => other.sid === sid);
  const details = [
    String(sid),
    ...(learnerType === 'OBSERVER' ? ['observer'] : []),
    ...(own === undefined ? [] : [releaseName(own.release)]),
  ];
  return `${host} (${details.join(', ')})`;
}

/** Hierarchical quorums as they are written in zoo.cfg: `group.1=1:2:3 · weight.1=2`. */
function quorumsText({ groups, weights }: EnsembleConfig): string[] {
  if (groups === undefined) return [];
  const lines = [...groups].map(([id, sids]) => `group.${id}=${sids.join(':')}`);
  const weighted = [...(weights ?? [])].map(([sid, weight]) => `weight.${sid}=${weight}`);
  return [`quorums: ${[...lines, ...weighted].join(' · ')}`];
}

const MAX_NAME = 24;

/** The servers at the end of the run. Servers with the same digest have the same tree. */
function serversText({ servers }: RunResult, { lanes }: TimelineTable, { palette }: TextStyle): string[] {
  const rows = servers.map(({ sid, name, zabState, lastZxid, digest }, index) => {
    const state = LANES[lanes[index] ?? 'DOWN'];
    const isDown = zabState === 'DOWN';
    return [
      `${truncate(printable(name), MAX_NAME)} (${sid})`,
      ['BROADCAST', 'ELECTION', 'DOWN'].includes(zabState) ? state : `${state}, ${zabState}`,
      ...(isDown ? [] : [lastZxid, digest]),
    ];
  });
  const [head = '', ...lines] = tableLines([
    ['Servers', 'state', 'last zxid', 'digest of the tree'],
    ...rows,
  ]);
  return [palette.strong(head), ...lines, ''];
}
