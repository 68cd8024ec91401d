import type { Sid } from '../../../../protocol/ids.ts';
import { formatZxid, type Zxid } from '../../../../protocol/zxid.ts';
import { listed } from '../../../kernel/numbers.ts';
import { type Party, serverParty } from '../../../model/trace/party.ts';
import { rule } from '../rule.ts';
import { positionsText, votersText, type Words } from '../words.ts';

interface OfTxn {
  readonly server: Party;
  readonly zxid: Zxid;
}

/** A leader commits the txn `zxid`, or is established in the epoch `establishes` with a history up to that txn. */
export interface Decision extends OfTxn {
  readonly establishes?: number;
}

/** `leader` is undefined if none has been established in that epoch. */
interface OfEpoch {
  readonly epoch: number;
  readonly leader: Party | undefined;
}

const proposed = ({ server, zxid }: OfTxn, { who, when }: Words): string =>
  `${who(server)} proposed ${formatZxid(zxid)} ${when()}`;

const decided = ({ server, zxid, establishes }: Decision, { who, when }: Words): string =>
  `${who(server)} ${establishes === undefined ? 'committed' : `was established in epoch ${establishes} with a history up to`} ${formatZxid(zxid)} ${when()}`;

const butLeader = ({ epoch, leader }: OfEpoch, { who }: Words): string =>
  leader === undefined
    ? `but no leader has been established in epoch ${epoch}`
    : `but the leader of epoch ${epoch} is ${who(leader)}`;

const byLeader = ({ leader }: OfEpoch) => ({ hasLeader: leader !== undefined });

export const proposalOutOfOrder = rule<OfTxn & { next: Zxid }>('proposal-out-of-order', (facts, words) => [
  proposed(facts, words),
  `but ${formatZxid(facts.next)} was next`,
]);

export const proposalByNonLeader = rule<OfTxn & OfEpoch>(
  'proposal-by-non-leader',
  (facts, words) => [proposed(facts, words), butLeader(facts, words)],
  byLeader,
);

export const commitOutOfOrder = rule<OfTxn & { next: Zxid }>('commit-out-of-order', (facts, words) => [
  decided(facts, words),
  `but ${formatZxid(facts.next)} was next`,
]);

export const commitByNonLeader = rule<OfTxn & OfEpoch>(
  'commit-by-non-leader',
  (facts, words) => [decided(facts, words), butLeader(facts, words)],
  byLeader,
);

export const commitWithoutProposal = rule<OfTxn>('commit-without-proposal', (facts, words) => [
  decided(facts, words),
  'but no leader has proposed that txn',
]);

export const commitForksLog = rule<OfTxn & { last: Zxid }>('commit-forks-log', (facts, words) => [
  decided(facts, words),
  `but that txn does not follow the last committed one, ${formatZxid(facts.last)}`,
]);

export const tooFewAcks = rule<Decision & { acks: readonly Sid[]; voters: readonly (readonly Sid[])[] }>(
  'too-few-acks',
  (facts, words) => [
    decided(facts, words),
    `but it had acknowledgements only from ${words.servers(facts.acks)}, which is not a quorum of ${votersText(facts.voters, words)}`,
  ],
  ({ establishes, voters }) => ({ newLeader: establishes !== undefined, reconfiguring: voters.length > 1 }),
);

export const tooFewDisks = rule<Decision & { positions: ReadonlyMap<Sid, Zxid>; hasOwnQuorum?: boolean }>(
  'too-few-disks',
  (facts, words) => [
    decided(facts, words),
    facts.hasOwnQuorum === true
      ? `but it was on the disks of a quorum only of its own members, not of the newer members ${words.servers([...facts.positions.keys()])}, whose durable histories ended at ${positionsText(facts.positions, words)}`
      : `but no quorum had ${formatZxid(facts.zxid)} on disk; the durable histories ended at ${positionsText(facts.positions, words)}`,
  ],
  ({ establishes }) => ({ newLeader: establishes !== undefined }),
);

export const reconfigsOverlap = rule<OfTxn & { open: Zxid }>(
  'reconfigs-overlap',
  ({ server, zxid, open }, { who, when }) => [
    `${who(server)} proposed the reconfiguration ${formatZxid(zxid)} ${when()}`,
    `but the one before it, ${formatZxid(open)}, was not committed yet`,
  ],
);

export const membersNotWritten = rule<OfTxn & { voter: Party }>(
  'members-not-written',
  ({ server, zxid, voter }, { who, when }) => [
    `${who(server)} committed the reconfiguration ${formatZxid(zxid)} ${when()}`,
    `but ${who(voter)} had acknowledged it without writing the new members to its disk`,
  ],
  ({ server, voter }) => ({ sameServer: voter === server }),
);

export const commitLeftOut = rule<{ server: Party; zxid: Zxid; acks: readonly Sid[] }>(
  'commit-left-out',
  ({ server, zxid, acks }, { who, when }) => [
    `${who(server)} changed its members ${when()}, and did not commit its oldest proposal ${formatZxid(zxid)}`,
    `but ${listed(acks.map((sid) => who(serverParty(sid))))} had acknowledged it, which is a quorum`,
  ],
);
