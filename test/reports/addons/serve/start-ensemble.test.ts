import { describe, expect, it } from 'vitest';
import { type RunningEnsemble, startEnsemble } from '../../../../reports/api/index.ts';
import { createNode, readNode } from '../../../support/sim/requests.ts';
import { WireClient } from '../../../support/sim/wire-client.ts';

it('starts an ensemble that goes on when a follower crashes', async () => {
  const zk = await startEnsemble({ servers: 3 });
  const ports = zk.connectString.split(',').map((server) => Number(server.split(':')[1]));
  const clients = await Promise.all(ports.map((port) => WireClient.open(port)));
  await clients[0]?.request(createNode('/a', 'hello'));
  await zk.strike({ crash: 'any follower' });
  const survivor = await Promise.any(
    clients.map(async (client) => ({ client, ping: await client.request(readNode('/')) })),
  );
  expect(survivor.ping.err).toBe(0);
  await expect(zk.strike({ crash: 'laeder' })).rejects.toThrow('did you mean leader?');
  await zk.heal();
  expect((await zk.promises()).filter(({ kept }) => !kept)).toEqual([]);
  await zk.stop();
});

describe('`stop`', () => {
  async function withHolders(...names: readonly string[]): Promise<RunningEnsemble> {
    const zk = await startEnsemble({ servers: 1 });
    for (const name of names) zk.client(name).enter('lock');
    return zk;
  }

  it('rejects for a broken check that the test has not looked at', async () => {
    const zk = await withHolders('alice', 'bob');
    await zk.promises();
    await expect(zk.stop()).rejects.toThrow(/^mutual-exclusion is broken/);
  });

  it('rejects for a check that was not tested', async () => {
    const zk = await withHolders('alice');
    expect((await zk.promises()).every(({ kept }) => kept)).toBe(true);
    await expect(zk.stop()).rejects.toThrow(/^mutual-exclusion was not tested/);
  });

  it('excuses only the check that the test has seen broken', async () => {
    const zk = await withHolders('alice', 'bob');
    expect((await zk.promises()).find(({ kept }) => !kept)?.name).toBe('mutual-exclusion');
    zk.client('alice').useToken('db', 2);
    zk.client('bob').useToken('db', 1);
    await expect(zk.stop()).rejects.toThrow(/^rising-tokens is broken(?![^]*mutual-exclusion)/);
  });

  it.each([
    ['rejects if a wipe loses acknowledged writes', 1, /nothing-committed-lost is broken/],
    ['resolves if the other servers keep the data of a wiped one', 3, /^stopped$/],
  ])('%s', async (_, servers, expected) => {
    const zk = await startEnsemble({ servers });
    const client = await WireClient.open(Number(zk.connectString.split(/[:,]/)[1]));
    await client.request(createNode('/a', 'hello'));
    await zk.strike({ wipe: 'zk1' });
    await zk.heal();
    await zk.advance(10_000);
    expect(await zk.stop().then(() => 'stopped', String)).toMatch(expected);
  });
});
