import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { defined } from '../../../protocol/assert.ts';
import { listen } from '../../../sim/addons/serve/listen.ts';
import { blocksOf } from '../../support/manual/examples.ts';
import { temporaryFolder } from './temporary.ts';

const PAGE = 'reports/manual/other-languages.md';
const LOCK_EXAMPLE = 'test/reports/serve/examples/test_lock.py';

/** What the test with JUnit needs, as Debian names its files in /usr/share/java. */
export const JARS: readonly string[] = [
  ...['junit-jupiter-api', 'junit-jupiter-engine', 'junit-platform-console', 'junit-platform-commons'],
  ...[
    'junit-platform-engine',
    'junit-platform-launcher',
    'junit-platform-reporting',
    'opentest4j',
    'apiguardian-api',
  ],
  ...['picocli', 'curator-framework', 'curator-client', 'guava', 'zookeeper', 'zookeeper-jute', 'slf4j-api'],
  ...['netty-handler', 'netty-transport', 'netty-common', 'netty-buffer', 'netty-codec', 'netty-resolver'],
].map((name) => `/usr/share/java/${name}.jar`);

/** Runs the example for pytest as it stands in other-languages.md, the lock that it links, and a test with JUnit. */
export async function runFixtures(print: (text: string) => void): Promise<boolean> {
  const folder = temporaryFolder();
  await installZabsim(folder);
  writeFileSync(join(folder, 'test_writes.py'), example('import pytest'));
  writeFileSync(join(folder, 'KeepsWritesTest.java'), sourceOf('KeepsWritesTest.java'));
  copyFileSync(LOCK_EXAMPLE, join(folder, 'test_lock.py'));
  const classpath = ['.', ...JARS].join(':');
  const launcher = 'org.junit.platform.console.ConsoleLauncher';
  const results = [
    run(folder, '/usr/bin/python3', ['-B', '-m', 'pytest', '-q', '-p', 'no:cacheprovider']),
    run(folder, 'javac', ['-cp', classpath, 'KeepsWritesTest.java']) &&
      run(folder, 'java', ['-cp', classpath, launcher, '--select-class', 'KeepsWritesTest']),
  ];
  print(`pytest with kazoo: ${results[0] === true ? 'passes' : 'FAILS'}`);
  print(`JUnit with Curator: ${results[1] === true ? 'passes' : 'FAILS'}`);
  return results.every(Boolean);
}

/** The control port is a free one, because others may use the usual one. */
async function installZabsim(folder: string): Promise<void> {
  const probe = createServer();
  const port = await listen(probe, '127.0.0.1', 0);
  probe.close();
  const bin = join(folder, 'node_modules/.bin');
  mkdirSync(bin, { recursive: true });
  const main = join(process.cwd(), 'dist/bin/zabsim.cjs');
  writeFileSync(join(bin, 'zabsim'), `#!/bin/sh\nexec node ${main} "$@" --control-port ${port}\n`);
  chmodSync(join(bin, 'zabsim'), 0o755);
}

/** The block of the page that has this text. */
export const example = (has: string): string =>
  defined(
    blocksOf(PAGE).find(({ text }) => text.includes(has)),
    `an example with ${has}`,
  ).text;

export const sourceOf = (name: string): string =>
  readFileSync(join('test/addons/serve/programs', name), 'utf8');

export function run(folder: string, command: string, args: readonly string[]): boolean {
  const { status, stdout, stderr, error } = spawnSync(command, args, {
    cwd: folder,
    encoding: 'utf8',
    timeout: 120_000,
  });
  if (status !== 0) process.stderr.write(error === undefined ? stdout + stderr : `${error.message}\n`);
  return status === 0;
}
