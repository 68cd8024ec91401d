import type { JSX } from 'preact';
import { probability } from '../../../scenarios/explain/why/estimate.ts';
import { type Explanation, shapeOf } from '../../../scenarios/explain/why/explain.ts';
import { isClose } from '../../../scenarios/explain/why/jump-search.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { micros } from '../../../sim/kernel/time.ts';
import { SHOWN_STEPS } from '../../../sim/explain/code/history-steps.ts';
import type { CheckStory } from '../../../sim/model/trace/chain.ts';
import { isBroken, type PromiseResult } from '../../../sim/model/trace/result.ts';
import { meaningTexts } from '../../text/explanations/harm-text.ts';
import { OUTCOME_MARKS } from '../../text/run/outcome-text.ts';
import {
  type FailureEvidence,
  hasLinks,
  historySteps,
  type EvidenceStep,
  subjectOf,
} from '../model/evidence.ts';
import { namesOf, withoutYaml } from '../model/recorded-run.ts';
import { lastMessageRead } from '../model/in-flight.ts';
import { messageName } from '../timeline/draw-messages.ts';
import { Steps, TimeLink } from './links.tsx';
import type { PageProps, RunProps } from './page.ts';
import { hasTwoColumns } from './screen.ts';
import { StoryInBrief, StorySteps } from './story.tsx';
import { chainReasons } from '../../text/findings/chain-reasons.ts';
import { type Finding, headlineOf, isFailure, type Reasons } from '../../text/findings/finding.ts';
import { Links, ReasonRows } from './reasons.tsx';
import { classOf } from './verdict.tsx';

/** So many links of a chain fit on the first screen of a phone. */
const LAST_LINKS = 3;

/** Says why the run has failed. Only a narrow screen shows it, because there the panel is out of sight. */
export function Summary({ page, run: { drawn, evidence } }: RunProps): JSX.Element | null {
  const [finding] = drawn.run.findings ?? [];
  const [failure] = evidence;
  if (finding === undefined || !isFailure(finding)) return null;
  if (failure?.story !== undefined) return <StoryInBrief page={page} failure={failure} />;
  const { evidence: facts = [failure?.missed?.seen ?? []].flat() } = failure?.promise ?? {};
  const { chain, at = micros(Infinity), steps = [] } = failure ?? {};
  const before = steps.filter((step) => step.at <= at).slice(-LAST_LINKS);
  const reason = hasLinks(chain)
    ? [...before, ...chain.rules.slice(0, 1)].map(({ text }) => text)
    : finding.why?.slice(0, 1);
  return (
    <div class="summary clue">
      {[...facts.slice(0, 2), ...(reason ?? [])].map((line) => (
        <p>{withoutYaml(drawn.run, line)}</p>
      ))}
    </div>
  );
}

/** The tab "Promises": the findings with evidence and remedies, then the other promises, checks and expectations. */
export function Promises({ page, run }: RunProps): JSX.Element | null {
  const { result, findings = [] } = run.drawn.run;
  if (result === undefined) return null;
  const { promises, expectations, outcomes, fingerprint } = result;
  const told = new Set([...findings.map(({ subject }) => subject), ...run.evidence.map(subjectOf)]);
  const missed = expectations.filter(({ met, text }) => !met && !told.has(text));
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
      <Findings page={page} run={run} />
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
      <details open={hasTwoColumns()}>
        <summary>What has held</summary>
        <ul>{others.filter(({ outcome }) => outcome === 'held').map(itemOf)}</ul>
      </details>
      <p>
        Fingerprint <code>{fingerprint}</code>
      </p>
    </div>
  );
}

/** The findings of the terminal in its order, and then the failures that have no finding of their own. */
function Findings({ page, run }: RunProps): JSX.Element {
  const { findings = [] } = run.drawn.run;
  const failures = run.evidence.map((evidence, index) => ({
    evidence,
    index,
    finding: findings.find(({ subject }) => subject === subjectOf(evidence)),
  }));
  const sectionOf = (failure: Omit<FailureProps, keyof RunProps>): JSX.Element => {
    const Shown = failure.evidence.story === undefined ? Failure : FailureWithStory;
    return <Shown page={page} run={run} {...failure} />;
  };
  return (
    <>
      {findings.map((finding) => {
        const failure = failures.find((one) => one.finding === finding);
        return failure ? sectionOf(failure) : <OtherFinding page={page} run={run} finding={finding} />;
      })}
      {failures.filter(({ finding }) => finding === undefined).map(sectionOf)}
    </>
  );
}

/** A harm, a caution or a pass, which has no evidence on the timeline. `Verdict` shows the first finding's headline. */
function OtherFinding({ page, run, finding }: RunProps & { readonly finding: Finding }): JSX.Element {
  const { links = [], rule, why = [], also = [], expectedHarm } = finding;
  const isFirst = finding === run.drawn.run.findings?.[0];
  const reasons = {
    ...finding,
    why: [rule ?? [], why].flat(),
    also: also.filter((text) => text !== expectedHarm),
  };
  return (
    <section class={classOf(finding)}>
      {!isFirst && <h3>{withoutYaml(run.drawn.run, headlineOf(finding))}</h3>}
      {links.length > 0 && <Links page={page} run={run} links={links} />}
      <ReasonRows run={run} reasons={reasons} />
    </section>
  );
}

interface FailureProps extends RunProps {
  readonly evidence: FailureEvidence;
  readonly index: number;
  /** Missing if the terminal tells this failure as a part of another one. */
  readonly finding: Finding | undefined;
}

