/** Why read-only mode did not give a client its reads. Only a failure of reads asks, because it helps no write. */
import { NO_SESSION } from '../../protocol/ids.ts';
import { Reason } from '../../protocol/reasons.ts';
import type { Micros } from '../kernel/time.ts';
import { libraryOf } from '../plan/client-plan.ts';
import type { Party } from '../trace/party.ts';
import type { RunHistory } from './history.ts';
import { eventLink } from './links.ts';
import { type Answer, firstAnswer, type Rule } from './question.ts';
import { lacksQuorum } from './quorum.ts';
import { rule, switchRule } from './rules.ts';

const LOCAL_SESSIONS = 'localSessionsEnabled and localSessionsUpgradingEnabled';

/** Undefined unless a server in that mode has refused the client, or only the client has that mode. */
export function whyNotReadOnly(history: RunHistory, client: Party, at: Micros): Answer | undefined {
  const { canBeReadOnly, servers = [] } = history.clientPlan(client) ?? {};
  const refused = firstAnswer(servers, (server) => refusalBy(history, server, client, at));
  const couldServe = (server: Party): boolean =>
    !history.isDown(server, at) &&
    !history.configOf(server, at).readOnlyModeEnabled &&
    lacksQuorum(history, at, server);
  if (refused !== undefined || canBeReadOnly !== true || !servers.some(couldServe)) return refused;
  const setting = 'readOnlyModeEnabled';
  const text = `Set ${setting}, ${LOCAL_SESSIONS} to true on all servers.`;
  const off = switchRule(setting, 'reads without a quorum, also to a client that accepts read-only mode');
  return { rules: [{ ...off, remedy: { text, edit: { do: 'enable', setting } } }] };
}

/** Undefined unless the server is in read-only mode, and has refused the client since its last connection. */
function refusalBy(history: RunHistory, server: Party, client: Party, until: Micros): Answer | undefined {
  const mode = history.lastOf(['stoppedServing', 'servingReadOnly', 'serving', 'crashed', 'exited'], {
    of: server,
    until,
  });
  if (mode?.event.type !== 'servingReadOnly') return undefined;
  const asked = history.first('delivered', {
    of: server,
    from: Math.max(mode.at, history.connectionOf(client, until)?.at ?? 0),
    until,
    where: ({ from }) => from === client,
  });
  const request = asked?.event.packet;
  if (request?.type !== 'connectRequest') return undefined;
  const hasConsent = request.readOnly === true;
  const refusal = history.first('sessionRefused', {
    of: server,
    from: asked?.at,
    until,
    where: ({ sessionId }) => sessionId === request.sessionId,
  });
  // The refusal of a new session does not name its client, so it may be that of another one.
  if (refusal === undefined || (hasConsent && request.sessionId === NO_SESSION)) return undefined;
  const { reason } = refusal.event;
  const refused = `${history.nameOf(server)} was in read-only mode, and refused ${history.nameOf(client)}`;
  const cited = hasConsent
    ? rule(reason === Reason.BEHIND_THE_CLIENT ? 'readOnlyStaysBehind' : 'readOnlyNeedsLocalSession')
    : consentRule(history, client, history.configOf(server, until).localSessionsEnabled);
  return {
    links: [
      eventLink(
        history,
        refusal,
        hasConsent ? `${refused}: ${reason}.` : `${refused}, which lacks canBeReadOnly.`,
      ),
    ],
    // That mode is meant for the time without a quorum, so the lack of one is not what has gone wrong.
    rules: [{ ...cited, supersedes: ['noLeaderNoService', 'majority', 'groupQuorum'] }],
  };
}

/** Some libraries do not have that option. */
function consentRule(history: RunHistory, client: Party, hasLocalSessions: boolean): Rule {
  const [plan, name] = [history.clientPlan(client), history.nameOf(client)];
  const more = hasLocalSessions ? '' : `, and ${LOCAL_SESSIONS} on all servers`;
  const remedy = plan && libraryOf(plan).canBeReadOnly ? `Set canBeReadOnly on ${name}${more}.` : undefined;
  return rule('readOnlyNeedsConsent', remedy, { do: 'acceptReadOnly', client: name });
}
