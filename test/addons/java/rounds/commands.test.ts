/** The commands of reports/manual/real-servers.md, on the ZooKeeper that Zabsim finds by itself: Debian's 3.8.0. */
import type { ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { findBrowser } from '../../../reports/page/browser/find-browser.ts';
import { PageDriver } from '../../../reports/page/browser/page-driver.ts';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';
import { unwrapped, zabsimIn } from './command.ts';
import { DEBIANS_JDK, JAVA_25 } from './java-25.ts';

const SHORT = `name: short
description: A client writes once.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients:
  alice: { does: [{ at: 3s, create: /app }] }
duration: 5s
`;

async function zabsim(
  words: string,
  disk: Readonly<Record<string, string>> = {},
  onStderr: (child: ChildProcess) => void = () => undefined,
): Promise<Ended & { readonly folder: string }> {
  const folder = newFolder(disk);
  return { ...(await zabsimIn({ folder, onStderr, javaHome: JAVA_25 }, words)), folder };
}

it.each(['--real', '--real-time'])("run %s refuses Debian's JDK, which is older than 25", async (mode) => {
  const { status, stderr } = await zabsimIn(
    { folder: newFolder(), javaHome: DEBIANS_JDK },
    `run first ${mode}`,
  );
  expect(stderr).toMatch(
    /^error: Real servers need a JDK 25, but .*default-java, which has Java 17\..*set JAVA_25_HOME/m,
  );
  expect(status).toBe(2);
});

describe('on real servers in real time', () => {
  // Whether the round passes is chance: 3.8.0 may run into ZOOKEEPER-4394 when the old leader returns.
  it('run reports a round, and its page shows the same round', async () => {
    const { status, stdout, stderr, folder } = await zabsim(
      'run first --real-time --report html=page.html --report json=run.json',
    );
    expect(stdout).toMatch(/^ +Runs +Real servers, ZooKeeper 3.8.0: in the only round/m);
    expect(stdout).not.toContain('--seed');
    expect(stderr).toContain('round 1 of 1 on ZooKeeper 3.8.0');
    const json = JSON.parse(readFileSync(join(folder, 'run.json'), 'utf8')) as {
      fingerprint: string;
      verdict: string;
    };
    expect(json).toMatchObject({
      leaders: [{ epoch: 1 }, { epoch: 2 }],
      real: { release: '3.8.0', round: 1 },
    });
    expect(status).toBe(json.verdict === 'kept' ? 0 : 1);

    const driver = new PageDriver();
    await driver.start(findBrowser());
    try {
      const { page } = driver;
      await page.goto(pathToFileURL(join(folder, 'page.html')).href);
      await page.getByText('Real servers, ZooKeeper 3.8.0').waitFor();
      await page.locator('.verdict').click();
      await page.getByText(json.fingerprint).waitFor();
      await page.keyboard.press('x');
      expect(await page.getByText(/What if|Seed|Copy link/).count()).toBe(0);
      expect(driver.problems).toEqual([]);
    } finally {
      await driver.stop();
    }
  });

  it('history shows a defect of the release, and keeps the rounds that lose the write', async () => {
    const { status, stdout, folder } = await zabsim('history 4643 --real-time --rounds 3');
    expect(unwrapped(stdout)).toMatch(
      /^✘ Data lost\.[^✘]* Real servers, ZooKeeper 3.8.0: in [1-3] of 3 rounds[^✘]* The write to \/lost was lost/,
    );
    expect(status).toBe(1);
    expect(readdirSync(join(folder, '.zabsim/real/zookeeper-4643-1'))).toEqual(
      expect.arrayContaining(['page.html', 'scenario.yaml', 'trace.txt', 'server-1', 'server-2', 'server-3']),
    );
  });

  it('replay runs a file of another release with that of the jar, and says that the failure did not show', async () => {
    const text = `${SHORT}release: 3.5.9\nrecorded: { seed: '7', version: 0.2.0, promise: watches, fingerprint: 0123456789abcdef }\n`;
    const { status, stdout, stderr } = await zabsim('replay failure.yaml --real-time', {
      'failure.yaml': text,
    });
    expect(stderr).toContain('failure.yaml names the release 3.5.9, but runs as 3.8.0');
    expect(unwrapped(stdout)).toContain('The recorded failure (watches) did not show in 1 round');
    expect(status).toBe(0);
  });

  it('run reports a refused scenario, and runs the other', async () => {
    const disk = {
      'short.yaml': SHORT,
      'slow.yaml': `${SHORT}timeline: [{ at: 1s, crash: zk1, afterWrites: 1 }]\n`,
    };
    const { status, stdout, stderr } = await zabsim('run slow.yaml short.yaml --real-time --json', disk);
    expect(stderr).toMatch(/^slow.yaml:7:12: error: refused with --real/);
    expect(JSON.parse(stdout)).toMatchObject({
      scenario: 'short.yaml',
      verdict: 'kept',
      real: { agrees: true },
    });
    expect(status).toBe(2);
  });

  it('--causes is refused, because it needs rounds that repeat', async () => {
    const { status, stderr } = await zabsim('run first --real-time --causes');
    expect([status, stderr]).toEqual([2, expect.stringContaining("--causes can't be used with --real-time")]);
  });

  it('--release must be that of the jar', async () => {
    const { status, stderr } = await zabsim('run first --real-time --release 3.4.14');
    expect(stderr).toContain('--release 3.4.14: the real servers are ZooKeeper 3.8.0');
    expect(status).toBe(2);
  });

  it('fuzz compares each drawn run', async () => {
    const { stdout } = await zabsim('fuzz --real-time --runs 2 --seed 1 --jobs 2 --json');
    expect(JSON.parse(stdout)).toMatchObject({ runs: 2, seed: '1', real: { release: '3.8.0', errors: [] } });
  });

  it('SIGTERM stops a round, which leaves nothing', async () => {
    const disk = { 'long.yaml': SHORT.replace('duration: 5s', 'duration: 1h') };
    const { status, stdout, folder } = await zabsim('run long.yaml --real-time', disk, (child) =>
      child.kill('SIGTERM'),
    );
    expect([status, stdout, readdirSync(folder)]).toEqual([130, '', ['long.yaml']]);
  });
});
