import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { attachedIn, ONE_SERVER, overviewIn } from '../../support/reports/overviews.ts';
import { unluckySeeds, zabsim } from '../../support/reports/small-scenarios.ts';

const PAUSE = `ensemble: { servers: 3, tickTime: 200ms }
clients: { app: { count: 6, session: 4s, does: [{ every: 500ms, from: 1s, set: / }] } }
timeline: [{ at: 2s, pause: leader, for: 4s }]
duration: 9s
`;
/** Each variant misses the first expectation. Only the short session misses the second. */
const SESSIONS = `ensemble: { servers: 1, tickTime: 200ms }
clients: { app: { count: 2, does: [{ every: 500ms, from: 1s, get: / }] } }
timeline: [{ at: 2s, pause: app, for: 2s }]
duration: 7s
expect: [{ znode: /absent }, { session: Expired, client: app, times: 0 }]
vary: { clients.app.session: [1s, 4s] }
`;
const disk = {
  'sessions.yaml': SESSIONS,
  'p.yaml': PAUSE,
  '=1+1.yaml': PAUSE,
  'long.yaml': `${PAUSE.replace(', for: 4s', '').replace('9s', '15s')}expect: [{ outage: { atMost: 7s } }]\n`,
  'limit.yaml': `${PAUSE}expect: [{ outage: { atMost: 3s } }]\nvary: { ensemble.syncLimit: [3, 15] }\n`,
};
const rowsIn = (json = ''): readonly unknown[] =>
  json
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
const run = (words: string) => zabsim(`run ${words} --jobs 1`, { disk });

