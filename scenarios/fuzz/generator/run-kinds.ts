import type { Profile } from './profiles.ts';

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

/** These kinds of run have no faults but those of the drawn actions. */
const WITHOUT_OWN_FAULTS: readonly string[] = ['mixed', 'tour'] satisfies RunKind[];

/** Whether the profile is meant for runs without faults: it has no actions, and no run kind that adds faults. */
export const asksForNoFaults = ({ actions, stalls, stories }: Profile): boolean =>
  actions + stalls === 0 &&
  Object.entries(stories).every(([kind, weight]) => weight === 0 || WITHOUT_OWN_FAULTS.includes(kind));
