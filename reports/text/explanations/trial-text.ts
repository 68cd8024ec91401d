/** The one printer of trials. It words a trial from its edit and its measurements, and takes no sentence. */
import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, duration, latencyText } from '../../../sim/kernel/numbers.ts';
import { editWords, type EditTrial, type TrialResult, type Trials } from '../../../sim/model/trace/trial.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, printable, shortened, truncate, wrap } from '../layout/display-width.ts';
import { addedFlags, option } from '../layout/shell-words.ts';
import { repeatCommand } from '../run/reproduce.ts';

/** A sentence, and the flags or commands that it introduces. */
export interface TrialParagraph {
  readonly text: string;
  /** `code` is ready to paste, so it's never wrapped. `note` says what the edit replaces. */
  readonly items: readonly { readonly code: string; readonly note?: string | undefined }[];
}

/** Edits with the same result share a paragraph. The last paragraph has the command to which they're added. */
export function trialParagraphs({ remedies, otherEdits = [] }: Trials): readonly TrialParagraph[] {
  const others = otherEdits.length;
  if (remedies.length === 0)
    return others === 0
      ? []
      : [{ text: `${counted(others, 'edit')} didn't fix it (see --json).`, items: [] }];
  const round = remedies[0]?.base.round === undefined ? '' : ` in round ${remedies[0].base.round}`;
  const added = remedies.find((trial) => flagsOf(trial) !== undefined);
  const codeOf = (trial: EditTrial): string =>
    (trial.tried.range === added?.tried.range ? flagsOf(trial) : undefined) ?? commandOf(trial);
  const results = [...groupBy(remedies, ({ tried }) => resultText(tried))].map(([result, same]) => ({
    text: `With ${same.length === 1 ? 'this edit' : 'any one of these edits'}${round}, ${result}:`,
    items: same.map((trial) => ({ code: codeOf(trial), note: replacedText(trial) })),
  }));
  const rest = others === 0 ? [] : [`${counted(others, 'other edit')} didn't fix it.`];
  const save = added?.base.isUnsaved === true ? 'save the scenario and add the edit' : 'add it';
  const text = [...rest, ...(added ? [`To run an edit, ${save} to:`] : [])].join(' ');
  const items = added ? [{ code: commandOf({ ...added, edit: { vary: [] } }) }] : [];
  return text === '' ? results : [...results, { text, items }];
}

/** The edit as flags to append. It needs a whole command if it replaces an option, or if shells need escapes for it. */
const flagsOf = ({ edit, base }: EditTrial): string | undefined =>
  edit.release !== undefined && base.release !== undefined ? undefined : addedFlags(editWords(edit));

const commandOf = ({ edit, base, tried }: EditTrial): string =>
  repeatCommand('run', { ...base, release: edit.release ?? base.release }, [
    tried.seeds === 1 ? '--seed' : '--seeds',
    tried.range,
    ...option('--rounds', base.round?.toString()),
    ...editWords({ vary: edit.vary }),
  ]);

/** What a deletion removes, or the old value of a single key. An edit of several keys speaks for itself. */
function replacedText({ edit, base, replaces }: EditTrial): string | undefined {
  const isDeletion = edit.vary.every((choice) => choice.endsWith('=null'));
  const [first, ...others] = replaces.filter(({ key }) => !/^sites\..*\.clients\./.test(key));
  if (first === undefined) return undefined;
  if (!isDeletion) return edit.vary.length === 1 ? `instead of ${first.text}` : undefined;
  const texts = [first, ...others].toReversed().map(({ place, text }) => {
    const [, file = '', line] = /([^/\\]*):(\d+):\d+$/.exec(place) ?? [];
    const isOwn = base.scenario.includes(file.replace(/\.yaml$/, ''));
    return line === undefined ? text : `line ${line}${isOwn ? '' : ` of ${file}`}: ${text}`;
  });
  return `deletes ${texts.join(' and ')}`;
}

