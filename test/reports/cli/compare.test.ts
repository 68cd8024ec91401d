import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { attachedIn, ONE_SERVER, overviewIn } from '../../support/reports/overviews.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

const PAUSE = `ensemble: { servers: 3, tickTime: 200ms }
clients: { app: { count: 6, session: 4s, does: [{ every: 500ms, from: 1s, set: / }] } }
timeline: [{ at: 2s, pause: leader, for: 4s }]
duration: 9s
`;
const disk = {
  'p.yaml': PAUSE,
  '=1+1.yaml': PAUSE,
  'long.yaml': `${PAUSE.replace(', for: 4s', '').replace('9s', '15s')}expect: [{ outage: { atMost: 7s } }]\n`,
  'limit.yaml': `${PAUSE}expect: [{ outage: { atMost: 3s } }]\nvary: { ensemble.syncLimit: [3, 15] }\n`,
};
const run = (words: string) => zabsim(`run ${words} --jobs 1`, { disk });

describe('a comparison of variants', () => {
  it('names the best one first, and leaves out the columns in which nothing differs', async () => {
    const { stdout, status } = await run('p.yaml --vary ensemble.syncLimit=15,3 --seeds 1..12');
    expect([status, stdout.split('\n')[0]]).toEqual([0, '✔ All 2 variants pass. Best: syncLimit=3.']);
    expect(stdout).toMatch(/^p\.yaml +no writes .*slowest client/m);
  });

  it('stops adding seeds, and names no winner, if the variants have the same runs', async () => {
    const { stdout } = await run('p.yaml --vary description=one,other');
    expect(stdout).toMatch(
      /^✔ All 2 variants pass\. None is best\.\n16 seeds cannot tell these apart: description=one and/,
    );
  });

  it('fails if one variant fails, and its `replay` line repeats that run', async () => {
    const { stdout, status, folder, files } = await run('limit.yaml --seeds 1..2 --junit j.xml');
    expect([status, stdout.split('\n')[0]]).toEqual([1, '✘ 1 of 2 variants fails. Only syncLimit=3 passes.']);
    expect(files.get('j.xml')?.match(/failures="\d"/g)).toEqual(['failures="0"', 'failures="1"']);
    const [, command = ''] = /npx zabsim (replay \S+=15:\S+)/.exec(stdout) ?? [];
    expect((await zabsim(command, { folder })).stdout).toContain('the same failure, reproduced bit for bit');
  });

  it('fails if no run of a variant has tested what the scenario asks for', async () => {
    const { stdout, status } = await run(
      'p.yaml --vary timeline.0.pause=leader,observers --vary ensemble.observers=1 --vary timeline.0.at=0s --seeds 1..2',
    );
    expect([status, stdout]).toEqual([1, expect.stringContaining('Not shown')]);
  });

  it('says why the best one beats a rival that passes, and not one that fails', async () => {
    const { stdout } = await run('long.yaml --vary ensemble.syncLimit=2,10,40 --seeds 1..16');
    expect(stdout.split('\n').slice(0, 3)).toEqual([
      '✘ 1 of 3 variants fails. Best: syncLimit=2.',
      expect.stringMatching(/^syncLimit=2 beats syncLimit=10 in /),
      '',
    ]);
  });

  it('has no latency for a variant whose service does not return', async () => {
    const { stdout } = await run(
      'p.yaml --vary timeline.0.for=null --vary ensemble.servers=2,3 --seeds 1..2',
    );
    expect(stdout).toMatch(/servers=2 +no end .* unknown +unknown/);
  });

  it('does not take a short wait at the end of the scenario for one without an end', async () => {
    const { stdout } = await run(
      'p.yaml --vary duration=2500ms,7s --vary timeline.0.for=null --vary ensemble.servers=2 --seeds 1..2',
    );
    expect(stdout).toMatch(/duration=2500ms .*=2 +0\.5 s .*\n.*duration=7s .*=2 +no end /);
  });

  it('has the same rows with workers', async () => {
    const words = 'run limit.yaml --seeds 1..3 --json --jobs';
    const [alone, together] = [await zabsim(`${words} 1`, { disk }), await zabsim(`${words} 2`, { disk })];
    expect(alone.stdout.trim().split('\n')).toHaveLength(6);
    expect(together.stdout).toBe(alone.stdout);
  });

  it('keeps a name that looks like a formula text in CSV', async () => {
    const { files } = await run('=1+1.yaml --vary ensemble.syncLimit=3,4 --seeds 1..2 --report csv=c.csv');
    const rows = parse<Record<string, string>>(files.get('c.csv') ?? '', { columns: true });
    expect(rows.map((row) => [row.scenario, row['vary ensemble.syncLimit'], row.seed].join())).toEqual(
      ['3,1', '3,2', '4,1', '4,2'].map((rest) => `'=1+1.yaml,${rest}`),
    );
  });

  it('plots a point for each run, and the expected limit between the two variants', async () => {
    const page = (await run('limit.yaml --seeds 1..3 --report html=p.html')).files.get('p.html');
    const [fast, slow] = overviewIn(page).groups[0]?.strips?.[0]?.strips ?? [];
    expect(slow?.points.map((point) => attachedIn(page)[point.run ?? -1]?.seed)).toEqual(['1', '2', '3']);
    const places = [fast?.median, fast?.limit?.place, slow?.median].map(Number);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
  });

  it('is no table for other variants in each scenario, but still runs them all', async () => {
    const { stdout, status } = await run('p.yaml limit.yaml --seeds 1..2');
    expect([status, stdout]).toEqual([1, expect.stringContaining('3 scenarios: 1 failed')]);
  });

  it.each([
    ['p.yaml --vary release=3.8.4,3.9.7 --release 3.5.9', 'would cancel --vary release=3.8.4'],
    [
      'p.yaml --vary ensemble.servers=3,5 --vary firstLeader=zk1,zk5',
      'servers=3@firstLeader=zk5: error: this is the first',
    ],
    ['p.yaml --vary syncLimit', "this isn't a key with values"],
    ['p.yaml --report csv=c.csv', 'is for a comparison'],
  ])('refuses %s', async (words, message) => {
    const { status, stderr } = await run(words);
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });

  it('is checked by `check`', async () => {
    const wrong = { 'p.yaml': `${PAUSE}vary: { ensemble.syncLimit: [3, -1] }\n` };
    expect((await zabsim('check p.yaml', { disk: wrong })).stderr).toMatch(/^p\.yaml:5:33: error/);
  });
});

