/** The report about the rounds of a scenario on real servers. */
import {
  changesVerdict,
  type Fact,
  type FactKind,
  factsOf,
  isSameSubject,
  OUTAGE_TOLERANCE,
} from '../../../scenarios/apps/real-servers/comparison.ts';
import { compareAnswers } from '../../../scenarios/apps/real-servers/calm-answers.ts';
import type { Observation } from '../../../scenarios/apps/real-servers/observation.ts';
import type { Round, RoundProgress } from '../../../scenarios/apps/real-servers/rounds.ts';
import { FACT_KINDS } from '../../../scenarios/apps/real-servers/summary.ts';
import { counted, duration, grouped, listed, sum } from '../../../sim/kernel/numbers.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { TextStyle } from '../colours.ts';
import { hanging, joinLines, printable, wrap } from '../display-width.ts';
import { usable } from '../layout.ts';
import type { Reporter, Write } from '../reporter.ts';
import type { RunRecord } from '../run-record.ts';
import { tableRows } from '../table.ts';
import { commandText, runLines } from '../terminal.ts';
import { hasOtherAnswer, resultText } from '../result-text.ts';
import { BROKEN, KEPT, promisesText, WARNING } from '../verdict-text.ts';
import { answerText, caveatsOf, shows, type Trial } from './answer.ts';
import { differenceText, partingText, realServersText, subjectText, valuesText } from './words.ts';
import { clientLines } from './clients-text.ts';
import { javaLines, uncontrolledLines } from './java-text.ts';

export function roundProgressText(reached: RoundProgress, { durationMs }: RunPlan): string {
  if ('seeds' in reached) return `comparing with ${counted(reached.seeds, 'simulated seed')}`;
  return reached.atMs < durationMs ? `${duration(reached.atMs)} of ${duration(durationMs)}` : 'settling';
}

/** `isBrief`: of the round that is shown, only the evidence is printed, and not the whole report. */
export function roundsReporter(write: Write, style: TextStyle, isBrief = false): Reporter {
  let rounds: Round[] = [];
  /** The first of the rounds that need most attention. */
  let shown: RunRecord | undefined;
  const verdicts: Verdict[] = [];
  return {
    onRun(record) {
      if (record.real !== undefined) rounds.push(record.real);
      if (shown === undefined || weightOf(record) > weightOf(shown)) shown = record;
    },
    endScenario({ untested }) {
      const last = rounds.at(-1);
      if (shown === undefined || last === undefined) return;
      const trial = { plan: shown.plan, rounds, last, untested };
      write((verdicts.length === 0 ? '' : '\n') + roundsText(trial, shown, usable(style), isBrief));
      verdicts.push(verdictOf(trial, shown));
      [rounds, shown] = [[], undefined];
    },
    end() {
      if (verdicts.length > 1) write(joinLines(['', summaryLine(verdicts, style)]));
    },
  };
}

/** The best is first. */
const COLOURS = ['good', 'warning', 'bad'] as const;
const MARKS = { good: KEPT, warning: WARNING, bad: BROKEN } as const;

/** The verdict counts most, then harm, then a warning, and then a difference. */
const weightOf = ({ result, plan, real }: RunRecord): number =>
  8 * ['kept', 'failed', 'broken'].indexOf(result.verdict) +
  4 * Number((result.harm ?? 'none') !== 'none') +
  2 * Number(resultText(result, plan.clients.length, real).colour !== 'good') +
  Number(real?.folder !== undefined);

interface Verdict {
  readonly scenario: string;
  readonly colour: (typeof COLOURS)[number];
  readonly text: string;
}

/** What the worst round did to its clients. Agreement with the simulator never makes that better. */
function verdictOf({ plan, rounds, last }: Trial, { result, real }: RunRecord): Verdict {
  const { colour, worst } = resultText(result, plan.clients.length, real);
  const agrees = rounds.every((round) => round.agrees);
  const which =
    rounds.length > 1 && colour !== 'good' ? `, round ${real?.number ?? 1} of ${rounds.length}` : '';
  return {
    scenario: result.scenario,
    colour: colour === 'good' && !agrees ? 'warning' : colour,
    text: `${realServersText(last)}${which}: ${worst}${shownText(plan, rounds)}${agrees ? '' : ' The simulator differs.'}`,
  };
}

/** In the scenario of a known defect, another failure must not pass for that defect. */
function shownText({ history }: RunPlan, rounds: readonly Round[]): string {
  if (history === undefined) return '';
  const hasShown = rounds.some((round) => shows(round, history.breaks, history.issue));
  return ` ${history.issue} ${hasShown ? 'showed' : 'did not show'}.`;
}

