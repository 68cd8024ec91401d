/** Lays findings out: what happened, why, and what to do next, and then as much evidence as there is room for. */
import { counted, listed, sum } from '../../../sim/kernel/numbers.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, padStart, printable, shortened, wrap } from '../layout/display-width.ts';
import { eventLines } from '../explanations/evidence-text.ts';
import { linkLines } from '../explanations/link-text.ts';
import { cutToFit, type Shown } from './cuts.ts';
import { repeatLines } from '../run/reproduce.ts';
import { trialLines } from '../explanations/trial-text.ts';
import { storyLines } from '../explanations/story-text.ts';
import { twinLines } from '../explanations/twin-text.ts';
import { checkHistoryLines } from '../explanations/znode-history-text.ts';
import { type Evidence, type Finding, KINDS, titleOf } from './finding.ts';
import { lengthText, waitRows } from '../explanations/wait-text.ts';

/** The report of a failure fits on one screen, with its chart and its commands. */
export const SCREEN_LINES = 30;

/** The report of a pass has at most this many lines beside its chart. */
export const PASS_LINES = 10;

const MARGIN = '  ';
const LABEL_WIDTH = 9;
const MAX_LINES = { why: 5, next: 3, also: 4 };
/** The first finding gets this many lines of evidence before any later finding is shown in full. */
const MIN_EVIDENCE = 5;
/** Evidence gets this many lines even if room is short. */
const LEAST_EVIDENCE = 2;
/** The history of a failed check is its only explanation, so it gets this many lines even if room is short. */
const MIN_HISTORY = 14;
const MAX_OF_A_KIND = 5;
/** Of many runs, this many findings after the first show their whole story, even if there is no room for it. */
const LATER_STORIES = 2;

/** Lays out findings in `room` lines if they can fit, or in full with `--verbose`. One of each kind is always shown. */
export function findingsLines(findings: readonly Finding[], style: TextStyle, room = Infinity): string[] {
  if (style.verbose === true || room === Infinity)
    return findings.flatMap((finding, index) => [
      ...(index > 0 ? [''] : []),
      ...findingLines(finding, style),
    ]);
  const [first, ...others] = findings;
  if (first === undefined) return [];
  const usual = usualLines(findings, style, room);
  // Several failures with commands of their own can't share one screen, so cutting the first wouldn't help.
  const hasSeveral = others.some(({ repeat }) => repeat !== undefined);
  if (first.kind !== 'held' && (usual.length <= room || hasSeveral)) return usual;
  const rest = restLines(findings, (later) => later.flatMap((one) => findingLines(headOf(one), style, 0)));
  const left = room - rest.length;
  const shown = cutToFit(first, (one) => filledLines(one, style, left, LEAST_EVIDENCE).length <= left);
  return [...filledLines(shown, style, left, LEAST_EVIDENCE), ...rest];
}

/** Whether the findings fit in `room` lines without any of the cuts that are the last resort. */
export const fitsIn = (findings: readonly Finding[], style: TextStyle, room: number): boolean =>
  usualLines(findings, style, room).length <= room;

function usualLines(findings: readonly Finding[], style: TextStyle, room: number): string[] {
  const [first] = findings;
  if (first === undefined) return [];
  const spare = room - findingLines(first, style, first.history ? room : MIN_EVIDENCE).length;
  const rest = restLines(findings, (later) => laterLines(later, style, spare));
  return [
    ...filledLines(first, style, room - rest.length, hasStory(first) ? MIN_EVIDENCE : LEAST_EVIDENCE),
    ...rest,
  ];
}

/** A finding whose evidence fills what its other rows leave of `room`, but gets at least `least` lines. */
const filledLines = (finding: Shown, style: TextStyle, room: number, least: number): string[] =>
  findingLines(
    finding,
    style,
    Math.max(finding.history ? MIN_HISTORY : least, room - findingLines(finding, style, 0).length),
  );

/** Lays out the findings after the first with `layOut`. Many of one kind are only counted. */
function restLines(findings: readonly Finding[], layOut: (later: readonly Finding[]) => string[]): string[] {
  const counts = new Map<string, number>();
  const [, ...later] = findings.filter(({ kind, repeat }) => {
    const earlier = counts.get(kind) ?? 0;
    counts.set(kind, earlier + 1);
    return earlier < MAX_OF_A_KIND || repeat !== undefined;
  });
  const hidden = findings.length - later.length - 1;
  return [...layOut(later), ...(hidden > 0 ? [`--verbose shows ${counted(hidden, 'more finding')}.`] : [])];
}

