/** The JSON of `zabsim downtime`. A wait that did not end is null. */
import type { Figures } from '../../scenarios/downtime/measure.ts';
import { clientNames, faultMs } from '../../scenarios/downtime/plans.ts';
import { grantedMs } from '../../scenarios/explain/experiments/other-settings.ts';
import { agreesWithReal, type SettingChange } from '../../scenarios/downtime/table.ts';
import { scenarioNames } from '../../sim/model/plan/text/names.ts';
import { awayText } from '../text/downtime/downtime-answer.ts';
import type { DowntimeTable } from '../text/downtime/downtime-table.ts';
import { failureTitle } from '../text/downtime/failure-titles.ts';

/** One line of JSON. */
export function downtimeJson(
  { file, setup, seeds, rows, realRelease, stoppedOf }: DowntimeTable,
  answer?: object,
): string {
  const { ensemble, release, data } = setup.plan;
  const nameOf = scenarioNames(ensemble.servers, []);
  const sessions = setup.sessionsMs.map((askedMs, timeout) => ({
    askedMs,
    grantedMs: grantedMs(askedMs, ensemble),
    clients: clientNames(ensemble, timeout).length,
  }));
  const failures = rows.map((row) => ({
    id: row.failure.id,
    title: failureTitle(row.failure, setup),
    struck: row.failure.struck.map(nameOf),
    leavesQuorum: row.failure.leavesQuorum,
    faultMs: faultMs(row.failure, ensemble),
    ...figuresJson(row.figures),
    isUntried: row.isUntried,
    decidedBy: row.decidedBy.map(whatIfJson),
    keepsSessions: row.keepsSessions && whatIfJson(row.keepsSessions),
    defect: row.standstill?.defect,
    stopping: row.standstill?.stopping && {
      afterMs: row.standstill.stopping.afterMs,
      ...waitsJson(row.standstill.stopping.figures),
    },
    real: row.real && { ...figuresJson(row.real), agrees: agreesWithReal(row) },
  }));
  const { failedStart } = setup;
  const isStartUnknown = failedStart?.isCutOff;
  const neverStarts = failedStart && !isStartUnknown ? awayText(failedStart) : undefined;
  return `${JSON.stringify({ file, ...answer, interrupted: stoppedOf === undefined ? undefined : true, release, realRelease, seeds: seeds.text, data, assumed: setup.assumed, neverStarts, isStartUnknown, sessions, strandedLibraries: setup.stranded, failures })}\n`;
}

const waitsJson = ({ runs, everybodyMs, clients }: Figures): object => ({ runs, everybodyMs, clients });

const figuresJson = (figures: Figures): object => ({
  ...waitsJson(figures),
  runsWithLostWrites: figures.runsWithLostWrites,
  unfinished: figures.unfinished,
});

/** The waits with one setting changed. These runs have no checkers, so lost writes are left out. */
const whatIfJson = ({ setting, from, to, figures }: SettingChange): object => ({
  setting,
  from,
  to,
  ...waitsJson(figures),
});