/** The title of a failure, which selects it. Only the selected failure has its steps listed and numbered. */
function Title({
  page,
  evidence: { promise, missed, at, steps },
  index,
}: Omit<FailureProps, 'run' | 'finding'>): JSX.Element {
  const choose = (): void => {
    const step = steps.findIndex(({ isViolation }) => isViolation);
    page.set({ promise: index });
    if (step >= 0) page.goToStep(step);
    else if (at !== undefined) page.goTo(at);
  };
  return (
    <h3>
      <button aria-expanded={index === page.state.promise} onClick={choose}>
        ✘ {promise?.name ?? missed?.text}
      </button>
    </h3>
  );
}

/** One story stands for all promises that the failure has broken. What their checkers have found is folded. */
function FailureWithStory({ page, run, evidence, index, finding }: FailureProps): JSX.Element {
  const { run: recorded } = run.drawn;
  const { promise, story: { others = [] } = {} } = evidence;
  const names = [promise?.name, ...others];
  const all = names.flatMap((name) => recorded.result?.promises.find((one) => one.name === name) ?? []);
  return (
    <section>
      <Title page={page} evidence={evidence} index={index} />
      {promise !== undefined && finding === undefined && <Meaning promise={promise} />}
      {index === page.state.promise && <StorySteps page={page} failure={evidence} />}
      {finding !== undefined && <ReasonRows run={run} reasons={finding} />}
      {others.length > 0 && <p class="also-broken">The same failure also broke {listed(others)}.</p>}
      <details class="checkers">
        <summary>What the checkers found</summary>
        {all.map(({ name, evidence: lines = [] }) => (
          <>
            <h4>{name}</h4>
            {lines.map((line) => (
              <p>{withoutYaml(recorded, line)}</p>
            ))}
          </>
        ))}
      </details>
      {names.includes(recorded.explained) && page.isSimulated && <Decision page={page} run={run} />}
    </section>
  );
}

/** A missed expectation, a broken check of user code, or a broken promise without a story. */
function Failure({ page, run, evidence, index, finding }: FailureProps): JSX.Element {
  const { promise, missed, chain, steps } = evidence;
  const isChosen = index === page.state.promise;
  const reasons: Reasons = finding ?? (chain ? chainReasons(chain) : {});
  const { links = [] } = reasons;
  return (
    <section>
      <Title page={page} evidence={evidence} index={index} />
      {promise !== undefined && finding === undefined && <Meaning promise={promise} />}
      {promise !== undefined && <Broken page={page} run={run} promise={promise} />}
      {missed?.seen !== undefined && <p>Seen: {withoutYaml(run.drawn.run, missed.seen)}</p>}
      {isChosen && promise !== undefined && promise.story === undefined && !hasLinks(chain) && (
        <LastMessage page={page} run={run} step={steps.at(-1)} />
      )}
      {isChosen && <Steps page={page} steps={steps} />}
      {isChosen && !hasLinks(chain) && links.length > 0 && <Links page={page} run={run} links={links} />}
      {isChosen && <ReasonRows run={run} reasons={reasons} />}
      {promise?.story !== undefined && <History page={page} run={run} story={promise.story} />}
    </section>
  );
}

/** What the checker has found. A check of user code gets no `Decision`, because the page cannot run that code. */
function Broken({ page, run, promise }: RunProps & { readonly promise: PromiseResult }): JSX.Element {
  const { run: recorded } = run.drawn;
  const { name, evidence = [], story } = promise;
  return (
    <>
      {evidence.map((line) => (
        <p>{withoutYaml(recorded, line)}</p>
      ))}
      {name === recorded.explained && story === undefined && page.isSimulated && (
        <Decision page={page} run={run} />
      )}
    </>
  );
}

/** What the promise means. It is shown only without a finding, whose headline already says that. */
const Meaning = ({ promise: { meaning } }: { readonly promise: PromiseResult }): JSX.Element | null =>
  meaning === undefined ? null : <b>{meaning}</b>;

/** What follows the most relevant steps of a failed check: the waits, and the other steps, which are folded. */
const History = ({
  page,
  run,
  story: { awaits, paths, steps, total },
}: RunProps & { readonly story: CheckStory }): JSX.Element => (
  <>
    {awaits.map((line) => (
      <p>{line}</p>
    ))}
    {steps.length > SHOWN_STEPS && (
      <details class="story">
        <summary>
          {steps.length === total ? `All ${total} steps` : `${steps.length} of ${total} steps`}
        </summary>
        <Steps page={page} steps={historySteps(steps, run.drawn.run)} />
      </details>
    )}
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
}: RunProps & { readonly step: EvidenceStep | undefined }): JSX.Element | null {
  if (step === undefined) return null;
  const { run: recorded } = run.drawn;
  const { messages } = recorded;
  const message = lastMessageRead(messages, step.party, step.at);
  if (message === undefined) return null;
  return (
    <p>
      The last message that <b>{step.who}</b> had read was <b>{messageName(recorded, message)}</b> from{' '}
      {namesOf(recorded)(messages.from[message] ?? 0)}, at{' '}
      <TimeLink page={page} at={micros(messages.endedAt[message] ?? 0)} />.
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

const MAX_LINES = 12;

interface LinesProps {
  readonly title: string;
  readonly lines: readonly string[];
}

const Lines = ({ title, lines }: LinesProps): JSX.Element | null =>
  lines.length === 0 ? null : (
    <>
      <h4>{title}</h4>
      <pre>{lines.slice(0, MAX_LINES).join('\n')}</pre>
    </>
  );

function Jump({ page, explanation }: PageProps & { readonly explanation: Explanation }): JSX.Element {
  const { jump, times, brokenAt, events, draws } = explanation;
  if (jump === undefined)
    return (
      <p>
        {shapeOf(explanation) === 'always'
          ? 'It was always decided: with other random draws the promise is broken as well.'
          : 'No jump was found: each rise between two moments is small, or within the margins of error.'}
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
