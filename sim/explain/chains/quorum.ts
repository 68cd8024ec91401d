/** Explains why there was no quorum: which voters could work together, and how many were needed. */
import type { ReconfigRequest } from '../../../protocol/client-packets.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { type Configuration, initialConfiguration } from '../../../protocol/membership.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { remedyAdvice } from '../../model/catalogues/remedies.ts';
import { plainResultOf } from '../../judge/checkers/state/model/reconfig-rules.ts';
import { counted, cutList, sum } from '../../kernel/numbers.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { ChainRemedy } from '../../model/trace/chain.ts';
import { type Party, partySid } from '../../model/trace/party.ts';
import {
  closesPort,
  faultAmong,
  faultLink,
  isBetween,
  isBlocking,
  isOfDisk,
  type PastFault,
} from './faults.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import { absenceLink, namesOf } from '../links.ts';
import { type Answer, type Questions, type Rule, UNKNOWN } from '../question.ts';
import { majorityRule, rule } from '../rules.ts';

interface Members {
  readonly voters: readonly Party[];
  readonly observers: readonly Party[];
}

/**
 * The voters and observers at that time, from the last reconfiguration, or else from the zoo.cfg. Servers may disagree
 * about them during a change, so `server` selects whose view counts.
 */
export function membersAt(history: RunHistory, until: Micros, server?: Party): Members {
  const reconfigured = history.last('reconfigured', { of: server, until });
  return reconfigured?.event ?? membersOf(initialConfiguration(history.configOf(server, until)));
}

export function membersOf({ servers }: Pick<Configuration, 'servers'>): Members {
  const of = (type: string): readonly Party[] =>
    servers.filter((one) => one.learnerType === type).map(({ sid }) => sid);
  return { voters: of('PARTICIPANT'), observers: of('OBSERVER') };
}

const isStopped = (history: RunHistory, server: Party, at: Micros): boolean =>
  history.isDown(server, at) || history.isPaused(server, at);

/** At the first moment of a run, all servers are still starting. That is no loss of a quorum. */
const isBooting = (history: RunHistory, at: Micros): boolean =>
  at <= 1 &&
  (history.plan.startLater ?? []).length === 0 &&
  history.lastOf(['fault', 'heldBack'], { until: at }) === undefined;

export const stuckDisk = (history: RunHistory, server: Party, at: Micros): PastFault | undefined =>
  faultAmong(history, { at }, (fault) => isBlocking(fault) && isOfDisk(fault, server));

/**
 * Finds the fault that keeps two servers apart. A closed port refuses only new connections, so it does not count while
 * both servers still serve over their old ones. A broken connection does not count, because they can open another.
 */
function cutBetween(history: RunHistory, one: Party, other: Party, at: Micros): PastFault | undefined {
  const isClosed = (fault: PastFault): boolean =>
    one !== other &&
    closesPort(fault, one, other) &&
    closesPort(fault, other, one) &&
    !(history.isServing(one, at) && history.isServing(other, at));
  return faultAmong(
    history,
    { at },
    (fault) =>
      isBlocking(fault) &&
      fault.cause.id !== 'brokenConnection' &&
      (isBetween(fault, one, other) || isClosed(fault)),
  );
}

/** The voters that one server can work with. This is no group of a zoo.cfg. */
interface Group extends Members {
  /** The voters that run, have a working disk, and can reach `viewpoint`. */
  readonly together: readonly Party[];
  /** The server from whose view the group is formed. Undefined if no voter works, and `together` is then empty. */
  readonly viewpoint: Party | undefined;
  readonly isQuorum: boolean;
}

