/** Recognizes known defects of ZooKeeper, by their stack traces and by what happened. */
import type { Sid } from '../../../../protocol/ids.ts';
import { behavioursWith, versionsWith } from '../../../../protocol/release/release.ts';
import { isUnknownRelease } from '../../../../protocol/release/unknown-releases.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { counted } from '../../../../sim/kernel/numbers.ts';
import { releasesText } from '../../../history/defect-releases.ts';
import type { LogFinding, LoggedOutage } from '../incident.ts';
import { type FactOf, named } from './fact-index.ts';
import type { Diagnosis } from './faults.ts';
import { isVital } from './service.ts';
import { SAME_EVENT_MS } from './thresholds.ts';
import { sentence, server, times } from './words.ts';

/** A learner's next attempt to connect follows within this time, because Learner.connectToLeader sleeps at most 1 s. */
const NEXT_ATTEMPT_MS = 2000;

const ASK_RELEASE = ' The lines name no release; with --release, Zabsim checks yours.';

interface Sighting {
  readonly issue: string;
  readonly fact: FactOf;
  /** What the server did, in words that follow its name. */
  readonly sign: string;
  /** The server that the sign is about, if the fact is from the log of another one. */
  readonly sid?: Sid;
  /** The defect lasts until somebody acts. */
  readonly isLasting?: boolean;
}

/** A server opens its election port at its start, and its quorum port when it is elected. Each has its own defect. */
function byOwnName({ facts }: Diagnosis): Sighting[] {
  return facts
    .of(['noListener', 'noQuorumPort'])
    .all.filter(({ how }) => how === 'unresolved')
    .map((fact) => ({
      issue: fact.type === 'noListener' ? 'ZOOKEEPER-3991' : 'ZOOKEEPER-4728',
      fact,
      sign: 'could not resolve its own name',
    }));
}

function byStackTrace({ facts }: Diagnosis): Sighting[] {
  return facts
    .of(['leaderLost', 'threadDied', 'noData', 'exception'])
    .all.flatMap((fact) =>
      fact.defect === undefined ? [] : [{ issue: fact.defect, fact, sign: 'logged an exception' }],
    );
}

/** These signs have other possible causes, so they count only if the release is known and has the defect. */
function byWhatHappened({ facts, ensemble, terms }: Diagnosis, outages: readonly LoggedOutage[]): Sighting[] {
  const seen = (issue: string, sign: string, signs: readonly FactOf[]): Sighting[] =>
    signs.map((fact) => ({ issue, fact, sign }));
  // A leader without the defect resigns at its next check, which comes within a tick.
  const keptRole = ({ sid, at }: FactOf): boolean => {
    const due = at + ensemble.tickMs + SAME_EVENT_MS;
    return (
      terms.last(-Infinity, at)?.leader === sid &&
      facts.span.to > due &&
      facts.of(['gaveUp', 'role', 'exited']).first(at, due) === undefined
    );
  };
  const inOutages = outages.flatMap(({ from, to }) =>
    facts.of(['noChannel', 'noLeaderPort']).between(from, to),
  );
  const nextAttemptSucceeds = ({ sid, at }: FactOf): boolean =>
    facts.of(['sync', 'noLeaderPort'], sid).first(at + 1, at + NEXT_ATTEMPT_MS)?.type === 'sync';
  return [
    ...seen('ZOOKEEPER-4685', 'got the wrong acknowledgement for NEWLEADER', facts.of('earlyAck').all),
    ...seen(
      'ZOOKEEPER-2247',
      'lost a thread and went on as the leader',
      facts.of('threadDied').all.filter(isVital).filter(keptRole),
    ),
    ...seen(
      'ZOOKEEPER-3756',
      'waited for a connection during the election',
      inOutages.filter(({ type, error }) => type === 'noChannel' && error.includes('timed out')),
    ),
    ...seen(
      'ZOOKEEPER-3188',
      'found the port of the new leader closed',
      inOutages.filter((fact) => fact.type === 'noLeaderPort' && nextAttemptSucceeds(fact)),
    ),
    ...seen(
      'ZOOKEEPER-1506',
      'could not resolve the name of another server',
      facts.of('noChannel').all.filter(({ how }) => how === 'unresolved'),
    ),
  ];
}

/** Returns one finding for each defect, server and release. */
export function defectsOf(
  diagnosis: Diagnosis,
  outages: readonly LoggedOutage[],
  givenRelease?: string,
): LogFinding[] {
  const { facts } = diagnosis;
  // Each fact is judged by the release that its server ran at that time, because releases differ during an upgrade.
  const releaseAt = ({ sid, at }: FactOf): string | undefined =>
    givenRelease ??
    (
      facts.of('release', sid).last(-Infinity, at) ??
      facts.of('release').last(-Infinity, at) ??
      facts.of('release').first()
    )?.version;
  const sightings: Sighting[] = [
    ...byStackTrace(diagnosis),
    ...byOwnName(diagnosis),
    ...diagnosis.standstills.map((one) => ({ ...one, isLasting: true })),
    ...byWhatHappened(diagnosis, outages).filter(({ fact }) => releaseAt(fact) !== undefined),
  ];
  const groups = groupBy(
    sightings,
    ({ issue, fact, sid = fact.sid }) => `${issue} ${sid} ${releaseAt(fact) ?? ''}`,
  );
  return [...groups.values()].flatMap((group): LogFinding[] => {
    const [{ issue, fact, sign, sid = fact.sid, isLasting = false }] = group;
    const logged = releaseAt(fact);
    // The sign is a fact, but Zabsim can't tell whether an unknown release has the defect.
    const release = isUnknownRelease(logged) ? undefined : logged;
    if (release !== undefined && !versionsWith(issue).includes(release)) return [];
    const [behaviour] = behavioursWith(issue);
    const does = behaviour?.does ?? '';
    const workaround = isLasting ? behaviour?.workaround : undefined;
    const again = group.length > 1 ? ` (the first of ${counted(group.length, 'such period')})` : '';
    const count = isLasting ? again : times(group.map((one) => one.fact));
    const text = sentence(`${server(sid)} ${sign}${count}, as in ${issue}`);
    const advice = [does, workaround, releasesText(issue, release)].filter(Boolean).join(' ');
    return [
      {
        subject: 'defects',
        at: fact.at,
        sid: named(sid),
        issue,
        text,
        description: does,
        advice: logged === undefined ? advice + ASK_RELEASE : advice,
        ...(workaround !== undefined && { workaround }),
      },
    ];
  });
}
