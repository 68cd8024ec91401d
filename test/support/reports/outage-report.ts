/** All that `--verbose` says about the outages of a run, as one text with a line for each statement. */
import { chainReasons } from '../../../reports/text/findings/chain-reasons.ts';
import { loadText } from '../../../reports/text/metrics/load-text.ts';
import { operationsText, outagesText } from '../../../reports/text/metrics/outages-text.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { trialParagraphs, trialSentence } from '../../../reports/text/explanations/trial-text.ts';
import type { Explained } from '../scenarios/explained.ts';

export interface OutageReport {
  readonly result: RunResult;
  readonly text: string;
}

export function outageReport({ plan, result }: Explained): OutageReport {
  const chains = [...result.outages, ...result.readOutages].flatMap(({ chain }) => chain ?? []);
  const why = chains.flatMap((chain) => chainReasons(chain, result).why ?? []);
  const trials = [...chains, { remedies: result.latency.writes?.remedies ?? [] }].flatMap(trialParagraphs);
  const links = chains.flatMap((chain) => chain.links.map(({ text }) => text));
  const reasons = [...links, ...why, ...trials.map(trialSentence)];
  const lines = [
    ...outagesText(plan, result),
    ...reasons,
    ...operationsText(result),
    ...loadText(plan, result),
  ];
  return { result, text: lines.join('\n') };
}