/** Finds the group around this server. Without a server, it finds a group that is a quorum, or else the largest. */
function groupAt(history: RunHistory, at: Micros, server?: Party): Group {
  const members = membersAt(history, at, server);
  const { groups, weights, servers } = history.configOf(server, at);
  const voting = servers.map((spec) => ({
    ...spec,
    learnerType: members.voters.includes(spec.sid) ? ('PARTICIPANT' as const) : ('OBSERVER' as const),
  }));
  const verifier = createVerifier({
    servers: voting,
    ...(groups && { groups }),
    ...(weights && { weights }),
  });
  const working = members.voters.filter(
    (one) => !isStopped(history, one, at) && !stuckDisk(history, one, at),
  );
  const groupOf = (viewpoint: Party | undefined): Group => {
    const together = working.filter(
      (one) => viewpoint !== undefined && !cutBetween(history, viewpoint, one, at),
    );
    const isQuorum = groups
      ? verifier.containsQuorum(new Set(together.map(partySid)))
      : together.length > members.voters.length / 2;
    return { ...members, viewpoint, together, isQuorum };
  };
  const all = (server === undefined ? working : [server]).map(groupOf);
  return (
    all.find(({ isQuorum }) => isQuorum) ??
    all.toSorted((a, b) => b.together.length - a.together.length)[0] ??
    groupOf(undefined)
  );
}

export const lacksQuorum = (history: RunHistory, at: Micros, server?: Party): boolean =>
  !groupAt(history, at, server).isQuorum;

/** The voters that are stopped, stuck or out of reach for this server, or else for the one with the largest group. */
export function missingVoters(history: RunHistory, at: Micros, server?: Party): readonly Party[] {
  const { voters, together } = groupAt(history, at, server);
  return voters.filter((one) => !together.includes(one));
}

/**
 * Explains why there was no quorum. It names the cut or the stuck disk of each missing voter, asks about those that
 * were down or paused, and counts those that were left.
 */
export function whyNoQuorum(history: RunHistory, { at, server, onlyFaults }: Questions['quorum']): Answer {
  const group = groupAt(history, at, server);
  const { voters, observers, together, viewpoint, isQuorum } = group;
  if (isQuorum || isBooting(history, at)) return UNKNOWN;
  const missing = voters.filter((one) => !together.includes(one));
  const stopped = missing.filter((one) => isStopped(history, one, at));
  const asks = stopped.map((party) => ({ about: 'process', party, at }) as const);
  const faults = missing
    .filter((one) => !stopped.includes(one))
    .flatMap(
      (one) =>
        stuckDisk(history, one, at) ??
        (viewpoint === undefined ? undefined : cutBetween(history, viewpoint, one, at)) ??
        [],
    );
  if (server !== undefined && !voters.includes(server) && !lacksQuorum(history, at))
    return { links: faults.map(faultLink) };
  if (voters.length === 1 || onlyFaults === true) return { links: faults.map(faultLink), asks };
  const ends = stopped.map(
    (of) => history.lastOf(['crashed', 'exited', 'paused'], { of, until: at })?.at ?? 0,
  );
  // A closed port leaves open connections alone. So the quorum is lost only when the servers stop serving.
  const parted = faults.some(({ cause }) => cause.id === 'closedPort')
    ? voters.map((of) => history.lastOf(ROLE_ENDS, { of, until: at })?.at ?? 0)
    : [];
  const returns = together.map((of) => history.lastOf(['started', 'resumed'], { of, until: at })?.at ?? 0);
  const from = micros(Math.max(0, ...ends, ...returns, ...parted, ...faults.map((fault) => fault.at)));
  const config = history.configOf(server, at);
  // The proof is that no leader was established. "No commit" may be false, as one may still have been on its way.
  const absence = {
    event: 'established',
    of: server,
    from,
    until: micros(Math.max(at, from + fromMs(1))),
    at: from,
  } as const;
  return {
    links: [
      ...faults.map(faultLink),
      absenceLink(
        history,
        absence,
        countText(
          history,
          group,
          config,
          faults.some(({ definition }) => definition.actsOn === 'network'),
        ),
      ),
    ],
    rules: [
      config.groups
        ? groupRule(group, config)
        : majorityRule(
            voters.length,
            observers.length,
            faults.length > 0 ? undefined : remedyFor(history, group, at),
          ),
    ],
    asks,
  };
}

/**
 * Explains NEWCONFIGNOQUORUM by asking about each voter of the new configuration that did not serve. It computes those
 * voters from the zoo.cfg and the request. So it does not know them after an earlier reconfiguration.
 */
