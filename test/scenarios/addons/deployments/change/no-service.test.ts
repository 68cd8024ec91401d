import { describe, expect, it } from 'vitest';
import { notesOf } from '../../../../../reports/addons/deployments/change-notes.ts';
import { answerOf } from '../../../../../scenarios/addons/deployments/change/answer.ts';
import { rehearse } from '../../../../../scenarios/addons/deployments/change/rehearsal.ts';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { compose, manifest, serverLines } from '../read/files.ts';
import { cfg, changeOf } from './changes.ts';

/** Runs a command, and returns its exit status and all its output on one line. */
async function zabsim(
  words: string,
  disk: Record<string, string>,
): Promise<{ status: number; text: string }> {
  const { status, stdout, stderr } = await commandInFolder(words.split(' '), { disk });
  return { status, text: `${stderr}${stdout}`.replaceAll(/\s+/g, ' ') };
}

const TLS = cfg('secureClientPort=2281');
const EXCUSES = `accepts: [serverCnxnFactory, clientPortAddress, tickTime, localAddress, server.3, server.4]
harmless: ["whether port 8080 is free", "what the new release does with secureClientPort"]`;

describe('a change to servers that `check` says cannot serve', () => {
  it.each([
    ['a TLS port without Netty after a downgrade', TLS, TLS, '3.10.0', 'needs Netty'],
    ['a new TLS port without Netty', cfg(), TLS, '3.9.7', 'needs Netty'],
    ['a TLS port without Netty in both files', TLS, TLS, '3.9.6', 'needs Netty'],
    ['a client port on loopback', cfg(), cfg('clientPortAddress=127.0.0.1'), '3.9.7', 'is bound to'],
    ['a tick of 2 ms', cfg(), cfg('tickTime=2'), '3.9.7', 'garbage collection'],
    ['a member at localhost', cfg(), cfg().replace('zk3', 'localhost'), '3.9.7', 'other machines'],
    ['a misspelt server line', cfg(), cfg('sever.4=zk4:2888:3888'), '3.9.7', 'ignores it silently'],
    [
      'a container that listens on loopback',
      compose(),
      compose({ ZOO_SERVERS: serverLines(';127.0.0.1:2181') }),
      '3.9.7',
      'is bound to',
    ],
  ])('is unsafe whatever the statement says: %s', async (_, old, next, release, reason) => {
    const disk = { old, next, statement: EXCUSES };
    expect(await zabsim('check next --release 3.9.7', disk)).toMatchObject({ status: 1 });
    const { status, text } = await zabsim(
      `downtime old --to next --release ${release} --to-release 3.9.7 --statement statement --seeds 1..1`,
      disk,
    );
    expect([status, text]).toEqual([1, expect.stringMatching(`is unsafe: [^✘]*${reason}`)]);
    expect(text).not.toMatch(/say so in|It ends within/);
  });

  it('names the fix for a probe of an AdminServer that 3.10.0 leaves off, and promises no end', async () => {
    const on = (release: string): string =>
      manifest({
        env: [{ name: 'ZOO_CFG_EXTRA', value: 'admin.enableServer=yes' }],
        container: {
          image: `zookeeper:${release}`,
          readinessProbe: { httpGet: { path: '/commands/ruok', port: 8080 } },
        },
      });
    const disk = { old: on('3.9.7'), next: on('3.10.0') };
    for (const command of ['check next', 'downtime old --to next --seeds 1..1']) {
      const { text } = await zabsim(command, disk);
      expect(text).toContain('needs admin.enableServer=true instead of `yes`');
      expect(text).not.toMatch(/not read|It ends within|no AdminServer any more/);
    }
  });
});

describe('the report of an upgrade', () => {
  it('names both releases of real servers, and says that they come from the images', async () => {
    const on = (release: string): string => compose({}, { image: `zookeeper:${release}` });
    const seeds = { text: '1', count: 1, at: () => '1' };
    const rehearsal = await rehearse(changeOf(on('3.10.0'), on('3.9.7')), seeds, {
      signal: new AbortController().signal,
    });
    const notes = notesOf({ ...rehearsal, seeds, answer: answerOf(rehearsal), realRelease: '3.10.0' }).join(
      ' ',
    );
    expect.soft(notes).toContain('again, on ZooKeeper 3.10.0 and then 3.9.7.');
    expect.soft(notes).toMatch(/ZooKeeper 3.10.0 \(from the image\).*is 3.9.7 \(from the image\)/);
  });

  it('blames the release for a new finding if both sides are one file, and credits the flags', async () => {
    const { text } = await zabsim('downtime one --release 3.9.7 --to-release 3.10.0 --seeds 1..1', {
      one: 'dataDir=/data\nclientPort=2181\nautopurge.purgeInterval=8760',
    });
    expect(text).toContain(
      'Only with the new release: with autopurge.purgeInterval=8760, 3.10.0 purges every',
    );
    expect(text).toMatch(/3.9.7 \(--release\).*3.10.0 \(--to-release\)/);
  });
});
