import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';

/** With a syncLimit of 16 ticks, a leader that falls silent stops writes for longer than the limit. */
const scenario = (syncLimit: number, more = ''): string => `${more}
ensemble: { servers: 3, tickTime: 500ms, syncLimit: ${syncLimit} }
clients:
  ann: { session: 4s, does: [{ every: 500ms, from: 2s, create: '/ann-{n}' }] }
duration: 20s
expect: [{ outage: { atMost: 7s } }]
`;

function nightsIn(folder: string) {
  return async (words: string, text?: string) => {
    const disk = text === undefined ? {} : { 'a.yaml': text };
    const { status, stdout, files } = await commandInFolder(`fuzz ${words} --jobs 1`.split(' '), {
      folder,
      disk,
    });
    return { status, text: stdout.replaceAll(/\s+/g, ' '), paths: [...files.keys()] };
  };
}

describe('the nights of one folder', () => {
  it('remember a failure through an edit, a repair and the same bug again', async () => {
    const night = nightsIn(newFolder());
    const first = await night('a.yaml --seed 1 --runs 60 --bail', scenario(16));
    expect([first.status, first.text]).toEqual([1, expect.stringContaining('1 failure')]);

    const edited = await night('./a.yaml --seed 2 --runs 1', scenario(16, 'description: mine'));
    expect([edited.status, edited.text]).toEqual([1, expect.stringContaining('1 earlier failure not fixed')]);

    const repaired = await night('a.yaml --seed 3 --runs 2', scenario(2));
    expect([repaired.status, repaired.text]).toEqual([0, expect.stringContaining('no longer breaks')]);
    const next = await night('a.yaml --seed 4 --runs 3');
    expect(next.text).toContain('1 fixed failure did not come back');
    expect(next.text).toContain('All 2 campaigns of this build together: 5 runs');

    const again = await night('a.yaml --seed 5 --runs 50 --bail', scenario(17));
    expect([again.status, again.text]).toEqual([1, expect.stringContaining('1 earlier failure not fixed')]);
    expect(again.text).toContain('back after its fix');
    expect(again.text).toContain('0 runs of 50');
    expect(again.paths.filter((path) => path.includes('/fixed/'))).toEqual([]);
  });

  it('name a failure that no longer applies, and leave out those of another scenario', async () => {
    const night = nightsIn(newFolder({ 'b.yaml': scenario(3) }));
    await night('a.yaml --seed 1 --runs 60 --bail', scenario(16));

    expect((await night('b.yaml --seed 1 --runs 1')).text).not.toContain('.zabsim/failures');
    const edited = await night('a.yaml --seed 1 --runs 1', scenario(16).replace(/expect.*/, ''));
    expect(edited.text).toContain('it no longer applies: the scenario expects nothing');
  });

  it('follow a shorter, renamed or moved scenario from any folder, and report an orphan', async () => {
    const root = newFolder();
    const night = nightsIn(root);
    await night('a.yaml --seed 1 --runs 60 --bail', scenario(16));
    const NOT_FIXED = '1 earlier failure not fixed';
    const shorter = await night('a.yaml --seed 1 --runs 1 --calm 1s', scenario(16).replace('20s', '19.9s'));
    expect(shorter.text).toContain(NOT_FIXED);

    rmSync(join(root, 'a.yaml'));
    mkdirSync(join(root, 'below'));
    writeFileSync(join(root, 'below/b.yaml'), scenario(16));
    expect((await nightsIn(join(root, 'below'))('b.yaml --seed 1 --runs 1')).text).toContain(NOT_FIXED);

    writeFileSync(join(root, 'below/b.yaml'), scenario(17));
    const { text } = await night('below/b.yaml --seed 1 --runs 1');
    const [, from = '', to = ''] = /is an orphan: its scenario a.yaml .* mv (\S+) (\S+)/.exec(text) ?? [];
    renameSync(join(root, from), join(root, to));
    expect((await night('below/b.yaml --seed 1 --runs 1')).text).toContain(NOT_FIXED);
  });

  it('fail over a damaged failure file after an edit of its scenario, and name one that is empty', async () => {
    const root = newFolder();
    const night = nightsIn(root);
    const { paths } = await night('a.yaml --seed 1 --runs 60 --bail', scenario(16));
    const file = paths.find((path) => path.includes('failures')) ?? '';
    writeFileSync(join(root, file), `<<<<<<< HEAD\n${readFileSync(join(root, file), 'utf8')}`);
    const edited = await night('a.yaml --seed 1 --runs 1', scenario(2));
    expect([edited.status, edited.text]).toEqual([1, expect.stringContaining(`${file} is damaged`)]);
    writeFileSync(join(root, file), '');
    expect((await night('a.yaml --seed 1 --runs 1')).text).toContain(`${file} could not be run again`);
  });

  it('count the runs of a seed only once', async () => {
    const night = nightsIn(newFolder());
    await night('--profile quick --seed 1 --runs 2');
    await night('--profile quick --seed 1 --runs 3');
    expect((await night('--profile quick --seed 2 --runs 4')).text).toContain(
      'All 2 campaigns of this build together: 7 runs',
    );
  });
});

describe('--allow-known on a simulated release', () => {
  const RUNS = '--profile elections --seed 1 --runs 6 --shrink-time 1ms --release';

  it.each(['', ' ZOOKEEPER-335'])(
    'makes a red night green, and counts the runs by defect (%s)',
    async (ids) => {
      const night = nightsIn(newFolder());
      expect((await night(`${RUNS} ZOOKEEPER-335`)).status).toBe(1);

      const { status, text } = await night(`${RUNS} ZOOKEEPER-335 --allow-known${ids}`);
      expect([status, text]).toEqual([0, expect.stringMatching(/Allowed: ZOOKEEPER-335 in \d runs/)]);
    },
  );

  it('names the defect that the report blames, and none that only shifts the timing', async () => {
    const night = nightsIn(newFolder());
    const words = '--seed 79 --runs 4 --shrink-time 1ms --release 3.4.13';
    const [, blamed] = /was broken by (\S+)/.exec((await night(words)).text) ?? [];
    const { text } = await night(`${words} --allow-known`);
    expect(text).toContain(`Allowed: ${blamed} in 1 run. `);
    expect(text).toMatch(new RegExp(`Allowed: \\S+\\.yaml still fails, by ${blamed}`));
  });

  it('still fails for a defect that is not allowed', async () => {
    const words = `${RUNS} ZOOKEEPER-335,ZOOKEEPER-4685 --allow-known ZOOKEEPER-4685`;
    expect((await nightsIn(newFolder())(words)).status).toBe(1);
  });

  it('does not excuse a weakness of the scenario', async () => {
    const words = 'a.yaml --seed 1 --runs 60 --bail --allow-known';
    expect((await nightsIn(newFolder())(words, scenario(16))).status).toBe(1);
  });
});
