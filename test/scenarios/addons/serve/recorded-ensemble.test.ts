import { afterEach, describe, expect, it } from 'vitest';
import { generateDigest } from '../../../../protocol/auth/digest-authentication-provider.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { RecordedEnsemble } from '../../../../scenarios/addons/serve/recorded-ensemble.ts';
import { quickScenario } from '../../../../scenarios/addons/serve/served-plan.ts';
import { temporaryTape } from '../../../../scenarios/addons/serve/tape.ts';
import { passwordOf } from '../../../../sim/model/plan/public-logins.ts';
import { planOf, SERVED_PLAN } from '../../../support/addons/serve/external-bench.ts';
import { expectNowhere } from '../../../support/reports/leaks.ts';
import { createEphemeral, createNode, readNode, textOf } from '../../../support/sim/requests.ts';
import { WireClient } from '../../../support/sim/wire-client.ts';

const NAMES = ['zk1', 'zk2', 'zk3'];

describe('the configuration that clients of a served ensemble find', () => {
  let recorded: RecordedEnsemble | undefined;
  afterEach(() => recorded?.stop());

  async function configOf(ensemble: object): Promise<string> {
    const plan = planOf(quickScenario(ensemble));
    recorded = await RecordedEnsemble.start({ plan, seed: '1' });
    const client = await WireClient.open(recorded.ensemble.servers[0]?.port ?? 0);
    const { body } = await client.request(readNode('/zookeeper/config'));
    client.disconnect();
    return textOf(body?.data);
  }

  it('has the addresses where they can connect, if server lines have client addresses', async () => {
    const config = await configOf({
      servers: NAMES.map((name) => ({ name, clientAddress: '0.0.0.0:2181' })),
    });
    const lines = (recorded?.ensemble.servers ?? []).map(
      ({ sid, name, port }) => `server.${sid}=${name}:2888:3888:participant;127.0.0.1:${port}`,
    );
    expect(config.split('\n')).toEqual([...lines, 'version=0']);
  });

  it.each([
    [{ servers: NAMES.slice(0, 1) }, ''],
    [
      { servers: NAMES.slice(0, 1), standaloneEnabled: false },
      'server.1=zk1:2888:3888:participant\nversion=0',
    ],
  ])('is empty at a standalone server only: %o', async (ensemble, text) => {
    expect(await configOf(ensemble)).toBe(text);
  });
});

describe('real clients of a served ensemble', () => {
  let recorded: RecordedEnsemble;
  afterEach(() => recorded.stop());

  async function start(): Promise<number> {
    recorded = await RecordedEnsemble.start({ plan: SERVED_PLAN, seed: '1' });
    return recorded.ensemble.servers[0]?.port ?? 0;
  }

  it('lose their connection if their running server is restarted', async () => {
    const client = await WireClient.open(await start());
    recorded.inject({ restart: 'zk1' });
    await client.closed;
    expect((await recorded.promises()).filter(({ kept }) => !kept)).toEqual([]);
  });

  it('keep their passwords and digests out of the tape, which replays with the same ACL decisions', async () => {
    const [login, guess] = ['app:Qz7-right-one', 'app:Qz7-wrong-one'];
    const digest = generateDigest(login);
    const tape = temporaryTape();
    const plan = planOf(quickScenario({ servers: 1, superDigest: generateDigest('super:Qz7-super-one') }));
    recorded = await RecordedEnsemble.start({ plan, seed: '1', tape });
    const loggedIn = async (credentials: string): Promise<WireClient> => {
      const client = await WireClient.open(recorded.ensemble.servers[0]?.port ?? 0);
      await client.request({ op: 'auth', scheme: 'digest', auth: new TextEncoder().encode(credentials) });
      return client;
    };
    const owner = await loggedIn(login);
    const acl = [{ perms: 31, scheme: 'digest', id: digest }];
    await owner.request({ ...createNode('/a'), acl });
    expect((await owner.request({ op: 'getACL', path: '/a' })).body?.acl).toEqual(acl);
    expect((await (await loggedIn(guess)).request(readNode('/a'))).err).toBe(ErrorCode.NOAUTH);
    expect((await (await loggedIn('super:Qz7-super-one')).request(readNode('/a'))).err).toBe(ErrorCode.OK);
    expect((await recorded.promises()).filter(({ kept }) => !kept)).toEqual([]);
    const secrets = [login, guess, 'super:Qz7-super-one'].flatMap((one) => [one, generateDigest(one)]);
    const files = new Map([['tape', tape.read()]]);
    expectNowhere(secrets.map(passwordOf), { status: 0, stdout: '', stderr: '', folder: '', files }, {});
  });

  it('break no promise if they do not set their watches again, like kazoo', async () => {
    const port = await start();
    const before = await WireClient.open(port);
    await before.request({ op: 'exists', path: '/a', watch: true });
    recorded.inject({ disconnect: ['real-1', 'all'] });
    await before.closed;
    const after = await WireClient.open(port, before.session);
    await after.request(createNode('/a'));
    expect((await recorded.promises()).filter(({ kept }) => !kept)).toEqual([]);
  });

  it('are "any holder" if their znode is the first of its sequence', async () => {
    const port = await start();
    const [waiter, holder] = [await WireClient.open(port), await WireClient.open(port)];
    await waiter.request(createEphemeral('/member'));
    await waiter.request(createEphemeral('/a-0000000002'));
    await holder.request(createEphemeral('/b-0000000001'));
    recorded.inject({ disconnect: ['any holder', 'all'] });
    await holder.closed;
    expect(await waiter.request(readNode('/member'))).toMatchObject({ err: 0 });
  });
});
