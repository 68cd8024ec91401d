/** Explains why servers found no working leader, although enough of them ran to form a quorum. */
import type { TraceScope } from '../../judge/checkers/checker.ts';
import { healthyAmong } from '../../world/faults/health.ts';
import { groupBy } from '../../kernel/groups.ts';
import { counted } from '../../kernel/numbers.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import {
  closesPort,
  faultAmong,
  faultLink,
  faultsIn,
  hindrance,
  isBetween,
  isBlocking,
  isOfDisk,
  isOfProcess,
  type PastFault,
} from './faults.ts';
import type { RunHistory } from '../history.ts';
import { absenceLink, eventLink } from '../links.ts';
import { type Answer, firstAnswer, UNKNOWN } from '../question.ts';
import { membersAt } from './quorum.ts';
import type { Recorded } from '../recording.ts';
import { rule } from '../rules.ts';

/** The elections in which one server has chosen the same other server as its leader, oldest first. */
type Choices = readonly [Recorded<'elected'>, ...Recorded<'elected'>[]];

/** Explains a broken `majority-serves`: the servers elected one that could not lead, or a server could not join. */
export function whyStandstill(
  history: RunHistory,
  { from = micros(0), until, parties = [] }: TraceScope,
): Answer {
  return (
    firstAnswer(choicesIn(history, from, until), (choices) =>
      whyChosenServerNeverLed(history, choices, until),
    ) ??
    firstAnswer(parties, (server) => whyLeftOut(history, server, until)) ??
    UNKNOWN
  );
}

/**
 * Explains a period without a leader by the choice of a server that could not lead. A chosen server that already
 * served, or that began to synchronize a learner, does not count. Returns undefined if there is no such choice.
 */
export function whyNoLeaderCame(history: RunHistory, from: Micros, until: Micros): Answer | undefined {
  return firstAnswer(choicesIn(history, from, until), (choices) => {
    const [{ at, event }] = choices;
    const hasServed =
      history.isServing(event.leader, at) ||
      history.first('syncDecision', { of: event.leader, from: at, until }) !== undefined;
    return hasServed ? undefined : whyChosenServerNeverLed(history, choices, until);
  });
}

/** Groups the elections of the period by voter and chosen leader. The pair that repeats most often comes first. */
function choicesIn(history: RunHistory, from: Micros, until: Micros): readonly Choices[] {
  const choices = history
    .all('elected', { from, until })
    .filter(({ party, event }) => party !== event.leader);
  return [...groupBy(choices, ({ party, event }) => `${party} ${event.leader}`).values()].toSorted(
    (a, b) => b.length - a.length,
  );
}

/**
 * Explains the choice of a server that a fault kept from leading. For example, the disk of zk3 is stuck. It still has
 * the best vote, so zk1 chooses it, gives it up after a timeout, and chooses it again.
 *
 * The remedy is to stop that server. So this returns undefined unless the others are a healthy majority without it.
 */
function whyChosenServerNeverLed(history: RunHistory, choices: Choices, until: Micros): Answer | undefined {
  const [first] = choices;
  const last = choices.at(-1) ?? first;
  const { party: voter } = first;
  const { leader } = first.event;
  const { voters } = membersAt(history, last.at);
  const others = voters.filter((one) => one !== leader && !history.isDown(one, until));
  const active = faultsIn(history).filter(({ at, endedAt }) => at <= until && endedAt >= until);
  const healthy = healthyAmong(others, active);
  const isTooFew = (some: readonly Party[]): boolean =>
    history.plan.ensemble.groups === undefined && 2 * some.length <= voters.length;
  if (isTooFew(healthy)) return undefined;
  const hinders = (fault: PastFault): boolean =>
    isOfDisk(fault, leader) ||
    isOfProcess(fault, leader) ||
    closesPort(fault, voter, leader) ||
    others.some((other) => isBetween(fault, other, leader)) ||
    (choices.length > 1 && fault.definition.effect === 'kills' && fault.targets.includes(leader));
  const fault = faultAmong(history, { at: last.at, since: choices.at(-2)?.at ?? first.at }, hinders);
  if (fault === undefined) return undefined;
  // A fault that slows the others too would hinder the next leader just as much.
  if (isTooFew(healthy.filter((one) => !isOfDisk(fault, one) && !isOfProcess(fault, one)))) return undefined;
  const name = history.nameOf(voter);
  const winner = history.nameOf(leader);
  const gaveUp = history.first('state', {
    of: voter,
    from: micros(last.at + 1),
    until,
    where: ({ to }) => to === 'LOOKING',
  });
  const again = `${name} had given ${winner} up ${counted(choices.length - 1, 'time')}, and chose it again${last.event.path === 'looking' ? '' : `, because ${winner} still answered as LEADING`}.`;
  const end =
    last === first
      ? gaveUp && eventLink(history, gaveUp, `${name} gave ${winner} up: ${gaveUp.event.reason}.`)
      : eventLink(history, last, again);
  if (end === undefined) return undefined;
  const id =
    last === first || last.event.path === 'looking' ? 'electionHasNoMemory' : 'followsWhoeverIsNamed';
  return {
    links: [faultLink(fault), eventLink(history, first, `${name} chose ${winner} as its leader.`), end],
    rules: [rule(id, `Stop ${winner} until it is repaired.`)],
  };
}

/**
 * Explains why a server still looks for a leader that it can reach. It joins only if a quorum of the others names that
 * leader. For example, zk1 of five reaches only the leader zk5, and so hears one of the three answers that it needs.
 * Returns undefined if the server hears enough voters, or cannot reach the leader.
 */
export function whyLeftOut(history: RunHistory, server: Party, at: Micros): Answer | undefined {
  const leader = history.leaderAt(at);
  const round = history.last('roundStarted', { of: server, until: at });
  if (leader === undefined || round === undefined || history.isDown(server, at)) return undefined;
  if (!history.isServing(leader, at) || hindrance(history, server, leader, { at }) !== undefined)
    return undefined;
  const { voters } = membersAt(history, at);
  const cutTo = (other: Party) =>
    faultAmong(history, { at }, (one) => isBlocking(one) && isBetween(one, server, other));
  const heard = voters.filter(
    (one) => one !== server && history.isServing(one, at) && cutTo(one) === undefined,
  );
  const [cut] = voters.flatMap((other) => cutTo(other) ?? []);
  const name = history.nameOf(server);
  const leaderName = history.nameOf(leader);
  const text = `${name} still looked for a leader, although it could reach the leader ${leaderName}.`;
  const absent = absenceLink(history, { event: 'elected', of: server, from: round.at, until: at }, text);
  if (cut === undefined || absent === undefined || 2 * heard.length > voters.length) return undefined;
  return {
    links: [faultLink(cut), eventLink(history, round, `${name} began to look for a leader.`), absent],
    rules: [rule('joiningNeedsOthers')],
  };
}
