import type { SessionId } from '../../../../protocol/ids.ts';
import { clockTime, type Micros, toMs } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { rule } from '../rule.ts';
import { roundedMs, type Words } from '../words.ts';

interface OfSession {
  readonly sessionId: SessionId;
  /** In ms. */
  readonly timeOut: number;
}

const withTimeout = ({ sessionId, timeOut }: OfSession, { session }: Words): string =>
  `${session(sessionId)} (timeout ${timeOut} ms)`;

/** `touched` is a time on the leader's clock. `ownClock` is what that clock shows, if it differs from virtual time. */
export const expiredEarly = rule<
  OfSession & { server: Party; touched: Micros; ownClock: Micros | undefined }
>('expired-early', ({ server, touched, ownClock, ...facts }, words) => [
  `${words.who(server)} expired ${withTimeout(facts, words)} ${words.when()}`,
  `but that timeout was last reset ${words.when(touched)}${ownClock === undefined ? '' : ` by the leader's own clock, which showed ${clockTime(ownClock)} at the expiry`}`,
]);

export const expiredLate = rule<OfSession & { server: Party; silence: Micros }>(
  'expired-late',
  ({ server, silence, ...facts }, words) => [
    `${withTimeout(facts, words)} had not expired ${words.when()}`,
    `but its leader, ${words.who(server)}, had had no sign of life from its client for ${toMs(silence)} ms`,
  ],
);

export const expiredSessionKept = rule<{
  server: Party;
  sessionId: SessionId;
  expiredAt: Micros;
  later: SessionId;
}>('expired-session-kept', ({ server, expiredAt, later, sessionId }, words) => [
  `${words.who(server)} expired ${words.session(sessionId)} ${words.when(expiredAt)}, and has not proposed its end`,
  `but it proposed the younger ${words.session(later)} ${words.when()}`,
]);

export const falseExpiry = rule<OfSession & { client: Party; heardAt: Micros }>(
  'false-expiry',
  ({ client, heardAt, ...facts }, words) => [
    `${words.who(client)} was told ${words.when()} that ${withTimeout(facts, words)} had expired`,
    `but no leader had started to close it, and the client had heard from a server ${words.when(heardAt)}`,
  ],
);

export const silenceNotReported = rule<{ client: Party; silence: Micros }>(
  'silence-not-reported',
  ({ client, silence }, { who, when }) => [
    `${who(client)} had not told its application of a lost connection ${when()}`,
    `but it had heard nothing from its server for ${roundedMs(silence)}, which is more than two thirds of its timeout`,
  ],
);
