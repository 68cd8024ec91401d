import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { jdkProgram } from '../../../sim/real/installation.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';

/** The JUnit tests in scenarios/history are left out, because they compile only inside ZooKeeper's sources. */
const SOURCES = ['sim', 'test'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.java'))
    .map((name) => join(folder, name)),
);

// The launcher ignores warnings, so that a user's newer JDK cannot fail on a new one.
it('our Java compiles without a warning', () => {
  // The manifest of Debian's jar names a jar that its package does not install, which `path` would warn about.
  const options = ['-Xlint:all,-path', '-Werror', '-proc:none', '-cp', '/usr/share/java/zookeeper.jar'];
  const words = [...options, '-d', newFolder(), ...SOURCES];
  const { status, stderr } = spawnSync(jdkProgram('javac') ?? 'javac', words, { encoding: 'utf8' });
  expect(status, stderr).toBe(0);
});
