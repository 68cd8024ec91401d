/** Gives the page the command line's verdict: from the findings in the report, or by the same further runs. */
import { withExplanation } from '../../../scenarios/explain/experiments/explain.ts';
import { inputOfText, type TrialInput } from '../../../scenarios/explain/experiments/input.ts';
import { DefectFinder } from '../../../scenarios/history/runs/defect-finder.ts';
import { judged } from '../../../scenarios/series/green.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { withChainsOfHarm } from '../../../sim/run/explanations.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { caution } from '../../text/findings/cautions.ts';
import { ranked } from '../../text/findings/finding.ts';
import { runFindings } from '../../text/findings/run-findings.ts';
import { judgedResult, judgementOf } from '../judgement.ts';
import type { RunVerdict } from '../model/recorded-run.ts';
import { fileNameOf, type RunRequest } from '../run-request.ts';
import { savedText, shownText } from './scenario-text.ts';
import { shownRelease } from './shown-release.ts';

/** A verdict without further runs, so that the page can draw at once. Unless it `isFinal`, call `finalVerdict`. */
export function firstVerdict(plan: RunPlan, own: RunResult, request: RunRequest): RunVerdict {
  const judgement = judgementOf(request);
  if (judgement?.result.fingerprint === own.fingerprint) {
    const result = judgedResult(own, judgement);
    return {
      result,
      findings: judgement.findings,
      release: shownRelease(plan, result, request),
      isFinal: true,
    };
  }
  const verdict = verdictOf(plan, withChainsOfHarm(plan, own), request);
  if (judgement === undefined) return { ...verdict, isFinal: plan.real !== undefined };
  const other = caution(
    `This is not the run of the report, which has the fingerprint ${judgement.result.fingerprint}. The page could not repeat it.`,
  );
  return { ...verdict, findings: ranked([...verdict.findings, other]), isFinal: true };
}

/** Makes the further runs of `zabsim run`: for the responsible defects, and for trials. */
export async function finalVerdict(
  plan: RunPlan,
  first: RunResult,
  request: RunRequest,
): Promise<RunVerdict> {
  const { signal } = new AbortController();
  const { scenario, seed } = request;
  const { promises } = first;
  const explained = await new DefectFinder(1, signal).explain({ scenario, seed, plan, promises });
  const result = { ...withExplanation(plan, first, () => inputOf(request)), promises: explained ?? promises };
  return { ...verdictOf(plan, result, request), isFinal: true };
}

/** Trials edit the scenario as the viewer saves it, with the faults and the release that the reader has chosen. */
const inputOf = (request: RunRequest): TrialInput | undefined =>
  inputOfText(fileNameOf(request), savedText(request.scenario, shownText(request).text));

function verdictOf(plan: RunPlan, given: RunResult, request: RunRequest): RunVerdict {
  const named = { ...given, scenario: request.scenario };
  const result = judged(named, { isStrict: request.isStrict });
  const findings = runFindings({ plan, result });
  return { result, findings, release: shownRelease(plan, result, request), isFinal: false };
}
