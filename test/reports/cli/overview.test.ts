import { maxBy } from 'es-toolkit/array';
import { describe, expect, it } from 'vitest';
import { indexOfWorst, type Sample } from '../../../scenarios/downtime/measure.ts';
import { clientsWithLostSession, type RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import {
  attachedIn,
  dataIn,
  DOWNTIME,
  FINDS_ONE,
  ONE_SERVER,
  overviewIn,
} from '../../support/reports/overviews.ts';
import { planOfText, QUIET, UNLUCKY, zabsim } from '../../support/reports/small-scenarios.ts';

describe('the page of `zabsim run`', () => {
  it('is no overview for one run', async () => {
    const { files } = await zabsim('run quiet.yaml --seed 1 --report html=p.html');
    expect(dataIn(files.get('p.html'), 'overview').trim()).toBe('null');
  });

  it('has the remedy of a missed expectation, as the terminal has it, and names the worst run', async () => {
    const paused = `ensemble: { servers: 3, tickTime: 2s, initLimit: 10, syncLimit: 5 }
clients: { app: { session: 6s, does: [{ every: 200ms, from: 2s, create: /job-, sequential: true }] } }
timeline: [{ at: 5s, pause: leader, for: 15s }]
duration: 30s
expect: [{ outage: { atMost: 5s } }]
`;
    const { stdout, files } = await zabsim('run p.yaml --seeds 1..2 --report html=p.html', {
      disk: { 'p.yaml': paused },
    });
    const [remedy] = overviewIn(files.get('p.html')).groups[0]?.rows[0]?.next ?? [];
    expect(remedy).toMatch(/^With this edit, .*: --vary ensemble\.syncLimit=2$/);
    expect(stdout.replace(/\s+/g, ' ')).toContain(remedy);
    expect(overviewIn(files.get('p.html')).groups.at(-1)?.rows).toMatchObject([
      { name: expect.stringMatching(/^seed [12]$/) as string, text: 'The run with the longest outage.' },
    ]);
  });

  it('plots an outage that never ended beyond the axis, and opens the seed that it calls the worst', async () => {
    const disk = { 'down.yaml': `${QUIET.replace('2s', '7s')}timeline: [{ at: 2s, crash: majority }]\n` };
    const { files } = await zabsim('run down.yaml --seeds 1..3 --no-causes --report html=p.html', { disk });
    const { plots, groups } = overviewIn(files.get('p.html'));
    expect(plots[0]?.text).toBe('Over 3 seeds: no end in 3 of 3 runs (seed 1).');
    expect(plots[0]?.bars.filter(({ value }) => value > 0)).toEqual([{ label: 'no end', value: 3 }]);
    expect(groups.at(-1)?.rows[0]?.name).toBe('seed 1');
  });

  it('opens the run with the longest outage from the row of a scenario that passes', async () => {
    const disk = { 'a.yaml': `${QUIET.replace('2s', '7s')}timeline: [{ at: 2s, crash: leader }]\n` };
    const words = 'run a.yaml quiet.yaml --seeds 2..5 --no-causes --json --report html=p.html';
    const { files, stdout } = await zabsim(words, { disk });
    const runs = stdout.split('\n', 4).map((line) => JSON.parse(line) as RunResult);
    const worst = maxBy(runs, ({ outages }) => outages.find(({ ensemble }) => ensemble)?.ms ?? 0);
    expect(worst?.seed).not.toBe('2');
    const row = overviewIn(files.get('p.html'))
      .groups.flatMap(({ rows }) => rows)
      .find(({ name }) => name === 'a.yaml');
    expect(attachedIn(files.get('p.html'))[row?.run ?? -1]?.seed).toBe(worst?.seed);
  });

  it('is not green if the command was stopped before its last seed', async () => {
    const words = 'run quiet.yaml --seeds 1..3 --report html=p.html';
    const { files } = await zabsim(words, { interrupt: AbortSignal.abort() });
    expect(overviewIn(files.get('p.html')).tone).toBe('warning');
  });

  it('names the release of each scenario, as the summary for GitHub does', async () => {
    const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 's.md' };
    const { files } = await zabsim('run quiet.yaml unlucky.yaml --seed 1 --report html=p.html', { env });
    const [release] = overviewIn(files.get('p.html')).facts[0]?.texts ?? [];
    expect(release).toMatch(/with its known defects and the repaired model with ZOOKEEPER-1667$/);
    expect(files.get('s.md')).toContain(`Tested on ${release}.`);
  });
});

