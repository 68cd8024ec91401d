import type { JSX } from 'preact';
import { probability } from '../../../scenarios/explain/why/estimate.ts';
import { type Explanation, shapeOf } from '../../../scenarios/explain/why/explain.ts';
import { isClose } from '../../../scenarios/explain/why/jump-search.ts';
import { type CheckStory, isBroken, type PromiseResult } from '../../../sim/trace/result.ts';
import { meaningTexts } from '../../text/harm-text.ts';
import { OUTCOME_MARKS } from '../../text/outcome-text.ts';
import type { Step } from '../model/evidence.ts';
import { namesOf, withoutYaml } from '../model/recorded-run.ts';
import { lastMessageRead } from '../model/in-flight.ts';
import { messageName } from '../timeline/draw-messages.ts';
import { Steps, TimeLink } from './links.tsx';
import type { PageProps, RunProps } from './page.ts';

/** From this width on, the style sheet puts the panel beside the timeline. */
const TWO_COLUMNS = 900;

/** Says why the run has failed. Only a narrow screen shows it, because there the panel is out of sight. */
export function Summary({ run: { drawn, evidence, request } }: RunProps): JSX.Element | null {
  const failed = drawn.run.result?.outcomes.find(({ outcome }) => outcome === 'failed');
  // The scenario expects what happens without the reader's faults.
  if (failed === undefined || (failed.kind === 'expectation' && request.faults.length > 0)) return null;
  const { meaning, evidence: facts = [failed.why ?? ''], story } = evidence[0]?.promise ?? {};
  return (
    <div class="summary clue">
      <b>{meaning ?? `${OUTCOME_MARKS.failed} ${failed.name}`}</b>
      {[...facts.slice(0, 2), ...(story?.clues.slice(0, 1) ?? [])].map((line) => (
        <p>{withoutYaml(drawn.run, line)}</p>
      ))}
    </div>
  );
}

/** Lists the broken promises with their evidence, the missed expectations, and the outcomes of all other parts. */
export function Promises({ page, run }: RunProps): JSX.Element | null {
  const { result } = run.drawn.run;
  if (result === undefined) return null;
  const { promises, expectations, outcomes, fingerprint } = result;
  const show = (promise: number): void => {
    page.set({ promise });
    const atMs = run.evidence[promise]?.promise.atMs;
    if (atMs !== undefined) page.goTo(atMs * 1000);
  };
  const missed = expectations.filter(({ met }) => !met);
  const harmInHeader = result.splitBrains?.[0] === undefined ? result.harm : undefined;
  const voidText = (promise: PromiseResult): string =>
    promises.find(({ voidedBy }) => voidedBy === promise.voidedBy) === promise
      ? `Not promised after ${promise.voidedBy}`
      : 'Not promised either.';
  const detailOf = (promise: PromiseResult | undefined, why = ''): string => {
    if (promise?.voidedBy !== undefined) return [...meaningTexts(promise), voidText(promise)].join(' ');
    return promise?.unknown === undefined ? `not tested: ${why}` : why;
  };
  const others = outcomes
    .map((part, index) => ({ ...part, promise: promises[index] }))
    .filter(({ outcome, promise }) => (promise === undefined ? outcome !== 'failed' : !isBroken(promise)));
  const inWords = (text = ''): string => withoutYaml(run.drawn.run, text);
  const itemOf = ({
    kind,
    name,
    outcome,
    why,
    witness,
    remark,
    promise,
  }: (typeof others)[number]): JSX.Element => (
    <li>
      {remark ? '–' : OUTCOME_MARKS[outcome]} {inWords(name)}{' '}
      <em>{inWords(kind === 'harm' ? why : (witness ?? detailOf(promise, why)))}</em>
    </li>
  );
  return (
    <div class="promises">
      {run.evidence.map(({ promise, steps }, index) => (
        <section>
          <h3>
            <button aria-expanded={index === page.state.promise} onClick={() => show(index)}>
              ✘ {promise.name}
            </button>
          </h3>
          {promise.meaning !== undefined && (
            <b>{promise.harm === harmInHeader ? promise.meaning : meaningTexts(promise)}</b>
          )}
          {promise.evidence?.map((line) => (
            <p>{inWords(line)}</p>
          ))}
          {promise.story !== undefined && <Clues page={page} story={promise.story} />}
          {promise.name === run.drawn.run.explained && promise.story === undefined && page.isSimulated && (
            <Decision page={page} run={run} />
          )}
          {index === page.state.promise && (
            <>
              {promise.story === undefined && <LastMessage page={page} run={run} step={steps.at(-1)} />}
              <Steps page={page} steps={steps} />
            </>
          )}
        </section>
      ))}
      {missed.length > 0 && (
        <section>
          <h3>The scenario expected something else</h3>
          <ul>
            {missed.map(({ text, seen }) => (
              <li>
                {OUTCOME_MARKS.failed} {text}
                {seen !== undefined && <em> – {seen}</em>}
              </li>
            ))}
          </ul>
        </section>
      )}
      <ul>{others.filter(({ outcome }) => outcome !== 'held').map(itemOf)}</ul>
      <details open={innerWidth >= TWO_COLUMNS}>
        <summary>What has held</summary>
        <ul>{others.filter(({ outcome }) => outcome === 'held').map(itemOf)}</ul>
      </details>
      <p>
        Fingerprint <code>{fingerprint}</code>
      </p>
    </div>
  );
}

