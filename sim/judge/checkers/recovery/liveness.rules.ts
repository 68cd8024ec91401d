import type { Sid } from '../../../../protocol/ids.ts';
import { formatZxid } from '../../../../protocol/zxid.ts';
import { clockTime, type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { WAITED_FOR } from '../../../model/trace/liveness.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { rule, type Traits } from '../rule.ts';
import type { Absence, FinalServer, NotJudged } from '../state/final-state.ts';
import { roundedMs, type Words } from '../words.ts';

interface Exempt {
  readonly server: Party;
  readonly absence: Absence;
}

/** An ensemble that has not recovered by the end of the run, although a quorum can be up. */
export interface Unsettled {
  readonly settlingBegan: Micros;
  /** The end of the run. */
  readonly at: Micros;
  /** The servers that are not permanently lost and do not refuse to start. */
  readonly available: readonly Sid[];
  readonly servers: readonly FinalServer[];
  /** The last vote of each server. An observer has a negative sid here until it hears a vote. */
  readonly votes: ReadonlyMap<Party, LastVote>;
}

const exempt = ({ server, absence }: Exempt, { who }: Words): string =>
  `${who(server)} is exempt because it ${absence.kind === 'lost' ? 'is lost for good' : `refuses to start: ${absence.reason}`}`;

export type LastVote = Pick<EventOf<'voteChanged'>, 'leader' | 'peerEpoch'>;

/** `zk1 LOOKING for zk3 at 0x100000007`, `zk2 DOWN`, `zk3 LEADING in SYNCHRONIZATION at 0x100000007`. */
function stateText(server: FinalServer, vote: LastVote | undefined, { name }: Words): string {
  const { sid, state, zabState, lastZxid, isStandalone } = server;
  if (state === 'DOWN') return `${name(sid)} DOWN`;
  if (isStandalone === true) return `${name(sid)} STANDALONE at ${formatZxid(lastZxid)}`;
  const voteText =
    vote === undefined || vote.leader < 0
      ? 'without a vote'
      : `for ${name(vote.leader)} with epoch ${vote.peerEpoch}`;
  return `${name(sid)} ${state} ${state === 'LOOKING' ? voteText : `in ${zabState}`} at ${formatZxid(lastZxid)}`;
}

const butQuorum = ({ settlingBegan, at, available, servers, votes }: Unsettled, words: Words) => [
  `but the faults had stopped ${words.when(settlingBegan)}, ${roundedMs(micros(at - settlingBegan))} earlier, and ${words.servers(available)} are a quorum`,
  `the servers at the end: ${servers.map((server) => stateText(server, votes.get(server.sid), words)).join(', ')}`,
];

/** Tells defects apart only by whether there is a leader. Servers that keep retrying end in a random state. */
const byLeader = ({ servers }: Unsettled): Traits => ({
  hasLeader: servers.some(({ state, zabState }) => state === 'LEADING' && zabState === 'BROADCAST'),
});

export const noWrite = rule<Unsettled>(
  'no-write',
  (facts, words) => [
    "Zabsim's test write had not succeeded by the end of the run",
    ...butQuorum(facts, words),
  ],
  byLeader,
);

export const noLeader = rule<Unsettled & { writtenAt: Micros }>(
  'no-leader',
  (facts, words) => [
    `there was no leader at the end of the run, although a write had been answered ${words.when(facts.writtenAt)}`,
    ...butQuorum(facts, words),
  ],
  byLeader,
);

export const deadlock = rule<{ server: Party; threads: string; at: Micros }>('deadlock', (facts, words) => [
  `${words.who(facts.server)} ran into a deadlock ${words.when(facts.at)}`,
  ...facts.threads.split('; '),
]);

export const exemptionMissing = rule<{ available: readonly Sid[] }>(
  'exemption-missing',
  ({ available }, words) => [
    'the run gives no exemption for an ensemble that cannot serve',
    `but ${words.servers(available)} can be up, which is not a quorum`,
  ],
);

export const exemptQuorum = rule<{ exemption: string; available: readonly Sid[] }>(
  'exempt-quorum',
  ({ exemption, available }, words) => [
    `the run gives an exemption: ${exemption}`,
    `but ${words.servers(available)} can be up, which is a quorum`,
  ],
);

export const exemptButUp = rule<Exempt>('exempt-but-up', (facts, words) => [
  exempt(facts, words),
  'but it is up',
]);

export const exemptButNotLost = rule<Exempt>('exempt-but-not-lost', (facts, words) => [
  exempt(facts, words),
  'but no crash for good took it',
]);

export const exemptWithoutExit = rule<Exempt>('exempt-without-exit', (facts, words) => [
  exempt(facts, words),
  'but it was not started after the faults had ended, or has not exited since',
]);

export const exemptForOtherReason = rule<Exempt & { reason: string }>(
  'exempt-for-other-reason',
  (facts, words) => [exempt(facts, words), `but the reason for its exit was: ${facts.reason}`],
);

/** Says why a promise of the settling phase is not judged. `what` begins the text, as in "no write completed". */
export function notJudgedText(
  what: string,
  { at, waitedFor, end }: NotJudged,
  settlingBegan: Micros,
): string {
  const until = `${what} within ${clockTime(micros(at - settlingBegan))} after the faults`;
  const text = WAITED_FOR[waitedFor];
  if (end === 'limit' && ['retransmission', 'votes', 'timers'].includes(waitedFor))
    return `${until}, and the ensemble still waited for ${text} when the run reached its limit of events`;
  const mostly = waitedFor === 'timers' ? '' : `. It had mostly waited for ${text}`;
  return `the ensemble is overloaded: ${until}${ENDS[end]}${mostly}`;
}

const ENDS: Readonly<Record<NotJudged['end'], string>> = {
  settled: ', but it recovered when Zabsim made network, disks and threads fast',
  limit: ', when the run reached its limit of events',
};
