import { isStory } from '../../../sim/model/trace/chain.ts';
import type { PromiseResult } from '../../../sim/model/trace/result.ts';
import { withWaitsInHistory } from '../../../sim/explain/code/check-history.ts';
import { typedLinesOf } from '../../../sim/judge/harm/evidence-lines.ts';
import type { TextStyle } from '../layout/colours.ts';
import { displayWidth, printable, wrap } from '../layout/display-width.ts';
import { storyLines } from './story-text.ts';
import { checkHistoryLines } from './znode-history-text.ts';

const INDENT = 6;
/** How much further the rest of an event is indented if it does not fit on one line. */
const HANGING = 4;

/** A broken promise's story, or else the checker's evidence. `raw` is for a report that has told the chain already. */
export function evidenceLines(given: PromiseResult, style: TextStyle, raw = false): string[] {
  const promise = withWaitsInHistory(given);
  const { columns: width } = style;
  const { chain, story, knownGap = [] } = promise;
  const facts = raw ? (promise.evidence ?? []) : plainEvidence(promise);
  const texts = (lines: readonly string[]): string[] => lines.flatMap((line) => indented(line, width));
  const inner = { ...style, columns: width - INDENT };
  const told =
    raw || chain === undefined
      ? []
      : [
          ...storyLines(chain.links, inner).map((line) => ' '.repeat(INDENT) + line),
          ...texts(chain.rules.slice(0, 1).map(({ text }) => text)),
        ];
  if (!raw && isStory(chain)) return told;
  return [
    ...texts([...libraryDefectTexts(promise), ...facts, ...knownGap]),
    ...told,
    ...(story === undefined ? [] : checkHistoryLines(story, inner).map((line) => ' '.repeat(INDENT) + line)),
  ];
}

export const libraryDefectTexts = ({
  libraryDefect: defect,
}: Pick<PromiseResult, 'libraryDefect'>): readonly string[] =>
  defect === undefined ? [] : [`This is the known defect ${defect.id}. ${defect.title} ${defect.workaround}`];

/** The evidence in fewer words, for people. A result that was read from JSON has only the full texts. */
export const plainEvidence = (promise: PromiseResult): readonly string[] =>
  typedLinesOf(promise).map(({ text, brief = text }) => brief);

/** Keeps the line breaks and the indentation of the text, which may align things. */
export function indented(text: string, width: number): string[] {
  return text.split('\n').flatMap((line) => {
    const own = INDENT + Math.min(16, line.length - line.trimStart().length);
    return wrap(printable(line), width - own).map((piece) => ' '.repeat(own) + piece);
  });
}

/** An event as the trace prints it. Its columns of time and party are kept. */
export function eventLines(event: string, width: number, indent: number): string[] {
  const text = printable(event);
  const room = width - indent;
  const cut = lastBlankWithin(text, room);
  const more = cut === undefined ? [] : wrap(text.slice(cut), room - HANGING);
  return [
    ' '.repeat(indent) + text.slice(0, cut),
    ...more.map((line) => ' '.repeat(indent + HANGING) + line),
  ];
}

/** The index of the last blank at which the text can be broken within `columns`. Undefined if all of it fits. */
function lastBlankWithin(text: string, columns: number): number | undefined {
  let at = text.length;
  const isBeforeUnit = (): boolean => /^\d s\b/.test(text.slice(at - 1, at + 3));
  while (at > 0 && (displayWidth(text.slice(0, at)) > columns || isBeforeUnit()))
    at = text.lastIndexOf(' ', at - 1);
  return at === text.length ? undefined : Math.max(0, at);
}

const LABEL_WIDTH = 11;

/** Events of one of two runs that are compared, with a label beside the first event. */
export const labelledEvents = (label: string, events: readonly string[], width: number): string[] =>
  events
    .flatMap((event) => eventLines(event, width - LABEL_WIDTH - 2, 0))
    .map((line, index) => `  ${(index === 0 ? label : '').padEnd(LABEL_WIDTH)}${line}`);
