import { describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { commandInFolder, type EndedInFolder } from '../../../support/reports/real-command-line.ts';
import { repeatIn } from '../../../support/reports/tokens.ts';

type Disk = Readonly<Record<string, string>>;
const zabsim = (words: string | readonly string[], disk: Disk): Promise<EndedInFolder> =>
  commandInFolder(typeof words === 'string' ? words.split(' ') : words, { disk });

describe('the answer of `replay` after a repair of a Compose file', () => {
  const composeWith = (syncLimits: readonly number[]): string =>
    `services:\n${syncLimits
      .map(
        (limit, index) => `  zk${index + 1}:
    image: zookeeper
    environment:
      ZOO_MY_ID: ${index + 1}
      ZOO_SYNC_LIMIT: ${limit}
      ZOO_TICK_TIME: 500
      ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181\n`,
      )
      .join('')}`;
  const diskWith = (syncLimits: readonly number[]): Disk => ({
    'compose.yaml': composeWith(syncLimits),
    'cut.yaml': `generated: true
ensemble: { servers: 3, tickTime: 500ms }
timeline: [{ at: 3s, isolate: leader, for: 20s }]
duration: 25s
expect: [{ outage: { atMost: 9s } }]\n`,
  });

  it('has the faults at their recorded length, although a lower timeout stretches a scenario less', async () => {
    const failed = await zabsim('run cut.yaml --config compose.yaml --seed 1', diskWith([30, 30, 30]));
    const faultsIn = async (words: readonly string[], syncLimit: number) => {
      const { stdout } = await zabsim([...words, '--json'], diskWith([syncLimit, syncLimit, syncLimit]));
      return /"text":"isolate[^"]*"/.exec(stdout)?.[0];
    };
    const { words } = repeatIn(failed.stdout);
    expect(await faultsIn(words, 20)).toBe(defined(await faultsIn(words, 30), 'the fault'));
    expect(await faultsIn(words, 20)).not.toBe(
      await faultsIn('run cut.yaml --config compose.yaml'.split(' '), 20),
    );
  });

  it('is not that the failure is fixed if the fault has become shorter too', async () => {
    const failed = await zabsim('run cut.yaml --config compose.yaml --seed 1', diskWith([30, 30, 30]));
    const repaired = diskWith([2, 2, 2]);
    const disk = { ...repaired, 'cut.yaml': repaired['cut.yaml']?.replace('for: 20s', 'for: 1s') ?? '' };
    expect((await zabsim(repeatIn(failed.stdout).words, disk)).status).toBe(3);
  });

  it.each([
    ['all servers', [2, 2, 2], 0, /^fixed: [^]* with a changed compose\.yaml$/m],
    [
      'only the first server',
      [2, 30, 30],
      3,
      /^not shown to be fixed\. Your servers have different settings/m,
    ],
  ])('tells if it has reached %s', async (_, syncLimits, expected, says) => {
    const failed = await zabsim('run cut.yaml --config compose.yaml --seed 1', diskWith([30, 30, 30]));
    const { status, stdout } = await zabsim(repeatIn(failed.stdout).words, diskWith(syncLimits));
    expect([status, stdout]).toEqual([expected, expect.stringMatching(says)]);
  });
});
