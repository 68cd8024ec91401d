import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { FuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { commandInFolder, type InFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { runUsersJavac } from '../rounds/java-25.ts';
import { CURATOR, SIM_SOURCE } from './class-paths.ts';

/** The program waits, takes a lock, waits again, and enters the section. Its arguments are the two waits. */
const SOURCE = `import org.apache.zookeeper.*;
import zabsim.Sim;
public class Turn {
  public static void main(String[] args) throws Exception {
    ZooKeeper zk = new ZooKeeper(Sim.connectString(), 4000, event -> {});
    Thread.sleep(Long.parseLong(args[0]));
    while (true) {
      try {
        zk.create("/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        break;
      } catch (KeeperException taken) {
        Thread.sleep(500);
      }
    }
    Thread.sleep(Long.parseLong(args[1]));
    Sim.enter("section");
    Thread.sleep(1000);
    Sim.leave("section");
    zk.delete("/lock", -1, (code, path, context) -> {}, null);
    Thread.sleep(60000);
  }
}`;
const classes = newFolder({ 'Turn.java': SOURCE });
runUsersJavac('-cp', CURATOR['5.4.0'], '-d', classes, join(classes, 'Turn.java'), SIM_SOURCE);

const withDelay = (ms: number): InFolder => ({
  disk: {
    'mine.yaml': `ensemble: { servers: 3, tickTime: 500ms }
clients: { ann: { java: Turn, args: ['3000', '0'] }, ben: { java: Turn, args: ['3300', '${ms}'] } }
duration: 30s`,
  },
});

const FUZZ = `fuzz mine.yaml --seed 1 --runs 4 --jobs 1 --json --class-path ${classes}:${CURATOR['5.4.0']}`;

async function zabsim(words: string, where: InFolder) {
  const ended = await commandInFolder(words.split(' '), where);
  const { tested } = JSON.parse(ended.stdout) as FuzzJson;
  return { ...ended, part: tested?.parts.find(({ name }) => name === 'mutual-exclusion') };
}

describe('mutual exclusion in a campaign', () => {
  it('holds if the clients meet in a control run', async () => {
    const { status, part } = await zabsim(FUZZ, withDelay(0));
    expect(part).toMatchObject({ outcome: 'held', controls: { runs: 1 } });
    expect([status, part?.witness]).toEqual([0, expect.stringContaining('control run')]);
  });

  it('is not tested if they miss each other without a lock too, also in resumed and merged shards', async () => {
    const first = await zabsim(`${FUZZ} --shard 1/2`, withDelay(2000));
    const a = await zabsim(`${FUZZ} --shard 1/2 --resume`, first);
    const b = await zabsim(`${FUZZ} --shard 2/2`, withDelay(2000));
    const merged = await zabsim('merge a b --json', { disk: { a: a.stdout, b: b.stdout } });
    for (const { part } of [first, a, merged]) expect(part?.why).toContain('control run');
    // Another shard may test what one has not, so only the merge decides.
    expect([first.status, a.status, merged.status]).toEqual([0, 0, 1]);
  });
});

it.each(['--seed 1 --real', '--seeds 1..2 --jobs 2'])(
  'a run with %s makes controls for a holder that keeps its rival out',
  async (options) => {
    const scenario = `ensemble: { servers: 3, tickTime: 500ms }
clients: { worker: { count: 2, java: Turn, args: ['3000', '1000'] } }
duration: 5s`;
    const words = `run mine.yaml ${options} --json --class-path ${classes}:${CURATOR['5.4.0']}`;
    const { status, stdout } = await commandInFolder(words.split(' '), { disk: { 'mine.yaml': scenario } });
    expect([status, stdout]).toEqual([0, expect.stringContaining('another was kept out; it failed')]);
  },
);
