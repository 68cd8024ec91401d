/** Holds the rules for the JDK against the classes of macOS. No code of macOS runs. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { Cache } from '../../sim/addons/java/jvm/cache.ts';
import { runJava } from '../../sim/addons/java/jvm/jdk.ts';
import { patchedBy, prepareJdk, rulesFor } from '../../sim/addons/java/jvm/prepare.ts';
import { runJdk } from '../addons/java/rounds/java-25.ts';
import { newFolder } from '../support/reports/real-command-line.ts';
import { foreignRuntime } from './foreign-jdks.ts';

/** Returns the folder with the rewritten classes of macOS. */
async function rewrite(rules: readonly string[]): Promise<string> {
  const [jdk, to] = [await prepareJdk(new Cache(newFolder())), newFolder()];
  const options = [...patchedBy(jdk.folder), `-Dzabsim.image=${foreignRuntime('macosx_11_0_arm64')}`];
  await runJava([...options, '-cp', join(jdk.folder, 'classes'), 'zabsim.host.JdkRewriter', to, ...rules]);
  return to;
}

let classes: string;
beforeAll(async () => {
  classes = join(await rewrite(rulesFor('darwin')), 'java.base/sun/nio');
});

it('all rules fit the classes of macOS, also its own selector', () => {
  expect(runJdk('javap', '-c', join(classes, 'ch/KQueueSelectorProvider.class'))).toContain(
    'TcpCalls.openSelector',
  );
});

it('each native call of macOS that takes a path only reads, or claims its file first', () => {
  const dispatchers = readdirSync(join(classes, 'fs')).filter((name) =>
    name.endsWith('NativeDispatcher.class'),
  );
  expect(dispatchers).toEqual(['BsdNativeDispatcher.class', 'UnixNativeDispatcher.class']);
  const methods = runJdk('javap', '-p', '-c', ...dispatchers.map((name) => join(classes, 'fs', name))).split(
    '\n\n',
  );
  const unclaimed = methods
    .filter((code) => !code.includes('FileCalls.claim'))
    .flatMap((code) => /(\w+)\(.*sun\.nio\.fs\.UnixPath/.exec(code)?.[1] ?? []);
  expect(unclaimed.sort().join(' ')).toBe(
    'access copyToNativeBuffer getmntonname lstat opendir readlink realpath stat stat2 statvfs',
  );
});

it('a JDK that lacks only one member of a rule is refused, with the name of that member', async () => {
  const folder = newFolder({ 'rules.txt': 'instead java/lang/Thread yield()V|renamed(J) Vm.yieldNow\n' });
  await expect(rewrite([join(folder, 'rules.txt')])).rejects.toThrow(
    /^it lacks java\.lang\.Thread\.renamed$/,
  );
});
