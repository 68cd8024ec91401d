import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { listen } from '../../../../sim/addons/serve/listen.ts';
import { Served } from '../../../addons/serve/served.ts';
import { temporaryFolder } from '../../../addons/serve/temporary.ts';
import { realCommandLine } from '../../../support/reports/real-command-line.ts';
import { ask } from '../../../support/sim/four-letter-words.ts';

const ZOO_CFG = `initLimit=10
syncLimit=5
dataDir=/data
clientPort=2181
4lw.commands.whitelist=ruok
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`;

describe('zabsim serve', () => {
  it.each([
    ['its zoo.cfg', 'a.cfg'],
    ['the first of several files', 'a.cfg,b.cfg,c.cfg'],
  ])('answers only the four-letter words that are allowed by %s', async (_what, files) => {
    const folder = temporaryFolder();
    const paths = files.split(',').map((file) => join(folder, file));
    for (const path of paths) writeFileSync(path, ZOO_CFG);
    const served = await Served.start('--config', paths.join());
    const [port = 0] = served.ports;
    expect(await ask(port, 'ruok')).toBe('imok');
    expect(await ask(port, 'mntr')).toBe('mntr is not executed because it is not in the whitelist.\n');
    await served.stop();
  });

  it('answers only the four-letter words that the zoo.cfg of a scenario allows', async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'a.cfg'), ZOO_CFG);
    writeFileSync(join(folder, 's.yaml'), 'ensemble: { config: a.cfg }\nduration: 1s\n');
    const served = await Served.start(join(folder, 's.yaml'));
    const [port = 0] = served.ports;
    const answers = [await ask(port, 'ruok'), await ask(port, 'mntr')];
    await served.stop();
    expect(answers).toEqual(['imok', 'mntr is not executed because it is not in the whitelist.\n']);
  });

  it('and `control promises` fail if a check is not tested or is broken', async () => {
    const served = await Served.start();
    const control = (words: string) =>
      realCommandLine(['control', ...words.split(' '), '--control-port', new URL(served.controlUrl).port]);
    const judged = async (words = 'promises') => {
      const { status, stderr } = await control(words);
      return `${status} ${stderr}`;
    };
    const idle = await judged();
    await control('enter alice lock');
    const alone = await judged();
    await control('enter bob lock');
    const [broken, strict, stray] = [
      await judged(),
      await judged('promises --strict'),
      await judged('state --strict'),
    ];
    expect(await served.stop()).toBe(1);
    expect(idle).toBe('0 ');
    expect(alone).toMatch(/^1 mutual-exclusion was not tested/);
    expect(broken).toMatch(/^1 mutual-exclusion is broken/);
    expect(strict).toBe(broken);
    expect(stray).toMatch(/^2 .*only be used with `control promises`/);
  });

  function saved(name: string, text: string): string {
    const path = join(temporaryFolder(), name);
    writeFileSync(path, text);
    return path;
  }

  it.each([
    ['1ms', 1],
    ['5s', 0],
  ])('judges the expectation of an outage of at most %s', async (limit, status) => {
    const scenario = `ensemble: { servers: 3 }
timeline: [{ at: 1s, crash: leader }]
duration: 9s
expect: [{ outage: { atMost: ${limit} } }]`;
    const served = await Served.start(saved('mine.yaml', scenario));
    await realCommandLine(['control', 'advance', '9s', '--control-port', new URL(served.controlUrl).port]);
    expect(await served.stop()).toBe(status);
  });

  it.each([
    ['timeline: [{ at: 1s, crash: leader }]', 0, /^$/],
    ['timeline: [{ at: 1s, crash: observers }]', 1, /^crash: observers was not tested/],
    ['timeline: [{ at: 30m, crash: leader }]', 1, /^crash: leader was not tested/],
    ['clients: { ann: { does: [{ at: 1s, create: /a }] } }', 0, /^$/],
    ['clients: { ann: { does: [{ at: 1s, create: /no/parent }] } }', 1, /was not tested/],
  ])('and `control promises` give a scenario with `%s` the status %i', async (line, status, says) => {
    const served = await Served.start(saved('mine.yaml', `ensemble: { servers: 3 }\nduration: 1h\n${line}`));
    await served.control('POST', '/advance', { time: '5s' });
    const port = new URL(served.controlUrl).port;
    const { status: midway, stderr } = await realCommandLine(['control', 'promises', '--control-port', port]);
    expect([midway, await served.stop(), stderr]).toEqual([status, status, expect.stringMatching(says)]);
  });

  it('reads --config as the servers of --release do', async () => {
    const path = saved('zoo.cfg', ZOO_CFG.replaceAll(':3888', ':3888;2181'));
    await expect(Served.start('--config', path, '--release', '3.4.13')).rejects.toThrow(
      'needs ZooKeeper 3.5.0',
    );
  });

  it('refuses a setting that decides the waits, and that it would leave out', async () => {
    const path = saved('zoo.cfg', `${ZOO_CFG}leaderServes=no`);
    await expect(Served.start('--config', path)).rejects.toThrow('would run without leaderServes');
  });

  it.each([
    ['', 0],
    ['snapcount=5', 1],
  ])('with --strict and the line %j has the status %i', async (line, status) => {
    const served = await Served.start('--strict', '--config', saved('zoo.cfg', ZOO_CFG + line));
    expect(await served.stop()).toBe(status);
  });

  it('answers no request whose Host names another machine', async () => {
    const served = await Served.start();
    const statusFor = async (host: string): Promise<number | undefined> => {
      const request = get(`${served.controlUrl}/state`, { headers: { host } });
      const [response] = (await once(request, 'response')) as [IncomingMessage];
      return response.resume().statusCode;
    };
    const statuses = [await statusFor('localhost:2180'), await statusFor('localhost.example:2180')];
    await served.stop();
    expect(statuses).toEqual([200, 403]);
  });

  it('names the option for a port that is in use', async () => {
    const other = createServer();
    const port = await listen(other, '127.0.0.1', 0);
    await expect(Served.start('--admin-port', String(port))).rejects.toThrow(
      `port ${port} is in use; give another one with --admin-port`,
    );
    other.close();
  });
});
