import { clockTime, fromMs } from '../../sim/kernel/time.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { type PromiseResult, type RunResult, stateOfPromise } from '../../sim/trace/result.ts';
import { absentServersText } from './absent-servers-text.ts';
import { WAITED_FOR, WHY_SO_LONG } from '../../sim/trace/liveness.ts';
import type { TextStyle } from './colours.ts';
import { pad, printable, wrap } from './display-width.ts';
import { brokenByLines } from './history/broken-by-text.ts';
import { loadText } from './load-text.ts';
import { counted, cutList, duration, grouped, listed, sum } from '../../sim/kernel/numbers.ts';
import { changesZooCfg, zooCfgChangeOf } from '../../sim/catalogues/zoo-cfg-change.ts';
import { operationsText, outagesText } from './outages-text.ts';
import { observersText } from './observers-text.ts';
import { type Outcome, type PartOutcome, worstOutcome } from '../../sim/trace/outcome.ts';
import { OUTCOME_MARKS } from './outcome-text.ts';
import { resultText } from './result-text.ts';
import type { RunRecord } from './run-record.ts';
import { sessionsText } from './sessions-text.ts';
import { rolloutsText, supervisorText } from './supervision-text.ts';
import { expectationLines, KEPT } from './verdict-text.ts';
import { behavioursWith, versionIn, versionsWith } from '../../protocol/release/release.ts';

const LABEL_WIDTH = 14;
/** How many faults are named. */
const MAX_FAULTS = 3;
/** How many missed expectations are named. Each client of a large group may miss the same one. */
const MAX_MISSED = 10;
/** How many expectations are shown with their witnesses. The summary should fit on one screen. */
const MAX_HELD = 5;

/** Lines with a label beside the first one. */
export const labelled = (label: string, lines: readonly string[], { palette }: TextStyle): string[] =>
  lines.map((line, index) => palette.strong(pad(index === 0 ? label : '', LABEL_WIDTH)) + line);

/** The width that is left beside a label. */
export const roomBesideLabel = ({ columns }: TextStyle): number => columns - LABEL_WIDTH;

/** The summary at the top of a report gives the result, what the clients experienced, and what was tested. */
export function summaryText({ plan, result, real }: RunRecord, style: TextStyle): string[] {
  const { palette } = style;
  const room = roomBesideLabel(style);
  const part = (label: string, lines: readonly string[]): string[] => labelled(label, lines, style);
  const wrapped = (texts: readonly string[]): string[] => texts.flatMap((text) => wrap(text, room));
  const { colour, headline, details } = resultText(result, plan.clients.length, real, unsimulatedTexts(plan));
  return [
    ...part('Result', [
      ...wrap(headline, room).map((line) => palette.strong(palette[colour](line))),
      ...wrapped(details),
      ...wrapped(luckyProbeTexts(plan, result)).map(palette.warning),
    ]),
    ...part('Clients', [
      ...wrapped(outagesText(plan, result)).map(result.outages.length === 0 ? palette.good : palette.warning),
      ...wrapped(lateRecoveryText(result)).map(palette.warning),
      ...wrapped(sessionsText(result)).map(palette.warning),
      ...wrapped(operationsText(result)),
      ...wrapped(loadText(plan, result)).map(palette.warning),
    ]),
    ...part('Rollouts', wrapped(rolloutsText(result))),
    ...part('Supervisor', wrapped(supervisorText(result)).map(palette.warning)),
    ...part('Servers', wrapped(absentServersText(result)).map(palette.warning)),
    ...part('Observers', wrapped(observersText(result))),
    ...part('Faults', wrapped(faultsText(result, plan)).map(palette.warning)),
    ...part('Promises', wrap(promisesSummary(result), room)),
    ...part('Defects', brokenByLines(result, room).map(palette.bad)),
    ...part('Expectations', expectationsSummary(result, { ...style, columns: room })),
  ];
}

function lateRecoveryText({ liveness: { late } }: RunResult): string[] {
  if (late === undefined) return [];
  const { ms, waitedFor } = late;
  const what = `Writes came back only ${duration(ms)} after the end of the scenario, when all faults had ended: the ensemble waited for ${WAITED_FOR[waitedFor]}.`;
  return [[what, WHY_SO_LONG[waitedFor] ?? []].flat().join(' ')];
}

export const faultsWithoutTarget = ({ faults }: RunResult): RunResult['faults'] =>
  faults.filter(({ kind, struck }) => kind !== 'heal' && struck.length === 0);

/**
 * The restarts that had no effect on running targets. `restart: all` usually means those that are down, so it counts
 * only if it has started none.
 */
export const idleRestarts = ({ faults }: RunResult, { timeline }: RunPlan): RunResult['faults'] =>
  faults.filter(({ text, struck, leftRunning }) => {
    if (leftRunning === undefined) return false;
    const fault = timeline.find((entry) => entry.text === text)?.fault;
    const changes = fault?.kind === 'restart' && (changesZooCfg(fault) || fault.release !== undefined);
    return changes || leftRunning.length === struck.length;
  });