it("many seeds with --config keep the expectations of a user's scenario", async () => {
  const disk = {
    'mine.yaml': `${QUIET}expect: [{ leader: any, times: 9 }]\n`,
    'zoo.cfg': 'tickTime=500\ndataDir=/data\nclientPort=2181\n',
  };
  const { files } = await zabsim('run mine.yaml --config zoo.cfg --seeds 1..2 --report html=p.html', {
    disk,
  });
  expect(overviewIn(files.get('p.html')).headline).toMatch(/^✘ .*missed `a leader is established 9 times`/);
});

describe('a campaign', () => {
  it.each([
    [QUIET, /^ZooKeeper [\d.]+ with its known defects$/],
    [UNLUCKY, /^the repaired model with ZOOKEEPER-1667$/],
  ])('around a scenario names the release of that scenario (%#)', async (text, release) => {
    const disk = { 'mine.yaml': text.replace(/duration: .*/, 'duration: 60s') };
    const words =
      'fuzz mine.yaml --runs 1 --seed 1 --jobs 1 --run-timeout 20m --shrink-time 100ms --report html=p.html';
    const { files } = await zabsim(words, { disk });
    expect(overviewIn(files.get('p.html')).facts[0]?.texts[0]).toMatch(release);
  });

  it('whose shards ran one after another in one folder has a new failure, and no earlier one', async () => {
    const first = await zabsim(`${FINDS_ONE} --shard 1/2 --json`);
    const second = await zabsim(`${FINDS_ONE} --shard 2/2 --json --journal 2.jsonl`, {
      folder: first.folder,
    });
    expect(second.stdout).toContain('"state":"failing"');
    const disk = { a: first.stdout, b: second.stdout };
    expect((await zabsim('merge a b', { disk })).stdout).toContain('\n✘ 1 failure: legal-packets');
  });
});

describe('zabsim downtime --report', () => {
  it('gives each row a run and a command', async () => {
    const page = (await zabsim(`${DOWNTIME} --report html=p.html`, { disk: ONE_SERVER })).files.get('p.html');
    const rows = overviewIn(page).groups[0]?.rows ?? [];
    expect(rows.length).toBeGreaterThan(2);
    for (const { name, run = NaN, repeat } of rows) {
      expect(attachedIn(page)[run]?.text).toContain(name.replace(/'.*/, ''));
      expect(repeat?.command).toMatch(/^npx zabsim replay [123]:z/);
    }
  });

  it('counts the same sessions in a row as the run that the row opens', async () => {
    const { files, stdout } = await zabsim(
      'downtime zoo.cfg --seeds 1..1 --sessions 2s --report html=p.html',
      { disk: ONE_SERVER },
    );
    const [row] =
      overviewIn(files.get('p.html')).groups[0]?.rows.filter(({ name }) => name.startsWith('power')) ?? [];
    const plan = planOfText(attachedIn(files.get('p.html'))[row?.run ?? -1]?.text ?? '');
    const cell = `${clientsWithLostSession(runSimulation(plan, '1'))} of ${plan.clients.length}`;
    expect([row?.cells[2], stdout]).toEqual([cell, expect.stringContaining(cell)]);
  });

  it('refuses to replace its input, before any run', async () => {
    const ended = await zabsim('downtime zoo.cfg --report html=zoo.cfg', { disk: ONE_SERVER });
    expect(ended).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('zoo.cfg is not replaced') as string,
    });
  });

  it('opens the run that loses writes, or else most sessions, or else has the longest wait', () => {
    const sample = (everybodyMs: number, slowestMs: number, losesWrites = false): Sample => ({
      everybodyMs,
      clients: [{ slowestMs, ended: 0 }],
      losesWrites,
      overAtMs: 0,
    });
    expect(indexOfWorst([sample(9, 9), sample(1, 1, true), sample(Infinity, Infinity)])).toBe(1);
    expect(indexOfWorst([sample(1, 9), sample(2, 2), sample(2, 3), sample(2, 3)])).toBe(2);
    expect(indexOfWorst([sample(9, 9), { ...sample(1, 1), clients: [{ slowestMs: 1, ended: 3 }] }])).toBe(1);
  });
});