/** What a seed does if it has the failure, and if it doesn't. Each has the verb for one seed and for several. */
const OUTCOMES = {
  expectation: { bad: ['misses', 'miss'], good: ['meets', 'meet'], what: 'the expectation' },
  outage: { bad: ['has', 'have'], good: ['avoids', 'avoid'], what: 'the outage' },
  session: { bad: ['loses', 'lose'], good: ['keeps', 'keep'], what: 'the session' },
} as const;

const FIGURES = {
  outage: 'the outage lasts',
  slowestRead: 'the slowest read takes',
  slowestWrite: 'the slowest write takes',
  p99: 'the 99th percentile of writes is',
};

const seedsText = ({ seeds, range }: TrialResult): string =>
  seeds === 1 ? `seed ${range} (the only one compared)` : `seeds ${range}`;

/** The measurement as a clause, such as `seeds 1..3 meet the expectation (all miss it now)`. */
function resultText(tried: TrialResult): string {
  const { of, failed, alsoMisses } = tried;
  const figure = figureText(tried);
  const main =
    of !== 'slowWrites' && (failed === 0 || figure === undefined) ? countText(tried, OUTCOMES[of]) : figure;
  return `${main}${alsoMisses === undefined ? '' : `, but \`${alsoMisses}\` is then missed`}`;
}

function countText(
  tried: TrialResult,
  { bad, good, what }: (typeof OUTCOMES)[keyof typeof OUTCOMES],
): string {
  const { seeds, failed, failedBefore } = tried;
  const verb = (forms: readonly string[], count: number): string => forms[count === 1 ? 0 : 1] ?? '';
  if (failed > 0)
    return `${failed} of ${seedsText(tried)} ${verb(bad, failed)} ${what}, instead of ${failedBefore}`;
  const before = `${failedBefore === seeds ? 'all' : failedBefore} ${verb(bad, failedBefore)} it now`;
  return `${seedsText(tried)} ${verb(good, seeds)} ${what}${seeds === 1 ? '' : ` (${before})`}`;
}

/** The figure is left out if a seed that still fails is as bad as before. The count then says more. */
function figureText(tried: TrialResult): string | undefined {
  const { of, figure, ms = 0, leastMs = 0, beforeMs = 0, seeds, failed } = tried;
  if (figure === undefined || ms >= beforeMs) return undefined;
  const time = figure === 'outage' ? duration : latencyText;
  const times =
    leastMs === 0 ? `up to ${time(ms)}` : [...new Set([leastMs, ms].map((one) => time(one)))].join(' to ');
  const still =
    failed === seeds
      ? 'the expectation is still missed'
      : `${failed} of them still ${failed === 1 ? 'misses' : 'miss'} the expectation`;
  const rest = of === 'expectation' ? `, and ${still}` : '';
  return `${FIGURES[figure]} ${times} with ${seedsText(tried)} (${time(beforeMs)} in this run)${rest}`;
}

/** A paragraph on one line, for a table cell. */
export const trialSentence = ({ text, items }: TrialParagraph): string =>
  [text, items.map(({ code }) => code).join(' or ')].join(' ').trim();

const INDENT = '  ';
/** A note gets a line of its own if the flags leave it fewer columns than this. */
const MIN_NOTE = 50;

export const trialLines = (
  paragraphs: readonly TrialParagraph[],
  { columns, palette }: TextStyle,
): string[] =>
  paragraphs.flatMap(({ text, items }) => [
    ...wrap(shortened(text), columns),
    ...items.flatMap(({ code, note }) => {
      const line = INDENT + palette.strong(printable(code));
      if (note === undefined) return line;
      const faint = (room: number): string =>
        INDENT + palette.faint(truncate(printable(note), room - INDENT.length));
      const room = columns - displayWidth(INDENT + printable(code));
      return room >= Math.min(MIN_NOTE, note.length + INDENT.length)
        ? line + faint(room)
        : [line, INDENT + faint(columns - INDENT.length)];
    }),
  ]);
