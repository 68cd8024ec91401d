/** The parts of a campaign's report that exist only if the campaign adds faults to a user's scenario. */
import { ADDED_KINDS } from '../../../scenarios/fuzz/around-scenario/added-kinds.ts';
import { expectationIn } from '../../../scenarios/explain/replay/failures.ts';
import type { DefectExplanation } from '../../../scenarios/stored/failures.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { seedOfRun } from '../../../scenarios/fuzz/strategies.ts';
import { PROMISES } from '../../../sim/judge/checkers/promise-names.ts';
import { counted, grouped, listed } from '../../../sim/kernel/numbers.ts';
import { failedPartsIn, type JudgedReport, neverTestedIn } from '../../../scenarios/fuzz/kinds/verdict.ts';
import { printable } from '../layout/display-width.ts';
import { partText, untestedLines } from '../run/outcome-text.ts';
import { fuzzCommand } from '../run/reproduce.ts';
import { noticedTexts } from '../seeds/sabotage-text.ts';
import { struckText } from './struck-text.ts';

export function addedFaultsTexts({ faults }: DefectExplanation): readonly string[] {
  if (faults === undefined) return [];
  return [faults.length === 0 ? 'It needs no added fault.' : `Added faults: ${faults.join('; ')}.`];
}

export type UntestedRun = PartOutcome & { readonly seed: string; readonly reproduce: string };

/** Lists the campaign's unexpected harm, and what none of its runs has tested, each with a run that shows it. */
export const untestedRuns = (report: JudgedReport): readonly UntestedRun[] =>
  [...failedPartsIn(report), ...neverTestedIn(report)].map((part) => {
    // Without an `index`, any run is an example. Take the last: on a patch, its command repeats the earlier ones too.
    const { index = report.only ?? report.tested?.index ?? Math.max(0, report.runs - 1) } = part;
    const reproduce = fuzzCommand({ ...report, index });
    return { ...part, index, seed: seedOfRun(report.seed, index), reproduce };
  });

export function untestedText(part: UntestedRun, { runs }: CampaignReport): string {
  const where =
    part.outcome === 'failed'
      ? ` in ${counted(part.runs ?? 1, 'run')} of ${grouped(runs)}, first`
      : ', for example';
  const isFailedCheck = part.kind === 'check' && part.outcome === 'failed';
  const what = isFailedCheck ? `failed: ${partText(part)}` : untestedLines([part], runs).join();
  return `${what}${where} with the seed ${printable(part.seed)}`;
}

/** For each expectation and check that held, a line on how it was tested. None if the campaign stopped early. */
export function witnessesOf(report: CampaignReport): readonly { name: string; text: string }[] {
  const { tested, interrupted, bailed, remembered, seed } = report;
  if (tested === undefined || interrupted || bailed) return [];
  const failing = remembered.flatMap((file) =>
    file.state === 'failing' ? [expectationIn(file) ?? file.promise] : [],
  );
  return tested.parts
    .filter(({ kind }) => kind === 'expectation' || kind === 'check')
    .flatMap(({ name, witness, runs = 1, index = tested.index }) => {
      if (witness === undefined || failing.includes(name)) return [];
      const share = `${grouped(runs)} of ${counted(report.runs, 'run')}`;
      return {
        name,
        text: printable(`${name}: tested in ${share}; with the seed ${seedOfRun(seed, index)}: ${witness}`),
      };
    });
}

/** Lists the promises that no run has tested. They fail nothing, but the verdict does not cover them. */
export function idlePromisesTexts({ tested }: CampaignReport): readonly string[] {
  if (tested === undefined) return [];
  const idle = PROMISES.filter((promise) => !tested.parts.some(({ name }) => name === promise));
  return idle.length === 0 ? [] : [`Promises that no run has tested: ${listed(idle)}.`];
}

/** Says at which steps of clients the added faults took effect, and which sabotages the test has noticed. */
export function struckTexts({ tested, around }: CampaignReport): readonly string[] {
  const observations = around?.draws.observations;
  return [
    ...(tested?.struck && observations ? [struckText(tested.struck, observations)] : []),
    ...(tested?.sabotages && !tested.cannotFail ? noticedTexts(tested.sabotages, tested.parts) : []),
  ];
}

/** Says which kinds of added fault took effect in how many runs, and which kinds never did. */
export function addedKindsTexts(report: CampaignReport): readonly string[] {
  const { tested, around } = report;
  const faults = tested?.faults;
  if (faults === undefined) return [];
  // Only short work in a critical section needs a stretch, so other campaigns don't lack one.
  const kinds = Object.entries(ADDED_KINDS)
    .filter(([kind]) => kind !== 'stretch' || kind in faults)
    .map(([kind, words]) => ({ words, runs: faults[kind] ?? 0 }));
  const struck = kinds
    .filter(({ runs }) => runs > 0)
    .map(({ words, runs }) => `${grouped(runs)} with ${words}`);
  const absent = kinds.filter(({ runs }) => runs === 0).map(({ words }) => words);
  const how = around?.draws.gaps === undefined ? '' : ', one at a time';
  return [
    ...struckTexts(report),
    `Runs with added faults${how}: ${struck.length === 0 ? 'none' : listed(struck)}.`,
    `Not added: ${listed([...absent, 'full disks', 'damaged data', 'wrong clocks'])}.`,
  ];
}