/** The least that is shown of a finding: its headline, its defects, and for a different run, which one that is. */
function headOf({
  kind,
  subject,
  what,
  place,
  note,
  runs,
  repeat,
  isOfOtherRun,
  commands = [],
  defects = [],
}: Finding): Finding {
  const needsCommand = (runs !== undefined || isOfOtherRun === true) && repeat === undefined;
  const blame = `broken by ${listed([...new Set(defects)])}`;
  const notes = defects.length === 0 ? note : [note ?? place, blame].filter(Boolean).join(', ');
  // The last command shows the run.
  return {
    kind,
    subject,
    what,
    place,
    note: notes,
    runs,
    repeat,
    commands: needsCommand ? commands.slice(-1) : [],
  };
}

/** The findings after the first. One that doesn't fit keeps its head and the shortest form of its cause. */
function laterLines(findings: readonly Finding[], style: TextStyle, room: number): string[] {
  const briefly = (finding: Finding): string[] => {
    const head = headOf(finding);
    const hasWhy = finding.wait === undefined && (head.commands?.length === 0 || finding.links?.length);
    const why = hasWhy ? finding.why?.slice(0, 1) : [];
    return findingLines(
      { ...head, ...(why?.length && { note: finding.note }), why, links: briefLinks(finding) },
      style,
      0,
    );
  };
  let spare = room - sum(findings, (finding) => briefly(finding).length + 1);
  const stories = findings.filter((one) => hasStory(one) && one.runs !== undefined).slice(0, LATER_STORIES);
  return findings.flatMap((finding) => {
    const brief = briefly(finding);
    const whole = findingLines(finding, style, LEAST_EVIDENCE);
    spare -= whole.length - brief.length;
    return ['', ...(spare < 0 && !stories.includes(finding) ? brief : whole)];
  });
}

/** The links that a shortened finding keeps. Of a chain with a wait, these are its first faults. */
function briefLinks(finding: Finding): readonly ChainLink[] {
  const { links = [], wait, why = [] } = finding;
  if (hasStory(finding)) return violationIn(finding);
  if (wait !== undefined) return links.filter(({ fault }) => fault !== undefined).slice(0, 2);
  // If further runs have tested several faults, `why` begins with a sentence about them.
  const tested = links.filter((link) => link.tested !== undefined);
  if (tested.length > 1) return tested;
  return why.length === 0 ? links.slice(0, 1) : [];
}

/** A story has a violation. It has no mark if the run without the blamed defects shares all of its violations. */
const hasStory = ({ links = [] }: Finding): boolean =>
  links.some((link) => (link.isViolation ?? link.violates ?? link.promise) !== undefined);

/** The violating step, and the proposal (the first link with `copies`), since the step may call the txn "it". */
const violationIn = ({ links = [] }: Finding): readonly ChainLink[] =>
  links.filter((link) => link.isViolation === true || link === links.find(({ copies }) => copies));

/** Lays out one finding. If `evidenceRoom` is Infinity, the other rows are not cut either. */
export function findingLines(finding: Shown, style: TextStyle, evidenceRoom = Infinity): string[] {
  const { kind, runs, links = [], commands = [], evidence = [], repeat } = finding;
  const inRow = { ...style, columns: style.columns - LABEL_WIDTH };
  const wrapped = (text: string): string[] => wrap(shortened(text), inRow.columns);
  const linesOf = (key: keyof typeof MAX_LINES): string[] =>
    within((finding[key] ?? []).map(wrapped), evidenceRoom === Infinity ? Infinity : MAX_LINES[key]).flat();
  const steps = historyLines(finding, inRow, evidenceRoom - Math.min(evidence.length, MIN_EVIDENCE));
  return [
    ...headLines(finding, style),
    ...row('Runs', runs === undefined ? [] : wrapped(runs), style),
    ...row(
      kind === 'held' ? 'Story' : 'Why',
      [
        ...(hasStory(finding) ? storyLines(links, inRow) : linkLines(links, finding.place, inRow)),
        ...[finding.rule ?? []].flat().flatMap(wrapped),
        ...linesOf('why'),
      ],
      style,
    ),
    ...row('Diff', twinLines(finding.twin, { ...style, columns: style.columns - LABEL_WIDTH }), style),
    ...row('Steps', steps, style),
    ...row('Phases', waitLines(finding, style), style),
    ...row(
      'Tried',
      trialLines(finding.trials ?? [], { ...style, columns: style.columns - LABEL_WIDTH }),
      style,
    ),
    ...row('Next', [...linesOf('next'), ...commands.map(printable).map(style.palette.strong)], style),
    ...row('Also', linesOf('also'), style),
    ...row('Seen', evidenceRoom === 0 ? [] : fitted(evidence, style, evidenceRoom - steps.length), style),
    ...(repeat === undefined ? [] : repeatLines(repeat, style.palette.strong)),
  ];
}

