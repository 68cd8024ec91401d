/**
 * The time that a client loses at a server which cannot serve it, while another one could. The critical path shows only
 * what ended that time, such as the end of a pause. But the reason is the library, which did not move on.
 *
 * Example: kazoo stays with a paused server as long as its application keeps sending. The C client tries only every
 * second server of its list, so with two servers it may be refused by the same one thousands of times.
 */
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { WaitReason } from '../../model/trace/wait.ts';
import type { RunHistory } from '../history.ts';
import { accepts, blockedStretches, momentIn, steadySpans, whyUnusable } from './blocked.ts';
import { criticalPath, ofLibrary, type Purpose, type Span, type Stretch, within } from './critical-path.ts';
import { hindrance, isBlocking, isCutOff } from '../chains/faults.ts';

/** The waits that end by themselves, whatever the client does. */
const PASSIVE: readonly WaitReason[] = ['fault', 'untilFault', 'retransmission', 'start'];

/** The stretches of the client's critical path, `own`, that its library has wasted on an unusable server. */
export function wastedStretches(
  history: RunHistory,
  client: Party,
  own: readonly Stretch[],
  span: Span,
): Stretch[] {
  const servers: readonly Party[] = history.clientPlan(client)?.servers ?? [];
  return steadySpans(history, span).flatMap((piece) => {
    const at = momentIn(piece);
    const useless = servers.filter((server) => whyUnusable(history, server, client, at) !== undefined);
    const hasChoice = servers.some(
      (server) =>
        !useless.includes(server) && accepts(history, server, client, at) && hasLeader(history, server, at),
    );
    if (!hasChoice || useless.length === 0) return [];
    const refusing = useless.filter((one) =>
      ['down', 'portClosed'].includes(whyUnusable(history, one, client, at) ?? ''),
    );
    const { library } = ofLibrary(history, client, at);
    return within(piece, own).flatMap((one): Stretch[] => {
      const { why, who, peer } = one.purpose;
      if (why === 'link' && who === client && peer !== undefined && refusing.includes(peer))
        return [{ ...one, purpose: { why: 'refused', who, peer, library } }];
      const purpose = PASSIVE.includes(why) ? stayingAt(history, client, momentIn(one)) : undefined;
      return purpose?.peer !== undefined && useless.includes(purpose.peer) ? [{ ...one, purpose }] : [];
    });
  });
}

/** Whether the server reaches its leader, or is read-only. Otherwise it may accept clients, but cannot serve them. */
function hasLeader(history: RunHistory, server: Party, at: Micros): boolean {
  if (history.isReadOnly(server, at)) return true;
  const leader = history.last('elected', { of: server, until: at })?.event.leader ?? server;
  return !isCutOff(history, server, leader, at);
}

/** Says at which server the client waits, for a reply or for its session. Undefined if it has no TCP connection. */
function stayingAt(history: RunHistory, of: Party, until: Micros): Purpose | undefined {
  const connected = history.last('connected', { of, until });
  const since = { of, from: micros((connected?.at ?? 0) + 1), until };
  const state = history.last('keeperState', since)?.event.state;
  const hasLeft = history.lastOf(['connectFailed', 'disconnected'], since) !== undefined;
  if (connected === undefined || hasLeft || (state !== undefined && !isConnected(state))) return undefined;
  const why = state === undefined ? 'handshake' : 'serverSilent';
  return { why, ...ofLibrary(history, of, until), peer: connected.event.to };
}

/**
 * What held up the client's requests: a fault on their way to the leader and its followers, and then TCP's pauses. This
 * fills the times in which the critical path has strayed to the request of another client, or nothing was sent.
 */
export function hindered(history: RunHistory, client: Party, span: Span): Stretch[] {
  const servers = history.plan.ensemble.servers.map(({ sid }) => sid);
  const stretches = blockedStretches(history, span, (at) => {
    const own = stayingAt(history, client, at)?.peer;
    const leader = history.leaderAt(at);
    if (own === undefined || leader === undefined) return undefined;
    const faults = [
      hindrance(history, client, own, { at }),
      ...servers.map((one) => hindrance(history, leader, one, { at })),
    ];
    const fault = faults.find((one) => one !== undefined && isBlocking(one));
    return fault && { why: 'fault', cause: fault.cause };
  });
  const isOnPath = (party: Party): boolean => party === client || isServer(party);
  const isUp = (party: Party, at: Micros): boolean => party === client || !history.isDown(party, at);
  for (const entry of history.run.retransmissions ?? []) {
    const { at, site, parent } = entry;
    // PERF: most retransmissions belong to other clients, so they're skipped before anything is looked up.
    if (at < span.from || at > span.to || !site || !isOnPath(site.from) || !isOnPath(site.to)) continue;
    if (!isUp(site.from, at) || !isUp(site.to, at)) continue;
    const from = micros(Math.max(parent?.at ?? at, stretches.at(-1)?.to ?? span.from));
    stretches.push(...criticalPath(history, entry, { from, to: span.to }));
  }
  return stretches;
}
