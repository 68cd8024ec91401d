/** What `--real` does before it needs Java. test/addons/java/rounds/commands.test.ts has the rest. */
import { describe, expect, it } from 'vitest';
import { QUIET, zabsim } from '../../../support/reports/small-scenarios.ts';

describe('a command for real servers', () => {
  it.each([
    ['run quiet.yaml --zookeeper zk', '--zookeeper can only be used with --real'],
    ['replay quiet.yaml --rounds 2', '--rounds can only be used with --real'],
    ['fuzz --rounds 2', '--rounds can only be used with --real'],
    ['history 4643 --zookeeper zk', '--zookeeper can only be used with --real'],
    ['run --real', 'no scenario is given'],
    ['run quiet.yaml --real --rounds 0', 'at least 1'],
    ['run quiet.yaml --real --seeds 1..3', "'--real' cannot be used with option '--seeds"],
    ['worker --baseline zk', '--baseline can only be used with --real'],
    ['fuzz --property a=b', '--property can only be used with --real'],
    ['fuzz --real --property a', 'expected NAME=VALUE'],
    ['fuzz --real --property=-Da=b', 'without -D'],
    ['worker --real --property zabsim.log=x', 'zabsim.log: Zabsim needs its own value'],
    ['view quiet.yaml --real --property zookeeper.admin.enableServer=false', 'leave it out'],
    ['run quiet.yaml --real --property zookeeper.forceSync=no', 'set `forceSync` in the `ensemble`'],
    ['run quiet.yaml --real-time --property zookeeper.tickTime=5', 'set `tickTime` in the `ensemble`'],
    ['fuzz --real --allow-known quiet.yaml', 'put the scenario before it'],
    ['fuzz --real --allow-known first', 'put the scenario before it'],
    ['fuzz --real --allow-known ZOOKEPER-4643', 'did you mean ZOOKEEPER-4643?'],
    ['fuzz --real-time --failures saved', "--failures can't be used with --real-time"],
    ['history --real', '--real needs an issue'],
  ])('rejects %s', async (words, message) => {
    const { status, stdout, stderr } = await zabsim(words);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
  });

  it('refuses each scenario with its file and line, before it looks for ZooKeeper', async () => {
    const text = `${QUIET}timeline:\n  - { at: 1s, crash: leader }\n  - { at: 1s, crash: slave01, afterWrites: 1 }\n`;
    const disk = { 'one.yaml': text, 'two.yaml': `# The same.\n${text}` };
    const { status, stderr, files } = await zabsim('run one.yaml two.yaml --real --zookeeper missing', {
      disk,
    });
    expect(status).toBe(2);
    expect(stderr).toMatch(/^one.yaml:10:5: error: refused with --real. .+\ntwo.yaml:11:5: error: .+\n$/);
    expect([...files.keys()].filter((name) => !name.endsWith('.yaml'))).toEqual([]);
  });
});
