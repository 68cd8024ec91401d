/** The parts from which each command makes its overview. */
import { trialSentence } from '../../text/explanations/trial-text.ts';
import { grouped } from '../../../sim/kernel/numbers.ts';
import type { Count, Fact, Group, Overview, Row, Spread, Tone } from '../../page/overview/overview.ts';
import { printable, shortened } from '../../text/layout/display-width.ts';
import { type Finding, KINDS, titleOf } from '../../text/findings/finding.ts';
import { waitText } from '../../text/seeds/seeds-figures.ts';

/** The most rows in a group. Nobody reads more, and each row adds its scenario and its token to the page. */
export const MAX_ROWS = 20;

export const toneOf = ({ kind }: Pick<Finding, 'kind'>): Tone => KINDS[kind].colour;

/** A sentence as the terminal prints it. */
export const asPrinted = (text: string): string => printable(shortened(text));

/** After an interrupt, an overview says so first, and never looks like a pass. */
export const asInterrupted = <Run>(overview: Overview<Run>, sentence: string): Overview<Run> => ({
  ...overview,
  tone: overview.tone === 'bad' ? 'bad' : 'warning',
  answer: [sentence, ...overview.answer],
});

export const findingRow = (finding: Finding): Omit<Row<never>, 'cells'> => ({
  tone: toneOf(finding),
  name: asPrinted(finding.subject),
  text: asPrinted(titleOf(finding)),
  next: [...(finding.trials ?? []).map(trialSentence), ...(finding.next ?? [])].map(asPrinted),
  repeat: finding.repeat,
  defects: finding.defects,
});

/** A tile such as `2 failures fixed`. For a count of 1, the first plural of the label loses its `s`. */
export const tileOf = (count: number, label: string, tone: Tone): Count => ({
  count,
  label: count === 1 ? label.replace(/s\b/, '') : label,
  tone: count === 0 ? 'plain' : tone,
});

/** Leaves out the labels that have no text. */
export const factsWith = (facts: Readonly<Record<string, readonly string[]>>): readonly Fact[] =>
  Object.entries(facts).flatMap(([label, texts]) =>
    texts.length === 0 ? [] : { label, texts: texts.map(asPrinted) },
  );

/** Returns one group, or none if `items` is empty. Items beyond `room` get no row, and are only counted. */
export function groupOf<Item, Run>(
  head: Pick<Group, 'title' | 'note' | 'columns'>,
  items: readonly Item[],
  rowOf: (item: Item) => Row<Run>,
  room = MAX_ROWS,
): readonly Group<Run>[] {
  if (items.length === 0) return [];
  const left = items.length - room;
  const more = left > 0 ? `And ${grouped(left)} more, which the terminal and --json have.` : undefined;
  return [{ ...head, rows: items.slice(0, room).map(rowOf), more }];
}

/** The shortest, median and longest outage. `quantile(0.5)` is the length that half of the seeds do not exceed. */
export function spreadOf(quantile: (share: number) => number): Spread {
  const finite = (share: number): number | null =>
    quantile(share) < Infinity ? Math.round(quantile(share)) : null;
  const words = (share: number): string => waitText(quantile(share));
  const text = `shortest ${words(0)}, median ${words(0.5)}, longest ${words(1)}`;
  return { least: finite(0), median: finite(0.5), worst: finite(1), text };
}

/** Every run that the overview opens, once. */
export const runsOf = <Run>({ groups, lists }: Overview<Run>): readonly Run[] => [
  ...new Set(
    [
      ...groups.flatMap(({ rows }) => rows),
      ...groups.flatMap(({ strips = [] }) =>
        strips.flatMap((plot) => plot.strips.flatMap(({ points }) => points)),
      ),
      ...lists.flatMap(({ items }) => items),
    ].flatMap(({ run }) => run ?? []),
  ),
];

/** Applies `change` to each run of the overview. If it returns undefined, the row has no link to a run. */
export function withRuns<From, To>(
  overview: Overview<From>,
  change: (run: From) => To | undefined,
): Overview<To> {
  const changed = <Item extends { readonly run?: From | undefined }>({ run, ...item }: Item) => ({
    ...item,
    run: run === undefined ? undefined : change(run),
  });
  return {
    ...overview,
    groups: overview.groups.map((group) => ({
      ...group,
      rows: group.rows.map(changed),
      strips: group.strips?.map((plot) => ({
        ...plot,
        strips: plot.strips.map((strip) => ({ ...strip, points: strip.points.map(changed) })),
      })),
    })),
    lists: overview.lists.map((list) => ({ ...list, items: list.items.map(changed) })),
  };
}
