import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, grouped, shortened } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import type { CheckStory, StoryStep } from '../../../sim/model/trace/chain.ts';
import { bestSteps, SHOWN_STEPS, stepOrigins, stepText } from '../../../sim/explain/code/history-steps.ts';
import { PLAIN, type TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, padStart, printable, truncate } from '../layout/display-width.ts';

const MAX_NAME = 20;
/** A step may quote a long report or error of the user's. It's cut to this length, so that a step stays one line. */
const MAX_STEP = 160;
/** A short history says what at most this many clients were waiting for. */
const MAX_WAITS = 3;
/** Curator's prefix of a protected znode. It can be cut, because the sequence number identifies the znode too. */
const CURATOR_ID = /_c_[\da-f-]{36}/g;
/** The first group of a UUID is enough to tell it from the others in a run. */
const UUID = /\b([\da-f]{8})(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g;

/** The style for test messages and files. It does not wrap lines, because the programs that show them do. */
export const UNWRAPPED: TextStyle = { columns: Infinity, palette: PLAIN };

/** The history of a znode, as `--path` prints it. */
export function znodeHistoryLines(path: string, steps: readonly StoryStep[], style: TextStyle): string[] {
  const lines = stepLines(steps, stepOrigins(steps), { ...style, columns: style.columns - 2 }).map(
    (line) => `  ${line}`,
  );
  return [
    style.palette.strong(`History of ${printable(path)}`),
    ...(lines.length > 0
      ? lines
      : ['  No client has used it, or a znode below it. `--path /` shows all znodes.']),
    '',
  ];
}

/** The history of a failed check, with the words that tell readers of this report how to see all its steps. */
export interface CheckHistory extends CheckStory {
  readonly verboseHint?: string;
}

/** The most relevant steps before a failed check, and what the clients were then waiting for, in `room` lines. */
export function checkHistoryLines(history: CheckHistory, style: TextStyle, room = Infinity): string[] {
  if (style.verbose === true) return linesWith(history, Infinity, style);
  const brief = { ...history, awaits: history.awaits.slice(0, MAX_WAITS) };
  // A step takes several lines in a narrow terminal, so the number of steps that fit has to be tried out.
  for (let count = SHOWN_STEPS; ; count--) {
    const lines = linesWith(brief, count, style);
    if (lines.length <= room || count === 1) return lines;
  }
}

function linesWith(history: CheckHistory, count: number, style: TextStyle): string[] {
  const { columns, palette } = style;
  const steps = bestSteps(history.steps, count);
  const mainFile = history.place === undefined ? mostUsedFile(steps) : undefined;
  const where = history.place ?? mainFile;
  const places = steps.map(({ place }) => (place === undefined ? [] : [briefPlace(place, where)]));
  const cut = (text: string): string => {
    const short = text.replace(CURATOR_ID, '…').replace(UUID, '$1…');
    return count === Infinity ? text : shortened(short, MAX_STEP);
  };
  return [
    ...titleOf(history, steps, mainFile).flatMap((title) => hanging('', title, columns).map(palette.faint)),
    ...stepLines(
      steps.map((step) => ({ ...step, text: cut(step.text) })),
      places,
      style,
    ),
    ...history.awaits.flatMap((line) => hanging('', cut(withBriefPlaces(line, where)), columns)),
  ];
}

/** Explains the marks in the steps. A whole history without marks needs no title. */
function titleOf(history: CheckHistory, shown: readonly StoryStep[], file: string | undefined): string[] {
  const { total, steps, verboseHint = '--verbose' } = history;
  const more = `${verboseHint} shows ${steps.length === total ? 'all' : grouped(steps.length)}`;
  const numbered = shown.find(({ sessionNumber }) => sessionNumber !== undefined);
  const sentences = [
    ...(shown.length < total
      ? [`${shown.length} of ${counted(total, 'step')}${shown.length < steps.length ? ` (${more})` : ''}.`]
      : []),
    ...(shown.some(({ leftOut }) => leftOut !== undefined) ? ['+N: steps left out.'] : []),
    ...(numbered === undefined ? [] : ["#N: the client's Nth session."]),
    ...(file === undefined ? [] : [`"line N" is in ${file}.`]),
  ];
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

const fileOf = (place: string): string => place.replace(/(?::\d+){1,2}$/, '');

function mostUsedFile(steps: readonly StoryStep[]): string | undefined {
  const places = steps.flatMap(({ place }) => (place === undefined || fileOf(place) === place ? [] : place));
  return [...groupBy(places, fileOf)].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

/** `line 31` for a place in the file of `Where`, and otherwise `lock.ts:31`. */
function briefPlace(place: string, where = ''): string {
  const file = fileOf(place);
  const [, line] = place.slice(file.length).split(':');
  if (line === undefined) return place;
  return `/${fileOf(where)}`.endsWith(`/${file}`) ? `line ${line}` : `${file}:${line}`;
}

/** Shortens the place in a sentence such as `ann waited for a timer, at src/lock.ts:31:15`. */
const withBriefPlaces = (text: string, where: string | undefined): string =>
  text.replace(/(?<=, at )(?:\S*\/)?(\S+?:\d+(?::\d+)?)(?=[;,]|$)/, (place, name: string) =>
    fileOf(place) === fileOf(where ?? '') ? briefPlace(place, where) : briefPlace(name),
  );

/** Steps that change no znode are faint. `origins` are the place and the session to print after each step. */
function stepLines(
  steps: readonly StoryStep[],
  origins: readonly (readonly string[])[],
  { columns, palette }: TextStyle,
): string[] {
  const cells = steps.map(({ atMs, who = '', sessionNumber, leftOut }) => ({
    gap: leftOut === undefined ? '' : `+${leftOut} `,
    time: clockTime(fromMs(atMs)),
    name: truncate(printable(who), MAX_NAME) + (sessionNumber === undefined ? '' : `#${sessionNumber}`),
  }));
  const widthOf = (column: keyof (typeof cells)[number]): number =>
    cells.reduce((most, cell) => Math.max(most, displayWidth(cell[column])), 0);
  const gapWidth = widthOf('gap');
  const timeWidth = widthOf('time');
  const nameWidth = widthOf('name');
  return steps.flatMap((step, index) => {
    const { gap = '', time = '', name = '' } = cells[index] ?? {};
    const label = `${pad(gap, gapWidth)}${padStart(time, timeWidth)}  ${pad(name, nameWidth)}  `;
    const lines = hanging(label, [stepText(step), ...(origins[index] ?? [])].join(' · '), columns);
    return step.change === undefined ? lines.map(palette.faint) : lines;
  });
}
