import type { JSX } from 'preact';
import { clockTime } from '../../../sim/kernel/time.ts';
import type { EvidenceStep } from '../model/evidence.ts';
import type { PageProps } from './page.ts';

/** A time in a text. A click goes there. */
export const TimeLink = ({ page, at }: PageProps & { readonly at: number }): JSX.Element => (
  <button class="moment-link" onClick={() => page.goTo(at)}>
    {clockTime(at)}
  </button>
);

/** Numbered events. Each is a link to its moment. */
export const Steps = ({
  page,
  steps,
}: PageProps & { readonly steps: readonly EvidenceStep[] }): JSX.Element => (
  <ol class="steps">
    {steps.map(({ number, at, who, text, origin = '' }) => (
      <li aria-current={Math.abs(at - page.state.moment) < 1 ? 'step' : undefined}>
        <button onClick={() => page.goTo(at)}>
          <span class="number">{number}</span>
          <time>{clockTime(at)}</time>
          <span>
            {who !== undefined && <b>{who} </b>}
            {text}
            {origin !== '' && <small>{origin}</small>}
          </span>
        </button>
      </li>
    ))}
  </ol>
);
