/**
 * Gives the verdict, and lists what the logs lack. "No outage" needs evidence like any other statement: each condition
 * that the logs do not meet is a gap, and one gap makes the verdict `unknown`.
 */
import { defined } from '../../../../protocol/assert.ts';
import { compareVersions } from '../../../../protocol/release/versions.ts';
import { counted, duration, listed } from '../../../../sim/kernel/numbers.ts';
import type { Logs } from '../facts.ts';
import type { Incident, Leaderless, LoggedFault, LoggedOutage } from '../incident.ts';
import { MESSAGES } from '../messages/messages.ts';
import { isFinalStop } from './crashes.ts';
import { USUAL_SETTINGS } from './ensemble.ts';
import type { Diagnosis } from './faults.ts';
import type { Term } from './term-index.ts';
import { lastLineBeforeStart, rivalOf } from './terms.ts';
import { MISSING_LINES_MS, REJOIN_MS, SAME_EVENT_MS } from './thresholds.ts';
import { sentence, servers } from './words.ts';

type Note = readonly [applies: boolean, text: string, advice?: string];

/** The first release that has JvmPauseMonitor. */
const FIRST_WITH_PAUSE_MONITOR = defined(
  MESSAGES.find(({ javaClass }) => javaClass === 'JvmPauseMonitor')?.in[0],
  'a message of JvmPauseMonitor',
).first;

const EARLIER_LINES = 'Add the lines before and after these.';

const portsInUse = ({ symptoms }: Logs): Logs['symptoms'] => symptoms.filter(({ id }) => id === 'portInUse');

/** A process that ends because its port is in use proves no outage, because the same server often runs already. */
export const isSecondStart = (logs: Logs, { from, leaderAt }: LoggedOutage): boolean =>
  leaderAt === undefined &&
  portsInUse(logs).some(
    ({ firstAt = Infinity, lastAt = -Infinity }) =>
      firstAt - REJOIN_MS <= from && from <= lastAt + SAME_EVENT_MS,
  );

/** The logs that are absent, or have only warnings. */
function aboutLogs({ facts, ensemble }: Diagnosis): Note[] {
  const absent = ensemble.voters.filter((sid) => !facts.hasLog(sid));
  const logged = facts.sids.length === 1 ? 'one server' : counted(facts.sids.length, 'server');
  const onlyWarnings = [...facts.logs.onlyWarnings];
  return [
    absent.some((sid) => sid < 0)
      ? [true, `these are the lines of only ${logged}`, 'Add the whole logs of all servers.']
      : [
          absent.length > 0,
          `the ${absent.length > 1 ? `logs of ${servers(absent)} are` : `log of ${servers(absent)} is`} missing`,
          'Only its own log tells what a server did.',
        ],
    [
      onlyWarnings.length > 0,
      `there are only warnings and errors from ${servers(onlyWarnings)}, which do not show when a server serves`,
      'Add the lines at the level INFO.',
    ],
  ];
}

/**
 * Whether the full logs of a quorum, with that of the leader, cover a term. A server that has logged how it joined
 * would also have logged its leaving. Any other server needs lines near both ends.
 */
function isWitnessed({ facts }: Diagnosis, { at, to, leader, members }: Term): boolean {
  const isWitness = (sid: Term['leader']): boolean =>
    sid !== undefined &&
    facts.hasFullLog(sid) &&
    (facts.of(['role', 'started'], sid).first(-Infinity, to) !== undefined ||
      (facts.lineAfter(sid, -Infinity) < at + MISSING_LINES_MS &&
        facts.lineBefore(sid, Infinity) > Math.min(to, facts.span.to) - MISSING_LINES_MS));
  return (
    members.hasQuorumWithout({ has: (sid) => !isWitness(sid) }) &&
    (isWitness(leader) || members.voters.every(isWitness))
  );
}

