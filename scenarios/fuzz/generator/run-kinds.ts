/** A `mixed` run has only drawn actions, and a `tour` has few actions, plus explorers. Other kinds have own files. */
export const RUN_KINDS = [
  'mixed',
  'calm',
  'relay',
  'churn',
  'aimed',
  'tour',
  'reshuffle',
  'rolling',
  'deposed',
  'stutter',
  'wanderer',
  'fuzzy',
  'rejoin',
  'drill',
] as const;
export type RunKind = (typeof RUN_KINDS)[number];