describe('a comparison of variants', () => {
  it('names the best one first, and leaves out the columns in which nothing differs', async () => {
    const { stdout, status } = await run('p.yaml --vary ensemble.syncLimit=15,3 --seeds 1..12');
    expect([status, stdout.split('\n')[0]]).toEqual([0, '✔ Both variants pass. Best: syncLimit=3.']);
    expect(stdout).toMatch(/^p\.yaml +no writes .*slowest client/m);
  });

  it('stops adding seeds, and names no winner, if the variants have the same runs', async () => {
    const { stdout } = await run('p.yaml --vary description=one,other');
    expect(stdout).toMatch(
      /^✔ Both variants pass\. None is best\.\n16 seeds can't tell these apart: description=one and/,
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

  it('says which variants meet the expectation, and then what speaks for the best one', async () => {
    const { stdout } = await run('long.yaml --vary ensemble.syncLimit=2,10,40 --seeds 1..16');
    expect(stdout.split('\n').slice(0, 3)).toEqual([
      '✘ 1 of 3 variants fails. Best: syncLimit=2.',
      'Only syncLimit=2 and syncLimit=10 meet `the ensemble is without writes for 7s at most`.',
      expect.stringMatching(/^syncLimit=2 does better in "no writes"/),
    ]);
  });

  it('ranks failing variants by the expectations that they meet, and shows these as a grid', async () => {
    const { stdout, files } = await run(
      'sessions.yaml --seeds 1..2 --report html=p.html --report json=r.json',
    );
    expect(stdout).toMatch(
      /^✘ 2 of 2 variants fail\. Least bad: clients\.app\.session=4s\.\nOnly \S+=4s meets `app-1 never/,
    );
    expect(stdout).toMatch(
      /=4s +✘ 2 of 2 +✔ +2 of 2\n.*=1s +✘ 2 of 2 +✘ 2 of 2 +2 of 2\n\[1\] .*\/absent.*\n\[2\] app-1/,
    );
    const page = files.get('p.html');
    const [best] = overviewIn(page).groups[0]?.rows ?? [];
    expect(best?.cells).toEqual(['✘ 2 of 2', '✔', '2 of 2']);
    expect(attachedIn(page)[best?.run ?? -1]?.scenario).toBe('sessions.yaml, clients.app.session=4s');
    expect(rowsIn(files.get('r.json'))).toMatchObject([
      ...Array<object>(2).fill({ rank: 2, expectations: [{ outcome: 'failed' }, { outcome: 'failed' }] }),
      ...Array<object>(2).fill({ rank: 1, expectations: [{ outcome: 'failed' }, { outcome: 'held' }] }),
    ]);
  });

  it('ranks a variant whose fault never fired below one that fails, and leaves out its figures', async () => {
    const words =
      'limit.yaml --vary ensemble.syncLimit=15 --vary timeline.0.pause=observers,leader --seeds 1..2';
    const { stdout, files } = await run(`${words} --report json=r.json`);
    expect(stdout).toMatch(/^✘ 1 of 2 variants fails, and 1 isn't fully tested\. Least bad: .*=leader\./);
    expect(stdout).toMatch(/=observers, a fault never fired\.[^]*=observers +\? not tested +\? not tested /);
    expect(stdout).toMatch(/^The same for all whose faults fired: lost writes 0, no writes [1-9]/m);
    expect(rowsIn(files.get('r.json'))[0]).toMatchObject({
      passed: false,
      faultsFired: false,
      notTested: expect.arrayContaining([expect.stringContaining('pause: observers')]) as unknown,
    });
  });

  it('names the known defect that has broken a promise, unless --no-causes is given', async () => {
    const [seed] = unluckySeeds(9);
    const words = `unlucky.yaml --vary release=ZOOKEEPER-1667,repaired --seeds ${seed}..${seed}`;
    const blame = /watches\s+was\s+broken\s+by\s+ZOOKEEPER-1667/;
    expect((await run(words)).stdout).toMatch(blame);
    expect((await run(`${words} --no-causes`)).stdout).not.toMatch(blame);
  });

  it('makes single runs with the seed of ZABSIM_SEED', async () => {
    const { stdout } = await zabsim('run sessions.yaml --json --no-causes', {
      disk,
      env: { ZABSIM_SEED: '77' },
    });
    expect(rowsIn(stdout)).toMatchObject([{ seed: '77' }, { seed: '77' }]);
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
    expect(stdout).toMatch(/duration=2500ms .*=2 +≥ 0\.5 s .*\n.*duration=7s .*=2 +no end /);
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
    const [fast, slow] = overviewIn(page).groups[1]?.strips?.[0]?.strips ?? [];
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
    const words = 'downtime zoo.cfg --sessions 2s --seeds 1..4 --jobs 1 --vary ensemble.forceSync=true,false';
    const { stdout, status } = await zabsim(words, { disk: ONE_SERVER });
    expect([status, stdout.split('\n')[0]]).toEqual([
      1,
      '✘ 1 of 2 variants fails. Only forceSync=true passes.',
    ]);
    expect(stdout).toMatch(/^power failure for 30 s +lost writes/m);
  });

  it('starts its answer with the loss of a site, if that leaves no quorum', async () => {
    const servers = [1, 2].map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join('');
    const { stdout } = await zabsim('downtime zoo.cfg --site zk1 --seeds 1..1 --sessions 200s', {
      disk: { 'zoo.cfg': ONE_SERVER['zoo.cfg'].replace('=200', '=10000') + servers },
    });
    expect(stdout).toMatch(/\n\nzoo\.cfg: losing the site of zk1 stops the service until that site is back/);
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
    const { headline, answer, groups } = overviewIn(files.get('p.html'));
    expect(headline).toContain('Acknowledged writes are lost: power failure');
    expect(answer[0]).toMatch(/^zoo\.cfg:6: .*forceSync=no/);
    expect(groups[0]?.rows[0]?.name).toBe('power failure for 30 s');
    expect(groups[0]?.rows[0]?.spread?.median).toBeGreaterThan(30_000);
  });
});

describe('a comparison whose variants leave something untested', () => {
  const ZOO_CFG = 'tickTime=500\ndataDir=/d\nclientPort=2181\nleaderServes=no\nsnapcount=5\n';
  const disk = {
    'zoo.cfg': ZOO_CFG,
    's.yaml': `ensemble: { config: zoo.cfg }
clients: { app: { does: [{ every: 500ms, from: 1s, set: / }] } }
timeline: [{ at: 2s, crash: observers }]
duration: 4s
expect: [{ outage: { atMost: 2s } }]
`,
  };
  const compared = async () => {
    const words = 'run s.yaml --vary clients.app.session=4s,5s --seeds 1..1 --jobs 1 --strict --json';
    const { stdout, folder } = await zabsim(words.split(' '), { disk });
    return {
      folder,
      ...(JSON.parse(stdout.split('\n')[0] ?? '') as { replay: string; notTested: string[] }),
    };
  };

  it('lists an expectation as not tested if the fault never fired', async () => {
    expect((await compared()).notTested.join()).toContain('without writes');
  });

  it('prints a token that reproduces the failure of a strict run', async () => {
    const { folder, replay } = await compared();
    expect((await zabsim(replay.split(' ').slice(2), { folder })).status).toBe(1);
  });
});

it.each([
  ['release=3.4.13,3.9.7', '--release 3.8.4'],
  ['ensemble.release=3.4.13,3.9.7', '--release 3.8.4'],
  ['ensemble={servers:[a],release:3.4.13},{servers:[a]}', '--release 3.8.4'],
  ['data.size=1GB,2GB', '--data 5GB'],
  ['data={size:1GB},{size:2GB}', '--data 5GB'],
  ['data.znodes=10,20', '--data 5GB --znodes 30'],
])('`downtime --vary %s` is refused with %s, and the error names both', async (vary, flags) => {
  const words = [...`downtime zoo.cfg ${flags} --seeds 1..1 --jobs 1 --sessions 2s`.split(' '), '--vary'];
  const { status, stderr } = await zabsim([...words, vary.replaceAll(':', ': ')], { disk: ONE_SERVER });
  expect([status, stderr]).toEqual([2, expect.stringContaining('this would cancel')]);
  expect(stderr).toContain(`--vary ${vary.replace(/=.*/, '')}=`);
  expect(stderr).toContain(flags.split(' ').slice(-2).join(' '));
});