/** In earlier releases, `restart` only started what was down. A file may still use it as a watchdog. */
export function repeatedStopsText({ faults }: RunResult): string[] {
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

/** The entries of the timeline whose event never came. An entry is known by its text, so an equal one may hide it. */
export const untriggeredFaults = ({ faults }: RunResult, { timeline }: RunPlan): readonly string[] =>
  timeline
    .filter(({ trigger, text }) => trigger.kind === 'when' && !faults.some((fault) => fault.text === text))
    .map(({ text }) => text);

/** Names only the faults that found no target or a running one, were never triggered, or were outside the model. */
function faultsText(result: RunResult, plan: RunPlan): string[] {
  const { outsideModel, promises } = result;
  const noTarget = faultsWithoutTarget(result);
  const untriggered = untriggeredFaults(result, plan).map(printable);
  // The result already names the only such fault if a promise did not survive it.
  const isNamed = outsideModel.length === 1 && promises.some(({ voidedBy }) => voidedBy !== undefined);
  const outside = isNamed ? [] : outsideModel.map(({ fault, atMs }) => ({ text: fault, atMs }));
  return [
    ...(noTarget.length === 0 ? [] : [`No target for ${faultList(noTarget)}.`]),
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

/** `12 tested, in 5,765 checks: all kept. Nothing in this run tests watches.` */
function promisesSummary({ promises, outcomes: parts }: RunResult): string {
  const isTested = ({ kept }: PromiseResult, index: number): boolean =>
    !kept || parts[index]?.outcome === 'held';
  const tested = promises.filter(isTested);
  const untested = promises
    .filter((promise, index) => !isTested(promise, index))
    .map(({ name }) => printable(name));
  const checks = sum(tested, ({ checked }) => checked);
  const outcomes = Object.entries(OUTCOMES).flatMap(([outcome, words]) => {
    const count = tested.filter((promise) => stateOfPromise(promise) === outcome).length;
    if (count === 0) return [];
    return [`${count === tested.length && count > 1 ? 'all' : grouped(count)} ${words}`];
  });
  return [
    ...(tested.length === 0
      ? []
      : [`${grouped(tested.length)} tested, in ${counted(checks, 'check')}: ${outcomes.join(', ')}.`]),
    ...(untested.length === 0 ? [] : [`Nothing in this run tests ${listed(untested)}.`]),
  ].join(' ');
}

const OUTCOMES = {
  broken: 'broken',
  unknown: 'not judged',
  void: 'not promised after that fault',
  kept: 'kept',
};

/** Shows each expectation with its witness or its reason. Those that have not held come first. */
function expectationsSummary({ outcomes }: RunResult, style: TextStyle): string[] {
  const { palette, verbose = false } = style;
  const all = outcomes.filter(({ kind }) => kind === 'expectation');
  if (verbose) return all.flatMap((expectation) => expectationLines(expectation, style));
  const having = (wanted: Outcome): PartOutcome[] => all.filter(({ outcome }) => outcome === wanted);
  const [others, held] = [[...having('failed'), ...having('notTested')], having('held')];
  const more = others.slice(MAX_MISSED);
  const linesOf = (parts: readonly PartOutcome[]): string[] =>
    parts.flatMap((part) => expectationLines(part, style));
  const rest = held.length > MAX_HELD ? ' With --verbose, each has its witness.' : '';
  const count = `${grouped(held.length)} of ${grouped(all.length)} met.${rest}`;
  return [
    ...linesOf(others.slice(0, MAX_MISSED)),
    ...(more.length === 0
      ? []
      : [
          palette.bad(
            `${OUTCOME_MARKS[worstOutcome(more)]} ${grouped(more.length)} more (--verbose lists them).`,
          ),
        ]),
    ...(held.length === 0 ? [] : [others.length === 0 ? palette.good(`${KEPT} ${count}`) : count]),
    ...linesOf(held.slice(0, MAX_HELD)),
  ];
}

// What a run seems to refute, but has not tested.

/** The defects around snapshot.trust.empty that an upgrade from 3.4 can meet, and that no simulated server has. */
function unsimulatedTexts({ ensemble, release, timeline, real }: RunPlan): readonly string[] {
  const has = (issue: string, name: string | undefined): boolean =>
    versionsWith(issue).includes(versionIn(name) ?? '');
  const values = timeline.map(({ fault }) => zooCfgChangeOf(fault).settings?.trustEmptySnapshot);
  const isTrusted = ensemble.trustEmptySnapshot || values.includes(true);
  if (real !== undefined || !isTrusted || !has('ZOOKEEPER-3056', release)) return [];
  const followersLoseTrust = values.includes(false) && ensemble.servers.length > 1;
  return ['ZOOKEEPER-3644', ...(followersLoseTrust ? ['ZOOKEEPER-3781'] : [])]
    .filter((issue) => timeline.some(({ fault }) => 'release' in fault && has(issue, fault.release)))
    .flatMap(behavioursWith)
    .map(({ issue, does }) => `Real servers may fail here: ${issue} is not simulated. ${does}`);
}

const luckyProbeTexts = ({ supervisor, ensemble }: RunPlan, { probeKills }: RunResult): readonly string[] =>
  supervisor?.liveness?.ask === 'serving' && ensemble.servers.length > 1 && probeKills === undefined
    ? [
        'The liveness probe fails while a server has no leader. It killed none in this run, but a longer election or synchronization was not tested.',
      ]
    : [];
