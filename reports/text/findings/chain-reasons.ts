/** Turns a chain of causes into the reasons of a finding. */
import { causeClause } from '../../../sim/model/catalogues/cause-clause.ts';
import { type ExpiredSession, type Outage, type RunResult, endOf } from '../../../sim/model/trace/result.ts';
import { type Chain, type ChainLink, type ChainRemedy, isStory } from '../../../sim/model/trace/chain.ts';
import { periodText, lackText } from '../metrics/outages-text.ts';
import { expiredText } from '../metrics/sessions-text.ts';
import { type Finding, firstLines, type Reasons } from './finding.ts';
import { faultsText } from './reasons.ts';
import { duration, listed } from '../../../sim/kernel/numbers.ts';
import { waitTitle } from '../explanations/wait-text.ts';

/** If a remedy shortens an outage to less than this, the outage counts as gone. */
const GONE_MS = 100;

/** `Run 5 voters. With that change, 0 of 12 seeds fail, instead of 12.` It claims nothing about other seeds. */
function triedText({ text, tried, edit, note }: ChainRemedy): string {
  if (tried === undefined) return text;
  const { seeds, failed, failedBefore, ms } = tried;
  // `noDelay` shows the most that faster disks, links or threads could achieve, not how fast they have to be.
  const change = edit?.do === 'noDelay' ? 'If they cost no time at all' : 'With that change';
  const effect =
    ms === undefined
      ? `${failed} of ${seeds} seeds ${failed === 1 ? 'fails' : 'fail'}, instead of ${failedBefore}`
      : ms < GONE_MS
        ? `0 of ${seeds} seeds have this outage`
        : `the outage lasts up to ${duration(ms)} with ${seeds} seeds`;
  return [text, `${change}, ${effect}.`, note ?? []].flat().join(' ');
}

/**
 * The remedies that runs have tried. Without one, the first remedy is shown, which is closest to the failure, if no
 * run could try it: it is no edit of the scenario, or it concerns the user's code.
 */
export function remedyTexts({ remedies }: Chain): string[] {
  const tried = remedies.filter((one) => one.tried !== undefined);
  const advice = remedies
    .slice(0, 1)
    .filter((one) => one.tried === undefined && (one.edit === undefined || one.isForCode === true));
  return [...advice, ...tried].map(triedText);
}

/** Says what reruns without the chain's faults have shown. Empty if fewer than two faults were tested. */
function experimentTexts({ links }: Chain): string[] {
  const faults = links.filter(({ tested }) => tested !== undefined);
  const [needed, oneOf, prolongs] = (['needed', 'oneOf', 'prolongs'] as const).map((how) =>
    faults.filter(({ tested }) => tested === how),
  );
  if (faults.length < 2 || prolongs?.length === faults.length) return [];
  if (needed?.length === faults.length)
    return ['It takes these faults together: without any one of them, this does not happen.'];
  const named = (some: readonly ChainLink[] = []): string =>
    some.length === faults.length
      ? 'these faults'
      : `the ${some.length === 1 ? 'fault' : 'faults'} at ${listed([...new Set(some.map(({ atMs }) => duration(atMs)))])}`;
  const clauses = [
    ...(needed?.length ? [`it does not happen without ${named(needed)}`] : []),
    ...(oneOf?.length ? [`${oneOf.length === 2 ? 'either of' : 'a part of'} ${named(oneOf)} is enough`] : []),
    ...(prolongs?.length ? [`it is shorter without ${named(prolongs)}`] : []),
  ];
  return [`Further runs show that ${clauses.join(', and that ')}.`];
}

/** The reasons that a chain gives. `isNamed` says that the headline names the outage, so its period is omitted. */
export function chainReasons(chain: Chain, result?: RunResult, isNamed = false): Reasons {
  if (isStory(chain)) return { links: chain.links, rule: chain.rules[0]?.text };
  const outage = chain.outage && result?.[chain.outage.of][chain.outage.index];
  const lack = outage && lackText(outage, result);
  const hasPeriod = isNamed || chain.wait !== undefined || outage === undefined;
  const why = [
    ...experimentTexts(chain),
    ...defectTexts(chain),
    ...(hasPeriod ? [] : [`${lack} ${periodText(outage)}.`]),
  ];
  const blamed = chain.defect === undefined ? {} : { defects: [chain.defect] };
  return {
    links: chain.links,
    why,
    ...waitReasons(chain, lack, isNamed),
    next: remedyTexts(chain),
    ...blamed,
  };
}

const defectTexts = ({ defect }: Chain): string[] =>
  defect === undefined
    ? []
    : [`Most of the outage is gone without the defect ${defect} (see \`zabsim history ${defect}\`).`];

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
    : { why: [...period, limit ? sentenceOf(causeClause(limit)) : faultsText({ result }, endOf(outage))] };
}

const sentenceOf = (clause: string): string => `${clause.replace(/^the /, 'The ')}.`;

/** Explains expired sessions by the chain of the first that has one. The list of sessions is then evidence. */
export function sessionReasons(sessions: readonly ExpiredSession[]): Reasons & Pick<Finding, 'evidence'> {
  const { chain } = sessions.find((one) => one.chain?.links.length) ?? {};
  const expired = expiredText(sessions).map((text) => `Expired: ${text}`);
  if (chain === undefined) return { why: expired };
  return { ...chainReasons(chain), evidence: firstLines(expired) };
}

/** Adds the shrunk run's chain to a campaign's finding. The finding's own next step replaces that of the chain. */
export function withChain(
  finding: Finding,
  chain: Chain | undefined,
  clues: readonly string[] = [],
): Finding {
  const { why = [], next = [], ...steps } = chain === undefined ? {} : chainReasons(chain);
  return {
    ...finding,
    ...steps,
    why: [...why, ...(finding.why ?? []), ...clues],
    next: finding.next ?? next,
  };
}
