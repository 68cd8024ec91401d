import { clockTime, type Micros, micros } from '../../../kernel/time.ts';
import { listed } from '../../../kernel/numbers.ts';
import type { Party } from '../../../model/trace/party.ts';
import { rule } from '../rule.ts';
import type { Words } from '../words.ts';

export interface Standstill {
  readonly healthy: readonly Party[];
  /** Since when the `healthy` servers have been a healthy quorum without serving steadily. */
  readonly since: Micros;
  readonly at: Micros;
  /** The healthy servers that the rule is about. */
  readonly lacking: readonly Party[];
  /** The server that the healthy servers have elected most often in that time, and how often. */
  readonly winner: { readonly server: Party; readonly times: number } | undefined;
}

const namesOf = (servers: readonly Party[], { who }: Words): string => listed(servers.map(who));

const howLong = ({ since, at }: Standstill): string => `for ${clockTime(micros(at - since))}`;

function butHealthy({ healthy, since, winner }: Standstill, words: Words): readonly string[] {
  const quorum = `but ${namesOf(healthy, words)} had been a healthy quorum since ${clockTime(since)}`;
  if (winner === undefined || winner.times < 2) return [quorum];
  const state = healthy.includes(winner.server) ? '' : ', which was not healthy,';
  return [
    quorum,
    `they chose ${words.who(winner.server)}${state} as their leader ${winner.times} times, counting each server's choice`,
  ];
}

const bySickWinner = ({ healthy, winner }: Standstill) => ({
  isWinnerSick: winner !== undefined && !healthy.includes(winner.server),
});

export const noService = rule<Standstill>(
  'no-service',
  (facts, words) => [`no healthy server served ${howLong(facts)}`, ...butHealthy(facts, words)],
  bySickWinner,
);

export const memberLeftOut = rule<Standstill>(
  'member-left-out',
  (facts, words) => [
    `${namesOf(facts.lacking, words)} did not serve ${howLong(facts)}`,
    ...butHealthy(facts, words),
  ],
  bySickWinner,
);

export const leaderLostAgainAndAgain = rule<Standstill>(
  'leader-lost-again-and-again',
  (facts, words) => [
    `${howLong(facts)}, the healthy servers lost each leader before initLimit and syncLimit had passed`,
    ...butHealthy(facts, words),
  ],
  bySickWinner,
);

export const nothingCommitted = rule<Standstill>(
  'nothing-committed',
  (facts, words) => [
    `${namesOf(facts.lacking, words)} served, but had made no progress for more than syncLimit`,
    ...butHealthy(facts, words),
  ],
  bySickWinner,
);
