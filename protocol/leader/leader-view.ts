import type { Sid } from '../ids.ts';
import type { TrackedSessionView } from '../server/session-tracker.ts';
import type { LearnerView } from './learner-handler.ts';
import type { ProposalView } from './proposals.ts';

/** What the leader waits for, in this order. In broadcast it is established, and serves clients. */
export const PHASES = [
  'loadData',
  'epoch',
  'epoch acks',
  'currentEpoch',
  'NEWLEADER acks',
  'broadcast',
] as const;
export type Phase = (typeof PHASES)[number];

export interface LeaderView {
  readonly phase: Phase | 'ended';
  readonly learners: readonly LearnerView[];
  readonly outstandingProposals: readonly ProposalView[];
  /** `owner`: the server to which the client was last connected. */
  readonly sessions: readonly (Omit<TrackedSessionView, 'owner'> & { readonly owner: Sid | undefined })[];
}
