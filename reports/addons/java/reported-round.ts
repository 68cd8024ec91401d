/** Gives the reports of the core what they need of a round on real servers. */
import type { Round } from '../../../scenarios/addons/java/servers/rounds.ts';
import { fields } from '../../formats/json.ts';
import type { RealRound, RunRecord } from '../../text/run/run-record.ts';
import { roundFindings } from './text/round-findings.ts';
import { differenceText } from './text/words.ts';

type ReportedRound = RealRound & Round;

export const reportedRound = (
  round: Round,
  origin: Pick<RealRound, 'command' | 'options' | 'code'>,
): ReportedRound => ({
  ...round,
  ...origin,
  isInLockstep: round.lockstep !== undefined,
  json: roundJson(round),
  junitProperties: junitProperties(round),
  extend: (run, findings) => roundFindings(round, run, findings),
});

/** The whole round of a record, for the reports of this add-on. Only `reportedRound` makes a `RealRound`. */
export const roundOf = ({ real }: RunRecord): Round | undefined => real as ReportedRound | undefined;

const roundJson = (real: Round): object => ({
  ...fields(
    real,
    'release',
    'differences',
    'parting',
    'simulatedRelease',
    'folder',
    'suspects',
    'signs',
    'lagMs',
    'repeatable',
    'settings',
    'knownJars',
    'changedDefaults',
  ),
  agrees: real.simulated.length === 0 ? undefined : real.agrees,
  round: real.number,
  seeds: real.simulated.length,
  lostPaths: real.observed.lostPaths,
  synchronizations: real.observed.milestones.filter(({ kind }) => kind === 'synchronization'),
});

/** A difference from the simulator fails no test, as it does not change the exit status. */
const junitProperties = ({
  release,
  agrees,
  differences,
  simulated,
  folder,
}: Round): RealRound['junitProperties'] => ({
  'real.release': release,
  ...(simulated.length > 0 && { 'real.agrees': String(agrees) }),
  'real.differences': differences.map(differenceText).join('\n'),
  ...(folder !== undefined && { 'real.folder': folder }),
});
