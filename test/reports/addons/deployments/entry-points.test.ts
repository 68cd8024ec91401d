/** Each entry point hands the reader of deployments to the loader. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { planAt } from '../../../../reports/api/index.ts';
import { compose } from '../../../scenarios/addons/deployments/read/files.ts';
import { ONE_SERVER } from '../../../support/reports/overviews.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';

const DISK = {
  'zk.yaml': compose({ ZOO_TICK_TIME: 700 }),
  'story.yaml': 'ensemble: { config: zk.yaml }\nduration: 2s\n',
};

const zabsim = (line: string, disk: Readonly<Record<string, string>>) =>
  commandInFolder(line.split(' '), { disk });

describe('a Compose file is read', () => {
  it('by the library', () => {
    const folder = newFolder(DISK);
    expect(planAt(join(folder, 'story.yaml')).ensemble.tickTime).toBe(700);
    expect(planAt('first', join(folder, 'zk.yaml')).ensemble.tickTime).toBe(700);
  });

  it('by the other processes of `doctor`', async () => {
    const { status, stdout } = await zabsim('doctor story.yaml --seed 1 --runs 2', DISK);
    expect([status, stdout]).toEqual([0, expect.stringContaining('The same in other processes')]);
  });

  it('by a campaign that looks for earlier failures', async () => {
    const disk = { 'old/zk.yaml': compose() };
    const { stdout } = await zabsim(
      'fuzz --profile quick --runs 1 --jobs 1 --seed 1 --failures old --json',
      disk,
    );
    expect(stdout).toContain('this is a Compose file');
  });
});

it.each([
  ['--report html=p.html', '--report cannot be used with --to; to see the worst run'],
  ['--real --report html=p.html', '--report cannot be used with --to; to see the worst run'],
  ['--zookeeper zk', '--zookeeper can only be used with --real'],
  ['--property a=b', '--property can only be used with --real'],
  ['--rounds 2', '--rounds can only be used with --real'],
])('`downtime --to` refuses %s before any run', async (words, message) => {
  expect(await zabsim(`downtime zoo.cfg --to zoo.cfg ${words}`, ONE_SERVER)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(message) as string,
  });
});