/** The verdict of the last scenario must not pass for that of all. */
function summaryLine(verdicts: readonly Verdict[], { palette }: TextStyle): string {
  const colour = COLOURS.findLast((one) => verdicts.some((verdict) => verdict.colour === one)) ?? 'good';
  const names = verdicts
    .filter((verdict) => verdict.colour === colour)
    .map(({ scenario }) => printable(scenario));
  const ending = {
    good: 'passed',
    warning: `passed with a warning: ${listed(names)}`,
    bad: `failed: ${listed(names)}`,
  }[colour];
  return palette[colour](
    `${MARKS[colour]} On real servers, ${names.length} of ${counted(verdicts.length, 'scenario')} ${ending}.`,
  );
}

function roundsText(trial: Trial, shown: RunRecord, style: TextStyle, isBrief: boolean): string {
  const { columns, palette } = style;
  const { rounds } = trial;
  const { colour, text: verdict } = verdictOf(trial, shown);
  const details = isBrief
    ? [
        ...promisesText(shown.result, style),
        ...javaLines(shown.result, style),
        ...clientLines(shown.result, style),
        ...uncontrolledLines(shown.result, style),
      ]
    : runLines(shown, style);
  const title = `Round ${shown.real?.number ?? 1} of ${rounds.length}`;
  return joinLines([
    ...wrap(answerText(trial), columns).map((line) => palette.strong(palette[colour](line))),
    ...caveatsOf(trial).flatMap((text) => wrap(text, columns)),
    '',
    ...(rounds.length > 1 && details.length > 0 ? [palette.faint(title)] : []),
    ...details,
    ...sideBySide(trial, style),
    '',
    ...differencesText(trial, style),
    ...rounds.flatMap(({ number, folder }) =>
      folder === undefined
        ? []
        : [`The logs, data, trace and page of round ${number} are in ${printable(folder)}`],
    ),
    commandText(
      shown.real?.command ?? '',
      shown.real?.lockstep === undefined
        ? 'new rounds; none repeats'
        : `fingerprint ${shown.result.fingerprint}`,
      style,
    ),
    // The verdict is not wrapped, so that the last line has its mark.
    palette.strong(palette[colour](`${MARKS[colour]} ${verdict}`)),
  ]);
}

/** The value of a fact that needs no attention. Facts that have it in all runs share one row. */
const USUAL: Readonly<Partial<Record<FactKind, { value: Fact['value']; all: string; others: string }>>> = {
  promise: { value: 'kept', all: 'all promises', others: 'other promises' },
  expectation: { value: 'met', all: 'all expectations', others: 'other expectations' },
  trigger: { value: 'fired', all: 'all triggers', others: 'other triggers' },
  sessions: { value: 0, all: 'expired sessions', others: 'other expired sessions' },
};

type Row = readonly [mark: string, subject: string, real: string, simulated: string];
const DIFFERS = '≠';

const OWN_ROWS: Readonly<Partial<Record<FactKind, (trial: Trial) => readonly Row[]>>> = {
  answer: answerRows,
  synchronization: synchronizationRows,
};

function sideBySide(trial: Trial, { columns, palette, verbose = false }: TextStyle): string[] {
  const { rounds, last } = trial;
  const rows: readonly Row[] = [
    [
      '',
      'Side by side',
      `real, ${counted(rounds.length, 'round')}`,
      `simulated, ${counted(last.simulated.length, 'seed')}`,
    ],
    ...FACT_KINDS.flatMap((kind) => OWN_ROWS[kind]?.(trial) ?? factRows(trial, kind, verbose)),
  ];
  return tableRows(
    rows.map(([, ...cells]) => cells),
    columns - 2,
  ).flatMap((lines, index) => {
    const mark = rows[index]?.[0] ?? '';
    const marked = lines.map((line, at) => `${(at === 0 ? mark : '').padEnd(2)}${line}`);
    return index === 0 ? marked.map(palette.strong) : mark === DIFFERS ? marked.map(palette.warning) : marked;
  });
}

