/** Puts one occurrence of a cause into words, whether a run or the logs of real servers have shown it. */
import { cutList, grouped } from '../../kernel/numbers.ts';
import type { CauseWords } from './cause-definition.ts';
import { type Cause, CAUSES } from './causes.ts';

const WHY_NO_VOTES = 'servers were down or silent, or the election connections did not work';

/** Clauses for logs that show only a sign of a cause. The clause in the catalogue would claim more than is known. */
const SIGNS = {
  exit: ({ who }) => `${who} exited`,
  end: ({ who, was }) => `${who} ${was} stopped or crashed`,
  probableEnd: ({ who, was }) => `${who} ${was} probably stopped or crashed`,
  absence: ({ who, was }) => `${who} ${was} down`,
  closedConnections: ({ who }) => `${who} closed its connections: it was stopped, or gave up`,
  logError: ({ who, its }) => `${who} could not write ${its} transaction log`,
  loadError: ({ who }) => `${who} could not load the database`,
  noPings: ({ who }) => `${who} heard nothing from its followers for syncLimit ticks`,
  noAcks: ({ who }) =>
    `${who} got no acknowledgements for syncLimit ticks: its followers were overloaded or cut off`,
  fewFollowers: ({ who }) => `${who} had too few followers, and gave up`,
  noFollowers: ({ who }) => `no quorum connected to the elected ${who} within initLimit`,
  noChannel: ({ who }) => `there was no connection to ${who}`,
  noVotes: ({ who, others }) => `${who} got no votes from ${others} (${WHY_NO_VOTES})`,
  fewVotes: ({ who }) => `${who} got too few votes (${WHY_NO_VOTES})`,
  noLeaderPort: ({ who }) => `${who} could not connect to the leader`,
  leaderLost: ({ who, its }) => `${who} lost ${its} connection to the leader`,
  notFollowed: ({ who }) => `${who} could not follow the leader`,
  unreached: ({ who, others }) => `${who} could not connect to ${others}`,
  strayVotes: ({ others }) => `its votes still reached ${others}, which delayed the election`,
  smallQuorum: ({ who, limit }) =>
    `${who} ended an election with too few votes for ${limit} servers, so it seems to have another list of members`,
  oldAddress: ({ who, detail }) => `${who} tried the cached old address of ${detail.replace(/:\d+$/, '')}`,
  symptom: ({ who, detail }) => `${who} ${detail}`,
} satisfies Record<string, (words: CauseWords) => string>;

export interface Occurrence extends Omit<Cause, 'atMs' | 'sign'> {
  readonly sign?: keyof typeof SIGNS | Cause['sign'];
}

/** The most names that a clause lists for `who`, and for `others`. */
const MAX_NAMES = 3;

/** `zk3 (the leader) crashed`. Names and detail are text from the user. `isGroup`: `who` is one name for several. */
export function causeClause(cause: Occurrence, isGroup = false): string {
  const { id, sign, clause } = cause;
  const says = sign === undefined || sign === 'unresolved' ? CAUSES[id].says : SIGNS[sign];
  return clause ?? says?.(causeWords(cause, isGroup)) ?? CAUSES[id].meaning;
}

/** The fields of a cause as words that a clause can use. */
export function causeWords(cause: Occurrence, isGroup: boolean): CauseWords {
  const { who, leader, others, detail = '', bytes = 0, limit = 0 } = cause;
  const isOne = who.length === 1 && !isGroup;
  const names = (all: readonly string[]): string =>
    cutList(
      all.map((name) => (name === leader ? `${name} (the leader)` : name)),
      MAX_NAMES,
    );
  return {
    who: names(who),
    was: isOne ? 'was' : 'were',
    its: isOne ? 'its' : 'their',
    disk: isOne ? 'disk' : 'disks',
    others: others === undefined ? 'the others' : names(others),
    detail,
    bytes: grouped(bytes),
    limit: grouped(limit),
  };
}
