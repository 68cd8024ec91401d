import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import { isHandWritten, type RunPlan } from '../../../sim/model/plan/plan.ts';
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { absentServersText } from '../metrics/absent-servers-text.ts';
import { WAITED_FOR } from '../../../sim/model/trace/liveness.ts';
import type { TextStyle } from '../layout/colours.ts';
import { hanging, pad, printable, wrap } from '../layout/display-width.ts';
import { trialLines, trialParagraphs } from '../explanations/trial-text.ts';
import type { Finding } from '../findings/finding.ts';
import type { WholeRun } from '../findings/harms.ts';
import { loadText } from '../metrics/load-text.ts';
import { cutList, duration } from '../../../sim/kernel/numbers.ts';
import { changesZooCfg } from '../../../sim/model/catalogues/zoo-cfg-change.ts';
import { operationsText, outagesText } from '../metrics/outages-text.ts';
import { observersText } from '../metrics/observers-text.ts';
import { sessionsText } from '../metrics/sessions-text.ts';
import { rolloutsText, supervisorText } from '../metrics/supervision-text.ts';
import { OUTCOME_MARKS } from './outcome-text.ts';

const LABEL_WIDTH = 14;
/** How many faults are named. */
const MAX_FAULTS = 3;

const withLabel = (label: string, lines: readonly string[], { palette }: TextStyle): string[] =>
  lines.map((line, index) => palette.strong(pad(index === 0 ? label : '', LABEL_WIDTH)) + line);

/** Wraps texts beside a label. */
export const labelled = (label: string, texts: readonly string[], style: TextStyle): string[] =>
  withLabel(
    label,
    texts.flatMap((text) => wrap(text, style.columns - LABEL_WIDTH)),
    style,
  );

/** All that the clients experienced, and each expectation, for `--verbose`. */
export function summaryText(run: WholeRun, findings: readonly Finding[], style: TextStyle): string[] {
  const { plan, result } = run;
  const clients = [
    ...outagesText(plan, result),
    ...lateRecoveryText(result),
    ...sessionsText(result),
    ...operationsText(result, isHandWritten(plan)),
    ...loadText(plan, result),
  ];
  const told = new Set(findings.flatMap(({ trials = [] }) => trials.map(({ text }) => text)));
  const trials = [...result.outages.map(({ chain }) => chain), result.latency.writes]
    .map((of) => trialParagraphs({ remedies: of?.remedies ?? [] }))
    .filter(([first]) => first !== undefined && !told.has(first.text));
  const inner = { ...style, columns: style.columns - LABEL_WIDTH };
  const expectations = result.outcomes
    .filter(({ kind }) => kind === 'expectation')
    .flatMap((part) => expectationLines(part, inner));
  return [
    ...labelled('Clients', clients, style),
    ...withLabel('Tried', trialLines(trials.flat(), inner), style),
    ...Object.entries(notesOn(run)).flatMap(([label, texts]) => labelled(label, texts, style)),
    ...withLabel('Expectations', expectations, style),
  ];
}

const COLOURS = { held: 'good', notTested: 'warning', failed: 'bad' } as const;

function expectationLines(
  { name, outcome, why, witness }: PartOutcome,
  { columns, palette }: TextStyle,
): string[] {
  const text = witness === undefined ? name : `${name}: ${printable(witness)}`;
  const lines = hanging(`${OUTCOME_MARKS[outcome]} `, text, columns).map(palette[COLOURS[outcome]]);
  if (why === undefined) return lines;
  return [...lines, ...hanging('    ', outcome === 'notTested' ? `not tested: ${why}` : why, columns)];
}

/** The notes on servers and faults, by their labels. */
export const notesOn = ({ plan, result }: WholeRun): Readonly<Record<string, readonly string[]>> => ({
  Rollouts: rolloutsText(result),
  Supervisor: [...supervisorText(result), ...luckyProbeTexts(plan, result)],
  Servers: absentServersText(result),
  Observers: observersText(result),
  Faults: faultsText(result, plan),
});

/** What else is worth knowing of a run that has held, the most surprising first. */
export const sideEffectsText = ({ plan, result }: WholeRun): readonly string[] => [
  ...luckyProbeTexts(plan, result),
  ...(isHandWritten(plan) ? repeatedStopsText(result) : []),
  ...lateRecoveryText(result),
  ...loadText(plan, result),
  ...operationsText(result, isHandWritten(plan)),
  ...rolloutsText(result),
  ...absentServersText(result),
];

function lateRecoveryText({ liveness: { late } }: RunResult): string[] {
  if (late === undefined) return [];
  const { ms, waitedFor } = late;
  return [
    `Writes came back only ${duration(ms)} after the end of the scenario, when all faults had ended: the ensemble waited for ${WAITED_FOR[waitedFor]}.`,
  ];
}

