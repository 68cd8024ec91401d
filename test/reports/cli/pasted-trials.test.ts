import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { simulate } from '../../../reports/api/index.ts';
import { requestedPlan } from '../../../reports/page/engine/plan.ts';
import { finalVerdict } from '../../../reports/page/engine/verdict.ts';
import { libraryNames } from '../../../scenarios/format/library.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { generatedInputs } from '../../../scenarios/explain/replay/token-plan.ts';
import { writeToken } from '../../../scenarios/explain/replay/token.ts';
import { failuresOfRun, recordingOf } from '../../../scenarios/explain/replay/recording.ts';
import { isNightly, seedCount } from '../../support/nightly.ts';
import { reportOf, trialsIn, wrongTrials } from '../../support/reports/pasted-trials.ts';
import { commandInFolder, newFolder } from '../../support/reports/real-command-line.ts';
import { generatedFailure } from '../../support/scenarios/generated-failures.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const PAUSE = `ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { does: [{ every: 1s, from: 2s, create: /n-, sequential: true }] } }
timeline: [{ at: 3s, pause: leader, for: 5s }]
duration: 9s
expect: [{ outage: { atMost: 2500ms } }]
`;
const ZOO_CFG = `tickTime=500\ninitLimit=10\nsyncLimit=6\ndataDir=/var/lib/zookeeper\nclientPort=2181
${[1, 2, 3].map((sid) => `server.${sid}=host${sid}:2888:3888\n`).join('')}`;
const DISK = {
  'a b.yaml': PAUSE,
  'pause.yaml': PAUSE,
  'child.yaml': 'extends: pause.yaml\ntimeline: [{ at: 2s, slowDisk: zk1, fsync: 5ms }]\n',
  'varied.yaml': `${PAUSE}vary: { clients.app.session: [4s, 8s] }\n`,
  'zoo.cfg': ZOO_CFG,
};
const LOWER_LIMIT = /^--vary ensemble\.syncLimit=[23]$/;

async function expectPasted(words: readonly string[], folder = newFolder(DISK)): Promise<readonly string[]> {
  const report = await reportOf(words, folder);
  expect(await wrongTrials(report), report.text).toEqual([]);
  return trialsIn(report.text).map(({ code }) => code);
}

describe('a pasted trial gives its printed result', () => {
  it.each([
    ['a path with a space', ['run', 'a b.yaml', '--seed', '1']],
    ['a seed that is no number', ['run', 'pause.yaml', '--seed', '27/3']],
    ['many seeds', ['run', 'pause.yaml', '--seeds', '1..3']],
    ['a scenario with a base', ['run', 'child.yaml', '--seed', '1']],
    ['a variant of the file', ['run', 'varied.yaml@clients.app.session=8s', '--seed', '1']],
    ['--vary', ['run', 'pause.yaml', '--vary', 'clients.app.session=6s', '--seed', '1']],
    ['--config', ['run', 'pause.yaml', '--config', 'zoo.cfg', '--seed', '1']],
    ['--release', ['run', 'pause.yaml', '--release', '3.8.4', '--seed', '1']],
  ])('for %s', async (_, words) => {
    expect(await expectPasted(words)).toContainEqual(expect.stringMatching(LOWER_LIMIT));
  });

  it.each([[[]], [['--config', 'zoo.cfg']]])(
    'for the replay of a token of a run with the flags %j',
    async (flags) => {
      const folder = newFolder(DISK);
      const { stdout } = await commandInFolder(
        ['run', 'pause.yaml', '--seed', '1', '--no-causes', ...flags],
        { folder },
      );
      const token = defined(/replay (\S+)/.exec(stdout)?.[1], 'a token');
      expect(await expectPasted(['replay', token], folder)).toContainEqual(
        expect.stringMatching(LOWER_LIMIT),
      );
    },
  );

  it('for a token that contains its scenario, and for the failure file that it saves', async () => {
    const plan = planOf(PAUSE);
    const result = runSimulation(plan, '1');
    const { promise, rule } = failuresOfRun(result)[0] ?? {};
    const token = writeToken({
      ...generatedInputs(plan),
      recorded: { ...recordingOf(plan, result), promise, rule },
    });
    const folder = newFolder();
    for (const words of [
      ['replay', token, '--save', 'saved.yaml'],
      ['replay', 'saved.yaml'],
    ])
      expect(await expectPasted(words, folder)).toContainEqual(expect.stringMatching(LOWER_LIMIT));
  });

  it.each(isNightly() ? libraryNames() : ['paused-leader', 'two-sites'])(
    'for the built-in scenario %s',
    async (name) => {
      await expectPasted(['run', name, '--seed', '1', '--verbose']);
    },
  );

  it('for generated failures', async () => {
    const wanted = seedCount({ always: 10, nightly: 200 });
    let failures = 0;
    let trials = 0;
    for (let index = 0; failures < wanted; index++) {
      const text = generatedFailure(index);
      const seed = String(index + 1);
      const loaded = loadText('s.yaml', text);
      if (!loaded.ok) continue;
      const { expectations } = runSimulation(loaded.plan, seed, { checkers: false, slices: false });
      if (expectations.every(({ met }) => met)) continue;
      failures++;
      const report = await reportOf(['run', 's.yaml', '--seed', seed], newFolder({ 's.yaml': text }));
      expect.soft(await wrongTrials(report), `${text}\n${report.text}`).toEqual([]);
      trials += trialsIn(report.text).length;
    }
    expect(trials).toBeGreaterThan(wanted / 2);
  });
});

describe('a failure also gets its trials', () => {
  const lowerLimit = { edit: { vary: ['ensemble.syncLimit=2'] }, tried: { range: '1..3', failedBefore: 3 } };

  it('in `simulate` with `explain`', () => {
    const scenario = join(newFolder(DISK), 'pause.yaml');
    const { expectations } = simulate(scenario, { seed: 1, explain: true });
    expect(expectations[0]?.chain?.remedies).toMatchObject([{ ...lowerLimit, base: { scenario } }]);
  });

  it('in the viewer, for the scenario that it saves', async () => {
    const request = { scenario: 'folder/pause.yaml', text: PAUSE, seed: '1', faults: [] };
    const plan = requestedPlan(request);
    const { result } = await finalVerdict(plan, runSimulation(plan, '1'), request);
    const base = { scenario: 'pause.yaml', isUnsaved: true };
    expect(result.expectations[0]?.chain?.remedies).toMatchObject([{ ...lowerLimit, base }]);
  });
});

describe('the check of pasted trials objects to', () => {
  it.each([
    ['an edit other than the one that ran', 'syncLimit=2', 'syncLimit=9', 'failing seeds: 3 instead of 0'],
    ['an edit that the loader refuses', 'syncLimit=2', 'syncLimit=0', 'It was refused'],
    ['other seeds', '--seeds 1..3', '--seeds 1..2', 'seeds: 1..2 instead of 1..3'],
  ])('%s', async (_, right, planted, objection) => {
    const report = await reportOf(['run', 'pause.yaml', '--seed', '1'], newFolder(DISK));
    const wrong = await wrongTrials({ ...report, text: report.text.replace(right, planted) });
    expect(wrong.join()).toContain(objection);
  });
});

describe('the report shows the edit that addresses the cause', () => {
  const quick = [
    ['two-zones', '--vary "sites.a=[zk1]" --vary "sites.third={servers: [zk2], latency: {a: 1ms, b: 1ms}}"'],
    [
      'observer-in-second-site',
      '--vary "sites.east.servers=[zk1]" --vary "sites.third={servers: [zk2], latency: {east: 20ms, west: 20ms}}"',
    ],
    ['wins-after-power-loss', '--vary ensemble.connectToLearnerMasterLimit=5'],
    ['remote-leader', '--vary firstLeader=east'],
    ['capped-pause', '--vary ensemble.maxSessionTimeout=1m'],
    ['packet-loss', '--vary timeline.1=null'],
  ];
  const heavy = [
    ['herd', '--vary clients.watcher.does.1=null'],
    ['pollers', '--vary clients.poller=null'],
    ['backup', '--vary clients.backup=null'],
  ];

  it.each([...quick, ...heavy])('of %s: %s', async (name, code) => {
    const folder = newFolder({ 's.yaml': readFileSync(`test/testdata/cases/trials/${name}.yaml`, 'utf8') });
    const report = await reportOf(['run', 's.yaml', '--seed', '1'], folder);
    expect(trialsIn(report.text), report.text).toContainEqual(
      expect.objectContaining({ code, claim: expect.stringContaining(' meet the expectation') as string }),
    );
    if (isNightly()) expect(await wrongTrials(report)).toEqual([]);
  });
});

describe('the verdict comes before the trials', () => {
  const RUN = ['run', 'pause.yaml', '--seed', '1'];

  it('as the headline of the report, which an interrupt then completes without trials', async () => {
    const whole = await commandInFolder(RUN, { disk: DISK });
    const cut = await commandInFolder(RUN, {
      disk: DISK,
      interruptWhen: ({ stdout }) => stdout.includes('✘'),
    });
    expect(whole.stdout.match(/No write was committed for/g)).toHaveLength(1);
    expect(whole.stdout).toContain('Tried');
    expect(cut.stdout).toBe(whole.stdout.replace(/^ {2}Tried .*\n(?: {9}.*\n)*/m, ''));
  });

  it.each([[['--seed', '1', '--json']], [['--seeds', '1..2']]])(
    'on standard error with %j',
    async (flags) => {
      const { stdout, stderr } = await commandInFolder(['run', 'pause.yaml', ...flags], {
        disk: DISK,
        interruptWhen: (printed) => printed.stderr.includes('✘'),
      });
      expect(stderr).toMatch(/^✘ pause\.yaml failed with seed \d; looking for the cause\n/);
      expect(stdout).toMatch(/^(?:\{"scenario"|✘ No write)/);
      expect(stdout).not.toContain('syncLimit=');
    },
  );
});
