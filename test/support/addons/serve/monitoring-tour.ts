/** Uses the monitoring features that came with 3.10.0, in the same way on a real and on a served ensemble. */
import { generateDigest } from '../../../../protocol/auth/digest-authentication-provider.ts';
import type { RequestBody } from '../../../../protocol/client-packets.ts';
import { ask } from '../../sim/four-letter-words.ts';
import { createNode, readNode, syncNode, writeNode } from '../../sim/requests.ts';
import { WireClient } from '../../sim/wire-client.ts';

/** The ports of one server with `extendedTypesEnabled`. */
interface Ports {
  readonly port: number;
  readonly adminPort: number;
}

const SESSION = { timeOut: 40_000 };
const OWNER = 'digest operator:correct-horse';
const PERSISTENT_WITH_TTL = 5;

const withTtl = (path: string) =>
  ({ ...createNode(path), op: 'createTTL', flags: PERSISTENT_WITH_TTL, ttl: 600_000 }) as const;
const remove = (path: string) => ({ op: 'delete', path, version: -1 }) as const;

/** Reads, writes and multis that succeed and that fail. */
const REQUESTS: readonly RequestBody[] = [
  ...[createNode('/a'), createNode('/a'), writeNode('/a', 'b'), writeNode('/none', 'b')],
  ...[readNode('/a'), readNode('/none'), syncNode('/a'), remove('/a'), remove('/a')],
  ...[withTtl('/t'), withTtl('/u'), remove('/t')],
  { op: 'multi', ops: [withTtl('/v'), remove('/u')] },
  { op: 'multi', ops: [withTtl('/w'), remove('/none')] },
  { op: 'exists', path: '/none', watch: false },
  { op: 'getChildren', path: '/', watch: false },
  { op: 'getChildren2', path: '/', watch: false },
  { op: 'getACL', path: '/' },
  { op: 'whoAmI' },
  { op: 'ping' },
  { op: 'closeSession' },
];

async function countersOf(port: number): Promise<readonly string[]> {
  const lines = (await ask(port, 'mntr')).split('\n');
  return lines.filter((line) => /^zk_(op_count|ttl_node)_/.test(line)).toSorted();
}

async function shed({ adminPort }: Ports, authorization: string | undefined, body: string): Promise<string> {
  const headers = authorization === undefined ? {} : { authorization };
  const response = await fetch(`http://127.0.0.1:${adminPort}/commands/shed`, {
    method: 'POST',
    headers,
    body,
  });
  const fields = Object.entries((await response.json()) as object).toSorted(([a], [b]) => a.localeCompare(b));
  // Each JSON parser has its own words for an error.
  const answer = JSON.stringify(Object.fromEntries(fields)).replace(/(request body): .*/, '$1');
  return `${authorization} ${body}: ${response.status} ${answer}`;
}

async function shedding(ports: Ports): Promise<readonly string[]> {
  const client = await WireClient.open(ports.port, SESSION);
  const lines: string[] = [];
  for (const authorization of [undefined, 'digest', 'digest a b', 'other a', 'ip', 'digest guest:guest'])
    lines.push(await shed(ports, authorization, '{"percentage":0}'));
  const acl = [{ perms: 31, scheme: 'digest', id: generateDigest(OWNER.slice('digest '.length)) }];
  await client.request({ op: 'setACL', path: '/', acl, version: -1 });
  for (const authorization of ['ip', 'digest operator:wrong'])
    lines.push(await shed(ports, authorization, '{"percentage":100}'));
  const values = ['101', '-1', '0.9', '"all"', 'null', '"100"'];
  for (const body of ['', '{', '[]', '{}', ...values.map((value) => `{"percentage":${value}}`)])
    lines.push(await shed(ports, OWNER, body));
  await client.closed;
  const { sessionId, passwd } = client.session;
  const again = await WireClient.open(ports.port, { ...SESSION, sessionId, passwd });
  again.disconnect();
  return [...lines, `the session survives: ${again.session.sessionId === sessionId}`];
}

/** What the server answers, without anything that differs between two real servers. */
export async function monitoringTour(ports: Ports): Promise<string> {
  const { port } = ports;
  const client = await WireClient.open(port, SESSION);
  for (const request of REQUESTS) await client.request(request);
  await client.closed;
  const counters = await countersOf(port);
  await ask(port, 'srst');
  const afterReset = (await countersOf(port)).filter((line) => !line.endsWith('\t0'));
  const memory = (await ask(port, 'envi')).match(/^\w+\.memory\.\w+(?==\d+MB$)/gm) ?? [];
  return [
    ...counters,
    `after srst: ${afterReset.length} above 0`,
    ...memory,
    ...(await shedding(ports)),
    '',
  ].join('\n');
}

/** What real servers answered. `newest-release.test.ts` checks that they still do. */
export const RECORDED_TOUR = 'test/testdata/admin-server/tour-3.10.0.txt';
