import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import type { CheckStory, StoryStep } from '../../../sim/model/trace/chain.ts';
import { stepOrigins, stepText } from '../../../sim/explain/code/history-steps.ts';
import { few } from '../../../sim/explain/facts/fact-text.ts';
import { PLAIN, type TextStyle } from '../layout/colours.ts';
import { displayWidth, hanging, pad, padStart, printable, truncate } from '../layout/display-width.ts';

const MAX_NAME = 20;

/** The style for test messages and files. It does not wrap lines, because the programs that show them do. */
export const UNWRAPPED: TextStyle = { columns: Infinity, palette: PLAIN };

/** The history of a znode, as `--path` prints it. */
export function znodeHistoryLines(path: string, steps: readonly StoryStep[], style: TextStyle): string[] {
  const lines = stepLines(steps, 2, style);
  return [
    style.palette.strong(`History of ${printable(path)}`),
    ...(lines.length > 0
      ? lines
      : ['  No client has used it, or a znode below it. `--path /` shows all znodes.']),
    '',
  ];
}

/** The pending awaits and the znode history that follow the evidence of a broken check of user code. */
export function checkHistoryLines(
  { awaits, paths, steps }: CheckStory,
  indent: number,
  style: TextStyle,
): string[] {
  const { columns, palette } = style;
  const margin = ' '.repeat(indent);
  const about = paths.length === 0 ? '' : ` the last operations on ${few(paths)}`;
  return [
    ...awaits.flatMap((line) => hanging(margin, line, columns)),
    ...(steps.length === 0 ? [] : hanging(margin, `before that:${about}`, columns)).map(palette.faint),
    ...stepLines(steps, indent + 2, style),
  ];
}

/** Steps that change no znode are faint. */
function stepLines(steps: readonly StoryStep[], indent: number, { columns, palette }: TextStyle): string[] {
  const nameOf = ({ who = '' }: StoryStep): string => truncate(printable(who), MAX_NAME);
  const nameWidth = steps.reduce((most, step) => Math.max(most, displayWidth(nameOf(step))), 0);
  const timeWidth = indent + clockTime(fromMs(steps.at(-1)?.atMs ?? 0)).length;
  const origins = stepOrigins(steps);
  return steps.flatMap((step, index) => {
    const { atMs, change } = step;
    const parts = [stepText(step), ...(origins[index] ?? [])];
    const label = `${padStart(clockTime(fromMs(atMs)), timeWidth)}  ${pad(nameOf(step), nameWidth)}  `;
    const lines = hanging(label, parts.join(' · '), columns);
    return change === undefined ? lines.map(palette.faint) : lines;
  });
}
