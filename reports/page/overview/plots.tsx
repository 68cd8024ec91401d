/** The plots of an overview. Their labels are HTML, so that they keep their size at any width. */
import type { JSX } from 'preact';
import { counted } from '../../../sim/kernel/numbers.ts';
import type { Group, Plot, Spread } from './overview.ts';

/** The height of a plot in its own units. A bar is one unit wide. */
const HEIGHT = 100;
/** The least height of a bar that is not empty, so that one run among 100,000 is still visible. */
const MIN_HEIGHT = 2;
const GAP = 0.12;

export function BarPlot({
  plot: { title, text, tone, unit, axis, limit, bars },
}: {
  readonly plot: Plot;
}): JSX.Element {
  const most = Math.max(...bars.map(({ value }) => value));
  const shown = bars
    .map(({ label, value }, place) => ({
      place,
      height: value === 0 ? 0 : Math.max(MIN_HEIGHT, (HEIGHT * value) / most),
      words: `${label}: ${counted(value, unit)}`,
    }))
    .filter(({ height }) => height > 0);
  return (
    <figure data-tone={tone}>
      <h3>{title}</h3>
      <small>{counted(most, unit)}</small>
      <svg
        role="img"
        aria-label={shown.map(({ words }) => words).join('; ')}
        viewBox={`0 0 ${bars.length} ${HEIGHT}`}
        preserveAspectRatio="none"
      >
        {shown.map(({ place, height, words }) => (
          <rect x={place + GAP / 2} y={HEIGHT - height} width={1 - GAP} height={height}>
            <title>{words}</title>
          </rect>
        ))}
        {limit && <line x1={limit.place * bars.length} x2={limit.place * bars.length} y1="0" y2={HEIGHT} />}
      </svg>
      <Axis labels={axis} />
      <figcaption>
        {text}
        {limit && ` The dashed line is the expected limit of ${limit.text}.`}
      </figcaption>
    </figure>
  );
}

export const Axis = ({ labels }: { readonly labels: readonly string[] }): JSX.Element => (
  <div class="many-axis">
    {labels.map((label) => (
      <small>{label}</small>
    ))}
  </div>
);

/** The longest outage that has ended. */
export const longestIn = (groups: readonly Group[]): number =>
  Math.max(
    1,
    ...groups.flatMap(({ rows }) => rows.map(({ spread }) => spread?.worst ?? spread?.median ?? 0)),
  );

/** The percentage of the width that the longest ended outage gets. An outage that never ended gets the whole width. */
const SCALE = 70;

/** A bar up to the median, and a line from the shortest outage to the longest. */
export function SpreadPlot({
  spread,
  longestMs,
}: {
  readonly spread: Spread;
  readonly longestMs: number;
}): JSX.Element {
  const { least, median, worst, text } = spread;
  const place = (ms: number | null): string =>
    `${ms === null ? 100 : Math.min(100, (SCALE * ms) / longestMs)}%`;
  return (
    <svg class="many-spread" role="img" aria-label={text}>
      <title>{text}</title>
      <rect width={place(median)} y="3" height="10" />
      <line x1={place(least)} x2={place(worst)} y1="8" y2="8" />
      {[least, worst].map((ms) => ms !== null && <line x1={place(ms)} x2={place(ms)} y1="3" y2="13" />)}
      {worst === null && (
        <text x="100%" y="13">
          ▸
        </text>
      )}
    </svg>
  );
}
