/** The JSON of `zabsim check`, `zabsim history` and `zabsim why`. */
import type { Review } from '../../scenarios/format/zoo-cfg/objections.ts';
import { whyRed } from '../../scenarios/series/green.ts';
import { interval, probability, type Estimate } from '../../scenarios/explain/why/estimate.ts';
import { shapeOf, type Explanation } from '../../scenarios/explain/why/explain.ts';
import type { DefectRecord } from '../../scenarios/history/catalogue/record.ts';
import type { DefectCheck, KnownDefect } from '../../scenarios/history/known-defect.ts';
import type { CheckedFile } from '../../scenarios/load/check-file.ts';
import { toMs } from '../../sim/kernel/time.ts';
import { planContents } from '../text/commands/check-text.ts';
import type { ExplainedRun } from '../text/commands/why-text.ts';
import { fields } from './json.ts';

/** One line of JSON for `zabsim check`. `additions` are the further fields for a Compose file or a manifest. */
export function checkedFileJson(file: string, checked: CheckedFile, additions?: object): string {
  const { problems, warnings } = checked;
  return `${JSON.stringify({ file, ...contentsJson(checked), ...additions, problems, warnings })}\n`;
}

/** The answer of `check` or `downtime` about a configuration. */
export const reviewJson = (review: Review, isStrict?: boolean): object => ({
  ...fields(review, 'outcome', 'toState', 'unknownReleases'),
  ...whyRed(review, isStrict),
});

function contentsJson(checked: CheckedFile): object {
  if (checked.kind === 'zooCfg') {
    const { loaded, survival } = checked;
    return { ...loaded.zookeeper, survives: survival && fields(survival, 'servers', 'machines') };
  }
  const { loaded } = checked;
  return loaded.ok ? planContents(loaded.plan) : { error: loaded.problems[0]?.message };
}

/** One array with one object per defect. */
export const defectsJson = (records: readonly DefectRecord[]): string =>
  arrayJson(
    records.map((record) => ({
      ...(record.scenario && scenarioJson(record.scenario)),
      ...fields(record, 'id', 'versions', 'does', 'messages', 'of', 'effects', 'signs', 'workaround'),
      ...fields(record, 'shownOn', 'measured'),
    })),
  );

const scenarioJson = (defect: KnownDefect): object => ({
  ...fields(defect, 'id', 'title', 'versions', 'promise', 'does', 'onlyWith', 'publishedAs'),
  // Programs that read this JSON expect a path in `script`, so it defaults to the defect's scenario file.
  reproduced: defect.reproduced && {
    releases: defect.reproduced.releases,
    script: defect.reproduced.script ?? `scenarios/history/${defect.id}.yaml`,
  },
  ...fields(defect, 'notShown', 'report', 'harm'),
});

/** `red`: the defect broke its promise in every run. `green`: everything was kept without the defect in every run. */
export const defectChecksJson = (checks: readonly DefectCheck[]): string =>
  arrayJson(
    checks.map(({ defect: { id, promise }, runs, broken, passed }) => ({
      id,
      promise,
      red: broken === runs,
      green: passed === runs,
      ...(runs > 1 && { runs, redRuns: broken, greenRuns: passed }),
    })),
  );

export const arrayJson = (objects: readonly object[]): string =>
  `[\n${objects.map((object) => JSON.stringify(object)).join(',\n')}\n]\n`;

/** One line of JSON. */
export function whyJson({ scenario, seed, release }: ExplainedRun, explanation: Explanation): string {
  const { promise, evidence, brokenAt, times, jump, events, draws } = explanation;
  const estimateJson = (estimate: Estimate): object => {
    const [low, high] = interval(estimate);
    const { failed, futures, moment } = estimate;
    const at = times[moment];
    const atMs = at === undefined ? null : toMs(at);
    return { atMs, failed, futures, probability: probability(estimate), low, high };
  };
  // Leave out the last estimate, which is for the moment of the failure itself.
  const estimates = explanation.estimates.filter(({ moment }) => moment < times.length);
  return `${JSON.stringify({
    scenario,
    seed,
    release,
    promise,
    evidence,
    brokenAtMs: toMs(brokenAt),
    shape: shapeOf(explanation),
    estimates: estimates.map(estimateJson),
    jump: jump && { before: estimateJson(jump.before), after: estimateJson(jump.after), events, draws },
  })}\n`;
}
