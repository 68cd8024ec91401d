/** Explains why servers that ran, and that no fault kept apart, did not find each other or did not agree. */
import { remedyAdvice } from '../../model/catalogues/remedies.ts';
import { groupBy } from '../../kernel/groups.ts';
import { type Micros, fromMs, micros } from '../../kernel/time.ts';
import { disagreementOf } from '../../judge/metrics/disagreement.ts';
import type { Party } from '../../model/trace/party.ts';
import { faultAmong, faultLink, isBetween } from './faults.ts';
import type { RunHistory } from '../history.ts';
import { absenceLink, asCause, eventLink, namesOf } from '../links.ts';
import { type Answer, firstAnswer, joined } from '../question.ts';
import { membersAt } from './quorum.ts';
import type { Recorded } from '../recording.ts';
import { rule } from '../rules.ts';
import type { Span } from '../waits/critical-path.ts';

export function whyApart(history: RunHistory, span: Span): Answer {
  const at = micros(span.to - 1);
  return joined(
    whyNotResolved(history, span),
    whyVotersDiffer(history, at) ?? whyVotesAreLost(history, span),
  );
}

/**
 * A server has not found another one that was running. Its JVM remembered an old address or a failed lookup, or the
 * name was not published. Of each kind of failure, the last one is told.
 */
function whyNotResolved(history: RunHistory, { from, to: until }: Span): Answer {
  const { servers } = history.plan.ensemble;
  const failures = history.all('connectFailed', { from, until }).flatMap((failed) => {
    const { party, at, event } = failed;
    const target = servers.find(({ host }) => event.address.startsWith(`${host}:`))?.sid;
    const isOfName = event.reason === 'unresolved' || event.reason === 'oldAddress';
    const isOfServer = servers.some(({ sid }) => sid === party);
    return isOfName && isOfServer && target !== undefined && !history.isDown(target, at)
      ? { failed, target }
      : [];
  });
  const kinds = [...groupBy(failures.toReversed(), ({ failed }) => failed.event.reason).values()];
  return joined(...kinds.map(([{ failed, target }]) => whyLookupFailed(history, failed, target)));
}

function whyLookupFailed(history: RunHistory, failed: Recorded<'connectFailed'>, target: Party): Answer {
  const who = history.nameOf(failed.party);
  const name = history.nameOf(target);
  const link = (text: string) => eventLink(history, failed, `${who} ${text}.`);
  if (failed.event.reason === 'oldAddress')
    return {
      links: [asCause('unresolved', link(`tried the cached old address of ${name}`))],
      rules: [rule('jvmCachesLookups')],
    };
  const readiness = history.lastOf(['started', 'ready', 'notReady'], { of: target, until: failed.at });
  if (history.plan.dns?.onlyReady === true && readiness?.event.type !== 'ready')
    return {
      links: [
        asCause('unpublished', link(`could not find ${name} in the DNS, because ${name} was not ready`)),
      ],
      rules: [rule('onlyReadyAreFound')],
    };
  return {
    links: [asCause('unresolved', link(`could not find ${name} in the DNS, although ${name} ran`))],
    rules: [rule('jvmCachesLookups')],
  };
}

/** The running servers would be a quorum, but restarts have given them different voters, and nothing is committed. */
function whyVotersDiffer(history: RunHistory, at: Micros): Answer | undefined {
  const running = history.plan.ensemble.servers.filter(({ sid }) => !history.isDown(sid, at));
  const { syncLimit, tickTime } = history.plan.ensemble;
  const from = history.last('started', { until: at })?.at ?? micros(0);
  // Servers with equal files would have found a leader in that time, unless the network parts them.
  const isParted =
    faultAmong(history, { at }, ({ definition }) => definition.actsOn === 'network') !== undefined;
  const patience = fromMs((syncLimit + 1) * tickTime);
  const commits = history.last('committed', { from: micros(at - patience), until: at }) !== undefined;
  if (at - from < patience || isParted || commits) return undefined;
  const sides = disagreementOf(running.map(({ sid }) => ({ sid, config: history.configOf(sid, at) })));
  const start = history.last('started', { until: at, where: ({ zooCfg }) => zooCfg !== undefined });
  if (sides === undefined || start === undefined) return undefined;
  const [some, others] = sides.map((side) => namesOf(history, side));
  const text = `The zoo.cfg of ${some} had other voters than that of ${others}.`;
  return {
    links: [asCause('votersDiffer', eventLink(history, start, text))],
    rules: [{ ...rule('votersMustAgree', remedyAdvice('sameMembers')), supersedes: ['majority'] }],
  };
}

/**
 * Two voters look for a leader, and their election connection is dead, which neither knows. For example, a firewall
 * forgets the idle connection between two followers, and the leader crashes an hour later (ZOOKEEPER-1748).
 */
function whyVotesAreLost(history: RunHistory, { from, to }: Span): Answer | undefined {
  const at = micros(to - 1);
  const looking = membersAt(history, at).voters.filter(
    (one) => !history.isDown(one, at) && !history.isServing(one, at),
  );
  const pairs = looking.flatMap((one, index) =>
    looking.slice(index + 1).map((other) => [one, other] as const),
  );
  return firstAnswer(pairs, ([one, other]) => {
    const dead = faultAmong(
      history,
      { at },
      (fault) => fault.cause.id === 'brokenConnection' && isBetween(fault, one, other),
    );
    const hasRestarted = [one, other].some((of) =>
      history.first('started', { of, from: dead?.at, until: at }),
    );
    if (dead === undefined || hasRestarted) return undefined;
    const text = `${namesOf(history, [one, other])} could reach each other, but sent their votes into a dead election connection.`;
    const lost = absenceLink(history, { event: 'established', from, until: to }, text);
    const remedy =
      'Restart one of them. If a firewall forgets idle connections, set tcpKeepAlive=true on all servers.';
    return lost && { links: [faultLink(dead), lost], rules: [rule('electionKeepsConnections', remedy)] };
  });
}
