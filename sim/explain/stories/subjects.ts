/** Chooses what the story of a violation is about, by the broken promise and the parties that the violation names. */
import { isServer, type Party } from '../../model/trace/party.ts';
import type { TraceEventType } from '../../model/trace/trace-events.ts';
import { clientSteps } from './answer.ts';
import type { Breach } from './breach.ts';
import type { DiskReader } from './copies.ts';
import { stepsWithFiles } from './files.ts';
import { memberSteps } from './members.ts';
import { unproposedCommitSteps, unreportedSessionSteps, worseVoteSteps } from './misses.ts';
import { is, type Recording, type Moment } from '../recording.ts';
import {
  absenceSteps,
  epochSteps,
  failedLookupSteps,
  fileSteps,
  namedProposalSteps,
  observerSteps,
  packetSteps,
  repeatedChoiceSteps,
  roleSteps,
} from './server.ts';
import { offered, type Step, Weight } from './steps.ts';

const LAST_PROPOSALS = 4;

const asContext = (step: Step): Step => ({ ...step, weight: Weight.context });

/** The steps for a violation that is not only about which servers had a txn. */
export function stepsOf(run: Recording, disks: DiskReader | undefined, breach: Breach): readonly Step[] {
  const { promise, clients, sessions, scope, moment } = breach;
  if (breach.isStandstill) return standstillSteps(run, breach);
  const servers = breach.servers.length === 0 && isServer(moment.party) ? [moment.party] : breach.servers;
  const each = (steps: (server: Party) => readonly Step[]): readonly Step[] => servers.flatMap(steps);
  const lastOfEach = (...types: readonly TraceEventType[]): readonly (Moment | undefined)[] =>
    servers.flatMap((server) => types.map((type) => run.last(server, moment, [type])));
  if (promise === 'one-leader-per-epoch')
    return [
      ...stepsWithFiles(disks, Weight.context, lastOfEach('logTruncated')),
      ...each((server) => epochSteps(run, server, moment, scope.epochs ?? [])),
      ...memberSteps(run, moment),
    ];
  if (promise === 'crash-recovery' && breach.servers.length > 0)
    return [
      ...stepsWithFiles(disks, Weight.key, lastOfEach('purged', 'logsDeleted', 'logTruncated', 'crashed')),
      ...each((server) => fileSteps(run, server, moment)),
    ];
  // The violation names no znode or session, so the story shows the last txns, which may explain the wrong state.
  if (breach.isOfState && breach.paths.length + sessions.length === 0)
    return [
      ...memberSteps(run, moment),
      ...offered({ change: run.proposalsUpTo(moment).slice(-LAST_PROPOSALS) }),
      ...each((server) => roleSteps(run, server, moment)),
    ];
  if (clients.length + sessions.length + breach.paths.length > 0 || breach.servers.length === 0) {
    // A server that only took its first role has a single step, which explains no answer and is left out.
    const roles = [...new Set([...servers, ...breach.trees])].flatMap((server) => {
      const steps = roleSteps(run, server, moment);
      return server === breach.servers[0] ? steps : steps.length > 1 ? steps.map(asContext) : [];
    });
    const expired = breach.violation.rule.id === 'expired-early' ? sessions : [];
    const unreported = expired.flatMap((session) => unreportedSessionSteps(run, session, moment));
    return [...unreported, ...clientSteps(run, breach), ...roles];
  }
  const failed = failedTxnAt(run, moment);
  if (failed !== undefined) return offered({ key: [run.proposalOf(failed.event.txn.zxid, moment), failed] });
  const unproposed = is(moment, 'protocolError', 'exited')
    ? unproposedCommitSteps(run, moment.party, moment)
    : [];
  const named = is(moment, 'protocolError') ? namedProposalSteps(run, moment) : [];
  const ofObservers =
    breach.violation.rule.id === 'serves-without-quorum'
      ? each((server) => observerSteps(run, server, moment))
      : [];
  return [
    ...unproposed,
    ...named,
    ...ofObservers,
    ...packetsBefore(run, breach),
    ...each((server) => roleSteps(run, server, moment)),
  ];
}

/** The txn whose application has thrown, if this event is a `protocolError` directly after an `applied`. */
function failedTxnAt(run: Recording, moment: Moment): Moment<'applied'> | undefined {
  const applied = is(moment, 'protocolError') ? run.last(moment.party, moment, ['applied']) : undefined;
  return applied?.index === moment.index - 1 ? applied : undefined;
}

/** The last packets of the server at fault: the first one that a step rule names, or else that of the event. */
function packetsBefore(run: Recording, { servers, moment, violation }: Breach): readonly Step[] {
  const [first = moment.party] = servers;
  const actor = violation.isOfStep === true || !servers.includes(moment.party) ? first : moment.party;
  return packetSteps(run, actor, moment, servers.length > 1 ? servers : []);
}

/** The steps for an ensemble that is stuck: what absent servers have tried, and the first uncommitted proposal. */
function standstillSteps(run: Recording, { servers, moment }: Breach): readonly Step[] {
  const leader = run.moments.findLast((one) => is(one, 'established') && run.isServing(one.party, moment));
  const own = leader === undefined ? [] : run.between(leader.party, leader, moment);
  const open = own
    .filter((one) => is(one, 'proposed'))
    .find(({ event }) => !run.isCommitted(event.txn, moment));
  const acks = own.filter(
    ({ event }) =>
      event.type === 'delivered' && event.packet.type === 'ACK' && event.packet.zxid === open?.event.txn.zxid,
  );
  const absent = servers.filter((server) => !run.isServing(server, moment));
  return [
    ...offered({ key: [leader, open], change: acks }),
    ...(open === undefined ? [] : observerSteps(run, open.party, moment)),
    ...memberSteps(run, moment),
    ...failedLookupSteps(run, absent, moment),
    ...absent.flatMap((server) => worseVoteSteps(run, server, moment)).slice(0, 1),
    ...absent.flatMap((server) => repeatedChoiceSteps(run, server, moment)).slice(0, 1),
    ...absent.flatMap((server) => absenceSteps(run, server, moment)),
  ];
}

/**
 * Further steps that may explain a violation about a txn: the last reconfiguration, the txn after which the trees
 * differed, and the last packets of the server.
 */
export function besideTxn(run: Recording, { moment, violation, scope }: Breach): readonly Step[] {
  if (violation.isOfStep === true || !isServer(moment.party) || scope.until === Infinity) return [];
  const packets = packetSteps(run, moment.party, moment, []).slice(-2).map(asContext);
  const last = is(moment, 'applied') ? [run.proposalOf(moment.event.txn.zxid, moment), moment] : [];
  return [...memberSteps(run, moment), ...offered({ change: last }), ...packets];
}
