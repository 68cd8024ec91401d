/** Lays findings out: what happened, why, and what to do next, and then as much evidence as there is room for. */
import { counted, duration, sum } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, padStart, printable, shortened, wrap } from '../layout/display-width.ts';
import { eventLines } from '../explanations/evidence-text.ts';
import { repeatLines } from '../run/reproduce.ts';
import { storyLines } from '../explanations/story-text.ts';
import { type Evidence, type Finding, KINDS, type Reasons, titleOf } from './finding.ts';
import { lengthText, waitRows } from '../explanations/wait-text.ts';

/** A usual report fits on one screen. */
export const SCREEN_LINES = 30;

const MARGIN = '  ';
const LABEL_WIDTH = 9;
/** The most links of a chain that are shown, so that the next step is still on the first screen. */
const MAX_LINKS = 6;
const MAX_LINES = { why: 5, rules: 4, next: 3, also: 4 };
/** The first finding gets this many lines of evidence before any later finding is shown in full. */
const MIN_EVIDENCE = 5;
const MAX_OF_A_KIND = 5;
/** How many findings after the first show their whole story, even if there is no room for it. */
const LATER_STORIES = 2;

/** Lays out findings in about `room` lines, or in full with `--verbose`. At least one of each kind is shown. */
export function findingsLines(findings: readonly Finding[], style: TextStyle, room = Infinity): string[] {
  if (style.verbose === true || room === Infinity)
    return findings.flatMap((finding, index) => [
      ...(index > 0 ? [''] : []),
      ...findingLines(finding, style),
    ]);
  const counts = new Map<string, number>();
  const [first, ...others] = findings.filter(({ kind, repeat }) => {
    const earlier = counts.get(kind) ?? 0;
    counts.set(kind, earlier + 1);
    return earlier < MAX_OF_A_KIND || repeat !== undefined;
  });
  if (first === undefined) return [];
  const hidden = findings.length - others.length - 1;
  const rest = [
    ...laterLines(others, style, room - findingLines(first, style, MIN_EVIDENCE).length),
    ...(hidden > 0 ? [`--verbose shows ${counted(hidden, 'more finding')}.`] : []),
  ];
  const left = room - rest.length - findingLines(first, style, 0).length;
  return [...findingLines(first, style, Math.max(hasStory(first) ? MIN_EVIDENCE : 2, left)), ...rest];
}

/**
 * The findings after the first. One that does not fit keeps its headline, and its first cause or else its runs and a
 * command. The first rule of a chain always stays, because it is the shortest form of the reason.
 */
function laterLines(findings: readonly Finding[], style: TextStyle, room: number): string[] {
  const briefly = (finding: Finding): string[] => {
    const needsCommand = finding.runs !== undefined || finding.isOfOtherRun === true;
    // The last command shows the run.
    const commands = needsCommand && finding.repeat === undefined ? (finding.commands ?? []).slice(-1) : [];
    return findingLines(
      {
        ...finding,
        why:
          finding.wait === undefined && (commands.length === 0 || finding.links?.length)
            ? finding.why?.slice(0, 1)
            : [],
        links: briefLinks(finding),
        rule: undefined,
        wait: undefined,
        rules: [],
        trials: [],
        next: [],
        also: [],
        commands,
      },
      style,
      0,
    );
  };
  let spare = room - sum(findings, (finding) => briefly(finding).length + 1);
  const stories = findings.filter(hasStory).slice(0, LATER_STORIES);
  return findings.flatMap((finding) => {
    const brief = briefly(finding);
    const whole = findingLines(finding, style, 2);
    spare -= whole.length - brief.length;
    return ['', ...(spare < 0 && !stories.includes(finding) ? brief : whole)];
  });
}

/** The links that a shortened finding keeps. With a wait, `why` has no rule to give the reason, so faults do. */
function briefLinks(finding: Finding): readonly ChainLink[] {
  const { links = [], wait, why = [] } = finding;
  if (hasStory(finding)) return violationIn(finding);
  if (wait !== undefined) return links.filter(({ fault }) => fault !== undefined).slice(0, 2);
  // If further runs have tested several faults, `why` begins with a sentence about them.
  const tested = links.filter((link) => link.tested !== undefined);
  if (tested.length > 1) return tested;
  return why.length === 0 ? links.slice(0, 1) : [];
}

const hasStory = ({ links = [] }: Finding): boolean => links.some(({ isViolation }) => isViolation);

/** The violating step, and the proposal (the first link with `copies`), since the step may call the txn "it". */
const violationIn = ({ links = [] }: Finding): readonly ChainLink[] =>
  links.filter((link) => link.isViolation === true || link === links.find(({ copies }) => copies));