/** The reasons why logs without an outage do not prove that a quorum served all the time. */
function gapsOf(diagnosis: Diagnosis, leaderless: readonly Leaderless[]): Note[] {
  const { facts, ensemble, terms, faults } = diagnosis;
  const first = terms.first();
  if (portsInUse(facts.logs).length > 0)
    return [
      [
        true,
        'these lines do not tell whether the process that has the port is a server that works',
        'Ask it with srvr.',
      ],
    ];
  const unserved = `no line shows ${ensemble.isStandalone ? 'that the server served' : 'a leader with a quorum'}`;
  if (first === undefined) return [...aboutLogs(diagnosis), [true, unserved, EARLIER_LINES]];
  const lacksWitnesses = !terms.all.every((term) => isWitnessed(diagnosis, term));
  const isFromStart = ({ sid, from }: Leaderless): boolean =>
    facts.of('started', sid).last(-Infinity, from) !== undefined;
  const hasChanged = terms.all.some(
    (term) => term !== first && !terms.splits.some(([, newer]) => newer === term),
  );
  // A term that is over must be so only because all logs end, as when somebody stops the ensemble.
  const end = Math.min(
    facts.span.to,
    terms.all.reduce((last, { to }) => Math.max(last, to), -Infinity),
  );
  const stillLooking = new Set(
    [...new Map(leaderless.map((one) => [one.sid, one.isOpen]))].flatMap(([sid, isOpen]) =>
      isOpen && sid !== undefined ? [sid] : [],
    ),
  );
  const failing = faults.struck(facts.span.to).filter((sid) => sid !== first.leader);
  const isNew = first.how === 'established' && first.epoch === 1;
  // A server that refuses clients for being ahead of it is lagging, unless it is just rejoining.
  const lagging = facts
    .of('refused')
    .all.filter(
      ({ why, sid, at }) =>
        why === 'clientIsAhead' && facts.of('role', sid).around(at, REJOIN_MS).length === 0,
    )
    .map(({ sid }) => sid);
  const struckLeader = ({ sid, from, kind }: LoggedFault): boolean => {
    const term = terms.of(sid, from);
    return kind !== 'stallDisk' && term?.leader === sid && from < term.to;
  };
  const longestGap = facts.gaps.all.reduce((most, { at, to }) => Math.max(most, to - at), 0);
  const rivals =
    terms.splits.length > 0
      ? []
      : terms.all.flatMap(({ leader, at }) => rivalOf(diagnosis, leader, at) ?? []);
  return [
    [
      rivals.length > 0,
      `${servers(rivals)} still claimed to lead when another leader got its quorum, which may be a split brain`,
      'Add the whole logs of all servers.',
    ],
    ...(lacksWitnesses ? aboutLogs(diagnosis) : []),
    [lacksWitnesses, 'the logs of a quorum do not cover the same time', 'Add the rotated files.'],
    [hasChanged, 'the leader changed at a time that the logs do not show', 'Add the rotated files.'],
    [
      !isFinalStop(facts, end) &&
        (end < facts.span.to - SAME_EVENT_MS ||
          !first.members.hasQuorumWithout(new Set([...stillLooking, ...failing]))),
      `${unserved} at the end of the logs`,
      EARLIER_LINES,
    ],
    [
      first.how !== 'earlier' &&
        !isNew &&
        !leaderless.filter(({ from }) => from < first.at).every(isFromStart),
      'the logs begin in an election, and do not show what came before it',
      EARLIER_LINES,
    ],
    [
      !isNew && facts.span.to - Math.max(first.at, facts.span.from) < ensemble.detectionMs,
      `the lines show less service than the ${duration(ensemble.detectionMs)} in which a silence would show`,
      EARLIER_LINES,
    ],
    [
      faults.all.some(struckLeader),
      `the ${ensemble.isStandalone ? 'server' : 'leader'} had a fault, and no line tells whether writes went on`,
    ],
    [
      lagging.length > 0 && !ensemble.isStandalone && !ensemble.hasQuorumWithout(new Set(lagging)),
      `${servers(lagging)} lagged behind their clients, as under overload, and no line tells whether writes waited`,
      'Record zk_max_latency of mntr.',
    ],
    [longestGap > 0, `there is no line for ${Math.round(longestGap / 3_600_000)} hours`],
  ];
}

