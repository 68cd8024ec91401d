import { describe, expect, it } from 'vitest';
import { planAt } from '../../../reports/api/plans.ts';
import { commandInFolder, newFolder } from '../../support/reports/real-command-line.ts';

const BASE = `ensemble: { servers: 3, tickTime: 200ms }
clients: { app: { does: [{ every: 200ms, from: 1s, set: / }] } }
duration: 4s
`;
const SUITE = {
  'suite/base.yaml': `${BASE}expect: [{ outage: { atMost: 100ms } }]\n`,
  'suite/pause.yaml': 'extends: base.yaml\ntimeline: [{ at: 2s, pause: leader, for: 1500ms }]\n',
  'suite/slow.yaml': 'extends: pause.yaml\nnetwork: { latency: 2ms }\n',
};
const QUICK = ['--seed', '1', '--no-causes'];
const tokenIn = (report: string): string => /zabsim replay '?([^\s']+)/.exec(report)?.[1] ?? '';

describe('a suite with base files', () => {
  it('`run FOLDER` skips a base without faults, and runs one that has faults', async () => {
    const { stdout, stderr } = await commandInFolder(['run', 'suite', '--json', ...QUICK], { disk: SUITE });
    const runs = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { scenario: string });
    expect(runs.map(({ scenario }) => scenario)).toEqual(['suite/pause.yaml', 'suite/slow.yaml']);
    expect(stderr).toContain('skipped files that only serve as bases: suite/base.yaml');
  });

  it('`run *.yaml` skips a base that lacks a duration', async () => {
    const disk = {
      'base.yaml': 'ensemble: { servers: 1 }\n',
      's.yaml': 'extends: base.yaml\nclients: { app: { does: [{ create: /a }] } }\nduration: 2s\n',
    };
    const { status, stderr } = await commandInFolder(['run', 'base.yaml', 's.yaml', ...QUICK], { disk });
    expect([status, stderr]).toEqual([0, expect.stringContaining('only serve as bases: base.yaml')]);
  });

  it('a report points to the expectation in the base, and its token notices a changed base', async () => {
    const { stdout, folder } = await commandInFolder(['run', 'suite/pause.yaml', ...QUICK], { disk: SUITE });
    expect(stdout).toContain('suite/base.yaml:4:10');
    const disk = { 'suite/base.yaml': SUITE['suite/base.yaml'].replace('200ms }', '250ms }') };
    const replayed = await commandInFolder(['replay', tokenIn(stdout), '--no-causes'], { folder, disk });
    expect(replayed.stdout.replaceAll(/\s+/g, ' ')).toContain('suite/pause.yaml or suite/base.yaml');
  });

  it('a failure file reproduces its run without the base', async () => {
    const { stdout, folder } = await commandInFolder(['run', 'suite/pause.yaml', ...QUICK], { disk: SUITE });
    const { files } = await commandInFolder(['replay', tokenIn(stdout), '--save', 'f.yaml', '--no-causes'], {
      folder,
    });
    const disk = { 'f.yaml': files.get('f.yaml') ?? '' };
    const { status, stdout: replayed } = await commandInFolder(['replay', 'f.yaml', '--no-causes'], { disk });
    expect([status, replayed]).toEqual([1, expect.stringContaining('reproduced bit for bit')]);
  });
});

describe('a scenario with several variants', () => {
  const disk = { 's.yaml': `${BASE}vary: { ensemble.syncLimit: [2, 5] }\n` };
  const NAMES = 's.yaml@ensemble.syncLimit=2 and s.yaml@ensemble.syncLimit=5';

  it.each([['fuzz'], ['serve'], ['replay']])(
    'is refused by `%s`, which names the variants',
    async (command) => {
      const { status, stderr } = await commandInFolder([command, 's.yaml', '--seed', '1'], { disk });
      expect([status, stderr]).toEqual([2, expect.stringContaining(NAMES)]);
    },
  );

  it('is shown by `view` as it is written, with a warning', async () => {
    const { status, stderr } = await commandInFolder(['view', 's.yaml', '--no-open'], { disk });
    expect([status, stderr]).toEqual([0, expect.stringContaining('warning: this scenario has 2 variants')]);
  });

  it('is refused by the API, which takes the name of one variant', () => {
    const path = `${newFolder(disk)}/s.yaml`;
    expect(() => planAt(path)).toThrow('this scenario has 2 variants');
    expect(planAt(`${path}@ensemble.syncLimit=2`).ensemble.syncLimit).toBe(2);
  });
});

describe('a repeated flag', () => {
  it.each([
    [['--release', '3.4.13', '--release', '3.9.7'], '--release 3.9.7 would cancel --release 3.4.13'],
    [['--causes', '--no-causes'], '--no-causes would cancel --causes'],
    [['--vary', 'duration=9s', '--vary', 'duration=7s'], '--vary duration=9s,7s'],
  ])('%j is refused, and the error names both values', async (flags, message) => {
    const { status, stderr } = await commandInFolder(['run', 'first', ...flags]);
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
