/** The parts of a campaign's report that only a campaign around a scenario has. */
import { isAllowed } from '../../scenarios/fuzz/campaign/around.ts';
import type { CampaignReport, DefectExplanation } from '../../scenarios/fuzz/campaign/report.ts';
import { counted } from '../../sim/kernel/numbers.ts';
import { neverTestedIn } from './campaign-verdict.ts';
import { printable } from './display-width.ts';
import { libraryDefectTexts } from './evidence-text.ts';
import { untestedLines } from './outcome-text.ts';
import { fuzzCommand, regressionCommand } from './reproduce.ts';

export function addedFaultsTexts({ faults }: DefectExplanation): readonly string[] {
  if (faults === undefined) return [];
  return [faults.length === 0 ? 'It needs no added fault.' : `Added faults: ${faults.join('; ')}.`];
}

/** What was not tested, and the failures that `--allow-known` lets pass, each with the command that shows it. */
export function aroundNotes(report: CampaignReport): readonly { text: string; command?: string }[] {
  const { around, failures, remembered, runs } = report;
  const allowed = [...failures, ...remembered.filter((one) => one.state === 'failing')]
    .filter((failure) => isAllowed(failure, around))
    .map((failure) => {
      const [where, command] =
        'runs' in failure
          ? [counted(failure.runs, 'run'), fuzzCommand({ ...report, index: failure.index })]
          : ['an earlier failure', regressionCommand(report, failure)];
      const sentences = [
        `allowed: ${failure.promise} is broken in ${where}.`,
        ...libraryDefectTexts(failure),
      ];
      return { text: printable(sentences.join(' ')), command };
    });
  return [...allowed, ...untestedLines(neverTestedIn(report), runs).map((text) => ({ text }))];
}
