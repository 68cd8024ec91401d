/** Explains why a follower or observer answered none of its clients while it was stuck in a send to its leader. */
import { sendsAsync } from '../../../protocol/learner/leader-output.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import { eventLink } from '../links.ts';
import type { Answer } from '../question.ts';
import { rule } from '../rules.ts';
import { faultLink, hindrance } from './faults.ts';

/** The chain for a server whose socket to its leader was full at `at`. Undefined if its requests weren't held up. */
export function whySendBlocked(history: RunHistory, server: Party, at: Micros): Answer | undefined {
  const full = history.last('socketFull', { of: server, until: at });
  if (full === undefined) return undefined;
  const last = history.lastOf(['socketFull', 'socketDrained', ...ROLE_ENDS], {
    of: server,
    from: full.at,
    until: at,
  });
  if (last?.event.type !== 'socketFull') return undefined;
  if (sendsAsync(history.configOf(server, at), history.versionOf(server, at))) return undefined;
  const leader = full.event.to;
  const text = `${history.nameOf(server)} had filled its socket to ${history.nameOf(leader)}, so its requests had to wait.`;
  const remedy =
    'To keep reads and pings flowing, add learner.asyncSending=true to the zoo.cfg, or to `ensemble.otherLines` in a scenario (since 3.6.3, except in 3.7.0).';
  const isGone = history.isDown(leader, at);
  return {
    links: [
      isGone ? undefined : faultLink(hindrance(history, server, leader, { at }, [leader])),
      eventLink(history, full, text),
    ],
    rules: [rule('sendBlocksAll', remedy)],
    asks: [isGone ? { about: 'process', party: leader, at } : undefined],
  };
}
