/** Turns a chain of causes into the reasons of a finding. */
import { causeClause } from '../../../sim/model/catalogues/cause-clause.ts';
import { type ExpiredSession, type Outage, type RunResult, endOf } from '../../../sim/model/trace/result.ts';
import { type Chain, isStory } from '../../../sim/model/trace/chain.ts';
import { periodText, lackText } from '../metrics/outages-text.ts';
import { expiredText } from '../metrics/sessions-text.ts';
import { type Finding, firstLines, type Reasons } from './finding.ts';
import { faultsText } from './reasons.ts';
import { trialParagraphs } from '../explanations/trial-text.ts';
import { waitTitle } from '../explanations/wait-text.ts';

/** The reasons that a chain gives. `isNamed` says that the headline names the outage, so its period is omitted. */
export function chainReasons(chain: Chain, result?: RunResult, isNamed = false): Reasons {
  if (isStory(chain)) return { links: chain.links, rule: chain.rules[0]?.text };
  const outage = chain.outage && result?.[chain.outage.of][chain.outage.index];
  const lack = outage && lackText(outage, result);
  const hasPeriod = isNamed || chain.wait !== undefined || outage === undefined;
  const why = [...limitTexts(outage), ...(hasPeriod ? [] : [`${lack} ${periodText(outage)}.`])];
  const blamed = chain.defect === undefined ? {} : { defects: [chain.defect] };
  return {
    links: chain.links,
    why,
    ...waitReasons(chain, lack, isNamed),
    trials: trialParagraphs(chain),
    ...blamed,
  };
}

/** The limit that the outage's client ran into, such as jute.maxbuffer. No link shows it. */
const limitTexts = (outage: Outage | undefined): string[] =>
  outage?.limit === undefined ? [] : [`${causeClause(outage.limit).replace(/^the /, 'The ')}.`];

/** The part of the reasons that says where the time went. `lack` is a text such as `No write was committed`. */
function waitReasons(chain: Chain, lack: string | undefined, isNamed: boolean): Reasons {
  const { wait } = chain;
  if (wait === undefined) return {};
  const isOfAll = wait.client === undefined;
  // No title is needed if a link of the chain, or the headline, already gives the length of the wait.
  const title =
    wait.for === 'answer' || (isNamed && isOfAll) ? undefined : waitTitle(wait, isOfAll ? lack : undefined);
  return { wait, waitTitle: title };
}

/** An outage without a chain, as with Java clients, gets only the faults before it. */
export function outageReasons(outage: Outage, result: RunResult, isNamed = false): Reasons {
  const { chain, limit } = outage;
  const period = isNamed ? [] : [`${lackText(outage, result)} ${periodText(outage)}.`];
  return chain !== undefined && (chain.links.length > 0 || chain.wait !== undefined)
    ? chainReasons(chain, result, isNamed)
    : { why: [...period, ...(limit ? limitTexts(outage) : [faultsText({ result }, endOf(outage))])] };
}

/** Explains expired sessions by the chain of the first that has one. The list of sessions is then evidence. */
export function sessionReasons(sessions: readonly ExpiredSession[]): Reasons & Pick<Finding, 'evidence'> {
  const { chain } = sessions.find((one) => one.chain?.links.length) ?? {};
  const expired = expiredText(sessions).map((text) => `Expired: ${text}`);
  if (chain === undefined) return { why: expired };
  return { ...chainReasons(chain), evidence: firstLines(expired) };
}

/** Adds the shrunk run's chain to a campaign's finding. */
export function withChain(
  finding: Finding,
  chain: Chain | undefined,
  clues: readonly string[] = [],
): Finding {
  // A campaign runs no trials. The remedies that a stored report may have are untried advice, without an edit.
  const { why = [], ...steps } = chain === undefined ? {} : chainReasons({ ...chain, remedies: [] });
  return {
    ...finding,
    ...steps,
    // For a failed check, the clues begin with the checker's verdict.
    why: finding.history ? [...clues, ...(finding.why ?? [])] : [...why, ...(finding.why ?? []), ...clues],
  };
}