const faultsWithoutTarget = ({ faults }: RunResult): RunResult['faults'] =>
  faults.filter(({ kind, struck }) => kind !== 'heal' && struck.length === 0);

/**
 * The restarts that left a running target as it was. `restart: all` usually means the servers that are down, so it is
 * listed only if it has started none, or was meant to change the zoo.cfg or the release.
 */
const idleRestarts = ({ faults }: RunResult, { timeline }: RunPlan): RunResult['faults'] =>
  faults.filter(({ text, struck, leftRunning }) => {
    if (leftRunning === undefined) return false;
    const fault = timeline.find((entry) => entry.text === text)?.fault;
    const changes = fault?.kind === 'restart' && (changesZooCfg(fault) || fault.release !== undefined);
    return changes || leftRunning.length === struck.length;
  });

/** Warns if a `restart` stops one process repeatedly, because most such entries are meant to start what is down. */
function repeatedStopsText({ faults }: RunResult): string[] {
  const stops = new Set<string>();
  for (const { text, stopped = [] } of faults)
    for (const key of stopped.map((name) => `${name} ${text}`)) {
      if (stops.has(key))
        return [
          `\`${printable(text)}\` stops a running process again and again. To start only what is down, add \`onlyIfDown: true\`.`,
        ];
      stops.add(key);
    }
  return [];
}

function restartsText(result: RunResult, plan: RunPlan): string[] {
  const sentence = (faults: RunResult['faults'], key: 'stopped' | 'leftRunning', what: string): string[] => {
    const names = [...new Set(faults.flatMap((fault) => fault[key] ?? []))].map(printable);
    if (names.length === 0) return [];
    return [
      `${cutList(names, MAX_FAULTS)} ${names.length === 1 ? 'was' : 'were'} running, and ${what} ${faultList(faults)}.`,
    ];
  };
  const stopping = result.faults.filter(({ stopped }) => stopped !== undefined);
  return [
    ...sentence(stopping, 'stopped', 'stopped first by'),
    ...repeatedStopsText(result),
    ...sentence(idleRestarts(result, plan), 'leftRunning', 'not affected by'),
  ];
}

/** The `when` entries whose event never came. One is overlooked if another with the same text was triggered. */
const untriggeredFaults = ({ faults }: RunResult, { timeline }: RunPlan): readonly string[] =>
  timeline
    .filter(({ trigger, text }) => trigger.kind === 'when' && !faults.some((fault) => fault.text === text))
    .map(({ text }) => text);

/** Names only the faults that found no target or a running one, were never triggered, or were outside the model. */
function faultsText(result: RunResult, plan: RunPlan): string[] {
  const { outsideModel, promises } = result;
  const noTarget = faultsWithoutTarget(result);
  const untriggered = untriggeredFaults(result, plan).map(printable);
  const named = [...noTarget.map(({ text }) => text), ...untriggered];
  const idle = (result.idleFaults ?? []).flatMap(({ text }) => (named.includes(text) ? [] : `\`${text}\``));
  // If there is just one fault outside the model and it excuses a broken promise, a finding already names it.
  const isNamed = outsideModel.length === 1 && promises.some(({ voidedBy }) => voidedBy !== undefined);
  const outside = isNamed ? [] : outsideModel.map(({ fault, atMs }) => ({ text: fault, atMs }));
  return [
    ...(noTarget.length === 0 ? [] : [`No target for ${faultList(noTarget)}.`]),
    ...(idle.length === 0 ? [] : [`No effect of ${cutList(idle, MAX_FAULTS)}.`]),
    ...restartsText(result, plan),
    ...(untriggered.length === 0
      ? []
      : [`The event of \`when\` never came for ${cutList(untriggered, MAX_FAULTS)}.`]),
    ...(outside.length === 0 ? [] : [`More than ZooKeeper promises to survive: ${faultList(outside)}.`]),
  ];
}

const faultList = (faults: readonly { readonly text: string; readonly atMs: number }[]): string =>
  cutList(
    faults.map(({ text, atMs }) => `${printable(text)} at ${clockTime(fromMs(atMs))}`),
    MAX_FAULTS,
  );

const luckyProbeTexts = ({ supervisor, ensemble }: RunPlan, { probeKills }: RunResult): readonly string[] =>
  supervisor?.liveness?.ask === 'serving' && ensemble.servers.length > 1 && probeKills === undefined
    ? [
        'The liveness probe fails while a server has no leader. It killed none in this run, but a longer election or synchronization was not tested.',
      ]
    : [];