export function whyNoNewQuorum(history: RunHistory, request: ReconfigRequest, at: Micros): Answer {
  const next = plainResultOf(request, initialConfiguration(history.configOf(history.leaderAt(at), at)));
  const hasChanged = history.changes.some((one) => one.txn.type === 'reconfig' && one.at <= at);
  if (next === undefined || hasChanged) return UNKNOWN;
  const absent = membersOf(next).voters.filter((one) => !history.isServing(one, at));
  return { asks: absent.map((server) => ({ about: 'role', server, at })) };
}

function countText(history: RunHistory, group: Group, config: EnsembleConfig, isCut: boolean): string {
  const { voters, together } = group;
  const names = `${namesOf(history, together)} ${together.length === 1 ? 'was' : 'were'}`;
  const apart = `${names} ${together.length === 1 ? 'alone' : 'on one side'}`;
  const who =
    together.length === 0
      ? `No voter was ${isCut ? 'in reach' : 'left'}`
      : isCut
        ? apart
        : `Only ${names} left`;
  if (config.groups) return `${who}: ${weightsText(history, group, config)}`;
  return `${who}: ${together.length} of ${counted(voters.length, 'voter')}, and ${majorityOf(voters.length)} are needed.`;
}

/** Words the weight that is left in each group of the zoo.cfg that has lost its majority, and whom that group lacks. */
function weightsText(history: RunHistory, { together }: Group, { groups, weights }: EnsembleConfig): string {
  const weightOf = (sid: Sid): number => weights?.get(sid) ?? 1;
  const counting = [...(groups ?? [])].filter(([, sids]) => sum(sids, weightOf) > 0);
  const short = counting.flatMap(([id, sids]) => {
    const gone = sids.filter((sid) => !together.includes(sid) && weightOf(sid) > 0);
    const whole = sum(sids, weightOf);
    const left = whole - sum(gone, weightOf);
    const lacking = cutList(
      gone.map((sid) => `${history.nameOf(sid)} (weight ${weightOf(sid)})`),
      MAX_LACKING,
    );
    return left > whole / 2
      ? []
      : [{ id, whole, text: `a weight of ${left} of ${whole}, without ${lacking}` }];
  });
  const [first] = short;
  if (counting.length === 1 && first !== undefined)
    return `${first.text}, and ${majorityOf(first.whole)} are needed.`;
  const count = `${counting.length - short.length} of ${counted(counting.length, 'group')}, and ${majorityOf(counting.length)} are needed.`;
  return [count, ...short.slice(0, MAX_LACKING).map(({ id, text }) => `Group ${id} had ${text}.`)].join(' ');
}

/** A sentence names at most this many missing voters, and a link at most this many groups. */
const MAX_LACKING = 3;

const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/** The rule for groups. It advises equal weights only if the voters that are left would then be a quorum. */
function groupRule({ together }: Group, { servers, groups }: EnsembleConfig): Rule {
  const helps = createVerifier({ servers, ...(groups && { groups }) }).containsQuorum(
    new Set(together.map(partySid)),
  );
  return rule('groupQuorum', helps ? remedyAdvice('sameWeights') : undefined, { do: 'sameWeights' });
}

/**
 * Advises more voters, but only if they would form a majority with those that are left. For example, 2 of 4 become 3 of
 * 5 with one more. Running observers are promoted before servers are added. The new number is odd, because 4 voters
 * survive no more failures than 3.
 */
function remedyFor(
  history: RunHistory,
  { voters, observers, together }: Group,
  at: Micros,
): ChainRemedy | undefined {
  const helps = (added: number): boolean => together.length + added > (voters.length + added) / 2;
  if (together.length === 0) return undefined;
  const running = observers.filter((one) => !isStopped(history, one, at));
  const promoted = running
    .map((_, index) => running.slice(0, index + 1))
    .find(({ length }) => (voters.length + length) % 2 === 1 && helps(length));
  if (promoted !== undefined)
    return {
      text: `Let ${promoted.length === observers.length ? 'the observers' : namesOf(history, promoted)} vote, so that there are ${voters.length + promoted.length} voters.`,
      edit: { do: 'observersVote', sids: promoted.map(partySid) },
    };
  const added = voters.length % 2 === 0 ? 1 : 2;
  const text = `Run ${voters.length + added} voters, which survive ${counted((voters.length + added - 1) / 2, 'failure')}.`;
  return helps(added) ? { text, edit: { do: 'moreVoters' } } : undefined;
}