/**
 * A broken check of user code has clues instead of an estimate of its moment, because the page does not have the code.
 */
const Clues = ({
  page,
  story: { clues, awaits, paths },
}: PageProps & { readonly story: CheckStory }): JSX.Element => (
  <>
    {clues.map((clue) => (
      <p class="clue">{clue}</p>
    ))}
    {awaits.map((line) => (
      <p>{line}</p>
    ))}
    {paths.map((path) => (
      <button onClick={() => page.search(path)}>History of {path}</button>
    ))}
  </>
);

/** The message after which the promise was broken. */
function LastMessage({
  page,
  run,
  step,
}: RunProps & { readonly step: Step | undefined }): JSX.Element | null {
  if (step === undefined) return null;
  const { run: recorded } = run.drawn;
  const { messages } = recorded;
  const message = lastMessageRead(messages, step.party, step.at);
  if (message === undefined) return null;
  return (
    <p>
      The last message that <b>{step.who}</b> had read was <b>{messageName(recorded, message)}</b> from{' '}
      {namesOf(recorded)(messages.from[message] ?? 0)}, at{' '}
      <TimeLink page={page} at={messages.endedAt[message] ?? 0} />.
    </p>
  );
}

/** Shows the moment at which the failure became likely. */
function Decision({ page, run: { explanation } }: RunProps): JSX.Element {
  if (explanation !== undefined) return <Jump page={page} explanation={explanation} />;
  return (
    <button disabled={page.state.task !== undefined} onClick={() => void page.explain()}>
      When was it decided?
    </button>
  );
}

const percent = (share: number): string => `${Math.round(100 * share)} %`;

const MOST_LINES = 12;

interface LinesProps {
  readonly title: string;
  readonly lines: readonly string[];
}

const Lines = ({ title, lines }: LinesProps): JSX.Element | null =>
  lines.length === 0 ? null : (
    <>
      <h4>{title}</h4>
      <pre>{lines.slice(0, MOST_LINES).join('\n')}</pre>
    </>
  );

function Jump({ page, explanation }: PageProps & { readonly explanation: Explanation }): JSX.Element {
  const { jump, times, brokenAt, events, draws } = explanation;
  if (jump === undefined)
    return (
      <p>
        {shapeOf(explanation) === 'always'
          ? 'It was always decided: with other random draws the promise is broken as well.'
          : 'It became likely gradually: no single moment stands out.'}
      </p>
    );
  const from = times[jump.before.moment] ?? brokenAt;
  const to = times[jump.after.moment] ?? brokenAt;
  return (
    <div class="jump">
      <p>
        The probability of this failure rose from {percent(probability(jump.before))} to{' '}
        {percent(probability(jump.after))} {isClose(jump) ? 'at' : 'between'}{' '}
        <TimeLink page={page} at={from} />
        {!isClose(jump) && (
          <>
            {' '}
            and <TimeLink page={page} at={to} />
          </>
        )}
        . The curve under the timeline shows it for the whole run.
      </p>
      <Lines title="What happened then" lines={events} />
      {isClose(jump) && <Lines title="The random draws at that moment" lines={draws} />}
    </div>
  );
}
