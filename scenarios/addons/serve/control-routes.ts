import { z } from 'zod';
import type { SessionId } from '../../../protocol/ids.ts';
import { shownState } from '../../../protocol/quorum-peer-view.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { time } from '../../format/yaml/quantities.ts';
import { isSettled } from '../../../sim/run/settling.ts';
import type { RecordedEnsemble } from './recorded-ensemble.ts';
import { ASSERTION_KINDS, type AssertionKind, readAssertion, readBody } from './request-bodies.ts';

/** A request is refused with this status of HTTP. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

interface RouteRequest {
  /** The part of the path that `{id}` stands for. */
  readonly id: string;
  /** The body as JSON text. */
  readonly body: string;
}

/** A route that returns nothing answers with an empty object. */
type Route = (recorded: RecordedEnsemble, request: RouteRequest) => unknown;

const advanceBody = z.strictObject({ time });
const waitBody = z.strictObject({
  until: z.union([z.literal('leader'), z.literal('settled'), z.strictObject({ sessionGone: z.string() })], {
    error: '`leader`, `settled` or {"sessionGone":ID}',
  }),
  within: time,
});

const reporting = (kind: AssertionKind): readonly [string, Route] => [
  `POST /${kind}`,
  (recorded, { body }) => recorded.report(readAssertion(kind, body)),
];

/** All queries and commands, by method and path. `reports/manual/openapi.json` describes them. */
export const ROUTES: Readonly<Record<string, Route>> = {
  'GET /state': state,
  'POST /faults': (recorded, { body }) => recorded.inject(readBody(z.looseObject({}), body)),
  'DELETE /faults': ({ ensemble }) => ensemble.perform({ kind: 'heal' }),
  'GET /sessions': sessions,
  'POST /sessions/{id}/expire': (recorded, { id }) => recorded.inject({ expire: clientOf(recorded, id) }),
  'POST /sessions/{id}/disconnect': (recorded, { id }) =>
    recorded.inject({ disconnect: [clientOf(recorded, id), 'all'] }),
  'POST /advance': (recorded, { body }) => {
    recorded.ensemble.advance(readBody(advanceBody, body).time);
    return state(recorded);
  },
  'POST /wait': async (recorded, { body }) => {
    const { until, within } = readBody(waitBody, body);
    return { reached: await recorded.ensemble.waitFor(conditionOf(recorded, until), within) };
  },
  ...Object.fromEntries(ASSERTION_KINDS.map(reporting)),
  'GET /promises': (recorded) => recorded.verdicts(),
};

/** Returns the body of the response. Throws BadInput, BadRequest or HttpError if the request is wrong. */
export async function handleRequest(
  recorded: RecordedEnsemble,
  { method, path, body }: { readonly method: string; readonly path: string; readonly body: string },
): Promise<unknown> {
  const [, id = ''] = /^\/sessions\/([^/]+)\//.exec(path) ?? [];
  const name = `${method} ${id === '' ? path : path.replace(id, '{id}')}`;
  const route = Object.hasOwn(ROUTES, name) ? ROUTES[name] : undefined;
  if (route === undefined)
    throw new HttpError(404, `there is no ${name}; try ${Object.keys(ROUTES).join(', ')}`);
  return (await route(recorded, { id, body })) ?? {};
}

function state({ ensemble }: RecordedEnsemble): object {
  const { processes } = ensemble.cluster;
  return {
    seconds: ensemble.nowMs / 1000,
    leader: processes.leader()?.name,
    settled: isSettled(processes),
    servers: processes.servers.map(({ name, peer, isPaused, refusal }, index) => ({
      name,
      port: ensemble.servers[index]?.port,
      adminPort: ensemble.servers[index]?.adminPort,
      process: peer === undefined ? 'down' : isPaused ? 'paused' : 'up',
      ...(peer !== undefined && {
        state: shownState(peer.view),
        serving: peer.view.isServing,
        zxid: formatZxid(peer.view.lastProcessedZxid),
      }),
      ...(refusal !== undefined && { refusal }),
    })),
  };
}

function sessions({ ensemble }: RecordedEnsemble): object {
  const { processes } = ensemble.cluster;
  return (processes.leader()?.details?.sessions ?? []).map(({ sessionId, timeOut }) => {
    const client = processes.clients.find(({ session }) => session?.sessionId === sessionId);
    return { id: sessionId, timeoutMs: timeOut, client: client?.name, server: client?.view.server };
  });
}

function clientOf({ ensemble }: RecordedEnsemble, id: string): string {
  const { clients } = ensemble.cluster.processes;
  const client = clients.find(({ session }) => session?.sessionId === id);
  if (client === undefined) throw new HttpError(404, `no client has the session ${id}; see GET /sessions`);
  return client.name;
}

function conditionOf(
  { ensemble }: RecordedEnsemble,
  until: z.infer<typeof waitBody>['until'],
): () => boolean {
  const { processes } = ensemble.cluster;
  if (until === 'leader') return () => processes.leader() !== undefined;
  if (until === 'settled') return () => isSettled(processes);
  const id = until.sessionGone as SessionId;
  return () => processes.leader()?.details?.sessions.every(({ sessionId }) => sessionId !== id) === true;
}