function factRows({ plan, rounds, last }: Trial, kind: FactKind, verbose: boolean): readonly Row[] {
  const factsIn = (runs: readonly Observation[]): readonly Fact[] =>
    runs.flatMap((run) => factsOf(plan, run).filter((fact) => fact.kind === kind));
  const [real, simulated] = [factsIn(rounds.map(({ observed }) => observed)), factsIn(last.simulated)];
  const subjectsOf = (facts: readonly Fact[]): readonly string[] => [
    ...new Set(facts.map(({ subject }) => subject)),
  ];
  const usual = USUAL[kind];
  const listedOnes = subjectsOf(
    [...real, ...simulated].filter(({ value }) => verbose || value !== usual?.value),
  );
  const rows = listedOnes.map((subject): Row => {
    const cell = (facts: readonly Fact[]): string => {
      const values = facts.filter((fact) => fact.subject === subject).map(({ value }) => value);
      if (typeof values[0] === 'number') return valuesText(kind, values);
      return tally(values.map((value) => valuesText(kind, [value])));
    };
    const differs = rounds.some(({ differences }) =>
      differences.some((one) => isSameSubject(one, { kind, subject })),
    );
    return [differs ? DIFFERS : '', subjectText({ kind, subject }), cell(real), cell(simulated)];
  });
  if (usual === undefined || subjectsOf(real).length === rows.length) return rows;
  return [
    ...rows,
    ['', rows.length === 0 ? usual.all : usual.others, String(usual.value), String(usual.value)],
  ];
}

function answerRows({ rounds }: Trial): readonly Row[] {
  const count = sum(rounds, ({ observed, simulated }) => compareAnswers(observed, simulated).compared);
  const differs = rounds.some(hasOtherAnswer);
  if (count === 0) return [];
  return [
    [
      differs ? DIFFERS : '',
      'answers before any fault or race',
      grouped(count),
      differs ? 'not the same' : 'the same',
    ],
  ];
}

/** For each server, the kinds of its synchronizations in their order. More than three alike are counted. */
function synchronizationRows({ plan, rounds, last }: Trial): readonly Row[] {
  const modesOf = ({ milestones }: Observation, host: string): string =>
    milestones
      .flatMap((one) => (one.kind === 'synchronization' && one.server === host ? [one.mode] : []))
      .join(' ')
      .replace(/(\w+)( \1){3,}/g, (all, mode: string) => `${all.split(' ').length}×${mode}`) || 'none';
  return plan.ensemble.servers.map(({ host }): Row => {
    const cell = (runs: readonly Observation[]): string => tally(runs.map((run) => modesOf(run, host)));
    const differs = rounds.some(({ differences }) => differences.some(({ server }) => server === host));
    const real = cell(rounds.map(({ observed }) => observed));
    return [differs ? DIFFERS : '', `synchronizations of ${host}`, real, cell(last.simulated)];
  });
}

const MOST_VALUES = 3;

/** `broken` if all runs have that value, and otherwise the most frequent ones: `broken in 3, kept in 2`. */
function tally(values: readonly string[]): string {
  const counts = [...new Set(values)]
    .map((value) => ({ value, count: values.filter((other) => other === value).length }))
    .toSorted((a, b) => b.count - a.count);
  if (counts.length === 1) return counts[0]?.value ?? '';
  const texts = counts.slice(0, MOST_VALUES).map(({ value, count }) => `${value} in ${count}`);
  return [...texts, ...(counts.length > MOST_VALUES ? ['…'] : [])].join(', ');
}

/** Later rounds mostly repeat the differences of the first ones. */
const MOST_ROUNDS = 3;

function differencesText(
  { rounds, last }: Trial,
  { columns, palette, verbose = false }: TextStyle,
): string[] {
  const differing = rounds.filter(({ differences }) => differences.length > 0);
  const disagreeing = rounds.filter(({ agrees }) => !agrees).length;
  const hasOutage = differing.some(({ differences }) => differences.some(({ kind }) => kind === 'outage'));
  const tolerance = `Outages count as equal within ${duration(OUTAGE_TOLERANCE.ms)} or ${100 * OUTAGE_TOLERANCE.share} %.`;
  const what = differing.some(({ differences }) => differences.some(changesVerdict))
    ? 'in promises or expectations'
    : differing.some(hasOtherAnswer)
      ? 'in an answer'
      : 'widely in the time without writes';
  const where = `in ${disagreeing} of ${counted(rounds.length, 'round')}`;
  return [
    ...(verbose ? differing : differing.slice(0, MOST_ROUNDS)).flatMap(({ number, differences, parting }) => [
      palette.strong(`Round ${number} differs from all ${counted(last.simulated.length, 'simulated seed')}`),
      ...differences
        .flatMap((one) => hanging(`  ${DIFFERS} `, differenceText(one), columns))
        .map(palette.warning),
      ...hanging('  ', partingText(parting), columns),
    ]),
    ...(hasOutage ? [palette.faint(tolerance)] : []),
    disagreeing === 0
      ? 'Real servers and the simulator agree in promises and expectations.'
      : palette.warning(`${DIFFERS} Real servers and the simulator differ ${what}, ${where}.`),
  ];
}