/** The history of a failed check. A few steps would explain nothing, so it's left out if there's no more room. */
const historyLines = ({ history }: Finding, style: TextStyle, room: number): string[] =>
  history === undefined || room < MIN_EVIDENCE ? [] : checkHistoryLines(history, style, room);

function waitLines({ wait, waitTitle, maxSpans = Infinity }: Shown, { columns }: TextStyle): string[] {
  if (wait === undefined || maxSpans === 0) return [];
  const longest = wait.parts.toSorted((a, b) => b.ms - a.ms).slice(0, maxSpans);
  const rows = waitRows({ ...wait, parts: wait.parts.filter((part) => longest.includes(part)) }).slice(
    0,
    maxSpans,
  );
  const lengths = rows.map(({ ms }) => lengthText(ms, wait));
  const width = Math.max(...lengths.map(({ length }) => length));
  return [
    ...(waitTitle === undefined ? [] : wrap(shortened(waitTitle), columns - LABEL_WIDTH)),
    ...rows.flatMap(({ text }, index) =>
      hanging(`${padStart(lengths[index] ?? '', width)}  `, shortened(text), columns - LABEL_WIDTH),
    ),
  ];
}

export function headLines(finding: Finding, style: TextStyle): string[] {
  const { columns, palette } = style;
  const { mark, colour } = KINDS[finding.kind];
  const plain = hanging(`${mark} `, shortened(titleOf(finding)), columns);
  const lines = plain.map((line) => palette.strong(palette[colour](line)));
  const note = printable(finding.note ?? finding.place ?? '');
  if (note === '') return lines;
  const gap = columns - displayWidth(`${plain.at(-1)}${note}`);
  if (gap >= MARGIN.length && gap !== Infinity)
    return lines.with(-1, `${lines.at(-1)}${' '.repeat(gap)}${palette.faint(note)}`);
  if (finding.note === undefined) return [...lines, ...row('Where', [note], style)];
  return [
    ...lines,
    ...wrap(`(${note})`, columns - MARGIN.length).map((line) => MARGIN + palette.faint(line)),
  ];
}

const row = (label: string, lines: readonly string[], { palette }: TextStyle): string[] =>
  lines.map((line, index) =>
    (index === 0
      ? palette.faint(pad(MARGIN + label, LABEL_WIDTH)) + line
      : pad('', LABEL_WIDTH) + line
    ).trimEnd(),
  );

/** The first groups of lines that fit together, and at least one. */
function within(groups: readonly string[][], room: number): string[][] {
  let used = 0;
  return groups.filter(({ length }, index) => (used += length) <= room || index === 0);
}

/** The best-ranked evidence that fits. Lines of equal rank are kept or cut together, so no title stands alone. */
function fitted(evidence: readonly Evidence[], { columns }: TextStyle, room: number): string[] {
  const items = evidence.map(({ text, rank, isWhole }) => ({
    rank,
    lines: eventLines(shortened(text), isWhole === true ? Infinity : columns - LABEL_WIDTH, 0),
  }));
  const ranks = items.flatMap(({ rank, lines }) => lines.map(() => rank)).toSorted((a, b) => a - b);
  const limit = ranks[room] ?? Infinity;
  return items.flatMap(({ rank, lines }, index) => (rank < limit || index === 0 ? lines : []));
}