/** What could change the length or the cause of the outages. */
function aboutOutages(diagnosis: Diagnosis, outages: readonly LoggedOutage[]): Note[] {
  const { facts, ensemble, terms } = diagnosis;
  // If a term ended with a start, all servers had stopped, and nobody could log when.
  const restart = terms.all.findLast(({ endedBy }) => endedBy?.fact?.type === 'started');
  const startAt = restart?.endedBy?.at ?? 0;
  const silence = startAt - lastLineBeforeStart(facts, startAt);
  const assumed = Object.entries(USUAL_SETTINGS)
    .filter(
      ([name]) =>
        !(name in ensemble.settings) &&
        (name !== 'initLimit' || outages.some(({ causes }) => causes.includes('initLimit'))),
    )
    .map((setting) => setting.join('='));
  // Assumed settings matter only if a time was computed from a timeout.
  const hasTimeouts = facts
    .of(['leaderLost', 'learnerLost', 'gaveUp', 'ackTimeout'])
    .all.some((fact) => !('how' in fact) || fact.how === 'silent');
  const isOpen = outages.some(
    ({ isCutOff, causes }) => isCutOff || causes.includes('silence') || causes.includes('leaderLeft'),
  );
  const ends = new Set(outages.map(({ leaderAt }) => leaderAt));
  return [
    [
      outages.some(({ from }) => from === restart?.to) && silence < Infinity,
      `no server saw the last process end, in the ${duration(silence)} between the last line and the restart. The outage is counted from the ${restart?.to === startAt ? 'restart' : 'last line'}`,
    ],
    [
      facts.of('leaderLost').all.some(({ error }) => error === ''),
      'stack traces are missing, so an outage may have begun syncLimit ticks earlier',
      'Pass whole files: grep leaves out the lines below a message.',
    ],
    [
      assumed.length > 0 && hasTimeouts,
      `the length is an estimate: it is computed with ${listed(assumed)}, which ${assumed.length > 1 ? 'are' : 'is'} assumed`,
      'Put the zoo.cfg beside the logs.',
    ],
    ...(isOpen || facts.logs.onlyWarnings.size > 0 ? aboutLogs(diagnosis) : []),
    [
      !ensemble.isStandalone &&
        terms.all.some(({ at, how }, index) => index > 0 && how !== 'established' && !ends.has(at)),
      'the leader also changed at a time that the logs do not show',
    ],
  ];
}

function aboutPauses({ facts, ensemble }: Diagnosis, release: string | undefined): Note {
  const isTooOld = release !== undefined && compareVersions(release, FIRST_WITH_PAUSE_MONITOR) < 0;
  const limit = ensemble.settings.syncLimit === undefined ? 'syncLimit ticks' : duration(ensemble.syncMs);
  return [
    facts.sids.some((sid) => facts.of(['pauseMonitor', 'jvmPause'], sid).all.length === 0),
    `a pause of ${ensemble.isStandalone ? 'the server' : `the leader for less than ${limit}`} stops writes and leaves no line`,
    isTooOld ? "Switch on the JVM's log of garbage collections." : 'Set jvm.pause.monitor=true in zoo.cfg.',
  ];
}

export function verdictOf(
  diagnosis: Diagnosis,
  outages: readonly LoggedOutage[],
  leaderless: readonly Leaderless[],
  release: string | undefined,
): Pick<Incident, 'verdict' | 'missing'> {
  const applying = (notes: readonly Note[]): Incident['missing'] =>
    notes
      .filter(([applies]) => applies)
      .map(([, text, advice]) => ({ text: sentence(text), ...(advice !== undefined && { advice }) }));
  const { clients, symptoms } = diagnosis.facts.logs;
  if (diagnosis.facts.sids.length + symptoms.length === 0 && clients.files.size > 0) {
    const text = 'The log of a client does not tell whether the ensemble had an outage.';
    return { verdict: 'unknown', missing: [{ text, advice: 'Add the logs of the servers from that time.' }] };
  }
  const { isStandalone } = diagnosis.ensemble;
  if (diagnosis.facts.sids.length === 0) {
    const advice = isStandalone ? 'Add its whole log.' : 'Add the whole logs of all servers.';
    return { verdict: 'unknown', missing: [{ text: 'Zabsim cannot tell when a server served.', advice }] };
  }
  const pauses = aboutPauses(diagnosis, release);
  // A leader is often killed because it hangs, and then the outage began before the crash.
  const beganWithCrash = outages.some(({ causes }) => causes[0] === 'crash' && !causes.includes('noQuorum'));
  if (outages.length > 0)
    return {
      verdict: 'outage',
      missing: applying([...aboutOutages(diagnosis, outages), ...(beganWithCrash ? [pauses] : [])]),
    };
  const gaps = applying(gapsOf(diagnosis, leaderless));
  return gaps.length > 0
    ? { verdict: 'unknown', missing: gaps }
    : { verdict: 'none', missing: applying([pauses]) };
}
