/** The row `Story`: what happened in a run in which nothing failed. */
import { counted, cutList, duration, sum } from '../../../sim/kernel/numbers.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import type { Outage, RunResult } from '../../../sim/model/trace/result.ts';
import { faultsBeforeText, lackText, outagesText, periodText } from '../metrics/outages-text.ts';
import { FACTS_OF_PASS } from './cuts.ts';
import type { Finding } from './finding.ts';
import type { WholeRun } from './harms.ts';
import { faultsText, longestOf } from './reasons.ts';

type Story = Pick<Finding, 'links' | 'why' | 'wait' | 'also'>;

/** The outages of the ensemble with their first facts, or else the faults and what single clients noticed. */
export function storyOf(run: WholeRun): Story {
  const { plan, result, hasDetails } = run;
  if (hasDetails) return {};
  const outages = result.outages.filter(({ ensemble }) => ensemble);
  const longest = longestOf(outages);
  const faultsBeside = (shown: readonly ChainLink[]): string[] =>
    [faultsText(run, Infinity, shown)].filter(Boolean);
  if (longest === undefined) {
    const [effect = '', ...more] = outagesText(plan, result);
    const told = [...result.outages, ...result.readOutages].filter((one) =>
      effect.includes(faultsBeforeText(one)),
    );
    return { why: [effect, ...faultsBeside(told.flatMap(linksOf)), ...more].filter(Boolean) };
  }
  const subjects = subjectsOfSameStart(outages);
  const links = subjects === undefined ? firstFacts(longest, outages) : linksOf(longest).slice(0, 1);
  const why = [outagesSentence(longest, outages, result, subjects)];
  const told = { links, why, wait: longest.chain?.wait };
  return links.length === 0
    ? { ...told, why: [...faultsBeside([]), ...told.why] }
    : { ...told, also: result.faults.length === 0 ? [] : faultsBeside(links) };
}

const linksOf = ({ chain }: Outage): readonly ChainLink[] => chain?.links ?? [];

/** If the chains of several outages each start with their own event of the same wording, returns its servers. */
function subjectsOfSameStart(outages: readonly Outage[]): readonly string[] | undefined {
  const starts = outages.flatMap((outage) => linksOf(outage).slice(0, 1));
  const subjects = starts.flatMap(({ proof }) => proof.who ?? []);
  const wordings = new Set(starts.map(({ text, proof }) => text.slice(proof.who?.length)));
  const areOwn = new Set(starts.map(({ proof }) => proof.index)).size === outages.length;
  const isSame = outages.length > 1 && areOwn && subjects.length === outages.length && wordings.size === 1;
  return isSame && starts.every(({ times }) => times === undefined) ? [...new Set(subjects)] : undefined;
}

/** Picks a few facts: how each outage began, and then the longest outage's other faults and events. */
function firstFacts(longest: Outage, outages: readonly Outage[]): readonly ChainLink[] {
  const own = linksOf(longest);
  const byWorth = [
    ...[longest, ...outages].flatMap((outage) => linksOf(outage).slice(0, 1)),
    ...own.filter(({ fault }) => fault !== undefined),
    ...own,
  ];
  return [...new Map(byWorth.map((link) => [link.proof.index, link])).values()]
    .slice(0, FACTS_OF_PASS)
    .sort((a, b) => a.proof.index - b.proof.index);
}

function outagesSentence(
  longest: Outage,
  outages: readonly Outage[],
  result: RunResult,
  subjects?: readonly string[],
): string {
  const text = `${lackText(longest, result)} ${periodText(longest)}.`;
  if (outages.length === 1) return text;
  const all = `${counted(outages.length, 'outage')}, ${duration(sum(outages, ({ ms }) => ms))} in all`;
  const start =
    subjects && `The same happened ${outages.length} times (on ${cutList(subjects, FACTS_OF_PASS)}) in `;
  return `${start ?? ''}${all}. Longest: ${text}`;
}