describe('`zabsim downtime`', () => {
  it('compares variants in each failure, and fails the one that loses writes', async () => {
    const words = 'downtime zoo.cfg --sessions 2s --seeds 1..4 --vary ensemble.forceSync=true,false';
    const { stdout, status } = await zabsim(words, { disk: ONE_SERVER });
    expect([status, stdout.split('\n')[0]]).toEqual([
      1,
      '✘ 1 of 2 variants fails. Only forceSync=true passes.',
    ]);
    expect(stdout).toMatch(/^power failure +lost writes/m);
  });

  it('saves short scenarios without a mistake, which have one entry for equal clients', async () => {
    const { files, folder } = await zabsim('downtime zoo.cfg --sessions 2s --seeds 1..1 --save out', {
      disk: ONE_SERVER,
    });
    const text = files.get('out/1-leader-killed.yaml') ?? '';
    expect(text).toContain('count: 12');
    expect(text).not.toMatch(/generated|\d{8}/);
    expect((await zabsim('check out', { folder })).status).toBe(0);
  });

  it('names lost writes in its headline, and plots the whole outage of the worst row first', async () => {
    const lossy = { 'zoo.cfg': `${ONE_SERVER['zoo.cfg']}forceSync=no\n` };
    const { files } = await zabsim('downtime zoo.cfg --sessions 2s --seeds 1..3 --report html=p.html', {
      disk: lossy,
    });
    const { headline, groups } = overviewIn(files.get('p.html'));
    expect(headline).toContain('Acknowledged writes are lost: power failure');
    expect(groups[0]?.rows[0]?.name).toBe('power failure for 30 s');
    expect(groups[0]?.rows[0]?.spread?.median).toBeGreaterThan(30_000);
  });
});
