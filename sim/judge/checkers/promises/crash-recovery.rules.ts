import type { EpochFile } from '../../../../protocol/host.ts';
import { formatZxid, type Zxid } from '../../../../protocol/zxid.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { wouldSyncWrongly } from './committed-logs-agree.rules.ts';
import { rule, withoutValues } from '../rule.ts';
import type { DiskInspection, TestSnapshot, TriedCrash } from '../state/inspection.ts';
import { type Difference, differenceText } from '../state/model/differences.ts';
import { type Words, zxidAndText } from '../words.ts';

/** How the last process of a server ended. */
export type ProcessEnd =
  | { readonly kind: 'crash'; readonly at: Micros; readonly durableZxid: Zxid }
  | { readonly kind: 'exit'; readonly at: Micros; readonly reason: string };

function endText(end: ProcessEnd | undefined, { when }: Words): string {
  if (end === undefined) return 'it was installed';
  return end.kind === 'crash'
    ? `it crashed ${when(end.at)} with txns up to ${formatZxid(end.durableZxid)} on disk`
    : `it exited ${when(end.at)} (${end.reason})`;
}

export const refusedToStart = rule<{ server: Party; reason: string; end: ProcessEnd | undefined }>(
  'refused-to-start',
  ({ server, reason, end }, words) => [
    `${words.who(server)} refused to start ${words.when()}: ${reason}`,
    `but no fault had changed its files since ${endText(end, words)}`,
  ],
  ({ reason, end }) => ({ reason: withoutValues(reason), after: end?.kind }),
);

// ------------------------------------------------------------------------------------------ recoveries that were tried

type OfCrash = Pick<DiskInspection, 'server' | 'crash'>;

const CRASHES: Readonly<Record<TriedCrash, string>> = {
  none: 'been killed',
  all: 'lost power and all unflushed writes',
  some: 'lost power and some unflushed writes',
  torn: 'lost power in the middle of a record',
  damaged: 'been killed, with its newest snapshot damaged,',
};

const hadCrashed = ({ server, crash }: OfCrash, { who, when }: Words): string =>
  `if ${who(server)} had ${CRASHES[crash]} ${when()}`;

export const wouldRefuse = rule<OfCrash & { refusal: string }>(
  'would-refuse-to-start',
  (facts, words) => [
    `${hadCrashed(facts, words)}, it would have refused to start: ${facts.refusal}`,
    facts.crash === 'damaged' ? 'but it has an older snapshot' : 'but no fault has changed its data',
  ],
  ({ refusal }) => ({ reason: withoutValues(refusal) }),
);

export const wouldLose = rule<OfCrash & { lastZxid: Zxid; committed: Zxid }>(
  'would-lose-txns',
  (facts, words) => [
    `${hadCrashed(facts, words)}, it would have recovered the txns up to ${formatZxid(facts.lastZxid)}`,
    `but it had the committed txn ${formatZxid(facts.committed)} on its disk`,
  ],
);

export const wouldHaveOtherVote = rule<OfCrash & { lastZxid: Zxid; votedZxid: Zxid }>(
  'would-have-other-vote',
  ({ lastZxid, votedZxid, ...facts }, words) => [
    `${hadCrashed(facts, words)}, it would have recovered the txns up to ${formatZxid(lastZxid)}`,
    `but it began an election with a history up to ${formatZxid(votedZxid)}`,
  ],
  ({ lastZxid, votedZxid }) => ({ shorter: lastZxid < votedZxid }),
);

export const wouldHaveOtherEpoch = rule<OfCrash & { file: EpochFile; seen: number; expected: number }>(
  'would-have-other-epoch',
  ({ file, seen, expected, ...facts }, words) => [
    `${hadCrashed(facts, words)}, it would have started with ${file} ${seen}`,
    seen < expected
      ? `but it has reached epoch ${expected}`
      : `but neither its files nor its txns are of a later epoch than ${expected}`,
  ],
  ({ file, seen, expected }) => ({ file, older: seen < expected }),
);

export const wouldRestoreOtherState = rule<
  OfCrash & { snapshotZxid: Zxid; lastZxid: Zxid; difference: Difference }
>(
  'would-restore-other-state',
  ({ snapshotZxid, lastZxid, difference, ...facts }, words) => [
    `${hadCrashed(facts, words)}, it would have loaded snapshot ${formatZxid(snapshotZxid)} and its log up to ${formatZxid(lastZxid)}`,
    `but that does not give the state after these txns: ${differenceText(difference, words)}`,
  ],
  ({ difference }) => ({ state: difference }),
);

export const wouldHaveOldMembers = rule<OfCrash & { seen: Zxid; reconfig: Zxid }>(
  'would-have-old-members',
  ({ seen, reconfig, ...facts }, words) => [
    `${hadCrashed(facts, words)}, it would have known no later members than those of version ${formatZxid(seen)}`,
    `but its data include the reconfiguration ${formatZxid(reconfig)}`,
  ],
);

type OfTest = Pick<TestSnapshot, 'zxid' | 'first' | 'last'>;

function snapshotText({ zxid, first, last }: OfTest): string {
  const txns = first === last ? zxidAndText(last) : `${zxidAndText(first)} to ${zxidAndText(last)}`;
  return `a server may take snapshot ${formatZxid(zxid)} while it applies ${txns}`;
}

export const snapshotRefused = rule<OfTest & { refusal: string }>(
  'trial-snapshot-refused',
  (facts) => [
    snapshotText(facts),
    `but it would refuse to start with that snapshot and its log: ${facts.refusal}`,
  ],
  ({ refusal }) => ({ reason: withoutValues(refusal) }),
);

export const snapshotRestoresOtherState = rule<OfTest & { difference: Difference }>(
  'trial-snapshot-differs',
  (facts, words) => [
    snapshotText(facts),
    `but that snapshot and its log do not give the state after these txns: ${differenceText(facts.difference, words)}`,
  ],
  ({ difference }) => ({ state: difference }),
);

const OF_TESTS = [
  wouldRefuse,
  wouldLose,
  wouldHaveOtherVote,
  wouldSyncWrongly,
  wouldHaveOtherEpoch,
  wouldRestoreOtherState,
  wouldHaveOldMembers,
  snapshotRefused,
  snapshotRestoresOtherState,
];

/** Whether the rule is about what a running server would load or send, rather than about what it has done. */
export const wasOnlyTried = (id: string | undefined): boolean => OF_TESTS.some((one) => one.id === id);
