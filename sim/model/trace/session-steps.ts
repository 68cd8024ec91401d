import type { SessionStep, SessionStepName } from '../../../protocol/events.ts';
import { timeText } from '../../kernel/quantities.ts';
import { type Naming, sessionName } from './event-words.ts';

/** What a server did in each step of a session, for a sentence that begins with the server's name. */
const SENTENCES: Readonly<Record<SessionStepName, (session: string, silentMs: number) => string>> = {
  created: (session) => `began to create ${session}`,
  createdLocally: (session) => `created ${session} as a local session`,
  upgraded: (session) => `upgraded ${session} to a global session`,
  wrongPassword: (session) => `refused a wrong password for ${session}`,
  revalidating: (session) => `asked its leader whether ${session} was valid`,
  notValid: (session) => `told a learner that ${session} wasn't valid`,
  touched: (session) => `got a heartbeat of ${session} in the last tick before its expiry`,
  requestDropped: (session) => `dropped a request of ${session}, which was unknown or closing`,
  expiring: (session, silentMs) => `hadn't heard from ${session} for ${timeText(silentMs)}, by its own clock`,
  closing: (session) => `began to close ${session}`,
  closed: (session) => `closed ${session}`,
};

export const SESSION_STEP_NAMES = Object.keys(SENTENCES) as readonly SessionStepName[];

export const sessionStepText = (
  { sessionId, step, silentMs = 0 }: Omit<SessionStep, 'type'>,
  naming: Naming,
): string => SENTENCES[step](sessionName(naming, sessionId), silentMs);
