/** One measure of all variants: a strip for each, with a point for each run. */
import type { JSX } from 'preact';
import { addressOfAttached } from '../app/address.ts';
import type { Strips } from './overview.ts';
import { Axis } from './plots.tsx';

/** The place of a wait without an end, to the right of the axis. */
const BEYOND = 1.08;
const percent = (place: number | null): string => `${100 * (place ?? BEYOND)}%`;
/** Points are spread over the height of a strip, so that equal values do not hide each other. */
const heightOf = (index: number): number => 5 + ((index * 5) % 13);

export function StripPlot({ plot: { title, axis, strips } }: { readonly plot: Strips }): JSX.Element {
  const limits = [...new Set(strips.flatMap(({ limit }) => limit?.text ?? []))];
  const hasNoEnd = strips.some(({ points }) => points.some(({ place }) => place === null));
  return (
    <figure class="many-strips">
      <figcaption>
        <b>{title}</b> A bar ends at the median.
        {limits.length > 0 && ` The dashed line is the expected limit: ${limits.join(', ')}.`}
        {hasNoEnd && ' A point right of the axis has no end.'}
      </figcaption>
      {strips.map(({ name, median, limit, points }) => (
        <>
          <span>{name}</span>
          <svg role="group" aria-label={`${title} of ${name}`}>
            <rect width={percent(median)} y="2" height="18" />
            {limit && <line x1={percent(limit.place)} x2={percent(limit.place)} y1="-2" y2="24" />}
            {points.map(({ place, text, hasFailed, run }, index) => (
              // The keyboard reaches the worst run through the table. Here it would stop at every seed.
              <a href={addressOfAttached(run ?? 0)} tabindex={-1} aria-label={text}>
                <circle
                  cx={percent(place)}
                  cy={heightOf(index)}
                  r="3"
                  data-tone={hasFailed ? 'bad' : 'plain'}
                >
                  <title>{text}</title>
                </circle>
              </a>
            ))}
          </svg>
        </>
      ))}
      <Axis labels={axis} />
    </figure>
  );
}
