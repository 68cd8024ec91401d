import type { JSX } from 'preact';
import type { TrialParagraph } from '../../text/explanations/trial-text.ts';

/** A result of trials, with the edits that gave it. */
export const TrialText = ({ text, items }: TrialParagraph): JSX.Element => (
  <>
    <p>{text}</p>
    {items.map(({ code, note }) => (
      <p>
        <code>{code}</code> {note}
      </p>
    ))}
  </>
);
