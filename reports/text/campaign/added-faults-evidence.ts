import type { Describe } from '../../../scenarios/fuzz/kinds/scenario-campaign.ts';
import { withWaitsInHistory } from '../../../sim/explain/code/check-history.ts';
import { partyNamesOf } from '../../../sim/model/plan/text/names.ts';
import { isStory } from '../../../sim/model/trace/chain.ts';
import { evidenceLines, plainEvidence } from '../explanations/evidence-text.ts';
import { EXPECTATION } from '../../../scenarios/explain/replay/failures.ts';
import { checkerCluesOf, promiseFinding } from '../findings/promise-findings.ts';
import { faultSentences } from '../run/fault-sentences.ts';
import { briefLogLines, briefThreadLines } from '../explanations/java-clients-text.ts';
import { javaLines } from '../explanations/java-evidence-text.ts';
import { UNWRAPPED } from '../explanations/znode-history-text.ts';
import { injectedIn } from '../../../scenarios/fuzz/around-scenario/strikes.ts';
import { recordingOf, ruleOf } from '../../../scenarios/explain/replay/recording.ts';
import { runFindings } from '../findings/run-findings.ts';

/** Describes a failure in lines that journals and reports store, so they have no colours and are not wrapped. */
export const describeFailure: Describe = ({ plan, ownFaults, result, failure }) => {
  // The report itself names a known defect, and indents the lines.
  const { libraryDefect: _, story, ...broken } = withWaitsInHistory(failure);
  const { place, evidence: excerpt } = promiseFinding(failure, { plan, result });
  const recorded = recordingOf(plan, result, { promise: failure.name, rule: ruleOf(failure) });
  const [{ what: headline }] = runFindings({ plan: { ...plan, recorded }, result });
  return {
    headline,
    ...(failure.name !== EXPECTATION && { clues: checkerCluesOf(failure), excerpt, ...(place && { place }) }),
    ...(failure.chain && { chain: failure.chain }),
    ...(story && { story }),
    faults: faultSentences(injectedIn(plan, result.faults, ownFaults), partyNamesOf(plan)),
    details: [
      // A report prints the steps from `chain` or `story`, so the details do not repeat them.
      ...(isStory(failure.chain)
        ? plainEvidence(failure)
        : evidenceLines(broken, UNWRAPPED).map((line) => line.replace(/^ {6}/, ''))),
      ...javaLines(result, UNWRAPPED),
      ...briefThreadLines(result),
      ...briefLogLines(result),
    ],
  };
};
