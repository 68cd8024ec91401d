import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { useCClient } from './clients/c-client.ts';
import { useNodeZooKeeperClient, useZooKeeper } from './clients/npm-clients.ts';
import { useZkCli } from './clients/zk-cli.ts';
import { Served } from './served.ts';
import { temporaryFolder } from './temporary.ts';

const CLIENTS = {
  'zkCli.sh': useZkCli,
  cli_mt: useCClient,
  'node-zookeeper-client': useNodeZooKeeperClient,
  zookeeper: useZooKeeper,
} as const;

/**
 * Each client creates, reads, sets, watches, holds an ephemeral, runs a multi, and comes back after its server has
 * crashed.
 */
export async function runClients(print: (text: string) => void): Promise<boolean> {
  const modules = temporaryFolder();
  installNpmClients(modules);
  let doAllWork = true;
  for (const [name, use] of Object.entries(CLIENTS)) {
    const served = await Served.start();
    try {
      await use(served, modules);
      print(`${name}: works`);
    } catch (error) {
      doAllWork = false;
      print(`${name}: ${String(error)}`);
    }
    await served.stop();
  }
  return doAllWork;
}

/** Its native part has to be built, which newer versions of npm only do for packages that are named. */
function installNpmClients(folder: string): void {
  const dependencies = { 'node-zookeeper-client': '1.2.1', zookeeper: '7.3.0' };
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({ dependencies, allowScripts: { zookeeper: true } }),
  );
  const { status } = spawnSync('npm', ['install', '--no-audit', '--no-fund'], {
    cwd: folder,
    stdio: 'inherit',
  });
  if (status !== 0) throw new Error('npm could not install node-zookeeper-client and zookeeper');
}
