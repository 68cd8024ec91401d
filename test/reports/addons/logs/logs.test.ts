import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { EXAMPLE_LOGS } from '../../../support/manual/examples.ts';
import { commandInFolder, newFolder, realCommandLine } from '../../../support/reports/real-command-line.ts';

const LOGS = ['logs', resolve(EXAMPLE_LOGS)];

describe('zabsim logs', () => {
  it('prints one JSON object, also while it writes a page and shows its progress', async () => {
    const words = [...LOGS, '--json', '--report', 'html=a.html'];
    const { status, stdout, stderr, files } = await commandInFolder(words, { clockStepMs: 6000 });
    expect(JSON.parse(stdout)).toMatchObject({
      outages: [
        {
          from: '2026-12-24T02:38:56.278Z',
          seconds: expect.closeTo(14, 0) as number,
          causes: ['pause'],
          servers: [3],
        },
      ],
      sessionsExpired: 0,
      release: '3.8.0',
      verdict: 'outage',
      missing: [],
    });
    expect(stderr).toContain('reading the logs: ');
    expect(files.get('a.html')).toContain('server 3 is paused');
    expect(status).toBe(0);
  });

  it('looks for the defects of the release that it is given', async () => {
    const killed = ['logs', 'test/testdata/logs/recorded/leader-killed'];
    expect((await realCommandLine(killed)).stdout).toContain('ZOOKEEPER-4394');
    expect((await realCommandLine([...killed, '--release', '3.9.5'])).stdout).not.toContain('ZOOKEEPER-4394');
  });

  it('reads data folders without logs, and says that outages are unknown', async () => {
    const { status, stdout } = await realCommandLine([
      'logs',
      'test/testdata/logs/data/lone-proposal',
      '--json',
    ]);
    expect(JSON.parse(stdout)).toMatchObject({
      missing: [expect.stringContaining('no log')],
      data: { sameHistory: 'yes' },
    });
    expect(status).toBe(0);
  });

  it('answers for the log of a client, and saves what happened to its session', async () => {
    const log = resolve('test/testdata/logs/clients/client-paused-c.log');
    const { status, stdout, files } = await commandInFolder(['logs', log, '--json', '--save', 's.yaml']);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'unknown',
      sessions: [
        {
          library: 'c',
          fate: 'expired',
          cause: 'pause',
          grantedSeconds: 6,
          from: '2026-12-26T14:23:16.447Z',
        },
      ],
      repeatedSession: { alike: 5, saved: 's.yaml' },
    });
    expect([status, files.get('s.yaml')]).toEqual([0, expect.stringContaining('maxSessionTimeout: 6s')]);
  });

  it('anonymizes the lines of clients, leaves out those of the application, and keeps the answer', async () => {
    const lines = [
      'INFO [acme-main] ZooKeeper - Initiating client connection, connectString=acme1,acme2:3181/acme sessionTimeout=6000 watcher=com.acme.Shop@1',
      'INFO [acme-main] com.acme.Shop - order of alice',
      'WARN [acme-SendThread(acme1:2181)] ClientCnxn - Session 0x1000183066a0003 for server acme1/10.1.2.3:2181, unexpected error\njava.net.ConnectException: Connection refused\n\tat com.acme.Shop.run(Shop.java:1)',
      'INFO kazoo.client: Connecting to acme3(10.1.2.3):3181, use_ssl: False',
      'WARNING kazoo.client: Cannot resolve acme4: [Errno -2] Name or service not known',
      'ZOO_INFO@zookeeper_init@1: Initiating client connection, host=acme5:3181 sessionTimeout=6000 watcher=0x1',
      'Authenticated: id=97949300306018306, timeout=5000',
      'Failed to connect to acme6:3181: dial tcp: lookup acme6 on 10.1.2.3:53: no such host',
    ];
    const folder = newFolder({
      'acme.log': lines.map((line) => `2024-03-05 12:00:00,000 ${line}\n`).join(''),
    });
    const fates = async (...words: string[]): Promise<unknown> => {
      const { stdout } = await realCommandLine(['logs', '--json', ...words]);
      return (JSON.parse(stdout) as { sessions: { fate: string; cause: string }[] }).sessions.map(
        ({ fate, cause }) => `${fate} ${cause}`,
      );
    };
    const before = await fates(join(folder, 'acme.log'));
    expect(before).toEqual([
      'notConnected unresolved',
      'disconnected notListening',
      'disconnected unresolved',
    ]);
    expect(await fates(join(folder, 'acme.log'), '--neutral', join(folder, 'out'))).toEqual(before);
    expect(await fates(join(folder, 'out'))).toEqual(before);
    expect(readFileSync(join(folder, 'out/zk.log'), 'utf8')).not.toMatch(
      /acme|alice|10\.1\.2|183066a|97949300/,
    );
  });

  it('has printed the answer if the user interrupts the repetition', async () => {
    const { status, stdout } = await realCommandLine([...LOGS, '--seeds', '1..5'], {
      interrupt: AbortSignal.abort(),
    });
    expect(stdout).toMatch(/^No leader from/);
    expect(status).toBe(130);
  });

  it('can save the scenario twice, but not over another file', async () => {
    const folder = newFolder();
    const save = () =>
      commandInFolder([...LOGS, '--save', 'a.yaml', '--seeds', '1..1', '--json'], { folder });
    expect(JSON.parse((await save()).stdout)).toMatchObject({
      repetition: { from: '2026-12-24T02:38:56.278Z', saved: 'a.yaml' },
    });
    const again = await save();
    expect(again.status).toBe(0);
    expect(again.files.get('a.yaml')).toContain('pause: zk3');
    writeFileSync(join(folder, 'a.yaml'), 'mine');
    const { stderr, files } = await save();
    expect(stderr).toContain('is not replaced');
    expect(files.get('a.yaml')).toBe('mine');
  });

  it.each([
    ['empty', ''],
    ['binary', '\u007fELF\u0002\u0001\u0001\0'.repeat(200)],
    ['the log of something else', '2026-01-01 10:00:00,000 INFO [main] Shop - sold 3 apples\n'],
  ])('refuses a file that is %s, and names it as text', async (_, text) => {
    const folder = newFolder({ 'a\u009b2J.log': text });
    const { status, stdout, stderr } = await realCommandLine(['logs', folder]);
    expect(stderr).toMatch(/^error: found no log of a ZooKeeper server or client: .*a 2J\.log /);
    expect([status, stdout]).toEqual([2, '']);
  });

  it.each([
    ['nowhere.log', 'cannot read nowhere.log'],
    ['--release latest', 'such as 3.8.4'],
    ['--what-if synclimt=2', 'syncLimit'],
    ['--config nowhere.cfg', '--config nowhere.cfg'],
    ['--report html=mine.txt', 'mine.txt is not replaced'],
    ['--report html=a --save a', 'a is given for --report and for --save'],
  ])('refuses %s before it reads the logs', async (words, message) => {
    const disk = { 'mine.txt': 'notes' };
    const { status, stdout, stderr, files } = await commandInFolder([...LOGS, ...words.split(' ')], { disk });
    expect(stderr).toContain(message);
    expect([status, stdout, Object.fromEntries(files)]).toEqual([2, '', disk]);
  });
});
