/**
 * The rules that count a majority of the voters. A changed protocol with other quorums may be safe although it violates
 * them, so its author can name them in `ignoredRules`. None of them judges an answer that a client gets.
 */
export const MAJORITY_RULES = [
  'too-few-acks',
  'too-few-disks',
  'log-not-durable',
  'leader-without-quorum',
  'serves-without-quorum',
  'sync-without-proof',
  'reconfig-without-quorum',
  'reconfig-refused',
  'quorum-given-up',
  'commit-left-out',
  'exempt-quorum',
  'exemption-missing',
] as const;
export type MajorityRule = (typeof MAJORITY_RULES)[number];
