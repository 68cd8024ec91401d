import { counted, cutList, dataSize, duration } from '../../../sim/kernel/numbers.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { AbsentServer, LongAbsence } from '../../../sim/model/trace/server-findings.ts';
import { printable } from '../layout/display-width.ts';

/** How many servers are described. */
const MAX_SERVERS = 3;

/**
 * The absent servers that did not serve despite a restart, or whose ZooKeeper process exited by itself. The scenario
 * keeps all other absent servers down on purpose, so they are no reason for a warning.
 */
export const neverBack = ({ absentServers = [] }: RunResult): readonly AbsentServer[] =>
  absentServers.filter(({ restarts, exit }) => restarts > 0 || exit !== undefined);

export const serverNames = (servers: readonly Pick<AbsentServer, 'name'>[]): string =>
  cutList(
    servers.map(({ name }) => printable(name)),
    MAX_SERVERS,
  );

/** Says since when each absent server did not serve, why, and what that meant for the quorum. */
export function absentServersText(result: RunResult): string[] {
  const { absentServers = [] } = result;
  const servers = [...new Set([...neverBack(result), ...absentServers])];
  const more = servers.slice(MAX_SERVERS);
  const quorums = Object.entries(QUORUMS).flatMap(([quorum, sentence]) => {
    const some = absentServers.filter((one) => one.quorum === quorum);
    return some.length === 0 || result.servers.length === 1
      ? []
      : [`Without ${serverNames(some)}, ${sentence}.`];
  });
  return [
    ...servers.slice(0, MAX_SERVERS).map(serverText),
    ...(more.length === 0 ? [] : [`${serverNames(more)} did not serve at the end either.`]),
    ...quorums,
    ...longAbsencesText(result),
  ];
}

/** The longest absences that have ended, in order of time. */
function longAbsencesText({ longAbsences = [] }: RunResult): string[] {
  const longest = longAbsences.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, MAX_SERVERS);
  const more = longAbsences.length - longest.length;
  return [
    ...longest.toSorted((a, b) => a.fromMs - b.fromMs).map(longAbsenceText),
    ...(more === 0 ? [] : [`\`--json\` has ${counted(more, 'further absence')}.`]),
  ];
}

const lengthOf = ({ fromMs, toMs }: LongAbsence): number => toMs - fromMs;

function longAbsenceText(absence: LongAbsence): string {
  const { name, fromMs, toMs, bareMs } = absence;
  const length = duration(lengthOf(absence));
  const what = `${printable(name)} did not serve from ${duration(fromMs)} to ${duration(toMs)} (${length}).`;
  const when = duration(bareMs) === length ? 'In that time' : `For ${duration(bareMs)} of that time`;
  return bareMs === 0 ? what : `${what} ${when}, ${QUORUMS.bare}.`;
}

const QUORUMS: Readonly<Partial<Record<AbsentServer['quorum'], string>>> = {
  lost: 'the others were no quorum',
  bare: 'one more failure could have stopped the ensemble',
  spare: 'the ensemble could still have survived one more failure',
};

const STATES: Readonly<Record<AbsentServer['state'], string>> = {
  down: 'was down',
  lost: 'was lost for good',
  paused: 'was paused',
  loading: 'was loading its data',
  readOnly: 'had no leader, and answered only reads',
  looking: 'ran, but had not joined a leader',
};

const times = (count: number): string => (count === 1 ? 'once' : counted(count, 'time'));

function serverText(server: AbsentServer): string {
  const { name, fromMs, state, restarts, exit, quorum, backAtMs } = server;
  const period = fromMs === 0 ? 'at any time' : `from ${duration(fromMs)} to the end`;
  return [
    `${printable(name)} did not serve ${period} of the scenario.`,
    ...(restarts === 0 ? [] : [`It was restarted ${times(restarts)}.`]),
    ...killedText(server),
    ...(exit === undefined ? [] : [`ZooKeeper could not go on: ${printable(exit)}.`]),
    ...loadingText(server),
    `At the end it ${STATES[state]}.`,
    ...(quorum === 'noVote' ? ['It was no voter of the ensemble.'] : []),
    ...(backAtMs === undefined
      ? []
      : [`It served at ${duration(backAtMs)}, after Zabsim had healed all faults.`]),
  ].join(' ');
}

function killedText({ loading }: AbsentServer): string[] {
  const { killed = 0, killedAfterMs = 0 } = loading ?? {};
  if (killed === 0) return [];
  const after = `${killed === 1 ? '' : 'at most '}${duration(killedAfterMs)}`;
  return [`It was killed ${times(killed)} while it loaded its data, after ${after}.`];
}

/** Says how long the server takes to load its data, if it was killed while loading or is still loading. */
const loadingText = ({ loading, state }: AbsentServer): string[] =>
  loading === undefined || (loading.killed === 0 && state !== 'loading')
    ? []
    : [`Loading ${dataSize(loading.bytes)} takes ${duration(loading.ms)}.`];
