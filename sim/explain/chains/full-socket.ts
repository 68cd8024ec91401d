/** Explains why a follower or observer answered none of its clients while it was stuck in a send to its leader. */
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { readsAsyncSending, sendsAsync } from '../../../protocol/learner/leader-output.ts';
import { ASYNC_SENDING, pairsIn } from '../../../protocol/other-lines.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import { eventLink } from '../links.ts';
import type { Answer } from '../question.ts';
import { rule } from '../rules.ts';
import { faultLink, hindrance } from './faults.ts';

/** What's missing for a server that doesn't send asynchronously: the release, the right value or the line. */
function remedyFor({ otherLines }: EnsembleConfig, version: string): string {
  const value = pairsIn(otherLines).get(ASYNC_SENDING);
  const line = `${ASYNC_SENDING}=true`;
  const step =
    value === undefined
      ? `add ${line} to the zoo.cfg, or to \`ensemble.otherLines\` in a scenario`
      : `change ${ASYNC_SENDING} to \`true\`, because any other value means false`;
  if (readsAsyncSending(version)) return step;
  const upgrade = `upgrade to ${version === '3.7.0' ? '3.7.1' : '3.6.3'} or later, because ${version} ignores ${line}`;
  return value?.toLowerCase() === 'true' ? upgrade : `${upgrade}. Then ${step}`;
}

/** Explains why a full socket to the leader held up this server's requests at `at`. Undefined if it didn't. */
export function whySendBlocked(history: RunHistory, server: Party, at: Micros): Answer | undefined {
  const full = history.last('socketFull', { of: server, until: at });
  if (full === undefined) return undefined;
  const last = history.lastOf(['socketFull', 'socketDrained', ...ROLE_ENDS], {
    of: server,
    from: full.at,
    until: at,
  });
  if (last?.event.type !== 'socketFull') return undefined;
  const config = history.configOf(server, at);
  const version = history.versionOf(server, at);
  if (sendsAsync(config, version)) return undefined;
  const leader = full.event.to;
  const text = `${history.nameOf(server)} had filled its socket to ${history.nameOf(leader)}, so its requests had to wait.`;
  const remedy = `To keep reads and pings flowing, ${remedyFor(config, version)}.`;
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
