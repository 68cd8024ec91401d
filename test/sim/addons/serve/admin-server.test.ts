import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { afterEach, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { quickScenario, servedPlan } from '../../../../scenarios/addons/serve/served-plan.ts';
import { type ServedServer, ServedEnsemble } from '../../../../sim/addons/serve/served-ensemble.ts';
import { planOf, requested, STARTED_MS } from '../../../support/addons/serve/external-bench.ts';
import { monitoringTour, RECORDED_TOUR } from '../../../support/addons/serve/monitoring-tour.ts';
import { createEphemeral } from '../../../support/sim/requests.ts';
import { WireClient } from '../../../support/sim/wire-client.ts';

type Answer = Readonly<Record<string, unknown>>;

/** `test/addons/serve/record-admin-server.py` has recorded them. */
const recorded = (mode: string): Readonly<Record<string, Answer>> =>
  JSON.parse(readFileSync(`test/testdata/admin-server/${mode}.json`, 'utf8')) as Record<string, Answer>;

/** The names of all fields with the types of their values. Ids, times and addresses are `*`. */
function fieldsOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((each) => fieldsOf(each, `${path}[]`));
  if (value === null || typeof value !== 'object') return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, each]) =>
    fieldsOf(each, `${path}.${/^\d+$/.test(key) ? '*' : key}`),
  );
}

/** Paths on a disk, and addresses in a form that only Java's objects have. */
const UNKNOWN = /^\.(data_dir|data_log_dir|quorum_address|election_address)\b/;

describe('the admin server', () => {
  let ensemble: ServedEnsemble | undefined;
  afterEach(() => {
    ensemble?.throwIfFailed();
    ensemble?.stop();
  });

  async function start(servers: number, release = '3.8.0'): Promise<ServedEnsemble> {
    const quick = planOf(quickScenario(servers));
    const settings = { ...quick.ensemble, extendedTypesEnabled: true };
    const plan = servedPlan({ ...quick, ensemble: settings, release }, STARTED_MS);
    const adminPorts = plan.ensemble.servers.map(() => 0);
    ensemble = await ServedEnsemble.start({ plan, seed: 'admin', adminPorts });
    return ensemble;
  }

  const get = async ({ adminPort = 0 }: ServedServer, command: string): Promise<string> =>
    (await fetch(`http://127.0.0.1:${adminPort}/commands/${command}`)).text();

  it('answers no request whose Host names another machine', async () => {
    const port = (await start(1)).servers[0]?.adminPort;
    const sent = request({
      host: '127.0.0.1',
      port,
      path: '/commands/ruok',
      headers: { host: 'page.example' },
    });
    const [response] = (await once(sent.end(), 'response')) as [IncomingMessage];
    expect(response.resume().statusCode).toBe(403);
  });

  it.each([
    ['standalone', 1],
    ['leader', 3],
  ])('answers each command with the fields of a real server: %s', async (mode, count) => {
    const { servers, cluster } = await start(count);
    const leader = defined(
      servers.find(({ sid }) => sid === cluster.processes.leader()?.sid),
      'the leader',
    );
    const client = await WireClient.open(leader.port);
    await client.request(createEphemeral('/a'));
    for (const [command, answer] of Object.entries(recorded(mode))) {
      const fields = new Set(fieldsOf(JSON.parse(await get(leader, command))));
      const real = new Set(fieldsOf(answer));
      expect({ command, more: [...fields].filter((field) => !real.has(field)) }).toEqual({
        command,
        more: [],
      });
      const missing = [...real].filter((field) => !fields.has(field) && !UNKNOWN.test(field));
      if (command !== 'mntr') expect({ command, missing }).toEqual({ command, missing: [] });
    }
    client.disconnect();
  });

  it('counts requests and sheds connections like a real server of 3.10.0', async () => {
    const { port, adminPort = 0 } = defined((await start(1, '3.10.0')).servers[0], 'a server');
    expect(await monitoringTour({ port, adminPort })).toBe(readFileSync(RECORDED_TOUR, 'utf8'));
  });

  it.each([
    ['3.9.7', false],
    ['3.10.0', true],
  ])('of %s knows and lists shed_connections: %s', async (release, knows) => {
    const server = defined((await start(1, release)).servers[0], 'a server');
    expect((await get(server, '')).includes('shed_connections')).toBe(knows);
    expect((await get(server, 'shed_connections')).includes('Unknown command')).toBe(!knows);
  });

  it('refuses a request whose body is longer than 1 MiB', async () => {
    const { adminPort = 0 } = defined((await start(1, '3.10.0')).servers[0], 'a server');
    const sent = { method: 'POST', body: ' '.repeat(2 ** 20 + 1) };
    expect((await fetch(`http://127.0.0.1:${adminPort}/commands/shed`, sent)).status).toBe(413);
  });

  it('writes JSON as Jackson does, with session ids of 64 bits', async () => {
    const [server] = (await start(1)).servers;
    const { port } = defined(server, 'a server');
    const client = await WireClient.open(port);
    await client.request(createEphemeral('/a'));
    const id = String(BigInt(client.session.sessionId));
    expect(await get(defined(server, 'a server'), 'ruok')).toBe(
      '{\n  "command" : "ruok",\n  "error" : null\n}',
    );
    expect(await get(defined(server, 'a server'), 'cons')).toContain(`"session_id" : ${id},`);
    client.disconnect();
  });

  it('is down with its server, and waits while it is paused', async () => {
    const served = await start(3);
    const server = defined(served.servers[0], 'a server');
    served.perform(requested(served.plan, 'pause: zk1'));
    const answer = get(server, 'ruok');
    expect(await Promise.race([answer, served.waitFor(() => false, 300)])).toBe(false);
    served.perform(requested(served.plan, 'resume: zk1'));
    expect(await answer).toContain('"error" : null');
    served.perform(requested(served.plan, 'crash: zk1'));
    await expect(get(server, 'ruok')).rejects.toThrow('fetch failed');
  });
});