/** Lays out one finding. If `evidenceRoom` is Infinity, the other rows are not cut either. */
export function findingLines(finding: Finding, style: TextStyle, evidenceRoom = Infinity): string[] {
  const { kind, runs, commands = [], evidence = [], repeat } = finding;
  const wrapped = (text: string): string[] => wrap(shortened(text), style.columns - LABEL_WIDTH);
  const linesOf = (key: keyof typeof MAX_LINES): string[] =>
    within((finding[key] ?? []).map(wrapped), evidenceRoom === Infinity ? Infinity : MAX_LINES[key]).flat();
  return [
    ...headLines(finding, style),
    ...row('Runs', runs === undefined ? [] : wrapped(runs), style),
    ...row(
      kind === 'held' ? 'Story' : 'Why',
      [
        ...linkLines(finding, style, evidenceRoom),
        ...[finding.rule ?? []].flat().flatMap(wrapped),
        ...linesOf('why'),
      ],
      style,
    ),
    ...row('Phases', waitLines(finding, style), style),
    ...row('Rules', linesOf('rules'), style),
    ...row(
      'Tried',
      (finding.trials ?? []).flatMap(({ result, edit }) => [
        ...wrapped(result),
        ...edit.map(printable).map(style.palette.strong),
      ]),
      style,
    ),
    ...row('Next', [...linesOf('next'), ...commands.map(printable).map(style.palette.strong)], style),
    ...row('Also', linesOf('also'), style),
    ...row('Seen', evidenceRoom === 0 ? [] : fitted(evidence, style, evidenceRoom), style),
    ...(repeat === undefined ? [] : repeatLines(repeat, style.palette.strong)),
  ];
}

/** The rows of the cause and the next step, for a report that has a headline of its own. */
export const reasonLines = (reasons: Reasons, style: TextStyle): string[] =>
  findingLines({ kind: 'failed', subject: '', what: '', ...reasons }, style).slice(1);

/** Matches `lock.ts:31:15`, `Lock.java:31`, and a frame of Java such as `app.Lock.take(Lock.java:31)`. */
const PLACE = /^(.*?):(\d+)(?::\d+|\))?$/;

/** Shortens a place to its line if it is in the same file as the finding's place, or else drops its folders. */
function shortPlace(place: string, ofFinding = ''): string {
  const [, file, line] = PLACE.exec(place) ?? [];
  const isSameFile = file !== undefined && file === PLACE.exec(ofFinding)?.[1];
  return isSameFile ? `line ${line}` : place.replace(/^.*[/\\](?=[^/\\]*$)/, '');
}

/** The links of a chain, with times and places in columns. A long chain keeps its faults and its last links. */
function linkLines(finding: Finding, { columns, palette }: TextStyle, room: number): string[] {
  const { links = [], place: own } = finding;
  if (hasStory(finding)) return storyLines(links, { columns: columns - LABEL_WIDTH, palette });
  const byWorth = links.toSorted((a, b) => Number(a.fault !== undefined) - Number(b.fault !== undefined));
  const shown = room === Infinity ? links : links.filter((link) => byWorth.slice(-MAX_LINKS).includes(link));
  // Steps of client code are milliseconds apart, so show exact times if three links would read the same.
  const tenths = shown.map(({ atMs }) => duration(atMs));
  const isDense = tenths.some((time, index) => time === tenths[index + 2]);
  const times = shown.map(({ atMs }) => (isDense ? clockTime(fromMs(atMs)) : duration(atMs)));
  const timeWidth = Math.max(0, ...times.map(({ length }) => length));
  const places = shown.map(({ place = '' }) => printable(shortPlace(place, own)));
  const width = columns - LABEL_WIDTH;
  return shown.flatMap(({ text }, index) => {
    const place = places[index] ?? '';
    const gap = place === '' ? 0 : Math.min(displayWidth(place) + MARGIN.length, width / 2);
    const lines = hanging(
      `${padStart(times[index] ?? '', timeWidth)}  `,
      shortened(text),
      Math.floor(width - gap),
    );
    const [first = '', ...rest] = lines;
    const start = width === Infinity ? first + MARGIN : pad(first + MARGIN, width - displayWidth(place));
    return place === '' ? lines : [start + palette.faint(place), ...rest];
  });
}

function waitLines({ wait, waitTitle }: Reasons, { columns }: TextStyle): string[] {
  if (wait === undefined) return [];
  const rows = waitRows(wait);
  const lengths = rows.map(({ ms }) => lengthText(ms, wait));
  const width = Math.max(...lengths.map(({ length }) => length));
  return [
    ...(waitTitle === undefined ? [] : wrap(shortened(waitTitle), columns - LABEL_WIDTH)),
    ...rows.flatMap(({ text }, index) =>
      hanging(`${padStart(lengths[index] ?? '', width)}  `, shortened(text), columns - LABEL_WIDTH),
    ),
  ];
}

function headLines(finding: Finding, style: TextStyle): string[] {
  const { columns, palette } = style;
  const { mark, colour } = KINDS[finding.kind];
  const plain = hanging(`${mark} `, shortened(titleOf(finding)), columns);
  const lines = plain.map((line) => palette.strong(palette[colour](line)));
  if (finding.place === undefined) return lines;
  const place = printable(finding.place);
  const gap = columns - displayWidth(`${plain.at(-1)}${place}`);
  if (gap < MARGIN.length || gap === Infinity) return [...lines, ...row('Where', [place], style)];
  return lines.with(-1, `${lines.at(-1)}${' '.repeat(gap)}${palette.faint(place)}`);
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
