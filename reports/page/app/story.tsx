import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatZxid } from '../../../protocol/zxid.ts';
import { type TwinTable, twinTable } from '../../text/explanations/twin-text.ts';
import type { FailureEvidence } from '../model/evidence.ts';
import type { LogFigure } from '../model/logs.ts';
import { StepButton, ViolationMark } from './links.tsx';
import { LogTable } from './log-table.tsx';
import type { PageProps } from './page.ts';
import { hasTwoColumns } from './screen.ts';

interface Props extends PageProps {
  readonly failure: FailureEvidence;
}

/** The story of a broken promise. The logs of the servers stand below the present step. */
export function StorySteps({ page, failure }: Props): JSX.Element {
  const { steps, story } = failure;
  const present = page.step;
  useSight(page, failure);
  return (
    <div class="story-steps" role="group" aria-label="Story">
      <Bar page={page} failure={failure} />
      <ol class="steps">
        {steps.map((step, index) => (
          <li class={step.isViolation && 'violation'} aria-current={index === present ? 'step' : undefined}>
            <StepButton step={step} onClick={() => page.goToStep(index)} />
            {step.isViolation && <Rules failure={failure} />}
            {index === present && <Logs logs={story?.logs[index]} />}
          </li>
        ))}
      </ol>
      <Twin table={failure.promise?.brokenBy && twinTable(failure.promise.brokenBy)} />
    </div>
  );
}

/** Where the run differs from the same seed without the known defects that are to blame. */
function Twin({ table }: { readonly table: TwinTable | undefined }): JSX.Element | null {
  if (table === undefined) return null;
  return (
    <table class="twin">
      <thead>
        <tr>
          {table.titles.map((title) => (
            <th scope="col">{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map((cells) => (
          <tr>
            {cells.map(({ text, isViolation }) => (
              <td>
                {isViolation && <ViolationMark />}
                {text}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const showPresentStep = (): void =>
  document.querySelector('.story-steps [aria-current]')?.scrollIntoView({ block: 'nearest' });

/**
 * Scrolls the present step and its logs into view. In the layout with one column, this scrolls the whole page. There it
 * happens only when the reader chooses a step, and not when the run opens or the reader moves along the timeline.
 */
function useSight(page: Props['page'], failure: FailureEvidence): void {
  const last = useRef({ failure, chosen: page.state.step });
  useLayoutEffect(() => {
    const hasChosen = last.current.failure === failure && last.current.chosen !== page.state.step;
    last.current = { failure, chosen: page.state.step };
    if (hasChosen || hasTwoColumns()) showPresentStep();
  }, [failure, page.step, page.state.step]);
}

/** The buttons for the previous and next step. They use `aria-disabled`, because `disabled` would lose the focus. */
function Bar({ page, failure: { steps } }: Props): JSX.Element {
  const { step } = page;
  return (
    <div class="story-bar">
      <small aria-live="polite">
        Step {step + 1} of {steps.length}
        <span class="heard">: {steps[step]?.text}</span>
      </small>
      <button title="Key: P" aria-disabled={step === 0} onClick={() => page.goToStep(step - 1)}>
        Previous step
      </button>
      <button
        class="next"
        title="Key: N"
        aria-disabled={step === steps.length - 1}
        onClick={() => page.goToStep(step + 1)}
      >
        Next step
      </button>
    </div>
  );
}

const Rules = ({ failure: { chain } }: Pick<Props, 'failure'>): JSX.Element => (
  <>
    {chain?.rules.map(({ text }) => (
      <p class="rule clue">
        <b>The rule:</b> {text}
      </p>
    ))}
  </>
);

function Logs({ logs }: { readonly logs: LogFigure | undefined }): JSX.Element | null {
  if (logs === undefined) return null;
  const followed = logs.txns.find(({ isFollowed }) => isFollowed);
  const ends = logs.txns.length === 0 ? 'No server has a txn' : 'The end of each log';
  const caption = followed && (
    <>
      Who has {followed.text} <small>{formatZxid(followed.zxid)}</small>
    </>
  );
  return (
    <div class="story-logs">
      <LogTable logs={logs} caption={caption ?? ends} />
    </div>
  );
}

/** On a narrow screen, the step that violates a rule stands above the timeline, and a button leads to the story. */
export function StoryInBrief({ page, failure }: Props): JSX.Element {
  const { steps } = failure;
  const marked = steps.find(({ isViolation }) => isViolation);
  const begin = (): void => {
    page.set({ promise: 0 });
    page.goToStep(0);
    // The buttons stick to the top of the window. If they begin there, no later step moves them.
    requestAnimationFrame(() => document.querySelector('.story-steps')?.scrollIntoView());
  };
  return (
    <div class="summary clue">
      <p>
        {marked && <ViolationMark />}
        {(marked ?? steps.at(-1))?.text}
      </p>
      {failure.chain?.rules.map(({ text }) => (
        <p>{text}</p>
      ))}
      <button onClick={begin}>Step through the story</button>
    </div>
  );
}
