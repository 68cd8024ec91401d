import type { JSX } from 'preact';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { Finding, Reasons } from '../../text/findings/finding.ts';
import { splitBrainText } from '../../text/metrics/split-brain-text.ts';
import { chainSteps } from '../model/evidence.ts';
import { withoutYaml } from '../model/recorded-run.ts';
import { Steps } from './links.tsx';
import { WaitParts } from './outages.tsx';
import type { RunProps } from './page.ts';
import { TrialText } from './trial-text.tsx';

/** Renders a text, with the parts between backticks as code. */
export const Sentence = ({ text }: { readonly text: string }): JSX.Element => (
  <>{text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : <code>{part}</code>))}</>
);

interface ReasonsProps extends Pick<RunProps, 'run'> {
  readonly reasons: Reasons & Pick<Finding, 'also'>;
}

/** What the terminal prints below the steps of a finding, in the same order and with the same labels. */
export function ReasonRows({ run: { drawn }, reasons }: ReasonsProps): JSX.Element {
  const { why = [], wait, waitTitle, trials = [], next = [], commands = [], also = [] } = reasons;
  const { result, isFinal } = drawn.run;
  // The details of a split brain are left out here, because the panel shows them above every tab.
  const told = result && splitBrainText(result)?.details;
  const texts = (all: readonly string[]): JSX.Element[] =>
    all.map((text) => (
      <p>
        <Sentence text={withoutYaml(drawn.run, text)} />
      </p>
    ));
  const rows = {
    Why: texts(why.filter((text) => text !== told)),
    Phases: wait === undefined ? [] : [<WaitParts wait={wait} title={waitTitle} />],
    Tried: trials.map((paragraph) => <TrialText {...paragraph} />),
    // Until the extra runs have tested the remedies, the advice would be a guess.
    Next: isFinal === true ? [...texts(next), ...commands.map((command) => <code>{command}</code>)] : [],
    Also: texts(also),
  };
  return (
    <dl class="reasons">
      {Object.entries(rows).flatMap(([label, parts]) =>
        parts.length === 0 ? [] : [<dt>{label}</dt>, <dd class={label.toLowerCase()}>{parts}</dd>],
      )}
    </dl>
  );
}

/** The steps of a finding that has no numbers on the timeline, each with the disks that have its txn. */
export function Links({
  page,
  run,
  links,
}: RunProps & { readonly links: readonly ChainLink[] }): JSX.Element {
  const steps = chainSteps(links, run.drawn.run).map((step, index) => {
    const copies = links[index]?.copies;
    return copies === undefined
      ? step
      : { ...step, origin: `on the disk of: ${copies.join(' ') || 'nobody'}` };
  });
  return <Steps page={page} steps={steps} />;
}
